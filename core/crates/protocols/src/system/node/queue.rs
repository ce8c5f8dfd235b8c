//! A message queue with at-least-once delivery. Each worker part has its own copy of every message,
//! and each of its instances gets as many at once as it has workers, or more if they do not block.

use super::io::{Alarm, Io};
use super::mirrors::{self, Mirrors};
use crate::common::parts::paged_map::PagedMap;
use crate::common::traffic::alarms::AlarmId;
use crate::kit::*;
use crate::system::declare::{Event, Rule};
use crate::system::message::{Message, Mirroring, Outcome, Record, Reply, Request};
use crate::system::plan::PartPlan;
use crate::system::report::{Attempt, Report, Ticket};
use alloc::collections::{BTreeMap, BTreeSet};
use happens_before_sim::design::{PartId, Setting, Verb};

/// How often the queue probes silent consumers, and reports its lag.
const TICK_US: u64 = ms(250);
/// The low bits of a delivery's attempt number count the message's deliveries.
const DELIVERY_BITS: u32 = 16;

/// The message that an attempt delivers. A message's number is the time at which it was published,
/// or a little more if several were published in one microsecond.
pub fn message_number(attempt: u64) -> u64 {
    attempt >> DELIVERY_BITS
}

#[derive(Clone, Copy, Default)]
struct Consumer {
    unanswered: usize,
    /// It let a delivery time out, so it gets no more until it is heard from.
    is_silent: bool,
}

/// The messages for one worker part. Each is in `hidden`, in `due`, or from `next` on.
#[derive(Clone, Default)]
struct Subscription {
    /// Its position among the queue's links.
    index: u16,
    worker: PartId,
    /// Each with the number of its deliveries.
    messages: PagedMap<(Rc<Request>, u16), 18>,
    /// The messages of each other copy of the queue. They move to `messages` if that one fails.
    standby: Vec<PagedMap<Rc<Request>, 18>>,
    next: u64,
    /// Within their visibility timeout, with the delivery until that is answered.
    hidden: BTreeMap<u64, (AlarmId, Option<Attempt>)>,
    /// To be delivered again.
    due: BTreeSet<u64>,
    consumers: Vec<Consumer>,
    turn: u16,
    scaled: u16,
}

#[derive(Clone)]
pub struct Broker {
    subscriptions: Vec<Subscription>,
    last_number: u64,
    mirrors: Mirrors,
}

impl Broker {
    pub(super) fn boot(disk: Disk<Record>, io: &mut Io) -> Result<Broker, BootError> {
        let links = io.plan.links[io.part.links.clone()].iter().zip(0..);
        let subscriptions = links.map(|(link, index)| {
            let consumers = alloc::vec![Consumer::default(); io.plan.parts[link.to].nodes.len()];
            let standby = alloc::vec![PagedMap::default(); io.part.copies().into()];
            Subscription { index, worker: link.to, consumers, standby, ..Subscription::default() }
        });
        let mut broker = Broker {
            subscriptions: subscriptions.collect(),
            last_number: io.now_us,
            mirrors: Mirrors::new(io),
        };
        replay(disk, |record, _| match *record {
            Record::Enqueued(number, ref request) => broker.enqueue(number, request, io),
            Record::Delivered(number, index) => {
                _ = broker.subscriptions[usize::from(index)].count_delivery(number)
            }
            Record::Removed(number, index) => {
                _ = broker.subscriptions[usize::from(index)].forget(number, io)
            }
            _ => {}
        })?;
        io.after(TICK_US, Alarm::Tick);
        Ok(broker)
    }

    fn enqueue(&mut self, number: u64, request: &Rc<Request>, io: &Io) {
        self.last_number = self.last_number.max(number);
        for subscription in &mut self.subscriptions {
            if mirrors::is_own(number, io) {
                subscription.messages.or_insert((number, 0), (request.clone(), 0));
            } else if subscription.messages.get((number, 0)).is_none() {
                subscription.standby[usize::from(mirrors::home_of(number, io))]
                    .or_insert((number, 0), request.clone());
            }
        }
    }

    pub(super) fn publish(&mut self, ticket: &Ticket, io: &mut Io) {
        if self.longest() as u64 >= io.get(Setting::Size) {
            return io.answer(ticket, Reply::of(Outcome::Full));
        }
        let mut number = (self.last_number + 1).max(io.now_us);
        while !mirrors::is_own(number, io) {
            number += 1;
        }
        let request = Rc::new(ticket.request);
        self.enqueue(number, &request, io);
        store(Record::Enqueued(number, request.clone()), io);
        io.report(Report::Enqueued { number, stamp: ticket.request.stamp });
        self.mirrors.publish(number, ticket, &request, io);
        self.dispatch(io);
    }

    fn on_news(&mut self, from: NodeId, news: &Mirroring, io: &mut Io) {
        self.mirrors.on_news(from, news, io);
        match *news {
            Mirroring::Store(number, ref request) => {
                self.enqueue(number, request, io);
                store(Record::Enqueued(number, request.clone()), io);
                io.report(Report::Mirrored(number));
                io.send_synced(from, Message::Mirror(Mirroring::Stored(number)));
            }
            Mirroring::Removed(number, index) => {
                _ = self.subscriptions[usize::from(index)].drop_copy(number, false, io)
            }
            _ => {}
        }
    }

