//! Summarises how far apart the clocks are.

use super::server::Duty;
use super::{NetworkTime, Node};
use crate::common::explain::situation::{nodes_that, nodes_where};
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<NetworkTime>) -> Situation {
    let up = || view.servers().filter(|id| view.process(*id).is_some());
    let clocks_us = || up().map(|id| view.clocks_us(id).1);
    let spread_us = clocks_us().max().unwrap_or(0) - clocks_us().min().unwrap_or(0);
    let unset = nodes_where(view, |node| {
        let Node::Server(server) = node else { return false };
        matches!(&server.duty, Duty::Host(host) if host.target_us.is_none())
    });
    Situation::new(match (up().count(), spread_us) {
        (0 | 1, _) => "fewer than two clocks are running".into(),
        (_, 0) => "the wall clocks agree exactly".into(),
        _ => format!("the wall clocks are up to {} apart", duration_text(spread_us)),
    })
    .and(nodes_that(view.kernel(), &unset, ["is not synchronised", "are not synchronised"]))
}
