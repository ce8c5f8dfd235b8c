//! The settings that allow a data error, and the changes that remove them.

use super::business;
use super::table::Proposal;
use crate::design::Setting::*;
use crate::design::answers::SECOND_US;
use crate::design::answers::change::Change;
use crate::design::answers::report::{capitalised, list};
use crate::design::answers::why::suspects::reads_replicas;
use crate::design::{Call, DataError, Design, PartId, PartKind};
use crate::run::measure::error_kinds::{
    is_disagreement, is_race, is_repeated_effect, is_stale_read,
};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

pub struct Fix {
    pub part: PartId,
    /// What is wrong, as a clause.
    pub flaw: String,
    /// What to do instead, such as "use leases in cache".
    pub action: String,
    pub change: Change,
}

/// The parts in the error's history, and for a stale read everything that can hold an old value.
fn involved(design: &Design, error: &DataError) -> Vec<PartId> {
    let holds_values = |id: &PartId| {
        matches!(design.parts[*id].kind, PartKind::Cache | PartKind::Cdn | PartKind::Database)
    };
    let others = (0..design.parts.len()).filter(|it| is_stale_read(error) && holds_values(it));
    let mut parts = Vec::new();
    for id in error.parts.iter().copied().chain(others) {
        parts.extend(Some(id).filter(|it| !parts.contains(it)));
    }
    parts
}

pub fn fixes(design: &Design, error: &DataError) -> Vec<Fix> {
    let (mut fixes, is_read, parts) =
        (business::fixes(design, error), is_stale_read(error), involved(design, error));
    for &id in &parts {
        let (part, name) = (&design.parts[id], &design.parts[id].name);
        let set = |setting, value| Change::default().set(design, id, None, setting, value);
        let mut add = |is_flawed: bool, flaw: String, action: String, change: Change| {
            fixes.extend(is_flawed.then_some(Fix { part: id, flaw, action, change }))
        };
        let can_repeat = match part.kind {
            PartKind::Database => is_repeated_effect(error),
            kind => kind == PartKind::ThirdParty && !is_disagreement(error),
        };
        match part.kind {
            PartKind::Database if is_read && reads_replicas(design, id) => {
                let flaw = format!("reads go to a replica of {name}");
                let change = Change::default().read_from(design, id, false);
                add(true, flaw, format!("read from the primary of {name}"), change);
            }
            _ if can_repeat && !part.is_on(Idempotency) => {
                let flaw = format!("calls to {name} have no idempotency key");
                add(true, flaw, format!("send idempotency keys to {name}"), set(Idempotency, 1));
            }
            PartKind::Database => {
                let is_async = part.is_on(Replicas) && !part.is_on(Replication);
                let flaw = format!("{name} replicates asynchronously");
                add(is_async, flaw, format!("replicate {name} synchronously"), set(Replication, 1));
            }
            PartKind::Cache | PartKind::Cdn if is_read => {
                let databases =
                    parts.iter().filter(|it| design.parts[**it].kind == PartKind::Database);
                let change =
                    databases.fold(Change::default(), |all, it| all.invalidate(design, *it, id));
                let flaw = format!("no write removes its key from {name}");
                let action = format!("invalidate {name} on each write");
                add(!change.edits.is_empty(), flaw, action, change);
                let lacks_leases = part.kind == PartKind::Cache && !part.is_on(Leases);
                let flaw = format!("{name} accepts a fill after the key has changed");
                add(lacks_leases, flaw, format!("fill {name} with leases"), set(Leases, 1));
            }
            PartKind::Queue if !is_read => {
                let flaw = format!("{name} keeps its messages only in memory");
                let action = format!("keep the messages of {name} on disk");
                add(!part.is_on(Durable), flaw, action, set(Durable, 1));
                let flaw = format!("{name} gives up on a message");
                let action = format!("never give up on a message in {name}");
                add(part.is_on(MaxDeliveries), flaw, action, set(MaxDeliveries, 0));
            }
            _ => {}
        }
    }
    for Call { from: part, to, .. } in design.calls() {
        let [caller, callee] = [part, to].map(|it| &design.parts[it].name);
        let is_on = |setting| design.call_setting(part, to, setting) > 0;
        let set = |setting, value| Change::default().set(design, part, Some(to), setting, value);
        if is_read && is_on(Combine) {
            let flaw = format!("{caller} combines reads of {callee}");
            let action = format!("stop combining the reads of {callee}");
            fixes.push(Fix { part, flaw, action, change: set(Combine, 0) });
        }
        let could_be_cause = (design.parts[to].kind == PartKind::Cache) == is_read;
        let is_optional = Required.applies_to(design.parts[part].kind) && !is_on(Required);
        if is_optional && could_be_cause && !is_repeated_effect(error) && !is_race(error) {
            let flaw = format!("{caller} ignores a failed call to {callee}");
            let action = format!("fail a request when {caller} cannot reach {callee}");
            fixes.push(Fix { part, flaw, action, change: set(Required, 1) });
        }
    }
    fixes
}

/// Each fix alone, the two that stale caches usually need together, and the cheaper alternatives.
pub fn proposals(design: &Design, error: &DataError) -> Vec<Proposal> {
    let fixes = fixes(design, error);
    let mut proposals: Vec<Proposal> =
        fixes.iter().map(|it| Proposal::new(capitalised(&it.action), it.change.clone())).collect();
    proposals.extend(business::alternatives(design, error));
    let is_store = |kind: PartKind| !kind.runs_steps() || kind == PartKind::Cdn;
    let of_stores = Vec::from_iter(fixes.iter().filter(|it| is_store(design.parts[it.part].kind)));
    for group in [of_stores, fixes.iter().collect()].iter().filter(|it| it.len() > 1) {
        let actions = list(&Vec::from_iter(group.iter().map(|it| &*it.action)));
        let change = group.iter().fold(Change::default(), |all, it| all.and(&it.change));
        proposals.push(Proposal::new(capitalised(&actions), change));
    }
    for id in involved(design, error).into_iter().filter(|_| is_stale_read(error)) {
        let (part, name) = (&design.parts[id], &design.parts[id].name);
        let set = |setting, value| Change::default().set(design, id, None, setting, value);
        if reads_replicas(design, id) && !part.is_on(Replication) {
            let title = format!("Replicate {name} synchronously");
            proposals.push(Proposal::new(title, set(Replication, 1)));
        }
        if Ttl.applies_to(part.kind) && part.get(Ttl) > SECOND_US / 2 {
            let title = format!("Expire the entries of {name} after 500 ms");
            proposals.push(Proposal::new(title, set(Ttl, SECOND_US / 2)));
        }
    }
    for Call { from, to, .. } in design.calls().into_iter().filter(|_| is_repeated_effect(error)) {
        let get = |setting| design.call_setting(from, to, setting);
        if error.parts.contains(&from) && get(Attempts) + get(HedgeAfter) > 1 {
            let once = Change::default().set(design, from, Some(to), Attempts, 1);
            let [caller, callee] = [from, to].map(|it| &design.parts[it].name);
            let title = format!("Make only one attempt from {caller} to {callee}");
            proposals.push(Proposal::new(title, once.set(design, from, Some(to), HedgeAfter, 0)));
        }
    }
    proposals
}
