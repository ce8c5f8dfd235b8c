//! A diagram as text, for screen readers.

use super::{flows, load_plot, queues, scatter, waterfall};
use crate::view::NodeView;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;
use happens_before_sim::diagram::{
    Chip, Diagram, Fill, Flow, KeyRing, Lane, Look, Panel, Queue, Row, Span, duration_text,
    offset_text,
};

/// The number of a lane's latest intervals and events that are read out.
const LATEST: usize = 4;
const ROWS_MAX: usize = 24;

pub(super) fn joined(parts: impl IntoIterator<Item = String>, separator: &str) -> String {
    let parts: Vec<String> = parts.into_iter().filter(|part| !part.is_empty()).collect();
    parts.join(separator)
}

pub(super) fn chip(chip: &Chip) -> String {
    match (chip.is_wrong, chip.fill) {
        (true, _) => format!("{} (violation)", chip.text),
        (_, Fill::Pending) if !chip.text.is_empty() => format!("{} (pending)", chip.text),
        _ => chip.text.clone(),
    }
}

pub(super) fn node(node: &NodeView, look: Option<&Look>) -> String {
    let look = look.iter().flat_map(|it| [chip(&it.value), it.status.clone(), it.note.clone()]);
    joined([crate::words::node(node)].into_iter().chain(look), ", ")
}

fn row(row: &Row, columns: &[String]) -> String {
    let cell = |(index, chips): (usize, &Vec<Chip>)| {
        let text = joined(chips.iter().map(chip), " ");
        let heading = columns.get(index).filter(|_| !text.is_empty()).cloned().unwrap_or_default();
        let member = if row.quorum.contains(&(index as u16)) { "(in the quorum)" } else { "" };
        joined([heading, text, member.to_string()], " ")
    };
    let votes = row.votes.map(|it| format!("{} of {} needed", it.have, it.need));
    let rest = row.cells.iter().enumerate().map(cell).chain(votes).chain([row.note.clone()]);
    joined([row.label.clone(), joined(rest, ", ")], ": ")
}

fn span(span: &Span) -> String {
    let (text, from) = (chip(&span.chip), duration_text(span.from_us));
    match span.to_us {
        Some(to_us) => format!("{text} from {from} to {}", duration_text(to_us)),
        None => format!("{text} since {from}"),
    }
}

fn latest<T>(items: &[T]) -> &[T] {
    &items[items.len().saturating_sub(LATEST)..]
}

fn lane(lane: &Lane) -> String {
    let spans = latest(&lane.spans).iter().chain(latest(&lane.faults)).map(span);
    let points = latest(&lane.points).iter().map(|point| {
        let text = joined([&point.dot].into_iter().chain(&point.labels).map(chip), " ");
        format!(
            "{} at {}",
            if text.is_empty() { "event" } else { &text },
            duration_text(point.time_us)
        )
    });
    joined([lane.label.clone(), joined(spans.chain(points), ", ")], ": ")
}

fn queue(queue: &Queue) -> String {
    let waiting = match (queues::length(queue), queue.capacity) {
        (0, Some(0)) => String::new(),
        (length, Some(capacity)) => format!("{length} waiting, room for {capacity}"),
        (length, None) => format!("{length} waiting"),
    };
    let busy = match (queue.workers.iter().flatten().count(), queue.workers.len()) {
        (_, 0) => String::new(),
        (busy, all) => format!("{busy} of {all} workers busy"),
    };
    joined([queue.label.clone(), joined([waiting, busy, queue.note.clone()], ", ")], ": ")
}

fn key_ring(ring: &KeyRing) -> Vec<String> {
    let place = |position: u16| match ring.tokens.iter().find(|(at, _)| *at == position) {
        Some((_, token)) if !token.text.is_empty() => token.text.clone(),
        _ => format!("{}%", u32::from(position) * 100 / 65_536),
    };
    let mut parts = alloc::vec![joined([ring.centre.0.clone(), ring.centre.1.clone()], " ")];
    let mut tokens: Vec<_> = ring.tokens.iter().collect();
    tokens.order_by_key(|(position, _)| *position);
    parts.push(match tokens.len() {
        0 => String::new(),
        1..=32 => {
            format!("tokens clockwise: {}", joined(tokens.iter().map(|it| chip(&it.1)), ", "))
        }
        count => format!("{count} tokens"),
    });
    let moving = ring.arcs.iter().filter(|arc| arc.moves_to.is_some()).count();
    parts.extend((moving > 0).then(|| format!("arcs that move: {moving} of {}", ring.arcs.len())));
    let keys = ring.keys.iter().map(|(_, name, note)| joined([chip(name), note.clone()], " "));
    let hops = ring.hops.iter().map(|(from, to, label)| {
        joined([format!("arrow from {} to {}", place(*from), place(*to)), chip(label)], ": ")
    });
    parts.extend(keys.take(ROWS_MAX).chain(hops.take(ROWS_MAX)));
    parts
}

