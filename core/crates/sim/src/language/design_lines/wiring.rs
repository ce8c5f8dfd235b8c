//! Checks how a design's parts are connected: paths that disagree, and loose ends.

use super::Mistake;
use super::build::Built;
use super::names::suggest_name;
use crate::design::{PartId, PartKind, TypeId, Verb};
use crate::language::diagnose::Diagnostic;
use alloc::collections::BTreeSet;
use alloc::string::String;
use alloc::vec::Vec;
use alloc::{format, vec};

type Reached = BTreeSet<(PartId, TypeId)>;

impl Built<'_> {
    /// The errors in the wiring. Those that may only follow from another are left out.
    pub(super) fn wiring_errors(&self) -> Vec<Diagnostic> {
        let parts = 0..self.parts.len();
        let mut errors: Vec<_> = parts.clone().filter_map(|id| self.wrong_shares(id)).collect();
        if let Some(error) = self
            .endless_request()
            .or_else(|| self.conflicting_path())
            .or_else(|| self.count_without_keys())
        {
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
        errors.extend(unused);
        errors
    }

    pub(super) fn name(&self, part: PartId) -> &str {
        &self.design.parts[part].name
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
}
