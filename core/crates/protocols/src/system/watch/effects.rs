//! Checks that third parties carry out each effect of a user's request at most once.

use super::anomaly::{Anomaly, Kind};
use super::{Case, instant_text};
use crate::common::parts::paged_map::PagedMap;
use crate::kit::NodeId;
use crate::system::declare::Invariant;
use crate::system::message::Stamp;
use alloc::format;

/// Who carried out each effect, and when.
#[derive(Clone, Default)]
pub struct Effects(PagedMap<(NodeId, u64), { Stamp::PAGE_BITS }>);

impl Effects {
    pub(super) fn record(&mut self, stamp: Stamp, effect: u32, case: &mut Case) {
        if !case.is_open(Invariant::EffectsOnce) {
            return;
        }
        case.examined.note(Invariant::EffectsOnce.index());
        let Some(&earlier) = self.0.get((stamp.0, effect)) else {
            self.0.or_insert((stamp.0, effect), (case.node, case.now_us));
            return;
        };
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
