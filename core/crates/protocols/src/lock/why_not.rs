//! Explains why the lock service has no leader, or why an operation has no reply: who holds the
//! lock and for how long, who is ahead in the queue, or what else the client is doing.

use super::client::Phase;
use super::declare::{Kind, State};
use super::message::{Message, Turn};
use super::{Client, LockService, Node, Server, Timer};
use crate::common::explain::waiting;
use crate::machine::Text;
use crate::process::{NodeId, Process, RequestId};
use crate::quorum::majority;
use crate::raft;
use crate::world::{Exchange, Question, Reason, WorldView};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

type View<'a> = WorldView<'a, LockService>;

pub(super) fn why_not(view: &View, question: Question) -> Vec<Reason> {
    match question {
        Question::Leader => no_leader(view),
        Question::Answer(id) => no_answer(view, id),
    }
}

fn running<'a>(view: &'a View) -> impl Iterator<Item = (NodeId, &'a Server)> {
    view.servers().filter(|&id| view.is_running(id)).filter_map(|id| match view.process(id) {
        Some(Node::Server(server)) => Some((id, &**server)),
        _ => None,
    })
}

/// The leader with the highest term among those that can reach a majority.
fn leader<'a>(view: &'a View) -> Option<(NodeId, &'a Server)> {
    let need = usize::from(majority(view.servers().count() as u16));
    let reached = |id: NodeId| view.servers().filter(|&other| view.reaches(id, other)).count();
    let leads = running(view).filter(|(id, server)| server.term() > 0 && reached(*id) >= need);
    leads.max_by_key(|(_, server)| server.term())
}

fn no_leader(view: &View) -> Vec<Reason> {
    if leader(view).is_some() {
        return Vec::new();
    }
    let need = usize::from(majority(view.servers().count() as u16));
    let reached = |id: NodeId| view.servers().filter(|&other| view.reaches(id, other)).count();
    let eligible: Vec<NodeId> =
        running(view).map(|(id, _)| id).filter(|&id| reached(id) >= need).collect();
    if eligible.is_empty() {
        let what = format!("A leader needs the votes of {need} servers");
        return waiting::too_few(view, &what, "Raft §5.2");
    }
    let is_candidate = |id: &NodeId| {
        view.process(*id).is_some_and(|process| process.status().state == State::Candidate.index())
    };
    let candidates: Vec<NodeId> = eligible.iter().copied().filter(is_candidate).collect();
    if candidates.is_empty() {
        let timer = Timer::Raft(raft::Timer::Election);
        return waiting::timers(
            view,
            eligible.into_iter(),
            timer,
            "No election has started",
            "Raft §5.2",
        );
    }
    let is = if candidates.len() == 1 { "is" } else { "are" };
    let sentence = format!("{} {is} still collecting votes.", view.list(candidates));
    alloc::vec![Reason::new(sentence, "Raft §5.2")]
}

fn no_answer(view: &View, id: RequestId) -> Vec<Reason> {
    let client = match view.process(id.client) {
        Some(Node::Client(client)) if view.has_started(id) => client,
        _ => return view.unanswered(id),
    };
    let (me, name) = (id.client, view.name(id.client));
    if client.operation() != Some(id) {
        let sentence = format!("{name} is still releasing the locks of its previous operation.");
        let mut because = alloc::vec![Reason::new(sentence, "")];
        because.extend(service(view, me, client));
        return because;
    }
    let Some(phase) = client.phase() else { return view.unanswered(id) };
    let due = |timer| view.due_in(me, timer);
    let (sentence, more) = match phase {
        Phase::Acquiring => return acquiring(view, me, client),
        Phase::Resting => {
            (format!("{name} will start its edit again {}.", due(Timer::Retry)), Vec::new())
        }
        Phase::Working => (
            format!("{name} is still editing, and will be ready to write {}.", due(Timer::Work)),
            Vec::new(),
        ),
        Phase::Fetching | Phase::Reading => {
            (format!("{name} is waiting for storage to answer its read."), store(view, me))
        }
        Phase::Writing => {
            (format!("{name} is waiting for storage to confirm its write."), store(view, me))
        }
        Phase::Done | Phase::Again => (
            format!("{name} is releasing its locks before it starts over."),
            service(view, me, client),
        ),
        Phase::Claiming | Phase::Looking | Phase::Putting => (
            format!("{name} is waiting for the lock service to register a name."),
            service(view, me, client),
        ),
    };
    let mut because = alloc::vec![Reason::new(sentence, "")];
    because.extend(more);
    because
}

