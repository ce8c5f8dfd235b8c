//! The picture: the schedule of the transactions' steps, the locks that they hold and wait for, or
//! their attempts over time. Colour is the transaction.

mod graph;
mod locks;
mod rows;
mod schedule;
mod steps;
mod timeline;

use super::data::{Outcome, TxnId};
use super::declare::Control;
use super::server::Server;
use super::{COORDINATOR, Message, Node, View};
use crate::kit::figure::Figure;
use crate::kit::*;
use alloc::format;

const FIGURES: [&str; 3] = ["schedule", "locks", "timeline"];
/// With more clients than this, a schedule is too wide for a phone.
const SCHEDULE_CLIENTS_MAX: usize = 2;
/// So many clients get a lane.
const LANES_MAX: usize = 8;

fn server<'a>(view: &'a View, id: NodeId) -> Option<&'a Server> {
    view.process(id).and_then(Node::server)
}

/// A chip in a transaction's colour.
fn chip(fill: Fill, text: impl core::fmt::Display, id: TxnId) -> Chip {
    Chip::new(fill, text).colour(id)
}

pub fn label(message: &Message) -> Option<Chip> {
    let id = message.transaction().unwrap_or(0);
    let name = match message {
        Message::Begin(_) => return Some(Chip::outlined("begin")),
        Message::Statement(it) => return Some(chip(Fill::Outlined, &it.access, id)),
        Message::Rows { rows, .. } => {
            let text = match &rows[..] {
                [] => "done".to_string(),
                [row] => format!("{} = {}", row.key, row.shown()),
                _ => format!("{} rows", rows.len()),
            };
            return Some(chip(Fill::Outlined, text, id));
        }
        Message::Begun { .. } => "begun",
        Message::Commit { .. } => "commit",
        Message::Rollback { .. } => "roll back",
        Message::Ended { outcome: Outcome::Committed, .. } => "committed",
        Message::Ended { .. } | Message::Aborted { .. } => "aborted",
        Message::Prepare { .. } => "prepare",
        Message::Vote { vote: Ok(_), .. } => "yes",
        Message::Vote { .. } => "no",
        Message::Decision { commit: Some(_), .. } => "commit",
        Message::Decision { .. } => "abort",
        Message::Confirm { .. } => "confirm",
        Message::Probe { path, .. } => {
            let last = path.last()?.blocker.id;
            return Some(chip(Fill::Outlined, format!("probe T{id}→T{last}"), id));
        }
        Message::Report(edges) => {
            return Some(Chip::outlined(match edges[..] {
                [] => "no waits".to_string(),
                [edge] => format!("T{}→T{}", edge.waiter.id, edge.blocker.id),
                _ => format!("{} waits", edges.len()),
            }));
        }
        _ => return None,
    };
    Some(chip(Fill::Outlined, format!("{name} T{id}"), id))
}

pub fn observe(view: &View, history: &mut History) {
    for client in view.clients().take(LANES_MAX) {
        steps::observe(view, client, history);
        timeline::observe(view, client, history);
    }
}

fn usual_figure(view: &View) -> &'static str {
    let (clients, is_locking) = (view.clients().count(), view.config().control == Control::Locking);
    match view.kernel().servers {
        1 if clients <= SCHEDULE_CLIENTS_MAX && !is_locking => "schedule",
        1 if clients > SCHEDULE_CLIENTS_MAX + 1 || !is_locking => "timeline",
        _ if clients > LANES_MAX / 2 => "timeline",
        _ => "locks",
    }
}

pub fn diagram(view: &View, past: &Past) -> Diagram {
    let figure = match past.chosen_figure(&FIGURES, usual_figure(view)) {
        "schedule" => {
            schedule::figure(view, past).support(rows::table(view)).support(graph::graph(view))
        }
        "locks" if view.kernel().servers > 1 => locks::figure(view),
        "locks" => locks::figure(view).support(rows::table(view)),
        _ => Figure::new("timeline", timeline::lanes(view, past))
            .support(rows::table(view))
            .support(graph::graph(view)),
    };
    Diagram::of(figure)
        .figures(FIGURES)
        .link(view.clients(), view.servers())
        .link([COORDINATOR], view.servers().take(2))
        .legend([
            Chip::held("running"),
            Chip::pending("waiting or uncommitted"),
            Chip::settled("committed"),
        ])
        .window(90)
}
