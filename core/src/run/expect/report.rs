//! Turns the judge's decisions and the world's checks into verdicts.

use super::impossible::Fallibility;
use super::properties::{actual_value, found_value, holds, no_verdict};
use super::unjudged::judged_with;
use super::verdict::{Verdict, VerdictStatus};
use super::{Condition, GoalView, Item, Judge, stall, violated};
use crate::check::Judgement;
use crate::declare::CheckKind;
use crate::language::{Property, check_index};
use crate::run::seconds;
use crate::world::World;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::ops::Range;

impl Judge {
    /// Whether a line of the scenario has failed, which is cheaper to ask than all verdicts.
    pub(crate) fn has_failed_line(&self, world: &World) -> bool {
        self.items.iter().any(|item| match item.check {
            Some(check) if matches!(item.condition, Condition::Finally(_)) => {
                violated(check, None, world).is_some() && !self.expects(check)
            }
            _ => matches!(item.decided, Some((false, _))),
        })
    }

    /// The number of the line that was first found not to hold, and when. An expected violation that
    /// did not happen does not count, and neither does `expect CHECK`.
    pub(crate) fn first_failed_line(&self) -> Option<(u32, u64)> {
        let own = |item: &&Item| {
            !self.is_a_check(item) && !matches!(item.condition, Condition::Violated(..))
        };
        let failed = self.items.iter().filter(own).filter_map(|item| match item.decided? {
            (false, time_us) => Some((item.line, time_us)),
            _ => None,
        });
        failed.min_by_key(|(_, time_us)| *time_us)
    }

    /// The period of the first deadline that a `within` line has missed.
    pub(crate) fn first_missed_deadline(&self) -> Option<Range<u64>> {
        let missed = self.items.iter().filter_map(|item| match (&item.condition, item.decided?) {
            (Condition::Within(_, span_us, ..), (false, at_us)) => {
                Some(at_us.saturating_sub(*span_us)..at_us)
            }
            _ => None,
        });
        missed.min_by_key(|it| it.end)
    }

    /// Why the scenario's settings switch this check off, if they do.
    fn why_off(&self, check: usize, world: &World) -> Option<String> {
        let formal = self.declaration.checks[check].formal;
        let conditional = self.unjudged.iter().find(|conditional| conditional.check == formal);
        let applies = world.members.applies(check as u8);
        let other = || (!applies).then(|| "it does not apply to these settings".to_string());
        conditional.map(|conditional| judged_with(conditional)).or_else(other)
    }

