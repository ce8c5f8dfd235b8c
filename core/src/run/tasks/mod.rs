//! Judges a run as the answer to a task: a goal counts only if it was reached in a way that the
//! comments under it permit. `docs/contributing/write-a-lesson.md` describes the comments.

mod challenge;
mod changes;
mod notes;
mod pattern;
#[cfg(test)]
mod tests;

pub use changes::Change;

use super::Run;
use crate::language::{Diagnostic, Draft, Span};
use crate::language::{Kind, Scenario};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use challenge::Challenge;
use notes::{Task, tasks_in};

/// [`Run::end_needed`] plays on for the original's length, but for at least this long.
const EXTENSION_MIN_US: u64 = 2_000_000;

/// How a run answers one task of the scenario that it was made from.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
#[non_exhaustive]
pub struct Assessment {
    /// The goal's description.
    pub goal: String,
    /// When the goal was reached in a way that counts, in virtual µs.
    pub reached: Option<u64>,
    /// Why the run does not count although it reaches the goal. Otherwise it is empty.
    pub objection: String,
    /// What this answer shows. It is empty unless the task is done and has an explanation.
    pub explanation: String,
}

impl Assessment {
    fn open(task: &Task, objection: String) -> Assessment {
        Assessment {
            goal: task.goal.text.clone(),
            reached: None,
            objection,
            explanation: String::new(),
        }
    }
}

#[doc(hidden)]
impl Run {
    /// How this run's scenario differs from the `original` that it was made from.
    ///
    /// # Errors
    /// Returns a diagnostic for each mistake in the original.
    pub fn changes(&self, original: &str) -> Result<Vec<Change>, Vec<Diagnostic>> {
        Ok(changes::between(&self.parse_scenario(original)?, self))
    }

    /// Judges the run up to the cursor against each goal of the `original`. The goals and their
    /// rules are read from the original, so an answer cannot rewrite them.
    ///
    /// ```
    /// use happens_before::run::Run;
    ///
    /// let task = "protocol raft\nend 2s\nat 10ms timeout n1\n\
    ///             goal \"Cut n1 off\" after 2 leader\n# requires: partition, cut\n";
    /// let mut run = Run::new(&format!("{task}at 500ms crash n1")).expect("a valid scenario");
    /// run.finish();
    /// let answer = run.assess(task).expect("a valid scenario").remove(0);
    /// assert_eq!(answer.reached, None);
    /// assert_eq!(answer.objection, "This task needs a partition or a cut link.");
    /// ```
    ///
    /// # Errors
    /// Returns a diagnostic for each mistake in the original.
    pub fn assess(&self, original: &str) -> Result<Vec<Assessment>, Vec<Diagnostic>> {
        Ok(self.assess_against(&self.parse_scenario(original)?))
    }

    fn assess_against(&self, original: &Scenario) -> Vec<Assessment> {
        let (changes, goals) = (changes::between(original, self), self.goals());
        let assess = |task: &Task| {
            if let Some((_, challenge)) = &task.challenge {
                return match challenge {
                    Ok(challenge) => self.assess_challenge(task, *challenge, original, &changes),
                    Err(why) => Assessment::open(task, format!("This task has a mistake: {why}.")),
                };
            }
            let mut assessment = Assessment::open(task, String::new());
            let reached = goals.iter().filter(|goal| goal.text == task.goal.text);
            for (line, time_us) in reached.filter_map(|goal| Some((goal.line, goal.reached?))) {
                let kind = &self.scenario.statements[line as usize - 1].kind;
                if !matches!(kind, Kind::Goal(goal) if goal == task.goal) {
                    assessment.objection = "The goal itself has been changed.".into();
                    continue;
                }
                let is_earlier = |it: &&Change| it.time_us.is_some_and(|at_us| at_us <= time_us);
                let earlier: Vec<&Change> = changes.iter().filter(is_earlier).collect();
                assessment.objection =
                    self.eased_terms(original, time_us).unwrap_or_else(|| task.objection(&earlier));
                if assessment.objection.is_empty() {
                    assessment.reached = Some(time_us);
                    assessment.explanation = task.explanation(&earlier).to_string();
                }
                break;
            }
            assessment
        };
        tasks_in(original).iter().map(assess).collect()
    }

