//! One request at one part: runs its steps in sequence, in parallel and as fallbacks.

use super::caller::{Caller, Waiter};
use super::cdn::is_cacheable;
use super::io::{Alarm, Io};
use crate::common::traffic::pool::Worker;
use crate::kit::Vec;
use crate::system::message::{Message, Outcome, Reply, Request, Stamp, Value, Values};
use crate::system::plan::{Action, PartPlan};
use crate::system::report::{Report, Ticket};
use happens_before_sim::design::{PartId, PartKind, Setting, Step, Verb};

/// A slowdown also affects a part whose work usually takes no time.
const SLOW_WORK_MIN_US: u64 = 500;

/// Who waits for a job. Only a caller's job needs a worker.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Origin {
    Caller,
    User {
        user: u32,
        thinks_next: bool,
    },
    /// A CDN's fetch with this ID.
    Fetch(u64),
}

pub enum Progress {
    Working,
    Calling,
    NeedsWorker,
    Ended(Outcome),
}

/// A set of the calls of a step with `times`, one bit for each.
type Offsets = u128;
const _: () = assert!(Step::TIMES_MAX <= Offsets::BITS);

/// A key that a cache did not have.
#[derive(Clone, Copy)]
struct Miss {
    cache: PartId,
    key: u32,
    lease: u64,
    /// How many values the job had read by then. A fill stores only later ones.
    values_before: usize,
    is_one_of_many: bool,
}

#[derive(Clone)]
pub struct Job {
    pub ticket: Ticket,
    pub origin: Origin,
    pub worker: Option<Worker>,
    pub has_begun: bool,
    /// What it has read so far.
    pub values: Values,
    /// It does the part's own work and no other step, and then ends like this.
    only_works: Option<Outcome>,
    stage: usize,
    alternative: usize,
    /// Whether the current alternative has been started.
    is_running: bool,
    /// How many of its steps and calls have not ended.
    open: u32,
    /// Which of its calls have failed or missed.
    unmet: Offsets,
    /// The calls that an earlier alternative has already dealt with.
    skipped: Offsets,
    /// How a required call of the current alternative failed.
    failure: Option<Outcome>,
    misses: Vec<Miss>,
    has_asked_cache: bool,
}

impl Job {
    pub fn new(ticket: Ticket, origin: Origin, io: &mut Io) -> Job {
        let (request, part) = (&ticket.request, io.part);
        let is_local =
            !part.kind.runs_steps() || request.verb == Verb::Delete || is_cacheable(request, part);
        let only_works = match origin {
            Origin::Caller if part.tuning.draws_error(io.cx) => Some(Outcome::Error),
            Origin::Caller if is_local => Some(Outcome::Ok),
            _ => None,
        };
        Job {
            ticket,
            origin,
            worker: None,
            has_begun: false,
            values: Values::None,
            only_works,
            stage: 0,
            alternative: 0,
            is_running: false,
            open: 0,
            unmet: 0,
            skipped: 0,
            failure: None,
            misses: Vec::new(),
            has_asked_cache: false,
        }
    }

