//! A setting that cannot take effect gets a warning, during a run as well as at its start.

use crate::test_seeds::test_seeds;
use happens_before::declare::{Parameter, Unit};
use happens_before::explore::random_text_of;
use happens_before::kit::{Prerequisite, Registered};
use happens_before::protocols::{DECLARATIONS, PROTOCOLS};
use happens_before::run::Run;

fn warnings(text: &str) -> Option<Vec<(u32, String)>> {
    let mut run = Run::new(text).ok()?;
    run.finish();
    Some([run.warnings(), run.without_effect()].concat())
}

fn values(parameter: &Parameter) -> Vec<String> {
    let (low, high) = parameter.range;
    let numbers = [low, high.min(low + 1), high.min(low + 7)];
    match parameter.unit {
        Unit::Choice(words) => words.iter().map(|word| word.to_string()).collect(),
        Unit::Count => numbers.map(|number| number.to_string()).into(),
        _ => vec![format!("{}us", high.min(low + 1_000_000))],
    }
}

#[test]
fn every_live_parameter_warns_alike_in_a_setting_and_in_an_action() {
    let mut warned = 0;
    for protocol in DECLARATIONS {
        for parameter in protocol.parameters.iter().filter(|it| protocol.is_live(it.name)) {
            for (node, value) in values(parameter).iter().flat_map(|it| [("", it), ("n1 ", it)]) {
                let set = format!("set {node}{} {value}", parameter.name);
                let of = |line: &str| {
                    let text = format!("protocol {}\n{line}\nclient c1\nend 2us", protocol.name);
                    warnings(&text).map(|all| all.into_iter().find(|(line, _)| *line == 2))
                };
                let Some((first, later)) = of(&set).zip(of(&format!("at 1us {set}"))) else {
                    continue;
                };
                assert_eq!(later, first, "{}: {set}", protocol.name);
                warned += usize::from(first.is_some());
            }
        }
    }
    assert!(warned >= 10, "only {warned} settings were overruled");
}

#[test]
fn a_warning_stays_with_its_line_when_the_value_changes_again() {
    let lines = |settings: &str| {
        let all = warnings(&format!("protocol limiter\n{settings}\nclient c1\nend 3ms")).unwrap();
        all.into_iter().map(|(line, _)| line).collect::<Vec<_>>()
    };
    assert_eq!(lines("set limit 1\nat 1ms set limit 10"), [2]);
    assert_eq!(lines("set limit 10\nat 1ms set limit 1"), [3]);
    assert_eq!(lines("set limit 10\nat 1ms set limit 1\nat 2ms set limit 9"), [3]);
    assert_eq!(lines("set limit 10\nat 1ms set limit 3"), [0; 0]);
}

#[test]
fn an_action_in_a_design_warns_unless_another_one_gives_it_an_effect() {
    let design = "protocol system\npart u users\npart app service\nrequest u view -> app\nend 3ms\n\
                  at 1ms set u->app backoff 50ms\n";
    let expected = "backoff does nothing without further attempts";
    assert_eq!(warnings(design).unwrap(), [(6, expected.to_string())]);
    assert_eq!(warnings(&format!("{design}at 2ms set u->app attempts 3")).unwrap(), []);
}

/// The value of the other parameter that leaves a prerequisite unmet.
fn unmet(prerequisite: &Prerequisite, other: &Parameter, seed: u64) -> String {
    let Unit::Choice(words) = other.unit else { return (prerequisite.least - 1).to_string() };
    let words: Vec<_> = words.iter().filter(|word| !prerequisite.words.contains(word)).collect();
    words[seed as usize % words.len()].to_string()
}

#[test]
fn a_parameter_that_is_said_to_do_nothing_does_nothing() {
    let (seeds, mut wrong) = (test_seeds(6), Vec::new());
    for Registered { declaration, prerequisites, .. } in PROTOCOLS {
        let named =
            |name: &str| declaration.parameters.iter().find(|it| it.name == name).expect(name);
        for (prerequisite, seed) in
            prerequisites.iter().flat_map(|it| seeds.clone().map(move |seed| (it, seed)))
        {
            let own = || prerequisite.parameters.iter().chain([&prerequisite.on]);
            let sets_one = |line: &&str| {
                line.contains("set ") && own().any(|it| line.contains(&format!(" {it} ")))
            };
            let random = random_text_of(declaration.name, seed, &[]);
            let mut text: String =
                random.lines().filter(|it| !sets_one(it)).map(|it| format!("{it}\n")).collect();
            text += &format!(
                "set {} {}\n",
                prerequisite.on,
                unmet(prerequisite, named(prerequisite.on), seed)
            );
            // A random line may need the setting that has gone.
            let Ok(mut without) = Run::new(&text) else { continue };
            for parameter in prerequisite.parameters.iter().map(|it| named(it)) {
                let other = match (parameter.unit, parameter.default.1) {
                    (Unit::Choice(words), _) => words[1].to_string(),
                    (Unit::Count, usual) if usual < parameter.range.1 => (usual + 1).to_string(),
                    (Unit::Count, usual) => (usual - 1).to_string(),
                    (_, usual) => format!("{}us", (2 * usual).max(1_000)),
                };
                text += &format!("set {} {other}\n", parameter.name);
            }
            let mut with = Run::new(&text).unwrap_or_else(|errors| panic!("{errors:?}"));
            let is_same = (with.finish(), with.digest()) == (without.finish(), without.digest());
            let warnings = with.warnings();
            let has_warning = |name: &&str| {
                warnings.iter().any(|(_, why)| why.starts_with(&format!("{name} does nothing")))
            };
            if !is_same || !prerequisite.parameters.iter().all(has_warning) {
                wrong.push(format!(
                    "{}, seed {seed}: {prerequisite:?} {warnings:?}",
                    declaration.name
                ));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_prerequisite_that_is_met_at_some_time_or_node_gets_no_warning() {
    let of = |line: &str| {
        warnings(&format!(
            "protocol retries\nset attempts 1\nset backoff 1s\nclient c1\nend 3ms\n{line}"
        ))
        .unwrap()
    };
    assert_eq!(of(""), [(3, "backoff does nothing without “set attempts 2” or more".into())]);
    assert_eq!((of("at 1ms set attempts 3"), of("set c1 attempts 2")), (vec![], vec![]));
    assert_eq!(of("set workload contention"), []);
}

#[test]
fn a_step_that_can_never_run_gets_a_warning() {
    let of = |steps: &str| {
        let design = "protocol system\npart apps users\npart app service\npart fast third-party\n\
                      part slow third-party\nrequest apps event -> app\nend 1ms";
        let all = warnings(&format!("{design}\non app event: {steps}")).expect(steps);
        Vec::from_iter(all.into_iter().map(|(line, why)| format!("{line}: {why}"))).join("\n")
    };
    assert_eq!(of("call fast, else call slow for 5%"), "");
    assert_eq!(of("call fast for 95%, call slow"), "");
    let skipped = "8: “else call slow” never runs for the requests that skip “call fast for 95%”";
    assert!(of("call fast for 95%, else call slow").starts_with(skipped));
    assert_eq!(
        of("call fast, work, else call slow"),
        "8: “else call slow” never runs, because “work” cannot fail"
    );
    assert_eq!(
        of("call fast, call slow for 0%"),
        "8: “call slow for 0%” never runs, because no request takes it"
    );
}
