//! The syntax tree of a scenario.
//!
//! A [`Scenario`] has one [`Statement`] for each line, including blank lines and comments, so a
//! line number is an index and an edit changes one statement. `Display` prints a scenario, or a
//! part of one, as source code.
//!
//! All times and durations are microseconds of virtual time. The tree depends on no protocol: the
//! names of parameters, events, messages and checks are strings, which [`parse`](super::parse())
//! validates against the protocol's [`Declaration`](crate::declare::Declaration).

#[doc(hidden)]
pub use crate::released::ast::*;
use alloc::string::String;
use alloc::vec::Vec;

/// A parsed scenario, as [`parse`](super::parse()) returns it.
///
/// Its methods look up settings and fill in their defaults. `Display` prints the canonical form.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Scenario {
    /// One statement for each line: `statements[k]` is line `k + 1`.
    pub statements: Vec<Statement>,
}

/// One line of a scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Statement {
    /// What the line says.
    pub kind: Kind,
    /// The comment at the end of the line, trimmed and without its `#` or `//`.
    pub comment: Option<String>,
}

/// The kinds of statement, each with its arguments.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A line that is blank or has only a comment.
    Blank,
    /// `scenario "TITLE"`: the scenario's title.
    Title(String),
    /// `protocol raft` or `protocol raft with bug forget-vote, double-vote`: the protocol to run.
    Protocol {
        /// The protocol's name. If the line implies a [mode](super::Mode) or a number of nodes,
        /// these follow after a space, so read the name with [`Scenario::protocol`].
        name: String,
        /// The names of the bugs that are switched on.
        bugs: Vec<String>,
    },
    /// `nodes 5`: the number of servers.
    Nodes(u16),
    /// `seed 42`: the seed for all random choices.
    Seed(u64),
    /// `latency 20ms..40ms` or `loss n1->n2 0.5%`: a link setting that applies from the start.
    Network {
        /// One direction of one link, or `None` for all links.
        link: Option<Link>,
        /// The setting and its value.
        law: LinkSetting,
    },
    /// `disk 1ms..3ms`: how long one sync takes.
    Disk(Range),
    /// `timing partial 50ms gst 5s`: the timing model.
    Timing(Timing),
    /// `failures crash-stop`: the failure model.
    Failures(Failures),
    /// `set heartbeat 75ms`: a parameter of the protocol.
    ///
    /// This variant also holds the lines of a user's program, which [`Kind::code`] recognises, and
    /// those of a design (see [`Kind::design_line`]).
    Set {
        /// The parameter's name. If it is set for one node only, that node's name comes first, as
        /// in `n3 pre-vote`. [`split_parameter`](super::split_parameter) separates the two.
        name: String,
        /// The parameter's value.
        value: Value,
    },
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

/// The timing model: what the system guarantees about delays (Dwork, Lynch and Stockmeyer 1988;
/// Cachin, Guerraoui and Rodrigues 2011, 2.5).
///
/// The variants are ordered from weakest to strongest, so a protocol that is correct under one is
/// also correct under the later ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timing {
    /// `asynchronous`: there are no guarantees, and a message may take any time.
    Asynchronous,
    /// `partial 50ms gst 5s`: there are no guarantees before the global stabilisation time (GST),
    /// and the system is synchronous after it.
    Partial {
        /// The maximum message delay, in µs.
        bound_us: u64,
        /// The global stabilisation time, in µs.
        gst_us: u64,
    },
    /// `synchronous 50ms`: every message arrives within the bound, and processes and clocks run at
    /// full speed until they crash.
    Synchronous {
        /// The maximum message delay, in µs.
        bound_us: u64,
    },
}

/// The failure model: whether a process can come back after a crash.
///
/// A protocol that is correct under one variant is also correct under the later ones.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Failures {
    /// `crash-recovery`: a crashed process may restart with the contents of its disk.
    #[default]
    CrashRecovery,
    /// `crash-stop`: a crashed process stays down.
    CrashStop,
}

/// An inclusive range of durations, such as `20ms..40ms`. A single duration has `low == high`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Range {
    /// The lower bound, in µs.
    pub low: u64,
    /// The upper bound, in µs.
    pub high: u64,
}

/// A setting of the network, which applies to all links or to one direction of one link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum LinkSetting {
    /// `latency 20ms..40ms heavy`: the range of message delays, and their distribution.
    Latency(Range, Spread),
    /// `loss 1%`: the probability that a message is lost, in parts per million.
    Loss(u32),
    /// `duplicate 2%`: the probability that a message is delivered twice, in parts per million.
    Duplicate(u32),
    /// `reorder 5%`: the probability that a message is delayed so that later ones overtake it, in
    /// parts per million.
    Reorder(u32),
    /// `bandwidth 100KB/s`: the bandwidth in bytes per second, or 0 for no limit.
    Bandwidth(u64),
    /// `order fifo` (true): messages arrive in the order they were sent. With `order datagram`
    /// (false), each message travels independently.
    Fifo(bool),
}

