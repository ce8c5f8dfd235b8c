//! The trace: an append-only list of fixed-size events, each with its cause.
//!
//! The happens-before relation can be derived from it, using the order of events at each node and
//! the rule that a send precedes its receive. Nothing in the trace affects the rest of the run.

use crate::values::{DiskFault, LinkSetting, Range, Spread};
use happens_before_primitives::node::NodeId;

/// An event's index in the trace.
pub type EventId = u32;

/// The id that means "no event", as in the cause of an event that has none.
pub const NONE: u32 = u32::MAX;
/// The id that means "no node".
pub const NO_NODE: NodeId = NodeId(u16::MAX);

/// The kind of a [`TraceEvent`]. Each variant says what the fields `sub`, `a`, `b` and `c` hold.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[repr(u8)]
pub enum TraceEventKind {
    /// A process boots. `a` is its incarnation, and `b` is 1 if its last record was torn.
    Boot,
    /// `node` sends a message to `peer`. `sub` is its kind, `a` its epoch, `b` its number, and `c`
    /// its count among the messages of that kind on the link.
    Send,
    /// `node` handles a message from `peer`. The cause is the `Send`, and `sub`, `a`, `b` and `c`
    /// are the same as there.
    Receive,
    /// A message is lost. The cause is the `Send`, and `node`, `peer` and `a` are the same as
    /// there. `sub` is the [`Loss`], and `b` is the planned latency in microseconds.
    Lost,
    /// A timer fires. `sub` is its slot.
    Timer,
    /// A sync completes. `a` is the last record that it covers, and the cause is the event that
    /// wrote that record.
    Durable,
    /// A client invokes an operation. `a` is its index in the history.
    Request,
    /// A client gets its answer. `a` is the operation's index in the history.
    Answer,
    /// A client stops waiting for an answer. `a` is the operation's index in the history.
    GiveUp,
    /// A process emits one of its protocol's events, which may name a `peer`. `sub` is the event's
    /// index in the declaration, `a` is an epoch and `b` an index.
    Mark,
    /// A node's status changes. `sub` is its state, `a` its epoch, and `b` its
    /// [`Status`](crate::view::Status) as a number.
    Face,
    /// A scenario line acts. `sub` is its [`LineClass`], and `a` is its index in that class.
    Line,
    /// A scenario line has no effect. `sub` and `a` are as for `Line`, `b` is the [`Skip`], and
    /// `node` is the node concerned, if any.
    Skipped,
    /// A node loses power.
    Crash,
    /// A node's process is killed.
    Kill,
    /// A node restarts.
    Restart,
    /// A node is paused.
    Pause,
    /// A paused or suspended node resumes.
    Resume,
    /// The network is partitioned.
    Partition,
    /// The link from `node` to `peer` is cut. `a` is 1 if both directions are. If only one kind of
    /// message is cut, `c` is that kind plus 1.
    Cut,
    /// Cuts, clogs or the partition are healed.
    Heal,
    /// A node's clocks change their rate. `a` is the drift in ppm, as an `i32`.
    Drift,
    /// A held message is released.
    Deliver,
    /// A check is violated. `sub` is its index in the declaration.
    Violated,
    /// A node's disk is erased. Its process has been killed first.
    Wipe,
    /// A node's machine is suspended, which also stops its clocks.
    Suspend,
    /// A node becomes slow. `a` is the time that each input takes in microseconds, or 0 when the
    /// slowness ends.
    Slow,
    /// A wall clock jumps. `a` and `b` are the low and high halves of the amount, an `i64` of
    /// microseconds.
    Step,
    /// A wall clock starts to slew. `a` and `b` are as for `Step`, and `c` is the rate in ppm.
    Slew,
    /// The link from `node` to `peer` becomes clogged (`a` is 1) or clear again (`a` is 0).
    Clog,
    /// A disk fault begins (`b` is 1) or ends (`b` is 0). `sub` is its code, and `a` is its
    /// parameter.
    Disk,
    /// A setting changes for the link from `node` to `peer`, or for all links. `sub` and `a` are
    /// its [`link_setting_code`]. `b` and `c` hold the rest of a latency or a bandwidth.
    Law,
    /// A sync fails. `a` is the first record that it should have stored.
    Failed,
    /// A process exits, or refuses to boot from its disk (`sub` is 1).
    Exit,
    /// A message from `node` to `peer` is due but has to wait, because of a clog, FIFO order or the
    /// adversary. The cause is the `Send`.
    Waits,
    /// A message from `node` to `peer` is duplicated at random. The cause is the `Send`.
    Doubled,
    /// A node handles an admin command. `sub` is its index in the declaration.
    Told,
    /// The system is stable from now on: the global stabilisation time has come, or a core has been
    /// healed (`sub` is 1).
    Stable,
}

