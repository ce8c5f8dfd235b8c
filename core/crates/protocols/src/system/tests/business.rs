//! Tables, counts, transactions and failure steps. The checks' counts are compared with what the
//! database holds in the end.

use super::*;
use crate::test_seeds::test_seeds;
use crate::testing::field;
use happens_before_sim::design::{Metric, Period, Subject};

pub(super) const LIKES: &str = "part users users; part app service; part db database
    request users like -> app for likes; on app like: add likes; set db workers 1000";

pub(super) const ORDERS: &str = "part users users; part app service; part db database
    part bank third-party; table orders in db; request users buy -> app
    on app buy: call bank, insert orders; set bank time 1ms; set db time 1ms";

pub(super) fn whole(run: &Run, metric: Metric) -> u64 {
    run.measure_design(Subject::Whole, metric, Period::Run).expect("measured")
}

pub(super) fn counted(run: &Run, node: &str) -> u64 {
    field(run, node, "counted").parse().expect("a count")
}

#[test]
fn orders_in_their_own_table_do_not_make_products_stale() {
    let base = "part users users; part app service; part cache cache; part db database; end 2s
        on app view: get cache, else get db, fill cache; on app order: put db";
    passes(base, "request users view -> app; request users order -> app; expect stale-reads > 10");
    passes(
        base,
        "table products in db; table orders in db; request users view -> app for products
        request users order -> app for new orders; expect stale-reads = 0; expect cache hit-ratio > 10%",
    );
}

#[test]
fn a_thousand_buyers_get_exactly_a_hundred_seats() {
    let base = "part users users; part app service; part db database; set db workers 100
        request users book -> app for seats; on app book: take seats; set app instances 4
        set users rate 1000; set users arrivals even; set users popularity uniform
        at 1s set users rate 0; end 2s";
    for seed in test_seeds(4) {
        for seats in ["keys 1 initially 100", "keys 10 initially 10"] {
            let atomic = format!("seed {seed}; table seats in db {seats} changes atomic");
            let run = passes(
                base,
                &format!(
                    "{atomic}; expect sales = 100; expect errors = 0; expect nothing is sold twice"
                ),
            );
            assert_eq!(counted(&run, "db"), 0);
            let run = passes(
                base,
                &format!(
                    "seed {seed}; table seats in db {seats}; expect violated nothing is sold twice"
                ),
            );
            assert!(whole(&run, Metric::Oversold) + 100 >= whole(&run, Metric::Sales));
        }
    }
}

#[test]
fn a_retry_counts_twice_unless_it_has_an_idempotency_key() {
    for changes in ["atomic", "conditional"] {
        let lines = format!(
            "table likes in db keys 1 changes {changes}; set users rate 10; set db time 1ms; set app attempts 10
            set app timeout 20ms; set app backoff 1ms; loss db->app 20%; at 5s set users rate 0; end 6s; expect errors = 0"
        );
        let run = passes(LIKES, &format!("{lines}; expect violated effects happen at most once"));
        assert!(counted(&run, "db") > whole(&run, Metric::Requests));
        let run = passes(
            LIKES,
            &format!("{lines}; set db idempotency on; expect effects happen at most once"),
        );
        assert_eq!(counted(&run, "db"), whole(&run, Metric::Requests));
    }
}

#[test]
fn an_asynchronous_failover_sells_a_seat_again() {
    let base = "part users users; part app service; part db database; request users book -> app for seats
        table seats in db keys 1 initially 120 changes atomic; on app book: take seats; set db replicas 1
        set db lag 300ms; set db failover on; set db failover-after 200ms; at 1s crash db-primary; end 4s";
    passes(base, "expect violated nothing is sold twice");
    passes(base, "set db replication sync; expect nothing is sold twice; expect sales > 110");
}

#[test]
fn an_undo_returns_the_seat_but_is_lost_with_its_instance() {
    let base = "part users users; part app service; part db database; part bank third-party
        table seats in db keys 1 initially 1000 changes atomic; request users book -> app for seats
        on app book: take seats, call bank; on app book failure: undo seats; set bank errors 30%
        at 2s set users rate 0; end 5s";
    let run = passes(base, "expect parts agree in the end; expect errors > 30");
    assert_eq!(counted(&run, "db") + whole(&run, Metric::Effects), 1000);
    let run = passes(
        base,
        "at 1s kill app; at 1100ms restart app; expect violated parts agree in the end",
    );
    assert_eq!(
        counted(&run, "db") + whole(&run, Metric::Effects) + whole(&run, Metric::Incomplete),
        1000
    );
}

