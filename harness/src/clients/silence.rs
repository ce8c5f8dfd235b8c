//! Notices a store that has stopped answering. Its silence would otherwise pass every check, because
//! an operation without a reply contradicts nothing.

use super::survival;
use crate::play::{Detector, Finding};
use crate::properties::calm_clause;
use happens_before::machine::{OperationKind, Text};
use happens_before::run::seconds;
use happens_before::world::World;
use std::collections::{BTreeMap, BTreeSet};

/// The name of the check that a silent store violates.
pub const CHECK: &str = "Clients are answered";

/// A store must answer within this time after the last fault.
pub const DEADLINE_US: u64 = 60_000_000;

/// Clients that have had no reply for this long may have a store that is stuck.
pub const SUSPICIOUS_US: u64 = 1_000_000;

/// An operation that begins this soon after the last fault has had nearly all of the deadline. An answer
/// this soon may have been on its way already.
const EARLY_US: u64 = 5_000_000;

/// A correct store may drop a write, which its client then gives up, but not this many in a row.
const GIVEN_UP_MAX: usize = 20;

pub const ADVICE: &str = "A request needs `io.reply` at the server that has it, within the time of \
                          `.line(\"set client-timeout 500ms\")`, and a redirect is no reply. Leave out of `.workload(…)` what the \
                          store does not support.";

/// The operations of one kind on one key.
#[derive(Default)]
struct Series {
    is_read: bool,
    /// When the latest reply came.
    answered_us: Option<u64>,
    /// When each operation since that reply began.
    unanswered_us: Vec<u64>,
    /// When the oldest operation began that a client still waits for.
    awaited_us: Option<u64>,
}

/// Each series up to this time, by the name of its operation and its key.
fn all_series(world: &World, until_us: u64) -> BTreeMap<(String, Text), Series> {
    let mut all = BTreeMap::<_, Series>::new();
    let awaited: BTreeSet<_> = world.awaited().map(|it| (it.id.client, it.id.number)).collect();
    let history = world.members.history().iter().enumerate();
    for (index, operation) in history.take_while(|(_, it)| it.invoked_us <= until_us) {
        let Some(data) = world.members.operation_data(index) else { continue };
        let Some(key) = data.key else { continue };
        let series = all.entry((data.kind.name().to_string(), key)).or_default();
        series.is_read = data.kind == OperationKind::Get;
        if awaited.contains(&(operation.id.client, operation.id.number)) {
            series.awaited_us.get_or_insert(operation.invoked_us);
        }
        match operation.returned_us.filter(|us| *us <= until_us) {
            Some(us) => series.answered_us = series.answered_us.max(Some(us)),
            None => series.unanswered_us.push(operation.invoked_us),
        }
    }
    for Series { answered_us, unanswered_us, .. } in all.values_mut() {
        unanswered_us.retain(|us| Some(*us) >= *answered_us);
    }
    all
}

/// Whether, at `now_us`, some kind of operation has had no reply since it was tried before `since_us`.
pub fn is_silent(world: &World, since_us: u64, now_us: u64) -> bool {
    let all = all_series(world, now_us);
    all.values().any(|it| it.unanswered_us.first().is_some_and(|us| *us < since_us))
}

/// Whether, at `now_us`, a store has answered a request from after `calm_us`, and is not silent.
pub fn is_serving(world: &World, calm_us: u64, now_us: u64) -> bool {
    let mut recent = world.members.history().iter().rev().take_while(|it| it.invoked_us > calm_us);
    recent.any(|it| it.returned_us.is_some())
        && !is_silent(world, now_us.saturating_sub(SUSPICIOUS_US), now_us)
}

/// The failure of a store that has had no fault from `calm_us` up to its [deadline](DEADLINE_US), if it
/// has not answered some kind of operation in all that time.
pub fn judge(world: &World, calm_us: u64) -> Option<Finding> {
    let all = all_series(world, u64::MAX);
    let ((name, key), series) = all.iter().find(|(_, it)| {
        let attempts = it.unanswered_us.iter().filter(|us| **us >= calm_us).count();
        let is_awaited = it.awaited_us.is_some_and(|us| us <= calm_us + EARLY_US);
        it.answered_us < Some(calm_us + EARLY_US) && (is_awaited || attempts > GIVEN_UP_MAX)
    })?;
    let advice = match series.answered_us {
        Some(us) => format!("The last one was answered at {}.", seconds(us)),
        None => ADVICE.to_string(),
    };
    let lately = if series.answered_us >= Some(calm_us) { " any more" } else { "" };
    let calm = calm_clause(world, calm_us..calm_us + DEADLINE_US);
    let silence = format!("was answered{lately}, although {calm}. {advice}");
    let has_writes = all.values().any(|it| !it.is_read && it.answered_us.is_some());
    let (check, statement) = match has_writes && series.is_read && survival::awaits_reads(world) {
        true => {
            (survival::CHECK, format!("This cannot be shown, because no read of {key} {silence}"))
        }
        false => (CHECK, format!("No “{name} {key}” {silence}")),
    };
    let found = Finding::new(check, statement, calm_us + DEADLINE_US, Detector::Deadline);
    Some(Finding { since_us: Some(calm_us), ..found })
}
