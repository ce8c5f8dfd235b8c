//! Whether a run does what its text expects. Looks at the world between steps; decides each
//! expectation once and remembers when.

use super::properties::{breaks, holds, instead, is_comparison, matches, no_verdict, shown, total};
use super::unjudged::{judged_with, unjudged};
use super::verdict::{Outcome, Verdict, describe};
use crate::check::Judgement;
use crate::declare::CheckKind;
use crate::declare::{Conditional, Declaration};
use crate::measure::{INTERVALS, SAMPLE_US};
use crate::process::NodeId;
use crate::scenario::ast::{Expectation, Kind, Name, Property, Reached, Scenario};
use crate::scenario::{Total, check_index};
use crate::world::{Raised, TraceEvent, World, find, raised_by};
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// A goal, and how it stands.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct GoalView {
    /// In words.
    pub text: String,
    /// Its line in the text, from 1.
    pub line: u32,
    /// When it was reached, virtual µs.
    pub reached: Option<u64>,
}

#[derive(Clone, Debug)]
struct Item {
    line: u32,
    what: What,
    words: String,
    /// Decided: how, and when (µs).
    decided: Decided,
    /// For `within`: deadlines of events seen and not yet satisfied, µs. For `never` on a field:
    /// when that was first there.
    windows: Vec<u64>,
    /// Why it is not met, found when that was decided; of a check that is not judged, why not.
    missing: String,
    /// For a line about a check that had no verdict when the line was due: why not, and when.
    no_verdict: NoVerdict,
    /// For `within`: whether it has been met after any of its events.
    was_met: bool,
}

#[derive(Clone, Debug, PartialEq)]
enum What {
    Finally(Property),
    At(Property, u64),
    Within(Property, u64, Raised, Option<NodeId>),
    Violated(usize, Option<u64>),
    Always(Property, bool),
    /// By this check's violation.
    Break(usize),
    /// Once this holds, nothing being violated, after so many of these events.
    Reach(Property, Option<(usize, Raised, Option<NodeId>)>),
    /// It asks for a check that is not judged: nobody will know.
    Unjudged,
}

impl What {
    fn is_goal(&self) -> bool {
        matches!(self, What::Break(_) | What::Reach(..))
    }

    fn is_progress(&self) -> bool {
        matches!(self, What::Within(Property::Progress, ..))
    }

    /// The place of the check that it asks for.
    fn check(&self, declaration: &Declaration) -> Option<usize> {
        match self {
            What::Violated(check, _) | What::Break(check) => Some(*check),
            What::Finally(property)
            | What::At(property, _)
            | What::Within(property, ..)
            | What::Always(property, _)
            | What::Reach(property, _) => match property {
                Property::Check(name) => check_index(declaration, name),
                _ => None,
            },
            What::Unjudged => None,
        }
    }
}

/// What has been decided of each expectation and when, and the deadlines that are open.
#[derive(Clone, Debug, Default)]
pub struct Progress(Vec<(Decided, Vec<u64>, NoVerdict, bool)>);

type NoVerdict = Option<(Judgement, u64)>;

type Decided = Option<(bool, u64)>;

impl Progress {
    /// About how many bytes it owns on the heap.
    pub fn weight(&self) -> usize {
        let windows = self.0.iter().map(|(_, windows, ..)| size_of_val(&**windows));
        size_of_val(&*self.0) + windows.sum::<usize>()
    }
}

/// All expectations of a text, in their state at the head.
#[derive(Clone, Debug)]
pub struct Judge {
    declaration: &'static Declaration,
    items: Vec<Item>,
    /// Checks that the text leaves out.
    unjudged: Vec<&'static Conditional>,
}

