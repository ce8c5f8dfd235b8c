//! The picture: each server's log, who acts as the primary, and the clients' history. Colour is
//! the epoch.

use super::declare::Invariant;
use super::{Config, Message, Mode, Node, Outcome, PrimaryBackup, Role, Server};
use crate::common::parts::epoch_log::Entry;
use crate::common::pictures::log_table::{self, EpochLog, LogRow, LogTable};
use crate::kit::*;
use alloc::format;

/// When a server acted as the primary.
const PRIMARY: &str = "primary";

fn server<'a>(view: &'a WorldView<PrimaryBackup>, id: NodeId) -> Option<&'a Server> {
    match view.process(id)? {
        Node::Server(server) => Some(server),
        Node::Client(_) => None,
    }
}

fn command(entry: &Entry) -> String {
    entry.command.as_ref().map_or(String::new(), |(_, command)| command.short())
}

fn log(server: &Server) -> EpochLog<'_> {
    EpochLog { log: &server.log, commit: server.commit, durable: server.durable, text: command }
}

pub(super) fn label(message: &Message) -> Option<Chip> {
    let text = match message {
        Message::Append(append) => match &*append.entries {
            [] => return None,
            [entry] => format!("Append({})", command(entry)),
            entries => format!("Append({} entries)", entries.len()),
        },
        Message::Appended(reply) if reply.outcome == Outcome::Fenced => "Fenced".to_string(),
        Message::Poll(_) => "Poll".to_string(),
        Message::Status(status) => format!("Log ends at {}", status.last_index),
        Message::Appoint(_) => "Take over".to_string(),
        _ => return None,
    };
    Some(Chip::outlined(text).colour(message.epoch()))
}

pub(super) fn observe(
    view: &WorldView<PrimaryBackup>,
    id: NodeId,
    events: &[TraceEvent],
    history: &mut History,
) {
    let server = server(view, id);
    let primary = server.filter(|server| server.leads()).map(|server| match server.epoch {
        0 => Chip::outlined("primary"),
        epoch => Chip::outlined(format!("primary, epoch {epoch}")).colour(epoch),
    });
    history.state(PRIMARY, id, primary);
    log_table::observe(history, id, events, server.map(log).as_ref());
}

fn look(view: &WorldView<PrimaryBackup>, id: NodeId) -> Option<Look> {
    let server = server(view, id)?;
    let (fill, status) = match server.role {
        Role::Primary(_) => (Fill::Settled, "primary"),
        Role::Asking(_) => (Fill::Pending, "polling"),
        Role::Backup if server.in_sync => (Fill::Held, "backup"),
        Role::Backup => (Fill::Outlined, "not in sync"),
    };
    let text = if server.epoch == 0 { String::new() } else { format!("epoch {}", server.epoch) };
    let is_accused =
        |it: &Violation| it.check == Invariant::OnePrimary.index() && it.nodes.contains(&id);
    let has_rival =
        || view.servers().any(|it| it != id && self::server(view, it).is_some_and(Server::leads));
    let is_wrong = server.leads() && view.violations().iter().any(is_accused) && has_rival();
    Some(
        Look::new(id, Chip::new(fill, text).colour(server.epoch).wrong_if(is_wrong)).status(status),
    )
}

fn mode(config: &Config) -> String {
    match (config.mode, config.acks) {
        (Mode::Async, _) => "async: a write waits for no backup".to_string(),
        (Mode::SemiSync, 1) => "semi-sync: a write waits for 1 backup".to_string(),
        (Mode::SemiSync, acks) => format!("semi-sync: a write waits for {acks} backups"),
        (Mode::Sync, _) if config.exclude => {
            "sync: a write waits for every live backup".to_string()
        }
        (Mode::Sync, _) => "sync: a write waits for every backup".to_string(),
    }
}

fn logs(view: &WorldView<PrimaryBackup>, past: &Past) -> Table {
    let row = |id| LogRow::new(past, id, server(view, id).map(log).as_ref());
    let logs: Vec<LogRow> = view.servers().map(row).collect();
    let finish = |log: &LogRow, row: Row| {
        let Some(primary) = server(view, log.id).filter(|it| it.leads()) else { return row };
        let is_excluded = |id: &NodeId| *id != log.id && !primary.demands(id.index());
        let excluded: Vec<NodeId> = view.servers().filter(is_excluded).collect();
        row.highlight_if(true).note(match excluded.len() {
            0 => "primary".to_string(),
            1 | 2 => format!("primary; excludes {}", view.list(excluded)),
            count => format!("primary; excludes {count} backups"),
        })
    };
    let table = Table::new("Logs", mode(view.config()));
    LogTable { table, characters: 38, has_rule: false }.of(view, &logs, finish)
}

pub(super) fn diagram(view: &WorldView<PrimaryBackup>, past: &Past) -> Diagram {
    /// With more servers than this, their lanes would crowd out the clients'.
    const SERVER_LANES_MAX: u16 = 3;
    let mut history = Lanes::history(view, |_| 0);
    if view.kernel().servers <= SERVER_LANES_MAX {
        let lane = |id| Lane::of(view, id).spans(past.spans(PRIMARY, id));
        history.lanes.splice(0..0, view.servers().map(lane));
        history.subtitle = "who was the primary, and the clients' operations".to_string();
    }
    Diagram::new(Arrangement::Ring)
        .link(view.servers(), view.servers())
        .looks(view.servers().filter_map(|id| look(view, id)))
        .panel(logs(view, past))
        .panel(history)
        .legend([
            Chip::settled("acknowledged"),
            Chip::held("on disk"),
            Chip::pending("not yet safe"),
        ])
}

#[cfg(test)]
mod tests {
    use crate::common::testing::pictures::{diagram_at, rows, table};

    #[test]
    fn two_primaries_have_different_first_entries() {
        let diagram = diagram_at(include_str!("scenarios/split-brain.hb"), 1_400);
        let rows = rows(&diagram, "Logs");
        assert!(rows[0].starts_with("n1 | x = 1 | primary"), "{rows:?}");
        assert!(rows[1].starts_with("n2 | y = 2 | primary"), "{rows:?}");
        assert!(table(&diagram, "Logs").rows[1].cells[0][0].is_wrong);
    }

    #[test]
    fn a_lost_write_is_still_on_the_old_primarys_disk() {
        let diagram = diagram_at(include_str!("scenarios/failover-loses.hb"), 1_300);
        let rows = rows(&diagram, "Logs");
        assert_eq!(rows[0], "n1 | x = 1 | down");
        assert!(rows[1].starts_with("n2 | missing"), "{rows:?}");
    }
}
