//! Draws the diagram's lanes, its background (time axis and partitions) and its overlays (snapshot
//! cuts, the playhead and the node names).

use super::MEASURES;
use super::draw::{ink_or_epoch, middle, words};
use super::scene::{Scene, Span};
use super::troubles::{Ailment, Trouble};
use crate::declare::Family;
use crate::pen::{Anchor, Pen};
use crate::place;
use crate::plane::within;
use crate::view::Status;
use alloc::format;
use alloc::string::String;
use happens_before_primitives::order::CompactSort;

/// A span that ends less than this many px after the last one drawn is skipped.
const FINEST: f64 = 0.3;
/// The minimum distance between ticks, in px.
const TICKS: f64 = 96.0;

// ---- Background ----------------------------------------------------------------------------

/// The interval between ticks in µs: 1, 2 or 5 times a power of ten.
fn tick_step(us_per_px: f64) -> u64 {
    let least = us_per_px * TICKS;
    let mut decade = 1;
    loop {
        for factor in [1, 2, 5] {
            if (factor * decade) as f64 >= least {
                return factor * decade;
            }
        }
        decade *= 10;
    }
}

/// Formats a time such as "0.65 s", with enough decimals for ticks that are `step` µs apart.
fn time_text(time_us: u64, step: u64) -> String {
    let mut digits = 0;
    let mut unit = 1_000_000;
    while unit > step {
        unit /= 10;
        digits += 1;
    }
    match digits {
        0 => format!("{} s", time_us / 1_000_000),
        _ => format!("{}.{:0digits$} s", time_us / 1_000_000, time_us % 1_000_000 / unit),
    }
}

/// Draws the time labels, each with a vertical grid line.
pub(super) fn ticks(pen: &mut Pen, scene: &Scene) {
    let step = tick_step(scene.window.us_per_px);
    let mut time_us = (scene.window.from_us.max(0.0) as u64).div_ceil(step) * step;
    while time_us as f64 <= scene.to_us() {
        // Align to a pixel centre, so that the line is exactly one px wide.
        let x = (scene.along(time_us) + 0.5) as u64 as f64 + 0.5;
        let mut line = Pen::default();
        line.stroke((x, scene.top() + 6.0), (x, scene.bottom()));
        pen.path("hb-rule hb-butt", &line.out);
        let text = time_text(time_us, step);
        let half = place::width(&text, 12.0) / 2.0;
        let at = within(x, scene.begin() + half - 20.0, scene.window.width - half - 4.0);
        middle(pen, "hb-run hb-f3", (at, scene.bottom() + 10.0), 12.0, &text);
        time_us += step;
    }
}

/// Draws the lanes as dotted lines after the current time.
pub(super) fn ahead(pen: &mut Pen, scene: &Scene, now: f64) {
    let mut line = Pen::default();
    for (lane, _) in scene.lanes() {
        let y = scene.across(lane);
        line.stroke((now.max(scene.begin()), y), (scene.end(), y));
    }
    pen.path("hb-ahead hb-butt", &line.out);
}

/// Writes "down since …" in the lane of each node that is already down when the window begins.
pub(super) fn down(pen: &mut Pen, scene: &Scene) {
    for (lane, node) in scene.lanes() {
        let from_us = scene.window.from_us.max(0.0) as u64;
        let span = scene.span_at(node, from_us).filter(|span| span.status == Status::Down);
        if let Some(span) = span.filter(|_| scene.pitch() >= 20.0) {
            let text = format!("down since {}", time_text(span.time_us, 1000));
            let at = (scene.begin() + 8.0, scene.across(lane));
            words(pen, "hb-note hb-f3", at, 12.0, &text);
        }
    }
}

/// A rectangle: left, top, width, height.
type Area = [f64; 4];

/// Hatches an area with lines at 45°, `gap` px apart. `back` draws them along the other diagonal.
fn hatch(pen: &mut Pen, class: &str, [left, top, width, height]: Area, gap: f64, back: bool) {
    if width <= 0.0 || height <= 0.0 {
        return;
    }
    let mut line = Pen::default();
    let mut x = ((left - height) / gap) as i64 as f64 * gap;
    if x > left - height {
        x -= gap;
    }
    while x < left + width {
        // The part of the line that lies in the area.
        let (from, to) = (x.max(left), (x + height).min(left + width));
        if from < to {
            let y = |at: f64| {
                if back { top + (at - x) } else { top + height - (at - x) }
            };
            line.stroke((from, y(from)), (to, y(to)));
        }
        x += gap;
    }
    pen.open("path", class).raw(" stroke-width=\"1\" d=\"").raw(&line.out).raw("\"/>");
}

/// Hatches the periods in which the network was partitioned.
pub(super) fn partitions(pen: &mut Pen, scene: &Scene) {
    let pitch = scene.pitch();
    let top = scene.across(0) - pitch * 0.4;
    let height = scene.across(scene.names.len() - 1) + pitch * 0.4 - top;
    for &(since_us, until_us) in &scene.partitions {
        let left = scene.along(since_us).max(scene.begin());
        let right = scene.along(until_us).min(scene.end());
        hatch(pen, "hb-s2 hb-butt hb-parts", [left, top, right - left, height], 9.0, false);
    }
}

