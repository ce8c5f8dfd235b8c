//! How things stand: what has become of the oldest open order, or else of all orders.

use super::check::Traced;
use super::message::{Answer, Phase};
use super::steps::{Status, Step};
use super::{ORDERS, Saga};
use crate::common::explain::situation::{are, others, stopped};
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<Saga>) -> Situation {
    let orders = || {
        view.checker()
            .orders
            .iter()
            .enumerate()
            .filter(|(_, it)| it.phase.is_some() || !it.records.is_empty())
    };
    let ended =
        |answer| orders().filter(|(_, it)| it.phase == Some(Phase::Ended(answer))).count() as u64;
    let (completed, cancelled) = (ended(Answer::Completed), ended(Answer::Cancelled));
    let totals = format!(
        "{} complete, and {} cancelled",
        are(completed, "order"),
        others(cancelled, ["is", "are"])
    );
    let is_single = orders().count() == 1;
    let open = orders().find(|(_, it)| !matches!(it.phase, Some(Phase::Ended(_))));
    let obstacle = view.servers().find_map(|id| stopped(view, id));
    let Some((number, order)) = open.or(orders().next().filter(|_| is_single)) else {
        return Situation::new(totals).stuck("no new order can complete", obstacle);
    };
    let (effects, totals) = (effects(order), (!is_single).then_some(totals));
    let state = match order.phase {
        Some(Phase::Ended(Answer::Completed)) => "complete",
        Some(Phase::Ended(Answer::Cancelled)) => "cancelled",
        _ => "still open",
    };
    let summary = format!("{effects}: order {number} is {state}");
    // In choreography the services can carry on without the order service, but cannot end the order.
    let obstacle = stopped(view, ORDERS).filter(|_| open.is_some());
    Situation::new(&summary).and(totals).stuck(&format!("{summary} and cannot end"), obstacle)
}

/// What the customer sees of an order.
fn effects(order: &Traced) -> &'static str {
    let has = |step, status| order.records.contains(&(step, status));
    let is_refunded = has(Step::Charge, Status::Compensated);
    match (has(Step::Charge, Status::Done), is_refunded, has(Step::Ship, Status::Done)) {
        (_, true, true) => "the card is refunded, but the parcel is shipped",
        (_, true, false) => "the card is refunded, and nothing is shipped",
        (true, _, true) => "the card is charged, and the parcel is shipped",
        (true, _, false) => "the card is charged, and nothing is shipped",
        (false, _, true) => "the card is not charged, but the parcel is shipped",
        (false, _, false) => "nothing is charged or shipped",
    }
}
