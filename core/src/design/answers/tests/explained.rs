//! "Why" and its remedies on small designs. `tests/rust/designs/truth` measures them on random ones.

use super::{SERVICE, SHOP, all_remedies, assert_says, source};
use crate::design::answers::{Inquiry, Report, Source};
use crate::run::Run;
use alloc::format;
use alloc::vec::Vec;

fn why(design: &str, more: &str) -> Report {
    Inquiry::why(&source(design, more), None).finish()
}

fn steps(report: &Report) -> Vec<&str> {
    report.data_errors[0].history.steps.iter().map(|it| &*it.text).collect()
}

#[test]
fn a_slow_part_is_named_with_both_figures_and_a_harmless_fault_is_not() {
    let report = why(
        SERVICE,
        "set app workers 50\nat 1s pause app for 1ms\nat 2s set app time 400ms\nend 5s\nexpect p99 < 100ms",
    );
    assert_eq!(
        report.headline,
        "p99 is 399.4 ms. That is because app slows from 40 ms to 400 ms at 2 s."
    );
    assert_says(&report, "With app back at 40 ms, p99 is 41 ms instead of 399.4 ms.");
    let time = report.tables.iter().find(|it| it.title.starts_with("Where")).expect("a table");
    assert_eq!(
        Vec::from_iter(time.rows[0].cells.iter().map(|it| &*it.text)),
        ["in app", "400 ms", "100%"]
    );
}

#[test]
fn the_chain_goes_from_the_trigger_to_the_bottleneck() {
    let cached =
        SHOP.replace("view: get db", "view: get cache, else get db, fill cache").replace("50%", "");
    let more = "part cache cache\nset shoppers keys 3\nset app workers 500\nset db workers 1\nset db time 70ms\n\
                set db distribution constant\nat 2s set cache errors 100%\nend 12s";
    let report = why(&cached, more);
    assert!(
        report.headline.contains("That is because “workers 1” is too low for db"),
        "{report:?}"
    );
    assert_says(&report, "cache starts to fail 100% of its calls");
    assert_says(&report, "db is overloaded. With unlimited workers for db, ");
}

#[test]
fn nobody_is_blamed_if_no_experiment_helps() {
    let report = why(SERVICE, "at 1s pause app for 1ms\nend 3s\nexpect instances <= 0");
    assert!(
        report.headline.ends_with(". No experiment has found the cause."),
        "{}",
        report.headline
    );
}

#[test]
fn two_faults_that_must_both_go_are_both_named() {
    let report = why(SHOP, "at 1s crash db\nat 2s crash gateway\nend 6s");
    assert_says(&report, "because db crashes at 1 s and gateway crashes at 2 s.");
}

#[test]
fn a_slow_disk_is_not_told_as_a_slow_network() {
    let report = why(SHOP, "at 1s disk db slow by 200ms\nend 4s\nexpect p99 < 150ms");
    assert_says(&report, "because db gets a slow disk at 1 s.");
    let time = report.tables.iter().find(|it| it.title.starts_with("Where")).expect("a table");
    assert_eq!(time.rows[0].cells[0].text, "waiting for the disk of db");
    assert!(time.rows.iter().all(|it| !it.cells[0].text.starts_with("on the way")), "{time:?}");
}

#[test]
fn the_lag_of_a_queue_gets_no_table_of_the_time_that_users_wait() {
    let more = "part jobs queue\npart printer worker\non app view: publish jobs\non printer jobs: work\n\
                set printer workers 1\nset printer time 200ms\nend 4s\nexpect jobs lag < 1s";
    let report = why(SERVICE, more);
    assert!(report.headline.starts_with("The lag of jobs is "), "{}", report.headline);
    assert!(report.tables.iter().all(|it| !it.title.starts_with("Where")), "{:?}", report.tables);
}

#[test]
fn a_system_that_misses_its_goal_for_latency_is_not_said_to_keep_up() {
    let sentence = |goal| {
        let mut run = Run::new(source(SERVICE, &format!("end 3s\n{goal}")).text()).expect(goal);
        run.finish();
        run.diagnose_design(crate::design::Period::Run).expect("a diagnosis").sentence
    };
    assert!(sentence("expect p99 < 50ms").starts_with("The system keeps up"));
    let slow = "Requests are too slow for the goal, and spend the most time in app.";
    assert_eq!(sentence("expect p99 < 30ms"), slow);
}

#[test]
fn a_remedy_keeps_the_comments_and_the_fault_of_one_machine() {
    let text =
        format!("{SHOP}# The disk dies.\nat 2s crash db\nend 12s\nexpect availability >= 80%\n");
    let report = Inquiry::remedies(&Source::new(&text).expect("a design"), None).finish();
    let remedy = report
        .remedies
        .iter()
        .find(|it| it.title == "Fail over to a replica of db")
        .expect("a failover");
    assert!(
        remedy.cures
            && remedy
                .drawbacks
                .iter()
                .any(|it| it == "It takes 5 machines instead of 4, and costs 525 instead of 325."),
        "{remedy:?}"
    );
    assert_eq!(remedy.removed_lines, ["at 2s crash db"]);
    assert!(
        remedy.scenario.contains("# The disk dies.\nat 2s crash db-primary\n"),
        "{}",
        remedy.scenario
    );
    let verdicts = Run::new(&remedy.scenario).expect("a scenario").finish();
    assert!(
        verdicts.iter().all(|it| it.status() != crate::run::VerdictStatus::Violated),
        "{verdicts:?}"
    );
}

