//! The picture of one replicated log: each broker's records with its own high-water mark, between
//! the clients and the controller. Colour is the leader epoch.

use super::cluster::{LogId, Stamp, picture::numbered};
use super::declare::Invariant;
use super::message::Kind;
use super::{Broker, CONTROLLER, Kafka, Message, Node, Role};
use crate::common::parts::epoch_log::Entry;
use crate::common::pictures::log_tapes::{self, ShownLog, Tape};
use crate::common::pictures::operations;
use crate::kit::figure::{Figure, Note, Part};
use crate::kit::*;
use crate::machine::Command;
use alloc::format;

type View<'a> = WorldView<'a, Kafka>;

/// The controller's latest decisions, recorded so that they can be shown while it is down.
const LEADER: &str = "leader";
const IN_SYNC: &str = "in sync";
/// Has the text `RESTART` from a broker's crash until it leads or follows again.
const RECOVERY: &str = "recovery";
/// The text of `RECOVERY` when a broker's log last got shorter.
const CAUSE: &str = "cause";
/// The last index of a broker's log, stored in a chip's colour field.
const LENGTH: &str = "length";
const RESTART: &str = "restart";

fn broker<'a>(view: &'a View, id: NodeId) -> Option<&'a Broker> {
    view.process(id)?.broker(LogId::FIRST)
}

fn record(entry: &Entry) -> String {
    match &entry.command {
        Some((_, Command::Append(_, value))) => value.to_string(),
        Some((_, command)) if Stamp::of(entry).is_some() => numbered(command, Stamp::of(entry)),
        Some((_, command)) => command.short(),
        None => String::new(),
    }
}

impl ShownLog for Broker {
    fn end(&self) -> u64 {
        self.log.last_index()
    }

    fn commit(&self) -> u64 {
        self.mark
    }

    fn chip(&self, index: u64) -> Option<Chip> {
        let entry = self.log.get(index)?;
        let fill = match index <= self.mark {
            _ if self.log.write_of(index) > self.durable => Fill::Pending,
            true => Fill::Settled,
            false => Fill::Held,
        };
        Some(Chip::new(fill, record(entry)).colour(entry.epoch))
    }
}

pub(super) fn label(message: &Message) -> Option<Chip> {
    let text = match message {
        Message::AlterIsr(wanted) => format!("ISR {}", wanted.isr_names()),
        Message::EpochRequest(request) => format!("end of epoch {}?", request.asked),
        Message::EpochEnd(end) => format!("epoch {} ends at {}", end.found, end.end),
        Message::Fetched(fetched) => match &*fetched.entries {
            [] => return None,
            [entry] => format!("{}, mark {}", record(entry), fetched.mark),
            entries => format!("{} records, mark {}", entries.len(), fetched.mark),
        },
        Message::Request(_, Command::Append(_, value)) => format!("append {value}"),
        Message::Request(_, command) => command.to_string(),
        Message::Reply(_, reply) => return Some(operations::reply_label(reply)),
        Message::Alive(_) | Message::Metadata(..) | Message::Fetch(_) => return None,
    };
    Some(Chip::outlined(text).colour(message.epoch()))
}

pub(super) fn observe(view: &View, id: NodeId, events: &[TraceEvent], history: &mut History) {
    if let Some(Node::Controller(controller)) = view.process(id).and_then(|node| node.replica(0)) {
        let partition = &controller.partition;
        let leader = partition.leader.map(|leader| {
            let text = format!("{}, epoch {}", server_name(leader), partition.epoch);
            Chip::outlined(text).colour(partition.epoch)
        });
        history.state(LEADER, id, leader);
        history.state(IN_SYNC, id, Some(Chip::outlined(partition.isr_names())));
    }
    log_tapes::observe(history, id, events, broker(view, id));
    observe_recovery(history, id, broker(view, id));
}

fn observe_recovery(history: &mut History, id: NodeId, broker: Option<&Broker>) {
    let Some(broker) = broker else {
        history.state(RECOVERY, id, Some(Chip::plain(RESTART)));
        return;
    };
    if history.last_state(LENGTH, id).is_some_and(|it| it.colour > broker.end()) {
        history.state(CAUSE, id, history.last_state(RECOVERY, id).cloned());
    }
    history.state(LENGTH, id, Some(Chip::plain("").colour(broker.end())));
    if matches!(broker.role, Role::Leader(_) | Role::Following) {
        history.state(RECOVERY, id, Some(Chip::plain("")));
    }
}

fn controller(past: &Past) -> Part {
    let cell = |title, track, name| {
        let chip = past.state(track, CONTROLLER).unwrap_or(Chip::outlined("none"));
        Part::cell(chip).small().title(title).named(name)
    };
    let decisions =
        Part::across().with(cell("Leader", LEADER, "leader")).with(cell("In sync", IN_SYNC, "isr"));
    Part::frame("Controller").of(CONTROLLER).small().with(decisions)
}

fn replica(view: &View, tape: &Tape, is_large: bool) -> Part {
    let (role, state) = match broker(view, tape.id).map(|it| (&it.role, it.partition.epoch)) {
        Some((Role::Leader(_), epoch)) => ("Leader", format!("epoch {epoch}")),
        Some((Role::Following, epoch)) => ("Follower", format!("epoch {epoch}")),
        Some((Role::Truncating(_), _)) => ("Follower", "asks where to truncate".into()),
        Some((Role::Waiting, _)) => ("Broker", "knows no leader".into()),
        None => ("Broker", String::new()),
    };
    let cell = |chip: Chip| match is_large {
        true => Part::cell(chip.clone()).large().subtitle(format!("epoch {}", chip.colour)),
        false => Part::cell(chip),
    };
    let log = tape.part(view.violations(), "high-water mark", cell).grow();
    let log = if is_large { log.large().slots(3) } else { log.slots(6) };
    let frame = Part::frame(role)
        .of(tape.id)
        .subtitle(state)
        .small()
        .as_wide_as("Follower n2 asks where to truncate");
    frame.marked_if(role == "Leader").with(log)
}

