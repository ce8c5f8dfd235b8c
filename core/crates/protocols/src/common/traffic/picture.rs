//! Plots, streams of messages and queues, which all systems under load share.

use crate::kit::figure::{Connector, Direction, Part, PartName};
use crate::kit::*;
use alloc::collections::BTreeMap;
use alloc::format;
use happens_before_sim::measure::SAMPLE_US;

/// The colour of new requests.
pub const NEW: u64 = 1;
/// The colour of retries.
pub const RETRY: u64 = 2;

/// The cells in the queue of a [`station`].
pub const STATION_SLOTS: usize = 10;

/// A series is downsampled to about this many samples.
const SAMPLES_MAX: usize = 300;

/// A measure's samples, for a line of a plot.
pub fn samples(meter: &Meter, measure: Measure, now_us: u64) -> Vec<(u64, i64)> {
    let all = meter.series(measure, now_us);
    let stride = all.len().div_ceil(SAMPLES_MAX).next_power_of_two();
    let kept = all.iter().step_by(stride).chain(all.last());
    kept.map(|&(time_us, value)| (time_us, value as i64)).collect()
}

/// Adds a line for each measure, labelled with its chip's text and its present value.
pub fn with_lines(plot: Plot, meter: &Meter, now_us: u64, lines: &[(Measure, Chip)]) -> Plot {
    lines.iter().fold(plot, |plot, (measure, chip)| {
        let mut label = chip.clone();
        match meter.read(*measure, now_us) {
            Some(us) if measure.is_duration() => label.text += &alloc::format!(" {}", rounded(us)),
            Some(value) => label.text += &alloc::format!(" {value}"),
            None => {}
        }
        // Downsampling spaces out the samples of a long run, which must not be drawn as gaps.
        let gap_us = secs(1).max(4 * now_us / SAMPLES_MAX as u64);
        plot.series_with_gaps(label, samples(meter, *measure, now_us), gap_us)
    })
}

/// A duration with two or three significant digits.
pub fn rounded(us: u64) -> String {
    let step_us = if us >= secs(1) {
        ms(100)
    } else if us >= ms(10) {
        ms(1)
    } else {
        1
    };
    duration_text((us + step_us / 2) / step_us * step_us)
}

/// New requests, throughput and goodput per second, and retries if there have been any.
pub fn load_plot(meter: &Meter, now_us: u64) -> Plot {
    let mut lines = alloc::vec![(Measure::Load, Chip::outlined("new").colour(NEW))];
    if meter.total(Measure::Retries) > 0 {
        lines.push((Measure::Retries, Chip::outlined("retries").colour(RETRY)));
    }
    lines.push((Measure::Throughput, Chip::pending("throughput")));
    lines.push((Measure::Goodput, Chip::settled("goodput")));
    with_lines(Plot::new("Load", "requests per second"), meter, now_us, &lines)
}

/// The median and the 99th percentile of latency.
pub fn latency_plot(meter: &Meter, now_us: u64) -> Plot {
    let lines = [(Measure::P99, Chip::settled("p99")), (Measure::P50, Chip::pending("p50"))];
    with_lines(Plot::new("Latency", "over the last second").of_durations(), meter, now_us, &lines)
}

/// A parameter for a `bool` that replaces the plot of latency with [`queue_plot`].
pub const fn plot() -> Parameter {
    let about =
        "Whether the picture plots latency or queue depth. It does not affect the requests.";
    choice("plot", &["latency", "queue-depth"], about).live()
}

/// The requests that wait in all queues together.
pub fn queue_plot(meter: &Meter, now_us: u64) -> Plot {
    let lines = [(Measure::QueueDepth, Chip::settled("waiting"))];
    with_lines(Plot::new("Queue depth", "in all queues"), meter, now_us, &lines)
}

/// How many messages were sent in the last second, by sender, receiver and kind.
pub struct Rates(BTreeMap<(NodeId, NodeId, u8), u64>);

impl Rates {
    pub fn of<P: Protocol>(view: &WorldView<P>) -> Rates {
        Rates(view.message_rates())
    }

    /// The messages of these kinds from any of the senders to any of the receivers.
    pub fn between(&self, from: &[NodeId], to: &[NodeId], kinds: &[u8]) -> u64 {
        let counts = |(sender, receiver, kind): &(NodeId, NodeId, u8)| {
            from.contains(sender) && to.contains(receiver) && kinds.contains(kind)
        };
        self.0.iter().filter(|(key, _)| counts(key)).map(|(_, rate)| rate).sum()
    }
}

