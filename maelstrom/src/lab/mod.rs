//! The Raft lab: the protocol `raft-lab`, which tests your own Raft as a key-value store. See
//! `docs/reference/raft-lab.md`.
//!
//! Its nodes and clients are those of the protocol `maelstrom`. A director replaces the random
//! workload: it plays scripts of faults and requests, and knows nothing about the nodes' own messages.
//!
//! Even with reports, the lab can miss these bugs:
//!
//! - A node stores its vote only if the request for it also raised its term.
//! - A node forgets its vote when it receives a heartbeat of the same term.
//! - A candidate becomes leader before its new term has been synced.
//! - A follower applies the same entries twice.
//! - A leader counts its own unsynced copy of an entry, but only after a truncation. The lab cannot
//!   tell which record holds which entry, so it sees this only if that leader then loses power.
//!
//! The rule of figure 8 never matters for a leader that appends a no-op and sends all missing
//! entries in one message: a follower that acknowledges an old entry acknowledges the no-op too.

mod acknowledgements;
mod coverage;
mod declare;
mod diagnosis;
mod director;
mod faults;
mod floods;
mod hints;
mod holds;
mod judge;
mod observer;
mod progress;
mod promises;
mod protocol;
mod quorums;
mod report;
mod roles;
mod safety;
mod script;
mod stages;
mod step_downs;
mod successions;
mod trail;
mod varied;
mod workload;

pub use coverage::Coverage;
pub use declare::DECLARATION;
pub use report::REPORT_MARKER;
pub use stages::{STAGES, Stage};
pub(crate) use {declare::check::PROGRESS, protocol::RaftLab, report::Reports};

use happens_before::check::{Judgement, Violation};
use happens_before::explore::vary::{Scope, Variation};
use happens_before::run::Run;
use happens_before::world::{Processes, World};

/// The protocol's description, in Markdown.
pub const README: &str = include_str!("README.md");

/// The result of one seed of a stage.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub enum Verdict {
    /// The test has finished, and no check is violated or unknown.
    Passed,
    /// The first violation. Its statement may end with a hint, which is also in its evidence.
    Failed(Violation),
    /// Why the test has no result. It may have seen a breach that a missing report could explain.
    Unknown(String),
}

pub(crate) fn processes(world: &World) -> Option<&Processes<RaftLab>> {
    world.members.as_any().downcast_ref()
}

/// The verdict so far. None while the test goes on, and for a world of another protocol.
pub fn verdict(world: &World) -> Option<Verdict> {
    let judge = processes(world)?.checker();
    if let Some(violation) = world.violations().first() {
        return Some(Verdict::Failed(violation.clone()));
    }
    judge.base.is_finished().then(|| why_unknown(world).map_or(Verdict::Passed, Verdict::Unknown))
}

/// Plays a run until it has a verdict, which is usually long before its end.
pub fn judge(run: &mut Run) -> Verdict {
    play(run, |_| {})
}

/// The same for a run whose faults are chosen within this scope. It also returns the scenario that
/// has them as lines.
pub fn judge_varied(run: &mut Run, scope: Scope) -> (Verdict, String) {
    let mut variation = Variation::new(scope, run.world_mut());
    let verdict = play(run, |world| variation.react(world, crate::message_type));
    let (text, parsed) = (run.text().to_string(), run.parsed().clone());
    (verdict, variation.scenario(&text, &parsed, run.world_mut()))
}

fn play(run: &mut Run, mut react: impl FnMut(&mut World)) -> Verdict {
    loop {
        if let Some(verdict) = verdict(run.world()) {
            return verdict;
        }
        react(run.world_mut());
        let (steps, next_us) = (run.steps(), run.next_time());
        if !next_us.is_some_and(|us| run.step_until(us) || run.steps() > steps) {
            let limit = run.limit().map(|limit| format!("the run reached {limit}"));
            let why = limit.or_else(|| why_unknown(run.world()));
            return Verdict::Unknown(why.unwrap_or_else(|| "the test has not finished".into()));
        }
    }
}

fn why_unknown(world: &World) -> Option<String> {
    processes(world)?;
    (0..=declare::check::PROMISES).find_map(|check| match world.last_judgement(check) {
        Judgement::Unknown(why) => Some(why),
        _ => None,
    })
}
