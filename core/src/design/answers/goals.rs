//! Chooses the goals that a question judges. A scenario's expectations may also tell the story of
//! one run, as `expect errors > 100 at 12s` does, and those are no requirements.
//!
//! | Line | Find a failure | Capacity | Compare |
//! |---|---|---|---|
//! | A limit that any run should meet, or a data check | Judged | Judged | Judged |
//! | One that a perfect system would fail | Left out | Left out | Left out |
//! | A period before the first fault or change | Whole run | Whole run | Whole run |
//! | Any other time or period | Left out | Left out | Only the first design's |
//! | One that depends on the amount of load | Judged | Left out | Judged |
//! | `expect violated CHECK` | As `expect CHECK` | Left out | As `expect CHECK` |

use super::report::listing;
use super::source::{Line, Role, Source};
use super::trial::Observation;
use super::verdicts::{self, Status};
use crate::design::{Metric, PartKind, Period, Setting, Subject, Threshold};
use crate::language::{Expectation, Kind, Property, check_index, check_words, parse};
use crate::protocols::DECLARATIONS;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

const DEFAULT_AVAILABILITY: &str = "expect availability >= 99%";
const DEFAULT_LATENCY: &str = "expect p99 < 1s";
pub(super) const NO_OVERSELLING: &str = "expect nothing is sold twice";
/// The data checks of a design without goals, each with the kind of part that it needs.
const DEFAULT_CHECKS: [(PartKind, &str); 2] = [
    (PartKind::Database, "expect no acknowledged write is lost"),
    (PartKind::ThirdParty, "expect effects happen at most once"),
];

/// What a question changes about the scenario's own run.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Varied {
    Faults,
    Load,
    Design,
}

/// A line that a question adds to its scenarios.
pub(super) struct Goal {
    pub line: String,
    /// If it is about a measurement: the metric, and the name of the part or call. The name is
    /// empty if the users see the measurement.
    measured: Option<(Metric, String)>,
}

impl Goal {
    /// The part, if this limits how much work it may be given.
    pub fn limited_part(&self) -> Option<&str> {
        let (metric, part) = self.measured.as_ref()?;
        matches!(metric, Metric::Utilisation | Metric::Load).then_some(part)
    }

    pub fn limits_overselling(&self) -> bool {
        self.line == NO_OVERSELLING || matches!(self.measured, Some((Metric::Oversold, _)))
    }
}

/// Whether a better system would meet it too.
pub(super) fn asks_for_better(threshold: &Threshold) -> bool {
    use Metric::*;
    threshold.is_met_by(match threshold.metric {
        Availability | HitRatio => 1_000_000,
        Throughput => u64::MAX,
        _ => 0,
    })
}

/// Whether it merely restates the load, or fails if there is too little.
fn needs_its_load(metric: Metric, is_of_users: bool) -> bool {
    use Metric::*;
    matches!(metric, Throughput | HitRatio | Requests | Effects | Sales)
        || metric == Load && is_of_users
}

/// A changed scenario without the lines that described the trouble, such as `expect p95 > 100ms`, and
/// that its run has made untrue.
pub(super) fn without_outdated(text: &str, seen: &Observation) -> Option<String> {
    let scenario = parse(text, DECLARATIONS).ok()?;
    let (design, violated) = (scenario.design()?, verdicts::named(&seen.goals, Status::Violated));
    let is_outdated = |kind: &Kind| {
        let describes_trouble = match kind {
            Kind::Expect(Expectation::Finally(it) | Expectation::At(it, _)) => it
                .threshold(&design)
                .is_some_and(|it| !asks_for_better(&it) && !needs_its_load(it.metric, true)),
            kind => matches!(kind, Kind::Expect(Expectation::Violated(..))),
        };
        describes_trouble && violated.contains(&verdicts::name_of(&kind.to_string()))
    };
    let lines = text.split_inclusive('\n').zip(&scenario.statements);
    Some(lines.filter(|(_, it)| !is_outdated(&it.kind)).map(|it| it.0).collect())
}

/// The goals of these designs. Adds notes on what is left out and what is assumed.
pub(super) fn choose(sources: &[&Source], varied: Varied, notes: &mut Vec<String>) -> Vec<Goal> {
    let (mut goals, mut left_out) = (Vec::<Goal>::new(), Vec::new());
    for (index, source) in sources.iter().enumerate() {
        // Only the first design's timeline is played, and only in a comparison.
        let has_timeline = varied == Varied::Design && index == 0;
        for line in source.lines(Role::Goal) {
            let has = |text: &str| goals.iter().any(|goal| goal.line == text);
            match requirement(line, source, varied, has_timeline) {
                Some(goal) if has(&goal.line) => {}
                Some(goal) => goals.push(goal),
                None if has(&line.text) || left_out.contains(&&line.text) => {}
                None => left_out.push(&line.text),
            }
        }
    }
    let why = "These lines describe the scenario's own run, so they are not used as goals";
    notes.extend(listing(why, &left_out));
    let defaults = defaults(sources, &goals);
    let why = "These default goals cover what the design's own goals do not";
    let why = if goals.is_empty() { "These default goals are used" } else { why };
    notes.extend(listing(why, &defaults));
    goals.extend(defaults.into_iter().map(|line| Goal { line, measured: None }));
    if varied == Varied::Load {
        let headroom = headroom(sources[0], &goals);
        notes.extend((!headroom.is_empty()).then(|| {
            "A saturated part's queue grows without end, so by default a part's utilisation must \
             stay below 95%. Your own goal for its utilisation replaces that."
                .into()
        }));
        goals.extend(headroom);
    }
    goals
}

