//! The happens-before relation of a run: Lamport, vector and hybrid logical timestamps for its
//! events. They are derived from the trace, so they work for any protocol and never affect the run.
//!
//! The unit is a *step* of a process, which is an event in the sense of Lamport 1978. A handler is
//! one atomic step, and its effects leave together when it ends. The trace event that begins it (a
//! boot, receive, timer, disk result, command or request) and those that it produces (sends, named
//! events, answers) therefore share one timestamp, and none of them happens before another. A step
//! happens before the next step of its node, and a step that sends a message happens before the one
//! that receives it. What the environment does, such as crashes, cuts and clock changes, belongs to
//! no process and has no timestamp.
//!
//! A node counts as one process across restarts. What it did before a crash is in its past
//! afterwards, even if it has forgotten it, because happens-before says what could have influenced
//! what, not what did. When the machine of a dead process refuses a connection, that is a step of
//! its own, which both receives the message and sends the refusal.
//!
//! # Cost
//!
//! The trace is read once, in linear time, and reading continues where it stopped when the trace
//! grows. This takes 4 bytes per event and 60 per step. With up to [`VECTOR_NODES_MAX`] nodes each
//! step also stores its vector, at 4 bytes per node and at most 32 MB in all. Other vectors are
//! computed on demand, in time linear in the steps of their past. [`Stamps::relation`],
//! [`Stamps::past`] and [`Stamps::future`] also take at most linear time.

mod relation;

pub use relation::{Hop, Relation};

use crate::clocks::{Hlc, Lamport, VectorClock};
use crate::kernel::{Clock, WallClock};
use crate::process::NodeId;
use crate::trace::{EventId, NO_NODE, NONE, TraceEvent, TraceEventKind};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// Vectors are stored for runs with at most this many nodes.
pub const VECTOR_NODES_MAX: usize = 32;

/// Vectors are stored until they have this many entries in all.
const VECTOR_ENTRIES_MAX: usize = 8_000_000;

/// A kind of timestamp.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StampKind {
    /// A Lamport timestamp, which is one number.
    Lamport,
    /// A vector timestamp, with one number for each node.
    Vector,
    /// A hybrid logical timestamp: a wall clock time and a counter.
    Hlc,
}

impl StampKind {
    /// Parses `lamport`, `vector` or `hlc`.
    pub fn of(word: &str) -> Option<StampKind> {
        match word {
            "lamport" => Some(StampKind::Lamport),
            "vector" => Some(StampKind::Vector),
            "hlc" => Some(StampKind::Hlc),
            _ => None,
        }
    }
}

/// A step of a process.
#[derive(Clone, Copy, Debug)]
struct Step {
    /// The event that begins it.
    first: EventId,
    /// Its last event in the trace so far.
    last: EventId,
    /// The send event of the message that it receives, or `NONE`.
    sent: EventId,
    /// Its position among its node's steps, starting at 1. This is its node's entry in its vector.
    rank: u32,
    node: NodeId,
    lamport: Lamport,
    /// The reading of its node's wall clock.
    wall_us: u64,
    hlc: Hlc,
}

/// A node's steps and clocks, as far as the trace has been read.
#[derive(Clone, Debug, Default)]
struct Timeline {
    /// The indexes of its steps, in order.
    steps: Vec<u32>,
    clock: Clock,
    wall: WallClock,
}

/// The timestamps of a trace's events. The [module](self) explains what they mean and cost.
#[derive(Clone, Debug, Default)]
pub struct Stamps {
    timelines: Vec<Timeline>,
    /// In the order in which they begin, so each comes after all steps that happened before it.
    steps: Vec<Step>,
    /// The index of each event's step, or `NONE`.
    step_of: Vec<u32>,
    /// The vectors of the first steps, concatenated.
    vectors: Vec<u32>,
    /// Whether the vector of every step is kept, whatever memory that takes.
    keeps_all: bool,
}

impl Stamps {
    /// Creates an empty set of timestamps. `nodes` counts all nodes, including clients.
    pub fn new(nodes: usize) -> Stamps {
        Stamps { timelines: alloc::vec![Timeline::default(); nodes], ..Stamps::default() }
    }

    /// Computes the timestamps of a whole trace.
    pub fn of(nodes: usize, trace: &[TraceEvent]) -> Stamps {
        let mut stamps = Stamps::new(nodes);
        stamps.extend(trace);
        stamps
    }

