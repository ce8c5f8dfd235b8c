//! Adds a node's sockets to its real epoll instances, which still watch descriptors such as tokio's waker.

use crate::c_library::is_readable;
use crate::net::{Events, Fd, HAS_FAILED, Sockets};
use std::collections::BTreeMap;

struct Watch {
    wanted: Events,
    token: u64,
    /// How many changes the socket had when an edge was last reported.
    reported: Option<u64>,
}

impl Watch {
    /// The events to report, and the socket's number of changes.
    fn due(&self, fd: Fd, sockets: &Sockets) -> Option<(Events, u64)> {
        let (events, changes) = sockets.events(fd);
        let events = events & (self.wanted | HAS_FAILED);
        let is_old = self.wanted & libc::EPOLLET != 0 && self.reported == Some(changes);
        (events != 0 && !is_old).then_some((events, changes))
    }
}

#[derive(Default)]
pub struct Epolls {
    /// The instance of each descriptor. A copy has that of its original.
    instances: BTreeMap<Fd, usize>,
    watches: Vec<BTreeMap<Fd, Watch>>,
}

impl Epolls {
    pub fn add(&mut self, epoll: Fd) {
        self.instances.insert(epoll, self.watches.len());
        self.watches.push(BTreeMap::new());
    }

    /// Notes the copy of a real descriptor, in case that is an instance.
    pub fn note_copy(&mut self, original: Fd, copy: Fd) {
        self.instances.extend(self.instances.get(&original).map(|it| (copy, *it)));
    }

    /// Watches a socket for these events and reports them with this token, or stops that.
    pub fn watch(
        &mut self,
        epoll: Fd,
        socket: Fd,
        interest: Option<(Events, u64)>,
    ) -> Result<(), i32> {
        let watches = &mut self.watches[*self.instances.get(&epoll).ok_or(libc::EBADF)?];
        match interest {
            Some((wanted, token)) => {
                watches.insert(socket, Watch { wanted, token, reported: None })
            }
            None => watches.remove(&socket),
        };
        Ok(())
    }

    pub fn has_events(&self, epoll: Fd, sockets: &Sockets) -> bool {
        let mut watches = self.instances.get(&epoll).into_iter().flat_map(|it| &self.watches[*it]);
        watches.any(|(fd, watch)| watch.due(*fd, sockets).is_some()) || is_readable(epoll)
    }

    /// Up to `most` sockets' events, each with its token.
    pub fn take_events(&mut self, epoll: Fd, sockets: &Sockets, most: usize) -> Vec<(Events, u64)> {
        let Some(&instance) = self.instances.get(&epoll) else { return Vec::new() };
        let report = |(fd, watch): (&Fd, &mut Watch)| {
            let (events, changes) = watch.due(*fd, sockets)?;
            watch.reported = Some(changes);
            Some((events, watch.token))
        };
        self.watches[instance].iter_mut().filter_map(report).take(most).collect()
    }
}
