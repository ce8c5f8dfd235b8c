//! Packs the messages in flight and the running timers into numbers for the page's canvas. They
//! hold paths and times rather than positions, so the page can interpolate between two calls.

use super::layout::{Layout, Shape};
use super::route;
use crate::declare::Family;
use crate::view::{Flight, MessageView, StageView, Status};
use alloc::vec::Vec;

/// The length of a frame's header, which holds the number of messages and the number of timers.
pub const FRAME_HEADER: usize = 2;
/// The length of a message record: id, symbol, epoch, number, x0, y0, cx, cy, x1, y1, sent,
/// planned, until, flight.
///
/// `flight` is 0 if the message arrives, 1 if it is lost at `until`, and 2 if it is held. It is 3 +
/// n if the message is queued behind n others at the end of its link.
pub const MESSAGE_STRIDE: usize = 14;
/// The length of a timer record: node index, cx, cy, r, since, due.
pub const TIMER_STRIDE: usize = 6;

/// Packs a header, then the message records, then the timer records. Times are virtual µs.
pub fn frame(view: &StageView, shape: Shape) -> Vec<f64> {
    packed(view, &Layout::new(view, shape))
}

impl crate::Stage<'_> {
    /// The stage's messages and timers, packed as by [`frame`].
    ///
    /// A figure draws its own messages, so each has the symbol 255 and its three points mark where
    /// it can be clicked: its dot, then the upper left and lower right corners of its label.
    /// Without a label, all three are the dot.
    pub fn frame(&self) -> Vec<f64> {
        let Some(figure) = &self.figure else { return packed(self.view, &self.layout) };
        let mut messages = figure.targets().map(|(message, at)| (message, NO_SYMBOL, at));
        pack(self.view, &self.layout, &mut messages, &self.timed_nodes())
    }

    /// The nodes whose timer has an arc.
    pub(crate) fn timed_nodes(&self) -> Vec<usize> {
        let Some(figure) = &self.figure else { return timers(self.view) };
        let runs = |node: &usize| self.view.nodes[*node].timer.is_some();
        figure.timed_nodes().into_iter().filter(runs).collect()
    }
}

const NO_SYMBOL: u8 = u8::MAX;

fn packed(view: &StageView, layout: &Layout) -> Vec<f64> {
    let exists = |m: &&MessageView| usize::from(m.from.max(m.to)) < layout.spots.len();
    let messages = view.messages.iter().filter(|_| layout.shows_messages).filter(exists);
    let mut messages = messages.map(|m| (m, m.sign as u8, route::flight(layout, m)));
    pack(view, layout, &mut messages, &timers(view))
}

fn pack(
    view: &StageView,
    layout: &Layout,
    flights: &mut dyn Iterator<Item = (&MessageView, u8, route::Curve)>,
    timers: &[usize],
) -> Vec<f64> {
    let length = view.messages.len() * MESSAGE_STRIDE + timers.len() * TIMER_STRIDE;
    let mut out = Vec::with_capacity(FRAME_HEADER + length);
    out.extend([0.0, timers.len() as f64]);
    let mut messages = 0.0;
    for (m, symbol, [(x0, y0), (cx, cy), (x1, y1)]) in flights {
        let flight = match m.flight {
            Flight::Arrives => 0.0,
            Flight::Lost => 1.0,
            Flight::Held => 2.0,
            Flight::Waits => 3.0 + queued_ahead(view, m) as f64,
        };
        let number = if layout.numbers_messages { m.number } else { 0 };
        out.extend([f64::from(m.id), f64::from(symbol), m.epoch as f64, number as f64]);
        out.extend([x0, y0, cx, cy, x1, y1]);
        out.extend([m.sent_us as f64, m.planned_us as f64, m.until_us as f64, flight]);
        messages += 1.0;
    }
    out[0] = messages;
    for &i in timers {
        let (spot, timer) = (&layout.spots[i], view.nodes[i].timer);
        let (since, due) = timer.map_or((0, 0), |t| (t.since_us, t.due_us));
        out.extend([i as f64, spot.at.0, spot.at.1, spot.r + spot.gap, since as f64, due as f64]);
    }
    out
}

/// How many messages wait at the end of the same link and were sent before this one.
pub(super) fn queued_ahead(view: &StageView, m: &MessageView) -> usize {
    let earlier = |other: &&MessageView| {
        (other.from, other.to) == (m.from, m.to) && other.flight == Flight::Waits && other.id < m.id
    };
    view.messages.iter().filter(earlier).count()
}

/// The nodes whose timer is drawn as an arc. Leaders, clients and crashed nodes have none.
pub(super) fn timers(view: &StageView) -> Vec<usize> {
    let runs = |i: &usize| {
        let n = &view.nodes[*i];
        let family = !matches!(n.family, Family::Leads | Family::Client);
        family && n.timer.is_some() && n.status != Status::Down
    };
    // In a large grid the nodes are dots, which have no room for an arc.
    let servers = view.nodes.iter().filter(|n| n.family != Family::Client).count();
    if servers > 100 { Vec::new() } else { (0..view.nodes.len()).filter(runs).collect() }
}
