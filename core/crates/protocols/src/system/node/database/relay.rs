//! Publishes the messages in a primary's outbox, until a queue has acknowledged each.

use super::Data;
use crate::kit::*;
use crate::system::message::{Message, Outcome, Request};
use crate::system::node::io::Io;
use crate::system::report::{Attempt, Report};
use crate::system::rows::CommitId;
use alloc::collections::{BTreeMap, VecDeque};

/// A message is sent again if it has had no acknowledgement for this long.
const TIMEOUT_US: u64 = ms(500);
/// The most messages that wait for an acknowledgement at once.
const OPEN_MAX: usize = 200;

#[derive(Clone)]
pub struct Relay {
    /// Each with the log's length once it was stored, and the number of times that it was sent.
    waiting: VecDeque<(u32, CommitId, u16)>,
    open: BTreeMap<u64, (Attempt, CommitId, u16)>,
    last_number: u64,
}

impl Relay {
    /// The whole outbox is in the log's first `base` entries.
    pub fn new(data: &Data, base: u32, io: &Io) -> Relay {
        let waiting = data.outbox.iter().map(|(id, _)| (base, id, 0)).collect();
        Relay { waiting, open: BTreeMap::new(), last_number: io.first_number() }
    }

    pub fn push(&mut self, position: u32, id: CommitId) {
        self.waiting.push_back((position, id, 0));
    }

    /// Sends the messages that are safe up to a position of the log. An earlier one could announce a
    /// commit that a failover then loses.
    pub fn send(&mut self, safe: u32, data: &Data, io: &mut Io) {
        while self.open.len() < OPEN_MAX
            && let Some((_, id, sent)) = self.waiting.pop_front_if(|it| it.0 <= safe)
        {
            let Some(&(link, request)) = data.outbox.get(id) else { continue };
            let (link, request) = (usize::from(link), Request { is_retry: sent > 0, ..request });
            let queue = &io.plan.parts[io.plan.links[link].to];
            let to = queue.node((id.0 >> 7).wrapping_add(sent.into()) as u16 % queue.copies());
            self.last_number += 1;
            let attempt = Attempt {
                number: self.last_number,
                link,
                to: Some(to),
                request,
                sent_us: io.now_us,
            };
            io.send_synced(to, Message::Request(attempt.number, request));
            io.report(Report::Sent { attempt, parent: None });
            self.open.insert(attempt.number, (attempt, id, sent.saturating_add(1)));
        }
    }

    /// Returns the message, if the queue has accepted it. A refused one waits for its timeout.
    pub fn on_reply(
        &mut self,
        number: u64,
        outcome: Outcome,
        token: u64,
        io: &mut Io,
    ) -> Option<CommitId> {
        let (attempt, id, _) = *self.open.get(&number).filter(|_| outcome == Outcome::Ok)?;
        self.open.remove(&number);
        io.report(Report::Returned { attempt, outcome, token });
        Some(id)
    }

    pub fn expire(&mut self, io: &mut Io) {
        while let Some(entry) =
            self.open.first_entry().filter(|it| it.get().0.sent_us + TIMEOUT_US <= io.now_us)
        {
            let (attempt, id, sent) = entry.remove();
            io.report(Report::Returned { attempt, outcome: Outcome::Timeout, token: 0 });
            self.waiting.push_front((0, id, sent));
        }
    }

    pub fn heap_size(&self) -> usize {
        self.waiting.len() * size_of::<(u32, CommitId, u16)>()
            + 2 * self.open.len() * size_of::<Attempt>()
    }
}
