//! "Why" on healthy designs with no, one or two planted causes, and up to two harmless changes.

use super::generate::Design;
use super::plant::{self, KINDS, Plant};
use super::{findings, played, source};
use crate::test_seeds::{fixed_seeds, nightly_share};
use happens_before::design::answers::{Inquiry, Report};
use happens_before::design::{Metric, Period, Subject};
use happens_before_test::parallel;
use std::collections::BTreeMap;
use std::ops::Range;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Grade {
    Right,
    /// It names one of two causes, and nothing innocent.
    Half,
    /// It names another setting, whose change cures the problem too.
    Other,
    /// It names only the trigger or the bottleneck.
    Symptom,
    Unanswered,
    Wrong,
}

struct Case {
    text: String,
    plants: Vec<Plant>,
}

fn fails(text: &str) -> bool {
    played(text)
        .verdicts()
        .iter()
        .any(|it| it.line > 0 && it.status() == happens_before::run::VerdictStatus::Violated)
}

/// One cause breaks a goal alone. Of two, either both do, or neither does and together they do.
fn case(seed: u64, causes: usize) -> Case {
    let first = KINDS[(seed % KINDS.len() as u64) as usize];
    for attempt in 0..1_000 {
        let mut design = Design::new(
            seed * 1_000 + attempt,
            [5.0, 15.0, 40.0][(seed / 12 + attempt) as usize % 3],
        );
        if (0..8).all(|_| plant::draw(&mut design, first).is_none()) {
            continue;
        }
        let healthy = played(&design.text(&[]));
        let p99_us =
            healthy.measure_design(Subject::Whole, Metric::P99, Period::Run).expect("requests");
        let limit_ms = p99_us * design.rng.between(150, 300) / 100_000 + 5;
        design.lines.push(format!("expect availability >= 99%\nexpect p99 < {limit_ms}ms"));
        design.lines.extend(design.part("jobs").map(|_| "expect jobs lag < 1s".into()));
        if design.rng.percent(30) {
            design.lines.push("set users attempts 2".into());
        }
        let decoys = design.rng.between(0, 2);
        let decoys = Vec::from_iter((0..decoys).map(|_| plant::harmless(&mut design))).join("\n");
        if fails(&design.text(&[&decoys])) {
            continue;
        }
        for _ in 0..4 {
            let second = *design.rng.pick(&KINDS);
            let mut draw = |kind| (0..8).find_map(|_| plant::draw(&mut design, kind));
            let plants: Vec<Plant> =
                [first, second].into_iter().take(causes).filter_map(&mut draw).collect();
            let lines: Vec<&str> = plants.iter().map(|it| &*it.lines).collect();
            let is_apart = |one: &Plant, other: &Plant| {
                one.kind != other.kind && one.subjects.iter().all(|it| !other.subjects.contains(it))
            };
            let text = design.text(&[&lines[..], &[&decoys]].concat());
            let is_case = match &plants[..] {
                _ if plants.len() < causes => false,
                [] => true,
                [one, other]
                    if !is_apart(one, other)
                        || fails(&design.text(&lines[..1])) != fails(&design.text(&lines[1..])) =>
                {
                    false
                }
                _ => fails(&design.text(&lines)) && (decoys.is_empty() || fails(&text)),
            };
            if is_case {
                return Case { text, plants };
            }
        }
    }
    panic!("seed {seed} gives no design that {first} breaks")
}

fn grade(case: &Case, report: &Report) -> Grade {
    let found = findings(report);
    let causes =
        found["causes"].as_array().expect("a list").iter().filter(|_| !report.is_about_data);
    let causes: Vec<(&str, &str)> =
        causes.map(|it| (it["role"].as_str().unwrap(), it["subject"].as_str().unwrap())).collect();
    let is_it = |plant: &Plant, (role, subject): (&str, &str)| {
        plant.subjects.iter().any(|it| it == subject)
            && role != "bottleneck"
            && (role == "trigger") == plant.is_event
    };
    let named =
        case.plants.iter().filter(|plant| causes.iter().any(|it| is_it(plant, *it))).count();
    // A trigger must have been planted. A setting may make its effect worse without that.
    let is_innocent = |cause: &(&str, &str)| {
        (cause.0 == "trigger" || case.plants.is_empty())
            && !case.plants.iter().any(|it| it.subjects.iter().any(|it| it == cause.1))
    };
    match named {
        _ if causes.iter().any(is_innocent) => Grade::Wrong,
        _ if named == case.plants.len() && (named > 0 || causes.is_empty()) => Grade::Right,
        _ if causes.is_empty() => Grade::Unanswered,
        0 if causes.iter().any(|it| matches!(it.0, "setting" | "time")) => Grade::Other,
        0 => Grade::Symptom,
        _ => Grade::Half,
    }
}

/// Prints each answer that is not right, and counts the grades.
pub fn measure(seeds: Range<u64>, causes: usize) -> BTreeMap<Grade, usize> {
    let grades = parallel::map(seeds, parallel::cores(), |seed| {
        let case = case(seed, causes);
        let report = Inquiry::why(&source(&case.text), None).finish();
        let grade = grade(&case, &report);
        if grade != Grade::Right {
            let planted: Vec<&str> = case.plants.iter().map(|it| &*it.lines).collect();
            println!(
                "seed {seed}: {grade:?} for {planted:?}\n  {} {}",
                report.headline,
                report.details.join(" ")
            );
        }
        grade
    });
    count(&format!("{causes} planted"), grades)
}

pub fn count(title: &str, grades: impl IntoIterator<Item = Grade>) -> BTreeMap<Grade, usize> {
    let mut counts = BTreeMap::new();
    grades.into_iter().for_each(|grade| *counts.entry(grade).or_default() += 1);
    println!("{title}: {counts:?}");
    counts
}

#[test]
fn a_planted_cause_is_named() {
    assert_eq!(measure(fixed_seeds(0..1), 1), [(Grade::Right, 1)].into());
}

#[test]
#[ignore = "long"]
fn each_kind_of_planted_cause_is_named() {
    assert_eq!(measure(fixed_seeds(0..12), 1), [(Grade::Right, 12)].into());
}

#[test]
#[ignore = "long"]
fn two_causes_are_both_named_and_none_is_made_up() {
    assert_eq!(measure(fixed_seeds(0..3), 2), [(Grade::Right, 3)].into());
    assert_eq!(measure(fixed_seeds(0..4), 0), [(Grade::Right, 4)].into());
}

/// `bench/SCORES.md` has the figures of all these seeds.
fn assert_score(causes: usize, all_cases: u64, right_percent: u64, wrong_percent: u64) {
    let cases = all_cases / nightly_share();
    let grades = measure(fixed_seeds(20_000..20_000 + cases), causes);
    let count = |grade| grades.get(&grade).map_or_default(|it| *it as u64);
    assert!(100 * count(Grade::Right) >= right_percent * cases, "{grades:?}");
    assert!(100 * count(Grade::Wrong) <= wrong_percent * cases, "{grades:?}");
}

#[test]
#[ignore = "long"]
fn nearly_all_answers_are_right_with_one_cause() {
    assert_score(1, 504, 95, 2);
}

#[test]
#[ignore = "long"]
fn most_answers_are_right_with_two_causes() {
    assert_score(2, 108, 80, 5);
}

#[test]
#[ignore = "long"]
fn nearly_all_answers_are_right_without_a_cause() {
    assert_score(0, 100, 97, 3);
}
