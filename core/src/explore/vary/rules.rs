//! The rules that one varied run draws. Each repeats one kind of fault at one kind of moment.

use super::conditions::CONDITIONS;
use super::sampler::Sampler;
use super::traffic::{Sent, Traffic};
use super::{MessageType, Scope};
use crate::draw::{below, mix};
use alloc::vec::Vec;

/// The most rules for nodes besides the main one, and the most for messages.
const FURTHER_NODE_RULES_MAX: u32 = 2;
const MESSAGE_RULES_MAX: u32 = 3;
pub const RULES_MAX: u32 = 1 + FURTHER_NODE_RULES_MAX + MESSAGE_RULES_MAX;

/// When a rule acts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Trigger {
    /// At random times.
    Time,
    /// A node sends a message of one of the rule's types.
    Message,
    /// The same, but only if that is rare.
    RareMessage,
    RareBroadcast,
    RareReply,
    /// A node begins to broadcast what is broadcast most, as a new leader does.
    NewLeader,
    /// A node writes to its disk.
    Write,
}

/// What a rule does to a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NodeFault {
    /// It crashes or is killed, and restarts at once.
    Restart,
    /// The same for several nodes.
    RestartSeveral,
    Crash,
    Pause,
    /// It is cut off from all others.
    Isolate,
    /// It is on the smaller side of a partition.
    Partition,
    /// Its messages are lost, or those to it.
    CutOutgoing,
    CutIncoming,
    /// Some of its links are cut in both directions.
    CutBothWays,
    /// Many links of all nodes are cut, each in one direction.
    CutRandomLinks,
    /// Its messages wait in the network, or those to it.
    ClogOutgoing,
    ClogIncoming,
    /// It gets an operation.
    Operation,
}

/// What a rule does to a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageFault {
    Drop,
    Duplicate,
    Delay,
    /// It arrives when its receiver begins something new.
    Hold,
    /// It arrives when a rival sends one like it. Sometimes the rival's messages then wait.
    Race,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    Node(NodeFault, Target),
    Message(MessageFault),
}

/// Which node fails.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    /// The one that has sent or written. At a random time, it is usually the leader.
    Source,
    /// The message's receiver, or else any node.
    Peer,
}

#[derive(Clone, Debug)]
pub struct Rule {
    pub trigger: Trigger,
    pub fault: Fault,
    /// Whether it is the rule that keeps the cluster from settling down.
    pub is_main: bool,
    /// The share of all types of message that it reacts to, or 0 for just one type.
    pub types_percent: u64,
    /// The share of all links that it watches.
    pub links_percent: u64,
    /// Decides which types and links those are.
    pub salt: u64,
    /// The probability that it acts when it is triggered.
    pub probability_percent: u64,
    /// Whether a node that fails also gets an operation.
    pub adds_operation: bool,
    /// The longest time from the trigger to a fault of a node.
    pub delay_max_us: u64,
    /// The longest time that its fault lasts.
    pub duration_max_us: u64,
    /// The mean time after it has acted in which it ignores its trigger.
    pub cooldown_us: u64,
    /// When that time is over.
    pub ready_us: u64,
}

impl Rule {
    /// When it acts by itself, if it does. The main rule does not wait for ever for a new leader.
    pub fn due_us(&self) -> Option<u64> {
        match self.trigger {
            Trigger::Time => Some(self.ready_us),
            Trigger::NewLeader if self.is_main => {
                Some(self.ready_us + self.delay_max_us + self.duration_max_us)
            }
            _ => None,
        }
    }

    /// Begins the cooldown after a fault at this time.
    pub fn cool_down(&mut self, at_us: u64, sampler: &mut Sampler) {
        self.ready_us = at_us + sampler.between(0, 2 * self.cooldown_us);
    }

    /// The fault for when it is due. If the last one has not led to a new leader, it was too mild.
    pub fn escalate(
        &mut self,
        fault: NodeFault,
        scope: &Scope,
        sampler: &mut Sampler,
    ) -> NodeFault {
        if self.trigger != Trigger::NewLeader {
            return fault;
        }
        self.duration_max_us = (self.duration_max_us * 3 / 2).min(scope.outage_max_us);
        let harsh = [(NodeFault::Isolate, 3), (NodeFault::Pause, 1), (NodeFault::Crash, 1)];
        let harsh = harsh.map(|(it, weight)| (it, weight * u64::from(it.is_in(scope))));
        sampler.weighted(&harsh).filter(|_| sampler.percent(40)).unwrap_or(fault)
    }

