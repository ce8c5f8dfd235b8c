//! How things stand: whether the loyal miners follow one chain.

use super::{Nakamoto, Node};
use crate::common::explain::situation::{nodes_that, nodes_where, processes};
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<Nakamoto>) -> Situation {
    let mut tips = Vec::new();
    for (_, node) in processes(view) {
        if let Node::Miner(miner) = node
            && miner.behaviour.is_none()
            && !tips.contains(&miner.ledger.tip)
        {
            tips.push(miner.ledger.tip);
        }
    }
    let height = tips.iter().map(|tip| tip.height).max().unwrap_or(0);
    let traitors =
        nodes_where(view, |node| matches!(node, Node::Miner(it) if it.behaviour.is_some()));
    Situation::new(match tips.len() {
        0 => "no loyal miner is up".into(),
        1 => format!("every loyal miner that is up follows the same chain, of height {height}"),
        chains => format!(
            "the loyal miners are on {chains} different tips, the highest at height {height}"
        ),
    })
    .and(nodes_that(view.kernel(), &traitors, ["is a traitor", "are traitors"]))
}