    /// Sends the other copies a heartbeat, and takes over the messages that they no longer look after.
    fn tick_mirrors(&mut self, io: &mut Io) {
        let own = |it: &Subscription| {
            it.messages.iter().map(|(key, _)| key.0).find(|it| mirrors::is_own(*it, io))
        };
        let oldest = self.subscriptions.iter().filter_map(own).min().unwrap_or(io.now_us);
        self.mirrors.tick(oldest, io);
        for subscription in &mut self.subscriptions {
            for (home, standby) in subscription.standby.iter_mut().enumerate() {
                let below = self.mirrors.orphaned_below(home, io);
                for key in
                    Vec::from_iter(standby.iter().map(|it| it.0).take_while(|it| it.0 < below))
                {
                    standby
                        .remove(key)
                        .into_iter()
                        .for_each(|it| _ = subscription.messages.or_insert(key, (it, 0)));
                    subscription.due.insert(key.0);
                }
            }
        }
        self.dispatch(io);
    }

    pub(super) fn on_message(&mut self, from: NodeId, message: &Message, io: &mut Io) {
        if let Message::Mirror(news) = message {
            return self.on_news(from, news, io);
        }
        let worker = io.plan.part_of(from);
        let Some(it) = self.subscriptions.iter_mut().find(|it| it.worker == worker.id) else {
            return;
        };
        match message {
            Message::Scale { instances } => it.scaled = *instances,
            Message::Healthy => it.consumer(from, worker).is_silent = false,
            Message::Reply(attempt, reply) => {
                it.consumer(from, worker).is_silent = reply.outcome == Outcome::Down;
                it.on_reply(*attempt, reply.outcome, io);
            }
            _ => {}
        }
        self.dispatch(io);
    }

    pub(super) fn on_alarm(&mut self, alarm: Alarm, io: &mut Io) {
        if let Alarm::Visible(number, index) = alarm {
            self.subscriptions[usize::from(index)].expire(number, io);
            return self.dispatch(io);
        }
        self.subscriptions.iter().for_each(|subscription| subscription.tick(io));
        if io.part.copies() > 1 {
            self.tick_mirrors(io);
        }
        io.after(TICK_US, Alarm::Tick);
    }

    pub(super) fn dispatch(&mut self, io: &mut Io) {
        for subscription in &mut self.subscriptions {
            while subscription.deliver_next(io).is_some() {}
        }
    }

    pub fn holds(&self, number: u64, worker: PartId) -> bool {
        let has = |it: &Subscription| {
            it.messages.get((number, 0)).is_some()
                || it.standby.iter().any(|it| it.get((number, 0)).is_some())
        };
        self.subscriptions.iter().any(|it| it.worker == worker && has(it))
    }

    /// The most messages that it holds for one worker part.
    pub(super) fn longest(&self) -> usize {
        self.subscriptions.iter().map(|it| it.messages.len()).max().unwrap_or(0)
    }

    /// The messages that no consumer is working on.
    pub(super) fn waiting(&self) -> usize {
        let unanswered = |it: &Subscription| it.consumers.iter().map(|it| it.unanswered).sum();
        self.subscriptions.iter().map(|it| it.messages.len().saturating_sub(unanswered(it))).sum()
    }

    pub(super) fn heap_size(&self, later: Option<&Broker>) -> usize {
        let size = |it: &Subscription| {
            let later = later.map(|later| &later.subscriptions[usize::from(it.index)]);
            let standby = it
                .standby
                .iter()
                .enumerate()
                .map(|(home, own)| own.heap_size(later.map(|it| &it.standby[home])));
            it.messages.heap_size(later.map(|it| &it.messages))
                + standby.sum::<usize>()
                + 2 * (it.hidden.len() * size_of::<Attempt>() + it.due.len() * size_of::<u64>())
        };
        self.subscriptions.iter().map(size).sum::<usize>() + self.mirrors.heap_size()
    }
}

fn store(record: Record, io: &mut Io) {
    if io.is_on(Setting::Durable) {
        io.cx.write(record);
    }
}

impl Subscription {
    fn consumer(&mut self, node: NodeId, worker: &PartPlan) -> &mut Consumer {
        &mut self.consumers[usize::from(worker.index_of(node))]
    }

    fn oldest_ready(&self) -> Option<u64> {
        let numbers = || self.messages.iter_from((self.next, 0)).map(|(key, _)| key.0);
        // A message that was taken over from another copy may be newer than `next`.
        let oldest_new = || numbers().find(|it| !self.hidden.contains_key(it));
        self.due.first().copied().or_else(oldest_new)
    }

    fn count_delivery(&mut self, number: u64) -> Option<(Request, u16)> {
        let (request, deliveries) = self.messages.get_mut((number, 0))?;
        *deliveries = deliveries.saturating_add(1);
        Some((**request, *deliveries))
    }

