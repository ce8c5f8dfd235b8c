//! Which operations the clients get, and when.

use super::fake::{run, sandbox};
use super::{scenario, violations};
use crate::{Operation, Options, Workload, operations, summary};

/// The starts of a finished run's operations, without the final reads.
fn invocations(text: &str) -> Vec<Operation> {
    sandbox();
    let mut run = run(text);
    run.finish();
    operations(run.world()).filter(|it| it.kind == "invoke" && !it.is_final).collect()
}

#[test]
fn free_clients_keep_up_the_rate_while_others_wait() {
    for fault in ["pause n0", "pause c1", "crash c1"] {
        let count = invocations(&scenario("echo", 2, &format!("at 100ms {fault}"), "-")).len();
        assert!((85..115).contains(&count), "{fault}: {count}");
    }
    let alone = invocations(&scenario("echo", 1, "at 100ms pause c1 for 1s", "-")).len();
    assert!((40..60).contains(&alone), "{alone}");
}

#[test]
fn slow_clients_share_their_keys_with_quick_ones() {
    let text = scenario(
        "lin-kv",
        2,
        "set concurrency 2\nlatency 1ms\nat 500ms pause n1 for 900ms",
        "proxy",
    );
    let key = |it: &Operation| it.value[1..].split(',').next()?.parse::<i64>().ok();
    let keys: Vec<_> = invocations(&text.replace("rate 50", "rate 400")).iter().map(key).collect();
    assert!(keys.is_sorted() && keys.last() >= Some(&Some(2)), "{keys:?}");
}

#[test]
fn nothing_is_generated_while_every_client_waits() {
    let lines = "set timeout 10s\nat 1us pause n0 for 1900ms";
    let text = scenario("echo", 1, lines, "-").replace("rate 50", "rate 1000");
    let values: Vec<String> = invocations(&text).into_iter().map(|it| it.value).collect();
    assert_eq!(values[..2], [r#""hello-0""#, r#""hello-1""#]);
    assert!((80..120).contains(&values.len()), "{}", values.len());
}

#[test]
fn the_mix_of_operations_is_maelstroms() {
    for (workload, program, function, percent) in [
        ("g-counter", "counter", "add", 30..37),
        ("pn-counter", "counter", "add", 46..54),
        ("kafka", "-", "assign", 10..15),
        ("lin-kv", "proxy", "cas", 29..38),
    ] {
        let text = scenario(workload, 1, "set concurrency 2\nlatency 1us", program);
        let mut all = invocations(&text.replace("rate 50", "rate 600"));
        all.retain(|it| it.function != "commit_offsets");
        let share = 100 * all.iter().filter(|it| it.function == function).count() / all.len();
        assert!(percent.contains(&share), "{workload}: {share}% {function}");
    }
}

#[test]
fn a_rate_can_be_less_than_one_request_per_second() {
    sandbox();
    let options =
        Options { workload: Workload::Echo, time_limit_us: 200_000_000, ..Options::DEFAULT };
    let mut run = run(&(options.scenario_with_rate_period(10_000_000) + "| -\n"));
    assert_eq!(violations(&mut run), [""; 0]);
    assert!((85..115).contains(&summary(run.world()).expect("figures").operations.started));
}
