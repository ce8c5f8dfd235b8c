//! Running totals of the business, for the picture and the captions: what tables hold, what was
//! sold or charged, and how much damage was done.

use super::Case;
use super::durability::Durability;
use super::requests::Proof;
use crate::common::parts::paged_map::PagedMap;
use crate::kit::{Chunked, NodeId, Vec};
use crate::system::declare::Invariant;
use crate::system::message::{Outcome, Stamp};
use crate::system::node::{Data, Specialty};
use crate::system::plan::{Plan, table_of};
use crate::system::report::Report;
use crate::system::rows::{CommitId, Row};
use alloc::collections::BTreeMap;
use happens_before_sim::design::{PartId, TableId, Verb};
use happens_before_sim::measure::SAMPLE_US;

/// What is counted.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Total {
    /// The sales that have not been undone.
    Sold(TableId),
    /// What there has been to sell, beyond what the table's line declares.
    Restocked(TableId),
    Oversold(TableId),
    LostUpdates(TableId),
    /// The inserts that the newest primaries hold.
    Rows(TableId),
    /// The same for `add` steps, each counted once however often it was repeated.
    Added(TableId),
    /// By how much their counts have risen.
    Counted(TableId),
    /// The keys at which they hold a written value.
    Written(TableId),
    Effects(PartId),
    RepeatedEffects(PartId),
    Refunds(PartId),
    /// The requests of some users that ended with a sale, or as sold out.
    Bought(PartId),
    SoldOut(PartId),
    /// The errors against the check with this index. For losses, that is a lower bound.
    Errors(u8),
}

impl Total {
    pub fn errors(check: Invariant) -> Total {
        Total::Errors(check.index())
    }
}

/// A total at the end of each interval in which it changed.
#[derive(Clone, Default)]
struct Line {
    earlier: Chunked<(u64, i64)>,
    latest: (u64, i64),
}

/// A shard's newest primary, and its share of the totals.
#[derive(Clone)]
struct Primary {
    node: NodeId,
    epoch: u32,
    held: BTreeMap<Total, i64>,
}

#[derive(Clone, Default)]
pub struct Books {
    lines: BTreeMap<Total, Line>,
    primaries: Vec<Primary>,
    /// What must be counted only once, by its request.
    sold_out: PagedMap<(), { Stamp::PAGE_BITS }>,
    refunds: PagedMap<(), { Stamp::PAGE_BITS }>,
    losses: PagedMap<(), { Stamp::PAGE_BITS }>,
}

/// Adds a key to a set, and says whether it is new there.
fn insert(set: &mut PagedMap<(), { Stamp::PAGE_BITS }>, key: (u64, u32)) -> bool {
    let before = set.len();
    set.or_insert(key, ());
    set.len() > before
}

/// The totals that a commit raises by one.
fn totals_of((_, commit): CommitId, plan: &Plan) -> impl Iterator<Item = Total> {
    plan.commits[commit as usize >> 16].writes.iter().filter_map(|&(verb, table)| match verb {
        Verb::Insert => table.map(Total::Rows),
        Verb::Add => table.map(Total::Added),
        _ => None,
    })
}

/// A key's table, if that is in the database which is running the handler.
fn own_table(key: u32, case: &Case) -> Option<TableId> {
    table_of(key)
        .filter(|id| case.plan.design.tables.get(*id).is_some_and(|it| it.database == case.part.id))
}

impl Books {
    #[inline]
    pub fn add(&mut self, total: Total, amount: i64, now_us: u64) {
        if amount == 0 {
            return;
        }
        let (line, interval) = (self.lines.entry(total).or_default(), now_us / SAMPLE_US);
        if line.latest.0 < interval {
            line.earlier.push(line.latest);
        }
        line.latest = (interval, line.latest.1 + amount);
    }

    /// A total just before a sample.
    pub fn before(&self, total: Total, sample_us: u64) -> u64 {
        let is_before = |it: &(u64, i64)| it.0 < sample_us / SAMPLE_US;
        let last = self.lines.get(&total).and_then(|line| match is_before(&line.latest) {
            true => Some(&line.latest),
            false => line.earlier.get(line.earlier.partition_point(is_before).checked_sub(1)?),
        });
        last.map_or_default(|it| it.1.max(0) as u64)
    }

    /// Whether a request has found a stock empty.
    pub fn is_sold_out(&self, stamp: Stamp) -> bool {
        self.sold_out.get((stamp.0, 0)).is_some()
    }

