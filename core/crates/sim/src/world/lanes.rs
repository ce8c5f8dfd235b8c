//! The messages of each link in the order of their sending, so that on a FIFO link a message finds
//! its neighbours without looking at all that are in flight. Knows them by their slots alone.

use super::trace::EventId;
use crate::chunks::Chunked;
use crate::process::NodeId;
use alloc::vec::Vec;
use litemap::LiteMap;

/// No slot.
const END: u32 = u32::MAX;

#[derive(Clone, Copy, Debug, Default)]
struct Place {
    send: EventId,
    earlier: u32,
    later: u32,
}

/// A doubly linked list for each link. Copies of one message stand in the order of their slots.
#[derive(Clone, Debug, Default)]
pub struct Lanes {
    /// By slot.
    places: Chunked<Place, 1_024>,
    /// The last slot of each lane, by sender and receiver.
    lasts: Vec<LiteMap<u16, u32>>,
}

impl Lanes {
    /// A message takes its place, nearly always the last.
    pub fn enter(&mut self, link: (NodeId, NodeId), send: EventId, slot: u32) {
        while self.places.len() <= slot as usize {
            self.places.push(Place::default());
        }
        while self.lasts.len() <= link.0.index() {
            self.lasts.push(LiteMap::new());
        }
        let last = self.lasts[link.0.index()].get(&link.1.0);
        let (mut earlier, mut later) = (last.copied().unwrap_or(END), END);
        while let Some(place) = self.place(earlier)
            && (place.send, earlier) > (send, slot)
        {
            (earlier, later) = (place.earlier, earlier);
        }
        if let Some(place) = self.places.get_mut(slot as usize) {
            place.send = send;
        }
        self.join(link, earlier, slot);
        self.join(link, slot, later);
    }

    /// A message that has entered is gone.
    pub fn leave(&mut self, link: (NodeId, NodeId), slot: u32) {
        if let Some(Place { earlier, later, .. }) = self.place(slot) {
            self.join(link, earlier, later);
        }
    }

    fn place(&self, slot: u32) -> Option<Place> {
        self.places.get(slot as usize).copied()
    }

    fn join(&mut self, (from, to): (NodeId, NodeId), earlier: u32, later: u32) {
        if let Some(place) = self.places.get_mut(earlier as usize) {
            place.later = later;
        }
        match self.places.get_mut(later as usize) {
            Some(place) => place.earlier = earlier,
            None => _ = self.lasts[from.index()].insert(to.0, earlier),
        }
    }

    /// The sending of the message before this one and its copies.
    pub fn before(&self, slot: u32) -> Option<EventId> {
        let own = self.place(slot)?;
        let mut other = own;
        while other.send == own.send {
            other = self.place(other.earlier)?;
        }
        Some(other.send)
    }

    /// Slot and sending of what stands right behind this one.
    pub fn behind(&self, slot: u32) -> Option<(u32, EventId)> {
        let later = self.place(slot)?.later;
        Some((later, self.place(later)?.send))
    }

    /// About how many bytes it owns that a `later` state does not share.
    pub fn weight(&self, later: Option<&Lanes>) -> usize {
        let links: usize = self.lasts.iter().map(LiteMap::len).sum();
        self.places.weight(later.map(|later| &later.places), |_| 0)
            + size_of_val(&*self.lasts)
            + links * size_of::<(u16, u32)>()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::draw::{Purpose, below, draw};
    use alloc::collections::BTreeSet;

    #[test]
    fn neighbours_are_those_of_a_sorted_set() {
        let (mut lanes, mut plain) = (Lanes::default(), BTreeSet::<(_, _, u32)>::new());
        for step in 0..5_000 {
            let pick = |k, bound| below(draw(1, Purpose::Generate, &[step, k]), bound) as u16;
            let slot = u32::from(pick(0, 40));
            if let Some(&(link, send, _)) = plain.iter().find(|(.., taken)| *taken == slot) {
                lanes.leave(link, slot);
                plain.remove(&(link, send, slot));
            } else {
                let (link, send) = ((NodeId(pick(1, 2)), NodeId(pick(2, 2))), pick(3, 8).into());
                lanes.enter(link, send, slot);
                plain.insert((link, send, slot));
            }
            for &(link, send, slot) in &plain {
                let before = plain.range((link, 0, 0)..(link, send, 0)).next_back();
                let behind = plain.range((link, send, slot + 1)..(link, END, 0)).next();
                assert_eq!(lanes.before(slot), before.map(|it| it.1), "step {step}");
                assert_eq!(lanes.behind(slot), behind.map(|it| (it.2, it.1)), "step {step}");
            }
        }
    }
}
