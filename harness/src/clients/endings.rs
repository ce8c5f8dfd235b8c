//! Plays a store's run again with other endings. The last power cut restarts every server, so it also
//! cures one that is stuck, and only an ending without it can show that.

use super::{is_store, silence};
use crate::Harness;
use happens_before::language::{Action, Kind, Scenario, Statement};
use happens_before::world::Protocol;

/// Clients that have had no reply for this long when the faults end are worth another run.
pub const SUSPICIOUS_US: u64 = 1_000_000;

/// When the faults of a generated scenario are over, which is the time of its last lines.
pub fn calm_us(scenario: &Scenario) -> u64 {
    let times = scenario.lines().filter_map(|(_, kind)| match kind {
        Kind::At { time_us, .. } => Some(*time_us),
        _ => None,
    });
    times.max().unwrap_or(0)
}

/// The scenario without those of its last lines that have such an action. `None` if it has none.
fn without_last(scenario: &Scenario, is_left_out: fn(&Action) -> bool) -> Option<Scenario> {
    let (calm_us, mut changed) = (calm_us(scenario), scenario.clone());
    changed.statements.retain(|it| {
        !matches!(&it.kind, Kind::At { time_us, action } if *time_us == calm_us && is_left_out(action))
    });
    (changed.statements.len() < scenario.statements.len()).then_some(changed)
}

/// The same run without its last power cut, if it has one.
pub fn without_power_cut(scenario: &Scenario) -> Option<String> {
    without_last(scenario, |it| matches!(it, Action::Crash(_))).map(|it| it.to_string())
}

/// The same run, in which the clients go on after the faults for as long as a store may stay silent.
pub fn with_clients_going_on(scenario: &Scenario) -> Option<String> {
    let mut changed = without_last(scenario, |it| !matches!(it, Action::Restart(_)))?;
    changed.statements.retain(|it| !matches!(it.kind, Kind::End(_)));
    let end_us = calm_us(scenario) + silence::DEADLINE_US + 1_000;
    changed.statements.push(Statement::new(Kind::End(end_us)));
    Some(changed.to_string())
}

impl<P: Protocol> Harness<P> {
    /// Whether the harness ends each run with its own last lines for a store.
    pub(crate) fn has_last_reads(&self) -> bool {
        is_store(P::DECLARATION) && self.scenario.is_none() && self.own_clients() > 0
    }
}
