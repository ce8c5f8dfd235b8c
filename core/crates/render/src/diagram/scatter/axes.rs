//! The two time axes of a scatter plot.

use crate::diagram::ink::{Ink, around};
use crate::diagram::scale;
use crate::diagram::text::Style;
use crate::pen::Anchor;
use crate::place::Area;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use happens_before_sim::diagram::{Scatter, duration_text};

const SECOND_US: u64 = 1_000_000;
/// The room above the plot for the bands' headings, and below it for the ticks and the axis's name.
const HEADINGS: f64 = 30.0;
const FOOTER: f64 = 36.0;
/// The space at the top of the plot for the lines' names.
const HEADROOM: f64 = 36.0;
/// The width of the vertical axis's name.
const NAME: f64 = 18.0;

pub struct Axes {
    pub frame: Area,
    across_us: (u64, u64),
    up_us: (u64, u64),
}

impl Axes {
    pub fn new(scatter: &Scatter, [left, top, right, bottom]: Area) -> Axes {
        let range = |&(_, from_us, to_us): &(String, u64, u64)| {
            let from_us = from_us.min(u64::MAX - 1);
            (from_us, to_us.max(from_us + 1))
        };
        let (across_us, up_us) = (range(&scatter.across), range(&scatter.up));
        let mut axes = Axes { frame: [0.0; 4], across_us, up_us };
        let ticks = Style::MONO.width(&axes.now_text(up_us.1)) + 12.0;
        let (left, top) = (left + NAME + ticks, top + HEADINGS);
        let bottom = (bottom - FOOTER).max(top + HEADROOM + 1.0);
        axes.frame = [left, top, (right - 4.0).max(left + 1.0), bottom];
        axes
    }

    /// The x of an event time, clamped to the axis.
    pub fn x(&self, event_us: u64) -> f64 {
        self.frame[0] + share(self.across_us, event_us) * (self.frame[2] - self.frame[0])
    }

    /// The y of a virtual time, clamped to the axis.
    pub fn y(&self, time_us: u64) -> f64 {
        self.frame[3] - share(self.up_us, time_us) * (self.frame[3] - self.frame[1] - HEADROOM)
    }

    /// The first and last time that both axes have.
    pub fn shared_us(&self) -> (u64, u64) {
        (self.across_us.0.max(self.up_us.0), self.across_us.1.min(self.up_us.1))
    }

    fn is_in_minutes(&self) -> bool {
        self.up_us.1 > 120 * SECOND_US && self.up_us.1 - self.up_us.0 >= 20 * SECOND_US
    }

    /// A time as the axes write it: "7:30" on a plot of several minutes, or else "12 s".
    pub fn text(&self, time_us: u64) -> String {
        let seconds = time_us / SECOND_US;
        match time_us {
            _ if self.is_in_minutes() => format!("{}:{:02}", seconds / 60, seconds % 60),
            0 => "0".into(),
            _ => duration_text(time_us),
        }
    }

    /// Formats the current time, rounded down like the page's clock.
    fn now_text(&self, now_us: u64) -> String {
        let (seconds, milliseconds) = (now_us / SECOND_US, now_us / 1_000 % 1_000);
        match self.up_us.1 - self.up_us.0 {
            _ if self.is_in_minutes() => self.text(now_us),
            0..SECOND_US => format!("{seconds}.{milliseconds:03} s"),
            _ => format!("{seconds}.{} s", milliseconds / 100),
        }
    }

    /// At most about `most` round times in a range.
    fn ticks(&self, (from_us, to_us): (u64, u64), most: f64) -> Vec<u64> {
        let least_us = (to_us - from_us).div_ceil((most as u64).clamp(1, 12));
        let mut on_a_clock = [15, 30, 60, 120, 300, 600].into_iter().map(|it| it * SECOND_US);
        let step_us = on_a_clock
            .find(|&step_us| self.is_in_minutes() && step_us >= least_us)
            .unwrap_or_else(|| scale::round_up(least_us));
        (from_us.div_ceil(step_us)..=to_us / step_us).map(|tick| tick * step_us).collect()
    }

    /// Draws the axes with their ticks and names, and a line at the current time.
    pub fn draw(&self, ink: &mut Ink, scatter: &Scatter, now_us: u64) {
        let [left, top, right, bottom] = self.frame;
        let (now, y) = (self.now_text(now_us), self.y(now_us));
        let width = Style::MONO.width(&now) + 8.0;
        let flag = (left - 2.0 - width / 2.0, y);
        ink.taken.push(around(flag, width, 19.0));
        ink.line("hb-way hb-hair", (left - 2.0, y), (right, y));
        ink.pen.rect("hb-fi", flag, (width, 17.0), 3.0);
        ink.write(Style::MONO.coloured("hb-fs"), flag, Anchor::Middle, &now);

        ink.line("hb-lane", (left, top), (left, bottom));
        ink.line("hb-lane", (left, bottom), (right, bottom));
        for time_us in self.ticks(self.up_us, (bottom - top) / 44.0) {
            let y = self.y(time_us);
            ink.line("hb-lane", (left - 3.0, y), (left, y));
            ink.text(Style::TICK, (left - 6.0, y), Anchor::End, &self.text(time_us));
        }
        let edges = scatter.bands.iter().flat_map(|band| [band.from_us, band.to_us]);
        let round = self.ticks(self.across_us, (right - left) / 70.0);
        let ticks = if scatter.bands.is_empty() { round } else { edges.collect() };
        let is_shown = |event_us: &u64| (self.across_us.0..=self.across_us.1).contains(event_us);
        for event_us in ticks.into_iter().filter(is_shown) {
            let (x, text) = (self.x(event_us), self.text(event_us));
            let width = Style::TICK.width(&text) + 6.0;
            let at = (x.min(ink.bounds[2] - width / 2.0), bottom + 14.0);
            ink.line("hb-lane", (x, bottom), (x, bottom + 3.0));
            if ink.claim(&[at], width, 13.0).is_some() {
                ink.write(Style::TICK, at, Anchor::Middle, &text);
            }
        }
        let below = ((left + right) / 2.0, bottom + FOOTER - 7.0);
        ink.text(Style::SMALL_BOLD, below, Anchor::Middle, &scatter.across.0);
        let beside = (ink.bounds[0] + 7.0, (top + bottom) / 2.0);
        if ink.claim(&[beside], 14.0, Style::SMALL_BOLD.width(&scatter.up.0)).is_some() {
            ink.pen.raw("<g transform=\"rotate(-90 ").point(beside).raw(")\">");
            ink.write(Style::SMALL_BOLD, beside, Anchor::Middle, &scatter.up.0);
            ink.pen.raw("</g>");
        }
    }
}

fn share((from_us, to_us): (u64, u64), time_us: u64) -> f64 {
    (time_us.clamp(from_us, to_us) - from_us) as f64 / (to_us - from_us) as f64
}
