//! Follows each request through a design, and checks that it comes to an end within the limits.
//!
//! A part knows only a request's type, so a request loops if it reaches one part twice with one
//! type. A callback with another type is no loop.

use super::Mistake;
use super::build::Built;
use super::steps::joined;
use crate::design::{DEPTH_MAX, Design, FAN_OUT_MAX, PartId, PartKind, Stage, TypeId, Verb};
use crate::language::diagnose::{Diagnostic, Location};
use alloc::vec::Vec;
use alloc::{format, vec};

/// A part, and the type that a request has there.
type Visit = (PartId, TypeId);

/// What follows from one visit, without retries.
#[derive(Clone, Copy, Default)]
struct FanOut {
    /// The most calls and deliveries in all.
    calls: u64,
    /// The most of them that are nested in each other.
    depth: usize,
}

enum Excess {
    /// Each of these visits leads to the next, and the last to the first.
    Cycle(Vec<Visit>),
    Calls,
    Depth,
}

/// A depth-first search that takes each visit once. [`DEPTH_MAX`] bounds its recursion.
struct Search<'a> {
    design: &'a Design,
    known: Vec<Vec<Option<FanOut>>>,
    path: Vec<Visit>,
}

impl Search<'_> {
    fn follow(&mut self, (part, id): Visit) -> Result<FanOut, Excess> {
        if let Some(start) = self.path.iter().position(|it| *it == (part, id)) {
            return Err(Excess::Cycle(self.path.split_off(start)));
        }
        let known = self.known[part][id];
        if self.path.len() + known.unwrap_or_default().depth > DEPTH_MAX {
            return Err(Excess::Depth);
        } else if let Some(fan_out) = known {
            return Ok(fan_out);
        }
        let stages = self.design.stages(part, id);
        let steps = stages.iter().flat_map(Stage::steps).filter(|step| step.target.is_some());
        // A queue has no steps, and delivers once to each worker.
        let times = steps.map(|step| u64::from(step.times)).chain(core::iter::repeat(1));
        let mut sum = FanOut::default();
        self.path.push((part, id));
        for ((to, id, verb), times) in self.design.successors(part, id).into_iter().zip(times) {
            // A purge goes no further, so a service may purge the CDN in front of it.
            let is_purge = verb == Verb::Delete && to != part;
            let further = if is_purge { FanOut::default() } else { self.follow((to, id))? };
            sum.calls += times * (1 + further.calls);
            sum.depth = sum.depth.max(usize::from(!is_purge) + further.depth);
            if sum.calls > FAN_OUT_MAX {
                return Err(Excess::Calls);
            }
        }
        self.path.pop();
        Ok(*self.known[part][id].insert(sum))
    }
}

impl Built<'_> {
    /// The error if a request can loop, or can lead to too many calls.
    pub(super) fn endless_request(&self) -> Option<Diagnostic> {
        let design = &self.design;
        let known = vec![vec![None; design.types.len()]; design.parts.len()];
        let mut search = Search { design, known, path: Vec::new() };
        design.routes.iter().zip(&self.routes).find_map(|(route, (number, line))| {
            let name = &line.request_type;
            let mistake = match search.follow((route.users, route.request_type)).err()? {
                Excess::Cycle(visits) => return Some(self.cycle(visits)),
                Excess::Calls => name.mistake(
                    format!("one “{name}” request can lead to more than {FAN_OUT_MAX} calls."),
                    "The calls of one layer multiply those of the next. Lower a number after \
                     “times”.",
                ),
                Excess::Depth => name.mistake(
                    format!("one “{name}” request can lead to more than {DEPTH_MAX} nested calls."),
                    "Shorten its chain of callbacks.",
                ),
            };
            Some(mistake.on(*number))
        })
    }

    /// Blames the call of a cycle that is written last.
    fn cycle(&self, mut visits: Vec<Visit>) -> Diagnostic {
        let callees = visits.iter().cycle().skip(1);
        let origins = visits.iter().zip(callees).map(|(from, to)| self.origin(*from, *to));
        // A worker's line has both a delivery and a call.
        let is_call = |next: usize| self.design.parts[visits[next - 1].0].kind != PartKind::Queue;
        let last = origins.zip(1..).max_by_key(|&((line, _), next)| (line, is_call(next)));
        let ((line, location), next) = last.expect("a cycle has a call");
        visits.rotate_left(next);
        visits.push(visits[0]);
        let parts = joined(&visits, " -> ", |(part, _)| self.name(*part).into());
        let hint = "A request would loop forever. Remove one of these calls, or give it a type of \
                    request with steps of its own: call PART TYPE";
        Mistake::new(location, format!("this closes a cycle of calls: {parts}."), hint).on(line)
    }

    /// Where the call or delivery that leads from one visit to the next is written.
    fn origin(&self, (from, id): Visit, (to, next_id): Visit) -> (u32, Location) {
        let design = &self.design;
        let on_line = |part, id| {
            let own = design.handler(part, id)?;
            design.handlers.iter().zip(&self.handlers).find(|(handler, _)| *handler == own)
        };
        let in_on_line = || {
            if design.parts[from].kind == PartKind::Queue {
                let (_, (number, line)) = on_line(to, next_id)?;
                return Some((*number, line.request_type.as_ref()?.origin.0));
            }
            let (handler, (number, line)) = on_line(from, id)?;
            let steps = handler.stages.iter().flat_map(Stage::steps);
            let (_, written) =
                steps.zip(line.stages.iter().flatten().flatten()).find(|(it, _)| {
                    it.target == Some(to) && it.request_type.unwrap_or(id) == next_id
                })?;
            Some((*number, written.origin.0))
        };
        let in_path = || {
            let routes = design.routes.iter().zip(&self.routes);
            routes.filter(|(it, _)| it.request_type == id).find_map(|(route, (number, line))| {
                let hop = route.path.iter().position(|hop| hop.target == Some(from))?;
                Some((*number, line.path.get(hop + 1)?.origin.0))
            })
        };
        in_on_line().or_else(in_path).expect("each call is in an on line or in a path")
    }
}
