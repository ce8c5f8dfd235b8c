//! The picture: each replica's log and votes, what the traitors say, and the phases over time.
//! Colour is the view.

use super::declare::State;
use super::message::{Kind, Message, NULL, PrePrepare, Vote};
use super::replica::Replica;
use super::{Node, Pbft};
use crate::common::parts::traitor;
use crate::kit::*;
use alloc::format;

type View<'a> = WorldView<'a, Pbft>;

/// How far a replica has come with its latest request.
const PHASE: &str = "phase";
/// The log table shows so many of the latest sequence numbers.
const SEQUENCES_SHOWN: u64 = 3;
/// The most characters of a request or a reply that a chip shows.
const TEXT_MAX: usize = 9;
/// With more replicas than this, there is no room for their lanes.
const LANES_MAX: u16 = 5;

fn replica<'a>(view: &'a View, id: NodeId) -> Option<&'a Replica> {
    match view.process(id)? {
        Node::Replica(replica) => Some(replica),
        Node::Client(_) => None,
    }
}

fn brief(text: &str) -> String {
    if text.chars().count() <= TEXT_MAX {
        return text.to_string();
    }
    text.chars().take(TEXT_MAX - 1).chain(['…']).collect()
}

fn request_text(pre_prepare: &PrePrepare) -> String {
    pre_prepare.request.as_ref().map_or("null".to_string(), |it| brief(&it.command.short()))
}

pub(super) fn label(message: &Message) -> Option<Chip> {
    let text = match message {
        Message::PrePrepare(it) => format!("PrePrepare({}, {})", it.sequence, request_text(it)),
        Message::Reply { answer, .. } => format!("Reply({})", brief(&answer.to_string())),
        Message::ViewChange(it) => format!("ViewChange({})", it.view),
        Message::NewView(it) => format!("NewView({})", it.view),
        Message::State(proof, _) => format!("State({})", proof.sequence),
        // There are too many of the others to label them.
        _ => return None,
    };
    Some(Chip::outlined(text).colour(message.epoch()))
}

/// How safe a replica's request with this sequence number is.
fn phase(replica: &Replica, sequence: u64) -> (Fill, &'static str) {
    let is_executed = !replica.log.is_active && sequence <= replica.state.sequence;
    if is_executed || replica.is_committed(sequence) {
        (Fill::Settled, "committed")
    } else if replica.log.is_prepared(sequence) {
        (Fill::Held, "prepared")
    } else {
        (Fill::Pending, "pre-prepared")
    }
}

pub(super) fn observe(view: &View, id: NodeId, history: &mut History) {
    let chip = replica(view, id).and_then(|replica| {
        let log = &replica.log;
        if !log.is_active {
            return Some(Chip::outlined(format!("changing to view {}", log.view)).colour(log.view));
        }
        let (fill, word) = phase(replica, log.pre_prepares().next_back()?.sequence);
        Some(Chip::new(fill, word).colour(log.view))
    });
    history.state(PHASE, id, chip);
}

fn look(view: &View, id: NodeId) -> Option<Look> {
    let replica = match view.process(id) {
        Some(Node::Replica(replica)) => replica,
        Some(Node::Client(client)) => {
            let answers = || client.replies.iter().map(|(.., answer)| answer);
            let matching = answers().map(|one| answers().filter(|it| *it == one).count()).max()?;
            let note = format!("{matching} of {} replies", client.needed());
            return Some(Look::new(id, Chip::default()).note(note));
        }
        None => return view.checker().traitors.contains(&id).then(|| traitor::look(id, "", "")),
    };
    let (number, role) = (replica.log.view, replica.role());
    let value = format!("v{number}");
    if let Some(behaviour) = replica.log.behaviour {
        let note = if role == State::Primary { "primary" } else { behaviour.word() };
        return Some(traitor::look(id, &value, note));
    }
    let look = |fill| Look::new(id, Chip::new(fill, &value).colour(number));
    Some(match role {
        State::Primary => look(Fill::Settled).status("primary"),
        State::ChangingView => {
            let votes = replica.view_changes.iter().filter(|it| it.view == number).count();
            let note = format!("{votes} of {} votes", replica.config.quorum());
            look(Fill::Pending).status("view change").note(note)
        }
        _ => look(Fill::Held),
    })
}

