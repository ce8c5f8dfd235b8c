//! SVG plots of a test's latencies and of its rate over time. They contain no text from the user.

use happens_before::diagram::duration_text;
use happens_before_maelstrom::Operation;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;

/// The edges of the area for the data. The legend is below it.
const LEFT: f64 = 52.0;
const RIGHT: f64 = 352.0;
const TOP: f64 = 10.0;
const BOTTOM: f64 = 140.0;
const WIDTH: f64 = 364.0;
/// The rate is averaged over at most this many intervals, of at least this many operations on average.
const INTERVALS_MAX: u64 = 60;
const OPERATIONS_PER_INTERVAL: u64 = 12;

const STYLE: &str = "svg{font:11px system-ui,sans-serif;background:#fff;--ink:#4d4b53;--line:#e0dbd1;--fault:#8b857a30;\
--s0:#2a63d4;--s1:#12805c;--s2:#8a4fd0;--s3:#0b7f95;--failed:#d0162b;--unknown:#b36b00}\
@media(prefers-color-scheme:dark){svg{background:#171b22;--ink:#bdbac4;--line:#3a3940;--fault:#bdbac42b;\
--s0:#7aa7ff;--s1:#4fcf9f;--s2:#c49bff;--s3:#56cfe3;--failed:#ff7b86;--unknown:#f2b34c}}\
text{fill:var(--ink)}.grid{stroke:var(--line)}.fault{fill:var(--fault)}\
.data{fill:none;stroke-linecap:round;stroke-linejoin:round}";

/// The successful operations of one function, or all that failed, or all with an unknown outcome.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Series {
    Ok(&'static str),
    Failed,
    Unknown,
}

pub struct Plots {
    /// For each operation that ended, when it began and how long it took.
    samples: BTreeMap<Series, Vec<(u64, u64)>>,
    faults: Vec<(u64, u64)>,
    end_us: u64,
}

impl Plots {
    /// `faults` are the periods to shade.
    pub fn new(
        history: impl Iterator<Item = Operation>,
        faults: Vec<(u64, u64)>,
        end_us: u64,
    ) -> Plots {
        let (mut samples, mut open) = (BTreeMap::<Series, Vec<_>>::new(), BTreeMap::new());
        for Operation { time_ns, process, kind, function, .. } in history {
            let series = match kind {
                "invoke" => {
                    open.insert(process, time_ns / 1_000);
                    continue;
                }
                "ok" => Series::Ok(function),
                "fail" => Series::Failed,
                _ => Series::Unknown,
            };
            let sample = open.remove(&process).map(|from_us| (from_us, time_ns / 1_000 - from_us));
            samples.entry(series).or_default().extend(sample);
        }
        Plots { samples, faults, end_us: end_us.max(1_000) }
    }

    /// A dot for each operation, on a logarithmic scale.
    pub fn latency(&self) -> String {
        let latencies = || self.samples.values().flatten().map(|(_, us)| (*us).max(1));
        let low = latencies().min().map_or(2, u64::ilog10);
        let high = latencies().max().map_or(3, u64::ilog10) + 1;
        let height = |us: u64| (log10(us.max(1) as f64) - f64::from(low)) / f64::from(high - low);
        let ticks = (low..=high).map(|power| 10_u64.pow(power));
        let ticks: Vec<_> = ticks.map(|us| (height(us), duration_text(us))).collect();
        self.svg("The latency of each operation", &ticks, 3.5, |samples| {
            // Dots that would cover each other are drawn once.
            let dot = |(at_us, us): &(u64, u64)| (self.x(*at_us) as u32, y(height(*us)) as u32);
            let dots: BTreeSet<(u32, u32)> = samples.iter().map(dot).collect();
            dots.iter().map(|(x, y)| format!("M{x} {y}h0")).collect()
        })
    }

    /// A line for each series, which counts operations when they end.
    pub fn rate(&self) -> String {
        let operations = self.samples.values().map(Vec::len).sum::<usize>() as u64;
        let intervals = (operations / OPERATIONS_PER_INTERVAL).clamp(2, INTERVALS_MAX);
        let width_us = self.end_us / intervals + 1;
        let rates = |samples: &[(u64, u64)]| {
            let mut rates = vec![0.0; intervals as usize];
            for (at_us, us) in samples {
                rates[((at_us + us) / width_us).min(intervals - 1) as usize] +=
                    1e6 / width_us as f64;
            }
            rates
        };
        let most = self.samples.values().flat_map(|it| rates(it)).fold(1.0, f64::max).ceil() as u64;
        let step = round_step(most, 4);
        let top = most.next_multiple_of(step);
        let tick = |rate| (rate as f64 / top as f64, format!("{rate}/s"));
        let ticks: Vec<_> = (0..=top).step_by(step as usize).map(tick).collect();
        self.svg("Operations per second", &ticks, 1.5, |samples| {
            let point = |(place, rate): (u64, f64)| {
                let (x, y) = (self.x(place * width_us + width_us / 2), y(rate / top as f64));
                format!("{}{x:.1} {y:.1}", if place == 0 { 'M' } else { 'L' })
            };
            (0..).zip(rates(samples)).map(point).collect()
        })
    }

