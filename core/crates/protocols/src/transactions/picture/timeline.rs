//! A lane for each client, with the steps of its transactions.

use super::{LANES_MAX, chip, is_space_time};
use crate::kit::*;
use crate::transactions::client::{Step, Transaction};
use crate::transactions::data::{Access, Outcome, Target};
use crate::transactions::message::Kind;
use crate::transactions::request::{Request, rows_text};
use crate::transactions::{COORDINATOR, Message, Node, View};
use alloc::format;

/// What a client's transaction is doing.
const STEP: &str = "step";
/// The committed rows.
const ROWS: &str = "rows";
/// The outcome of a transaction is drawn for so many message delays.
const OUTCOME_DELAYS: u64 = 6;
/// The server's lane lists at most so many rows.
const ROWS_MAX: usize = 4;

pub fn observe(view: &View, history: &mut History) {
    for client in view.clients().take(LANES_MAX) {
        history.state(STEP, client, activity(view, client));
    }
    if is_space_time(view) {
        let rows = &view.checker().rows;
        let text = rows_text(&Target::Range(Text::default()), &rows[..rows.len().min(ROWS_MAX)]);
        history.state(ROWS, COORDINATOR, Some(Chip::outlined(text)));
    }
}

fn activity(view: &View, id: NodeId) -> Option<Chip> {
    let client = view.process(id).and_then(Node::client)?;
    if client.open.as_ref().is_some_and(|open| open.request == Request::Begin) {
        return Some(Chip::pending("begin"));
    }
    let Transaction { txn, request, steps, outcome, .. } = client.transaction.as_ref()?;
    let is_blocked = view.checker().deadlocks.edges.iter().any(|edge| edge.waiter.id == txn.id);
    // The search and the updates of one operation are shown as that operation.
    let describe = |access: &Access| match client.open.as_ref().map(|open| &open.request) {
        Some(modify @ Request::Modify(..)) => modify.to_string(),
        _ => access.to_string(),
    };
    let (fill, text) = match (outcome, &client.pending, steps.last()) {
        (Some(Outcome::Committed), ..) => (Fill::Settled, "committed".to_string()),
        (Some(_), ..) if *request != Request::Begin => (Fill::Outlined, "aborted".to_string()),
        (Some(aborted), ..) => (Fill::Outlined, aborted.to_string()),
        (_, Some((_, Message::Statement(statement))), _) if is_blocked => {
            (Fill::Pending, format!("{} waits", describe(&statement.access)))
        }
        // The steps of a whole transaction follow each other too quickly to be labelled.
        _ if *request != Request::Begin => (Fill::Held, format!("T{}: {request}", txn.id)),
        (_, Some((_, Message::Statement(it))), _) => (Fill::Pending, describe(&it.access)),
        (_, Some((_, Message::Commit { .. })), _) => (Fill::Pending, "commit".to_string()),
        (_, Some(_), _) => (Fill::Pending, "abort".to_string()),
        (_, _, Some(Step { request: request @ Request::Modify(..), rows, .. })) => {
            (Fill::Held, format!("{request}: {}", request.answer(rows)))
        }
        (_, _, Some(Step { access: access @ Access::Read(target), rows, .. })) => {
            (Fill::Held, format!("{access}: {}", rows_text(target, rows)))
        }
        (_, _, Some(step)) => (Fill::Held, step.access.to_string()),
        (_, _, None) => (Fill::Held, format!("begin T{}", txn.id)),
    };
    Some(chip(fill, text, txn.id))
}

/// Joins each request with its result, whose text begins with the request's.
fn spans(view: &View, past: &Past, client: NodeId) -> Vec<Span> {
    let outcome_us = OUTCOME_DELAYS * view.kernel().links.laws.latency.0.high;
    let mut spans: Vec<Span> = Vec::new();
    for mut span in past.spans(STEP, client) {
        let until_us = span.from_us + outcome_us;
        let is_outcome = matches!(span.chip.fill, Fill::Settled | Fill::Outlined);
        if is_outcome && until_us < span.to_us.unwrap_or(view.now_us()) {
            span.to_us = Some(until_us);
        }
        let is_request = |earlier: &mut Span| {
            earlier.chip.fill == Fill::Pending && span.chip.text.starts_with(&earlier.chip.text)
        };
        if let Some(request) = spans.pop_if(is_request) {
            span.from_us = request.from_us;
        }
        spans.push(span);
    }
    spans
}

pub fn lanes(view: &View, past: &Past) -> Lanes {
    let lane = |client| Lane::of(view, client).spans(spans(view, past, client));
    let mut lanes =
        Lanes::new("Transactions", "colour is the transaction").lanes(view.clients().map(lane));
    if !is_space_time(view) {
        return lanes;
    }
    // The server goes between the clients, so that no arrow crosses a lane.
    lanes.lanes.insert(1, Lane::of(view, COORDINATOR).spans(past.spans(ROWS, COORDINATOR)));
    lanes.messages(Kind::ALL.iter().map(|kind| kind.index()))
}
