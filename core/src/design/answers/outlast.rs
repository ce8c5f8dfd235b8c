//! Plays an experiment that looks cured on under load, because a cure is a steady state. A queue hides
//! too little capacity for a while, and a longer time to live hides an outage until it has run out.

use super::SECOND_US;
use super::backlog::Backlog;
use super::gauge::{Cover, Gauge};
use super::measurements::name_of;
use crate::design::{Design, Metric, Period, Setting, SideEffect, Unit};
use crate::diagram::duration_text;
use crate::run::Run;
use crate::view::Status;
use crate::world::{Halt, World};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::task::Poll;

/// The problem is back if it shows in two stretches of at least this length in a row.
const STRETCH_US: u64 = 2 * SECOND_US;
/// How long it is watched after a time has run out, and at least after a buffer has grown.
const MARGIN_US: u64 = 4 * STRETCH_US;
/// It may take this many times the steps of the run itself, and at least this many.
const STEPS_FACTOR: u64 = 5;
const STEPS_MIN: u64 = 300_000;
/// A part is still overloaded from this utilisation on.
const SATURATED_PPM: u64 = 950_000;

/// The problem that may come back.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub(super) struct Outlast {
    /// The longest time that the change has lengthened, or 0 if it has only enlarged a buffer.
    pub postponed_us: Option<u64>,
    pub gauge: Gauge,
    /// A steady state must be no worse than this.
    pub limit: u64,
    /// A short stretch shows the problem if it is worse than this.
    pub bound: u64,
}

/// Why a run that looks cured is not known to be.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub(super) enum Reprieve {
    /// What the change has lengthened or enlarged runs out, and the problem is back at this time.
    Ended(u64),
    /// It would take too long to play until this time, and some part is still down or overloaded.
    Until(u64),
    /// Nothing is wrong up to this time, but it would take too long to play on.
    Untested(u64),
    /// A backlog builds up at this part. That of a message queue may have nothing to do with the problem.
    Backlog { part: String, is_related: bool },
}

/// For how long a change can postpone a problem. It is 0 if it only enlarges a buffer.
pub(super) fn postponed_us(before: &Design, after: &Design) -> Option<u64> {
    let postponing =
        Setting::ALL.iter().filter(|it| it.side_effects().contains(&SideEffect::Postpones));
    let raised = postponing.flat_map(|&setting| {
        let [old, new] = [before, after].map(|it| it.values_of(setting));
        let raised = old.into_iter().zip(new).filter(|(old, new)| new > old);
        raised.map(move |(_, new)| if setting.unit() == Unit::Duration { new } else { 0 })
    });
    raised.max()
}

/// A run that is being played past its end, with its load. Only its world goes on.
pub(super) struct Outlasting {
    outlast: Outlast,
    end_us: u64,
    /// The stretch that is being played.
    stretch_us: (u64, u64),
    steps_max: u64,
    /// When the stretch before began, if it showed the problem.
    shown_us: Option<u64>,
}

impl Outlasting {
    /// `None` if the run has the problem anyway, or if that is over before the end.
    pub fn begin(outlast: &Outlast, run: &Run) -> Option<Outlasting> {
        let (gauge, end_us, steps) = (&outlast.gauge, run.time_us(), run.steps());
        let looks_cured = match (outlast.postponed_us, gauge.cover) {
            (Some(_), _) => {
                !gauge.exceeds(gauge.read_in(run.world(), end_us, Period::Run), outlast.bound)
            }
            (None, Cover::Between(_, to_us)) if to_us < end_us => false,
            (None, _) => !gauge.exceeds(gauge.read(run), outlast.limit),
        };
        let from_us = end_us.next_multiple_of(SECOND_US);
        looks_cured.then(|| Outlasting {
            outlast: outlast.clone(),
            end_us: from_us,
            stretch_us: (from_us, from_us + STRETCH_US),
            steps_max: steps + (STEPS_FACTOR * steps).max(STEPS_MIN),
            shown_us: None,
        })
    }

    /// Plays until the world has taken `steps_max` steps in all. The result is `None` if the cure lasts.
    pub fn play(&mut self, world: &mut World, steps_max: u64) -> Poll<Option<Reprieve>> {
        let last_step = steps_max.saturating_add(1).min(self.steps_max);
        loop {
            match world.play_until(self.stretch_us.1, |it| it.kernel.steps >= last_step) {
                Halt::Done if last_step < self.steps_max => return Poll::Pending,
                Halt::Done | Halt::Overloaded => return Poll::Ready(self.unfinished(world)),
                Halt::Reached if let done @ Poll::Ready(_) = self.judge_stretch(world) => {
                    return done;
                }
                Halt::Reached => {}
            }
        }
    }

