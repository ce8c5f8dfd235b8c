//! Follows every message from outside: producers say what was confirmed, the broker's disk says
//! what is stored, and consumers say what was processed. The queue checker for recorded histories,
//! [`total_queue`], decides whether a message was lost, repeated or invented.

use super::declare::{Config, Event, Invariant, QUEUES_MAX};
use super::message::{Envelope, Record, Update};
use super::routing::{Bindings, each_queue, route};
use super::{Node, broker_id};
use crate::check::tallies::{Add, Outcome, total_queue};
use crate::common::checks::deferred::ensure_none;
use crate::common::parts::numbered::is_in_transit;
use crate::kit::*;
use crate::process::Mark;
use alloc::format;

/// So many of the latest messages are kept for the picture.
const RECENT_MAX: usize = 7;

/// What became of a message in one queue.
#[derive(Clone, Copy, Default)]
pub(super) struct QueueCopy {
    pub is_routed: bool,
    /// The broker's disk has it, in the queue or as a dead letter.
    pub is_stored: bool,
    pub is_dead_letter: bool,
    pub is_lost: bool,
    deliveries: u8,
    pub times_processed: u8,
}

impl QueueCopy {
    fn is_missing(self) -> bool {
        self.is_routed && !self.is_stored && self.times_processed == 0
    }
}

/// What became of a message.
#[derive(Clone, Copy, Default)]
pub(super) struct Fate {
    is_published: bool,
    is_enqueued: bool,
    /// A producer has used the number again for a new message, which the broker has not stored.
    is_reused: bool,
    pub is_confirmed: bool,
    pub copies: [QueueCopy; QUEUES_MAX],
}

impl Fate {
    fn is_missing(&self) -> bool {
        self.is_confirmed && self.copies.iter().any(|copy| copy.is_missing())
    }
}

/// One consumer.
#[derive(Clone, Default)]
struct Worker {
    prefetch: u16,
    unacknowledged: u32,
    held: Vec<u32>,
}

/// The checker.
#[derive(Clone, Default)]
pub struct Invariants {
    /// The broker's configuration, once it has booted.
    config: Option<Rc<Config>>,
    /// By message number.
    fates: Chunked<Fate>,
    workers: Vec<Worker>,
    /// Confirmed messages that the broker no longer has, and that may yet be processed.
    missing: Vec<u32>,
    /// How many of the broker's records have been read. They give the next two fields.
    records_read: usize,
    bindings: Bindings,
    lengths: [usize; QUEUES_MAX],
    processed: u64,
    examined: Examined,
    /// The latest messages that the broker accepted, oldest first.
    pub(super) recent: Vec<Envelope>,
}

fn violation(check: Invariant, node: NodeId, number: u32, statement: String) -> Finding {
    check
        .finding(node, statement)
        .cite(Event::Publish.cited().index(number.into()))
        .cite(Event::Confirm.cited().index(number.into()))
        .index(number.into())
}

impl Invariants {
    pub(super) fn judgement(&self, check: u8) -> Judgement {
        let is_at_most_once = self.config.as_ref().is_some_and(|it| it.is_at_most_once);
        let (singular, plural) = match (Invariant::at(check), self.missing.first()) {
            (Some(Invariant::NotLost), Some(number)) => {
                return Judgement::TooEarly(format!("m{number} is deleted, but not yet processed"));
            }
            (Some(Invariant::DeliveryLimit), _) if is_at_most_once => {
                return Judgement::not_judged("with at-most-once, no message is redelivered");
            }
            (Some(Invariant::NotRepeated | Invariant::NotInvented), _) => {
                return Judgement::of(self.processed, "processed message", "processed messages");
            }
            (Some(Invariant::NotLost), _) => ("confirmed message", "confirmed messages"),
            (Some(Invariant::Routing), _) => ("routed message", "routed messages"),
            (Some(Invariant::Length), _) => ("enqueued copy", "enqueued copies"),
            _ => ("delivery", "deliveries"),
        };
        self.examined.judgement(check, singular, plural)
    }

    /// A crash may have destroyed the last copy of a message since the last step.
    pub(super) fn conclude(&self, check: u8, kernel: &Kernel) -> Result<Judgement, Finding> {
        let (mut ledger, mut found) = (self.clone(), Findings::default());
        ledger.judge_missing(kernel, &mut found);
        ensure_none(found, check)?;
        Ok(ledger.judgement(check))
    }

    fn judge_missing(&mut self, kernel: &Kernel, found: &mut Findings) {
        for place in (0..self.missing.len()).rev() {
            let number = self.missing[place];
            if !self.fate(number).is_missing() {
                self.missing.remove(place);
            } else if !self.may_be_processed(number, kernel) {
                self.missing.remove(place);
                self.tally(number, self.broker(), true, found);
            }
        }
    }

    pub(super) fn fate(&self, number: u32) -> Fate {
        self.fates.get(number as usize).copied().unwrap_or_default()
    }

    fn set_fate(&mut self, number: u32, fate: Fate) {
        while self.fates.len() <= number as usize {
            self.fates.push(Fate::default());
        }
        if let Some(known) = self.fates.get_mut(number as usize) {
            *known = fate;
        }
    }

