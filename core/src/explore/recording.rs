//! Runs a scenario and records what its lines and random draws did, so that it can be frozen.

use crate::language::{Action, NodeName, Scenario, Selector};
use crate::process::NodeId;
use crate::protocols::Registered;
use crate::run::{EVENTS_MAX, world_of};
use crate::world::{EventId, Kernel, LineClass, TraceEvent, TraceEventKind, World};
use alloc::vec::Vec;

/// Everything that happened in a run.
pub(super) struct Recording {
    pub trace: Vec<TraceEvent>,
    /// The world at the end.
    pub world: World,
    /// What each `at` line did, in the order in which they ran.
    pub lines: Vec<LineEffect>,
    /// The messages that `reorder` delayed: each one's send event and its extra delay in
    /// microseconds.
    pub reordered: Vec<(EventId, u64)>,
}

/// What an `at` line did.
pub(super) struct LineEffect {
    /// Its line number.
    pub line: u32,
    /// Its action with node names in place of selectors, or `None` if it had no effect.
    pub action: Option<Action>,
}

/// Runs a scenario up to `until_us` and records it.
pub(super) fn record(scenario: &Scenario, protocol: &Registered, until_us: u64) -> Recording {
    let mut world = world_of(scenario, protocol);
    let mut trace = core::mem::take(&mut world.kernel.out);
    let mut lines: Vec<LineEffect> = Vec::new();
    let mut reordered = reordered_since(0, &trace, &world);
    while let Some(next_us) = world.next_time().filter(|&next_us| next_us <= until_us) {
        if trace.len() >= EVENTS_MAX || world.is_overloaded() {
            break;
        }
        // A line runs before every other event at the same time.
        let rank = lines.len();
        let line = world.plan().at.get(rank).filter(|line| line.time_us == next_us).cloned();
        // A selector is resolved at the time of its line.
        world.kernel.now_us = next_us;
        let resolved = line.map(|line| (line.line, resolve(&world, &line.action, rank as u32)));
        let first = trace.len();
        world.step();
        trace.append(&mut world.kernel.out);
        reordered.extend(reordered_since(first, &trace, &world));
        let Some((number, action)) = resolved else { continue };
        let skipped = |e: &TraceEvent| {
            e.what == TraceEventKind::Skipped && e.sub == LineClass::At as u8 && e.a == rank as u32
        };
        let action = if trace[first..].iter().any(skipped) {
            None
        } else if world.kernel.roster().is_some() {
            Some(action)
        } else {
            Some(narrow_to_affected(action, &trace, first as EventId, &world.kernel))
        };
        lines.push(LineEffect { line: number, action });
    }
    Recording { trace, world, lines, reordered }
}

/// The messages that `reorder` delayed, among those sent from index `first` of the trace on.
fn reordered_since(first: usize, trace: &[TraceEvent], world: &World) -> Vec<(EventId, u64)> {
    let mut reordered = Vec::new();
    for (id, event) in trace.iter().enumerate().skip(first) {
        if event.what != TraceEventKind::Send {
            continue;
        }
        let settings = world.kernel.links.settings_of(event.node, event.peer);
        if settings.reorder_ppm == 0 {
            continue;
        }
        let same_link = |e: &&TraceEvent| {
            e.what == TraceEventKind::Send && (e.node, e.peer) == (event.node, event.peer)
        };
        let now = trace[..=id].iter().rev().take_while(|e| e.time_us == event.time_us);
        let rank = now.filter(same_link).count() as u64;
        let by_us = world.kernel.reorder_delay_us(event.node, event.peer, rank, &settings);
        if by_us > 0 {
            reordered.push((id as EventId, by_us));
        }
    }
    reordered
}

/// Replaces an action's selectors with the nodes that they select now.
fn resolve(world: &World, action: &Action, rank: u32) -> Action {
    let line = (LineClass::At, rank);
    let names = |selector: &Selector| -> Vec<NodeName> {
        // The name of a part or region is as explicit as a list of its nodes.
        if let (Selector::Names(names), Some(_)) = (selector, world.kernel.roster()) {
            return names.clone();
        }
        world.selected(selector, line).into_iter().map(|id| world.kernel.node_name(id)).collect()
    };
    let mut action = action.clone();
    if let Some(selector) = action.selector_mut() {
        *selector = Selector::Names(names(selector));
    } else if let Action::Isolate(selector) = &mut action {
        *selector = Selector::Names(names(selector));
    } else if let Action::Partition(groups) = &mut action {
        let mut seen: Vec<NodeName> = Vec::new();
        for group in groups.iter_mut() {
            let mut members = names(group);
            members.retain(|name| !seen.contains(name));
            seen.extend_from_slice(&members);
            *group = Selector::Names(members);
        }
        groups.retain(|group| *group != Selector::Names(Vec::new()));
    }
    action
}

/// Narrows an action to the nodes that it affected.
fn narrow_to_affected(
    mut action: Action,
    trace: &[TraceEvent],
    line: EventId,
    kernel: &Kernel,
) -> Action {
    let is_timeout = matches!(action, Action::Timeout(_));
    if let (Some(Selector::Names(selected)), false) = (action.selector_mut(), is_timeout) {
        let affected = affected_nodes(trace, line);
        if !affected.is_empty() {
            selected.retain(|name| affected.iter().any(|id| kernel.node_name(*id) == *name));
        }
    }
    action
}

/// The nodes that a line affected, given the event at which it ran.
pub(super) fn affected_nodes(trace: &[TraceEvent], line: EventId) -> Vec<NodeId> {
    let mut nodes = Vec::new();
    for event in &trace[line as usize..] {
        if event.time_us > trace[line as usize].time_us {
            break;
        }
        let is_effect = matches!(
            event.what,
            TraceEventKind::Crash
                | TraceEventKind::Kill
                | TraceEventKind::Wipe
                | TraceEventKind::Restart
                | TraceEventKind::Pause
                | TraceEventKind::Suspend
                | TraceEventKind::Resume
                | TraceEventKind::Slow
                | TraceEventKind::Drift
                | TraceEventKind::Step
                | TraceEventKind::Slew
                | TraceEventKind::Disk
                | TraceEventKind::Timer
        );
        if event.cause == line && is_effect && !nodes.contains(&event.node) {
            nodes.push(event.node);
        }
    }
    nodes
}