/// The flows, or nothing if there are none.
pub(super) fn flows(diagram: &Diagram, nodes: &[NodeView]) -> String {
    let name = |node: u16| nodes.get(usize::from(node)).map(|node| &node.name);
    let flow = |it: &Flow| {
        Some(format!(
            "{} to {}: {}",
            name(it.from)?,
            name(it.to)?,
            flows::text(it.per_second, &it.chip)
        ))
    };
    let all = joined(diagram.flows.iter().filter_map(flow).take(2 * ROWS_MAX), "; ");
    if all.is_empty() { all } else { format!("Traffic. {all}.") }
}

/// A panel's title and content.
pub(super) fn panel(panel: &Panel, plots_load: bool) -> String {
    let parts: Vec<String> = match panel {
        Panel::Queues(queues) => queues.queues.iter().take(ROWS_MAX).map(queue).collect(),
        Panel::Bars(bars) => {
            let rows = bars.bars.iter().take(ROWS_MAX).map(|bar| match &*bar.chip.text {
                "" => format!("{}: {}", bar.label, bar.value),
                _ => format!("{}: {}", bar.label, chip(&bar.chip)),
            });
            rows.chain(bars.rule.iter().map(|(_, label)| label.clone())).collect()
        }
        Panel::KeyRing(ring) => key_ring(ring),
        Panel::Scatter(it) => scatter::describe(it),
        Panel::Waterfall(it) => {
            let spans = it.spans.iter().take(2 * ROWS_MAX).map(|span| {
                let start = waterfall::time_text(span.from_us);
                format!("{}: starts at {start}, takes {}", span.label, waterfall::summary(span))
            });
            spans.collect()
        }
        Panel::Plot(plot) if plots_load => {
            let lines = plot.series.iter().filter_map(|series| {
                let peak = series.samples.iter().map(|(_, value)| *value).max()?;
                let text = |value| load_plot::value_text(plot, value);
                // A name often ends with the current value already.
                let has_value =
                    series.label.text.split(' ').skip(1).any(|word| word.parse::<f64>().is_ok());
                let now = if has_value { String::new() } else { text(series.samples.last()?.1) };
                Some(joined([series.label.text.clone(), now], " ") + ", peak " + &text(peak))
            });
            let rules = plot.rules.iter().map(|(_, label)| label.clone());
            lines.chain(rules).chain(latest(&plot.bands).iter().map(span)).collect()
        }
        Panel::Table(table) if table.rows.is_empty() => alloc::vec![table.placeholder.clone()],
        Panel::Table(table) => {
            table.rows.iter().take(ROWS_MAX).map(|it| row(it, &table.columns)).collect()
        }
        Panel::Lanes(lanes) => lanes
            .lanes
            .iter()
            .take(ROWS_MAX)
            .map(lane)
            .chain(latest(&lanes.bands).iter().map(span))
            .collect(),
        Panel::Graph(graph) => {
            let name = |index: usize| graph.vertices.get(index).map_or("", |it| &it.text);
            let edges = graph.edges.iter();
            let edges = edges
                .map(|it| format!("{} to {}: {}", name(it.from), name(it.to), chip(&it.label)));
            [joined(graph.vertices.iter().map(chip), ", ")].into_iter().chain(edges).collect()
        }
        Panel::Gauge(gauge) => {
            let parts = gauge.parts.iter().map(|(amount, _, label)| format!("{label}: {amount}"));
            parts.chain([chip(&gauge.summary)]).collect()
        }
        Panel::Plot(plot) => {
            let text =
                |value: i64| if plot.is_duration { offset_text(value) } else { value.to_string() };
            let now =
                plot.series.iter().filter_map(|it| Some((&it.label.text, it.samples.last()?.1)));
            let rules = plot.rules.iter().map(|(value, label)| (label, *value));
            now.chain(rules).map(|(name, value)| format!("{name}: {}", text(value))).collect()
        }
        _ => Vec::new(),
    };
    let (title, subtitle) = panel.heading();
    let heading = joined([title.to_string(), subtitle.to_string()], ", ");
    joined([heading, joined(parts, "; ")], ". ") + "."
}
