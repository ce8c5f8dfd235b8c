//! Judges a scenario's expectations and goals. It looks at the world between steps, decides each
//! line once, and remembers when.

mod condition;
mod impossible;
pub(super) mod properties;
mod report;
pub(super) mod unjudged;
pub(super) mod verdict;

use super::observe::event_fields::raised_of;
use super::observe::stall;
use crate::check::Judgement;
use crate::declare::{Conditional, Declaration};
use crate::language::{Expectation, Kind, Property, Scenario, Total, check_index};
use crate::measure::{INTERVALS, SAMPLE_US};
use crate::world::{TraceEvent, World, raised_by};
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use condition::{Condition, goal_condition};
use happens_before_primitives::order::CompactSort;
use happens_before_sim::design::{Period, Threshold};
use impossible::{Fallibility, ruled_out};
use properties::{
    actual_value, breaks, compared, field_text, holds, is_comparison, is_in_doubt, is_met,
    no_verdict, threshold,
};
use unjudged::{judged_with, unjudged};

/// A `goal` line of the scenario, and whether it has been reached.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct GoalView {
    /// The goal's description.
    pub text: String,
    /// Its line in the scenario, counted from 1.
    pub line: u32,
    /// When it was reached, in virtual µs.
    pub reached: Option<u64>,
}

/// One expectation or goal, and its state.
#[derive(Clone, Debug)]
struct Item {
    line: u32,
    condition: Condition,
    /// The index of the check that it names.
    check: Option<usize>,
    text: String,
    decided: Decision,
    /// For `within`: the deadlines that are still open, in µs. For `always` or `never` on a value:
    /// when there first was one to compare. For a goal: when each counted event happened.
    windows: Vec<u64>,
    /// Why it is not met, as found when that was decided, or why its check is not judged.
    reason: String,
    /// For a line about a check that had no verdict when the line was due: why not, and when.
    no_verdict: NoVerdict,
    /// For `within`: whether it has been met after any of its events.
    was_met: bool,
    fallibility: Fallibility,
    /// What it asks of a design's measurement. Such a line is looked at only when a sample is taken.
    threshold: Option<Threshold>,
    /// Whether it is a design's goal for the whole run, which a good beginning must not reach.
    waits_for_end: bool,
}

impl Item {
    /// Compares the measurement of an `always` or `never` line with its threshold.
    fn sample(&mut self, now_us: u64, world: &World) {
        let Condition::Always(property, wanted) = &self.condition else { return };
        match self.threshold.and_then(|threshold| is_met(&threshold, now_us, world)) {
            Some(is_met) if is_met != *wanted => {
                self.decided = Some((false, now_us));
                self.reason = actual_value(property, now_us, world);
            }
            Some(_) if self.windows.is_empty() => self.windows.push(now_us),
            _ => {}
        }
    }
}

/// A snapshot of the judge's state, for a checkpoint.
#[derive(Clone, Debug, Default)]
pub struct Progress(Vec<(Decision, Vec<u64>, NoVerdict, bool, String, Fallibility)>);

/// Why a check had no verdict, and at what time in µs.
type NoVerdict = Option<(Judgement, u64)>;

/// Whether a line was met, and at what time in µs. `None` while it is undecided.
type Decision = Option<(bool, u64)>;

impl Progress {
    /// Roughly how many bytes it owns on the heap.
    pub fn heap_size(&self) -> usize {
        let windows = self.0.iter().map(|(_, windows, ..)| size_of_val(&**windows));
        size_of_val(&*self.0) + windows.sum::<usize>()
    }
}

/// All expectations and goals of a scenario, in their state at the head.
#[derive(Clone, Debug)]
pub struct Judge {
    declaration: &'static Declaration,
    items: Vec<Item>,
    /// The indexes of the items that are looked at after every step.
    watched: Vec<usize>,
    /// The others, which matter only at one time: that time and their index, in order.
    timed: Vec<(u64, usize)>,
    /// How many of those have been due.
    passed: usize,
    /// The checks that the scenario's settings switch off.
    unjudged: Vec<&'static Conditional>,
}

