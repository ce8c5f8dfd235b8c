//! Tests which bugs the model checker finds and at what depth, and that the correct protocols hold
//! in every state within stated bounds. `npm run test:all` runs the long tests.

use super::{Bounds, Count, Counterexample, Outcome, begin, counterexample_text};
use crate::catalogue;
use crate::protocols::find;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// One election timeout, and no requests or faults.
const ONE_ELECTION: Bounds = Bounds {
    epochs: 1,
    requests: 0,
    retries: 0,
    campaigns: 1,
    beats: 0,
    crashes: 0,
    duplicates: 0,
    split_sync: false,
    depth: u32::MAX,
    states: 20_000_000,
    symmetry: true,
    drop_inert: true,
};

/// A bug, and the search that finds it.
struct KnownBug {
    protocol: &'static str,
    bug: &'static str,
    /// The scenario after its `protocol` line.
    text: &'static str,
    bounds: Bounds,
    /// The formal name of the check that fails.
    check: &'static str,
    /// The length of the shortest counterexample.
    steps: usize,
    /// Whether the counterexample can be written as a scenario.
    has_scenario: bool,
}

const fn raft(
    bug: &'static str,
    text: &'static str,
    bounds: Bounds,
    check: &'static str,
    steps: usize,
) -> KnownBug {
    KnownBug { protocol: "raft", bug, text, bounds, check, steps, has_scenario: true }
}

const fn paxos(
    bug: &'static str,
    text: &'static str,
    bounds: Bounds,
    check: &'static str,
    steps: usize,
) -> KnownBug {
    KnownBug { protocol: "paxos", bug, text, bounds, check, steps, has_scenario: true }
}

const KNOWN_BUGS: &[KnownBug] = &[
    raft("drop-vote", "nodes 3\n", ONE_ELECTION, "Monotonic state", 4),
    raft(
        "forget-vote",
        "nodes 3\n",
        Bounds { campaigns: 2, crashes: 1, ..ONE_ELECTION },
        "Election safety",
        7,
    ),
    raft(
        "forget-term",
        "nodes 3\n",
        Bounds { campaigns: 2, crashes: 1, ..ONE_ELECTION },
        "Election safety",
        7,
    ),
    raft(
        "ack-before-sync",
        "nodes 3\n",
        Bounds { campaigns: 2, crashes: 1, split_sync: true, ..ONE_ELECTION },
        "Election safety",
        7,
    ),
    raft(
        "vote-for-anyone",
        "nodes 3\n",
        Bounds { epochs: 2, campaigns: 2, requests: 1, ..ONE_ELECTION },
        "Leader completeness",
        11,
    ),
    raft(
        "leader-rewrites",
        "nodes 3\n",
        Bounds { epochs: 2, campaigns: 2, requests: 1, ..ONE_ELECTION },
        "Leader append-only",
        10,
    ),
    KnownBug {
        // The two copies of a message must arrive at different times, but a line delivers both.
        has_scenario: false,
        ..raft(
            "truncate-always",
            "nodes 3\n",
            Bounds { requests: 2, duplicates: 1, ..ONE_ELECTION },
            "Leader completeness",
            11,
        )
    },
    raft(
        "half-is-enough",
        "nodes 4\n",
        Bounds { campaigns: 2, ..ONE_ELECTION },
        "Election safety",
        6,
    ),
    raft(
        "ignore-prev-term",
        "nodes 3\nlog n1 1 1\nlog n2 1 2\nlog n3 1 1\n",
        Bounds { requests: 1, ..ONE_ELECTION },
        "Log matching",
        7,
    ),
    KnownBug {
        // No line can fire the heartbeat that announces the commit.
        has_scenario: false,
        ..raft(
            "commit-beyond-match",
            "nodes 3\nlog n1 1\nlog n2 1\nlog n3 1 1 1\n",
            Bounds { requests: 1, beats: 1, ..ONE_ELECTION },
            "State machine safety",
            12,
        )
    },
    raft(
        "longest-log-wins",
        "nodes 3\nlog n1 1 1 1 1\nlog n2 1 2\nlog n3 1 2\n",
        Bounds { epochs: 2, campaigns: 2, requests: 1, ..ONE_ELECTION },
        "Leader completeness",
        12,
    ),
    paxos("forget-promise", "nodes 3\n", TWO_PROPOSERS, "P1a", 3),
    paxos("forget-accepted", "nodes 3\n", TWO_PROPOSERS, "Durability", 5),
    paxos(
        "answer-before-sync",
        "nodes 3\n",
        Bounds { split_sync: true, ..TWO_PROPOSERS },
        "P1a",
        3,
    ),
    paxos("own-value", "nodes 3\n", TWO_PROPOSERS, "P2b", 7),
    paxos("shared-ballots", "nodes 3\n", TWO_PROPOSERS, "Distinct ballots", 6),
    paxos("accept-below-promise", "nodes 3\n", TWO_PROPOSERS, "P1a", 5),
    paxos("accept-without-promise", "nodes 3\n", TWO_PROPOSERS, "P1a", 4),
    paxos(
        "reuse-ballot",
        "nodes 3\n",
        Bounds { split_sync: true, ..TWO_PROPOSERS },
        "Distinct ballots",
        9,
    ),
    paxos("half-is-enough", "nodes 2\n", TWO_PROPOSERS, "Durability", 1),
    paxos(
        "count-old-promises",
        "nodes 3\n",
        Bounds { campaigns: 1, crashes: 0, ..TWO_PROPOSERS },
        "P2b",
        8,
    ),
    paxos(
        "count-twice",
        "nodes 3\n",
        Bounds { duplicates: 1, crashes: 0, ..TWO_PROPOSERS },
        "Durability",
        8,
    ),
    paxos(
        "count-across-ballots",
        "nodes 3\n",
        Bounds { campaigns: 1, crashes: 0, ..TWO_PROPOSERS },
        "Durability",
        10,
    ),
];

