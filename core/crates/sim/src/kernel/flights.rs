//! Storage for the messages in flight. It knows nothing about link settings or time.

use super::lanes::Lanes;
use super::network::Flight;
use crate::chunks::Chunked;
use alloc::boxed::Box;
use alloc::vec::Vec;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Slot {
    Taken(Flight),
    /// Holds the next slot of the free list.
    Free(Option<u32>),
}

/// Most runs never have more messages in flight than this, so they all stay in the `Chunked`'s
/// tail, which is a plain vector.
const SLOTS_PER_CHUNK: usize = 4_096;

/// A slab of messages. The most recently freed slot is reused first, so sending allocates only when
/// more messages are in flight than ever before.
#[derive(Clone, Debug, Default)]
pub struct Flights {
    slots: Chunked<Slot, SLOTS_PER_CHUNK>,
    free: Option<u32>,
    count: usize,
    /// Built when it is first needed, because only FIFO links use it.
    lanes: Option<Box<Lanes>>,
}

impl Flights {
    pub fn len(&self) -> usize {
        self.count
    }

    /// Adds a message and returns its slot.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub fn insert(&mut self, flight: Flight) -> u32 {
        self.count += 1;
        let slot = self.free.unwrap_or_else(|| self.grow());
        if let Some(entry) = self.slots.get_mut(slot as usize)
            && let Slot::Free(next_free) = *entry
        {
            self.free = next_free;
            *entry = Slot::Taken(flight);
        }
        if self.lanes.is_some() {
            self.enter_lane(slot);
        }
        slot
    }

    #[cold]
    fn grow(&mut self) -> u32 {
        self.slots.push(Slot::Free(None));
        self.slots.len() as u32 - 1
    }

    /// Removes the message in a slot.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub fn take(&mut self, slot: u32) -> Option<Flight> {
        if self.lanes.is_some() {
            self.leave_lane(slot);
        }
        let entry = self.slots.get_mut(slot as usize)?;
        let Slot::Taken(flight) = *entry else { return None };
        *entry = Slot::Free(self.free.replace(slot));
        self.count -= 1;
        Some(flight)
    }

    /// The sending order on each link of the messages that will not be lost on the way.
    pub fn lanes(&mut self) -> &Lanes {
        if self.lanes.is_none() {
            let mut all: Vec<_> =
                self.iter().map(|(slot, flight)| (flight.face.send, slot)).collect();
            // In sending order, each message goes to the end of its lane without a search.
            all.sort_unstable();
            all.into_iter().for_each(|(_, slot)| self.enter_lane(slot));
        }
        self.lanes.get_or_insert_default()
    }

    #[cold]
    fn enter_lane(&mut self, slot: u32) {
        if let Some(&Flight { from, to, face, lost: None, .. }) = self.get(slot) {
            self.lanes.get_or_insert_default().enter((from, to), face.send, slot);
        }
    }

    #[cold]
    fn leave_lane(&mut self, slot: u32) {
        if let Some(&Flight { from, to, lost: None, .. }) = self.get(slot) {
            self.lanes.get_or_insert_default().leave((from, to), slot);
        }
    }

    #[inline]
    pub fn get(&self, slot: u32) -> Option<&Flight> {
        match self.slots.get(slot as usize) {
            Some(Slot::Taken(flight)) => Some(flight),
            _ => None,
        }
    }

    /// The message in a slot, to change its times or what it waits for.
    pub fn get_mut(&mut self, slot: u32) -> Option<&mut Flight> {
        match self.slots.get_mut(slot as usize) {
            Some(Slot::Taken(flight)) => Some(flight),
            _ => None,
        }
    }

    /// All messages with their slots, in the order of the slots.
    pub fn iter(&self) -> impl Iterator<Item = (u32, &Flight)> {
        (0..).zip(self.slots.iter()).filter_map(|(slot, entry)| match entry {
            Slot::Taken(flight) => Some((slot, flight)),
            Slot::Free(_) => None,
        })
    }

    /// Shares the chunks that are equal to those of an earlier state of the run.
    pub fn share_with(&mut self, earlier: &Flights) {
        self.slots.share(&earlier.slots);
    }

    /// Estimates the heap bytes that it owns and does not share with a `later` state.
    pub fn heap_size(&self, later: &Flights) -> usize {
        let lanes =
            self.lanes.as_ref().map_or_default(|lanes| lanes.heap_size(later.lanes.as_deref()));
        self.slots.weight(Some(&later.slots), |_| 0) + lanes
    }
}
