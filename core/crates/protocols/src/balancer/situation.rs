//! How things stand: how requests fare, and how many servers are ready.

use super::server::Phase;
use super::{LoadBalancing, Node};
use crate::common::explain::situation::{nodes_where, service, share};
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<LoadBalancing>) -> Situation {
    let ready =
        nodes_where(view, |node| matches!(node, Node::Server(it) if it.phase == Phase::Ready));
    let ready = share(ready.len(), view.kernel().servers.into(), "server", ["is", "are"]);
    service(view).and(format!("{ready} ready"))
}
