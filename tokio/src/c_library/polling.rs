//! Waiting for sockets. The timeout of `epoll_wait` is how the simulator learns of tokio's next timer.

use super::{items, returned};
use crate::machine::{Awaited, Thread};
use crate::net::{Events, FIRST_FD, HAS_FAILED};
use libc::{c_int, c_short, epoll_event, nfds_t, pollfd};
use std::time::Duration;

/// Whether a real descriptor can be read without waiting.
pub fn is_readable(fd: c_int) -> bool {
    // SAFETY: there is one entry.
    unsafe { real::poll(&mut pollfd { fd, events: libc::POLLIN, revents: 0 }, 1, 0) > 0 }
}

/// A negative timeout is none.
fn timeout_of(milliseconds: c_int) -> Option<Duration> {
    milliseconds.try_into().ok().map(Duration::from_millis)
}

replace! {
    fn epoll_create1(flags: c_int) -> c_int {
        let (thread, epoll) = (Thread::current()?, real::epoll_create1(flags));
        if epoll >= 0 {
            thread.lock().epolls.add(epoll);
        }
        Some(epoll)
    }

    fn epoll_ctl(epoll: c_int, operation: c_int, fd: c_int, event: *mut epoll_event) -> c_int {
        let thread = Thread::current().filter(|_| fd >= FIRST_FD)?;
        let event = event.as_ref().filter(|_| operation != libc::EPOLL_CTL_DEL);
        let result = thread.lock().epolls.watch(epoll, fd, event.map(|it| (it.events as Events, it.u64)));
        returned(result.and(Ok(0)))
    }

    fn epoll_wait(epoll: c_int, events: *mut epoll_event, most: c_int, timeout: c_int) -> c_int {
        let thread = Thread::scheduled()?;
        if !thread.wait(Awaited::Epoll(epoll), timeout_of(timeout)) {
            return Some(0);
        }
        let count = usize::try_from(real::epoll_wait(epoll, events, most, 0)).ok()?;
        let kernel = &mut *thread.lock();
        let more = kernel.epolls.take_events(epoll, &kernel.sockets, most as usize - count);
        for (place, &(bits, token)) in (count..).zip(&more) {
            events.add(place).write(epoll_event { events: bits as u32, u64: token });
        }
        Some((count + more.len()) as c_int)
    }

    /// Real descriptors beside a node's sockets never have an event. The bits are those of epoll.
    fn poll(entries: *mut pollfd, count: nfds_t, timeout: c_int) -> c_int {
        let (thread, entries) = (Thread::current()?, items(entries, count as usize));
        entries.iter().find(|it| it.fd >= FIRST_FD)?;
        let wanted = |it: &pollfd| Events::from(it.events) | HAS_FAILED;
        thread.wait(Awaited::Sockets(entries.iter().map(|it| (it.fd, wanted(it))).collect()), timeout_of(timeout));
        let sockets = &thread.lock().sockets;
        entries.iter_mut().for_each(|it| it.revents = (sockets.events(it.fd).0 & wanted(it)) as c_short);
        Some(entries.iter().filter(|it| it.revents != 0).count() as c_int)
    }
}
