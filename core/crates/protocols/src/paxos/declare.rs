//! What the protocol declares: parameters, states, operations, events and checks.

use super::message::Kind;
use super::{Rule, Rules};
use crate::common::parts::traitor::Behaviour;
use crate::kit::Field::{Node, Term, To};
use crate::kit::*;

config! {
    /// The parameters and rules of a run.
    #[derive(Clone, Debug, Hash)]
    pub struct Config {
        pub rules: Rules,
        pub back_off_us: (u64, u64) = duration_range(
            "back-off", 0..=ms(200), 0..=secs(60), Scale::Fixed,
            "How long a refused proposer waits before its next ballot. Each wait is random."),
        pub round_us: u64 = duration(
            "round-timeout", ms(250), ms(1)..=secs(60), Scale::Fixed,
            "How long a proposer waits for a majority before it begins a higher ballot."),
        pub patience: RetryPolicy = client_timeout(ms(500)).at_most(secs(600)); client_tries(20),
        pub first_servers: FirstServers,
    }
}

states! {
    pub enum State {
        Acceptor = state("acceptor", Family::Follows),
        Preparing = state("preparing", Family::Seeks).labelled(),
        Proposing = state("proposing", Family::Leads).labelled(),
        Client = state("client", Family::Client),
    }
}

operations! {
    pub enum Op {
        Propose = operation("propose", &[Argument::Value],
            "Proposes a value. The answer is the value that was chosen."),
    }
}

events! {
    pub enum Event {
        Prepare = event("prepare", &[Node, Term],
            "A proposer begins a ballot that is higher than any it has seen.", "§2.2, phase 1 (a)"),
        Promise = event("promise", &[Node, To, Term],
            "An acceptor promises to refuse lower ballots, and reports what it has accepted.",
            "§2.2, phase 1 (b)"),
        Propose = event("propose", &[Node, Term],
            "A majority has promised and reported no value, so the proposer uses its own.",
            "§2.2, phase 2 (a)"),
        TakeOver = event("take-over", &[Node, Term],
            "A majority has promised, and the proposer adopts the value from the highest ballot \
             that they report.",
            "§2.2, phase 2 (a), P2c"),
        Accept = event("accept", &[Node, To, Term],
            "An acceptor accepts a proposal.", "§2.2, phase 2 (b)"),
        Refuse = event("refuse", &[Node, To, Term],
            "An acceptor refuses because it has promised a higher ballot.", "§2.2, P1a"),
        Abandon = event("abandon", &[Node, Term],
            "A proposer gives up its ballot and waits before it tries a higher one.", "§2.5"),
        Chosen = event("chosen", &[Node, Term],
            "A proposer learns that a majority has accepted its value in the same ballot.",
            "§2.2, §2.3"),
        Learn = event("learn", &[Node, Term], "A learner is told which value was chosen.", "§2.3"),
    }
}

commands! {
    pub enum Admin {
        Lies = Behaviour::Lies.command(
            "Until it restarts, the server alters the value of every proposal that it makes. Paxos \
             does not tolerate this."),
    }
}

checks! {
    pub enum Invariant {
        /// "Only a single value is chosen" (§2.1).
        Agreement = invariant("One value is chosen", "Agreement"),
        /// "Only a value that has been proposed may be chosen" (§2.1).
        Validity = invariant("Only a proposed value is chosen", "Validity"),
        /// P2b (§2.2).
        P2b = invariant("Later ballots keep the chosen value", "P2b"),
        /// Each ballot has only one value (§2.2: "different proposals have different numbers").
        OneProposal = invariant("One value per ballot", "Distinct ballots"),
        /// P1a (§2.2), including across restarts (§2.5).
        Promises = invariant("Promises are kept", "P1a"),
        /// "A process never learns that a value has been chosen unless it actually has been"
        /// (§2.1). Here, chosen means synced to disk by a quorum.
        Durability = invariant("Chosen values are on disk", "Durability"),
        Linearizable = CheckInfo::linearizable("Clients see one copy"),
    }
}

pub(super) const DECLARATION: Declaration = Declaration {
    title: "Paxos",
    source: "Lamport, Paxos Made Simple, 2001, section 2",
    epoch: "ballot",
    rack: "Accepted",
    operations: Op::TABLE,
    states: State::TABLE,
    events: Event::TABLE,
    parameters: Config::TABLE,
    orders: Admin::TABLE,
    bugs: Rule::TABLE,
    checks: Invariant::TABLE,
    faults: FaultModel {
        beyond: LOST_DISKS,
        live_while: "A majority is up and connected, and one proposer can finish both phases \
                     without being interrupted by another.",
    },
    ..Declaration::minimal("paxos", Kind::TABLE)
};
