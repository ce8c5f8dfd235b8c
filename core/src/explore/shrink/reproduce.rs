//! Runs a candidate scenario to see whether it reproduces a failure. For speed it makes no
//! cross-checks and keeps no trace.

use crate::explore::promises::promises;
use crate::language::{Kind, Scenario};
use crate::protocols::Registered;
use crate::run::{Judge, world_of};
use crate::world::World;
use alloc::boxed::Box;
use alloc::vec::Vec;

/// The failure that a smaller scenario must reproduce.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Failure {
    pub of: Subject,
    /// Other checks that the original run violates before it fails. A smaller run may violate these
    /// too.
    pub also_violated: Vec<u8>,
}

/// What fails.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Subject {
    /// The check with this index. If it is promised for the original scenario, it must be promised
    /// for each smaller one.
    Check { check: u8, is_promised: bool },
    /// An `expect`, `always` or `never` line.
    Line(Box<Kind>),
    /// Something that only the caller can judge.
    External,
}

impl Failure {
    pub fn check(&self) -> Option<u8> {
        match self.of {
            Subject::Check { check, .. } => Some(check),
            _ => None,
        }
    }

    fn is_different_in(&self, world: &World) -> bool {
        let is_other = |check| Some(check) != self.check() && !self.also_violated.contains(&check);
        world.violations().iter().any(|violation| is_other(violation.check))
    }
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
    let check = match failure.of {
        Subject::Check { check, is_promised }
            if !is_promised || promises(scenario, protocol.declaration, check.into()) =>
        {
            check
        }
        Subject::Line(_) => {
            let (world, failed) = first_failed_line(scenario, protocol, limit);
            let hit = failed.filter(|_| !failure.is_different_in(&world)).map(|(_, hit)| hit);
            return (hit, world.kernel.steps);
        }
        _ => return (None, 0),
    };
    let mut world = world_of(scenario, protocol);
    let until_us = scenario.length_us().min(limit.time_us);
    let mut hit = None;
    world.play_until(until_us, |world| {
        let steps = world.kernel.steps;
        if hit.is_none() && world.violations().iter().any(|v| v.check == check) {
            hit = Some(Hit { time_us: world.kernel.now_us, steps });
        }
        failure.is_different_in(world) || hit.is_some() && !limit.to_end || steps >= limit.steps
    });
    (hit.filter(|_| !failure.is_different_in(&world)), world.kernel.steps)
}

/// Runs a scenario until one of its `expect`, `always` or `never` lines fails. Returns the world at
/// that point, with the line's number.
pub(super) fn first_failed_line(
    scenario: &Scenario,
    protocol: &Registered,
    limit: Limit,
) -> (World, Option<(u32, Hit)>) {
    let mut world = world_of(scenario, protocol);
    let mut judge = Judge::new(scenario, protocol.declaration, &world);
    let end_us = scenario.length_us();
    let until_us = end_us.min(limit.time_us);
    world.play_until(until_us, |world| {
        if world.kernel.steps >= limit.steps || world.is_overloaded() {
            return true;
        }
        judge.after(&world.kernel.out, world);
        let next_us = world.next_time().filter(|&next_us| next_us <= until_us);
        judge.before(next_us.unwrap_or(until_us + 1), world);
        if next_us.is_none() && until_us == end_us {
            judge.finish(end_us, world);
        }
        judge.first_failed_line().is_some()
    });
    let steps = world.kernel.steps;
    let failed = judge.first_failed_line().map(|(line, time_us)| (line, Hit { time_us, steps }));
    (world, failed)
}
