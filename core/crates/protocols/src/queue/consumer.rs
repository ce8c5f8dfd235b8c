//! A consumer. It works on one message at a time, and buffers the rest of its prefetch.

use super::declare::{Config, Event, Rule, State};
use super::message::{Delivery, Message, Record};
use super::{Node, Timer, broker_id};
use crate::kit::*;
use alloc::collections::VecDeque;

/// Processing a message with this routing key always fails.
const POISON: &str = "poison";
/// So many delivery tags are remembered, to recognise what the network has duplicated.
const TAGS_MAX: usize = 128;
const HEARTBEATS_PER_TIMEOUT: u64 = 3;

/// A consumer's memory. It stores nothing on disk.
#[derive(Clone)]
pub struct Consumer {
    pub(super) config: Rc<Config>,
    pub(super) broker: NodeId,
    /// Drawn at each boot. Like a connection, it keeps out deliveries meant for an earlier process.
    session: u64,
    /// The consumer is working on the first one.
    pub(super) held: VecDeque<Delivery>,
    recent_tags: VecDeque<u64>,
    /// The highest tag that has left `recent_tags`. Deliveries up to it are ignored.
    forgotten_tag: u64,
    processed: u64,
}

impl Actor<Node> for Consumer {
    fn boot(
        config: &Rc<Config>,
        _: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        let consumer = Consumer {
            config: config.clone(),
            broker: broker_id(cx.servers()),
            session: cx.random(0, 1 << 62),
            held: VecDeque::new(),
            recent_tags: VecDeque::new(),
            forgotten_tag: 0,
            processed: 0,
        };
        consumer.send_heartbeat(cx);
        Ok(consumer)
    }

    fn on_message(&mut self, _: NodeId, message: &Message, cx: &mut Context<Node>) {
        let Message::Deliver { session, delivery } = message else { return };
        if *session == self.session && self.remember(delivery.tag) {
            self.held.push_back(delivery.clone());
            if self.held.len() == 1 {
                self.start_work(cx);
            }
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        match timer {
            Timer::Heartbeat => self.send_heartbeat(cx),
            Timer::Work => self.finish_work(cx),
            _ => {}
        }
    }

    fn status(&self) -> NodeStatus {
        State::Consumer.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        Inspection { arc: self.held.front().map(|_| Timer::Work), ..Inspection::default() }
            .field("holds", self.held.len())
            .field("processed", self.processed)
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        self.held.len() * size_of::<Delivery>() + self.recent_tags.len() * size_of::<u64>()
    }
}

impl Consumer {
    /// Whether this delivery arrives for the first time.
    fn remember(&mut self, tag: u64) -> bool {
        if tag <= self.forgotten_tag || self.recent_tags.contains(&tag) {
            return false;
        }
        if self.recent_tags.len() == TAGS_MAX {
            self.forgotten_tag = self.forgotten_tag.max(self.recent_tags.pop_front().unwrap_or(0));
        }
        self.recent_tags.push_back(tag);
        true
    }

    fn send_heartbeat(&self, cx: &mut Context<Node>) {
        let extends = self.config.rules.is_on(Rule::ExtendTimeout);
        let tags = self.held.iter().filter(|_| extends).map(|delivery| delivery.tag).collect();
        let (session, prefetch) = (self.session, self.config.prefetch);
        cx.send(self.broker, Message::Heartbeat { session, prefetch, tags }, WriteId::NONE);
        cx.set_timer(Timer::Heartbeat, self.config.visibility_us / HEARTBEATS_PER_TIMEOUT);
    }

    fn start_work(&self, cx: &mut Context<Node>) {
        let Some(Delivery { tag, queue, envelope }) = self.held.front() else { return };
        let (tag, number) = (*tag, envelope.number);
        cx.event(Event::Work).epoch(u64::from(queue + 1)).index(number.into()).emit();
        if !self.config.rules.is_on(Rule::AckAfterWork) {
            cx.send(self.broker, Message::Ack { tag, number }, WriteId::NONE);
        }
        let (least_us, most_us) = self.config.work_us;
        let work_us = if self.config.is_work_exponential {
            exponential(cx, least_us.midpoint(most_us))
        } else {
            cx.random(least_us, most_us)
        };
        cx.set_timer(Timer::Work, work_us);
    }

    fn finish_work(&mut self, cx: &mut Context<Node>) {
        let Some(Delivery { tag, queue, envelope }) = self.held.pop_front() else { return };
        let number = envelope.number;
        let (event, reply) = if &*envelope.key == POISON {
            (Event::Fail, Message::Nack { tag, number })
        } else {
            self.processed += 1;
            (Event::Done, Message::Ack { tag, number })
        };
        cx.event(event).epoch(u64::from(queue + 1)).index(number.into()).emit();
        if self.config.rules.is_on(Rule::AckAfterWork) {
            cx.send(self.broker, reply, WriteId::NONE);
        }
        self.start_work(cx);
    }
}
