//! Answers about small designs, whose right values follow from their settings.

mod explained;
mod mistakes;
mod postponed;
mod progressive;
mod queueing;
mod shortcuts;
mod steady;

use super::failures::{Effect, Recovery};
use super::report::Found;
use super::verdicts::Status;
use super::*;
use crate::design::Metric;
use crate::run::Run;
use alloc::format;

/// Two workers that take 40 ms for a request serve 50 a second.
const SERVICE: &str = "protocol system
part shoppers users
part app service
request shoppers view 100% -> app
latency 0ms
set shoppers rate 20
set shoppers arrivals even
set app workers 2
set app time 40ms
set app distribution constant
";

const SHOP: &str = "protocol system
part shoppers users
part gateway balancer
part app service
part db database
request shoppers view 50% -> gateway -> app
request shoppers edit 50% -> gateway -> app
on app view: get db
on app edit: put db
set shoppers rate 20
set app instances 2
";

fn source(design: &str, more: &str) -> Source {
    let mut draft = crate::language::Draft::new(design);
    more.lines().for_each(|line| draft.put(line));
    Source::new(&format!("{draft}")).expect("a valid design")
}

fn capacity(design: &str, more: &str) -> (Report, capacity::Findings) {
    let report = Inquiry::capacity(&source(design, more)).finish();
    let Found::Capacity(found) = report.findings.0.clone() else { panic!("{report:?}") };
    (report, found)
}

fn failures(design: &str, more: &str) -> (Report, failures::Findings) {
    let report = Inquiry::failures(&source(design, more), None).finish();
    let Found::Failures(found) = report.findings.0.clone() else { panic!("{report:?}") };
    (report, found)
}

fn effect<'a>(found: &'a failures::Findings, fault: &str) -> &'a Effect {
    found.faults.iter().find(|it| it.fault == fault).expect(fault)
}

fn play(inquiry: &mut Inquiry, run: RunId) {
    inquiry.record(run, Trial::new(inquiry.job(run).expect("a job")).finish());
}

fn all_remedies(report: &Report) -> impl Iterator<Item = &Remedy> {
    report.remedies.iter().chain(&report.unconfirmed)
}

#[track_caller]
fn assert_says(report: &Report, words: &str) {
    let all =
        format!("{} {} {}", report.headline, report.details.join(" "), report.notes.join(" "));
    assert!(all.contains(words), "{all}");
}

#[test]
fn capacity_is_workers_over_service_time_from_below_and_from_above() {
    for (rate, status) in [(20, Conclusion::Holds), (170, Conclusion::Violated)] {
        let (report, _) = capacity(
            SERVICE,
            &format!("set shoppers rate {rate}\nexpect p99 < 60ms\nexpect app utilisation <= 100%"),
        );
        assert_eq!(
            report.headline,
            "The goals hold up to about 50 requests a second, and app is the limit."
        );
        assert_eq!(report.status, status);
    }
}

#[test]
#[ignore = "long"]
fn capacity_does_not_depend_on_the_order_of_the_results() {
    let source = source(SERVICE, "set app distribution exponential");
    let mut parallel = Inquiry::capacity(&source);
    while !parallel.wanted().is_empty() {
        parallel.wanted().into_iter().take(3).rev().for_each(|run| play(&mut parallel, run));
    }
    assert_eq!(parallel.report(), Inquiry::capacity(&source).finish());
}

#[test]
fn closed_load_follows_the_response_time_law() {
    // At saturation, users = 50/s × (1 s of response + 200 ms of thought) = 60.
    let closed = "set shoppers load closed\nset shoppers users 20\nset shoppers think-time 200ms";
    let (_, found) = capacity(SERVICE, &format!("{closed}\nexpect mean-latency < 1s"));
    let most = found.capacity.expect("a capacity");
    assert!((58..=62).contains(&most.users), "{most:?}");
    assert_eq!((most.rate, most.throughput), (0, Some(50)));
}

#[test]
fn several_users_parts_grow_together_until_a_goal_on_a_part_fails() {
    let bots =
        "part bots users\nrequest bots crawl 100% -> app\nset bots rate 10\nset bots arrivals even";
    let (_, found) = capacity(SERVICE, &format!("{bots}\nexpect app utilisation < 80%"));
    // 26 + 13 requests a second keep the workers 78% busy, and 27 + 14 make it 82%.
    assert_eq!(found.capacity.map(|it| it.rate), Some(39));
    assert_eq!(found.limited_by.as_deref(), Some("app"));
}

