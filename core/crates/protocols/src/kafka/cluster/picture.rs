//! The picture of a cluster with several logs: each partition's records, and either the consumer
//! group and its lag or the producers' batches. Colour is the partition.

use super::check::Ledger;
use super::consumer::{Consumer, Phase};
use super::log::record_text;
use super::message::Api;
use super::{LogId, Message, Node, Stamp, coordinator, leader_of};
use crate::common::parts::epoch_log::Entry;
use crate::kafka::{self, CONTROLLER, Kafka};
use crate::kit::*;
use crate::machine::Command;
use alloc::format;

type View<'a> = WorldView<'a, Kafka>;

/// The track of a partition's lag. Its node is the number of the log.
const LAG: &str = "lag";
/// About so many characters fit in a partition's row. Each record takes three more than its text.
const ROW_CHARACTERS: usize = 38;
/// A consumer's row shows so many records, if they are among the last `DELIVERIES_SEARCHED`.
const DELIVERIES_SHOWN: usize = 4;
const DELIVERIES_SEARCHED: usize = 100;
/// Tables with more rows than this need the room that the plot would take.
const ROWS_WITH_PLOT: usize = 6;

fn colour(log: LogId) -> u64 {
    u64::from(log.partition) + 1
}

fn partitions<'a>(view: &View<'a>) -> impl Iterator<Item = &'a Ledger> {
    view.checker().ledgers.iter().filter(|ledger| ledger.log != LogId::OFFSETS)
}

fn consumer<'a>(view: &'a View, id: NodeId) -> Option<&'a Consumer> {
    if let Node::Consumer(consumer) = view.process(id)? { Some(consumer) } else { None }
}

fn text_of(entry: &Entry) -> String {
    entry.command.as_ref().map_or(String::new(), |(_, command)| record_text(command))
}

/// A record with its sequence number, if it has one: "x:a #0".
pub fn numbered(record: &Command, stamp: Option<Stamp>) -> String {
    let text = record_text(record);
    stamp.map_or(text.clone(), |stamp| format!("{text} #{}", stamp.sequence))
}

pub fn label(message: &Message) -> Option<Chip> {
    let (text, log) = match message {
        Message::Plain(message) => return kafka::picture::label(message),
        Message::Bundle(_) => return None,
        Message::Api(message) => match message {
            Api::Produce { log, stamp, record } => (numbered(record, Some(*stamp)), Some(log)),
            Api::Produced { log, stamp, .. } => (format!("ack #{}", stamp.sequence), Some(log)),
            Api::OutOfOrder { log, stamp } => (format!("reject #{}", stamp.sequence), Some(log)),
            Api::Polled { log, records, .. } => {
                (super::words(&mut records.iter().map(text_of)), Some(log))
            }
            Api::Commit { log, offset, .. } => (format!("commit {log} at {offset}"), Some(log)),
            Api::Join(_) => ("JoinGroup".to_string(), None),
            Api::Joined { generation, .. } => (format!("generation {generation}"), None),
            Api::Sync { .. } => ("SyncGroup".to_string(), None),
            Api::Rejoin { .. } => ("rejoin".to_string(), None),
            Api::Leave => ("LeaveGroup".to_string(), None),
            _ => return None,
        },
    };
    Some(Chip::outlined(text).colour(log.copied().map_or(0, colour)))
}

pub fn observe(view: &View, history: &mut History) {
    for ledger in partitions(view).filter(|_| view.config().has_group) {
        let track = NodeId(ledger.log.number());
        let lag = (ledger.records.len() as u64).saturating_sub(ledger.group_offset) as i64;
        let before = history.last_sample(LAG, track);
        if before != Some(lag) {
            // Two samples at one instant draw a step.
            before.into_iter().chain([lag]).for_each(|value| history.sample(LAG, track, value));
        }
    }
}

