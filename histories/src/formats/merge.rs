//! Reads the files of a history and puts their events into one order.

use super::{Format, Reading, Unit, Unreadable, time};
use crate::files::Part;
use std::collections::BTreeMap;

/// How the events of one file are ordered.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Order {
    /// By their position in the file.
    #[default]
    File,
    /// By their timestamps. They are sorted later, after being paired into operations.
    Time,
}

/// Reads one file, or several that are merged by time.
pub fn read_parts(parts: &[Part], format: Format, order: Order) -> Result<Reading, Unreadable> {
    let mut all = Reading::default();
    let mut processes = BTreeMap::new();
    for (file, part) in parts.iter().enumerate() {
        let mut reading =
            format.parse(part.text, all.meter).map_err(|error| part.renumber(error))?;
        if parts.len() == 1 {
            reading.origin.inversion = time::first_inversion(&reading);
            return Ok(reading);
        }
        for event in &mut reading.events {
            event.place.line += part.lines_before;
            (event.place.index, event.place.unit) = (event.place.line, Unit::Line);
            if event.stamp.is_none() {
                let reason = "this record has no time, so it cannot be ordered against the other \
                              files; check one history at a time";
                return Err(Unreadable::new(event.place.line, reason));
            }
            // The same number in two files is not the same process.
            let fresh = processes.len() as u64;
            event.name = Some(event.who());
            event.process = *processes.entry((file, event.process)).or_insert(fresh);
        }
        reading.origin.inversion = time::first_inversion(&reading);
        if order == Order::File || reading.origin.inversion.is_none() {
            // Keep the order within each file, even where its timestamps jitter.
            let mut latest = None;
            for event in &mut reading.events {
                latest = latest.max(event.stamp);
                event.stamp = latest;
            }
        }
        all.absorb(reading);
    }
    if order == Order::File {
        all.events.sort_by_key(|event| event.stamp);
    }
    all.origin.by_time = true;
    all.assumed.push("the files share a clock, and equal times are concurrent".to_string());
    Ok(all)
}

impl Reading {
    /// Appends the events of another file.
    fn absorb(&mut self, other: Reading) {
        self.events.extend(other.events);
        self.meter = other.meter;
        for phrase in other.assumed {
            if !self.assumed.contains(&phrase) {
                self.assumed.push(phrase);
            }
        }
        self.origin.is_maelstrom |= other.origin.is_maelstrom;
        self.origin.is_versioned |= other.origin.is_versioned;
        self.origin.inversion = self.origin.inversion.or(other.origin.inversion);
        self.origin.workload = self.origin.workload.or(other.origin.workload);
        self.origin.cluster.extend(other.origin.cluster);
        self.origin.logged.extend(other.origin.logged);
    }
}
