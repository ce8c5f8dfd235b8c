//! The picture while checkpoints are in use: what each branch has on disk, and a space-time diagram
//! with the work that rollbacks have undone. Colour is the checkpoint.

use super::checkpoint::Checkpoint;
use super::declare::{Event, Invariant};
use super::message::Kind;
use super::picture::{branch, money};
use super::{Rule, Snapshot};
use crate::kit::*;
use alloc::format;

/// Checkpoints, whose dots have a number, and transfers.
const EVENTS: &str = "events";
/// A point's text is the number of the checkpoint that was restored.
const RESTORES: &str = "restores";

const LANES_MAX: usize = 5;
const CHIPS_MAX: usize = 6;

pub(super) fn observe(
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
            history.point(EVENTS, id, Chip::outlined(""), [Chip::plain(money(event.a.into()))]);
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
        let mut from_us = events.iter().rfind(is_restored).map_or(0, |it| it.time_us);
        while let Some(earlier) = undone.pop_if(|it| it.to_us > Some(from_us)) {
            from_us = from_us.min(earlier.from_us);
        }
        undone.push(Span::new(from_us, Some(restore.time_us), Chip::pending("")));
    }
    Lane::of(view, id).spans(undone).points(events)
}

fn chip(checkpoint: &Checkpoint) -> Chip {
    let Checkpoint { number, balance, .. } = *checkpoint;
    let text = match checkpoint.in_flight.iter().map(|(_, amount)| amount).sum::<u64>() {
        _ if number == 0 => format!("start: ${balance}"),
        0 => format!("{number}: ${balance}"),
        in_flight => format!("{number}: ${balance} + ${in_flight}"),
    };
    Chip::settled(text).colour(number)
}

fn row(view: &WorldView<Snapshot>, id: NodeId) -> Row {
    let saved = &view.checker().rollbacks.branches[id.index()].checkpoints;
    let opening = [Checkpoint { balance: view.config_of(id).money, ..Checkpoint::default() }];
    let saved = if saved.is_empty() { &opening[..] } else { &saved[..] };
    Row::new(view.name(id)).list(saved[saved.len().saturating_sub(CHIPS_MAX)..].iter().map(chip))
}

fn look(view: &WorldView<Snapshot>, id: NodeId) -> Look {
    let Some(branch) = branch(view, id) else { return Look::new(id, Chip::outlined("")) };
    if branch.recovery.is_stopped() {
        return Look::new(id, Chip::pending("")).status("rolling back");
    }
    let is_wrong = (view.violations().iter())
        .any(|it| it.check == Invariant::NoDomino.index() && it.nodes.contains(&id));
    let look = Look::new(id, Chip::outlined(money(branch.balance)).wrong_if(is_wrong));
    match view.checker().rollbacks.branches[id.index()].restored {
        _ if !branch.open.is_empty() => look.status("recording"),
        Some(0) => look.status("back at the start"),
        Some(number) => look.status(format!("restored {number}")),
        None => look,
    }
}

pub(super) fn diagram(view: &WorldView<Snapshot>, past: &Past) -> Diagram {
    let table = Table::new("Checkpoints on disk", "balance + money in flight");
    let lanes = Lanes::new("Checkpoints and transfers", "a numbered dot is a checkpoint")
        .lanes(view.servers().take(LANES_MAX).map(|id| lane(view, past, id)))
        .messages([Kind::Transfer.index()]);
    Diagram::new(Arrangement::Ring)
        .link(view.servers(), view.servers())
        .looks(view.servers().map(|id| look(view, id)))
        .panel(table.rows(view.servers().map(|id| row(view, id))))
        .panel(lanes)
        .legend([Chip::settled("checkpoint"), Chip::pending("undone by a rollback")])
}
