//! The typed form of a scenario, and the released syntax tree that it converts to and from.

use crate::test_seeds::test_seeds;
use happens_before::catalogue::CATALOGUE;
use happens_before::declare::{Declaration, Mode, Names, Suffix, Vocabulary};
use happens_before::explore::{liveness_test, random_run};
use happens_before::language::{Action, Kind, NodeName, Scenario, Selector, parse};
use happens_before::protocols::{VOCABULARIES, find};
use happens_before::run::Run;
use happens_before::{faults, scenario as released};
use std::fs;
use std::path::{Path, PathBuf};

fn assert_round_trip(scenario: &Scenario, context: &str) {
    let old = released::Scenario::from(scenario);
    assert_eq!(Scenario::from(&old), *scenario, "{context}");
    assert_eq!(old.to_string(), scenario.to_string(), "{context}");
}

fn files_under(folder: &Path, extension: &str) -> Vec<PathBuf> {
    let paths = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    let files =
        paths.flat_map(|it| if it.is_dir() { files_under(&it, extension) } else { vec![it] });
    files.filter(|it| it.extension().is_some_and(|it| it == extension)).collect()
}

fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR")).parent().unwrap()
}

#[test]
fn the_catalogue_and_the_stored_files_survive_the_round_trip() {
    for entry in CATALOGUE {
        assert_round_trip(&parse(entry.text, VOCABULARIES).expect(entry.name), entry.name);
    }
    for file in crate::released_scenarios::all() {
        let context = format!("{} of {}", file.name, file.release);
        assert_round_trip(&parse(&file.text, VOCABULARIES).expect(&context), &context);
    }
    let mut unread = Vec::new();
    // The varied runs are all of users' programs.
    let is_varied = |path: &Path| path.iter().any(|it| it.to_string_lossy().starts_with("varied-"));
    let files = files_under(&root().join("tests/compat"), "hb");
    for path in files.into_iter().filter(|path| !is_varied(path)) {
        match parse(&fs::read_to_string(&path).unwrap(), VOCABULARIES) {
            Ok(scenario) => assert_round_trip(&scenario, &path.display().to_string()),
            Err(_) => unread.push(path.file_name().unwrap().to_owned()),
        }
    }
    // One is invalid on purpose, and the others name a protocol that is not built in.
    unread.sort();
    assert_eq!(unread, ["invalid.hb", "program.hb", "same-id-twice.hb", "seed-3.hb"]);
}

#[test]
fn random_scenarios_of_every_protocol_survive_the_round_trip() {
    for protocol in VOCABULARIES.iter().map(|it| it.declaration.name) {
        for seed in test_seeds(if protocol == "system" { 200 } else { 6 }) {
            let (scenario, context) =
                (random_run(protocol, seed, &[]), format!("{protocol} {seed}"));
            assert_round_trip(&scenario, &context);
            assert_round_trip(&liveness_test(scenario), &context);
        }
    }
}

#[test]
fn programs_named_services_and_new_modes_survive_the_round_trip() {
    use happens_before::declare::NodeKind;
    const GUESTS: Declaration = Declaration {
        roles: &[NodeKind::GUEST],
        services: NodeKind::NAMED_SERVICES,
        ..Declaration::minimal("guests", &[])
    };
    for lines in ["| let a = 1; # b\n|\nat 1s cut n0--lin-kv", "module \"a b.wasm\" \"\" \"-v\""] {
        assert_round_trip(&parse(&format!("protocol guests\n{lines}"), &[&GUESTS]).unwrap(), lines);
    }

    const NAMES: Names =
        Names::NONE.modes(&[Mode::new("commit", "variant", "replicated", &["rc"])]);
    let commit = Vocabulary::new(find("commit").unwrap().declaration, NAMES, |_| None);
    let scenario = parse("protocol rc\n", &[commit]).unwrap();
    assert_round_trip(&scenario, "a mode that no release has");
    assert_eq!(scenario.choice("variant", commit.declaration), "replicated");
}

