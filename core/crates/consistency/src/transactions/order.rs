//! Orders that come from outside the data: a process does one thing after another, and what was
//! called after something returned comes after it.

use super::graph::{Edge, Graph, ON, PROCESS, REAL_TIME};
use super::validate::{Observed, by_process};
use super::{History, Outcome};
use alloc::vec::Vec;

fn edge(from: u32, to: u32, kind: u8) -> Edge {
    Edge { from, to, kind, key: 0, before: None, after: None }
}

/// Each committed transaction before the next one of its process. One of unknown end may have
/// happened after those that follow it.
pub(super) fn processes(history: &History, seen: &Observed, graph: &mut Graph) {
    let mut last: Option<u32> = None;
    for place in by_process(history) {
        let transaction = &history.transactions[place as usize];
        if !seen.committed[place as usize] {
            continue;
        }
        if let Some(last) = last
            && history.transactions[last as usize].process == transaction.process
        {
            graph.add(edge(last, place, PROCESS));
        }
        if transaction.outcome == Outcome::Ok {
            last = Some(place);
        }
    }
}

/// Each committed transaction before all that were called after its return.
pub(super) fn real_time(history: &History, seen: &Observed, graph: &mut Graph) {
    let mut events: Vec<Event> = Vec::new();
    for (place, transaction) in history.transactions.iter().enumerate() {
        if !seen.committed[place] {
            continue;
        }
        events.push((transaction.called, false, place as u32));
        if transaction.outcome == Outcome::Ok {
            events.push((transaction.returned, true, place as u32));
        }
    }
    in_time(events, REAL_TIME, graph);
}

/// A time, whether something returns then or is called, and its node. At the same time calls come
/// first: such a return and call are concurrent.
pub(super) type Event = (u64, bool, u32);

/// An edge of this kind from each node that returns to all that are called after that: by way of a
/// chain of helpers in the order of time, so that there are only as many edges as events.
pub(super) fn in_time(mut events: Vec<Event>, kind: u8, graph: &mut Graph) {
    events.sort_unstable();
    let mut helper: Option<u32> = None;
    // Somebody has been called since: who returns from now on is not before them.
    let mut closed = true;
    for (_, returns, node) in events {
        if !returns {
            if let Some(helper) = helper {
                graph.push(edge(helper, node, ON));
            }
            closed = true;
            continue;
        }
        if closed {
            let fresh = graph.helper();
            if let Some(helper) = helper {
                graph.push(edge(helper, fresh, ON));
            }
            helper = Some(fresh);
            closed = false;
        }
        if let Some(helper) = helper {
            graph.push(edge(node, helper, kind));
        }
    }
}
