//! The typed form of a scenario.
//!
//! A [`Scenario`] has one [`Statement`] for each line, including blank lines and comments, so a
//! line number is an index and an edit changes one statement. `Display` prints a scenario, or a
//! part of one, as source code.
//!
//! All times and durations are microseconds of virtual time. The tree depends on no protocol: the
//! names of parameters, events, messages and checks are strings, which [`parse`](super::parse())
//! validates against the protocol's [`Declaration`](crate::declare::Declaration).

use super::design_lines::{Assignment, DesignLine, WrittenThreshold};
use super::{Comparison, FieldValue, ModuleLine, ProtocolLine, Total};
pub use crate::values::{
    Adversary, Caption, Chaos, ChaosKind, CommandCall, CommandValue, DiskFault, Failures, Fate,
    LinkSetting, Name, NodeName, OperationCall, Question, Range, Spread, Timing, Value,
};
use alloc::string::String;
use alloc::vec::Vec;

/// A parsed scenario, as [`parse`](super::parse()) returns it.
///
/// Its methods look up settings and fill in their defaults. `Display` prints the canonical form.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Scenario {
    /// One statement for each line: `statements[k]` is line `k + 1`.
    pub statements: Vec<Statement>,
}

/// One line of a scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Statement {
    /// What the line says.
    pub kind: Kind,
    /// The comment at the end of the line, trimmed and without its `#` or `//`.
    pub comment: Option<String>,
}

/// The kinds of statement, each with its arguments.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Kind {
    /// A line that is blank or has only a comment.
    Blank,
    /// `scenario "TITLE"`: the scenario's title.
    Title(String),
    /// `protocol raft` or `protocol raft with bug forget-vote, double-vote`: the protocol to run.
    Protocol(ProtocolLine),
    /// `nodes 5`: the number of servers.
    Nodes(u16),
    /// `seed 42`: the seed for all random choices.
    Seed(u64),
    /// `latency 20ms..40ms` or `loss n1->n2 0.5%`: a link setting that applies from the start.
    Network {
        /// One direction of one link, or `None` for all links.
        link: Option<Link>,
        /// The setting and its value.
        setting: LinkSetting,
    },
    /// `disk 1ms..3ms`: how long one sync takes.
    Disk(Range),
    /// `timing partial 50ms gst 5s`: the timing model.
    Timing(Timing),
    /// `failures crash-stop`: the failure model.
    Failures(Failures),
    /// `set heartbeat 75ms` or `set n3 pre-vote on`: a parameter of the protocol.
    Set {
        /// The node that it is set for, or `None` for all nodes.
        node: Option<Name>,
        /// The parameter's name.
        name: String,
        /// The parameter's value.
        value: Value,
    },
    /// `part app service`, `request`, `on` or `set app instances 3`: a line of a design.
    Design(DesignLine),
    /// `| CODE`: a line of the JavaScript program that the nodes run.
    Program(String),
    /// `module "node.wasm"`: the WASI module that the nodes run.
    Module(ModuleLine),
    /// `client c1 every 100ms put x` or `client c2 at n3 every 250ms put x or get x`: a client.
    Client {
        /// The client's name.
        name: Name,
        /// The server that it contacts first.
        at: Option<Name>,
        /// The time between its operations, in µs. With `None`, it acts only when another line
        /// gives it an operation.
        every_us: Option<u64>,
        /// The operations from which it picks one at random each time. Empty without `every`.
        operations: Vec<OperationCall>,
    },
    /// `log n1 1 1 4`: the log that is on a server's disk at the start.
    Log {
        /// The server.
        node: Name,
        /// The term of each entry, starting at index 1.
        terms: Vec<u64>,
    },
    /// `at 900ms crash leader`: an action at a fixed time.
    At {
        /// The time since the start of the run, in µs.
        time_us: u64,
        /// The action to perform.
        action: Action,
    },
    /// `drop n3->n1 append #4`: a fault that hits one message when it is sent.
    Fate {
        /// What happens to the message.
        fate: Fate,
        /// The message that it applies to.
        message: MessageName,
    },
    /// `when leader of n1: pause n1 for 300ms` or `when crash say "..."`: an action that an event
    /// triggers.
    When {
        /// The event that triggers the action.
        event: EventName,
        /// Whether every occurrence triggers the action, rather than only the first.
        again: bool,
        /// The latest time at which the event triggers the action, in µs.
        by_us: Option<u64>,
        /// The action to perform.
        then: Action,
    },
    /// `chaos intensity=5 crash partition`: random faults.
    Chaos(Chaos),
    /// `expect leader at 800ms`: something that must be true of this run.
    Expect(Expectation),
    /// `goal "Make two clients hold the lock" violated mutual exclusion`: a challenge for the
    /// reader, who tries to reach it by adding actions.
    Goal(Goal),
    /// `always P`: a property that must hold at every moment, with any seed.
    Always(Property),
    /// `never P`: a property that must never hold, with any seed.
    Never(Property),
    /// `end 4s`: the time at which the run ends, in µs.
    End(u64),
}

