//! What every protocol in the registry must pass. Each function is a test for each protocol.

mod pictures;
mod played;

use crate::test_seeds::{fixed_seeds, test_seeds};
use crate::testing::play_unjudged;
use crate::testing::{play, violated};
use happens_before::catalogue::{CATALOGUE, Entry, FILES, File};
use happens_before::check::Judgement;
use happens_before::declare::{CheckInfo, CheckKind, Declaration, Given, Unit};
use happens_before::draw::Purpose;
use happens_before::explore::{CrossChecks, System, Trial, judge_run, random_text_of};
use happens_before::faults::FAULTS;
use happens_before::language::{parse, remove_bug};
use happens_before::protocols::{DECLARATIONS, FOLDERS, Folder, find};
use happens_before::rng::Rng;
use pictures::{diagrams_depend_only_on_the_instant, figures_are_complete_at_every_caption};
use played::{Outcomes, Played};
use std::string::{String, ToString};
use std::vec::Vec;
use std::{format, println};

macro_rules! tests {
    ($($folder:ident::$protocol:ident $($explored:ident)?,)*) => {
        $(mod $folder {
            tests!($folder: names_resolve is_documented has_its_features
                scenarios_pass_with_their_digests random_runs_hold every_bug_is_caught
                every_check_is_violated_in_some_run every_check_says_what_it_examined
                readme_says_when_checks_are_not_judged random_runs_fit_every_size no_subset_of_bugs_panics
                diagrams_depend_only_on_the_instant figures_are_complete_at_every_caption);
        })*
    };
    ($folder:ident: $($test:ident)*) => {
        $(#[test]
        fn $test() {
            super::$test(super::folder(stringify!($folder)));
        })*
    };
}
with_protocols!(tests);

fn folder(name: &str) -> &'static Folder {
    FOLDERS.iter().find(|folder| folder.name == name).expect("registered")
}

fn scenarios(folder: &Folder) -> impl Iterator<Item = (&'static Entry, &'static File)> {
    CATALOGUE.iter().zip(FILES).filter(|(_, file)| file.folder == folder.name)
}

fn unique<'a>(what: &str, names: impl Iterator<Item = &'a str>) -> Vec<&'a str> {
    let names: Vec<&str> = names.collect();
    for (place, name) in names.iter().enumerate() {
        assert!(!names[..place].contains(name), "two {what} are called {name:?}");
    }
    names
}

fn assert_choice(declaration: &Declaration, name: &str, word: &str) {
    let parameter = declaration.parameters.iter().find(|parameter| parameter.name == name);
    let unit = parameter.map(|parameter| parameter.unit);
    let is_choice = matches!(unit, Some(Unit::Choice(words)) if words.contains(&word));
    assert!(is_choice, "`set {name} {word}` is not a declared choice");
}

fn names_resolve(folder: &Folder) {
    let declaration = folder.declaration;
    unique("states", declaration.states.iter().map(|it| it.name));
    unique("parameters", declaration.parameters.iter().map(|it| it.name));
    unique("commands", declaration.orders.iter().map(|it| it.name));
    unique("checks", declaration.checks.iter().map(|it| it.plain));
    let operations = unique("operations", declaration.operations.iter().map(|it| it.name));
    let messages = unique("messages", declaration.messages.iter().map(|it| it.name));
    let events = unique("events", declaration.events.iter().map(|it| it.name));
    let bugs = unique("bugs", declaration.bugs.iter().map(|it| it.name));
    let checks = unique("checks", declaration.checks.iter().map(|it| it.formal));
    let among = |names: &[&str], name: &str| {
        assert!(names.contains(&name), "{name:?} is not one of {names:?}");
    };
    let given = |given: Given| {
        given.iter().for_each(|(name, word)| assert_choice(declaration, name, word));
    };

    assert!(declaration.checks.iter().any(|check| check.kind() == CheckKind::Assertions));
    for operation in declaration.operations {
        let Some((usage, _)) = operation.usage() else { continue };
        assert_eq!(usage.split(' ').count(), 1 + operation.arguments.len(), "`{usage}`");
    }
    for parameter in declaration.parameters {
        let (default, range) = (parameter.default, parameter.range);
        assert!(range.0 <= default.0 && default.1 <= range.1, "the default of {}", parameter.name);
    }
    for parameter in declaration.parameters {
        let name = parameter.name;
        assert_eq!(parameter.is_live, declaration.is_live(name), "{name}: use `live_commands!`");
    }
    given(declaration.counted);
    for promise in declaration.promises {
        among(&checks, promise.check);
        among(&["synchronous", "partial", "asynchronous"], promise.timing);
        among(&["crash-stop", "crash-recovery"], promise.failures);
        given(promise.given);
    }
    for conditional in declaration.conditional {
        among(&checks, conditional.check);
        for word in conditional.words {
            assert_choice(declaration, conditional.parameter, word);
        }
    }
    let faults: Vec<&str> = FAULTS.iter().map(|fault| fault.word).collect();
    for untolerated in declaration.faults.beyond {
        among(&faults, untolerated.fault);
        given(untolerated.given);
    }
    for event in declaration.events.iter().filter(|event| !event.only_with.is_empty()) {
        among(&bugs, event.only_with);
    }
    if let Some(hints) = find(declaration.name).expect("registered").random_runs {
        hints.messages.iter().chain(hints.replies).for_each(|name| among(&messages, name));
        let named = hints.events.iter().chain(hints.rare).chain(hints.frequent);
        named.for_each(|name| among(&events, name));
        if !hints.operation.is_empty() {
            among(&operations, hints.operation);
        }
    }
}

