//! The service. It runs the lines of `Config::service_code` for each request, and repeats a line
//! until it succeeds. It has no disk, so a crash abandons each request at its current line.

use super::data::{Answer, Change};
use super::declare::{Config, Event, Mode, State};
use super::message::{Message, Notice, Outcome, Record, Step};
use super::{Node, Timer};
use crate::common::parts::numbered::NumberSet;
use crate::kit::*;

/// So many requests are handled at once.
const SLOTS: usize = 8;

/// How far a node has come with one change.
#[derive(Clone)]
pub(super) struct Progress {
    pub change: Change,
    /// A position in the node's code.
    pub line: usize,
    /// The previous line is done, and this one has not started.
    pub is_in_gap: bool,
}

impl Progress {
    pub fn new(change: Change) -> Progress {
        Progress { change, line: 0, is_in_gap: false }
    }

    /// Whether it waits for the result of this step for this change.
    pub fn awaits(&self, code: &[Step], step: Step, number: u32) -> bool {
        !self.is_in_gap && code[self.line] == step && self.change.number == number
    }

    /// Enters the gap before the next line, and says whether there is such a line.
    pub fn advance(
        &mut self,
        code: &[Step],
        slot: u8,
        gap_us: u64,
        cx: &mut Context<Node>,
    ) -> bool {
        cx.cancel_timer(Timer::Retry(slot));
        (self.line, self.is_in_gap) = (self.line + 1, true);
        if self.line < code.len() {
            cx.set_timer(Timer::Gap(slot), gap_us);
        }
        self.line < code.len()
    }
}

#[derive(Clone)]
struct Job {
    client: NodeId,
    progress: Progress,
    /// The key's version in the database's latest reply.
    version: u32,
}

/// The memory of one instance of the service.
#[derive(Clone)]
pub struct Service {
    pub(super) config: Rc<Config>,
    jobs: Vec<Option<Job>>,
    /// The requests that have arrived, so that the network cannot make one run twice.
    seen: NumberSet,
}

impl Actor<Node> for Service {
    fn boot(
        config: &Rc<Config>,
        _: Disk<Record>,
        _: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        let jobs = alloc::vec![None; SLOTS];
        Ok(Service { config: config.clone(), jobs, seen: NumberSet::default() })
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        match *message {
            Message::Request(ref change) => self.start(from, change, cx),
            Message::Result { step, number, outcome } => self.on_result(step, number, outcome, cx),
            Message::Confirm { number } => {
                if let Some(slot) = self.slot_awaiting(Step::Publish, number) {
                    cx.event(Event::Published).index(number.into()).emit();
                    self.next_line(slot, cx);
                }
            }
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        if let Timer::Gap(slot) | Timer::Retry(slot) = timer {
            self.run_line(slot, cx);
        }
    }

    fn status(&self) -> NodeStatus {
        State::Service.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        let is_in_gap = |job: &Option<Job>| job.as_ref().is_some_and(|it| it.progress.is_in_gap);
        let arc = self.jobs.iter().position(is_in_gap).map(|slot| Timer::Gap(slot as u8));
        Inspection { arc, ..Inspection::default() }.field("requests", self.in_progress().count())
    }
}

impl Service {
    pub(super) fn in_progress(&self) -> impl Iterator<Item = &Progress> {
        self.jobs.iter().flatten().map(|job| &job.progress)
    }

    fn start(&mut self, client: NodeId, change: &Change, cx: &mut Context<Node>) {
        if !self.seen.insert(change.number) {
            return;
        }
        let Some(slot) = self.jobs.iter().position(Option::is_none) else {
            let reply = Message::Reply { number: change.number, answer: Answer::Busy, version: 0 };
            return cx.send(client, reply, WriteId::NONE);
        };
        self.jobs[slot] = Some(Job { client, progress: Progress::new(change.clone()), version: 0 });
        self.run_line(slot as u8, cx);
    }

    fn run_line(&mut self, slot: u8, cx: &mut Context<Node>) {
        let Some(Job { progress, version, .. }) = &mut self.jobs[usize::from(slot)] else { return };
        progress.is_in_gap = false;
        let (change, nodes) = (progress.change.clone(), self.config.nodes);
        let (to, message) = match self.config.service_code()[progress.line] {
            Step::Publish => (nodes.broker, Message::Publish(Notice { id: change.number, change })),
            step => (Some(nodes.database), Message::Statement { step, change, version: *version }),
        };
        if let Some(to) = to {
            cx.send(to, message, WriteId::NONE);
        }
        cx.set_timer(Timer::Retry(slot), self.config.retry_us);
    }

    fn slot_awaiting(&self, step: Step, number: u32) -> Option<u8> {
        let awaits = |job: &Job| job.progress.awaits(self.config.service_code(), step, number);
        self.jobs.iter().position(|job| job.as_ref().is_some_and(awaits)).map(|slot| slot as u8)
    }

    fn on_result(&mut self, step: Step, number: u32, outcome: Outcome, cx: &mut Context<Node>) {
        let Some(slot) = self.slot_awaiting(step, number) else { return };
        let Some(job) = &mut self.jobs[usize::from(slot)] else { return };
        match outcome {
            Outcome::Done(1..) if step == Step::Load && job.progress.change.is_registration() => {
                self.finish(slot, Answer::Taken, cx);
            }
            Outcome::Done(version) => {
                job.version = version;
                if matches!(step, Step::Save | Step::Commit) {
                    cx.event(Event::Saved).index(number.into()).emit();
                }
                self.next_line(slot, cx);
            }
            Outcome::AlreadyCommitted(version) => {
                job.version = version;
                self.finish(slot, Answer::Ok, cx);
            }
            Outcome::Conflict if self.config.mode != Mode::EventStore => {
                self.finish(slot, Answer::Taken, cx);
            }
            // With an event store, starting over loads the stream again and decides afresh.
            Outcome::Conflict | Outcome::RolledBack => {
                job.progress.line = 0;
                self.run_line(slot, cx);
            }
        }
    }

    fn next_line(&mut self, slot: u8, cx: &mut Context<Node>) {
        let Some(job) = &mut self.jobs[usize::from(slot)] else { return };
        if !job.progress.advance(self.config.service_code(), slot, self.config.gap_us, cx) {
            self.finish(slot, Answer::Ok, cx);
        }
    }

    fn finish(&mut self, slot: u8, answer: Answer, cx: &mut Context<Node>) {
        let Some(job) = self.jobs[usize::from(slot)].take() else { return };
        cx.cancel_timer(Timer::Retry(slot));
        let (number, version) = (job.progress.change.number, job.version);
        cx.send(job.client, Message::Reply { number, answer, version }, WriteId::NONE);
    }
}