    /// A change to what is given is refused at once. The rest is judged when the run has ended.
    fn assess_challenge(
        &self,
        task: &Task,
        challenge: Challenge,
        original: &Scenario,
        changes: &[Change],
    ) -> Assessment {
        let all: Vec<&Change> = changes.iter().collect();
        let objection =
            challenge::objection(original, self, changes).unwrap_or_else(|| task.objection(&all));
        if !objection.is_empty() || Some(self.time_us()) < self.end_us() {
            return Assessment::open(task, objection);
        }
        let open = Assessment::open(task, String::new());
        match challenge.shortfall(task.goal, original, self) {
            // The reader has not answered yet.
            Some(_) if changes.is_empty() => open,
            Some(objection) => Assessment { objection, ..open },
            None => Assessment {
                reached: self.end_us(),
                explanation: task.explanation(&all).into(),
                ..open
            },
        }
    }

    /// Whether a goal has the rule `# challenge:`. The expectations are then for the reader to meet.
    pub fn is_challenge(&self) -> bool {
        tasks_in(&self.scenario).iter().any(|task| task.challenge.is_some())
    }

    /// Why a design's goal does not count, if the answer has changed what it is judged by.
    fn eased_terms(&self, original: &Scenario, reached_us: u64) -> Option<String> {
        let (old, new) = (original.design()?, self.design()?);
        if let Some(&check) = old.promises.iter().find(|check| !new.promises.contains(check)) {
            return Some(format!(
                "This task must keep the check “{}”.",
                self.declaration().checks[usize::from(check)].plain
            ));
        }
        let [old_us, new_us] = [original.length_us(), self.length_us()];
        (reached_us >= new_us && old_us != new_us).then(|| {
            format!("This task is judged over the whole run, which must end at {}.", Span(old_us))
        })
    }

    /// If the run ends before an answer has had its effect: the time at which one more task of the
    /// `original` would be done, in virtual µs. It plays a copy of the run with a later end.
    ///
    /// # Errors
    /// Returns a diagnostic for each mistake in the original.
    pub fn end_needed(&self, original: &str) -> Result<Option<u64>, Vec<Diagnostic>> {
        let original = self.parse_scenario(original)?;
        // Users' programs may take any amount of work, and their goals wait for the clients anyway.
        // A design's goals are about a run of the given length.
        let may_extend = !self.declaration().has_guests() && !self.declaration().runs_designs();
        let Some(end_us) = self.end_us().filter(|_| may_extend) else {
            return Ok(None);
        };
        let extension_us = original.end_us().unwrap_or(end_us).max(EXTENSION_MIN_US);
        let mut draft = Draft::new(&self.text);
        draft.put(format!("end {}", Span(end_us + extension_us)));
        let Ok(mut longer) = Run::among(&draft.to_string(), &self.known) else { return Ok(None) };
        longer.keep_no_checkpoints();
        longer.finish();
        let reached = longer.assess_against(&original).into_iter().filter_map(|it| it.reached);
        Ok(reached.filter(|&time_us| time_us > end_us).min())
    }

    /// The mistakes in the rules of this scenario's goals, such as a pattern that no change can
    /// match, as (line, why).
    pub fn task_mistakes(&self) -> Vec<(u32, String)> {
        let tasks = tasks_in(&self.scenario);
        let challenges = tasks.iter().filter_map(|task| task.challenge.clone());
        let challenges = challenges.filter_map(|(line, it)| Some((line, it.err()?)));
        let patterns = tasks.iter().flat_map(|task| task.patterns.clone());
        let mistake =
            |(line, it): (u32, pattern::Pattern)| Some((line, it.mistake(self.declaration())?));
        patterns.filter_map(mistake).chain(challenges).collect()
    }
}
