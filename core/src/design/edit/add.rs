//! Adds a part where an engineer would expect it, because a part without a connection is an error.

use super::Refusable;
use super::draft::Draft;
use crate::design::PartKind::{self, *};
use crate::design::{PartId, Route, Setting, Stage, Step, Verb};
use alloc::string::String;
use alloc::vec::Vec;
use alloc::{format, vec};

fn usual_names(kind: PartKind) -> Vec<&'static str> {
    match kind {
        Balancer => vec!["gateway", "balancer"],
        Service => vec!["app", "backend", "service"],
        Database => vec!["db"],
        Queue => vec!["jobs"],
        ThirdParty => vec!["payments", "provider"],
        Region => vec!["east", "west", "north", "south"],
        _ => vec![kind.word()],
    }
}

impl Draft {
    pub fn add(&mut self, kind: PartKind, near: Option<PartId>) -> Refusable<String> {
        if kind == Worker && self.first(Queue).is_none() {
            return self.add(Queue, near);
        }
        let host = self.host(kind, near).ok_or_else(|| {
            format!("Add a service first, so that the {} has something to connect to.", kind.noun())
        })?;
        let part = self.new_part(kind, &usual_names(kind));
        self.subject = Some(part);
        let how = match kind {
            Region => self.populate(part, near),
            Users => self.copy_requests(host, part),
            Balancer | Cdn => self.put_in_front(part, host),
            Queue => {
                let worker = self.new_part(Worker, &usual_names(Worker));
                format!("{} {}", self.wire(host, part)?, self.wire(part, worker)?)
            }
            _ => self.wire(host, part)?,
        };
        let selected = near.filter(|&it| self.kind(it) == Region).map(|it| it as u64 + 1);
        let region = selected.or(self.design.parts[host].settings.get(Setting::Region));
        if let Some(region) = region.filter(|_| !matches!(kind, Region | ThirdParty)) {
            for added in &mut self.design.parts[part..] {
                added.settings.set(Setting::Region, region);
            }
        }
        Ok(format!("Added {}. {how}", self.name(part)))
    }

    /// The part that a new one is attached to.
    fn host(&self, kind: PartKind, near: Option<PartId>) -> Option<PartId> {
        let among = |kinds: &[PartKind]| {
            let neighbours = |it| [vec![it], self.callers(it), self.callees(it)].concat();
            let mut nearby = near.into_iter().flat_map(neighbours);
            nearby.find(|&it| kinds.contains(&self.kind(it))).or_else(|| self.first(kinds[0]))
        };
        match kind {
            Users | Region => among(&[Users]),
            Worker => among(&[Queue]),
            Balancer => among(&[Service]),
            Cdn => {
                let balancer = |&it: &PartId| {
                    self.callers(it).into_iter().find(|&it| self.kind(it) == Balancer)
                };
                core::iter::successors(among(&[Service]), balancer)
                    .take(self.design.parts.len())
                    .last()
            }
            Service => near
                .filter(|&it| matches!(self.kind(it), Users | Balancer))
                .or_else(|| among(&[Service, Worker]))
                .or_else(|| self.first(Users)),
            _ => among(&[Service, Worker]),
        }
    }

    fn copy_requests(&mut self, from: PartId, to: PartId) -> String {
        let copy = |it: &Route| Route::new(to, it.request_type, it.share_ppm, it.path.clone());
        let copies: Vec<_> =
            self.design.routes.iter().filter(|it| it.users == from).map(copy).collect();
        self.design.routes.extend(copies);
        format!("They make the same requests as {}.", self.name(from))
    }

    /// Sends every call of a part through a balancer or a CDN. The callers keep their settings.
    fn put_in_front(&mut self, proxy: PartId, behind: PartId) -> String {
        let onward = Step::new(Verb::Call, Some(behind));
        for route in &mut self.design.routes {
            if let Some(place) = route.path.iter().position(|hop| hop.target == Some(behind)) {
                route.path[place].target = Some(proxy);
                route.path.insert(place + 1, onward);
            }
        }
        for step in self.steps_mut().filter(|step| step.target == Some(behind)) {
            step.target = Some(proxy);
        }
        for ((_, to), _) in self.design.call_settings.iter_mut().filter(|it| it.0.1 == behind) {
            *to = proxy;
        }
        for request in self.requests_at(proxy) {
            self.set_stages(proxy, request, vec![Stage::of(onward)]);
        }
        format!("It is in front of {}.", self.name(behind))
    }

    /// The first region holds the system. A later one takes the selected part, or else a database's
    /// replicas.
    fn populate(&mut self, region: PartId, near: Option<PartId>) -> String {
        let value = region as u64 + 1;
        let is_ours = |kind| !matches!(kind, Users | ThirdParty | Region);
        if self.first(Region) == Some(region) {
            for part in self.design.parts.iter_mut().filter(|it| is_ours(it.kind)) {
                part.settings.set(Setting::Region, value);
            }
            return "It holds everything but users and third parties.".into();
        }
        let has_local_replicas = |&it: &PartId| {
            let part = &self.design.parts[it];
            part.is_on(Setting::Replicas) && !part.is_on(Setting::ReplicaRegion)
        };
        let selected = near.filter(|&it| self.kind(it) != Region);
        let moved = selected.or_else(|| self.parts().find(has_local_replicas));
        if let Some(database) = moved.filter(has_local_replicas) {
            self.design.parts[database].settings.set(Setting::ReplicaRegion, value);
            return format!("It holds the replicas of {}.", self.name(database));
        }
        let Some(moved) = moved else { return "To move a part there, change its region.".into() };
        self.design.parts[moved].settings.set(Setting::Region, value);
        format!("It holds {}.", self.name(moved))
    }
}
