//! Finds the effects and refunds that were on a third party's disk when it went down, although it had
//! not learned that yet. They have happened, because it will never carry them out again.

use crate::kit::{Chunked, NodeId, Vec};
use crate::system::message::{Record, Stamp};
use crate::system::report::Report;
use alloc::collections::{BTreeMap, VecDeque};

#[derive(Clone, Default)]
pub struct Unsynced {
    /// For each third party, how many of its records it knows to be on disk, and those after them.
    disks: BTreeMap<NodeId, (usize, VecDeque<(Stamp, u32)>)>,
    /// The reports that those which have survived a crash would have led to, the oldest last.
    pub survivors: Vec<(NodeId, Report)>,
}

impl Unsynced {
    pub fn note_boot(&mut self, node: NodeId, records: &Chunked<Record>) {
        self.disks.insert(node, (records.len(), VecDeque::new()));
    }

    pub fn record(&mut self, node: NodeId, report: &Report) {
        let (Report::Unsynced(stamp, effect)
        | Report::Effect(stamp, effect)
        | Report::Refund(stamp, effect)) = *report
        else {
            return;
        };
        let Some((synced, waiting)) = self.disks.get_mut(&node) else { return };
        match report {
            Report::Unsynced(..) => waiting.push_back((stamp, effect)),
            _ => *synced += usize::from(waiting.pop_front().is_some()),
        }
    }

    pub fn note_stop(&mut self, node: NodeId, records: &Chunked<Record>) {
        let Some((synced, waiting)) = self.disks.remove(&node) else { return };
        for (record, (stamp, effect)) in records.iter_from(synced.min(records.len())).zip(waiting) {
            let is_refund = matches!(record, Record::Refund(..));
            let report = if is_refund { Report::Refund } else { Report::Effect };
            self.survivors.insert(0, (node, report(stamp, effect)));
        }
    }
}
