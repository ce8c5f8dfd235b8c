//! Tests that every built-in scenario is well formed, fits on screen and shows what it claims.

use super::*;
use crate::declare::Symbol;
use crate::explore::promises;
use crate::language::{Action, Kind, parse, remove_bug};
use crate::protocols::DECLARATIONS;
use crate::run::Beat;

/// The characters that fit on two lines of the stage.
const CAPTION_MAX: usize = 72;
const SECOND_LINE_MAX: usize = 140;
/// The characters that fit on three lines of a phone, after "Violated:".
const STATEMENT_MAX: usize = 78;
const QUESTION_MAX: usize = 80;
const ANSWER_MAX: usize = 24;

/// The longest that a scenario may take to play on screen.
const SCREEN_MAX_S: u64 = 90;
/// How long the median message delay takes on screen at the default speed.
const FLIGHT_MS: u64 = 600;

fn play(entry: &Entry) -> Run {
    let mut run = Run::new(entry.text).unwrap_or_else(|errors| {
        panic!("{}", errors[0].render(entry.text, &format!("{}.hb", entry.name)))
    });
    run.finish();
    run
}

#[test]
fn every_scenario_is_canonical_and_matches_its_entry() {
    for entry in CATALOGUE {
        let scenario = parse(entry.text, DECLARATIONS).expect(entry.name);
        assert_eq!(format!("{scenario}"), entry.text, "{}: happens-before fmt", entry.name);
        assert_eq!(scenario.title(), entry.title, "{}", entry.name);
        let kebab = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
        assert!(entry.name.chars().all(kebab), "{}", entry.name);
        assert!(entry.about.ends_with('.') && !entry.about[..entry.about.len() - 1].contains(". "));
        let same = |other: &&Entry| other.name == entry.name || other.title == entry.title;
        assert_eq!(CATALOGUE.iter().filter(same).count(), 1, "{}: {}", entry.name, entry.title);
        assert_eq!(super::find(entry.name), Some(entry));
    }
    assert_eq!(CATALOGUE.iter().filter(|entry| entry.hero).count(), 1);
}

/// The widths of the characters from space to tilde, in hundredths of an em, for Inter at the
/// captions' font weight.
const WIDTHS: [u8; 95] = [
    24, 33, 54, 65, 65, 101, 67, 33, 38, 38, 55, 68, 33, 47, 33, 38, 67, 67, 67, 67, 67, 67, 67,
    67, 67, 67, 33, 34, 68, 68, 68, 55, 101, 74, 66, 74, 72, 61, 59, 75, 75, 28, 58, 71, 57, 93,
    76, 77, 65, 78, 65, 65, 66, 73, 74, 103, 73, 72, 66, 38, 38, 38, 48, 47, 36, 58, 63, 59, 63,
    59, 39, 63, 62, 27, 27, 58, 27, 91, 62, 61, 63, 63, 40, 56, 36, 62, 59, 85, 58, 60, 57, 46, 37,
    46, 68,
];
/// The width of a caption's line in a 1280 px window, in the same unit.
const LINE_WIDTH: i32 = 2_700;

/// How many lines a caption wraps to in a 1280 px window.
fn line_count(caption: &str) -> usize {
    let width = |word: &str| -> i32 {
        let of = |c: char| WIDTHS.get((c as usize).wrapping_sub(32)).copied().unwrap_or(70);
        // Captions are set a little narrower.
        word.chars().map(|c| i32::from(of(c)) - 2).sum()
    };
    let (mut lines, mut at) = (1, 0);
    for word in caption.split(' ').map(width) {
        if at > 0 && at + width(" ") + word > LINE_WIDTH {
            (lines, at) = (lines + 1, word);
        } else {
            at += word + if at > 0 { width(" ") } else { 0 };
        }
    }
    lines
}

