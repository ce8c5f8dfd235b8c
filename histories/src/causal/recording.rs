//! Converts a log with vector clocks to a recording (`docs/reference/recordings.md`) that the page
//! can show. Each host becomes a node, and each edge between hosts becomes a message. The log has
//! no shared clock, so events are placed by their Lamport timestamps.

use super::log::Execution;
use super::order::{EventId, Order};
use crate::formats::Unreadable;
use serde_json::{Value, json};
use std::fmt::Write;

/// The length of one Lamport clock tick, in virtual microseconds.
const STEP_US: u64 = 30_000;

/// The maximum number of nodes in a recording.
const HOSTS_MAX: usize = 2_000;

/// An event's text is truncated to this many characters.
const TEXT_MAX: usize = 400;

/// Writes the lines of a recording.
struct Writer<'a> {
    order: &'a Order<'a>,
    out: String,
    next: u64,
}

impl Writer<'_> {
    /// Writes an event and returns its id.
    fn event(&mut self, time_us: u64, kind: &str, node: &str, more: Value) -> u64 {
        let id = self.next;
        let mut line = json!({"id": id, "t": time_us, "kind": kind, "node": node});
        if let (Value::Object(line), Value::Object(more)) = (&mut line, more) {
            line.extend(more);
        }
        // Writing to a `String` cannot fail.
        let _ = writeln!(self.out, "{line}");
        self.next += 1;
        id
    }
}

/// Converts an execution to a recording.
///
/// # Errors
/// Fails if the execution has more hosts than a recording allows.
pub fn recording(
    execution: &Execution,
    order: &Order,
    about: &[String],
) -> Result<String, Unreadable> {
    if order.hosts.len() > HOSTS_MAX {
        let reason =
            format!("{} hosts are too many to show; the limit is {HOSTS_MAX}", order.hosts.len());
        return Err(Unreadable::new(execution.line, reason));
    }
    let times = order.depths();
    let mut arriving: Vec<Vec<Vec<EventId>>> =
        order.events.iter().map(|events| vec![Vec::new(); events.len()]).collect();
    let mut leaving = arriving.clone();
    for (from, to) in order.edges() {
        arriving[to.host][to.index].push(from);
        leaving[from.host][from.index].push(to);
    }
    let time_us = |event: EventId| times[event.host][event.index] * STEP_US;
    let mut by_time: Vec<EventId> = (0..order.hosts.len())
        .flat_map(|host| (0..order.events[host].len()).map(move |index| EventId { host, index }))
        .collect();
    by_time.sort_by_key(|&event| (time_us(event), order.events[event.host][event.index].line));

    let mut writer =
        Writer { order, out: format!("{}\n", header(execution, order, about)), next: 0 };
    for &host in &order.hosts {
        let now = json!({"nodes": [{"node": host, "status": "up"}]});
        writer.event(0, "face", host, json!({"name": "host", "status": "up", "now": now}));
    }
    // For each event, the ids of its sends, in the order of `leaving`.
    let mut sent: Vec<Vec<Vec<u64>>> =
        order.events.iter().map(|events| vec![Vec::new(); events.len()]).collect();
    for &event in &by_time {
        let causes: Vec<(EventId, u64)> = arriving[event.host][event.index]
            .iter()
            .filter_map(|&from| {
                let nth = leaving[from.host][from.index].iter().position(|&to| to == event)?;
                Some((from, *sent[from.host][from.index].get(nth)?))
            })
            .collect();
        writer.step(event, time_us(event), &causes);
        let ends: Vec<(EventId, u64)> =
            leaving[event.host][event.index].iter().map(|&to| (to, time_us(to))).collect();
        sent[event.host][event.index] = writer.send(event, time_us(event), &ends);
    }
    let end_us = by_time.last().map_or_default(|&last| time_us(last)) + STEP_US;
    let _ = writeln!(writer.out, "{}", json!({"end": end_us}));
    Ok(writer.out)
}

fn header(execution: &Execution, order: &Order, about: &[String]) -> Value {
    let text: String = about.iter().map(|line| format!("# {line}\n")).collect();
    let label = execution.label.as_str();
    json!({
        "format": "happens-before-trace", "version": 1, "made_by": env!("CARGO_PKG_VERSION"),
        "protocol": {
            "name": "log", "title": "Log", "epoch": "", "rack": "",
            "states": [{"name": "host", "family": "Follows", "shown": false}],
            "messages": [{"name": "message", "sign": "Carry", "label": ""}],
            "events": [{"name": "event"}],
        },
        "scenario": text,
        "title": if label.is_empty() { "A log with vector clocks" } else { label },
        "seed": "", "servers": order.hosts.len(), "nodes": order.hosts,
        "median_flight": STEP_US, "rack_note": "",
    })
}

impl Writer<'_> {
    /// Writes the receives that trigger an event, then a mark with the event's text and clock.
    fn step(&mut self, event: EventId, time_us: u64, causes: &[(EventId, u64)]) {
        let order = self.order;
        let host = order.hosts[event.host];
        for &(from, cause) in causes {
            let peer = order.hosts[from.host];
            self.event(
                time_us,
                "receive",
                host,
                json!({"peer": peer, "name": "message", "cause": cause}),
            );
        }
        if causes.is_empty() {
            self.event(time_us, "told", host, json!({}));
        }
        let entry = order.events[event.host][event.index];
        let text: String = entry.text.trim().chars().take(TEXT_MAX).collect();
        let clock: Vec<String> =
            entry.clock.iter().map(|(host, count)| format!("{host} {count}")).collect();
        let fields = json!([
            ["event", order.name(event)],
            ["line", entry.line.to_string()],
            ["says", text],
            ["clock", clock.join(", ")],
        ]);
        let now = json!({"nodes": [{"node": host, "fields": fields}]});
        self.event(time_us, "mark", host, json!({"name": "event", "text": text, "now": now}));
    }

    /// Writes an event's outgoing messages and returns their ids.
    fn send(&mut self, event: EventId, time_us: u64, ends: &[(EventId, u64)]) -> Vec<u64> {
        let order = self.order;
        let host = order.hosts[event.host];
        let one = |&(to, end_us): &(EventId, u64)| {
            let flight = json!({"id": self.next, "copies": [[end_us, end_us, "arrives"]]});
            let more = json!({
                "peer": order.hosts[to.host], "name": "message", "now": {"flights": [flight]},
            });
            self.event(time_us, "send", host, more)
        };
        ends.iter().map(one).collect()
    }
}
