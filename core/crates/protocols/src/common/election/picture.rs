//! The parts of an election's picture: whom each node follows, and what went wrong. Colour is the
//! node that leads or wants to.

use crate::kit::figure::Note;
use crate::kit::*;
use alloc::format;

pub(crate) fn colour(node: NodeId) -> u64 {
    u64::from(node.0) + 1
}

/// A node's role, in the colour of the leader that it knows. `otherwise` describes it without one.
pub(crate) fn role(node: NodeId, leader: Option<NodeId>, otherwise: Chip) -> Chip {
    match leader {
        None => otherwise,
        Some(leader) if leader == node => Chip::settled("leader").colour(colour(leader)),
        Some(leader) => {
            Chip::held(format!("follows {}", server_name(leader))).colour(colour(leader))
        }
    }
}

/// Whether this node is one of several that lead now, and a check has failed for that reason.
pub(crate) fn is_rival(violations: &[Violation], leaders: &[NodeId], node: NodeId) -> bool {
    leaders.len() > 1 && leaders.contains(&node) && violations.iter().any(|it| it.check == 0)
}

/// Marks a split brain while it lasts, and explains the first violation of each of the
/// [`CHECKS`](super::CHECKS).
pub(crate) fn notes(violations: &[Violation], leaders: &[NodeId]) -> Vec<Note> {
    let first = |check| violations.iter().find(|it| it.check == check && !it.nodes.is_empty());
    let split = match leaders {
        &[a, b, ..] => {
            let text = format!("{} and {} both act as leader.", server_name(a), server_name(b));
            Some(Note::new(a, "Split brain", text).wrong_if(first(0).is_some()))
        }
        _ => first(0).map(|it| {
            let names: Vec<String> = it.nodes.iter().copied().map(server_name).collect();
            let text =
                format!("{} both led at {}.", names.join(" and "), duration_text(it.time_us));
            Note::new(it.nodes[0], "There were two leaders", text).wrong_if(true)
        }),
    };
    let other = |(check, title): (u8, &str)| {
        first(check).map(|it| Note::new(it.nodes[0], title, &it.statement).wrong_if(true))
    };
    let others = [(1, "The wrong node won"), (2, "The election got stuck")];
    split.into_iter().chain(others.into_iter().filter_map(other)).collect()
}

pub(crate) fn legend() -> [Chip; 3] {
    [
        Chip::settled("leader"),
        Chip::held("follower, in its leader's colour"),
        Chip::pending("candidate"),
    ]
}
