//! Checks that third parties carry out each effect of a user's request at most once.

use super::Case;
use crate::common::parts::paged_map::PagedMap;
use crate::kit::{NodeId, duration_text};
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
        let Some(&(first, first_us)) = self.0.get((stamp.0, effect)) else {
            self.0.or_insert((stamp.0, effect), (case.node, case.now_us));
            return;
        };
        let [earlier, now] = [first_us, case.now_us].map(duration_text);
        let [one, other] = [first, case.node].map(|node| case.plan.node_name(node));
        let statement = match first == case.node {
            true => format!("{one} carried out the same effect twice, at {earlier} and at {now}"),
            false => format!(
                "{one} carried out an effect at {earlier}, and {other} repeated it at {now}"
            ),
        };
        case.violate(Invariant::EffectsOnce, case.node, stamp, statement);
    }

    pub fn heap_size(&self, later: Option<&Effects>) -> usize {
        self.0.heap_size(later.map(|it| &it.0))
    }
}
