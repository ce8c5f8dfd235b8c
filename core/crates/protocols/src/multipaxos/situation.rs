//! Summarises the run: who leads, how many slots are chosen, and whether a quorum is reachable.

use super::MultiPaxos;
use crate::common::explain::situation::{are, leaders, no_quorum, replicated_log};
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<MultiPaxos>) -> Situation {
    let (phase_1, phase_2) = view.config().quorums(view.kernel().servers);
    let leaders = leaders(view);
    // An established leader needs only a phase-2 quorum.
    let needed = if leaders.is_empty() { phase_1 } else { phase_2 };
    let obstacle = no_quorum(view.kernel(), &mut view.servers(), needed.into(), "server");
    let progress = format!("{} chosen", are(view.checker().committed(), "slot"));
    replicated_log(view.kernel(), &leaders, ["leader", "ballot"], progress, obstacle)
}