// ---- Lanes -------------------------------------------------------------------------------------

/// Draws all lanes and their faults up to the current time.
pub(super) fn write(pen: &mut Pen, scene: &Scene) {
    for (lane, node) in scene.lanes() {
        let y = scene.across(lane);
        if node >= scene.clients_from {
            client(pen, scene, node, y);
        }
        node_lane(pen, scene, &scene.spans[node], y);
    }
    for trouble in &scene.troubles {
        let lane = scene.lane_of(trouble.node.index());
        write_trouble(pen, scene, trouble, scene.across(lane));
    }
}

/// One node's lane.
fn node_lane(pen: &mut Pen, scene: &Scene, spans: &[Span], y: f64) {
    let begin = scene.window.from_us.max(0.0) as u64;
    // Skip the spans that end before the window begins.
    let first = spans.partition_point(|span| span.time_us < begin).saturating_sub(2);
    let mut painted = f64::MIN;
    for (k, span) in spans.iter().enumerate().skip(first) {
        if span.time_us as f64 > scene.to_us() || span.time_us > scene.now_us {
            break;
        }
        if span.family == Family::Client && span.status == Status::Up {
            continue;
        }
        let until_us = spans.get(k + 1).map_or(scene.now_us, |next| next.time_us);
        let ends = (scene.along(span.time_us), scene.along(until_us.min(scene.now_us)));
        if ends.1 - painted < FINEST {
            continue;
        }
        painted = ends.1;
        write_span(pen, span, ends, y, MEASURES.bar.min(scene.pitch() * 0.7));
        let was_down = k > 0 && spans[k - 1].status == Status::Down;
        let is_down = span.status == Status::Down;
        let x = ends.0;
        if is_down && !was_down {
            let mut cross = Pen::default();
            cross.stroke((x, y - 4.0), (x + 8.0, y + 4.0)).stroke((x, y + 4.0), (x + 8.0, y - 4.0));
            pen.path("hb-fn hb-si hb-two hb-butt", &cross.out);
        } else if was_down && !is_down {
            pen.circle("hb-fg hb-si hb-two", (x, y), 3.0);
        }
    }
}

fn write_span(pen: &mut Pen, span: &Span, (from, to): (f64, f64), y: f64, bar: f64) {
    if span.status == Status::Down || to <= from {
        return;
    }
    // Cut off the invisible part far to the left, which keeps the coordinates short.
    let from = from.max(-60.0);
    let middle = ((from + to) / 2.0, y);
    if span.status == Status::Paused {
        hatch(pen, "hb-s2 hb-butt", [from, y - bar / 2.0, to - from, bar], 4.0, false);
        return;
    }
    pen.raw("<g class=\"").raw(ink_or_epoch(span.epoch)).raw("\">");
    let none = span.epoch == 0;
    match span.family {
        Family::Leads => {
            let class = if none { "hb-ff hb-se hb-one" } else { "hb-ff hb-sl hb-one" };
            pen.rect(class, middle, (to - from, bar), 3.0);
        }
        Family::Seeks => {
            pen.rect("hb-fg", middle, (to - from, bar), 0.0);
            let class = if none { "hb-fn hb-se hb-asks" } else { "hb-fn hb-sl hb-asks" };
            pen.rect(class, middle, ((to - from - 1.5).max(0.5), bar - 1.5), 0.0);
        }
        family => {
            let width = if family == Family::Learns { 1.25 } else { 2.5_f64.min(bar * 0.6) };
            pen.rect(if none { "hb-fe" } else { "hb-fl" }, middle, (to - from, width), 0.0);
        }
    }
    pen.raw("</g>");
}

/// A client's lane: a thin line while it is up, its operations as bars.
fn client(pen: &mut Pen, scene: &Scene, node: usize, y: f64) {
    let left = scene.begin();
    let now = scene.along(scene.now_us).min(scene.end());
    let spans = &scene.spans[node];
    let mut line = |from: f64, to: f64| {
        if to > from {
            pen.rect("hb-fe", ((from + to) / 2.0, y), (to - from, 1.25), 0.0);
        }
    };
    if spans.is_empty() {
        line(left, now);
    }
    for (k, span) in spans.iter().enumerate().filter(|(_, span)| span.status != Status::Down) {
        let from = if k == 0 { left } else { scene.along(span.time_us).max(left) };
        line(from, spans.get(k + 1).map_or(now, |next| scene.along(next.time_us)).min(now));
    }
    let half = 0.3_f64 * MEASURES.operation / 0.6;
    let half = half.min(3.0);
    let mut painted = f64::MIN;
    for bar in scene.operations.iter().filter(|bar| bar.node == node) {
        let returned_us = bar.returned_us.filter(|&us| us <= scene.now_us);
        let from = scene.along(bar.invoked_us).max(left - 20.0);
        let to = returned_us.map_or(now, |us| scene.along(us));
        if to < left || from > now || returned_us.is_some() && to < painted + 0.5 {
            continue;
        }
        painted = to;
        if returned_us.is_some() {
            let width = (to - from).max(2.0);
            pen.rect("hb-f2", (from + width / 2.0, y), (width, 2.0 * half), half);
            continue;
        }
        pen.open("path", "hb-open hb-butt").raw(" d=\"M").point((to, y - half));
        pen.raw("L").point((from, y - half)).raw("L").point((from, y + half));
        pen.raw("L").point((to, y + half)).raw("\"/>");
    }
}

