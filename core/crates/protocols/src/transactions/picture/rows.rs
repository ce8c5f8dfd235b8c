//! The table of rows, with their versions and whatever protects them.

use super::{COORDINATOR, chip, server};
use crate::kit::*;
use crate::transactions::View;
use crate::transactions::data::{Access, INITIAL, Target, Version, put, shard_of, total};
use crate::transactions::declare::{Control, Invariant};
use crate::transactions::shard::Shard;
use alloc::format;

/// More rows than this never fit.
const ROWS_MAX: usize = 12;
/// Nor do more versions of one row.
const VERSIONS_MAX: usize = 64;
/// Rows that take more characters than this are only counted.
const TEXT_MAX: usize = 20;

fn version(fill: Fill, version: &Version) -> Chip {
    let (value, writer) = (version.shown(), version.writer);
    let text = if writer == INITIAL { value.to_string() } else { format!("{value} T{writer}") };
    chip(fill, text, writer)
}

fn versions(shard: &Shard, key: &Text) -> Vec<Chip> {
    let committed = shard.store.versions(key).into_iter();
    let committed = committed.flat_map(|it| it.iter_from(it.len().saturating_sub(VERSIONS_MAX)));
    let committed = committed.map(|it| (Fill::Settled, it));
    let writes = shard.participants.iter().flat_map(|it| &it.footprint.writes);
    let all = committed.chain(writes.map(|it| (Fill::Pending, it)));
    all.filter(|(_, it)| it.key == *key).map(|(fill, it)| version(fill, it)).collect()
}

/// The locks on a row, followed by the requests that wait for it.
fn locks(shard: &Shard, key: &str) -> Vec<Chip> {
    let (mut held, mut wanted) = (Vec::new(), Vec::new());
    for participant in &shard.participants {
        let (id, footprint) = (participant.txn.id, &participant.footprint);
        let lock = |fill, mode: &str| chip(fill, format!("{mode} T{id}"), id);
        let shared = |it: &Target| if matches!(it, Target::Key(_)) { "S" } else { "range" };
        let is_reserved = participant.reserved.as_ref().is_some_and(|it| it.subject() == key);
        if is_reserved || footprint.has_written(key) {
            held.push(lock(Fill::Held, "X"));
        } else if let Some(target) = footprint.reads.iter().find(|it| it.covers(key)) {
            held.push(lock(Fill::Held, shared(target)));
        }
        match participant.wait.as_ref().map(|wait| &wait.lock) {
            Some(Access::Read(it)) if it.covers(key) => {
                wanted.push(lock(Fill::Pending, shared(it)))
            }
            Some(Access::Write { key: it, .. } | Access::Update { key: it, .. })
                if **it == *key =>
            {
                wanted.push(lock(Fill::Pending, "X"));
            }
            _ => {}
        }
    }
    held.append(&mut wanted);
    held
}

/// What each running transaction's snapshot holds for a row.
fn snapshots(view: &View, shard: &Shard, key: &Text) -> Vec<Chip> {
    let running = server(view, COORDINATOR).into_iter().flat_map(|it| &it.coordinator.running);
    let chips = running.map(|txn| {
        let rows = shard.store.read(&Target::Key(key.clone()), txn.snapshot);
        let is_lost = txn.snapshot < shard.store.horizon && rows.is_empty();
        let value = rows.first().map_or(if is_lost { "gone" } else { "none" }, Version::shown);
        chip(Fill::Held, format!("T{}: {value}", txn.id), txn.id).wrong_if(is_lost)
    });
    chips.collect()
}

/// The committed rows, and those that transactions are about to insert.
pub fn keys(view: &View) -> Vec<Text> {
    let mut rows: Vec<Version> = view.checker().rows.iter().take(ROWS_MAX).cloned().collect();
    let shards = view.servers().filter_map(|id| server(view, id));
    for participant in shards.flat_map(|it| &it.shard.participants) {
        participant.footprint.writes.iter().for_each(|write| put(&mut rows, write.clone()));
        if let Some(Access::Write { key, value }) = participant.wait.as_ref().map(|it| &it.access) {
            let (key, value) = (key.clone(), value.clone());
            put(&mut rows, Version { key, value, writer: INITIAL, commit: 0 });
        }
    }
    rows.into_iter().map(|row| row.key).collect()
}

/// Some rows in a few words: "2 on call" for doctors, and otherwise "x=70 y=130".
pub fn committed(view: &View, rows: &[Version]) -> String {
    if view.config().doctors > 0 {
        return format!("{} on call", rows.iter().filter(|row| &*row.value == "on").count());
    }
    let existing = || rows.iter().filter(|row| row.exists());
    let shown = existing().take(ROWS_MAX).map(|row| format!("{}={}", row.key, row.value));
    let text = shown.collect::<Vec<_>>().join(" ");
    match existing().count() {
        0 => "no rows".to_string(),
        count if count > 1 && text.len() > TEXT_MAX => format!("{count} rows"),
        _ => text,
    }
}

/// The sum of the accounts or the number of doctors on call, where a scenario is about that.
fn summary(view: &View) -> Option<String> {
    let (checker, config) = (view.checker(), view.config());
    if config.doctors > 0 {
        let on_call = checker.rows.iter().filter(|row| &*row.value == "on").count();
        return Some(format!("doctors on call: {on_call}"));
    }
    let is_bank = config.accounts > 0 && !checker.total.has_other_writes;
    is_bank.then(|| format!("committed total: {}", total(&checker.rows)))
}

pub fn table(view: &View) -> Table {
    let (control, shards) = (view.config().control, view.kernel().servers);
    let anomalies = &view.checker().isolation.anomalies;
    let lost = anomalies.iter().filter(|it| it.check == Invariant::LostUpdate);
    let row = |key: &Text| {
        let (row, home) = (Row::new(key), shard_of(key, shards));
        let Some(shard) = server(view, home).map(|it| &it.shard) else {
            return row.note(format!("{} is down", view.name(home)));
        };
        let mut versions = versions(shard, key);
        let links = lost.clone().flat_map(|it| &it.links).filter(|link| link.key == *key);
        for version in versions.iter_mut().filter(|it| it.fill == Fill::Settled) {
            version.is_wrong = links.clone().any(|link| link.from == version.colour);
        }
        row.list(versions).list(match (control, shard.last_reader(key)) {
            (Control::Timestamps, 0) => Vec::new(),
            (Control::Timestamps, id) => alloc::vec![chip(Fill::Held, format!("T{id}"), id)],
            _ if control.reads_snapshot() => snapshots(view, shard, key),
            _ => locks(shard, key),
        })
    };
    let guard = match control {
        Control::Timestamps => "youngest reader",
        _ if control.reads_snapshot() => "snapshots",
        Control::Locking => "locks (S shared, X exclusive)",
        _ => "locks (X exclusive)",
    };
    let level = control.row().replace('-', " ");
    let subtitle = summary(view).map_or(level.clone(), |summary| format!("{level}; {summary}"));
    Table::new("Rows", subtitle)
        .columns(["versions", guard])
        .rows(keys(view).iter().map(row))
        .placeholder("no rows yet")
}
