//! The picture: who waits for how long, each clock's uncertainty interval as it slides past the
//! timestamps, and the transactions in timestamp order. Colour distinguishes writes from reads.

mod history;
#[cfg(test)]
mod tests;
mod timeline;

pub(super) use history::observe;

use super::declare::Invariant;
use super::message::{now, stamp_text};
use super::{CommitWait, Node, Server};
use crate::kit::figure::{Figure, Note, Part, PartName};
use crate::kit::*;
use crate::world::WALL_START_US;
use alloc::format;
use history::Stamped;

type View<'a> = WorldView<'a, CommitWait>;

const WRITE: u64 = 1;
const READ: u64 = 2;

fn server<'a>(view: &'a View, id: NodeId) -> Option<&'a Server> {
    match view.process(id)? {
        Node::Server(server) => Some(server),
        Node::Client(_) => None,
    }
}

fn error_us(view: &View, id: NodeId) -> i64 {
    view.clocks_us(id).1 as i64 - (WALL_START_US + view.now_us()) as i64
}

/// A write is named like `x=1`, unless that name is taken, and a client's read like `c3-read`.
fn card_name(view: &View, stamped: &[Stamped], index: usize) -> String {
    let Stamped { node, values, .. } = &stamped[index];
    match values.colour {
        READ => format!("{}-read", view.name(*node)),
        _ if stamped[..index].iter().all(|it| it.values.text != values.text) => values.text.clone(),
        _ => format!("{}-{index}", values.text),
    }
}

fn order(view: &View, stamped: &[Stamped]) -> Part {
    let card = |(index, it): (usize, &Stamped)| {
        let verb = if it.values.colour == WRITE { "stores" } else { "reads" };
        let title = format!("{} {verb}", view.name(it.node));
        let cell = Part::cell(it.values.clone()).title(title).subtitle(stamp_text(it.stamp));
        cell.named(card_name(view, stamped, index)).small()
    };
    let strip = Part::strip().named("order").title("In timestamp order").slots(3);
    strip.chip(Chip::plain("nothing yet")).with_all(stamped.iter().enumerate().map(card))
}

/// Says whether the latest write's server can be sure that its timestamp has passed.
fn certainty(view: &View, stamped: &[Stamped]) -> Option<Note> {
    let index = stamped.iter().rposition(|it| it.values.colour == WRITE)?;
    let Stamped { node, stamp, .. } = stamped[index];
    let interval = now(view.clocks_us(node).1, view.config().uncertainty_us);
    let verdict =
        if interval.earliest > stamp { "has certainly passed" } else { "may still be ahead" };
    Some(Note::new(card_name(view, stamped, index), format!("{} {verdict}", stamp_text(stamp)), ""))
}

/// The latest violation, which is usually the consequence of any earlier one.
fn violation(view: &View) -> Option<Note> {
    let found = view.violations().last()?;
    let title = match Invariant::at(found.check)? {
        Invariant::RealTime => "Began later, ordered earlier",
        Invariant::Monotonic => "The timestamp went back",
        Invariant::Snapshot => "The snapshot is wrong",
        Invariant::Clock => "The clock is out of bounds",
        Invariant::Durability => "Acknowledged, but not on disk",
        Invariant::Once => "Applied twice",
        Invariant::Assertions => return None,
    };
    let at = format!("{}@{}", PartName::RED_OR, found.nodes.first()?.0);
    Some(Note::new(at, title, "").wrong_if(true))
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let stamped = history::stamped(view, past);
    let lanes = Part::from(timeline::lanes(view, past, &stamped)).named("timeline").grow();
    let lead = Part::column().with(lanes).with(order(view, &stamped));
    let delay_us = view.kernel().links.laws.latency.0.high.max(1);
    let figure = Figure::new("timeline", lead)
        .notes(violation(view).or_else(|| certainty(view, &stamped)))
        .hide(view.servers().filter(|&id| timeline::is_unused(view, past, id)));
    Diagram::of(figure)
        .link(view.servers(), view.clients())
        .legend([
            Chip::settled("write").colour(WRITE),
            Chip::settled("read").colour(READ),
            Chip::held("commit wait").colour(WRITE),
            Chip::held("read waits").colour(READ),
            Chip::outlined("uncertainty"),
        ])
        .window((8 * view.config().uncertainty_us / delay_us).max(40))
}
