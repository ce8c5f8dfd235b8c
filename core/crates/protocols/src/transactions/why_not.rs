//! Explains why an operation has no answer yet.

use super::data::names;
use super::{Node, Timer, View};
use crate::kit::*;
use alloc::format;

pub fn answer(view: &View, id: RequestId) -> Vec<Reason> {
    let sentence = sentence(view, id).filter(|_| view.has_started(id));
    sentence.map_or_else(|| view.unanswered(id), |it| alloc::vec![Reason::new(it, "")])
}

/// A reason that lies in concurrency control, not in the network.
fn sentence(view: &View, id: RequestId) -> Option<String> {
    let client = view.process(id.client).and_then(Node::client)?;
    let (open, name) = (client.open.as_ref()?, view.name(id.client));
    if open.id != id {
        return Some(format!("{name} must first finish “{}”.", open.request));
    }
    let transaction = client.transaction.as_ref()?;
    let own = transaction.txn.id;
    if client.pending.is_none() {
        let due = view.due_in(id.client, Timer::BackOff);
        return Some(format!("T{own} was aborted, and {name} will retry it {due}."));
    }
    let edges = view.checker().deadlocks.edges.iter().filter(|edge| edge.waiter.id == own);
    let shard = edges.clone().next().filter(|_| transaction.outcome.is_none())?.ticket.shard;
    let blockers = names(&edges.map(|edge| edge.blocker.id).collect::<Vec<_>>());
    Some(format!("T{own} is blocked on {} by a conflict with {blockers}.", view.name(shard)))
}