    /// `durability` must not have seen the report yet, so that it tells what is new.
    #[inline]
    pub(super) fn record(
        &mut self,
        report: &Report,
        specialty: &Specialty,
        durability: &Durability,
        case: &Case,
    ) {
        if case.plan.design.tables.is_empty() {
            return;
        }
        // Every request's stamp is at least 1.
        let has = |proof| durability.stands(case.node, proof, Stamp(1), case.plan);
        match (report, specialty) {
            (&Report::Leads(epoch), Specialty::Database(copy)) => {
                self.recount(epoch, &copy.data, case)
            }
            (&Report::Stored(key, _), _) => {
                let table = own_table(key, case).filter(|_| !has(Proof::Value(key)));
                self.hold(table.map(Total::Written), 1, case);
            }
            (Report::Counted(it), _) => {
                let change = i64::from(it.after) - i64::from(it.before);
                self.hold(table_of(it.key).map(Total::Counted), change, case);
            }
            (Report::Committed(_, rows), _) => match rows.0.last() {
                Some(&Row::Done(id)) if !has(Proof::Commit(id)) => {
                    self.hold(totals_of(id, case.plan), 1, case)
                }
                Some(&Row::Undone(id)) if has(Proof::Commit(id)) => {
                    self.hold(totals_of(id, case.plan), -1, case)
                }
                _ => {}
            },
            (Report::SoldOut(stamp, _), _) => _ = insert(&mut self.sold_out, (stamp.0, 0)),
            (Report::Ended { request, outcome: Outcome::Declined, .. }, _) => {
                let is_sold_out = self.is_sold_out(request.stamp);
                self.add(Total::SoldOut(case.part.id), is_sold_out.into(), case.now_us);
            }
            _ => {}
        }
    }

    /// Counts a change of the data, unless a deposed primary has made it.
    fn hold(&mut self, totals: impl IntoIterator<Item = Total>, amount: i64, case: &Case) {
        for total in totals {
            let Some(own) = self.primaries.iter_mut().find(|it| it.node == case.node) else {
                return;
            };
            *own.held.entry(total).or_default() += amount;
            self.add(total, amount, case.now_us);
        }
    }

    /// A new primary may have less than the old one had.
    fn recount(&mut self, epoch: u32, data: &Data, case: &Case) {
        let Case { node, part, plan, .. } = *case;
        let shard =
            |it: NodeId| part.nodes.contains(&it.0).then(|| part.index_of(it) / part.copies());
        if let Some(old) = self.primaries.iter().position(|it| shard(it.node) == shard(node)) {
            if epoch < self.primaries[old].epoch {
                return;
            }
            for (total, amount) in self.primaries.swap_remove(old).held {
                self.add(total, -amount, case.now_us);
            }
        }
        self.primaries.push(Primary { node, epoch, held: BTreeMap::new() });
        self.hold(
            data.values().filter_map(|it| own_table(it.0, case)).map(Total::Written),
            1,
            case,
        );
        for row in data.rows() {
            match row {
                Row::Done(id) => self.hold(totals_of(id, plan), 1, case),
                Row::Count(key, count, _) => {
                    let change = i64::from(count.value) - i64::from(plan.initial_count(key).value);
                    self.hold(table_of(key).map(Total::Counted), change, case);
                }
                _ => {}
            }
        }
    }

    pub(super) fn note_effect(&mut self, is_repeat: bool, case: &Case) {
        self.add(Total::Effects(case.part.id), 1, case.now_us);
        self.add(Total::RepeatedEffects(case.part.id), is_repeat.into(), case.now_us);
        self.add(Total::errors(Invariant::EffectsOnce), is_repeat.into(), case.now_us);
    }

    pub(super) fn note_refund(&mut self, stamp: Stamp, effect: u32, case: &Case) {
        let is_new = insert(&mut self.refunds, (stamp.0, effect));
        self.add(Total::Refunds(case.part.id), is_new.into(), case.now_us);
    }

    /// A request's write or message is gone.
    pub fn note_loss(&mut self, check: Invariant, stamp: Stamp, now_us: u64) {
        let is_new = insert(&mut self.losses, (stamp.0, check.index().into()));
        self.add(Total::errors(check), is_new.into(), now_us);
    }

    pub fn heap_size(&self, later: Option<&Books>) -> usize {
        let size = |(total, line): (_, &Line)| {
            let later = later.and_then(|it| it.lines.get(total));
            size_of::<Line>() + line.earlier.weight(later.map(|it| &it.earlier), |_| 0)
        };
        self.lines.iter().map(size).sum::<usize>()
            + self.sold_out.heap_size(later.map(|it| &it.sold_out))
            + self.refunds.heap_size(later.map(|it| &it.refunds))
            + self.losses.heap_size(later.map(|it| &it.losses))
    }
}
