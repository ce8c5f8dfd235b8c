//! Scores the steps of "How it happened", and shows that each rule that chooses steps raises a score.

mod libraries;

use fancy_regex::Regex;
use happens_before::catalogue::CATALOGUE;
use happens_before::run::{Run, compare, seconds};
use happens_before::world::TraceEventKind;
use happens_before_maelstrom::{PROTOCOLS, ProgramKind, share_sandbox};
use happens_before_sandbox::javascript;
use std::collections::BTreeMap;
use std::path::Path;

/// Scenarios in the catalogue or in `tests/faults/files`, with patterns for the steps that a reader
/// needs. They are model-labelled.
const LABELLED: &[(&str, &[&str])] = &[
    ("own-batch-is-not-retried", &["has the value 3, and is lost"]),
    ("two-holders", &["The lease of c1 runs out"]),
    ("own-stale-read", &["has not arrived when n2 answers"]),
    ("own-repeated-id", &["is killed", "count: 0 → 1"]),
    ("lab-value-lost-on-the-way", &["lacks the value"]),
    ("lab-heal-before-final-reads", &["heals"]),
    ("second-primary-takes-over", &["n2 takes over"]),
    ("two-callers-both-retry", &["to c1 is lost"]),
    ("late-release", &["frees the lock that c2 held"]),
    ("long-job", &["timeout of m1 expires", "delivers m1 again, to consumer n2"]),
];

/// For each kind of truth, how many cases show it in their steps, and how many have it.
type Scores = BTreeMap<&'static str, (usize, usize)>;

/// A failing run, and what its steps should show.
struct Case {
    name: String,
    run: Run,
    /// Explains the failure, if the run's own checks do not know of it.
    explain: fn(&mut Run),
    /// When the run first differs from one without its bug.
    parting_us: Option<u64>,
    labels: &'static [&'static str],
}

fn played(text: &str) -> Run {
    let known = if text.contains("protocol maelstrom") {
        PROTOCOLS
    } else {
        happens_before::protocols::PROTOCOLS
    };
    let mut run = Run::among(text, known).unwrap_or_else(|wrong| panic!("{wrong:?} in\n{text}"));
    run.finish();
    run
}

impl Case {
    fn of(name: &str, text: &str, labels: &'static [&'static str]) -> Case {
        let run = played(text);
        let parting = match run.parsed().bugs() {
            [bug] => compare(&run, &played(&run.without_bug(bug))),
            _ => None,
        };
        Case {
            name: name.into(),
            run,
            explain: |_| {},
            parting_us: parting.map(|it| it.time),
            labels,
        }
    }

    fn score(&mut self, without: &'static str, scores: &mut Scores) {
        self.run.leave_out_rule(without);
        (self.explain)(&mut self.run);
        assert!(self.labels.is_empty() || self.run.causes().is_some(), "{} passes", self.name);
        let run = &self.run;
        let Some(causes) = run.causes() else { return };
        let words =
            Vec::from_iter(causes.steps.iter().map(|it| format!("{} {}", it.text, it.under)))
                .join("\n");
        let mut add = |kind, is_shown: bool| {
            let score = scores.entry(kind).or_default();
            *score = (score.0 + usize::from(is_shown), score.1 + 1);
        };
        let is_step = |time_us| causes.steps.iter().any(|it| it.time_us == time_us);
        for label in self.labels {
            let is_shown = Regex::new(label).unwrap().is_match(&words).unwrap();
            if !is_shown && without.is_empty() {
                println!("{} lacks “{label}”:\n{words}", self.name);
            }
            add("labelled steps", is_shown);
        }
        if let Some(parting_us) = self.parting_us {
            add("bugs named", words.contains("With this bug") || words.contains("without the bug"));
            add("bugs told in the protocol's words", words.contains("With this bug"));
            add("first differences", is_step(parting_us));
        }
        add("with a necessary fault", causes.steps.iter().any(|it| it.necessary_line.is_some()));
        let Some((violation, cause)) = run.violation() else { return };
        for (time, _) in cause.sentence.split(" at ").skip(1).filter_map(|it| it.split_once(" s")) {
            if time.len() < 8 && time.contains('.') {
                add(
                    "cited instants",
                    causes.steps.iter().any(|it| seconds(it.time_us) == format!("{time} s")),
                );
            }
        }
        for (id, event) in
            run.proof(violation).into_iter().filter_map(|id| Some((id, run.event(id)?)))
        {
            let own = if event.what == TraceEventKind::Request {
                run.events_of(event.a)
            } else {
                vec![id]
            };
            add(
                "cited events",
                own.into_iter().filter_map(|it| run.event(it)).any(|it| is_step(it.time_us)),
            );
        }
    }
}

fn cases() -> Vec<Case> {
    share_sandbox(ProgramKind::JavaScript, || javascript::sandbox().ok());
    let violating = CATALOGUE
        .iter()
        .filter(|it| it.text.contains("expect violat") && !it.text.contains("protocol system"));
    let files = Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/faults/files");
    let labelled = LABELLED.iter().map(|(name, labels)| {
        let file = || std::fs::read_to_string(files.join(name).with_extension("hb")).unwrap();
        let text = happens_before::catalogue::find(name).map_or_else(file, |it| it.text.into());
        Case { parting_us: None, ..Case::of(name, &text, labels) }
    });
    labelled
        .chain(libraries::cases())
        .chain(violating.map(|it| Case::of(it.name, it.text, &[])))
        .collect()
}

#[test]
#[ignore = "long"]
fn each_rule_that_chooses_steps_raises_a_score() {
    let rules = Vec::from_iter([""].into_iter().chain(Run::step_rules()));
    let mut scores = vec![Scores::new(); rules.len()];
    for mut case in cases() {
        rules.iter().zip(&mut scores).for_each(|(rule, scores)| case.score(rule, scores));
    }
    println!("With all rules: {:?}", scores[0]);
    let mut idle: Vec<&str> = Vec::new();
    for (rule, without) in rules.iter().zip(&scores).skip(1) {
        let losses =
            scores[0].iter().map(|(kind, all)| (kind, all.0.saturating_sub(without[kind].0)));
        let losses = Vec::from_iter(losses.filter(|it| it.1 > 0));
        println!("Lost without {rule}: {losses:?}");
        idle.extend(losses.is_empty().then_some(*rule));
    }
    assert!(idle.is_empty(), "no score falls without {idle:?}");
    let share = |kind| 100 * scores[0][kind].0 / scores[0][kind].1;
    assert_eq!(share("labelled steps"), 100);
    assert!(share("bugs named") >= 95 && share("cited instants") >= 95);
}
