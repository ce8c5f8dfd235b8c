//! The released syntax tree. Its enums cannot gain variants, so newer lines are stored as text
//! inside older ones. [`language`](crate::language) documents each variant and field, and has a
//! variant for every kind of line.
#![allow(missing_docs, reason = "the types of the same names in `language` document the fields")]

pub use crate::language::{
    Adversary, Caption, Chaos, ChaosKind, CommandCall, CommandValue, DiskFault, Failures, Fate,
    LinkSetting, Name, OperationCall, Question, Range, Spread, Timing, Value,
};
#[doc(hidden)]
pub use crate::released::ast::*;
use alloc::string::String;
use alloc::vec::Vec;

/// The released form of [`language::Scenario`](crate::language::Scenario).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Scenario {
    pub statements: Vec<Statement>,
}

/// The released form of [`language::Statement`](crate::language::Statement).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Statement {
    pub kind: Kind,
    pub comment: Option<String>,
}

/// The released form of [`language::Kind`](crate::language::Kind).
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Kind {
    Blank,
    Title(String),
    Protocol { name: String, bugs: Vec<String> },
    Nodes(u16),
    Seed(u64),
    Network { link: Option<Link>, law: LinkSetting },
    Disk(Range),
    Timing(Timing),
    Failures(Failures),
    Set { name: String, value: Value },
    Client { name: Name, at: Option<Name>, every_us: Option<u64>, operations: Vec<OperationCall> },
    Log { node: Name, terms: Vec<u64> },
    At { time_us: u64, action: Action },
    Fate { fate: Fate, message: MessageName },
    When { event: EventName, again: bool, by_us: Option<u64>, then: Action },
    Chaos(Chaos),
    Expect(Expectation),
    Goal(Goal),
    Always(Property),
    Never(Property),
    End(u64),
}

/// The released form of [`language::Link`](crate::language::Link).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Link {
    pub from: Name,
    pub to: Name,
}

/// The released form of [`language::Selector`](crate::language::Selector).
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Selector {
    Names(Vec<Name>),
    Leader,
    OldLeader,
    Follower,
    Majority,
    Random,
    All,
}

/// The released form of [`language::MessageName`](crate::language::MessageName).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageName {
    pub link: Link,
    pub kind: String,
    pub count: u32,
}

/// The released form of [`language::Action`](crate::language::Action).
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    Crash(Selector),
    Kill(Selector),
    Restart(Selector),
    Pause(Selector, Option<u64>),
    Suspend(Selector, Option<u64>),
    Resume(Selector),
    Slow(Selector, u64, Option<u64>),
    Wipe(Selector),
    Disk(Selector, DiskFault, Option<u64>),
    Clog { a: Name, b: Name, both: bool, span_us: Option<u64> },
    Network(Option<Link>, LinkSetting),
    Cut { a: Name, b: Name, both: bool },
    Heal(Option<(Name, Name)>),
    HealCore,
    Partition(Vec<Selector>),
    Drift(Selector, i32),
    Step(Selector, i64),
    Slew(Selector, i64, u32),
    Timeout(Selector),
    Tell(Selector, CommandCall),
    Adversary(Adversary),
    Request(Name, OperationCall),
    Fate(Fate, MessageName),
    Deliver(MessageName),
    Say(Caption),
}

/// The released form of [`language::EventName`](crate::language::EventName).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EventName {
    pub name: String,
    pub of: Option<Name>,
}

/// The released form of [`language::Expectation`](crate::language::Expectation).
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Expectation {
    Finally(Property),
    At(Property, u64),
    Within(Property, u64, EventName),
    Violated(String, Option<u64>),
}

/// The released form of [`language::Goal`](crate::language::Goal).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Goal {
    pub text: String,
    pub reached: Reached,
}

/// The released form of [`language::Reached`](crate::language::Reached).
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reached {
    Violated(String),
    Holds(Property, Option<(u32, EventName)>),
}

/// The released form of [`language::Property`](crate::language::Property).
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Property {
    Check(String),
    Leader(Option<Name>),
    NoLeader,
    Committed(u64),
    Progress,
    Answered(u64),
    Field { node: Name, field: String, value: String },
}
