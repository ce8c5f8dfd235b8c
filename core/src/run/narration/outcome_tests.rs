//! Tests the captions that say how things stand, on chosen runs and on random ones.

use crate::declare::Declaration;
use crate::draw::Purpose;
use crate::explore::random_text_of;
use crate::protocols::DECLARATIONS;
use crate::rng::Rng;
use crate::run::{Beat, Run};
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use alloc::{format, vec};
use core::ops::Range;

fn run_of(text: &str) -> Run {
    Run::new(text).unwrap_or_else(|errors| panic!("{errors:?} in\n{text}"))
}

fn captions(text: &str) -> Vec<String> {
    let mut run = run_of(text);
    run.finish();
    run.story().iter().map(|it| format!("{} {}", it.text, it.under).trim().into()).collect()
}

fn last(text: &str) -> String {
    captions(text).pop().expect("a caption")
}

const SAGA: &str = "protocol saga\nseed 2\nclient c1\nat 40ms c1 order 25\nend 2s\n";
const RAFT: &str = "protocol raft\nnodes 5\nseed 3\nend 2s\n";

#[test]
fn a_saga_says_what_the_customer_is_left_with() {
    assert_eq!(last(SAGA), "The card is charged, and the parcel is shipped: order 1 is complete.");
    assert_eq!(
        last(&format!("{SAGA}at 180ms crash n1")),
        "The card is charged, and nothing is shipped: order 1 is still open and cannot end, \
         because the orchestrator is down."
    );
    assert!(captions(SAGA).iter().any(|it| it.starts_with("Payments charges the card")));
}

#[test]
fn a_minority_is_told_that_it_can_elect_nobody() {
    let captions = captions(&format!("{RAFT}at 600ms crash n1 n2 n4"));
    let stuck = "No leader can be elected, because only 2 of the 5 servers are running and a \
                 quorum needs 3";
    assert!(captions.iter().any(|it| it.starts_with(&format!("{stuck} (as of 750 ms)."))));
    assert!(captions.last().is_some_and(|it| it.starts_with(stuck)), "{captions:#?}");
}

#[test]
fn a_leader_that_is_cut_off_still_believes_that_it_leads() {
    let last = last(&format!("{RAFT}at 600ms partition n4 | n1 n2 n3 n5"));
    assert!(last.contains("in term 2, but n4 still believes that it leads."), "{last}");
}

#[test]
fn an_operation_in_flight_is_not_reported_as_waiting() {
    let text = "protocol echo\nnodes 1\nclient c1\nend 2s\n";
    assert!(!last(&format!("{text}at 1999ms c1 echo hi")).contains("waited"));
    assert!(
        last(&format!("{text}at 1ms pause n1\nat 1400ms c1 echo hi")).contains("waited 600 ms")
    );
}

#[test]
fn an_old_caption_gives_way_to_a_few_dated_ones() {
    let mut run = run_of("protocol zab\nclient c1 every 100ms put x\nend 60s");
    run.seek(59_000_000);
    let late: Vec<Beat> = run.story().into_iter().filter(|it| it.time > 2_000_000).collect();
    assert!((2..=4).contains(&late.len()), "{late:#?}");
    assert!(late.iter().all(|it| it.text.contains(" are committed (as of ")), "{late:#?}");
}

#[test]
fn a_role_is_named_once_and_not_in_a_list() {
    let text =
        "protocol queue\nnodes 3\nend 1s\nat 1ms crash n1 n2\nat 2ms crash n3\nat 3ms crash b1";
    let captions = captions(text);
    for start in ["n1 and n2 crash.", "Consumer n3 crashes.", "The broker crashes."] {
        assert!(captions.iter().any(|it| it.starts_with(start)), "{start} {captions:#?}");
    }
}

/// Designs have a diagnosis instead of a situation.
fn protocols() -> impl Iterator<Item = &'static Declaration> {
    DECLARATIONS.iter().copied().filter(|it| !it.runs_designs())
}