/// Draws a fault: a clog above the lane, a suspension across it, and any other fault below it.
fn write_trouble(pen: &mut Pen, scene: &Scene, trouble: &Trouble, y: f64) {
    let from = scene.along(trouble.from_us);
    let to = scene.along(trouble.to_us.unwrap_or(scene.now_us).min(scene.now_us));
    if to < scene.begin() || from > scene.end() {
        return;
    }
    let from = from.max(scene.begin() - 20.0);
    let wide = (to - from).max(3.0);
    let mut line = |at: f64, class: &str| {
        let mut line = Pen::default();
        line.stroke((from, at), (from + if trouble.is_rot() { 3.0 } else { wide }, at));
        pen.open("path", class).raw(" d=\"").raw(&line.out).raw("\"/>");
    };
    match trouble.kind {
        Ailment::Stands => hatch(pen, "hb-s2 hb-butt", [from, y - 4.5, wide, 9.0], 4.0, true),
        Ailment::Slow => line(y + 6.0, "hb-si hb-butt hb-slow"),
        Ailment::Clock => line(y + 6.0, "hb-si hb-butt hb-clock"),
        Ailment::Clogged => line(y - 6.0, "hb-si hb-butt hb-clog"),
        Ailment::Disk => {
            line(y + 5.0, "hb-si hb-butt hb-one");
            line(y + 7.0, "hb-si hb-butt hb-one");
        }
    }
}

// ---- Overlays ------------------------------------------------------------------------------

/// Draws each snapshot's cut as a line through the events at which the nodes recorded their state.
pub(super) fn cuts(pen: &mut Pen, scene: &Scene) {
    let half = scene.pitch() * 0.42;
    for cut in &scene.cuts {
        let mut points: alloc::vec::Vec<(usize, f64)> = cut
            .events
            .iter()
            .map(|&(node, event)| {
                let time_us = scene.events[event as usize].time_us;
                (scene.lane_of(usize::from(node)), scene.along(time_us))
            })
            .collect();
        points.order_by_key(|(lane, _)| *lane);
        let (Some(&first), Some(&last)) = (points.first(), points.last()) else { continue };
        let (stroke, fill) = if cut.consistent { ("hb-si", "hb-fi") } else { ("hb-sb", "hb-fb") };
        pen.raw("<path class=\"hb-through hb-butt ").raw(stroke).raw("\" d=\"M");
        pen.point((first.1, scene.across(first.0) - half));
        for &(lane, x) in &points {
            pen.raw("L").point((x, scene.across(lane)));
        }
        let end = (last.1, scene.across(last.0) + half);
        pen.raw("L").point(end).raw("\"/>");
        for &(lane, x) in &points {
            pen.raw("<circle class=\"hb-fs hb-two ").raw(stroke).raw("\"").attribute("cx", x);
            pen.attribute("cy", scene.across(lane)).raw(" r=\"5\"/>");
        }
        let inconsistent = if cut.consistent { "" } else { ", inconsistent" };
        let text = format!("cut {}{inconsistent}", cut.number);
        let class = format!("hb-role {fill}");
        words(pen, &class, (end.0 + 7.0, end.1 - 4.0), 12.0, &text);
    }
}

/// Draws a vertical line at the current time. It is red after a violation.
pub(super) fn playhead(pen: &mut Pen, scene: &Scene) {
    let x = scene.along(scene.now_us);
    if x < scene.begin() - 1.0 || x > scene.end() + 1.0 {
        return;
    }
    let broken = scene.violation.is_some_and(|(time_us, _)| time_us <= scene.now_us);
    let (stroke, fill) =
        if broken { ("hb-sb hb-two hb-butt", "hb-fb") } else { ("hb-si hb-two hb-butt", "hb-fi") };
    let top = scene.top() + 6.0;
    let mut line = Pen::default();
    line.stroke((x, top), (x, scene.bottom()));
    pen.path(stroke, &line.out).circle(fill, (x, top), 6.0);
}

/// Labels the lanes with their nodes' names, skipping some if the lanes are too close.
pub(super) fn names(pen: &mut Pen, scene: &Scene) {
    let every = ((15.0 / scene.pitch()) as usize).max(1);
    for (lane, node) in scene.lanes().step_by(every) {
        let y = scene.across(lane);
        if y > scene.bottom() - 2.0 {
            continue;
        }
        let down = scene.span_at(node, scene.now_us).is_some_and(|it| it.status == Status::Down);
        let class = if down { "hb-role hb-f3" } else { "hb-role hb-fi" };
        pen.label(class, (28.0, y + 4.9), 14.0, Anchor::Start, &scene.names[node]);
    }
}
