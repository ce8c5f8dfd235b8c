//! Tests of the language of designs: what it accepts here, and its errors in a file of their own.

mod errors;

use crate::declare::{self, CheckInfo, Declaration, NodeKind, Symbol, message, parameter};
use crate::design::{
    DATA_CHECKS, Design, Metric, PROTOCOL, PartKind, Period, Setting, Subject, Unit,
};
use crate::draw::Purpose;
use crate::language::sample::RAFT;
use crate::language::{Draft, Expectation, Kind, Scenario, insert_action, parse, parse_action};
use crate::rng::Rng;
use crate::test_seeds::random_seeds;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

const SYSTEM: Declaration = Declaration {
    name: PROTOCOL,
    roles: &[NodeKind::INSTANCE, NodeKind { prefix: 'c', name: "users" }],
    checks: &[
        CheckInfo { plain: DATA_CHECKS[0], formal: "Durability" },
        CheckInfo { plain: DATA_CHECKS[1], formal: "Read your writes" },
    ],
    messages: &[message("request", Symbol::Request, "request")],
    parameters: &[parameter("warm-up", declare::Unit::Duration, (0, 0), (0, 1_000_000), "")],
    ..RAFT
};

const SHOP: &str = include_str!("shop.txt");

/// One of each other kind of line, in canonical form.
const REST: &str = include_str!("other_lines.txt");

fn read(text: &str) -> Scenario {
    parse(text, &[&SYSTEM]).unwrap_or_else(|errors| panic!("{errors:?} in\n{text}"))
}

fn design(text: &str) -> Design {
    read(text).design().expect("a design")
}

#[test]
fn every_line_prints_as_it_was_written() {
    let text = format!("{SHOP}{REST}");
    assert_eq!(read(&text).to_string(), text);
}

#[test]
fn the_lines_give_the_design() {
    let scenario = read(&format!("{SHOP}{REST}"));
    let design = scenario.design().expect("a design");
    let [app, db] = ["app", "db"].map(|name| design.part_named(name).expect(name));
    assert_eq!(design.types, ["view", "edit", "emails"]);
    assert_eq!([0, 1].map(|k| design.routes[k].share_ppm), [900_000, 100_000]);
    let steps = [0, 1].map(|k| design.stages_text(&design.handlers[k].stages));
    assert_eq!(steps[0], "get cache, else get db replica, fill cache");
    assert_eq!(steps[1], "put db, delete cache and publish emails");
    assert_eq!(design.handlers[0].stages.len(), 2);
    assert_eq!(design.call_setting(app, db, Setting::Timeout), 200_000);
    assert_eq!(design.setting_text(Setting::Region, design.parts[app].get(Setting::Region)), "eu");
    assert_eq!(
        (design.parts[app].get(Setting::Instances), design.parts[app].instances_most),
        (3, 4)
    );
    assert_eq!((scenario.nodes(), design.promises), (11, alloc::vec![1]));
}

#[test]
fn a_formal_name_promises_its_check() {
    assert_eq!(design(&format!("{SHOP}expect violated Durability")).promises, [0]);
    assert!(design(SHOP).promises.is_empty());
}

#[test]
fn a_name_stands_for_its_nodes_but_spares_a_controller() {
    let roster = read(SHOP).roster().expect("a design");
    let nodes = |name| -> Vec<&str> {
        let ids = roster.nodes_of(name);
        ids.iter().map(|id| roster.instances()[id.index()].name.as_str()).collect()
    };
    assert_eq!(nodes("db"), ["db-primary", "db-replica"]);
    assert_eq!(nodes("db-monitor"), ["db-monitor"]);
    assert_eq!(nodes("eu"), ["app-1", "app-2", "app-3"]);
    assert_eq!(nodes("users"), ["users"]);
}

