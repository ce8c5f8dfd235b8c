//! Removes parts and connections, and clears away what an edit has left without a use.

use super::Refusable;
use super::draft::Draft;
use super::settings::without;
use super::steps::retain_steps;
use crate::design::PartKind::*;
use crate::design::{Handler, PartId, Setting, Stage, Step, Verb};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

impl Draft {
    pub fn remove(&mut self, part: PartId) -> Refusable<String> {
        let intended: Vec<_> = self.dead_ends().collect();
        let mut next = Some(part);
        while let Some(unused) = next {
            self.take_out(unused);
            next =
                self.unconnected().or_else(|| self.dead_ends().find(|it| !intended.contains(it)));
        }
        let name = self.name(part);
        if self.design.routes.is_empty() {
            return Err(format!(
                "Without {name} there would be no requests. Add another part for them first."
            ));
        }
        let others: Vec<_> =
            self.removed.iter().filter(|&&it| it != part).map(|&it| self.name(it)).collect();
        if others.is_empty() {
            return Ok(format!("Removed {name}."));
        }
        Ok(format!("Removed {name}, and with it {}.", others.join(", ")))
    }

    pub fn disconnect(&mut self, from: PartId, to: PartId) -> Refusable<String> {
        if !self.callees(from).contains(&to) {
            return Err(format!("{} is not connected to {}.", self.name(from), self.name(to)));
        }
        self.cut(from, to);
        Ok(format!("Disconnected {} from {}.", self.name(from), self.name(to)))
    }

    /// Drops the `on` lines and the settings of calls that no request reaches any more. A whole part
    /// is too much to lose as a side effect, so that refuses the edit.
    pub fn tidy(&mut self) -> Refusable<()> {
        if let Some(name) = self.unconnected().map(|part| self.name(part)) {
            return Err(format!(
                "That would leave {name} unconnected. Give it another connection first, or remove it."
            ));
        }
        let design = &self.design;
        let used: Vec<&Handler> =
            design.reached().iter().filter_map(|it| design.handler(it.0, it.1)).collect();
        self.design.handlers =
            design.handlers.iter().filter(|it| used.contains(it)).cloned().collect();
        self.tidy_failure_lines();
        self.give_keys();
        let calls = self.design.calls();
        self.design
            .call_settings
            .retain(|(ends, _)| calls.iter().any(|it| (it.from, it.to) == *ends));
        Ok(())
    }

    fn take_out(&mut self, part: PartId) {
        self.bypass(part);
        for caller in self.callers(part) {
            self.cut(caller, part);
        }
        self.design.routes.retain(|route| route.users != part);
        self.design.handlers.retain(|handler| handler.part != part);
        for other in &mut self.design.parts {
            for setting in [Setting::Region, Setting::ReplicaRegion] {
                if other.get(setting) == part as u64 + 1 {
                    other.settings = without(&other.settings, setting);
                }
            }
        }
        self.removed.insert(part);
    }

    /// Connects the callers of a part that passes requests on to what is behind it.
    fn bypass(&mut self, part: PartId) {
        let is_proxy = self.is_proxy(part);
        if let (true, &[behind]) = (is_proxy, &self.callees(part)[..]) {
            let direct = self.callers(behind);
            for ((from, to), _) in &mut self.design.call_settings {
                if *to == part && !direct.contains(from) {
                    *to = behind;
                }
            }
        }
        let before = Draft::new(self.design.clone());
        let skip = |step: &mut Step, request| {
            if is_proxy && step.verb == Verb::Call && step.target == Some(part) {
                let stages = before.stages(part, step.request_type.unwrap_or(request));
                let onward =
                    stages.iter().rev().flat_map(Stage::steps).find(|it| it.verb == Verb::Call);
                step.target = onward.map_or(step.target, |it| it.target);
            }
        };
        for route in &mut self.design.routes {
            match route.path.iter().position(|hop| hop.target == Some(part)) {
                Some(place) if place + 1 < route.path.len() => drop(route.path.remove(place)),
                Some(place) => skip(&mut route.path[place], route.request_type),
                None => {}
            }
        }
        for (caller, request) in before.design.reached() {
            let mut stages = self.stages(caller, request);
            let steps = stages.iter_mut().flat_map(|it| &mut it.alternatives).flatten();
            steps.for_each(|step| skip(step, request));
            self.set_stages(caller, request, stages);
        }
    }

    /// Removes all calls from one part to another.
    fn cut(&mut self, from: PartId, to: PartId) {
        if self.kind(from) == Queue {
            let messages = self.design.type_named(self.name(from));
            self.design.handlers.retain(|it| (it.part, it.request_type) != (to, messages));
            return;
        }
        if self.kind(from) == Database {
            for (part, request) in self.design.reached() {
                let mut stages = self.stages(part, request);
                let is_relayed =
                    |it: &Stage| it.calls(part).any(|(call, _)| (call.from, call.to) == (from, to));
                if stages.iter().any(is_relayed) {
                    retain_steps(&mut stages, |step| !step.is_joined || step.target != Some(to));
                    self.set_stages(part, request, stages);
                }
            }
            return;
        }
        // A request that would get no further than a balancer is no longer made.
        let leads_nowhere = |path: &[Step], users| {
            let parts: Vec<_> =
                [users].into_iter().chain(path.iter().filter_map(|it| it.target)).collect();
            let place = parts.windows(2).position(|pair| pair == [from, to]);
            place.is_some_and(|place| parts[1..=place].iter().all(|&it| self.is_proxy(it)))
        };
        let kept = self.design.routes.iter().filter(|it| !leads_nowhere(&it.path, it.users));
        self.design.routes = kept.cloned().collect();
        self.rebalance(None);
        for request in self.requests_at(from) {
            let mut stages = self.stages(from, request);
            retain_steps(&mut stages, |step| step.target != Some(to));
            let all: Vec<Step> = stages.iter().flat_map(Stage::steps).copied().collect();
            let has_source = |fill: &Step| {
                all.iter()
                    .any(|it| matches!(it.verb, Verb::Get | Verb::Call) && it.target != fill.target)
            };
            retain_steps(&mut stages, |step| step.verb != Verb::Fill || has_source(step));
            self.set_stages(from, request, stages);
        }
    }

    /// A part that no request reaches, or a queue without a worker.
    fn unconnected(&self) -> Option<PartId> {
        let calls = self.design.calls();
        self.parts().find(|&part| match self.kind(part) {
            Region => false,
            Users | Queue => !calls.iter().any(|call| call.from == part),
            _ => !calls.iter().any(|call| call.to == part),
        })
    }

    /// The balancers and CDNs with nothing behind them.
    fn dead_ends(&self) -> impl Iterator<Item = PartId> {
        self.parts().filter(|&part| self.is_proxy(part) && self.callees(part).is_empty())
    }
}
