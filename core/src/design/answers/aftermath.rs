//! Plays an experiment on past its end, without new requests, until its unfinished work has ended. A
//! setting that only postpones the damage, such as a longer timeout, would otherwise look like a cure.
//!
//! The work has ended once nothing has happened for the design's longest timeout or redelivery time.
//! Failures, latencies, dead letters and data errors up to then count against the experiment. Work that
//! does not end in time leaves dead letters and half-done requests undecided, which is no cure either.

use super::SECOND_US;
use super::gauge::Gauge;
use super::measurements::{measure, subjects};
use crate::check::Judgement;
use crate::design::{CHECKS, Design, Metric, PartKind, Period, Setting, SideEffect};
use crate::language::parse_action;
use crate::measure::SAMPLE_US;
use crate::run::Run;
use crate::run::measure::error_kinds::waits_for_work;
use crate::world::{Halt, World};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::task::Poll;

/// It may take as many steps as the run itself, and this many more.
const EXTRA_STEPS: u64 = 50_000;
/// A part that stays paused holds its work for ever without a step, so the time has a limit too.
const EXTRA_US: u64 = 3_600 * SECOND_US;

/// What has become of a run's unfinished work.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub(super) struct Aftermath {
    /// One for each of the job's gauges that unfinished work can add to.
    pub values: Vec<Option<u64>>,
    /// The checks that have a data error by then.
    pub violated: Vec<u8>,
    /// The checks about which it is still too early to tell.
    pub undecided: Vec<u8>,
    /// Whether some work never ended.
    pub is_busy: bool,
}

/// A run that is being played past its end. Only its world goes on.
pub(super) struct Draining {
    /// The system has come to rest once nothing has happened for this long.
    quiet_us: u64,
    /// The end of the stretch of that length which is being played.
    until_us: u64,
    steps_max: u64,
    end_us: u64,
}

impl Draining {
    /// Stops the load of a run that has come to its end.
    pub fn begin(run: &mut Run) -> Option<Draining> {
        let (design, end_us) = (run.design()?, run.time_us());
        // The world may have gone on under load.
        let (now_us, steps) = (run.world().kernel.now_us.max(end_us), run.world().kernel.steps);
        for line in lines_that_stop_load(&design) {
            let action = parse_action(&line, run.parsed(), run.declaration()).ok()?;
            run.world_mut().add_line(now_us + 1, action);
        }
        let quiet_us = (longest_wait_us(&design) + SECOND_US).next_multiple_of(SAMPLE_US);
        let until_us = now_us.next_multiple_of(SAMPLE_US) + quiet_us;
        Some(Draining { quiet_us, until_us, steps_max: 2 * steps + EXTRA_STEPS, end_us })
    }

    /// Plays until the world has taken `steps_max` steps in all.
    pub fn play(&mut self, world: &mut World, steps_max: u64, gauges: &[Gauge]) -> Poll<Aftermath> {
        let last_step = steps_max.saturating_add(1).min(self.steps_max);
        let (now_us, is_busy) = loop {
            match world.play_until(self.until_us, |it| it.kernel.steps >= last_step) {
                Halt::Done if last_step < self.steps_max => return Poll::Pending,
                Halt::Done | Halt::Overloaded => break (world.kernel.now_us, true),
                Halt::Reached if !self.has_worked(world) => break (self.until_us, false),
                Halt::Reached if self.until_us > self.end_us + EXTRA_US => {
                    break (self.until_us, true);
                }
                Halt::Reached => self.until_us += self.quiet_us,
            }
        };
        Poll::Ready(self.result(world, now_us, gauges, is_busy))
    }

    /// Whether any part has had work in the stretch that has just been played.
    fn has_worked(&self, world: &World) -> bool {
        use Metric::*;
        let period = Period::Between(self.until_us - self.quiet_us, self.until_us);
        let read = |subject, metric| measure(world, self.until_us, subject, metric, period);
        let subjects = world.members.design().map(|it| subjects(&it)).unwrap_or_default();
        let metrics = [Requests, Errors, Retries, Utilisation];
        subjects.into_iter().any(|it| metrics.into_iter().any(|metric| read(it, metric) > Some(0)))
    }

    fn result(&self, world: &World, now_us: u64, gauges: &[Gauge], is_busy: bool) -> Aftermath {
        let is_undecided = |check: &u8| match world.judgement(*check, now_us) {
            Judgement::Holds(_) => false,
            Judgement::TooEarly(_) | Judgement::Unknown(_) => true,
            // A check that the design does not promise has no judgement.
            _ => is_busy && waits_for_work(*check),
        };
        let errors = world.members.data_errors(world, now_us, true);
        Aftermath {
            values: gauges
                .iter()
                .map(|gauge| gauge.read_after_end(world, (self.end_us, now_us)))
                .collect(),
            violated: errors.iter().filter_map(|it| it.check).collect(),
            undecided: (0..CHECKS.len() as u8).filter(is_undecided).collect(),
            is_busy,
        }
    }
}

/// Closed load keeps at least one user, who then thinks for as long as is possible.
fn lines_that_stop_load(design: &Design) -> Vec<String> {
    let users = design.parts.iter().filter(|it| it.kind == PartKind::Users);
    let lines = users.flat_map(|part| {
        let is_closed = part.is_on(Setting::Load);
        let settings =
            if is_closed { ["users 1", "think-time 600s"] } else { ["ramp 0s", "rate 0"] };
        settings.map(|setting| format!("set {} {setting}", part.name))
    });
    lines.collect()
}

/// The longest time for which unfinished work can wait without a sign of life.
fn longest_wait_us(design: &Design) -> u64 {
    let waiting = Setting::ALL.iter().filter(|it| it.side_effects().contains(&SideEffect::Waits));
    // A retry waits for the timeout, and then for its pause.
    let (of_calls, of_parts): (Vec<Setting>, Vec<Setting>) =
        waiting.partition(|it| it.is_of_calls());
    let longest = |setting| design.values_of(setting).into_iter().max().unwrap_or(0);
    of_parts.into_iter().map(longest).fold(of_calls.into_iter().map(longest).sum(), u64::max)
}
