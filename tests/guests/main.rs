//! Runs two real libraries, TiKV's `raft` and `omnipaxos`, as guests behind `Process`, with the
//! standard key-value state machine, clients, chaos and checks. The libraries are unmodified; the
//! host supplies their disk, timers and client sessions.
//!
//! For 10,000 chaos runs each:
//! `HAPPENS_BEFORE_SEEDS=0..10000 cargo test -p happens-before-guests -- --nocapture`

mod host;
mod omni;
mod tikv;

use happens_before::world::Protocol;
use happens_before_test::Harness;

/// A harness with chaos of every intensity, and every kind of fault that a guest tolerates.
fn test_of<P: Protocol>(name: &str) -> Harness<P> {
    Harness::<P>::new(name)
        .nodes(2..=5)
        .clients(3)
        .workload("every 50ms put x or get x or append y or get y")
        .chaos(1..=10, "")
        .seeds(0..24)
}

#[test]
fn tikvs_raft_survives_chaos() {
    judge(&test_of::<tikv::Tikv>("TiKV raft").run());
}

/// OmniPaxos assumes FIFO links, such as TCP connections.
#[test]
fn omnipaxos_survives_chaos() {
    judge(&test_of::<omni::Omni>("OmniPaxos").line("order fifo").run());
}

/// Prints what the runs exercised (see `--nocapture`), and asserts that they were not trivial.
fn judge(tally: &happens_before::explore::Tally) {
    println!("{} runs, {} steps, {} events", tally.runs, tally.steps, tally.events);
    for heading in happens_before::explore::HEADINGS {
        for (name, count) in tally.rows(heading) {
            println!("  {heading}: {name} {}", count.times);
        }
    }
    assert!(tally.times("operations", "answered") > 20 * tally.runs, "{tally:?}");
    assert!(tally.times("also", "committed entries") > 20 * tally.runs, "{tally:?}");
}
