//! What a protocol notes after each step, so that its diagram can show the past.
//!
//! Notes are kept in tracks. A track has a name, which the protocol chooses, and a node.

use super::{Chip, Point, Span};
use crate::process::NodeId;
use crate::trace::{EventId, TraceEvent, TraceEventKind};
use alloc::collections::BTreeMap;
use alloc::rc::Rc;
use alloc::vec::Vec;
use core::cell::OnceCell;

/// The most intervals or events that a track yields. They are its latest ones.
pub(crate) const ITEMS_MAX: usize = 60;
/// A series is thinned to roughly this many samples at most.
const SAMPLES_MAX: usize = 300;
/// Each note has the number of events that had happened when it was made.
type Tracks<T> = BTreeMap<(&'static str, NodeId), Vec<(EventId, T)>>;

/// The notes of a run.
#[derive(Clone, Default)]
pub struct History {
    pub(crate) events: EventId,
    /// The ID of the first event of the trace that is being read. Only in a long run is it not 0.
    pub(crate) first: EventId,
    pub(crate) now_us: u64,
    states: Tracks<(u64, Option<Chip>)>,
    points: Tracks<Point>,
    samples: Tracks<(u64, i64)>,
    pub(crate) labels: BTreeMap<EventId, Chip>,
}

impl History {
    /// Notes a track's state from now on. Each change ends one interval and begins the next; `None`
    /// leaves a gap.
    pub fn state(&mut self, name: &'static str, node: NodeId, state: Option<Chip>) {
        let track = self.states.entry((name, node)).or_default();
        if track.last().and_then(|(_, (_, last))| last.as_ref()) != state.as_ref() {
            track.push((self.events, (self.now_us, state)));
        }
    }

    /// Notes an event that happens now.
    pub fn point(
        &mut self,
        name: &'static str,
        node: NodeId,
        dot: Chip,
        labels: impl IntoIterator<Item = Chip>,
    ) {
        let point = Point::new(self.now_us, dot, labels);
        self.points.entry((name, node)).or_default().push((self.events, point));
    }

    /// Notes the present value of a series.
    pub fn sample(&mut self, name: &'static str, node: NodeId, value: i64) {
        let track = self.samples.entry((name, node)).or_default();
        track.push((self.events, (self.now_us, value)));
    }

    /// The latest state of a track.
    pub fn last_state(&self, name: &'static str, node: NodeId) -> Option<&Chip> {
        self.states.get(&(name, node))?.last()?.1.1.as_ref()
    }

    /// The label of the message that an event receives, if it receives one.
    pub fn received(&self, event: &TraceEvent) -> Option<&Chip> {
        let send = event.cause.checked_add(self.first)?;
        self.labels.get(&send).filter(|_| event.what == TraceEventKind::Receive)
    }

    /// The latest value of a series.
    pub fn last_sample(&self, name: &'static str, node: NodeId) -> Option<i64> {
        Some(self.samples.get(&(name, node))?.last()?.1.1)
    }
}

/// The [`History`] up to the instant that is drawn.
pub struct Past<'a> {
    source: &'a dyn Fn() -> Rc<History>,
    history: OnceCell<Rc<History>>,
    pub(crate) events: EventId,
    figure: &'a str,
}

impl<'a> Past<'a> {
    /// The past up to the first `events` events of the trace. `source` is called when it is first
    /// needed.
    pub fn new(events: EventId, source: &'a dyn Fn() -> Rc<History>) -> Past<'a> {
        Past { source, history: OnceCell::new(), events, figure: "" }
    }

    /// Sets the figure that the scenario asks for.
    pub fn with_figure(self, name: &'a str) -> Past<'a> {
        Past { figure: name, ..self }
    }

    /// The figure to draw: the one that the scenario asks for if it is among `names`, or else
    /// `usual`. Pass the same names to [`Diagram::figures`](super::Diagram::figures).
    pub fn chosen_figure<'n>(&self, names: &[&'n str], usual: &'n str) -> &'n str {
        names.iter().copied().find(|name| *name == self.figure).unwrap_or(usual)
    }

    pub(crate) fn history(&self) -> &History {
        self.history.get_or_init(self.source)
    }

    fn track<'t, T>(
        &self,
        tracks: &'t Tracks<T>,
        key: (&'static str, NodeId),
    ) -> &'t [(EventId, T)] {
        let notes = tracks.get(&key).map_or(&[][..], Vec::as_slice);
        &notes[..notes.partition_point(|(events, _)| *events <= self.events)]
    }

    /// The latest intervals of a track of states.
    pub fn spans(&self, name: &'static str, node: NodeId) -> Vec<Span> {
        let notes = self.track(&self.history().states, (name, node));
        let notes = &notes[notes.len().saturating_sub(2 * ITEMS_MAX)..];
        let span = |(index, (_, (from_us, chip))): (usize, &(EventId, (u64, Option<Chip>)))| {
            let to_us = notes.get(index + 1).map(|(_, (time_us, _))| *time_us);
            (to_us != Some(*from_us)).then_some(Span::new(*from_us, to_us, chip.clone()?))
        };
        notes.iter().enumerate().filter_map(span).collect()
    }

    /// The present state of a track. If nothing is noted while a node is down, it outlasts a crash.
    pub fn state(&self, name: &'static str, node: NodeId) -> Option<Chip> {
        self.track(&self.history().states, (name, node)).last()?.1.1.clone()
    }

    /// The latest events of a track.
    pub fn points(&self, name: &'static str, node: NodeId) -> Vec<Point> {
        let notes = self.track(&self.history().points, (name, node));
        notes[notes.len().saturating_sub(ITEMS_MAX)..].iter().map(|(_, it)| it.clone()).collect()
    }

    /// The samples of a series, thinned if there are many.
    pub fn samples(&self, name: &'static str, node: NodeId) -> Vec<(u64, i64)> {
        let notes = self.track(&self.history().samples, (name, node));
        let stride = notes.len().div_ceil(SAMPLES_MAX).next_power_of_two();
        let kept = notes.iter().step_by(stride).chain(notes.last());
        kept.map(|(_, sample)| *sample).collect()
    }
}
