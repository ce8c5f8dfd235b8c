//! "Why" on designs in which one setting is mistaken. Settings, their places and their values are
//! drawn from the language's declarations, so a new one is tested without a change here.

use super::generate::Design;
use super::why::{Grade, count};
use super::{findings, plant, played, source};
use crate::test_seeds::{fixed_seeds, test_runs};
use happens_before::design::answers::Inquiry;
use happens_before::design::{self, Metric, PartKind, Period, Setting, Subject, Unit};
use happens_before::language::Draft;
use happens_before::rng::Rng;
use happens_before::run::Run;
use happens_before_test::parallel;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

/// How many designs are played in search of one in which a setting matters.
const TRIES: usize = 24;
/// Each with the least difference that counts as harm.
const HARMS: [(Metric, u64); 5] = [
    (Metric::ErrorRate, 30_000),
    (Metric::P99, 100_000),
    (Metric::Lag, 1_000_000),
    (Metric::StaleReads, 30),
    (Metric::DeadLetters, 30),
];

struct Case {
    text: String,
    subject: String,
    /// What the fault is about, if there is one.
    triggers: Vec<String>,
}

/// The lines without which a setting has no effect.
fn companions(setting: Setting) -> &'static [&'static str] {
    use Setting::*;
    match setting {
        UserCount => &["load closed", "think-time 2s"],
        ThinkTime | Load => &["load closed", "users 200"],
        Burst => &["rate-limit 150"],
        TargetUtilisation | StartUp | ScaleInAfter | MaxInstances => {
            &["max-instances 9", "start-up 500ms"]
        }
        Eviction => &["size 15"],
        Replication | Lag | ReplicaRegion | Failover => &["replicas 1"],
        FailoverAfter => &["replicas 1", "failover on"],
        Backoff | BackoffCap | Jitter | RetryBudget => &["attempts 5", "timeout 400ms"],
        BreakerWait => &["breaker on"],
        UnhealthyAfter => &["health-check 200ms"],
        _ => &[],
    }
}

/// A value that is 3 to 200 times larger or smaller than the usual one, as far as that keeps a run small.
fn draw_value(setting: Setting, usual: u64, rng: &mut Rng) -> String {
    let (unit, (least, most)) = (setting.unit(), setting.range());
    let centre = match (unit, usual) {
        (Unit::Choice(words), _) => return rng.pick(words).to_string(),
        (Unit::Region, _) => return rng.pick(&["near", "far"]).to_string(),
        (Unit::Duration | Unit::Share, 0) => 100_000,
        (Unit::Rate, 0) => 60,
        (_, 0) => 6,
        _ => usual,
    };
    let factor = *rng.pick(&[3, 10, 30, 200]);
    let value = if rng.percent(50) { centre * factor } else { centre / factor };
    let value = match unit {
        Unit::Duration | Unit::Share => value.next_multiple_of(1_000),
        _ if matches!(setting, Setting::Rate | Setting::UserCount) => value.min(500),
        _ if most <= 300 => value.clamp(1, 12),
        _ => value.max(1),
    };
    unit.text(value.clamp(least, most))
}

/// A part or a call that has this setting, with its value and the part at which it acts.
fn draw_place(
    model: &design::Design,
    setting: Setting,
    rng: &mut Rng,
) -> Option<(String, u64, usize)> {
    let has = |id: usize| setting.applies_to(model.parts[id].kind);
    let places: Vec<_> = if setting.is_of_calls() {
        let calls = model.calls().into_iter().filter(|it| has(it.from));
        calls
            .map(|it| {
                (Subject::Call(it.from, it.to), model.call_setting(it.from, it.to, setting), it.to)
            })
            .collect()
    } else {
        let parts = (0..model.parts.len()).filter(|id| has(*id));
        parts.map(|id| (Subject::Part(id), model.parts[id].get(setting), id)).collect()
    };
    let &(subject, value, part) = (!places.is_empty()).then(|| rng.pick(&places))?;
    Some((model.subject_name(subject), value, part))
}

/// Gives the design the kinds of part that only some have.
fn complete(design: &mut Design) {
    if design.rng.percent(30) {
        let requests =
            design.lines.iter_mut().find(|it| it.starts_with("request")).expect("a line");
        *requests = requests.replace("view -> ", "view -> edge -> ");
        design.lines.push("part edge cdn\nset edge ttl 1s".into());
    }
    if design.rng.percent(25) {
        let far = design.rng.pick(&design.parts).name.clone();
        design.lines.push(
            "part near region\npart far region\nset near latency 5ms\nset far latency 5ms".into(),
        );
        design.lines.extend(design.parts.iter().map(|it| format!("set {} region near", it.name)));
        design.lines.push(format!("set {far} region far"));
    }
    if design.rng.percent(40) {
        design.lines.iter_mut().for_each(|it| *it = it.replace("get app-db", "get app-db replica"));
        design.lines.push("set app-db replicas 1".into());
    }
}

