//! What is said about a run is true of it, in every protocol. The runs are changed so that the truth
//! is known: the clients get other names, or faults hit known nodes.

use crate::test_seeds::{test_runs, test_seeds};
use happens_before::catalogue::{CATALOGUE, FILES, FOLDER};
use happens_before::declare::Declaration;
use happens_before::diagram::Fill;
use happens_before::diagram::figure::ElementKind;
use happens_before::draw::Purpose;
use happens_before::explore::{Shrink, random_text_of};
use happens_before::export::describe;
use happens_before::protocols::{DECLARATIONS, FOLDERS};
use happens_before::rng::Rng;
use happens_before::run::Run;
use happens_before::world::TraceEventKind;
use std::collections::BTreeSet;
use std::path::Path;

fn run_of(text: &str) -> Run {
    Run::new(text).unwrap_or_else(|errors| panic!("{errors:?} in\n{text}"))
}

/// The words that look like the name of a node, such as `n3`.
fn names_in(text: &str) -> impl Iterator<Item = &str> {
    text.split(|it: char| !it.is_ascii_alphanumeric()).filter(|word| {
        let is_percentile = matches!(*word, "p50" | "p95" | "p99");
        let has_letter = word.starts_with(|it: char| it.is_ascii_lowercase());
        has_letter && word[1..].parse::<u16>().is_ok() && !is_percentile
    })
}

/// Renames `c1` to `c41`, and so on. A sentence that counts clients then names none that exists.
fn with_other_clients(text: &str) -> String {
    let rename = |piece: &str| {
        let word = piece.trim_end_matches(|it: char| !it.is_ascii_alphanumeric());
        match word.strip_prefix('c').and_then(|it| it.parse::<u16>().ok()) {
            Some(number) => format!("c{}{}", (number + 39) % 100 + 1, &piece[word.len()..]),
            None => piece.to_string(),
        }
    };
    text.split_inclusive(|it: char| !it.is_ascii_alphanumeric()).map(rename).collect()
}

/// Everything that a reader can be told at the cursor.
fn told(run: &Run) -> Vec<String> {
    let mut all = describe(run);
    all.extend(run.story().into_iter().flat_map(|it| [it.text, it.under]));
    all.extend(run.verdicts().into_iter().map(|it| it.detail));
    all.extend(
        run.violations().iter().flat_map(|it| [it.statement.clone(), run.explain(it).sentence]),
    );
    all.extend(run.why_not().iter().map(|it| format!("{it:?}")));
    all.extend(run.names().iter().take(12).map(|it| format!("{:?}", run.inspect(it))));
    all.extend(run.stall());
    all
}

/// The sentences about a run that name a node which it does not have.
fn with_unknown_nodes(text: &str) -> Vec<String> {
    let mut run = run_of(text);
    let end_us = run.length_us();
    run.seek(end_us / 2);
    let mut all = told(&run);
    run.finish();
    all.extend(told(&run));
    let nodes: BTreeSet<&str> = run.names().iter().map(String::as_str).collect();
    let letters: BTreeSet<&str> = nodes.iter().map(|it| &it[..1]).chain(["c"]).collect();
    // The scenario's own keys and values may look like names.
    let own: BTreeSet<&str> = names_in(text).collect();
    let is_unknown =
        |it: &&str| letters.contains(&it[..1]) && !nodes.contains(it) && !own.contains(it);
    let protocol = run.declaration().name;
    let flaw =
        |it: &String| Some(format!("{protocol}: no {}: {it}", names_in(it).find(is_unknown)?));
    all.iter().filter_map(flaw).take(3).collect()
}

fn assert_none(wrong: impl IntoIterator<Item = String>) {
    let wrong: Vec<String> = wrong.into_iter().collect();
    assert!(wrong.is_empty(), "{} are wrong:\n{}", wrong.len(), wrong.join("\n"));
}

