//! A lane for each client, with a bar for each of its transactions.

use super::rows::committed;
use super::steps::blocker;
use super::{COORDINATOR, LANES_MAX, chip};
use crate::kit::*;
use crate::transactions::check::history::Fate;
use crate::transactions::{Node, View};
use alloc::format;

/// Whether a client's transaction is running or waiting.
const ACTIVITY: &str = "activity";
/// The committed rows.
const ROWS: &str = "rows";

pub fn observe(view: &View, id: NodeId, history: &mut History) {
    let transaction =
        view.process(id).and_then(Node::client).and_then(|it| it.transaction.as_ref());
    let entry = transaction.and_then(|it| view.checker().ledger.get(it.txn.id));
    let running = entry.filter(|it| it.fate == Fate::Running).map(|it| it.id);
    let activity = running.map(|txn| match blocker(view, txn) {
        Some(other) => chip(Fill::Pending, format!("T{txn} waits for T{other}"), txn),
        None => chip(Fill::Held, format!("T{txn}"), txn),
    });
    history.state(ACTIVITY, id, activity);
    history.state(ROWS, COORDINATOR, Some(Chip::outlined(committed(view, &view.checker().rows))));
}

/// The last bar of a transaction that has ended says how.
fn spans(view: &View, past: &Past, client: NodeId) -> Vec<Span> {
    let (mut spans, mut later) = (past.spans(ACTIVITY, client), 0);
    for span in spans.iter_mut().rev() {
        let txn = span.chip.colour;
        match view.checker().ledger.get(txn).map(|it| it.fate).filter(|_| txn != later) {
            Some(Fate::Committed(_)) => {
                span.chip = chip(Fill::Settled, format!("T{txn} commits"), txn)
            }
            Some(Fate::Aborted) => span.chip = chip(Fill::Outlined, format!("T{txn} aborts"), txn),
            _ => {}
        }
        later = txn;
    }
    spans
}

pub fn lanes(view: &View, past: &Past) -> Lanes {
    let lane = |client| Lane::of(view, client).spans(spans(view, past, client));
    let rows = Lane::of(view, COORDINATOR).spans(past.spans(ROWS, COORDINATOR));
    Lanes::new("Transactions", "and the committed rows")
        .lanes(view.clients().take(LANES_MAX).map(lane))
        .lanes([rows])
}
