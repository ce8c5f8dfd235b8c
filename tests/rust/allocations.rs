//! Messages do not allocate once the world's tables have reached their working size.

use happens_before::protocols::PROTOCOLS;
use happens_before::run::world_among;
use happens_before::world::{TraceEventKind, World};

/// Plays until this many messages have been handled.
fn deliver(world: &mut World, messages: usize) {
    let mut count = 0;
    while count < messages {
        assert!(world.step());
        count += world
            .kernel
            .out
            .drain(..)
            .filter(|event| event.what == TraceEventKind::Receive)
            .count();
    }
}

/// Allocations during 20,000 messages of a Raft cluster that has settled.
fn allocations(heartbeat: &str, lines: &str) -> u64 {
    let text = format!("protocol raft\nseed 1\nset heartbeat {heartbeat}\n{lines}\n");
    let mut world = world_among(&text, PROTOCOLS).expect("it is a text");
    deliver(&mut world, 60_000);
    allocation_counter::measure(|| deliver(&mut world, 20_000)).count_total
}

#[test]
fn a_message_allocates_nothing() {
    for laws in [
        "",
        "order fifo\nreorder 20%",
        "loss 2%\nduplicate 2%\nreorder 2%",
        "latency n1->n2 5ms\nbandwidth 400KB/s",
    ] {
        let count = allocations("20ms", &format!("nodes 5\n{laws}"));
        // A table may still double when the number of messages in flight reaches a new peak.
        assert!(count <= 2, "{count} with {laws}");
    }
}

/// Only a command's text allocates, and occasionally a chunk of the growing log. With 31 servers
/// and rare heartbeats, nearly all messages are the 60 that replicate each command.
#[test]
fn entries_travel_without_an_allocation_for_each_message() {
    let lines = "nodes 31\nlatency 2ms\nset election-timeout 1s..2s\nclient c1 every 20ms put x";
    let count = allocations("200ms", lines);
    assert!((1..20_000 / 3).contains(&count), "{count}");
}
