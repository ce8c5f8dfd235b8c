//! Decides whether a protocol promises a check for a given scenario.

use crate::declare::{Declaration, Unit};
use crate::language::{Scenario, Timing};
use crate::run::{parameters_at, parameters_of};
use alloc::string::ToString;

/// Whether the protocol promises the check at this index under the scenario's parameters, timing
/// and failure model. Only then does a violation count as a failure. A scenario without a `timing`
/// line counts as synchronous, because its faults stay within the protocol's fault model.
pub fn promises(scenario: &Scenario, declaration: &Declaration, check: usize) -> bool {
    let timing = match scenario.timing() {
        Some(Timing::Asynchronous) => "asynchronous",
        Some(Timing::Partial { .. }) => "partial",
        Some(Timing::Synchronous { .. }) | None => "synchronous",
    };
    let failures = scenario.failures().to_string();
    promises_under(scenario, declaration, check, timing, &failures)
}

/// Like [`promises`], but for the given timing and failure model. They are named as in a
/// `Promise`, such as `"partial"` and `"crash-stop"`.
pub fn promises_under(
    scenario: &Scenario,
    declaration: &Declaration,
    check: usize,
    timing: &str,
    failures: &str,
) -> bool {
    if declaration.promises.is_empty() {
        return true;
    }
    let Some(check) = declaration.checks.get(check) else { return true };
    let rank = |word: &str| {
        let strongest_first =
            ["synchronous", "partial", "asynchronous", "crash-stop", "crash-recovery"];
        strongest_first.iter().position(|it| *it == word)
    };
    // A choice that a promise depends on must be made on every node.
    let mut configurations = alloc::vec![parameters_of(scenario, declaration)];
    let overriding_nodes = scenario.nodes_with_parameters().into_iter();
    configurations
        .extend(overriding_nodes.map(|node| parameters_at(scenario, declaration, Some(node))));
    let is_set = |values: &[(u64, u64)], (name, word): &(&str, &str)| {
        let found = declaration.parameters.iter().zip(values).find(|(p, _)| p.name == *name);
        found.is_some_and(|(parameter, value)| match parameter.unit {
            Unit::Choice(words) => words.get(value.0 as usize) == Some(word),
            _ => false,
        })
    };
    declaration.promises.iter().any(|promise| {
        promise.check == check.formal
            && rank(timing) <= rank(promise.timing)
            && rank(failures) <= rank(promise.failures)
            && configurations
                .iter()
                .all(|values| promise.given.iter().all(|given| is_set(values, given)))
    })
}
