//! The picture: the nodes and services, what each node shows, the clients' history and the
//! figures. After an invalid result, the operations that show it replace the history.

use crate::declare::Config;
use crate::history::{Line, operation_of};
use crate::judge::Blame;
use crate::message::{Kind, Message, short};
use crate::process::{Maelstrom, Member};
use crate::request::{Ending, Request};
use crate::summary::Summary;
use happens_before::diagram::{
    Arrangement, Chip, Diagram, Lanes, Look, Row, Table, duration_text, instant_text,
};
use happens_before::process::NodeId;
use happens_before::world::WorldView;

/// With more nodes or clients than this, their table or history would not fit.
const ROWS_MAX: usize = 6;

type View<'a> = WorldView<'a, Maelstrom>;

pub fn label(message: &Message) -> Option<Chip> {
    let text = short(&message.body.kind, 20);
    // Clients' messages take no time, so the history shows them instead.
    let is_seen = !text.is_empty() && !matches!(message.kind, Kind::Request | Kind::Reply);
    is_seen.then(|| Chip::outlined(text).wrong_if(message.kind == Kind::Error))
}

pub fn diagram(view: &View) -> Diagram {
    let config = view.config();
    let services = view.services().map(|id| service_look(view, id));
    let looks = view.servers().filter_map(|id| node_look(view, id)).chain(services);
    let mut diagram = Diagram::new(Arrangement::Ring).looks(looks).window(window(config));
    let has_lanes = usize::from(config.clients) <= ROWS_MAX;
    for client in view.clients().filter(|_| has_lanes) {
        diagram = diagram.link([client], [config.node_of(client)]);
    }
    // The table takes the history's place and about its height, so that the nodes stay where they are.
    let height = usize::from(config.clients).clamp(3, ROWS_MAX);
    if let Some(table) = failing_operations(view, height + 1) {
        diagram = diagram.panel(if has_lanes { table.wide(height as u8) } else { table });
    } else if has_lanes {
        diagram = diagram
            .panel(Lanes::history(view, |_| 0))
            .legend([Chip::pending("waiting for a reply"), Chip::settled("done")]);
    }
    let rows: Vec<Row> = view.servers().filter_map(|id| row(view, id)).take(ROWS_MAX).collect();
    if !rows.is_empty() {
        diagram = diagram.panel(Table::new("Nodes", "what each shows, or logged last").rows(rows));
    }
    diagram.panel(figures(&view.checker().summary(), config.workload.word()))
}

/// The operations that an invalid result rests on, in the order in which they began. The one that
/// is blamed is red. If there are too many, those that lead up to it are shown.
fn failing_operations(view: &View, rows_max: usize) -> Option<Table> {
    let (violation, blamed) = view.violations().iter().find_map(|it| match Blame::of(it)? {
        Blame::Event(event) => Some((it, event)),
        Blame::Line(_) => None,
    })?;
    let (history, steps) = (&view.checker().history, &view.evidence(violation).steps);
    let is_cited = |line: &&Line| steps.iter().any(|(event, _)| *event == line.event);
    let starts = history.iter().filter(|line| line.entry.ending.is_none()).filter(is_cited);
    let cited: Vec<Vec<&Line>> =
        starts.map(|it| operation_of(it, history)).filter(|it| it.iter().all(is_cited)).collect();
    let wrong = cited.iter().position(|it| it.iter().any(|it| u64::from(it.event) == blamed))?;
    let row = |(place, lines): (usize, &Vec<&Line>)| {
        let (start, end) = (lines[0], lines[lines.len() - 1]);
        let request = Chip::outlined(short(&start.entry.request.to_string(), 60));
        let (request, result) = match (&*start.entry.request, &end.entry.ending) {
            (_, None | Some(Ending::Info)) => (Some(request), Chip::pending("no result")),
            // A transaction's result repeats its steps.
            (Request::Txn(_), Some(it @ Ending::Ok(_))) => (None, Chip::outlined(it)),
            (_, Some(it)) => (Some(request), Chip::outlined(format!("→ {it}"))),
        };
        let [from, to] = [start, end].map(|line| instant_text(line.time_us));
        Row::new(format!("{} to {}", view.name(start.client), view.name(start.entry.node)))
            .cells(request)
            .cell(result.wrong_if(place == wrong))
            .note(if from == to { format!("at {from}") } else { format!("{from} to {to}") })
    };
    let hidden = cited.len().saturating_sub(rows_max);
    let subtitle =
        if hidden > 0 { format!("{rows_max} of {}", cited.len()) } else { String::new() };
    let rows = cited.iter().enumerate().skip(hidden.min(wrong)).take(rows_max).map(row);
    Some(Table::new("Operations behind the violation", subtitle).rows(rows))
}

/// How much of the history is shown, in message delays. Real processes usually run without latency
/// and take far longer than their messages, so their history shows about ten requests,
/// and at least a few round trips.
fn window(config: &Config) -> u64 {
    let gap_us = config.rate_period_us.checked_div(config.rate).filter(|_| config.is_real());
    gap_us.map_or(60, |gap_us| (10 * gap_us / config.latency_us.max(1)).max(8))
}

fn node_look(view: &View, id: NodeId) -> Option<Look> {
    let Member::Node(node) = view.process(id)? else { return None };
    let (_, value) = node.shown.first()?;
    Some(Look::new(id, Chip::held(short(value, 6))))
}

/// A service appears when a program first sends it something.
fn service_look(view: &View, id: NodeId) -> Look {
    let look =
        Look::new(id, Chip::default()).store().aside(view.checker().clues.contacted.contains(&id));
    let Some(Member::Service(service, _)) = view.process(id) else { return look };
    let (count, what) = service.size();
    look.status(format!("{what}: {count}"))
}

fn row(view: &View, id: NodeId) -> Option<Row> {
    let Member::Node(node) = view.process(id)? else { return None };
    let row = Row::new(view.name(id));
    if node.shown.is_empty() {
        return Some(row.note(short(node.log.back()?, 60)));
    }
    let chip = |(name, value): &(String, String)| {
        Chip::outlined(format!("{} {}", short(name, 12), short(value, 20)))
    };
    Some(row.list(node.shown.iter().take(3).map(chip)))
}

fn figures(summary: &Summary, workload: &str) -> Table {
    let counts = summary.operations;
    let mut outcomes = vec![Chip::settled(format!("{} ok", counts.ok))];
    for (count, what) in [(counts.failed, "failed"), (counts.unknown, "unknown")] {
        outcomes.extend((count > 0).then(|| Chip::faulty(format!("{count} {what}"))));
    }
    let mut rows = vec![Row::new("operations").list(outcomes)];
    if let Some(rate) = summary.messages_per_op() {
        rows.push(Row::new("messages").list([Chip::outlined(format!("{rate:.1} per operation"))]));
    }
    if let Some(latency) = summary.stable_latency {
        let chip = |(what, us)| Chip::outlined(format!("{what} {}", duration_text(us)));
        let chips = [("median", latency.median_us), ("max", latency.max_us)].map(chip);
        rows.push(Row::new("stable latency").list(chips));
    }
    Table::new("Results", format!("workload {workload}")).rows(rows)
}
