//! Exhaustive exploration, compared with stateright's examples.

use super::How;
use crate::measure::{Contest, Line, Sample, Subject, US, rate};
use crate::peers::{Peer, stateright};
use happens_before_workloads::{Done, explore, explore_paxos, explore_two_phase};

/// Runs an example, and parses its last line: `Done. states=638089, unique=213615, depth=9, sec=2`.
fn theirs(peer: &Peer, words: &[&str]) -> Sample {
    let run = peer.run(words);
    let unique = run.said.split("Done.").nth(1).and_then(|done| done.split("unique=").nth(1));
    let unique = unique.and_then(|number| number.split(',').next()?.parse().ok());
    let count: u64 = unique.unwrap_or_else(|| panic!("it says “{}”", run.said));
    Sample { value: count as f64 / run.millis * 1e3, count, also: None, digest: 0 }
}

/// Raft up to a depth, and all states of two-phase commit and of Paxos.
pub fn exploration(how: &How) -> Vec<Line> {
    let depth = how.size(4, 9);
    let setting = format!("Raft, 3 servers, every state within {depth} steps");
    // stateright's depth counts the states on a path, including the first. Ours counts steps.
    let example = format!("raft check 3 {}", depth + 1);
    let mut lines = contest(how, &setting, &|| explore(depth), &example);
    let managers = how.size(4, 7);
    let setting = format!("two-phase commit, {managers} resource managers, the same states");
    lines.extend(contest(
        how,
        &setting,
        &|| explore_two_phase(managers),
        &format!("2pc check {managers}"),
    ));
    let proposals = how.size(1, 2);
    let setting = format!("Paxos, 3 servers, {proposals} proposals, each its own states");
    lines.extend(contest(
        how,
        &setting,
        &|| explore_paxos(proposals),
        &format!("paxos check-dfs {proposals}"),
    ));
    lines
}

/// Compares our search with a stateright example (its name and arguments), each on one thread.
fn contest(how: &How, setting: &str, ours: &dyn Fn() -> Done, example: &str) -> Vec<Line> {
    let words: Vec<&str> = example.split(' ').collect();
    let peer = if how.quick { None } else { stateright(words[0]) };
    let contest = Contest {
        workload: "exploration",
        setting,
        unit: "states/s",
        counts: "states",
        rounds: how.size(1, 5),
    };
    let our_own = || rate(ours);
    let measured = peer.as_ref().map(|peer| move || theirs(peer, &words[1..]));
    let mut subjects: Vec<Subject> = vec![(US, &our_own)];
    subjects.extend(measured.iter().map(|run| ("stateright", run as &dyn Fn() -> Sample)));
    contest.hold(&subjects)
}
