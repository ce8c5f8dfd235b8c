//! What the protocol declares: parameters, states, events, checks and promises.

use super::bank::Account;
use super::message::Kind;
use super::rules::Rule;
use crate::kit::Field::{Index, Node, Term, To};
use crate::kit::Synchrony::{Asynchronous, Synchronous};
use crate::kit::*;

choices! {
    /// Which commit protocol runs.
    pub enum Variant {
        TwoPhase = "two-phase",
        ThreePhase = "three-phase",
        Replicated = "replicated",
    }
}

/// The number of servers.
#[derive(Clone, Copy, Debug, Hash)]
struct Servers(u16);

impl Setting for Servers {
    const PARAMETERS: usize = 0;
    fn read(_: &[(u64, u64)], setup: &Setup) -> Self {
        Servers(setup.servers)
    }
}

config! {
    /// The parameters and rules of a run.
    #[derive(Clone, Debug, Hash)]
    pub struct Config {
        servers: Servers,
        pub(super) rules: Rules<Rule>,
        pub(super) first_servers: FirstServers,
        pub(super) variant: Variant = choice("variant", Variant::TABLE,
            "Two-phase commit, three-phase commit, or two-phase commit with a coordinator that is \
             replicated by Raft."),
        pub(super) balance: u32 = count("balance", 1_000, 0..=1_000_000,
            "The balance of each account at the start.").sampled_from(&[300, 1_000]),
        pub(super) timeout_us: u64 = duration(
            "timeout", ms(250), ms(1)..=secs(60), Scale::MaxLatencies(6),
            "How long a server waits for a vote, a decision or an acknowledgement. Three-phase \
             commit needs it to be longer than a round trip and two syncs."),
        pub(super) checks_blocking: bool = switch("check-blocking",
            "Whether to check how long a running participant stays in doubt. The limit is what \
             three-phase commit needs: four timeouts for each server in the transaction."),
        replicas: u16 = count("replicas", 3, 1..=7,
            "How many servers, counting from n1, form a replicated coordinator. At least two \
             servers are always left as participants."),
        pub(super) heartbeat_us: u64 = duration(
            "heartbeat", ms(75), ms(1)..=secs(10), Scale::Heartbeat,
            "The time between the heartbeats of a replicated coordinator's leader."),
        pub(super) election_us: (u64, u64) = duration_range(
            "election-timeout", ms(150)..=ms(300), ms(2)..=secs(60), Scale::TimeoutRange,
            "How long a replica waits for a leader. Each timeout is drawn from this range."),
        pub(super) retries: RetryPolicy = client_timeout(ms(500)); client_tries(20),
    }
}

impl Config {
    /// How many servers, counting from n1, are coordinators. There is at least one.
    pub(super) fn coordinators(&self) -> u16 {
        let wanted = if self.variant == Variant::Replicated { self.replicas } else { 1 };
        wanted.min(self.servers.0.saturating_sub(2)).max(1)
    }

    pub(super) fn is_coordinator(&self, node: NodeId) -> bool {
        node.0 < self.coordinators()
    }

    pub(super) fn accounts(&self) -> u16 {
        self.servers.0.saturating_sub(self.coordinators())
    }

    /// The participant that holds an account.
    pub(super) fn holder(&self, account: Account) -> NodeId {
        NodeId(self.coordinators() + account.0)
    }
}

states! {
    pub enum State {
        Participant = state("participant", Family::Follows),
        InDoubt = state("in doubt", Family::Seeks).labelled(),
        Coordinator = state("coordinator", Family::Leads).labelled(),
        Replica = state("replica", Family::Follows),
        Client = state("client", Family::Client),
    }
}

operations! {
    pub enum Op {
        Pay = operation("pay", &[Argument::Value],
            "alice pays this amount, 10 by default, to every other account in one transaction."),
        Transfer = operation("transfer", &[Argument::Key, Argument::Key, Argument::Value],
            "Moves an amount, 10 by default, from one account to another. The accounts are alice, \
             bob, carol, dave, erin, frank, grace and heidi, one for each participant."),
        Read = operation("read", &[Argument::Key], "Reads the balance of an account."),
    }
}

