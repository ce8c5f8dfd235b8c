//! Tests that histories are decided with memory or steps linear in their length.

use super::edn;
use crate::{Options, check};

fn each(count: u64, operations: impl Fn(u64, &str) -> String) -> String {
    (0..count).map(|number| operations(number, &number.to_string())).collect()
}

#[test]
fn the_states_of_a_growing_object_share_their_memory() {
    let count = 2_000;
    let set =
        each(count, |_, it| edn(&[(0, "add", it, it)])) + &edn(&[(0, "contains", "7", "true")]);
    let stack =
        each(count, |_, it| edn(&[(0, "push", it, it)])) + &edn(&[(0, "pop", "nil", "1999")]);
    let registers = each(count, |_, it| {
        let steps = format!("[[:write {it} 1] [:read 0 1]]");
        edn(&[(0, "txn", &steps, &steps)])
    });
    // Full copies of the states would take at least 64 MB.
    let options = Options { bytes: 8 << 20, ..Options::default() };
    for text in [set, stack, registers] {
        let report = check(&text, &options).unwrap();
        assert_eq!(report.verdict, "ok", "{}: {}", report.model, report.reason);
    }
}

#[test]
fn a_linearizable_history_needs_no_budget_for_weaker_models() {
    let text =
        each(300, |process, it| edn(&[(process, "write", it, it), (process, "read", "nil", it)]));
    for name in ["sequential", "causal", "pram"] {
        let options = Options { consistency: name.parse().ok(), steps: 10, ..Options::default() };
        assert_eq!(check(&text, &options).unwrap().verdict, "ok", "{name}");
    }
}