#[test]
fn a_goal_below_the_service_time_fails_at_any_load() {
    let (report, found) = capacity(SERVICE, "expect p99 < 10ms");
    assert_says(&report, "not met at any load tried, down to 1 request a second");
    assert_eq!((found.capacity, found.limited_by), (None, None));
}

#[test]
fn goals_that_hold_at_the_largest_load_name_no_limit() {
    let closed = "set shoppers load closed\nset shoppers users 60000\nset shoppers think-time 600s";
    let (report, found) = capacity(SERVICE, &format!("{closed}\nset app workers 100"));
    assert_says(&report, "hold at 100000 users, which is the most that can be simulated");
    assert_eq!(found.limited_by, None);
}

#[test]
fn an_overload_that_a_queue_hides_does_not_count_as_capacity() {
    let (report, _) = capacity(SERVICE, "");
    assert_says(&report, "up to about 47 requests a second, and app is the limit");
}

#[test]
fn a_slow_part_takes_ten_times_as_long() {
    let (report, _) = failures(SERVICE, "set app workers 100");
    let row = report.tables[0].rows.iter().find(|row| row.cells[0].text == "slow down app");
    let p99_ms = row.and_then(|row| row.cells[2].text.strip_suffix(" ms")?.parse::<f64>().ok());
    assert!(p99_ms.is_some_and(|ms| (392.0..=408.0).contains(&ms)), "{row:?}");
}

#[test]
#[ignore = "long"]
fn a_growing_backlog_does_not_count_as_capacity() {
    let mail = "part mail queue\npart mailer worker\non app view: publish mail\non mailer mail: work\n\
                set mailer workers 3\nset mailer time 100ms\nset mailer distribution constant";
    let (_, found) = capacity(SERVICE, &format!("{mail}\nexpect mail lag < 60s"));
    // The workers finish 30 messages a second, of which 95% is 28.5.
    assert_eq!(found.capacity.map(|it| it.rate), Some(28));
    assert_eq!(found.limited_by.as_deref(), Some("mailer"));
}

#[test]
fn quick_refusals_do_not_count_as_capacity() {
    let (report, found) =
        capacity(SERVICE, "set app queue 1\nexpect app utilisation <= 100%\nexpect p99 < 1s");
    assert_eq!(found.capacity.map(|it| it.rate), Some(50));
    assert_says(&report, "“expect availability >= 99%”");
}

#[test]
fn a_check_that_is_not_judged_is_not_said_to_hold() {
    let (report, _) = capacity(SERVICE, "expect users read their own writes");
    assert_says(&report, "No goal is violated up to");
    assert_says(&report, "could not judge: “Users read their own writes”");
}

#[test]
fn wrong_data_is_reported_but_does_not_pass_for_a_limit_of_load() {
    let more = "on app view: get db replica\nset db replicas 1\nset shoppers read-back 10ms\n\
                set gateway rate-limit 60\nexpect stale-reads = 0\nexpect users read their own writes";
    let (report, found) = capacity(SHOP, more);
    assert_says(&report, "“Users read their own writes” is violated at 20 requests a second");
    assert_eq!(
        (report.status, found.limited_by.as_deref()),
        (Conclusion::Violated, Some("gateway"))
    );
}

#[test]
#[ignore = "long"]
fn capacity_has_stock_to_sell_and_still_reports_overselling() {
    let more = "part db database\npart bank third-party\ntable seats in db keys 1 initially 40\n\
                on app view: take seats, call bank\nset app workers 200\nset db time 40ms\n\
                set bank workers 3\nset bank distribution constant";
    let design = SERVICE.replace("-> app", "-> app for seats");
    for (goal, violated_at, note) in [
        ("nothing is sold twice", Some(20), "Overselling is judged"),
        ("oversold = 0", Some(20), "Overselling is judged"),
        ("violated nothing is sold twice", None, "Overselling is not judged"),
    ] {
        let (report, found) = capacity(&design, &format!("{more}\nexpect {goal}"));
        // The bank serves 30 calls a second, of which 95% is 28.5.
        assert_says(&report, "up to about 28 requests a second, and bank is the limit");
        assert_says(&report, note);
        assert_eq!(found.data_violated_at.map(|it| it.rate), violated_at, "{goal}");
    }
}

