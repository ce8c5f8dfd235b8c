//! The picture: each server's log, its epochs and phase, and the clients' history. Colour is the
//! epoch.

use super::log::Transfer;
use super::{Message, Node, Packet, Server, Zab};
use crate::common::pictures::log_table::{self, LogRow, LogTable, ShownLog};
use crate::kit::*;
use alloc::format;

/// The tracks that keep a server's two epochs visible while it is down.
const EPOCHS: [&str; 2] = ["accepted", "current"];

fn server<'a>(view: &'a WorldView<Zab>, id: NodeId) -> Option<&'a Server> {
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

    fn chip(&self, index: u64) -> Option<Chip> {
        let snapshot = &self.log.snapshot;
        if index == snapshot.index {
            return Some(Chip::settled("snapshot").colour(snapshot.zxid.epoch));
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
            Packet::LeaderInfo => format!("LEADERINFO({})", header.epoch),
            Packet::AckEpoch { .. } => "ACKEPOCH".to_string(),
            Packet::Transfer(Transfer::Diff(_)) => "DIFF".to_string(),
            Packet::Transfer(Transfer::Trunc(zxid, _)) => format!("TRUNC({zxid})"),
            Packet::Transfer(Transfer::Snap(snapshot, _)) => format!("SNAP({})", snapshot.zxid),
            Packet::NewLeader => "NEWLEADER".to_string(),
            Packet::AckLeader => "ACK".to_string(),
            Packet::UpToDate(_) => "UPTODATE".to_string(),
            Packet::Proposal(txn) => format!("PROPOSAL({})", txn.zxid),
            Packet::Ack(zxid) => format!("ACK({zxid})"),
            Packet::Commit(zxid) => format!("COMMIT({zxid})"),
            Packet::Forward(_) | Packet::Ping => return None,
        },
        Message::Request(..) | Message::Reply(..) => return None,
    };
    Some(Chip::outlined(text).colour(message.epoch()))
}

pub(super) fn observe(
    view: &WorldView<Zab>,
    id: NodeId,
    events: &[TraceEvent],
    history: &mut History,
) {
    let server = server(view, id);
    log_table::observe(history, id, events, server);
    let epochs = match server {
        Some(server) if view.durable(id).0 == view.kernel().node(id).disk.written => {
            [server.log.accepted_epoch, server.log.current_epoch]
        }
        None if events.iter().any(|event| event.what == TraceEventKind::Wipe) => [0, 0],
        _ => return,
    };
    for (track, epoch) in EPOCHS.into_iter().zip(epochs) {
        history.state(track, id, Some(epoch_chip(epoch)));
    }
}

fn epoch_chip(epoch: u64) -> Chip {
    Chip::outlined(epoch).colour(epoch)
}

fn look(view: &WorldView<Zab>, id: NodeId) -> Option<Look> {
    let server = server(view, id)?;
    let (fill, status) = match server.phase() {
        None => (Fill::Pending, format!("votes {}", view.name(server.vote.leader))),
        _ if server.is_leader() => (Fill::Settled, "leader".to_string()),
        _ if server.is_elected() => (Fill::Pending, "elected".to_string()),
        _ if server.is_serving() => (Fill::Held, String::new()),
        _ => (Fill::Pending, format!("joins {}", view.name(server.vote.leader))),
    };
    let epoch = server.log.current_epoch;
    let text = if epoch == 0 { String::new() } else { epoch.to_string() };
    Some(Look::new(id, Chip::new(fill, text).colour(epoch)).status(status))
}

fn epochs(view: &WorldView<Zab>, past: &Past) -> Table {
    let row = |id| {
        let row = Row::new(view.name(id));
        match server(view, id) {
            Some(server) => row
                .cells([server.log.accepted_epoch, server.log.current_epoch].map(epoch_chip))
                .note(server.phase_name())
                .highlight_if(server.is_elected()),
            None => row.cells(EPOCHS.iter().filter_map(|it| past.state(it, id))).note("down"),
        }
    };
    Table::new("Epochs and phases", "").columns(EPOCHS).rows(view.servers().map(row))
}

pub(super) fn diagram(view: &WorldView<Zab>, past: &Past) -> Diagram {
    let logs: Vec<LogRow> =
        view.servers().map(|id| LogRow::new(past, id, server(view, id))).collect();
    let table = Table::new("Logs", "a zxid is epoch:counter");
    Diagram::new(Arrangement::Ring)
        .link(view.servers(), view.servers())
        .looks(view.servers().filter_map(|id| look(view, id)))
        .panel(LogTable { table, characters: 40, has_rule: false }.of(view, &logs, |_, row| row))
        .panel(epochs(view, past))
        .panel(Lanes::history(view, |_| 0))
        .legend([Chip::settled("delivered"), Chip::held("on disk"), Chip::pending("not yet safe")])
        .window(70)
}