impl Judge {
    /// A judge that has decided nothing yet.
    pub fn new(scenario: &Scenario, declaration: &'static Declaration, world: &World) -> Judge {
        let unjudged: Vec<&Conditional> = unjudged(scenario, declaration).collect();
        let mut items = Vec::new();
        for (index, statement) in scenario.statements.iter().enumerate() {
            let mut condition = match &statement.kind {
                Kind::Goal(goal) => {
                    let Some(condition) = goal_condition(&goal.reached, declaration, world) else {
                        continue;
                    };
                    condition
                }
                Kind::Always(property) => Condition::Always(property.clone(), true),
                Kind::Never(property) => Condition::Always(property.clone(), false),
                Kind::Expect(expectation) => match expectation {
                    Expectation::Finally(property) => Condition::Finally(property.clone()),
                    Expectation::At(property, time_us) => Condition::At(property.clone(), *time_us),
                    Expectation::Within(property, span_us, event) => {
                        let Some(raised) = raised_by(&event.name, declaration) else { continue };
                        let of = event.of.as_ref().and_then(|name| world.kernel.source_of(name));
                        Condition::Within(property.clone(), *span_us, raised, of)
                    }
                    Expectation::Violated(check, by_us) => {
                        let Some(check) = check_index(declaration, check) else { continue };
                        Condition::Violated(check, *by_us)
                    }
                    _ => continue,
                },
                _ => continue,
            };
            let text = match &statement.kind {
                Kind::Goal(goal) => goal.text.clone(),
                kind => kind.to_string(),
            };
            let mut reason = String::new();
            let is_named = |conditional: &&&Conditional| {
                let check =
                    condition.check(declaration).map(|check| declaration.checks[check].formal);
                check == Some(conditional.check)
            };
            if let Some(conditional) = unjudged.iter().find(is_named) {
                reason = judged_with(conditional);
                // `expect violated` simply fails, and `expect CHECK` shares the check's own
                // verdict.
                if !matches!(condition, Condition::Violated(..) | Condition::Finally(_)) {
                    condition = Condition::Unjudged;
                }
            }
            let line = index as u32 + 1;
            let (decided, windows, no_verdict) = (None, Vec::new(), None);
            let was_met = false;
            let threshold = condition.property().and_then(|it| threshold(it, world));
            let waits_for_end = declaration.runs_designs()
                && matches!(condition, Condition::Reach(..))
                && (condition.check(declaration).is_some()
                    || threshold.is_some_and(|it| it.period == Period::Run));
            items.push(Item {
                line,
                check: condition.check(declaration),
                fallibility: Fallibility::of(&condition, scenario, world),
                condition,
                text,
                decided,
                windows,
                reason,
                no_verdict,
                was_met,
                threshold,
                waits_for_end,
            });
        }
        let (mut watched, mut timed) = (Vec::new(), Vec::new());
        for (index, Item { condition, .. }) in items.iter().enumerate() {
            match condition {
                Condition::At(_, time_us) if ruled_out(condition).is_none() => {
                    timed.push((*time_us, index));
                }
                _ => watched.push(index),
            }
        }
        timed.order_by_key(|it| it.0);
        Judge { declaration, items, watched, timed, passed: 0, unjudged }
    }

    /// Whether the scenario has no expectation or goal.
    pub fn is_empty(&self) -> bool {
        self.items.is_empty()
    }

    /// Whether another judge has the same conditions in the same order.
    pub fn expects_the_same(&self, other: &Judge) -> bool {
        self.items
            .iter()
            .map(|item| &item.condition)
            .eq(other.items.iter().map(|item| &item.condition))
    }

    /// Saves the state, for [`resume`](Judge::resume).
    pub fn progress(&self) -> Progress {
        let of = |item: &Item| {
            (
                item.decided,
                item.windows.clone(),
                item.no_verdict.clone(),
                item.was_met,
                item.reason.clone(),
                item.fallibility.clone(),
            )
        };
        Progress(self.items.iter().map(of).collect())
    }