events! {
    pub enum Event {
        Begin = event("begin", &[Node, Index],
            "The coordinator starts a transaction and asks the participants to prepare.", ""),
        Prepare = event("prepare", &[Node, Index],
            "A participant locks its account, logs its change and votes yes.",
            "TwoPhase.tla, RMPrepare"),
        VoteNo = event("vote-no", &[Node, Index],
            "A participant cannot make its change, so it votes no.",
            "TwoPhase.tla, RMChooseToAbort"),
        Wait = event("wait", &[Node, Index],
            "A read or another transaction waits for the lock of a prepared transaction.", ""),
        DecideCommit = event("decide-commit", &[Node, Index],
            "The coordinator starts to log its decision to commit.", ""),
        Announce = event("announce", &[Node, Index],
            "The coordinator sends Commit to the participants and replies to the client.",
            "TwoPhase.tla, TMCommit"),
        DecideAbort = event("decide-abort", &[Node, Index],
            "The coordinator aborts the transaction and tells the participants.",
            "TwoPhase.tla, TMAbort"),
        Commit = event("commit", &[Node, Index],
            "A participant applies its change and releases the lock.",
            "TwoPhase.tla, RMRcvCommitMsg"),
        Abort = event("abort", &[Node, Index],
            "A participant discards its change and releases the lock, if it holds it.",
            "TwoPhase.tla, RMRcvAbortMsg"),
        Forget = event("forget", &[Node, Index],
            "Every participant has acknowledged the commit, so the coordinator forgets it.", ""),
        Inquire = event("inquire", &[Node, Index],
            "A participant that is in doubt asks the coordinator and its peers for the decision.",
            ""),
        Blocked = event("blocked", &[Node, Index],
            "A participant has asked for the decision in vain, and must keep waiting.", ""),
        PresumeAbort = event("presume-abort", &[Node, To, Index],
            "The coordinator has no commit record for the transaction, so it answers Abort.", ""),
        Recover = event("recover", &[Node, Index],
            "A restarted server or a new leader finds an unfinished transaction in its log.", ""),
        PreCommit = event("pre-commit", &[Node, Index],
            "A participant learns that every vote was yes, but may not commit yet.", ""),
        TakeOver = event("take-over", &[Node, Index],
            "A participant takes the coordinator for crashed, and becomes the backup coordinator.",
            ""),
        Leader = event("leader", &[Node, Term],
            "A replica wins an election and becomes the coordinator.", "Raft §5.2"),
    }
}

checks! {
    pub enum Invariant {
        Agreement = invariant("All nodes decide the same", "Agreement"),
        Validity = invariant("A commit needs every yes vote", "Commit validity"),
        Stability = invariant("A decision never changes", "Stability"),
        Reply = invariant("The reply matches the decision", "Truthful reply"),
        Conservation = invariant("No money is made or lost", "Conservation"),
        Visibility = invariant("Reads see committed transfers", "Real-time order"),
        NonBlocking = invariant("No participant stays in doubt", "Non-blocking"),
    }
}

const TWO_PHASE: Given = &[("variant", "two-phase")];
const THREE_PHASE: Given = &[("variant", "three-phase")];
const REPLICATED: Given = &[("variant", "replicated")];

const PROMISES: &[Promise] = &[
    Invariant::Agreement.promised(TWO_PHASE, Asynchronous),
    Invariant::Agreement.promised(REPLICATED, Asynchronous),
    Invariant::Agreement.promised(THREE_PHASE, Synchronous),
    Invariant::Validity.promised(&[], Asynchronous),
    Invariant::Stability.promised(TWO_PHASE, Asynchronous),
    Invariant::Stability.promised(REPLICATED, Asynchronous),
    Invariant::Stability.promised(THREE_PHASE, Synchronous),
    Invariant::Reply.promised(TWO_PHASE, Asynchronous),
    Invariant::Reply.promised(REPLICATED, Asynchronous),
    Invariant::Reply.promised(THREE_PHASE, Synchronous),
    Invariant::Conservation.promised(TWO_PHASE, Asynchronous),
    Invariant::Conservation.promised(REPLICATED, Asynchronous),
    Invariant::Conservation.promised(THREE_PHASE, Synchronous),
    Invariant::Visibility.promised(TWO_PHASE, Asynchronous),
    Invariant::Visibility.promised(REPLICATED, Asynchronous),
    Invariant::Visibility.promised(THREE_PHASE, Synchronous),
    Invariant::NonBlocking.promised(THREE_PHASE, Synchronous).crash_stop(),
    Invariant::Assertions.promised(&[], Asynchronous),
];

const fn mistimed(fault: &'static str) -> UntoleratedFault {
    let because = "Three-phase commit takes a node that does not answer in time for crashed.";
    UntoleratedFault { fault, because, given: THREE_PHASE }
}

pub(super) const DECLARATION: Declaration = Declaration {
    title: "Atomic commit",
    source: "Gray and Lamport, Consensus on Transaction Commit, 2006, and its specification \
         TwoPhase.tla",
    nodes: (3, 9),
    states: State::TABLE,
    events: Event::TABLE,
    parameters: Config::TABLE,
    operations: Op::TABLE,
    bugs: Rule::TABLE,
    checks: Invariant::TABLE,
    conditional: &[Invariant::NonBlocking.only_if("check-blocking", &["on"])],
    promises: PROMISES,
    faults: FaultModel {
        beyond: &[
            LOST_DISKS[0],
            LOST_DISKS[1],
            mistimed("disk slow"),
            mistimed("pause"),
            mistimed("suspend"),
            mistimed("slow"),
            mistimed("drift"),
            mistimed("partition"),
            mistimed("cut"),
            mistimed("clog"),
            mistimed("latency"),
            mistimed("loss"),
            mistimed("reorder"),
            mistimed("bandwidth"),
            mistimed("drop"),
            mistimed("hold"),
            mistimed("delay"),
        ],
        live_while: "The participants and the coordinator, or a majority of its replicas, are up \
             and connected.",
    },
    ..Declaration::minimal("commit", Kind::TABLE)
};
