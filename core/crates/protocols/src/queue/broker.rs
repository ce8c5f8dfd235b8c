//! The broker. Messages, bindings and delivery counts are on disk. Subscriptions and open
//! deliveries are not, so after a restart every stored message is ready again.

use super::declare::{Config, Event, Rule, State};
use super::message::{Answer, Delivery, Envelope, Message, Record, Update};
use super::routing::{ANY_WORDS, Bindings, each_queue, route};
use super::{Node, Timer};
use crate::common::parts::numbered::NumberSet;
use crate::kit::*;
use alloc::collections::VecDeque;
use alloc::format;

/// A message in a queue.
#[derive(Clone)]
pub(super) struct Entry {
    pub envelope: Envelope,
    pub deliveries: u8,
    /// It is false exactly while the message has a [`Lease`].
    pub is_ready: bool,
}

#[derive(Clone, Default)]
pub(super) struct Queue {
    /// Oldest first. A delivered message keeps its place until it is acknowledged.
    pub entries: VecDeque<Entry>,
    pub dead_letters: Chunked<u32>,
    /// The consumer that is offered the next message first.
    turn: u16,
}

/// A delivery that has not been acknowledged. It takes up one of its consumer's prefetch slots.
#[derive(Clone, Copy)]
pub(super) struct Lease {
    tag: u64,
    pub consumer: NodeId,
    queue: u8,
    pub number: u32,
    pub deadline_us: u64,
}

#[derive(Clone, Copy)]
struct Subscription {
    session: u64,
    prefetch: u16,
}

/// The broker's memory.
#[derive(Clone)]
pub struct Broker {
    pub(super) config: Rc<Config>,
    pub(super) queues: Vec<Queue>,
    pub(super) bindings: Bindings,
    /// Every message that was ever accepted, so that a retry is not enqueued again.
    accepted: NumberSet,
    /// By consumer.
    subscriptions: Vec<Option<Subscription>>,
    /// While there are any, `Timer::Visibility` is due no later than the earliest deadline.
    pub(super) leases: Vec<Lease>,
}

impl Actor<Node> for Broker {
    const ROLE: Role = Role::Service;

    fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        let mut broker = Broker {
            config: config.clone(),
            queues: alloc::vec![Queue::default(); config.queues.into()],
            bindings: Vec::new(),
            accepted: NumberSet::default(),
            subscriptions: alloc::vec![None; cx.servers().into()],
            leases: Vec::new(),
        };
        let mut is_torn = false;
        let mut disk = disk.inspect(|stored| is_torn |= matches!(stored, Stored::Torn));
        replay(&mut disk, |record, _| broker.apply(record))?;
        if is_torn && !config.rules.is_on(Rule::Checksums) {
            // The unwritten part of the record reads as zeros, and no producer uses the number 0.
            broker.apply(&Record::Enqueue(Envelope { number: 0, key: "garbage".into() }, 1));
        }
        Ok(broker)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        match message {
            Message::Publish(envelope) => self.on_publish(from, envelope, cx),
            Message::Bind { request, queue, pattern } => {
                let queue = (0..self.config.queues).find(|it| format!("q{}", it + 1) == **queue);
                let answer = queue.map_or(Answer::NoSuchQueue, |it| self.bind(it, pattern, cx));
                cx.send(from, Message::Bound { request: *request, answer }, cx.written());
            }
            Message::Heartbeat { session, prefetch, tags } => {
                let subscription = Subscription { session: *session, prefetch: *prefetch };
                self.subscriptions[from.index()] = Some(subscription);
                for lease in self.leases.iter_mut().filter(|lease| tags.contains(&lease.tag)) {
                    lease.deadline_us = cx.now_us() + self.config.visibility_us;
                }
            }
            Message::Ack { tag, .. } => self.end_lease(*tag, Event::Ack, cx),
            Message::Nack { tag, .. } => self.end_lease(*tag, Event::Nack, cx),
            _ => {}
        }
        self.dispatch(cx);
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        let Timer::Visibility = timer else { return };
        let now_us = cx.now_us();
        while let Some(&lease) = self.leases.iter().find(|lease| lease.deadline_us <= now_us) {
            // The consumer may be dead, so it gets nothing more until its next heartbeat.
            self.subscriptions[lease.consumer.index()] = None;
            self.end_lease(lease.tag, Event::Expire, cx);
        }
        if let Some(deadline_us) = self.leases.iter().map(|lease| lease.deadline_us).min() {
            cx.set_timer(Timer::Visibility, deadline_us - now_us);
        }
        self.dispatch(cx);
    }

    fn on_command(&mut self, _: u8, arguments: &[u64], cx: &mut Context<Node>) {
        if let Ok(queue) = self.queue_to_subscribe(arguments) {
            self.bind(queue, &ANY_WORDS.into(), cx);
        }
    }

    fn status(&self) -> NodeStatus {
        State::Broker.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        let dead_letters: usize = self.queues.iter().map(|it| it.dead_letters.len()).sum();
        Inspection::default()
            .field("stored", self.stored())
            .field("unacknowledged", self.leases.len())
            .field("dead-letters", dead_letters)
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        self.stored() * size_of::<Entry>() + size_of_val(&*self.leases)
    }
}

