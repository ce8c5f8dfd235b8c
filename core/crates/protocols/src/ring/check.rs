//! The checks, judged from outside the nodes.

use super::Node;
use super::declare::{Invariant, Message};
use crate::common::election::{Belief, Limits, Referee};
use crate::kit::*;
use alloc::format;

/// Watches all elections.
#[derive(Clone)]
pub struct Invariants {
    pub(super) referee: Referee,
    /// How often a node has passed on another node's ID.
    forwarded: u64,
}

impl Invariants {
    pub(super) fn judgement(&self, check: u8, kernel: &Kernel) -> Judgement {
        match Invariant::at(check) {
            Some(Invariant::OneLap | Invariant::SmallerStops) => {
                Judgement::of(self.forwarded, "forwarded ID", "forwarded IDs")
            }
            _ => self.referee.judgement(check, kernel),
        }
    }
}

impl Checker<Node> for Invariants {
    fn new(servers: u16) -> Self {
        Invariants { referee: Referee::new(servers), forwarded: 0 }
    }

    fn booted(&mut self, node: NodeId, _: &Node, _: &Chunked<()>) {
        self.referee.forget(node);
    }

    fn ended(&mut self, node: NodeId, _: &Chunked<()>) {
        self.referee.forget(node);
    }

    fn after_handler(
        &mut self,
        node: NodeId,
        Node::Member(member): &Node,
        effects: &[EffectOf<Node>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        let mut has_started = false;
        for effect in effects {
            let Effect::Send { message, .. } = effect else { continue };
            self.referee.sent[usize::from(message.kind())] += 1;
            let (Message::Election(token) | Message::Elected(token)) = message else { continue };
            has_started |= !token.is_elected && token.hops == 1;
            self.forwarded += u64::from(token.origin != node);
            if token.hops > kernel.servers.into() {
                let statement = format!("ID {} has begun a second lap.", token.id);
                found.push(Invariant::OneLap.finding(node, statement).value(token.id));
            }
            if token.id < member.id {
                let statement = format!("ID {} has passed the larger ID {}.", token.id, member.id);
                found.push(
                    Invariant::SmallerStops
                        .finding(node, statement)
                        .value(token.id)
                        .value(member.id),
                );
            }
        }
        // At worst a dead node's ID makes a lap, the others time out, one wins and announces
        // itself, and nodes that a late candidacy has unsettled wait for its next heartbeat.
        let (config, servers) = (&member.config, kernel.servers);
        let settle_us = 2 * config.silence_us(servers) + 3 * config.lap_us(servers);
        let belief = Belief { id: member.id, leader: member.leader };
        self.referee.allow(Limits { handover_us: 0, settle_us });
        self.referee.judge(node, belief, has_started, kernel, found);
    }
}
