//! How things stand: how many writes are acknowledged, and which servers cannot take more.

use super::{Node, WriteAheadLog};
use crate::common::explain::situation::{have, nodes_that, nodes_where};
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<WriteAheadLog>) -> Situation {
    let recovering =
        nodes_where(view, |node| matches!(node, Node::Server(it) if it.is_recovering()));
    let full = nodes_where(view, |node| matches!(node, Node::Server(it) if it.is_read_only));
    let acknowledged = format!("{} been acknowledged", have(view.checker().committed(), "write"));
    let trouble = nodes_that(
        view.kernel(),
        &full,
        ["is read-only after running out of space", "are read-only after running out of space"],
    )
    .or_else(|| {
        nodes_that(view.kernel(), &recovering, ["is replaying its log", "are replaying their logs"])
    });
    let obstacle =
        view.servers().all(|id| !view.is_running(id)).then(|| "no server is running".into());
    match trouble {
        Some(trouble) => Situation::new(trouble).and(acknowledged),
        None => Situation::new(acknowledged),
    }
    .stuck("no write can be logged", obstacle)
}
