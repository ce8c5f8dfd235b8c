//! Checks how a design's parts are connected: paths that disagree, cycles, loose ends and fan-out.

use super::Mistake;
use super::build::Built;
use super::names::suggest_name;
use super::steps::joined;
use crate::design::{Design, FAN_OUT_MAX, PartId, PartKind, Stage, Step, TypeId, Verb};
use crate::language::diagnose::{Diagnostic, Location};
use alloc::collections::BTreeSet;
use alloc::string::String;
use alloc::vec::Vec;
use alloc::{format, vec};

type Reached = BTreeSet<(PartId, TypeId)>;

/// A call or a delivery that a line asks for.
struct Edge {
    from: PartId,
    to: PartId,
    line: u32,
    location: Location,
}

impl Built<'_> {
    /// The errors in the wiring. Those that may only follow from another are left out.
    pub(super) fn wiring_errors(&self) -> Vec<Diagnostic> {
        let parts = 0..self.parts.len();
        let mut errors: Vec<_> = parts.clone().filter_map(|id| self.wrong_shares(id)).collect();
        if let Some(error) = self.cycle().or_else(|| self.conflicting_path()) {
            errors.push(error);
            return errors;
        }
        let (reached, calls) = (self.design.reached(), self.design.calls());
        let handlers = 0..self.handlers.len();
        let unused: Vec<_> = handlers.filter_map(|it| self.unused_handler(it, &reached)).collect();
        if unused.is_empty() {
            let is_connected = |id| calls.iter().any(|call| call.from == id || call.to == id);
            errors.extend(parts.filter_map(|id| self.loose_end(id, is_connected(id))));
        }
        errors.extend(unused.into_iter().chain(self.excessive_fan_out()));
        errors
    }

    fn name(&self, part: PartId) -> &str {
        &self.design.parts[part].name
    }

    fn edges(&self) -> Vec<Edge> {
        let mut edges = Vec::new();
        let mut add = |from, step: &Step, line, location| {
            // A purge goes no further, so a service may purge the CDN in front of it.
            let to = step.target.filter(|to| step.verb != Verb::Delete || *to == from);
            edges.extend(to.map(|to| Edge { from, to, line, location }));
        };
        for (route, (number, line)) in self.design.routes.iter().zip(&self.routes) {
            let mut from = route.users;
            for (hop, written) in route.path.iter().zip(&line.path) {
                add(from, hop, *number, written.origin.0);
                from = hop.target.unwrap_or(from);
            }
        }
        for (handler, (number, line)) in self.design.handlers.iter().zip(&self.handlers) {
            if self.design.parts[handler.part].kind == PartKind::Worker
                && let Some(word) = &line.request_type
                && let Some(queue) = self.design.part_named(&word.text)
            {
                add(queue, &Step::new(Verb::Call, Some(handler.part)), *number, word.origin.0);
            }
            let steps = handler.stages.iter().flat_map(Stage::steps);
            for (step, written) in steps.zip(line.stages.iter().flatten().flatten()) {
                add(handler.part, step, *number, written.origin.0);
            }
        }
        edges
    }

    /// Adds the edges one by one, and blames the first that closes a cycle.
    fn cycle(&self) -> Option<Diagnostic> {
        let mut callees = vec![Vec::new(); self.parts.len()];
        for Edge { from, to, line, location } in self.edges() {
            if callees[from].contains(&to) {
                continue;
            }
            if let Some(mut cycle) = find_path(&callees, to, from, &mut vec![false; callees.len()])
            {
                cycle.push(to);
                let cycle = joined(&cycle, " -> ", |part| self.name(*part).into());
                let message = format!("this closes a cycle of calls: {cycle}.");
                let hint = "Remove one of these calls, or send it to a part of its own.";
                return Some(Mistake::new(location, message, hint).on(line));
            }
            callees[from].push(to);
        }
        None
    }

    /// A part knows only a request's type, so all paths of one type must continue alike from it.
    fn conflicting_path(&self) -> Option<Diagnostic> {
        let mut seen = vec![vec![None; self.parts.len()]; self.design.types.len()];
        for (route, (number, line)) in self.design.routes.iter().zip(&self.routes) {
            for (index, hop) in route.path.iter().enumerate() {
                let Some(part) = hop.target.filter(|_| hop.verb == Verb::Call) else { continue };
                let request_type = hop.request_type.unwrap_or(route.request_type);
                let next = route.path.get(index + 1);
                let (first, other) = *seen[request_type][part].get_or_insert((*number, next));
                if other != next {
                    let (part, name) = (self.name(part), &self.design.types[request_type]);
                    let message =
                        format!("line {first} gives “{name}” a different path from {part} on.");
                    let hint = "Make the two paths agree, or rename one of the requests.";
                    return Some(
                        Mistake::new(line.path[index].origin.0, message, hint).on(*number),
                    );
                }
            }
        }
        None
    }

    /// The error if requests reach an `on` line's part, but none of them follows the line.
    fn unused_handler(&self, index: usize, reached: &Reached) -> Option<Diagnostic> {
        let (design, (number, line)) = (&self.design, self.handlers[index]);
        let (handler, part) = (&design.handlers[index], &line.part);
        let arriving = reached.range((handler.part, 0)..(handler.part + 1, 0)).map(|it| it.1);
        let follows = |id| match handler.request_type {
            Some(own) => own == id,
            None => design.handler(handler.part, id) == Some(handler),
        };
        let names: Vec<&str> = arriving.clone().map(|id| design.types[id].as_str()).collect();
        let is_worker = design.parts[handler.part].kind == PartKind::Worker;
        if is_worker || names.is_empty() || arriving.clone().any(follows) {
            return None;
        }
        let mistake = match &line.request_type {
            Some(word) => word.mistake(
                format!("no request of the type “{word}” reaches {part}."),
                suggest_name(&word.text, &names),
            ),
            None => part.mistake(
                format!("every request that reaches {part} has an on line of its own."),
                "Remove this line.",
            ),
        };
        Some(mistake.on(number))
    }

    fn loose_end(&self, id: PartId, is_connected: bool) -> Option<Diagnostic> {
        let ((number, name), kind) = (self.parts[id], self.design.parts[id].kind);
        let unconnected = |why: &str| format!("{name} is not connected: {why}.");
        let (message, hint): (String, String) = match (kind, Verb::usual_for(kind)) {
            (PartKind::Queue, _) if is_connected && self.design.subscribers(id).is_empty() => (
                format!("no worker takes messages from the queue {name}."),
                format!("Add two lines: “part NAME worker” and “on NAME {name}: work”."),
            ),
            _ if is_connected || kind == PartKind::Region => return None,
            (PartKind::Users, _) => (
                unconnected("these users make no requests"),
                format!("Add a line: request {name} view -> PART"),
            ),
            (_, Some(verb)) => (
                unconnected("no request reaches it"),
                format!("Put it in a request's path, or add the step “{} {name}”.", verb.word()),
            ),
            (_, None) => (
                unconnected("no message reaches it"),
                format!(
                    "It needs “on {name} QUEUE: work”, and a part that publishes to that queue."
                ),
            ),
        };
        Some(name.mistake(message, hint).on(number))
    }

    fn excessive_fan_out(&self) -> Option<Diagnostic> {
        let design = &self.design;
        let mut known = vec![vec![None; design.types.len()]; design.parts.len()];
        let (_, (number, line)) = design.routes.iter().zip(&self.routes).find(|(route, _)| {
            fan_out(design, route.users, route.request_type, &mut known) > FAN_OUT_MAX
        })?;
        let name = &line.request_type;
        let message = format!("one “{name}” request can lead to more than {FAN_OUT_MAX} calls.");
        let hint =
            "The calls of one layer multiply those of the next. Lower a number after “times”.";
        Some(name.mistake(message, hint).on(*number))
    }
}

