//! The paper's message counts and theorems, by enumeration and by exhaustive search.

mod picture;

use crate::testing::{field, play, violated};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::assert_matches;
use happens_before::explore::exhaust::{Bounds, Outcome, begin};
use happens_before::run::Run;

const ORDERS: [&str; 2] = ["attack", "retreat"];

fn scenario(generals: u32, lines: &str) -> String {
    format!("protocol byzantine-generals\nnodes {generals}\n{lines}\nend 600ms\n")
}

/// Every way for one traitor to give one of two orders to each lieutenant.
fn cases(generals: u32, messages: &str) -> Vec<String> {
    let mut cases = Vec::new();
    for traitor in 1..=generals {
        let receivers: Vec<u32> = (2..=generals).filter(|&to| to != traitor).collect();
        // A treacherous commander's own order makes no difference.
        for order in &ORDERS[..if traitor == 1 { 1 } else { 2 }] {
            for choices in 0..1 << receivers.len() {
                let mut lines = format!("set order {order}\nset messages {messages}\n");
                for (bit, to) in receivers.iter().enumerate() {
                    let said = ORDERS[choices >> bit & 1];
                    lines += &format!("at 10ms traitor n{traitor} says-{said} n{to}\n");
                }
                cases.push(scenario(generals, &lines));
            }
        }
    }
    cases
}

#[test]
fn the_number_of_messages_is_the_papers() {
    for (generals, traitors, messages) in [(4, 0, 3), (4, 1, 9), (7, 2, 156)] {
        let run = play(&scenario(generals, &format!("set traitors {traitors}")));
        assert_eq!(run.counts().messages, messages);
        assert_eq!(field(&run, "n4", "decision"), "attack");
    }
}

#[test]
fn four_generals_survive_all_32_cases() {
    let cases = cases(4, "oral");
    assert_eq!(cases.len(), 32);
    for text in cases {
        let run = play(&text);
        assert_eq!(violated(&run), [""; 0], "{text}");
        for lieutenant in ["n2", "n3", "n4"] {
            assert_ne!(field(&run, lieutenant, "decision"), "none", "{text}");
        }
    }
}

#[test]
fn three_generals_fail_unless_they_sign() {
    let lost =
        |messages| cases(3, messages).iter().filter(|it| violated(&play(it)) == ["IC2"]).count();
    // Either lieutenant can relay "attack" as "retreat".
    assert_eq!(lost("oral"), 2);
    assert!(cases(3, "signed").iter().all(|text| violated(&play(text)).is_empty()));
}

/// Whether some choice of lies by this traitor violates a check.
fn can_win(generals: u32, traitor: u32, settings: &str) -> bool {
    let text = scenario(generals, &format!("{settings}\nat 0ms traitor n{traitor} says-both"));
    let bounds = Bounds { requests: 0, ..Bounds::default() };
    let mut search = begin(&text, 0, &bounds, None).expect("it can be explored");
    search.advance(1_000_000);
    assert_matches!(search.outcome(), Outcome::Clean | Outcome::Violated(_), "{text}");
    assert!(search.count().states > 3, "{text}");
    *search.outcome() != Outcome::Clean
}

#[test]
fn exhaustive_search_beats_three_generals_unless_they_sign() {
    assert!(can_win(3, 3, ""));
    assert!(!can_win(3, 3, "set messages signed") && !can_win(3, 1, "set messages signed"));
}

#[test]
#[ignore = "long"]
fn exhaustive_search_cannot_beat_four_generals() {
    assert!(!can_win(4, 1, "") && !can_win(4, 4, "") && !can_win(4, 4, "set order retreat"));
    assert!(can_win(4, 1, "set traitors 0"));
}

#[test]
fn the_menu_offers_each_lie_until_the_traitor_has_spoken() {
    let mut run = Run::new(&scenario(3, "")).expect("a valid scenario");
    let lies = |run: &Run| -> Vec<String> {
        run.menu("n3")
            .into_iter()
            .map(|it| it.action)
            .filter(|it| it.contains("says-retreat"))
            .collect()
    };
    run.seek(50_000);
    assert_eq!(lies(&run), ["tell n3 traitor-says-retreat n2"]);
    run.act(&lies(&run)[0]).expect("the menu's line is valid");
    run.finish();
    assert_eq!(violated(&run), ["IC2"]);
    assert_eq!(lies(&run), [""; 0]);
}

#[test]
fn a_lie_can_be_limited_to_one_path() {
    let run = play(&scenario(7, "set traitors 2\nat 0ms traitor n7 relays-retreat n2 n1 n3"));
    let is_lie = |it: &&crate::kit::TraceEvent| {
        super::declare::Event::of(it) == Some(super::declare::Event::Lie)
    };
    let lies: Vec<_> = run.events().iter().filter(is_lie).map(|it| (it.peer.0, it.b)).collect();
    assert_eq!(lies, [(1, 3)], "one lie, to n2, in round 3");
}

#[test]
fn a_traitor_is_still_one_after_a_restart() {
    let run = play(&scenario(4, "at 0ms traitor n4 lies\nat 20ms crash n4\nat 40ms restart n4"));
    assert_eq!(field(&run, "n4", "loyal"), "no");
}
