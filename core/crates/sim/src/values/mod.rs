//! The plain values in a scenario's lines. All times and durations are microseconds of virtual
//! time.

mod node_name;
mod units;

pub use crate::declare::name::Name;
pub use node_name::NodeName;
pub(crate) use units::Percent;
pub use units::{Shift, Span};

use alloc::string::String;
use alloc::vec::Vec;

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
/// [`expand`](crate::language::expand) generates the faults before the run starts. They do not depend on what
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

/// A fault that hits one particular message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Fate {
    /// `drop`: the message never arrives.
    Drop,
    /// `hold`: the message stays in the network until an [`Action::Deliver`](crate::language::Action::Deliver) releases it.
    Hold,
    /// `duplicate`: the message arrives twice.
    Duplicate,
    /// `delay ... by 50ms`: the message takes this many µs longer.
    Delay(u64),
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
