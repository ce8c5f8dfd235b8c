//! The time axis that lanes and plots share. It grows in steps, so that it rarely moves.

use super::ink::{Ink, around};
use super::text::Style;
use super::{lanes, load_plot, plot};
use crate::pen::Anchor;
use crate::place::Area;
use alloc::format;
use alloc::string::String;
use happens_before_sim::diagram::{Arrangement, Diagram, Lanes, Panel, Plot};

/// The height of the labels below an axis.
pub(super) const HEIGHT: f64 = 20.0;
/// The longest window, in typical message delays, unless the diagram sets one.
const DELAYS: u64 = 200;

/// The room before the axis of a space-time view, for its nodes.
pub(super) const NODES_WIDTH: f64 = 54.0;

/// Margins grow in steps, so that a changing number does not move the axis.
pub(super) fn stepped(margin: f64) -> f64 {
    libm::ceil(margin / 24.0) * 24.0
}

/// A range of virtual time, mapped to a range of x coordinates.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Axis {
    pub from_us: u64,
    pub to_us: u64,
    pub left: f64,
    pub right: f64,
}

/// The time of the earliest interval, event or message in a panel of lanes.
fn first_us(lanes: &Lanes, delay_us: u64) -> Option<u64> {
    let spans = lanes.lanes.iter().flat_map(|lane| lane.spans.iter().chain(&lane.faults));
    // If there are messages, an interval from time 0 is an initial state, so show only its end.
    let starts = spans.chain(&lanes.bands).map(|span| match lanes.arrows.first() {
        Some(arrow) if span.from_us == 0 => {
            span.to_us.unwrap_or(u64::MAX).min(arrow.from.1).saturating_sub(delay_us)
        }
        _ => span.from_us,
    });
    let points = lanes.lanes.iter().flat_map(|lane| &lane.points).map(|point| point.time_us);
    starts.chain(points).chain(lanes.arrows.iter().map(|arrow| arrow.from.1)).min()
}

/// When the first line of a plot leaves zero, or its first band begins.
fn first_of_plot_us(plot: &Plot) -> Option<u64> {
    let starts = plot.series.iter().filter_map(|series| {
        let first = series.samples.iter().position(|(_, value)| *value != 0)?;
        Some(series.samples[first.saturating_sub(1)].0)
    });
    starts.chain(plot.bands.iter().map(|band| band.from_us)).min()
}

impl Axis {
    /// The axis of a panel between two edges. All of a diagram's panels have the same times and
    /// margins, so that their playheads line up when they are stacked.
    pub(super) fn shared(diagram: &Diagram, now_us: u64, left: f64, right: f64) -> Axis {
        let width = right - left;
        let is_space_time =
            diagram.arrangement == Arrangement::SpaceTime && diagram.figure.is_empty();
        let least = if is_space_time { NODES_WIDTH } else { 0.0 };
        let margins = diagram.panels.iter().map(|panel| match panel {
            Panel::Lanes(it) => lanes::margins(it, diagram, width),
            Panel::Plot(_) if !diagram.map.is_empty() => load_plot::SMALL_MARGINS,
            Panel::Plot(it) if diagram.plots_load() => load_plot::margins(it, width),
            Panel::Plot(it) => plot::margins(it, width),
            _ => (0.0, 0.0),
        });
        let (before, after) = margins.fold((least, 10.0), |(a, b), it| (it.0.max(a), it.1.max(b)));
        Axis::new(diagram, now_us, left + before.min(width * 0.3), right - after)
    }

    pub(super) fn new(diagram: &Diagram, now_us: u64, left: f64, right: f64) -> Axis {
        let delay_us = diagram.delay_us.max(1);
        let panels = diagram.panels.iter().filter_map(|panel| match panel {
            Panel::Lanes(lanes) => Some(lanes),
            _ => None,
        });
        let plots = diagram.panels.iter().filter_map(|panel| match panel {
            Panel::Plot(plot) => first_of_plot_us(plot),
            _ => None,
        });
        let has_figure = !diagram.figure.is_empty();
        let first_us = panels.clone().filter_map(|it| first_us(it, delay_us)).min();
        let first_us = first_us.or_else(|| plots.min()).unwrap_or(0).min(now_us);
        if diagram.window == Diagram::WHOLE_RUN {
            let end_us = diagram.end_us.filter(|&end_us| end_us >= now_us.max(1));
            let to_us = end_us.unwrap_or_else(|| super::scale::top(now_us.max(10_000_000)));
            let idle_us = if has_figure { first_us.min(to_us - 1) } else { 0 };
            return Axis { from_us: idle_us - idle_us % (to_us / 20).max(1), to_us, left, right };
        }
        let delays = if diagram.window == 0 { DELAYS } else { diagram.window };
        let longest_us = delay_us.saturating_mul(delays).max(4);
        // Skip the idle start of a run.
        let (start_us, margin_us) = if has_figure || !diagram.plots_load() {
            // Late in a run, `first_us` changes whenever old events are dropped, so round it.
            let step_us = if first_us > longest_us / 2 { (longest_us / 20).max(1) } else { 1 };
            ((first_us - first_us % step_us).saturating_sub(delay_us / 2), delay_us / 2)
        } else {
            (0, 0)
        };
        // A message in flight is shown to its end, unless it is very slow.
        let ahead_us = delay_us.saturating_mul(3).max((now_us - start_us) / 2);
        let flying = panels.clone().flat_map(|it| &it.arrows).filter(|it| it.lost_us.is_none());
        let arrivals = flying.map(|arrow| arrow.to.1.min(now_us.saturating_add(ahead_us)));
        let lanes = panels.flat_map(|panel| &panel.lanes);
        // Make room for intervals that end in the future, but keep the current time in view.
        let points = lanes.clone().flat_map(|lane| &lane.points).map(|point| point.time_us);
        let ends = lanes.flat_map(|lane| &lane.spans).filter_map(|span| span.to_us).chain(points);
        let reach_us =
            ends.chain(arrivals).fold(now_us, u64::max).min(now_us.saturating_add(longest_us / 2));
        let wanted_us = reach_us.saturating_add(margin_us);
        let mut to_us = start_us.saturating_add(delay_us.saturating_mul(4));
        while to_us < wanted_us {
            to_us = to_us.saturating_add(((to_us - start_us) / 4).min(longest_us / 4).max(1));
            if to_us - start_us > longest_us && to_us < wanted_us {
                to_us = wanted_us.div_ceil(longest_us / 4).saturating_mul(longest_us / 4);
            }
        }
        let to_us = diagram.end_us.map_or(to_us, |end_us| to_us.min(end_us.max(reach_us).max(1)));
        let from_us = to_us.saturating_sub(longest_us).max(start_us).min(to_us - 1);
        Axis { from_us, to_us, left, right }
    }

