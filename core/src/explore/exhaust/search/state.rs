//! A state of the search as a list of ids, and the transitions between states.

use alloc::vec::Vec;

/// How much of each bound the path to a state has used.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Usage {
    pub requests: u8,
    pub retries: u8,
    pub campaigns: u8,
    pub beats: u8,
    pub crashes: u8,
    pub duplicates: u8,
}

impl Usage {
    pub(super) fn packed(self) -> u64 {
        let parts = [
            self.requests,
            self.retries,
            self.campaigns,
            self.beats,
            self.crashes,
            self.duplicates,
        ];
        parts.into_iter().fold(0, |all, part| (all << 8) | u64::from(part))
    }

    fn unpacked(packed: u64) -> Usage {
        let part = |index: u32| (packed >> (8 * (5 - index))) as u8;
        Usage {
            requests: part(0),
            retries: part(1),
            campaigns: part(2),
            beats: part(3),
            crashes: part(4),
            duplicates: part(5),
        }
    }
}

/// A transition from one state to the next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Transition {
    /// A message arrives. If it is duplicated, it also stays in flight.
    Deliver { packet: u32, is_duplicated: bool },
    /// A timer fires. `index` is its position among the server's armed timers.
    Timer { server: u16, index: u16 },
    /// A sync completes.
    Sync { server: u16 },
    /// A server crashes and reboots, and `keep` unsynced records survive.
    Crash { server: u16, keep: u16 },
    /// A server that was down boots.
    Boot { server: u16 },
    /// A client's request arrives.
    Request { server: u16, number: u8 },
}

/// A global state, made of the ids of its interned parts.
#[derive(Clone, Debug, Default)]
pub struct State {
    pub servers: Vec<u32>,
    pub checker: u32,
    pub used: Usage,
    /// The packets in flight, as a sorted multiset.
    pub in_flight: Vec<u32>,
    /// Its index in `StateSpace::parents`.
    pub index: u32,
}

/// The states of one level of the search, packed into one vector.
#[derive(Default)]
pub(super) struct Frontier {
    pub words: Vec<u32>,
    /// The number of states still to be expanded. At the depth bound they are counted but not
    /// stored.
    pub len: u64,
}

impl Frontier {
    pub(super) fn push(&mut self, state: &State, index: u32) {
        let packed = state.used.packed();
        let header = [
            index,
            state.checker,
            (packed >> 32) as u32,
            packed as u32,
            state.in_flight.len() as u32,
        ];
        self.words.extend_from_slice(&header);
        self.words.extend_from_slice(&state.servers);
        self.words.extend_from_slice(&state.in_flight);
        self.len += 1;
    }

    /// Reads the state at `offset`, and returns the offset of the next one.
    pub(super) fn read(&self, offset: usize, server_count: usize, state: &mut State) -> usize {
        let words = &self.words[offset..];
        state.index = words[0];
        state.checker = words[1];
        state.used = Usage::unpacked((u64::from(words[2]) << 32) | u64::from(words[3]));
        let packet_count = words[4] as usize;
        state.servers.clear();
        state.servers.extend_from_slice(&words[5..5 + server_count]);
        state.in_flight.clear();
        state
            .in_flight
            .extend_from_slice(&words[5 + server_count..5 + server_count + packet_count]);
        offset + 5 + server_count + packet_count
    }
}
