//! Checks that third parties carry out each effect of a user's request at most once.

use super::{Anomaly, Case};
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
        let (check, node) = (Invariant::EffectsOnce, case.node);
        let statement = format!("{} repeated an effect", case.plan.node_name(node));
        case.violate(Anomaly { check, stamp, node, earlier, statement });
    }

    pub fn heap_size(&self, later: Option<&Effects>) -> usize {
        self.0.heap_size(later.map(|it| &it.0))
    }
}