/// How many events of a track happened in the last second. A track yields only its latest events,
/// so a higher rate is estimated from those.
pub fn per_second(points: &[Point], now_us: u64) -> u64 {
    const ENOUGH: usize = 50;
    match points.first() {
        Some(first) if points.len() >= ENOUGH && now_us < first.time_us + secs(1) => {
            (points.len() as u64 - 1) * secs(1) / (now_us - first.time_us).max(1)
        }
        _ => {
            // The one-second window moves in steps, so that the number stays still long enough to
            // be read.
            let until_us = now_us - now_us % SAMPLE_US;
            let second = until_us.saturating_sub(secs(1))..until_us;
            let count = points.iter().filter(|it| second.contains(&it.time_us)).count() as u64;
            count * secs(1) / (second.end - second.start).max(1)
        }
    }
}

/// An arrow for a stream of messages, labelled like "retries 280/s" after the chip's text. It is
/// widest at four times the `usual` rate, and dashed while nothing flows.
pub fn stream(
    from: impl Into<PartName>,
    to: impl Into<PartName>,
    chip: Chip,
    rate: u64,
    usual: u64,
) -> Connector {
    let text: String = format!("{} {rate}/s", chip.text).trim_start().into();
    let label = if rate == 0 {
        Chip::pending(text)
    } else {
        Chip::new(chip.fill, text).colour(chip.colour).wrong_if(chip.is_wrong)
    };
    Connector::new(from, to, label).rate(rate, 4 * usual)
}

/// A small cell without a value, which is larger than a square for counting.
pub fn token(mut chip: Chip) -> Part {
    chip.text = "\u{a0}".into();
    Part::cell(chip).small()
}

/// The chips of a queue's cells, starting with the next to be served. If its capacity exceeds
/// `slots`, each cell represents several requests.
pub fn queue_cells(queue: &Queue, slots: usize) -> Vec<Chip> {
    let length = queue_length(queue);
    let step = queue.capacity.unwrap_or(0).max(length).max(slots as u64);
    let chip_at = |mut place: u64| {
        let holds = |(count, _): &&(u64, Chip)| {
            let is_inside = place < *count;
            place = place.saturating_sub(*count);
            is_inside
        };
        queue.waiting.iter().find(holds).map(|(_, chip)| chip.clone())
    };
    (0..slots as u64).map_while(|slot| chip_at(slot * step / slots as u64)).collect()
}

pub fn queue_length(queue: &Queue) -> u64 {
    queue.waiting.iter().map(|(count, _)| count).sum()
}

/// A queue of constant size whose head is at its end. Its cells are named `NAME-0` and so on, from
/// the head. Every second cell is hidden on a phone.
pub fn queue_strip(name: &str, cells: impl IntoIterator<Item = Part>, slots: usize) -> Part {
    let blanks = core::iter::repeat_with(|| token(Chip::plain("")));
    let cell = |(slot, cell): (usize, Part)| {
        let cell = cell.named(format_args!("{name}-{slot}"));
        if slot % 2 == 1 { cell.optional() } else { cell }
    };
    let cells: Vec<Part> =
        cells.into_iter().chain(blanks).take(slots).enumerate().map(cell).collect();
    Part::strip().named(name).small().with_all(cells.into_iter().rev())
}

/// The workers as round cells, or as one bar if there are too many to draw.
pub fn worker_row(queue: &Queue, cell: impl Fn(Chip) -> Part) -> Part {
    const WORKERS_MAX: usize = 8;
    let (busy, all) = (queue.workers.iter().flatten().count(), queue.workers.len());
    if all > WORKERS_MAX {
        let chip = Chip::settled(format!("{busy} of {all} busy")).colour(NEW);
        return Part::meter(chip, busy as u64, all as u64);
    }
    let worker = |job: &Option<Chip>| job.clone().map_or(token(Chip::outlined("")), &cell).round();
    Part::row().with_all(queue.workers.iter().map(worker))
}

/// A queue that leads to its server, in one shaded lane. Every second cell is hidden on a phone.
/// `cell` draws a request or an empty slot.
pub fn station(name: &str, queue: &Queue, cell: fn(Chip) -> Part, server: Part) -> Part {
    let mut chips = queue_cells(queue, STATION_SLOTS);
    chips.resize(STATION_SLOTS, Chip::plain(""));
    let slot = |(slot, chip)| if slot % 2 == 1 { cell(chip).optional() } else { cell(chip) };
    let cells = Part::flow().with_all(chips.into_iter().enumerate().map(slot).rev());
    Part::area("").small().direction(Direction::Flow).named(name).with(cells).with(server)
}

/// A server's queue above its workers, for the inside of its frame.
pub fn queue_and_workers(queue: &Queue, slots: usize) -> [Part; 2] {
    let capacity = queue.capacity.unwrap_or(0);
    let slots = slots.min(capacity.max(1) as usize);
    let strip = queue_strip("queue", queue_cells(queue, slots).into_iter().map(token), slots);
    let strip = strip.title("Queue").subtitle(format!("{} of {capacity}", queue_length(queue)));
    [strip, Part::row().with(Part::text("Workers")).with(worker_row(queue, token))]
}