/// The nodes of a design have their author's names.
fn protocols() -> impl Iterator<Item = &'static Declaration> {
    DECLARATIONS.iter().copied().filter(|it| !it.runs_designs())
}

/// The scenarios in a protocol's folder that violate a check. Between them they violate every check.
fn violating(protocol: &Declaration) -> Vec<String> {
    let folder = FOLDERS.iter().find(|it| it.declaration.name == protocol.name).unwrap().name;
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(FOLDER).join(folder);
    let places = ["scenarios", "tests/bugs", "tests/checks"].map(|it| root.join(it).read_dir());
    let files: BTreeSet<_> =
        places.into_iter().flatten().flatten().flatten().map(|it| it.path()).collect();
    let texts = files.iter().filter_map(|it| std::fs::read_to_string(it).ok());
    texts.filter(|it| it.contains("\nexpect violated")).collect()
}

fn some_violations_name_only_nodes_that_exist(count: usize) {
    let rng = &mut Rng::new(test_seeds(1).start, Purpose::Generate, 0);
    assert_none(protocols().flat_map(|protocol| {
        let mut texts = violating(protocol);
        while texts.len() > count {
            texts.swap_remove(rng.between(0, texts.len() as u64 - 1) as usize);
        }
        texts.into_iter().flat_map(|text| with_unknown_nodes(&with_other_clients(&text)))
    }));
}

#[test]
fn violations_name_only_nodes_that_exist() {
    some_violations_name_only_nodes_that_exist(test_runs(3) as usize);
}

#[test]
#[ignore = "long"]
fn all_violations_name_only_nodes_that_exist() {
    some_violations_name_only_nodes_that_exist(usize::MAX);
}

#[test]
#[ignore = "long"]
fn random_and_shrunk_runs_name_only_nodes_that_exist() {
    let seeds = test_seeds(3);
    assert_none(protocols().flat_map(|it| seeds.clone().map(move |seed| (it, seed))).flat_map(
        |(protocol, seed)| {
            let rng = &mut Rng::new(seed, Purpose::Generate, 0);
            let bugs = Vec::from_iter(
                (!protocol.bugs.is_empty()).then(|| rng.pick(protocol.bugs).name.to_string()),
            );
            let text = with_other_clients(&random_text_of(protocol.name, seed, &bugs));
            let mut wrong = with_unknown_nodes(&text);
            if let Ok(mut shrink) = Shrink::new(&text, None) {
                while shrink.step() {}
                wrong.extend(with_unknown_nodes(&shrink.text()));
            }
            wrong
        },
    ));
}

/// A scenario's lines without its captions, faults and expectations, with its run and its end.
fn calm(text: &str) -> (String, Run, u64) {
    let run = run_of(text);
    let is_node = |word: &str| run.names().iter().any(|name| name == word);
    let is_kept = |line: &&str| match line.split_whitespace().collect::<Vec<_>>()[..] {
        ["at", _, word, ..] => word == "tell" || is_node(word),
        [first, ..] => {
            !["when", "expect", "always", "never", "goal", "chaos", "end"].contains(&first)
        }
        [] => false,
    };
    let lines: String = text.lines().filter(is_kept).map(|it| format!("{it}\n")).collect();
    let end_us = run.length_us();
    (lines, run, end_us)
}

/// The first scenarios of each protocol.
fn catalogued(count: u64) -> impl Iterator<Item = &'static str> {
    FOLDERS.iter().filter(|it| !it.declaration.runs_designs()).flat_map(move |folder| {
        let own = CATALOGUE.iter().zip(FILES).filter(|(_, file)| file.folder == folder.name);
        own.map(|(entry, _)| entry.text).take(count as usize)
    })
}

fn machines(run: &Run) -> Vec<&str> {
    let kernel = &run.world().kernel;
    let ids = kernel.ids().filter(|id| !kernel.is_client(*id));
    ids.map(|id| run.names()[id.index()].as_str()).collect()
}

