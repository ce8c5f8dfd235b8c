use super::declare::Rule;
use super::{Limiter, Node};
use crate::kit::*;
use crate::testing::{field, play, process, random_runs_find, verdict_on, violated, world};
use alloc::format;

mod flood;
mod picture;

fn number(run: &happens_before::run::Run, node: &str, name: &str) -> u64 {
    field(run, node, name).parse().expect("a number")
}

/// The values are those of redis-cell's test `it_rate_limits`.
#[test]
fn a_gateway_and_the_counter_answer_as_redis_cell_does() {
    for sharing in ["split", "counter"] {
        let run = play(&format!(
            "protocol limiter\nnodes 1\nlatency 1ms\nset sharing {sharing}\nset limit 1\n\
             set burst 5\nclient c1\n{}at 3s c1 call\nend 4s",
            "at 0s c1 call\n".repeat(6)
        ));
        let answers: Vec<String> = run.operations().into_iter().map(|it| it.answer).collect();
        assert_eq!(answers, ["ok", "ok", "ok", "ok", "ok", "retry in 1 s", "ok"], "{sharing}");
    }
}

/// The percentage that a server with 10 places sheds at a load of 1.2.
fn shed_percent(seed: u64, seconds: u64) -> f64 {
    let mut world = world::<Limiter>(&format!(
        "protocol limiter\nnodes 1\nseed {seed}\nlatency 1ms\nset limit 100000\nset rate 120\n\
         set workers 1\nset queue 9\nset service-time 10ms\nclient c1\nend {seconds}s"
    ));
    while world.next_time().is_some_and(|next_us| next_us <= secs(seconds)) {
        world.step();
    }
    let Node::Backend(backend) = process::<Limiter>(&world, NodeId(1)) else { panic!("not b1") };
    100.0 * backend.shed as f64 / (backend.shed + backend.served) as f64
}

#[test]
fn the_backend_sheds_about_as_much_as_an_mm1k_queue() {
    let percent = shed_percent(1, 100);
    assert!((percent - 19.26).abs() < 3.0, "seed 1: {percent}");
}

#[test]
#[ignore = "long: 1.3 million requests"]
fn the_backend_sheds_as_much_as_an_mm1k_queue() {
    let percent = (1..=3).map(|seed| shed_percent(seed, 3_600)).sum::<f64>() / 3.0;
    std::println!("seeds 1 to 3: {percent}");
    assert!((percent - 19.26).abs() < 0.3);
}

/// For 10 s a client sends twice its limit of 30 per second, all to one of three gateways.
#[test]
fn only_split_limits_starve_a_client_that_uses_one_gateway() {
    for (sharing, served) in [("split", 95..=105), ("counter", 295..=310), ("leases", 240..=310)] {
        let run = play(&format!(
            "protocol limiter\nlatency 5ms\nset sharing {sharing}\nset limit 30\nset rate 60\n\
             client c1 at n1\nend 10s"
        ));
        assert!(served.contains(&number(&run, "c1", "served")), "{sharing}");
        let expected: &[&str] = if sharing == "split" { &["No false refusals"] } else { &[] };
        assert_eq!(violated(&run), expected, "{sharing}");
    }
}

#[test]
fn the_fallback_decides_what_passes_without_the_counter() {
    for (fallback, passed) in [("closed", 0..=0), ("open", 195..=200), ("split", 48..=50)] {
        let run = play(&format!(
            "protocol limiter\nnodes 1\nlatency 5ms\nset sharing counter\nset fallback {fallback}\n\
             set rate 50\nset arrivals even\nclient c1\nat 0s kill r1\nend 4s"
        ));
        assert!(passed.contains(&number(&run, "n1", "passed")), "{fallback}");
    }
}

#[test]
fn a_restarted_counter_does_not_lease_a_share_that_is_still_in_use() {
    let run = play(
        "protocol limiter\nnodes 2\nlatency 5ms\nset sharing leases\nset limit 40\nset burst 2\n\
         set lease 2s\nset rate 120\nclient c1\nat 0s cut n2--r1\nat 3100ms heal\n\
         at 3100ms cut n1--r1\nat 3100ms kill r1\nat 3200ms restart r1\nend 8s",
    );
    assert_eq!(violated(&run), [""; 0]);
    assert!(number(&run, "n2", "share-of-c1") >= 20);
}

#[test]
#[ignore = "long: hundreds of random runs"]
fn random_runs_find_every_bug() {
    random_runs_find("limiter", Rule::TABLE, 0..500);
}

#[test]
fn different_limits_are_not_judged() {
    for lines in [
        "with bug each-gateway-in-full\nset rate 100\nset n1 burst 10000\nend 2s",
        "\nset rate 300\nset n1 limit 1000\nend 1s",
        "\nset rate 5\nset limit 30\nset n1 limit 3\nend 20s",
    ] {
        for check in ["Rate conformance", "No false refusals"] {
            let verdict = verdict_on(check, &format!("protocol limiter {lines}\nclient c1"));
            assert_eq!(verdict, "not judged: the gateways have different limits", "{lines}");
        }
    }
}

#[test]
fn a_limit_that_is_changed_for_all_gateways_is_judged() {
    for sharing in ["split", "counter", "leases"] {
        let text = format!(
            "protocol limiter\nset sharing {sharing}\nclient c1\nset rate 50\nset n1 limit 20\n\
             at 1s set limit 30\nend 5s"
        );
        let verdict = verdict_on("Rate conformance", &text);
        assert!(verdict.starts_with("holds: "), "{sharing}: {verdict}");
    }
}

#[test]
fn a_rate_on_a_server_has_no_effect() {
    let idle =
        |line| play(&format!("protocol limiter\nclient c1\n{line}\nend 1s")).without_effect();
    let why = "only clients generate load, and n1 is not a client";
    for line in ["set n1 rate 100/s", "at 500ms set n1 rate 100/s"] {
        assert_eq!(idle(line), [(3, why.into())], "{line}");
    }
    for line in ["set rate 10", "set c1 rate 10", "at 500ms set c1 rate 10", "at 500ms set rate 10"]
    {
        assert_eq!(idle(line), [], "{line}");
    }
}
