//! The picture: each replica's log and lag, each client's token under the entry that it names, and
//! the clients' history. Colour is the term.

use super::client::{Client, Outcome};
use super::declare::{ReadConcern, WriteConcern};
use super::message::Message;
use super::server::Server;
use super::{Node, Replicas};
use crate::common::parts::epoch_log::Entry;
use crate::common::pictures::log_table::{self, EpochLog, LogRow, LogTable};
use crate::kit::*;
use alloc::format;

/// When a client's request was refused.
const REFUSED: &str = "refused";

type View<'a> = WorldView<'a, Replicas>;

pub(super) fn server<'a>(view: &'a View, id: NodeId) -> Option<&'a Server> {
    match view.process(id)? {
        Node::Server(server) => Some(server),
        Node::Client(_) => None,
    }
}

fn client<'a>(view: &'a View, id: NodeId) -> Option<&'a Client> {
    match view.process(id)? {
        Node::Client(client) => Some(client),
        Node::Server(_) => None,
    }
}

fn command(entry: &Entry) -> String {
    entry.command.as_ref().map_or("no-op".to_string(), |(_, command)| command.short())
}

fn log(server: &Server) -> EpochLog<'_> {
    EpochLog { log: &server.log, commit: server.commit(), durable: server.durable, text: command }
}

pub(super) fn label(message: &Message) -> Option<Chip> {
    let text = match message {
        Message::Request(request) => match request.token.index() {
            0 => request.command.to_string(),
            index => format!("{}, token {index}", request.command),
        },
        Message::Reply { answer, version: Some(version), .. } => {
            format!("{answer}, index {}", version.position.index)
        }
        Message::Reply { answer, .. } => answer.to_string(),
        Message::Refusal { .. } => "rolled back".to_string(),
        Message::Append(append) => match &*append.entries {
            [entry] => command(entry),
            entries => format!("{} entries", entries.len()),
        },
        _ => return None,
    };
    Some(Chip::outlined(text).colour(message.epoch()))
}

fn was_refused(view: &View, id: NodeId) -> bool {
    client(view, id).is_some_and(|client| matches!(client.last, Some(Outcome::Refused)))
}

pub(super) fn observe(view: &View, id: NodeId, events: &[TraceEvent], history: &mut History) {
    if !view.kernel().is_client(id) {
        log_table::observe(history, id, events, server(view, id).map(log).as_ref());
    } else if was_refused(view, id) && events.iter().any(|it| it.what == TraceEventKind::GiveUp) {
        history.point(REFUSED, id, Chip::default(), []);
    }
}

fn server_look(view: &View, id: NodeId) -> Option<Look> {
    let server = server(view, id)?;
    let status = server.status();
    let state = Replicas::DECLARATION.states.get(usize::from(status.state))?;
    let fill = match state.family {
        Family::Leads => Fill::Settled,
        Family::Seeks => Fill::Pending,
        _ => Fill::Held,
    };
    let note = match &server.waiting[..] {
        [] => String::new(),
        [request] => format!("{} waits", view.name(request.id.client)),
        requests => format!("{} clients wait", requests.len()),
    };
    let value = Chip::new(fill, format!("term {}", server.term)).colour(server.term);
    Some(Look::new(id, value).status(state.name).note(note))
}

/// A client's row: the token that it sends, in the column of the entry that the token names.
fn token_row(view: &View, id: NodeId, columns: &[String]) -> Row {
    let row = Row::new(view.name(id));
    let Some(client) = client(view, id) else { return row.note("down") };
    let positions = [client.token(true).0, client.token(false).0].concat();
    let Some(token) = positions.iter().max_by_key(|position| position.index) else {
        return row.note("no token");
    };
    let Some(column) = columns.iter().position(|it| *it == token.index.to_string()) else {
        return row.note(format!("token {}", token.index));
    };
    let chip = if view.config().tokens_have_terms {
        Chip::outlined(format!("term {}", token.term)).colour(token.term)
    } else {
        Chip::outlined("token")
    };
    (0..column).fold(row, |row, _| row.list([])).cell(chip)
}

fn logs(view: &View, past: &Past) -> Table {
    let servers = view.servers().filter_map(|id| server(view, id));
    let primary = servers.filter(|it| it.is_primary()).max_by_key(|it| it.term);
    let row = |id| LogRow::new(past, id, server(view, id).map(log).as_ref());
    let rows: Vec<LogRow> = view.servers().map(row).collect();
    let with_lag = |log: &LogRow, row: Row| {
        let (Some(server), Some(primary)) = (server(view, log.id), primary) else { return row };
        let row = row.highlight_if(server.is_primary());
        match primary.log.last_index().saturating_sub(server.log.last_index()) {
            _ if !primary.has(server.last()) => row.note("diverged"),
            0 => row,
            lag => row.note(format!("{lag} behind")),
        }
    };
    let writes = match view.config().write_concern {
        WriteConcern::Majority => "majority",
        WriteConcern::One => "w: 1",
    };
    let reads = match view.config().read_concern {
        ReadConcern::Majority => "majority",
        ReadConcern::Local => "local",
    };
    let table = Table::new("Logs and tokens", format!("{writes} writes, {reads} reads"));
    let table = LogTable { table, characters: 36, has_rule: false }.of(view, &rows, with_lag);
    let tokens: Vec<Row> = view.clients().map(|id| token_row(view, id, &table.columns)).collect();
    table.rows(tokens)
}

/// The clients' operations, in which a refused one is told apart from one without a reply.
fn history(view: &View, past: &Past) -> Lanes {
    let mut history = Lanes::history(view, |_| 0);
    for (lane, id) in history.lanes.iter_mut().zip(view.clients()) {
        for refusal in past.points(REFUSED, id) {
            if let Some(span) = lane.spans.iter_mut().rfind(|it| it.from_us < refusal.time_us) {
                span.chip.text = span.chip.text.replace(": no reply", ": refused");
            }
        }
    }
    history
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let is_idle = |id: &NodeId| client(view, *id).is_some_and(|it| it.queue.is_empty());
    let refused = view.clients().filter(is_idle).filter(|&id| was_refused(view, id));
    Diagram::new(Arrangement::Ring)
        .link(view.servers(), view.servers())
        .looks(view.servers().filter_map(|id| server_look(view, id)))
        .looks(refused.map(|id| Look::new(id, Chip::outlined("")).status("refused")))
        .panel(logs(view, past))
        .panel(history(view, past))
        .legend([Chip::settled("committed"), Chip::held("on disk"), Chip::pending("in progress")])
}
