//! Process order and real-time order: the dependencies that do not come from the data.

use super::graph::{Edge, Graph, PROCESS, REAL_TIME, RELAY};
use super::validate::{Observed, by_process};
use super::{History, Outcome};
use alloc::vec::Vec;

fn edge(from: u32, to: u32, kind: u8) -> Edge {
    Edge { from, to, kind, key: 0, before: None, after: None }
}

/// Orders each committed transaction before the next one of its process. A transaction with an
/// unknown outcome gets no outgoing edge, because it may have committed after its successors.
pub(super) fn processes(history: &History, seen: &Observed, graph: &mut Graph) {
    let mut last: Option<u32> = None;
    for index in by_process(history) {
        let transaction = &history.transactions[index as usize];
        if !seen.committed[index as usize] {
            continue;
        }
        if let Some(last) = last
            && history.transactions[last as usize].process == transaction.process
        {
            graph.add(edge(last, index, PROCESS));
        }
        if transaction.outcome == Outcome::Ok {
            last = Some(index);
        }
    }
}

/// Orders each committed transaction before all those that were called after it returned.
pub(super) fn real_time(history: &History, seen: &Observed, graph: &mut Graph) {
    let mut events: Vec<Event> = Vec::new();
    for (index, transaction) in history.transactions.iter().enumerate() {
        if !seen.committed[index] {
            continue;
        }
        events.push((transaction.called, false, index as u32));
        if transaction.outcome == Outcome::Ok {
            events.push((transaction.returned, true, index as u32));
        }
    }
    in_time(events, REAL_TIME, graph);
}

/// A call or a return, as (time, is a return, node). At equal times calls sort first, which makes
/// the two transactions concurrent.
pub(super) type Event = (u64, bool, u32);

/// Connects each node that returns to all nodes that are called later. The edges pass through a
/// chain of helpers in time order, so their number is linear in the number of events.
pub(super) fn in_time(mut events: Vec<Event>, kind: u8, graph: &mut Graph) {
    events.sort_unstable();
    let mut helper: Option<u32> = None;
    // After a call, later returns need a new helper, or they would be ordered before that call.
    let mut closed = true;
    for (_, returns, node) in events {
        if !returns {
            if let Some(helper) = helper {
                graph.push(edge(helper, node, RELAY));
            }
            closed = true;
            continue;
        }
        if closed {
            let fresh = graph.helper();
            if let Some(helper) = helper {
                graph.push(edge(helper, fresh, RELAY));
            }
            helper = Some(fresh);
            closed = false;
        }
        if let Some(helper) = helper {
            graph.push(edge(node, helper, kind));
        }
    }
}