/// One direction of the link between two nodes, such as `n1->n2`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub struct Link {
    /// The sender.
    pub from: NodeName,
    /// The receiver.
    pub to: NodeName,
}

/// The nodes that an action applies to. A selector is resolved when its action runs.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Selector {
    /// `n1 n2`: the named nodes. There is at least one name.
    Names(Vec<NodeName>),
    /// `leader`: the running server that acts as leader in the highest epoch. Node IDs break ties.
    Leader,
    /// `old-leader`: every other server that still acts as leader.
    OldLeader,
    /// `follower`: the lowest-numbered running server that is not a leader.
    Follower,
    /// `majority`: the lowest-numbered servers that form a majority.
    Majority,
    /// `random`: one running server, chosen at random.
    Random,
    /// `all`: every server.
    All,
}

/// Identifies a message by its link, type and number: `n3->n1 append #4` is the fourth `append`
/// that n3 sends to n1.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct MessageName {
    /// The sender and the receiver.
    pub link: Link,
    /// The message type, as the protocol declares it.
    pub kind: String,
    /// The message's number among those of its type on its link, from 1.
    pub count: u32,
}

/// A fault, repair, command, client operation or caption, which follows `at TIME` or `when EVENT:`.
///
/// The `Option<u64>` at the end of a fault is its duration in µs, written `for 300ms`. With `None`,
/// the fault lasts until another action ends it.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Action {
    /// `crash n1`: cuts the power. Synced records survive, and so does a random prefix of the
    /// unsynced ones.
    Crash(Selector),
    /// `kill n1`: kills the process. Everything that it wrote survives.
    Kill(Selector),
    /// `restart n1`: restarts the node from its disk.
    Restart(Selector),
    /// `pause n1 for 300ms`: pauses the process while its clocks keep running.
    Pause(Selector, Option<u64>),
    /// `suspend n1 for 300ms`: suspends the machine, which also stops its clocks.
    Suspend(Selector, Option<u64>),
    /// `resume n1`: resumes a paused or suspended node.
    Resume(Selector),
    /// `slow n1 by 5ms for 2s`: makes the node take this many µs longer to handle each event. 0
    /// restores full speed.
    Slow(Selector, u64, Option<u64>),
    /// `wipe n1`: erases the disk and stops the process.
    Wipe(Selector),
    /// `disk n1 lies for 2s`: starts or ends a disk fault.
    Disk(Selector, DiskFault, Option<u64>),
    /// `clog n1->n2 for 2s`: holds back the messages on a link, and delivers them when the clog
    /// ends.
    Clog {
        /// One end of the link. It is the sender if only one direction is affected.
        a: NodeName,
        /// The other end of the link.
        b: NodeName,
        /// Whether both directions are affected, as in `n1--n2`.
        both: bool,
        /// How long the clog lasts, in µs. With `None`, it lasts until `heal`.
        span_us: Option<u64>,
    },
    /// `loss 10%` or `latency n1->n2 200ms`: changes a setting from now on, for one direction of
    /// one link or, with `None`, for all links.
    Network(Option<Link>, LinkSetting),
    /// `cut n1->n2` or `cut n1--n2`: cuts a link in one direction or both, until `heal`.
    Cut {
        /// One end of the link. It is the sender if only one direction is affected.
        a: NodeName,
        /// The other end of the link.
        b: NodeName,
        /// Whether both directions are affected, as in `n1--n2`.
        both: bool,
    },
    /// `cut n3->n1 append`: drops every message of one type on a link, until `heal`.
    CutMessages(Link, String),
    /// `heal` removes every cut, clog and partition. `heal n1--n2` heals only that link.
    Heal(Option<(NodeName, NodeName)>),
    /// `heal core`: heals a random quorum of servers for good. The other servers keep their faults,
    /// and are cut off from that quorum.
    HealCore,
    /// `partition n1 n2 | n3 n4 n5` or `partition leader | majority`: splits the network into
    /// groups. Servers that are not named join the last group, and clients that are not named can
    /// reach everyone.
    Partition(Vec<Selector>),
    /// `isolate db`: cuts nodes of a design off from all others, in addition to any partition.
    Isolate(Selector),
    /// `drift n2 500ppm`: makes the node's clocks run fast by this many parts per million, or slow
    /// if the rate is negative.
    Drift(Selector, i32),
    /// `step n2 by -5s`: makes the wall clock jump by this many µs.
    Step(Selector, i64),
    /// `slew n2 by 20ms at 500ppm`: adjusts the wall clock gradually. The numbers are the offset in
    /// µs and the rate in parts per million.
    Slew(Selector, i64, u32),
    /// `timeout n3`: makes the node's election timer expire now.
    Timeout(Selector),
    /// `tell leader transfer n3`: gives the node an operator's command. `traitor n2 lies` is
    /// [short for](super::TRAITOR) such a command.
    Tell(Selector, CommandCall),
    /// `set rate 280` or `set n3 rate 280`: changes a parameter from now on.
    Set {
        /// The node whose parameter changes, or `None` for all nodes.
        node: Option<Name>,
        /// The parameter's name.
        name: String,
        /// Its new value.
        value: Value,
    },
    /// `set app instances 3`: changes a setting of a design from now on.
    ChangeDesign(Assignment),
    /// `adversary`, `adversary within 200ms` or `adversary off`: starts or stops the adversarial
    /// scheduler.
    Adversary(Adversary),
    /// `c1 put x 100`: starts an operation on a client.
    Request(Name, OperationCall),
    /// `drop n3->n1 append #4`: applies a fault to a message that is in flight or still to be sent.
    Fate(Fate, MessageName),
    /// `hold copy of n3->n1 append #4`: lets a message in flight arrive, and holds a copy of it. The copy
    /// outlasts cuts and partitions.
    HoldCopy(MessageName),
    /// `deliver n3->n1 append #4`: releases a message that was held.
    Deliver(MessageName),
    /// `say "..." "..."`: shows a caption.
    Say(Caption),
}

