//! Reports, exports, recordings, freezing, shrinking and random runs of designs.

use super::{play, shop_with, started};
use crate::test_seeds::random_seeds;
use happens_before::explore::{
    CrossChecks, Scrutiny, Shrink, freeze, judge_among, judge_run, liveness_test, random_run,
};
use happens_before::export::{describe, mermaid, shiviz};
use happens_before::run::{Measurements, words_of};

const FAULTS: &str = "at 100ms cut app--db; at 200ms isolate eu; at 300ms heal; \
    at 400ms set app->db timeout 50ms; at 500ms crash app; at 600ms restart all; \
    at 700ms restart db; at 800ms latency app->db 3ms; at 900ms cut app->cache request; \
    when restart of eu: slow db by 1ms for 1s; drop shoppers->app-1 request #1; \
    chaos intensity=10 from 1s";

/// Neither a placeholder nor a name such as `n3` appears.
fn assert_has_only_own_names(text: &str) {
    let is_foreign = |word: &&str| {
        word.starts_with('@') && word.len() == 10
            || word.strip_prefix('n').is_some_and(|number| number.parse::<u16>().is_ok())
    };
    for line in text.lines() {
        let mut words = line.split(|c: char| !c.is_alphanumeric() && c != '@');
        assert_eq!(words.find(is_foreign), None, "{line}");
    }
}

#[test]
fn every_report_has_the_authors_names() {
    let run = play(&shop_with(FAULTS));
    let events: Vec<String> = (0..run.events().len() as u32).map(|id| words_of(&run, id)).collect();
    let fields: Vec<_> = run.names().iter().map(|name| (name, run.inspect(name))).collect();
    for report in [
        events.join("\n"),
        format!("{:#?}", (run.flags(), run.lines(), run.applied_actions(), run.without_effect())),
        format!("{:#?}", (fields, run.warnings(), run.story(), run.changes(super::SHOP))),
        describe(&run).join("\n"),
        mermaid(&run),
        shiviz(&run),
    ] {
        assert!(report.contains("app"), "{report}");
        assert_has_only_own_names(&report);
    }
    assert_eq!(run.flags()[1].label, "isolate eu");
    assert!(mermaid(&run).contains("participant p2 as app-2\n"));
}

#[test]
fn a_recording_replays_names_figure_and_measurements() {
    let (run, file) = crate::recorded::written(&shop_with(FAULTS));
    assert_has_only_own_names(&file);
    let mut recorded = crate::recorded::read(&file).expect("it reads back");
    assert_eq!(recorded.names(), run.names());
    recorded.seek(4_000_000);
    assert_eq!(recorded.measurements(), Some(Measurements::of(&run).expect("it has load")));
    crate::recorded::compare("a design", run.text(), 1);
}

#[test]
fn a_frozen_design_runs_the_same() {
    let text = shop_with(FAULTS).replace("intensity=10", "intensity=10 crash partition pause disk");
    let frozen = freeze(&text).expect("a valid design");
    assert_has_only_own_names(&frozen.text);
    assert!(frozen.text.contains("at 500ms crash app\n") && !frozen.text.contains("chaos"));
    assert_eq!(play(&frozen.text).digest(), play(&text).digest());
}

#[test]
fn shrinking_keeps_the_design_and_the_fault_that_matters() {
    let text = shop_with(
        "set db lag 500ms; set cache size 77; at 300ms pause app-2 for 100ms; at 600ms kill cache; \
         at 1s crash db-primary; expect no acknowledged write is lost; expect p99 < 9s",
    );
    assert!(!judge_run(&text, CrossChecks::default()).expect("valid").holds());
    let mut shrink = Shrink::new(&text, None).expect("a write is lost");
    while shrink.step() {}
    let small = shrink.text();
    assert_eq!(shrink.progress().now.faults, 1, "{small}");
    assert!(small.contains("crash db-primary") && !small.contains("size 77"), "{small}");
    assert_eq!(small.matches("expect").count(), 1, "{small}");
    assert!(started(&small).finish().iter().all(|verdict| !verdict.fails), "{small}");
}

#[test]
fn a_sweep_judges_thresholds() {
    let report = judge_among(
        &shop_with("expect app instances > 2"),
        CrossChecks::default(),
        Scrutiny::All,
        happens_before::protocols::PROTOCOLS,
    );
    assert_eq!(report.expect("valid").broken, ["expect app instances > 2: the value is 2"]);
}

#[test]
fn a_liveness_test_keeps_the_promises() {
    let run = started(&shop_with("at 1s crash eu shoppers; expect no acknowledged write is lost"));
    let verdicts = started(&liveness_test(run.parsed().clone()).to_string()).finish();
    for wanted in ["No acknowledged write is lost", "expect progress within 15s of core"] {
        let verdict = verdicts.iter().find(|verdict| verdict.plain == wanted).expect(wanted);
        assert_eq!(verdict.status(), happens_before::run::VerdictStatus::Holds, "{verdict:?}");
    }
}

#[test]
fn random_designs_are_valid_and_have_faults() {
    let mut faults = 0;
    for seed in random_seeds(0..30) {
        let scenario = random_run("system", seed, &[]);
        assert!(scenario.is_design(), "seed {seed}");
        for text in [scenario.to_string(), liveness_test(scenario).to_string()] {
            assert_has_only_own_names(&text);
            faults +=
                started(&text).flags().iter().filter(|it| it.label.starts_with("crash")).count();
        }
    }
    assert!(faults > 5, "{faults} crashes");
}
