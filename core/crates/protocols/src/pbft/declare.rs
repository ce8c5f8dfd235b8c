//! What PBFT declares: parameters, quorums, bugs, states, events, commands, checks and promises.

use super::message::Kind;
use crate::common::parts::traitor::Behaviour;
use crate::kit::Field::{From, Index, Node, Term, To};
use crate::kit::Synchrony::Asynchronous;
use crate::kit::*;

/// The number of replicas, which is at least 1.
#[derive(Clone, Copy, Debug, Hash)]
pub(super) struct Replicas(pub u16);

impl Setting for Replicas {
    const PARAMETERS: usize = 0;
    fn read(_: &[(u64, u64)], setup: &Setup) -> Self {
        Replicas(setup.servers)
    }
}

config! {
    /// The parameters and rules of a run.
    #[derive(Clone, Debug, Hash)]
    pub struct Config {
        pub(super) rules: Rules<Rule>,
        pub(super) replicas: Replicas,
        pub(super) first_servers: FirstServers,
        pub(super) traitors: usize = count("traitors", 1, 0..=3,
            "The most traitors that chaos creates. It does not change the quorums, which always \
             allow for as many as the cluster can tolerate.").sampled_from(&[0, 1, 3, 3, 3]),
        pub(super) view_timeout_us: u64 = duration(
            "view-timeout", ms(400), ms(1)..=secs(60), Scale::MaxLatencies(12),
            "How long a replica waits for a request to be executed before it starts a view change. \
             The wait doubles with each view change that fails."),
        pub(super) resend_us: u64 = duration(
            "resend", ms(200), ms(1)..=secs(60), Scale::MaxLatencies(5),
            "How long a replica goes without progress before it asks for the messages that it has \
             missed."),
        pub(super) checkpoint_every: u64 = count("checkpoint-every", 10, 1..=100,
            "How many sequence numbers lie between two checkpoints. The high water mark is twice \
             as many above the last stable one.").sampled_from(&[1, 2, 3, 5, 10]),
        pub(super) retry: RetryPolicy =
            client_timeout(ms(250))
                .about("How long a client waits before it sends its request to all replicas.");
            client_tries(20),
    }
}

impl Config {
    /// The paper's f: the most faulty replicas that the cluster tolerates.
    pub(super) fn faults(&self) -> usize {
        usize::from(self.replicas.0 - 1) / 3
    }

    /// Any two sets of ⌈(n + f + 1) / 2⌉ replicas share a loyal one. For n = 3f + 1 that is 2f + 1.
    pub(super) fn quorum(&self) -> usize {
        let faults = if self.rules.is_on(Rule::ByzantineQuorum) { self.faults() } else { 0 };
        (usize::from(self.replicas.0) + faults + 1).div_ceil(2)
    }

    /// The replicas take turns (§4). Views count from 1, so that n1 is the primary of view 1.
    pub(super) fn primary(&self, view: u64) -> NodeId {
        NodeId((view.saturating_sub(1) % u64::from(self.replicas.0)) as u16)
    }

    /// Whether a sequence number is between the water marks of this stable checkpoint (§4.3).
    pub(super) fn is_in_window(&self, stable: u64, sequence: u64) -> bool {
        stable < sequence && sequence <= stable + 2 * self.checkpoint_every
    }
}

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        ByzantineQuorum = bug(
            "majority-suffices",
            "Use Byzantine quorums",
            "A simple majority counts as a quorum, so two quorums may share only a traitor.",
            "§4.2",
        ),
        CommitPhase = bug(
            "no-commit-phase",
            "Wait for a quorum of commits",
            "A replica executes a request as soon as it is prepared, so a view change can lose it.",
            "§4.2, §4.5.1",
        ),
        VerifyNewView = bug(
            "trust-new-view",
            "Verify the new view",
            "Backups do not recompute the new view, so its primary can drop committed requests.",
            "§4.4",
        ),
        DistinctVoters = bug(
            "count-twice",
            "Count each replica once",
            "A replica counts messages instead of signers, so a duplicate is a second vote.",
            "§4.2: the votes must come from different replicas",
        ),
        MatchingReplies = bug(
            "first-reply",
            "Wait for f + 1 matching replies",
            "A client accepts the first reply, which may come from a traitor.",
            "§4.1",
        ),
        VerifyState = bug(
            "trust-state",
            "Verify transferred state",
            "A replica installs a checkpoint without comparing its digest with the proof.",
            "§4.3",
        ),
    }
}

states! {
    pub enum State {
        Backup = state("backup", Family::Follows),
        Primary = state("primary", Family::Leads).labelled(),
        ChangingView = state("changing view", Family::Seeks).labelled(),
        Client = state("client", Family::Client),
    }
}

