//! The picture: the coordinator above the participants, each with its log, and each account inside
//! its lock; or their messages on a time axis. Colour is the transaction.

mod logs;
mod timeline;

pub(super) use timeline::observe;

use super::bank::{Account, Request};
use super::check::Traced;
use super::declare::{Invariant, Variant};
use super::message::{Decision, Doubt, Kind};
use super::participant::{Participant, Waiter};
use super::{AtomicCommit, Message, Node};
use crate::common::checks::remains::is_wiped;
use crate::common::pictures::operations;
use crate::common::pictures::violations::violation_of;
use crate::kit::figure::{Direction, Figure, Note, Part};
use crate::kit::*;
use crate::raft;
use alloc::format;
use timeline::{BALANCE, WAIT};

const FIGURES: [&str; 2] = ["locks", "messages"];
/// With more servers than this there is no room for lanes below the figure.
const LANES_MAX: usize = 4;

type View<'a> = WorldView<'a, AtomicCommit>;

pub(super) fn label(message: &Message) -> Option<Chip> {
    let (name, fill) = match message {
        Message::Request(_, Request::Transfer { .. }) => return Some(Chip::outlined("transfer")),
        Message::Request(_, request) => return Some(Chip::outlined(request)),
        Message::Reply(_, answer) => return Some(Chip::outlined(answer)),
        Message::Redirect(_, leader) => {
            return Some(Chip::outlined(format!("ask {}", server_name(*leader))));
        }
        Message::Raft(raft::Message::AppendEntries(append)) if !append.entries.is_empty() => {
            return Some(Chip::outlined("Append"));
        }
        Message::Raft(raft::Message::RequestVote(_)) => return Some(Chip::outlined("RequestVote")),
        Message::Raft(_) => return None,
        Message::Undecided(txn, doubt) => {
            let text = if *doubt == Doubt::PreCommitted { "pre-committed" } else { "don't know" };
            return Some(Chip::outlined(text).colour((*txn).into()));
        }
        Message::Prepare(_) => ("Prepare", Fill::Outlined),
        Message::Yes(_) => ("Yes", Fill::Held),
        Message::No(_) => ("No", Fill::Outlined),
        Message::PreCommit(_) => ("PreCommit", Fill::Held),
        Message::PreCommitAck(_) | Message::Ack(_) => ("Ack", Fill::Outlined),
        Message::Commit(_) => ("Commit", Fill::Settled),
        Message::Abort(_) => ("Abort", Fill::Outlined),
        Message::Inquire(txn) => return Some(Chip::outlined("Inquire").colour((*txn).into())),
    };
    Some(Chip::new(fill, format!("{name} T{}", message.number())).colour(message.number()))
}

fn account(view: &View, id: NodeId) -> Account {
    Account(id.0.saturating_sub(view.config().coordinators()))
}

fn participant<'a>(view: &'a View, id: NodeId) -> Option<&'a Participant> {
    if let Node::Participant(participant) = view.process(id)? { Some(participant) } else { None }
}

/// An account inside its lock, with whatever waits for that lock.
fn locked_account(view: &View, past: &Past, id: NodeId) -> Part {
    let (name, own) = (account(view, id), participant(view, id));
    let balance = past.state(BALANCE, id).unwrap_or_default().text;
    let cell = |chip| Part::cell(chip).named(name).title(name).as_wide_as("1000 → 1100");
    let frame = |title: String| Part::frame(title).named(format!("lock-{name}")).small();
    let Some((own, lock)) = own.and_then(|it| Some((it, it.lock?))) else {
        let title = match own {
            Some(_) => "Not locked",
            None if is_wiped(view, id) => "Wiped",
            None => "On disk",
        };
        return frame(title.into()).chip(Chip::plain("")).with(cell(Chip::outlined(balance)));
    };
    let txn = u64::from(lock.work.txn);
    let change = Chip::pending(format!("{balance} → {}", own.balance + lock.work.change));
    let waiting = match own.waiting[..] {
        [] => None,
        [Waiter::Read(id)] => Some(Chip::pending(format!("{} waits", view.name(id.client)))),
        [Waiter::Prepare(_, it)] => {
            Some(Chip::pending(format!("T{} waits", it.txn)).colour(it.txn.into()))
        }
        _ => Some(Chip::pending(format!("{} wait", own.waiting.len()))),
    };
    frame(format!("Locked by T{txn}"))
        .chip(Chip::held("").colour(txn))
        .direction(Direction::Flow)
        .with(cell(change.colour(txn)))
        .with_all(waiting)
}