/// Every third run has a bug.
fn random_text(protocol: &Declaration, seed: u64, rng: &mut Rng) -> String {
    let has_bug = seed % 3 == 2 && !protocol.bugs.is_empty();
    let bugs = if has_bug { vec![rng.pick(protocol.bugs).name.to_string()] } else { vec![] };
    random_text_of(protocol.name, seed, &bugs)
}

fn assert_well_formed(text: &str) {
    let first = text.split(' ').next().unwrap_or_default();
    let starts_well = first.starts_with(char::is_uppercase) || first.contains(char::is_numeric);
    assert!(starts_well && text.ends_with('.'), "{text}");
    for flaw in ["  ", " .", " ,", "..", "{node", " 1 are ", " 1 have ", "the the ", "The the "] {
        assert!(!text.contains(flaw), "{text}");
    }
}

fn outcomes_are_sentences(seeds: Range<u64>) {
    for (protocol, seed) in protocols().flat_map(|it| seeds.clone().map(move |seed| (it, seed))) {
        let text = random_text(protocol, seed, &mut Rng::new(seed, Purpose::Generate, 0));
        let mut run = run_of(&text);
        let end_us = run.length_us();
        let mut stories = Vec::new();
        for eighth in 0..=8 {
            run.seek(end_us * eighth / 8);
            let situation = run.world().members.situation(run.world(), run.time_us());
            assert!(situation.is_some(), "{} does not say how things stand", protocol.name);
            stories.push(run.story());
        }
        let mut direct = run_of(&text);
        direct.seek(end_us);
        let story = direct.story();
        if direct.first_event() == 0 {
            assert!(stories.iter().all(|it| story.starts_with(it)), "seeking matters in\n{text}");
        }
        let updates = story.iter().filter(|it| it.text.contains("(as of "));
        for beat in updates.chain(story.last()).filter(|_| direct.violations().is_empty()) {
            assert_well_formed(format!("{} {}", beat.text, beat.under).trim_end());
        }
    }
}

#[test]
fn every_protocol_says_how_things_stand() {
    outcomes_are_sentences(0..1);
}

#[test]
#[ignore = "long"]
fn every_protocol_says_how_things_stand_in_many_runs() {
    outcomes_are_sentences(1..30);
}

/// A random run's settings and clients, with faults at one instant that are never repaired.
fn with_lasting_faults(protocol: &Declaration, seed: u64) -> (String, u64) {
    let rng = &mut Rng::new(seed, Purpose::Generate, protocol.name.bytes().map(u64::from).sum());
    let original = random_text(protocol, seed, rng);
    let run = run_of(&original);
    let (names, end_us) = (run.names(), run.length_us());
    let is_kept = |line: &&str| match line.split(' ').collect::<Vec<_>>()[..] {
        ["at", _, who, ..] => names.iter().any(|name| name == who),
        [first, ..] => {
            !["chaos", "when", "expect", "always", "never", "end", "hold"].contains(&first)
        }
        [] => false,
    };
    let mut lines: Vec<String> = original.lines().filter(is_kept).map(String::from).collect();
    let at_us = rng.between(end_us / 50, end_us / 8);
    let others: Vec<&String> = names.iter().filter(|name| !name.starts_with('c')).collect();
    for _ in 0..rng.between(1, others.len().min(6) as u64) {
        let (one, other) = (rng.pick(&others), rng.pick(names));
        lines.push(match *rng.pick(&["crash", "crash", "pause", "partition", "cut"]) {
            "partition" => {
                let (near, far): (Vec<String>, Vec<String>) =
                    names.iter().cloned().partition(|_| rng.percent(50));
                if near.is_empty() || far.is_empty() {
                    continue;
                }
                format!("at {at_us}us partition {} | {}", near.join(" "), far.join(" "))
            }
            "cut" if *one != other => format!("at {at_us}us cut {one}->{other}"),
            "cut" => continue,
            fault => format!("at {at_us}us {fault} {one}"),
        });
    }
    (format!("{}\nend {end_us}us", lines.join("\n")), at_us)
}

