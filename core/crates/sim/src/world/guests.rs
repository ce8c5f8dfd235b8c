//! What Maelstrom's tests of guest nodes need from the world: turns for clients, injected
//! faults and a recovery phase.

use super::{LineClass, World};
use crate::draw::Purpose;
use crate::language::{Action, Selector};
use crate::process::NodeId;
use crate::rng::Rng;
use crate::view::Status;
use alloc::vec::Vec;

impl World {
    /// Gives a turn to a random idle client. If all idle clients are paused, one of them gets the
    /// turn when it resumes.
    #[cold]
    pub(super) fn give_turn(&mut self) {
        let (kernel, members) = (&mut self.kernel, &self.members);
        let first_client = kernel.servers + members.declaration().services();
        let idle_clients = |status: Status| -> Vec<NodeId> {
            let clients = kernel.ids().skip(first_client.into());
            let is_idle = |id: &NodeId| members.outstanding(*id) == 0;
            clients
                .filter(|id| kernel.node(*id).effective_status() == status)
                .filter(is_idle)
                .collect()
        };
        let mut candidates = [Status::Up, Status::Paused].into_iter().map(idle_clients);
        let Some(clients) = candidates.find(|clients| !clients.is_empty()) else { return };
        let client = *Rng::new(kernel.seed, Purpose::Workload, kernel.now_us).pick(&clients);
        let local_us = kernel.node(client).clock.local_us(kernel.now_us);
        kernel.set_timer(client, 0, local_us);
    }

    #[cold]
    pub(super) fn execute_injected(&mut self) {
        if let Some(action) = super::take_first(&mut self.kernel.injected) {
            // It has no line that could be reported as having no effect.
            let _ = self.execute(&action, LineClass::At, u32::MAX);
        }
    }

    #[cold]
    pub(super) fn recover(&mut self) {
        let all = Selector::All;
        for action in [Action::Heal(None), Action::Resume(all.clone()), Action::Restart(all)] {
            self.kernel.cause = super::NONE;
            // An action is skipped if there is nothing to repair.
            let _ = self.execute(&action, LineClass::At, u32::MAX);
        }
    }
}
