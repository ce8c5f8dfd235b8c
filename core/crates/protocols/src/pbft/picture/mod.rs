//! The picture: a sequence with a lane for each replica, as in the paper. It shows the phases of a
//! request, a view change or a checkpoint. Colour is the view.

mod checkpoints;
mod history;
mod lanes;
mod phases;
mod round;
mod view_change;

pub(super) use history::observe;

use super::message::{Kind, Message, PrePrepare};
use super::replica::Replica;
use super::{Node, Pbft};
use crate::common::pictures::text::shortened;
use crate::kit::*;
use crate::machine::Command;
use alloc::format;

type View<'a> = WorldView<'a, Pbft>;

const PHASES: &str = "phases";
const VIEW_CHANGE: &str = "view-change";
const CHECKPOINTS: &str = "checkpoints";
const FIGURES: [&str; 3] = [PHASES, VIEW_CHANGE, CHECKPOINTS];

/// The most characters of a request or a reply that a chip shows.
const TEXT_MAX: usize = 12;

fn replica<'a>(view: &'a View, id: NodeId) -> Option<&'a Replica> {
    match view.process(id)? {
        Node::Replica(replica) => Some(replica),
        Node::Client(_) => None,
    }
}

fn brief(text: &str) -> String {
    shortened(text, TEXT_MAX)
}

fn request_text(pre_prepare: &PrePrepare) -> String {
    match pre_prepare.request.as_ref().map(|it| &it.command) {
        None => "null".to_string(),
        // The short form, "x?", looks like an unknown value.
        Some(Command::Get(key)) => brief(&format!("get {key}")),
        Some(command) => brief(&command.short()),
    }
}

/// The phase that a message is in names its kind, so only what a traitor can vary needs a label.
pub(super) fn label(message: &Message) -> Option<Chip> {
    let text = match message {
        Message::PrePrepare(it) => request_text(it),
        Message::Reply { answer, .. } => brief(&answer.to_string()),
        _ => return None,
    };
    Some(Chip::outlined(text).colour(message.epoch()))
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let usual = if view_change::is_under_way(view, past) { VIEW_CHANGE } else { PHASES };
    let figure = match past.chosen_figure(&FIGURES, usual) {
        VIEW_CHANGE => view_change::figure(view, past),
        CHECKPOINTS => checkpoints::figure(view, past),
        _ => phases::figure(view, past),
    };
    let figure = figure.quiet(Kind::ALL.iter().map(|kind| kind.index()));
    Diagram::of(figure).figures(FIGURES).link(view.servers(), view.servers()).legend([
        Chip::pending("in flight, or no quorum yet"),
        Chip::held("accepted or prepared"),
        Chip::settled("counted (colour: the view)"),
        Chip::faulty("a traitor"),
    ])
}