#[test]
fn ordinary_variants_give_the_same_scenario() {
    let text = format!("{SHOP}{REST}");
    for (canonical, variant) in [
        ("\n", "\r\n"),
        ("protocol", "\u{feff}protocol"),
        (" ", " \t"),
        (" -> ", "->"),
        ("->", " → "),
        (", else", " else"),
        ("view: ", "view :"),
        (" >= ", ">="),
        (" < ", "<"),
        ("%", " %"),
        ("200ms", "= 0.2 seconds"),
        ("rate 900", "rate 900 per second"),
        ("50/s", "50"),
        ("after off", "after 0"),
    ] {
        assert_eq!(read(&text.replace(canonical, variant)), read(&text), "{variant}");
    }
}

#[test]
fn lines_may_come_in_any_order() {
    let text = format!("{SHOP}{REST}");
    let reversed: String = text.split_inclusive('\n').rev().collect();
    assert_eq!(read(&reversed).to_string(), reversed);
    assert_eq!(design(&reversed).calls().len(), 6);
}

#[test]
fn natural_names_work_everywhere() {
    let names = "queue api s3 db1 n1 c1 Web_App-2 Zürich 数据库 core replica slow get work p99 \
                 errors messages status timeout part at warm-up lin-kv";
    for name in names.split(' ') {
        let text = format!(
            "protocol system\npart u users\npart {name} service\nrequest u {name} -> {name}\n\
             on {name} {name}: work\nset {name} workers 2\nat 1s crash u {name}\n\
             at 1s disk {name} lies\nat 2s heal {name}--u\nat 3s set u->{name} attempts 2\n\
             expect {name} p99 < 1s\nexpect u->{name} errors = 0\nexpect {name} status down\n"
        );
        assert_eq!(read(&text).to_string(), text);
    }
}

#[test]
fn omitted_shares_split_the_rest_exactly() {
    let requests = ["a", "b", "c"].map(|name| format!("request u {name} -> s\n")).concat();
    let design = design(&format!("protocol system\npart u users\npart s service\n{requests}"));
    assert_eq!([0, 1, 2].map(|k| design.routes[k].share_ppm), [333_334, 333_333, 333_333]);
}

#[test]
fn every_setting_reads_back_at_both_ends_of_its_range() {
    for setting in Setting::ALL.iter().filter(|setting| setting.unit() != Unit::Region) {
        let kind = PartKind::ALL.iter().find(|kind| setting.applies_to(**kind)).expect("a kind");
        for value in <[u64; 2]>::from(setting.range()) {
            let set = format!("set x {} {}", setting.word(), setting.text(value));
            let lines = [format!("part x {}", kind.word()), set];
            let kinds = lines
                .map(|line| crate::language::cursor::Dialect::Design.kind_of(&line).expect(&line));
            assert_eq!(super::design_of(kinds.iter()).parts[0].settings.get(*setting), Some(value));
        }
    }
}

#[test]
fn a_threshold_is_resolved() {
    let scenario = read(&format!("{SHOP}expect app->db replica error-rate <= 0.01% from 1s to 2s"));
    let Some((_, Kind::Expect(Expectation::Finally(property)))) = scenario.lines().last() else {
        panic!("the last line is an expectation");
    };
    let it = property.threshold(&design(SHOP)).expect("a threshold");
    assert_eq!((it.subject, it.metric), (Subject::ReplicaCall(2, 4), Metric::ErrorRate));
    assert_eq!(it.period, Period::Between(1_000_000, 2_000_000));
    assert!(it.is_met_by(100) && !it.is_met_by(101));
}

#[test]
fn edits_write_the_authors_names() {
    let scenario = read(SHOP);
    let action = parse_action("cut app-2 -> db", &scenario, &SYSTEM).expect("valid");
    assert!(insert_action(SHOP, &scenario, 5_000, &action).0.ends_with("at 5ms cut app-2->db\n"));
    assert_eq!(parse_action(&action.to_string(), &scenario, &SYSTEM), Ok(action));
    assert!(parse_action("crash app-4", &scenario, &SYSTEM).is_err());
    let mut draft = Draft::new(SHOP);
    draft.put("set app instances 5");
    draft.put("set app workers 2");
    assert_eq!(
        draft.to_string(),
        SHOP.replace("instances 3", "instances 5") + "set app workers 2\n"
    );
}