impl Judge {
    /// Nothing is decided yet.
    pub fn new(scenario: &Scenario, declaration: &'static Declaration, world: &World) -> Judge {
        let names = world.names();
        let unjudged: Vec<&Conditional> = unjudged(scenario, declaration).collect();
        let mut items = Vec::new();
        for (place, statement) in scenario.statements.iter().enumerate() {
            let mut what = match &statement.kind {
                Kind::Goal(goal) => {
                    let Some(what) = reached(&goal.reached, declaration, names) else { continue };
                    what
                }
                Kind::Always(property) => What::Always(property.clone(), true),
                Kind::Never(property) => What::Always(property.clone(), false),
                Kind::Expect(expectation) => match expectation {
                    Expectation::Finally(property) => What::Finally(property.clone()),
                    Expectation::At(property, time_us) => What::At(property.clone(), *time_us),
                    Expectation::Within(property, span_us, event) => {
                        let Some(raised) = raised_by(&event.name, declaration) else { continue };
                        let of = event.of.and_then(|name| find(names, name));
                        What::Within(property.clone(), *span_us, raised, of)
                    }
                    Expectation::Violated(check, by_us) => {
                        let Some(check) = check_index(declaration, check) else { continue };
                        What::Violated(check, *by_us)
                    }
                },
                _ => continue,
            };
            let words = match &statement.kind {
                Kind::Goal(goal) => goal.text.clone(),
                kind => kind.to_string(),
            };
            let mut missing = String::new();
            let asks_for = |one: &&&Conditional| {
                let check = what.check(declaration).map(|check| declaration.checks[check].formal);
                check == Some(one.check)
            };
            if let Some(one) = unjudged.iter().find(asks_for) {
                missing = judged_with(one);
                // What is to be violated never is; the check's own row stands for what is to hold.
                if !matches!(what, What::Violated(..) | What::Finally(_)) {
                    what = What::Unjudged;
                }
            }
            let line = place as u32 + 1;
            let (decided, windows, no_verdict) = (None, Vec::new(), None);
            let was_met = false;
            items.push(Item { line, what, words, decided, windows, missing, no_verdict, was_met });
        }
        Judge { declaration, items, unjudged }
    }

    /// Whether the text expects nothing.
    pub fn is_empty(&self) -> bool {
        self.items.is_empty()
    }

    /// Whether another text expects the same, in the same order.
    pub fn expects_the_same(&self, other: &Judge) -> bool {
        self.items.iter().map(|item| &item.what).eq(other.items.iter().map(|item| &item.what))
    }

    /// How far it is, to go on from there later.
    pub fn progress(&self) -> Progress {
        let of = |item: &Item| {
            (item.decided, item.windows.clone(), item.no_verdict.clone(), item.was_met)
        };
        Progress(self.items.iter().map(of).collect())
    }

    /// Goes on from there.
    pub fn resume(&mut self, progress: &Progress) {
        for (item, state) in self.items.iter_mut().zip(&progress.0) {
            (item.decided, item.windows, item.no_verdict, item.was_met) = state.clone();
        }
    }

    /// The state of `world` lasts until `next_us`: decides what is due before.
    pub fn before(&mut self, next_us: u64, world: &World) {
        // Measurements change at each sample even if nothing happens, until their window is empty.
        let first = world.kernel.now_us / SAMPLE_US + 1;
        let samples_us = (first..=first + INTERVALS).map(|number| number * SAMPLE_US);
        for sample_us in samples_us.take_while(|&sample_us| sample_us < next_us) {
            if world.members.meter().is_some() {
                self.decide_due(sample_us, world);
                self.look(&[], sample_us, world);
            }
        }
        self.decide_due(next_us, world);
    }

