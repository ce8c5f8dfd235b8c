//! What lets requests race on a count or stay half done, and the changes that prevent it.

use super::data::Fix;
use super::table::Proposal;
use crate::design::answers::change::Change;
use crate::design::answers::report::{capitalised, list};
use crate::design::edit::{Join, StepChange};
use crate::design::{
    Changes, DataError, Design, Handler, PartId, PartKind, Setting, Stage, Step, Table, TypeId,
    Verb,
};
use crate::run::measure::error_kinds::{is_disagreement, is_race};
use alloc::format;
use alloc::vec::Vec;

const ATTEMPTS: u64 = 4;

/// Each `on` line that a request reaches, with that request's type.
fn handlers(design: &Design) -> impl Iterator<Item = (&Handler, TypeId)> {
    design
        .reached()
        .into_iter()
        .filter_map(|(part, request)| Some((design.handler(part, request)?, request)))
}

fn steps(handler: &Handler) -> impl Iterator<Item = &Step> {
    handler.stages.iter().flat_map(Stage::steps)
}

/// The tables in the error's databases whose counts callers read and then overwrite.
fn overwritten<'a>(design: &'a Design, error: &'a DataError) -> impl Iterator<Item = &'a Table> {
    let is_counted = |id| {
        handlers(design)
            .any(|(it, _)| steps(it).any(|it| it.verb.changes_count() && it.table == Some(id)))
    };
    let tables =
        design.tables.iter().enumerate().filter(move |(id, _)| is_race(error) && is_counted(*id));
    tables
        .map(|it| it.1)
        .filter(|it| it.changes == Changes::Plain && error.parts.contains(&it.database))
}

pub fn fixes(design: &Design, error: &DataError) -> Vec<Fix> {
    let atomic = |table: &Table| Fix {
        part: table.database,
        flaw: format!("a request reads a count in {} and writes it later", table.name),
        action: format!("change {} atomically", table.name),
        change: Change::default().changes(table, Changes::Atomic),
    };
    let mut fixes: Vec<Fix> = overwritten(design, error).map(atomic).collect();
    for (handler, request) in handlers(design).filter(|_| is_disagreement(error)) {
        // Joining a step can move it, so the edits that only use positions come first.
        fixes.extend(undo(design, handler, request));
        fixes.extend(transaction(design, handler, request));
        fixes.extend(outbox(design, handler, request));
    }
    fixes
}

fn undo(design: &Design, handler: &Handler, request: TypeId) -> Option<Fix> {
    let is_open = |(index, step): &(usize, &Step)| {
        design.can_undo(handler, *index) && !handler.failure.iter().any(|it| it.undoes(step))
    };
    let open: Vec<(usize, &Step)> = steps(handler).enumerate().filter(is_open).collect();
    let lasting = steps(handler).filter(|it| {
        !it.is_joined
            && it.target.is_some()
            && !matches!(it.verb, Verb::Get | Verb::Fill | Verb::Delete)
    });
    if open.is_empty() || lasting.count() < 2 {
        return None;
    }
    let mut actions = Vec::from_iter(open.iter().filter_map(|(_, step)| match step.table {
        Some(id) => Some(format!("undo {}", design.tables[id].name)),
        None => Some(format!("refund {}", design.parts[step.target?].name)),
    }));
    actions.sort_by_key(|it| !it.starts_with("refund"));
    actions.dedup();
    let (part, name) = (&design.parts[handler.part].name, &design.types[request]);
    let change = |change: Change, it: &(usize, _)| {
        change.step(design, (handler.part, request), it.0, StepChange::Undo(true))
    };
    Some(Fix {
        part: handler.part,
        flaw: format!("{part} does not undo its earlier steps when a later one fails"),
        action: format!(
            "{} when {name} fails",
            list(&Vec::from_iter(actions.iter().map(|it| &**it)))
        ),
        change: open.iter().fold(Change::default(), change),
    })
}

