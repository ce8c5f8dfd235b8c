//! Corner cases in which Raft, Kafka, causal broadcast and NTP must behave as their sources say.

use crate::play::passes;
use crate::test_seeds::{fixed_seeds, random_seeds};
use happens_before::run::Run;
use happens_before::world::TraceEventKind;

fn count_events(run: &Run, name: &str) -> usize {
    let place = run.declaration().events.iter().position(|event| event.name == name).expect(name);
    let events = run.events().iter();
    events
        .filter(|event| event.what == TraceEventKind::Mark && usize::from(event.sub) == place)
        .count()
}

#[test]
fn raft_adds_only_a_server_that_answers() {
    let cluster = "protocol raft\nnodes 2\nset members 1\nclient c1 at n1\nat 10ms timeout n1\n\
                   at 1s tell n1 add n2\nat 5s c1 put x 1\nend 6s\nexpect answered 1\n";
    for (lines, aborts) in [
        ("", 0),
        ("at 0s crash n2", 1),
        ("at 0s cut n1--n2", 1),
        ("at 100ms tell n1 learner n2", 0),
        ("at 100ms tell n1 learner n2\nat 700ms crash n2", 1),
    ] {
        let run = passes(&format!("{cluster}{lines}"));
        assert_eq!(count_events(&run, "give-up-change"), aborts, "{lines}");
    }
}

#[test]
fn kafka_does_not_elect_a_broker_that_lost_power() {
    let outage = "latency 5ms\nset flush async\nclient c1 at n2\nat 200ms disk n3 slow by 2s\n\
                  at 300ms c1 put x 1\nat 400ms crash n3\nat 401ms disk n3 sound\n\
                  at 450ms restart n3\nend 4s\nexpect answered 1 at 399ms\nexpect n3 x 1\n";
    for (nodes, lines) in [
        (3, "at 402ms pause n2 for 1s"),
        (4, "at 402ms kill n2\nat 2s restart n2"),
        // The leader must not readmit n3 on the strength of its old fetches.
        (4, "at 440ms cut n2--n3\nat 560ms kill n2"),
        // The controller forgets the old session.
        (4, "at 402ms kill n1 n2\nat 460ms restart n1"),
    ] {
        for seed in random_seeds(1..6) {
            passes(&format!("protocol kafka\nnodes {nodes}\nseed {seed}\n{outage}{lines}"));
        }
    }
}

#[test]
fn kafka_takes_a_restarted_broker_out_of_the_isr_until_it_has_caught_up() {
    for (broker, rest) in [("n2", "n3 n4"), ("n3", "n2 n4")] {
        passes(&format!(
            "protocol kafka\nnodes 4\nlatency 5ms\nclient c1 every 50ms put x\n\
             at 400ms kill {broker}\nat 410ms restart {broker}\nend 1s\n\
             expect n1 isr {rest} at 416ms\nexpect n1 isr n2 n3 n4"
        ));
    }
}

#[test]
fn causal_broadcast_relays_the_messages_of_a_crashed_sender() {
    let group = "protocol broadcast\nnodes 4\nlatency 20ms\nset order causal\n\
                 at 0s cut n1->n3\nat 100ms tell n1 broadcast 1\nat 110ms tell n1 broadcast 2\n\
                 at 160ms crash n1\nat 500ms tell n2 broadcast 3\nend 3s\n\
                 expect n3 delivered 1 2 3\n";
    for lines in
        ["", "at 600ms crash n2", "at 600ms kill all\nat 700ms restart n3 n4", "at 1s loss 30%"]
    {
        passes(&format!("{group}{lines}"));
    }
}

#[test]
fn ntp_samples_age_so_that_drift_does_not_split_correct_sources() {
    for seed in fixed_seeds(1..6) {
        let run = passes(&format!(
            "protocol ntp\nnodes 4\nseed {seed}\nlatency 1ms..3ms\nset sources 3\nset poll 64s\n\
             at 0s drift n4 50ppm\nend 3600s\nalways n4 offset > -10ms"
        ));
        let (samples, undecided) = (count_events(&run, "sample"), count_events(&run, "undecided"));
        assert_eq!(samples, 168);
        assert!(undecided <= 2, "seed {seed}: undecided {undecided} times");
    }
}

#[test]
fn ntp_sources_lose_their_vote_while_they_are_unreachable() {
    passes(
        "protocol ntp\nnodes 4\nlatency 2ms\nset sources 3\nat 0s step n3 by 5s\n\
         at 10500ms crash n1 n2\nat 30500ms restart n1 n2\nend 40s\n\
         expect n4 offset 5s at 17500ms\nexpect n4 offset 0s at 25500ms\n\
         expect n4 source n3\nexpect n4 offset 5s\nexpect violated a wall clock never goes back",
    );
}