    /// Like [`Stamps::of`], for a caller that will ask for the vector of every step. All vectors
    /// are kept, at 4 bytes per node and step, so that none has to be computed from its past.
    pub fn with_all_vectors(nodes: usize, trace: &[TraceEvent]) -> Stamps {
        let mut stamps = Stamps { keeps_all: true, ..Stamps::new(nodes) };
        stamps.extend(trace);
        stamps
    }

    /// Reads the new events of `trace`, which must begin with those that have already been read.
    pub fn extend(&mut self, trace: &[TraceEvent]) {
        for (id, event) in trace.iter().enumerate().skip(self.step_of.len()) {
            let step = self.read(id as EventId, event, trace.get(event.cause as usize));
            self.step_of.push(step);
        }
    }

    /// How many events have been read.
    pub fn known(&self) -> usize {
        self.step_of.len()
    }

    /// Reads one event, and returns the index of its step or `NONE`.
    fn read(&mut self, id: EventId, event: &TraceEvent, cause: Option<&TraceEvent>) -> u32 {
        let index = event.node.index();
        if event.node == NO_NODE || index >= self.timelines.len() {
            return NONE;
        }
        match event.what {
            TraceEventKind::Receive => self.begin(id, event, event.cause),
            // Only a connection refusal is sent as the direct result of another node's send.
            TraceEventKind::Send
                if cause
                    .is_some_and(|it| it.what == TraceEventKind::Send && it.node != event.node) =>
            {
                self.begin(id, event, event.cause)
            }
            TraceEventKind::Boot
            | TraceEventKind::Timer
            | TraceEventKind::Durable
            | TraceEventKind::Failed
            | TraceEventKind::Told
            | TraceEventKind::Request => self.begin(id, event, NONE),
            TraceEventKind::Send
            | TraceEventKind::Mark
            | TraceEventKind::Answer
            | TraceEventKind::GiveUp
            | TraceEventKind::Exit => match self.timelines[index].steps.last() {
                Some(&step) => {
                    self.steps[step as usize].last = id;
                    step
                }
                None => self.begin(id, event, NONE),
            },
            _ => {
                self.replay_clock_change(index, event);
                NONE
            }
        }
    }

    fn begin(&mut self, id: EventId, event: &TraceEvent, sent: EventId) -> u32 {
        let timeline = &self.timelines[event.node.index()];
        let wall_us = timeline.wall.read_us(timeline.clock.local_us(event.time_us));
        let previous = timeline.steps.last().map(|&step| self.steps[step as usize]);
        let sender = self.step_of.get(sent as usize).filter(|&&step| step != NONE);
        let sender = sender.map(|&step| (step, self.steps[step as usize]));
        let (mut lamport, mut hlc) =
            previous.map_or((Lamport::new(), Hlc::default()), |step| (step.lamport, step.hlc));
        match &sender {
            Some((_, sender)) => {
                lamport.receive(sender.lamport.now());
                hlc.receive(sender.hlc, wall_us);
            }
            None => {
                lamport.tick();
                hlc.tick(wall_us);
            }
        }
        let step = self.steps.len() as u32;
        let rank = previous.map_or_default(|previous| previous.rank) + 1;
        let sent = if sender.is_some() { sent } else { NONE };
        let node = event.node;
        self.store_vector(node, rank, sender.map(|(step, _)| step));
        self.timelines[node.index()].steps.push(step);
        self.steps.push(Step { first: id, last: id, sent, rank, node, lamport, wall_us, hlc });
        step
    }

    /// Stores the vector of the next step, unless a limit has been reached.
    fn store_vector(&mut self, node: NodeId, rank: u32, sender: Option<u32>) {
        let width = self.timelines.len();
        let from = self.vectors.len();
        let fits =
            self.keeps_all || width <= VECTOR_NODES_MAX && from + width <= VECTOR_ENTRIES_MAX;
        if !fits || from != self.steps.len() * width {
            return;
        }
        match self.timelines[node.index()].steps.last() {
            Some(&previous) => {
                let previous = previous as usize * width;
                self.vectors.extend_from_within(previous..previous + width);
            }
            None => self.vectors.resize(from + width, 0),
        }
        if let Some(sender) = sender {
            let sender = sender as usize * width;
            for index in 0..width {
                let theirs = self.vectors[sender + index];
                let own = &mut self.vectors[from + index];
                *own = (*own).max(theirs);
            }
        }
        self.vectors[from + node.index()] = rank;
    }

