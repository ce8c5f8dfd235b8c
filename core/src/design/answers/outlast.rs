//! Plays an experiment on under load until what it has lengthened or enlarged has run out. A longer time
//! to live or a larger queue would otherwise look like a cure, although it only moves the problem past
//! the end of the run.

use super::SECOND_US;
use super::gauge::Gauge;
use super::measurements::subjects;
use crate::design::{Design, Metric, Period, Setting, Subject, Unit};
use crate::diagram::duration_text;
use crate::world::World;
use alloc::format;
use alloc::string::String;

/// The times and the buffers that can hide a problem until they run out.
const TIMES: [Setting; 6] = [
    Setting::Ttl,
    Setting::StaleIfError,
    Setting::StaleWhileRevalidate,
    Setting::RedeliverAfter,
    Setting::ShedAfter,
    Setting::ScaleInAfter,
];
const BUFFERS: [Setting; 4] =
    [Setting::QueueLimit, Setting::Connections, Setting::Burst, Setting::Size];
/// The problem is back if it shows in two stretches of this length in a row.
const STRETCH_US: u64 = 2 * SECOND_US;
/// How long it is watched after a time has run out, and at least after a buffer has grown.
const MARGIN_US: u64 = 4 * STRETCH_US;
/// It may take this many times the steps of the run itself, and at least this many.
const STEPS_FACTOR: u64 = 5;
const STEPS_MIN: u64 = 300_000;
/// A part is still overloaded from this utilisation on.
const SATURATED_PPM: u64 = 950_000;

/// What a job has to outlast, and the problem that may come back.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub(super) struct Outlast {
    /// The longest time that the change has lengthened, or 0 if it has only enlarged a buffer.
    time_us: u64,
    gauge: Gauge,
    /// The problem is back once the gauge is worse than this.
    bound: u64,
}

/// Why a run that looks cured is not known to be.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub(super) enum Reprieve {
    /// The problem has come back at this time.
    Ended(u64),
    /// It would take too long to play until this time, and some part is still down or overloaded.
    Until(u64),
    /// Nothing is wrong up to this time, but it would take too long to play on.
    Untested(u64),
}

impl Outlast {
    /// `None` if the change has lengthened and enlarged nothing.
    pub fn of(before: &Design, after: &Design, gauge: Gauge, bound: u64) -> Option<Outlast> {
        let raised = |settings: &'static [Setting]| {
            let parts = before.parts.iter().zip(&after.parts);
            let pairs =
                parts.flat_map(|(old, new)| settings.iter().map(|it| (old.get(*it), new.get(*it))));
            pairs.filter(|(old, new)| new > old).map(|it| it.1).max()
        };
        let timeouts = before.calls().into_iter().filter_map(|call| {
            let [old, new] =
                [before, after].map(|it| it.call_setting(call.from, call.to, Setting::Timeout));
            (new > old).then_some(new)
        });
        let time_us = timeouts.chain(raised(&TIMES)).max().or(raised(&BUFFERS).map(|_| 0))?;
        Some(Outlast { time_us, gauge, bound })
    }

    /// Whether the problem shows in this period.
    fn shows(&self, world: &World, now_us: u64, period: Period) -> bool {
        let subject = world.members.design().and_then(|it| self.gauge.subject_in(&it));
        let measure = subject.map(|it| (it, self.gauge.metric()));
        let value = measure.and_then(|it| world.members.measure_design(world, now_us, it, period));
        value.is_some_and(|it| {
            if self.gauge.is_higher_better() { it < self.bound } else { it > self.bound }
        })
    }
}

/// A run that is being played past its end, with its load. Only its world goes on.
pub(super) struct Outlasting {
    outlast: Outlast,
    end_us: u64,
    /// The end of the stretch that is being played.
    until_us: u64,
    steps_max: u64,
    did_show: bool,
    /// How many requests were waiting in the stretch before.
    waiting: u64,
}

