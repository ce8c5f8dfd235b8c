//! The settings that allow a data error, and the changes that remove them.

use super::business;
use super::table::Proposal;
use crate::design::answers::SECOND_US;
use crate::design::answers::change::Change;
use crate::design::answers::report::{capitalised, list};
use crate::design::answers::why::suspects::reads_replicas;
use crate::design::{DataError, Design, PartId, PartKind, Setting};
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
        let mut add = |flaw: String, action: String, change: Change| {
            fixes.push(Fix { part: id, flaw, action, change })
        };
        let set = |setting, value| Change::default().set(design, id, None, setting, value);
        match part.kind {
            PartKind::Database if is_read && reads_replicas(design, id) => add(
                format!("reads go to a replica of {name}"),
                format!("read from the primary of {name}"),
                Change::default().read_from(design, id, false),
            ),
            PartKind::Database
                if is_repeated_effect(error) && !part.is_on(Setting::Idempotency) =>
            {
                add(
                    format!("calls to {name} have no idempotency key"),
                    format!("send idempotency keys to {name}"),
                    set(Setting::Idempotency, 1),
                )
            }
            PartKind::Database
                if part.is_on(Setting::Replicas) && !part.is_on(Setting::Replication) =>
            {
                add(
                    format!("{name} replicates asynchronously"),
                    format!("replicate {name} synchronously"),
                    set(Setting::Replication, 1),
                )
            }
            PartKind::Cache | PartKind::Cdn if is_read => {
                let databases =
                    parts.iter().filter(|it| design.parts[**it].kind == PartKind::Database);
                let change = databases
                    .fold(Change::default(), |change, it| change.invalidate(design, *it, id));
                if !change.edits.is_empty() {
                    add(
                        format!("no write removes its key from {name}"),
                        format!("invalidate {name} on each write"),
                        change,
                    );
                }
                if part.kind == PartKind::Cache && !part.is_on(Setting::Leases) {
                    add(
                        format!("{name} accepts a fill after the key has changed"),
                        format!("fill {name} with leases"),
                        set(Setting::Leases, 1),
                    );
                }
            }
            PartKind::Queue if !is_read => {
                if !part.is_on(Setting::Durable) {
                    add(
                        format!("{name} keeps its messages only in memory"),
                        format!("keep the messages of {name} on disk"),
                        set(Setting::Durable, 1),
                    );
                }
                if part.is_on(Setting::MaxDeliveries) {
                    add(
                        format!("{name} gives up on a message"),
                        format!("never give up on a message in {name}"),
                        set(Setting::MaxDeliveries, 0),
                    );
                }
            }
            PartKind::ThirdParty
                if !part.is_on(Setting::Idempotency) && !is_disagreement(error) =>
            {
                add(
                    format!("calls to {name} have no idempotency key"),
                    format!("send idempotency keys to {name}"),
                    set(Setting::Idempotency, 1),
                )
            }
            _ => {}
        }
    }
    for call in design
        .calls()
        .into_iter()
        .filter(|it| Setting::Required.applies_to(design.parts[it.from].kind))
    {
        let [from, to] = [call.from, call.to].map(|it| &design.parts[it].name);
        let get = |setting| design.call_setting(call.from, call.to, setting);
        let set = |setting, value| {
            Change::default().set(design, call.from, Some(call.to), setting, value)
        };
        if is_read && get(Setting::Combine) > 0 {
            let (flaw, action) = (
                format!("{from} combines reads of {to}"),
                format!("stop combining the reads of {to}"),
            );
            fixes.push(Fix { part: call.from, flaw, action, change: set(Setting::Combine, 0) });
        }
        let is_cache = design.parts[call.to].kind == PartKind::Cache;
        if get(Setting::Required) == 0
            && is_cache == is_read
            && !is_repeated_effect(error)
            && !is_race(error)
        {
            let (flaw, action) = (
                format!("{from} ignores a failed call to {to}"),
                format!("fail a request when {from} cannot reach {to}"),
            );
            fixes.push(Fix { part: call.from, flaw, action, change: set(Setting::Required, 1) });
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
    let of_stores: Vec<&Fix> = fixes
        .iter()
        .filter(|it| {
            !design.parts[it.part].kind.runs_steps() || design.parts[it.part].kind == PartKind::Cdn
        })
        .collect();
    for group in [of_stores, fixes.iter().collect()].iter().filter(|it| it.len() > 1) {
        let actions = list(&Vec::from_iter(group.iter().map(|it| &*it.action)));
        let change = group.iter().fold(Change::default(), |all, it| all.and(&it.change));
        proposals.push(Proposal::new(capitalised(&actions), change));
    }
    for id in involved(design, error) {
        let (part, name) = (&design.parts[id], &design.parts[id].name);
        let set = |setting, value| Change::default().set(design, id, None, setting, value);
        if is_stale_read(error) && reads_replicas(design, id) && !part.is_on(Setting::Replication) {
            proposals.push(Proposal::new(
                format!("Replicate {name} synchronously"),
                set(Setting::Replication, 1),
            ));
        }
        if is_stale_read(error)
            && Setting::Ttl.applies_to(part.kind)
            && part.get(Setting::Ttl) > SECOND_US / 2
        {
            proposals.push(Proposal::new(
                format!("Expire the entries of {name} after 500 ms"),
                set(Setting::Ttl, SECOND_US / 2),
            ));
        }
    }
    for call in design.calls().into_iter().filter(|_| is_repeated_effect(error)) {
        let get = |setting| design.call_setting(call.from, call.to, setting);
        if error.parts.contains(&call.from) && get(Setting::Attempts) + get(Setting::HedgeAfter) > 1
        {
            let set = |change: Change, (setting, value)| {
                change.set(design, call.from, Some(call.to), setting, value)
            };
            let change = [(Setting::Attempts, 1), (Setting::HedgeAfter, 0)]
                .into_iter()
                .fold(Change::default(), set);
            let [from, to] = [call.from, call.to].map(|it| &design.parts[it].name);
            proposals
                .push(Proposal::new(format!("Make only one attempt from {from} to {to}"), change));
        }
    }
    proposals
}
