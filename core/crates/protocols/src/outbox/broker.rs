//! The broker: one durable queue. It delivers its oldest event until the consumer acknowledges it,
//! and does not recognise an event that is published twice.

use super::declare::{Config, Event, State};
use super::message::{Message, Notice, Record};
use super::{Node, Timer};
use crate::kit::*;
use alloc::collections::VecDeque;

/// The broker's memory.
#[derive(Clone)]
pub struct Broker {
    config: Rc<Config>,
    /// Oldest first, each with the position of its record, which is also its delivery tag.
    pub(super) queue: VecDeque<(WriteId, Notice)>,
}

impl Actor<Node> for Broker {
    fn runs_on(config: &Config, cx: &Context<Node>) -> bool {
        Some(cx.id()) == config.nodes.broker
    }

    fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        let mut queue = VecDeque::new();
        replay(disk, |record, written| match record {
            Record::Enqueue(notice) => queue.push_back((written, notice.clone())),
            _ => drop(queue.pop_front()),
        })?;
        let broker = Broker { config: config.clone(), queue };
        broker.deliver(cx);
        Ok(broker)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        match *message {
            Message::Publish(ref notice) => {
                let number = notice.change.number;
                cx.event(Event::Enqueue).index(number.into()).emit();
                let written = cx.write(Record::Enqueue(notice.clone()));
                cx.send(from, Message::Confirm { number }, written);
                self.queue.push_back((written, notice.clone()));
                if self.queue.len() == 1 {
                    self.deliver(cx);
                }
            }
            Message::Ack { tag, number } if self.queue.front().is_some_and(|it| it.0.0 == tag) => {
                self.queue.pop_front();
                cx.write(Record::Dequeue(number));
                self.deliver(cx);
            }
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        if let Timer::Retry(_) = timer {
            self.deliver(cx);
        }
    }

    fn status(&self) -> NodeStatus {
        State::Broker.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        Inspection::default().field("queued", self.queue.len())
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        self.queue.len() * size_of::<(WriteId, Notice)>()
    }
}

impl Broker {
    fn deliver(&self, cx: &mut Context<Node>) {
        let Some((written, notice)) = self.queue.front().cloned() else {
            return cx.cancel_timer(Timer::Retry(0));
        };
        cx.send(self.config.nodes.consumer, Message::Deliver { tag: written.0, notice }, written);
        cx.set_timer(Timer::Retry(0), self.config.retry_us);
    }
}
