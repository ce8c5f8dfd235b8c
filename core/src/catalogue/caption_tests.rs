//! Tests that captions stay true after a bug is fixed, and after any other edit.

use super::*;
use crate::language::{Runs, completions, set_seed};
use crate::play::{play, play_unjudged};
use crate::protocols::DECLARATIONS;
use crate::run::{Beat, compare};

fn with_a_bug() -> impl Iterator<Item = &'static Entry> {
    CATALOGUE.iter().filter(|entry| entry.text.contains(" with bug "))
}

/// The scenario after "Fix it".
pub(super) fn fixed(text: &str) -> String {
    let run = Run::new(text).expect("parses");
    run.parsed().bugs().first().map_or(text.into(), |bug| fixed(&run.without_bug(bug)))
}

/// The scenario as release 0.1.0 had it: no notes, and no captions for the fixed run.
fn without_notes(text: &str) -> String {
    let lines = text.lines().filter(|line| !line.contains("# run: fixed"));
    lines.flat_map(|line| [line.split(" # run:").next().unwrap_or(line), "\n"]).collect()
}

fn runs_of(run: &Run, caption: &Beat) -> Option<Runs> {
    let statement = run.parsed().statements.get((caption.line as usize).checked_sub(1)?)?;
    statement.run_note().map(|note| note.runs)
}

fn headlines(run: &Run) -> Vec<String> {
    run.beats().0.into_iter().map(|caption| caption.text).collect()
}

#[test]
fn every_caption_is_pinned_to_its_run() {
    for Entry { name, text, .. } in CATALOGUE {
        let run = Run::new(text).expect(name);
        for caption in run.parsed().statements.iter().filter(|it| it.kind.is_caption()) {
            let note = caption.run_note().unwrap_or_else(|| panic!("{name}: no note: {caption}"));
            let pins = match note.runs {
                Runs::Any => 0,
                Runs::Both => 2,
                _ => 1,
            };
            assert_eq!(note.pins.len(), pins, "{name}: {caption}");
        }
        assert_eq!(run.renewed_run_notes(), [], "{name}: check the captions, then test --update");
    }
}

#[test]
fn the_buggy_and_the_fixed_run_each_have_their_own_captions() {
    for Entry { name, text, .. } in with_a_bug() {
        let (buggy, fixed) = (play(text), play(&fixed(text)));
        for (run, other) in [(&buggy, Runs::Fixed), (&fixed, Runs::Buggy)] {
            let (captions, total) = run.beats();
            assert!(captions.iter().all(|caption| runs_of(run, caption) != Some(other)), "{name}");
            assert_eq!(run.pending_captions(), [0; 0], "{name}");
            let mut lines: Vec<u32> = captions.iter().map(|caption| caption.line).collect();
            lines.sort_unstable();
            lines.dedup();
            assert_eq!(lines.len(), total, "{name}: some captions are hidden");
        }
        let last = fixed.beats().0.pop().and_then(|caption| runs_of(&fixed, &caption));
        assert_eq!(last, Some(Runs::Fixed), "{name}: the outcome of the fix has no caption");
    }
}

#[test]
fn a_scenario_without_notes_is_silent_after_the_fix() {
    for Entry { name, text, .. } in with_a_bug() {
        assert_eq!(headlines(&play(&fixed(&without_notes(text)))), [""; 0], "{name}");
    }
}

/// How many captions are shown after the events of an edited run have left those of the original,
/// for a new seed, duplicated messages, a crash half-way, and a removed action.
fn doubtful_captions(text: &str) -> usize {
    let original = play(text);
    let half_us = original.end_us().expect("an end") / 2;
    let last_action = text.lines().rfind(|line| line.starts_with("at ") && !line.contains(" say "));
    let edits = [
        set_seed(text, original.parsed(), 987),
        format!("{text}duplicate 50%\n"),
        format!("{text}at {half_us}us crash n1\n"),
        last_action.map_or(text.into(), |line| text.replacen(line, "", 1)),
    ];
    let doubtful = |edited: Run| {
        let Some(divergence) = compare(&original, &edited) else { return 0 };
        let is_doubtful = |caption: &&Beat| {
            caption.line > 0
                && caption.time > divergence.time
                && runs_of(&edited, caption) != Some(Runs::Similar)
        };
        edited.beats().0.iter().filter(is_doubtful).count()
    };
    edits.iter().map(|text| play_unjudged(text)).map(doubtful).sum()
}

#[test]
fn no_caption_is_shown_after_an_edited_run_has_diverged() {
    for Entry { name, text, .. } in with_a_bug() {
        assert_eq!(doubtful_captions(text), 0, "{name}");
        assert_eq!(doubtful_captions(&fixed(text)), 0, "{name}, fixed");
    }
    // Without the pins, this check fails as it should.
    assert!(doubtful_captions(&without_notes(find("two-holders").expect("exists").text)) > 0);
}

#[test]
fn an_action_keeps_the_captions_before_it_and_replaces_the_last_with_a_notice() {
    let text = find("two-holders").expect("exists").text;
    for text in [text, &without_notes(text)] {
        let mut run = Run::new(text).expect("parses");
        run.seek(500_000);
        let mut expected = headlines(&run);
        expected.push("This run has been edited.".into());
        run.act("crash s1").expect("s1 is up");
        run.finish();
        assert_eq!(headlines(&run), expected);
        assert_eq!(run.beats().1, expected.len() - 1);
        // A share link carries only the scenario.
        assert_eq!(play_unjudged(run.text()).beats(), run.beats());
    }
}

#[test]
fn rewording_and_new_captions_do_not_hide_anything() {
    let text = find("two-holders").expect("exists").text;
    let edited = format!("{}at 1900ms say \"Mine.\"\n", text.replace("doesn't", "does not"));
    assert_eq!(play(&edited).beats().0.len(), play(text).beats().0.len() + 1);
}

#[test]
fn the_opening_scenario_describes_what_the_user_does() {
    let hero = CATALOGUE.iter().find(|entry| entry.hero).expect("a hero");
    let mut run = Run::new(hero.text).expect("parses");
    run.seek(600_000);
    run.act("crash n2").expect("n2 is up");
    run.seek(2_000_000);
    let shown = headlines(&run);
    assert!(shown.contains(&"n2 is dead. Nobody knows yet.".into()), "{shown:?}");
    assert!(shown.iter().any(|it| it.ends_with("Nothing committed was lost.")), "{shown:?}");

    let mut wiped = Run::new(&format!("{}at 1s wipe n3\n", hero.text)).expect("parses");
    wiped.seek(2_000_000);
    assert!(!headlines(&wiped).iter().any(|it| it.contains("still has its log")));
    let mut seven = Run::new(&hero.text.replace("nodes 5", "nodes 7")).expect("parses");
    seven.seek(2_000_000);
    assert_eq!(headlines(&seven), ["Your turn."]);
}

#[test]
fn notes_are_completed_and_a_misspelt_one_is_reported() {
    let line = "at 1ms say \"Hello.\" # run: fi";
    let offered = completions("protocol raft\n", line, DECLARATIONS);
    assert_eq!(offered.from as usize, line.len() - 2);
    assert!(offered.words.iter().any(|it| it.word == "fixed"));
    assert_eq!(play(&format!("protocol raft\nend 2ms\n{line}\n")).warnings().len(), 1);
}
