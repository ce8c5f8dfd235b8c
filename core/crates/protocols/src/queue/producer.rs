//! A producer. It does not wait for one confirm before it publishes the next message, so its load
//! does not fall when the system slows down.

use super::declare::{Config, Event, State};
use super::message::{Answer, Envelope, Message, Record, Request};
use super::{Node, Timer, broker_id};
use crate::common::parts::numbered::message_number;
use crate::kit::*;
use alloc::collections::VecDeque;

/// One write reserves so many message numbers.
const RESERVED_AT_ONCE: u64 = 100;

/// A message to the broker that has had no reply.
#[derive(Clone)]
struct Unanswered {
    message: Message,
    /// The operation that waits for it, unless the producer published it by itself.
    request: Option<RequestId>,
    attempts: u32,
    retry_at_us: u64,
}

/// A producer's memory.
#[derive(Clone)]
pub struct Producer {
    config: Rc<Config>,
    /// Messages per second.
    pub(super) rate: u64,
    /// How many message numbers are used up. It never exceeds `reserved`, which is on disk.
    used: u64,
    reserved: u64,
    /// In the order of `retry_at_us`.
    unanswered: VecDeque<Unanswered>,
    pub(super) confirmed: u64,
    pub(super) rejected: u64,
}

impl Actor<Node> for Producer {
    const ROLE: Role = Role::Client;

    fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        let mut reserved = 0;
        replay(disk, |record, _| {
            if let Record::Reserve(count) = record {
                reserved = *count;
            }
        })?;
        let mut producer = Producer {
            config: config.clone(),
            rate: config.rate,
            used: reserved,
            reserved,
            unanswered: VecDeque::new(),
            confirmed: 0,
            rejected: 0,
        };
        producer.reserve_numbers(cx);
        producer.schedule_arrival(cx);
        Ok(producer)
    }

    fn on_request(&mut self, id: RequestId, request: &Request, cx: &mut Context<Node>) {
        match request.clone() {
            Request::Publish(key) => self.publish(key, Some(id), cx),
            Request::Bind(queue, pattern) => {
                self.send(Message::Bind { request: id.number, queue, pattern }, Some(id), 1, cx);
            }
            Request::Rate(rate) => {
                self.rate = rate;
                self.schedule_arrival(cx);
                finish(id, Answer::Ok, cx);
            }
        }
    }

    fn on_message(&mut self, _: NodeId, message: &Message, cx: &mut Context<Node>) {
        match *message {
            Message::Confirm { number, answer } => self.on_confirm(number, answer, cx),
            Message::Bound { request, answer } => {
                let is_it = |it: &Unanswered| it.request.is_some_and(|id| id.number == request);
                if let Some(place) = self.unanswered.iter().position(is_it) {
                    self.complete(place, answer, cx);
                }
            }
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        match timer {
            Timer::Arrival => {
                self.publish("job".into(), None, cx);
                self.schedule_arrival(cx);
            }
            Timer::Retry => self.retry(cx),
            _ => {}
        }
    }

    fn status(&self) -> NodeStatus {
        State::Producer.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        Inspection::default()
            .field("rate", self.rate)
            .field("unconfirmed", self.unanswered.len())
            .field("confirmed", self.confirmed)
            .field("rejected", self.rejected)
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        self.unanswered.len() * size_of::<Unanswered>()
    }
}

impl Producer {
    /// Exponential gaps make the arrivals a Poisson process.
    fn schedule_arrival(&self, cx: &mut Context<Node>) {
        match secs(1).checked_div(self.rate) {
            Some(mean_us) => {
                let gap_us = exponential(cx, mean_us);
                cx.set_timer(Timer::Arrival, gap_us);
            }
            None => cx.cancel_timer(Timer::Arrival),
        }
    }

    /// The broker recognises a retry by its number, so a restart must not reuse any.
    fn reserve_numbers(&mut self, cx: &mut Context<Node>) {
        if self.used == self.reserved {
            self.reserved += RESERVED_AT_ONCE;
            cx.write(Record::Reserve(self.reserved));
        }
    }

    fn publish(&mut self, key: Text, request: Option<RequestId>, cx: &mut Context<Node>) {
        self.used += 1;
        let number = message_number(cx.client_index(), self.config.producers.0, self.used);
        cx.event(Event::Publish).index(number.into()).emit();
        self.send(Message::Publish(Envelope { number, key }), request, 1, cx);
        self.reserve_numbers(cx);
    }

    fn send(
        &mut self,
        message: Message,
        request: Option<RequestId>,
        attempts: u32,
        cx: &mut Context<Node>,
    ) {
        cx.send(broker_id(cx.servers()), message.clone(), cx.written());
        let retry_at_us = cx.now_us() + self.config.retry.retry_us;
        self.unanswered.push_back(Unanswered { message, request, attempts, retry_at_us });
        self.schedule_retry(cx);
    }

    fn schedule_retry(&self, cx: &mut Context<Node>) {
        match self.unanswered.front() {
            Some(next) => cx.set_timer(Timer::Retry, next.retry_at_us.saturating_sub(cx.now_us())),
            None => cx.cancel_timer(Timer::Retry),
        }
    }

    fn retry(&mut self, cx: &mut Context<Node>) {
        let Some(oldest) = self.unanswered.pop_front() else { return };
        if oldest.attempts < self.config.retry.tries {
            cx.event(Event::Retry).index(oldest.message.number()).emit();
            return self.send(oldest.message, oldest.request, oldest.attempts + 1, cx);
        }
        if let Some(id) = oldest.request {
            cx.give_up(id);
        }
        self.schedule_retry(cx);
    }

    fn on_confirm(&mut self, number: u32, answer: Answer, cx: &mut Context<Node>) {
        let is_it = |it: &Unanswered| it.message.number() == u64::from(number);
        let Some(place) = self.unanswered.iter().position(is_it) else { return };
        if answer == Answer::Ok {
            self.confirmed += 1;
            cx.event(Event::Confirm).index(number.into()).emit();
        } else {
            self.rejected += 1;
        }
        self.complete(place, answer, cx);
    }

    fn complete(&mut self, place: usize, answer: Answer, cx: &mut Context<Node>) {
        if let Some(id) = self.unanswered.remove(place).and_then(|it| it.request) {
            finish(id, answer, cx);
        }
        self.schedule_retry(cx);
    }
}

fn finish(id: RequestId, answer: Answer, cx: &mut Context<Node>) {
    // The machine has only one state. Saying so spares the simulator a search for each reply.
    cx.read_at(0, id);
    cx.reply(id, answer, WriteId::NONE);
}
