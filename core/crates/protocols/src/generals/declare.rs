//! What the protocol declares: parameters, messages, states, events and checks.

use crate::kit::Field::{From, Index, Node, To};
use crate::kit::*;

config! {
    /// The parameters of a run.
    #[derive(Clone, Copy, Debug, Hash)]
    pub struct Config {
        /// The number of the last messenger.
        pub(super) last: u64 = count("acknowledgements", 1, 0..=100,
            "How many acknowledgements follow the plan. Each confirms the message before it."),
        pub(super) plan_us: u64 = duration("plan", ms(100), 0..=secs(60), Scale::Fixed,
            "When the first general sends the plan."),
        pub(super) dawn_us: u64 = duration("dawn", secs(1), 1..=secs(600), Scale::Fixed,
            "When both generals decide whether to attack."),
    }
}

message_kinds! {
    pub enum Kind {
        Plan = message("plan", Symbol::Carry, "plan: attack at dawn"),
        Acknowledgement = message("acknowledgement", Symbol::Stored, "acknowledgement"),
    }
}

states! {
    pub enum State {
        Waiting = state("waiting", Family::Follows),
        Attacks = state("attacks", Family::Leads).labelled(),
        Stays = state("stays", Family::Learns).labelled(),
    }
}

events! {
    pub enum Event {
        Send = event("send", &[Node, To, Index], "A general sends the plan or an acknowledgement.", ""),
        Hear = event("hear", &[Node, From, Index], "A general receives the plan or an acknowledgement.", ""),
        Attack = event("attack", &[Node],
            "The general attacks at dawn, because every expected message has arrived.", ""),
        Stay = event("stay", &[Node],
            "The general stays at dawn, because an expected message has not arrived.", ""),
    }
}

checks! {
    pub enum Invariant {
        Coordinated = invariant("Both attack or neither", "Coordinated attack"),
    }
}

const fn late(fault: &'static str) -> UntoleratedFault {
    untolerated(fault, "If the last message misses the deadline, its sender attacks alone.")
}

pub(super) const DECLARATION: Declaration = Declaration {
    title: "Two generals",
    source: "Akkoyunlu, Ekanadham and Huber, Some Constraints and Trade-offs in the Design of \
         Network Communications, 1975; Gray 1978; Lynch, Distributed Algorithms, chapter 5",
    roles: &[NodeKind { prefix: 'n', name: "general" }, NodeKind { prefix: 'c', name: "client" }],
    nodes: (2, 2),
    states: State::TABLE,
    events: Event::TABLE,
    parameters: Config::TABLE,
    operations: &[],
    checks: Invariant::TABLE,
    faults: FaultModel {
        beyond: &[
            late("loss"),
            late("drop"),
            late("hold"),
            late("delay"),
            late("cut"),
            late("partition"),
            late("clog"),
            late("latency"),
            late("reorder"),
            late("bandwidth"),
            late("crash"),
            late("kill"),
            late("wipe"),
            late("pause"),
            late("suspend"),
            late("slow"),
            late("drift"),
            late("disk tears"),
            late("disk fails"),
            late("disk full"),
            late("disk corrupts"),
        ],
        live_while: "Both generals are running at dawn.",
    },
    ..Declaration::minimal("two-generals", Kind::TABLE)
};