fn server(view: &View, past: &Past, id: NodeId, traced: Option<&Traced>) -> Part {
    let (config, log) = (view.config(), logs::strip(view, id, traced));
    let role = match view.process(id) {
        _ if !config.is_coordinator(id) => "Participant",
        Some(Node::Coordinator(it)) if it.replica.as_ref().is_some_and(|it| it.raft.leads()) => {
            "Leader"
        }
        _ if config.coordinators() > 1 => "Replica",
        _ => "Coordinator",
    };
    let frame = Part::frame(role).of(id).subtitle(past.state(WAIT, id).unwrap_or_default().text);
    if config.is_coordinator(id) {
        return frame.with(log);
    }
    let inside = Part::flow().with(locked_account(view, past, id)).with(log);
    frame.with(inside)
}

fn client(view: &View, id: NodeId) -> Part {
    let state = operations::latest(view, id).next().map(|it| match it.returned_us {
        Some(_) => it.answer.clone(),
        None if it.given_up => "gave up".to_string(),
        None => "waiting".to_string(),
    });
    Part::frame("Client").of(id).small().subtitle(state.unwrap_or_default())
}

/// Points at a split decision or a stale read. A split becomes a violation once it is on disk.
fn note(view: &View, traced: Option<&Traced>) -> Option<Note> {
    let split = traced.and_then(|traced| {
        let (txn, mut members) = (traced.txn.id, traced.txn.participants.members());
        let has_aborted = |id: &NodeId| {
            let decision = participant(view, *id).and_then(|it| it.decision(txn));
            decision == Some(Decision::Abort) || traced.aborts.contains(*id)
        };
        let id = members.find(has_aborted).filter(|_| !traced.commits.is_empty())?;
        let note = Note::new(format!("log-{}", view.name(id)), "The decision is split", "");
        Some(note.wrong_if(
            violation_of(view, Invariant::Agreement).is_some_and(|it| it.index == txn.into()),
        ))
    });
    let stale = violation_of(view, Invariant::Visibility).and_then(|it| it.nodes.first());
    split.or(stale.map(|&id| Note::new(id, "Stale read", "").wrong_if(true)))
}

/// A bracket that says why the participants are stuck while every coordinator is down.
fn blockage(view: &View, traced: &Traced) -> Option<(NodeId, NodeId, Chip)> {
    let (config, txn) = (view.config(), traced.txn.id);
    let is_in_doubt = |id| participant(view, id).is_some_and(|it| it.lock_of(txn).is_some());
    let mut coordinators = view.servers().filter(|id| config.is_coordinator(*id));
    let is_blocked = config.variant != Variant::ThreePhase
        && coordinators.all(|id| view.process(id).is_none())
        && traced.txn.participants.members().all(is_in_doubt);
    let text = match traced.disks.committed.members().any(|id| config.is_coordinator(id)) {
        true => "blocked: only the coordinator knows",
        false => "blocked: nobody has decided",
    };
    let members = || traced.txn.participants.members();
    is_blocked.then_some((members().next()?, members().last()?, Chip::plain(text)))
}

fn locks(view: &View, past: &Past) -> Figure {
    let (config, traced) = (view.config(), logs::shown(view));
    let servers = |are_coordinators| {
        let ids = view.servers().filter(move |id| config.is_coordinator(*id) == are_coordinators);
        ids.map(|id| server(view, past, id, traced))
    };
    let mut clients = view.clients().map(|id| client(view, id));
    let top = match config.coordinators() {
        1 => {
            // Equally wide sides keep the coordinator in the middle.
            let side = || Part::column().as_wide_as("committed");
            let left = side().with_all(clients.next());
            Part::row().with(left).with_all(servers(true)).with(side().with_all(clients))
        }
        _ => {
            let replicas = Part::row().with_all(servers(true).map(Part::small));
            let replicas = Part::area("Coordinator, replicated by Raft").with(replicas);
            Part::flow().with(Part::across().with_all(clients)).with(replicas)
        }
    };
    let lead = Part::column()
        .spaced_for("Prepare T1")
        .with(top)
        .with(Part::row().with_all(servers(false)));
    // While the coordinator is down, each unanswered inquiry is drawn until shortly before the next.
    let is_coordinator_down = config.coordinators() == 1 && view.process(NodeId(0)).is_none();
    let mut figure = Figure::new("locks", lead)
        .notes(note(view, traced))
        .quiet([Kind::Raft.index()])
        .linger(if is_coordinator_down { 7 } else { 1 });
    if let Some((first, last, label)) = traced.and_then(|it| blockage(view, it)) {
        figure = figure.bracket(first, last, label);
    }
    if view.servers().count() > LANES_MAX {
        return figure;
    }
    figure.support(timeline::waits(view, past))
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let figure = match past.chosen_figure(&FIGURES, "locks") {
        "locks" => locks(view, past),
        _ => Figure::new("messages", timeline::messages(view, past)).hide(view.clients()),
    };
    Diagram::of(figure)
        .figures(FIGURES)
        .link(view.servers(), view.servers())
        .legend([
            Chip::pending("pending"),
            Chip::held("on disk, not final"),
            Chip::settled("committed"),
        ])
        .window(40)
}
