//! The steps that the director can play, and the sequences that several faults share.

use super::declare::DECLARATION;
use super::faults::Fault;
use super::hints::Rule;
use crate::request::Request;
use happens_before::language::{Action, NodeName, Selector};
use happens_before::process::NodeId;

/// The longest election timeout that the faults allow for.
pub const ELECTION_TIMEOUT_MAX_MS: u64 = 1_000;
/// By then a message has arrived.
pub const DELIVERY_MS: u64 = 10;
/// By then a few heartbeats have brought the followers up to date.
pub const CATCH_UP_MS: u64 = 350;

/// A request whose key is chosen when its step begins.
#[derive(Clone, Debug)]
pub enum Probe {
    /// Writes a new key, so that no later write can hide its loss.
    Write,
    /// Reads the newest key.
    Read,
    /// A `cas` that succeeds exactly where the write before the latest has been applied.
    CasOnEarlierWrite,
    Exactly(Request),
}

#[derive(Clone, Debug)]
pub enum Step {
    Inject(Action),
    SleepMs(u64),
    /// Waits for a new message on each of these links, or until none is likely to come.
    AwaitSends(Vec<(NodeId, NodeId)>),
    /// Takes the type of the latest message on this link to be that of a leader's heartbeats.
    LearnHeartbeat(NodeId, NodeId),
    /// Waits for a new message of that type, which shows that its sender has won an election.
    AwaitHeartbeat(NodeId, NodeId),
    /// Keeps the latest message on this link in the network.
    Hold(NodeId, NodeId),
    /// Delivers that message.
    Release,
    /// Tries the nodes of the majority until one serves the request. One of them must.
    Serve(Probe),
    /// Sends a request to this node, with a timeout in milliseconds, and goes on at once.
    Send(NodeId, Probe, u64),
    /// Waits for the end of that request.
    AwaitReply,
    /// Makes random requests for this long.
    LoadMs(u64),
    /// Reads the recent keys, and then checks the history.
    Audit,
    Check,
    /// Without replication, no key that has been used so far is used again.
    AllowDataLoss,
    /// What the fault has done, and the rule that an invalid result would now point to.
    Suspect(&'static str, Rule),
    /// Aims a fault at the present leader.
    Begin(Fault),
    /// Replaces the present leader by this node, whose state the clients can then see.
    HandOver(NodeId),
    Finish,
}

pub fn name(node: NodeId) -> NodeName {
    DECLARATION.server(node.0).into()
}

pub fn only(nodes: &[NodeId]) -> Selector {
    Selector::Names(nodes.iter().copied().map(name).collect())
}

#[derive(Default)]
pub struct Script(pub Vec<Step>);

impl Script {
    pub fn then(&mut self, step: Step) -> &mut Script {
        self.0.push(step);
        self
    }

    pub fn inject(&mut self, action: Action) -> &mut Script {
        self.then(Step::Inject(action))
    }

    pub fn sleep(&mut self, ms: u64) -> &mut Script {
        self.then(Step::SleepMs(ms))
    }

    pub fn await_send(&mut self, from: NodeId, to: NodeId) -> &mut Script {
        self.then(Step::AwaitSends(vec![(from, to)]))
    }

    pub fn write(&mut self) -> &mut Script {
        self.then(Step::Serve(Probe::Write))
    }

    /// A request that the node need not serve.
    pub fn ask(&mut self, node: NodeId, probe: Probe, timeout_ms: u64) -> &mut Script {
        self.then(Step::Send(node, probe, timeout_ms)).then(Step::AwaitReply)
    }

    pub fn audit(&mut self) -> &mut Script {
        self.then(Step::Audit)
    }

    pub fn suspect(&mut self, what: &'static str, rule: Rule) -> &mut Script {
        self.then(Step::Suspect(what, rule))
    }

    /// Cuts these nodes off from the others, and ends any earlier partition.
    pub fn isolate(&mut self, nodes: &[NodeId]) -> &mut Script {
        self.inject(Action::Partition(vec![only(nodes), Selector::All]))
    }

    pub fn clog(&mut self, from: NodeId, to: NodeId) -> &mut Script {
        self.inject(Action::Clog { a: name(from), b: name(to), both: false, span_us: None })
    }

    pub fn unclog(&mut self, from: NodeId, to: NodeId) -> &mut Script {
        self.inject(Action::Heal(Some((name(from), name(to)))))
    }

    pub fn pause(&mut self, node: NodeId) -> &mut Script {
        self.inject(Action::Pause(only(&[node]), None))
    }

    pub fn resume(&mut self, node: NodeId) -> &mut Script {
        self.inject(Action::Resume(only(&[node])))
    }

    pub fn crash(&mut self, nodes: &[NodeId]) -> &mut Script {
        self.inject(Action::Crash(only(nodes)))
    }

    pub fn restart(&mut self, nodes: &[NodeId]) -> &mut Script {
        self.sleep(1).inject(Action::Restart(only(nodes)))
    }

    pub fn reboot(&mut self, nodes: &[NodeId]) -> &mut Script {
        self.crash(nodes).restart(nodes)
    }

    /// Heals the network, and waits until there is a leader again.
    pub fn heal(&mut self) -> &mut Script {
        self.inject(Action::Heal(None)).sleep(CATCH_UP_MS).write()
    }

    /// Lets a candidate win, if the voter will have it. The voter is paused while the candidate times
    /// out at least twice, so the candidate's term is higher even after the voter's own timeout.
    pub fn favour(&mut self, candidate: NodeId, voter: NodeId) -> &mut Script {
        self.pause(voter).sleep(ELECTION_TIMEOUT_MAX_MS).await_send(candidate, voter);
        self.sleep(DELIVERY_MS).resume(voter)
    }

    /// The same for an old leader, which must first hear of the voter's term.
    pub fn favour_old_leader(&mut self, old: NodeId, voter: NodeId) -> &mut Script {
        self.pause(voter).await_send(old, voter).sleep(DELIVERY_MS).resume(voter);
        self.await_send(voter, old).favour(old, voter)
    }
}