#[test]
fn completions_fit_the_design() {
    for (prefix, offered, left_out) in [
        ("", "request", "nodes"),
        ("part search ", "third-party", "app"),
        ("request users find -> ", "gateway", "app-1"),
        ("on app ", "edit", "db"),
        ("on app view: get cache, else ", "get", "db"),
        ("on app view: get ", "db", "emails"),
        ("on app view: get db ", "replica", "db"),
        ("set ", "app", "app-1"),
        ("set db re", "replicas", "timeout"),
        ("set app->db ", "timeout", "workers"),
        ("set app order ", "lifo", "on"),
        ("set db region ", "eu", "app"),
        ("at 1s ", "isolate", "tell"),
        ("at 1s crash ", "db-replica", "n1"),
        ("expect ", "availability", "leader"),
        ("expect ", "users read their own writes", "hit-ratio"),
        ("expect cache ", "hit-ratio", "lag"),
        ("expect app->db ", "timeouts", "utilisation"),
        ("expect app p99 ", "<", "p99"),
    ] {
        let words = crate::language::completions(SHOP, prefix, &[&SYSTEM]).words;
        let has = |word| words.iter().any(|it| it.word == word);
        assert!(has(offered) && !has(left_out), "{prefix}: {words:?}");
    }
}

#[test]
fn a_design_does_not_switch_protocols() {
    for (text, from, to) in [(SHOP, &SYSTEM, &RAFT), ("protocol raft", &RAFT, &SYSTEM)] {
        let errors = crate::language::switch(text, from, to).expect_err("it is refused");
        assert_eq!(errors[0].message, "a design and Raft cannot run the same scenario.");
    }
}

#[test]
fn another_protocol_may_still_be_called_system() {
    let own = Declaration { name: PROTOCOL, ..RAFT };
    let scenario = parse("protocol system\nnodes 3\nat 1s crash n1", &[&own]).expect("valid");
    assert_eq!(scenario.design(), None);
}

/// A mutant either prints and reads back as itself, or has errors that say where they are.
#[test]
fn mutated_designs_never_panic() {
    let text = format!("{SHOP}{REST}");
    let original: Vec<Vec<&str>> = text.lines().map(|line| line.split(' ').collect()).collect();
    let mut pool = original.concat();
    pool.extend(["", "", "any", "times", "call", "é", "<", ":", "\"", "18446744073709551615"]);
    let mut accepted = 0;
    for seed in random_seeds(0..800) {
        let (mut rng, mut lines) = (Rng::new(seed, Purpose::Chaos, 0), original.clone());
        for _ in 0..rng.between(1, 2) {
            let line = &mut lines[rng.between(1, original.len() as u64 - 1) as usize];
            let at = rng.between(0, line.len() as u64) as usize;
            match rng.between(0, 3) {
                0 => line.truncate(at),
                1 => line.insert(at, *rng.pick(&pool)),
                _ => drop(line.splice(at..line.len().min(at + 1), [*rng.pick(&pool)])),
            }
        }
        let text: String = lines.iter().map(|line| line.join(" ") + "\n").collect();
        match parse(&text, &[&SYSTEM]) {
            Ok(scenario) => {
                accepted += 1;
                let printed = scenario.to_string();
                assert!(!printed.contains('@') && read(&printed) == scenario, "seed {seed}");
            }
            Err(errors) => {
                assert!(!errors.is_empty(), "seed {seed}");
                for error in errors {
                    let shown = error.render(&text, "mutant");
                    let source = text.lines().nth(error.line as usize - 1).expect(&shown);
                    let is_placed = error.column as usize <= source.chars().count() + 1;
                    let is_clear = !error.hint.is_empty() && !shown.contains('@');
                    assert!(is_placed && is_clear, "seed {seed}: {shown}");
                }
            }
        }
    }
    assert!(accepted > 30, "only {accepted} mutants were valid");
}