pub fn diagram(view: &View, past: &Past) -> Diagram {
    let brokers = || view.servers().skip(1);
    let mut diagram = Diagram::new(Arrangement::Ring)
        .link([CONTROLLER], brokers())
        .link(brokers(), brokers())
        .looks(view.servers().map(|id| server_look(view, id)))
        .looks(view.services().map(|id| consumer_look(view, id)))
        .panel(records(view));
    if !view.config().has_group {
        let legend = [Chip::settled("committed"), Chip::pending("not yet safe")];
        return diagram.panel(batches(view)).panel(sequences(view)).legend(legend);
    }
    for id in view.services() {
        let cursors = consumer(view, id).map_or(&[][..], |consumer| &consumer.cursors);
        let leaders = cursors.iter().filter_map(|cursor| Some(leader_of(view, cursor.log)?.0));
        diagram = diagram.link([id], leaders);
    }
    diagram = diagram.panel(group(view)).legend([
        Chip::settled("processed"),
        Chip::held("not yet processed"),
        Chip::pending("not yet replicated"),
    ]);
    let config = view.config();
    if usize::from(config.topics * config.partitions) + view.services().count() > ROWS_WITH_PLOT {
        return diagram;
    }
    let series = |plot: Plot, ledger: &Ledger| {
        let label = Chip::plain(ledger.log).colour(colour(ledger.log));
        plot.series(label, past.samples(LAG, NodeId(ledger.log.number())))
    };
    let lag = Plot::new("Consumer lag", "records after the committed offset");
    diagram.panel(partitions(view).fold(lag, series))
}

fn server_look(view: &View, id: NodeId) -> Look {
    if id == CONTROLLER {
        return Look::new(id, Chip::outlined("")).status("controller").store();
    }
    let replicas = view.process(id).map_or(&[][..], Node::replicas);
    let mut led: Vec<LogId> =
        replicas.iter().filter(|it| it.leader.is_some()).map(|it| it.log).collect();
    let is_coordinator = led.pop_if(|log| *log == LogId::OFFSETS).is_some();
    let status = match led.len() {
        0 => "follower".to_string(),
        1..=3 => format!("leads {}", super::words(&mut led.iter().map(LogId::to_string))),
        many => format!("leads {many} partitions"),
    };
    let look = Look::new(id, Chip::outlined(""));
    match is_coordinator {
        true if led.is_empty() => look.status("coordinator"),
        true => look.status(status).note("coordinator"),
        false => look.status(status),
    }
}

fn consumer_look(view: &View, id: NodeId) -> Look {
    let status = consumer(view, id).map_or(String::new(), |it| match it.backlog.first() {
        Some((_, entry)) => format!("works on {}", text_of(entry)),
        None if it.phase == Phase::Consuming => "consumer".to_string(),
        None if it.phase == Phase::Revoking => "committing".to_string(),
        None => it.state().row().name.to_string(),
    });
    Look::new(id, Chip::outlined("")).status(status)
}

/// The record at an offset: a committed one, or else one that only the leader is known to have.
fn record(view: &View, ledger: &Ledger, offset: u64) -> Option<Chip> {
    let has_group = view.config().has_group;
    let (fill, entry) = match ledger.records.get(offset as usize) {
        Some((entry, _)) if has_group && offset >= ledger.processed => (Fill::Held, entry),
        Some((entry, _)) => (Fill::Settled, entry),
        None => (Fill::Pending, leader_of(view, ledger.log)?.1.log.get(offset + 1)?),
    };
    let text = numbered(&entry.command.as_ref()?.1, Stamp::of(entry).filter(|_| !has_group));
    let is_wrong = view.checker().culprits.iter().any(|it| (it.1, it.2) == (ledger.log, offset));
    Some(Chip::new(fill, text).colour(colour(ledger.log)).wrong_if(is_wrong))
}