    /// The later half of what has been played on, which is taken for the steady state.
    fn later_half_us(&self, now_us: u64) -> u64 {
        self.end_us.midpoint(now_us).min(now_us.saturating_sub(STRETCH_US)) / SECOND_US * SECOND_US
    }

    fn judge_stretch(&mut self, world: &World) -> Poll<Option<Reprieve>> {
        let (Outlast { postponed_us, gauge, bound, .. }, (from_us, to_us)) =
            (&self.outlast, self.stretch_us);
        // A count is compared with that of a whole run, so it is not begun again.
        let since_us = if gauge.metric().unit() == Unit::Count { self.end_us } else { from_us };
        let shows =
            gauge.exceeds(gauge.read_in(world, to_us, Period::Between(since_us, to_us)), *bound);
        let back_us =
            core::mem::replace(&mut self.shown_us, shows.then_some(from_us)).filter(|_| shows);
        let length_us = ((to_us - self.end_us) / 8).next_multiple_of(STRETCH_US);
        self.stretch_us = (to_us, to_us + length_us);
        let is_known = || {
            Backlog::of_all(world, self.later_half_us(to_us), to_us).iter().all(Backlog::is_known)
        };
        match (back_us, postponed_us) {
            (Some(back_us), Some(_)) => Poll::Ready(Some(Reprieve::Ended(back_us))),
            (None, Some(us)) if shows || to_us < self.end_us + us + MARGIN_US => Poll::Pending,
            (None, _) if !is_known() => Poll::Pending,
            _ => Poll::Ready(self.backlog(world, to_us)),
        }
    }

    /// The backlog that is still growing, or else the longest one if the goal is missed by now.
    fn backlog(&self, world: &World, now_us: u64) -> Option<Reprieve> {
        let (Outlast { gauge, limit, .. }, from_us) = (&self.outlast, self.later_half_us(now_us));
        let value = gauge.read_in(world, now_us, Period::Between(from_us, now_us));
        let is_missed = gauge.exceeds(value, *limit);
        let all = Backlog::of_all(world, from_us, now_us).into_iter();
        let harmful = all.filter(|it| it.is_growing() || is_missed && it.may_grow());
        let worst = harmful.max_by_key(|it| (it.is_growing(), it.waiting[1]))?;
        let is_about_queues =
            matches!(gauge.metric(), Metric::Lag | Metric::QueueLength | Metric::MaxQueueLength);
        let is_related = !worst.is_of_messages || is_about_queues || is_missed;
        Some(Reprieve::Backlog {
            part: name_of(&*world.members.design()?, worst.subject),
            is_related,
        })
    }

    fn unfinished(&self, world: &World) -> Option<Reprieve> {
        let now_us = world.kernel.now_us / SECOND_US * SECOND_US;
        let waited_us = now_us.saturating_sub(self.end_us);
        let Some(postponed_us) = self.outlast.postponed_us.filter(|us| us + MARGIN_US > waited_us)
        else {
            return self.backlog(world, now_us);
        };
        let latest = Backlog::of_all(world, now_us.saturating_sub(STRETCH_US), now_us);
        Some(
            match has_outage(world) || latest.iter().any(|it| it.utilisation_ppm >= SATURATED_PPM) {
                true => Reprieve::Until(postponed_us.max(now_us)),
                false => Reprieve::Untested(now_us),
            },
        )
    }
}

/// Whether every machine of some part is down.
fn has_outage(world: &World) -> bool {
    let kernel = &world.kernel;
    let nodes = kernel.roster().into_iter().flat_map(|it| kernel.ids().zip(it.instances()));
    let nodes = Vec::from_iter(nodes);
    let mut parts = nodes.chunk_by(|one, next| one.1.part == next.1.part);
    parts.any(|all| all.iter().all(|it| kernel.node(it.0).effective_status() == Status::Down))
}

impl Reprieve {
    /// Whether the problem is known not to be gone for good.
    pub fn rules_out_cure(&self) -> bool {
        !matches!(self, Reprieve::Untested(_) | Reprieve::Backlog { is_related: false, .. })
    }

    /// What it says about a change, in words that follow "it".
    pub fn words(&self) -> String {
        let text = |us: &u64| duration_text(*us);
        match self {
            Reprieve::Ended(us) => format!("only buys time: the problem is back at {}", text(us)),
            Reprieve::Until(us) => {
                format!("buys about {}, but a part is still down or overloaded", text(us))
            }
            Reprieve::Untested(us) => {
                format!("buys at least {}, and what happens after that was not played", text(us))
            }
            Reprieve::Backlog { part, .. } => {
                format!("is no cure, because a backlog builds up at {part} if the load goes on")
            }
        }
    }
}
