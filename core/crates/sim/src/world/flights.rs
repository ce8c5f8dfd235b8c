//! Messages on their way, each in a slot of its own. Knows no law and no time.

use super::lanes::Lanes;
use super::network::Flight;
use crate::chunks::Chunked;
use alloc::boxed::Box;
use alloc::vec::Vec;

/// A place for a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Slot {
    Taken(Flight),
    /// The slot that became free before this one.
    Free(Option<u32>),
}

/// So many are mostly all there are: then they stand in a plain vector, the tail.
const CHUNK: usize = 4_096;

/// See the file's head. The slot that became free last is taken first: sending costs no memory
/// once so many messages have been on their way together.
#[derive(Clone, Debug, Default)]
pub struct Flights {
    slots: Chunked<Slot, CHUNK>,
    free: Option<u32>,
    count: usize,
    /// Kept from when they are first asked for: datagrams need none.
    lanes: Option<Box<Lanes>>,
}

impl Flights {
    /// So many messages.
    pub fn len(&self) -> usize {
        self.count
    }

    /// One more; its slot.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub fn put(&mut self, flight: Flight) -> u32 {
        self.count += 1;
        let slot = self.free.unwrap_or_else(|| self.grow());
        if let Some(place) = self.slots.get_mut(slot as usize)
            && let Slot::Free(before) = *place
        {
            self.free = before;
            *place = Slot::Taken(flight);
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

    /// Takes one out.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub fn take(&mut self, slot: u32) -> Option<Flight> {
        if self.lanes.is_some() {
            self.leave_lane(slot);
        }
        let place = self.slots.get_mut(slot as usize)?;
        let Slot::Taken(flight) = *place else { return None };
        *place = Slot::Free(self.free.replace(slot));
        self.count -= 1;
        Some(flight)
    }

    /// The order of all that are not lost on the way.
    pub fn lanes(&mut self) -> &Lanes {
        if self.lanes.is_none() {
            let mut all: Vec<_> = self.iter().map(|(slot, it)| (it.face.send, slot)).collect();
            // So that each finds its place at once.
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

    /// The message in a slot.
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

    /// All of them with their slots, in order of these.
    pub fn iter(&self) -> impl Iterator<Item = (u32, &Flight)> {
        (0..).zip(self.slots.iter()).filter_map(|(slot, place)| match place {
            Slot::Taken(flight) => Some((slot, flight)),
            Slot::Free(_) => None,
        })
    }

    /// Takes over from an earlier state what says the same.
    pub fn share(&mut self, earlier: &Flights) {
        self.slots.share(&earlier.slots);
    }

    /// About how many bytes it owns that a `later` state does not share.
    pub fn weight(&self, later: &Flights) -> usize {
        let lanes = self.lanes.as_ref().map_or(0, |lanes| lanes.weight(later.lanes.as_deref()));
        self.slots.weight(Some(&later.slots), |_| 0) + lanes
    }
}