/// Two values are proposed at any servers, and one server crashes.
const TWO_PROPOSERS: Bounds =
    Bounds { epochs: 6, requests: 2, campaigns: 0, crashes: 1, ..ONE_ELECTION };

fn search(text: &str, from_us: u64, bounds: &Bounds) -> (Outcome, Count) {
    let mut search =
        begin(text, from_us, bounds, None).unwrap_or_else(|why| panic!("{why:?} in\n{text}"));
    search.advance(u64::MAX);
    (search.outcome().clone(), search.count())
}

fn find_counterexample(text: &str, from_us: u64, bounds: &Bounds) -> Counterexample {
    match search(text, from_us, bounds) {
        (Outcome::Violated(counterexample), _) => counterexample,
        other => panic!("{other:?} of\n{text}"),
    }
}

fn formal(protocol: &str, counterexample: &Counterexample) -> &'static str {
    find(protocol).expect("known").declaration.checks[usize::from(counterexample.check)].formal
}

/// The scenario with its bug, and without it.
fn scenarios(case: &KnownBug) -> (String, String) {
    let KnownBug { protocol, bug, text, .. } = case;
    (format!("protocol {protocol} with bug {bug}\n{text}"), format!("protocol {protocol}\n{text}"))
}

#[test]
#[ignore = "long"]
fn each_bug_has_a_counterexample_of_the_known_length() {
    let mut mismatches = Vec::new();
    for case in KNOWN_BUGS {
        let (text, _) = scenarios(case);
        let counterexample = find_counterexample(&text, 0, &case.bounds);
        let check = formal(case.protocol, &counterexample);
        let has_scenario = counterexample_text(&text, 0, &counterexample).is_some();
        if (check, counterexample.steps.len(), has_scenario)
            != (case.check, case.steps, case.has_scenario)
        {
            let steps = counterexample.steps.join("\n");
            mismatches
                .push(format!("{}: {check}, has a scenario: {has_scenario}\n{steps}", case.bug));
        }
    }
    assert!(mismatches.is_empty(), "{}", mismatches.join("\n\n"));
}

#[test]
#[ignore = "long"]
fn correct_raft_holds_within_the_bounds_that_expose_each_bug() {
    for case in KNOWN_BUGS.iter().filter(|case| case.protocol == "raft") {
        let (_, text) = scenarios(case);
        let (outcome, count) = search(&text, 0, &case.bounds);
        assert_eq!(outcome, Outcome::Clean, "{}: {count:?}", case.bug);
        assert!(count.states > 10, "{}: {count:?}", case.bug);
    }
}

