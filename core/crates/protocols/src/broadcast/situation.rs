//! Summarises the current state: how much has been delivered, and which processes hold messages
//! back.

use super::{Broadcast, Node};
use crate::common::explain::situation::{nodes_that, nodes_where, number_of, processes};
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<Broadcast>) -> Situation {
    let delivered = || {
        processes(view).filter_map(|(_, node)| match node {
            Node::Server(server) => Some(server.group.delivered.len() as u64),
            Node::Client(_) => None,
        })
    };
    let holding = nodes_where(
        view,
        |node| matches!(node, Node::Server(it) if it.group.held().next().is_some()),
    );
    let forms = ["is holding back a message", "are holding back messages"];
    Situation::new(match delivered().min().zip(delivered().max()) {
        None => "no process is up".into(),
        Some((_, 0)) => "no process that is up has delivered a message".into(),
        Some((least, most)) if least == most => {
            format!("every process that is up has delivered {}", number_of(most, "message"))
        }
        Some((least, most)) => format!(
            "one process has delivered {}, but another has delivered {least}",
            number_of(most, "message")
        ),
    })
    .and(nodes_that(view.kernel(), &holding, forms))
}
