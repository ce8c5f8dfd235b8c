//! Messages on their way, each in a slot of its own. Knows no link and no time.

use super::network::Flight;
use crate::chunks::Chunked;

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
}

impl Flights {
    /// So many messages.
    pub fn len(&self) -> usize {
        self.count
    }

    /// One more; its slot.
    #[cfg_attr(fast, inline(always))]
    pub fn put(&mut self, flight: Flight) -> u32 {
        self.count += 1;
        let slot = self.free.unwrap_or_else(|| self.grow());
        if let Some(place) = self.slots.get_mut(slot as usize)
            && let Slot::Free(before) = *place
        {
            self.free = before;
            *place = Slot::Taken(flight);
        }
        slot
    }

    #[cold]
    fn grow(&mut self) -> u32 {
        self.slots.push(Slot::Free(None));
        self.slots.len() as u32 - 1
    }

    /// Takes one out.
    #[cfg_attr(fast, inline(always))]
    pub fn take(&mut self, slot: u32) -> Option<Flight> {
        let place = self.slots.get_mut(slot as usize)?;
        let Slot::Taken(flight) = *place else { return None };
        *place = Slot::Free(self.free.replace(slot));
        self.count -= 1;
        Some(flight)
    }

    /// The message in a slot.
    #[inline]
    pub fn get(&self, slot: u32) -> Option<&Flight> {
        match self.slots.get(slot as usize) {
            Some(Slot::Taken(flight)) => Some(flight),
            _ => None,
        }
    }

    /// The message in a slot, to change it.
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
        self.slots.weight(Some(&later.slots), |_| 0)
    }
}
