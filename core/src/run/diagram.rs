//! The protocol's diagram at the cursor.
//!
//! Its history is noted in a second copy of the world, which follows the cursor only when somebody
//! draws. So a run that is never drawn pays nothing.

use super::Run;
use super::outages::Outages;
use crate::diagram::{Diagram, History, Panel, Past, RequestTrace};
use crate::world::{TraceEventKind, World};
use alloc::collections::BTreeMap;
use alloc::rc::Rc;
use alloc::vec::Vec;

/// History begins at a multiple of so many events. That bounds its memory and the cost of a seek,
/// and keeps a picture independent of how the cursor got there.
const CHAPTER_EVENTS: u32 = 100_000;
/// It reaches back at least so many events.
const LEAST_EVENTS: u32 = 25_000;

/// What has been worked out for drawing. It is dropped when the scenario changes.
#[derive(Default)]
pub(super) struct Drawn {
    follower: Option<Follower>,
    /// The first event that sent each kind of message, among the first `scanned` events.
    first_sent: BTreeMap<u8, usize>,
    scanned: usize,
    outages: Outages,
}

struct Follower {
    start: u32,
    world: World,
    history: Rc<History>,
}

impl Run {
    /// What the protocol shows at the cursor. Draw it with `picture::Stage`.
    pub fn diagram(&self) -> Diagram {
        let (world, trace) = (&self.world, self.events());
        let source = || self.history();
        let past = Past::new(world.kernel.events, &source);
        let mut diagram = world.members.diagram(world, trace, self.now_us, &past);
        past.complete(&mut diagram, world, trace);
        (diagram.delay_us, diagram.end_us) = (self.median_flight_us(), self.end_us());

        let drawn = &mut *self.drawn.borrow_mut();
        for (place, event) in trace.iter().enumerate().skip(drawn.scanned) {
            if event.what == TraceEventKind::Send {
                drawn.first_sent.entry(event.sub).or_insert(place);
            }
            drawn.outages.follow(place, event, &self.names);
        }
        if diagram.plots_load() {
            for panel in &mut diagram.panels {
                if let Panel::Plot(plot) = panel {
                    plot.bands.extend(drawn.outages.bands(trace.len()));
                }
            }
        }
        drawn.scanned = drawn.scanned.max(trace.len());
        let sent = drawn.first_sent.iter().filter(|(_, first)| **first < trace.len());
        diagram.kinds = sent.map(|(kind, _)| *kind).collect();
        diagram
    }

    /// The latest traced requests at the cursor, newest first. Most protocols have none.
    pub fn traces(&self) -> Vec<RequestTrace> {
        self.world.members.traces(&self.world.kernel, self.events())
    }

    /// The notes up to the cursor, or beyond it.
    fn history(&self) -> Rc<History> {
        let cursor = self.world.kernel.events;
        let start = cursor.saturating_sub(LEAST_EVENTS) / CHAPTER_EVENTS * CHAPTER_EVENTS;
        let slot = &mut self.drawn.borrow_mut().follower;
        let kept = slot.take().filter(|follower| follower.start == start);
        let Follower { world, history, .. } =
            slot.insert(kept.unwrap_or_else(|| self.follower(start)));
        while world.kernel.events < cursor {
            let from = world.kernel.events as usize;
            if !world.step() {
                break;
            }
            world.kernel.out.clear();
            if let Some(trace) = self.trace.get(..world.kernel.events as usize) {
                Rc::make_mut(history).follow(world, trace, from, false);
            }
        }
        history.clone()
    }

    fn follower(&self, start: u32) -> Follower {
        let kept = self.checkpoints.last_with(|kept| kept.world.kernel.events < start);
        let mut world = self.copy_of(kept);
        while world.kernel.events < start && world.step() {
            world.kernel.out.clear();
        }
        let trace = self.trace.get(..world.kernel.events as usize).unwrap_or(&self.trace);
        let mut history = History::default();
        history.follow(&world, trace, if start == 0 { 0 } else { trace.len() }, true);
        Follower { start, world, history: Rc::new(history) }
    }
}