#[test]
fn only_parts_without_a_spare_are_single_points_of_failure() {
    let (report, found) = failures(SHOP, "");
    assert_eq!(found.single_points_of_failure, ["gateway", "db"]);
    assert_eq!((report.status, found.faults.len()), (Conclusion::Violated, 12));
    assert_eq!(effect(&found, "crash app-1").recovery, Recovery::DuringTheFault);
    assert!(!effect(&found, "crash db").outlasts_its_cause);
}

#[test]
fn failover_removes_a_single_point_of_failure_but_loses_writes_unless_it_is_synchronous() {
    for (replication, loses) in [("async", true), ("sync", false)] {
        let more = format!(
            "set db replicas 1\nset db failover on\nset db lag 500ms\nset db replication {replication}"
        );
        let (_, found) = failures(SHOP, &more);
        // A synchronous primary serves only while it has a lease from its monitor.
        let points: &[&str] = if loses { &["gateway"] } else { &["gateway", "db-monitor"] };
        assert_eq!(found.single_points_of_failure, points, "{replication}");
        assert_eq!(effect(&found, "crash db-primary").breaks_data(), loses, "{replication}");
    }
}

#[test]
fn a_region_that_holds_every_instance_is_a_single_point_of_failure() {
    let (_, found) = failures(SHOP, "part east region\nset app region east");
    assert_eq!(found.single_points_of_failure, ["gateway", "db", "east"]);
}

#[test]
fn a_retry_storm_outlasts_its_cause() {
    // With four attempts, 40 requests a second become 160, and the service answers each too late.
    let busy = "set shoppers rate 40\nset shoppers timeout 300ms\nset app queue 1000";
    for (attempts, outlasts) in [(4, true), (1, false)] {
        let (_, found) = failures(SERVICE, &format!("{busy}\nset shoppers attempts {attempts}"));
        let crash = effect(&found, "cut off app");
        assert_eq!(crash.outlasts_its_cause, outlasts, "{crash:?}");
        assert_eq!(crash.recovery == Recovery::NotByTheEnd, outlasts);
    }
}

#[test]
fn a_design_without_traffic_gets_no_clean_bill_of_health() {
    let (report, _) = failures(SERVICE, "set shoppers rate 0");
    assert_eq!(report.status, Conclusion::Unknown);
    assert_says(&report, "send no requests");
}

#[test]
fn requests_that_hang_past_the_end_do_not_pass_for_successes() {
    let (report, _) = failures(SERVICE, "set shoppers rate 1\nset shoppers timeout 600s");
    assert_eq!(report.status, Conclusion::Violated);
    assert_says(&report, "2 of the 3 faults tried violate a goal");
    assert_says(&report, "Single points of failure are not judged");
}

#[test]
fn a_story_is_left_out_and_the_report_says_so() {
    let story = "at 1s crash app\nat 1s say \"It is down.\"\nexpect errors > 5\n\
                 expect recent p99 < 5s at 2s\ngoal \"Be quick\" p99 < 90ms\nnever error-rate > 50% from 0s to 1s";
    let inquiry = Inquiry::failures(&source(SERVICE, story), None);
    let scenario = inquiry.job(0).expect("the run without a fault").scenario;
    assert!(scenario.ends_with("s\nexpect p99 < 90ms\nnever error-rate > 50%\n"), "{scenario}");
    assert!(!scenario.contains("at 1s"), "{scenario}");
    assert_says(&inquiry.report(), "left out: “at 1s crash app”.");
    assert_says(&inquiry.report(), "“expect errors > 5” and “expect recent p99 < 5s at 2s”");
}

