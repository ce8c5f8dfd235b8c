//! For each protocol, what a run ten times as long costs in time and in memory, and in time if a
//! server keeps crashing.

use super::How;
use crate::measure::{Line, US, cpu_millis};
use crate::memory::megabytes;
use happens_before::language::{Draft, Span};
use happens_before::protocols::{FOLDERS, Folder};
use happens_before::run::Run;
use std::path::Path;

const FACTOR: u64 = 10;
/// How often the shorter run crashes and restarts a server.
const CRASHES: u64 = 40;

/// A file in the protocol's `tests`, and the same with a later end.
fn scenarios(folder: &Folder, file: &str, how: &How) -> [String; 2] {
    let protocols = Path::new(env!("CARGO_MANIFEST_DIR")).join("../core/crates/protocols/src");
    let path = protocols.join(folder.name).join("tests").join(file);
    let text = std::fs::read_to_string(&path)
        .unwrap_or_else(|error| panic!("{}: {error}", path.display()));
    let end_us = start(&text).end_us().expect("an `end` line") / how.size(FACTOR, 1);
    [end_us, FACTOR * end_us].map(|end_us| {
        let mut draft = Draft::new(&text);
        draft.put(format_args!("end {}", Span(end_us)));
        draft.to_string()
    })
}

/// The scenario with its last server crashing and restarting at even intervals. Its checks may fail.
fn with_crashes(text: &str, crashes: u64) -> String {
    let run = start(text);
    let server = &run.names()[usize::from(run.world().kernel.servers) - 1];
    let gap_us = run.end_us().expect("an `end` line") / crashes;
    let lines = (1..crashes).map(|count| {
        let (down, up) = (Span(count * gap_us), Span(count * gap_us + gap_us / 10));
        format!("at {down} crash {server}\nat {up} restart {server}\n")
    });
    format!("{text}\n{}", lines.collect::<String>())
}

fn start(text: &str) -> Run {
    Run::new(text).unwrap_or_else(|errors| panic!("{errors:?} in\n{text}"))
}

/// Plays and judges a scenario as the command does, and gives the number of events.
fn play(text: &str) -> usize {
    let mut run = start(text);
    let verdicts = run.finish();
    assert!(run.ended(), "a limit stopped\n{text}");
    let violated = verdicts.iter().find(|verdict| verdict.fails && !verdict.formal.is_empty());
    assert_eq!(violated, None, "in\n{text}");
    run.events().len()
}

fn lines(folder: &Folder, (name, file): (&str, &str), how: &How) -> [Line; 3] {
    let [short, long] = scenarios(folder, file, how);
    let millis = |text: &str| cpu_millis(|| play(text)).0;
    let times = (0..how.size(1, 3)).map(|_| millis(&long) / millis(&short)).collect();
    let [(short_mb, short_events), (long_mb, long_events)] =
        [&short, &long].map(|text| megabytes(|| play(text)));
    let line = |unit, ratios| Line {
        did: format!("{short_events} and {long_events} events"),
        ..Line::of("scaling", name, US, unit, ratios)
    };
    let crashing = [with_crashes(&short, CRASHES), with_crashes(&long, FACTOR * CRASHES)];
    let crash_times = (0..how.size(1, 3)).map(|_| {
        let [short, long] = crashing.each_ref().map(|text| cpu_millis(|| start(text).finish()).0);
        long / short
    });
    [
        line("times the time", times),
        line("times the memory", vec![long_mb / short_mb]),
        line("times the time with crashes", crash_times.collect()),
    ]
}

pub fn scaling(how: &How) -> Vec<Line> {
    let plain = FOLDERS.iter().map(|folder| (folder, (folder.declaration.name, "steady.hb")));
    let designs = FOLDERS.iter().filter(|folder| folder.name == "system");
    let business = designs.map(|folder| (folder, ("system with tables", "steady-business.hb")));
    plain.chain(business).flat_map(|(folder, case)| lines(folder, case, how)).collect()
}
