//! A client. For `send` it is an idempotent producer with several batches in flight (KIP-98), and
//! it passes key-value operations to the kit's client.

use super::message::Api;
use super::routes::Routes;
use super::{Answer, Command, Config, Context, LogId, Message, Node, Record, Stamp, Timer};
use crate::kafka::{self, declare::Event, declare::State};
use crate::kit::*;
use crate::machine;

#[derive(Clone, Debug)]
pub struct Producer {
    config: Rc<Config>,
    pub(in crate::kafka) client: Client<Node>,
    pub(super) routes: Routes,
    pub(super) queues: Vec<Queue>,
}

/// The batches that wait to be appended to one partition.
#[derive(Clone, Debug)]
pub(super) struct Queue {
    pub log: LogId,
    /// Oldest first. The first is not acknowledged, and only the first `in-flight` have stamps.
    pub batches: Vec<Batch>,
    /// The last stamp assigned. If there is none, the next batch starts a new producer epoch.
    last: Option<Stamp>,
    /// How often the first batch has timed out.
    timeouts: u32,
}

#[derive(Clone, Debug)]
pub(super) struct Batch {
    pub id: RequestId,
    pub record: machine::Command,
    /// Assigned when the batch is first sent, and reused by every retry.
    pub stamp: Option<Stamp>,
    pub is_acknowledged: bool,
}

impl Actor<Node> for Producer {
    const ROLE: Role = Role::Client;

    fn boot(config: &Rc<Config>, _: Disk<Record>, cx: &mut Context) -> Result<Self, BootError> {
        let kafka::Config { first_servers, patience, .. } = &*config.replication;
        if config.is_resizable {
            cx.set_timer(Timer::Refresh, 0);
        }
        let client = Client::new(first_server(cx, first_servers, 1), *patience);
        Ok(Producer {
            config: config.clone(),
            client,
            routes: Routes::new(config),
            queues: Vec::new(),
        })
    }

    fn on_request(&mut self, id: RequestId, command: &Command, cx: &mut Context) {
        match command.topic {
            None => self.client.on_request(id, command, cx),
            Some(topic) if topic >= self.config.topics => finish(id, Answer::UnknownTopic, cx),
            Some(topic) => self.on_send(id, topic, &command.command, cx),
        }
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context) {
        match message {
            Message::Plain(kafka::Message::Reply(id, reply)) => {
                let reply = match reply {
                    ClientReply::Result(answer) => {
                        ClientReply::Result(Answer::Store(answer.clone()))
                    }
                    ClientReply::Elsewhere(hint) => ClientReply::Elsewhere(*hint),
                };
                self.client.on_reply(from, *id, &reply, cx);
            }
            Message::Api(Api::Leaders(routes)) => {
                for log in self.routes.update(from, routes) {
                    self.resend(log, cx);
                }
            }
            Message::Api(Api::Produced { log, stamp, offset }) => {
                self.on_produced(*log, *stamp, *offset, cx);
            }
            Message::Api(Api::OutOfOrder { log, stamp }) => self.on_out_of_order(*log, *stamp, cx),
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match timer {
            Timer::Retry => self.client.on_retry(cx),
            Timer::Resend(log) => self.on_timeout(log, cx),
            Timer::Refresh => {
                self.routes.look_up(cx);
                cx.set_timer(Timer::Refresh, self.config.replication.patience.retry_us);
            }
            _ => {}
        }
    }

    fn status(&self) -> NodeStatus {
        State::Client.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        if self.queues.is_empty() {
            return self.client.inspect();
        }
        let batches = self.queues.iter().flat_map(|queue| &queue.batches);
        let in_flight = batches.filter(|batch| batch.stamp.is_some() && !batch.is_acknowledged);
        Inspection::default()
            .field("partitions", self.routes.partitions)
            .field("in-flight", in_flight.count())
    }

    fn summary(&self) -> Inspection<Timer> {
        Inspection::default()
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        let batches = self.queues.iter().map(|queue| size_of_val(&*queue.batches));
        self.client.weight() + batches.sum::<usize>()
    }
}

impl Producer {
    fn index_of(&self, log: LogId) -> Option<usize> {
        self.queues.iter().position(|queue| queue.log == log)
    }

    /// The key chooses the partition, so all records of one key go through one queue.
    fn on_send(&mut self, id: RequestId, topic: u8, record: &machine::Command, cx: &mut Context) {
        let log = LogId::for_key(topic, record.key(), self.routes.partitions);
        if self.queues.is_empty() {
            self.routes.look_up(cx);
        }
        let index = self.index_of(log).unwrap_or_else(|| {
            self.queues.push(Queue { log, batches: Vec::new(), last: None, timeouts: 0 });
            self.queues.len() - 1
        });
        let batches = &mut self.queues[index].batches;
        batches.push(Batch { id, record: record.clone(), stamp: None, is_acknowledged: false });
        if batches.len() == 1 {
            self.restart_timeout(index, cx);
        }
        self.fill_window(index, cx);
    }

