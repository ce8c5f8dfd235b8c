//! Connects a server to the simulator, and reports its state for display.

use super::{Proposal, Role, Server};
use crate::kit::*;
use crate::machine::Answer;
use crate::multipaxos::declare::State;
use crate::multipaxos::{Ballot, Config, Message, Node, Record, Slot, Timer};

/// The field `log` shows at most this many slots, counted from the end.
const SLOTS_SHOWN: usize = 200;

impl Actor<Node> for Server {
    fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        Server::boot(config, disk, cx)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        Server::on_message(self, from, message, cx);
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        Server::on_timer(self, timer, cx);
    }

    fn on_synced(&mut self, upto: WriteId, cx: &mut Context<Node>) {
        self.on_durable(upto, cx);
    }

    fn status(&self) -> NodeStatus {
        let (state, ballot) = self.phase();
        state.in_epoch(ballot.0)
    }

    fn inspect(&self) -> Inspection<Timer> {
        let first = self.log.first_of_last(SLOTS_SHOWN);
        let before = (first > 1).then(|| "…".to_string());
        let ballot = |slot: &Slot| {
            let shown = slot.accepted.as_ref().or(slot.chosen.as_ref());
            shown.map_or("-".to_string(), |(ballot, _)| ballot.0.to_string())
        };
        let slots = self.log.iter_from(first).map(ballot);
        let slots: Vec<String> = before.into_iter().chain(slots).collect();
        let leader = match &self.role {
            Role::Follower(leader) => *leader,
            Role::Preparing(_) => None,
            Role::Leader(leading) => leading.ballot.owner(leading.leases_us.len() as u16),
        };
        let mut shown = Inspection::showing(self.machine.short())
            .field("state", self.phase().0.row().name)
            .field("ballot", self.promised.0)
            .field("leader", leader.map_or("none".to_string(), server_name))
            .field("log", slots.join(" "))
            .field("chosen", self.log.prefix())
            .field("applied", self.applied);
        if let Role::Leader(leading) = &self.role {
            shown = shown.field("open", leading.open.len());
        }
        shown.fields.extend(self.machine.entries());
        let arc = (!matches!(self.role, Role::Leader(_))).then_some(Timer::Election);
        Inspection { arc, votes: self.promises(), ..shown }
    }

    fn stored_value(&self, key: &str) -> Option<Text> {
        self.machine.get(key).cloned()
    }

    /// A gap is shown as a cell with ballot 0 and no label.
    fn cells(&self, most: usize) -> Cells {
        let first = self.log.first_of_last(most);
        let cell = |slot: &Slot| {
            let shown = slot.chosen.as_ref().or(slot.accepted.as_ref());
            let safety = match &slot.chosen {
                Some(_) => Safety::Committed,
                None if slot.write <= self.durable && slot.write != WriteId::NONE => Safety::OnDisk,
                None => Safety::Written,
            };
            Cell {
                epoch: shown.map_or_default(|(ballot, _)| ballot.0),
                safety,
                label: shown.map_or_default(|(_, value)| value.short()),
            }
        };
        Cells { first, cells: self.log.iter_from(first).map(cell).collect() }
    }

    fn share_with(&mut self, earlier: &Self) {
        self.log.share(&earlier.log);
    }

    fn heap_size(&self, later: Option<&Self>) -> usize {
        let role = match &self.role {
            Role::Follower(_) => 0,
            Role::Preparing(preparing) => size_of_val(&*preparing.said),
            Role::Leader(leading) => {
                let of = |proposal: &Proposal| size_of_val(&*proposal.accepted);
                size_of_val(&*leading.leases_us)
                    + leading.open.len() * size_of::<(u64, Proposal)>()
                    + leading.open.iter().map(|(_, proposal)| of(proposal)).sum::<usize>()
            }
        };
        let sessions = self.sessions.len() * size_of::<(NodeId, (u64, Answer))>();
        let own = self.loopback.heap_size();
        self.log.weight(later.map(|later| &later.log))
            + role
            + sessions
            + own
            + self.machine.weight()
    }
}

impl Server {
    /// The server's state and its ballot. A follower's ballot is the one that it has promised.
    fn phase(&self) -> (State, Ballot) {
        match &self.role {
            Role::Follower(_) => (State::Follower, self.promised),
            Role::Preparing(preparing) => (State::Preparing, preparing.ballot),
            Role::Leader(leading) => (State::Leader, leading.ballot),
        }
    }

    fn promises(&self) -> Option<Votes> {
        let Role::Preparing(preparing) = &self.role else { return None };
        let of = preparing.said.len() as u16;
        let have = preparing.said.iter().flatten().count() as u16;
        Some(Votes { have, need: self.config.quorums(of).0, of })
    }
}
