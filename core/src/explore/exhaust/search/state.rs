//! A state of the search as a row of numbers, and the actions that lead from one state to the next.

use alloc::vec::Vec;

/// What has been done of what is bounded.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Spent {
    pub requests: u8,
    pub retries: u8,
    pub campaigns: u8,
    pub beats: u8,
    pub crashes: u8,
    pub duplicates: u8,
}

impl Spent {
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

    fn unpacked(packed: u64) -> Spent {
        let part = |place: u32| (packed >> (8 * (5 - place))) as u8;
        Spent {
            requests: part(0),
            retries: part(1),
            campaigns: part(2),
            beats: part(3),
            crashes: part(4),
            duplicates: part(5),
        }
    }
}

/// One of the things that can happen next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Act {
    /// A message arrives, and perhaps stays in flight.
    Deliver { packet: u32, stays: bool },
    /// A timer runs out: its place among the server's armed ones.
    Timer { server: u16, place: u16 },
    /// A sync completes.
    Sync { server: u16 },
    /// Power fails; so many unsynced records survive.
    Cut { server: u16, keep: u16 },
    /// A server that was down boots.
    Boot { server: u16 },
    /// A client's request arrives.
    Request { server: u16, number: u8 },
}

/// A state as numbers.
#[derive(Clone, Debug, Default)]
pub struct State {
    /// Servers.
    pub members: Vec<u32>,
    /// What the checks remember.
    pub check: u32,
    pub spent: Spent,
    /// What is in flight, sorted; twice if it is there twice.
    pub net: Vec<u32>,
    /// Its number among all states.
    pub index: u32,
}

/// States in a row of numbers.
#[derive(Default)]
pub(super) struct Row {
    pub words: Vec<u32>,
    pub len: u64,
}

impl Row {
    pub(super) fn push(&mut self, state: &State, index: u32) {
        let packed = state.spent.packed();
        let head =
            [index, state.check, (packed >> 32) as u32, packed as u32, state.net.len() as u32];
        self.words.extend_from_slice(&head);
        self.words.extend_from_slice(&state.members);
        self.words.extend_from_slice(&state.net);
        self.len += 1;
    }

    /// Reads one state; where the next begins.
    pub(super) fn read(&self, at: usize, servers: usize, state: &mut State) -> usize {
        let words = &self.words[at..];
        state.index = words[0];
        state.check = words[1];
        state.spent = Spent::unpacked((u64::from(words[2]) << 32) | u64::from(words[3]));
        let net = words[4] as usize;
        state.members.clear();
        state.members.extend_from_slice(&words[5..5 + servers]);
        state.net.clear();
        state.net.extend_from_slice(&words[5 + servers..5 + servers + net]);
        at + 5 + servers + net
    }
}