    /// The actions of an alternative in the current stage.
    fn actions<'a>(&self, alternative: usize, part: &'a PartPlan) -> Option<&'a [Action]> {
        if self.only_works.is_some() {
            return (self.stage + alternative == 0).then_some(&[Action::OWN_WORK]);
        }
        let program = part.programs.get(&self.ticket.request.request_type)?;
        Some(program.stages.get(self.stage)?.get(alternative)?)
    }

    /// Runs until it has to wait. No step may be open.
    pub fn advance(&mut self, id: u64, caller: &mut Caller, io: &mut Io) -> Progress {
        io.cx.ensure(self.open == 0, "a job goes on only after all its parallel steps");
        self.has_begun = true;
        loop {
            if core::mem::take(&mut self.is_running)
                && let Err(outcome) = self.move_on(io.part)
            {
                // Why a call further down failed is not this part's own refusal or timeout.
                let is_user = matches!(self.origin, Origin::User { .. });
                return Progress::Ended(if is_user { outcome } else { Outcome::CallFailed });
            }
            let Some(actions) = self.actions(self.alternative, io.part) else {
                return Progress::Ended(self.only_works.unwrap_or(Outcome::Ok));
            };
            let works = actions.iter().any(|action| self.work_us(action, io) > 0);
            if works && self.worker.is_none() && self.origin == Origin::Caller {
                return Progress::NeedsWorker;
            }
            self.is_running = true;
            for (action, index) in actions.iter().zip(0..) {
                self.start(action, Waiter { job: id, action: index, offset: 0 }, caller, io);
            }
            if self.open > 0 {
                return if works { Progress::Working } else { Progress::Calling };
            }
        }
    }

    /// Chooses what follows the alternative that has just ended.
    fn move_on(&mut self, part: &PartPlan) -> Result<(), Outcome> {
        let (unmet, failure) = (core::mem::take(&mut self.unmet), self.failure.take());
        self.skipped = 0;
        if unmet != 0
            && let Some(fallback) = self.actions(self.alternative + 1, part)
        {
            if let (Some([ended]), [next]) = (self.actions(self.alternative, part), fallback)
                && ended.step.times == next.step.times
            {
                self.skipped = !unmet;
            }
            self.alternative += 1;
            return Ok(());
        }
        (self.stage, self.alternative) = (self.stage + 1, 0);
        failure.map_or(Ok(()), Err)
    }

    /// A CDN has done its own work before it fetches.
    fn work_us(&self, action: &Action, io: &Io) -> u64 {
        match (action.link, self.origin) {
            (Some(_), _) => 0,
            (None, Origin::Caller) => {
                let least_us = if io.slowdown() > 1 { SLOW_WORK_MIN_US } else { 0 };
                action.step.time_us.unwrap_or(io.part.work.mean_us).max(least_us)
            }
            (None, _) => action.step.time_us.unwrap_or(0),
        }
    }

    fn start(&mut self, action: &Action, waiter: Waiter, caller: &mut Caller, io: &mut Io) {
        let (Some(link), step) = (action.link, action.step) else {
            if let time_us @ 1.. = self.work_us(action, io) {
                let own_us = io.plan.design.parts[io.part.id].settings.get(Setting::Time);
                let drawn_us = io.part.tuning.draw_us(time_us, own_us, io.cx) * io.slowdown();
                io.report(Report::Works(drawn_us));
                io.after(drawn_us, Alarm::Worked(waiter.job));
                self.open += 1;
            }
            return;
        };
        let callee = &io.plan.parts[io.plan.links[link].to];
        if step.verb == Verb::Fill {
            return self.fill(callee, io);
        }
        self.has_asked_cache |= step.verb == Verb::Get && callee.kind == PartKind::Cache;
        let is_purge = step.verb == Verb::Delete && callee.kind == PartKind::Cdn;
        let own = self.ticket.request;
        for offset in (0..step.times).filter(|offset| self.skipped >> offset & 1 == 0) {
            let request = Request {
                key: own.key + offset,
                request_type: step.request_type.map_or(own.request_type, |it| it as u16),
                verb: step.verb,
                effects: own
                    .effects
                    .plus(action.effects_before, 1)
                    .plus(action.effects_each, offset),
                allows_replica: step.is_replica,
                is_retry: false,
                ..own
            };
            // A purge also goes to edges that are out of use, since they may come back.
            for edge in 0..if is_purge { callee.nodes.len() as u16 } else { 1 } {
                let waiter = Waiter { offset, ..waiter };
                caller.call(
                    (link, is_purge.then_some(edge)),
                    request,
                    waiter,
                    self.ticket.attempt,
                    io,
                );
                self.open += 1;
            }
        }
    }

    /// Stores what was read after each miss. A job that never asked a cache stores all it has read,
    /// or what it has written.
    fn fill(&mut self, cache: &PartPlan, io: &mut Io) {
        if !self.has_asked_cache {
            let key = self.ticket.request.key;
            self.misses.push(Miss {
                cache: cache.id,
                key,
                lease: 0,
                values_before: 0,
                is_one_of_many: false,
            });
        }
        for miss in self.misses.extract_if(.., |miss| miss.cache == cache.id) {
            let later = self.values.all()[miss.values_before..].iter().copied();
            let values = later.filter(|it| !miss.is_one_of_many || it.key == miss.key).collect();
            let Request { key, stamp, wrote_to, .. } = self.ticket.request;
            let written = wrote_to.filter(|_| key == miss.key).map(|store| Value {
                key,
                stamp,
                store,
                source: io.cx.id(),
            });
            let values = written.map_or(values, Values::One);
            let fill = Message::Fill { key: miss.key, values, lease: miss.lease };
            io.send(cache.node(cache.shard_of(miss.key)), fill);
        }
    }

    /// Counts a step as ended, and says whether it was the last open one.
    pub fn end_step(&mut self) -> bool {
        self.open -= 1;
        self.open == 0
    }

    /// The same for a call, with its result.
    pub fn end_call(&mut self, waiter: Waiter, reply: &Reply, io: &Io) -> bool {
        let action =
            self.actions(self.alternative, io.part).map(|it| &it[usize::from(waiter.action)]);
        let Some(&Action { step, link: Some(link), .. }) = action else { return self.end_step() };
        let link = &io.plan.links[link];
        let (callee, key) = (&io.plan.parts[link.to], self.ticket.request.key + waiter.offset);
        let is_last_resort = || self.actions(self.alternative + 1, io.part).is_none();
        match reply.outcome {
            Outcome::Ok if step.verb == Verb::Put && callee.kind == PartKind::Database => {
                self.ticket.request.wrote_to = Some(callee.id as u16);
            }
            Outcome::Ok => reply.values.all().iter().for_each(|value| self.values.push(*value)),
            Outcome::Miss => {
                if is_last_resort() {
                    // The user sees the key as it was before any write.
                    let (store, source) = (callee.id as u16, callee.node(callee.shard_of(key)));
                    self.values.push(Value { key, stamp: Stamp::default(), store, source });
                }
                self.misses.push(Miss {
                    cache: callee.id,
                    key,
                    lease: reply.token,
                    values_before: self.values.all().len(),
                    is_one_of_many: step.times > 1,
                });
            }
            failure if link.tuning.is_on(Setting::Required) => self.failure = Some(failure),
            // An answer without its optional part is not worth caching.
            _ if is_last_resort() && callee.kind != PartKind::Cache => self.misses.clear(),
            _ => {}
        }
        self.unmet |= Offsets::from(reply.outcome != Outcome::Ok) << waiter.offset;
        self.end_step()
    }
}
