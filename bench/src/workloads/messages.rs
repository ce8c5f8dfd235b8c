//! Message throughput of the full simulator, compared with turmoil and madsim.

use super::How;
use crate::measure::{Contest, Line, Sample, Subject, US, rate};
use crate::peers::{Peer, simulator};
use happens_before_workloads::{Load, Trace, exchange};

fn theirs(peer: &Peer, words: &[&str], messages: u64) -> Sample {
    let run = peer.run(words);
    let count = run.said.trim().parse().unwrap_or(0);
    assert!(count >= messages, "it says “{}”", run.said);
    Sample { value: count as f64 / run.millis * 1e3, count, also: None, digest: 0 }
}

/// Measures the load that `words` describe: see `Load::read`.
fn contest(how: &How, workload: &'static str, setting: &str, words: &[&str]) -> Vec<Line> {
    let (messages, load) = Load::read(words.iter().map(ToString::to_string));
    let names = if how.quick { &[][..] } else { &["turmoil", "madsim"] };
    let peers = names.iter().filter_map(|&name| Some((name, simulator(name)?)));
    let peers: Vec<_> =
        peers.map(|(name, peer)| (name, move || theirs(&peer, words, messages))).collect();
    let mut lines = Vec::new();
    for (trace, said) in [(Trace::Kept, "trace kept"), (Trace::Dropped, "trace dropped")] {
        let our_own = || rate(|| exchange(load, messages, trace));
        let mut subjects: Vec<Subject> = vec![(US, &our_own)];
        subjects.extend(peers.iter().map(|(name, run)| (*name, run as &dyn Fn() -> Sample)));
        let (setting, rounds) = (&format!("{setting}, {said}"), how.size(1, 7));
        let contest = Contest { workload, setting, unit: "messages/s", counts: "messages", rounds };
        lines.extend(contest.hold(&subjects));
    }
    lines
}

/// One server echoes what clients send it.
pub fn messages(how: &How) -> Vec<Line> {
    let of = |(clients, window)| {
        let setting = format!("{clients} clients, {window} datagrams each under way");
        contest(how, "messages", &setting, &[how.size("1000", "1000000"), clients, window])
    };
    [("2", "32"), ("4", "256")].into_iter().flat_map(of).collect()
}

/// A hundred nodes spread a rumour.
pub fn gossip(how: &How) -> Vec<Line> {
    contest(how, "gossip", "100 nodes", &[how.size("10000", "200000"), "100"])
}
