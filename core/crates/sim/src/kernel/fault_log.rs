//! The faults that were in effect at each time, so that a design's past can be diagnosed after its
//! events have left the trace. Other protocols keep no such log.

use super::{Kernel, Links, Node};
use crate::language::DiskFault;
use crate::process::NodeId;
use crate::view::Status;
use alloc::rc::Rc;
use alloc::vec::Vec;

/// The fault that hinders a node most.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Impairment {
    /// It has crashed, been killed or exited.
    Down,
    /// It is paused or suspended.
    Paused,
    /// Its disk is full, or its syncs fail.
    BrokenDisk,
    /// Each input takes it this many microseconds.
    Slow(u64),
    /// Each sync takes this many microseconds longer.
    SlowDisk(u64),
}

impl Impairment {
    fn of(node: &Node) -> Option<Impairment> {
        let of_disk = node.disk.faults.iter().filter_map(|(fault, _)| match fault {
            DiskFault::Fails | DiskFault::Full => Some(Impairment::BrokenDisk),
            DiskFault::Slow(us) => Some(Impairment::SlowDisk(*us)),
            _ => None,
        });
        let slow = (node.slow.0 > 0).then_some(Impairment::Slow(node.slow.0));
        match node.effective_status() {
            // It has yet to boot.
            Status::Down if node.incarnation == 0 => None,
            Status::Down => Some(Impairment::Down),
            Status::Paused => Some(Impairment::Paused),
            Status::Up => of_disk.chain(slow).min(),
        }
    }
}

/// The faults from one instant until the next change.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct FaultState {
    /// That instant.
    pub since_us: u64,
    /// The impaired nodes in order, each with the time at which its fault began.
    pub nodes: Vec<(NodeId, Impairment, u64)>,
    /// The network.
    pub links: Links,
}

impl FaultState {
    /// A node's fault, and when it began.
    pub fn of(&self, node: NodeId) -> Option<(Impairment, u64)> {
        let index = self.nodes.binary_search_by_key(&node, |it| it.0).ok()?;
        Some((self.nodes[index].1, self.nodes[index].2))
    }
}

impl Kernel {
    /// In a run of a design: the faults so far, oldest first.
    pub fn fault_log(&self) -> &[Rc<FaultState>] {
        &self.fault_log
    }

    /// Notes the faults that are in effect now.
    #[cold]
    pub(crate) fn log_faults(&mut self) {
        self.has_unlogged_faults = false;
        if self.roster().is_none() {
            return;
        }
        let since_us = self.now_us;
        let impaired = self.ids().filter_map(|id| {
            let fault = Impairment::of(self.node(id))?;
            let before = self.fault_log.last().and_then(|it| it.of(id));
            Some((id, fault, before.filter(|it| it.0 == fault).map_or(since_us, |it| it.1)))
        });
        let state = FaultState { since_us, nodes: impaired.collect(), links: self.links.clone() };
        self.fault_log.pop_if(|last| last.since_us == since_us);
        self.fault_log.push(Rc::new(state));
    }
}
