//! A client that invents a fencing token.

use super::{catalogue, event_lines};
use crate::test_seeds::random_seeds;
use crate::testing::play_unjudged;
use crate::testing::{field, play, violated};
use alloc::format;
use alloc::vec::Vec;

#[test]
fn storage_rejects_an_invented_token_if_tokens_are_signed() {
    let run = play_unjudged(&catalogue("invented-token").replace(" with bug unsigned-tokens", ""));
    let events = event_lines(&run, &["write", "unsigned"]);
    let decisions = events.iter().filter(|it| it.starts_with(['w', 'u']));
    assert!(decisions.eq(["write c2 34", "unsigned c1 133", "write c1 35"]), "{events:?}");
    assert_eq!(field(&run, "s1", "file"), "two one");
    assert_eq!(violated(&run), [""; 0]);
}

#[test]
fn an_accepted_lie_locks_out_the_honest_holders() {
    let text =
        catalogue("invented-token").replace("end 2500ms", "at 2s c2 edit file three\nend 3s");
    let events = event_lines(&play(&text), &["write", "fence"]);
    assert_eq!(events.iter().rfind(|it| it.starts_with("write")).expect("a write"), "write c1 133");
    assert!(events.iter().any(|it| it == "fence c2 35"), "{events:?}");
}

#[test]
fn signed_tokens_keep_every_edit_whenever_a_client_lies() {
    for seed in random_seeds(0..10) {
        let run = play(&format!(
            "protocol lock\nseed {seed}\nloss 3%\nduplicate 5%\nset lease 400ms\n\
             client c1 every 300ms edit x\nclient c2 every 300ms edit x\n\
             when hold of c1 again: tell c1 invent-token\nat 2s pause c1 for 1s\n\
             at 3s crash s1\nat 3200ms restart s1\nend 6s"
        ));
        assert!(
            event_lines(&run, &["unsigned"]).iter().any(|it| it.starts_with("unsigned")),
            "{seed}"
        );
        assert_eq!(violated(&run), [""; 0], "seed {seed}");
    }
}

/// A client's menu lists no commands, so the scenario's buttons are the only way to make it lie
/// without editing the text.
#[test]
fn the_buttons_let_a_reader_make_a_client_lie() {
    let press = |text: &str, button| play(text).button_text(button).expect("it has an effect");
    let written = |text: &str| {
        let events = event_lines(&play(text), &["write"]).into_iter();
        events.filter(|it| it.starts_with("write")).collect::<Vec<_>>()
    };
    let honest = press(catalogue("invented-token"), 1);
    assert_eq!(written(&honest), ["write c2 34", "write c1 35"]);
    assert_eq!(written(&press(&honest, 2)), ["write c2 34", "write c1 133"]);
    assert_eq!(written(&press(&honest, 3)), ["write c2 134"]);
}
