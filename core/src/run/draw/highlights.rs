//! The parts of the picture that captions point at with `# point:`, and for how long.

use crate::language::Kind;
use crate::run::observe::event_fields::fill_placeholders;
use crate::run::{Beat, Run};
use alloc::string::String;
use alloc::vec::Vec;

/// A highlight lasts this many typical message delays, or this fraction of the run if that is
/// longer.
const HIGHLIGHT_DELAYS: u64 = 10;
const HIGHLIGHT_RUN_DIVISOR: u64 = 10;

/// The parts that one caption points at.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[non_exhaustive]
pub struct CaptionPoint {
    /// The caption's line in the scenario.
    pub line: u32,
    /// When the caption appeared, in virtual µs.
    pub time: u64,
    /// The event that triggered the caption, or 0 if it has a fixed time.
    pub event: u32,
    /// When the highlight ends unless another caption comes first, in virtual µs.
    pub until: u64,
    /// The names of parts, arrows and nodes, with their placeholders filled in.
    pub names: Vec<String>,
}

#[doc(hidden)]
impl Run {
    /// What the captions up to the cursor have pointed at, in the order in which they were shown.
    pub fn caption_points(&self) -> Vec<CaptionPoint> {
        self.beats().0.iter().filter_map(|beat| self.point_of(beat)).collect()
    }

    /// What the latest caption points at, while it is recent.
    pub(in crate::run) fn highlights(&self) -> Vec<String> {
        if self.picture_notes().points.is_empty() {
            return Vec::new();
        }
        let latest = self.index.captions.shown(self.world.kernel.events, self.now_us).pop();
        let point = latest.and_then(|beat| self.point_of(&beat));
        point.filter(|point| self.now_us < point.until).map_or_default(|point| point.names)
    }

    fn point_of(&self, beat: &Beat) -> Option<CaptionPoint> {
        let &Beat { line, time, event, .. } = beat;
        let (_, names) = self.picture_notes().points.iter().find(|(at, _)| *at == line)?;
        let is_triggered =
            matches!(self.scenario.statements[line as usize - 1].kind, Kind::When { .. });
        let fill = |name: &String| match self.trace.get(event).filter(|_| is_triggered) {
            Some(event) => fill_placeholders(name, &event, &self.names, &self.world),
            None => name.clone(),
        };
        let latency = self.scenario.latency();
        let delays_us = HIGHLIGHT_DELAYS * latency.low.midpoint(latency.high);
        let until = time + delays_us.max(self.length_us() / HIGHLIGHT_RUN_DIVISOR);
        Some(CaptionPoint { line, time, event, until, names: names.iter().map(fill).collect() })
    }
}
