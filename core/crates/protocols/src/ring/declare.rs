//! What the protocol declares: messages, timers, parameters, states, events, bugs and checks.

use crate::common::election::{CHECKS, FAULTS};
use crate::kit::Synchrony::{Asynchronous, Synchronous};
use crate::kit::*;

/// An ID on its way around the ring.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Token {
    pub(super) id: u64,
    /// The node that has this ID. It breaks ties between equal IDs.
    pub(super) origin: NodeId,
    /// Whether it announces a winner. Otherwise it is a candidacy.
    pub(super) is_elected: bool,
    /// The origin's clock when it sent the token, which tells its tokens apart across restarts.
    pub(super) sent_us: u64,
    /// How many places it has advanced, counting nodes that were skipped.
    pub(super) hops: u64,
}

messages! {
    /// A token for the next node, or that node's receipt for it.
    #[derive(Clone, Copy, Debug, Hash)]
    pub enum Message {
        Election(Token) = message("election", Symbol::Carry, "Election"),
        Elected(Token) = message("elected", Symbol::Grant, "Elected"),
        Ack(Token) = message("ack", Symbol::Pulse, "acknowledgement"),
    }
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        Kind::of(self).index()
    }

    fn number(&self) -> u64 {
        if let Message::Election(token) = self { token.id } else { 0 }
    }
}

/// The timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// A node has heard of no leader and no larger candidate for too long.
    Silence,
    /// The oldest unacknowledged token is overdue.
    Ack,
    /// The leader repeats its announcement.
    Heartbeat,
}

choices! {
    /// How the IDs are arranged, in the direction of travel.
    pub enum Ids {
        Mixed = "mixed",
        Ascending = "ascending",
        Descending = "descending",
    }
}

config! {
    /// The parameters and rules of a run.
    #[derive(Debug)]
    pub struct Config {
        pub(super) rules: Rules<Rule>,
        pub(super) ids: Ids = choice("ids", Ids::TABLE,
            "How the IDs are arranged, in the direction in which messages travel."),
        pub(super) id: u64 = count("id", 0, 0..=999,
            "One node's ID, as in `set n2 id 7`. With 0, the parameter `ids` decides."),
        pub(super) ack_us: u64 = duration(
            "ack-timeout", ms(100), ms(1)..=secs(60), Scale::RoundTrip,
            "How long a node waits for an acknowledgement before it skips its successor."),
        pub(super) heartbeat_us: u64 = duration(
            "heartbeat", ms(500), ms(1)..=secs(60), Scale::MaxLatencies(10),
            "How often the leader sends its announcement around the ring."),
    }
}

impl Config {
    pub(super) fn id_of(&self, node: NodeId, servers: u16) -> u64 {
        let number = u64::from(node.0) + 1;
        match self.ids {
            _ if self.id != 0 => self.id,
            // 101 is prime, so these are all different.
            Ids::Mixed => number * 61 % 101,
            Ids::Ascending => number,
            Ids::Descending => u64::from(servers) + 1 - number,
        }
    }

    /// The longest lap: within one timeout, each node has either been reached or skipped.
    pub(super) fn lap_us(&self, servers: u16) -> u64 {
        u64::from(servers) * self.ack_us
    }

    /// Long enough for the next heartbeat, or for a candidate's lap and its announcement.
    pub(super) fn silence_us(&self, servers: u16) -> u64 {
        self.heartbeat_us + 2 * self.lap_us(servers)
    }
}

states! {
    pub enum State {
        Follower = state("follower", Family::Follows),
        Candidate = state("candidate", Family::Seeks).labelled(),
        Beaten = state("beaten", Family::Follows).labelled(),
        Leader = state("leader", Family::Leads).labelled(),
    }
}

const ID: &[Field] = &[Field::Node, Field::Value];

events! {
    pub enum Event {
        Election = event("election", ID, "A node sends its own ID around the ring.", ""),
        Forward = event("forward", ID, "A node passes on another candidate's ID.", ""),
        Discard = event("discard", ID, "A node discards an ID that is smaller than its own.", ""),
        Leader = event("leader", ID, "A candidate gets its own ID back, and wins.", ""),
        Follow = event("follow", &[Field::Node, Field::From], "A node accepts a new leader.", ""),
        Skip = event("skip", &[Field::Node, Field::To],
            "A node skips a successor that has not acknowledged a message.", ""),
        Expire = event("expire", ID, "A node drops an ID that has been all the way around.", ""),
    }
}

rules! {
    pub enum Rule {
        DiscardSmaller = bug(
            "forward-all",
            "Discard smaller IDs",
            "Every ID travels all the way around the ring, which takes n² messages.",
            "",
        ),
        BreakTies = bug(
            "equal-ids",
            "Break ties by address",
            "Nodes compare only IDs, so two nodes with the same ID mistake each other for themselves.",
            "",
        ),
        WinOnOwnId = bug(
            "win-on-any",
            "Win only with your own ID",
            "A candidate takes any Election message for its own, and declares itself the leader.",
            "",
        ),
        LapLimit = bug(
            "no-lap-limit",
            "Drop an ID after one lap",
            "The ID of a candidate that has crashed circles for ever.",
            "",
        ),
    }
}

checks! {
    pub enum Invariant {
        OneLeader = CHECKS[0],
        HighestWins = CHECKS[1],
        AllLearn = CHECKS[2],
        OneLap = invariant("No message circles twice", "Bounded circulation"),
        SmallerStops = invariant("No ID passes a larger one", "Selective extinction"),
    }
}

pub(super) const DECLARATION: Declaration = Declaration {
    title: "Ring election",
    source: "Chang and Roberts, An Improved Algorithm for Decentralized Extrema-Finding in \
        Circular Configurations of Processes, 1979",
    nodes: (2, 12),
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
        Invariant::OneLap.promised(&[], Asynchronous),
        Invariant::SmallerStops.promised(&[], Asynchronous),
        Invariant::Assertions.promised(&[], Asynchronous),
    ],
    faults: FAULTS,
    ..Declaration::minimal("ring", Kind::TABLE)
};