/// The distribution of message delays over their range.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Spread {
    /// `uniform`: all delays are equally likely.
    #[default]
    Uniform,
    /// `normal`: most delays are near the middle. Each is the mean of four uniform samples.
    Normal,
    /// `heavy`: most delays are within the range, but there is a long tail beyond it, where each
    /// doubling of the excess is a quarter as likely.
    Heavy,
}

/// The options of a line such as `chaos seed=7 intensity=5 crash pause keep-majority`.
///
/// [`expand`](super::expand) generates the faults before the run starts. They do not depend on what
/// happens during the run, so writing them out as `at` lines gives the same run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Chaos {
    /// The seed for the faults. The default is the scenario's seed.
    pub seed: Option<u64>,
    /// How frequent the faults are, from 1 (occasional) to 10 (almost continuous).
    pub intensity: u8,
    /// The kinds of fault to inject. An empty list means all kinds.
    pub kinds: Vec<ChaosKind>,
    /// Whether the generated faults leave more than half of the servers up and connected. Other
    /// lines can still take that majority away.
    pub keep_majority: bool,
    /// Whether to include faults that the protocol does not tolerate.
    pub beyond_model: bool,
    /// The time from which faults can begin, in µs.
    pub from_us: u64,
    /// The time after which no new fault begins, in µs. The default is the scenario's `end`, or one
    /// minute if it has none.
    pub until_us: Option<u64>,
}

/// A kind of fault that `chaos` can inject.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ChaosKind {
    /// `crash`: power cuts, killed processes and wiped disks.
    Crash,
    /// `partition`: network partitions.
    Partition,
    /// `pause`: paused processes, and suspended or slow machines.
    Pause,
    /// `clock`: clocks that drift, jump or slew.
    Clock,
    /// `disk`: the faults in [`DiskFault`].
    Disk,
    /// `link`: links that are cut or clogged, or that get a worse [`LinkSetting`].
    Link,
}

/// The value of a parameter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Value {
    /// A plain number.
    Count(u64),
    /// A duration, or a range of durations.
    Duration(Range),
    /// One of the parameter's choices, such as `on`.
    Word(String),
}

/// The name of a node, such as `n3` or `c1`, or a name [in a design](Name::in_design).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Name {
    /// The letter for the kind of node, such as `n` for servers and `c` for clients.
    pub prefix: char,
    /// The node's number, from 1. Nodes that run a user's program start at `n0`, and with any other
    /// letter 0 is a [wildcard](Name::is_wildcard).
    pub number: u16,
}

/// One direction of the link between two nodes, such as `n1->n2`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Link {
    /// The sender.
    pub from: Name,
    /// The receiver.
    pub to: Name,
}

/// A client operation with its arguments, such as `put x 3`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OperationCall {
    /// The operation's name, such as `put`.
    pub name: String,
    /// Its keys and values, such as `x` and `3`. Trailing values may be left out.
    pub arguments: Vec<String>,
}

/// An operator's command with its arguments, such as `transfer n3`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CommandCall {
    /// The command's name, such as `transfer`.
    pub name: String,
    /// Its arguments, such as `n3`.
    pub arguments: Vec<CommandValue>,
}

/// The value of one argument in a [`CommandCall`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CommandValue {
    /// A server, such as `n3`.
    Node(Name),
    /// A whole number.
    Number(u64),
}

/// The nodes that an action applies to. A selector is resolved when its action runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Selector {
    /// `n1 n2`: the named nodes. There is at least one name.
    Names(Vec<Name>),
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
pub struct MessageName {
    /// The sender and the receiver.
    pub link: Link,
    /// The message type, as the protocol declares it.
    pub kind: String,
    /// The message's number among those of its type on its link, from 1. 0 selects all of them.
    pub count: u32,
}

impl MessageName {
    /// Whether this selects every message of its type on its link, as `cut n1->n2 append` does.
    pub fn is_whole_kind(&self) -> bool {
        self.count == 0
    }
}

/// A fault that hits one particular message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Fate {
    /// `drop`: the message never arrives.
    Drop,
    /// `hold`: the message stays in the network until an [`Action::Deliver`] releases it.
    Hold,
    /// `duplicate`: the message arrives twice.
    Duplicate,
    /// `delay ... by 50ms`: the message takes this many µs longer.
    Delay(u64),
}