    /// Replays a change to a node's clocks, so that they read as they did for its process.
    fn replay_clock_change(&mut self, index: usize, event: &TraceEvent) {
        let Timeline { clock, wall, .. } = &mut self.timelines[index];
        let time_us = event.time_us;
        let by_us = || (u64::from(event.b) << 32 | u64::from(event.a)) as i64;
        match event.what {
            TraceEventKind::Drift => clock.drift(time_us, event.a as i32),
            TraceEventKind::Suspend if !clock.is_stopped() => clock.stop(time_us),
            TraceEventKind::Resume | TraceEventKind::Crash | TraceEventKind::Kill
                if clock.is_stopped() =>
            {
                clock.resume(time_us)
            }
            TraceEventKind::Step => wall.step(by_us()),
            TraceEventKind::Slew => wall.slew(clock.local_us(time_us), by_us(), event.c),
            _ => {}
        }
    }

    fn step(&self, event: EventId) -> Option<&Step> {
        self.steps.get(*self.step_of.get(event as usize)? as usize)
    }

    /// Whether an event belongs to a process, and hence has stamps.
    pub fn has(&self, event: EventId) -> bool {
        self.step(event).is_some()
    }

    /// The first and last events of the step that an event belongs to. Events of other nodes may
    /// lie between them.
    pub fn step_of(&self, event: EventId) -> Option<(EventId, EventId)> {
        self.step(event).map(|step| (step.first, step.last))
    }

    /// An event's Lamport timestamp, or `None` if it belongs to no process.
    pub fn lamport(&self, event: EventId) -> Option<u64> {
        self.step(event).map(|step| step.lamport.now())
    }

    /// An event's hybrid logical timestamp, in microseconds.
    pub fn hlc(&self, event: EventId) -> Option<Hlc> {
        self.step(event).map(|step| step.hlc)
    }

    /// The reading of the node's wall clock at an event, counted from midnight.
    pub fn wall_us(&self, event: EventId) -> Option<u64> {
        self.step(event).map(|step| step.wall_us)
    }

    /// An event's vector timestamp. For each node, it counts the steps that happened before the
    /// event or contain it.
    pub fn counts(&self, event: EventId) -> Option<Vec<u32>> {
        let step = *self.step_of.get(event as usize)?;
        (step != NONE).then(|| self.counts_of(step))
    }

    /// [`Stamps::counts`] as a [`VectorClock`].
    pub fn vector(&self, event: EventId) -> Option<VectorClock<NodeId>> {
        let counts = self.counts(event)?.into_iter().enumerate();
        Some(counts.map(|(index, count)| (NodeId(index as u16), u64::from(count))).collect())
    }

    /// An event's timestamp as text: `7`, `[1 0 2]` (in the order of the nodes) or
    /// `10:00:00.012345 +3`.
    pub fn text(&self, event: EventId, kind: StampKind) -> Option<String> {
        match kind {
            StampKind::Lamport => self.lamport(event).map(|number| number.to_string()),
            StampKind::Vector => {
                let counts: Vec<String> =
                    self.counts(event)?.iter().map(ToString::to_string).collect();
                Some(format!("[{}]", counts.join(" ")))
            }
            StampKind::Hlc => {
                let hlc = self.hlc(event)?;
                let wall = wall_text(hlc.wall());
                Some(if hlc.count() == 0 { wall } else { format!("{wall} +{}", hlc.count()) })
            }
        }
    }

    /// Maps any event of the trace to one that has a timestamp.
    ///
    /// An event of a process maps to itself, something that happens to a message maps to its send,
    /// and something that happens to a node maps to the start of that node's previous step.
    /// Scenario lines, changes to the whole network and events before a node's first step map to
    /// `None`.
    pub fn anchor(&self, trace: &[TraceEvent], event: EventId) -> Option<EventId> {
        if self.has(event) {
            return Some(event);
        }
        let found = trace.get(event as usize)?;
        if let TraceEventKind::Lost | TraceEventKind::Waits | TraceEventKind::Doubled = found.what {
            return Some(found.cause).filter(|&cause| self.has(cause));
        }
        let steps = &self.timelines.get(found.node.index())?.steps;
        let is_earlier = |&step: &u32| self.steps[step as usize].first < event;
        let step = steps.partition_point(is_earlier).checked_sub(1)?;
        Some(self.steps[steps[step] as usize].first)
    }
}

/// Formats microseconds since midnight as a time of day.
pub fn wall_text(wall_us: u64) -> String {
    let (seconds, us) = (wall_us / 1_000_000, wall_us % 1_000_000);
    let (minutes, hours) = (seconds / 60 % 60, seconds / 3_600);
    format!("{hours:02}:{minutes:02}:{:02}.{us:06}", seconds % 60)
}