/// The parts on some path between two parts, including both.
fn find_path(
    callees: &[Vec<PartId>],
    from: PartId,
    to: PartId,
    seen: &mut [bool],
) -> Option<Vec<PartId>> {
    if from == to {
        return Some(vec![to]);
    }
    if core::mem::replace(&mut seen[from], true) {
        return None;
    }
    let mut path = callees[from].iter().find_map(|next| find_path(callees, *next, to, seen))?;
    path.insert(0, from);
    Some(path)
}

/// The most calls and deliveries that follow from one request at a part, without retries. It stops
/// counting just past the limit. The design must have no cycle.
fn fan_out(design: &Design, part: PartId, id: TypeId, known: &mut [Vec<Option<u64>>]) -> u64 {
    if let Some(calls) = known[part][id] {
        return calls;
    }
    let stages = design.stages(part, id);
    let steps = stages.iter().flat_map(Stage::steps).filter(|step| step.target.is_some());
    // A queue has no steps, and delivers once to each worker.
    let times = steps.map(|step| u64::from(step.times)).chain(core::iter::repeat(1));
    let mut calls = 0;
    for ((to, id, verb), times) in design.successors(part, id).into_iter().zip(times) {
        let further = if verb == Verb::Delete { 0 } else { fan_out(design, to, id, known) };
        calls = (calls + times * (1 + further)).min(FAN_OUT_MAX + 1);
    }
    known[part][id] = Some(calls);
    calls
}