#[test]
fn a_stopped_inquiry_is_partial_and_can_continue() {
    let source = source(SERVICE, "");
    let questions: [fn(&Source) -> Inquiry; 3] =
        [|it| Inquiry::failures(it, None), |it| Inquiry::why(it, None), Inquiry::capacity];
    for ask in questions {
        let mut inquiry = ask(&source);
        let run = inquiry.wanted()[0];
        let mut trial = Trial::new(inquiry.job(run).expect("a job"));
        assert!(!trial.play(200));
        inquiry.record(run, trial.observe());
        let report = inquiry.report();
        assert_eq!((report.partial, report.status), (true, Conclusion::Unknown));
        assert_eq!(inquiry.finish(), ask(&source).finish());
    }
}

#[test]
fn why_explains_the_worst_second_or_the_chosen_time() {
    let source = source(SHOP, "at 3s crash db\nat 6s restart db\nend 12s");
    let Found::Why(worst) = Inquiry::why(&source, None).finish().findings.0 else { panic!() };
    assert!((3..7).contains(&(worst.period_us.0 / SECOND_US)), "{:?}", worst.period_us);
    assert_eq!(worst.period.subject.as_deref(), Some("db"));
    assert_eq!(verdicts::named(&worst.goals, Status::Violated)[0], "availability >= 99%");
    let calm = Inquiry::why(&source, Some((0, 2 * SECOND_US))).finish();
    let Found::Why(calm) = calm.findings.0 else { panic!() };
    assert_eq!((calm.period.is_trouble, calm.period.get(Metric::Errors)), (false, Some(0)));
}

#[test]
fn a_comparison_gives_the_second_design_the_load_of_the_first() {
    let first = source(SERVICE, "at 2s set shoppers rate 80\nend 8s\nexpect p99 < 60ms");
    let second = source(
        &SERVICE.replace("shoppers", "visitors"),
        "set visitors rate 3\nset app workers 4\nat 1s crash app",
    );
    let report = Inquiry::compare([&first, &second], ["small", "large"]).finish();
    assert_eq!(report.headline, "Goals that hold: 0 of 2 in small, and 2 of 2 in large.");
    assert_says(&report, "lines of large are left out: “at 1s crash app”");
    let Found::Comparison(found) = report.findings.0 else { panic!() };
    for side in found.designs {
        let requests = side.run.get(Metric::Requests).expect("requests");
        assert!(requests.abs_diff(2 * 20 + 6 * 80) <= 4, "{requests}");
    }
}

#[test]
fn a_comparison_says_what_it_cannot_carry_over() {
    let first =
        source(SHOP, "at 1s crash db\nat 2s crash app-2\nend 3s\nexpect db utilisation < 90%");
    let mut inquiry = Inquiry::compare([&first, &source(SERVICE, "")], ["shop", "service"]);
    let report = inquiry.finish();
    assert_says(&report, "do not apply to service, so both runs leave them out: “at 1s crash db”");
    assert_says(&report, "each design keeps its own mix");
    assert_eq!(report.tables[1].rows[0].cells[2].text, "does not apply");
    let [own, other] = [0, 1].map(|run| inquiry.job(run).expect("a job").scenario);
    assert!(!own.contains("crash db") && other.contains("at 2s crash app\n"), "{own}{other}");
}

#[test]
fn a_comparison_carries_the_mix_and_random_faults_over() {
    let first = source(SHOP, "seed 5\nchaos intensity=8 crash\nend 5s");
    let second = source(&SHOP.replace("view 50%", "view 99%").replace("edit 50%", "edit 1%"), "");
    let report = Inquiry::compare([&first, &second], ["a", "b"]).finish();
    let Found::Comparison(found) = report.findings.0 else { panic!() };
    assert_eq!(found.designs[0].run, found.designs[1].run);
    assert!(found.designs[0].run.get(Metric::Errors) > Some(0));
}

#[test]
fn every_question_makes_valid_scenarios_of_the_ready_designs() {
    let ready = crate::catalogue::CATALOGUE.iter().filter_map(|entry| Source::new(entry.text).ok());
    let ready: Vec<Source> = ready.collect();
    assert!(!ready.is_empty());
    for (source, other) in ready.iter().zip(ready.iter().cycle().skip(1)) {
        let compare = Inquiry::compare([source, other], ["a", "b"]);
        for inquiry in [
            Inquiry::why(source, None),
            Inquiry::failures(source, None),
            Inquiry::capacity(source),
            compare,
        ] {
            for job in inquiry.wanted().into_iter().filter_map(|run| inquiry.job(run)) {
                assert_eq!(Run::new(&job.scenario).err(), None, "{}", job.scenario);
            }
        }
    }
}

