//! What can be seen of a run at one instant, as plain data. `Run` builds it on demand, and the
//! renderer, the page and the tools read it. Nothing here affects the run.

use crate::declare::{Family, Symbol};
use crate::trace::{TraceEvent, TraceEventKind};
use alloc::string::String;
use alloc::vec::Vec;

/// Whether a node can act.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub enum Status {
    /// It is running.
    Up,
    /// It is paused, and keeps its memory.
    Paused,
    /// It has crashed, been killed or stopped itself.
    Down,
}

/// How safe a log entry is, as far as its node knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub enum Safety {
    /// It is in memory, or written but not yet synced.
    Written,
    /// It is synced to the disk.
    OnDisk,
    /// The node knows that it is committed.
    Committed,
}

/// One log entry, as the log table shows it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Cell {
    /// Its term.
    pub epoch: u64,
    /// How safe it is.
    pub safety: Safety,
    /// A short form of its command: "x = 3".
    pub label: String,
}

/// A running timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct TimerView {
    /// When it was set, in virtual time.
    pub since_us: u64,
    /// When it is due, in virtual time.
    pub due_us: u64,
}

/// The votes or promises that a candidate has collected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Votes {
    /// How many it has.
    pub have: u16,
    /// How many it needs.
    pub need: u16,
    /// How many nodes could vote.
    pub of: u16,
}

/// A fault that affects a node, other than being paused or down.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct NodeFault {
    /// The fault's name in [`FAULTS`](crate::faults::FAULTS). It is empty if `words` is the reason
    /// why the process exited.
    pub fault: &'static str,
    /// A description: "disk slow by 20ms".
    pub words: String,
}

/// One direction of a link that behaves differently from the default.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct LinkOverride {
    /// The sender's index in [`StageView::nodes`].
    pub from: u16,
    /// The receiver's index.
    pub to: u16,
    /// A description of the differences: "200ms, loss 20%".
    pub words: String,
}

/// A server, service or client at one instant.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct NodeView {
    /// Its name: `n3`, `c1`.
    pub name: String,
    /// Whether it can act.
    pub status: Status,
    /// The other faults that affect it.
    pub ails: Vec<NodeFault>,
    /// How its state is drawn.
    pub family: Family,
    /// The text beside the node, which may be empty: "leader", "leader, cannot commit".
    pub role: String,
    /// Its term, ballot or other epoch. It is 0 before the first one, and for clients.
    pub epoch: u64,
    /// The epoch as text: "term 2".
    pub epoch_label: String,
    /// The timer that is drawn as an arc around it. A leader has none.
    pub timer: Option<TimerView>,
    /// Its votes, while it is a candidate.
    pub votes: Option<Votes>,
    /// The end of its log, starting at index `first`.
    pub cells: Vec<Cell>,
    /// The log index of the first cell.
    pub first: u64,
    /// A short form of its state machine: "x = 3". For a client, its last request: "put x 4".
    pub state: String,
    /// For a client, the virtual time since which it has been waiting for an answer.
    pub waiting_since_us: Option<u64>,
    /// For a client, its last answer: "ok".
    pub answer: String,
}

impl NodeView {
    /// Whether both look the same, apart from the progress of their timers, which is drawn
    /// separately.
    pub fn looks_like(&self, other: &NodeView) -> bool {
        let NodeView { name, status, ails, family, role, epoch, epoch_label, timer, .. } = self;
        let NodeView { votes, cells, first, state, waiting_since_us, answer, .. } = self;
        timer.is_some() == other.timer.is_some()
            && (status, family, epoch, votes)
                == (&other.status, &other.family, &other.epoch, &other.votes)
            && (first, waiting_since_us) == (&other.first, &other.waiting_since_us)
            && (state, cells) == (&other.state, &other.cells)
            && (name, ails, role) == (&other.name, &other.ails, &other.role)
            && (epoch_label, answer) == (&other.epoch_label, &other.answer)
    }

    /// Whether it is suspended, which means that its clocks are paused too.
    pub fn suspended(&self) -> bool {
        self.ails.iter().any(|it| it.fault == "suspend")
    }
}

/// What becomes of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub enum Flight {
    /// It will arrive at its `until_us`.
    Arrives,
    /// It will be lost on the way, or has been, at its `until_us`.
    Lost,
    /// It is held in the network.
    Held,
    /// It waits at the end of its link, because of a clog or because an earlier message must arrive
    /// first.
    Waits,
}

