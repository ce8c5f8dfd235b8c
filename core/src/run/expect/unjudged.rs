//! Finds the checks that a scenario's settings switch off. They neither hold nor are violated.

use crate::declare::{Conditional, Declaration};
use crate::language::{Name, Scenario, Value};
use alloc::string::String;

/// The checks that no node's settings ask for.
pub fn unjudged(
    scenario: &Scenario,
    declaration: &'static Declaration,
) -> impl Iterator<Item = &'static Conditional> {
    let own = scenario.nodes_with_parameters();
    let is_off = move |condition: &&Conditional| {
        let word_at = |node: Name| match scenario.parameter_of(node, condition.parameter)? {
            Value::Word(word) => Some(word),
            _ => None,
        };
        let mut servers = (0..scenario.nodes()).map(|index| declaration.server(index));
        let is_shared = own.is_empty() || servers.any(|server| word_at(server).is_none());
        let by_shared = is_shared
            && condition.words.contains(&scenario.choice(condition.parameter, declaration));
        let mut own_words = own.iter().filter_map(|&node| word_at(node));
        !by_shared && !own_words.any(|word| condition.words.contains(&&*word))
    };
    declaration.conditional.iter().filter(is_off)
}

/// Why a scenario's settings switch off the check with this index in the protocol's declaration.
/// Returns `None` if they do not.
pub fn why_switched_off(
    scenario: &Scenario,
    declaration: &'static Declaration,
    check: usize,
) -> Option<String> {
    let formal = declaration.checks.get(check)?.formal;
    unjudged(scenario, declaration).find(|condition| condition.check == formal).map(judged_with)
}

