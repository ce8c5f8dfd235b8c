//! The picture: each server's log of transactions under its role, phase and epoch, and the clients.
//! Colour is the epoch.

use super::declare::Invariant;
use super::log::Transfer;
use super::message::Kind;
use super::{Message, Node, Packet, Server, Zab};
use crate::common::pictures::log_tapes::{self, ShownLog, Tape};
use crate::common::pictures::operations;
use crate::kit::figure::{Figure, Note, Part};
use crate::kit::*;
use alloc::format;

type View<'a> = WorldView<'a, Zab>;

/// The tracks that keep a server's two epochs visible while it is down.
const EPOCHS: [&str; 2] = ["accepted", "current"];
/// The history of more clients than this would crowd out the logs.
const LANES_MAX: usize = 2;

fn server<'a>(view: &'a View, id: NodeId) -> Option<&'a Server> {
    match view.process(id)? {
        Node::Server(server) => Some(server),
        Node::Client(_) => None,
    }
}

impl ShownLog for Server {
    fn end(&self) -> u64 {
        self.log.last_index()
    }

    fn commit(&self) -> u64 {
        self.database.index
    }

    fn compacted(&self) -> u64 {
        self.log.snapshot.index
    }

    fn chip(&self, index: u64) -> Option<Chip> {
        let snapshot = &self.log.snapshot;
        if index == snapshot.index {
            let text = format!("{} snapshot", snapshot.zxid);
            return Some(Chip::settled(text).colour(snapshot.zxid.epoch));
        }
        let txn = self.log.get(index)?;
        let fill = match self.is_on_disk(index) {
            false => Fill::Pending,
            true if index <= self.database.index => Fill::Settled,
            true => Fill::Held,
        };
        Some(Chip::new(fill, txn).colour(txn.zxid.epoch))
    }
}

pub(super) fn label(message: &Message) -> Option<Chip> {
    let text = match message {
        Message::Vote(it) => format!("vote {}", server_name(it.vote.leader)),
        Message::Quorum(header, packet) => match packet {
            Packet::FollowerInfo(_) => "FOLLOWERINFO".to_string(),
            Packet::LeaderInfo => format!("LEADERINFO {}", header.epoch),
            Packet::AckEpoch { .. } => "ACKEPOCH".to_string(),
            Packet::Transfer(Transfer::Diff(_)) => "DIFF".to_string(),
            Packet::Transfer(Transfer::Trunc(zxid, _)) => format!("TRUNC {zxid}"),
            Packet::Transfer(Transfer::Snap(snapshot, _)) => format!("SNAP {}", snapshot.zxid),
            Packet::NewLeader => "NEWLEADER".to_string(),
            Packet::AckLeader => "ACK".to_string(),
            Packet::UpToDate(_) => "UPTODATE".to_string(),
            Packet::Proposal(txn) => format!("PROPOSAL {}", txn.zxid),
            Packet::Ack(zxid) => format!("ACK {zxid}"),
            Packet::Commit(zxid) => format!("COMMIT {zxid}"),
            Packet::Forward(_) => "forward".to_string(),
            Packet::Ping => return None,
        },
        Message::Request(_, command) => command.to_string(),
        Message::Reply(_, reply) => return Some(operations::reply_label(reply)),
    };
    Some(Chip::outlined(text).colour(message.epoch()))
}

pub(super) fn observe(view: &View, id: NodeId, events: &[TraceEvent], history: &mut History) {
    let server = server(view, id);
    log_tapes::observe(history, id, events, server);
    let epochs = match server {
        Some(server) if view.durable(id).0 == view.kernel().node(id).disk.written => {
            [server.log.accepted_epoch, server.log.current_epoch]
        }
        None if events.iter().any(|event| event.what == TraceEventKind::Wipe) => [0, 0],
        _ => return,
    };
    for (track, epoch) in EPOCHS.into_iter().zip(epochs) {
        history.state(track, id, Some(Chip::plain("").colour(epoch)));
    }
}

/// The current epoch, and the accepted one if that is higher.
fn epochs(view: &View, past: &Past, id: NodeId) -> Part {
    let [accepted, current] = match server(view, id) {
        Some(server) => [server.log.accepted_epoch, server.log.current_epoch],
        None => EPOCHS.map(|track| past.state(track, id).map_or_default(|it| it.colour)),
    };
    let text =
        if accepted > current { format!("{current} → {accepted}") } else { current.to_string() };
    let cell = Part::cell(Chip::outlined(text).colour(current)).small().title("epoch");
    cell.named(format!("{}-epoch", view.name(id))).as_wide_as("1 → 2")
}

fn frame(view: &View, past: &Past, tape: &Tape) -> Part {
    let (role, state) = match server(view, tape.id) {
        None => ("Server", String::new()),
        Some(it) if it.phase_name() == "election" => {
            ("Looking", format!("votes for {}", view.name(it.vote.leader)))
        }
        Some(it) if it.is_leader() => ("Leader", it.phase_name().into()),
        Some(it) if it.is_elected() => ("Elected", it.phase_name().into()),
        Some(it) => {
            (if it.phase().is_some() { "Follower" } else { "Server" }, it.phase_name().into())
        }
    };
    // An entry's text is its zxid and then its change.
    let cell = |mut chip: Chip| {
        let text = core::mem::take(&mut chip.text);
        let (zxid, change) = text.split_once(' ').unwrap_or(("", &text));
        chip.text = change.into();
        Part::cell(chip).title(zxid).as_wide_as("x = 1")
    };
    let log = tape.part(view.violations(), "", cell).chip(Chip::plain("empty log")).slots(5);
    let frame = Part::frame(role).of(tape.id).small().subtitle(state).marked_if(role == "Leader");
    frame.direction(figure::Direction::Row).with(epochs(view, past, tape.id)).with(log.grow())
}

