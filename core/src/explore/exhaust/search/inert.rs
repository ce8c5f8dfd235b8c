//! A reduction: drops messages that can no longer change anything.

use super::{Packet, State, StateSpace};
use crate::explore::exhaust::{Ends, Explored};
use crate::process::{NodeId, Process, Wire};

impl<P: Explored> StateSpace<P> {
    /// Drops the inert messages. If `touched` names a server, only the messages to or from it can
    /// have become inert.
    pub(super) fn drop_inert(&self, state: &mut State, touched: Option<u16>) {
        if !self.bounds.drop_inert {
            return;
        }
        let epoch_max = self.reachable_epoch_max(state);
        let mut in_flight = core::mem::take(&mut state.in_flight);
        in_flight.retain(|&id| {
            let packet = &self.packets[id as usize];
            let may_have_changed =
                touched.is_none_or(|server| packet.from.0 == server || packet.to.0 == server);
            !may_have_changed || !self.is_inert(state, packet, epoch_max)
        });
        state.in_flight = in_flight;
    }

    /// The highest epoch that can still be reached. If no election can start any more, it is the
    /// highest one that a server or a message has now.
    fn reachable_epoch_max(&self, state: &State) -> u64 {
        if state.used.campaigns < self.bounds.campaigns || P::election_timer().is_none() {
            return self.epoch_max;
        }
        let process = |&id: &u32| self.servers[id as usize].process.as_ref();
        let message = |&id: &u32| &self.packets[id as usize].message;
        let may_start_election = state.servers.iter().filter_map(process).any(P::incites)
            || state.in_flight.iter().map(message).any(|message| P::is_inciting(message));
        if may_start_election {
            return self.epoch_max;
        }
        let of_servers =
            state.servers.iter().filter_map(process).map(|process| process.status().epoch);
        let of_messages = state.in_flight.iter().map(message).map(|message| message.epoch());
        of_servers.chain(of_messages).max().unwrap_or(0).min(self.epoch_max)
    }

    fn is_inert(&self, state: &State, packet: &Packet<P>, epoch_max: u64) -> bool {
        let process = |node: NodeId| {
            let id = *state.servers.get(node.index())?;
            self.servers[id as usize].process.as_ref()
        };
        let ends = Ends {
            from: process(packet.from),
            to: process(packet.to),
            sender: packet.from,
            epochs_end: epoch_max,
            may_crash: state.used.crashes < self.bounds.crashes,
        };
        P::is_inert(&packet.message, &ends)
    }
}
