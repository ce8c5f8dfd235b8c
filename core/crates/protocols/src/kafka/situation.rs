//! Summarises the current state: the leader, the committed records and the consumers' progress.

use super::Kafka;
use crate::common::explain::situation::{are, leaders, number_of, replicated_log};
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<Kafka>) -> Situation {
    let (checker, config) = (view.checker(), view.config());
    let progress = format!("{} committed", are(checker.committed(), "record"));
    let processed = checker.deliveries.len() as u64;
    let processed = config.has_group.then(|| {
        format!(
            "the consumers have processed {}, counting any repeats",
            number_of(processed, "record")
        )
    });
    if config.is_partitioned() || config.has_group {
        return Situation::new(progress).and(processed);
    }
    replicated_log(view.kernel(), &leaders(view), ["leader", "epoch"], progress, None)
}