#[test]
fn captions_fit_and_stories_are_short() {
    for entry in CATALOGUE {
        let run = play(entry);
        let mut last_us = 0;
        let fixed = caption_tests::fixed(entry.text);
        let mut after_fix = Run::new(&fixed).expect(entry.name);
        if fixed != entry.text {
            after_fix.finish();
        }
        for caption in run.beats().0.into_iter().chain(after_fix.beats().0) {
            let Beat { text, under, .. } = &caption;
            assert!(text.chars().count() <= CAPTION_MAX, "{}: {text}", entry.name);
            assert!(line_count(text) <= 2, "{}: {text}", entry.name);
            assert!(under.chars().count() <= SECOND_LINE_MAX, "{}: {under}", entry.name);
            let question_len = caption.question.chars().count();
            assert!(question_len <= QUESTION_MAX, "{}: {}", entry.name, caption.question);
            let fits = |answer: &String| answer.chars().count() <= ANSWER_MAX;
            assert!(caption.answers.iter().all(fits), "{}: {:?}", entry.name, caption.answers);
            last_us = last_us.max(caption.time);
        }
        // A violation is shown in place of the caption.
        for violation in run.violations() {
            let shown = format!("Violated: {}", violation.statement);
            assert!(line_count(&shown) <= 2, "{}: {shown}", entry.name);
            assert!(violation.statement.chars().count() <= STATEMENT_MAX, "{shown}");
        }
        assert!(run.beats().1 > 0, "{}: has no captions", entry.name);
        // The hero has no end: it goes on for as long as someone watches.
        assert!(entry.hero || run.end_us().is_some(), "{}", entry.name);
        let length_us = run.end_us().unwrap_or(last_us);
        // Flows play in real time.
        let screen_s = if run.diagram().shows_messages() {
            length_us * FLIGHT_MS / run.median_flight_us() / 1_000
        } else {
            length_us / 1_000_000
        };
        assert!(screen_s <= SCREEN_MAX_S, "{}: {screen_s} s", entry.name);
    }
}

#[test]
fn without_its_bugs_a_scenario_violates_nothing_that_is_promised() {
    for entry in CATALOGUE {
        let scenario = parse(entry.text, DECLARATIONS).expect(entry.name);
        if scenario.bugs().is_empty() {
            continue;
        }
        let mut text = String::from(entry.text);
        for bug in scenario.bugs() {
            let broken = parse(&text, DECLARATIONS).expect(entry.name);
            text = remove_bug(&text, &broken, bug);
        }
        let mut run = Run::new(&text).expect(entry.name);
        run.finish();
        let fixed = parse(&text, DECLARATIONS).expect(entry.name);
        let promised = |check: u8| promises(&fixed, run.declaration(), usize::from(check));
        let broken = run.violations().iter().find(|violation| promised(violation.check));
        assert!(broken.is_none(), "{}: {broken:?}", entry.name);
    }
}

/// The actions that reach each scenario's goals, with their times in ms.
const SOLUTIONS: &[(&str, &[(u64, &str)])] = &[
    ("goal-stale-read", &[(1_000, "partition n1 n2 c1 | n3 n4 n5 c2")]),
    (
        "goal-keep-the-data",
        &[
            (1_000, "crash leader"),
            (1_600, "crash leader"),
            (2_000, "crash follower"),
            (2_600, "restart all"),
        ],
    ),
    ("goal-two-holders", &[(400, "suspend c1 for 900ms")]),
    ("goal-two-primaries", &[(1_000, "partition n1 c1 | n2 n3 c2"), (2_500, "heal")]),
    ("ride-matching", &[(100, "set db workers 32")]),
    ("chat", &[(100, "set chat->push timeout 200ms")]),
    ("typeahead", &[(100, "set suggest->index hedge-after 25ms")]),
];

