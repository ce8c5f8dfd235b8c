//! A diagram as text, for screen readers.

use crate::view::NodeView;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use happens_before_sim::diagram::{
    Chip, Fill, Lane, Look, Panel, Row, Span, duration_text, offset_text,
};

/// So many of a lane's latest intervals and events are read out.
const LATEST: usize = 4;
const ROWS_MAX: usize = 24;

fn joined(parts: impl IntoIterator<Item = String>, separator: &str) -> String {
    let parts: Vec<String> = parts.into_iter().filter(|part| !part.is_empty()).collect();
    parts.join(separator)
}

fn chip(chip: &Chip) -> String {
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
    let cell = |(place, chips): (usize, &Vec<Chip>)| {
        let text = joined(chips.iter().map(chip), " ");
        let heading = columns.get(place).filter(|_| !text.is_empty()).cloned().unwrap_or_default();
        let member = if row.quorum.contains(&(place as u16)) { "(in the quorum)" } else { "" };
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

/// A panel's title and content.
pub(super) fn panel(panel: &Panel) -> String {
    let parts: Vec<String> = match panel {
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
            let name = |place: usize| graph.vertices.get(place).map_or("", |it| &it.text);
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
