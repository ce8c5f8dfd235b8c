//! Finds the work that each successful request is sure to cause, so that an answer can move it or
//! cache it, but not drop it.

use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::String;
use happens_before_sim::design::{
    Design, PartId, PartKind, Route, Setting, Stage, Step, Table, TypeId, Verb,
};

/// One piece of work, with the name of the part that does it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Piece<'a> {
    Own {
        part: &'a str,
        time_us: u64,
    },
    Read(&'a str),
    Write(&'a str),
    Effect(&'a str),
    /// A `take`, an `add` or an `insert` in a table.
    Change(Verb, &'a str),
}

/// How often each piece is done.
type Work<'a> = BTreeMap<Piece<'a>, u64>;

/// What `new` leaves out of `old`, as the end of a sentence that begins with "This task".
pub(super) fn left_out(old: &Design, new: &Design) -> Option<String> {
    let (before, after) = (requests(old), requests(new));
    if !before.keys().eq(after.keys()) {
        return Some("does not allow changing the users or the mix of their requests".into());
    }
    let has_changed = |it: &&Table| {
        let same = new.table_named(&it.name).map(|id| &new.tables[id]);
        same.is_none_or(|same| (same.keys, same.initially) != (it.keys, it.initially))
    };
    if let Some(table) = old.tables.iter().find(has_changed) {
        return Some(format!(
            "does not allow changing the keys or the initial count of {}",
            table.name
        ));
    }
    before.iter().zip(after.values()).find_map(|(((_, name, _), given), answer)| {
        if key_of(old, given) != key_of(new, answer) {
            return Some(format!("does not allow changing the keys of {name} requests"));
        }
        let done = of_part(new, answer.users, answer.request_type);
        let mut needed = of_part(old, given.users, given.request_type).into_iter();
        let Some((piece, count)) = needed.find(|(it, count)| done.get(it) < Some(count)) else {
            let now_writes = new.is_write(answer.users, answer.request_type)
                && !old.is_write(given.users, given.request_type);
            return now_writes.then(|| format!("needs every {name} request to change nothing"));
        };
        let times = if count > 1 { format!(" {count} times") } else { String::new() };
        let what = match piece {
            Piece::Own { part, .. } => format!("do the work of {part}{times}"),
            Piece::Read(part) => format!("read {part}{times}, or a cache that is filled from it"),
            Piece::Write(part) => format!("write to {part}{times}"),
            Piece::Effect(part) => format!("call {part}{times}"),
            Piece::Change(verb, table) => format!("run “{} {table}”{times}", verb.word()),
        };
        Some(format!("needs every {name} request to {what}"))
    })
}

fn key_of<'a>(design: &'a Design, route: &Route) -> Option<(&'a str, bool)> {
    route.key.map(|it| (&*design.tables[it.table].name, it.is_new))
}

/// The `request` lines by their users, type and share.
fn requests(design: &Design) -> BTreeMap<(&str, &str, u64), &Route> {
    let key =
        |it: &Route| (&*design.parts[it.users].name, &*design.types[it.request_type], it.share_ppm);
    design.routes.iter().map(|route| (key(route), route)).collect()
}

fn of_part(design: &Design, part: PartId, request: TypeId) -> Work<'_> {
    let only_reads = !design.is_write(part, request);
    sum(design.stages(part, request).iter().filter_map(|stage| {
        let (last, earlier) = stage.alternatives.split_last()?;
        let earlier = earlier.iter().filter(|it| !(only_reads && is_cache_of(design, it, stage)));
        let of_steps =
            |steps: &[Step]| sum(steps.iter().map(|it| of_step(design, part, request, it)));
        Some(earlier.map(|steps| of_steps(steps)).fold(of_steps(last), in_both))
    }))
}

fn of_step<'a>(design: &'a Design, from: PartId, request: TypeId, step: &Step) -> Work<'a> {
    let id = step.target.unwrap_or(from);
    let (part, once) = (&design.parts[id], |piece| Work::from([(piece, 1)]));
    let store = step.table.map_or(&part.name, |it| &design.tables[it].name);
    let mut work = match (step.verb, part.kind) {
        _ if step.share_ppm.is_some() => Work::new(),
        (verb, _) if verb.needs_table() => once(Piece::Change(verb, store)),
        (Verb::Work, PartKind::Service | PartKind::Worker) => {
            let time_us = step.time_us.unwrap_or(part.get(Setting::Time));
            once(Piece::Own { part: &part.name, time_us })
        }
        (Verb::Get, PartKind::Database) => once(Piece::Read(store)),
        (Verb::Put, PartKind::Database) => once(Piece::Write(store)),
        (Verb::Call, PartKind::ThirdParty) => once(Piece::Effect(&part.name)),
        (Verb::Call, _) => of_part(design, id, step.request_type.unwrap_or(request)),
        (Verb::Publish, _) => {
            sum(design.successors(id, request).iter().map(|it| of_part(design, it.0, it.1)))
        }
        _ => Work::new(),
    };
    work.values_mut().for_each(|count| *count *= u64::from(step.times));
    work
}

/// Whether these steps read a cache that holds only the results of this stage, and single keys that
/// were written through it.
fn is_cache_of(design: &Design, steps: &[Step], stage: &Stage) -> bool {
    let &[Step { verb: Verb::Get, target: Some(cache), .. }] = steps else { return false };
    let is_faithful = |(part, request)| {
        let mut follows_stage = false;
        design.stages(part, request).iter().all(|other| {
            other.steps().filter(|step| step.target == Some(cache)).all(|step| match step.verb {
                Verb::Get => {
                    follows_stage = other == stage;
                    true
                }
                Verb::Fill => follows_stage && other != stage,
                Verb::Put => step.times == 1,
                _ => true,
            })
        })
    };
    design.parts[cache].kind == PartKind::Cache && design.reached().into_iter().all(is_faithful)
}

fn sum<'a>(all: impl Iterator<Item = Work<'a>>) -> Work<'a> {
    let mut total = Work::new();
    for (piece, count) in all.flatten() {
        *total.entry(piece).or_default() += count;
    }
    total
}

fn in_both<'a>(one: Work<'a>, other: Work<'a>) -> Work<'a> {
    one.into_iter().filter_map(|(it, count)| Some((it, count.min(*other.get(&it)?)))).collect()
}
