//! DDIA's figures 8-4 and 8-5, event for event.

use super::{catalogue, event_lines, play, violated};
use crate::testing::play_unjudged;

const EVENTS: &[&str] = &["grant", "expire", "write", "fence"];

/// Figure 8-4: client 1 is paused until its lease expires, and client 2 gets the lock and writes.
/// Client 1 then writes too, and corrupts the file.
#[test]
fn figure_8_4() {
    let run = play(catalogue("two-holders"));
    assert_eq!(
        event_lines(&run, EVENTS),
        [
            "grant c1 33",
            "pause c1",
            "expire c1 33",
            "grant c2 34",
            "write c2 34",
            "answer c2",
            "resume c1",
            "write c1 33",
            "answer c1",
        ]
    );
    assert_eq!(violated(&run), ["Fenced", "No lost update", "Linearizable"]);
}

/// Figure 8-5: the same pause, but storage has seen token 34 and rejects the write with token 33.
/// Client 1 then starts over, which the figure does not show.
#[test]
fn figure_8_5() {
    let run = play(catalogue("fencing-tokens"));
    assert_eq!(
        event_lines(&run, EVENTS),
        [
            "grant c1 33",
            "pause c1",
            "expire c1 33",
            "grant c2 34",
            "write c2 34",
            "answer c2",
            "resume c1",
            "fence c1 33",
            "grant c1 35",
            "write c1 35",
            "answer c1",
        ]
    );
    assert!(violated(&run).is_empty());
}

/// The two figures differ by one rule.
#[test]
fn figure_8_4_with_tokens_is_figure_8_5() {
    let fixed = catalogue("two-holders").replace(" with bug ignore-tokens", "");
    let until_the_late_write = |text: &str| {
        let mut events = event_lines(&play_unjudged(text), EVENTS);
        events.truncate(8);
        events
    };
    let figure = until_the_late_write(catalogue("fencing-tokens"));
    assert_eq!(until_the_late_write(&fixed), figure);
}