fn violation(view: &View, tapes: &[Tape]) -> Option<Note> {
    view.violations().iter().find_map(|violation| {
        let tape = tapes.iter().find(|it| violation.nodes.first() == Some(&it.id))?;
        let index = violation.index;
        let (title, text) = match Invariant::at(violation.check)? {
            Invariant::Survives if tape.entry(index).is_some() => {
                (format!("Record {index} is overwritten"), "The old one had been acknowledged.")
            }
            Invariant::Survives => (format!("Record {index} is lost"), "It had been acknowledged."),
            Invariant::Consistency => {
                (format!("Record {index} differs"), "Both versions count as committed.")
            }
            Invariant::Durability if index > 0 => {
                (format!("Record {index} is gone"), "It is committed, and this replica is in sync.")
            }
            _ => return None,
        };
        Some(Note::new(tape.name(index), title, text).wrong_if(true))
    })
}

fn remark(view: &View, past: &Past, tapes: &[Tape]) -> Option<Note> {
    let running = || tapes.iter().filter(|it| broker(view, it.id).is_some());
    let truncated = running().find_map(|tape| {
        let (index, record) = tape.discarded.first()?;
        let has_it = |it: &&Tape| {
            it.commit >= *index && it.entry(*index).is_some_and(|it| it.colour == record.colour)
        };
        let text = tapes
            .iter()
            .find(has_it)
            .map(|it| format!("But {} has committed it.", view.name(it.id)));
        let has_restarted = past.state(CAUSE, tape.id).is_some_and(|it| it.text == RESTART);
        let title = if has_restarted { "Discarded on restart" } else { "Discarded" };
        Some(Note::new(tape.discarded_name(*index), title, text.unwrap_or_default()))
    });
    let diverged = || {
        let (a, b) = (tapes.first()?, tapes.last()?);
        let differs = |&index: &u64| {
            a.entry(index).zip(b.entry(index)).is_some_and(|(a, b)| a.colour != b.colour)
        };
        let index = (a.end.saturating_sub(6)..=a.end).find(differs)?;
        Some(Note::new(b.name(index), format!("The logs diverge at record {index}"), ""))
    };
    diverged().or(truncated)
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let brokers = || view.servers().filter(|id| *id != CONTROLLER);
    let tapes: Vec<Tape> = brokers().map(|id| Tape::new(past, id, broker(view, id))).collect();
    let is_large = tapes.len() <= 2 && tapes.iter().all(|it| it.end <= 4);
    let replicas = tapes.iter().map(|tape| replica(view, tape, is_large));
    let clients =
        view.clients().map(|id| operations::client(view, id).small().words(figure::Side::Right));
    let lead = Part::flow().spaced_for("append a").with(Part::across().with_all(clients)).with(
        Part::flow()
            .with(
                Part::column()
                    .spaced_for(if tapes.len() <= 3 { "a, mark 1" } else { "" })
                    .with_all(replicas),
            )
            .with(controller(past)),
    );
    let figure = Figure::new("replicas", lead)
        .notes(violation(view, &tapes).or_else(|| remark(view, past, &tapes)))
        .quiet([Kind::Alive, Kind::Nothing, Kind::Metadata].map(Kind::index))
        .linger(1)
        .support(Lanes::history(view, |_| 0));
    let mut diagram = Diagram::of(figure).link([CONTROLLER], brokers());
    for id in brokers() {
        let Some(broker) = broker(view, id) else { continue };
        diagram = diagram.link([id], broker.partition.leader);
    }
    diagram.legend([
        Chip::settled("committed"),
        Chip::held("on disk"),
        Chip::pending("not yet safe"),
    ])
}

#[cfg(test)]
mod tests {
    use crate::common::testing::pictures::diagram_at;
    use crate::kit::*;

    const LOSS: &str = include_str!("scenarios/kip-101-loss.hb");

    fn tape<'a>(diagram: &'a Diagram, name: &str) -> Vec<&'a str> {
        diagram.figure.inside(name).iter().map(|it| &*it.name).collect()
    }

    #[test]
    fn a_followers_high_water_mark_lags_behind_its_records() {
        let diagram = diagram_at(LOSS, 726);
        assert_eq!(tape(&diagram, "n2-log"), ["n2-1", "n2-2", "n2-mark"]);
        assert_eq!(tape(&diagram, "n3-log"), ["n3-1", "n3-mark", "n3-2"]);
        assert_eq!(diagram.figure.part("isr").map(|it| &*it.chip.text), Some("n2 n3"));
    }

    #[test]
    fn the_note_names_the_restart_that_caused_a_truncation() {
        assert_eq!(diagram_at(LOSS, 787).figure.notes[0].title, "Discarded on restart");
    }

    #[test]
    fn a_truncated_record_is_struck_through_and_turns_red_when_it_is_lost() {
        let diagram = diagram_at(LOSS, 1_400);
        assert_eq!(tape(&diagram, "n3-log"), ["n3-1", "n3-mark", "n3-discarded-2"]);
        let lost = diagram.figure.part("n3-discarded-2").expect("it is drawn");
        assert_eq!((&*lost.chip.text, lost.is_struck, lost.chip.is_wrong), ("b", true, true));
        // n2 is down, and its disk has the only copy.
        assert_eq!(tape(&diagram, "n2-log"), ["n2-1", "n2-2", "n2-mark"]);
    }
}
