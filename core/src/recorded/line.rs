//! The lines of a recording, as `docs/reference/recordings.md` describes them. In a change, a
//! missing field keeps its previous value.
//!
//! The cause of a `step` or `slew` event is the `line` event of the scenario's line, or the event
//! that a process was handling when it adjusted its own clock.

use super::diagram::Json;
use super::measured::{Series, Totals};
use crate::declare::Declaration;
use crate::run::{Beat, CaptionPoint, FlagView, LineView, Verdict, VerdictStatus};
use alloc::string::String;
use alloc::vec::Vec;
use serde::Serialize;

/// The first line.
#[derive(Serialize)]
pub struct Header<'a> {
    /// Always `FORMAT`.
    pub format: &'static str,
    /// The format's version.
    pub version: u32,
    /// The version of the program that wrote the recording.
    pub made_by: &'static str,
    /// What the protocol declares.
    pub protocol: &'static Declaration,
    /// The scenario that was recorded.
    pub scenario: &'a str,
    /// The scenario's title.
    pub title: &'a str,
    /// The seed, as a string because many JSON readers cannot hold 64 bits.
    pub seed: String,
    /// How many of the nodes are servers.
    pub servers: u16,
    /// The nodes' names, with the servers first.
    pub nodes: &'a [String],
    /// The median message delay in virtual µs, which sets the default playback speed.
    pub median_flight: u64,
    /// The note beside the log table's heading.
    pub rack_note: String,
    /// Whether most routine events are left out.
    #[serde(skip_serializing_if = "core::ops::Not::not")]
    pub abridged: bool,
}

/// One event.
#[derive(Serialize)]
pub struct EventLine<'a> {
    /// The event's id. Ids count from 0 without gaps.
    pub id: u32,
    /// Its time, in virtual µs.
    pub t: u64,
    /// The keyword for its kind.
    pub kind: &'static str,
    /// The node at which it happened.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<&'a str>,
    /// The other node involved.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub peer: Option<&'a str>,
    /// The id of the event that caused it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cause: Option<u32>,
    /// The name of its message kind, mark, state, check or fault.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<&'static str>,
    /// A term, ballot or other epoch.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub epoch: Option<u32>,
    /// A log index or request number.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub number: Option<u32>,
    /// The message's position among those of its kind on its link.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub count: Option<u32>,
    /// `up`, `paused` or `down`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub status: Option<&'static str>,
    /// The operation's number, counted from 0 in order of invocation.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub operation: Option<u32>,
    /// The operation's request or answer, the body that is sent, or the lines that are logged.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
    /// The delay that a lost message would have had, in µs.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub planned: Option<u32>,
    /// A number whose meaning depends on the kind of event.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub detail: Option<u32>,
    /// Its changes to the picture.
    #[serde(skip_serializing_if = "Change::is_empty")]
    pub now: Change<'a>,
}

/// The changes that one event makes to the picture.
#[derive(Default, PartialEq, Eq, Serialize)]
pub struct Change<'a> {
    /// The nodes that have changed.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub nodes: Vec<NodeChange<'a>>,
    /// The messages whose copies in flight have changed.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub flights: Vec<FlightChange>,
    /// The number of log entries that are really committed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub committed: Option<u64>,
    /// The partition's groups, as node indexes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub groups: Option<Vec<Vec<u16>>>,
    /// The directed links that are cut, as node indexes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cuts: Option<Vec<(u16, u16)>>,
    /// The directed links that are clogged.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub clogs: Option<Vec<(u16, u16)>>,
    /// The directed links that have their own settings, each with a description of them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub laws: Option<Vec<(u16, u16, String)>>,
    /// What has changed in the protocol's diagram.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub diagram: Option<Json>,
    /// The totals of a run under load that have changed.
    #[serde(skip_serializing_if = "Totals::is_empty")]
    pub totals: Totals,
}

impl Change<'_> {
    /// Whether nothing has changed.
    pub fn is_empty(&self) -> bool {
        *self == Change::default()
    }
}

