//! What a sweep without a failing run has shown, and what it has not.

use crate::clients::{is_store, silence, survival};
use crate::doubts::{Doubt, Doubts};
use crate::liveness::{Condition, Liveness};
use crate::properties::{Property, SOMETIMES, When};
use crate::{Tally, effects, seeds};
use happens_before::declare::Declaration;
use std::fmt::Write;

fn runs(count: u64) -> String {
    format!("{count} {}", if count == 1 { "run" } else { "runs" })
}

/// What was checked, which situations occurred, and which faults took effect, and what never happened.
/// `varied` of the runs were varied ones.
pub fn summary(test: &str, tally: &Tally, varied: u64) -> String {
    let parts = match varied {
        0 => String::new(),
        _ => format!(": {} plain and {varied} varied", tally.runs - varied),
    };
    let mut text =
        format!("“{test}” passes in {}{parts}.\n  Nothing panicked.\n", runs(tally.runs));
    for (check, counts) in tally.checks().filter(|(_, counts)| counts.holds > 0) {
        _ = writeln!(text, "  {check}: holds in {}.", runs(counts.holds));
    }
    for (situation, count) in tally.rows(SOMETIMES) {
        _ = writeln!(text, "  {situation}: occurs in {}.", runs(count.times));
    }
    let effects = tally.rows(effects::HEADING);
    let effects: Vec<String> = effects.map(|(name, it)| format!("{name} {}", it.times)).collect();
    let effects = if effects.is_empty() { "none".to_string() } else { effects.join(", ") };
    _ = writeln!(text, "  Faults that took effect: {effects}.");
    let faults = effects::EXPECTED.iter().filter(|it| tally.times(effects::HEADING, it) == 0);
    let events = tally.rows("events").filter(|(_, it)| it.times == 0);
    let events = events.map(|(name, _)| format!("the event “{name}”"));
    let never: Vec<String> = faults.map(|it| it.to_string()).chain(events).collect();
    if !never.is_empty() {
        _ = writeln!(text, "  Never happened, and so is not tested: {}.", never.join(", "));
    }
    text
}

/// The end of the summary: under which conditions progress was judged, and under which it was not.
/// `has_check` says whether the test has a store or an `eventually` property.
pub fn progress(tally: &Tally, asked: Liveness, has_check: bool) -> String {
    if !has_check {
        return "  Progress: not tested. That needs an `eventually` property.
"
        .into();
    }
    let line = |it: &Condition| match it.runs(tally) {
        0 if it.is_in_set => format!(
            "  {}: not tested by this scenario.
",
            it.name
        ),
        0 => format!(
            "  {}: not tested. Ask for it with `.{}()`.
",
            it.name, it.method
        ),
        count => format!(
            "  {}: holds in {}.
",
            it.name,
            runs(count)
        ),
    };
    asked.conditions().iter().map(line).collect()
}

/// A condition that the test asks for but no run has judged, and why that fails the sweep.
pub fn unjudged_progress(tally: &Tally, asked: Liveness) -> Option<(&'static str, String)> {
    let unjudged = asked.conditions().into_iter().find(|it| it.is_in_set && it.runs(tally) == 0)?;
    let why =
        format!("This is judged in none of {}. It needs {}.", runs(tally.runs), unjudged.needs);
    Some((unjudged.name, why))
}

/// A note for each check that a passing test has not shown to hold in every run, with its reasons.
pub fn open_checks(test: &str, tally: &Tally, doubts: &Doubts, properties: &[Property]) -> String {
    let mut notes = String::new();
    for (check, counts) in tally.checks() {
        let is_own = check == survival::CHECK || properties.iter().any(|it| it.name == check);
        let note = if counts.unknown > 0 && counts.not_judged == 0 {
            format!("unknown in {} of", counts.unknown)
        } else if counts.unknown > 0 {
            format!("unknown in {} and not judged in {} of", counts.unknown, counts.not_judged)
        } else if tally.never_judged().any(|(name, _)| name == check) {
            "not judged in any of".to_string()
        } else if is_own && counts.not_judged > 0 {
            format!("not judged in {} of", counts.not_judged)
        } else {
            continue;
        };
        _ = writeln!(notes, "note: “{test}”: {check}: {note} {}.", runs(tally.runs));
        for Doubt { runs: count, example: (run, reason) } in doubts.about(check) {
            let such_as = if *count > 1 { "such as" } else { "with" };
            _ = writeln!(notes, "  In {}, {such_as} seed {run}: {reason}.", runs(*count));
        }
    }
    notes
}

