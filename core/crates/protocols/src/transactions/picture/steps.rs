//! The steps of all transactions, in the order in which they happened.

use super::rows::committed;
use super::{COORDINATOR, chip, server};
use crate::kit::*;
use crate::transactions::check::history::Fate;
use crate::transactions::client::{Client, Transaction};
use crate::transactions::data::{Access, Outcome, Target, TxnId, shard_of};
use crate::transactions::declare::Control;
use crate::transactions::request::{Request, rows_text};
use crate::transactions::{Message, Node, View};
use alloc::format;

/// The steps of all clients are points of one track. Each client's latest one is also a state.
const STEP: &str = "step";

/// One step of a transaction.
pub struct Step {
    /// What it does. Its colour is the transaction.
    pub chip: Chip,
    /// Its result, or what it waits for.
    pub detail: String,
    /// What it leaves in the database, if that is worth showing.
    pub effect: Chip,
    /// How many of the transaction's statements have been executed once it is done.
    pub statements: u64,
}

impl Step {
    fn new(chip: Chip, detail: impl ToString) -> Step {
        Step { chip, detail: detail.to_string(), effect: Chip::default(), statements: 0 }
    }
}

/// The transaction that another one waits for.
pub fn blocker(view: &View, txn: TxnId) -> Option<TxnId> {
    view.checker().deadlocks.edges.iter().find(|it| it.waiter.id == txn).map(|it| it.blocker.id)
}

/// The lock or the read timestamp that a statement has left.
fn protection(view: &View, txn: TxnId, access: &Access) -> Option<String> {
    match (view.config().control, access) {
        (Control::Timestamps, Access::Read(_)) => Some(format!("read by T{txn}")),
        (Control::Locking, Access::Read(target)) => {
            let shard = &server(view, shard_of(&access.subject(), view.kernel().servers))?.shard;
            let reads = &shard.participants.iter().find(|it| it.txn.id == txn)?.footprint.reads;
            let locked = reads.iter().find(|it| *it == target).or(reads.last());
            Some(locked.map_or("no lock kept".into(), |it| {
                format!("locks {}", Access::Read(it.clone()).subject())
            }))
        }
        (Control::Locking, _) => Some(format!("locks {}", access.subject())),
        _ => None,
    }
}

/// The latest statement of a transaction that its client runs step by step.
fn statement(view: &View, Transaction { txn, steps, .. }: &Transaction) -> Option<Step> {
    let held = |text: &dyn core::fmt::Display| chip(Fill::Held, text, txn.id);
    let Some(last) = steps.last() else {
        return match view.config().control {
            Control::Timestamps => Some(Step::new(held(&"begin"), format!("timestamp {}", txn.id))),
            control => control.reads_snapshot().then(|| Step::new(held(&"snapshot"), "")),
        };
    };
    let mut step = match (&last.request, &last.access) {
        (request @ Request::Modify(..), _) => Step::new(held(request), request.answer(&last.rows)),
        (_, access @ Access::Read(Target::Range(_))) if view.config().doctors > 0 => {
            Step::new(held(access), format!("sees {}", committed(view, &last.rows)))
        }
        (_, access @ Access::Read(target)) => {
            Step::new(held(access), format!("sees {}", rows_text(target, &last.rows)))
        }
        (_, Access::Write { key, value }) => Step::new(held(&format!("{key} = {value}")), "write"),
        (_, access) => Step::new(held(access), ""),
    };
    step.effect = protection(view, txn.id, &last.access)
        .map_or(Chip::default(), |text| chip(Fill::Outlined, text, txn.id));
    Some(Step { statements: steps.len() as u64, ..step })
}

/// A client's latest step, unless it is between two.
pub fn latest(view: &View, client: &Client) -> Option<Step> {
    let transaction @ Transaction { txn, request, steps, outcome, .. } =
        client.transaction.as_ref()?;
    let (id, is_whole) = (txn.id, *request != Request::Begin);
    match (view.checker().ledger.get(id)?, blocker(view, id), &client.pending) {
        (entry, ..) if entry.commit().is_some() => {
            let answer = match (request, steps.last()) {
                (Request::Audit | Request::Statement(Access::Read(_)), Some(last)) => {
                    format!("sees {}", request.answer(&last.rows))
                }
                _ => String::new(),
            };
            let mut step = Step::new(chip(Fill::Settled, "commit", id), answer);
            if entry.writes().next().is_some() {
                step.effect = chip(Fill::Settled, committed(view, &view.checker().rows), id);
            }
            Some(step)
        }
        (entry, ..) if entry.fate == Fate::Aborted => {
            let cause =
                if let Some(Outcome::Aborted(it)) = outcome { it.to_string() } else { "".into() };
            Some(Step::new(chip(Fill::Outlined, "abort", id), cause))
        }
        (_, Some(other), Some((_, Message::Statement(it)))) => {
            let text = match (client.open.as_ref().map(|open| &open.request), &it.access) {
                (Some(modify @ Request::Modify(..)), _) => modify.to_string(),
                (Some(Request::Transfer { .. }), _) => "transfer".to_string(),
                (Some(Request::Audit), _) => "audit".to_string(),
                (_, Access::Write { key, value }) => format!("{key} = {value}"),
                (_, access) => access.to_string(),
            };
            Some(Step::new(chip(Fill::Pending, text, id), format!("waits for T{other}")))
        }
        // The statements of a whole transaction follow each other too quickly to be told apart.
        _ if is_whole => {
            let text = request.to_string();
            let (verb, rest) = text.split_once(' ').unwrap_or((&text, ""));
            Some(Step { statements: u64::MAX, ..Step::new(chip(Fill::Held, verb, id), rest) })
        }
        (.., Some(_)) => None,
        _ => statement(view, transaction),
    }
}

pub fn observe(view: &View, id: NodeId, history: &mut History) {
    let Some(step) = view.process(id).and_then(Node::client).and_then(|it| latest(view, it)) else {
        return;
    };
    let Step { chip, detail, effect, statements } = step;
    let identity = Chip::plain(format!("{} {detail} {statements}", chip.text)).colour(chip.colour);
    if history.last_state(STEP, id) != Some(&identity) {
        history.state(STEP, id, Some(identity));
        history.point(STEP, COORDINATOR, chip, [Chip::plain(detail).colour(statements), effect]);
    }
}

/// The latest steps, oldest first.
pub fn recent(past: &Past) -> Vec<Step> {
    let mut steps: Vec<Step> = Vec::new();
    for Point { dot, labels, .. } in past.points(STEP, COORDINATOR) {
        let [detail, effect] = &labels[..] else { continue };
        // A client learns the result of its transaction some time after the end.
        let is_end = matches!(dot.fill, Fill::Settled | Fill::Outlined);
        match steps.iter_mut().find(|it| is_end && it.chip == dot) {
            Some(end) => end.detail.clone_from(&detail.text),
            None => steps.push(Step {
                effect: effect.clone(),
                statements: detail.colour,
                ..Step::new(dot, &detail.text)
            }),
        }
    }
    steps
}
