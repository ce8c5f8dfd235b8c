//! Connects a server to the simulator, and reports its state for display.

use super::{Attempt, Server};
use crate::kit::*;
use crate::paxos::declare::{Admin, State};
use crate::paxos::{Ballot, Config, Message, Node, Record, Timer};
use alloc::format;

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

    fn on_command(&mut self, command: u8, _: &[u64], _: &mut Context<Node>) {
        self.is_traitor |= Admin::at(command) == Some(Admin::Lies);
    }

    fn on_synced(&mut self, upto: WriteId, cx: &mut Context<Node>) {
        self.on_durable(upto, cx);
    }

    fn status(&self) -> NodeStatus {
        let (state, ballot) = self.phase();
        state.in_epoch(ballot.unwrap_or(self.promised).0)
    }

    fn inspect(&self) -> Inspection<Timer> {
        let (state, ballot) = self.phase();
        let accepted = match &self.accepted {
            Some((ballot, value)) => format!("{} {}", ballot.0, value.text),
            None => "none".to_string(),
        };
        let chosen = self.chosen.as_ref().map(|(_, value)| &*value.text);
        let mut shown = Inspection::showing(chosen.map_or_default(|it| format!("chosen: {it}")))
            .field("state", state.row().name)
            .field("promised", self.promised.0)
            .field("accepted", accepted)
            .field("chosen", chosen.unwrap_or("unknown"))
            .field("tried", self.tried.0)
            .field("waiting", self.waiting.len());
        if let Some(ballot) = ballot {
            shown = shown.field("ballot", ballot.0);
        }
        if let Attempt::Preparing(_, promises, have) = &self.attempt {
            let of = promises.len() as u16;
            shown.votes = Some(Votes { have: *have, need: self.config.quorum(of), of });
        }
        Inspection { arc: (!self.waiting.is_empty()).then_some(Timer::Round), ..shown }
    }

    fn cells(&self, _most: usize) -> Cells {
        let Some((ballot, value)) = &self.accepted else { return Cells::default() };
        let safety = match &self.chosen {
            Some((_, chosen)) if chosen == value => Safety::Committed,
            _ if self.accept_write <= self.durable => Safety::OnDisk,
            _ => Safety::Written,
        };
        let cell = Cell { epoch: ballot.0, safety, label: value.text.to_string() };
        Cells { first: 1, cells: alloc::vec![cell] }
    }

    fn heap_size(&self, _later: Option<&Self>) -> usize {
        let votes = self.votes.iter().map(|vote| size_of_val(&*vote.from)).sum::<usize>();
        let promises = match &self.attempt {
            Attempt::Preparing(_, promises, _) => size_of_val(&**promises),
            _ => 0,
        };
        votes
            + promises
            + size_of_val(&*self.votes)
            + size_of_val(&*self.waiting)
            + self.loopback.heap_size()
    }
}

impl Server {
    /// The server's state, and its own ballot if it is running one.
    fn phase(&self) -> (State, Option<Ballot>) {
        match self.attempt {
            Attempt::None => (State::Acceptor, None),
            Attempt::Preparing(ballot, ..) => (State::Preparing, Some(ballot)),
            Attempt::Proposing(ballot, _) => (State::Proposing, Some(ballot)),
        }
    }
}
