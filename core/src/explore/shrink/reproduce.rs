//! Runs a candidate scenario to see whether it reproduces a failure. For speed it makes no
//! cross-checks and keeps no trace.

use crate::explore::promises::promises;
use crate::language::Scenario;
use crate::protocols::Registered;
use crate::run::{PLAY_US, world_of};
use alloc::vec::Vec;

/// The failure that a smaller scenario must reproduce.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Failure {
    /// The index of the violated check in the declaration.
    pub check: u8,
    /// Other checks that the original run violates no later than that one. A smaller run may
    /// violate these too.
    pub also_violated: Vec<u8>,
    /// Whether the check is promised for the original scenario. If so, it must be promised for each
    /// smaller one.
    pub promised: bool,
}

/// The point at which a run reproduced the failure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Hit {
    /// The virtual time of the violation.
    pub time_us: u64,
    /// The number of steps up to the violation.
    pub steps: u64,
}

/// How far a candidate is run.
#[derive(Clone, Copy, Debug)]
pub(super) struct Limit {
    pub time_us: u64,
    pub steps: u64,
    /// Whether to continue after the violation, to make sure that no other check is violated later.
    pub to_end: bool,
}

/// Runs a scenario. Returns where it reproduces the failure, if it does, and the number of steps
/// taken. A violation of any other check makes it a different failure.
pub(super) fn reproduce(
    scenario: &Scenario,
    protocol: &Registered,
    failure: &Failure,
    limit: Limit,
) -> (Option<Hit>, u64) {
    if failure.promised && !promises(scenario, protocol.declaration, failure.check.into()) {
        return (None, 0);
    }
    let mut world = world_of(scenario, protocol);
    let until_us = scenario.end_us().unwrap_or(PLAY_US).min(limit.time_us);
    let mut hit = None;
    loop {
        world.kernel.out.clear();
        let steps = world.kernel.steps;
        let is_other =
            |check: u8| check != failure.check && !failure.also_violated.contains(&check);
        if world.violations().iter().any(|violation| is_other(violation.check)) {
            return (None, steps);
        }
        if hit.is_none() && world.violations().iter().any(|v| v.check == failure.check) {
            hit = Some(Hit { time_us: world.kernel.now_us, steps });
        }
        if hit.is_some() && !limit.to_end || steps >= limit.steps || world.is_overloaded() {
            return (hit, steps);
        }
        match world.next_time().filter(|&next_us| next_us <= until_us) {
            Some(_) => world.step(),
            None => return (hit, steps),
        };
    }
}