    /// The x of a time, which may be beyond either end of the axis.
    pub fn x(&self, time_us: u64) -> f64 {
        let share = (time_us as f64 - self.from_us as f64) / (self.to_us - self.from_us) as f64;
        self.left + share * (self.right - self.left)
    }

    /// The x of a time, clamped to the axis.
    pub fn clamped(&self, time_us: u64) -> f64 {
        self.x(time_us.clamp(self.from_us, self.to_us))
    }

    /// A time in the unit that suits the axis.
    fn label(&self, time_us: u64, is_now: bool) -> String {
        let (unit_us, unit) = if self.to_us < 100_000 { (1e3, "ms") } else { (1e6, "s") };
        let number = time_us as f64 / unit_us;
        // The current time is rounded down, like the page's clock.
        match is_now {
            true if unit == "s" => {
                format!("{}.{:03} s", time_us / 1_000_000, time_us / 1_000 % 1_000)
            }
            true => format!("{}.{} ms", time_us / 1_000, time_us / 100 % 10),
            false if time_us == 0 => format!("0 {unit}"),
            false => format!("{number}"),
        }
    }

    /// Round times for ticks, at least `apart` px from each other.
    fn ticks(&self, apart: f64) -> impl Iterator<Item = u64> + use<> {
        let most = ((self.right - self.left) / apart).max(1.0) as u64;
        let step_us = super::scale::round_up((self.to_us - self.from_us).div_ceil(most).max(1));
        (self.from_us.div_ceil(step_us)..=self.to_us / step_us).map(move |tick| tick * step_us)
    }

    /// Draws ticks and their labels below a line.
    pub(super) fn draw_ticks(&self, ink: &mut Ink, y: f64) {
        let apart = ((self.right - self.left) / 14.0).max(34.0);
        let (last_us, unit) =
            (self.ticks(apart).last(), if self.to_us < 100_000 { " ms" } else { " s" });
        for time_us in self.ticks(apart) {
            let number = if time_us == 0 { "0".into() } else { self.label(time_us, false) };
            let (x, text) =
                (self.x(time_us), number + if Some(time_us) == last_us { unit } else { "" });
            ink.line("hb-se", (x, y), (x, y + 3.0));
            ink.text(Style::TICK, (x, y + 14.0), Anchor::Middle, &text);
        }
    }

    /// Draws grid lines through an area, their labels below it, and the playhead.
    pub(super) fn draw(&self, ink: &mut Ink, [_, top, _, bottom]: Area, now_us: u64) {
        let (x, y) = (self.clamped(now_us), bottom + HEIGHT / 2.0 + 1.0);
        let now = self.label(now_us, true);
        let half = Style::MONO.width(&now) / 2.0 + 5.0;
        let flag = around((x.min(ink.bounds[2] - half), y), 2.0 * half, 17.0);
        ink.taken.push([flag[0] - 4.0, flag[1], flag[2] + 4.0, flag[3]]);

        for time_us in self.ticks(((self.right - self.left) / 10.0).max(60.0)) {
            let x = self.x(time_us);
            ink.line("hb-rule", (x, top), (x, bottom));
            ink.text(Style::TICK, (x, y), Anchor::Middle, &self.label(time_us, false));
        }
        ink.line("hb-mark", (x, top), (x, bottom + 3.0));
        let at = super::ink::centre(flag);
        ink.pen.rect("hb-fi", at, (2.0 * half, 17.0), 3.0);
        ink.write(Style::MONO.coloured("hb-fs"), at, Anchor::Middle, &now);
    }
}
