//! The figure `clocks`: each clock is a bar on the axis of the true time, so a fast one reaches past the
//! present. An arrow leads from the instant of each reading to its timestamp, and two arrows cross if
//! the timestamps are out of order. Below, each client has its results.

use super::super::declare::Invariant;
use super::history::{READING, TASK};
use super::{View, colour, error_us, is_source, violates};
use crate::common::pictures::operations::{is_called, latest};
use crate::kit::figure::{Figure, Part};
use crate::kit::*;
use crate::stamps::wall_text;
use crate::world::{Operation, WALL_START_US};
use alloc::format;
use happens_before_primitives::order::CompactSort;

const CLIENTS_MAX: usize = 2;
const OPERATIONS_MAX: usize = 3;
/// Readings take these colours in turn. None of them is the host's.
const READING_COLOURS: [u64; OPERATIONS_MAX] = [1, 3, 4];
/// Room for a bold remark, so that the rows do not move when one appears.
const REMARK_WIDTH: &str = "00000000000";

/// A time that a client was told.
struct Reading {
    number: u64,
    /// The true time at which the host read its clock.
    taken_us: u64,
    /// What the clock showed, counted from the start of the run.
    stamp_us: i64,
}

impl Reading {
    fn chip(&self) -> Chip {
        let colour = READING_COLOURS[(self.number as usize + OPERATIONS_MAX - 1) % OPERATIONS_MAX];
        Chip::held(format!("reading {}", self.number)).colour(colour)
    }
}

/// A client's latest readings of the host's clock, in the order of their timestamps.
fn readings(view: &View, past: &Past, client: NodeId, host: NodeId) -> Vec<Reading> {
    let samples = past.samples(READING, host);
    let reading = |operation: &Operation| {
        let &(taken_us, wall_us) = samples.iter().find(|&&(taken_us, wall_us)| {
            taken_us >= operation.invoked_us && wall_text(wall_us as u64) == operation.answer
        })?;
        let stamp_us = wall_us - WALL_START_US as i64;
        Some(Reading { number: operation.id.number, taken_us, stamp_us })
    };
    let mut readings: Vec<_> =
        latest(view, client).take(OPERATIONS_MAX).filter_map(reading).collect();
    readings.order_by(|a, b| (a.stamp_us, a.number).cmp(&(b.stamp_us, b.number)));
    readings
}

/// A bar that ends at what a wall clock shows. Its error is a part of its own.
fn wall_clock(view: &View, id: NodeId) -> Lane {
    let (now_us, error_us) = (view.now_us(), error_us(view, id) / 1_000 * 1_000);
    let shown_us = now_us.saturating_add_signed(error_us);
    let amount = |us: i64| duration_text(us.unsigned_abs());
    let step = super::host(view, id).and_then(|it| it.correction).filter(|it| it.step);
    let went_back = violates(view, id, Invariant::Monotone, 0);
    let words = match step.map_or_default(|it| it.by_us) {
        by_us @ ..0 => format!("set back {}", amount(by_us)),
        _ if went_back => "was set back".into(),
        _ if error_us != 0 => String::new(),
        _ if is_source(view, id) => "true time".into(),
        _ => "correct".into(),
    };
    let colour = if is_source(view, id) { 0 } else { colour(view, id) };
    let bar = Chip::outlined(words).colour(if went_back { 0 } else { colour }).wrong_if(went_back);
    let error = match error_us {
        0 => None,
        1.. => Some(Chip::held(format!("{} fast", amount(error_us)))),
        _ => Some(Chip::pending(format!("{} slow", amount(error_us)))),
    };
    let (near_us, far_us) = (now_us.min(shown_us), now_us.max(shown_us));
    // The axis skips a bar that begins at 0, as it would an initial state.
    Lane::of(view, id)
        .spans([Span::new(near_us.min(1), Some(near_us), bar)])
        .spans(error.map(|chip| Span::new(near_us, Some(far_us), chip.colour(colour))))
}

/// What a wall clock shows, counted from the start of the run.
fn dial(view: &View, id: NodeId) -> Part {
    let shown_ms = view.now_us() as i64 / 1_000 + error_us(view, id) / 1_000;
    let colour = if is_source(view, id) { 0 } else { colour(view, id) };
    let chip = Chip::held(format!("{shown_ms} ms")).colour(colour);
    Part::cell(chip).title(format!("{} shows", view.name(id))).as_wide_as("0000 ms")
}

/// A bar that only grows, with the latest task that it has timed.
fn monotonic_clock(view: &View, past: &Past, id: NodeId) -> Lane {
    let bar = |from_us, to_us| Span::new(from_us, Some(to_us), Chip::outlined(""));
    let (lane, now_us) = (Lane::new("Monotonic"), view.now_us());
    let Some(Span { from_us, to_us, .. }) = past.spans(TASK, id).pop() else {
        return lane.spans([bar(0, now_us)]);
    };
    let to_us = to_us.unwrap_or(now_us);
    let task = Span::new(from_us, Some(to_us), Chip::held("a task").colour(READING_COLOURS[0]));
    lane.spans([bar(0, from_us), task, bar(to_us, now_us)])
}