    fn deliver_next(&mut self, io: &mut Io) -> Option<()> {
        let (number, worker) = (self.oldest_ready()?, &io.plan.parts[self.worker]);
        let may_queue = !worker.tuning.is_on(Setting::Blocking);
        let prefetch = worker.work.workers + if may_queue { worker.work.queue } else { 0 };
        let in_use = worker.in_use(self.scaled);
        self.turn = (1..=in_use).map(|step| (self.turn + step) % in_use).find(|&index| {
            let consumer = self.consumers[usize::from(index)];
            !consumer.is_silent && consumer.unanswered < prefetch
        })?;
        let to = worker.node(self.turn);
        if !self.due.remove(&number) {
            self.next = self.next.max(number + 1);
        }
        let (published, deliveries) = self.count_delivery(number)?;
        let action =
            &io.part.programs[&published.request_type].stages[0][0][usize::from(self.index)];
        let request = Request {
            request_type: action.step.request_type? as u16,
            verb: Verb::Call,
            effects: published.effects.plus(action.effects_before, 1),
            deadline_us: u64::MAX,
            is_retry: deliveries > 1,
            ..published
        };
        let attempt = Attempt {
            number: number << DELIVERY_BITS | u64::from(deliveries),
            link: action.link?,
            to: Some(to),
            request,
            sent_us: io.now_us,
        };
        io.send(to, Message::Request(attempt.number, request));
        io.report(Report::Sent { attempt, parent: None });
        io.report(Report::Lag(io.now_us.saturating_sub(number)));
        self.consumer(to, worker).unanswered += 1;
        let timeout = io.after(io.get(Setting::RedeliverAfter), Alarm::Visible(number, self.index));
        self.hidden.insert(number, (timeout, Some(attempt)));
        if !io.config.rules.is_on(Rule::KeepUntilProcessed) {
            self.remove(number, false, io);
        } else if io.is_on(Setting::MaxDeliveries) {
            store(Record::Delivered(number, self.index), io);
        }
        Some(())
    }

    /// An acknowledgement counts even if it is late. After an error, the message stays hidden until
    /// its timeout, so that a failing worker is not asked again at once.
    fn on_reply(&mut self, attempt: u64, outcome: Outcome, io: &mut Io) {
        let number = message_number(attempt);
        if let Some((timeout, open)) = self.hidden.get_mut(&number) {
            let answered = open.take_if(|it| it.number == attempt);
            if outcome.is_success() && open.is_none() {
                io.cancel(*timeout);
                self.hidden.remove(&number);
            }
            self.end_delivery(answered, outcome, io);
        }
        if outcome.is_success() {
            self.remove(number, false, io);
        }
    }

    fn end_delivery(&mut self, attempt: Option<Attempt>, outcome: Outcome, io: &mut Io) {
        let Some(attempt @ Attempt { to: Some(to), .. }) = attempt else { return };
        let consumer = self.consumer(to, io.plan.part_of(to));
        consumer.unanswered -= 1;
        consumer.is_silent |= outcome == Outcome::Timeout;
        io.report(Report::Returned { attempt, outcome, token: 0 });
    }

    fn expire(&mut self, number: u64, io: &mut Io) {
        let unanswered = self.hidden.remove(&number).and_then(|(_, attempt)| attempt);
        self.end_delivery(unanswered, Outcome::Timeout, io);
        let Some(&(_, deliveries)) = self.messages.get((number, 0)) else { return };
        if (1..=u64::from(deliveries)).contains(&io.get(Setting::MaxDeliveries)) {
            io.cx.event(Event::DeadLetter).emit();
            self.remove(number, true, io);
        } else {
            self.due.insert(number);
        }
    }

    fn remove(&mut self, number: u64, is_dead_letter: bool, io: &mut Io) {
        if self.drop_copy(number, is_dead_letter, io) {
            mirrors::tell_others(&Mirroring::Removed(number, self.index), io);
        }
    }

    /// Returns whether this copy of the queue had the message.
    fn drop_copy(&mut self, number: u64, is_dead_letter: bool, io: &mut Io) -> bool {
        let had_it = self.forget(number, io);
        if had_it {
            store(Record::Removed(number, self.index), io);
            io.report(Report::Removed { number, worker: self.worker, is_dead_letter });
        }
        had_it
    }

    fn forget(&mut self, number: u64, io: &Io) -> bool {
        self.due.remove(&number);
        let standby = &mut self.standby[usize::from(mirrors::home_of(number, io))];
        self.messages.remove((number, 0)).is_some() || standby.remove((number, 0)).is_some()
    }

    fn tick(&self, io: &mut Io) {
        if let Some(number) = self.oldest_ready() {
            io.report(Report::Lag(io.now_us.saturating_sub(number)));
        }
        for (_, index) in self.consumers.iter().zip(0..).filter(|(it, _)| it.is_silent) {
            io.send(io.plan.parts[self.worker].node(index), Message::Probe);
        }
    }
}
