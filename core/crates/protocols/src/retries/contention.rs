//! Brooker's model of contention. Each writer reads a row's version and writes it back once. The
//! write fails if another came in between, and the writer then backs off and starts again.

use super::Node;
use super::declare::{Config, Event};
use crate::common::traffic::alarms::{AlarmId, Alarms};
use crate::common::traffic::service::{Outcome, Request, Rpc, State, Step, Timer};
use crate::kit::*;

pub const ROW: NodeId = NodeId(0);
/// The routes of requests. A write's key is the version that it expects.
const READ: u8 = 0;
const WRITE: u8 = 1;

/// The row, with optimistic concurrency control.
#[derive(Clone, Debug, Default)]
pub struct VersionedRow {
    pub version: u64,
}

impl Actor<Node> for VersionedRow {
    fn runs_on(_: &Config, _: &Context<Node>) -> bool {
        true
    }

    fn boot(_: &Rc<Config>, _: Disk<()>, _: &mut Context<Node>) -> Result<Self, BootError> {
        Ok(VersionedRow::default())
    }

    fn on_message(&mut self, from: NodeId, rpc: &Rpc, cx: &mut Context<Node>) {
        let Rpc::Request(Request { id, route, key, .. }) = *rpc else { return };
        let is_conflict = route == WRITE && key != self.version;
        self.version += u64::from(route == WRITE && !is_conflict);
        if route == WRITE {
            cx.measure(Observation::Served);
        }
        let outcome = if is_conflict { Outcome::Error } else { Outcome::Ok };
        cx.send(from, Rpc::Reply { id, outcome, value: self.version }, WriteId::NONE);
    }

    fn inspect(&self) -> Inspection<Timer> {
        Inspection::showing(self.version).field("version", self.version)
    }
}

#[derive(Clone, Copy, Debug, Default)]
struct Writer {
    /// The request that it waits for: its ID, its route and its timeout.
    awaited: Option<(u64, u8, AlarmId)>,
    failures: u32,
    is_done: bool,
    pause_us: u64,
}

/// What a writer is doing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stage {
    Competing,
    BackingOff,
    Done,
}

/// A client with many independent writers.
#[derive(Clone, Debug)]
pub struct Writers {
    pub config: Rc<Config>,
    /// The pauses that the latest handler began.
    pub log: Vec<Step>,
    pub writes: u64,
    pub done: usize,
    /// How long all of them took, once they are done.
    pub took_us: Option<u64>,
    writers: Vec<Writer>,
    /// Each holds a writer's position, and ends its pause or its wait for a reply.
    alarms: Alarms<Timer, usize>,
    started_us: u64,
    sent: u64,
}

impl Writers {
    /// How many writers wait for a reply.
    pub fn active(&self) -> usize {
        self.writers.iter().filter(|writer| writer.awaited.is_some()).count()
    }

    /// Each writer's stage, and how often it has failed.
    pub fn stages(&self) -> impl Iterator<Item = (Stage, u32)> {
        self.writers.iter().map(|writer| match writer.awaited {
            Some(_) => (Stage::Competing, writer.failures),
            None if writer.is_done => (Stage::Done, writer.failures),
            None => (Stage::BackingOff, writer.failures),
        })
    }

    fn send(&mut self, place: usize, route: u8, key: u64, cx: &mut Context<Node>) {
        self.sent += 1;
        self.writes += u64::from(route == WRITE);
        let id = (self.started_us + self.sent) * self.writers.len() as u64 + place as u64;
        let deadline_us = self.config.timeout_us;
        let writer = &mut self.writers[place];
        writer.awaited = Some((id, route, self.alarms.set(deadline_us, place, cx)));
        let (origin, lineage) = ((cx.id(), place as u64), u32::from(writer.failures > 0));
        let request = Request { id, origin, route, key, lineage, deadline_us };
        cx.send(ROW, Rpc::Request(request), WriteId::NONE);
    }

    fn back_off(&mut self, place: usize, cx: &mut Context<Node>) {
        let writer = &mut self.writers[place];
        let failures = writer.failures + 1;
        let pause_us = self.config.backoff_in_use().pause_us(failures, writer.pause_us, cx);
        *writer = Writer { awaited: None, failures, pause_us, ..*writer };
        self.alarms.set(pause_us, place, cx);
        self.log.push(Step::BackedOff { failures, pause_us });
    }
}

impl Actor<Node> for Writers {
    const ROLE: Role = Role::Client;

    fn boot(config: &Rc<Config>, _: Disk<()>, cx: &mut Context<Node>) -> Result<Self, BootError> {
        let mut writers = Writers {
            config: config.clone(),
            log: Vec::new(),
            writes: 0,
            done: 0,
            took_us: None,
            writers: alloc::vec![Writer::default(); config.writers],
            alarms: Alarms::new(Timer::Alarm),
            started_us: cx.now_us(),
            sent: 0,
        };
        for place in 0..config.writers {
            cx.measure(Observation::Arrival);
            writers.send(place, READ, 0, cx);
        }
        Ok(writers)
    }

    fn on_message(&mut self, _: NodeId, rpc: &Rpc, cx: &mut Context<Node>) {
        self.log.clear();
        let Rpc::Reply { id, outcome, value } = *rpc else { return };
        let place = (id % self.writers.len() as u64) as usize;
        let awaited = self.writers[place].awaited.take_if(|(awaited, ..)| *awaited == id);
        let Some((_, route, timeout)) = awaited else { return };
        self.alarms.cancel(timeout);
        if !outcome.is_success() {
            self.back_off(place, cx);
        } else if route == READ {
            self.send(place, WRITE, value, cx);
        } else {
            cx.measure(Observation::Success);
            cx.measure(Observation::Latency(cx.now_us() - self.started_us));
            self.writers[place].is_done = true;
            self.done += 1;
            if self.done == self.writers.len() {
                self.took_us = Some(cx.now_us() - self.started_us);
                cx.event(Event::AllWritten).index(self.writes).emit();
            }
        }
    }

    fn on_timer(&mut self, _: Timer, cx: &mut Context<Node>) {
        self.log.clear();
        while let Some(place) = self.alarms.take_due(cx) {
            match self.writers[place].awaited {
                Some(_) => self.back_off(place, cx),
                None => {
                    cx.measure(Observation::Retry);
                    self.send(place, READ, 0, cx);
                }
            }
        }
    }

    fn reconfigure(&mut self, config: &Rc<Config>, _: &mut Context<Node>) {
        self.log.clear();
        self.config = config.clone();
    }

    fn status(&self) -> NodeStatus {
        State::Client.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        Inspection::default().field("done", self.done).field("writes", self.writes)
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        size_of_val(&*self.writers) + self.alarms.heap_size()
    }
}
