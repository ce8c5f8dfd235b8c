//! The answers to "Why?" that the lock protocols share. A trace does not name files or locks, so
//! these sentences report what each client did and when.

use crate::common::explain::evidence::{PriorEvents, since, time};
use crate::kit::*;
use alloc::format;
use happens_before_primitives::order::CompactSort;

impl PriorEvents<'_> {
    /// The position at which the latest message that a node received was sent.
    fn last_sent_to(&self, node: NodeId) -> Option<usize> {
        let received =
            self.last(|event| event.what == TraceEventKind::Receive && event.node == node)?;
        Some(received.cause as usize).filter(|&sent| sent < self.events.len())
    }

    /// The other clients that these events are about, such as "c2 and c3".
    pub fn others<'e>(
        &self,
        client: NodeId,
        events: impl Iterator<Item = &'e TraceEvent>,
    ) -> Option<String> {
        self.list(events.map(|it| it.peer).filter(|&it| it != client))
    }

    /// The distinct nodes in order, such as "n1, n2 and n3", unless there are none.
    pub fn list(&self, nodes: impl Iterator<Item = NodeId>) -> Option<String> {
        let mut nodes: Vec<NodeId> = nodes.collect();
        nodes.order();
        nodes.dedup();
        (!nodes.is_empty())
            .then(|| crate::language::listed(nodes.iter().map(|node| self.name(*node))))
    }

    /// One sentence for each node and kind of fault that can affect a lock, at its latest
    /// occurrence.
    fn faults(&self, events: &[TraceEvent], is_relevant: impl Fn(&TraceEvent) -> bool) -> String {
        let mut latest: Vec<(&TraceEvent, &str)> = Vec::new();
        for event in events.iter().filter(|event| is_relevant(event)) {
            let what = match event.what {
                TraceEventKind::Pause => " was paused",
                TraceEventKind::Suspend => " was suspended, which stopped its clock,",
                TraceEventKind::Step => "'s wall clock jumped",
                TraceEventKind::Wipe => " lost its disk",
                TraceEventKind::Crash | TraceEventKind::Kill => " went down",
                _ => continue,
            };
            latest.retain(|(known, _)| (known.node, known.what) != (event.node, event.what));
            latest.push((event, what));
        }
        let sentence = |(event, what): &(&TraceEvent, &str)| {
            format!(" {}{what} at {}.", self.name(event.node), time(event))
        };
        latest.iter().map(sentence).collect()
    }

    /// Why the latest write was stale: when its client read the file, and who has written since.
    /// A client emits `is_read` when the file arrives, and storage emits `is_write` about a client.
    pub fn stale_write(
        &self,
        is_read: impl Fn(&TraceEvent) -> bool,
        is_write: impl Fn(&TraceEvent) -> bool,
    ) -> Option<Cause> {
        let (written, write) = self.locate(&is_write)?;
        let (storage, client) = (write.node, write.peer);
        // A write can be delayed beyond its client's next read, so follow the messages back.
        let sent = self.until(written).last_sent_to(storage)?;
        let (arrived, _) = self.until(sent).locate(|it| it.node == client && is_read(it))?;
        let served = self.until(arrived).last_sent_to(client)?;
        let (read, between) = (&self.events[served], &self.events[served..written]);
        let others = self.others(client, between.iter().filter(|it| is_write(it)))?;
        let sentence = format!(
            "{} read the file at {}, and storage accepted its write at {}. In between, storage \
             accepted a write from {others}.{}",
            self.name(client),
            time(read),
            time(write),
            self.faults(between, |it| it.node == client || it.node == storage),
        );
        Some(since(read, sentence))
    }

    /// Why two clients hold a lock. `origin` describes how a client came to hold it, given the
    /// events before that, and `ending` describes an event that took it from the given client.
    pub fn two_holders(
        &self,
        violation: &Violation,
        is_hold: impl Fn(&TraceEvent) -> bool,
        origin: impl Fn(PriorEvents, &TraceEvent) -> Option<String>,
        ending: impl Fn(&TraceEvent, NodeId) -> Option<String>,
    ) -> Option<Cause> {
        let hold_of = |client: &NodeId| self.locate(|it| it.node == *client && is_hold(it));
        let mut holds: Vec<_> = violation.nodes.iter().filter_map(hold_of).collect();
        holds.order_by_key(|(position, _)| *position);
        let [(start, first), (end, second)] = holds[..] else { return None };
        let later = &self.events[start..];
        let ended = later.iter().find_map(|event| ending(event, first.node));
        let holder = self.name(first.node);
        let drift = self.last(|it| it.what == TraceEventKind::Drift && it.node == first.node);
        let is_slow = drift.is_some_and(|drift| (drift.a as i32) < 0);
        let sentences = [
            // A pause leaves the clock running, so it does not make a lease seem longer.
            origin(self.until(start), first)
                .map(|it| it + &self.faults(later, |it| it.what != TraceEventKind::Pause)),
            ended,
            origin(self.until(end), second),
            Some(format!(
                "By {holder}'s own clock{}, its time had not yet run out.",
                if is_slow { ", which runs slow" } else { "" }
            )),
        ];
        Some(since(first, sentences.into_iter().flatten().collect::<Vec<_>>().join(" ")))
    }
}