#[test]
fn a_sentence_about_a_fault_names_only_the_node_that_it_hit() {
    let rng = &mut Rng::new(test_seeds(1).start, Purpose::Generate, 0);
    let (mut seen, mut wrong) = (0, Vec::new());
    for text in catalogued(test_runs(3)) {
        let (mut lines, original, end_us) = calm(text);
        let mut faults = Vec::new();
        for (eighth, fault) in (2..).zip(["crash", "wipe", "wipe", "pause", "wipe"]) {
            let (time_us, node) = (end_us * eighth / 8 + 1, *rng.pick(&machines(&original)));
            lines += &format!("at {time_us}us {fault} {node}\n");
            faults.push((time_us, node));
        }
        let mut run = run_of(&format!("{lines}end {end_us}us"));
        run.finish();
        let steps = run.causes().map(|it| it.steps.clone()).unwrap_or_default();
        let steps = steps.into_iter().filter_map(|it| Some((it.event?, it.text)));
        for (id, text) in run.story().into_iter().map(|it| (it.event, it.text)).chain(steps) {
            let line = run.event(id).filter(|it| id > 0 && it.what == TraceEventKind::Line);
            let Some((_, node)) =
                line.and_then(|line| faults.iter().find(|it| it.0 == line.time_us))
            else {
                continue;
            };
            seen += 1;
            if names_in(&text).any(|name| name != *node) {
                wrong.push(format!("{}: {node} was hit: {text}", run.declaration().name));
            }
        }
    }
    assert!(seen > 100, "only {seen} sentences");
    assert_none(wrong);
}

#[test]
fn nothing_is_shown_on_disk_after_a_wipe() {
    let claims = |text: &str| {
        let text = text.to_lowercase();
        text.contains("on disk") && !text.contains("not")
    };
    assert_none(catalogued(test_runs(12)).flat_map(|text| {
        let (lines, original, end_us) = calm(text);
        let (nodes, wipe_us) = (machines(&original).join(" "), end_us * 3 / 4);
        let mut run = run_of(&format!("{lines}at {wipe_us}us wipe {nodes}\nend {end_us}us"));
        run.seek(wipe_us + 1);
        let diagram = run.diagram();
        let on_disk: Vec<Fill> =
            diagram.legend.iter().filter(|it| claims(&it.text)).map(|it| it.fill).collect();
        // Only what is inside a server or a service counts, because a client's fills mean something else.
        let mut owner = None;
        let mut wrong = Vec::new();
        // Plain text is a legend.
        for part in diagram.figure.parts.iter().filter(|it| it.kind != ElementKind::Text) {
            owner.take_if(|(depth, _)| part.depth <= *depth);
            owner = part.node.map(|node| (part.depth, node)).or(owner);
            let is_stored =
                owner.is_some_and(|(_, node)| usize::from(node) < machines(&original).len());
            let has_data = is_stored
                && !part.is_struck
                && !part.chip.text.is_empty()
                && on_disk.contains(&part.chip.fill);
            if has_data
                || [&part.chip.text, &part.title, &part.subtitle].into_iter().any(|it| claims(it))
            {
                wrong.push(format!("{}: {} {:?}", original.parsed().title(), part.name, part.chip));
            }
        }
        wrong.into_iter().take(2)
    }));
}

#[test]
fn a_wiped_node_no_longer_shows_what_it_had_stored() {
    for (scenario, stored) in [
        ("protocol rpc\nnodes 1\nat 1ms c1 add 7", "Counter, 7"),
        ("protocol wal\nat 1ms c1 put x 7", "record 1, x = 7"),
        ("protocol saga\nat 1ms c1 order 25", "(charged; "),
    ] {
        let after = |fault: &str| {
            let mut run = run_of(&format!("{scenario}\nclient c1\nat 1s {fault} all\nend 2s"));
            run.finish();
            describe(&run).join("\n")
        };
        assert!(after("crash").contains(stored), "{}", after("crash"));
        assert!(!after("wipe").contains(stored), "{}", after("wipe"));
    }
}
