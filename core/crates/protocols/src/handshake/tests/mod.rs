//! The attacks and their cures, recovery from faults, and the intruder's menu.

mod knowledge;
mod picture;
mod search;
mod window;

use super::declare::{DECLARATION, Event};
use crate::testing::{explanations, field, play, random_runs_find, verdict_on, violated};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use happens_before::run::Run;

const HANDSHAKES: [&str; 2] = ["diffie-hellman", "needham-schroeder"];
const NO_VIOLATION: [&str; 0] = [];

/// Alice calls Bob at 10 ms, and her password has arrived by 150 ms unless something interferes.
fn call(lines: &str) -> String {
    format!("protocol handshake\nlatency 10ms\nat 10ms tell n1 call-bob\n{lines}\nend 8s\n")
}

fn count(run: &Run, kind: Event) -> usize {
    run.events().iter().filter(|it| Event::of(it) == Some(kind)).count()
}

/// The commands in the intruder's menu that send something.
fn moves(run: &Run) -> Vec<String> {
    let commands = run.menu("n3").into_iter().filter(|it| !it.label.starts_with("From now on"));
    commands.filter_map(|it| Some(it.action.strip_prefix("tell n3 ")?.into())).collect()
}

#[test]
fn random_runs_find_every_bug() {
    random_runs_find("handshake", DECLARATION.bugs, 0..300);
}

#[test]
fn lowes_attack_can_be_played_from_the_menu_which_offers_only_what_mallory_can_derive() {
    let text = "protocol handshake with bug no-responder-name\nlatency 10ms\n\
                set handshake needham-schroeder\nset intruder holds\nend 1s\n";
    let mut run = Run::new(text).expect("a valid scenario");
    let steps: [(&[&str], &str); 5] = [
        (&["invite"], "invite"),
        (&["forward", "re-encrypt", "pose", "invite"], "re-encrypt"),
        // She cannot open Bob's challenge, and without Nb she cannot write in his session.
        (&["forward", "invite"], "forward"),
        (&["forward", "re-encrypt", "pose", "forge", "invite"], "re-encrypt"),
        (&["forward", "re-encrypt", "alter", "forge", "invite"], "forge"),
    ];
    for (step, (offered, chosen)) in (1..).zip(steps) {
        run.seek(step * 100_000);
        assert_eq!(moves(&run), offered, "step {step}");
        run.act(&format!("tell n3 {chosen}")).expect("the menu's line is valid");
    }
    run.finish();
    assert_eq!(violated(&run), ["Agreement", "Secrecy", "Integrity"]);
    assert_eq!(field(&run, "n2", "received"), "1000");
}

#[test]
fn a_command_that_needs_an_unknown_key_sends_nothing() {
    for handshake in HANDSHAKES {
        let quiet = play(&call(&format!("set handshake {handshake}")));
        let lines = "at 1s tell n3 forge\nat 1s tell n3 re-encrypt\nat 1s tell n3 resend 0\n\
                     at 1s tell n3 resend 99\nat 1s tell n1 forge\nat 1s tell n3 pay";
        let run = play(&call(&format!("set handshake {handshake}\n{lines}")));
        assert_eq!(run.counts().messages, quiet.counts().messages);
        assert_eq!(violated(&run), NO_VIOLATION);
    }
}

#[test]
fn mallory_is_a_legitimate_peer_to_whom_no_secrecy_is_owed() {
    for handshake in HANDSHAKES {
        let text = call(&format!("set handshake {handshake}")).replace("call-bob", "call-mallory");
        let run = play(&text);
        assert_eq!((count(&run, Event::Read), count(&run, Event::Retry)), (1, 0));
        assert_eq!(field(&run, "n3", "password"), "unknown", "that one is for Bob");
        assert!(verdict_on("Secrecy", &text).starts_with("not judged"));
    }
}

#[test]
fn each_way_to_replace_a_signed_share_meets_its_own_defence() {
    let verdict = |command| {
        let lines =
            format!("set handshake-tries 1\nat 30ms tell n3 hold\nat 99ms tell n3 {command}");
        field(&play(&call(&lines)), "n1", "last")
    };
    assert_eq!(verdict("alter"), "bad-signature");
    assert_eq!(verdict("swap-share"), "untrusted");
    assert_eq!(verdict("forward"), "accepted");

    let text = call(
        "set intruder holds\nset handshake-tries 1\n\
         at 50ms tell n3 swap-share\nat 99ms tell n3 forward",
    );
    assert_eq!(field(&play(&text), "n1", "peer"), "none", "Bob has signed another share");
}

#[test]
fn only_diffie_hellman_keeps_old_traffic_secret_whichever_key_leaks() {
    for party in ["n1", "n2"] {
        let leak = |it| call(&format!("set handshake {it}\nat 1s tell {party} leak-key"));
        assert_eq!(
            verdict_on("Forward secrecy", &leak(HANDSHAKES[0])),
            "holds: 1 session before a leak"
        );
        assert_eq!(field(&play(&leak(HANDSHAKES[0])), "n3", "password"), "unknown");
        assert_eq!(violated(&play(&leak(HANDSHAKES[1]))), ["Forward secrecy"]);
        assert_eq!(field(&play(&leak(HANDSHAKES[1])), "n3", "password"), "known");
    }
}