    fn broker(&self) -> NodeId {
        broker_id(self.workers.len() as u16)
    }

    fn note_if_missing(&mut self, number: u32) {
        if self.fate(number).is_missing() && !self.missing.contains(&number) {
            self.missing.push(number);
        }
    }

    /// Judges one message's history, in which a value is a queue's position. A copy that the broker
    /// still has counts as taken out, as if the queue had been drained. Losses count only once the
    /// message `is_at_rest`.
    fn tally(&mut self, number: u32, node: NodeId, is_at_rest: bool, found: &mut Findings) {
        let mut fate = self.fate(number);
        let outcome = if fate.is_confirmed { Outcome::Ok } else { Outcome::Info };
        let (mut puts, mut taken) = (Vec::new(), Vec::new());
        for (value, copy) in (0..).zip(fate.copies) {
            if fate.is_published && copy.is_routed {
                puts.push(Add { value, called: 0, returned: 0, outcome });
            }
            let times = copy.times_processed.max(copy.is_stored.into());
            taken.extend(core::iter::repeat_n(value, times.into()));
        }
        let tally = total_queue(&puts, &taken);
        let mut report = |check, queues: &[i64], what: &str| {
            if let Some(queue) = queues.first() {
                let statement = format!("Message m{number} in q{} {what}.", queue + 1);
                let done = Event::Done.cited().epoch(*queue as u64 + 1).index(number.into());
                found.push(violation(check, node, number, statement).cite(done.previous()));
            }
        };
        report(Invariant::NotRepeated, &tally.duplicated, "was processed twice");
        report(Invariant::NotInvented, &tally.unexpected, "was never published to that queue");
        if is_at_rest {
            report(Invariant::NotLost, &tally.lost, "was confirmed, but is gone unprocessed");
            tally.lost.iter().for_each(|queue| fate.copies[*queue as usize].is_lost = true);
            self.set_fate(number, fate);
        }
    }

    fn on_event(&mut self, node: NodeId, mark: Mark, found: &mut Findings) {
        let number = mark.index as u32;
        let mut fate = self.fate(number);
        let worker = mark.peer.and_then(|peer| self.workers.get_mut(peer.index()));
        match (Event::at(mark.event), worker) {
            (Some(Event::Publish), _) => {
                self.set_fate(
                    number,
                    Fate { is_published: true, is_reused: fate.is_enqueued, ..fate },
                );
            }
            (Some(Event::Confirm), _) => {
                self.examined.note(Invariant::NotLost.index());
                if fate.is_reused {
                    let statement = format!(
                        "Message m{number} was confirmed, but discarded as a retry of an older one."
                    );
                    found.push(violation(Invariant::NotLost, node, number, statement));
                }
                self.set_fate(number, Fate { is_confirmed: true, ..fate });
                self.note_if_missing(number);
            }
            (Some(Event::Done), _) => {
                let times = &mut fate.copies[mark.epoch as usize - 1].times_processed;
                *times = times.saturating_add(1);
                self.processed += 1;
                self.set_fate(number, fate);
                self.tally(number, node, false, found);
            }
            (Some(Event::Deliver | Event::Redeliver), Some(worker)) => {
                worker.unacknowledged += 1;
                self.examined.note(Invariant::Prefetch.index());
                self.examined.note(Invariant::DeliveryLimit.index());
                let (count, prefetch) = (worker.unacknowledged, worker.prefetch);
                if let Some(consumer) = mark.peer.filter(|_| count > prefetch.into()) {
                    let name = server_name(consumer);
                    let statement = format!(
                        "{name} has {count} unacknowledged messages, but its prefetch is {prefetch}."
                    );
                    found.push(violation(Invariant::Prefetch, consumer, number, statement));
                }
            }
            (Some(Event::Ack | Event::Nack | Event::Expire), Some(worker)) => {
                worker.unacknowledged = worker.unacknowledged.saturating_sub(1);
            }
            _ => {}
        }
    }

    fn read_records(&mut self, records: &Chunked<Record>, found: &mut Findings) {
        let Some(config) = self.config.clone() else { return };
        for record in records.iter_from(self.records_read) {
            match record {
                Record::Bind(queue, pattern) => self.bindings.push((*queue, pattern.clone())),
                Record::Enqueue(envelope, queues) => {
                    self.on_enqueue(&config, envelope, *queues, found);
                }
                Record::Update(update, number, queue) => {
                    self.on_update(&config, *update, *number, usize::from(*queue), found);
                }
                Record::Reserve(_) => {}
            }
        }
        self.records_read = records.len();
    }