#[test]
fn a_part_that_only_a_rare_or_a_cached_request_needs_is_a_single_point_of_failure() {
    let more = "part cache cache\npart ledger database\nset shoppers keys 2\nset cache ttl 3600s\n\
                on app view: get cache, else get db, fill cache\non app edit: put ledger";
    let rare = SHOP.replace("view 50%", "view 99.99%").replace("edit 50%", "edit 0.01%");
    let rare = rare.replace("on app view: get db\non app edit: put db\n", "");
    let (report, found) = failures(&rare, more);
    assert_eq!(found.single_points_of_failure, ["gateway", "db", "ledger"]);
    assert_says(&report, "While ledger is down or cut off, edit requests keep failing.");
}

#[test]
fn what_no_request_exercised_is_not_called_safe() {
    let design =
        SERVICE.replace("latency 0ms", "set app instances 2\nset shoppers health-check 100ms");
    let fallback = "part main service\npart spare service\non app view: call main, else call spare\n\
                    set app->main timeout 50ms\nset app workers 50";
    let (report, found) = failures(&design, fallback);
    assert_eq!(found.not_exercised, ["spare"]);
    assert_says(&report, "which leaves out spare");
    let (report, _) =
        failures(&design, "set app errors 60%\nexpect p99 < 5s\nexpect availability >= 1%");
    assert_ne!(report.status, Conclusion::Holds, "{report:?}");
}

#[test]
fn one_slow_instance_does_less_harm_than_all() {
    let (_, found) = failures(SHOP, "set app workers 2\nset app time 40ms");
    let [one, all] =
        ["slow down app-1", "slow down all of app"].map(|it| effect(&found, it).availability);
    assert!(all < one && one < Some(1_000_000), "{one:?} {all:?}");
}

#[test]
fn a_row_shows_only_what_its_fault_adds() {
    let (report, _) = failures(SERVICE, "expect p99 < 10ms");
    let goals = |fault: &str| {
        &report.tables[0].rows.iter().find(|it| it.cells[0].text == fault).expect(fault).cells[4]
            .text
    };
    assert_eq!(goals("no fault"), "violated: p99 < 10ms");
    assert_eq!(goals("crash app"), "violated: availability >= 99%");
}

#[test]
#[ignore = "long"]
fn capacity_is_that_of_a_warm_cache_or_says_that_there_was_none() {
    let cached = "part cache cache\npart db database\non app view: get cache, else get db, fill cache\n\
                  set shoppers popularity uniform\nset cache ttl 3600s\nset db workers 1\nset db time 100ms\n\
                  set app blocking off";
    // Cold, the database limits it to 10 requests a second.
    let (report, found) = capacity(SERVICE, &format!("{cached}\nset shoppers keys 200"));
    assert!(found.is_steady);
    assert_says(&report, "up to about 47 requests a second, and app is the limit");
    let vast =
        "set shoppers keys 100000\nset cache size 100000\nset shoppers rate 8\nset db time 200ms";
    let (report, found) = capacity(SERVICE, &format!("{cached}\n{vast}"));
    assert_eq!((found.is_steady, report.status >= Conclusion::Unknown), (false, true));
    assert_says(&report, "cache was still filling");
}

#[test]
fn a_comparison_keeps_a_fault_of_one_machine_to_one_machine() {
    let first = source(SHOP, "at 2s crash db\nat 8s restart db\nat 9s set db time 11ms\nend 10s");
    let second = source(SHOP, "set db replicas 1\nset db failover on");
    let mut inquiry = Inquiry::compare([&first, &second], ["plain", "failover"]);
    let Found::Comparison(found) = inquiry.finish().findings.0 else { panic!() };
    let [plain, failover] =
        [0, 1].map(|side| found.designs[side].run.get(Metric::Errors).expect("errors"));
    assert!(3 * failover < plain, "{failover} {plain}");
    let scenario = inquiry.job(1).expect("a job").scenario;
    assert!(
        scenario.contains("restart db-primary\n") && scenario.contains("set db time 11ms"),
        "{scenario}"
    );
}
