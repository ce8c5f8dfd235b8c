//! A cure is a steady state, so it agrees with the utilisation that theory gives.

use super::{SERVICE, all_remedies, source};
use crate::catalogue::CATALOGUE;
use crate::design::answers::{Inquiry, Source};
use crate::run::{Run, VerdictStatus};
use alloc::format;
use alloc::vec::Vec;

/// One instance is overloaded from 3 s on. Two would have this utilisation, in percent.
fn cures_with_two_instances(seed: u64, utilisation: u64) -> bool {
    let (workers, time_ms) = [(4, 20), (1, 10), (8, 50), (2, 5)][seed as usize % 4];
    let rate = 2 * workers * 1_000 / time_ms * utilisation / 100;
    let distribution = ["exponential", "constant"][seed as usize / 4 % 2];
    let settings = format!(
        "seed {seed}\nset shoppers arrivals poisson\nset shoppers timeout 3s\nset app distribution {distribution}\n\
         set app workers {workers}\nset app time {time_ms}ms\nat 3s set shoppers rate {rate}\nend 8s\n\
         expect availability >= 99%"
    );
    let report = Inquiry::remedies(&source(SERVICE, &settings), None).finish();
    assert!(report.remedies[0].cures, "seed {seed}: {report:?}");
    let two = all_remedies(&report).find(|it| it.added_lines == ["set app instances 2"]);
    two.is_some_and(|it| !it.effect.contains("no cure") && it.effect.contains("goals hold"))
}

#[test]
fn too_few_instances_are_no_cure_although_their_queues_hide_that() {
    assert!(!cures_with_two_instances(1, 110));
}

#[test]
#[ignore = "long"]
fn a_cure_has_a_utilisation_below_one() {
    for (utilisation, is_steady) in [(90, true), (95, true), (105, false), (110, false)] {
        let wrong =
            (1..=16).filter(|seed| cures_with_two_instances(*seed, utilisation) != is_steady);
        let wrong = Vec::from_iter(wrong);
        assert!(wrong.is_empty(), "at {utilisation}%, these seeds are judged wrongly: {wrong:?}");
    }
}

#[test]
#[ignore = "long"]
fn a_cure_of_a_ready_design_turns_nothing_red() {
    let violated = |text: &str| {
        let mut run = Run::new(text).expect("a valid design");
        run.finish();
        let lines = run.verdicts().into_iter().filter(|it| it.line > 0);
        Vec::from_iter(lines.filter(|it| it.status() == VerdictStatus::Violated).map(|it| it.plain))
    };
    for name in ["typeahead", "chat", "likes", "seat-booking"] {
        let design = Source::new(ready(name)).expect("a valid design");
        let remedy = Inquiry::remedies(&design, None).finish().remedies.remove(0);
        let red = violated(&remedy.scenario);
        assert!(remedy.cures && red.is_empty(), "{name}, with “{}”: {red:?}", remedy.title);
    }
}

fn ready(name: &str) -> &'static str {
    CATALOGUE.iter().find(|it| it.name == name).expect("a ready design").text
}

#[test]
fn more_instances_are_no_cure_for_a_slowdown_that_they_cannot_carry() {
    let more = "at 1s set app slowdown 8\nend 6s\nexpect availability >= 99%";
    let report = Inquiry::remedies(&source(SERVICE, more), None).finish();
    assert!(report.headline.contains("because app becomes 8 times slower"), "{}", report.headline);
    assert!(
        all_remedies(&report).all(|it| it.scenario.contains("set app slowdown 8")),
        "{report:?}"
    );
    assert!(all_remedies(&report).all(|it| !it.cures || it.title != "Run 2 instances of app"));
}

#[test]
fn an_overload_of_five_times_the_capacity_has_a_cure_that_serves_the_requests() {
    let more = "set shoppers rate 250\nend 3s\nexpect p99 < 1s";
    let report = Inquiry::remedies(&source(SERVICE, more), None).finish();
    let best = &report.remedies[0];
    assert!(best.cures && !best.effect.contains("fail"), "{report:?}");
}

/// These designs have a goal to reach, so their own lines must still hold once it is reached.
#[test]
fn the_ready_designs_with_a_goal_have_the_trouble_that_their_captions_describe() {
    for (name, trouble) in [
        ("typeahead", "p95 > 100ms"),
        ("chat", "history p99 > 1s from 5s to 8s"),
        ("ride-matching", "ride availability < 80% from 6s to 10s"),
    ] {
        let mut run =
            Run::new(&format!("{}expect {trouble}", ready(name))).expect("a valid design");
        run.finish();
        assert_eq!(
            run.verdicts().pop().map(|it| it.status()),
            Some(VerdictStatus::Holds),
            "{name}"
        );
    }
}
