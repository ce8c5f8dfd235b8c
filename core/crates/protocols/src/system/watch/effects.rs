//! Checks that third parties carry out each effect of a user's request at most once.

use super::anomaly::{Anomaly, Kind};
use super::books::Books;
use super::{Case, instant_text};
use crate::common::parts::paged_map::PagedMap;
use crate::kit::NodeId;
use crate::system::declare::Invariant;
use crate::system::message::Stamp;
use crate::system::report::Report;
use alloc::format;

/// Who carried out each effect, and when.
#[derive(Clone, Default)]
pub struct Effects(PagedMap<(NodeId, u64), { Stamp::PAGE_BITS }>);

impl Effects {
    pub(super) fn record(&mut self, report: &Report, books: &mut Books, case: &mut Case) {
        match *report {
            Report::Effect(stamp, effect) => {
                let known = self.0.len();
                let first = *self.0.or_insert((stamp.0, effect), (case.node, case.now_us));
                let earlier = (self.0.len() == known).then_some(first);
                books.note_effect(earlier.is_some(), case);
                Self::judge(stamp, earlier, case);
            }
            // A refund may come for a call that never arrived.
            Report::Refund(stamp, effect) if self.0.get((stamp.0, effect)).is_some() => {
                books.note_refund(stamp, effect, case)
            }
            _ => {}
        }
    }

    fn judge(stamp: Stamp, earlier: Option<(NodeId, u64)>, case: &mut Case) {
        if !case.is_open(Invariant::EffectsOnce) {
            return;
        }
        case.examined.note(Invariant::EffectsOnce.index());
        let Some(earlier) = earlier else { return };
        let (check, kind, node) = (Some(Invariant::EffectsOnce), Kind::RepeatedEffect, case.node);
        let [name, other] = [node, earlier.0].map(|it| case.plan.node_name(it));
        let [then, now] = [earlier.1, case.now_us].map(instant_text);
        let reason = match name == other {
            true => format!(
                "{name} carried it out at {then}, and took the repeated call at {now} for a new one."
            ),
            false => format!("{other} carried it out at {then}, and {name} did so again at {now}."),
        };
        let statement = format!("{name} repeated an effect");
        case.violate(Anomaly { check, kind, stamp, node, earlier, statement, reason });
    }

    pub fn heap_size(&self, later: Option<&Effects>) -> usize {
        self.0.heap_size(later.map(|it| &it.0))
    }
}