    fn on_enqueue(
        &mut self,
        config: &Config,
        envelope: &Envelope,
        queues: u8,
        found: &mut Findings,
    ) {
        let (number, broker) = (envelope.number, self.broker());
        let mut fate = self.fate(number);
        let expected =
            if fate.is_enqueued { 0 } else { route(config, &self.bindings, &envelope.key) };
        if let Some(queue) = each_queue(queues ^ expected).next() {
            let got = if queues >> queue & 1 == 1 { "an extra copy" } else { "no copy" };
            let statement = format!("Queue q{} got {got} of message m{number}.", queue + 1);
            found.push(violation(Invariant::Routing, broker, number, statement));
        }
        (fate.is_enqueued, fate.is_reused) = (true, false);
        self.examined.note(Invariant::Routing.index());
        self.examined.add(Invariant::Length.index(), queues.count_ones().into());
        for queue in each_queue(queues).map(usize::from) {
            (fate.copies[queue].is_routed, fate.copies[queue].is_stored) = (true, true);
            self.lengths[queue] += 1;
            let (name, length, limit) = (queue + 1, self.lengths[queue], config.max_length);
            if length > limit {
                let statement =
                    format!("Queue q{name} holds {length} messages, but its limit is {limit}.");
                found.push(violation(Invariant::Length, broker, number, statement));
            }
        }
        self.set_fate(number, fate);
        if !self.recent.contains(envelope) {
            self.recent.push(envelope.clone());
        }
        if self.recent.len() > RECENT_MAX {
            self.recent.remove(0);
        }
    }

    fn on_update(
        &mut self,
        config: &Config,
        update: Update,
        number: u32,
        queue: usize,
        found: &mut Findings,
    ) {
        let mut fate = self.fate(number);
        let copy = &mut fate.copies[queue];
        match update {
            Update::Deliver => copy.deliveries = copy.deliveries.saturating_add(1),
            Update::Remove => copy.is_stored = false,
            Update::DeadLetter => copy.is_dead_letter = true,
        }
        let (count, limit) = (copy.deliveries, config.delivery_limit);
        if update != Update::Deliver {
            self.lengths[queue] = self.lengths[queue].saturating_sub(1);
        } else if count > limit {
            let statement =
                format!("Message m{number} was delivered {count} times, but the limit is {limit}.");
            found.push(violation(Invariant::DeliveryLimit, self.broker(), number, statement));
        }
        self.set_fate(number, fate);
        self.note_if_missing(number);
    }

    /// Whether a message that the broker has deleted can still reach a consumer, or is with one.
    fn may_be_processed(&self, number: u32, kernel: &Kernel) -> bool {
        // A delivery waits inside the broker until the deletion is synced.
        let disk = &kernel.node(self.broker()).disk;
        self.workers.iter().any(|worker| worker.held.contains(&number))
            || disk.durable < disk.written
            || is_in_transit(kernel, number)
    }
}

impl Checker<Node> for Invariants {
    fn new(servers: u16) -> Invariants {
        Invariants {
            workers: alloc::vec![Worker::default(); servers.into()],
            ..Invariants::default()
        }
    }

    fn booted(&mut self, id: NodeId, node: &Node, _: &Chunked<Record>) {
        match node {
            Node::Broker(broker) => self.config = Some(broker.config.clone()),
            Node::Consumer(it) => self.workers[id.index()].prefetch = it.config.prefetch,
            Node::Producer(_) => {}
        }
    }

    fn after_handler(
        &mut self,
        id: NodeId,
        node: &Node,
        effects: &[EffectOf<Node>],
        _: &Kernel,
        found: &mut Findings,
    ) {
        if let Node::Consumer(consumer) = node {
            let held = &mut self.workers[id.index()].held;
            held.clear();
            held.extend(consumer.held.iter().map(|delivery| delivery.envelope.number));
        }
        for effect in effects {
            if let Effect::Mark(mark) = effect {
                self.on_event(id, *mark, found);
            }
        }
    }

    fn after_effects(
        &mut self,
        id: NodeId,
        records: &Chunked<Record>,
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        if id == self.broker() {
            self.read_records(records, found);
        }
        self.judge_missing(kernel, found);
    }

    fn ended(&mut self, id: NodeId, records: &Chunked<Record>) {
        if let Some(worker) = self.workers.get_mut(id.index()) {
            worker.held.clear();
        }
        if id != self.broker() {
            return;
        }
        self.workers.iter_mut().for_each(|worker| worker.unacknowledged = 0);
        if records.len() == self.records_read {
            return;
        }
        // Some records are gone, so forget what the disk held and read the rest of it again.
        let numbers = 0..self.fates.len() as u32;
        for number in numbers.clone() {
            let mut fate = Fate { is_enqueued: false, ..self.fate(number) };
            for copy in &mut fate.copies {
                (copy.is_stored, copy.is_dead_letter, copy.deliveries) = (false, false, 0);
            }
            self.set_fate(number, fate);
        }
        (self.records_read, self.bindings, self.lengths) = Default::default();
        let (recent, examined) = (self.recent.clone(), self.examined.clone());
        self.read_records(records, &mut Findings::default());
        (self.recent, self.examined) = (recent, examined);
        numbers.for_each(|number| self.note_if_missing(number));
    }

    fn committed(&self) -> u64 {
        self.processed
    }

    fn heap_size(&self, later: Option<&Self>) -> usize {
        self.fates.weight(later.map(|later| &later.fates), |_| 0)
    }
}
