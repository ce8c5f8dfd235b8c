//! Stored scenarios and links may use any name that a release has declared, so each stays valid.
//!
//! A row of `names.tsv` has a protocol, a kind of name, and the names, all separated by tabs.

use crate::stored::{read, stored};
use happens_before::catalogue::CATALOGUE;
use happens_before::declare::{Declaration, EventKind, Unit, WORLD_EVENTS};
use happens_before::design::{self, Metric, PartKind, Setting, Verb};
use happens_before::language::check_called;
use happens_before_maelstrom::DECLARATIONS;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;

const NAMES: &str = "scenario-1/names.tsv";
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
        let declared = DECLARATIONS.iter().filter(|it| it.name == protocol);
        self.add(protocol, "name", declared.flat_map(|it| it.names.all()).chain([protocol]));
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
        // Each is an address of the site, such as `#figure-8`.
        names.add("*", "scenario", CATALOGUE.iter().map(|it| it.name));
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

/// The rows of the stored names that these protocols have lost. A renamed check has not lost a name
/// that scenarios still accept.
fn lost(stored: &Names, declarations: &[&Declaration]) -> String {
    let mut today = Names::of(declarations);
    for declaration in declarations {
        let checks = stored.0.get(&(declaration.name.into(), CHECK.into())).into_iter().flatten();
        let accepted = checks.filter(|name| check_called(declaration, name).is_some());
        today.add(declaration.name, CHECK, accepted.map(String::as_str));
    }
    stored.rows_without(&today)
}

/// With `HAPPENS_BEFORE_RECORD=1`, this first adds today's new names to the file.
#[test]
fn every_stored_name_is_still_declared() {
    if std::env::var_os("HAPPENS_BEFORE_RECORD").is_some() {
        let rows = read(NAMES) + &Names::of(DECLARATIONS).rows_without(&Names::default());
        fs::write(stored(NAMES), Names::parse(&rows).rows_without(&Names::default())).expect(NAMES);
    }
    let names = Names::parse(&read(NAMES));
    assert!(names.0.len() > 500, "only {} rows are stored", names.0.len());
    let lost = lost(&names, DECLARATIONS);
    assert!(lost.is_empty(), "these names are gone:\n{lost}");
}

#[test]
fn the_former_name_of_a_check_means_the_renamed_check() {
    let rows = read("scenario-1/renamed-checks.tsv");
    for row in rows.lines() {
        let [protocol, former, later] = row.split('\t').collect::<Vec<_>>()[..] else {
            panic!("not three columns: {row}")
        };
        let declaration = DECLARATIONS.iter().find(|it| it.name == protocol).expect(row);
        let check = |name| check_called(declaration, name).expect(row);
        assert_eq!(check(former), check(later), "{row}");
    }
    assert!(rows.lines().count() >= 51);
}

#[test]
fn a_lost_name_is_reported() {
    let raft = **DECLARATIONS.iter().find(|it| it.name == "raft").expect("raft");
    let stored = Names::parse(&Names::of(&[&raft]).rows_without(&Names::default()));
    assert_eq!(lost(&stored, DECLARATIONS), "");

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
        let lost = lost(&stored, &[&broken]);
        assert!(lost.contains(row), "expected {row:?} in {lost:?}");
    }
    let former = Names::parse("raft\tcheck\tCommitted stays committed\n");
    assert_eq!(lost(&former, &[&raft]), "");
    let gone = "*\tscenario\tno-such-name\n";
    assert_eq!(lost(&Names::parse(gone), DECLARATIONS), gone);
}
