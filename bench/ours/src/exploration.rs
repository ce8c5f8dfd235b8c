//! Exhaustive exploration. Counts states; the digest is the number of steps that were tried.

use crate::Done;
use crate::commit::TwoPhase;
use happens_before::explore::exhaust::{Bounds, Explorer, Outcome, Search, begin};
use happens_before::protocols::Registered;
use happens_before::run::world_among;
use std::fmt::Debug;

/// Explores all states of three Raft servers within `depth` steps. Any timer may fire at any time,
/// each server may get one command, and one may crash. Symmetry reduction is off, and inert
/// messages are kept.
///
/// # Panics
/// When a check fails.
pub fn explore(depth: u32) -> Done {
    let bounds = Bounds {
        epochs: u64::from(depth),
        requests: 3,
        retries: 0,
        campaigns: depth as u8,
        beats: depth as u8,
        crashes: 1,
        duplicates: 0,
        split_sync: false,
        depth,
        states: u64::MAX,
        symmetry: false,
        drop_inert: false,
    };
    finish(begin("protocol raft\nnodes 3\n", 0, &bounds, None), &Outcome::CutOff)
}

/// Explores all states of single-decree Paxos with three servers and `requests` proposals, without
/// timers or faults.
///
/// # Panics
/// When a check fails.
pub fn explore_paxos(requests: u8) -> Done {
    let (symmetry, drop_inert) = (false, false);
    let bounds =
        Bounds { requests, epochs: 100, campaigns: 0, symmetry, drop_inert, ..Bounds::default() };
    finish(begin("protocol paxos\nnodes 3\n", 0, &bounds, None), &Outcome::Clean)
}

/// Explores all states of two-phase commit with this many resource managers.
///
/// # Panics
/// When a check fails, or the number of states differs from that of the specification.
pub fn explore_two_phase(managers: u32) -> Done {
    const KNOWN: &[Registered] = &[Registered::of::<TwoPhase>()];
    let world = world_among(&format!("protocol two-phase\nnodes {}\n", managers + 1), KNOWN);
    let world = world.unwrap_or_else(|wrong| panic!("{wrong:?}"));
    let bounds = Bounds { requests: 0, symmetry: false, ..Bounds::default() };
    let done = finish((Explorer::of::<TwoPhase>().begin)(&world, &bounds, None), &Outcome::Clean);
    // Each resource manager has four possible states before the decision, six after an abort and
    // two after a commit.
    assert_eq!(done.count, [4_u64, 6, 2].iter().map(|ways| ways.pow(managers)).sum::<u64>());
    done
}

fn finish(search: Result<Box<dyn Search>, impl Debug>, expected: &Outcome) -> Done {
    let mut search = search.unwrap_or_else(|why| panic!("{why:?}"));
    while *search.outcome() == Outcome::Searching {
        search.advance(10_000);
    }
    assert_eq!(search.outcome(), expected);
    Done { count: search.count().states, digest: search.count().steps }
}
