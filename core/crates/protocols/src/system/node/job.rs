//! One request at one part: runs its steps in sequence, in parallel and as fallbacks. If
//! one fails, it undoes those that the failure line names.

use super::caller::{Caller, Waiter};
use super::cdn::is_cacheable;
use super::io::{Alarm, Io};
use crate::common::traffic::pool::Worker;
use crate::kit::Vec;
use crate::system::message::{Message, Outcome, Reply, Request, Stamp, Value, Values};
use crate::system::plan::{Action, PartPlan, key_in};
use crate::system::report::{Report, Ticket};
use crate::system::rows::{Count, Extra, Operation};
use happens_before_sim::design::{Changes, PartId, PartKind, Setting, Step, Verb};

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
    /// How many conditional writes of the current stage have been refused.
    conflicts: u64,
    /// The position of the action that was declined, which needs no undoing.
    declined: Option<(usize, u16)>,
    /// Once it has failed: how, and the undoable action that it has come to.
    undoing: Option<(Outcome, usize)>,
}

fn is_poison(request: &Request, part: &PartPlan) -> bool {
    part.tuning.is_on(Setting::Poison)
        && request.stamp.is_among(part.tuning.get(Setting::Poison), part.id as u64)
}

impl Job {
    #[inline]
    pub fn new(ticket: Ticket, origin: Origin, io: &mut Io) -> Job {
        let (request, part) = (&ticket.request, io.part);
        let is_local =
            !part.kind.runs_steps() || request.verb == Verb::Delete || is_cacheable(request, part);
        let only_works = match origin {
            Origin::Caller if part.tuning.draws_error(io.cx) => Some(Outcome::Error),
            Origin::Caller if is_poison(request, part) => Some(Outcome::Error),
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
            conflicts: 0,
            declined: None,
            undoing: None,
        }
    }