    /// Restores a saved state.
    pub fn resume(&mut self, progress: &Progress) {
        self.passed = 0;
        for (item, state) in self.items.iter_mut().zip(&progress.0) {
            (
                item.decided,
                item.windows,
                item.no_verdict,
                item.was_met,
                item.reason,
                item.fallibility,
            ) = state.clone();
        }
    }

    /// Decides what falls due before `next_us`. The world must not change until then.
    #[inline]
    pub fn before(&mut self, next_us: u64, world: &World) {
        // Measurements change at each sample even if nothing happens, until their window is empty.
        let first = world.kernel.now_us / SAMPLE_US + 1;
        for number in first..next_us.div_ceil(SAMPLE_US).min(first + INTERVALS + 1) {
            let sample_us = number * SAMPLE_US;
            if world.members.meter().is_some() || self.declaration.runs_designs() {
                self.decide_due(sample_us, world);
                self.observe(&[], sample_us, false, world);
            }
        }
        self.decide_due(next_us, world);
    }

    fn decide_due(&mut self, next_us: u64, world: &World) {
        let first = self.passed;
        self.passed += self.timed[first..].iter().take_while(|it| it.0 < next_us).count();
        let due = self.timed[first..self.passed].iter().map(|(_, index)| index);
        for &index in self.watched.iter().chain(due) {
            let item = &mut self.items[index];
            if item.decided.is_some() || item.no_verdict.is_some() {
                continue;
            }
            match &item.condition {
                Condition::At(property, time_us)
                    if *time_us < next_us
                        && let Some(why) = no_verdict(property, *time_us, world) =>
                {
                    item.no_verdict = Some((why, *time_us));
                }
                Condition::At(property, time_us) if *time_us < next_us => {
                    let met = holds(property, 0, *time_us, world);
                    item.decided = Some((met, *time_us));
                    item.reason =
                        if met { String::new() } else { actual_value(property, *time_us, world) };
                }
                Condition::Within(property, ..) => {
                    let late = item.windows.iter().find(|&&deadline_us| deadline_us < next_us);
                    if let Some(&late) = late {
                        match no_verdict(property, late, world) {
                            // There was nothing to judge in these windows, but later ones count.
                            Some(Judgement::NotJudged(_)) => {
                                item.windows.retain(|&deadline_us| deadline_us >= next_us);
                                continue;
                            }
                            Some(why @ Judgement::Unknown(_)) => {
                                item.no_verdict = Some((why, late));
                                continue;
                            }
                            _ => {}
                        }
                        item.decided = Some((false, late));
                        if item.condition.is_progress() {
                            item.reason = stall::reason(world, late.max(world.kernel.now_us));
                        } else {
                            item.reason =
                                actual_value(property, late.max(world.kernel.now_us), world);
                        }
                    }
                }
                _ => {}
            }
        }
    }

    /// Observes the world after a step that produced `events`.
    #[inline]
    pub fn after(&mut self, events: &[TraceEvent], world: &World) {
        self.observe(events, world.kernel.now_us, false, world);
    }