/// Two versions of a design that differ in this setting. One may leave it at its default.
fn draw_pair(seed: u64, setting: Setting) -> Option<[Case; 2]> {
    let mut design = Design::new(seed, 30.0);
    complete(&mut design);
    let model = Run::new(&design.text(&[])).expect("a design").design().expect("a design");
    let (subject, usual, part) = draw_place(&model, setting, &mut design.rng)?;
    // The decoys are other settings, at twice their usual value or switched on.
    for _ in 0..6 {
        let other = *design.rng.pick(Setting::ALL);
        if let Some((place, usual, _)) = draw_place(&model, other, &mut design.rng) {
            let value = match other.unit() {
                Unit::Choice(_) if other.is_of_calls() => other.unit().text(1),
                Unit::Count | Unit::Duration if usual > 1 => {
                    other.unit().text((2 * usual).min(other.range().1))
                }
                _ => continue,
            };
            design.lines.push(format!("set {place} {} {value}", other.word()));
        }
    }
    design.lines.extend(companions(setting).iter().map(|it| format!("set {subject} {it}")));
    let name = &model.parts[part].name;
    let hiccup = design.rng.percent(75).then(|| plant::hiccup(&mut design, name));
    let (lines, triggers) = hiccup.unwrap_or_default();
    let pair = [100, 40].map(|chance| {
        let line = format!(
            "set {subject} {} {}",
            setting.word(),
            draw_value(setting, usual, &mut design.rng)
        );
        let line = if design.rng.percent(chance) { &line } else { "" };
        Case {
            text: design.text(&[&lines, line]),
            subject: subject.clone(),
            triggers: triggers.clone(),
        }
    });
    let [one, other] = pair.each_ref().map(|it| Run::new(&it.text).ok()?.design());
    let value = |model: &design::Design| match subject.split_once("->") {
        Some((from, _)) => model.call_setting(model.part_named(from).unwrap(), part, setting),
        None => model.parts[part].get(setting),
    };
    (value(&*one?) != value(&*other?)).then_some(pair)
}

/// The goal's words and the value, for each of the [`HARMS`].
fn harms(text: &str, seed: u64) -> [(String, u64); HARMS.len()] {
    let mut draft = Draft::new(text);
    draft.put(format!("seed {seed}"));
    let run = played(&draft.to_string());
    let queue = run.design().expect("a design").part_named("jobs");
    HARMS.map(|(metric, _)| {
        let (name, subject) = match queue.filter(|_| metric == Metric::Lag) {
            Some(id) => ("jobs ", Subject::Part(id)),
            None => ("", Subject::Whole),
        };
        (
            format!("{name}{}", metric.word()),
            run.measure_design(subject, metric, Period::Run).unwrap_or(0),
        )
    })
}

/// The version that is clearly worse with two seeds, with a goal that the other one meets.
fn case(seed: u64, setting: Setting) -> Option<Case> {
    let seeds = (0..1_000).map(|it| seed * 1_000 + it);
    let pairs = seeds.filter_map(|seed| Some((seed, draw_pair(seed, setting)?)));
    pairs.take(TRIES).find_map(|(seed, pair)| {
        let difference = |seed| {
            let both = pair.each_ref().map(|it| harms(&it.text, seed));
            let mut sides = (0..HARMS.len()).flat_map(|harm| [(harm, 0), (harm, 1)]);
            let (harm, worse) = sides.find(|&(harm, worse)| {
                let (bad, good) = (&both[worse], &both[1 - worse]);
                bad[harm].1 > 3 * good[harm].1 + HARMS[harm].1 && good[0].1 <= bad[0].1 + 5_000
            })?;
            Some(((harm, worse), both[1 - worse][harm].clone()))
        };
        let (found, (words, good)) = difference(seed)?;
        difference(seed + 500).filter(|it| it.0 == found)?;
        let (metric, least) = HARMS[found.0];
        let limit = metric.unit().text(good * 3 / 2 + least / 3);
        let mut case = pair.into_iter().nth(found.1)?;
        case.text += &format!("expect {words} < {limit}\n");
        Some(case)
    })
}

