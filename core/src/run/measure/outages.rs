//! When nodes were down or paused or the network was partitioned, for the bands of a plot.

use crate::diagram::{Band, Chip};
use crate::process::NodeId;
use crate::view::Status;
use crate::world::{TraceEvent, TraceEventKind};
use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use happens_before_sim::design::Roster;

/// A plot shows at most this many of the latest changes.
const CHANGES_MAX: usize = 120;

#[derive(Default)]
pub(in crate::run) struct Outages {
    /// "down" or "paused", by node.
    stopped: BTreeMap<usize, &'static str>,
    is_partitioned: bool,
    /// Each change as (event index, time in µs, description of the outage from then on).
    changes: Vec<(usize, u64, String)>,
}

impl Outages {
    /// Takes the next event of the trace.
    pub fn follow(
        &mut self,
        index: usize,
        event: &TraceEvent,
        names: &[String],
        roster: Option<&Roster>,
    ) {
        let node = event.node.index();
        match event.what {
            TraceEventKind::Face if event.b == Status::Down as u32 => {
                _ = self.stopped.insert(node, "down")
            }
            TraceEventKind::Face if event.b == Status::Paused as u32 => {
                _ = self.stopped.insert(node, "paused")
            }
            TraceEventKind::Face if self.stopped.remove(&node).is_some() => {}
            TraceEventKind::Partition => self.is_partitioned = true,
            TraceEventKind::Heal => self.is_partitioned = false,
            _ => return,
        }
        let words = match (self.stopped.first_key_value(), self.stopped.len()) {
            _ if self.is_partitioned => "partitioned".into(),
            (None, _) => String::new(),
            (Some((&node, word)), 1) => format!("{} {word}", names[node]),
            (Some((&node, word)), count)
                if let Some(name) = roster.and_then(|it| self.group(it, node, count)) =>
            {
                format!("{name} {word}")
            }
            (Some((_, word)), count) if self.stopped.values().all(|it| it == word) => {
                format!("{count} nodes {word}")
            }
            (_, count) => format!("{count} nodes stopped"),
        };
        // The many nodes of one fault must not push earlier outages out of the plot.
        self.changes.pop_if(|(_, time_us, _)| roster.is_some() && *time_us == event.time_us);
        if self.changes.last().map_or("", |(_, _, last)| last) != words {
            self.changes.push((index, event.time_us, words));
        }
    }

    /// The part or region of a design that consists of the `count` nodes that are stopped like this one.
    fn group<'a>(&self, roster: &'a Roster, node: usize, count: usize) -> Option<&'a str> {
        let is_alike = |id: NodeId| self.stopped.get(&id.index()) == self.stopped.get(&node);
        let (name, nodes) = roster.widest_name(NodeId(node as u16), is_alike);
        (nodes == count).then_some(name)
    }

    /// The outages among the first `events` events.
    pub fn bands(&self, events: usize) -> impl Iterator<Item = Band> {
        let end = self.changes.partition_point(|(index, ..)| *index < events);
        let changes = &self.changes[end.saturating_sub(CHANGES_MAX)..end];
        changes.iter().enumerate().filter_map(|(index, (_, from_us, words))| {
            let to_us = changes.get(index + 1).map(|(_, time_us, _)| *time_us);
            let is_shown = !words.is_empty() && to_us != Some(*from_us);
            is_shown.then(|| Band::new(*from_us, to_us, Chip::faulty(words)))
        })
    }
}