impl Broker {
    /// How many messages all queues hold, not counting dead letters.
    pub(super) fn stored(&self) -> usize {
        self.queues.iter().map(|queue| queue.entries.len()).sum()
    }

    /// The queue that the command `subscribe` would bind, or why it would do nothing.
    pub(super) fn queue_to_subscribe(&self, arguments: &[u64]) -> Result<u8, &'static str> {
        let consumer = arguments.first().filter(|it| **it < self.subscriptions.len() as u64);
        let consumer = consumer.ok_or("can subscribe only consumers")?;
        let queue = self.config.queue_of(NodeId(*consumer as u16));
        if !self.config.has_topics || self.bindings.contains(&(queue, ANY_WORDS.into())) {
            return Err("already routes every message to that consumer's queue");
        }
        Ok(queue)
    }

    fn apply(&mut self, record: &Record) {
        match record {
            Record::Bind(queue, pattern) => self.bindings.push((*queue, pattern.clone())),
            Record::Enqueue(envelope, queues) => {
                self.accepted.insert(envelope.number);
                for queue in each_queue(*queues) {
                    let entry = Entry { envelope: envelope.clone(), deliveries: 0, is_ready: true };
                    self.queues[usize::from(queue)].entries.push_back(entry);
                }
            }
            Record::Update(update, number, queue) => {
                let Queue { entries, dead_letters, .. } = &mut self.queues[usize::from(*queue)];
                let place = entries.iter().position(|entry| entry.envelope.number == *number);
                let Some(place) = place else { return };
                if *update == Update::Deliver {
                    entries[place].deliveries = entries[place].deliveries.saturating_add(1);
                } else {
                    entries.remove(place);
                }
                if *update == Update::DeadLetter {
                    dead_letters.push(*number);
                }
            }
            Record::Reserve(_) => {}
        }
    }

    fn store(&mut self, record: Record, cx: &mut Context<Node>) -> WriteId {
        self.apply(&record);
        cx.write(record)
    }

    fn bind(&mut self, queue: u8, pattern: &Text, cx: &mut Context<Node>) -> Answer {
        if !self.bindings.contains(&(queue, pattern.clone())) {
            cx.event(Event::Bind).epoch(u64::from(queue + 1)).emit();
            self.store(Record::Bind(queue, pattern.clone()), cx);
        }
        Answer::Ok
    }

    fn on_publish(&mut self, producer: NodeId, envelope: &Envelope, cx: &mut Context<Node>) {
        let number = envelope.number;
        let answer =
            if self.accepted.contains(number) { Answer::Ok } else { self.enqueue(envelope, cx) };
        let waits_for_disk = self.config.rules.is_on(Rule::ConfirmAfterSync);
        let after = if waits_for_disk { cx.written() } else { WriteId::NONE };
        cx.send(producer, Message::Confirm { number, answer }, after);
    }

    /// Adds a message to all of its queues, or to none if one of them cannot make room.
    fn enqueue(&mut self, envelope: &Envelope, cx: &mut Context<Node>) -> Answer {
        let mut queues = route(&self.config, &self.bindings, &envelope.key);
        if !self.config.rules.is_on(Rule::CopyPerQueue) {
            queues = each_queue(queues).next().map_or_default(|first| 1 << first);
        }
        let mut to_drop = Vec::new();
        for queue in each_queue(queues).filter(|queue| self.is_full(*queue)) {
            let Some(oldest) = self.next_ready(queue).filter(|_| self.config.drops_oldest) else {
                cx.event(Event::Reject).index(envelope.number.into()).emit();
                return Answer::QueueFull;
            };
            to_drop.push((oldest.envelope.number, queue));
        }
        for (number, queue) in to_drop {
            cx.event(Event::Overflow).epoch(u64::from(queue + 1)).index(number.into()).emit();
            self.store(Record::Update(Update::Remove, number, queue), cx);
        }
        let event = if queues == 0 { Event::Unroutable } else { Event::Enqueue };
        cx.event(event).index(envelope.number.into()).emit();
        self.store(Record::Enqueue(envelope.clone(), queues), cx);
        Answer::Ok
    }

    fn is_full(&self, queue: u8) -> bool {
        self.config.rules.is_on(Rule::Bound)
            && self.queues[usize::from(queue)].entries.len() >= self.config.max_length
    }

    fn next_ready(&self, queue: u8) -> Option<&Entry> {
        self.queues[usize::from(queue)].entries.iter().find(|entry| entry.is_ready)
    }

    fn set_ready(&mut self, lease: Lease, is_ready: bool) {
        let mut entries = self.queues[usize::from(lease.queue)].entries.iter_mut();
        if let Some(entry) = entries.find(|entry| entry.envelope.number == lease.number) {
            entry.is_ready = is_ready;
        }
    }

    /// Hands out ready messages, oldest first, while some consumer has a free prefetch slot.
    fn dispatch(&mut self, cx: &mut Context<Node>) {
        for queue in 0..self.config.queues {
            while let Some(entry) = self.next_ready(queue) {
                let number = entry.envelope.number;
                if entry.deliveries >= self.config.delivery_limit
                    && self.config.rules.is_on(Rule::DeadLetters)
                {
                    cx.event(Event::DeadLetter)
                        .epoch(u64::from(queue + 1))
                        .index(number.into())
                        .emit();
                    self.store(Record::Update(Update::DeadLetter, number, queue), cx);
                    continue;
                }
                let Some((consumer, session)) = self.free_consumer(queue) else { break };
                self.deliver(entry.clone(), queue, consumer, session, cx);
            }
        }
    }

    /// The next of a queue's consumers, in round-robin order, that can take a message.
    fn free_consumer(&self, queue: u8) -> Option<(NodeId, u64)> {
        let (count, turn) = (self.subscriptions.len() as u16, self.queues[usize::from(queue)].turn);
        let in_turn = (0..count).map(|offset| NodeId((turn + offset) % count));
        in_turn.filter(|id| self.config.queue_of(*id) == queue).find_map(|id| {
            let Subscription { session, prefetch } = self.subscriptions[id.index()]?;
            let taken = self.leases.iter().filter(|lease| lease.consumer == id);
            let is_free =
                !self.config.rules.is_on(Rule::Prefetch) || taken.count() < usize::from(prefetch);
            is_free.then_some((id, session))
        })
    }

    fn deliver(
        &mut self,
        Entry { envelope, deliveries, .. }: Entry,
        queue: u8,
        consumer: NodeId,
        session: u64,
        cx: &mut Context<Node>,
    ) {
        let number = envelope.number;
        let event = if deliveries == 0 { Event::Deliver } else { Event::Redeliver };
        cx.event(event).peer(consumer).epoch(u64::from(queue + 1)).index(number.into()).emit();
        let update = if self.config.is_at_most_once { Update::Remove } else { Update::Deliver };
        // The delivery waits for this record, so its position is a tag that no restart can repeat.
        let written = self.store(Record::Update(update, number, queue), cx);
        let delivery = Delivery { tag: written.0, queue, envelope };
        cx.send(consumer, Message::Deliver { session, delivery }, written);

        if self.leases.is_empty() {
            cx.set_timer(Timer::Visibility, self.config.visibility_us);
        }
        let deadline_us = cx.now_us() + self.config.visibility_us;
        let lease = Lease { tag: written.0, consumer, queue, number, deadline_us };
        self.leases.push(lease);
        self.set_ready(lease, false);
        self.queues[usize::from(queue)].turn = consumer.0 + 1;
    }

    /// An acknowledgement deletes the message, and any other ending makes it ready again. A reply
    /// that comes after the timeout is ignored, because another consumer may have the message.
    fn end_lease(&mut self, tag: u64, ending: Event, cx: &mut Context<Node>) {
        let Some(place) = self.leases.iter().position(|lease| lease.tag == tag) else { return };
        let lease = self.leases.remove(place);
        cx.event(ending)
            .peer(lease.consumer)
            .epoch(u64::from(lease.queue + 1))
            .index(lease.number.into())
            .emit();
        if self.config.is_at_most_once {
            return;
        }
        let mut entries = self.queues[usize::from(lease.queue)].entries.iter();
        let is_kept = entries.any(|it| it.envelope.number == lease.number && !it.is_ready);
        cx.ensure(is_kept, "an unacknowledged message stays in its queue");
        if ending == Event::Ack {
            self.store(Record::Update(Update::Remove, lease.number, lease.queue), cx);
        } else {
            self.set_ready(lease, true);
        }
    }
}