/// The first property that the sweep has not put to the test, and why that fails it. `has_reader`
/// says whether the runs end with a store's last reads.
pub fn untested<'a>(
    (tally, plain): (&Tally, &Tally),
    properties: &[&'a Property],
    has_reader: bool,
) -> Option<(&'a str, String)> {
    let runs = tally.runs;
    let named = properties.iter().map(|it| (it.name.as_str(), it.when));
    // Like `eventually`, the survival of writes is judged only once the faults are over.
    named.chain(has_reader.then_some((survival::CHECK, When::Eventually(0)))).find_map(|(name, when)| {
        let why = match when {
            When::Sometimes if tally.times(SOMETIMES, name) == 0 => format!(
                "This occurs in none of {runs} runs. Try more seeds, longer runs or stronger chaos."
            ),
            When::Eventually(_) => {
                let (_, counts) = tally.never_judged().find(|(check, _)| *check == name)?;
                // A plain run is the more typical one.
                let (_, counts) = plain.checks().find(|(check, _)| *check == name).unwrap_or((name, counts));
                format!("This is judged in none of {runs} runs. In one of them, {}.", counts.reason)
            }
            _ => return None,
        };
        Some((name, why))
    })
}

/// A check that was called for, but that no run has decided, and why that fails the sweep.
pub fn undecided(tally: &Tally) -> Option<(&str, String)> {
    let (name, counts) = tally.never_judged().find(|(_, counts)| counts.unknown > 0)?;
    let why = format!(
        "This is unknown in {} of {} runs, and holds in none. In one of them, {}. Try shorter runs or fewer clients.",
        counts.unknown, tally.runs, counts.reason
    );
    Some((name, why))
}

/// Why a sweep with clients has tested nothing, if they got no replies, or none to one kind of request.
pub fn unanswered(tally: &Tally, declaration: &Declaration) -> Option<String> {
    let subject = match tally.times("operations", "answered") {
        0 => "No client got a reply in any run, so nothing was tested.".to_string(),
        _ if seeds::is_replay() => return None,
        _ => format!("No `{}` got a reply in any run.", survival::never_answered(tally)?),
    };
    Some(if is_store(declaration) { format!("{subject} {}", silence::ADVICE) } else { subject })
}

#[cfg(test)]
mod tests {
    use super::*;
    use happens_before::explore::CheckCounts;

    #[test]
    fn a_check_that_is_unknown_in_some_run_and_holds_in_none_is_undecided() {
        let tally_of = |holds, unknown, not_judged| {
            let (mut tally, mut counts) = (Tally::default(), CheckCounts::default());
            (counts.holds, counts.unknown, counts.not_judged) = (holds, unknown, not_judged);
            tally.runs = counts.runs();
            tally.add_check("One copy", &counts);
            tally
        };
        assert_eq!(undecided(&tally_of(0, 2, 1)).map(|it| it.0), Some("One copy"));
        assert_eq!(undecided(&tally_of(1, 2, 0)), None);
        assert_eq!(undecided(&tally_of(0, 0, 3)), None);
    }

    #[test]
    fn a_summary_has_the_number_of_runs_and_what_never_happened() {
        let mut tally = Tally::default();
        tally.runs = 30;
        let happened = effects::EXPECTED.iter().filter(|it| !it.contains("syncs"));
        happened.for_each(|name| tally.add_times(effects::HEADING, name, 1));
        tally.add_times("events", "snapshot", 0);
        tally.add_times("events", "commit", 4);
        let text = summary("test", &tally, 27);
        assert!(text.starts_with("“test” passes in 30 runs: 3 plain and 27 varied.\n"), "{text}");
        let never = "not tested: slow syncs, failed syncs, the event “snapshot”.\n";
        assert!(text.ends_with(never), "{text}");
    }
}
