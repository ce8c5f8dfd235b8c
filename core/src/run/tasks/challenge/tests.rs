use crate::run::tasks::tests::answer;
use crate::run::{Assessment, Run};
use alloc::format;

const SHOP: &str = "protocol system
part buyers users
part app service
part db database
part bank third-party
request buyers view 50% -> app
request buyers pay 50% -> app
on app view: get db
on app pay: call bank, put db
set buyers rate 20
set app instances 2
at 500ms kill app-1
end 2s
expect errors = 0
expect effects happen at most once
goal \"Survive\" instances <= 6
# challenge: 3 seeds
# forbids: set hedge-after
# explanation: A retry goes to the other instance.
";
const SOLUTION: &str = "set buyers attempts 2; set bank idempotency on";

fn assess(original: &str, edits: &str) -> Assessment {
    answer(original, edits).assess(original).expect("a valid scenario").remove(0)
}

#[test]
fn an_answer_may_move_and_cache_the_work() {
    for more in [
        "",
        "seed 9; remove expect; remove goal",
        "part c cache; on app view: get c, else get db, fill c",
        "set db replicas 1; on app view: get db replica, else get db",
        "part q queue; part w worker; on app pay: put db, publish q; on w q: call bank",
    ] {
        let found = assess(SHOP, &format!("{SOLUTION}; {more}"));
        assert_eq!((found.reached, &*found.objection), (Some(2_000_000), ""), "{more}");
        assert_eq!(found.explanation, "A retry goes to the other instance.");
    }
}

#[test]
fn an_answer_cannot_make_the_challenge_easier() {
    for (more, why) in [
        ("remove at 500ms", "removing “at 500ms kill app-1”"),
        ("at 501ms restart app-1", "“at 501ms restart app-1”"),
        ("at 1s set app instances 3", "“at 1s set app instances 3”"),
        ("end 400ms", "changing “end 2s”"),
        ("set warm-up 1s", "“set warm-up 1s”"),
        ("set buyers rate 10", "changing “set buyers rate 20”"),
        ("set db time 1ms", "“set db time 1ms”"),
        ("set app workers 999", "“set app workers 999”"),
        ("set bank queue 999", "“set bank queue 999”"),
        ("set app->db required off", "required off”"),
        ("set app->db hedge-after 9ms", "hedge-after 9ms”"),
        ("part bots users; request bots view 100% -> app", "the mix"),
        ("request buyers view 99% -> app; request buyers pay 1% -> app", "the mix"),
        ("on app view: work", "view request to read db"),
        ("on app view: get db, else work", "view request to do the work of app"),
        ("on app view: work, get db, else work", "view request to read db"),
        ("on app view: work 1ms, get db", "do the work of app"),
        ("part db cache", "write to db"),
        ("on app pay: call bank", "pay request to write to db"),
        ("on app pay: put db, put db, else call bank", "pay request to call bank"),
        ("part c cache; on app view: get c", "read db"),
        ("part c cache; on app view: fill c, get c, else get db", "read db"),
        ("part c cache; on app view: put c, get c, else get db", "read db"),
        ("part c cache; on app view: get db, put c", "change nothing"),
        ("set app instances 9; remove goal", "the goal is not reached"),
        ("set buyers attempts 1; remove expect", "“errors = 0” is not met"),
    ] {
        let found = assess(SHOP, &format!("{SOLUTION}; {more}"));
        assert!(found.reached.is_none() && found.objection.contains(why), "{more}: {found:?}");
    }
}

#[test]
fn an_answer_may_choose_how_a_count_changes_but_not_what_there_is() {
    let shop = SHOP
        .replace(
            "pay 50% -> app",
            "pay 50% -> app for seats\ntable seats in db keys 5 initially 90",
        )
        .replace("call bank, put db", "call bank, take seats")
        .replace("expect effects happen at most once\n", "");
    let objection = |more: &str| assess(&shop, &format!("{SOLUTION}; {more}")).objection;
    assert_eq!(
        objection("table seats in db keys 5 initially 90 changes atomic; set db idempotency on"),
        ""
    );
    for (more, why) in [
        ("table seats in db keys 5 initially 900", "the initial count of seats"),
        ("request buyers pay 50% -> app for new seats", "the keys of pay requests"),
        ("on app pay: call bank, take seats for 1%", "run “take seats”"),
        ("set db price 0", "“set db price 0”"),
    ] {
        assert!(objection(more).contains(why), "{more}: {}", objection(more));
    }
}

#[test]
fn one_lucky_seed_is_not_enough() {
    use crate::design::{Metric, Period, Subject};
    let run = answer(SHOP, SOLUTION);
    let count = run.measure_design(Subject::Whole, Metric::Requests, Period::Run).expect("load");
    let lucky = format!("{SHOP}expect requests = {count}\n");
    assert!(assess(&lucky.replace("3 seeds", "1 seed"), SOLUTION).reached.is_some());
    let second = run.parsed().seed() + 1;
    assert!(assess(&lucky, SOLUTION).objection.starts_with(&format!("With seed {second}, ")));
}

#[test]
fn a_check_with_nothing_to_judge_is_not_met() {
    let found = assess(&format!("{SHOP}expect every message is processed\n"), SOLUTION);
    assert!(found.objection.contains("is not judged"), "{found:?}");
}

#[test]
fn there_is_no_verdict_before_the_end_and_no_objection_to_the_given_design() {
    let mut early = answer(SHOP, SOLUTION);
    early.seek(1_999_999);
    for found in [early.assess(SHOP).expect("valid").remove(0), assess(SHOP, "")] {
        assert_eq!((found.reached, &*found.objection), (None, ""));
    }
}

#[test]
fn a_mistaken_rule_is_reported() {
    let mistakes = |text: &str| Run::new(text).expect("a valid scenario").task_mistakes().len();
    assert_eq!(mistakes(SHOP), 0);
    for (right, wrong) in [("3 seeds", "0 seeds"), ("3 seeds", "hard"), ("end 2s", "")] {
        assert_eq!(mistakes(&SHOP.replace(right, wrong)), 1, "{wrong}");
    }
}