    /// Whether it reacts to this message.
    pub fn is_triggered_by(&self, sent: &Sent, traffic: &Traffic) -> bool {
        let rank = |message_type: MessageType| mix(message_type.hash ^ self.salt);
        let link = u64::from(sent.flight.from.0) << 16 | u64::from(sent.flight.to.0);
        let is_trigger = match self.trigger {
            Trigger::Time | Trigger::Write => false,
            Trigger::NewLeader => return sent.is_from_new_leader,
            Trigger::Message => true,
            Trigger::RareMessage => sent.is_rare,
            Trigger::RareBroadcast => sent.is_rare && sent.is_broadcast,
            Trigger::RareReply => sent.is_rare && !sent.is_broadcast,
        };
        is_trigger
            && below(mix(link ^ self.salt), 100) < self.links_percent
            && match self.types_percent {
                0 => traffic.message_types().all(|other| rank(other) >= rank(sent.message_type)),
                percent => below(rank(sent.message_type), 100) < percent,
            }
    }
}

impl NodeFault {
    fn is_in(self, scope: &Scope) -> bool {
        use NodeFault::*;
        match self {
            Restart | Crash => scope.allows("crash") || scope.allows("kill"),
            RestartSeveral => Restart.is_in(scope) && !scope.keeps_majority,
            Pause => scope.allows("pause"),
            Isolate | Partition => scope.allows("partition"),
            CutOutgoing | CutIncoming | CutBothWays => scope.allows("cut"),
            CutRandomLinks => scope.allows("cut") && !scope.keeps_majority,
            ClogOutgoing | ClogIncoming => scope.allows("clog"),
            Operation => scope.operation.is_some(),
        }
    }
}

impl MessageFault {
    fn is_in(self, scope: &Scope) -> bool {
        scope.allows(match self {
            MessageFault::Drop => "drop",
            MessageFault::Duplicate => "duplicate",
            MessageFault::Delay => "delay",
            MessageFault::Hold | MessageFault::Race => "hold",
        })
    }
}

/// A run has only a few rules, because faults of one kind often prevent what those of another need
/// (swarm testing, Groce et al. 2012).
pub fn draw(scope: &Scope, sampler: &mut Sampler) -> Vec<Rule> {
    let mut rules = Vec::new();
    // Nothing rare happens in a healthy cluster, so the main rule has to disturb it.
    let trigger = sampler.weighted(&[(Trigger::Time, 1), (Trigger::NewLeader, 2)]);
    rules.extend(trigger.and_then(|trigger| node_rule(trigger, true, scope, sampler)));
    for _ in 0..sampler.between(0, FURTHER_NODE_RULES_MAX.into()) {
        let trigger = sampler.weighted(&[
            (Trigger::RareReply, 5),
            (Trigger::RareBroadcast, 1),
            (Trigger::RareMessage, 1),
            (Trigger::NewLeader, 2),
            (Trigger::Message, 1),
            (Trigger::Write, 1),
            (Trigger::Time, 1),
        ]);
        rules.extend(trigger.and_then(|trigger| node_rule(trigger, false, scope, sampler)));
    }
    for _ in 0..sampler.between(0, MESSAGE_RULES_MAX.into()) {
        rules.extend(message_rule(scope, sampler));
    }
    // The loser of a race has a chance only if the winner falls silent.
    let is_race = |rule: &Rule| rule.fault == Fault::Message(MessageFault::Race);
    let silence =
        *sampler.pick(&[NodeFault::Isolate, NodeFault::CutOutgoing, NodeFault::ClogOutgoing]);
    if rules.iter().any(is_race) && silence.is_in(scope) && sampler.percent(50) {
        rules[0] = Rule {
            trigger: Trigger::NewLeader,
            fault: Fault::Node(silence, Target::Source),
            is_main: true,
            probability_percent: 100,
            delay_max_us: 0,
            duration_max_us: scope.outage_max_us,
            cooldown_us: scope.outage_max_us / 16,
            ..rules[0]
        };
    }
    for rule in &mut rules {
        rule.cooldown_us = rule.cooldown_us * 5 / u64::from(scope.intensity.max(1));
        rule.cool_down(scope.from_us, sampler);
    }
    if let Some(main) = rules.first_mut().filter(|it| it.trigger == Trigger::NewLeader) {
        main.ready_us = scope.from_us;
    }
    (CONDITIONS..).zip(rules).filter(|(part, _)| scope.keeps(*part)).map(|(_, rule)| rule).collect()
}

