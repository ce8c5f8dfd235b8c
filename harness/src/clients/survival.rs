//! The end of a store's run, which shows whether acknowledged writes survive: the clients stop, all
//! servers lose power, and a last client reads every key. The check of linearizability judges those
//! reads like any others.

use happens_before::diagram::duration_text;
use happens_before::explore::{CheckCounts, Tally};
use happens_before::language::{ChaosKind, Failures, OperationCall, Scenario, Span};
use happens_before::machine::{OperationKind, Text};
use happens_before::process::NodeId;
use happens_before::world::World;
use std::collections::BTreeSet;

/// The check's name.
pub const CHECK: &str = "Acknowledged writes survive";

/// The default workload. A `put` would hide a lost write, so nothing overwrites `y`.
pub const WORKLOAD: &str = "put x or get x or append y or get y";

/// The time that a run has for its last reads. If that is not enough, it is played again for longer.
pub const READS_US: u64 = 5_000_000;

/// The headings under which a tally counts the operations of each name, and their replies.
const REQUESTS: &str = "requests";
const REPLIES: &str = "replies";

/// The lines that end a run whose faults are over at `calm_us`. `reader` is the last client.
pub fn last_lines(scenario: &Scenario, reader: u16, calm_us: u64) -> Vec<String> {
    let at = format!("at {}", Span(calm_us));
    let mut lines: Vec<String> = scenario
        .clients()
        .filter(|it| it.every_us.is_some())
        .map(|it| format!("{at} kill {}", it.name))
        .collect();
    // A test that rules out such an outage may be of a store that keeps nothing on disk.
    let crashes_all = scenario.chaos().is_some_and(|(_, chaos)| {
        !chaos.keep_majority && (chaos.kinds.is_empty() || chaos.kinds.contains(&ChaosKind::Crash))
    });
    if crashes_all && scenario.failures() != Failures::CrashStop {
        lines.push(format!("{at} crash all"));
    }
    lines.push(format!("{at} restart all"));
    let calls = scenario.clients().flat_map(|client| client.operations);
    let keys: BTreeSet<&String> = calls.filter_map(|call| call.arguments.first()).collect();
    lines.extend(keys.into_iter().map(|key| {
        let read = OperationCall { name: "get".into(), arguments: vec![key.clone()] };
        format!("{at} c{reader} {read}")
    }));
    lines
}

/// Whether the last client, which does nothing else, still waits for its reads.
pub fn awaits_reads(world: &World) -> bool {
    let reader = world.kernel.ids().last().filter(|id| world.kernel.is_client(*id));
    let has_workload = |id: &NodeId| world.plan().workloads.iter().any(|it| it.client == *id);
    reader.filter(|id| !has_workload(id)).is_some_and(|id| world.members.outstanding(id) > 0)
}

/// A kind of operation that clients have asked for, and that was not answered in any run.
pub fn never_answered(tally: &Tally) -> Option<&str> {
    tally.rows(REQUESTS).map(|(name, _)| name).find(|name| tally.times(REPLIES, name) == 0)
}

/// Counts the verdict on a run without a violation, in which a server last started at `booted_us`.
pub fn count(world: &World, booted_us: u64, tally: &mut Tally) {
    let (mut written, mut read) = (BTreeSet::<Text>::new(), BTreeSet::new());
    for (index, operation) in world.members.history().iter().enumerate() {
        let Some(data) = world.members.operation_data(index) else { continue };
        tally.add_times(REQUESTS, data.kind.name(), 1);
        if operation.returned_us.is_none() {
            continue;
        }
        tally.add_times(REPLIES, data.kind.name(), 1);
        if data.written().is_some() {
            written.extend(data.key);
        } else if data.kind == OperationKind::Get && operation.invoked_us >= booted_us {
            read.extend(data.key);
        }
    }
    let mut counts = CheckCounts::default();
    match written.difference(&read).next() {
        Some(key) => {
            let waited = duration_text(world.kernel.now_us - booted_us);
            counts.reason =
                format!("no read of {key} was answered in the {waited} after the last restart");
        }
        None if written.is_empty() => counts.reason = "no write was acknowledged".into(),
        None if world.members.history_status().unknown => {
            (counts.unknown, counts.reason) =
                (1, "the search for a linearization ran out of budget".into());
        }
        None => counts.holds = 1,
    }
    counts.not_judged = 1 - counts.holds - counts.unknown;
    tally.add_check(CHECK, &counts);
}
