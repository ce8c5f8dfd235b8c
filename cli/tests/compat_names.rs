//! The protocols still have every name that a release gave them (`tests/compat/names/`).
//!
//! A row of such a file has a protocol, a kind of name, and the names, all separated by tabs.

use happens_before::declare::{Declaration, EventKind, Unit, WORLD_EVENTS};
use happens_before::design::{self, Metric, PartKind, Setting, Verb};
use happens_before::run::former_check_name;
use happens_before::scenario::{check_called, other_names};
use happens_before_maelstrom::DECLARATIONS;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

const CHECK: &str = "check";

/// Names by their protocol and their kind.
#[derive(Default)]
struct Names(BTreeMap<(String, String), BTreeSet<String>>);

impl Names {
    fn add<'a>(&mut self, protocol: &str, kind: &str, names: impl IntoIterator<Item = &'a str>) {
        for name in names {
            self.0.entry((protocol.into(), kind.into())).or_default().insert(name.into());
        }
    }

    fn add_events(&mut self, protocol: &str, events: &[EventKind]) {
        for EventKind { name, fields, .. } in events {
            self.add(protocol, "event", [*name]);
            self.add(protocol, &format!("field of {name}"), fields.iter().map(|it| it.name()));
        }
    }

    fn add_protocol(&mut self, declaration: &Declaration) {
        let Declaration { name: protocol, parameters, checks, .. } = *declaration;
        self.add_events(protocol, declaration.events);
        self.add(protocol, "name", other_names(protocol).chain([protocol]));
        self.add(protocol, "state", declaration.states.iter().map(|it| it.name));
        self.add(protocol, "message", declaration.messages.iter().map(|it| it.name));
        self.add(protocol, "operation", declaration.operations.iter().map(|it| it.name));
        self.add(protocol, "command", declaration.commands().map(|it| it.name));
        self.add(protocol, "bug", declaration.bugs.iter().map(|it| it.name));
        self.add(protocol, CHECK, checks.iter().map(|it| it.plain));
        self.add(protocol, "formal check", checks.iter().map(|it| it.formal));
        for parameter in parameters {
            let name = parameter.name;
            self.add(protocol, "parameter", [name]);
            self.add(protocol, "live parameter", declaration.is_live(name).then_some(name));
            if let Unit::Choice(words) = parameter.unit {
                self.add(protocol, &format!("choice of {name}"), words.iter().copied());
            }
        }
        if declaration.runs_designs() {
            self.add_designs(protocol);
        }
    }

    fn add_designs(&mut self, protocol: &str) {
        self.add(protocol, "part", PartKind::ALL.iter().map(|it| it.word()));
        self.add(protocol, "step", Verb::ALL.iter().map(|it| it.word()));
        self.add(protocol, "metric", Metric::ALL.iter().map(|it| it.word()));
        for setting in Setting::ALL {
            let name = setting.word();
            self.add(protocol, "setting", [name]);
            self.add(protocol, "live setting", setting.is_live().then_some(name));
            if let design::Unit::Choice(words) = setting.unit() {
                self.add(protocol, &format!("choice of {name}"), words.iter().copied());
            }
        }
    }

    fn of(declarations: &[&Declaration]) -> Names {
        let mut names = Names::default();
        names.add_events("*", WORLD_EVENTS);
        declarations.iter().for_each(|declaration| names.add_protocol(declaration));
        names
    }

    fn parse(rows: &str) -> Names {
        let mut names = Names::default();
        for row in rows.lines() {
            let cells: Vec<&str> = row.split('\t').collect();
            let [protocol, kind, _, ..] = cells[..] else { panic!("too few columns: {row}") };
            names.add(protocol, kind, cells[2..].iter().copied());
        }
        names
    }

    /// The rows of the names that `other` lacks.
    fn rows_without(&self, other: &Names) -> String {
        let row = |(key, names): (&(String, String), &BTreeSet<String>)| {
            let is_new = |name: &&String| other.0.get(key).is_none_or(|it| !it.contains(*name));
            let cells: String = names.iter().filter(is_new).flat_map(|it| ["\t", it]).collect();
            (!cells.is_empty()).then(|| format!("{}\t{}{cells}\n", key.0, key.1))
        };
        self.0.iter().filter_map(row).collect()
    }
}

/// The rows of the released names that these protocols have lost. A renamed check keeps its former
/// name if scenarios accept it and reports give it.
fn lost(released: &Names, declarations: &[&Declaration]) -> String {
    let mut today = Names::of(declarations);
    for declaration in declarations {
        let former = declaration.checks.iter().filter_map(|it| former_check_name(it.plain));
        let accepted = former.filter(|name| check_called(declaration, name).is_some());
        today.add(declaration.name, CHECK, accepted);
    }
    released.rows_without(&today)
}

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/compat/names")
}

fn released() -> Names {
    let files = folder().read_dir().expect("the folder");
    let rows = files.map(|file| fs::read_to_string(file.expect("a file").path()).expect("a file"));
    Names::parse(&rows.collect::<String>())
}

/// With `HAPPENS_BEFORE_RECORD=COMMIT`, this first records today's new names as that release's.
#[test]
fn every_released_name_of_a_protocol_remains() {
    if let Ok(release) = std::env::var("HAPPENS_BEFORE_RECORD") {
        let file = folder().join(format!("{release}.tsv"));
        fs::write(&file, "").expect("a file");
        fs::write(&file, Names::of(DECLARATIONS).rows_without(&released())).expect("a file");
    }
    let released = released();
    assert!(released.0.len() > 500, "only {} rows were recorded", released.0.len());
    let lost = lost(&released, DECLARATIONS);
    assert!(lost.is_empty(), "these released names are gone:\n{lost}");
}

#[test]
fn a_lost_name_is_reported() {
    let raft = **DECLARATIONS.iter().find(|it| it.name == "raft").expect("raft");
    let released = Names::parse(&Names::of(&[&raft]).rows_without(&Names::default()));
    assert_eq!(lost(&released, DECLARATIONS), "");

    let reads = raft.parameters.iter().position(|it| it.name == "reads").expect("reads");
    let mut parameters = raft.parameters.to_vec();
    parameters[reads].unit = Unit::Choice(&["log", "index", "leases"]);
    for (broken, row) in [
        (Declaration { parameters: parameters.leak(), ..raft }, "choice of reads\tlease\n"),
        (Declaration { parameters: &raft.parameters[1..], ..raft }, "raft\tparameter\t"),
        (Declaration { events: &raft.events[1..], ..raft }, "raft\tevent\t"),
        (Declaration { messages: &raft.messages[1..], ..raft }, "raft\tmessage\t"),
        (Declaration { bugs: &raft.bugs[1..], ..raft }, "raft\tbug\t"),
        (Declaration { checks: &raft.checks[1..], ..raft }, "raft\tcheck\t"),
        (Declaration { name: "renamed", ..raft }, "raft\tname\traft\n"),
    ] {
        let lost = lost(&released, &[&broken]);
        assert!(lost.contains(row), "expected {row:?} in {lost:?}");
    }
    let former = Names::parse("raft\tcheck\tCommitted stays committed\n");
    assert_eq!(lost(&former, &[&raft]), "");
}
