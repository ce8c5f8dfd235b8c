//! The contents of a recording that has been read.

use super::change::{Changes, Snapshot};
use super::measured::Series;
use crate::declare::Declaration;
use crate::diagram::{Causes, Diagram};
use crate::run::{
    Beat, CaptionPoint, Chronicle, FlagView, LineView, OperationView, Verdict, with_text,
};
use crate::stamps::Stamps;
use crate::world::{EventId, TraceEvent, TraceEventKind};
use alloc::boxed::Box;
use alloc::string::String;
use alloc::vec::Vec;
use core::cell::OnceCell;

/// A violation in a recording, with its explanation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violated {
    /// The check's plain name.
    pub check: String,
    /// When it happened, in virtual µs.
    pub time_us: u64,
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
    pub cause_us: Option<u64>,
}

/// A recording and a cursor into its events. It shows only what the file holds, and simulates
/// nothing.
pub struct Recorded {
    pub(super) declaration: &'static Declaration,
    pub(super) names: Vec<String>,
    pub(super) servers: u16,
    pub(super) scenario: String,
    pub(super) title: String,
    pub(super) seed: String,
    pub(super) made_by: String,
    /// The note beside the log table's heading.
    pub(super) table_note: String,
    pub(super) median_flight_us: u64,
    pub(super) events: Vec<TraceEvent>,
    /// For each event, its changes to the picture.
    pub(super) changes: Vec<Option<Box<Changes>>>,
    /// The details of marks and the bodies of messages, sorted by event.
    pub(super) event_texts: Vec<(EventId, String)>,
    /// The events' logical clocks, computed on first use.
    stamps: OnceCell<Stamps>,
    /// The ids of the events that change a node's state.
    pub(super) state_changes: Vec<u32>,
    pub(super) operations: Vec<OperationView>,
    /// For each operation, when its client gave up, or `u64::MAX` if it never did.
    pub(super) given_up_us: Vec<u64>,
    pub(super) series: Series,
    pub(super) is_abridged: bool,
    pub(super) end_us: u64,
    pub(super) digest: String,
    pub(super) violations: Vec<Violated>,
    pub(super) verdicts: Vec<Verdict>,
    pub(super) captions: Vec<Beat>,
    /// How many captions the scenario has, including those that were never shown.
    pub(super) captions_total: usize,
    /// The parts that captions point at, in order of time.
    pub(super) points: Vec<CaptionPoint>,
    pub(super) flags: Vec<FlagView>,
    pub(super) lines: Vec<LineView>,
    /// For each node, its number of cells and the log index of the first, after the last line read.
    pub(super) log_extents: Vec<(usize, u64)>,
    pub(super) now_us: u64,
    /// The number of events up to the cursor.
    pub(super) applied: usize,
    /// The picture after those events.
    pub(super) snapshot: Snapshot,
    /// The diagram at the cursor, if it differs from the recorded one. It is composed on demand.
    pub(super) composed: OnceCell<Option<Diagram>>,
    /// The steps of the violation as of the last event, found on first use.
    pub(super) last_causes: OnceCell<Causes>,
}

impl Recorded {
    pub(super) fn new(
        declaration: &'static Declaration,
        names: Vec<String>,
        servers: u16,
    ) -> Recorded {
        Recorded {
            declaration,
            servers,
            scenario: String::new(),
            title: String::new(),
            seed: String::new(),
            made_by: String::new(),
            composed: OnceCell::new(),
            last_causes: OnceCell::new(),
            table_note: String::new(),
            median_flight_us: 0,
            events: Vec::new(),
            changes: Vec::new(),
            event_texts: Vec::new(),
            stamps: OnceCell::new(),
            state_changes: Vec::new(),
            operations: Vec::new(),
            given_up_us: Vec::new(),
            series: Series::new(),
            is_abridged: false,
            end_us: 0,
            digest: String::new(),
            violations: Vec::new(),
            verdicts: Vec::new(),
            captions: Vec::new(),
            captions_total: 0,
            points: Vec::new(),
            flags: Vec::new(),
            lines: Vec::new(),
            log_extents: alloc::vec![(0, 1); names.len()],
            now_us: 0,
            applied: 0,
            snapshot: Snapshot::new(&names),
            names,
        }
    }

    /// The scenario that was recorded.
    pub fn text(&self) -> &str {
        &self.scenario
    }
    /// The scenario's title.
    pub fn title(&self) -> &str {
        &self.title
    }
    /// The scenario's seed.
    pub fn seed(&self) -> &str {
        &self.seed
    }
    /// The version of the program that wrote the recording.
    pub fn made_by(&self) -> &str {
        &self.made_by
    }
    /// Whether it leaves out most messages and timers, as the recording of a long run does.
    pub fn is_abridged(&self) -> bool {
        self.is_abridged
    }
    /// The parts of the protocol's declaration that a recording keeps.
    pub fn declaration(&self) -> &'static Declaration {
        self.declaration
    }
    /// The nodes' names, with the servers first.
    pub fn names(&self) -> &[String] {
        &self.names
    }
    /// How many of the nodes are servers.
    pub fn servers(&self) -> u16 {
        self.servers
    }
    /// The median message delay, in µs.
    pub fn median_flight_us(&self) -> u64 {
        self.median_flight_us
    }
    /// The digest of the whole run.
    pub fn digest(&self) -> &str {
        &self.digest
    }
    /// The cursor's position, in virtual µs.
    pub fn time_us(&self) -> u64 {
        self.now_us
    }
    /// When the recording ends, in virtual µs.
    pub fn end_us(&self) -> u64 {
        self.end_us
    }
    /// The number of events up to the cursor.
    pub fn events(&self) -> usize {
        self.applied
    }

    /// All events, including those after the cursor.
    pub fn all_events(&self) -> &[TraceEvent] {
        &self.events
    }

    /// The trace with its logical clocks, for questions about the happens-before relation.
    pub fn chronicle(&self) -> Chronicle<'_> {
        Chronicle {
            events: &self.events,
            names: &self.names,
            declaration: self.declaration,
            stamps: self.stamps.get_or_init(|| Stamps::of(self.names.len(), &self.events)),
        }
    }

    /// A mark's details, or the body of an event's message. It is empty if there is neither.
    pub fn event_text(&self, event: EventId) -> &str {
        let is_arrival =
            |it: &&TraceEvent| matches!(it.what, TraceEventKind::Receive | TraceEventKind::Lost);
        let event = self.events.get(event as usize).filter(is_arrival).map_or(event, |it| it.cause);
        let found = self.event_texts.binary_search_by_key(&event, |(id, _)| *id);
        found.map_or_default(|index| self.event_texts[index].1.as_str())
    }

    /// A one-line description of an event. It is empty if there is no such event.
    pub fn describe_event(&self, event: EventId) -> String {
        let Some(it) = self.events.get(event as usize) else { return String::new() };
        with_text(it, &self.names, self.declaration, self.event_text(event))
    }

    /// The nodes' changes of state in the whole recording, skipping the first `from`. The
    /// timeline's lanes are drawn from these.
    pub fn lanes(&self, from: usize) -> impl Iterator<Item = &TraceEvent> {
        self.state_changes.iter().skip(from).map(|&id| &self.events[id as usize])
    }

    /// The number of changes in [`Recorded::lanes`].
    pub fn lanes_len(&self) -> usize {
        self.state_changes.len()
    }
}
