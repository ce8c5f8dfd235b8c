//! Explains why a snapshot or rollback is not complete, by naming the missing markers or checkpoint
//! lists.

use super::message::{Body, Message};
use super::{Node, Snapshot};
use crate::process::NodeId;
use crate::world::{Exchange, Reason, WhyNot, WorldView};
use alloc::format;
use alloc::vec::Vec;

/// The maximum number of branches to explain.
const QUESTIONS_MAX: usize = 5;

/// For each branch that is recording, explains why its part of the oldest snapshot is incomplete.
pub(super) fn waits(view: &WorldView<Snapshot>) -> Vec<WhyNot> {
    let of = |me: NodeId| {
        let Some(Node::Branch(branch)) = view.process(me) else { return None };
        if branch.recovery.is_stopped() {
            let silent = view.servers().filter(|it| branch.recovery.offers[it.index()].is_none());
            let (name, silent) = (view.name(me), view.list(silent));
            let question = format!("Why has {name} not completed its rollback?");
            let sentence = format!("{name} still needs the list of checkpoints from {silent}.");
            return Some(WhyNot { question, because: alloc::vec![Reason::new(sentence, "")] });
        }
        let recording = branch.open.first()?;
        let (name, snapshot) = (view.name(me), recording.snapshot);
        let question = format!("Why is {name}'s part of snapshot {snapshot} not complete?");
        let open = |node: &NodeId| recording.channels.get(node.index()).is_some_and(|c| c.open);
        let silent: Vec<NodeId> = view.servers().filter(open).collect();
        let sentence = format!(
            "{name} has recorded its own state, and still needs a marker from {}.",
            view.list(silent.iter().copied())
        );
        let mut because = alloc::vec![Reason::new(sentence, "Chandy and Lamport 1985, §3.2")];
        // A branch that has not recorded yet sends no marker until it receives one.
        let exchange = Exchange {
            asks: me,
            question: &|message| is_marker(message, snapshot),
            answer: &|message| is_marker(message, snapshot),
            word: "marker",
        };
        because.extend(view.why_no_replies(&silent, &exchange));
        Some(WhyNot { question, because })
    };
    view.servers().filter_map(of).take(QUESTIONS_MAX).collect()
}

fn is_marker(message: &Message, snapshot: u64) -> bool {
    matches!(message, Message::Channel { body: Body::Marker(known), .. } if *known == snapshot)
}