    fn observe(&mut self, events: &[TraceEvent], now_us: u64, is_end: bool, world: &World) {
        for &index in &self.watched {
            let item = &mut self.items[index];
            if item.decided.is_some() || item.no_verdict.is_some() {
                continue;
            }
            item.fallibility.observe(&item.condition, world);
            let is_due = item.threshold.is_none() || is_end || now_us.is_multiple_of(SAMPLE_US);
            match &item.condition {
                Condition::Always(_, true)
                    if item.check.is_some() && world.violations().is_empty() => {}
                Condition::Always(..) if !is_due => {}
                Condition::Always(..) if item.threshold.is_some() => item.sample(now_us, world),
                Condition::Always(property, wanted) if breaks(property, *wanted, now_us, world) => {
                    item.decided = Some((false, now_us));
                    if *wanted || is_comparison(property) {
                        item.reason = actual_value(property, now_us, world);
                    }
                }
                Condition::Always(property, _) if item.windows.is_empty() => {
                    item.windows.extend(compared(property, now_us, world).map(|_| now_us));
                }
                Condition::Within(property, span_us, raised, of) => {
                    let happens = |event: &&TraceEvent| {
                        raised_of(event) == Some(*raised) && world.kernel.is_from(*of, event.node)
                    };
                    let seen = events.iter().filter(happens).count();
                    item.windows.extend(core::iter::repeat_n(now_us + span_us, seen));
                    let waits = |deadline_us: &u64| {
                        !holds(property, deadline_us - span_us, now_us, world)
                            || no_verdict(property, now_us, world).is_some()
                    };
                    if is_due && !item.windows.is_empty() {
                        let open = item.windows.len();
                        item.windows.retain(waits);
                        item.was_met |= item.windows.len() < open;
                    }
                }
                Condition::Break(check) => item.decided = violated(*check, None, world),
                Condition::Reach(property, after) => {
                    if let Some((_, raised, of)) = after {
                        let happens = |event: &&TraceEvent| {
                            raised_of(event) == Some(*raised)
                                && world.kernel.is_from(*of, event.node)
                        };
                        let seen = events.iter().filter(happens).count();
                        item.windows.extend(core::iter::repeat_n(now_us, seen));
                    }
                    let enough = after.is_none_or(|(count, ..)| item.windows.len() >= count);
                    let is_met = |property| {
                        world.violations().is_empty()
                            && holds(property, 0, now_us, world)
                            && no_verdict(property, now_us, world).is_none()
                            && !is_in_doubt(property, now_us, world)
                    };
                    let is_due = is_due && (is_end || !item.waits_for_end);
                    if is_due && enough && property.as_ref().is_none_or(is_met) {
                        item.decided = Some((true, now_us));
                    }
                }
                _ => {}
            }
        }
    }

    /// Decides the remaining lines at the end of the run, except goals and open deadlines.
    pub fn finish(&mut self, now_us: u64, world: &World) {
        if self.declaration.runs_designs() {
            self.observe(&[], now_us, true, world);
        }
        for item in &mut self.items {
            if item.decided.is_some() || item.no_verdict.is_some() {
                continue;
            }
            let result = match &item.condition {
                Condition::Finally(property) => {
                    let met = holds(property, 0, now_us, world);
                    item.reason =
                        if met { String::new() } else { actual_value(property, now_us, world) };
                    met
                }
                Condition::Always(property, _)
                    if let Some(why) = no_verdict(property, now_us, world) =>
                {
                    item.no_verdict = Some((why, now_us));
                    continue;
                }
                Condition::At(..) => false, // The run ended before its time.
                Condition::Within(property, ..) if !item.was_met || !item.windows.is_empty() => {
                    item.no_verdict = match no_verdict(property, now_us, world) {
                        Some(why @ Judgement::NotJudged(_)) => Some((why, now_us)),
                        _ if item.windows.is_empty() => Some((
                            Judgement::not_judged("no event gave it anything to judge"),
                            now_us,
                        )),
                        _ => None,
                    };
                    continue;
                }
                Condition::Always(property @ Property::Field { node, field, .. }, _)
                    if item.windows.is_empty() =>
                {
                    item.reason = match field_text(node, field, world) {
                        Some(_) => actual_value(property, now_us, world),
                        None => {
                            alloc::format!("{node} has no field called {field}")
                        }
                    };
                    false
                }
                Condition::Always(
                    property @ (Property::Threshold(_) | Property::Total(Total::Measured(_), _)),
                    _,
                ) if item.windows.is_empty() => {
                    item.reason = actual_value(property, now_us, world);
                    false
                }
                Condition::Within(..) | Condition::Always(..) => true,
                // A goal can still be reached if the user plays on.
                Condition::Break(_) | Condition::Reach(..) | Condition::Unjudged => continue,
                Condition::Violated(check, by_us) => violated(*check, *by_us, world).is_some(),
            };
            item.decided = Some((result, now_us));
        }
    }
}

/// Decides that a line is met if this check has been violated, and by the deadline if there is one.
fn violated(check: usize, by_us: Option<u64>, world: &World) -> Decision {
    let at_us = world.violations().iter().find(|it| usize::from(it.check) == check)?.time_us;
    by_us.is_none_or(|by_us| at_us <= by_us).then_some((true, at_us))
}