    fn decide_due(&mut self, next_us: u64, world: &World) {
        for item in &mut self.items {
            if item.decided.is_some() || item.no_verdict.is_some() {
                continue;
            }
            match &item.what {
                What::At(property, time_us)
                    if *time_us < next_us
                        && let Some(why) = no_verdict(property, *time_us, world) =>
                {
                    item.no_verdict = Some((why, *time_us));
                }
                What::At(property, time_us) if *time_us < next_us => {
                    let met = holds(property, 0, *time_us, world);
                    item.decided = Some((met, *time_us));
                    item.missing =
                        if met { String::new() } else { instead(property, *time_us, world) };
                }
                What::Within(property, ..) => {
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
                        if item.what.is_progress() {
                            item.missing = super::stall::missing(world);
                        }
                    }
                }
                _ => {}
            }
        }
    }

    /// A step has been made; `events` are its events.
    pub fn after(&mut self, events: &[TraceEvent], world: &World) {
        self.look(events, world.kernel.now_us, world);
    }

    fn look(&mut self, events: &[TraceEvent], now_us: u64, world: &World) {
        for item in &mut self.items {
            if item.decided.is_some() || item.no_verdict.is_some() {
                continue;
            }
            match &item.what {
                What::Always(property, wanted) if breaks(property, *wanted, now_us, world) => {
                    item.decided = Some((false, now_us));
                    if is_comparison(property) {
                        item.missing = instead(property, now_us, world);
                    }
                }
                What::Always(Property::Check(name), _)
                    if item.windows.is_empty() && name.contains(['<', '>', '=']) =>
                {
                    let total =
                        Total::compared_in(name).and_then(|(it, _)| total(it, now_us, world));
                    item.windows.extend(total.map(|_| now_us));
                }
                What::Always(Property::Field { node, field, value }, _)
                    if item.windows.is_empty() =>
                {
                    let there = shown(*node, field, world).and_then(|text| matches(&text, value));
                    item.windows.extend(there.map(|_| now_us));
                }
                What::Within(property, span_us, raised, of) => {
                    let happens = |event: &&TraceEvent| {
                        super::story::raised_of(event) == Some(*raised)
                            && of.is_none_or(|of| of == event.node)
                    };
                    let seen = events.iter().filter(happens).count();
                    item.windows.extend(core::iter::repeat_n(now_us + span_us, seen));
                    let waits = |deadline_us: &u64| {
                        !holds(property, deadline_us - span_us, now_us, world)
                            || no_verdict(property, now_us, world).is_some()
                    };
                    if !item.windows.is_empty() {
                        let open = item.windows.len();
                        item.windows.retain(waits);
                        item.was_met |= item.windows.len() < open;
                    }
                }
                What::Break(check) => item.decided = violated(*check, None, world),
                What::Reach(property, after) => {
                    if let Some((_, raised, of)) = after {
                        let happens = |event: &&TraceEvent| {
                            super::story::raised_of(event) == Some(*raised)
                                && of.is_none_or(|of| of == event.node)
                        };
                        let seen = events.iter().filter(happens).count();
                        item.windows.extend(core::iter::repeat_n(now_us, seen));
                    }
                    let enough = after.is_none_or(|(count, ..)| item.windows.len() >= count);
                    let only_counts = *property == Property::Answered(0);
                    let is_safe = only_counts || world.violations().is_empty();
                    let is_met = || {
                        holds(property, 0, now_us, world)
                            && no_verdict(property, now_us, world).is_none()
                    };
                    if enough && is_safe && is_met() {
                        item.decided = Some((true, now_us));
                    }
                }
                _ => {}
            }
        }
    }

    /// The run is over: decides the rest, but for what was still to happen when it ended.
    pub fn finish(&mut self, now_us: u64, world: &World) {
        for item in &mut self.items {
            if item.decided.is_some() || item.no_verdict.is_some() {
                continue;
            }
            let result = match &item.what {
                What::Finally(property) => {
                    let met = holds(property, 0, now_us, world);
                    item.missing =
                        if met { String::new() } else { instead(property, now_us, world) };
                    met
                }
                What::Always(property, _)
                    if let Some(why) = no_verdict(property, now_us, world) =>
                {
                    item.no_verdict = Some((why, now_us));
                    continue;
                }
                What::At(..) => false, // the run is over before its time
                What::Within(property, ..) if !item.was_met || !item.windows.is_empty() => {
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
                What::Always(property @ Property::Field { node, field, .. }, _)
                    if item.windows.is_empty() =>
                {
                    item.missing = match shown(*node, field, world) {
                        Some(_) => instead(property, now_us, world),
                        None => alloc::format!("{node} has no field called {field}"),
                    };
                    false
                }
                What::Always(property @ Property::Check(name), _)
                    if item.windows.is_empty()
                        && matches!(Total::compared_in(name), Some((Total::Measured(_), _))) =>
                {
                    item.missing = instead(property, now_us, world);
                    false
                }
                What::Within(..) | What::Always(..) => true,
                // Who plays on may still reach it.
                What::Break(_) | What::Reach(..) | What::Unjudged => continue,
                What::Violated(check, by_us) => violated(*check, *by_us, world).is_some(),
            };
            item.decided = Some((result, now_us));
        }
    }

    /// Whether a line of the scenario has failed, which is cheaper to ask than all verdicts.
    pub(crate) fn has_failed_line(&self, world: &World) -> bool {
        self.items.iter().any(|item| match item.what.check(self.declaration) {
            Some(check) if self.is_a_check(item) => {
                violated(check, None, world).is_some() && !self.expects(check)
            }
            _ => matches!(item.decided, Some((false, _))),
        })
    }

    /// Why the scenario's settings switch this check off, if they do.
    fn why_off(&self, check: usize, world: &World) -> Option<String> {
        let formal = self.declaration.checks[check].formal;
        let conditional = self.unjudged.iter().find(|one| one.check == formal);
        let applies = world.members.applies(check as u8);
        let other = || (!applies).then(|| "it does not apply to these settings".to_string());
        conditional.map(|one| judged_with(one)).or_else(other)
    }

    /// A check that is switched off is news only if the scenario asks for it.
    fn is_listed(&self, check: usize, world: &World) -> bool {
        self.why_off(check, world).is_none()
            || self.expecting(check).is_some()
            || world.members.applies(check as u8) && violated(check, None, world).is_some()
    }

    /// The checks that [`verdicts`](Judge::verdicts) leaves out because they are switched off.
    pub(crate) fn switched_off(&self, world: &World) -> Vec<Verdict> {
        let checks = self.declaration.checks.iter().enumerate();
        let off = checks.filter(|&(check, _)| !self.is_listed(check, world));
        let verdicts = off.filter_map(|(check, declared)| {
            let (outcome, detail) =
                describe(Judgement::NotJudged(self.why_off(check, world)?), false);
            let (plain, formal) = (declared.plain.to_string(), declared.formal.to_string());
            Some(Verdict { plain, formal, outcome, detail, expected: false, line: 0, fails: false })
        });
        verdicts.collect()
    }

    /// The verdicts at `now_us` on the checks, then on the scenario's expectations.
    pub fn verdicts(&self, now_us: u64, world: &World) -> Vec<Verdict> {
        let checks = (0..self.declaration.checks.len()).filter(|&it| self.is_listed(it, world));
        let checks = checks.map(|check| self.of_check(check, now_us, world));
        // The protocol's own assumptions are news only when one is broken.
        let checks = checks.filter(|v| {
            CheckKind::of(&v.formal) != CheckKind::Assertions || v.outcome == Outcome::Violated
        });
        let items = self.items.iter().filter(|item| !self.is_a_check(item) && !item.what.is_goal());
        checks.chain(items.map(|item| self.of_item(item, now_us, world))).collect()
    }

    /// What is to be brought about, and when that was so, as far as `now_us`.
    pub fn goals(&self, now_us: u64) -> Vec<GoalView> {
        let goals = self.items.iter().filter(|item| item.what.is_goal());
        let view = |item: &Item| GoalView {
            text: item.words.clone(),
            line: item.line,
            reached: item.decided.map(|(_, at_us)| at_us).filter(|&at_us| at_us <= now_us),
        };
        goals.map(view).collect()
    }

    /// `expect one leader per term` says nothing that the check's own row doesn't.
    fn is_a_check(&self, item: &Item) -> bool {
        matches!(&item.what, What::Finally(property @ Property::Check(_)) if !is_comparison(property))
    }

    /// Whether the scenario expects this check to be violated.
    pub(crate) fn expects(&self, check: usize) -> bool {
        self.items.iter().any(|item| matches!(item.what, What::Violated(c, _) if c == check))
    }

    /// The line that expects this check to hold at the end.
    fn expecting(&self, check: usize) -> Option<&Item> {
        self.items.iter().find(|item| {
            matches!(&item.what, What::Finally(Property::Check(name))
                if check_index(self.declaration, name) == Some(check))
        })
    }

    fn of_check(&self, check: usize, now_us: u64, world: &World) -> Verdict {
        let declared = &self.declaration.checks[check];
        let violation = world.violations().iter().find(|v| usize::from(v.check) == check);
        let expecting = self.expecting(check);
        let (outcome, detail) = match violation {
            Some(violation) => {
                let at = super::look::seconds(violation.time_us);
                (Outcome::Violated, alloc::format!("violated at {at}"))
            }
            None => match self.unjudged.iter().find(|one| one.check == declared.formal) {
                Some(one) => (Outcome::Unknown, judged_with(one)),
                None => {
                    let decided = expecting.and_then(|item| item.decided);
                    let is_due = decided.is_some_and(|(_, at_us)| at_us <= now_us);
                    describe(world.judgement(check as u8, now_us), is_due)
                }
            },
        };
        let expected = self.expects(check);
        Verdict {
            plain: declared.plain.to_string(),
            formal: declared.formal.to_string(),
            outcome,
            detail,
            expected,
            line: expecting.map_or(0, |item| item.line),
            fails: outcome == Outcome::Violated && !expected,
        }
    }

    fn of_item(&self, item: &Item, now_us: u64, world: &World) -> Verdict {
        let decided = item.decided.filter(|&(_, at_us)| at_us <= now_us);
        let decided = match item.what {
            // Met from its event on, which the world knows and an instant does not tell.
            What::Violated(check, by_us) => {
                violated(check, by_us, world).or(decided.filter(|(met, _)| !met))
            }
            _ => decided,
        };
        let (outcome, detail) = match decided {
            Some((true, at_us)) => {
                (Outcome::Holds, alloc::format!("held at {}", super::look::seconds(at_us)))
            }
            Some((false, at_us)) => {
                let at = super::look::seconds(at_us);
                let why = if item.missing.is_empty() { "" } else { ": " };
                (Outcome::Violated, alloc::format!("not met at {at}{why}{}", item.missing))
            }
            None if let Some((why, at_us)) = &item.no_verdict
                && *at_us <= now_us =>
            {
                describe(why.clone(), true)
            }
            None if item.what == What::Unjudged => (Outcome::Unknown, item.missing.clone()),
            None => (Outcome::Pending, "not due yet".to_string()),
        };
        Verdict {
            plain: item.words.clone(),
            formal: String::new(),
            outcome,
            detail,
            expected: false,
            line: item.line,
            fails: outcome == Outcome::Violated,
        }
    }
}

/// Met when this check was violated, if that was in time.
fn violated(check: usize, by_us: Option<u64>, world: &World) -> Decided {
    let at_us = world.violations().iter().find(|it| usize::from(it.check) == check)?.time_us;
    by_us.is_none_or(|by_us| at_us <= by_us).then_some((true, at_us))
}

fn reached(reached: &Reached, declaration: &Declaration, names: &[Name]) -> Option<What> {
    Some(match reached {
        Reached::Violated(check) => What::Break(check_index(declaration, check)?),
        Reached::Holds(property, None) => What::Reach(property.clone(), None),
        Reached::Holds(property, Some((count, event))) => {
            let of = event.of.and_then(|name| find(names, name));
            let after = (*count as usize, raised_by(&event.name, declaration)?, of);
            What::Reach(property.clone(), Some(after))
        }
    })
}
