//! The text of every figure in the catalogue: display names hold in all of it, and one of a thing is
//! not in the plural.

use happens_before::catalogue::{CATALOGUE, FILES};
use happens_before::export::{Still, still, still_in};
use happens_before::picture::Size;
use happens_before::run::Run;
use std::collections::BTreeSet;

/// The instants of a run that are drawn, in eighths of its length.
const EIGHTHS: [u64; 4] = [1, 3, 5, 8];

/// Words that may come before a 1 that counts what follows it. After any other, as in "term 1 ends", it
/// is a label.
const BEFORE_A_COUNT: [&str; 14] = [
    "", "only", "last", "after", "has", "for", "on", "with", "all", "needs", "and", "in", "the",
    "·",
];
const SINGULARS: [&str; 6] = ["is", "was", "has", "process", "success", "miss"];

/// The catalogue's scenarios, or only the first of each protocol.
fn scenarios(are_all_wanted: bool) -> impl Iterator<Item = (&'static str, &'static str)> {
    let mut folders = BTreeSet::new();
    let all = CATALOGUE.iter().zip(FILES);
    all.filter(move |(_, file)| folders.insert(file.folder) || are_all_wanted)
        .map(|(entry, _)| (entry.name, entry.text))
}

/// The scenario without the words that its author has written.
fn bare(text: &str) -> String {
    let is_kept = |line: &&str| !line.starts_with("# name:") && !line.contains(" say \"");
    text.lines().filter(is_kept).map(|line| format!("{line}\n")).collect()
}

/// The lines of text that are drawn below the caption, at some instants.
fn drawn_lines(run: &mut Run) -> BTreeSet<String> {
    let end_us = run.length_us();
    let mut lines = BTreeSet::new();
    for eighth in EIGHTHS {
        run.seek(end_us * eighth / 8);
        let svg = still(run, &Still::default());
        let (_, drawing) = svg.split_once("<g transform").expect("a drawing");
        for text in drawing.split("<text").skip(1) {
            let content = text.split("</text>").next().unwrap_or_default();
            let spans = content.split('<').filter_map(|it| Some(it.split_once('>')?.1));
            lines.extend(spans.map(String::from));
        }
    }
    lines
}

/// Whether a line names a node by its identifier. A node's own box may show that, before any other
/// words, because faults are written with it. So may a quotation, or notation such as "2.n1".
fn has_identifier(line: &str, nodes: &[String]) -> bool {
    let is_own_box = |part: &&str| nodes.iter().any(|node| node == part.trim());
    let mut words = line.split('·').filter(|part| !is_own_box(part)).flat_map(|it| it.split(' '));
    let is_node =
        |word: &str| nodes.iter().any(|it| it == word.trim_matches(['(', ')', ',', '.', ':']));
    !line.contains(['“', '”', '|']) && words.any(is_node)
}

fn has_wrong_plural(line: &str) -> bool {
    let line = format!(" {}", line.to_lowercase().replace([',', ':', '.'], " ·"));
    let words: Vec<&str> = line.split(' ').collect();
    words.windows(3).any(|it| {
        let is_plural = it[2].len() > 3 && it[2].ends_with('s') && !SINGULARS.contains(&it[2]);
        BEFORE_A_COUNT.contains(&it[0]) && it[1] == "1" && is_plural
    })
}

fn check_renamed(are_all_wanted: bool) {
    let mut wrong = Vec::new();
    for (name, text) in scenarios(are_all_wanted) {
        let text = bare(text);
        let plain = Run::new(&text).expect("a valid scenario");
        // The boxes of a design are named by its parts.
        if plain.declaration().runs_designs() {
            continue;
        }
        let nodes = plain.names();
        let names = nodes.iter().enumerate().map(|(k, node)| format!("# name: {node} Box{k}\n"));
        let mut run = Run::new(&(text + &names.collect::<String>())).expect("a valid scenario");
        let lines = drawn_lines(&mut run).into_iter();
        let flawed = lines.filter(|line| has_identifier(line, nodes) || has_wrong_plural(line));
        wrong.extend(flawed.map(|line| format!("{name}: {line}")));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn each_protocol_has_display_names_and_right_plurals() {
    check_renamed(false);
}

#[test]
#[ignore = "long"]
fn every_scenario_has_display_names_and_right_plurals() {
    check_renamed(true);
}

#[test]
#[ignore = "long"]
fn a_parameter_of_one_is_not_in_the_plural() {
    let mut wrong = Vec::new();
    for (name, text) in scenarios(false) {
        let text = bare(text);
        for parameter in Run::new(&text).expect("a valid scenario").declaration().parameters {
            let setting = format!("set {} ", parameter.name);
            let others = text.lines().filter(|line| !line.starts_with(&setting));
            let changed =
                others.map(|line| format!("{line}\n")).collect::<String>() + &setting + "1";
            // Most parameters are not counts.
            let Ok(mut run) = Run::new(&changed) else { continue };
            let flawed = drawn_lines(&mut run).into_iter().filter(|line| has_wrong_plural(line));
            wrong.extend(flawed.map(|line| format!("{name}, {setting}1: {line}")));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn the_checks_notice_an_identifier_and_a_plural() {
    let nodes = ["n1".to_string()];
    assert!(has_identifier("n1 acts as the primary", &nodes) && !has_identifier("n1 · up", &nodes));
    assert!(has_wrong_plural("Only 1 probes may pass.") && !has_wrong_plural("Term 1 ends."));
}

#[test]
fn a_role_stays_beside_a_display_name() {
    let text = "protocol primary-backup\nnodes 2\n# name: n1 Orders\nat 1ms timeout n1\nend 1s";
    let mut run = Run::new(text).expect("a valid scenario");
    let lines = drawn_lines(&mut run);
    let cramped = still_in(&run, &Still::default(), Some(Size { width: 342.0, height: 200.0 }));
    assert!(cramped.split_once("<g transform").is_some_and(|(_, it)| it.contains("Primary")));
    let has = |word: &str| lines.iter().any(|line| line.contains(word));
    assert!(has("Orders") && has("Primary"), "{lines:?}");
}

#[test]
fn a_caption_names_the_groups_of_a_partition_and_says_a_noun_once() {
    for (text, words) in [
        (
            "raft\nnodes 2\nclient c1\n# name: c1 Web shop\nat 1ms partition n1 c1 | n2",
            "n1, Web shop | n2",
        ),
        ("outbox\nclient c1\n# name: b1 Broker\nat 1ms c1 save order paid", "The broker stores"),
    ] {
        let mut run = Run::new(&format!("protocol {text}\nend 2s")).expect("a valid scenario");
        run.finish();
        let story = run.whole_story();
        assert!(story.iter().any(|it| it.text.contains(words)), "{story:?}");
    }
}