fn is_documented(folder: &Folder) {
    let mut paragraphs = folder.readme.split("\n\n");
    assert_eq!(paragraphs.next(), Some(&*format!("# {}", folder.declaration.title)));
    assert!(paragraphs.next().is_some_and(|summary| summary.trim_end().ends_with('.')));
    assert!(folder.readme.contains("\n## What it simplifies\n"), "README.md lacks that section");
    assert!(scenarios(folder).next().is_some(), "the folder has no scenario");
    for (entry, file) in scenarios(folder) {
        assert!(!file.keywords.is_empty(), "{} has no keywords", entry.name);
    }
}

/// Users select the protocol by its name in scenarios, and the build script looks for its folder's.
fn has_its_features(folder: &Folder) {
    let require = |file: &str, manifest: &str, start: &str, example: &str| {
        let is_there = manifest.lines().any(|line| line.starts_with(start));
        assert!(is_there, "add the feature `{start}{example}` to {file}");
    };
    let (name, own) = (folder.declaration.name, include_str!("../Cargo.toml"));
    require("core/crates/protocols/Cargo.toml", own, &format!("{} = [", folder.name), "]");
    if name != folder.name {
        let alias = format!("{name} = [\"{}\"]", folder.name);
        require("core/crates/protocols/Cargo.toml", own, &alias, "");
    }
    let forwarded = format!("{name} = [\"happens-before-protocols/{name}\"]");
    require("core/Cargo.toml", include_str!("../../../Cargo.toml"), &forwarded, "");
}

fn scenarios_pass_with_their_digests(folder: &Folder) {
    for ((entry, file), played) in scenarios(folder).zip(&Outcomes::of(folder).catalogue) {
        let (name, digest) = (entry.name, &played.digest);
        let Declaration { name: protocol, version, .. } = folder.declaration;
        assert_eq!(played.protocol, *protocol, "{name} is in the wrong folder");
        assert_eq!(played.failures, [], "{name}");
        assert_eq!(played.lines_without_effect, [], "{name}: lines without effect");
        assert_eq!(played.captions_not_shown, [0u32; 0], "{name}: captions that are never shown");
        assert!(
            digest == file.digest,
            "{name}.hb gives other events than its header pins. If the protocol was meant to change, \
             raise its version. Then put this line into the header:\n\n\
             # digest: {digest} (world {}, {protocol} {version})\n\n\
             For many files, run `cargo run -- test --update core/crates/protocols/src/{}`",
            crate::world::VERSION,
            folder.name
        );
    }
}

fn random_runs_hold(folder: &Folder) {
    for seed in test_seeds(180) {
        let text = random_text_of(folder.declaration.name, seed, &[]);
        let report = judge_run(&text, CrossChecks::of_seed(seed, true));
        let report = report.unwrap_or_else(|errors| panic!("seed {seed}: {errors:?}"));
        assert!(report.tally.steps > 0, "seed {seed}: nothing ran in\n{text}");
        assert!(report.holds(), "seed {seed}: {:?} in\n{text}", report.violations);
    }
}

/// A random scenario names no node that is not there, however small the cluster is.
fn random_runs_fit_every_size(folder: &Folder) {
    let Declaration { name: protocol, nodes: (least, most), .. } = *folder.declaration;
    for size in (least..=most.min(least + 2)).map(u64::from) {
        for seed in test_seeds(60) {
            let nodes = (size, size);
            let text =
                Trial { protocol, lines: "", bugs: &[], system: System::Wild, nodes }.text(seed);
            assert_eq!(parse(&text, DECLARATIONS).err(), None, "seed {seed}:\n{text}");
        }
    }
}

