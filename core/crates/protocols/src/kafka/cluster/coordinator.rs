//! The group's coordinator, which runs on the leader of the offsets log. It tracks the members,
//! runs the two rounds of a rebalance (JoinGroup and SyncGroup), and stores committed offsets.
//!
//! Its state is that of its whole log, including records that are not yet committed. That is safe
//! because a response that relies on a record waits until the record is committed.

use super::log::{Assignment, GroupRecord};
use super::message::{Api, Subscription};
use super::{Config, Context, LogId, Message};
use crate::common::parts::epoch_log::Log;
use crate::kafka::Rule;
use crate::kafka::declare::Event;
use crate::kit::*;

#[derive(Clone, Debug)]
pub struct Coordinator {
    config: Rc<Config>,
    pub phase: Phase,
    /// It never decreases, and the log holds at most one assignment for each generation.
    pub generation: u64,
    /// In the order of their IDs. The first is the group's leader.
    pub members: Vec<Member>,
    assignment: Assignment,
    pub offsets: Vec<Offset>,
    /// The records that its broker has yet to append.
    pub unsaved: Vec<GroupRecord>,
    /// The responses that its broker sends once the whole log is committed.
    pub when_saved: Vec<(NodeId, Api)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    /// Every member has its partitions, or there are no members.
    Stable,
    /// It waits for every member to join again, but at least until `earliest_us`.
    Joining { since_us: u64, earliest_us: u64 },
    /// A generation has formed, and it waits for the assignment from the group's leader.
    Syncing,
}

#[derive(Clone, Debug)]
pub struct Member {
    pub subscription: Subscription,
    heard_us: u64,
    /// Whether it has sent its request for the current round of the rebalance.
    pub is_waiting: bool,
}

/// A partition's committed offset, and the generation in which it was committed.
#[derive(Clone, Copy, Debug)]
pub struct Offset {
    pub log: LogId,
    pub offset: u64,
    generation: u64,
}

impl Coordinator {
    /// Takes over the group by replaying the log. Every member's timeout starts again.
    pub fn load(config: &Rc<Config>, log: &Log, now_us: u64) -> Coordinator {
        let mut coordinator = Coordinator {
            config: config.clone(),
            phase: Phase::Stable,
            generation: 0,
            members: Vec::new(),
            assignment: Assignment::new(),
            offsets: Vec::new(),
            unsaved: Vec::new(),
            when_saved: Vec::new(),
        };
        for record in log.iter_from(1).filter_map(GroupRecord::decode) {
            match record {
                GroupRecord::Offset { generation, log, offset, .. } => {
                    coordinator.set_offset(Offset { log, offset, generation });
                }
                GroupRecord::Generation { generation, members, assignment } => {
                    let member = |consumer| Member {
                        subscription: Subscription { consumer, generation, owned: Vec::new() },
                        heard_us: now_us,
                        is_waiting: false,
                    };
                    coordinator.members = members.into_iter().map(member).collect();
                    (coordinator.generation, coordinator.assignment) = (generation, assignment);
                }
            }
        }
        coordinator
    }

    pub fn on_group_request(&mut self, from: NodeId, request: &Api, cx: &mut Context) {
        match request {
            Api::Join(subscription) => self.on_join(subscription, cx),
            Api::Sync { generation, assignment } => self.on_sync(from, *generation, assignment, cx),
            Api::Heartbeat { generation } => self.on_heartbeat(from, *generation, cx),
            Api::Commit { generation, log, offset } => {
                self.on_commit(
                    from,
                    Offset { log: *log, offset: *offset, generation: *generation },
                    cx,
                );
            }
            Api::Leave => self.on_leave(from, cx),
            _ => {}
        }
    }

    fn index_of(&self, consumer: NodeId) -> Result<usize, usize> {
        self.members.binary_search_by_key(&consumer, |member| member.subscription.consumer)
    }

    fn is_joining(&self) -> bool {
        matches!(self.phase, Phase::Joining { .. })
    }

    fn on_join(&mut self, subscription: &Subscription, cx: &mut Context) {
        let found = self.index_of(subscription.consumer);
        if let Ok(index) = found
            && !self.is_joining()
            && subscription.generation < self.generation
        {
            // The member missed the response or has restarted, so no rebalance is needed.
            self.members[index].heard_us = cx.now_us();
            return self.send_joined(index, cx);
        }
        self.start_rebalance(cx);
        // A member is ahead of the log only if an unclean election has lost records.
        self.generation = self.generation.max(subscription.generation);
        let member =
            Member { subscription: subscription.clone(), heard_us: cx.now_us(), is_waiting: true };
        match found {
            Ok(index) => self.members[index] = member,
            Err(index) => self.members.insert(index, member),
        }
    }

    /// Members learn of the rebalance from the response to their next heartbeat.
    fn start_rebalance(&mut self, cx: &mut Context) {
        if self.is_joining() {
            return;
        }
        // A new group waits a moment, so that consumers that start together rebalance only once.
        let delay_us =
            if self.members.is_empty() { self.config.replication.heartbeat_us } else { 0 };
        self.enter(Phase::Joining { since_us: cx.now_us(), earliest_us: cx.now_us() + delay_us });
        cx.event(Event::Rebalance).epoch(self.generation).emit();
    }

    fn enter(&mut self, phase: Phase) {
        self.phase = phase;
        self.members.iter_mut().for_each(|member| member.is_waiting = false);
    }