impl Outlasting {
    /// `None` if the run has the problem anyway.
    pub fn begin(outlast: &Outlast, world: &World, end_us: u64) -> Option<Outlasting> {
        (!outlast.shows(world, end_us, Period::Run)).then(|| Outlasting {
            outlast: outlast.clone(),
            end_us,
            until_us: end_us.next_multiple_of(SECOND_US) + STRETCH_US,
            steps_max: world.kernel.steps + (STEPS_FACTOR * world.kernel.steps).max(STEPS_MIN),
            did_show: false,
            waiting: 0,
        })
    }

    /// Plays until the world has taken `steps_max` steps in all. Returns the result once there is one,
    /// which is `None` if the cure has lasted.
    pub fn play(
        &mut self,
        world: &mut World,
        steps_max: u64,
        has_outage: bool,
    ) -> Option<Option<Reprieve>> {
        while world.kernel.steps <= steps_max {
            if world.kernel.steps >= self.steps_max || world.is_overloaded() {
                return Some(Some(self.unfinished(world, has_outage)));
            } else if world.next_time().is_some_and(|us| us <= self.until_us) {
                world.step();
                world.kernel.out.clear();
            } else if let Some(result) = self.judge_stretch(world) {
                return Some(result);
            }
        }
        None
    }

    fn judge_stretch(&mut self, world: &World) -> Option<Option<Reprieve>> {
        let (from_us, to_us) = (self.until_us - STRETCH_US, self.until_us);
        let stretch = Period::Between(from_us, to_us);
        // A count is compared with that of a whole run, so it is not begun again.
        let is_count = self.outlast.gauge.metric().unit() == Unit::Count;
        let period = if is_count { Period::Between(self.end_us, to_us) } else { stretch };
        let shows = self.outlast.shows(world, to_us, period);
        if core::mem::replace(&mut self.did_show, shows) && shows {
            return Some(Some(Reprieve::Ended(from_us - STRETCH_US)));
        }
        let queues = (Subject::Whole, Metric::QueueLength);
        let waiting = world.members.measure_design(world, to_us, queues, stretch).unwrap_or(0);
        let is_filling = core::mem::replace(&mut self.waiting, waiting) < waiting;
        self.until_us += STRETCH_US;
        (to_us >= self.run_out_us() + MARGIN_US && !is_filling && !shows).then_some(None)
    }

    /// A time that began as late as the run's end is over by then.
    fn run_out_us(&self) -> u64 {
        self.end_us + self.outlast.time_us
    }

    fn unfinished(&self, world: &World, has_outage: bool) -> Reprieve {
        let now_us = world.kernel.now_us;
        let period = Period::Between(now_us.saturating_sub(STRETCH_US), now_us);
        let busy =
            |it| world.members.measure_design(world, now_us, (it, Metric::Utilisation), period);
        let all = world.members.design().map(|it| subjects(&it)).unwrap_or_default();
        let played_us = now_us / SECOND_US * SECOND_US;
        match has_outage || all.into_iter().any(|it| busy(it) >= Some(SATURATED_PPM)) {
            true => Reprieve::Until(self.outlast.time_us.max(played_us)),
            false => Reprieve::Untested(played_us),
        }
    }
}

impl Reprieve {
    /// Whether the change is known not to be a cure.
    pub fn rules_out_cure(self) -> bool {
        !matches!(self, Reprieve::Untested(_))
    }

    /// What it says about a change, in words that follow "it".
    pub fn words(self) -> String {
        let text = duration_text;
        match self {
            Reprieve::Ended(us) => format!("only buys time: the problem is back at {}", text(us)),
            Reprieve::Until(us) => {
                format!("buys about {}, but a part is still down or overloaded", text(us))
            }
            Reprieve::Untested(us) => {
                format!("buys at least {}, and what happens after that was not played", text(us))
            }
        }
    }
}
