//! How things stand: what the loyal lieutenants have decided.

use super::ByzantineGenerals;
use super::message::Order;
use crate::common::explain::situation::{nodes_that, share};
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<ByzantineGenerals>) -> Situation {
    let generals = || view.servers().zip(&view.checker().generals);
    let loyal = || generals().skip(1).filter(|(_, it)| !it.is_traitor && !it.has_crashed);
    let decided = |order| loyal().filter(|(_, it)| it.decision == Some(order)).count();
    let clause = |count, what| {
        format!("{} {what}", share(count, loyal().count(), "loyal lieutenant", ["has", "have"]))
    };
    let traitors: Vec<NodeId> = generals().filter(|(_, it)| it.is_traitor).map(|it| it.0).collect();
    Situation::new(match (decided(Order::Attack), decided(Order::Retreat)) {
        (0, 0) => clause(0, "decided"),
        (attack, 0) => clause(attack, "decided to attack"),
        (0, retreat) => clause(retreat, "decided to retreat"),
        (attack, retreat) => {
            format!("{}, and {retreat} to retreat", clause(attack, "decided to attack"))
        }
    })
    .and(nodes_that(view.kernel(), &traitors, ["is a traitor", "are traitors"]))
}
