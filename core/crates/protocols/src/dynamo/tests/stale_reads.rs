//! "Reads see acknowledged writes" under last-write-wins, on runs whose truth is plain: no operations
//! overlap, so a read is stale exactly if it does not return the latest write.

use crate::test_seeds::test_seeds;
use crate::testing::{play_unjudged, violated};
use happens_before::draw::Purpose;
use happens_before::rng::Rng;
use std::format;
use std::string::String;

const OPERATIONS: u64 = 6;

fn scenario(seed: u64) -> String {
    let mut rng = Rng::new(seed, Purpose::Workload, 0);
    let quorum = *rng.pick(&["", "set quorum as-set\nset r 1\nset w 1\nset anti-entropy off\n"]);
    let mut text = format!("protocol dynamo\nseed {seed}\nset conflicts last-write-wins\n{quorum}");
    for node in 1..=3 {
        let step = *rng.pick(&["1ms", "1ms", "700ms", "5s"]);
        text += &format!("client c{node} at n{node}\nat 0s step n{node} by {step}\n");
    }
    if rng.percent(50) {
        text += "at 1ms partition n1 c1 | n2 n3 c2 c3\n";
    }
    for step in 1..=OPERATIONS {
        let operation = if rng.percent(60) { format!("put x {step}") } else { "get x".into() };
        text += &format!("at {}ms c{} {operation}\n", 500 * step, rng.between(1, 3));
    }
    text + "end 4s\n"
}

#[test]
fn the_check_is_violated_exactly_if_a_read_is_stale() {
    let (mut stale_runs, mut fresh_runs) = (0, 0);
    for seed in test_seeds(600) {
        let run = play_unjudged(&scenario(seed));
        let operations = run.operations();
        if operations.iter().any(|it| it.returned.is_none_or(|us| us >= it.invoked + 500_000)) {
            continue;
        }
        let (mut latest, mut is_stale) = (None, false);
        for operation in &operations {
            match operation.request.strip_prefix("put x ") {
                Some(value) => latest = Some(value),
                None => is_stale |= latest.is_some_and(|value| value != operation.answer),
            }
        }
        assert_eq!(violated(&run).contains(&"Regularity"), is_stale, "{}", run.text());
        let names_a_value = |statement: &str| statement.contains(|it: char| it.is_ascii_digit());
        let losses = run.violations().iter().filter(|it| it.statement.contains("no longer on any"));
        losses.for_each(|it| assert!(names_a_value(&it.statement), "{}", it.statement));
        *(if is_stale { &mut stale_runs } else { &mut fresh_runs }) += 1;
    }
    assert!(stale_runs > 20 && fresh_runs > 20, "{stale_runs} stale, {fresh_runs} fresh");
}
