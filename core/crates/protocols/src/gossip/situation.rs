//! Summarises how far the latest update has spread.

use super::{Gossip, Node};
use crate::common::explain::situation::{are, nodes_where, quoted, share};
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<Gossip>) -> Situation {
    let Some((update, reached)) = view.checker().latest().next() else {
        return Situation::new("there is no update to spread");
    };
    let reached = share(reached.into(), view.kernel().servers.into(), "node", ["has", "have"]);
    let telling = nodes_where(
        view,
        |node| matches!(node, Node::Server(it) if it.items.iter().any(|item| item.hot)),
    );
    Situation::new(format!("{reached} heard the latest update of {}", quoted(&update.key)))
        .and(format!("{} still spreading a rumour", are(telling.len() as u64, "node")))
}