/// Figure 8 of the Raft paper needs four terms. The scenario runs up to part (c), and the search
/// finds the rest.
#[test]
#[ignore = "long"]
fn from_the_middle_of_figure_8_the_search_finds_its_end() {
    let text = text_of("figure-8");
    let counterexample = find_counterexample(&text, 775_000, &ONE_ELECTION);
    assert_eq!(formal("raft", &counterexample), "Leader completeness");
    let scenario =
        counterexample_text(&text, 775_000, &counterexample).expect("can be written as a scenario");
    assert!(scenario.contains("timeout n5") && scenario.contains("expect violated"), "{scenario}");
}

fn text_of(name: &str) -> String {
    catalogue::find(name).expect("in the catalogue").text.to_string()
}

#[test]
fn reaching_a_bound_is_reported() {
    let few = Bounds { states: 500, ..TWO_PROPOSERS };
    let (outcome, count) = search("protocol paxos\nnodes 3\n", 0, &few);
    assert_eq!(outcome, Outcome::CutOff);
    assert!(count.states >= 500 && count.waiting > 0, "{count:?}");
    let (outcome, count) =
        search("protocol paxos\nnodes 3\n", 0, &Bounds { depth: 4, ..TWO_PROPOSERS });
    assert_eq!((outcome, count.depth), (Outcome::CutOff, 4));
    let (outcome, _) =
        search("protocol echo\nnodes 2\n", 0, &Bounds { requests: 2, ..ONE_ELECTION });
    assert_eq!(outcome, Outcome::Clean);
}

/// Asserts that no state violates a check, and returns the number of states.
fn count_clean_states(text: &str, bounds: &Bounds) -> u64 {
    let (outcome, count) = search(text, 0, bounds);
    assert_eq!(outcome, Outcome::Clean, "{count:?} of\n{text}");
    count.states
}

#[test]
#[ignore = "long"]
fn raft_holds_in_all_states_within_the_stated_bounds() {
    let two_terms = Bounds { epochs: 2, requests: 1, crashes: 1, ..ONE_ELECTION };
    let text = "protocol raft\nnodes 3\n";
    assert!(count_clean_states(text, &Bounds { campaigns: 6, ..two_terms }) > 1_000_000);
    assert!(
        count_clean_states(text, &Bounds { campaigns: 2, split_sync: true, ..two_terms }) > 100_000
    );
    assert!(count_clean_states(text, &Bounds { campaigns: 2, beats: 2, ..two_terms }) > 100_000);
    let doubled = Bounds { campaigns: 2, requests: 2, duplicates: 1, crashes: 0, ..two_terms };
    assert!(count_clean_states(text, &doubled) > 1_000_000);
}

#[test]
#[ignore = "long"]
fn paxos_holds_in_all_states_within_the_stated_bounds() {
    let text = "protocol paxos\nnodes 3\n";
    assert!(count_clean_states(text, &TWO_PROPOSERS) > 1_000_000);
    assert!(
        count_clean_states(text, &Bounds { crashes: 0, duplicates: 1, ..TWO_PROPOSERS })
            > 1_000_000
    );
}

#[test]
#[ignore = "long"]
fn bugs_that_need_five_servers_or_a_prefix_are_found() {
    let count_votes = "protocol raft with bug count-votes-twice\nnodes 5\n";
    let twice = Bounds { campaigns: 2, duplicates: 1, ..ONE_ELECTION };
    assert_eq!(formal("raft", &find_counterexample(count_votes, 0, &twice)), "Election safety");
    let old_acks = find_counterexample(
        &text_of("count-old-acks"),
        800_000,
        &Bounds { requests: 1, ..ONE_ELECTION },
    );
    assert_eq!(formal("raft", &old_acks), "Durability");
    let earlier = Bounds { epochs: 2, campaigns: 2, ..ONE_ELECTION };
    let figure_8 = find_counterexample(&text_of("figure-8"), 620_000, &earlier);
    assert_eq!(formal("raft", &figure_8), "Leader completeness");
    // Two of five servers have accepted X in ballot 1, and then three accept Y in ballot 3. X can
    // still be the most frequent value in a quorum of promises.
    let frequent = "protocol paxos with bug most-frequent
nodes 5
latency 10ms
set round-timeout 250ms
client c1 at n1
client c3 at n3
at 10ms c1 propose X
at 35ms cut n1->n3
at 35ms cut n1->n4
at 35ms cut n1->n5
at 70ms partition n1 n2 | n3 n4 n5
at 80ms c3 propose Y
";
    let further = Bounds { epochs: 5, ..ONE_ELECTION };
    assert_eq!(formal("paxos", &find_counterexample(frequent, 190_000, &further)), "P2b");
}
