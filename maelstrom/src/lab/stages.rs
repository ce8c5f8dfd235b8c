//! The five stages, and the scenario for each of their seeds.

use super::faults::Fault::{self, *};
use crate::options::Options;

/// A stage is passed if each of its seeds [is](super::verdict).
#[derive(Clone, Copy, Debug)]
pub struct Stage {
    /// `raft-1` to `raft-5`.
    pub name: &'static str,
    /// Its subject, such as "Elections".
    pub title: &'static str,
    /// It is judged on the seeds from 1 to this.
    pub seeds: u64,
    /// The lines that all its scenarios have.
    settings: &'static str,
    /// The numbers of nodes and the faults, which the seeds take in turn.
    tests: &'static [(u16, &'static [Fault])],
}

const LEADER_CRASHES: &[(u16, &[Fault])] = &[(3, &[CrashLeader]), (5, &[CrashLeader, CrashLeader])];

/// All stages, in order. Faults that point to a single rule come first, for the sake of the hints.
pub const STAGES: &[Stage] = &[
    Stage {
        name: "raft-1",
        title: "A single server",
        seeds: 5,
        settings: "end 15s",
        tests: &[(1, &[])],
    },
    Stage {
        name: "raft-2",
        title: "Elections",
        seeds: 10,
        settings: "order fifo\nset replication off\nend 25s",
        tests: LEADER_CRASHES,
    },
    Stage {
        name: "raft-3",
        title: "Log replication",
        seeds: 10,
        settings: "order fifo\nend 25s",
        tests: LEADER_CRASHES,
    },
    Stage {
        name: "raft-4",
        title: "Partitions",
        seeds: 20,
        settings: "end 45s",
        tests: &[
            (3, &[StaleFollower, IsolateLeader]),
            (3, &[LateMessage, OldLeader]),
            (3, &[RivalCandidates, AlternateLeaders]),
            (3, &[LateMessage, AlternateLeaders]),
            (5, &[IsolateLeader, FlakyNetwork]),
        ],
    },
    Stage {
        name: "raft-5",
        title: "Crashes and the disk",
        seeds: 20,
        // A sync takes longer than a message, so a message that does not wait for it gets ahead.
        settings: "disk 8ms..12ms\nend 45s",
        tests: &[
            (3, &[CrashAll, CrashVoter, IsolateLeader]),
            (3, &[CrashFollower, OldLeader, CrashAll]),
            (3, &[CrashVoter, LateMessage, StaleFollower]),
            (3, &[CrashWinner, CrashFollower, AlternateLeaders]),
            (5, &[CrashAll, FlakyNetwork]),
        ],
    },
];

impl Stage {
    /// The stage with this name.
    pub fn named(name: &str) -> Option<&'static Stage> {
        STAGES.iter().find(|stage| stage.name == name)
    }

    /// The scenario for a seed, without a program.
    pub fn scenario(&self, seed: u64) -> String {
        let (nodes, faults) = self.test(seed);
        let mut text = format!("protocol raft-lab\nnodes {nodes}\nseed {seed}\nlatency 2ms..8ms\n");
        text += &format!("{}\n", self.settings);
        text.extend(faults.iter().map(|fault| format!("at 1s tell all {}\n", fault.name())));
        text
    }

    /// The closest description of that scenario in Maelstrom's terms, for headings and names.
    pub fn options(&self, seed: u64) -> Options<'static> {
        let (nodes, time_limit_us) = (self.test(seed).0, 2_000_000);
        Options { nodes, clients: 3, time_limit_us, latency_us: 5_000, seed, ..Options::DEFAULT }
    }

    fn test(&self, seed: u64) -> (u16, &'static [Fault]) {
        self.tests[(seed.wrapping_sub(1) % self.tests.len() as u64) as usize]
    }
}