/// The first and last of a server's entries that the leader of a later epoch lacks, and a note.
fn doomed(view: &View, tape: &Tape) -> Option<(String, String, Note)> {
    let servers = view.servers().filter_map(|id| Some((id, server(view, id)?)));
    let elected = servers.filter(|(_, it)| it.is_elected());
    let (id, leader) = elected.max_by_key(|(_, it)| it.log.accepted_epoch)?;
    let (log, history) = (&server(view, tape.id)?.log, &leader.log);
    // A server with a more recent history would make this leader give up.
    if (log.current_epoch, log.last_zxid()) > (history.current_epoch, history.last_zxid())
        && !leader.is_leader()
    {
        return None;
    }
    let is_lacking = |index: &u64| {
        log.get(*index).is_some_and(|txn| {
            txn.zxid.epoch < history.accepted_epoch
                && txn.zxid > history.snapshot.zxid
                && history.floor(txn.zxid) != txn.zxid
        })
    };
    let shown = (1..=tape.end).rev().take_while(|it| tape.entry(*it).is_some());
    let first = shown.take_while(is_lacking).last()?;
    let title = format!("Not in {}'s history", view.name(id));
    let text = format!("Epoch {} starts from that history.", history.accepted_epoch);
    Some((tape.name(first), tape.name(tape.end), Note::new(tape.name(tape.end), title, text)))
}

fn violation(view: &View, tapes: &[Tape]) -> Option<Note> {
    view.violations().iter().find_map(|violation| {
        let (title, text) = match Invariant::at(violation.check)? {
            Invariant::Integrity | Invariant::GlobalOrder => {
                ("Delivered too late", "A later epoch had gone on without it.")
            }
            Invariant::Linearizable => {
                let client =
                    violation.nodes.iter().find(|it| view.clients().any(|id| id == **it))?;
                return Some(Note::new(*client, "Stale read", "").wrong_if(true));
            }
            _ => return None,
        };
        let &(id, index) = violation.cells.first()?;
        Some(Note::new(tapes.get(id.index())?.name(index), title, text).wrong_if(true))
    })
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let tapes: Vec<Tape> = view.servers().map(|id| Tape::new(past, id, server(view, id))).collect();
    let servers = Part::column()
        .grow()
        .spaced_for(if tapes.len() <= 3 { "ACK" } else { "" })
        .with_all(tapes.iter().map(|it| frame(view, past, it)));
    let clients =
        Part::across().with_all(view.clients().map(|id| operations::client(view, id).small()));
    let is_decided = view.servers().filter_map(|id| server(view, id)).any(Server::is_elected);
    let mut figure =
        Figure::new("logs", Part::flow().spaced_for("put x 1").with(clients).with(servers))
            .notes(violation(view, &tapes))
            .quiet([Kind::Ping, Kind::NewLeader].map(Kind::index))
            .quiet(is_decided.then_some(Kind::Vote.index()))
            .linger(0);
    if view.clients().count() <= LANES_MAX {
        figure = figure.support(Lanes::history(view, |_| 0));
    }
    if let Some((first, last, note)) = tapes.iter().find_map(|tape| doomed(view, tape)) {
        figure = figure.bracket(first, last, Chip::plain("to be discarded")).note(note);
    }
    for tape in tapes.iter().filter(|it| server(view, it.id).is_some()) {
        if let Some((first, last)) = tape.discarded.first().zip(tape.discarded.last()) {
            let [first, last] = [first.0, last.0].map(|index| tape.discarded_name(index));
            figure = figure.bracket(first, last, Chip::plain("discarded"));
        }
    }
    Diagram::of(figure)
        .link(view.servers(), view.servers())
        .legend([Chip::settled("delivered"), Chip::held("on disk"), Chip::pending("not yet safe")])
        .window(70)
}

#[cfg(test)]
mod tests {
    use crate::common::testing::pictures::diagram_at;
    use crate::kit::*;

    const PRIMARY_ORDER: &str = include_str!("scenarios/zab-primary-order.hb");

    fn log(diagram: &Diagram) -> Vec<(&str, bool)> {
        diagram.figure.inside("n3-log").iter().map(|it| (&*it.title, it.is_struck)).collect()
    }

    #[test]
    fn a_trunc_on_its_way_brackets_what_it_will_remove() {
        let diagram = diagram_at(PRIMARY_ORDER, 1_405);
        assert_eq!(log(&diagram), [("1:1", false), ("1:2", false)]);
        let bracket = &diagram.figure.brackets[0];
        assert_eq!((&*bracket.from, &*bracket.to), ("n3-1", "n3-2"));
    }

    #[test]
    fn entries_are_marked_as_soon_as_a_later_leader_lacks_them() {
        assert!(diagram_at(PRIMARY_ORDER, 310).figure.notes.is_empty());
        let note = &diagram_at(PRIMARY_ORDER, 913).figure.notes[0];
        assert_eq!((&*note.at, &*note.title), ("n3-2", "Not in n2's history"));
    }

    #[test]
    fn the_old_leaders_proposals_are_struck_through_together() {
        let diagram = diagram_at(PRIMARY_ORDER, 1_500);
        assert_eq!(log(&diagram), [("2:1", false), ("1:1", true), ("1:2", true)]);
    }
}
