//! Plays scenarios in tests. Each crate that needs it includes this file, and must have `Run` at
//! `happens_before::run`.
#![allow(dead_code)]

use alloc::vec::Vec;
use happens_before::run::Run;

/// Plays a scenario to its end, and asserts its `expect`, `always` and `never` lines. A check that
/// no line names may be violated.
#[track_caller]
pub fn play(text: &str) -> Run {
    let run = play_unjudged(text);
    let unmet: Vec<_> = run.verdicts().into_iter().filter(|it| it.fails && it.line > 0).collect();
    assert!(unmet.is_empty(), "{unmet:#?} in\n{text}");
    run
}

/// Like [`play`], and asserts that no check is violated unless a line expects it.
#[track_caller]
pub fn holds(text: &str) -> Run {
    let run = play(text);
    let violated: Vec<_> = run.verdicts().into_iter().filter(|it| it.fails).collect();
    assert!(violated.is_empty(), "{violated:#?} in\n{text}");
    run
}

/// Like [`holds`], and asserts that every action has an effect.
#[track_caller]
pub fn passes(text: &str) -> Run {
    let run = holds(text);
    assert!(run.without_effect().is_empty(), "{:?} in\n{text}", run.without_effect());
    run
}

/// Only for a test that changes a scenario so that its expectations need not be met.
#[track_caller]
pub fn play_unjudged(text: &str) -> Run {
    let mut run = Run::new(text).unwrap_or_else(|errors| panic!("{errors:#?} in\n{text}"));
    run.finish();
    run
}
