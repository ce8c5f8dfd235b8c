//! "Why" and "What would help?" on sound shops in which one safeguard has been taken out.

use super::why::Grade;
use super::{findings, source};
use crate::test_seeds::fixed_seeds;
use happens_before::design::CHECKS;
use happens_before::design::answers::Inquiry;
use happens_before::draw::Purpose;
use happens_before::language::Draft;
use happens_before::rng::Rng;
use happens_before::run::Run;
use happens_before_test::parallel;
use std::collections::BTreeMap;
use std::ops::Range;

/// A shop that keeps its promise under its fault, and the line that ends that.
struct Case {
    sound: String,
    flawed: String,
    /// What the fault is about, which an answer may name too.
    fault: &'static str,
    /// Words of the cause that was planted, and of the remedy that restores the safeguard.
    cause: &'static str,
    remedy: &'static str,
}

const KINDS: u64 = 8;

fn draw(seed: u64, rng: &mut Rng) -> Case {
    let (at, until) = (rng.between(1_000, 2_500), rng.between(3_000, 4_000));
    let during = |begin: String, end: &str| format!("at {at}ms {begin}\nat {until}ms {end}");
    let share = rng.between(5, 25);
    let loss = |link: &str| during(format!("loss {link} {share}%"), &format!("loss {link} 0%"));
    let errors = |part: &str| {
        during(format!("set {part} errors {share}%"), &format!("set {part} errors 0%"))
    };
    let retries = "set app attempts 5\nset app timeout 300ms";
    let size = format!("keys {} initially {}", rng.between(1, 4), rng.between(20, 40));
    let (mut stock, plain) =
        (format!("table stock in db {size} changes atomic"), format!("table stock in db {size}"));
    let (sold, once, agree) =
        ("nothing is sold twice", "effects happen at most once", "parts agree in the end");
    let (bank, jobs) = (
        "part bank third-party\nset bank time 20ms",
        "part jobs queue\npart mailer worker\non mailer jobs: work",
    );
    if seed % KINDS > 1 {
        stock = "table stock in db initially 1000 changes atomic".into();
    }
    let (promise, steps, lines, flaw, fault, cause, remedy) = match seed % KINDS {
        0 => (
            sold,
            "take stock, insert orders",
            String::new(),
            plain,
            "",
            "writes it later",
            "atomically",
        ),
        1 => {
            let lines = format!(
                "set db replicas 1\nset db replication sync\nset db failover on\nset db failover-after 200ms\nat {}ms crash db-primary",
                at / 4
            );
            (
                sold,
                "take stock",
                lines,
                "set db replication async".into(),
                "db-primary",
                "asynchronously",
                "synchronously",
            )
        }
        2 => (
            once,
            "take stock",
            format!("{retries}\nset db idempotency on\n{}", loss("db->app")),
            "set db idempotency off".into(),
            "db->app",
            "no idempotency key",
            "idempotency keys to db",
        ),
        3 => {
            let lines =
                format!("{bank}\n{retries}\nset bank idempotency on\n{}", loss("bank->app"));
            (
                once,
                "call bank, insert orders",
                lines,
                "set bank idempotency off".into(),
                "bank->app",
                "no idempotency key",
                "idempotency keys to bank",
            )
        }
        4 => (
            agree,
            "insert orders with publish jobs",
            format!("{jobs}\n{}", errors("jobs")),
            "on app buy: insert orders, publish jobs".into(),
            "jobs",
            "in two steps",
            "outbox",
        ),
        5 => {
            let lines =
                format!("{bank}\non app buy failure: undo bank, undo orders\n{}", errors("db"));
            (
                agree,
                "call bank, insert orders",
                lines,
                "on app buy failure: undo orders".into(),
                "db",
                "does not undo",
                "Refund bank",
            )
        }
        6 => (
            agree,
            "take stock with insert orders",
            if share.is_multiple_of(4) {
                during("kill db".into(), "restart db")
            } else {
                errors("db")
            },
            "on app buy: take stock, insert orders".into(),
            "db",
            "one by one",
            "one transaction",
        ),
        _ => {
            let lines = format!(
                "{jobs}\nset mailer time 200ms\n{}",
                during("crash jobs".into(), "restart jobs")
            );
            (
                "every message is processed",
                "insert orders with publish jobs",
                lines,
                "set jobs durable off".into(),
                "jobs",
                "only in memory",
                "on disk",
            )
        }
    };
    let path = *rng.pick(&["app", "gateway -> app"]);
    let mut sound = format!(
        "protocol system\nseed {seed}\npart users users\npart app service\npart db database\n{stock}\ntable orders in db\n\
         request users buy -> {path} for stock\non app buy: {steps}\nset users rate {}\nset app instances {}\n\
         set db time {}ms\n{lines}\nat 4s set users rate 0\nend 9s\nexpect {promise}\n",
        rng.between(20, 70),
        rng.between(1, 3),
        rng.between(5, 25),
    );
    sound.extend(path.contains("gateway").then_some("part gateway balancer\n"));
    // A decoy, which nothing depends on.
    sound.extend(
        rng.percent(60).then(|| format!("at {}ms slow users by 100us\n", rng.between(100, 900))),
    );
    let mut flawed = Draft::new(&sound);
    flawed.put(flaw);
    Case { sound, flawed: flawed.to_string(), fault, cause, remedy }
}

