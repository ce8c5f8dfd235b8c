//! Tests of Multi-Paxos: the bugs, and the behaviour that the papers describe.

mod bugs;
mod stories;

use crate::testing::violated;
use alloc::string::String;
use alloc::vec::Vec;
use happens_before::run::Run;

/// Default settings. The timeouts are so long that nothing happens unless the scenario says so.
const HEADER: &[&str] = &[
    "latency 10ms",
    "disk 1ms",
    "set heartbeat 10s",
    "set election-timeout 30s..60s",
    "set client-timeout 60s",
];

/// Plays a scenario. Its own settings override those in `HEADER`.
fn play(protocol: &str, story: &str) -> Run {
    let is_set = |line: &&&str| {
        let mut words = line.split(' ');
        let name = match words.next() {
            Some("set") => alloc::format!("set {}", words.next().unwrap_or_default()),
            other => other.unwrap_or_default().into(),
        };
        !story.contains(&name)
    };
    let header: Vec<&str> = HEADER.iter().filter(is_set).copied().collect();
    let end = if story.contains("\nend ") { "" } else { "\nend 1s" };
    let text: String =
        alloc::format!("protocol multipaxos{protocol}\n{}\n{story}{end}", header.join("\n"));
    crate::testing::play(&text)
}