/// Says which settings a check needs: "only checked with set order causal or total".
pub fn judged_with(condition: &Conditional) -> String {
    alloc::format!("only checked with set {} {}", condition.parameter, condition.words.join(" or "))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::declare::{CheckKind, Parameter, Unit};
    use crate::explore::{System, Trial};
    use crate::protocols::{DECLARATIONS, find};
    use crate::run::{Run, Verdict, VerdictStatus};
    use alloc::vec::Vec;

    /// Every protocol with conditional checks, with each value of each parameter that they depend
    /// on.
    fn cases() -> impl Iterator<Item = (&'static Declaration, &'static Parameter, &'static str)> {
        let of = |declaration: &'static Declaration| {
            let decides = |parameter: &&Parameter| {
                declaration
                    .conditional
                    .iter()
                    .any(|condition| condition.parameter == parameter.name)
            };
            let words = move |parameter: &'static Parameter| {
                let Unit::Choice(words) = parameter.unit else { panic!("{}", parameter.name) };
                words.iter().map(move |word| (declaration, parameter, *word))
            };
            declaration.parameters.iter().filter(decides).flat_map(words)
        };
        DECLARATIONS.iter().copied().flat_map(of)
    }

    /// The formal names of the checks that a run of this scenario lists.
    fn listed(text: &str) -> Vec<String> {
        let verdicts = Run::new(text).expect("parses").finish();
        verdicts.into_iter().map(|verdict| verdict.formal).collect()
    }

    #[test]
    fn in_every_protocol_a_conditional_check_is_listed_only_with_its_settings() {
        for (declaration, parameter, word) in cases() {
            let (protocol, name, nodes) = (declaration.name, parameter.name, declaration.nodes);
            let nodes = 3.clamp(nodes.0, nodes.1);
            let text =
                alloc::format!("protocol {protocol}\nnodes {nodes}\nset {name} {word}\nend 1ms\n");
            let listed = listed(&text);
            for condition in
                declaration.conditional.iter().filter(|condition| condition.parameter == name)
            {
                let is_listed = listed.iter().any(|formal| formal == condition.check);
                let conditions =
                    declaration.conditional.iter().filter(|it| it.check == condition.check);
                if !condition.words.contains(&word) || conditions.count() == 1 {
                    assert_eq!(
                        is_listed,
                        condition.words.contains(&word),
                        "{} in\n{text}",
                        condition.check
                    );
                }
            }
        }
    }

    #[test]
    fn a_node_s_own_setting_counts() {
        let has_it = |lines: &str| {
            let listed = listed(&alloc::format!("protocol clocks\nnodes 2\n{lines}\nend 1ms\n"));
            listed.iter().any(|formal| formal == "HLC bound")
        };
        assert!(has_it("set clock lamport\nset n1 clock hlc\nset n2 clock hlc"));
        assert!(has_it("set clock hlc\nset n1 clock lamport"));
        assert!(!has_it("set clock hlc\nset n1 clock lamport\nset n2 clock lamport"));
    }

    /// Examples with known answers. A new protocol needs no row.
    #[test]
    fn a_run_lists_what_it_judges() {
        for (protocol, set, left_out) in [
            ("broadcast", "order none", &["FIFO order", "Causal order", "Total order"][..]),
            ("broadcast", "order fifo", &["Causal order", "Total order"]),
            ("broadcast", "order causal", &["Total order"]),
            ("broadcast", "order total", &[]),
            ("clocks", "clock lamport", &["Strong clock condition", "HLC bound"]),
            ("clocks", "clock vector", &["HLC bound"]),
            ("clocks", "clock hlc", &["Strong clock condition"]),
            ("detector", "detector phi", &["Completeness"]),
            (
                "detector",
                "verdict majority",
                &["Confirmed in time", "Suspected first", "No resurrection"],
            ),
            ("detector", "verdict refutable", &["Majority"]),
            ("lww", "stamps hlc", &["No lost update"]),
            ("lww", "stamps vector", &["Causal order", "Real-time order"]),
            ("primary-backup", "epochs off", &["Unique epochs"]),
            ("primary-backup", "epochs on", &[]),
            ("kafka", "flush async", &["Durability"]),
            ("kafka", "flush sync", &[]),
        ] {
            let listed = listed(&alloc::format!("protocol {protocol}\nset {set}\nend 1ms\n"));
            let checks = find(protocol).expect(protocol).declaration.checks;
            for check in checks.iter().filter(|check| check.kind() != CheckKind::Assertions) {
                let expected = !left_out.contains(&check.formal);
                let is_there = listed.iter().any(|formal| formal == check.formal);
                // The detector's other parameter switches off further checks.
                if protocol != "detector" || !expected {
                    assert_eq!(is_there, expected, "{protocol}, {set}: {}", check.formal);
                }
            }
        }
    }

    #[test]
    fn every_check_is_judged_with_some_setting_and_promised_with_no_other() {
        for declaration in DECLARATIONS {
            for condition in declaration.conditional {
                let parameter =
                    declaration.parameters.iter().find(|it| it.name == condition.parameter);
                let Some(Unit::Choice(words)) = parameter.map(|it| it.unit) else {
                    panic!("{}: {}", declaration.name, condition.parameter)
                };
                assert!(
                    !condition.words.is_empty()
                        && condition.words.iter().all(|word| words.contains(word))
                );
                assert!(declaration.checks.iter().any(|check| check.formal == condition.check));
                let promises = declaration.promises.iter().filter(|it| it.check == condition.check);
                for (name, word) in promises.flat_map(|promise| promise.given) {
                    let fits = *name != condition.parameter || condition.words.contains(word);
                    assert!(fits, "{}: {} with {name} {word}", declaration.name, condition.check);
                }
            }
        }
    }

    /// Otherwise the table of conditions would hide a violation.
    #[test]
    fn a_check_that_is_switched_off_is_never_violated() {
        for (declaration, parameter, word) in cases() {
            let lines = alloc::format!("set {} {word}", parameter.name);
            let bugs: Vec<&str> = declaration.bugs.iter().map(|bug| bug.name).collect();
            let (protocol, system, nodes) = (declaration.name, System::Wild, (3, 3));
            let trial = Trial { protocol, lines: &lines, bugs: &bugs, system, nodes };
            let mut run = Run::new(&trial.text(1)).expect("parses");
            run.finish();
            for violation in run.violations() {
                let index = usize::from(violation.check);
                let why = why_switched_off(run.parsed(), declaration, index);
                assert_eq!(why, None, "{protocol}, {lines}: {}", violation.statement);
            }
        }
    }

    fn finish(lines: &str) -> (Run, Vec<Verdict>) {
        let text = alloc::format!("protocol broadcast\nend 100ms\n{lines}\n");
        let mut run = Run::new(&text).expect("parses");
        let mut verdicts = run.finish();
        verdicts.retain(|verdict| verdict.line > 0);
        (run, verdicts)
    }

    #[test]
    fn a_line_that_names_a_switched_off_check_says_which_setting_it_needs() {
        let why = "only checked with set order total";
        for line in [
            "expect the same order everywhere",
            "expect the same order everywhere at 50ms",
            "always the same order everywhere",
            "never the same order everywhere",
            "goal \"break it\" violated the same order everywhere",
            "goal \"keep it\" the same order everywhere",
        ] {
            let (run, verdicts) = finish(line);
            let [verdict] = &verdicts[..] else { panic!("{line}: {verdicts:?}") };
            assert_eq!(
                (verdict.status(), &*verdict.detail),
                (VerdictStatus::Unknown, why),
                "{line}"
            );
            assert!(!verdict.fails && run.goals().is_empty(), "{line}");
        }
        let (_, verdicts) = finish("expect violated the same order everywhere");
        assert!(verdicts[0].fails && verdicts[0].detail.ends_with(why), "{verdicts:?}");
        let (_, verdicts) = finish(
            "set order total\nlatency 1ms\nat 1ms tell n1 broadcast 1\nat 2ms tell n2 broadcast 2\n\
             expect the same order everywhere",
        );
        assert_eq!(verdicts[0].status(), VerdictStatus::Holds);
    }
}