/// How long a lost message stays in the view, in virtual time. The page shows it for 600 ms of real
/// time.
const LOST_SHOWN_US: u64 = 1_000_000;
/// Only this many of the latest events are searched for losses.
const EVENTS_SEARCHED_MAX: usize = 2_000;

/// The `Lost` events that are recent enough to be shown, newest first, with their ids.
#[doc(hidden)]
pub fn recent_losses<'a>(
    events: impl DoubleEndedIterator<Item = &'a TraceEvent> + ExactSizeIterator,
    now_us: u64,
) -> impl Iterator<Item = (u32, &'a TraceEvent)> {
    let recent = events.enumerate().rev().take(EVENTS_SEARCHED_MAX);
    recent
        .take_while(move |(_, event)| event.time_us + LOST_SHOWN_US >= now_us)
        .filter(|(_, event)| event.what == TraceEventKind::Lost)
        .map(|(id, event)| (id as u32, event))
}

/// A message that is in flight or was lost a moment ago.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct MessageView {
    /// An id that stays the same throughout the run.
    pub id: u32,
    /// The sender's index in [`StageView::nodes`].
    pub from: u16,
    /// The receiver's index.
    pub to: u16,
    /// The index of its kind in the protocol's declaration.
    pub kind: u8,
    /// The symbol that it is drawn with.
    pub sign: Symbol,
    /// Its epoch, which is 0 for client messages.
    pub epoch: u64,
    /// The number that is shown on it, such as a log index or request number. A 0 is not shown.
    pub number: u64,
    /// When it was sent, in virtual time.
    pub sent_us: u64,
    /// The arrival time that was planned when it was sent.
    pub planned_us: u64,
    /// When it really arrives or is lost.
    pub until_us: u64,
    /// What becomes of it.
    pub flight: Flight,
}

/// The parts of the picture that a violation is about.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Accused {
    /// The nodes that get a double red ring, as indexes in [`StageView::nodes`].
    pub nodes: Vec<u16>,
    /// The cells that get a double red ring, each as a node and a log index.
    pub cells: Vec<(u16, u64)>,
    /// The red arrows, each from one node to another.
    pub arrows: Vec<(u16, u16)>,
}

/// Why an entry has disappeared from a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub enum Gone {
    /// It was lost with its node's memory or disk.
    Lost,
    /// A leader has replaced it with another entry.
    Overwritten,
}

/// An entry that was in a node's log a moment ago.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Ghost {
    /// The node's index in [`StageView::nodes`].
    pub node: u16,
    /// Its log index.
    pub index: u64,
    /// Its term.
    pub epoch: u64,
    /// A short form of its command: "x = 3".
    pub label: String,
    /// Why it has disappeared.
    pub gone: Gone,
}

/// Everything that is shown of a run at one instant.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct StageView {
    /// The instant, in virtual time.
    pub time_us: u64,
    /// The servers, then the services, then the clients.
    pub nodes: Vec<NodeView>,
    /// The heading of the log table, such as "Logs". It is empty if the protocol has no such table.
    pub rack: String,
    /// A note on how to read the log table: "numbers are terms".
    pub rack_note: String,
    /// The highest log index that is really committed, according to the protocol's checker.
    pub committed: u64,
    /// The sides of the current partition, as indexes in `nodes`. It is empty if there is no
    /// partition.
    pub groups: Vec<Vec<u16>>,
    /// The directed links that are cut, not counting the partition.
    pub cuts: Vec<(u16, u16)>,
    /// The directed links that are clogged.
    pub clogs: Vec<(u16, u16)>,
    /// The directed links that behave differently from the default.
    pub laws: Vec<LinkOverride>,
    /// The messages in flight, and those that were lost a moment ago.
    pub messages: Vec<MessageView>,
    /// The log entries that disappeared a moment ago.
    pub ghosts: Vec<Ghost>,
    /// What to highlight, if a violation has been found at or before this instant.
    pub accused: Option<Accused>,
    /// The nodes that the user has dragged elsewhere. This is not part of the run.
    pub moved: Vec<MovedNode>,
}

/// The position to which the user has dragged a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct MovedNode {
    /// The node's index in [`StageView::nodes`].
    pub node: u16,
    /// The horizontal position, in thousandths of the picture's width, so that it suits any aspect
    /// ratio.
    pub x: u16,
    /// The vertical position, in thousandths of the picture's height.
    pub y: u16,
}