fn lanes(view: &View, source: NodeId, host: NodeId, readings: &[Reading]) -> Lanes {
    let dot = |it: &Reading| Chip::settled("").colour(it.chip().colour);
    let stamp_us = |it: &Reading| it.stamp_us.max(0) as u64;
    let mut taken: Vec<_> =
        readings.iter().map(|it| Point::new(it.taken_us, dot(it), [it.chip()])).collect();
    taken.order_by_key(|point| point.time_us);
    let stamped = readings.iter().map(|it| Point::new(stamp_us(it), dot(it), []));
    let lanes = Lanes::new("", "")
        .lanes([wall_clock(view, source).points(taken), wall_clock(view, host).points(stamped)]);
    readings
        .iter()
        .fold(lanes, |lanes, it| lanes.arrow((0, it.taken_us), (1, stamp_us(it)), dot(it)))
}

/// One row for each reading. It is red if a reading that was taken before it is listed after it.
fn sorted(readings: &[Reading]) -> Part {
    readings.iter().enumerate().fold(Part::grid(3), |grid, (index, it)| {
        let is_wrong = readings[index..].iter().any(|later| later.number < it.number);
        let cell = Part::cell(it.chip().wrong_if(is_wrong)).named(format!("reading-{}", it.number));
        let remark = Part::heading(if is_wrong { "out of order" } else { "" });
        let remark = remark.chip(Chip::plain("").wrong_if(is_wrong)).as_wide_as(REMARK_WIDTH);
        grid.lane(Part::text(format!("{} ms", it.stamp_us / 1_000)), [cell, remark])
    })
}

fn duration(view: &View, host: NodeId, task: &Operation) -> Part {
    let is_wrong = violates(view, host, Invariant::Duration, task.invoked_us);
    let chip = match task.returned_us {
        None if task.given_up => Chip::outlined("no answer"),
        None => Chip::pending("waiting"),
        Some(_) => Chip::held(&task.answer).wrong_if(is_wrong),
    };
    Part::cell(chip.colour(READING_COLOURS[0])).title(format!("duration {}", task.id.number))
}

/// `host` is the server whose clocks are compared with those of the first source.
pub(super) fn diagram(view: &View, past: &Past, host: NodeId) -> Diagram {
    let (source, mut all, mut has_task) = (NodeId(0), Vec::new(), false);
    let mut clients = Part::row();
    for id in view.clients().take(CLIENTS_MAX) {
        let (frame, own) = (Part::frame("Client").of(id), readings(view, past, id, host));
        clients = clients.with(match latest(view, id).next() {
            Some(task) if is_called(view, task, "task") => {
                has_task = true;
                frame.with(duration(view, host, task))
            }
            _ if own.is_empty() => frame.with(Part::text("no results yet")),
            _ => frame.subtitle("sorted by timestamp").with(sorted(&own)),
        });
        all.extend(own);
    }
    let monotonic = has_task.then(|| monotonic_clock(view, past, host));
    let lanes = lanes(view, source, host, &all).lanes(monotonic);
    let dials = (!has_task).then(|| Part::row().with_all([source, host].map(|id| dial(view, id))));
    let lead = Part::column().with_all(dials).with(Part::from(lanes).named("clocks").grow());
    let lead = lead.with(clients);
    let is_marked = |it: &Violation| {
        matches!(Invariant::at(it.check), Some(Invariant::Monotone | Invariant::Duration))
    };
    let figure = match view.violations().iter().find(|it| !is_marked(it)) {
        Some(other) => Figure::new("clocks", lead).notes(super::note_on(other)),
        None => Figure::new("clocks", lead).without_causes(),
    };
    Diagram::of(figure).without_messages().whole_run()
}

#[cfg(test)]
mod tests {
    use crate::common::testing::pictures::diagram_at;
    use crate::kit::*;
    use happens_before_sim::diagram::Panel;

    fn fast_clock(correction: &str, time_ms: u64) -> Diagram {
        let text = alloc::format!(
            "# figure: clocks\nprotocol ntp\nnodes 2\nlatency 20ms\nset correction {correction}\n\
             set poll 200ms\nclient c1 at n2\nat 0s step n2 by 300ms\nat 100ms c1 time\n\
             at 260ms c1 time\nend 880ms"
        );
        diagram_at(&text, time_ms)
    }

    #[test]
    fn a_fast_clock_reaches_past_the_present() {
        let Panel::Lanes(lanes) = &fast_clock("step", 170).panels[0] else { panic!("no lanes") };
        let error = Span::new(ms(170), Some(ms(470)), Chip::held("300 ms fast").colour(2));
        assert_eq!(lanes.lanes[1].spans.last(), Some(&error));
        assert_eq!((lanes.arrows[0].from, lanes.arrows[0].to), ((0, ms(120)), (1, ms(420))));
    }

    #[test]
    fn only_a_step_lists_the_later_reading_first() {
        for (correction, expected) in [
            ("step", [("reading-2", true), ("reading-1", false)]),
            ("slew", [("reading-1", false), ("reading-2", false)]),
        ] {
            let parts = fast_clock(correction, 880).figure.parts;
            let rows = parts.iter().filter(|it| it.name.starts_with("reading"));
            assert_eq!(rows.map(|it| (&*it.name, it.chip.is_wrong)).collect::<Vec<_>>(), expected);
        }
    }
}
