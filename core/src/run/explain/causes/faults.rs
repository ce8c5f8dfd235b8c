//! Finds out which faults were necessary for a failure, by replaying the scenario without each one.

use super::past::CausalPast;
use super::{Failure, Recurs};
use crate::language::{Action, Kind, Scenario};
use crate::process::NodeId;
use crate::run::Run;
use crate::run::expand_chaos;
use crate::world::{EventId, LineClass, NO_NODE, TraceEventKind};
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;

/// No more faults than this are replayed.
const TESTS_MAX: usize = 40;

/// A fault that took effect before the failure.
pub(super) struct Fault {
    /// The event at which its line acted. A setting that applies from the start has none.
    pub event: Option<EventId>,
    pub action: Action,
    /// Its line in the run's scenario. All the faults of a `chaos` line have that line.
    pub line: u32,
    /// The nodes that it affected.
    pub nodes: Vec<NodeId>,
    /// Whether it hit the network, or a node whose later events the failure depends on.
    pub is_related: bool,
    /// Whether the failure goes away without it. `None` if no replay has told.
    pub is_necessary: Option<bool>,
    /// Its line once `chaos` is written out.
    own_line: u32,
}

/// The faults before a failure, those most likely to explain it first.
pub(super) fn test(run: &Run, failure: &Failure, past: &CausalPast, recurs: Recurs) -> Vec<Fault> {
    let scenario = expand_chaos(run.parsed(), run.declaration());
    let mut faults = applied(run, &scenario, failure, past);
    faults.reverse();
    faults.extend(initial(run, &scenario));
    faults.order_by_key(|fault| {
        let is_forced_timeout = matches!(fault.action, Action::Timeout(_));
        let is_at_witness = fault.nodes.iter().any(|node| failure.nodes.contains(node));
        (is_forced_timeout, !fault.is_related, !is_at_witness, u32::MAX - fault.event.unwrap_or(0))
    });
    // If the unchanged scenario does not fail again, a replay that passes proves nothing.
    if faults.is_empty() || recurs(&scenario) != Some(true) {
        return faults;
    }
    for fault in faults.iter_mut().take(TESTS_MAX) {
        let mut without = scenario.clone();
        without.statements[fault.own_line as usize - 1].kind = Kind::Blank;
        fault.is_necessary = recurs(&without).map(|recurs| !recurs);
    }
    faults
}

/// The last execution of each line that is a fault, in order of time.
fn applied(run: &Run, scenario: &Scenario, failure: &Failure, past: &CausalPast) -> Vec<Fault> {
    let plans = [run.world().plan(), &run.plan_of(scenario)];
    let mut faults: Vec<Fault> = Vec::new();
    let events = run.trace.known(0..failure.event);
    for (id, event) in events.filter(|(_, it)| it.what == TraceEventKind::Line) {
        let rank = event.a as usize;
        let [Some((line, action)), Some((own_line, _))] = plans.map(|plan| match event.sub {
            class if class == LineClass::At as u8 => {
                plan.at.get(rank).map(|it| (it.line, it.action.clone()))
            }
            class if class == LineClass::When as u8 => {
                plan.when.get(rank).map(|it| (it.line, it.action.clone()))
            }
            _ => {
                plan.fates.get(rank).map(|it| (it.line, Action::Fate(it.fate, it.message.clone())))
            }
        }) else {
            continue;
        };
        let (skips, effects): (Vec<_>, Vec<_>) =
            run.effects_of(id).partition(|(_, it)| it.what == TraceEventKind::Skipped);
        let is_idle = effects.is_empty() && !skips.is_empty();
        if is_idle || !scenario.is_fault(&scenario.statements[own_line as usize - 1].kind) {
            continue;
        }
        let mut nodes: Vec<NodeId> = effects.iter().map(|(_, it)| it.node).collect();
        nodes.push(event.node);
        nodes.retain(|node| *node != NO_NODE);
        nodes.order();
        nodes.dedup();
        let is_related = nodes.is_empty()
            || matches!(action, Action::Fate(..))
            || effects.iter().any(|(id, it)| it.peer != NO_NODE || past.includes(*id, it));
        faults.retain(|it| it.own_line != own_line);
        let event = Some(id);
        faults.push(Fault { event, action, line, nodes, is_related, is_necessary: None, own_line });
    }
    faults
}

/// The faults of the network that apply from the start, such as a rate of loss.
fn initial(run: &Run, scenario: &Scenario) -> Vec<Fault> {
    let fault = |(own_line, kind): (u32, &Kind)| {
        let Kind::Network { link, setting } = kind else { return None };
        let (line, _) = run.parsed().lines().find(|(_, other)| *other == kind)?;
        scenario.is_fault(kind).then(|| Fault {
            event: None,
            action: Action::Network(link.clone(), *setting),
            line,
            nodes: Vec::new(),
            is_related: false,
            is_necessary: None,
            own_line,
        })
    };
    scenario.lines().filter_map(fault).collect()
}
