//! What the protocol declares: messages, timers, parameters, states, events, bugs and checks.

use crate::common::election::{CHECKS, FAULTS};
use crate::kit::Synchrony::{Asynchronous, Synchronous};
use crate::kit::*;

messages! {
    /// No message needs a field, because a node's ID is its number.
    #[derive(Clone, Copy, Debug, Hash)]
    pub enum Message {
        Election = message("election", Symbol::Ask, "Election"),
        Answer = message("answer", Symbol::Refuse, "Answer"),
        Coordinator = message("coordinator", Symbol::Grant, "Coordinator"),
        Heartbeat = message("heartbeat", Symbol::Pulse, "Heartbeat"),
    }
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        Kind::of(self).index()
    }
}

/// The timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// A follower has not heard from its leader.
    Silence,
    /// No higher node has answered a candidate.
    Answer,
    /// A higher node has answered, but no winner has announced itself.
    Coordinator,
    /// It is time for a heartbeat, if this node leads.
    Heartbeat,
}

config! {
    /// The parameters and rules of a run.
    #[derive(Debug)]
    pub struct Config {
        pub(super) rules: Rules<Rule>,
        pub(super) heartbeat_us: u64 = duration(
            "heartbeat", ms(200), ms(1)..=secs(60), Scale::Heartbeat,
            "The interval between the leader's heartbeats."),
        pub(super) silence_us: u64 = duration(
            "election-timeout", ms(500), ms(1)..=secs(60), Scale::MinTimeout,
            "How long a follower waits for a heartbeat before it starts an election."),
        pub(super) answer_us: u64 = duration(
            "answer-timeout", ms(100), ms(1)..=secs(60), Scale::RoundTrip,
            "How long a candidate waits for an answer. It must exceed the longest round trip."),
        pub(super) coordinator_us: u64 = duration(
            "coordinator-timeout", ms(300), ms(1)..=secs(60), Scale::MaxLatencies(8),
            "How long a node that got an answer waits for the winner to announce itself."),
    }
}

states! {
    pub enum State {
        Follower = state("follower", Family::Follows),
        Candidate = state("candidate", Family::Seeks).labelled(),
        Waiting = state("waiting", Family::Follows).labelled(),
        Leader = state("leader", Family::Leads).labelled(),
    }
}

const NODE: &[Field] = &[Field::Node];
const PEER: &[Field] = &[Field::Node, Field::From];

events! {
    pub enum Event {
        Election = event("election", NODE, "A node asks all higher nodes if they are alive.", ""),
        Yield = event("yield", PEER, "A candidate gets an answer from a higher node.", ""),
        Leader = event("leader", NODE, "A node declares itself the leader.", ""),
        Follow = event("follow", PEER, "A node accepts a new leader.", ""),
        StepDown = event("step-down", PEER, "A leader hears from a higher leader.", ""),
        NoWinner = event("no-winner", NODE, "A node has waited in vain for a winner.", ""),
    }
}

rules! {
    pub enum Rule {
        SecondTimeout = bug(
            "no-second-timeout",
            "Time out while waiting for the winner",
            "A node that got an answer waits for ever for the winner to announce itself.",
            "",
        ),
        WaitForRoundTrip = bug(
            "timeout-too-short",
            "Wait a full round trip",
            "A candidate waits only a quarter of the answer timeout, so it can miss live nodes.",
            "",
        ),
        TakeOver = bug(
            "silent-return",
            "Hold an election after a restart",
            "A node that restarts holds no election, and follows a lower leader.",
            "",
        ),
        OneElection = bug(
            "election-per-message",
            "Hold one election at a time",
            "Every Election message starts another election, so their number grows exponentially.",
            "",
        ),
    }
}

checks! {
    pub enum Invariant {
        OneLeader = CHECKS[0],
        HighestWins = CHECKS[1],
        AllLearn = CHECKS[2],
        OneElection = invariant("A node holds one election at a time", "No election storm"),
    }
}

pub(super) const DECLARATION: Declaration = Declaration {
    title: "Bully election",
    source: "Garcia-Molina, Elections in a Distributed Computing System, 1982",
    nodes: (2, 10),
    states: State::TABLE,
    events: Event::TABLE,
    parameters: Config::TABLE,
    operations: &[],
    bugs: Rule::TABLE,
    checks: Invariant::TABLE,
    promises: &[
        Invariant::OneLeader.promised(&[], Synchronous),
        Invariant::HighestWins.promised(&[], Synchronous),
        Invariant::AllLearn.promised(&[], Synchronous),
        Invariant::OneElection.promised(&[], Asynchronous),
        Invariant::Assertions.promised(&[], Asynchronous),
    ],
    faults: FAULTS,
    ..Declaration::minimal("bully", Kind::TABLE)
};
