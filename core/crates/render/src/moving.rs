//! Draws the messages and timer arcs of one instant as SVG, for the poster and for exported files.
//! The page paints the same on a canvas from `frame`, so nothing jumps when it starts animating.

use super::layout::{Detail, Layout};
use super::pen::Pen;
use super::plane::{Point, around, distance};
use super::{epoch_class, frame, route, symbols};
use crate::view::{Flight, MessageView, StageView};

/// Length of a message's tail in px.
const TAIL: f64 = 44.0;

/// Draws each timer's remaining time as an arc, clockwise from twelve o'clock.
pub(super) fn timers(pen: &mut Pen, view: &StageView, layout: &Layout, nodes: &[usize]) {
    for &i in nodes {
        let Some(timer) = view.nodes[i].timer else { continue };
        let left = timer.due_us.saturating_sub(view.time_us) as f64;
        let share = left / timer.due_us.saturating_sub(timer.since_us).max(1) as f64;
        if share <= 0.0 {
            continue;
        }
        let spot = &layout.spots[i];
        let small = layout.detail >= Detail::Beside;
        let class = match (share < 0.25, small) {
            (true, false) => "hb-arc hb-soon",
            (false, false) => "hb-arc",
            (true, true) => "hb-arc hb-soon hb-thin",
            (false, true) => "hb-arc hb-thin",
        };
        let r = spot.r + spot.gap;
        if share >= 0.999 {
            pen.circle(class, spot.at, r);
            continue;
        }
        pen.open("path", class).raw(" d=\"M").point((spot.at.0, spot.at.1 - r)).raw("A");
        pen.num(r).raw(" ").num(r).raw(if share > 0.5 { " 0 1 1 " } else { " 0 0 1 " });
        pen.point(around(spot.at, r, share)).raw("\"/>");
    }
}

/// Whether a message is visible. A lost one leaves its × for as long as its flight would have
/// taken.
fn is_visible(m: &MessageView, time_us: u64) -> bool {
    let flight = m.planned_us.saturating_sub(m.sent_us);
    time_us >= m.sent_us && (m.flight != Flight::Lost || time_us < m.until_us + flight)
}

/// Whether a message has been sent and has neither arrived nor been lost.
pub(super) fn flies(m: &MessageView, time_us: u64) -> bool {
    time_us >= m.sent_us
        && (matches!(m.flight, Flight::Held | Flight::Waits) || time_us < m.until_us)
}

/// The scale of a lost message's cross when the nodes are drawn as dots.
const LOST_SCALE_AMONG_DOTS: f64 = 0.45;

/// Draws the messages and their tails. Messages shrink when there are many, and become dots when
/// there are hundreds or when the nodes are dots.
pub(super) fn messages(pen: &mut Pen, view: &StageView, layout: &Layout) {
    let count = view.messages.len();
    let nodes_are_dots = layout.detail == Detail::Dot;
    for m in view.messages.iter().filter(|_| layout.shows_messages) {
        let (from, to) = (usize::from(m.from), usize::from(m.to));
        if from.max(to) >= layout.spots.len() || !is_visible(m, view.time_us) {
            continue;
        }
        let way = route::flight(layout, m);
        let u = progress(m, view.time_us).min(farthest(view, m, &way));
        let at = route::point_at(&way, u);
        // A message without an epoch has the text colour, as on the canvas.
        pen.raw("<g class=\"").raw(if m.epoch == 0 { "hb-ei" } else { epoch_class(m.epoch) });
        pen.raw("\">");
        let lost = m.flight == Flight::Lost && view.time_us >= m.until_us;
        if count <= 300 && !lost {
            tail(pen, &way, u);
        }
        if lost {
            symbols::write(
                pen,
                symbols::LOST,
                at,
                if nodes_are_dots { LOST_SCALE_AMONG_DOTS } else { 1.0 },
                0,
            );
        } else if nodes_are_dots || count > 300 {
            pen.circle("hb-fl", at, 2.0);
        } else {
            let scale = if count > 60 { 0.7 } else { 1.0 };
            let number = if count <= 60 && layout.numbers_messages { m.number } else { 0 };
            symbols::write(pen, m.sign as usize, at, scale, number);
            if m.flight == Flight::Held {
                symbols::write(pen, symbols::HELD, (at.0 + 12.0, at.1 - 12.0), 0.7, 0);
            }
        }
        pen.raw("</g>");
    }
}

/// A message's current position on its path.
pub(super) fn position(view: &StageView, m: &MessageView, way: &route::Curve) -> Point {
    route::point_at(way, progress(m, view.time_us).min(farthest(view, m, way)))
}

/// The fraction of its path that a message has covered. A held message stops halfway, and a lost
/// one stops where it was lost.
pub(super) fn progress(m: &MessageView, time_us: u64) -> f64 {
    let until = if m.flight == Flight::Lost { time_us.min(m.until_us) } else { time_us };
    let gone = until.saturating_sub(m.sent_us) as f64;
    let u = (gone / m.planned_us.saturating_sub(m.sent_us).max(1) as f64).min(1.0);
    if m.flight == Flight::Held { u.min(0.5) } else { u }
}

/// The distance between two messages queued at the end of a link, in px.
const QUEUE_PITCH: f64 = 13.0;

/// The largest fraction of its path that a message may cover. It is below 1 for a queued message.
fn farthest(view: &StageView, m: &MessageView, way: &route::Curve) -> f64 {
    if m.flight != Flight::Waits {
        return 1.0;
    }
    let length = distance(way[0], way[1]) + distance(way[1], way[2]);
    (1.0 - QUEUE_PITCH * (frame::queued_ahead(view, m) as f64 + 0.5) / length.max(1.0)).max(0.3)
}

/// Draws the last `TAIL` px of the path behind a message.
fn tail(pen: &mut Pen, way: &route::Curve, u: f64) {
    let length = distance(way[0], way[1]) + distance(way[1], way[2]);
    let since = (u - TAIL / length.max(1.0)).max(0.0);
    if u - since < 0.01 {
        return;
    }
    let (start, control, end): (Point, Point, Point) =
        (route::point_at(way, since), route::blend(way, since, u), route::point_at(way, u));
    pen.open("path", "hb-tail").raw(" d=\"M").point(start).raw("Q").point(control).raw(" ");
    pen.point(end).raw("\"/>");
}
