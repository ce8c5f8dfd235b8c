//! Judges the answer to a design challenge. The reader chooses the architecture, whereas the load,
//! the faults, the machines, the work and the expectations are given.

#[cfg(test)]
mod tests;
mod work;

use super::Change;
use crate::language::Draft;
use crate::language::{Goal, Kind, Scenario};
use crate::run::{ClaimStatus, Conclusion, Run};
use alloc::format;
use alloc::string::{String, ToString};
use happens_before_sim::design::{Design, Nature, PartKind, Setting};

/// The page plays all seeds at once, when the reader's run ends.
const SEEDS_MAX: u64 = 10;

/// The rule `# challenge: 3 seeds`.
#[derive(Clone, Copy)]
pub(super) struct Challenge {
    seeds: u64,
}

impl Challenge {
    /// Reads the text after the colon, or says what is wrong with it.
    pub fn read(text: &str, scenario: &Scenario) -> Result<Challenge, String> {
        if scenario.end_us().is_none() {
            return Err("a challenge needs an `end` line".into());
        }
        let count = text.trim_end_matches('s').strip_suffix("seed");
        match count.and_then(|count| count.trim().parse().ok()) {
            Some(seeds @ 1..=SEEDS_MAX) => Ok(Challenge { seeds }),
            _ => Err(format!("give 1 to {SEEDS_MAX} seeds, as in `# challenge: 3 seeds`")),
        }
    }

    /// Plays the answer with each seed, and reports the first expectation that it does not meet.
    /// The expectations are the original's, whatever the answer has done with its own.
    pub fn shortfall(self, goal: &Goal, original: &Scenario, answer: &Run) -> Option<String> {
        let mut draft = Draft::new(&answer.parsed().to_string());
        for keyword in ["expect", "always", "never", "goal"] {
            draft.remove(keyword);
        }
        for (_, kind) in original.lines() {
            match kind {
                Kind::Expect(_) | Kind::Always(_) | Kind::Never(_) => {}
                Kind::Goal(other) if other == goal => {}
                _ => continue,
            }
            draft.put(kind);
        }
        (0..self.seeds).map(|index| original.seed().wrapping_add(index)).find_map(|seed| {
            draft.put(format!("seed {seed}"));
            let why = match Run::among(&draft.to_string(), &answer.known) {
                Ok(run) => first_unmet(run)?,
                Err(_) => return Some("The goals name a part or a call that is gone.".into()),
            };
            Some(format!("With seed {seed}, {why}."))
        })
    }
}

fn first_unmet(mut run: Run) -> Option<String> {
    run.keep_no_checkpoints();
    run.finish();
    let claims = run.claims();
    let unmet = |conclusion| claims.iter().find(|it| it.conclusion() == conclusion);
    if let Some(claim) = unmet(Conclusion::Violated).or(unmet(Conclusion::Unknown)) {
        let (name, reason) = (claim.name.trim_start_matches("expect "), &claim.reason);
        return Some(match claim.status {
            ClaimStatus::Violated => format!("“{name}” is {reason}"),
            status => format!("“{name}” is {}: {reason}", status.word()),
        });
    }
    let is_missed = claims.iter().any(|it| it.status == ClaimStatus::NotReached);
    claims.doubts().first().cloned().or(is_missed.then(|| "the goal is not reached".into()))
}

/// What the answer has changed although it is given, if anything.
pub(super) fn objection(original: &Scenario, answer: &Run, changes: &[Change]) -> Option<String> {
    let old = original.design()?;
    let why = match changes.iter().find(|change| !is_design_decision(change, &old)) {
        Some(change) => change.refusal(),
        None => work::left_out(&old, &answer.parsed().design()?)?,
    };
    Some(format!("This task {why}."))
}

fn is_design_decision(change: &Change, original: &Design) -> bool {
    let line = if change.after.is_empty() { &change.before } else { &change.after };
    let mut words = line.split(' ');
    match (words.next(), words.next(), words.next().and_then(Setting::named)) {
        // The reader may want to watch the seed with which the design fails.
        (Some("part" | "table" | "request" | "on" | "seed"), ..) => true,
        (Some("set"), Some(target), Some(setting)) => {
            is_free(setting, original.part_named(target).map(|part| original.parts[part].kind))
        }
        _ => false,
    }
}

/// Whether the reader may choose a setting. A new part and a call have no `kind`.
fn is_free(setting: Setting, kind: Option<PartKind>) -> bool {
    match kind {
        Some(PartKind::ThirdParty) => setting == Setting::Idempotency,
        _ => matches!(setting.nature(), Nature::Machines | Nature::Policy),
    }
}
