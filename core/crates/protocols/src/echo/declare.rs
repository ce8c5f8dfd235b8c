//! What the protocol declares: parameters, states, operations, events, bugs and checks.

use super::message::Kind;
use crate::kit::*;

config! {
    /// The parameters of a run.
    #[derive(Clone, Copy, Debug, Hash)]
    pub struct Config {
        pub(super) rules: Rules<Rule>,
        pub(super) retry: RetryPolicy = client_timeout(ms(150)); client_tries(20),
    }
}

states! {
    pub enum State {
        Server = state("server", Family::Store),
        Client = state("client", Family::Client),
    }
}

operations! {
    pub enum Op {
        Echo = operation("echo", &[Argument::Value], "Sends a string and waits for it to come back."),
    }
}

events! {
    pub enum Event {
        Echo = event("echo", &[Field::Node, Field::From, Field::Index],
            "The server sends the string back.", ""),
    }
}

rules! {
    pub enum Rule {
        MatchIds = bug("any-reply", "Match replies by request ID",
            "A client takes a late reply to an earlier request for the reply to its current one.", ""),
    }
}

checks! {
    pub enum Invariant {
        Linearizable = CheckInfo::linearizable("Replies match their requests"),
    }
}

pub(super) const DECLARATION: Declaration = Declaration {
    title: "Echo",
    source: "Every network tutorial",
    states: State::TABLE,
    events: Event::TABLE,
    parameters: Config::TABLE,
    operations: Op::TABLE,
    bugs: Rule::TABLE,
    checks: Invariant::TABLE,
    faults: FaultModel {
        beyond: &[],
        live_while: "The server that a client uses is up and reachable.",
    },
    ..Declaration::minimal("echo", Kind::TABLE)
};
