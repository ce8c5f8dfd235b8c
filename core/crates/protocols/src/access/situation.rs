//! How things stand: how many requests were granted, and which services are compromised.

use super::request::Answer;
use super::{AccessControl, Node};
use crate::common::explain::situation::{have, nodes_that, nodes_where, others};
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<AccessControl>) -> Situation {
    let answers = || view.operations().iter().filter(|it| it.returned_us.is_some());
    let ok = Answer::Ok.to_string();
    let granted = answers().filter(|it| it.answer == ok).count() as u64;
    let refused = answers().count() as u64 - granted;
    let compromised =
        nodes_where(view, |node| matches!(node, Node::Service(it) if it.is_compromised()));
    Situation::new(format!(
        "{} been granted, and {} been refused",
        have(granted, "request"),
        others(refused, ["has", "have"])
    ))
    .and(nodes_that(view.kernel(), &compromised, ["is compromised", "are compromised"]))
}