/// Goals that keep parts from saturation, which a queue would hide for the length of a run. Closed
/// load slows down by itself, except behind a queue.
fn headroom(source: &Source, goals: &[Goal]) -> Vec<Goal> {
    let is_open = source.parts(PartKind::Users).any(|users| !users.is_on(Setting::Load));
    let mut subjects = Vec::new();
    for (id, part) in source.design.parts.iter().enumerate() {
        let can_saturate = match part.kind {
            PartKind::Users | PartKind::Region => false,
            PartKind::Worker => true,
            PartKind::Service => is_open,
            _ => {
                is_open
                    && (part.is_on(Setting::Time) || part.settings.get(Setting::Workers).is_some())
            }
        };
        subjects.extend(can_saturate.then_some(Subject::Part(id)));
        subjects.extend(
            (can_saturate && part.is_on(Setting::Replicas)).then_some(Subject::Replicas(id)),
        );
    }
    let limits = subjects.into_iter().map(|subject| {
        let name = source.design.subject_name(subject);
        Goal {
            line: format!("expect {name} utilisation < 95%"),
            measured: Some((Metric::Utilisation, name)),
        }
    });
    limits.filter(|limit| goals.iter().all(|goal| goal.measured != limit.measured)).collect()
}

fn requirement(line: &Line, source: &Source, varied: Varied, has_timeline: bool) -> Option<Goal> {
    let data_check = |name: &str| {
        let check = &source.declaration.checks[check_index(source.declaration, name)?];
        Some(Goal { line: format!("expect {}", check_words(check.plain)), measured: None })
    };
    let (property, is_timed) = match &line.kind {
        Kind::Always(it) | Kind::Never(it) | Kind::Expect(Expectation::Finally(it)) => (it, false),
        Kind::Expect(Expectation::At(it, _) | Expectation::Within(it, ..)) => (it, true),
        // It is worth knowing which other faults violate the check, and whether another design does.
        Kind::Expect(Expectation::Violated(name, _)) if varied != Varied::Load => {
            return data_check(name);
        }
        _ => return None,
    };
    let (design, is_wanted) = (&source.design, !matches!(line.kind, Kind::Never(_)));
    let Some(threshold) = property.threshold(design) else {
        let Property::Check(name) = property else { return None };
        return data_check(name).filter(|_| is_wanted);
    };
    let subject = match threshold.subject {
        Subject::Part(part) if design.parts[part].kind == PartKind::Users => String::new(),
        subject => design.subject_name(subject),
    };
    let (text, is_timed) = match threshold.period {
        // A scenario that shows an outage can state its goals only for the time before it.
        Period::Between(_, to_us) if source.is_steady_until(to_us) => {
            let whole = property.for_whole_run();
            let kind = match line.kind {
                Kind::Always(_) => Kind::Always(whole),
                Kind::Never(_) => Kind::Never(whole),
                _ => Kind::Expect(Expectation::Finally(whole)),
            };
            (kind.to_string(), false)
        }
        Period::Between(..) => (line.text.clone(), true),
        _ => (line.text.clone(), is_timed),
    };
    let applies = asks_for_better(&threshold) == is_wanted
        && (has_timeline || !is_timed)
        && !(varied == Varied::Load && needs_its_load(threshold.metric, subject.is_empty()));
    applies.then_some(Goal { line: text, measured: Some((threshold.metric, subject)) })
}

fn defaults(sources: &[&Source], goals: &[Goal]) -> Vec<String> {
    use Metric::*;
    let covers = |metrics: &[Metric]| {
        let mut measured = goals.iter().flat_map(|goal| &goal.measured);
        measured.any(|(metric, name)| name.is_empty() && metrics.contains(metric))
    };
    let parts = |kind| sources.iter().flat_map(move |source| source.parts(kind));
    let mut defaults = Vec::new();
    // A system that refuses every request at once meets any goal for latency.
    if !covers(&[Availability, ErrorRate, Errors]) {
        defaults.push(DEFAULT_AVAILABILITY.into());
    }
    if !covers(&[MeanLatency, P50, P95, P99, P999]) {
        defaults.push(DEFAULT_LATENCY.into());
    }
    if goals.is_empty() {
        let needed = DEFAULT_CHECKS.iter().filter(|(kind, _)| parts(*kind).next().is_some());
        defaults.extend(needed.map(|(_, line)| String::from(*line)));
    }
    defaults
}
