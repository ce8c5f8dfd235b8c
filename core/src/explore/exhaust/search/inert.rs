//! A reduction: drops messages that can no longer change anything.

use super::{Packet, Space, State};
use crate::explore::exhaust::{Ends, Explored};
use crate::process::{NodeId, Wire};
use happens_before_sim::released::forward;

impl<P: Explored> Space<P> {
    /// Drops what is inert; only what this server has to do with can have become so.
    pub(super) fn drop_inert(&self, state: &mut State, touched: Option<u16>) {
        if !self.bounds.drop_inert {
            return;
        }
        let epochs_end = self.epochs_end(state);
        let mut net = core::mem::take(&mut state.net);
        net.retain(|&id| {
            let packet = &self.packets[id as usize];
            let concerned =
                touched.is_none_or(|server| packet.from.0 == server || packet.to.0 == server);
            !concerned || !self.is_inert(state, packet, epochs_end)
        });
        state.net = net;
    }

    /// Nobody gets beyond this epoch: without a campaign it is the highest there is.
    fn epochs_end(&self, state: &State) -> u64 {
        if state.spent.campaigns < self.bounds.campaigns || forward::election_timer::<P>().is_none()
        {
            return self.epochs_end;
        }
        let process = |&id: &u32| self.members[id as usize].process.as_ref();
        let message = |&id: &u32| &self.packets[id as usize].message;
        let goes_on = state.members.iter().filter_map(process).any(P::incites)
            || state.net.iter().map(message).any(|message| P::is_inciting(message));
        if goes_on {
            return self.epochs_end;
        }
        let known =
            state.members.iter().filter_map(process).map(|process| forward::status(process).epoch);
        let told = state.net.iter().map(message).map(|message| message.epoch());
        known.chain(told).max().unwrap_or(0).min(self.epochs_end)
    }

    fn is_inert(&self, state: &State, packet: &Packet<P>, epochs_end: u64) -> bool {
        let process = |node: NodeId| {
            let id = *state.members.get(node.index())?;
            self.members[id as usize].process.as_ref()
        };
        let ends = Ends {
            from: process(packet.from),
            to: process(packet.to),
            sender: packet.from,
            epochs_end,
            may_crash: state.spent.crashes < self.bounds.crashes,
        };
        P::is_inert(&packet.message, &ends)
    }
}