fn transaction(design: &Design, handler: &Handler, request: TypeId) -> Option<Fix> {
    let all: Vec<&Step> = steps(handler).collect();
    let is_apart = |index: &usize| {
        let pair = [all[index - 1], all[*index]];
        !pair[1].is_joined
            && pair[0].target == pair[1].target
            && pair.iter().all(|it| design.is_database_write(it) && it.times == 1)
    };
    let apart: Vec<usize> = (1..all.len()).filter(is_apart).collect();
    let (part, database) =
        (&design.parts[handler.part].name, &design.parts[all[*apart.first()?].target?].name);
    let change = |change: Change, index| {
        change.step(design, (handler.part, request), index, StepChange::Join(Join::With))
    };
    Some(Fix {
        part: handler.part,
        flaw: format!("{part} commits its writes to {database} one by one"),
        action: format!("write to {database} in one transaction"),
        change: apart.into_iter().fold(Change::default(), change),
    })
}

fn outbox(design: &Design, handler: &Handler, request: TypeId) -> Option<Fix> {
    let database = steps(handler).filter(|it| design.is_database_write(it)).last()?.target?;
    let (index, publish) = steps(handler).enumerate().find(|(_, it)| it.verb == Verb::Publish)?;
    let [part, database, queue] =
        [handler.part, database, publish.target?].map(|it| &design.parts[it].name);
    (!publish.is_joined).then(|| Fix {
        part: handler.part,
        flaw: format!("{part} writes to {database} and publishes to {queue} in two steps"),
        action: format!("publish to {queue} through an outbox in {database}"),
        change: Change::default().step(
            design,
            (handler.part, request),
            index,
            StepChange::Join(Join::With),
        ),
    })
}

/// Lets the callers of these parts try again, with idempotency keys where a repeat could do harm.
fn retried(design: &Design, parts: impl Fn(PartId) -> bool) -> Change {
    let calls = design
        .calls()
        .into_iter()
        .filter(|it| parts(it.to) && design.parts[it.from].kind.runs_steps());
    calls.filter(|it| design.call_setting(it.from, it.to, Setting::Attempts) < ATTEMPTS).fold(
        Change::default(),
        |change, call| {
            let change = change.set(design, call.from, Some(call.to), Setting::Attempts, ATTEMPTS);
            match Setting::Idempotency.applies_to(design.parts[call.to].kind) {
                true => change.set(design, call.to, None, Setting::Idempotency, 1),
                false => change,
            }
        },
    )
}

/// The remedies that are not simply the removal of a flaw.
pub fn alternatives(design: &Design, error: &DataError) -> Vec<Proposal> {
    let mut proposals = Vec::new();
    for table in overwritten(design, error) {
        let (name, once) = (&table.name, Change::default().changes(table, Changes::Conditional));
        let again = once.clone().and(&retried(design, |it| it == table.database));
        let title = format!("Use a conditional write for {name}, and try up to {ATTEMPTS} times");
        proposals.extend([
            Proposal::new(format!("Use a conditional write for {name}"), once),
            Proposal::new(title, again),
        ]);
    }
    let retries = retried(design, |it| {
        matches!(design.parts[it].kind, PartKind::Database | PartKind::ThirdParty | PartKind::Queue)
    });
    if is_disagreement(error) && !retries.edits.is_empty() {
        let title = format!("try each step up to {ATTEMPTS} times, with idempotency keys");
        let undone =
            handlers(design).filter_map(|(handler, request)| undo(design, handler, request));
        let both = undone.fold(retries.clone(), |all, it| all.and(&it.change));
        proposals.push(Proposal::new(capitalised(&title), retries.clone()));
        let combined = Proposal::new(format!("Undo a failed request's steps, and {title}"), both);
        proposals.extend(
            (combined.change != retries).then_some(Proposal { smaller: Some(retries), ..combined }),
        );
    }
    if is_disagreement(error) {
        proposals.push(Proposal::new(
            "Let users repeat a failed request, with idempotency keys".into(),
            repeated(design),
        ));
    }
    proposals
}

/// The second attempt skips what the first has done, and does the rest.
fn repeated(design: &Design) -> Change {
    design.parts.iter().enumerate().fold(Change::default(), |change, (id, part)| match part.kind {
        PartKind::Users => change.set(design, id, None, Setting::Attempts, ATTEMPTS),
        kind if Setting::Idempotency.applies_to(kind) => {
            change.set(design, id, None, Setting::Idempotency, 1)
        }
        _ => change,
    })
}