#[test]
fn a_leaked_key_lets_mallory_pose_as_bob_until_his_certificate_expires() {
    let password = |lines: &str| {
        let attack =
            "set n2 certificate-lifetime 3s\nat 1s tell n2 leak-key\nat 1s tell n3 intercept";
        field(&play(&call(&format!("{attack}\n{lines}"))), "n3", "password")
    };
    let posing = |at_ms: u64| {
        format!(
            "at {at_ms}ms tell n3 hold\nat {at_ms}ms tell n1 call-bob\n\
             at {}ms tell n3 pose\nat {}ms tell n3 pose",
            at_ms + 50,
            at_ms + 100
        )
    };
    assert_eq!(password(&posing(2_939)), "known");
    assert_eq!(password(&posing(2_940)), "unknown", "the reply arrives at exactly 3 s");
    assert_eq!(password(&format!("at 3s step n1 by -2s\n{}", posing(4_000))), "known");
}

#[test]
fn a_call_survives_the_loss_of_any_handshake_message() {
    let messages = [["offer", "reply", "finish"], ["hello", "challenge", "confirm"]];
    for (handshake, [first, second, third]) in HANDSHAKES.into_iter().zip(messages) {
        let losses =
            [("n3->n2", first), ("n3->n1", second), ("n3->n2", third), ("n3->n1", "record")];
        for (link, kind) in losses {
            let text = call(&format!(
                "set handshake {handshake}\ndrop {link} {kind} #1\nat 2s tell n1 pay"
            ));
            let run = play(&text);
            assert_eq!(count(&run, Event::Retry), 1, "{text}");
            assert_eq!(field(&run, "n2", "received"), "10", "{text}");
        }
    }
}

#[test]
fn a_caller_abandons_the_call_during_a_long_partition() {
    let run = play(&call("set handshake-tries 3\nat 0ms partition n1 | n2 n3"));
    assert_eq!((count(&run, Event::Retry), count(&run, Event::Abandon)), (2, 1));
}

#[test]
fn a_restart_leads_to_a_new_key_and_old_messages_stay_useless() {
    for handshake in HANDSHAKES {
        let mut lines = format!(
            "set handshake {handshake}\nat 500ms tell n1 pay\nat 1s crash n2\n\
             at 1100ms restart n2\nat 2s tell n1 pay\nat 3s tell n1 pay\n"
        );
        // Mallory replays the first handshake, the password and the first payment.
        for number in 1..=6 {
            lines += &format!("at {}ms tell n3 resend {number}\n", 4_000 + 100 * number);
        }
        let run = play(&call(&lines));
        assert_eq!(field(&run, "n2", "key"), "Ka2b2");
        assert_eq!(field(&run, "n2", "received"), "20", "the payment at 2 s had the lost key");
        assert_eq!(violated(&run), NO_VIOLATION);
    }
}

#[test]
fn mallory_remembers_across_a_restart() {
    let lines =
        "set handshake needham-schroeder\nat 1s crash n3\nat 2s restart n3\nat 3s tell n2 leak-key";
    assert_eq!(field(&play(&call(lines)), "n3", "password"), "known");
}

#[test]
fn without_a_handshake_a_payment_can_be_read_replayed_and_forged() {
    let lines = "set handshake none\nat 1s tell n1 pay\nat 2s tell n3 replay\nat 3s tell n3 forge";
    let run = play(&call(lines));
    assert_eq!(violated(&run), ["Secrecy", "Replay protection", "Integrity"]);
    assert_eq!(field(&run, "n2", "received"), "1020");
}

#[test]
fn a_flood_ends_and_breaks_nothing() {
    for handshake in HANDSHAKES {
        let run = play(&call(&format!("set handshake {handshake}\nat 1s timeout n3")));
        assert!((100..20_000).contains(&run.counts().messages), "{}", run.counts().messages);
        assert_eq!(violated(&run), NO_VIOLATION);
    }
}

#[test]
fn a_violation_is_traced_to_the_intruders_move() {
    assert_eq!(
        explanations(include_str!("../scenarios/altered-payment.hb")),
        ["At 0.750 s, n3 altered a message. Only a tag or a signature reveals a change."]
    );
}

#[test]
fn calls_that_cross_end_in_one_session() {
    for handshake in HANDSHAKES {
        for time_ms in (5..60).step_by(5) {
            let run = play(&call(&format!(
                "set handshake {handshake}\nat {time_ms}ms tell n2 call-alice\n\
                 at 7s tell n1 pay\nat 7s tell n2 pay"
            )));
            let received = [field(&run, "n1", "received"), field(&run, "n2", "received")];
            assert_eq!(received, ["10", "10"], "{handshake}, {time_ms} ms");
            assert_eq!(count(&run, Event::Abandon), 0);
            assert_eq!(violated(&run), NO_VIOLATION);
        }
    }
}