/// A fault, repair, command, client operation or caption, which follows `at TIME` or `when EVENT:`.
///
/// The `Option<u64>` at the end of a fault is its duration in µs, written `for 300ms`. With `None`,
/// the fault lasts until another action ends it.
#[derive(Clone, Debug, PartialEq, Eq)]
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
        a: Name,
        /// The other end of the link.
        b: Name,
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
        a: Name,
        /// The other end of the link.
        b: Name,
        /// Whether both directions are affected, as in `n1--n2`.
        both: bool,
    },
    /// `heal` removes every cut, clog and partition. `heal n1--n2` heals only that link.
    Heal(Option<(Name, Name)>),
    /// `heal core`: heals a random quorum of servers for good. The other servers keep their faults,
    /// and are cut off from that quorum.
    HealCore,
    /// `partition n1 n2 | n3 n4 n5` or `partition leader | majority`: splits the network into
    /// groups. Servers that are not named join the last group, and clients that are not named can
    /// reach everyone.
    ///
    /// With a single group, this is a design's `isolate db`.
    Partition(Vec<Selector>),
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
    /// `tell leader transfer n3`: gives the node an operator's command.
    ///
    /// This variant also holds `traitor n2 lies` (see [`TRAITOR`](super::TRAITOR)) and
    /// `set rate 280` (see [`Action::setting`] and [`Action::design_setting`]).
    Tell(Selector, CommandCall),
    /// `adversary`, `adversary within 200ms` or `adversary off`: starts or stops the adversarial
    /// scheduler.
    Adversary(Adversary),
    /// `c1 put x 100`: starts an operation on a client.
    Request(Name, OperationCall),
    /// `drop n3->n1 append #4`: applies a fault to a message that is in flight or still to be sent.
    /// This also holds `cut n3->n1 append`, which drops [every message of that
    /// type](MessageName::is_whole_kind) until `heal`.
    Fate(Fate, MessageName),
    /// `deliver n3->n1 append #4`: releases a message that was held.
    Deliver(MessageName),
    /// `say "..." "..."`: shows a caption.
    Say(Caption),
}

/// A caption that is shown to the reader.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Caption {
    /// The first line. A placeholder such as `{node}` is replaced by that field of the event that
    /// triggers the caption.
    pub text: String,
    /// The second line. A caption cannot have both this and a question.
    pub under: Option<String>,
    /// A question that the reader is asked before playback continues.
    pub question: Option<Question>,
    /// `bears out "ANSWER"`: the answer to an earlier question that this caption confirms.
    pub bears_out: Option<String>,
}

/// `ask "QUESTION" "ANSWER" "ANSWER"`: asks the reader to predict what happens next.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    /// The question.
    pub text: String,
    /// Two or three answers to choose from.
    pub answers: Vec<String>,
}

/// The mode of the adversarial scheduler, which delays every message that would lead to a decision.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Adversary {
    /// `adversary off`: it delays nothing.
    Off,
    /// `adversary`: it delays messages for as long as it needs to, but delivers each one in the
    /// end.
    Patient,
    /// `adversary within 200ms`: it delays a message until at most this many µs after it was sent.
    Within(u64),
}

/// A fault of a disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum DiskFault {
    /// `lies`: the disk reports records as synced while they are still in a cache, which a power
    /// cut empties.
    Lies,
    /// `fails`: syncs fail, and the records that they should have stored are lost.
    Fails,
    /// `full`: the disk has no space for further records.
    Full,
    /// `tears`: a power cut leaves the record that was being written half finished (a torn write).
    Tears,
    /// `slow by 20ms`: each sync takes this many µs longer.
    Slow(u64),
    /// `corrupts 3`: damages the record with this number, counted from 1. `corrupts last` is 0.
    Corrupts(u64),
    /// `sound`: ends the disk's faults.
    Sound,
}

/// Selects an event by its name and optionally its node, as in `leader of n3`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EventName {
    /// The event's name, as the protocol or the simulator declares it.
    pub name: String,
    /// The node at which it must occur, or `None` for any node.
    pub of: Option<Name>,
}

/// What an `expect` line requires of this run.
#[derive(Clone, Debug, PartialEq, Eq)]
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
pub struct Goal {
    /// The description that the reader sees.
    pub text: String,
    /// The condition for reaching it.
    pub reached: Reached,
}

/// The condition for reaching a [`Goal`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reached {
    /// `violated CHECK`: the named check is violated.
    Violated(String),
    /// `P` or `P after 3 crash`: the property holds and no check is violated, once the event has
    /// occurred this many times.
    ///
    /// A goal that only counts events, such as `after 3 crash`, has the property `Answered(0)`. It
    /// is reached even if a check is violated.
    Holds(Property, Option<(u32, EventName)>),
}

/// A condition on the state of the system at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Property {
    /// `one leader per term`: one of the protocol's checks, by its name in the form that
    /// [`check_words`](super::check_words) gives. `linearizable` names the check of the clients'
    /// history.
    ///
    /// This variant also holds comparisons of the run's totals and measurements, such as
    /// `answered < 3` or `messages append <= 8`.
    Check(String),
    /// `leader` or `leader n3`: some server, or the named server, is the leader.
    Leader(Option<Name>),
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
        node: Name,
        /// The field's name in the node's [`Inspection`](crate::process::Inspection).
        field: String,
        /// The words of the value, separated by single spaces, or a comparison such as `>= 3`. A
        /// quoted value keeps its quotes.
        value: String,
    },
}
