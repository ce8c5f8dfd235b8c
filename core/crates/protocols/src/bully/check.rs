//! The checks, judged from outside the nodes.

use super::Node;
use super::declare::{Event, Invariant};
use crate::common::election::{Belief, Limits, Referee};
use crate::kit::*;
use alloc::{format, vec};

/// Watches all elections.
#[derive(Clone)]
pub struct Invariants {
    pub(super) referee: Referee,
    /// For each node, whether it has begun an election that has neither ended nor timed out.
    is_electing: Vec<bool>,
    elections: u64,
}

impl Invariants {
    pub(super) fn judgement(&self, check: u8, kernel: &Kernel) -> Judgement {
        match Invariant::at(check) {
            Some(Invariant::OneElection) => Judgement::of(self.elections, "election", "elections"),
            _ => self.referee.judgement(check, kernel),
        }
    }
}

impl Checker<Node> for Invariants {
    fn new(servers: u16) -> Self {
        let is_electing = vec![false; servers.into()];
        Invariants { referee: Referee::new(servers), is_electing, elections: 0 }
    }

    fn booted(&mut self, node: NodeId, _: &Node, _: &Chunked<()>) {
        self.referee.forget(node);
        self.is_electing[node.index()] = false;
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
        let is_electing = &mut self.is_electing[node.index()];
        let mut has_started = false;
        for effect in effects {
            match effect {
                Effect::Send { message, .. } => self.referee.sent[usize::from(message.kind())] += 1,
                Effect::Mark(mark) if mark.event == Event::Election.index() => {
                    if *is_electing {
                        let statement =
                            format!("{} began an election during its own.", server_name(node));
                        found.push(
                            Invariant::OneElection
                                .finding(node, statement)
                                .cite(Event::Election.cited().at(node)),
                        );
                    }
                    (*is_electing, has_started) = (true, true);
                    self.elections += 1;
                }
                Effect::Mark(mark) if mark.event == Event::NoWinner.index() => *is_electing = false,
                _ => {}
            }
        }
        *is_electing &= member.leader.is_none();

        let config = &member.config;
        // At worst the nodes wait out a dead leader and a dead winner, and then the election
        // climbs from node to node.
        let climb_us = (u64::from(kernel.servers) + 2) * config.answer_us;
        let settle_us = config.silence_us + config.coordinator_us + climb_us;
        let belief = Belief { id: node.0.into(), leader: member.leader };
        self.referee.allow(Limits { handover_us: config.answer_us, settle_us });
        self.referee.judge(node, belief, has_started, kernel, found);
    }
}