    /// Runs after every step of its broker. It evicts the members that have timed out, and forms
    /// the next generation once all the others have joined.
    pub fn advance(&mut self, cx: &mut Context) {
        let now_us = cx.now_us();
        let is_overdue = matches!(self.phase, Phase::Joining { since_us, .. }
            if now_us - since_us > self.config.rebalance_timeout_us);
        if !self.is_joining() || self.config.is_on(Rule::JoinTimesOut) {
            let timeout_us = self.config.consumer_timeout_us;
            let has_timed_out =
                |it: &Member| now_us - it.heard_us > timeout_us || (is_overdue && !it.is_waiting);
            while let Some(member) = self.members.iter().find(|member| has_timed_out(member)) {
                let consumer = member.subscription.consumer;
                cx.event(Event::Evict).peer(consumer).epoch(self.generation).emit();
                self.on_leave(consumer, cx);
            }
        }
        if let Phase::Joining { earliest_us, .. } = self.phase
            && (now_us >= earliest_us || is_overdue)
            && self.members.iter().all(|member| member.is_waiting)
        {
            self.generation += 1;
            self.enter(Phase::Syncing);
            cx.event(Event::Generation).epoch(self.generation).emit();
            (0..self.members.len()).for_each(|index| self.send_joined(index, cx));
            if self.members.is_empty() {
                self.save_generation(&[]);
            }
        }
    }

    fn on_leave(&mut self, consumer: NodeId, cx: &mut Context) {
        if let Ok(index) = self.index_of(consumer) {
            self.start_rebalance(cx);
            self.members.remove(index);
        }
    }

    fn send_joined(&self, index: usize, cx: &mut Context) {
        let shown = self.members.iter().filter(|_| index == 0);
        let members = shown.map(|member| member.subscription.clone()).collect();
        let joined = Api::Joined { generation: self.generation, members };
        cx.send(self.members[index].subscription.consumer, Message::Api(joined), WriteId::NONE);
    }

    /// The index of a member of the current generation. Any other consumer is told to rejoin.
    fn admit(&mut self, from: NodeId, generation: u64, cx: &mut Context) -> Option<usize> {
        let index = self.index_of(from).ok().filter(|_| generation == self.generation);
        match index {
            Some(index) => self.members[index].heard_us = cx.now_us(),
            None => {
                let rejoin = Api::Rejoin { generation, is_fenced: true };
                cx.send(from, Message::Api(rejoin), WriteId::NONE);
            }
        }
        index
    }

    fn on_heartbeat(&mut self, from: NodeId, generation: u64, cx: &mut Context) {
        if self.admit(from, generation, cx).is_some() && self.is_joining() {
            let rejoin = Api::Rejoin { generation, is_fenced: false };
            cx.send(from, Message::Api(rejoin), WriteId::NONE);
        }
    }

    fn on_sync(&mut self, from: NodeId, generation: u64, proposed: &Assignment, cx: &mut Context) {
        if self.is_joining() {
            return self.on_heartbeat(from, generation, cx);
        }
        let Some(index) = self.admit(from, generation, cx) else { return };
        self.members[index].is_waiting = true;
        if self.phase == Phase::Syncing {
            if index > 0 {
                return;
            }
            // An earlier coordinator may have formed this generation too, with other members.
            if proposed.is_empty() || proposed.iter().any(|it| self.index_of(it.1).is_err()) {
                return self.start_rebalance(cx);
            }
            self.save_generation(proposed);
        }
        for index in 0..self.members.len() {
            if core::mem::take(&mut self.members[index].is_waiting) {
                self.send_assignment(self.members[index].subscription.consumer);
            }
        }
    }

    fn save_generation(&mut self, assignment: &[(LogId, NodeId)]) {
        (self.phase, self.assignment) = (Phase::Stable, assignment.to_vec());
        self.unsaved.push(GroupRecord::Generation {
            generation: self.generation,
            members: self.members.iter().map(|member| member.subscription.consumer).collect(),
            assignment: assignment.to_vec(),
        });
    }

    fn send_assignment(&mut self, consumer: NodeId) {
        let owned = self.assignment.iter().filter(|(_, owner)| *owner == consumer);
        let offset =
            |log| self.offsets.iter().find(|it| it.log == log).map_or_default(|it| it.offset);
        let assigned = Api::Assigned {
            generation: self.generation,
            offsets: owned.map(|(log, _)| (*log, offset(*log))).collect(),
            partitions: self.assignment.last().map_or_default(|(log, _)| log.partition + 1),
        };
        self.when_saved.push((consumer, assigned));
    }

    /// Members may still commit while the others are joining, but not once the next generation has
    /// formed: their partitions may have new owners.
    fn on_commit(&mut self, from: NodeId, commit: Offset, cx: &mut Context) {
        let Offset { log, offset, generation } = commit;
        if self.config.is_on(Rule::CheckGeneration) && self.admit(from, generation, cx).is_none() {
            return cx.event(Event::Fence).peer(from).epoch(generation).index(offset).emit();
        }
        // Kafka's connections keep a consumer's commits in order. Here they can overtake each other.
        let covers =
            |it: &Offset| (it.log, it.generation) == (log, generation) && it.offset >= offset;
        if !self.offsets.iter().any(covers) {
            self.set_offset(commit);
            self.unsaved.push(GroupRecord::Offset { generation, consumer: from, log, offset });
            cx.event(Event::CommitOffset).peer(from).epoch(generation).index(offset).emit();
        }
        self.when_saved.push((from, Api::Committed { generation, log, offset }));
    }

    fn set_offset(&mut self, offset: Offset) {
        match self.offsets.binary_search_by_key(&offset.log, |known| known.log) {
            Ok(index) => self.offsets[index] = offset,
            Err(index) => self.offsets.insert(index, offset),
        }
    }
}
