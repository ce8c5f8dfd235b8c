//! Why there is no primary, and why an operation has no answer, read from the state of all servers.

use super::message::{Appended, Kind, Message, Outcome};
use super::server::{Progress, Role};
use super::{Mode, Node, PrimaryBackup, Server, Timer};
use crate::common::explain::waiting::{self, Asking};
use crate::process::{NodeId, RequestId, Wire};
use crate::world::{Question, Reason, WorldView};
use alloc::format;
use alloc::vec::Vec;

type View<'a> = WorldView<'a, PrimaryBackup>;

pub(super) fn why_not(view: &View, question: Question) -> Vec<Reason> {
    match question {
        Question::Leader => no_primary(view),
        Question::Answer(id) => no_answer(view, id),
    }
}

/// The servers that are running.
fn running<'a>(view: &'a View) -> impl Iterator<Item = (NodeId, &'a Server)> {
    view.servers().filter(|&id| view.is_running(id)).filter_map(|id| match view.process(id) {
        Some(Node::Server(server)) => Some((id, server)),
        _ => None,
    })
}

/// The primary of the highest epoch.
fn primary<'a>(view: &'a View) -> Option<(NodeId, &'a Server)> {
    running(view).filter(|(_, server)| server.leads()).max_by_key(|(_, server)| server.epoch)
}

fn no_primary(view: &View) -> Vec<Reason> {
    if primary(view).is_some() {
        return Vec::new();
    }
    if running(view).next().is_none() {
        return alloc::vec![Reason::new("No server is running.".into(), "")];
    }
    let mut because = Vec::new();
    for (id, server) in running(view) {
        if let Role::Asking(answers) = &server.role {
            let name = view.name(id);
            let due = view.due_in(id, Timer::Answers);
            let sentence =
                format!("{name} is polling the others, and will choose a primary {due}.");
            because.push(Reason::new(sentence, ""));
            let silent = |other: &NodeId| answers.get(other.index()).is_some_and(Option::is_none);
            because.extend(view.servers().filter(silent).map(|other| {
                let hindrance = view.why_unreachable(id, other).unwrap_or_else(|| {
                    let other_name = view.name(other);
                    if let Some(coming) = view.in_transit(other, id, &[Kind::Status.index()]) {
                        format!("{other_name}'s answer is {coming}")
                    } else if let Some(coming) = view.in_transit(id, other, &[Kind::Poll.index()]) {
                        format!("The question to {other_name} is {coming}")
                    } else {
                        format!("{other_name} has not answered")
                    }
                });
                Reason::new(format!("{hindrance}."), "")
            }));
        }
    }
    if because.is_empty() {
        let ids = running(view).map(|(id, _)| id);
        let what = "No backup has timed out yet";
        because = waiting::timers(view, ids, Timer::Patience, what, "");
    }
    // A restarted server cannot tell which writes it missed.
    if running(view).all(|(_, server)| !server.in_sync) {
        let down = view.servers().filter(|&id| !view.is_running(id));
        let down = view.list(down);
        let sentence = if down.is_empty() {
            "No running server is in sync, so every server must answer the poll first.".into()
        } else {
            format!(
                "No running server is in sync, so every server must answer the poll first, \
                 and {down} cannot."
            )
        };
        because.push(Reason::new(sentence, "Skeen 1985"));
    }
    because
}

fn no_answer(view: &View, id: RequestId) -> Vec<Reason> {
    let client = match view.process(id.client) {
        Some(Node::Client(client)) if view.has_started(id) => client,
        _ => return view.unanswered(id),
    };
    let Some((leads, of)) = primary(view) else {
        let mut because = alloc::vec![Reason::new("There is no primary.".into(), "")];
        because.extend(no_primary(view).into_iter().take(1));
        return because;
    };
    if of.replica.answered(id).is_some() {
        return waiting::answer_is_lost(view, client, id, leads, Kind::Reply.index());
    }
    let holds = |index: &u64| {
        let command = of.log.get(*index).and_then(|entry| entry.command.as_ref());
        command.is_some_and(|(known, _)| *known == id)
    };
    if let Some(index) = (of.commit + 1..=of.log.last_index()).find(holds) {
        return unacknowledged(view, leads, of, index);
    }
    let asking = Asking {
        id,
        leads,
        ask: Kind::Request.index(),
        reply: Kind::Reply.index(),
        elsewhere: Some(Kind::Redirect.index()),
    };
    asking.why(view, client)
}

/// Explains why an entry in the primary's log has not been acknowledged yet.
fn unacknowledged(view: &View, leads: NodeId, of: &Server, index: u64) -> Vec<Reason> {
    let Role::Primary(all) = &of.role else { return Vec::new() };
    let name = view.name(leads);
    let waits_for = match of.config.mode {
        Mode::Sync => "for every backup that it has not excluded".into(),
        Mode::SemiSync if of.config.acks == 1 => "for one backup".into(),
        Mode::SemiSync => format!("for {} backups", of.config.acks),
        Mode::Async => "only for its own disk".into(),
    };
    let sentence = format!("{name} has logged entry {index}, and is waiting {waits_for}.");
    let mut because = alloc::vec![Reason::new(sentence, "")];
    if of.log.durable_index(view.durable(leads)) < index {
        because.push(Reason::new(format!("{name} has not yet synced it to its own disk."), ""));
    }
    let lacks = |other: &NodeId| {
        let known: Option<&Progress> = all.get(other.index());
        *other != leads
            && of.config.mode != Mode::Async
            && of.requires_ack_from(other.index())
            && known.is_some_and(|progress| progress.matched < index)
    };
    let carries = |message: &Message| match message {
        Message::Append(append) => (append.prev_index + 1..=message.number()).contains(&index),
        _ => false,
    };
    let acknowledges = |message: &Message| match message {
        Message::Appended(Appended { outcome: Outcome::Stored(last), .. }) => *last >= index,
        _ => false,
    };
    because.extend(view.servers().filter(lacks).map(|other| {
        let backup = view.name(other);
        let sentence = if let Some(coming) = view.in_transit_if(other, leads, &acknowledges) {
            format!("{backup}'s acknowledgement is {coming}.")
        } else if let Some(hindrance) = view.why_unreachable(leads, other) {
            format!("{hindrance}, but {name} is still waiting for {backup}.")
        } else if let Some(coming) = view.in_transit_if(leads, other, &carries) {
            format!("It is {coming} to {backup}.")
        } else {
            format!("{backup} has not acknowledged it.")
        };
        Reason::new(sentence, "")
    }));
    because
}