/// Selects an event by its name and optionally its node, as in `leader of n3`.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct EventName {
    /// The event's name, as the protocol or the simulator declares it.
    pub name: String,
    /// The node at which it must occur, or `None` for any node.
    pub of: Option<NodeName>,
}

/// What an `expect` line requires of this run.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Expectation {
    /// `expect P`: the property holds at the end of the run.
    Finally(Property),
    /// `expect P at TIME`: the property holds at this time, in µs.
    At(Property, u64),
    /// `expect P within TIME of EVENT`: the property holds within this many µs after each
    /// occurrence of the event.
    Within(Property, u64, EventName),
    /// `expect violated CHECK [by TIME]`: the named check is violated, by this time in µs if one is
    /// given.
    Violated(String, Option<u64>),
}

/// A challenge for the reader. A goal never fails a run.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Goal {
    /// The description that the reader sees.
    pub text: String,
    /// The condition for reaching it.
    pub reached: Reached,
}

/// The condition for reaching a [`Goal`].
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Reached {
    /// `violated CHECK`: the named check is violated.
    Violated(String),
    /// `P` or `P after 3 crash`: the property holds and no check is violated, once the event has
    /// occurred this many times.
    Holds(Property, Option<(u32, EventName)>),
    /// `after 3 crash`: the event has occurred this many times, even if a check is violated.
    After(u32, EventName),
}

/// A condition on the state of the system at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Property {
    /// `one leader per term`: one of the protocol's checks, by its name in the form that
    /// [`check_words`](super::check_words) gives. `linearizable` names the check of the clients'
    /// history.
    Check(String),
    /// `answered < 3` or `p99 <= 200ms`: compares a count or a measurement of the whole run.
    Total(Total, Comparison),
    /// `messages < 20` or `messages append <= 8`: compares the number of messages sent so far, of
    /// all types or of one.
    Messages(Option<String>, Comparison),
    /// `app p99 < 300ms`: compares a measurement of a design.
    Threshold(WrittenThreshold),
    /// `leader` or `leader n3`: some server, or the named server, is the leader.
    Leader(Option<NodeName>),
    /// `no leader`: no server is the leader.
    NoLeader,
    /// `committed 5`: at least this many log entries are actually committed.
    Committed(u64),
    /// `progress`: an operation has been answered that began after the event, as in
    /// `expect progress within 2s of heal`.
    Progress,
    /// `answered 10`: at least this many client operations have been answered.
    Answered(u64),
    /// `n1 term 2`, `n1 log 1 1 2` or `n1 x 3`: a field of a node has this value.
    Field {
        /// The node that has the field.
        node: NodeName,
        /// The field's name in the node's [`Inspection`](crate::process::Inspection).
        field: String,
        /// What the field's value must be.
        value: FieldValue,
    },
}

impl Scenario {
    /// The scenario with these lines. It is not validated.
    pub fn new(statements: Vec<Statement>) -> Scenario {
        Scenario { statements }
    }
}

impl Statement {
    /// A line without a comment.
    pub fn new(kind: Kind) -> Statement {
        Statement { kind, comment: None }
    }

    /// This line with a comment at its end.
    pub fn with_comment(self, comment: impl Into<String>) -> Statement {
        Statement { comment: Some(comment.into()), ..self }
    }
}

impl Link {
    /// The link from one node to another.
    pub fn new(from: impl Into<NodeName>, to: impl Into<NodeName>) -> Link {
        Link { from: from.into(), to: to.into() }
    }
}

impl Selector {
    /// Selects exactly these nodes.
    pub fn of(names: impl IntoIterator<Item: Into<NodeName>>) -> Selector {
        Selector::Names(names.into_iter().map(Into::into).collect())
    }
}

impl MessageName {
    /// The message with this number among those of its type on a link, counted from 1.
    pub fn new(link: Link, kind: impl Into<String>, count: u32) -> MessageName {
        MessageName { link, kind: kind.into(), count }
    }
}

impl EventName {
    /// The event with this name, at one node or with `None` at any.
    pub fn new(name: impl Into<String>, of: Option<NodeName>) -> EventName {
        EventName { name: name.into(), of }
    }
}