#[test]
fn the_violation_names_the_request_that_is_half_done() {
    let run = passes(
        &ORDERS.replace("buy", "order"),
        "at 1s crash db; end 4s; expect violated parts agree in the end",
    );
    let statement = &run.violations()[0].statement;
    assert!(statement.starts_with("One order request is only half done"), "{statement}");
}

/// The bank has no idempotency keys, so its effects count the deliveries.
#[test]
fn with_an_outbox_every_order_has_its_message_under_any_crashes() {
    let (mut repeats, mut missing) = (0, 0);
    for seed in test_seeds(12) {
        let mut rng = Rng::new(seed, crate::draw::Purpose::Generate, 0);
        let crash = |_| {
            let (node, at_ms) =
                (*rng.pick(&["app", "db", "jobs", "worker"]), rng.between(100, 2_000));
            format!(
                "at {at_ms}ms crash {node}; at {}ms restart {node};",
                at_ms + rng.between(10, 400)
            )
        };
        let base = format!(
            "seed {seed}; part users users; part app service; part db database; part jobs queue; part worker worker
            part bank third-party; table orders in db; request users buy -> app for orders; on worker jobs: call bank
            set bank time 1ms; at 2s set users rate 0; end 8s; {}",
            String::from_iter((0..5).map(crash))
        );
        let outbox = "on app buy: add orders with publish jobs; expect parts agree in the end";
        let run = passes(&base, &format!("{outbox}; set bank idempotency on"));
        assert_eq!(whole(&run, Metric::Effects), counted(&run, "db"), "seed {seed}");
        let run = passes(&base, outbox);
        repeats += whole(&run, Metric::Effects) - counted(&run, "db");

        let base = base.replace("table orders in db", "table orders in db changes atomic");
        let run =
            play(&scenario(&base, "on app buy: add orders, publish jobs; set bank idempotency on"));
        let lacking = counted(&run, "db") - whole(&run, Metric::Effects);
        assert_eq!(lacking, whole(&run, Metric::Incomplete), "seed {seed}");
        missing += lacking;
    }
    assert!(repeats > 0 && missing > 0);
}

#[test]
fn a_charge_counts_if_it_reached_the_disk_just_before_a_crash() {
    for seed in test_seeds(6) {
        let lines = format!(
            "seed {seed}; part users users; part app service; part db database; part bank third-party
            table orders in db keys 1 changes atomic; request users buy -> app for orders; set bank idempotency on
            on app buy: add orders, call bank; set app attempts 5; set app workers 999; set users timeout 9s
            at 1ms disk bank slow by 400ms; at 1s crash bank; at 1200ms restart bank; at 1s set users rate 0; end 9s"
        );
        let run =
            passes(&lines, "expect parts agree in the end; expect effects happen at most once");
        assert_eq!(whole(&run, Metric::Effects), counted(&run, "db"), "seed {seed}");
    }
}

#[test]
fn a_step_for_a_share_and_goals_for_one_type() {
    passes(
        STORE,
        "on app view: work, work 500ms for 10%; on app edit: put db; set app distribution constant; end 10s
        expect view p50 < 10ms; expect view p95 > 490ms; expect edit p99.9 < 200ms; expect p99.9 > 490ms",
    );
}

#[test]
fn a_poison_message_is_retried_until_it_is_a_dead_letter() {
    let base = format!(
        "{APP}; part jobs queue; part worker worker; on app view: publish jobs; on worker jobs: work
        set worker poison 10%; set jobs redeliver-after 100ms; set users arrivals even; at 2s set users rate 0; end 5s"
    );
    passes(&base, "expect dead-letters = 0; expect worker errors > 50 from 4s to 5s");
    let run = passes(
        &base,
        "set jobs max-deliveries 3; expect worker requests = 0 from 4s to 5s; expect dead-letters > 8",
    );
    assert_eq!(whole(&run, Metric::Retries), 2 * whole(&run, Metric::DeadLetters));
}

#[test]
fn the_cost_is_the_price_of_every_machine() {
    passes(
        STORE,
        "part cache cache; on app view: get cache, else get db; set app instances 3; set db shards 2
        set db replicas 1; set cache copies 2; set cache price 7; set db failover on
        at 10ms crash db-1-primary; end 2s; expect cost = 964; expect db cost = 800",
    );
}

#[test]
fn a_save_that_waits_in_a_queue_counts_as_acknowledged() {
    let base = format!(
        "{STORE}; part jobs queue; part writer worker; on app edit: publish jobs; on writer jobs: put db
        at 1s kill writer; at 2s crash jobs; at 2100ms restart all; at 3s set users rate 0; end 7s"
    );
    passes(&base, "expect no acknowledged write is lost");
    passes(&base, "set jobs durable off; expect violated no acknowledged write is lost");
}
