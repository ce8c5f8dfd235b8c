//! The picture: the channels of a snapshot or, once checkpoints are in use, what a rollback undoes.
//! Colour is the snapshot or checkpoint.

mod channels;
mod history;
mod recovery;

use super::message::{Body, Message};
use super::{Branch, Node, Snapshot};
use crate::kit::*;
use crate::stamps::wall_text;
use alloc::format;

const CHANNELS: &str = "channels";
const ROLLBACK: &str = "rollback";

fn branch<'a>(view: &'a WorldView<Snapshot>, id: NodeId) -> Option<&'a Branch> {
    match view.process(id)? {
        Node::Branch(branch) => Some(branch),
        Node::Client(_) => None,
    }
}

fn money(amount: u64) -> String {
    format!("${amount}")
}

/// A time of day to the millisecond.
fn time_of_day(wall_us: u64) -> String {
    let mut text = wall_text(wall_us);
    text.truncate(text.len() - 3);
    text
}

fn fill(is_complete: bool) -> Fill {
    if is_complete { Fill::Settled } else { Fill::Pending }
}

pub(super) fn label(message: &Message) -> Option<Chip> {
    let body = match message {
        Message::Channel { body, .. } => body,
        Message::Rollback(_) => return Some(Chip::outlined("roll back")),
        Message::Request(..) | Message::Reply(..) => return None,
    };
    let chip = match body {
        Body::Transfer(amount) => return Some(Chip::outlined(money(*amount))),
        Body::Marker(_) => Chip::settled("M"),
        Body::Report(it) => Chip::outlined(format!("report {}", money(it.balance + it.on_the_way))),
        Body::Appointment(..) => Chip::outlined("time"),
    };
    Some(chip.colour(message.epoch()))
}

pub(super) fn observe(
    view: &WorldView<Snapshot>,
    id: NodeId,
    events: &[TraceEvent],
    history: &mut History,
) {
    history::observe(view, id, events, history);
    recovery::observe(view, id, events, history);
}

pub(super) fn diagram(view: &WorldView<Snapshot>, past: &Past) -> Diagram {
    let usual = if view.checker().rollbacks.is_in_use { ROLLBACK } else { CHANNELS };
    let diagram = match past.chosen_figure(&[CHANNELS, ROLLBACK], usual) {
        ROLLBACK => recovery::diagram(view, past),
        _ => channels::diagram(view, past),
    };
    diagram.figures([CHANNELS, ROLLBACK])
}