#[test]
fn refusing_requests_is_no_cure_for_latency() {
    let report = Inquiry::remedies(
        &source(SERVICE, "set shoppers rate 70\nend 6s\nexpect p99 < 400ms"),
        None,
    )
    .finish();
    let cures = Vec::from_iter(report.remedies.iter().map(|it| (&*it.title, it.cures)));
    assert_eq!(cures[..2], [("Give app 8 workers", true), ("Run 2 instances of app", true)]);
    let shedding =
        report.unconfirmed.iter().find(|it| it.title.starts_with("Shed")).expect("shedding");
    assert!(!shedding.cures && shedding.drawbacks[0].contains("of requests fail"), "{shedding:?}");
}

#[test]
fn a_limit_on_stale_reads_counts_as_a_promise() {
    let lagging = SHOP.replace("view: get db", "view: get db replica");
    let lagging = format!("{lagging}set db replicas 1\nset shoppers read-back 10ms\nend 10s\n");
    for (line, is_promised) in [
        ("expect errors = 0", false),
        ("expect stale-reads > 0", false),
        ("expect users read their own writes", true),
        ("expect stale-reads = 0", true),
        ("always stale-reads < 1", true),
        ("never stale-reads > 0", true),
    ] {
        let mut run = Run::new(&format!("{lagging}{line}")).expect(line);
        run.seek(10_000_000);
        let own_writes = |it: &alloc::rc::Rc<crate::design::DataError>| it.check == Some(1);
        assert!(run.data_errors().iter().any(own_writes), "{line}");
        assert_eq!(run.unpromised_data_errors().iter().any(own_writes), !is_promised, "{line}");
    }
}

#[test]
fn a_stale_fill_is_told_as_the_history_of_its_key_although_it_is_not_promised() {
    let cached = SHOP
        .replace("view: get db", "view: get cache, else get db replica, fill cache")
        .replace("put db", "put db, delete cache");
    let more = "part cache cache\nset db replicas 1\nset db lag 300ms\nset shoppers keys 30\nset shoppers popularity uniform\nend 20s";
    let report = Inquiry::remedies(&source(&cached, more), None).finish();
    assert_eq!(report.status, crate::design::answers::Conclusion::Holds);
    assert_says(&report, "does not promise to avoid that");
    let steps = steps(&report);
    for step in [
        "The write removes the key from cache.",
        "Another request reads the old value from db-replica.",
        "That request puts the old value into cache.",
    ] {
        assert!(steps.contains(&step), "{steps:?}");
    }
    assert!(
        report.remedies[0].cures && report.remedies[0].title.contains("db"),
        "{:?}",
        report.remedies
    );
}

#[test]
fn a_double_charge_is_told_and_cured_by_an_idempotency_key() {
    let more = "part bank third-party\non app view: call bank\nset app workers 50\nset app->bank timeout 50ms\n\
                set app->bank attempts 2\nend 3s\nexpect effects happen at most once";
    let report = Inquiry::remedies(&source(SERVICE, more), None).finish();
    assert_eq!(
        report.headline,
        "bank carries out the same request twice. That is because calls to bank have no idempotency key."
    );
    assert!(steps(&report).contains(&"app tries again."), "{:?}", steps(&report));
    assert_eq!(report.remedies[0].added_lines, ["set bank idempotency on"]);
}

fn remedies_of(name: &str) -> Report {
    let entry = crate::catalogue::CATALOGUE.iter().find(|it| it.name == name).expect(name);
    Inquiry::remedies(&Source::new(entry.text).expect("a design"), None).finish()
}

#[test]
fn a_seat_that_is_sold_twice_shows_both_requests() {
    let report = remedies_of("seat-booking");
    let expected = [
        "Request A reads that seats/156 is 1.",
        "Request B reads that seats/156 is 1.",
        "Request A writes 0 to seats/156.",
        "Request B writes 0 to seats/156.",
        "Two requests have both been sold seats/156.",
    ];
    assert_eq!(steps(&report), expected);
    assert!(report.headline.starts_with("3 seats were oversold. "), "{}", report.headline);
    let cures = report.remedies.iter().filter(|it| it.cures).map(|it| &*it.added_lines[0]);
    let changes = Vec::from_iter(cures.filter_map(|it| it.split(" changes ").nth(1)));
    assert_eq!(changes, ["atomic", "conditional", "conditional"]);
}

#[test]
fn a_half_done_request_shows_its_charge_and_the_crash() {
    let report = remedies_of("checkout");
    assert_eq!(steps(&report)[1..3], ["shop-1 goes down.", "payments carries out the call."]);
    assert_says(&report, "It took effect at stock and payments, but not at orders");
    assert!(
        report.ineffective.iter().any(|it| it.starts_with("Refund payments")),
        "an undo dies with its instance"
    );
}

#[test]
fn failing_sooner_is_no_remedy_for_failures() {
    let report = remedies_of("likes");
    assert!(
        all_remedies(&report).all(|it| !it.title.starts_with("Give up")),
        "{:?}",
        report.remedies
    );
}

#[test]
fn a_part_that_only_a_sale_reaches_is_judged_although_all_is_sold_out() {
    let text = "protocol system\npart fans users\npart app service\npart db database\npart bank third-party
        table seats in db keys 1 initially 1 changes atomic\nrequest fans book -> app for seats
        on app book: take seats, call bank\nset fans rate 20\nend 3s";
    let report = Inquiry::failures(&Source::new(text).expect("a design"), None).finish();
    assert!(report.headline.contains("bank"), "{}", report.headline);
}