    fn x(&self, time_us: u64) -> f64 {
        LEFT + (RIGHT - LEFT) * time_us as f64 / self.end_us as f64
    }

    /// `ticks` are heights from 0 to 1 with their labels, and `path` draws one series.
    fn svg(
        &self,
        title: &str,
        ticks: &[(f64, String)],
        stroke: f64,
        path: impl Fn(&[(u64, u64)]) -> String,
    ) -> String {
        let mut body = self.axes(ticks);
        let mut legend = Legend { x: 4.0, y: BOTTOM + 36.0, svg: String::new() };
        for (place, (series, samples)) in self.samples.iter().enumerate() {
            let (colour, label) = match series {
                Series::Ok(function) => (format!("s{}", place % 4), format!("{function} ok")),
                Series::Failed => ("failed".to_string(), "failed".to_string()),
                Series::Unknown => ("unknown".to_string(), "unknown outcome".to_string()),
            };
            let _ = write!(
                body,
                r#"<path class="data" style="stroke:var(--{colour})" stroke-width="{stroke}" d="{}"/>"#,
                path(samples)
            );
            legend.add(&colour, &label);
        }
        if !self.faults.is_empty() {
            legend.add("fault", "during a fault");
        }
        let (height, legend) = (legend.y + 6.0, legend.svg);
        format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {WIDTH} {height}\" role=\"img\">\
             <title>{title}</title><style>{STYLE}</style>{body}{legend}</svg>\n"
        )
    }

    /// The faults' periods, the grid and its labels.
    fn axes(&self, ticks: &[(f64, String)]) -> String {
        let mut svg = String::new();
        for (from_us, to_us) in &self.faults {
            let (from, to) = (self.x(*from_us), self.x(*to_us));
            let _ = write!(
                svg,
                r#"<path class="fault" d="M{from:.1} {TOP}H{to:.1}V{BOTTOM}H{from:.1}z"/>"#
            );
        }
        for (height, label) in ticks {
            let (x, y) = (LEFT - 6.0, y(*height));
            let _ = write!(
                svg,
                r#"<path class="grid" d="M{LEFT} {y:.1}H{RIGHT}"/><text x="{x}" y="{y:.1}" dy="4" text-anchor="end">{label}</text>"#
            );
        }
        for time_us in (0..=self.end_us).step_by(round_step(self.end_us, 6) as usize) {
            let (x, y, seconds) = (self.x(time_us), BOTTOM + 16.0, time_us as f64 / 1e6);
            let _ = write!(
                svg,
                r#"<path class="grid" d="M{x:.1} {BOTTOM}v4"/><text x="{x:.1}" y="{y}" text-anchor="middle">{seconds} s</text>"#
            );
        }
        svg
    }
}

/// Entries in rows, and the place of the next one.
struct Legend {
    x: f64,
    y: f64,
    svg: String,
}

impl Legend {
    fn add(&mut self, colour: &str, label: &str) {
        let width = 24.0 + 6.0 * label.len() as f64;
        if self.x + width > WIDTH {
            (self.x, self.y) = (4.0, self.y + 16.0);
        }
        let (x, y) = (self.x, self.y);
        let _ = write!(
            self.svg,
            r#"<path style="fill:var(--{colour})" d="M{x} {y}h9v-9h-9z"/><text x="{x}" dx="13" y="{y}">{label}</text>"#
        );
        self.x += width;
    }
}

fn y(height: f64) -> f64 {
    BOTTOM - (BOTTOM - TOP) * height
}

#[expect(clippy::disallowed_methods, reason = "a plot is no part of a run")]
fn log10(value: f64) -> f64 {
    value.log10()
}

/// The smallest of 1, 2, 5, 10, 20 and so on that covers `range` in at most this many steps.
fn round_step(range: u64, steps: u64) -> u64 {
    let mut candidates = (0..18).flat_map(|power| [1, 2, 5].map(|it| it * 10_u64.pow(power)));
    candidates.find(|step| step * steps >= range).unwrap_or(range)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn operations_are_drawn_at_their_time_latency_and_rate() {
        let line = |time_ms: u64, process, kind| Operation {
            time_ns: time_ms * 1_000_000,
            process,
            kind,
            function: "read",
            value: "\"<script>\"".to_string(),
            error: None,
            is_final: false,
        };
        let history = [
            line(0, 0, "invoke"),
            line(1, 0, "ok"),
            line(1_000, 1, "invoke"),
            line(1_010, 1, "info"),
        ];
        let plots = Plots::new(history.into_iter(), vec![(500_000, 1_000_000)], 2_000_000);
        let (latency, rate) = (plots.latency(), plots.rate());
        // The scale runs from 1 ms to 100 ms, so 10 ms after half of the test is in the middle.
        for part in
            [r#"d="M52 140h0""#, r#"d="M202 75h0""#, "M127.0 10H202.0", ">100 ms<", ">read ok<"]
        {
            assert!(latency.contains(part), "{part} is not in {latency}");
        }
        assert!(
            rate.contains(r#"d="M127.0 10.0L277.0 140.0""#) && rate.contains(">1/s<"),
            "{rate}"
        );
        assert!(!latency.contains("script") && !rate.contains("script"));
        assert!(!Plots::new(std::iter::empty(), Vec::new(), 0).rate().contains("NaN"));
    }
}
