//! A service's decisions on their way to the audit log. Each is stored first, and then sent until
//! the authorization server acknowledges it, so a service can keep working while it is cut off.

use super::super::message::{Call, Decision};
use super::super::rules::Rule;
use super::super::{AUTHORITY, Answer, Config, Message, Node, Record, Timer};
use crate::kit::*;
use alloc::collections::VecDeque;

/// A message has at most this many decisions, so that a long outage does not make retries large.
const BATCH_MAX: usize = 32;

#[derive(Clone, Debug, Default)]
pub struct Outbox {
    /// The number of the latest decision.
    pub decided: u64,
    /// How many of the decisions allowed an access.
    pub allowed: u64,
    /// The unacknowledged decisions. Their numbers are consecutive, and end with `decided`.
    queue: VecDeque<Decision>,
}

impl Outbox {
    pub fn unlogged(&self) -> usize {
        self.queue.len()
    }

    pub fn apply(&mut self, record: &Record) {
        match record {
            Record::Decided(decision) => {
                self.decided = decision.number;
                self.allowed += u64::from(decision.answer == Answer::Ok);
                self.queue.push_back(decision.clone());
            }
            Record::Shipped(number) => {
                self.queue.drain(..self.queue.partition_point(|it| it.number <= *number));
            }
            _ => {}
        }
    }

    /// Stores a decision, and returns its position on the disk.
    pub fn record(
        &mut self,
        call: &Call,
        answer: Answer,
        config: &Config,
        cx: &mut Context<Node>,
    ) -> WriteId {
        let decision = Decision { number: self.decided + 1, call: call.clone(), answer };
        let stored = self.store(Record::Decided(decision), cx);
        if self.queue.len() == 1 {
            self.ship(config, cx);
        }
        stored
    }

    /// Sends the oldest decisions, once they are on disk and their numbers cannot be used again.
    pub fn ship(&mut self, config: &Config, cx: &mut Context<Node>) {
        let Some(first) = self.queue.front() else { return cx.cancel_timer(Timer::Audit) };
        let is_complete = first.number + self.queue.len() as u64 == self.decided + 1;
        cx.ensure(is_complete, "the unacknowledged decisions have no gaps");
        let batch = self.queue.iter().take(BATCH_MAX).cloned().collect();
        cx.send(AUTHORITY, Message::Audit(batch), cx.written());
        if config.rules.is_on(Rule::RetryAudit) {
            cx.set_timer(Timer::Audit, config.timeout_us);
        } else {
            self.store(Record::Shipped(self.decided), cx);
        }
    }

    pub fn on_logged(&mut self, number: u64, config: &Config, cx: &mut Context<Node>) {
        if self.queue.front().is_some_and(|it| it.number <= number) {
            self.store(Record::Shipped(number), cx);
            self.ship(config, cx);
        }
    }

    fn store(&mut self, record: Record, cx: &mut Context<Node>) -> WriteId {
        self.apply(&record);
        cx.write(record)
    }
}
