//! Learns from a run's messages which of them are unusual, and which node leads.

use super::MessageType;
use crate::process::NodeId;
use crate::world::Flight;
use alloc::collections::BTreeMap;

/// A type is rare if at most one message in this many has it.
const RARE_ONE_IN: u64 = 30;
/// Further types all count as one, because they come from the words of a payload.
const TYPES_MAX: usize = 100;

/// A message that has just left a server, and what is known about it.
#[derive(Clone, Copy)]
pub struct Sent {
    pub flight: Flight,
    pub message_type: MessageType,
    /// Whether other servers get the same type at the same moment. Otherwise it is probably a reply.
    pub is_broadcast: bool,
    /// Whether its type is rare, or its sender has not sent it for a while.
    pub is_rare: bool,
    /// Whether its sender begins to broadcast what is broadcast most, as a new leader does.
    pub is_from_new_leader: bool,
    /// What its receiver last sent to its sender, which it probably answers.
    pub request: Option<MessageType>,
}

#[derive(Default)]
pub struct Traffic {
    /// How many messages have had each type, and how many there were in all.
    counts: BTreeMap<MessageType, u64>,
    total: u64,
    /// When each node has sent each type.
    sends: Bursts,
    /// The same for broadcasts, by the plainest type that they extend.
    broadcasts: Bursts,
    /// How many of those have continued a burst.
    repeats: BTreeMap<MessageType, u64>,
    /// The last type on each link.
    last: BTreeMap<(NodeId, NodeId), MessageType>,
    /// The senders of the last broadcasts.
    broadcasters: [Option<NodeId>; 8],
}

/// The last burst of each type of message from each node.
#[derive(Default)]
struct Bursts(BTreeMap<(NodeId, MessageType), Burst>);

/// Messages of one type without a silence between them.
struct Burst {
    first_us: u64,
    last_us: u64,
}

impl Bursts {
    /// Takes a message, and returns whether a burst begins at its time.
    fn note(&mut self, flight: &Flight, message_type: MessageType, silence_us: u64) -> bool {
        let now_us = flight.sent_us;
        let new = Burst { first_us: now_us, last_us: now_us };
        let burst = self.0.entry((flight.from, message_type)).or_insert(new);
        if now_us > burst.last_us + silence_us {
            burst.first_us = now_us;
        }
        burst.last_us = now_us;
        burst.first_us == now_us
    }
}

impl Traffic {
    /// Takes a message. A node that has not sent its type for `silence_us` begins something new.
    pub fn note(
        &mut self,
        flight: Flight,
        message_type: MessageType,
        is_broadcast: bool,
        silence_us: u64,
    ) -> Sent {
        let has_room = self.counts.len() < TYPES_MAX || self.counts.contains_key(&message_type);
        let message_type =
            if has_room { message_type } else { MessageType::default().with(u64::MAX) };
        let count = self.counts.entry(message_type).or_default();
        *count += 1;
        self.total += 1;
        let is_rare =
            self.sends.note(&flight, message_type, silence_us) || *count * RARE_ONE_IN < self.total;
        let is_from_new_leader =
            is_broadcast && self.note_broadcast(&flight, message_type, silence_us);
        self.last.insert((flight.from, flight.to), message_type);
        let request = self.last.get(&(flight.to, flight.from)).copied();
        Sent { flight, message_type, is_broadcast, is_rare, is_from_new_leader, request }
    }

    /// Returns whether its sender looks like a new leader.
    fn note_broadcast(
        &mut self,
        flight: &Flight,
        message_type: MessageType,
        silence_us: u64,
    ) -> bool {
        let plainer = |plain: MessageType, other| if plain.extends(other) { other } else { plain };
        let plainest = self.message_types().fold(message_type, plainer);
        let begins = self.broadcasts.note(flight, plainest, silence_us);
        let most = self.repeats.values().max().copied().unwrap_or(0);
        let repeats = self.repeats.entry(plainest).or_default();
        if !begins {
            *repeats += 1;
            self.broadcasters.rotate_right(1);
            self.broadcasters[0] = Some(flight.from);
        }
        begins && *repeats * 3 > most
    }

    /// All types so far.
    pub fn message_types(&self) -> impl Iterator<Item = MessageType> {
        self.counts.keys().copied()
    }

    /// The node that has broadcast most of late.
    pub fn likely_leader(&self) -> Option<NodeId> {
        let recent = || self.broadcasters.iter().flatten().copied();
        recent().max_by_key(|node| recent().filter(|it| it == node).count())
    }
}
