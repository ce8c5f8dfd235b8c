//! What the protocol declares: parameters, states, events, checks and promises.

use super::message::Kind;
use super::{Rule, Rules};
use crate::kit::Synchrony::Asynchronous;
use crate::kit::*;

choices! {
    /// Which way rumours travel in a round.
    pub enum Exchange {
        /// A node that has a rumour sends it to a partner.
        Push = "push",
        /// Every node asks a partner for rumours.
        Pull = "pull",
        /// Both at once.
        PushPull = "push-pull",
    }
}

choices! {
    /// When a node loses interest in a rumour (§1.4).
    pub enum Stop {
        /// It spreads the rumour for ever.
        Never = "never",
        /// After k contacts, or with feedback, k contacts whose partner already knew the rumour.
        Counter = "counter",
        /// With probability 1/k after each contact, or with feedback, each unnecessary contact.
        Coin = "coin",
    }
}

config! {
    /// The parameters and rules of a run.
    #[derive(Clone, Debug, Hash)]
    pub struct Config {
        pub(super) rules: Rules,
        pub(super) exchange: Exchange = choice("exchange", Exchange::TABLE,
            "Whether nodes send their rumours to a partner, ask a partner for rumours, or both."),
        pub(super) stop: Stop = choice("stop", Stop::TABLE,
            "Whether a node stops spreading a rumour: never, after a count, or by a coin toss."),
        pub(super) feedback: bool = switch("feedback",
            "Whether a contact counts towards stopping only if the partner knew the rumour."),
        pub(super) stop_after: u64 = count("stop-after", 2, 1..=1_000,
            "The number k: a node stops after k contacts, or after each with probability 1/k."),
        pub(super) round_us: u64 = duration("round", ms(100), ms(1)..=secs(60), Scale::Heartbeat,
            "How long a round takes."),
        pub(super) apart: bool = choice("rounds", &["together", "apart"],
            "Whether all nodes start their rounds at the same time."),
        pub(super) anti_entropy: u64 = count("anti-entropy", 0, 0..=10_000,
            "A node compares all its data with a partner once in this many rounds; 0 means never.")
            .sampled_after(2, &[0, 1, 3, 10]),
        pub(super) tombstone_us: u64 = duration(
            "tombstone-life", secs(1), ms(1)..=secs(600), Scale::Fixed,
            "How long a node keeps a tombstone with the bug tombstone-too-soon."),
        pub(super) retry: RetryPolicy =
            client_timeout(ms(150)).about("How long a client waits before it asks the next node.");
            client_tries(20),
        pub(super) first_servers: FirstServers,
    }
}

states! {
    pub enum State {
        Unaware = state("unaware", Family::Follows),
        Tells = state("tells", Family::Leads),
        Knows = state("knows", Family::Follows),
        Client = state("client", Family::Client),
    }
}

operations! {
    pub enum Op {
        Tell = operation("tell", &[Argument::Key, Argument::Value],
            "Sets a key at one node, from where the update spreads."),
        Delete = operation("delete", &[Argument::Key],
            "Deletes a key at one node, from where the deletion spreads."),
        Read = operation("read", &[Argument::Key], "Reads one node's value of a key."),
    }
}

const HEARD: &[Field] = &[Field::Node, Field::From, Field::Term, Field::Index];
const OWN: &[Field] = &[Field::Node, Field::Term, Field::Index];

events! {
    pub enum Event {
        Tell = event("tell", OWN, "A client sets a key at a node.", "Demers et al. §1"),
        Learn = event("learn", HEARD,
            "A node receives a rumour that is new to it.", "Demers et al. §1.4"),
        Tire = event("tire", OWN, "A node loses interest in a rumour and stops spreading it.", "Demers et al. §1.4"),
        Delete = event("delete", OWN, "A client deletes a key at a node.", "Demers et al. §2"),
        Repair = event("repair", HEARD,
            "A node gets a missing update through anti-entropy.", "Demers et al. §1.3"),
        Drop = event("drop", OWN, "A node discards a tombstone.", "Demers et al. §2.1")
            .only_with(Rule::KeepCertificate.row().name),
    }
}

checks! {
    pub enum Invariant {
        NoCreation = invariant("No value is made up", "No creation"),
        UniqueStamps = invariant("One value per timestamp", "Unique stamps"),
        Monotonic = invariant("Newer values are never replaced", "Monotonic state"),
        NoResurrection = invariant("Deleted keys stay deleted", "No resurrection"),
    }
}

pub(super) const DECLARATION: Declaration = Declaration {
    title: "Gossip",
    source: "Demers et al., Epidemic Algorithms for Replicated Database Maintenance, 1987; Pittel, \
         On Spreading a Rumor, 1987; Karp et al., Randomized Rumor Spreading, 2000",
    epoch: "stamp",
    roles: &[NodeKind { prefix: 'n', name: "node" }, NodeKind { prefix: 'c', name: "client" }],
    nodes: (2, 1_000),
    states: State::TABLE,
    events: Event::TABLE,
    parameters: Config::TABLE,
    operations: Op::TABLE,
    bugs: Rule::TABLE,
    checks: Invariant::TABLE,
    promises: &[
        Invariant::NoCreation.promised(&[], Asynchronous),
        Invariant::UniqueStamps.promised(&[], Asynchronous),
        Invariant::Monotonic.promised(&[], Asynchronous),
        Invariant::NoResurrection.promised(&[], Asynchronous),
        Invariant::Assertions.promised(&[], Asynchronous),
    ],
    faults: FaultModel {
        beyond: LOST_DISKS,
        live_while: "Nodes that have an update can sometimes reach those that lack it, and either \
             still spread it or run anti-entropy.",
    },
    ..Declaration::minimal("gossip", Kind::TABLE)
};
