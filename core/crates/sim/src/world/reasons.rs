//! Questions about what has not happened yet, and the reasons that answer them.

use crate::process::{NodeId, RequestId};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// Something that a user is waiting for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Question {
    /// A leader that can commit.
    Leader,
    /// The answer to a client's operation.
    Answer(RequestId),
}

/// A question about why something has not happened, with its answer.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct WhyNot {
    /// For example, "Why is there no leader?"
    pub question: String,
    /// The main reason, followed by the reasons for that.
    pub because: Vec<Reason>,
}

/// One reason why something has not happened.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Reason {
    /// One sentence.
    pub sentence: String,
    /// Where the paper states the rule behind it. May be empty.
    pub source: &'static str,
}

impl Reason {
    /// A reason that follows from the rule in `source`, which is empty if no rule is involved.
    pub fn new(sentence: String, source: &'static str) -> Reason {
        Reason { sentence, source }
    }

    /// Makes a sentence of what [`why_unreachable`](super::WorldView::why_unreachable) returns.
    pub fn unreachable(cause: &str) -> Reason {
        Reason::new(format!("{}.", cause.replacen("nothing gets", "Nothing gets", 1)), "")
    }

    /// Gives one reason for each distinct cause. `describe` gets the cause and all nodes that have it.
    pub fn grouped<K: PartialEq>(
        causes: &[(NodeId, K)],
        describe: impl Fn(&K, Vec<NodeId>) -> Reason,
    ) -> Vec<Reason> {
        let is_same = |a: usize, b: usize| causes[a].1 == causes[b].1;
        let describe = |first: usize, nodes| describe(&causes[first].1, nodes);
        group(causes.len(), &|index| causes[index].0, &is_same, &describe)
    }
}

/// [`Reason::grouped`] in terms of indexes, so that it is compiled once.
fn group(
    count: usize,
    node_of: &dyn Fn(usize) -> NodeId,
    is_same: &dyn Fn(usize, usize) -> bool,
    describe: &dyn Fn(usize, Vec<NodeId>) -> Reason,
) -> Vec<Reason> {
    let firsts = (0..count).filter(|&index| !(0..index).any(|earlier| is_same(earlier, index)));
    let nodes = |first| (0..count).filter(move |&other| is_same(other, first)).map(node_of);
    firsts.map(|first| describe(first, nodes(first).collect())).collect()
}