/// A released program may match on these, so they must stay as they are.
#[test]
fn the_released_tree_keeps_its_encodings() {
    let text = "protocol system\npart u users\npart app service\nrequest u view -> app\n\
                at 1s set app workers 2\nat 2s isolate app\nexpect app p99 < 1s\n";
    let old = released::parse(text, happens_before::protocols::DECLARATIONS).unwrap();
    let lines: Vec<String> = old.lines().map(|(_, kind)| format!("{kind:?}")).collect();
    assert_eq!(lines[0], r#"Protocol { name: "system 1", bugs: [] }"#);
    assert_eq!(lines[3], r#"Set { name: ":request u view", value: Word("-> app") }"#);
    assert!(lines[4].contains(r#"Tell(All, CommandCall { name: ":app workers 2""#), "{}", lines[4]);
    assert_eq!(lines[6], r#"Expect(Finally(Check("app p99 < 1s")))"#);

    // On its own, an action prints a placeholder, which a run still understands.
    let released::Kind::At { action, .. } = &old.statements[5].kind else { panic!("{}", lines[5]) };
    assert_eq!(action.to_string(), "isolate @0fd19f2a8");
    assert_eq!(old.spell(action), "isolate app");
    let digest = |text: &str| {
        let mut run = Run::new(text).unwrap();
        run.seek(3_000_000);
        run.digest()
    };
    assert_eq!(digest(&text.replace("isolate app", &action.to_string())), digest(text));

    let typed = Action::Isolate(Selector::of([NodeName::part("app")]));
    let at = Kind::At { time_us: 2_000_000, action: typed };
    assert_eq!(Scenario::from(&old).statements[5].kind, at);
}

#[test]
fn a_mode_decides_which_settings_are_given() {
    let commit = find("commit").unwrap().declaration;
    let old = released::parse("protocol 3pc", &[commit]).unwrap();
    assert_eq!(faults::chosen("variant", commit, &old), "three-phase");
}

#[test]
fn every_name_of_a_protocol_has_one_meaning() {
    let own = VOCABULARIES.iter().flat_map(|it| it.names.all().chain([it.declaration.name]));
    let mut related: Vec<&str> =
        VOCABULARIES.iter().flat_map(|it| it.names.related).copied().collect();
    related.sort_unstable();
    related.dedup();
    let mut names: Vec<&str> = own.chain(related).collect();
    names.sort_unstable();
    assert_eq!(names.windows(2).find(|pair| pair[0] == pair[1]), None);
}

#[test]
fn protocols_declare_the_names_and_units_that_were_released() {
    for declared in VOCABULARIES {
        let (name, old) = (declared.declaration.name, Vocabulary::from(declared.declaration));
        assert!(old.names.all().all(|it| declared.names.all().any(|own| own == it)), "{name}");
        assert!(declared.names.modes.iter().all(|mode| mode.protocol == name), "{name}");
        for parameter in declared.declaration.parameters {
            // This one counts machines, although its description mentions a percentage.
            let was_misread = (name, parameter.name) == ("orchestrator", "unhealthy-minimum");
            let wanted = (old.suffix_of)(parameter).filter(|_| !was_misread);
            assert_eq!((declared.suffix_of)(parameter), wanted, "{name} {}", parameter.name);
        }
    }
}

#[test]
fn a_declared_unit_does_not_depend_on_the_description() {
    let queue = VOCABULARIES.iter().find(|it| it.declaration.name == "queue").unwrap();
    let rate = queue.declaration.parameters.iter().find(|it| it.name == "rate").unwrap();
    let reworded = happens_before::declare::Parameter { about: "In percent.", ..*rate };
    assert_eq!((queue.suffix_of)(&reworded), Some(Suffix::PerSecond));
    let errors = Run::new("protocol orchestrator\nset unhealthy-minimum 3%").err().unwrap();
    assert_eq!(errors[0].message, "unhealthy-minimum takes a plain number.");
}

/// Production code may use the released syntax tree only where a released API or format needs it.
#[test]
fn only_the_compatibility_layer_uses_the_released_tree() {
    const EDGE: &[&str] = &[
        // The conversion, and the released functions.
        "sim/src/scenario/",
        "released",
        // The state that those keep, and the placeholders and former names that the parser accepts.
        "sim/src/faults.rs",
        "sim/src/world/mod.rs",
        "sim/src/design/roster.rs",
        "sim/src/language/design_lines/names.rs",
        "sim/src/language/words.rs",
        "core/src/run/mod.rs",
        "core/src/explore/shrink.rs",
        // `Protocol::load`.
        "sim/src/world/protocol.rs",
        "sim/src/world/jobs.rs",
        "sim/src/world/processes/guests.rs",
        "maelstrom/src/process.rs",
        "maelstrom/src/lab/protocol.rs",
        // `RandomRuns`.
        "sim/src/world/random_runs.rs",
        "/random.rs",
        // The checksums in `# run:` comments.
        "core/src/run/narration/caption_pins.rs",
    ];
    let folders =
        ["core/src", "core/crates", "cli/src", "harness/src", "maelstrom/src", "wasm/src"];
    let mut users = Vec::new();
    for path in folders.iter().flat_map(|it| files_under(&root().join(it), "rs")) {
        let (name, text) =
            (path.display().to_string().replace('\\', "/"), fs::read_to_string(&path));
        let text = text.unwrap();
        let product = text.split("#[cfg(test)]\nmod tests {").next().unwrap();
        let uses = ["crate::scenario", "before::scenario", "sim::scenario"].iter().any(|path| {
            product.lines().any(|line| line.contains(path) && !line.trim().starts_with("//"))
        });
        let is_test = name.contains("/tests") || name.ends_with("tests.rs");
        if uses && !is_test && !EDGE.iter().any(|it| name.contains(it)) {
            users.push(name);
        }
    }
    assert_eq!(users, [""; 0]);
}
