//! The lines of `run` about checks and expectations. What has gone wrong comes first, and the checks
//! that nobody asked for are only counted.

use super::report::{DataError, Report, Unpromised};
use crate::shared::output::counted;
use happens_before::run::{Claim, Verdict, VerdictStatus, seconds};

/// One line for each verdict that says something about the run, and one for all the others.
pub fn lines(report: &Report) -> String {
    let is_promised =
        |it: &&Verdict| it.line > 0 || report.not_promised.iter().all(|not| not.check != it.plain);
    let (violated, others): (Vec<&Verdict>, Vec<&Verdict>) = (report.verdicts.iter())
        .filter(|it| is_promised(it) && !needs_a_setting(it))
        .partition(|it| it.status() == VerdictStatus::Violated);
    let errors = report.not_promised.iter().filter_map(|Unpromised { check, error }| {
        let DataError { time_us, statement } = error.as_ref()?;
        let time = seconds(*time_us);
        Some(format!("data error  At {time}: {statement} The design does not promise “{check}”.\n"))
    });
    let unpromised = report.not_promised.iter().filter(|it| it.error.is_none()).count();
    let switched_off = report.verdicts.iter().filter(|it| is_promised(it) && needs_a_setting(it));
    let counts = [
        (report.switched_off.len() + switched_off.count(), "that the settings switch off"),
        (unpromised, "that the design does not promise"),
    ];
    let counts = counts.iter().filter(|(count, _)| *count > 0);
    let counts: Vec<String> = counts
        .map(|(count, which)| format!("{} {which}", counted(*count as u64, "check")))
        .collect();
    let rest = (!counts.is_empty())
        .then(|| format!("not judged  {} (see --json)\n", counts.join(", and ")));
    let idle = report.without_effect.iter();
    let idle = idle.map(|it| format!("   unknown  line {} had no effect: {}\n", it.line, it.why));
    let line = |verdict| line(verdict, !report.cut_short);
    violated
        .into_iter()
        .map(line)
        .chain(errors)
        .chain(others.into_iter().map(line))
        .chain(rest)
        .chain(idle)
        .collect()
}

/// Whether the protocol says that only another setting would let it judge this check, which the
/// scenario does not name.
fn needs_a_setting(verdict: &Verdict) -> bool {
    let reason = verdict.reason();
    verdict.status() == VerdictStatus::NotJudged
        && verdict.line == 0
        && (reason.starts_with("it needs ") || reason.contains(" “set "))
}

fn line(verdict: &Verdict, is_over: bool) -> String {
    let claim = Claim::of_verdict(verdict, is_over);
    let word = match verdict.status() {
        VerdictStatus::Violated if verdict.expected => "expected",
        // This is what fixing a bug looks like, so it must not read as a violation.
        VerdictStatus::Violated if verdict.plain.starts_with("expect violated") => "not met",
        VerdictStatus::Violated => "VIOLATED",
        VerdictStatus::NotDue if is_over => claim.status.word(),
        // The user has written this line, so its lack of a verdict is no pass.
        VerdictStatus::NotJudged if claim.is_asked => "unknown",
        status => status.word(),
    };
    let formal = match verdict.formal.as_str() {
        "" => String::new(),
        formal => format!(" ({formal})"),
    };
    let reason = &*claim.reason;
    let detail =
        match reason.strip_prefix("not met ").filter(|_| word == "not met").unwrap_or(reason) {
            "" => String::new(),
            detail => format!(": {detail}"),
        };
    format!("{word:>10}  {}{formal}{detail}\n", verdict.plain)
}
