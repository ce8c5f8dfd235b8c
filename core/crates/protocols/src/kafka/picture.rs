//! The picture: each broker's records and high-water mark, the controller's leader and in-sync
//! replicas, and the clients' history. Colour is the leader epoch.

use super::cluster::{LogId, Stamp, picture::numbered};
use super::{Broker, CONTROLLER, Kafka, Message, Node, Role};
use crate::common::parts::epoch_log::Entry;
use crate::common::pictures::log_table::{self, EpochLog, LogRow, LogTable};
use crate::kit::*;
use crate::machine::Command;
use alloc::format;

/// The controller's latest decisions. They are noted because they outlast its crash.
const LEADER: &str = "leader";
const IN_SYNC: &str = "in sync";

fn broker<'a>(view: &'a WorldView<Kafka>, id: NodeId) -> Option<&'a Broker> {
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

fn log(broker: &Broker) -> EpochLog<'_> {
    EpochLog { log: &broker.log, commit: broker.mark, durable: broker.durable, text: record }
}

pub(super) fn label(message: &Message) -> Option<Chip> {
    let text = match message {
        Message::AlterIsr(wanted) => format!("AlterIsr({})", wanted.isr_names()),
        Message::EpochRequest(request) => format!("End of epoch {}?", request.asked),
        Message::EpochEnd(end) => format!("Epoch {} ends at {}", end.found, end.end),
        Message::Fetched(fetched) => match &*fetched.entries {
            [] => return None,
            [entry] => format!("{}, mark {}", record(entry), fetched.mark),
            entries => format!("{} records, mark {}", entries.len(), fetched.mark),
        },
        _ => return None,
    };
    Some(Chip::outlined(text).colour(message.epoch()))
}

pub(super) fn observe(
    view: &WorldView<Kafka>,
    id: NodeId,
    events: &[TraceEvent],
    history: &mut History,
) {
    if let Some(Node::Controller(controller)) = view.process(id).and_then(|node| node.replica(0)) {
        let partition = &controller.partition;
        let leader = partition.leader.map(|leader| {
            let text = format!("{} in epoch {}", server_name(leader), partition.epoch);
            Chip::outlined(text).colour(partition.epoch)
        });
        history.state(LEADER, id, leader);
        history.state(IN_SYNC, id, Some(Chip::plain(partition.isr_names())));
    }
    log_table::observe(history, id, events, broker(view, id).map(log).as_ref());
}

fn look(view: &WorldView<Kafka>, id: NodeId) -> Look {
    let (fill, epoch, status) = match view.process(id).and_then(|node| node.replica(0)) {
        Some(Node::Controller(it)) => (Fill::Outlined, it.partition.epoch, "controller"),
        Some(Node::Broker(it)) => match it.role {
            Role::Leader(_) => (Fill::Settled, it.partition.epoch, "leader"),
            Role::Following => (Fill::Held, it.partition.epoch, "follower"),
            Role::Truncating(_) => (Fill::Pending, it.partition.epoch, "asks where to truncate"),
            Role::Waiting => (Fill::Outlined, it.partition.epoch, "knows no leader"),
        },
        _ => (Fill::Outlined, 0, ""),
    };
    let text = if epoch == 0 { String::new() } else { format!("epoch {epoch}") };
    let look = Look::new(id, Chip::new(fill, text).colour(epoch)).status(status);
    if id == CONTROLLER { look.store() } else { look }
}

pub(super) fn diagram(view: &WorldView<Kafka>, past: &Past) -> Diagram {
    let brokers = || view.servers().filter(|id| *id != CONTROLLER);
    let in_sync = past.state(IN_SYNC, CONTROLLER).unwrap_or_default().text;
    let row = |id| LogRow::new(past, id, broker(view, id).map(log).as_ref());
    let logs: Vec<LogRow> = brokers().map(row).collect();
    let finish =
        |log: &LogRow, row: Row| row.cell(Chip::plain(format!("high-water mark {}", log.commit)));
    let table = Table::new("Records", "the bar is each broker's high-water mark");
    let records = LogTable { table, characters: 22, has_rule: true }.of(view, &logs, finish);
    let decisions = Table::new("Controller", "colour is the leader epoch").rows([
        Row::new("Leader").cell(past.state(LEADER, CONTROLLER).unwrap_or(Chip::plain("none"))),
        Row::new("In-sync replicas").list(in_sync.split_whitespace().map(Chip::outlined)),
    ]);

    let mut diagram = Diagram::new(Arrangement::Ring).link([CONTROLLER], brokers());
    for id in brokers() {
        let Some(broker) = broker(view, id) else { continue };
        diagram = diagram.link([id], broker.partition.leader);
    }
    diagram
        .looks(view.servers().map(|id| look(view, id)))
        .panel(records)
        .panel(decisions)
        .panel(Lanes::history(view, |_| 0))
        .legend([Chip::settled("committed"), Chip::held("on disk"), Chip::pending("not yet safe")])
}

#[cfg(test)]
mod tests {
    use crate::common::testing::pictures::{diagram_at, rows, table};

    #[test]
    fn a_followers_high_water_mark_lags_behind_its_records() {
        let diagram = diagram_at(include_str!("scenarios/kip-101-loss.hb"), 726);
        let expected = ["n2 | a | b | high-water mark 2", "n3 | a | b | high-water mark 1 | down"];
        assert_eq!(rows(&diagram, "Records"), expected);
        assert_eq!(table(&diagram, "Records").rows[1].rule_after, Some(1));
        assert_eq!(rows(&diagram, "Controller")[1], "In-sync replicas | n2, n3");
    }

    #[test]
    fn a_broker_keeps_its_shape_while_it_is_down() {
        let diagram = diagram_at(include_str!("scenarios/kip-101-loss.hb"), 1_400);
        assert!(diagram.looks.iter().map(|look| look.is_store).eq([true, false, false]));
        assert!(rows(&diagram, "Records")[1].starts_with("n3 | a | missing"));
    }
}
