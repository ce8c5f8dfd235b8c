//! Hints for a protocol that wants more thorough random scenarios than the generic ones: faults
//! aimed at single messages, and crashes triggered by its events.

use crate::language::{CommandCall, Kind, Range, Selector};
use crate::rng::Rng;
use alloc::vec::Vec;

/// How to generate random scenarios for one protocol. Build it with `..RandomRuns::DEFAULT`,
/// because fields may be added. A name that is listed twice is picked twice as often.
pub struct RandomRuns {
    /// How many steps an operation takes, given the number of servers. It decides the length of a
    /// run.
    pub operation_steps: fn(u64) -> u64,
    /// Whether a leader sends heartbeats.
    pub heartbeats: bool,
    /// Adds the lines that set the parameters for a seed.
    pub parameters: fn(&Pace, u64, &mut Vec<Kind>),
    /// Adds lines that switch on optional features. Most runs call it.
    pub features: fn(&Pace, &mut Rng, &mut Vec<Kind>),
    /// Draws an admin command and its recipient, given the number of servers.
    pub command: fn(&mut Rng, u64) -> Option<(Selector, CommandCall)>,
    /// The only client operation. If it is empty, clients use the key-value operations.
    pub operation: &'static str,
    /// Kinds of message between servers. Without any, servers have no election timer either.
    pub messages: &'static [&'static str],
    /// Kinds of message from a server to a client.
    pub replies: &'static [&'static str],
    /// Events that can trigger a fault.
    pub events: &'static [&'static str],
    /// Further events, which are too rare to be picked as often.
    pub rare: &'static [&'static str],
    /// The events of both lists that happen so often that they may trigger a fault only once.
    pub frequent: &'static [&'static str],
    /// Whether sweeps compare the protocol's checks with a brute-force check of Raft's properties.
    pub reference_checker: bool,
}

impl RandomRuns {
    /// No parameters, features, commands, messages or events.
    pub const DEFAULT: RandomRuns = RandomRuns {
        operation_steps: |servers| 3 * servers + 2,
        heartbeats: false,
        parameters: |_, _, _| {},
        features: |_, _, _| {},
        command: |_, _| None,
        operation: "",
        messages: &[],
        replies: &[],
        events: &[],
        rare: &[],
        frequent: &[],
        reference_checker: false,
    };
}

/// A protocol's promise to make progress while one server's disk hangs. Unlike a server that is down
/// or cut off, that one goes on sending, receiving and voting.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct HangingDisk {
    /// How many more servers the protocol needs to tolerate one more faulty one.
    pub servers_per_fault: u16,
    /// Whether it has a leader. A test crashes that as well, or else a random server.
    pub has_leader: bool,
    /// The promise holds while these parameters have their defaults. With other values, a quorum
    /// might need the server whose disk hangs.
    pub quorum_parameters: &'static [&'static str],
}

impl HangingDisk {
    /// The promise of a protocol with a leader and majority quorums.
    pub const MAJORITY: HangingDisk =
        HangingDisk { servers_per_fault: 2, has_leader: true, quorum_parameters: &[] };

    /// Changes [`servers_per_fault`](Self::servers_per_fault).
    pub const fn servers_per_fault(self, servers_per_fault: u16) -> HangingDisk {
        HangingDisk { servers_per_fault, ..self }
    }

    /// For a protocol without a leader.
    pub const fn leaderless(self) -> HangingDisk {
        HangingDisk { has_leader: false, ..self }
    }

    /// Sets the [`quorum_parameters`](Self::quorum_parameters).
    pub const fn unless_set(self, quorum_parameters: &'static [&'static str]) -> HangingDisk {
        HangingDisk { quorum_parameters, ..self }
    }
}

/// What a random scenario has drawn before the protocol's parameters. Times are in microseconds.
#[non_exhaustive]
pub struct Pace {
    /// The network's latency.
    pub latency: Range,
    /// How long a sync takes.
    pub disk: Range,
    /// A suitable interval between heartbeats.
    pub heartbeat_us: u64,
    /// A suitable election timeout.
    pub election: Range,
    /// The number of servers.
    pub nodes: u64,
}

impl Pace {
    /// Creates a pace from all its fields.
    pub fn new(
        latency: Range,
        disk: Range,
        heartbeat_us: u64,
        election: Range,
        nodes: u64,
    ) -> Pace {
        Pace { latency, disk, heartbeat_us, election, nodes }
    }
}
