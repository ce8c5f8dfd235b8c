//! The chain of a saga: its steps forward through the services, and its compensations back.

use super::super::check::Traced;
use super::super::message::Phase;
use super::super::steps::{Status, Step};
use super::super::{Answer, Node, ORDERS};
use super::{HOLDING, NAMES, REFUSAL, View, fill, latest_orders, numbered};
use crate::common::checks::remains::with_state;
use crate::kit::figure::{Connector, Note, Part};
use crate::kit::*;
use alloc::format;

fn times(traced: &Traced, step: Step, status: Status) -> usize {
    traced.records.iter().filter(|it| **it == (step, status)).count()
}

fn is_accused(view: &View, number: u32, step: Step) -> bool {
    let mut own = view.violations().iter().filter(|it| it.index == u64::from(number));
    own.any(|it| it.nodes.contains(&step.service()))
}

/// What has become of an order's step. It is struck through once it has been compensated or lost.
fn forward(view: &View, step: Step, number: u32, traced: &Traced) -> Option<Part> {
    let has = |status| times(traced, step, status) > 0;
    let is_final = traced.phase == Some(Phase::Ended(Answer::Completed));
    let chip =
        match [Status::Done, Status::Rejected, Status::Barred].into_iter().find(|it| has(*it)) {
            Some(Status::Done) if is_final => Chip::settled(step.words(Status::Done)),
            Some(status) => Chip::new(fill(status), step.words(status)),
            None if traced.phase == Some(Phase::Doing(step)) => Chip::pending(step.name()),
            None => return None,
        };
    let is_undone = has(Status::Compensated);
    let is_lost = chip.fill != Fill::Pending && has_forgotten(view, step, number);
    let chip = numbered(view, chip, number).wrong_if(!is_undone && is_accused(view, number, step));
    Some(Part::cell(chip).struck_if(is_undone || is_lost))
}

/// Whether the step's service has lost its record of an order.
fn has_forgotten(view: &View, step: Step, number: u32) -> bool {
    let lacks_it = |node: &Node| match node {
        Node::Service(it) => Some(it.statuses.get(number as usize).copied().flatten().is_none()),
        _ => None,
    };
    view.has_lost_records(step.service())
        && with_state(view, step.service(), lacks_it) == Some(true)
}

fn backward(view: &View, step: Step, number: u32, traced: &Traced) -> Option<Part> {
    let count = times(traced, step, Status::Compensated);
    let chip = match count {
        0 if times(traced, step, Status::Barred) > 0 => Chip::outlined("no-op"),
        0 if traced.phase == Some(Phase::Undoing(step)) => Chip::pending(step.compensation()),
        0 => return None,
        1 => Chip::held(step.words(Status::Compensated)),
        _ => Chip::held(format!("{} ×{count}", step.compensation())),
    };
    Some(numbered(view, chip, number).wrong_if(count > 0 && is_accused(view, number, step)).into())
}

/// The cells of the latest orders, or else the name of what has not happened.
fn slot(view: &View, name: &str, cell: impl Fn(u32, &Traced) -> Option<Part>) -> Part {
    let mut cells: Vec<Part> =
        latest_orders(view).iter().filter_map(|(number, it)| cell(*number, it)).collect();
    if cells.is_empty() {
        cells.push(Chip::plain(name).into());
    }
    Part::column().named(name).with_all(cells.into_iter().map(|it| it.as_wide_as("refunded")))
}

/// A service with its step, the number in its database, and its compensation.
pub(super) fn service(view: &View, past: &Past, step: Step) -> Part {
    let (id, name) = (step.service(), NAMES[step.service().index()]);
    let holding = past.state(HOLDING, id).unwrap_or_default();
    let (what, amount) = holding.text.rsplit_once(' ').unwrap_or_default();
    let compensation = match step.is_compensable() {
        true => slot(view, step.compensation(), |number, it| backward(view, step, number, it)),
        false => Part::cell(Chip::plain("no undo")).as_wide_as("refunded"),
    };
    let inside = Part::across()
        .with(slot(view, step.name(), |number, it| forward(view, step, number, it)))
        .with(Part::cell(Chip::outlined(amount)).title(what).named(name.to_lowercase()))
        .with(compensation);
    let is_failing = matches!(view.process(id), Some(Node::Service(it)) if it.is_failing);
    Part::frame(name).of(id).subtitle(if is_failing { "failing" } else { "" }).with(inside)
}

/// An arrow is bold and in an order's colour once that order has gone its way.
pub(super) fn arrows(view: &View) -> Vec<Connector> {
    let (config, mut arrows) = (view.config(), Vec::new());
    let taken_by = |has_gone: &dyn Fn(&Traced) -> bool| {
        latest_orders(view).iter().rfind(|(_, it)| has_gone(it)).map(|(number, _)| *number)
    };
    let label = |text: &str, order: Option<u32>| {
        order.map_or(Chip::pending(text), |it| Chip::outlined(text).colour(it.into()))
    };
    let arrow = |from: &str, to: &str, text: &str, order: Option<u32>| {
        Connector::new(from, to, label(text, order)).bold_if(order.is_some())
    };
    let undo = if config.is_choreography { "undo" } else { "causes" };
    let reached = |step: Step| {
        taken_by(&|it| {
            it.phase == Some(Phase::Doing(step)) || it.records.iter().any(|it| it.0 == step)
        })
    };
    for step in config.steps() {
        if !config.is_choreography {
            // The services never call each other: every request comes from the orchestrator.
            let (service, order) = (step.service(), reached(step));
            let call = Connector::new(ORDERS, service, label("", order)).bold_if(order.is_some());
            let exists = service.0 < view.kernel().servers;
            arrows.extend(exists.then(|| call.carries(ORDERS, service)));
        } else if let Some(next) = config.after(step) {
            arrows.push(arrow(step.name(), next.name(), "", reached(next)));
        }
        let Some(earlier) = config.before(step) else { continue };
        let is_undoing = |it: &Traced| {
            it.phase == Some(Phase::Undoing(earlier)) || times(it, earlier, Status::Compensated) > 0
        };
        let rejected = taken_by(&|it| {
            times(it, step, Status::Rejected) > 0 && times(it, earlier, Status::Done) > 0
        });
        if rejected.is_some() {
            arrows.push(arrow(step.name(), earlier.compensation(), undo, rejected));
        } else if step.is_compensable() && config.is_choreography {
            arrows.push(arrow(
                step.compensation(),
                earlier.compensation(),
                "undo",
                taken_by(&is_undoing),
            ));
        }
    }
    arrows
}

pub(super) fn notes(view: &View, past: &Past) -> Vec<Note> {
    let mut notes = Vec::new();
    for (number, traced) in latest_orders(view) {
        for step in Step::ALL {
            let count = times(&traced, step, Status::Compensated);
            if count > 1 {
                let title = format!("One {}, but {count} {}s", step.name(), step.compensation());
                let is_wrong = is_accused(view, number, step);
                notes.push(Note::new(step.compensation(), title, "").wrong_if(is_wrong));
            }
            let latest = past.points(REFUSAL, step.service()).pop();
            let latest = latest.filter(|it| it.dot.colour == u64::from(number));
            notes.extend(latest.map(|it| Note::new(step.service(), it.dot.text, "")));
        }
    }
    notes
}