fn node_rule(
    trigger: Trigger,
    is_main: bool,
    scope: &Scope,
    sampler: &mut Sampler,
) -> Option<Rule> {
    use NodeFault::*;
    // Each fault's weight in the main rule, and in the others.
    let faults = [
        (Restart, 1, if trigger == Trigger::RareReply { 30 } else { 6 }),
        (RestartSeveral, 1, 1),
        (Crash, 1, 1),
        (Pause, 2, 1),
        (Isolate, 5, 2),
        (Partition, 4, 2),
        (CutOutgoing, 1, 1),
        (CutIncoming, 1, 1),
        (CutBothWays, 1, 1),
        (CutRandomLinks, 2, 1),
        (ClogOutgoing, 1, 1),
        (ClogIncoming, 1, 1),
        (Operation, 0, 6),
    ];
    let weight = |(fault, main, other): (NodeFault, u64, u64)| {
        (fault, u64::from(fault.is_in(scope)) * if is_main { main } else { other })
    };
    let fault = sampler.weighted(&faults.map(weight))?;
    let outage_us = scope.outage_max_us;
    let duration_max_us =
        if sampler.percent(50) { outage_us } else { sampler.log_uniform(outage_us / 8, outage_us) };
    let is_frequent = matches!(trigger, Trigger::Time | Trigger::Write | Trigger::Message);
    let is_instant = matches!(fault, Restart | Operation);
    let cooldown_us = match (is_frequent, is_instant) {
        (true, true) => sampler.log_uniform(outage_us / 16, outage_us / 2),
        (true, false) => sampler.log_uniform(duration_max_us / 3, duration_max_us),
        (false, true) => sampler.log_uniform(outage_us / 1_000, outage_us / 16),
        (false, false) => sampler.log_uniform(outage_us / 64, outage_us / 2),
    };
    let target = if is_main || sampler.percent(80) { Target::Source } else { Target::Peer };
    let types_percents = if trigger == Trigger::RareMessage { [0, 0, 30] } else { [30, 60, 100] };
    let delay_latencies = if trigger == Trigger::NewLeader { [0, 2, 6, 16] } else { [0, 0, 0, 3] };
    Some(Rule {
        trigger,
        fault: Fault::Node(fault, target),
        is_main,
        types_percent: *sampler.pick(&types_percents),
        links_percent: 100,
        salt: sampler.between(0, u64::MAX),
        probability_percent: *sampler.pick(&[50, 80, 100]),
        adds_operation: sampler.percent(50),
        delay_max_us: scope.latency_us * sampler.pick(&delay_latencies),
        duration_max_us,
        cooldown_us,
        ready_us: 0,
    })
}

fn message_rule(scope: &Scope, sampler: &mut Sampler) -> Option<Rule> {
    use MessageFault::{Delay, Drop, Duplicate, Hold, Race};
    use Trigger::{Message, RareBroadcast, RareMessage, RareReply};
    let rules = [
        (Message, Drop, 2),
        (Message, Delay, 2),
        (Message, Hold, 1),
        (RareMessage, Drop, 1),
        (RareMessage, Delay, 2),
        (RareMessage, Duplicate, 3),
        (RareMessage, Hold, 1),
        (RareReply, Hold, 3),
        (RareBroadcast, Race, 7),
    ];
    let weight = |(trigger, fault, weight): (Trigger, MessageFault, u64)| {
        ((trigger, fault), weight * u64::from(fault.is_in(scope)))
    };
    let (trigger, fault) = sampler.weighted(&rules.map(weight))?;
    // These two do no harm unless they affect nearly every message of a type.
    let is_broad = matches!(fault, Race | Duplicate);
    let shortest_us = if is_broad { scope.outage_max_us / 8 } else { 2 * scope.latency_us };
    Some(Rule {
        trigger,
        fault: Fault::Message(fault),
        is_main: false,
        types_percent: *sampler.pick(if is_broad { &[60, 100, 100] } else { &[30, 60, 100] }),
        links_percent: if is_broad { 100 } else { *sampler.pick(&[50, 100]) },
        salt: sampler.between(0, u64::MAX),
        probability_percent: if is_broad { 100 } else { *sampler.pick(&[25, 50, 90]) },
        adds_operation: false,
        delay_max_us: 0,
        duration_max_us: sampler.log_uniform(shortest_us, scope.outage_max_us),
        cooldown_us: if trigger == Message { scope.outage_max_us / 200 } else { 0 },
        ready_us: 0,
    })
}
