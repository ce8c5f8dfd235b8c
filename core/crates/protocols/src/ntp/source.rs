//! A time source. It answers each poll with the times at which the poll arrived and the reply was
//! sent, and keeps no other state about hosts.

use super::declare::Event;
use super::message::{Message, Reply};
use super::strata::Root;
use super::{Node, Timer};
use crate::kit::*;

/// A poll that has arrived but has not been answered yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Waiting {
    /// When to reply, by the monotonic clock, in µs.
    due_us: u64,
    from: NodeId,
    number: u64,
    origin: u64,
    received: u64,
}

/// A time source. Its state is kept only in memory.
#[derive(Clone, Debug, Hash)]
pub struct Source {
    /// The minimum and maximum time to process a poll, in µs.
    processing_us: (u64, u64),
    /// The unanswered polls, sorted by due time.
    waiting: Vec<Waiting>,
}

impl Source {
    /// Creates a source whose processing time is drawn at random from this range.
    pub fn new(processing_us: (u64, u64)) -> Source {
        Source { processing_us, waiting: Vec::new() }
    }

    /// Handles a poll, reading t2 on arrival.
    pub fn on_poll(&mut self, from: NodeId, number: u64, origin: u64, cx: &mut Context<Node>) {
        let (low, high) = self.processing_us;
        let takes_us = if low == high { low } else { cx.random(low, high) };
        let received = cx.wall_us();
        let due_us = cx.now_us() + takes_us;
        let waiting = Waiting { due_us, from, number, origin, received };
        if takes_us == 0 {
            return answer(&waiting, cx);
        }
        cx.event(Event::Work).peer(from).epoch(takes_us).index(number).emit();
        let index = self.waiting.partition_point(|other| other.due_us <= due_us);
        self.waiting.insert(index, waiting);
        self.arm_timer(cx);
    }

    /// Sends the replies that are due.
    pub fn on_due(&mut self, cx: &mut Context<Node>) {
        let due = self.waiting.partition_point(|waiting| waiting.due_us <= cx.now_us());
        for waiting in self.waiting.drain(..due).collect::<Vec<_>>() {
            answer(&waiting, cx);
        }
        self.arm_timer(cx);
    }

    fn arm_timer(&self, cx: &mut Context<Node>) {
        if let Some(next) = self.waiting.first() {
            cx.set_timer(Timer::Answer, next.due_us.saturating_sub(cx.now_us()));
        }
    }

    /// The number of unanswered polls.
    pub fn waiting(&self) -> usize {
        self.waiting.len()
    }
}

/// Reads t3 and sends the reply.
fn answer(waiting: &Waiting, cx: &mut Context<Node>) {
    let Waiting { number, origin, received, .. } = *waiting;
    let (transmitted, root) = (cx.wall_us(), Root::default());
    let reply = Reply { number, origin, received, transmitted, stratum: 1, root };
    cx.send(waiting.from, Message::Stamps(reply), WriteId::NONE);
}