impl TraceEventKind {
    /// The name that recordings and reports use for this kind.
    pub const fn word(self) -> &'static str {
        match self {
            TraceEventKind::Boot => "boot",
            TraceEventKind::Send => "send",
            TraceEventKind::Receive => "receive",
            TraceEventKind::Lost => "lost",
            TraceEventKind::Timer => "timer",
            TraceEventKind::Told => "told",
            TraceEventKind::Stable => "stable",
            TraceEventKind::Durable => "durable",
            TraceEventKind::Request => "request",
            TraceEventKind::Answer => "answer",
            TraceEventKind::GiveUp => "give-up",
            TraceEventKind::Mark => "mark",
            TraceEventKind::Face => "face",
            TraceEventKind::Line => "line",
            TraceEventKind::Skipped => "skipped",
            TraceEventKind::Crash => "crash",
            TraceEventKind::Kill => "kill",
            TraceEventKind::Restart => "restart",
            TraceEventKind::Pause => "pause",
            TraceEventKind::Resume => "resume",
            TraceEventKind::Partition => "partition",
            TraceEventKind::Cut => "cut",
            TraceEventKind::Heal => "heal",
            TraceEventKind::Drift => "drift",
            TraceEventKind::Deliver => "deliver",
            TraceEventKind::Violated => "violated",
            TraceEventKind::Wipe => "wipe",
            TraceEventKind::Suspend => "suspend",
            TraceEventKind::Slow => "slow",
            TraceEventKind::Step => "step",
            TraceEventKind::Slew => "slew",
            TraceEventKind::Clog => "clog",
            TraceEventKind::Disk => "disk",
            TraceEventKind::Law => "law",
            TraceEventKind::Failed => "failed",
            TraceEventKind::Exit => "exit",
            TraceEventKind::Waits => "waits",
            TraceEventKind::Doubled => "doubled",
        }
    }
}

/// Why a message is lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
pub enum Loss {
    /// The link's loss rate chose it at random.
    Drawn,
    /// The link is cut.
    Cut,
    /// A scenario line drops it.
    Dropped,
    /// The receiver is down.
    Down,
    /// The receiver's inbox or the network is full.
    Full,
}

/// The classes of scenario lines that act. A line is identified by its class and its index in that
/// class.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[repr(u8)]
pub enum LineClass {
    /// `at` lines, ordered by time and then by line number.
    At,
    /// `when` lines, in the scenario's order.
    When,
    /// Lines that decide the fate of a message, in the scenario's order.
    Fate,
}

/// Why a line has no effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
pub enum Skip {
    /// No node matches the selector.
    Nobody,
    /// The node is down already.
    IsDown,
    /// The node is up already.
    IsUp,
    /// The node is paused already.
    IsPaused,
    /// The node is not paused.
    NotPaused,
    /// The node has no election timer running.
    NoTimer,
    /// The link is cut already.
    IsCut,
    /// There is nothing to heal.
    Whole,
    /// No such message is in flight.
    NoMessage,
    /// The partition would separate no nodes, or is already in force.
    NotDivided,
    /// The disk has no such record.
    NoRecord,
    /// There is nothing wrong with the disk.
    IsSound,
    /// What the line asks for is already the case.
    IsSo,
    /// The timing model forbids it: in a synchronous system nothing is lost, late or slow.
    IsSynchronous,
    /// Failures are crash-stop, so no node restarts.
    IsStopped,
    /// Too few servers can be brought back to make progress.
    NoCore,
}