/// No goal is reached by just waiting, and each has a solution.
#[test]
fn goals_are_reached_by_their_solutions_and_not_by_waiting() {
    for entry in CATALOGUE {
        let mut run = Run::new(entry.text).expect(entry.name);
        if run.goals().is_empty() {
            continue;
        }
        run.finish();
        let goals = run.goals();
        assert!(goals.iter().all(|goal| goal.reached.is_none()), "{}: {goals:?}", entry.name);
        let solution = SOLUTIONS.iter().find(|(name, _)| *name == entry.name);
        let (_, lines) = solution.unwrap_or_else(|| panic!("{}: no solution", entry.name));
        for (at_ms, action) in *lines {
            run.seek(at_ms * 1_000);
            run.act(action).unwrap_or_else(|errors| panic!("{}: {action}: {errors:?}", entry.name));
        }
        run.finish();
        let goals = run.goals();
        assert!(goals.iter().all(|goal| goal.reached.is_some()), "{}: {goals:?}", entry.name);
    }
}

/// A paused client's own clock shows that its lease has expired. An update is lost, but at no
/// instant do two clients believe that they hold the lock.
#[test]
fn a_lost_update_alone_does_not_reach_the_goal_of_two_holders() {
    let entry = super::find("goal-two-holders").expect("it is built in");
    let mut run = Run::new(entry.text).expect("parses");
    run.seek(400_000);
    run.act("pause c1 for 900ms").expect("a client can be paused");
    run.finish();
    let reached: Vec<bool> = run.goals().iter().map(|goal| goal.reached.is_some()).collect();
    assert_eq!(reached, [false, true]);
}

/// The page opens on this scenario, and its first minute is designed around these times.
#[test]
fn the_opening_scenario_shows_its_captions_at_the_expected_times() {
    let hero = CATALOGUE.iter().find(|entry| entry.hero).expect("a hero");
    let scenario = parse(hero.text, DECLARATIONS).expect("parses");
    let crash =
        |kind: &Kind| matches!(kind, Kind::At { time_us: 900_000, action: Action::Crash(_) });
    assert!(scenario.lines().any(|(_, kind)| crash(kind)));

    let mut run = Run::new(hero.text).expect("parses");
    run.seek(0);
    assert!(run.beats().0.first().expect("a caption").text.starts_with("This is Raft"));
    run.seek(425_000);
    let stage = run.stage();
    let squares = stage.messages.iter().filter(|m| m.sign == Symbol::Carry && m.from == 2);
    assert_eq!(squares.count(), 4, "four squares leave n3");
    assert_eq!(
        run.beats().0.last().map(|caption| caption.text.clone()).unwrap_or_default(),
        "n3 wins a majority of the votes and becomes the leader."
    );

    run.seek(575_000);
    assert!(run.beats().0.last().expect("a caption").text.starts_with("A write commits"));
    run.seek(900_000);
    assert_eq!(run.beats().0.last().expect("a caption").text, "n3 is dead. Nobody knows yet.");
    run.seek(1_250_000);
    let shown: Vec<String> = run.beats().0.iter().rev().take(2).map(|b| b.text.clone()).collect();
    assert_eq!(shown[1], "n1 asks for votes in term 2.");
    assert_eq!(shown[0], "n1 leads term 2. Nothing committed was lost.");
    run.seek(1_650_000);
    assert_eq!(
        run.beats().0.last().expect("a caption").text,
        "n3 is back. Its disk still has its log."
    );
}

#[test]
fn a_fixed_scenario_does_not_fail_because_its_violation_is_gone() {
    let read = |text: &str| Run::new(text).unwrap_or_else(|errors| panic!("{errors:?}"));
    let mut repaired = 0;
    for entry in CATALOGUE.iter().filter(|entry| entry.text.contains("expect violated")) {
        let mut broken = read(entry.text);
        let [bug] = broken.parsed().bugs() else { continue };
        let verdicts = read(&broken.without_bug(bug)).finish();
        // The fix may expose a violation of something that the protocol never promised. Only the
        // `expect` lines, and the checks that were expected to fail before, must not fail now.
        let before = broken.finish();
        let was_expected =
            |formal: &str| before.iter().any(|it| it.formal == formal && it.expected);
        let failed = verdicts
            .iter()
            .find(|it| it.fails && (it.formal.is_empty() || was_expected(&it.formal)));
        assert_eq!(failed, None, "{}", entry.name);
        repaired += 1;
    }
    assert!(repaired > 20, "{repaired}");
}