/// A proof that quotes one line must be the run that a user gets by making that change.
fn assert_is_as_described(proof: &str, text: &str, experiment: &str) {
    let mut draft = Draft::new(text);
    match proof.split(['“', '”']).collect::<Vec<_>>()[..] {
        ["With ", line, rest] if rest.starts_with(", ") && !rest.contains(" with") => {
            draft.put(line)
        }
        ["Without ", line, rest] if line.starts_with("set ") && !rest.contains(" with") => {
            assert!(draft.remove(line.rsplit_once(' ').expect("a value").0), "{proof}\n{text}")
        }
        _ => return,
    }
    assert_eq!(played(&draft.to_string()).digest(), played(experiment).digest(), "{proof}\n{text}");
}

fn grade(seed: u64, case: &Case, setting: Setting) -> Grade {
    let mut inquiry = Inquiry::why(&source(&case.text), None);
    let report = inquiry.finish();
    let found = findings(&report);
    let causes = found["causes"].as_array().expect("a list");
    for cause in causes {
        let job = inquiry.job(cause["run"].as_u64().unwrap() as u32).expect("a job");
        assert_is_as_described(cause["proof"].as_str().unwrap(), &case.text, &job.scenario);
    }
    let names = |is_meant: &dyn Fn(&serde_json::Value) -> bool| causes.iter().any(is_meant);
    // A distance is told of the two parts that it separates.
    let is_distance = setting == Setting::Latency || setting.unit() == Unit::Region;
    let grade = if names(&|it| {
        it["role"] == "trigger" && case.triggers.iter().all(|name| it["subject"] != **name)
    }) {
        Grade::Wrong
    } else if names(&|it| it["subject"] == *case.subject && it["setting"] == setting.word())
        || is_distance && names(&|it| it["setting"] == "latency")
    {
        Grade::Right
    } else if names(&|it| it["role"] == "setting" || it["setting"].is_string()) {
        Grade::Other
    } else if causes.is_empty() {
        Grade::Unanswered
    } else {
        Grade::Symptom
    };
    if grade != Grade::Right {
        let words = format!("set {} {} ", case.subject, setting.word());
        let line = case.text.lines().find(|it| it.starts_with(&words)).unwrap_or(&words);
        println!("seed {seed}: {grade:?} for “{line}”\n  {}", report.headline);
    }
    grade
}

/// Each seed takes the next setting. Prints those that did no harm in any design.
pub fn measure(seeds: Range<u64>) -> BTreeMap<Grade, usize> {
    let graded = parallel::map(seeds, parallel::cores(), |seed| {
        let setting = Setting::ALL[seed as usize % Setting::ALL.len()];
        (setting.word(), case(seed, setting).map(|it| grade(seed, &it, setting)))
    });
    let is_harmless = |word: &&str| graded.iter().all(|it| it.0 != *word || it.1.is_none());
    println!(
        "harmless: {:?}",
        BTreeSet::from_iter(graded.iter().map(|it| it.0).filter(is_harmless))
    );
    count("a mistaken setting", graded.iter().filter_map(|it| it.1))
}

#[test]
fn the_generator_has_every_kind_of_part_and_can_plant_every_setting() {
    let mut kinds = BTreeSet::new();
    for (first, &setting) in (0..).zip(Setting::ALL) {
        let pair = fixed_seeds(first..first + 200).find_map(|seed| draw_pair(seed, setting));
        let [case, _] = pair.unwrap_or_else(|| panic!("{setting:?} has no place"));
        let run = Run::new(&case.text).expect("a design");
        kinds.extend(run.design().expect("a design").parts.iter().map(|it| it.kind));
    }
    assert_eq!(Vec::from_iter(kinds), PartKind::ALL);
}

#[test]
fn mistaken_safeguards_are_named() {
    let settings = [Setting::Timeout, Setting::Bulkhead, Setting::RateLimit];
    for (seed, setting) in fixed_seeds(0..test_runs(3)).zip(settings) {
        assert_eq!(grade(seed, &case(seed, setting).expect("a case"), setting), Grade::Right);
    }
}

/// `bench/SCORES.md` has the figures of these seeds.
#[test]
#[ignore = "long"]
fn most_mistaken_settings_are_named() {
    let grades = measure(fixed_seeds(20_000..20_000 + 3 * Setting::ALL.len() as u64));
    let all: usize = grades.values().sum();
    assert!(all >= 80 && 100 * grades[&Grade::Right] >= 70 * all, "{grades:?}");
    assert!(!grades.contains_key(&Grade::Wrong), "{grades:?}");
}
