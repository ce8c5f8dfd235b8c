//! Warns of tests that say little about a cluster, because its nodes never talked to each other.

use crate::declare::{Config, Workload};
use crate::judge::Invariants;

const NO_SOCKETS: &str = "A module has no sockets: its nodes reach each other only by printing \
                          messages on standard output.";

/// Whether a test has ended whose workload needs the nodes to work together, and they never did.
pub fn nodes_never_met(judge: &Invariants) -> bool {
    let needs_peers = |config: &Config| {
        config.nodes > 1 && !matches!(config.workload, Workload::Echo | Workload::UniqueIds)
    };
    judge.config.as_deref().is_some_and(needs_peers)
        && judge.is_finished()
        && !judge.history.is_empty()
        && !judge.clues.have_nodes_met
}

/// Why valid results show nothing about a cluster, if its nodes never met.
pub fn doubt(judge: &Invariants) -> Option<String> {
    let config = judge.config.as_ref().filter(|it| it.judges_task && nodes_never_met(judge))?;
    Some(format!("the {} nodes never exchanged a message", config.nodes))
}

/// The warning for a test, if it needs one.
pub fn of(judge: &Invariants) -> Option<String> {
    let config = judge.config.as_ref()?;
    let attempt = judge.clues.network_use.as_ref().map(|(node, sign)| {
        format!("{} seems to have tried to use the network: it {sign}.", config.name(*node))
    });
    if !nodes_never_met(judge) {
        return attempt.map(|attempt| format!("{attempt} {NO_SOCKETS}"));
    }
    let fact = format!(
        "The {} nodes never exchanged a message, so this test says nothing about how they work \
         together.",
        config.nodes
    );
    Some(match attempt {
        Some(attempt) => format!("{fact} {attempt} {NO_SOCKETS}"),
        None if config.has_files() => format!("{fact} {NO_SOCKETS}"),
        None if config.is_real() => {
            format!(
                "{fact} If they use sockets of their own, no fault of the network has reached those."
            )
        }
        None => fact,
    })
}