/// Encodes a disk fault for the trace, as a code and a parameter.
pub fn disk_code(fault: DiskFault) -> (u8, u32) {
    match fault {
        DiskFault::Lies => (0, 0),
        DiskFault::Fails => (1, 0),
        DiskFault::Full => (2, 0),
        DiskFault::Tears => (3, 0),
        DiskFault::Slow(us) => (4, us as u32),
        DiskFault::Corrupts(record) => (5, record as u32),
        DiskFault::Sound => (6, 0),
    }
}

/// Encodes a link setting for the trace, as a code and a parameter.
pub fn link_setting_code(setting: LinkSetting) -> (u8, u32) {
    match setting {
        LinkSetting::Latency(range, _) => (0, range.high as u32),
        LinkSetting::Loss(ppm) => (1, ppm),
        LinkSetting::Duplicate(ppm) => (2, ppm),
        LinkSetting::Reorder(ppm) => (3, ppm),
        LinkSetting::Bandwidth(bytes) => (4, bytes as u32),
        LinkSetting::Fifo(fifo) => (5, u32::from(fifo)),
    }
}

/// The scenario's words for disk faults, indexed by `disk_code`.
pub const DISK_WORDS: [&str; 7] = ["lies", "fails", "full", "tears", "slow", "corrupts", "sound"];

/// The scenario's words for link settings, indexed by [`link_setting_code`].
pub const LINK_SETTING_WORDS: [&str; 6] =
    ["latency", "loss", "duplicate", "reorder", "bandwidth", "order"];

const SPREADS: [Spread; 3] = [Spread::Uniform, Spread::Normal, Spread::Heavy];

/// Stores a link setting in an event, so that [`TraceEvent::link_setting`] can read it back.
pub(super) fn with_link_setting(event: TraceEvent, setting: LinkSetting) -> TraceEvent {
    let (sub, a) = link_setting_code(setting);
    let (b, c) = match setting {
        LinkSetting::Latency(range, spread) => (range.low as u32, spread as u32),
        LinkSetting::Bandwidth(bytes) => ((bytes >> 32) as u32, 0),
        _ => (0, 0),
    };
    TraceEvent { sub, a, b, c, ..event }
}

impl TraceEvent {
    /// The link setting of a `Law` event. Older recordings do not say which it was.
    #[doc(hidden)]
    pub fn link_setting(&self) -> Option<LinkSetting> {
        let (a, b) = (u64::from(self.a), u64::from(self.b));
        Some(match self.sub {
            0 => LinkSetting::Latency(Range { low: b, high: a }, *SPREADS.get(self.c as usize)?),
            1 => LinkSetting::Loss(self.a),
            2 => LinkSetting::Duplicate(self.a),
            3 => LinkSetting::Reorder(self.a),
            4 => LinkSetting::Bandwidth(b << 32 | a),
            5 => LinkSetting::Fifo(a == 1),
            _ => return None,
        })
    }
}

/// One event of the trace.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TraceEvent {
    /// When it happened, in virtual time.
    pub time_us: u64,
    /// The event that caused it, or `NONE`.
    pub cause: EventId,
    /// The first argument. [`TraceEventKind`] gives its meaning for each kind.
    pub a: u32,
    /// The second argument.
    pub b: u32,
    /// The third argument.
    pub c: u32,
    /// The node at which it happened, or `NO_NODE`.
    pub node: NodeId,
    /// The other node involved, or `NO_NODE`.
    pub peer: NodeId,
    /// Its kind.
    pub what: TraceEventKind,
    /// A subtype, such as the kind of a message. [`TraceEventKind`] gives its meaning for each
    /// kind.
    pub sub: u8,
}

const _: () = assert!(size_of::<TraceEvent>() == 32, "the trace's memory limit assumes this size");
