//! Faults of a node's disk, and their repair.

use super::Outcome;
use crate::language::DiskFault;
use crate::process::NodeId;
use crate::trace::disk_code;
use crate::view::Status;
use crate::world::{DISK, DiskState, Skip, TraceEvent, TraceEventKind, WIPE, World};

impl World {
    /// Erases a node's disk, after killing its process if it has one.
    pub(super) fn wipe(&mut self, id: NodeId) -> Outcome {
        if self.kernel.node(id).status != Status::Down {
            self.take_down(id, TraceEventKind::Kill);
        }
        let disk = &mut self.kernel.node_mut(id).disk;
        let (session, faults) = (disk.session + 1, core::mem::take(&mut disk.faults));
        *disk = DiskState { session, faults, ..DiskState::default() };
        self.members.wipe(id);
        self.note_lost_records(id, "wipe");
        self.record_fault(self.kernel.event(TraceEventKind::Wipe, id), Some(WIPE));
        Ok(())
    }

    /// Injects a disk fault, or repairs the disk if `fault` is `Sound`.
    pub(in crate::world) fn set_disk_fault(
        &mut self,
        id: NodeId,
        fault: DiskFault,
        span_us: Option<u64>,
    ) -> Outcome {
        match fault {
            DiskFault::Sound => {
                if self.kernel.node(id).disk.faults.is_empty() {
                    return Err((Skip::IsSound, Some(id)));
                }
                self.repair_disk(id, |_| true);
            }
            DiskFault::Corrupts(record) => {
                let disk = &mut self.kernel.node_mut(id).disk;
                let record = if record == 0 { disk.safe } else { record };
                if record <= disk.compacted || record > disk.safe {
                    return Err((Skip::NoRecord, Some(id)));
                }
                if disk.rotten.contains(&record) {
                    return Err((Skip::IsSo, Some(id)));
                }
                disk.rotten.push(record);
                self.note_lost_records(id, "disk corrupts");
            }
            fault => {
                let expiry = self.kernel.schedule_expiry(span_us);
                let same_kind = core::mem::discriminant(&fault);
                let faults = &mut self.kernel.node_mut(id).disk.faults;
                faults.retain(|(entry, _)| core::mem::discriminant(entry) != same_kind);
                faults.push((fault, expiry));
            }
        }
        self.record_disk_fault(id, fault, true);
        Ok(())
    }

    pub(super) fn record_disk_fault(&mut self, id: NodeId, fault: DiskFault, begins: bool) {
        let (sub, a) = disk_code(fault);
        let event = self.kernel.event(TraceEventKind::Disk, id);
        self.record_fault(TraceEvent { sub, a, b: u32::from(begins), ..event }, Some(DISK));
    }

    /// Ends the disk faults that `matches` accepts. A disk that stops lying flushes its cache to
    /// the medium.
    pub(super) fn repair_disk(&mut self, id: NodeId, matches: impl Fn(&(DiskFault, u32)) -> bool) {
        let disk = &mut self.kernel.node_mut(id).disk;
        let was_lying = disk.has(DiskFault::Lies);
        disk.faults.retain(|entry| !matches(entry));
        if was_lying && !disk.has(DiskFault::Lies) {
            disk.safe = disk.durable;
            disk.compact();
        }
        if self.kernel.node(id).effective_status() != Status::Down {
            self.kernel.start_sync(id);
        }
    }
}
