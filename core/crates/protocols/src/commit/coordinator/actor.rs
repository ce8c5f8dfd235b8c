//! Routes the coordinator's inputs to its algorithm and to Raft.

use super::{Coordinator, Memory};
use crate::commit::declare::{Event, State, Variant};
use crate::commit::ledger::{Ledger, Phase};
use crate::commit::message::Doubt;
use crate::commit::replica::{Committed, Replica};
use crate::commit::{Config, Message, Node, Record, Timer};
use crate::kit::*;
use crate::raft;

impl Actor<Node> for Coordinator {
    fn runs_on(config: &Config, cx: &Context<Node>) -> bool {
        config.is_coordinator(cx.id())
    }

    fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        let mut coordinator =
            Coordinator { config: config.clone(), replica: None, memory: Memory::default() };
        if config.variant == Variant::Replicated {
            coordinator.replica = Some(Box::new(Replica::boot(config, disk, cx)?));
        } else {
            let mut ledger = Ledger::default();
            replay(disk, |record, _| {
                if let Record::Coordinator(entry) = record {
                    ledger.apply(*entry);
                }
            })?;
            coordinator.recover(ledger, cx);
        }
        coordinator.settle(cx);
        Ok(coordinator)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        match message {
            Message::Request(id, request) => self.on_request(*id, *request, cx),
            Message::Yes(id) => self.on_yes(from, *id, cx),
            Message::No(id) => self.on_no(*id, cx),
            Message::PreCommitAck(id) => self.on_pre_commit_ack(from, *id, cx),
            Message::Ack(id) => self.on_ack(from, *id, cx),
            Message::Inquire(id) => self.on_inquire(from, *id, cx),
            Message::Commit(id) => self.on_decision(*id, Phase::Committed, cx),
            Message::Abort(id) => self.on_decision(*id, Phase::Aborted, cx),
            Message::Undecided(id, Doubt::Restarted) => self.on_restarted(from, *id, cx),
            Message::Raft(message) => self.on_raft(from, message, cx),
            _ => {}
        }
        self.settle(cx);
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        match (timer, &mut self.replica) {
            (Timer::Heartbeat, Some(replica)) => {
                replica.drive(cx, |raft, inner| raft.on_timer(raft::Timer::Heartbeat, inner));
            }
            (Timer::Timeout, Some(replica)) if !replica.raft.leads() => {
                replica.drive(cx, |raft, inner| raft.on_timer(raft::Timer::Election, inner));
            }
            (Timer::Timeout, _) => self.on_timeout(cx),
            _ => {}
        }
        self.settle(cx);
    }

    fn on_synced(&mut self, upto: WriteId, cx: &mut Context<Node>) {
        match &mut self.replica {
            Some(replica) => replica.drive(cx, |raft, inner| raft.on_durable(upto, inner)),
            None => self.on_logged(upto.0, cx),
        }
        self.settle(cx);
    }

    fn status(&self) -> NodeStatus {
        match &self.replica {
            None => State::Coordinator.status(),
            Some(replica) if replica.raft.leads() => {
                State::Coordinator.in_epoch(replica.raft.term())
            }
            Some(replica) => State::Replica.in_epoch(replica.raft.term()),
        }
    }

    fn inspect(&self) -> Inspection<Timer> {
        let state = State::at(self.status().state).map_or_default(|state| state.row().name);
        Inspection { arc: Some(Timer::Timeout), ..Inspection::default() }
            .field("state", state)
            .field("unfinished", self.memory.active.len())
    }

    fn heap_size(&self, later: Option<&Self>) -> usize {
        let of_raft = |replica: &Replica| {
            let later = later.and_then(|it| it.replica.as_ref()).map(|it| &it.raft);
            Actor::<raft::Node>::heap_size(&replica.raft, later)
        };
        size_of_val(&*self.memory.ledger.rows) + self.replica.as_deref().map_or_default(of_raft)
    }
}

impl Coordinator {
    fn on_raft(&mut self, from: NodeId, message: &raft::Message, cx: &mut Context<Node>) {
        if let Some(replica) = &mut self.replica {
            replica.drive(cx, |raft, inner| raft.on_message(from, message, inner));
        }
    }

    /// Ends every handler. Losing the leadership is like a crash, and gaining it is like a restart.
    fn settle(&mut self, cx: &mut Context<Node>) {
        while let Some(replica) = &mut self.replica {
            if !replica.raft.leads() {
                replica.committed.clear();
                self.memory = Memory::default();
                return;
            }
            if replica.is_new_leader() {
                cx.event(Event::Leader).epoch(replica.raft.term()).emit();
                replica.read(cx);
            }
            if replica.committed.is_empty() {
                break;
            }
            match replica.committed.remove(0) {
                Committed::Read(ledger) => self.recover(ledger, cx),
                Committed::Write(position) => self.on_logged(position, cx),
            }
        }
        self.memory.timeouts.arm(Timer::Timeout, cx);
    }
}
