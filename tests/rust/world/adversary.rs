//! The adversarial scheduler from the FLP proof. While it may delay messages, nothing is decided,
//! although safety holds and every message is eventually delivered.

use crate::test_seeds::random_seeds;
use happens_before::run::Run;
use happens_before::world::TraceEventKind;
use std::string::String;

fn paxos(seed: u64, lines: &str, end: &str) -> Run {
    let text: String = std::format!(
        "protocol paxos
nodes 3
seed {seed}
latency 20ms..40ms
set client-timeout 600s
client c1 at n1
client c2 at n2
at 20ms c1 propose X
at 40ms c2 propose Y
{lines}
end {end}"
    );
    let mut run = Run::new(&text).unwrap_or_else(|wrong| panic!("{wrong:#?} in\n{text}"));
    run.finish();
    assert!(run.violations().is_empty(), "seed {seed}: {:?}", run.violations());
    run
}

fn ballots(run: &Run) -> usize {
    run.events().iter().filter(|e| e.what == TraceEventKind::Mark && e.sub == 0).count()
}

#[test]
#[ignore = "long"]
fn the_adversary_keeps_paxos_undecided_while_delivering_every_message() {
    for seed in random_seeds(1..4) {
        let run = paxos(seed, "at 0s adversary", "30s");
        assert_eq!(run.stage().committed, 0, "seed {seed}");
        assert!(ballots(&run) > 150, "seed {seed}: {} ballots", ballots(&run));
        // The run is admissible: no message is lost or delayed for long.
        let events = run.events();
        assert!(events.iter().all(|event| event.what != TraceEventKind::Lost));
        let waits = events.iter().filter(|event| event.what == TraceEventKind::Receive);
        let longest = waits.map(|e| e.time_us - events[e.cause as usize].time_us).max();
        assert!(longest.unwrap_or(0) < 2_000_000, "seed {seed}: {longest:?} µs");
        let old = |sent_us: u64| sent_us + 2_000_000 < 30_000_000;
        assert!(run.stage().messages.iter().all(|message| !old(message.sent_us)), "seed {seed}");
    }
}

#[test]
#[ignore = "long"]
fn bounded_delays_defeat_the_adversary() {
    for seed in random_seeds(1..6) {
        // Paxos decides without the adversary, or if delays are shorter than the proposers'
        // timeouts.
        for lines in [
            "",
            "at 0s adversary\nat 3s adversary off",
            "at 0s adversary\nat 3s adversary within 60ms",
            "timing synchronous 60ms\nat 0s adversary",
            "timing partial 60ms gst 3s\nat 0s adversary",
        ] {
            let run = paxos(seed, lines, "20s");
            assert_eq!(run.stage().committed, 1, "seed {seed}: {lines}");
        }
    }
}

#[test]
#[ignore = "long"]
fn the_adversary_also_stalls_raft_and_multipaxos() {
    for protocol in ["raft", "multipaxos"] {
        let text = |line: &str| {
            std::format!(
                "protocol {protocol}\nnodes 3\nlatency 20ms..40ms\nclient c1 every 100ms put x
{line}\nend 6s"
            )
        };
        let committed = |line: &str| {
            let mut run = Run::new(&text(line)).expect("a text");
            run.finish();
            assert!(run.violations().is_empty(), "{protocol}: {:?}", run.violations());
            run.stage().committed
        };
        assert_eq!(committed("at 0s adversary"), 0, "{protocol}");
        assert!(committed("at 0s adversary within 60ms") > 5, "{protocol}");
    }
}

#[test]
fn the_adversary_is_deterministic_and_affects_the_digest() {
    let (one, two) = (paxos(1, "at 0s adversary", "3s"), paxos(1, "at 0s adversary", "3s"));
    assert_eq!(one.digest(), two.digest());
    assert_ne!(one.digest(), paxos(1, "", "3s").digest());
    // A line does not affect the events before it, even when they are reached by seeking.
    let mut whole = paxos(1, "at 0s adversary\nat 2s adversary off", "3s");
    let mut short = paxos(1, "at 0s adversary", "3s");
    whole.seek(1_999_999);
    short.seek(1_999_999);
    assert_eq!(whole.events(), short.events());
}
