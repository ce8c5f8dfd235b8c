//! The figure `quorums`: a column for each replica and a row for each client, whose cells show
//! which replicas its latest operation has reached, and so where two quorums overlap.

use super::super::declare::Invariant;
use super::super::message::Kind;
use super::progress::Progress;
use super::{View, replica};
use crate::common::pictures::operations::violation_at;
use crate::kit::figure::{Figure, Note, Part};
use crate::kit::*;
use alloc::format;

/// The cell that shows one replica's part in an operation.
fn cell(progress: &Progress, replica: usize) -> Part {
    let (value, has_acked) = (progress.values[replica].clone(), progress.acks[replica]);
    let (chip, words) = match (value, progress.update.clone()) {
        (_, Some(update)) if has_acked && !progress.is_read => (update, "stored"),
        (Some(value), Some(update)) if has_acked && value == update => (value, "has it"),
        // A replica keeps its own value if the tags are equal.
        (Some(value), Some(update)) if has_acked && value.colour == update.colour => {
            (value, "replied")
        }
        (value, Some(update)) if has_acked => {
            let old = value.map_or_default(|value| format!("{} → ", value.text));
            (Chip::held(old + &update.text).colour(update.colour), "written back")
        }
        (Some(value), update) if progress.is_read || update.is_none() => (value, "replied"),
        _ if !progress.is_open => return Part::text("no reply"),
        (_, Some(update)) => {
            return Part::cell(Chip::pending(update.text).colour(update.colour)).subtitle("sent");
        }
        _ => return Part::cell(Chip::pending("?")).subtitle("asked"),
    };
    Part::cell(chip).subtitle(words).marked_if(true)
}

fn result(view: &View, progress: &Progress) -> Part {
    let operation = progress.operation;
    let needed = view.config().quorum(view.kernel().servers);
    match operation.returned_us {
        Some(time_us) => {
            let is_wrong = violation_at(view, operation.id.client, time_us).is_some();
            let chip = Chip::settled(&operation.answer).colour(progress.colour).wrong_if(is_wrong);
            Part::cell(chip).subtitle("returned")
        }
        None if progress.is_open => {
            Part::cell(Chip::pending(format!("{} of {needed}", progress.count())))
                .subtitle(progress.phase())
        }
        None => Part::text("gave up"),
    }
}

/// Explains the latest violation, at the client's result if that is what violated the check.
fn note(view: &View) -> Option<Note> {
    let violation = view.violations().last()?;
    let (title, text) = match Invariant::at(violation.check)? {
        Invariant::Linearizable => ("Stale read", "An earlier operation saw a newer value."),
        Invariant::Durability => ("Not on a majority", "A later read can miss this value."),
        Invariant::OneValue => ("Two values share a tag", "Nobody can tell which is newer."),
        _ => return None,
    };
    let client = violation.nodes.iter().find(|&&id| view.kernel().is_client(id));
    let at = match client {
        Some(&id) => format!("{}-result", view.name(id)),
        None => view.name(*violation.nodes.first()?),
    };
    Some(Note::new(at, title, text).wrong_if(true))
}

pub(super) fn figure(view: &View, past: &Past) -> Figure {
    let servers = view.kernel().servers;
    let quorum =
        Part::heading("Quorum").subtitle(format!("{} of {servers}", view.config().quorum(servers)));
    let replicas = view.servers().map(|id| replica(view, id));
    let mut grid =
        Part::grid(usize::from(servers) + 2).lane(Part::column(), replicas.chain([quorum]));
    for id in view.clients() {
        let (progress, client) = (Progress::of(view, past, id), view.name(id));
        let request = progress.as_ref().map_or("idle", |it| &it.operation.request);
        let head = Part::node(id, Chip::outlined("")).small().title(request);
        let cells = view.servers().map(|replica| {
            let cell = progress.as_ref().map_or(Part::column(), |it| cell(it, replica.index()));
            cell.named(format!("{client}-{}", view.name(replica)))
        });
        let result = progress.as_ref().map_or(Part::column(), |it| result(view, it));
        grid = grid.lane(head, cells.chain([result.named(format!("{client}-result"))]));
    }
    // The cells already show the messages' contents, and arrows would cross them.
    let kinds = [Kind::Query, Kind::Value, Kind::Update, Kind::Ack];
    Figure::new("quorums", grid).notes(note(view)).quiet(kinds.map(Kind::index))
}
