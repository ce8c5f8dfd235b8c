//! Compares the two reductions with the unreduced search. They must lose no state, and merge
//! exactly the states that are equivalent.

use super::*;
use crate::explore::exhaust::{Count, Search};
use crate::language::parse;
use crate::protocols::find;
use crate::protocols::raft::Raft;
use crate::run::world_of;

/// One term, with one request and one crash, and no reductions.
const ONE_TERM: Bounds = Bounds {
    epochs: 1,
    requests: 1,
    retries: 0,
    campaigns: 3,
    beats: 0,
    crashes: 1,
    duplicates: 0,
    split_sync: false,
    depth: u32::MAX,
    states: 1_000_000,
    symmetry: false,
    drop_inert: false,
};

fn space(text: &str, bounds: &Bounds) -> StateSpace<Raft> {
    let raft = find("raft").expect("known");
    let scenario = parse(text, &[raft.declaration]).expect("parses");
    StateSpace::new(&world_of(&scenario, raft), bounds, None).expect("can be explored")
}

fn count(text: &str, bounds: &Bounds) -> (Count, bool) {
    let mut space = space(text, bounds);
    space.advance(u64::MAX);
    (space.count(), *space.outcome() == Outcome::Clean)
}

const CASES: [Bounds; 4] = [
    ONE_TERM,
    Bounds { crashes: 0, duplicates: 1, campaigns: 2, ..ONE_TERM },
    Bounds { crashes: 1, split_sync: true, campaigns: 1, ..ONE_TERM },
    Bounds { crashes: 0, beats: 1, campaigns: 2, ..ONE_TERM },
];

#[test]
#[ignore = "long"]
fn each_state_stands_for_as_many_as_there_are_without_symmetry() {
    let two = Bounds { epochs: 2, campaigns: 2, crashes: 0, drop_inert: true, ..ONE_TERM };
    for (nodes, bounds) in CASES.map(|bounds| (3, bounds)).into_iter().chain([(3, two), (2, two)]) {
        let text = alloc::format!("protocol raft\nnodes {nodes}\n");
        let (plain, clean) = count(&text, &bounds);
        assert!(clean && plain.states > 50, "{bounds:?}: {plain:?}");
        for drop_inert in [false, true] {
            let bounds = Bounds { drop_inert, ..bounds };
            let (plain, clean) = count(&text, &bounds);
            let (reduced, is_reduced_clean) = count(&text, &Bounds { symmetry: true, ..bounds });
            assert!(clean && is_reduced_clean);
            assert_eq!(plain.unreduced, plain.states);
            assert_eq!(reduced.unreduced, plain.states, "{bounds:?}");
            assert!(reduced.states < plain.states, "{bounds:?}");
        }
    }
}

#[test]
#[ignore = "long"]
fn dropping_inert_messages_loses_nothing_else() {
    // Removing the inert messages from each state of the full search must give exactly the states
    // of the search that drops them as it goes.
    for bounds in CASES {
        let dropping = Bounds { drop_inert: true, ..bounds };
        let (mut full, mut normalised) =
            (space("protocol raft\nnodes 3\n", &bounds), FingerprintSet::default());
        let mut queue = alloc::vec![full.start.clone()];
        let (mut transitions, mut to, mut visited) =
            (Vec::new(), State::default(), FingerprintSet::default());
        visited.insert(full.fingerprint(&full.start.clone()).0);
        while let Some(state) = queue.pop() {
            let mut normal = state.clone();
            full.bounds.drop_inert = true;
            full.drop_inert(&mut normal, None);
            full.bounds.drop_inert = false;
            normalised.insert(full.fingerprint(&normal).0);
            full.transitions(&state, &mut transitions);
            for transition in transitions.clone() {
                let Some(result) = full.successor(&state, transition, &mut to) else { continue };
                assert!(result.violations.is_none());
                if visited.insert(full.fingerprint(&to).0) {
                    queue.push(to.clone());
                }
            }
        }
        let (dropped, clean) = count("protocol raft\nnodes 3\n", &dropping);
        assert!(clean && dropped.states < visited.len(), "{bounds:?}");
        assert_eq!(dropped.states, normalised.len(), "{bounds:?}");
    }
}

#[test]
fn a_search_gives_the_same_counts_however_it_is_sliced() {
    let bounds = Bounds { symmetry: true, ..CASES[0] };
    let (once, _) = count("protocol raft\nnodes 3\n", &bounds);
    let mut space = space("protocol raft\nnodes 3\n", &bounds);
    while *space.outcome() == Outcome::Searching {
        space.advance(7);
    }
    assert_eq!(space.count(), once);
    assert_eq!(once.waiting, 0);
}