fn is_violated(text: &str) -> bool {
    let mut run =
        Run::new(text).unwrap_or_else(|errors| panic!("{}", errors[0].render(text, "design")));
    run.keep_no_checkpoints();
    run.finish().iter().any(|it| it.fails && CHECKS.contains(&&*it.plain))
}

/// Counts the grades, and for each how often the remedies had the safeguard and cured the error.
pub fn measure(seeds: Range<u64>) -> BTreeMap<(Grade, bool), usize> {
    let grades = parallel::map(seeds, parallel::cores(), |seed| {
        let mut rng = Rng::new(seed, Purpose::Generate, 80);
        let case = (0..200)
            .map(|_| draw(seed, &mut rng))
            .find(|it| is_violated(&it.flawed))
            .expect("a flaw that shows");
        assert!(!is_violated(&case.sound), "{}", case.sound);
        let report = Inquiry::remedies(&source(&case.flawed), None).finish();
        let found = findings(&report);
        let causes = found["causes"].as_array().expect("a list");
        let is_flaw =
            |it: &serde_json::Value| it["statement"].as_str().unwrap().contains(case.cause);
        // Another safeguard that the design lacks is no wrong answer, because the replay has shown that it works.
        let is_innocent =
            |it: &serde_json::Value| it["role"] == "trigger" && it["subject"] != case.fault;
        let grade = match causes.iter().any(is_flaw) {
            _ if causes.iter().any(is_innocent) => Grade::Wrong,
            true => Grade::Right,
            false if causes.is_empty() => Grade::Unanswered,
            false => Grade::Half,
        };
        let is_cured = report
            .remedies
            .iter()
            .any(|it| it.cures && it.title.contains(case.remedy) && !is_violated(&it.scenario));
        if (grade, is_cured) != (Grade::Right, true) {
            println!(
                "seed {seed}: {grade:?}, cured {is_cured}, for “{}”\n  {} {}",
                case.cause,
                report.headline,
                report.details.join(" ")
            );
        }
        (grade, is_cured)
    });
    let mut counts = BTreeMap::new();
    grades.into_iter().for_each(|grade| *counts.entry(grade).or_default() += 1);
    println!("missing safeguards: {counts:?}");
    counts
}

#[test]
fn a_missing_safeguard_is_named_and_restored() {
    assert_eq!(measure(fixed_seeds(0..1)), [((Grade::Right, true), 1)].into());
}

#[test]
#[ignore = "long"]
fn each_missing_safeguard_is_named_and_restored() {
    assert_eq!(measure(fixed_seeds(0..KINDS)), [((Grade::Right, true), KINDS as usize)].into());
}

/// `bench/SCORES.md` has the figures of these seeds.
#[test]
#[ignore = "long"]
fn nearly_all_missing_safeguards_are_named() {
    let grades = measure(fixed_seeds(20_000..20_200));
    assert!(grades[&(Grade::Right, true)] >= 170, "{grades:?}");
    assert!(grades.keys().all(|it| it.0 != Grade::Wrong), "{grades:?}");
}
