//! The picture of a cluster with several logs: a pipeline from the producers through the partitions
//! at their leaders to the consumers. Colour is the partition.

mod brokers;
mod consumers;

use super::check::Ledger;
use super::log::record_text;
use super::message::Api;
use super::{LogId, Message, Node, Stamp, leader_of};
use crate::common::parts::epoch_log::Entry;
use crate::kafka::message::Kind;
use crate::kafka::{self, CONTROLLER, Kafka};
use crate::kit::figure::{Figure, Part};
use crate::kit::*;
use crate::machine::Command;
use alloc::format;
use happens_before_primitives::order::CompactSort;

type View<'a> = WorldView<'a, Kafka>;

/// The track of a partition's consumer lag. The log's number serves as its node ID.
const LAG: &str = "lag";
/// The maximum number of partitions drawn, and of batches drawn for each producer.
const PARTITIONS_MAX: usize = 8;
const BATCHES_MAX: usize = 4;
/// With more partitions than this, there is no room for the plot.
const PLOTTED_MAX: u8 = 2;

fn colour(log: LogId) -> u64 {
    u64::from(log.partition) + 1
}

fn partitions<'a>(view: &View<'a>) -> impl Iterator<Item = &'a Ledger> {
    view.checker().ledgers.iter().filter(|ledger| ledger.log != LogId::OFFSETS)
}

fn text_of(entry: &Entry) -> String {
    entry.command.as_ref().map_or_default(|(_, command)| record_text(command))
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
            Api::Polled { log, records, .. } => match &**records {
                [] => return None,
                [record] => (text_of(record), Some(log)),
                _ => (format!("{} records", records.len()), Some(log)),
            },
            Api::Commit { log, offset, .. } => (format!("commit {offset}"), Some(log)),
            Api::Join(_) => ("join".to_string(), None),
            Api::Rejoin { is_fenced: true, .. } => ("fenced".to_string(), None),
            Api::Rejoin { .. } => ("rejoin".to_string(), None),
            Api::Leave => ("leave".to_string(), None),
            _ => return None,
        },
    };
    Some(Chip::outlined(text).colour(log.copied().map_or_default(colour)))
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

/// A producer, with the batches for which it has no acknowledgement.
fn producer(view: &View, id: NodeId) -> Part {
    let queues = if let Some(Node::Producer(it)) = view.process(id) { &it.queues[..] } else { &[] };
    let cells = queues.iter().flat_map(|queue| {
        queue.batches.iter().filter(|batch| !batch.is_acknowledged).map(|batch| {
            let chip = Chip::pending(numbered(&batch.record, batch.stamp));
            Part::cell(chip.colour(colour(queue.log))).small()
        })
    });
    let cells: Vec<Part> = cells.take(BATCHES_MAX).collect();
    let frame = Part::frame("Producer").of(id).small();
    frame.with_all((!cells.is_empty()).then(|| Part::across().with_all(cells)))
}

/// The brokers and the consumers, ordered so that each consumer faces the partitions that it gets
/// when all of them run. The order follows from the settings alone, so a rebalance moves no node.
fn aligned(view: &View) -> (Vec<NodeId>, Vec<NodeId>) {
    let config = view.config();
    let mut brokers: Vec<NodeId> = view.servers().skip(1).collect();
    let mut consumers: Vec<NodeId> = view.services().collect();
    let logs: Vec<LogId> = config.partitions_of_topics(config.partitions).collect();
    let owners = config.assignor.first_owners(&logs, consumers.len());
    let owners: Vec<NodeId> = owners.into_iter().map(|member| consumers[member]).collect();
    let readers = |broker: NodeId| -> Vec<NodeId> {
        let is_led = |log: &LogId| log.preferred_leader(view.kernel().servers) == broker;
        logs.iter().zip(&owners).filter(|(log, _)| is_led(log)).map(|(_, id)| *id).collect()
    };
    brokers.order_by_key(|&id| (readers(id).is_empty(), readers(id), id));
    let faced: Vec<NodeId> = brokers.iter().flat_map(|&id| readers(id)).collect();
    consumers.order_by_key(|id| (faced.iter().position(|it| it == id).unwrap_or(usize::MAX), *id));
    (brokers, consumers)
}

pub fn diagram(view: &View, past: &Past) -> Diagram {
    let has_group = view.config().has_group;
    let controller = Part::cell(Chip::outlined("")).small().of(CONTROLLER).subtitle("controller");
    let producers = Part::across().with_all(view.clients().map(|id| producer(view, id)));
    let (brokers, consumers) = aligned(view);
    let consumers = Part::across().with_all(consumers.iter().map(|&id| consumers::part(view, id)));
    let lead = Part::flow()
        .spaced_for("x:a #0")
        .with(producers.with(controller))
        .with(brokers::part(view, &brokers))
        .with_all(has_group.then_some(consumers));
    let mut figure = Figure::new("pipeline", lead)
        .arrows(consumers::arrows(view))
        .notes(brokers::violation(view).or_else(|| consumers::remark(view)))
        .quiet([Kind::Alive, Kind::Nothing, Kind::Heartbeat, Kind::Metadata].map(Kind::index))
        .linger(if has_group { 0 } else { 3 });
    let series = |plot: Plot, ledger: &Ledger| {
        let label = Chip::plain(ledger.log).colour(colour(ledger.log));
        plot.series(label, past.samples(LAG, NodeId(ledger.log.number())))
    };
    let legend = if has_group {
        let lag = Plot::new("Consumer lag", "records after the committed offset");
        if view.config().topics * view.config().partitions <= PLOTTED_MAX {
            figure = figure.support(partitions(view).take(PARTITIONS_MAX).fold(lag, series));
        }
        [Chip::settled("processed"), Chip::held("not yet processed")].to_vec()
    } else {
        [Chip::settled("committed")].to_vec()
    };
    let brokers = || view.servers().skip(1);
    let mut diagram = Diagram::of(figure).link([CONTROLLER], brokers()).link(brokers(), brokers());
    for id in view.services() {
        let leaders = consumers::owned(view, id).filter_map(|log| Some(leader_of(view, log)?.0));
        diagram = diagram.link([id], leaders);
    }
    diagram.legend(legend).legend([Chip::pending("not finished")])
}
