//! Checks that each shard's newest primary has every write that the database has acknowledged, or a
//! later value of its key.

use super::Case;
use super::anomaly::{Anomaly, Kind};
use crate::common::parts::paged_map::PagedMap;
use crate::kit::{NodeId, String, duration_text};
use crate::system::declare::Invariant;
use crate::system::message::{Outcome, Request, Stamp};
use crate::system::node::{Data, Specialty};
use crate::system::plan::Plan;
use crate::system::report::{Attempt, Report};
use alloc::collections::BTreeMap;
use alloc::format;
use happens_before_sim::design::{PartId, Verb};

/// An acknowledgement that has reached its caller.
#[derive(Clone, Copy)]
struct Acknowledged {
    stamp: Stamp,
    by: NodeId,
    time_us: u64,
}

#[derive(Clone, Default)]
struct Shard {
    /// The newest primary, and its epoch.
    primary: Option<NodeId>,
    epoch: u32,
    /// What that primary has.
    data: Data,
    /// It is down, and its disk is empty.
    is_wiped: bool,
    /// The highest stamp of each key.
    acknowledged: PagedMap<Acknowledged, 6>,
}

#[derive(Clone, Default)]
pub struct Durability(BTreeMap<(PartId, u16), Shard>);

fn shard_of(node: NodeId, plan: &Plan) -> (PartId, u16) {
    let part = plan.part_of(node);
    (part.id, part.index_of(node) / part.copies())
}

impl Durability {
    pub(super) fn record(&mut self, report: &Report, specialty: &Specialty, case: &mut Case) {
        if !case.is_open(Invariant::Durability) {
            return;
        }
        match (report, specialty) {
            (&Report::Leads(epoch), Specialty::Database(copy)) => {
                let shard = self.0.entry(shard_of(case.node, case.plan)).or_default();
                if epoch >= shard.epoch {
                    (shard.primary, shard.epoch) = (Some(case.node), epoch);
                    (shard.data, shard.is_wiped) = (copy.data.clone(), false);
                    for ((key, _), write) in shard.acknowledged.iter() {
                        shard.require(key as u32, write, case);
                    }
                }
            }
            (&Report::Stored(key, stamp), _) => {
                let shard = self.0.get_mut(&shard_of(case.node, case.plan));
                if let Some(shard) = shard.filter(|it| it.primary == Some(case.node)) {
                    shard.data.put(key, stamp);
                }
            }
            (
                &Report::Returned {
                    attempt: Attempt { to: Some(by), request, .. },
                    outcome: Outcome::Ok,
                    ..
                },
                _,
            ) => {
                let Request { verb: Verb::Put, key, stamp, .. } = request else { return };
                self.acknowledge(by, key, stamp, case);
            }
            _ => {}
        }
    }

    fn acknowledge(&mut self, by: NodeId, key: u32, stamp: Stamp, case: &mut Case) {
        let Some(shard) = self.0.get_mut(&shard_of(by, case.plan)) else { return };
        let write = Acknowledged { stamp, by, time_us: case.now_us };
        let highest = shard.acknowledged.or_insert((key.into(), 0), write);
        *highest = core::cmp::max_by_key(write, *highest, |it| it.stamp);
        case.examined.note(Invariant::Durability.index());
        shard.require(key, &write, case);
    }

    /// A primary that has the write of a user's request, or a later value.
    pub fn keeper(&self, users: NodeId, request: &Request, plan: &Plan) -> Option<NodeId> {
        plan.footprint(plan.part_of(users).id, request).writes.keys().find_map(|&store| {
            let shard = self.0.get(&(store, plan.parts[store].shard_of(request.key)))?;
            shard.primary.filter(|_| shard.data.get(request.key) >= request.stamp)
        })
    }

    /// Watches a write that only its user has been told of, if any primary has it.
    pub(super) fn adopt(&mut self, users: NodeId, request: &Request, case: &mut Case) -> bool {
        let keeper = self.keeper(users, request, case.plan);
        keeper.inspect(|by| self.acknowledge(*by, request.key, request.stamp, case)).is_some()
    }

    pub fn note_empty_disk(&mut self, node: NodeId) {
        self.0.values_mut().for_each(|shard| shard.is_wiped |= shard.primary == Some(node));
    }

    /// Why the check cannot be said to hold now.
    pub fn doubt(&self, plan: &Plan) -> Option<String> {
        let shard = self.0.values().find(|it| it.is_wiped && it.acknowledged.len() > 0)?;
        Some(format!(
            "{} has lost its disk, and no copy has taken over",
            plan.node_name(shard.primary?)
        ))
    }

    pub fn heap_size(&self, later: Option<&Durability>) -> usize {
        let size = |(id, shard): (_, &Shard)| {
            let later = later.and_then(|it| it.0.get(id));
            shard.data.heap_size(later.map(|it| &it.data))
                + shard.acknowledged.heap_size(later.map(|it| &it.acknowledged))
        };
        self.0.iter().map(size).sum()
    }
}

impl Shard {
    fn require(&self, key: u32, write: &Acknowledged, case: &mut Case) {
        let Some(primary) = self.primary.filter(|_| self.data.get(key) < write.stamp && case.is_open(Invariant::Durability)) else {
            return;
        };
        let [node, by] = [primary, write.by].map(|it| case.plan.node_name(it));
        let fate = match primary == write.by {
            true => "did not have it after its restart".into(),
            false => format!("{node} became the primary without it"),
        };
        case.violate(Anomaly {
            check: Some(Invariant::Durability),
            kind: Kind::Loss,
            stamp: write.stamp,
            node: primary,
            earlier: (write.by, write.time_us),
            statement: format!("An acknowledged write of {} is lost", case.plan.key_name(key)),
            reason: format!("{by} acknowledged the write at {}, but {fate}.", duration_text(write.time_us)),
        });
    }
}