fn entry(view: &View, id: NodeId, replica: &Replica, sequence: u64) -> Chip {
    let is_wrong =
        view.violations().iter().any(|it| it.index == sequence && it.nodes.contains(&id));
    let chip = match replica.log.pre_prepare(sequence) {
        Some(it) => Chip::new(phase(replica, sequence).0, request_text(it)).colour(it.view),
        None if sequence > replica.log.stable.sequence => Chip::plain(""),
        None if sequence > replica.state.sequence => Chip::plain("missing"),
        None => Chip::outlined("stable"),
    };
    chip.wrong_if(is_wrong)
}

/// The matching prepares and commits that a replica has for a sequence number.
fn tallies(replica: &Replica, sequence: u64) -> Option<[Chip; 2]> {
    let (tally, digest) = (replica.tally(sequence)?, replica.log.pre_prepare(sequence)?.digest);
    let chip = |votes: &[Vote], needed: usize| {
        let have = votes.iter().filter(|vote| vote.digest == digest).count();
        Chip::plain(format!("{} of {needed}", have.min(needed)))
    };
    let quorum = replica.config.quorum();
    Some([chip(&tally.prepares, quorum - 1), chip(&tally.commits, quorum)])
}

fn logs(view: &View) -> Table {
    let highest = |replica: &Replica| {
        replica.log.pre_prepares().next_back().map_or(replica.log.stable.sequence, |it| it.sequence)
    };
    let last = view.servers().filter_map(|id| replica(view, id)).map(highest).max().unwrap_or(0);
    let shown = last.saturating_sub(SEQUENCES_SHOWN) + 1..=last.max(1);
    let row = |id| {
        let row = Row::new(view.name(id));
        let Some(replica) = replica(view, id) else { return row.note("down") };
        row.cells(shown.clone().map(|sequence| entry(view, id, replica, sequence)))
            .rule_after(shown.clone().count() as u16)
            .cells(tallies(replica, last).into_iter().flatten())
    };
    let numbers = shown.clone().map(|sequence| sequence.to_string());
    Table::new("Logs", "by sequence number, and votes for the last")
        .columns(numbers.chain(["prepares", "commits"].map(String::from)))
        .rows(view.servers().map(row))
}

/// A traitor's last claim to a receiver. A vote is shown with the request that its digest stands
/// for.
fn claim(view: &View, from: NodeId, to: NodeId) -> Option<Chip> {
    let (.., message) = view.checker().claims.iter().find(|it| (it.0, it.1) == (from, to))?;
    let text = match message {
        Message::PrePrepare(it) => format!("{}: {}", it.sequence, request_text(it)),
        Message::Prepare(vote) if vote.digest == NULL => format!("{}: null", vote.sequence),
        Message::Prepare(vote) => {
            let mut known =
                view.servers().filter_map(|id| replica(view, id)?.log.pre_prepare(vote.sequence));
            let text = known.find(|it| it.digest == vote.digest).map(request_text);
            format!("{}: {}", vote.sequence, text.as_deref().unwrap_or("prepare"))
        }
        Message::Checkpoint(vote) => format!("Checkpoint({})", vote.sequence),
        _ => return label(message),
    };
    Some(Chip::outlined(text).colour(message.epoch()))
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let everyone = || view.servers().chain(view.clients());
    let diagram = Diagram::new(Arrangement::Ring)
        .link(view.servers(), view.servers())
        .looks(everyone().filter_map(|id| look(view, id)))
        .panel(logs(view))
        .legend([Chip::pending("pre-prepared"), Chip::held("prepared"), Chip::settled("committed")])
        .window(14);
    // There is room for only one more panel, and lies matter more than timing.
    let traitors = &view.checker().traitors;
    if !traitors.is_empty() || view.kernel().servers > LANES_MAX {
        let receivers = everyone().map(|id| (id, view.name(id)));
        let said = |from, to| claim(view, from, to).into_iter().collect();
        return diagram.panel(traitor::table(traitors, receivers, &said));
    }
    let lane = |id| Lane::of(view, id).spans(past.spans(PHASE, id));
    let drawn = Kind::ALL.iter().filter(|kind| **kind != Kind::Status).map(|kind| kind.index());
    let lanes = view.clients().take(2).chain(view.servers()).map(lane);
    diagram.panel(Lanes::new("Phases", "colour is the view").lanes(lanes).messages(drawn))
}
