//! The messages on each link in sending order, so that a message on a FIFO link finds its
//! neighbours without a scan of all messages in flight. Messages are identified by their slots.

use crate::chunks::Chunked;
use crate::process::NodeId;
use crate::trace::EventId;
use alloc::vec::Vec;
use litemap::LiteMap;

/// Marks the end of a list.
const END: u32 = u32::MAX;

#[derive(Clone, Copy, Debug, Default)]
struct Entry {
    send: EventId,
    earlier: u32,
    later: u32,
}

/// A doubly linked list, or lane, for each link. Duplicates of a message are ordered by their
/// slots.
#[derive(Clone, Debug, Default)]
pub struct Lanes {
    /// Indexed by slot.
    entries: Chunked<Entry, 1_024>,
    /// The last slot of each lane, by sender and receiver.
    tails: Vec<LiteMap<u16, u32>>,
}

impl Lanes {
    /// Inserts a message in sending order, which nearly always means at the end.
    pub fn enter(&mut self, link: (NodeId, NodeId), send: EventId, slot: u32) {
        while self.entries.len() <= slot as usize {
            self.entries.push(Entry::default());
        }
        while self.tails.len() <= link.0.index() {
            self.tails.push(LiteMap::new());
        }
        let last = self.tails[link.0.index()].get(&link.1.0);
        let (mut earlier, mut later) = (last.copied().unwrap_or(END), END);
        while let Some(entry) = self.entry(earlier)
            && (entry.send, earlier) > (send, slot)
        {
            (earlier, later) = (entry.earlier, earlier);
        }
        if let Some(entry) = self.entries.get_mut(slot as usize) {
            entry.send = send;
        }
        self.join(link, earlier, slot);
        self.join(link, slot, later);
    }

    /// Removes a message, which must be in its lane.
    pub fn leave(&mut self, link: (NodeId, NodeId), slot: u32) {
        if let Some(Entry { earlier, later, .. }) = self.entry(slot) {
            self.join(link, earlier, later);
        }
    }

    fn entry(&self, slot: u32) -> Option<Entry> {
        self.entries.get(slot as usize).copied()
    }

    fn join(&mut self, (from, to): (NodeId, NodeId), earlier: u32, later: u32) {
        if let Some(entry) = self.entries.get_mut(earlier as usize) {
            entry.later = later;
        }
        match self.entries.get_mut(later as usize) {
            Some(entry) => entry.earlier = earlier,
            None => _ = self.tails[from.index()].insert(to.0, earlier),
        }
    }

    /// The send event of the previous message in the lane, skipping duplicates of this one.
    pub fn previous_send(&self, slot: u32) -> Option<EventId> {
        let own = self.entry(slot)?;
        let mut other = own;
        while other.send == own.send {
            other = self.entry(other.earlier)?;
        }
        Some(other.send)
    }

    /// The slot and send event of the next message in the lane, which may be a duplicate of this
    /// one.
    pub fn next(&self, slot: u32) -> Option<(u32, EventId)> {
        let later = self.entry(slot)?.later;
        Some((later, self.entry(later)?.send))
    }

    /// Estimates the heap bytes that it owns and does not share with a `later` state.
    pub fn heap_size(&self, later: Option<&Lanes>) -> usize {
        let links: usize = self.tails.iter().map(LiteMap::len).sum();
        self.entries.weight(later.map(|later| &later.entries), |_| 0)
            + size_of_val(&*self.tails)
            + links * size_of::<(u16, u32)>()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::draw::{Purpose, below, draw};
    use alloc::collections::BTreeSet;

    #[test]
    fn neighbours_match_those_in_a_sorted_set() {
        let (mut lanes, mut reference) = (Lanes::default(), BTreeSet::<(_, _, u32)>::new());
        for step in 0..5_000 {
            let pick = |k, bound| below(draw(1, Purpose::Generate, &[step, k]), bound) as u16;
            let slot = u32::from(pick(0, 40));
            if let Some(&(link, send, _)) = reference.iter().find(|(.., taken)| *taken == slot) {
                lanes.leave(link, slot);
                reference.remove(&(link, send, slot));
            } else {
                let (link, send) = ((NodeId(pick(1, 2)), NodeId(pick(2, 2))), pick(3, 8).into());
                lanes.enter(link, send, slot);
                reference.insert((link, send, slot));
            }
            for &(link, send, slot) in &reference {
                let previous = reference.range((link, 0, 0)..(link, send, 0)).next_back();
                let next = reference.range((link, send, slot + 1)..(link, END, 0)).next();
                assert_eq!(lanes.previous_send(slot), previous.map(|it| it.1), "step {step}");
                assert_eq!(lanes.next(slot), next.map(|it| (it.2, it.1)), "step {step}");
            }
        }
    }
}
