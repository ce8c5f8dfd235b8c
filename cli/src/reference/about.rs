//! What each protocol is for, in a sentence, and the page of `docs/` on its subject: the list that
//! a reader chooses from. A test demands an entry for every protocol.

use super::table::{plain, table};
use happens_before::protocols::DECLARATIONS;

/// A protocol in a sentence.
pub struct About {
    /// The word after `protocol`.
    name: &'static str,
    /// What it is for.
    pub sentence: &'static str,
    /// The page of `docs/` on its subject: name and title; empty where there is none.
    pub subject: (&'static str, &'static str),
}

const NONE: (&str, &str) = ("", "");
const REGISTERS: (&str, &str) = ("registers", "Registers");
const ORDERING: (&str, &str) = ("ordering", "Ordering");
const TIME: (&str, &str) = ("time", "Time");
const LOCKS: (&str, &str) = ("locks", "Locks");
const QUORUMS: (&str, &str) = ("quorums", "Quorums");

const fn about(
    name: &'static str,
    subject: (&'static str, &'static str),
    sentence: &'static str,
) -> About {
    About { name, sentence, subject }
}

const ABOUT: &[About] = &[
    about(
        "raft",
        QUORUMS,
        "One log on several machines, led by one of them that a majority elects.",
    ),
    about("paxos", QUORUMS, "One value that a majority chooses, and that never changes again."),
    about("multipaxos", QUORUMS, "A log of chosen values: Paxos with a leader that lasts."),
    about("echo", NONE, "A server sends back what it gets. The smallest protocol, to begin with."),
    about(
        "primary-backup",
        NONE,
        "One machine takes the writes and copies them to others; a timeout replaces it.",
    ),
    about(
        "kafka",
        ("kafka", "Kafka"),
        "One partition of Kafka: in-sync replicas, a high-water mark, leader epochs.",
    ),
    about(
        "two-generals",
        ("silence", "No answer"),
        "Two who must act together, and whose messengers may be caught.",
    ),
    about("abd", REGISTERS, "A register without a leader that behaves as one copy."),
    about("lock", LOCKS, "A lock service with leases and fencing tokens, on a Raft of its own."),
    about(
        "redlock",
        LOCKS,
        "A lock on a majority of independent machines, each with its own clock.",
    ),
    about(
        "rpc",
        ("silence", "No answer"),
        "A call to one server that may go unanswered, and what asking again does.",
    ),
    about(
        "gossip",
        ("gossip", "Gossip"),
        "Everybody tells somebody: how news reaches thousands without a centre.",
    ),
    about(
        "detector",
        ("failure-detection", "Failure detection"),
        "Who is dead, judged by silence: heartbeats, phi-accrual, suspicion that can be refuted.",
    ),
    about("broadcast", ORDERING, "Messages to a whole group: in any order, FIFO, causal or total."),
    about("mutex", ORDERING, "One at a time, agreed upon by messages and logical clocks alone."),
    about("snapshot", ORDERING, "A consistent picture of a system that goes on while it is taken."),
    about(
        "clocks",
        ("clocks", "Clocks"),
        "Events stamped by Lamport, vector, hybrid or wall clocks, side by side.",
    ),
    about(
        "commit-wait",
        TIME,
        "Timestamps that real time never contradicts, because servers wait out their clocks' error.",
    ),
    about("lww", TIME, "A register in which the last write wins, by whichever clock."),
    about("ntp", TIME, "Machines whose clocks are set by asking others what time it is."),
    about("dynamo", REGISTERS, "N copies, W to write, R to read: always writable, not one copy."),
];

/// What there is to say of a protocol.
pub fn of(name: &str) -> Option<&'static About> {
    ABOUT.iter().find(|about| about.name == name)
}

/// The page that lists them.
pub fn index() -> String {
    let row = |declaration: &&happens_before::declare::Declaration| {
        let name = declaration.name;
        let about = of(name)?;
        let (page, title) = about.subject;
        let subject =
            if page.is_empty() { String::new() } else { format!("[{title}](../{page}.md)") };
        let link = format!("[{}](./{name}.md)", declaration.title);
        Some([link, plain(about.sentence), subject])
    };
    let rows = DECLARATIONS.iter().filter_map(row);
    format!(
        "# Protocols\n\nEach page lists what the protocol declares of itself: parameters, rules and \
         what goes wrong without them, checks, faults that it tolerates, messages, events. Its runs \
         play in the page.\n\n{}",
        table(["Protocol", "What it is", "Subject"], rows)
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::path::Path;

    #[test]
    fn every_protocol_has_a_sentence_and_a_page_that_exists() {
        let names: Vec<&str> = DECLARATIONS.iter().map(|known| known.name).collect();
        assert!(names.iter().all(|name| of(name).is_some()), "{names:?}");
        assert!(ABOUT.iter().all(|about| names.contains(&about.name)));
        let docs = Path::new(env!("CARGO_MANIFEST_DIR")).join("../docs");
        for About { subject: (page, _), .. } in ABOUT {
            assert!(page.is_empty() || docs.join(format!("{page}.md")).is_file(), "{page}");
        }
    }
}
