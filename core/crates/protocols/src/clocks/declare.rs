//! What the protocol declares: parameters, states, events, checks and its fault model.

use super::{ClockKind, Rule, Rules};
use crate::kit::Field::{From, Index, Node, To};
use crate::kit::Synchrony::{Asynchronous, Synchronous};
use crate::kit::*;

config! {
    /// The parameters and rules of a run.
    #[derive(Clone, Copy, Debug, Hash)]
    pub struct Config {
        pub(super) clock: ClockKind = choice(
            "clock", ClockKind::TABLE, "Which kind of clock gives events their timestamps."),
        pub(super) storage: bool = switch("storage", "Whether a process keeps its clock on disk."),
        pub(super) chatter_us: u64 = duration("chatter", 0, 0..=secs(60), Scale::MinLatency,
            "The average time between a process's spontaneous events; 0 turns them off."),
        pub(super) max_offset_us: u64 = duration(
            "max-offset", ms(500), 0..=secs(3_600), Scale::MaxLatencies(1),
            "A process refuses a hybrid timestamp more than this far ahead of its wall clock."),
        pub(super) rules: Rules,
    }
}

states! {
    pub enum State {
        Process = state("process", Family::Follows),
    }
}

message_kinds! {
    pub enum Kind {
        Message = message("message", Symbol::Carry, "message"),
    }
}

commands! {
    pub enum Admin {
        Send = command("send", &[CommandArgument::Node], "Send a message to {n}",
            "The process sends a timestamped message to another process."),
        Local = command("event", &[], "Add a local event", "The process has a local event."),
    }
}

events! {
    pub enum Event {
        Send = event("send", &[Node, To, Index],
            "A process sends a timestamped message.", "Lamport 1978, IR1"),
        Receive = event("receive", &[Node, From, Index],
            "A process receives a message.", "Lamport 1978, IR2"),
        Local = event("local", &[Node, Index], "A process has a local event.", "Lamport 1978, IR1"),
        Follows = event("follows", &[Node, From, Index],
            "The timestamps say that the message was sent after the receiver's last event.", ""),
        Old = event("old", &[Node, From, Index],
            "The timestamps say that the message was sent before the receiver's last event.", ""),
        Concurrent = event("concurrent", &[Node, From, Index],
            "The timestamps do not order the send and the receiver's last event.", ""),
        Refuse = event("refuse", &[Node, From],
            "A process refuses a message whose timestamp is too far in the future.", ""),
    }
}

checks! {
    pub enum Invariant {
        Condition = invariant("Causes have smaller timestamps", "Clock condition"),
        Strong = invariant("Timestamps detect concurrency", "Strong clock condition"),
        Bound = invariant("Timestamps stay near the wall clock", "HLC bound"),
    }
}

/// Wall clocks guarantee nothing. The bound on a hybrid clock needs well-behaved wall clocks, and a
/// clock that is kept only in memory is correct only if its process never restarts.
const PROMISES: &[Promise] = &[
    Invariant::Condition.promised(&[("clock", "lamport"), ("storage", "on")], Asynchronous),
    Invariant::Condition.promised(&[("clock", "lamport")], Asynchronous).crash_stop(),
    Invariant::Condition.promised(&[("clock", "vector"), ("storage", "on")], Asynchronous),
    Invariant::Condition.promised(&[("clock", "vector")], Asynchronous).crash_stop(),
    Invariant::Condition.promised(&[("clock", "hlc"), ("storage", "on")], Asynchronous),
    Invariant::Condition.promised(&[("clock", "hlc")], Asynchronous).crash_stop(),
    Invariant::Strong.promised(&[("clock", "vector"), ("storage", "on")], Asynchronous),
    Invariant::Strong.promised(&[("clock", "vector")], Asynchronous).crash_stop(),
    Invariant::Bound.promised(&[("clock", "hlc")], Synchronous),
    Invariant::Assertions.promised(&[], Asynchronous),
];

const fn forgets(fault: &'static str) -> UntoleratedFault {
    UntoleratedFault {
        fault,
        given: &[("storage", "off")],
        because: "A clock that is kept only in memory restarts from zero.",
    }
}

pub(super) const DECLARATION: Declaration = Declaration {
    title: "Logical clocks",
    source: "Lamport, Time, Clocks, and the Ordering of Events in a Distributed System, 1978; \
             Fidge 1988; Mattern, Virtual Time and Global States of Distributed Systems, 1989; \
             Kulkarni and others, Logical Physical Clocks, 2014",
    rack: "Event timestamps",
    cells: ["memory", "on disk", ""],
    roles: &[NodeKind { prefix: 'n', name: "process" }, NodeKind { prefix: 'c', name: "client" }],
    nodes: (1, 9),
    states: State::TABLE,
    events: Event::TABLE,
    parameters: Config::TABLE,
    operations: &[],
    orders: Admin::TABLE,
    bugs: Rule::TABLE,
    checks: Invariant::TABLE,
    conditional: &[
        Invariant::Strong.only_if("clock", &["vector"]),
        Invariant::Bound.only_if("clock", &["hlc"]),
    ],
    promises: PROMISES,
    faults: FaultModel {
        beyond: &[
            forgets("crash"),
            forgets("kill"),
            UntoleratedFault {
                fault: "wipe",
                given: &[],
                because: "A process that loses its disk restarts its clock from zero.",
            },
            UntoleratedFault {
                fault: "disk lies",
                given: &[],
                because: "A process can forget a timestamp that others have already seen.",
            },
            UntoleratedFault {
                fault: "step",
                given: &[("clock", "hlc")],
                because: "If the wall clock steps back, the hybrid clock stays ahead of it.",
            },
        ],
        live_while: "A process makes progress whenever it is up.",
    },
    ..Declaration::minimal("clocks", Kind::TABLE)
};
