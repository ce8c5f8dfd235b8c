//! A space-time diagram of checkpoints and transfers with the work that rollbacks have undone, and
//! what each branch has on disk.

use super::super::checkpoint::Checkpoint;
use super::super::declare::{Event, Invariant};
use super::super::message::Kind;
use super::super::{Rule, Snapshot};
use super::{ROLLBACK, branch, money};
use crate::common::checks::remains::is_wiped;
use crate::common::pictures::violations::violation_of;
use crate::kit::figure::{Figure, Note, Part};
use crate::kit::*;
use alloc::format;

/// Checkpoints, whose dots have a number, and transfers.
const EVENTS: &str = "events";
/// A point's text is the number of the checkpoint that was restored.
const RESTORES: &str = "restores";

const LANES_MAX: usize = 5;
const CHIPS_MAX: usize = 3;

pub fn observe(
    view: &WorldView<Snapshot>,
    id: NodeId,
    events: &[TraceEvent],
    history: &mut History,
) {
    let Some(branch) = branch(view, id) else { return };
    let is_coordinated = view.config().rules.is_on(Rule::Coordinate);
    let taken = if is_coordinated { Event::Record } else { Event::Save };
    for event in events {
        let number = u64::from(event.b);
        if Event::of(event) == Some(taken) && branch.recovery.to_save.contains(&number) {
            history.point(EVENTS, id, Chip::settled(number).colour(number), []);
        } else if Event::of(event) == Some(Event::Transfer) {
            history.point(EVENTS, id, Chip::outlined(""), []);
        } else if Event::of(event) == Some(Event::Restore) {
            history.point(RESTORES, id, Chip::plain(number), []);
        }
    }
}

fn lane(view: &WorldView<Snapshot>, past: &Past, id: NodeId) -> Lane {
    let (events, mut undone) = (past.points(EVENTS, id), Vec::<Span>::new());
    for restore in past.points(RESTORES, id) {
        let is_restored =
            |it: &&Point| it.dot.text == restore.dot.text && it.time_us <= restore.time_us;
        let mut from_us = events.iter().rfind(is_restored).map_or_default(|it| it.time_us);
        while let Some(earlier) = undone.pop_if(|it| it.to_us > Some(from_us)) {
            from_us = from_us.min(earlier.from_us);
        }
        undone.push(Span::new(from_us, Some(restore.time_us), Chip::pending("undone")));
    }
    Lane::of(view, id).spans(undone).points(events)
}

fn checkpoint(checkpoint: &Checkpoint, is_restored: bool) -> Part {
    let Checkpoint { number, balance, .. } = *checkpoint;
    let text = match checkpoint.in_flight.iter().map(|(_, amount)| amount).sum::<u64>() {
        _ if number == 0 => format!("start: ${balance}"),
        0 => format!("{number}: ${balance}"),
        in_flight => format!("{number}: ${balance}+${in_flight}"),
    };
    let fill = if number == 0 { Fill::Outlined } else { Fill::Settled };
    Part::cell(Chip::new(fill, text).colour(number)).small().marked_if(is_restored)
}

fn disk_name(id: NodeId) -> String {
    format!("disk-{}", server_name(id))
}

/// A branch's balance and its latest checkpoints.
fn disk(view: &WorldView<Snapshot>, id: NodeId) -> Part {
    let known = &view.checker().rollbacks.branches[id.index()];
    let opening = [Checkpoint { balance: view.config_of(id).money, ..Checkpoint::default() }];
    let saved = match &known.checkpoints[..] {
        _ if is_wiped(view, id) => &[],
        [] => &opening[..],
        all => all,
    };
    let latest = saved[saved.len().saturating_sub(CHIPS_MAX)..].iter();
    let (title, status) = match (branch(view, id), known.restored) {
        (None, _) => ("is down".into(), if is_wiped(view, id) { "wiped" } else { "" }.into()),
        (Some(it), _) if it.recovery.is_stopped() => ("rolls back".into(), String::new()),
        (Some(it), restored) => {
            let status = match restored {
                _ if !it.open.is_empty() => "recording".into(),
                Some(0) => "back at the start".into(),
                Some(number) => format!("restored {number}"),
                None => "on disk".into(),
            };
            (format!("has {}", money(it.balance)), status)
        }
    };
    let cells = latest.map(|it| checkpoint(it, known.restored == Some(it.number)));
    let frame = Part::frame(format!("{} {title}", server_name(id))).subtitle(status);
    frame.named(disk_name(id)).small().with(Part::flow().with_all(cells))
}

fn domino(view: &WorldView<Snapshot>) -> Option<Note> {
    let violation = violation_of(view, Invariant::NoDomino)?;
    let id = violation.nodes.first().filter(|id| id.index() < LANES_MAX)?;
    let text = "A finished checkpoint has been given up.";
    Some(Note::new(disk_name(*id), "The domino effect", text).wrong_if(true))
}

pub fn diagram(view: &WorldView<Snapshot>, past: &Past) -> Diagram {
    let shown = || view.servers().take(LANES_MAX);
    let lanes = Lanes::new("Checkpoints and transfers", "a numbered dot is a checkpoint")
        .lanes(shown().map(|id| lane(view, past, id)))
        .messages([Kind::Transfer.index()]);
    let disks = Part::row().flush().with_all(shown().map(|id| disk(view, id)));
    let figure = Figure::new(ROLLBACK, Part::column().with(lanes).with(disks)).notes(domino(view));
    Diagram::of(figure).link(view.servers(), view.servers()).legend([
        Chip::settled("checkpoint: balance + in flight"),
        Chip::pending("undone by a rollback"),
    ])
}
