//! What a log's leader does for producers and consumers. All of it is in memory, and lasts for one
//! leader epoch.

use super::coordinator::Coordinator;
use super::message::Api;
use super::sequences::{Sequences, Verdict};
use super::{Config, Context, LogId, Message, Stamp};
use crate::kafka::Broker;
use crate::kafka::declare::Event;
use crate::kit::*;
use crate::machine::Command;

/// The maximum number of records that a poll returns, like Kafka's `max.poll.records`.
const POLL_RECORDS_MAX: u64 = 3;

#[derive(Clone, Debug)]
pub struct Leader {
    log: LogId,
    pub epoch: u64,
    pub sequences: Sequences,
    /// Only the leader of the offsets log has one.
    pub coordinator: Option<Box<Coordinator>>,
    /// The polls that wait for records, at most one for each consumer.
    polls: Vec<(NodeId, u64)>,
    /// The responses that wait for the high-water mark to reach an index.
    responses: Vec<(u64, NodeId, Api)>,
}

impl Leader {
    pub fn new(config: &Rc<Config>, log: LogId, broker: &Broker, now_us: u64) -> Leader {
        let is_coordinator = log == LogId::OFFSETS;
        Leader {
            log,
            epoch: broker.partition.epoch,
            sequences: if is_coordinator {
                Sequences::default()
            } else {
                Sequences::of(&broker.log)
            },
            coordinator: is_coordinator
                .then(|| Coordinator::load(config, &broker.log, now_us).into()),
            polls: Vec::new(),
            responses: Vec::new(),
        }
    }

    /// Decides whether a batch should be appended. If it need not be, this also answers it.
    pub fn accepts(
        &mut self,
        stamp: Stamp,
        broker: &Broker,
        config: &Config,
        cx: &mut Context,
    ) -> bool {
        match self.sequences.judge(stamp, config) {
            // With too few in-sync replicas there is no answer, and the producer keeps retrying.
            Verdict::Append => return !broker.lacks_replicas(),
            Verdict::Duplicate(index) => {
                cx.event(Event::Deduplicate)
                    .peer(stamp.producer)
                    .index(stamp.sequence.into())
                    .emit();
                self.acknowledge(stamp, index, broker, cx);
            }
            Verdict::Reject => {
                cx.event(Event::OutOfOrder)
                    .peer(stamp.producer)
                    .index(stamp.sequence.into())
                    .emit();
                let rejection = Api::OutOfOrder { log: self.log, stamp };
                cx.send(stamp.producer, Message::Api(rejection), WriteId::NONE);
            }
        }
        false
    }

    /// Remembers and acknowledges a batch that has just been appended to the log.
    pub fn appended(&mut self, stamp: Stamp, broker: &Broker, cx: &mut Context) {
        self.sequences.remember(stamp, broker.log.last_index());
        self.acknowledge(stamp, broker.log.last_index(), broker, cx);
    }

    fn acknowledge(&mut self, stamp: Stamp, index: u64, broker: &Broker, cx: &mut Context) {
        let produced = Api::Produced { log: self.log, stamp, offset: index - 1 };
        if broker.config.acks_all {
            self.respond_at(index, stamp.producer, produced);
        } else {
            let after = broker.after(broker.log.write_of(index));
            cx.send(stamp.producer, Message::Api(produced), after);
        }
    }

    /// Queues a response until `index` is committed. A retried request does not add a second copy.
    fn respond_at(&mut self, index: u64, to: NodeId, response: Api) {
        if !self.responses.iter().any(|(_, known, same)| (*known, same) == (to, &response)) {
            self.responses.push((index, to, response));
        }
    }

    pub fn on_poll(&mut self, from: NodeId, offset: u64) {
        self.polls.retain(|(consumer, _)| *consumer != from);
        self.polls.push((from, offset));
    }

    /// Lets the coordinator act, and returns the entries that it wants appended to this log.
    pub fn coordinate(&mut self, broker: &Broker, cx: &mut Context) -> Vec<(RequestId, Command)> {
        let Some(coordinator) = &mut self.coordinator else { return Vec::new() };
        coordinator.advance(cx);
        let entries: Vec<_> = coordinator.unsaved.drain(..).map(|record| record.encode()).collect();
        let end = broker.log.last_index() + entries.len() as u64;
        for (to, response) in core::mem::take(&mut coordinator.when_saved) {
            self.respond_at(end, to, response);
        }
        entries
    }

    /// Sends whatever the high-water mark allows. Consumers never see an uncommitted record.
    pub fn respond(&mut self, broker: &Broker, cx: &mut Context) {
        if !broker.lacks_replicas() {
            for (_, to, response) in self.responses.extract_if(.., |it| it.0 <= broker.mark) {
                cx.send(to, Message::Api(response), WriteId::NONE);
            }
        }
        for (consumer, offset) in self.polls.extract_if(.., |it| it.1 < broker.mark) {
            let count = (broker.mark - offset).min(POLL_RECORDS_MAX);
            let records = broker.log.slice(offset + 1, count as usize);
            let polled = Api::Polled { log: self.log, offset, records };
            cx.send(consumer, Message::Api(polled), WriteId::NONE);
        }
    }
}
