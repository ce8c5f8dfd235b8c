//! Checks that no change of a count overwrites another, and that no more is sold than there was.

use super::Case;
use super::anomaly::{Anomaly, Kind};
use super::series::Count;
use crate::common::parts::paged_map::PagedMap;
use crate::kit::NodeId;
use crate::system::declare::Invariant;
use crate::system::message::{Outcome, Request, Stamp};
use crate::system::plan::key_in;
use crate::system::report::{Attempt, Counted, Report};
use crate::system::rows::Row;
use alloc::format;
use happens_before_sim::design::Verb;

#[derive(Clone, Default)]
pub struct Counts {
    /// For each key, what has been added and not yet sold. It begins as the initial count.
    left: PagedMap<i64, 6>,
    /// Whether each commit that takes something is a sale that stands.
    sales: PagedMap<bool, { Stamp::PAGE_BITS }>,
}

impl Counts {
    /// `tally` is told of each sale, oversold item and lost update.
    pub(super) fn record(
        &mut self,
        report: &Report,
        case: &mut Case,
        tally: &mut impl FnMut(Count, u64),
    ) {
        match report {
            Report::Counted(counted) => {
                if counted.change > 0 && counted.request.verb != Verb::Undo {
                    *self.left(counted.key, case) += 1;
                }
                tally(Count::LostUpdates, judge_update(counted, case));
                judge_repeat(counted, case);
            }
            Report::Committed(request, rows) if matches!(rows.0.last(), Some(Row::Undone(_))) => {
                let Some(id) = request.commit_id() else { return };
                if core::mem::take(self.sales.or_insert(id, false)) {
                    taken_keys(request, case).for_each(|key| *self.left(key, case) += 1);
                }
            }
            // A sale counts once its caller has been told, whatever becomes of the database.
            Report::Returned {
                attempt: Attempt { request, to: Some(to), .. },
                outcome: Outcome::Ok,
                ..
            } if !matches!(request.verb, Verb::Get | Verb::Undo)
                && taken_keys(request, case).next().is_some() =>
            {
                let Some(id) = request.commit_id().filter(|id| self.sales.get(*id).is_none())
                else {
                    return;
                };
                self.sales.or_insert(id, true);
                tally(Count::Sales, 1);
                for key in taken_keys(request, case) {
                    tally(Count::Oversold, self.sell(key, request.stamp, *to, case).into());
                }
            }
            _ => {}
        }
    }

    fn left(&mut self, key: u32, case: &Case) -> &mut i64 {
        self.left.or_insert((key.into(), 0), case.plan.initial_count(key).value.into())
    }

    /// Returns whether that was one too many.
    fn sell(&mut self, key: u32, stamp: Stamp, node: NodeId, case: &mut Case) -> bool {
        let left = self.left(key, case);
        *left -= 1;
        case.examined.note(Invariant::Stock.index());
        if *left < 0 && case.is_open(Invariant::Stock) {
            let name = case.plan.key_name(key);
            case.violate(Anomaly {
                check: Some(Invariant::Stock),
                kind: Kind::Race(key),
                stamp,
                node,
                earlier: (node, stamp.began_us()),
                statement: match case.plan.initial_count(key).value {
                    1 => format!("Two requests have both been sold {name}"),
                    _ => format!("More of {name} has been sold than there was"),
                },
                reason: format!(
                    "{} confirmed a sale although nothing was left.",
                    case.plan.node_name(node)
                ),
            });
        }
        *left < 0
    }

    pub fn heap_size(&self, later: Option<&Counts>) -> usize {
        self.left.heap_size(later.map(|it| &it.left))
            + self.sales.heap_size(later.map(|it| &it.sales))
    }
}

fn taken_keys<'a>(request: &Request, case: &Case<'a>) -> impl Iterator<Item = u32> + use<'a> {
    let (plan, key) = (case.plan, request.key);
    let writes =
        request.operation.0.into_iter().flat_map(|it| &plan.commits[usize::from(it.commit)].writes);
    writes.filter(|(verb, _)| *verb == Verb::Take).map(move |(_, table)| key_in(*table, key))
}

/// Writing the same value again changes nothing.
fn judge_repeat(counted: &Counted, case: &mut Case) {
    let Counted { request, key, change, before, after, is_repeat, .. } = *counted;
    case.examined.note(Invariant::EffectsOnce.index());
    if is_repeat && after == before.saturating_add(change) && case.is_open(Invariant::EffectsOnce) {
        case.violate(Anomaly {
            check: Some(Invariant::EffectsOnce),
            kind: Kind::RepeatedChange(key),
            stamp: request.stamp,
            node: case.node,
            earlier: (case.node, request.stamp.began_us()),
            statement: format!("One request has changed {} twice", case.plan.key_name(key)),
            reason: format!(
                "{} took the repeated call for a new one.",
                case.plan.node_name(case.node)
            ),
        });
    }
}

/// Returns how many other changes this one has overwritten. A retry may repeat its own write.
fn judge_update(counted: &Counted, case: &mut Case) -> u64 {
    let Counted { request, key, change, before, after, last_writer, .. } = *counted;
    case.examined.note(Invariant::Updates.index());
    let lost = if last_writer == request.stamp {
        0
    } else {
        (i64::from(before) + i64::from(change) - i64::from(after)).unsigned_abs()
    };
    if lost > 0 && case.is_open(Invariant::Updates) {
        case.violate(Anomaly {
            check: Some(Invariant::Updates),
            kind: Kind::Race(key),
            stamp: request.stamp,
            node: case.node,
            earlier: (case.node, last_writer.began_us()),
            statement: format!("An update of {} is lost", case.plan.key_name(key)),
            reason: format!(
                "The count was {before} and should have become {}, but the request wrote {after}.",
                before.saturating_add(change)
            ),
        });
    }
    lost
}
