//! "Parts agree in the end" when a database loses data after its requests have ended. The truth is
//! the difference between two sets of books.

use super::business::whole;
use super::*;
use crate::test_seeds::test_seeds;
use happens_before::run::VerdictStatus;
use happens_before_sim::design::Metric;

const SHOP: &str = "part users users; part app service; part db database; set users rate 15
    table orders in db keys 1 changes atomic; request users buy -> app for orders; set db idempotency on
    at 1500ms set users rate 0; end 9s; expect parts agree in the end";

const BANK: &str = "part bank third-party; set bank idempotency on; set bank time 5ms";

/// Plays a design whose expectation may fail.
fn play(text: &str) -> Run {
    let mut run = Run::new(text).expect(text);
    run.finish();
    run
}

fn count_at(run: &Run, node: &str) -> u64 {
    let fields = run.inspect(node).expect("the node exists");
    fields.iter().find(|it| it.0 == "counted").map_or_default(|it| it.1.parse().expect("a count"))
}

fn status(run: &Run) -> VerdictStatus {
    run.verdicts().iter().find(|it| it.formal == "Eventual atomicity").expect("a verdict").status()
}

/// A fault of `db`, and the node that is its primary afterwards.
fn draw_fault(rng: &mut Rng) -> (String, &'static str) {
    let (at_ms, back_ms) = (rng.between(800, 2_500), rng.between(2_600, 3_000));
    let restart = format!("at {back_ms}ms restart db");
    let failover = format!("set db replicas 1; set db failover on; at {at_ms}ms crash db-primary");
    match rng.between(0, 4) {
        0 => (format!("{failover}; set db lag {}ms", rng.between(1, 1_500)), "db-replica"),
        1 => (format!("{failover}; set db replication sync"), "db-replica"),
        2 => (format!("at {at_ms}ms wipe db; {restart}"), "db"),
        3 => (
            format!(
                "at {}ms disk db lies; at {at_ms}ms crash db; {restart}",
                rng.between(1, at_ms)
            ),
            "db",
        ),
        _ => (format!("at {at_ms}ms crash db; {restart}"), "db"),
    }
}

fn compare_with_the_books(seeds: u64) {
    let charges: fn(&Run) -> u64 = |run| whole(run, Metric::Effects);
    let shops = [
        (format!("{BANK}; on app buy: call bank, add orders"), charges),
        (
            format!(
                "{BANK}; part jobs queue; part mailer worker; on mailer jobs: call bank
            on app buy: add orders with publish jobs"
            ),
            charges,
        ),
        (
            "part store database; table sold in store keys 1 changes atomic
            on app buy: add sold, add orders"
                .into(),
            |run| count_at(run, "store"),
        ),
    ];
    let mut verdicts = [0; 2];
    for seed in test_seeds(seeds) {
        let mut rng = Rng::new(seed, crate::draw::Purpose::Generate, 0);
        for (shop, other_books) in &shops {
            let (fault, primary) = draw_fault(&mut rng);
            let text = scenario(SHOP, &format!("seed {seed}; {shop}; {fault}"));
            let run = play(&text);
            let without_order = other_books(&run) - count_at(&run, primary);
            assert_eq!(whole(&run, Metric::Incomplete), without_order, "{text}");
            let truth =
                if without_order > 0 { VerdictStatus::Violated } else { VerdictStatus::Holds };
            assert_eq!(status(&run), truth, "{text}");
            verdicts[usize::from(without_order > 0)] += 1;
        }
    }
    std::println!("{} runs agree, and {} do not", verdicts[0], verdicts[1]);
    assert!(verdicts.iter().all(|it| *it > 0));
}

#[test]
fn the_verdict_and_the_count_match_the_books() {
    compare_with_the_books(20);
}

#[test]
#[ignore = "long"]
fn the_verdict_and_the_count_match_the_books_in_many_runs() {
    compare_with_the_books(500);
}

#[test]
fn a_request_that_is_lost_entirely_still_agrees() {
    let lines = "part store database; table sold in store; on app buy: insert sold, add orders
        at 3s wipe db store; at 4s restart db";
    passes(SHOP, &format!("{lines}; at 5s restart store; expect incomplete = 0"));
    assert_eq!(status(&play(&scenario(SHOP, lines))), VerdictStatus::Unknown);
}

#[test]
fn a_lost_undo_brings_the_order_back() {
    let lines = format!(
        "{BANK}; on app buy: add orders, call bank; on app buy failure: undo orders; at 0s crash bank
        set app->bank timeout 2s; set db replicas 1; set db failover on; at 1800ms cut db-primary--db-replica"
    );
    passes(SHOP, &lines);
    let run = play(&scenario(SHOP, &format!("{lines}; at 5s crash db-primary")));
    assert_eq!(status(&run), VerdictStatus::Violated);
    assert_eq!(whole(&run, Metric::Incomplete), count_at(&run, "db-replica"));
}