    /// Numbers and sends the next batches, as far as `in-flight` allows.
    fn fill_window(&mut self, index: usize, cx: &mut Context) {
        let Queue { log, batches, last, .. } = &mut self.queues[index];
        let window = batches.iter_mut().take(self.config.in_flight);
        for batch in window.filter(|batch| batch.stamp.is_none()) {
            let stamp = match *last {
                Some(last) => Stamp { sequence: last.sequence + 1, ..last },
                // Operation numbers keep increasing across restarts, as an epoch must.
                None => Stamp { producer: cx.id(), epoch: batch.id.number as u32, sequence: 0 },
            };
            (*last, batch.stamp) = (Some(stamp), Some(stamp));
            let record = batch.record.clone();
            self.routes.send(*log, Api::Produce { log: *log, stamp, record }, cx);
        }
    }

    /// Sends every unacknowledged batch again, in order.
    fn resend(&self, log: LogId, cx: &mut Context) {
        let Some(index) = self.index_of(log) else { return };
        for batch in self.queues[index].batches.iter().filter(|batch| !batch.is_acknowledged) {
            let Some(stamp) = batch.stamp else { break };
            self.routes.send(log, Api::Produce { log, stamp, record: batch.record.clone() }, cx);
        }
    }

    fn restart_timeout(&mut self, index: usize, cx: &mut Context) {
        let queue = &mut self.queues[index];
        queue.timeouts = 0;
        if queue.batches.is_empty() {
            cx.cancel_timer(Timer::Resend(queue.log));
        } else {
            cx.set_timer(Timer::Resend(queue.log), self.config.replication.patience.retry_us);
        }
    }

    /// The indexes of the queue and of the unacknowledged batch with this stamp.
    fn awaiting(&self, log: LogId, stamp: Stamp) -> Option<(usize, usize)> {
        let index = self.index_of(log)?;
        let mut batches = self.queues[index].batches.iter();
        Some((index, batches.position(|it| it.stamp == Some(stamp) && !it.is_acknowledged)?))
    }

    fn on_produced(&mut self, log: LogId, stamp: Stamp, offset: u64, cx: &mut Context) {
        let Some((index, position)) = self.awaiting(log, stamp) else { return };
        let batches = &mut self.queues[index].batches;
        batches[position].is_acknowledged = true;
        finish(batches[position].id, Answer::Sent(log, offset), cx);
        // The window advances only when its oldest batch is acknowledged. Otherwise the leader
        // could forget that batch before its retry arrives.
        if position == 0 {
            batches.drain(..batches.iter().take_while(|batch| batch.is_acknowledged).count());
            self.restart_timeout(index, cx);
            self.fill_window(index, cx);
        }
    }

    /// An earlier batch has not arrived, so there is no point in waiting for the full timeout.
    fn on_out_of_order(&mut self, log: LogId, stamp: Stamp, cx: &mut Context) {
        if self.awaiting(log, stamp).is_some() {
            cx.set_timer(Timer::Resend(log), self.config.replication.patience.pause_us);
        }
    }

    fn on_timeout(&mut self, log: LogId, cx: &mut Context) {
        let Some(index) = self.index_of(log) else { return };
        let policy = self.config.replication.patience;
        self.routes.look_up(cx);
        let queue = &mut self.queues[index];
        queue.timeouts += 1;
        if queue.timeouts < policy.tries {
            cx.event(Event::Resend).peer(self.routes.leader(log)).emit();
            cx.set_timer(Timer::Resend(log), policy.retry_us);
            return self.resend(log, cx);
        }
        // The batches in flight may or may not be in the log, so their sequence numbers can be
        // neither reused nor skipped. A new epoch starts again at 0, and fences any late copies.
        for batch in queue.batches.extract_if(.., |batch| batch.stamp.is_some()) {
            if !batch.is_acknowledged {
                cx.give_up(batch.id);
            }
        }
        queue.last = None;
        self.restart_timeout(index, cx);
        self.fill_window(index, cx);
    }
}

/// Answers a `send`. Its tag says that it has not touched the key-value store, which spares the
/// simulator a search for a linearization.
fn finish(id: RequestId, answer: Answer, cx: &mut Context) {
    cx.tagged(0, 0, id);
    cx.reply(id, answer, WriteId::NONE);
}
