//! For any number of acknowledgements, both generals attack if every message arrives, and one
//! attacks alone if the last message is lost.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use happens_before::run::Run;

/// Plays a run in which message `caught` is lost. Returns both decisions, and whether the check
/// failed.
fn play_with_loss(acknowledgements: u64, caught: Option<u64>) -> (Vec<String>, bool) {
    let caught = caught.map_or_default(|number| {
        let (from, to) = if number.is_multiple_of(2) { (1, 2) } else { (2, 1) };
        let (kind, count) = match number {
            0 => ("plan", 1),
            // n1 sends the even-numbered messages, including the plan, and n2 the odd ones.
            _ => ("acknowledgement", number.div_ceil(2)),
        };
        format!("drop n{from}->n{to} {kind} #{count}\n")
    });
    let text = format!(
        "protocol two-generals\nnodes 2\nlatency 5ms..10ms\n\
         set acknowledgements {acknowledgements}\n{caught}end 1100ms\n"
    );
    let mut run = Run::new(&text).unwrap_or_else(|wrong| panic!("{wrong:#?} in\n{text}"));
    run.finish();
    assert!(run.without_effect().is_empty(), "{text}");
    let decision = |node: &str| {
        let fields: Vec<_> = run.inspect(node).into_iter().flatten().collect();
        let of = fields.iter().find(|(name, _)| name == "decision");
        of.map(|(_, value)| value.clone()).unwrap_or_default()
    };
    (["n1", "n2"].map(decision).to_vec(), !run.violations().is_empty())
}

#[test]
fn both_attack_if_every_message_arrives() {
    for acknowledgements in 0..=20 {
        let (decisions, violated) = play_with_loss(acknowledgements, None);
        assert_eq!((decisions, violated), (["attack", "attack"].map(String::from).to_vec(), false));
    }
}

#[test]
fn losing_the_last_message_makes_its_sender_attack_alone() {
    for acknowledgements in 0..=20 {
        let (decisions, violated) = play_with_loss(acknowledgements, Some(acknowledgements));
        assert!(violated, "{acknowledgements}: {decisions:?}");
        // The sender of the lost message attacks.
        let sender = usize::from(!acknowledgements.is_multiple_of(2));
        assert_eq!(decisions[sender], "attack");
        assert_eq!(decisions[1 - sender], "stay");
    }
}

#[test]
fn both_stay_if_an_earlier_message_is_lost() {
    for acknowledgements in 1..=12 {
        for caught in 0..acknowledgements {
            let (decisions, violated) = play_with_loss(acknowledgements, Some(caught));
            let both = ["stay", "stay"].map(String::from).to_vec();
            assert_eq!((decisions, violated), (both, false), "{caught} of {acknowledgements}");
        }
    }
}

#[test]
fn a_general_that_is_down_at_dawn_leaves_the_verdict_open() {
    let text = "protocol two-generals\nnodes 2\nat 900ms crash n2\nend 2s\n";
    let verdict = crate::testing::verdict_on("Coordinated attack", text);
    assert_eq!(verdict, "unknown: too early to tell: n2 has not decided");
}