fn records(view: &View) -> Table {
    let end = |ledger: &Ledger| {
        let appended = leader_of(view, ledger.log).map_or(0, |(_, it)| it.log.last_index());
        appended.max(ledger.records.len() as u64)
    };
    let last = partitions(view).filter_map(|it| record(view, it, end(it).checked_sub(1)?));
    let widest = last.map(|chip| chip.text.chars().count()).fold(3, usize::max);
    let columns = (ROW_CHARACTERS / (widest + 3)).max(2) as u64;
    let longest = partitions(view).map(end).fold(1, u64::max);
    // Rows that are too long start at different offsets, so the columns lose their headings.
    let is_cut = longest > columns;
    let row = |ledger: &Ledger| {
        let leader = leader_of(view, ledger.log).map_or("none".to_string(), |it| view.name(it.0));
        let mut row = Row::new(ledger.log).cell(Chip::plain(leader));
        let first = if is_cut { end(ledger).saturating_sub(columns - 1) } else { 0 };
        if is_cut {
            row = row.list((first > 0).then(|| Chip::plain(format!("+{first}"))));
        }
        if view.config().has_group {
            let done = ledger.group_offset.clamp(first, end(ledger)) - first;
            row = row.rule_after(1 + u16::from(is_cut) + done as u16);
        }
        row.cells((first..end(ledger)).filter_map(|offset| record(view, ledger, offset)))
    };
    let offsets = (0..longest).take_while(|_| !is_cut).map(|offset| offset.to_string());
    let hint =
        if view.config().has_group { "the bar is the committed offset" } else { "by offset" };
    let table =
        Table::new("Partitions", hint).columns(["leader".to_string()].into_iter().chain(offsets));
    table.rows(partitions(view).map(row))
}

fn group(view: &View) -> Table {
    let server = leader_of(view, LogId::OFFSETS).and_then(|(id, _)| view.process(id));
    let coordinator = if let Some(Node::Server(it)) = server { it.coordinator() } else { None };
    let state = match coordinator {
        None => "no coordinator".to_string(),
        Some(it) if it.phase == coordinator::Phase::Stable => {
            format!("generation {}", it.generation)
        }
        Some(_) => "rebalancing".to_string(),
    };
    let row = |id: NodeId| {
        let row = Row::new(view.name(id));
        let row = match consumer(view, id) {
            None => row.cell(Chip::plain("down")),
            Some(it) if it.cursors.is_empty() => row.cell(Chip::plain("no partitions")),
            Some(it) => {
                let owned =
                    it.cursors.iter().map(|it| Chip::outlined(it.log).colour(colour(it.log)));
                row.list(owned.chain([Chip::plain(format!("gen {}", it.subscription.generation))]))
            }
        };
        let recent = view.checker().deliveries.iter().rev().take(DELIVERIES_SEARCHED);
        let own = recent.filter(|it| it.0 == id).take(DELIVERIES_SHOWN);
        let mut chips: Vec<Chip> =
            own.filter_map(|it| record(view, view.checker().find(it.1)?, it.2)).collect();
        chips.reverse();
        row.list(chips)
    };
    let table = Table::new("Consumer group", state).columns(["owns", "last processed"]);
    table.rows(view.services().map(row))
}

fn batches(view: &View) -> Table {
    let row = |id: NodeId| {
        let queues =
            if let Some(Node::Producer(it)) = view.process(id) { &it.queues[..] } else { &[] };
        let chips = queues.iter().flat_map(|queue| {
            queue.batches.iter().filter(|batch| !batch.is_acknowledged).map(|batch| {
                let fill = if batch.stamp.is_some() { Fill::Pending } else { Fill::Plain };
                Chip::new(fill, numbered(&batch.record, batch.stamp)).colour(colour(queue.log))
            })
        });
        Row::new(view.name(id)).list(chips)
    };
    Table::new("Producers", "batches without an acknowledgement").rows(view.clients().map(row))
}

fn sequences(view: &View) -> Table {
    let mut table =
        Table::new("Leaders", "the sequence numbers they remember").placeholder("None yet");
    for log in partitions(view).map(|ledger| ledger.log) {
        let server = leader_of(view, log).and_then(|(id, _)| view.process(id));
        let replica = server.and_then(|it| it.replicas().iter().find(|replica| replica.log == log));
        let Some(leader) = replica.and_then(|replica| replica.leader.as_ref()) else { continue };
        for client in view.clients() {
            let own = leader.sequences.batches.iter().filter(|(it, _)| it.producer == client);
            let chip = |(it, _): &(Stamp, u64)| Chip::outlined(format!("#{}", it.sequence));
            let chips: Vec<Chip> = own.map(|batch| chip(batch).colour(colour(log))).collect();
            if !chips.is_empty() {
                table =
                    table.rows([Row::new(format!("{} in {log}", view.name(client))).list(chips)]);
            }
        }
    }
    table
}