/// Explains what has happened to a client's request to storage.
fn store(view: &View, me: NodeId) -> Vec<Reason> {
    let exchange = Exchange {
        asks: me,
        question: &|message| matches!(message, Message::ToStore(_)),
        answer: &|message| matches!(message, Message::Stored(_)),
        word: "reply",
    };
    view.why_no_replies(&view.services().collect::<Vec<_>>(), &exchange)
}

/// Explains what has happened to a client's request to the lock service, and whether the service
/// has a leader to handle it.
fn service(view: &View, me: NodeId, client: &Client) -> Vec<Reason> {
    let exchange = Exchange {
        asks: me,
        question: &|message| matches!(message, Message::Ask(_)),
        answer: &|message| matches!(message, Message::Told(_)),
        word: "reply",
    };
    let mut because = view.why_no_replies(&[client.target()], &exchange);
    match leader(view) {
        None => {
            because.push(Reason::new("The lock service has no leader.".into(), "Raft §5.2"));
            because.extend(no_leader(view).into_iter().take(1));
        }
        Some((leads, _)) if leads != client.target() => {
            let (target, leads) = (view.name(client.target()), view.name(leads));
            because.push(Reason::new(
                format!("The client is asking {target}, but the leader is {leads}."),
                "",
            ));
        }
        Some(_) => {}
    }
    because
}

/// Describes who holds the lock, and who is ahead of this client in the queue.
fn acquiring(view: &View, me: NodeId, client: &Client) -> Vec<Reason> {
    let Some((lock, turn)) = client.asks_for() else { return Vec::new() };
    let name = view.name(me);
    let Some((leads, server)) = leader(view) else { return service(view, me, client) };
    let leader_name = view.name(leads);
    let holder = server.holding(lock).owner;
    let granted = view.in_transit(leads, me, &[Kind::Grant.index_after_raft()]);
    let sentence = match holder {
        Some(owner) if owner == (me, turn) => match granted {
            Some(coming) => {
                format!(
                    "{leader_name} has granted {name} the lock on “{lock}”, and the grant is {coming}."
                )
            }
            None => format!("{name} was granted the lock on “{lock}”, but does not know it yet."),
        },
        Some((holder, _)) => {
            let holder = view.name(holder);
            format!("{holder} holds the lock on “{lock}”{}.", lease(view, leads, server, lock))
        }
        None => {
            format!("According to {leader_name}'s committed log, the lock on “{lock}” is free.")
        }
    };
    let mut because = alloc::vec![Reason::new(sentence, "")];
    if let Some((holder, turn)) = holder.filter(|(holder, _)| *holder != me) {
        because.extend(why_holder_cannot_release(view, holder, turn));
    }
    let waiting = server.waiting(lock);
    match waiting.iter().position(|&client| client == me) {
        Some(0) if holder.is_none() => {
            let sentence = format!(
                "{name} is next, and {leader_name} is waiting for a majority to store the grant."
            );
            because.push(Reason::new(sentence, "Raft §5.3"));
        }
        Some(0) => because.push(Reason::new(format!("{name} is next in the queue."), "")),
        Some(rank) => {
            let before = view.list(waiting[..rank].iter().copied());
            because.push(Reason::new(format!("{name} is behind {before} in the queue."), ""));
        }
        None if holder.is_some_and(|(holder, _)| holder == me) => {}
        None => because.extend(service(view, me, client)),
    }
    because
}

/// The time left on a lease, as a phrase: " for another 300 ms, unless it renews its lease".
fn lease(view: &View, leads: NodeId, server: &Server, lock: &Text) -> String {
    let Some((until_us, monotonic)) = server.lease_until(lock) else { return String::new() };
    let (monotonic_us, wall_us) = view.clocks_us(leads);
    let now_us = if monotonic { monotonic_us } else { wall_us };
    let left_ms = until_us.saturating_sub(now_us) / 1_000;
    format!(" for another {left_ms} ms, unless it renews its lease")
}

/// Explains why the holder cannot release its lock, if it cannot.
fn why_holder_cannot_release(view: &View, holder: NodeId, turn: Turn) -> Option<Reason> {
    let name = view.name(holder);
    let sentence = match view.process(holder) {
        None => format!("{name} is down, so it cannot release the lock."),
        Some(_) if !view.is_running(holder) => format!("{name} is paused."),
        Some(Node::Client(client)) => {
            let operation = client.operation().map(|id| id.number);
            if operation == Some(turn.operation) {
                return None;
            }
            format!("{name} no longer knows that it holds the lock.")
        }
        Some(_) => return None,
    };
    Some(Reason::new(sentence, ""))
}