events! {
    pub enum Event {
        PrePrepare = event("pre-prepare", &[Node, Term, Index],
            "The primary assigns a sequence number to a request.", "§4.2"),
        Prepare = event("prepare", &[Node, Term, Index],
            "A backup accepts a pre-prepare and tells the other replicas.", "§4.2"),
        Prepared = event("prepared", &[Node, Term, Index],
            "A replica has a pre-prepare and 2f matching prepares, so it sends a commit.", "§4.2"),
        Commit = event("commit", &[Node, Term, Index],
            "A prepared replica has 2f + 1 matching commits.", "§4.2"),
        Execute = event("execute", &[Node, Term, Index],
            "A replica executes a client's request and replies.", "§4.2"),
        Checkpoint = event("checkpoint", &[Node, Term, Index],
            "A replica saves its state and sends its digest to the others.", "§4.3"),
        Stable = event("stable", &[Node, Term, Index],
            "A checkpoint has 2f + 1 signatures, so a replica discards its log up to there.",
            "§4.3"),
        Install = event("install", &[Node, From, Term, Index],
            "A replica that is behind takes over the state of a stable checkpoint.", "§4.3, §4.4"),
        ViewChange = event("view-change", &[Node, Term],
            "A replica leaves its view, because its timer has expired or f + 1 others have left.",
            "§4.4, §4.5.2"),
        NewView = event("new-view", &[Node, Term, Index],
            "The next primary has 2f + 1 view-change messages and announces its view.", "§4.4"),
        EnterView = event("enter-view", &[Node, Term],
            "A backup accepts a new-view message and enters that view.", "§4.4"),
        Reject = event("reject", &[Node, From, Term, Index],
            "A replica rejects a message whose signatures or proofs do not bear it out.",
            "§4.2, §4.4"),
        Resend = event("resend", &[Node, Term, Index],
            "A replica makes no progress, so it asks for the messages that it has missed.", ""),
        Retry = event("retry", &[Node, Index],
            "A client lacks f + 1 matching replies, so it sends its request to all replicas.",
            "§4.1"),
        Betray = event("betray", &[Node], "A replica becomes a traitor.", ""),
        Lie = event("lie", &[Node, To, Term, Index],
            "A traitor sends something that a loyal replica would not.", ""),
    }
}

commands! {
    pub enum Admin {
        Silent = Behaviour::Silent.command("The replica sends nothing."),
        Lies = Behaviour::Lies.command(
            "The replica alters requests, replies and checkpoints, and hides prepared requests in \
             a view change."),
        Equivocates = Behaviour::Equivocates.command(
            "The replica votes for whatever each peer votes for. As primary, it proposes a \
             different request to even-numbered nodes."),
        Replays = Behaviour::Replays.command(
            "The replica follows the protocol, but also resends old messages, its own and others'."),
    }
}

impl Admin {
    pub(super) fn behaviour(self) -> Behaviour {
        match self {
            Admin::Silent => Behaviour::Silent,
            Admin::Lies => Behaviour::Lies,
            Admin::Equivocates => Behaviour::Equivocates,
            Admin::Replays => Behaviour::Replays,
        }
    }
}

checks! {
    pub enum Invariant {
        OnePrepared = invariant("One request per view and number", "Unique prepared request"),
        SameExecution = invariant("Replicas execute the same requests", "Agreement"),
        SurvivesViewChange = invariant("Committed requests survive", "View-change safety"),
        CheckpointsAgree = invariant("Checkpoints agree", "Checkpoint agreement"),
        Linearizable = CheckInfo::linearizable("Clients see one copy"),
    }
}

pub(super) const DECLARATION: Declaration = Declaration {
    title: "PBFT",
    source: "Castro and Liskov, Practical Byzantine Fault Tolerance, 1999",
    epoch: "view",
    roles: &[NodeKind { prefix: 'n', name: "replica" }, NodeKind { prefix: 'c', name: "client" }],
    nodes: (1, 10),
    states: State::TABLE,
    events: Event::TABLE,
    parameters: Config::TABLE,
    orders: Admin::TABLE,
    bugs: Rule::TABLE,
    checks: Invariant::TABLE,
    // Safety needs fewer than a third of the replicas to be traitors, but no timing (§4.5.1).
    promises: &[
        Invariant::OnePrepared.promised(&[], Asynchronous),
        Invariant::SameExecution.promised(&[], Asynchronous),
        Invariant::SurvivesViewChange.promised(&[], Asynchronous),
        Invariant::CheckpointsAgree.promised(&[], Asynchronous),
        Invariant::Linearizable.promised(&[], Asynchronous),
        Invariant::Assertions.promised(&[], Asynchronous),
    ],
    faults: FaultModel {
        beyond: &[
            untolerated(
                "wipe",
                "A replica that forgets its votes counts as one of the f traitors.",
            ),
            untolerated(
                "disk lies",
                "A replica that loses votes in a power cut counts as one of the f traitors.",
            ),
        ],
        live_while: "A quorum of loyal replicas, 2f + 1 of 3f + 1, stays up and connected for \
                     longer than a view change takes.",
    },
    ..Declaration::minimal("pbft", Kind::TABLE)
};
