//! The figure of quorums: a column for each replica, and a row for each recent operation with the
//! replies that it counted.

use super::super::message::Kind;
use super::history::{self, Replies};
use super::{QUORUMS, View, brief, colour_of, homes, operations, server};
use crate::common::pictures::operations::{latest_key, recent};
use crate::kit::figure::{Connector, Direction, Figure, Note, Part};
use crate::kit::*;
use crate::world::Operation;
use alloc::format;

pub(super) const COLUMNS_MAX: usize = 5;
const CLIENTS_MAX: usize = 5;
/// With fewer clients than this, one earlier operation also gets a row.
const ROWS_WANTED: usize = 3;

struct Line<'a> {
    operation: &'a Operation,
    replies: Replies,
    /// Whether this is the client's latest operation, whose heading then represents the client.
    is_latest: bool,
}

impl Line<'_> {
    /// Such as "c2-result" for a client's latest operation, and "earlier-result" otherwise.
    fn name(&self, view: &View, column: &str) -> String {
        let row =
            if self.is_latest { view.name(self.operation.id.client) } else { "earlier".into() };
        format!("{row}-{column}")
    }

    fn has_reply(&self, id: NodeId) -> bool {
        self.replies.servers.iter().any(|it| it.0 == id && it.1.is_some())
    }

    fn heading(&self, view: &View) -> Part {
        let (client, config) = (self.operation.id.client, view.config());
        let needed = match operations::is_read(view, self.operation) {
            true => format!("quorum R = {}", config.r(view.kernel().servers)),
            false => format!("quorum W = {}", config.w(view.kernel().servers)),
        };
        let cell = Part::cell(Chip::outlined(brief(&self.operation.request))).small();
        let cell = if self.is_latest { cell.of(client) } else { cell.title(view.name(client)) };
        cell.subtitle(needed)
    }

    fn cell(&self, view: &View, id: NodeId) -> Part {
        let is_open = !self.replies.is_quorum && !self.operation.given_up;
        let cell = match self.replies.servers.iter().find(|it| it.0 == id) {
            Some((_, Some(value))) => {
                let colour = if value == "none" { 0 } else { colour_of(value) };
                Part::cell(Chip::held(value).colour(colour)).marked_if(self.replies.is_quorum)
            }
            Some(_) if is_open => {
                Part::cell(Chip::pending("sent").colour(operations::colour(view, self.operation)))
            }
            _ => return Part::column(),
        };
        cell.named(self.name(view, &view.name(id)))
    }

    fn result(&self, view: &View) -> Part {
        let mut chip = operations::result(view, self.operation);
        if chip.fill == Fill::Pending {
            chip.text = match self.replies.servers.iter().filter(|it| it.1.is_some()).count() {
                _ if self.replies.is_quorum => "quorum".into(),
                0 => "no reply".into(),
                1 => "1 reply".into(),
                count => format!("{count} replies"),
            };
        }
        Part::cell(chip).named(self.name(view, "result"))
    }

    /// A bar that joins the members of the quorum.
    fn bar(&self, view: &View, columns: &[NodeId]) -> Vec<Connector> {
        let members = columns.iter().filter(|id| self.has_reply(**id));
        let names: Vec<String> = members.map(|&id| self.name(view, &view.name(id))).collect();
        let fill = if self.replies.is_quorum { Fill::Outlined } else { Fill::Pending };
        let join = |pair: &[String]| {
            Connector::new(&pair[0], &pair[1], Chip::new(fill, "")).line().straight().rate(1, 4)
        };
        names.windows(2).map(join).collect()
    }
}

/// Each client's latest operation, oldest first.
fn lines<'a>(view: &View<'a>, past: &Past) -> Vec<Line<'a>> {
    let shown: Vec<NodeId> = view.clients().take(CLIENTS_MAX).collect();
    let (mut lines, mut has_room): (Vec<Line>, _) = (Vec::new(), shown.len() < ROWS_WANTED);
    for operation in recent(view).filter(|it| shown.contains(&it.id.client)) {
        let is_latest = lines.iter().all(|it| it.operation.id.client != operation.id.client);
        if is_latest || core::mem::take(&mut has_room) {
            lines.insert(
                0,
                Line { operation, replies: history::replies(past, operation.id), is_latest },
            );
        }
    }
    lines
}

fn replica(view: &View, past: &Past, id: NodeId, key: Option<&Text>) -> Part {
    let Some(key) = key else { return Part::node(id, Chip::outlined("")).large() };
    let [held, _] = history::versions(view, past, id, key);
    let value = held.into_iter().map(|it| it.0).collect::<Vec<_>>().join(" | ");
    let chip = match key.len() + value.len() {
        _ if value.is_empty() => Chip::outlined("none"),
        ..=3 => Chip::held(format!("{key} = {value}")).colour(colour_of(&value)),
        _ => Chip::held(brief(&value)).colour(colour_of(&value)),
    };
    let role = match server(view, id) {
        Some(it) if it.hints.iter().any(|hint| hint.key == *key) => "has a hint",
        _ if homes(view, key).all(|home| home != id) => "no replica",
        _ => "",
    };
    Part::cell(chip).of(id).round().subtitle(role)
}

/// Points at a replica that the latest read shares with the write before it.
fn overlap(view: &View, lines: &[Line], columns: &[NodeId]) -> Option<Note> {
    let [.., write, read] = lines else { return None };
    let is_pair = operations::is_read(view, read.operation)
        && !operations::is_read(view, write.operation)
        && read.replies.is_quorum
        && write.replies.is_quorum;
    let shared =
        columns.iter().find(|&&id| is_pair && write.has_reply(id) && read.has_reply(id))?;
    let name = view.name(*shared);
    Some(Note::new(read.name(view, &name), format!("{name} is in both quorums"), ""))
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let (key, lines) = (latest_key(view), lines(view, past));
    let mut columns: Vec<NodeId> = view.servers().collect();
    if let Some(key) = key.as_ref().filter(|_| columns.len() > COLUMNS_MAX) {
        columns = view.config().ring(key, view.kernel().servers).collect();
    }
    columns.truncate(COLUMNS_MAX);
    let is_idle = |id: &NodeId| lines.iter().all(|it| it.operation.id.client != *id);
    let idle = view.clients().take(CLIENTS_MAX).filter(is_idle);
    let idle = idle.map(|id| Part::cell(Chip::outlined("idle")).small().of(id));
    let headings = lines.iter().map(|line| line.heading(view)).chain(idle);
    let mut lead = Part::sequence(headings).direction(Direction::Column);
    for &id in &columns {
        let cells = lines.iter().map(|line| line.cell(view, id));
        lead = lead.lane(replica(view, past, id, key.as_ref()), cells);
    }
    lead = lead.lane(Part::heading("Result"), lines.iter().map(|line| line.result(view)));
    let wrong = lines.iter().rfind(|it| operations::is_wrong(view, it.operation));
    let note = wrong.map(|it| operations::note(view, it.operation, it.name(view, "result")));
    let figure = Figure::new(QUORUMS, lead)
        .arrows(lines.iter().flat_map(|line| line.bar(view, &columns)))
        .notes(note.or_else(|| overlap(view, &lines, &columns)))
        // The rows already say what each message carries.
        .quiet(0..Kind::TABLE.len() as u8)
        .linger(0)
        .support(operations::history(view));
    Diagram::of(figure).legend([
        Chip::held("stored"),
        Chip::settled("complete"),
        Chip::pending("no reply yet"),
    ])
}