    /// The actions of an alternative in the current stage.
    #[inline]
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
                let is_own =
                    matches!(self.origin, Origin::User { .. }) || outcome == Outcome::Declined;
                self.undoing = Some((if is_own { outcome } else { Outcome::CallFailed }, 0));
            }
            if self.undoing.is_some() {
                return self.undo_next(id, caller, io);
            }
            let Some(actions) = self.actions(self.alternative, io.part) else {
                return Progress::Ended(self.only_works.unwrap_or(Outcome::Ok));
            };
            let works = actions.iter().any(|action| self.work_us(action, io) > 0);
            if works && self.worker.is_none() && self.origin == Origin::Caller {
                return Progress::NeedsWorker;
            }
            self.is_running = true;
            for (index, action) in actions.iter().enumerate() {
                self.start(action, Waiter { job: id, action: index as u16, offset: 0 }, caller, io);
            }
            if self.open > 0 {
                return if works { Progress::Working } else { Progress::Calling };
            }
        }
    }

    /// Undoes the next action that it had come to. One that fails does not hold up the others.
    fn undo_next(&mut self, id: u64, caller: &mut Caller, io: &mut Io) -> Progress {
        let program = io.part.programs.get(&self.ticket.request.request_type);
        while let Some((outcome, next)) = self.undoing {
            let Some(action) = program.and_then(|it| it.undoable.get(next)) else {
                return Progress::Ended(outcome);
            };
            self.undoing = Some((outcome, next + 1));
            if action.position.0 < self.stage && self.declined != Some(action.position) {
                self.start(action, Waiter { job: id, action: 0, offset: 0 }, caller, io);
            }
            if self.open > 0 {
                break;
            }
        }
        Progress::Calling
    }

    /// Chooses what follows the alternative that has just ended.
    fn move_on(&mut self, part: &PartPlan) -> Result<(), Outcome> {
        let (unmet, failure) = (core::mem::take(&mut self.unmet), self.failure.take());
        (self.skipped, self.conflicts) = (0, 0);
        if unmet != 0
            && failure != Some(Outcome::Declined)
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
    #[inline]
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
        let salt = (io.part.id as u64 + 1) << 16 | u64::from(action.position.1);
        if action.step.share_ppm.is_some_and(|it| !self.ticket.request.stamp.is_among(it, salt)) {
            return;
        }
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
        for offset in (0..step.times).filter(|offset| self.skipped >> offset & 1 == 0) {
            let request = self.request_for(action, offset, None, io);
            // A purge also goes to edges that are out of use, since they may come back.
            let every = match callee.kind {
                PartKind::Cdn if step.verb == Verb::Delete => Some(0..callee.nodes.len() as u16),
                PartKind::Cache if step.verb != Verb::Get && callee.copies() > 1 => {
                    Some(callee.copies_of(request.key))
                }
                _ => None,
            };
            for index in every.clone().unwrap_or(0..1) {
                let target = (link, every.is_some().then_some(index));
                caller.call(target, request, Waiter { offset, ..waiter }, self.ticket.attempt, io);
                self.open += 1;
            }
        }
    }

    /// One call of an action. A count that the caller changes itself is read first, and the `basis`
    /// of its write is what that read has returned.
    #[inline]
    fn request_for(&self, action: &Action, offset: u32, basis: Option<Count>, io: &Io) -> Request {
        let (own, step) = (self.ticket.request, action.step);
        let is_two_calls = action
            .commit
            .is_some_and(|it| io.plan.commits[usize::from(it)].changes != Changes::Atomic);
        // A transaction finds its keys itself, and its message has the request's own.
        let table = step.table.filter(|_| action.commit.is_none() || is_two_calls);
        Request {
            key: key_in(table, own.key) + offset,
            request_type: step.request_type.map_or(own.request_type, |it| it as u16),
            verb: match step.verb {
                _ if self.undoing.is_some() => Verb::Undo,
                _ if is_two_calls && basis.is_none() => Verb::Get,
                verb => verb,
            },
            effects: own.effects.plus(action.effects_before, 1).plus(action.effects_each, offset),
            allows_replica: step.is_replica,
            is_retry: false,
            deadline_us: if self.undoing.is_some() { u64::MAX } else { own.deadline_us },
            operation: Extra(action.commit.map(|commit| Operation { commit, basis })),
            ..own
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
            cache.copies_of(miss.key).for_each(|copy| io.send(cache.node(copy), fill.clone()));
        }
    }

    /// Counts a step as ended, and says whether it was the last open one.
    #[inline]
    pub fn end_step(&mut self) -> bool {
        self.open -= 1;
        self.open == 0
    }

    /// The same for a call, with its result.
    pub fn end_call(
        &mut self,
        waiter: Waiter,
        reply: &Reply,
        caller: &mut Caller,
        io: &mut Io,
    ) -> bool {
        if self.undoing.is_some() {
            return self.end_step();
        }
        let action =
            self.actions(self.alternative, io.part).map(|it| &it[usize::from(waiter.action)]);
        let Some(action @ &Action { step, link: Some(index), .. }) = action else {
            return self.end_step();
        };
        let (link, count) = (&io.plan.links[index], reply.count.0);
        let is_sold_out = count.is_some_and(|it| step.verb == Verb::Take && it.value <= 0);
        self.conflicts += u64::from(reply.outcome == Outcome::Conflict);
        // After a conflict, another attempt begins with another read.
        let rereads = reply.outcome == Outcome::Conflict
            && self.conflicts < link.tuning.get(Setting::Attempts);
        if count.is_some() && !is_sold_out || rereads {
            let request = self.request_for(action, waiter.offset, count, io);
            caller.call((index, None), request, waiter, self.ticket.attempt, io);
            return false;
        }
        let (callee, key) = (&io.plan.parts[link.to], self.ticket.request.key + waiter.offset);
        let is_last_resort = || self.actions(self.alternative + 1, io.part).is_none();
        match if is_sold_out { Outcome::Declined } else { reply.outcome } {
            Outcome::Declined if link.tuning.is_on(Setting::Required) => {
                self.declined = (step.times == 1).then_some(action.position);
                self.failure.get_or_insert(Outcome::Declined);
            }
            Outcome::Ok if step.verb == Verb::Put && callee.kind == PartKind::Database => {
                let store = (key_in(step.table, key) == key).then_some(callee.id as u16);
                self.ticket.request.wrote_to = store.or(self.ticket.request.wrote_to);
            }
            Outcome::Ok => reply.values.all().iter().for_each(|value| self.values.push(*value)),
            Outcome::Miss => {
                if is_last_resort() {
                    // The user sees the key as it was before any write.
                    let (store, source) =
                        (callee.id as u16, callee.node(callee.copies_of(key).start));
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
