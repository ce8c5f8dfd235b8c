//! Numbers that identify a message from its producer to its consumer.

use crate::kit::*;
use crate::world::Input;

/// The number of a client's message, given its position from 1 among that client's messages. The
/// clients' numbers interleave: with two clients, c1 has the odd ones.
pub(crate) fn message_number(client_place: u16, clients: u16, position: u64) -> u32 {
    ((position - 1) * u64::from(clients) + u64::from(client_place) + 1) as u32
}

/// Whether the network or a node's inbox holds a message with this [`Wire::number`], or may hold
/// one soon: the effects of some handler have not left yet, or a slow or paused node has yet to hear
/// of the sync that they wait for.
pub(crate) fn is_in_transit(kernel: &Kernel, number: u32) -> bool {
    let number = u64::from(number);
    let is_it = |input: &Input| match input {
        Input::Message { face, .. } => face.number == number,
        Input::Durable(_) => true,
        _ => false,
    };
    kernel.flights().any(|flight| flight.face.number == number)
        || kernel.nodes.iter().any(|node| node.effects_wait || node.inbox.iter().any(is_it))
}

/// A set of message numbers, with one bit for each.
#[derive(Clone, Default)]
pub(crate) struct NumberSet(Chunked<u64>);

impl NumberSet {
    pub fn contains(&self, number: u32) -> bool {
        self.0.get(number as usize / 64).is_some_and(|word| word >> (number % 64) & 1 == 1)
    }

    /// Adds a number, and says whether it is new.
    pub fn insert(&mut self, number: u32) -> bool {
        let (is_new, place) = (!self.contains(number), number as usize / 64);
        while self.0.len() <= place {
            self.0.push(0);
        }
        if let Some(word) = self.0.get_mut(place) {
            *word |= 1 << (number % 64);
        }
        is_new
    }
}
