//! Enforces the system model that a scenario declares.
//!
//! In a synchronous system nothing is lost, late or slow. In a partially synchronous one that holds
//! from the global stabilisation time on (Dwork, Lynch and Stockmeyer 1988, §2). With crash-stop
//! failures no node restarts. A line that would break the model is skipped, and the trace says why.
//!
//! `heal core` is here too. It repairs enough servers to make progress and leaves the rest broken,
//! as TigerBeetle's VOPR does.

use super::actions::{LineId, Skipped};
use super::{
    CORE, Flight, GST, Held, Links, NO_NODE, Raised, Skip, TraceEvent, TraceEventKind, World,
};
use crate::draw::{Purpose, draw};
use crate::language::{Action, DiskFault, Failures};
use crate::measure::Meter;
use crate::process::NodeId;
use crate::view::Status;
use alloc::rc::Rc;
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;

impl World {
    /// Whether an operation that began at this time or later has been answered, or such a request of
    /// generated load has succeeded.
    pub fn progressed(&self, since_us: u64) -> bool {
        let began_us = self.members.meter().and_then(Meter::newest_success_began_us);
        if began_us.is_some_and(|began_us| began_us >= since_us) {
            return true;
        }
        let history = self.members.history();
        let mut index = history.len();
        while let Some(operation) = index.checked_sub(1).and_then(|last| history.get(last)) {
            if operation.invoked_us < since_us {
                return false;
            }
            if operation.returned_us.is_some() {
                return true;
            }
            index -= 1;
        }
        false
    }

    /// Checks that the system model allows this action now.
    #[doc(hidden)]
    pub fn model_allows(&self, action: &Action) -> Result<(), Skipped> {
        self.kernel
            .model
            .forbids(action, self.kernel.now_us)
            .map_or(Ok(()), |skip| Err((skip, None)))
    }

    /// Handles the global stabilisation time: all disturbances end, and the messages in flight
    /// arrive within the bound.
    pub(super) fn stabilise(&mut self) {
        self.kernel.digest(&(self.kernel.now_us, TraceEventKind::Stable as u8));
        let event = self.kernel.event(TraceEventKind::Stable, NO_NODE);
        self.kernel.cause = self.kernel.emit(event);
        self.kernel.raised.push((Raised::World(GST), NO_NODE));
        self.reconnect(|_| true);
        for id in self.kernel.ids() {
            self.clear_faults(id);
        }
        let model = self.kernel.model;
        let is_late = |flight: &Flight| {
            flight.lost.is_none()
                && (flight.held.is_some()
                    || model
                        .latest_us(flight.sent_us)
                        .is_some_and(|latest| flight.until_us > latest))
        };
        for slot in self.kernel.find_flights(is_late) {
            let Some(flight) = self.kernel.flight(slot).copied() else { continue };
            if let Some(latest_us) = model.latest_us(flight.sent_us) {
                self.kernel.reschedule(slot, flight.until_us.clamp(self.kernel.now_us, latest_us));
            }
        }
        self.fire_triggers();
    }

    /// Executes `heal core`. Randomly chosen servers, as many as the protocol needs for progress,
    /// come back up. They can reach each other, all clients, and all services, which come back too.
    /// The other servers stay as they are, and are cut off from the core.
    pub(super) fn heal_core(&mut self, line: LineId) -> Result<(), Skipped> {
        let servers = self.kernel.servers;
        let mut candidates: Vec<NodeId> = (0..servers).map(NodeId).collect();
        let key = [self.kernel.now_us, line.0 as u64, u64::from(line.1)];
        let random_key = |id: &NodeId| {
            draw(self.kernel.seed, Purpose::Selector, &[key[0], key[1], key[2], u64::from(id.0)])
        };
        candidates.order_by_key(random_key);
        let mut core: Vec<NodeId> = Vec::new();
        for id in candidates {
            if self.members.suffices(servers, &core) {
                break;
            }
            if self.revive(id) {
                core.push(id);
            }
        }
        if !self.members.suffices(servers, &core) {
            return Err((Skip::NoCore, None));
        }
        let needed: Vec<NodeId> = core.iter().flat_map(|id| self.members.relies_on(*id)).collect();
        for &id in &needed {
            if !core.contains(&id) && self.revive(id) {
                core.push(id);
            }
        }
        if !needed.is_empty() && !needed.iter().any(|id| core.contains(id)) {
            return Err((Skip::NoCore, None));
        }
        let is_member = |id: NodeId| id.0 >= servers || core.contains(&id);
        self.reconnect(is_member);
        for id in core.iter().copied() {
            self.clear_faults(id);
        }
        let services = (servers..servers + self.kernel.services).map(NodeId);
        for id in services {
            self.revive(id);
            self.clear_faults(id);
        }
        let group = |id: NodeId| if is_member(id) { 1 } else { 2 };
        let groups: Vec<u16> = self.kernel.ids().map(group).collect();
        self.kernel.digest(&groups);
        let is_everyone = groups.iter().all(|group| *group == 1);
        self.kernel.links.groups = if is_everyone { Vec::new() } else { groups };
        self.lose_severed_flights();
        let event = TraceEvent { sub: 1, ..self.kernel.event(TraceEventKind::Stable, NO_NODE) };
        self.kernel.emit(event);
        self.kernel.raised.push((Raised::World(CORE), NO_NODE));
        Ok(())
    }

    /// Restarts a node if it is down and may restart. Returns whether it is then up or paused.
    fn revive(&mut self, id: NodeId) -> bool {
        if self.kernel.node(id).effective_status() == Status::Down {
            if self.kernel.model.failures == Failures::CrashStop || self.kernel.node(id).halted {
                return false;
            }
            self.clear_faults(id);
            // A node that refuses to boot from its disk stays down, so it cannot join the core.
            let _ = self.restart(id);
        }
        self.kernel.node(id).effective_status() != Status::Down
    }

    /// Ends a node's pause, slowness, clock drift and disk faults.
    fn clear_faults(&mut self, id: NodeId) {
        let _ = self.end_pause(id);
        let _ = self.slow(id, 0, None);
        if self.kernel.node(id).clock.ppm() != 0 {
            self.drift(id, 0);
        }
        if !self.kernel.node(id).disk.faults.is_empty() {
            let _ = self.set_disk_fault(id, DiskFault::Sound, None);
        }
    }

    /// Repairs the links between the nodes that `is_member` accepts, restores their initial
    /// settings, and releases the messages that are held on them.
    fn reconnect(&mut self, is_member: impl Fn(NodeId) -> bool) {
        let between = |a: u16, b: u16| is_member(NodeId(a)) && is_member(NodeId(b));
        let initial = self.initial_links.clone();
        let links = &mut self.kernel.links;
        links.uncut(between);
        if !links.groups.is_empty() {
            for id in 0..links.groups.len() as u16 {
                if is_member(NodeId(id)) {
                    links.groups[usize::from(id)] = 0;
                }
            }
        }
        if links.groups.iter().all(|group| *group == 0) {
            links.groups.clear();
        }
        links.restore_settings(&initial, &between);
        self.unclog(|&(a, b, _)| between(a, b));
        self.kernel.release_unordered_flights();
        self.kernel.release_flights(|flight| {
            flight.held == Some(Held::ByLine) && between(flight.from.0, flight.to.0)
        });
    }
}

/// The links as the scenario's header sets them up, before any action has changed them.
pub(super) type InitialLinks = Rc<Links>;
