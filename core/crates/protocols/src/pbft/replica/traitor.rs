//! What a treacherous replica sends. It can sign only as itself, so each lie is either its own word
//! or carries a signature that no longer matches.

use super::Replica;
use crate::common::parts::traitor::{
    self, Behaviour, altered_answer, altered_command, is_deceived,
};
use crate::kit::*;
use crate::machine::Command;
use crate::pbft::Node;
use crate::pbft::certificate::{NewView, ViewChange};
use crate::pbft::declare::Event;
use crate::pbft::log::Snapshot;
use crate::pbft::message::{Kind, Message, PrePrepare, Request, Vote};

/// How many messages a traitor keeps for replaying.
const RECORDED_MAX: usize = 24;

impl Replica {
    /// Sends a message, or what this replica's behaviour makes of it.
    pub(super) fn send(&mut self, to: NodeId, message: &Message, cx: &mut Context<Node>) {
        let sent = match (self.log.behaviour, message) {
            (None, _) => return traitor::send(to, message.clone(), cx),
            (Some(Behaviour::Silent), _) => return,
            (Some(Behaviour::Replays), _) => return self.send_with_replay(to, message, cx),
            // `echo` casts its votes.
            (Some(Behaviour::Equivocates), Message::Prepare(_) | Message::Commit(_)) => return,
            (Some(Behaviour::Equivocates), _) if !is_deceived(to) => message.clone(),
            (Some(Behaviour::Equivocates), Message::PrePrepare(it)) => self.second_story(it, cx),
            (Some(Behaviour::Equivocates | Behaviour::Lies), _) => self.falsified(message, cx),
        };
        if sent == *message { traitor::send(to, sent, cx) } else { lie(to, sent, cx) }
    }

    /// Gives the same sequence number to another client's request, or else to the null request.
    fn second_story(&self, first: &PrePrepare, cx: &Context<Node>) -> Message {
        let other = self.waiting.iter().find(|request| Some(request.id) != first.id());
        Message::PrePrepare(PrePrepare::new(first.view, first.sequence, other.cloned(), cx))
    }

    fn falsified(&self, message: &Message, cx: &Context<Node>) -> Message {
        match message {
            Message::PrePrepare(it) => {
                let alter = |request: &Request| {
                    Rc::new(Request { command: altered_command(&request.command), ..*request })
                };
                let request = it.request.as_deref().map(alter);
                Message::PrePrepare(PrePrepare::new(it.view, it.sequence, request, cx))
            }
            Message::Reply { view, id, answer } => {
                Message::Reply { view: *view, id: *id, answer: altered_answer(answer) }
            }
            Message::Checkpoint(it) => {
                Message::Checkpoint(Vote::new(Kind::Checkpoint, 0, it.sequence, it.digest ^ 1, cx))
            }
            Message::ViewChange(it) => {
                Message::ViewChange(ViewChange::new(it.view, it.stable.clone(), Vec::new(), cx))
            }
            Message::NewView(it) if self.config.primary(it.view) == self.me => {
                let null = |old: &PrePrepare| PrePrepare::new(old.view, old.sequence, None, cx);
                let nulls = it.pre_prepares.iter().map(null).collect();
                Message::NewView(NewView::new(it.view, it.view_changes.clone(), nulls, cx))
            }
            Message::State(proof, snapshot) => {
                let mut altered = Snapshot::clone(snapshot);
                if let Some((key, value)) = snapshot.machine.pairs().next() {
                    altered
                        .machine
                        .apply(&altered_command(&Command::Put(key.clone(), value.clone())));
                }
                Message::State(proof.clone(), Rc::new(altered))
            }
            _ => message.clone(),
        }
    }

    /// A liar replies as soon as it sees a request, to get ahead of the loyal replicas.
    pub(super) fn reply_prematurely(&self, request: &Request, cx: &mut Context<Node>) {
        if self.log.behaviour == Some(Behaviour::Lies) {
            let answer = altered_answer(&self.state.machine.clone().apply(&request.command));
            lie(
                request.id.client,
                Message::Reply { view: self.log.view, id: request.id, answer },
                cx,
            );
        }
    }

    /// A traitor that equivocates answers each prepare with its own votes for the same request.
    /// That supports every story of a treacherous primary, without the traitors having to confer.
    pub(super) fn echo(&self, kind: Kind, vote: &Vote, cx: &mut Context<Node>) {
        if self.log.behaviour != Some(Behaviour::Equivocates) || kind != Kind::Prepare {
            return;
        }
        let Vote { view, sequence, digest, .. } = *vote;
        let prepare = Message::Prepare(Vote::new(Kind::Prepare, view, sequence, digest, cx));
        let commit = Message::Commit(Vote::new(Kind::Commit, view, sequence, digest, cx));
        let is_true = self.log.pre_prepare(sequence).is_some_and(|it| it.digest == digest);
        let send = if is_true { traitor::send } else { lie };
        // Even the primary sends a prepare, which the others must not count.
        send(vote.voter(), prepare, cx);
        send(vote.voter(), commit, cx);
    }

    pub(super) fn record_for_replay(&mut self, message: &Message, cx: &mut Context<Node>) {
        // Two traitors that replayed statuses would keep each other answering for ever.
        if self.log.behaviour != Some(Behaviour::Replays) || matches!(message, Message::Status(_)) {
            return;
        }
        if self.recorded.len() == RECORDED_MAX {
            self.recorded.swap_remove(cx.random(0, RECORDED_MAX as u64 - 1) as usize);
        }
        self.recorded.push(message.clone());
    }

    fn send_with_replay(&mut self, to: NodeId, message: &Message, cx: &mut Context<Node>) {
        traitor::send(to, message.clone(), cx);
        let is_for_client = |message: &Message| matches!(message, Message::Reply { .. });
        let old = self.recorded.get(cx.random(0, RECORDED_MAX as u64 - 1) as usize);
        if let Some(old) = old.filter(|old| is_for_client(old) == is_for_client(message)) {
            lie(to, old.clone(), cx);
        }
        self.record_for_replay(message, cx);
    }
}

fn lie(to: NodeId, message: Message, cx: &mut Context<Node>) {
    cx.event(Event::Lie).peer(to).epoch(message.epoch()).index(message.number()).emit();
    traitor::send(to, message, cx);
}