/// Whether a check fails in this scenario because of the bug: it holds once the bug is removed.
fn exposes(played: &Played, bug: &str) -> bool {
    if !played.bugs.iter().any(|name| name == bug) {
        return false;
    }
    let scenario = parse(&played.text, DECLARATIONS).expect("it has been played");
    let anyway = violated(&play_unjudged(&remove_bug(&played.text, &scenario, bug)));
    played.violated.iter().any(|check| !anyway.contains(check))
}

/// Each bug needs a scenario that exposes it: one of the catalogue, or `tests/bugs/BUG.hb`.
fn every_bug_is_caught(folder: &Folder) {
    let outcomes = Outcomes::of(folder);
    let is_caught = |bug: &&str| match outcomes.bugs.iter().find(|(name, _)| name == bug) {
        Some((_, played)) => {
            assert_eq!(played.failures, [], "tests/bugs/{bug}.hb");
            exposes(played, bug)
        }
        None => outcomes.catalogue.iter().any(|played| exposes(played, bug)),
    };
    let bugs = folder.declaration.bugs.iter().map(|bug| bug.name);
    let missed: Vec<&str> = bugs.filter(|bug| !is_caught(bug)).collect();
    assert_eq!(missed, [""; 0], "no scenario shows a check catching these bugs");
}

/// Every check but the one for assertions, with its place.
fn checks(folder: &Folder) -> impl Iterator<Item = (u8, &'static CheckInfo)> + use<> {
    let all = (0..).zip(folder.declaration.checks);
    all.filter(|(_, check)| check.kind() != CheckKind::Assertions)
}

/// A check that cannot fail proves nothing. A scenario in `tests/checks` can show that it can.
fn every_check_is_violated_in_some_run(folder: &Folder) {
    let mut missing: Vec<&str> = checks(folder).map(|(_, check)| check.formal).collect();
    for played in Outcomes::of(folder).all() {
        assert_eq!(played.failures, [], "in\n{}", played.text);
        missing.retain(|check| !played.violated.contains(check));
    }
    assert_eq!(missing, [""; 0], "no scenario violates these checks");
}

/// Each check holds in some run, and never holds without naming what it examined.
fn every_check_says_what_it_examined(folder: &Folder) {
    let mut missing: Vec<&str> = checks(folder).map(|(_, check)| check.formal).collect();
    let texts = fixed_seeds(0..3).map(|seed| random_text_of(folder.declaration.name, seed, &[]));
    let random: Vec<Played> = texts.map(|text| Played::new(folder, &text)).collect();
    for Played { text, judgements, .. } in Outcomes::of(folder).all().chain(&random) {
        for (check, judgement) in judgements {
            match judgement {
                Judgement::Unreported => panic!("{}: implement `Protocol::judgement`", check.plain),
                Judgement::Holds(examined) => {
                    assert_ne!(examined, "", "{} holds for nothing in\n{text}", check.plain);
                    missing.retain(|formal| *formal != check.formal);
                }
                _ => {}
            }
        }
    }
    assert_eq!(missing, [""; 0], "these checks hold in no scenario");
}

fn readme_says_when_checks_are_not_judged(folder: &Folder) {
    let heading = "\n## When a check is not judged\n";
    let (_, rest) = folder.readme.split_once(heading).expect("README.md lacks that section");
    let section = rest.split("\n## ").next().unwrap_or_default();
    for (_, check) in checks(folder) {
        assert!(section.contains(check.plain), "the section does not mention {:?}", check.plain);
    }
}

/// A broken protocol may violate checks, but it must not panic, even outside its fault model.
fn no_subset_of_bugs_panics(folder: &Folder) {
    let declaration = folder.declaration;
    for seed in test_seeds(108) {
        println!("seed {seed}");
        let mut rng = Rng::new(seed, Purpose::Generate, 301);
        let percent = if seed == 0 { 100 } else { *rng.pick(&[15, 30, 60]) };
        let all = declaration.bugs.iter().map(|bug| bug.name);
        let bugs: Vec<&str> = all.filter(|_| rng.percent(percent)).collect();
        let text = if seed % 2 == 0 {
            let bugs: Vec<String> = bugs.iter().map(ToString::to_string).collect();
            random_text_of(declaration.name, seed, &bugs)
        } else {
            let mut lines = String::new();
            for parameter in declaration.parameters {
                if let Unit::Choice(words) = parameter.unit {
                    lines += &format!("set {} {}\n", parameter.name, rng.pick(words));
                }
            }
            let nodes = (declaration.nodes.0.into(), declaration.nodes.1.min(5).into());
            let (protocol, system) = (declaration.name, System::Wild);
            Trial { protocol, lines: &lines, bugs: &bugs, system, nodes }.text(seed)
        };
        assert!(!play(&text).events().is_empty(), "seed {seed}: nothing ran");
    }
}