    /// A check that is switched off is listed only if the scenario names it or it is violated.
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
            let off =
                Verdict::of_judgement(Judgement::NotJudged(self.why_off(check, world)?), false);
            Some(Verdict { plain: declared.plain.into(), formal: declared.formal.into(), ..off })
        });
        verdicts.collect()
    }

    /// The verdicts at `now_us` on the checks, then on the scenario's expectations.
    pub fn verdicts(&self, now_us: u64, world: &World) -> Vec<Verdict> {
        let checks = (0..self.declaration.checks.len()).filter(|&it| self.is_listed(it, world));
        let checks = checks.map(|check| self.check_verdict(check, now_us, world));
        // The protocol's assertions are listed only when one has failed.
        let checks = checks.filter(|v| {
            CheckKind::of(&v.formal) != CheckKind::Assertions || v.status == VerdictStatus::Violated
        });
        let items =
            self.items.iter().filter(|item| !self.is_a_check(item) && !item.condition.is_goal());
        checks.chain(items.map(|item| self.item_verdict(item, now_us, world))).collect()
    }

    /// The verdicts on the undecided lines about the whole run, if the run ended at `now_us`.
    pub(in crate::run) fn verdicts_so_far(&self, now_us: u64, world: &World) -> Vec<Verdict> {
        let lines = self.items.iter().filter(|item| !self.is_a_check(item));
        lines.filter_map(|item| self.verdict_so_far(item, now_us, world)).collect()
    }

    fn verdict_so_far(&self, item: &Item, now_us: u64, world: &World) -> Option<Verdict> {
        let verdict = self.item_verdict(item, now_us, world);
        let (property, is_met) = match &item.condition {
            _ if !verdict.is_pending => return None,
            Condition::Finally(property) => (property, holds(property, 0, now_us, world)),
            Condition::Always(property, _) => (property, true),
            Condition::Reach(Some(property), None) if item.waits_for_end => {
                (property, world.violations().is_empty() && holds(property, 0, now_us, world))
            }
            _ => return None,
        };
        let has_no_value = matches!(found_value(property, now_us, world), Some(Err(_)));
        if has_no_value || no_verdict(property, now_us, world).is_some() {
            return None;
        }
        let (status, word) = if is_met {
            (VerdictStatus::Holds, "holds")
        } else {
            (VerdictStatus::Violated, "not met")
        };
        let value = actual_value(property, now_us, world);
        let colon = if value.is_empty() { "" } else { ": " };
        let detail = alloc::format!("{word} so far{colon}{value}");
        Some(Verdict { status, is_pending: false, detail, ..verdict })
    }

    /// The goals, and when each was reached, up to `now_us`.
    pub fn goals(&self, now_us: u64) -> Vec<GoalView> {
        let goals = self.items.iter().filter(|item| item.condition.is_goal());
        let view = |item: &Item| GoalView {
            text: item.text.clone(),
            line: item.line,
            reached: item.decided.map(|(_, at_us)| at_us).filter(|&at_us| at_us <= now_us),
        };
        goals.map(view).collect()
    }

    /// How many of the events that the goal on this line counts have happened by `now_us`.
    pub(in crate::run) fn events_counted(&self, line: u32, now_us: u64) -> u32 {
        let item = self.items.iter().find(|item| item.line == line);
        item.map_or_default(|item| item.windows.partition_point(|at_us| *at_us <= now_us) as u32)
    }

    /// Why this line of the scenario is not met, if that is known.
    pub(crate) fn reason_at(&self, line: u32) -> Option<&str> {
        let item = self.items.iter().find(|item| item.line == line)?;
        Some(&*item.reason).filter(|reason| !reason.is_empty())
    }

    /// Whether a line is `expect CHECK`, which adds nothing to the check's own verdict.
    fn is_a_check(&self, item: &Item) -> bool {
        matches!(item.condition, Condition::Finally(Property::Check(_)))
    }

    /// Whether the scenario expects this check to be violated.
    pub(crate) fn expects(&self, check: usize) -> bool {
        self.items
            .iter()
            .any(|item| matches!(item.condition, Condition::Violated(c, _) if c == check))
    }

    /// Whether a violation of this check fails nothing. One loss of data often violates several
    /// checks, and a scenario need not list them all.
    pub(crate) fn is_expected(&self, check: usize, world: &World) -> bool {
        let expects_any =
            || self.items.iter().any(|it| matches!(it.condition, Condition::Violated(..)));
        self.expects(check) || world.is_violated_by_loss(check as u8) && expects_any()
    }

    /// The line that expects this check to hold at the end.
    fn expecting(&self, check: usize) -> Option<&Item> {
        self.items.iter().find(|item| {
            matches!(&item.condition, Condition::Finally(Property::Check(name))
                if check_index(self.declaration, name) == Some(check))
        })
    }

    fn check_verdict(&self, check: usize, now_us: u64, world: &World) -> Verdict {
        let declared = &self.declaration.checks[check];
        let violation = world.violations().iter().find(|v| usize::from(v.check) == check);
        let expecting = self.expecting(check);
        let verdict = match violation {
            Some(violation) => {
                let at = seconds(violation.time_us);
                Verdict::new(VerdictStatus::Violated, alloc::format!("violated at {at}"))
            }
            None => {
                match self.unjudged.iter().find(|conditional| conditional.check == declared.formal)
                {
                    Some(conditional) => {
                        Verdict::new(VerdictStatus::Unknown, judged_with(conditional))
                    }
                    None => {
                        let decided = expecting.and_then(|item| item.decided);
                        let is_due = decided.is_some_and(|(_, at_us)| at_us <= now_us);
                        Verdict::of_judgement(world.judgement(check as u8, now_us), is_due)
                    }
                }
            }
        };
        let expected = self.is_expected(check, world);
        Verdict {
            plain: declared.plain.to_string(),
            formal: declared.formal.to_string(),
            expected,
            line: expecting.map_or_default(|item| item.line),
            fails: verdict.fails && !expected,
            ..verdict
        }
    }

    fn item_verdict(&self, item: &Item, now_us: u64, world: &World) -> Verdict {
        let decided = item.decided.filter(|&(_, at_us)| at_us <= now_us);
        let decided = match item.condition {
            // Ask the world, because a time cannot tell whether the violating step was taken yet.
            Condition::Violated(check, by_us) => {
                violated(check, by_us, world).or(decided.filter(|(met, _)| !met))
            }
            _ => decided,
        };
        let verdict = match decided {
            Some((true, _)) | None if let Fallibility::Infallible(why) = &item.fallibility => {
                let why = alloc::format!("this line cannot fail: {why}");
                Verdict::of_judgement(Judgement::Unknown(why), true)
            }
            Some((true, at_us)) => {
                Verdict::new(VerdictStatus::Holds, alloc::format!("held at {}", seconds(at_us)))
            }
            Some((false, at_us)) => {
                let at = seconds(at_us);
                let why = if item.reason.is_empty() { "" } else { ": " };
                let late = item.condition.is_progress().then(|| stall::next_answer(world, at_us));
                let late = late.flatten().unwrap_or_default();
                Verdict::new(
                    VerdictStatus::Violated,
                    alloc::format!("not met at {at}{why}{}{late}", item.reason),
                )
            }
            None if let Some((why, at_us)) = &item.no_verdict
                && *at_us <= now_us =>
            {
                Verdict::of_judgement(why.clone(), true)
            }
            None if item.condition == Condition::Unjudged => {
                Verdict::new(VerdictStatus::Unknown, item.reason.clone())
            }
            None => Verdict::new(VerdictStatus::NotDue, "not due yet".to_string()),
        };
        Verdict { plain: item.text.clone(), line: item.line, ..verdict }
    }
}