/// If the run is called stuck just after its faults: whether it then makes no progress.
fn stays_stuck(protocol: &Declaration, text: &str, at_us: u64) -> Option<bool> {
    let mut run = run_of(text);
    let end_us = run.end_us()?;
    run.seek(at_us + 1);
    run.world().members.situation(run.world(), at_us + 1).filter(|it| it.is_stuck)?;
    // Messages in flight and work in hand may still finish.
    let settled_us = at_us + end_us / 8;
    run.seek(settled_us);
    let committed = run.world().members.committed();
    run.seek(end_us);
    let members = &run.world().members;
    // The others have operations that need nothing of what is stuck, such as local reads.
    let needs_all = ["abd", "mutex", "pbft", "wal", "hdfs"].contains(&protocol.name);
    let mut later = members.history().iter().filter(|it| it.invoked_us > settled_us);
    // An HDFS client refuses by itself to close a file that it has not opened.
    let has_answer =
        needs_all && later.any(|it| it.returned_us.is_some() && it.answer != "not open");
    Some(members.committed() == committed && !has_answer)
}

/// Returns the number of claims, and the scenarios of the wrong ones.
fn stuck_claims(seeds: Range<u64>) -> (usize, Vec<String>) {
    let (mut claims, mut wrong) = (0, Vec::new());
    for (protocol, seed) in protocols().flat_map(|it| seeds.clone().map(move |seed| (it, seed))) {
        let (text, at_us) = with_lasting_faults(protocol, seed);
        let verdict = stays_stuck(protocol, &text, at_us);
        claims += usize::from(verdict.is_some());
        wrong.extend((verdict == Some(false)).then_some(text));
    }
    (claims, wrong)
}

#[test]
fn a_run_that_is_called_stuck_makes_no_progress() {
    let (claims, wrong) = stuck_claims(0..3);
    assert!(claims >= 10 && wrong.is_empty(), "of {claims} claims:\n{}", wrong.join("\n\n"));
}

#[test]
#[ignore = "long"]
fn many_runs_that_are_called_stuck_make_no_progress() {
    let (claims, wrong) = stuck_claims(3..60);
    assert!(wrong.is_empty(), "of {claims} claims:\n{}", wrong.join("\n\n"));
}

/// The clients are cut off from everything, so nothing that they ask from then on can be answered.
#[test]
fn a_run_whose_clients_get_no_more_answers_ends_by_saying_so() {
    let mut silent = 0;
    for (protocol, seed) in protocols().flat_map(|it| [(it, 0), (it, 1)]) {
        let (text, at_us) = with_lasting_faults(protocol, seed);
        let names = run_of(&text).names().to_vec();
        let (clients, others): (Vec<String>, _) =
            names.into_iter().partition(|it| it.starts_with('c'));
        if clients.is_empty() {
            continue;
        }
        let cut =
            format!("at {}us partition {} | {}", at_us + 1, clients.join(" "), others.join(" "));
        let mut run = run_of(&format!("{text}\n{cut}"));
        run.finish();
        let (history, half_us) = (run.world().members.history(), run.time_us() / 2);
        let has_asked = history.iter().any(|it| it.invoked_us < half_us && run.is_awaited(it));
        if has_asked && history.iter().all(|it| it.returned_us < Some(half_us)) {
            silent += 1;
            let stall = run.stall().unwrap_or_else(|| panic!("nothing is said of\n{}", run.text()));
            let last = run.story().pop().expect("a caption").text;
            let is_first = last.contains(", because ") || last.starts_with("No operation has been");
            assert!(is_first || !run.violations().is_empty(), "{last} {stall}");
        }
    }
    assert!(silent >= 10, "only {silent} runs");
}
