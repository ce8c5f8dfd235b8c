//! Liveness while one server's disk hangs. A healed core never has such a server: it would be cut
//! off, whereas this one goes on sending, receiving and voting.

use super::{Deadlines, relax_timeouts};
use crate::draw::Purpose;
use crate::explore::generate::HANGING_DISK;
use crate::language::*;
use crate::protocols::find;
use crate::rng::Rng;
use crate::world::HangingDisk;

/// The comment on the line from which progress is demanded.
pub(in crate::explore) const STILL_HANGS: &str = "the disk still hangs";

/// The scenario's cluster and clients on a sound network, where one disk hangs for good and in most
/// runs the leader crashes too. It is `None` unless the protocol and the seed call for that.
pub(super) fn liveness_test(random: &Scenario) -> Option<Scenario> {
    let registered = find(random.protocol())?;
    let promise = registered.hanging_disk?;
    let tolerated = (random.nodes() - 1) / promise.servers_per_fault;
    let has_work = random.clients().any(|client| client.every_us.is_some());
    // Resume files are keyed by the text of a sweep's first seed, which is usually 0.
    if random.seed() % 4 != 3 || tolerated == 0 || !has_work {
        return None;
    }
    let mut scenario = random.clone();
    scenario.statements.retain_mut(|statement| keep_without_faults(&mut statement.kind, promise));
    let Deadlines { election_us, within_us, .. } = relax_timeouts(&mut scenario);

    let mut rng = Rng::new(random.seed(), Purpose::Generate, 27);
    // Zab breaks ties by number, so its last two servers are the likeliest to win an election.
    let last = u64::from(random.nodes()) - 1;
    let first = if rng.percent(50) { last - 1 } else { 0 };
    let server = registered.declaration.server(rng.between(first, last) as u16);
    let hang_us = if rng.percent(25) { 0 } else { rng.between(0, 4 * election_us) };
    let crash_us = hang_us.max(4 * election_us) + rng.between(0, 2 * election_us);
    // By then no server answers in the belief that the old leader is still there.
    let demand_us = crash_us + 3 * election_us;
    let end_us = demand_us + within_us + 1_000;

    let mut add = |kind, comment: Option<&str>| {
        let line = Statement::new(kind);
        scenario.statements.push(comment.into_iter().fold(line, Statement::with_comment));
    };
    let at = |time_us, action| Kind::At { time_us, action };
    let hang = Action::Disk(Selector::of([server]), DiskFault::Slow(end_us), None);
    add(at(hang_us, hang.clone()), Some(HANGING_DISK));
    if rng.percent(75) {
        let victim = if promise.has_leader { Selector::Leader } else { Selector::Random };
        add(at(crash_us, Action::Crash(victim)), None);
        if tolerated == 1 {
            add(at(crash_us + election_us, Action::Restart(Selector::All)), None);
        }
    }
    add(at(demand_us, hang), Some(STILL_HANGS));
    let disk = EventName::new("disk", None);
    add(Kind::Expect(Expectation::Within(Property::Progress, within_us, disk)), None);
    add(Kind::End(end_us), None);
    Some(scenario)
}

/// Whether a line describes the cluster or its work. A latency loses its unbounded tail.
fn keep_without_faults(kind: &mut Kind, promise: HangingDisk) -> bool {
    match kind {
        Kind::Network { link: None, setting: LinkSetting::Latency(_, spread) } => {
            *spread = Spread::Uniform;
            true
        }
        Kind::Set { name, .. } => !promise.quorum_parameters.contains(&name.as_str()),
        Kind::Title(_)
        | Kind::Protocol(_)
        | Kind::Nodes(_)
        | Kind::Seed(_)
        | Kind::Disk(_)
        | Kind::Client { .. } => true,
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::explore::{CrossChecks, judge_run, random_run};
    use alloc::string::ToString;
    use alloc::vec::Vec;

    #[test]
    fn each_protocol_keeps_its_promise() {
        let promising = crate::protocols::PROTOCOLS.iter().filter(|it| it.hanging_disk.is_some());
        let promising: Vec<&str> = promising.map(|it| it.declaration.name).collect();
        assert_eq!(promising, ["raft", "paxos", "multipaxos", "abd", "zab", "registry", "pbft"]);
        for protocol in promising {
            let hanging = |seed| liveness_test(&random_run(protocol, seed, &[]));
            assert!(hanging(0).is_none(), "{protocol}");
            let text = (1..40).find_map(hanging).expect("some seed is chosen").to_string();
            let report = judge_run(&text, CrossChecks::default()).expect("parses");
            assert!(report.holds(), "{:?} {:?}\n{text}", report.broken, report.violations);
        }
    }

    #[test]
    fn a_run_fails_if_the_other_disks_hang_too() {
        let hanging = |seed| liveness_test(&random_run("raft", seed, &[]));
        let scenario = (1..40).find_map(hanging).expect("some seed is chosen");
        let text = scenario.to_string() + "at 0ms disk all slow by 600s\n";
        assert_eq!(judge_run(&text, CrossChecks::default()).expect("parses").broken.len(), 1);
    }
}