/// The changes to one node. An empty list removes a value.
#[derive(Default, PartialEq, Eq, Serialize)]
pub struct NodeChange<'a> {
    /// The node's name.
    pub node: &'a str,
    /// `up`, `paused` or `down`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub status: Option<&'static str>,
    /// Its other faults, each as a keyword and a label.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ails: Option<Vec<(&'static str, String)>>,
    /// The keyword of its family, which decides how it is drawn.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub family: Option<&'static str>,
    /// The label beside it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub role: Option<String>,
    /// Its epoch, as a number and a label.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub epoch: Option<(u64, String)>,
    /// When its timer was set, and when it is due.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub timer: Option<Vec<u64>>,
    /// How many votes it has, how many it needs, and how many there are.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub votes: Option<Vec<u16>>,
    /// The log index of its first cell. Earlier cells are discarded.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub first: Option<u64>,
    /// How many of its previous cells are kept.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub keep: Option<usize>,
    /// The cells that follow those: epoch, safety (`written`, `disk` or `committed`) and label.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cells: Option<Vec<(u64, &'static str, String)>>,
    /// A summary of its state machine, or a client's last request.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub state: Option<String>,
    /// The time since which a client has been waiting.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub waiting: Option<Vec<u64>>,
    /// A client's last answer.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub answer: Option<String>,
    /// The names and values that the inspector shows.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub fields: Option<Vec<(String, String)>>,
}

/// All copies of a message that are in flight. They replace the previous list.
#[derive(PartialEq, Eq, Serialize)]
pub struct FlightChange {
    /// The id of its send event.
    pub id: u32,
    /// Each copy's end time, planned arrival time and fate (`arrives`, `lost`, `held` or `waits`).
    pub copies: Vec<(u64, u64, &'static str)>,
}

/// A violation, with its explanation.
#[derive(Serialize)]
pub struct ViolationLine {
    /// The check's plain name.
    pub check: String,
    /// When it happened, in virtual µs.
    pub t: u64,
    /// The id of the event at which it was found.
    pub event: u32,
    /// What is wrong.
    pub statement: String,
    /// The indexes of the nodes involved.
    pub nodes: Vec<u16>,
    /// The log cells involved, each as a node and a log index.
    pub cells: Vec<(u16, u64)>,
    /// The messages that caused it, each as a sender and a receiver.
    pub arrows: Vec<(u16, u16)>,
    /// A sentence that explains the cause.
    pub cause: String,
    /// When the cause occurred, in virtual µs.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cause_t: Option<u64>,
}

/// A [`Verdict`], with the fields of the same names.
#[derive(Serialize)]
pub struct VerdictLine {
    plain: String,
    formal: String,
    outcome: &'static str,
    detail: String,
    expected: bool,
    line: u32,
    fails: bool,
}

impl From<Verdict> for VerdictLine {
    fn from(verdict: Verdict) -> VerdictLine {
        // The format has four outcomes, and tells the other cases apart by the detail.
        let outcome = match verdict.status() {
            VerdictStatus::Holds => "Holds",
            VerdictStatus::Violated => "Violated",
            _ if verdict.is_undecided() => "Unknown",
            _ => "Pending",
        };
        let Verdict { plain, formal, detail, expected, line, fails, .. } = verdict;
        VerdictLine { plain, formal, outcome, detail, expected, line, fails }
    }
}

/// The last line.
#[derive(Serialize)]
pub struct End {
    /// When the recording ends, in virtual µs.
    pub end: u64,
    /// The digest of the whole run.
    pub digest: String,
    /// The first violation of each check.
    pub violations: Vec<ViolationLine>,
    /// The verdict on each check and expectation.
    pub verdicts: Vec<VerdictLine>,
    /// The captions that were shown. Those of the [narration](crate::run::Run::story) have line 0.
    pub captions: Vec<Beat>,
    /// How many captions the scenario has.
    pub captions_total: usize,
    /// The parts that captions point at. They are not among the events' changes, because a
    /// highlight can begin and end between two events.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub points: Vec<CaptionPoint>,
    /// The faults to mark on the timeline.
    pub flags: Vec<FlagView>,
    /// The status of each line of the scenario.
    pub lines: Vec<LineView>,
    /// The samples of a run under load.
    #[serde(skip_serializing_if = "Series::is_empty")]
    pub series: Series,
}
