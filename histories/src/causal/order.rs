//! Builds the happens-before relation from a log's vector clocks (Fidge 1988, Mattern 1989). The
//! clocks are validated, and transitively closed where they omit something.

use super::log::{Entry, Execution};
use crate::formats::Unreadable;
use std::collections::BTreeMap;

/// The limit on events times hosts. Each entry takes four bytes.
const ENTRIES_MAX: usize = 32_000_000;

/// Identifies an event by the index of its host and its index among that host's events.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EventId {
    pub host: usize,
    pub index: usize,
}

/// How one event is related to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Relation {
    Same,
    Before,
    After,
    Concurrent,
}

impl Relation {
    /// The name of the relation in reports.
    pub fn word(self) -> &'static str {
        match self {
            Relation::Same => "same",
            Relation::Before => "before",
            Relation::After => "after",
            Relation::Concurrent => "concurrent",
        }
    }
}

/// An event whose clock is lower than the clock of an event that precedes it. ShiViz accepts these.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Regression {
    pub line: usize,
    pub event: EventId,
    /// The host whose counter is too low.
    pub host: usize,
    /// The counter in the event's clock.
    pub logged: u32,
    /// The counter that the preceding events imply.
    pub implied: u32,
}

/// The happens-before order of an execution.
pub struct Order<'a> {
    /// The host names, in order of first appearance.
    pub hosts: Vec<&'a str>,
    /// Each host's events, sorted by the host's own counter.
    pub events: Vec<Vec<&'a Entry>>,
    /// The transitively closed vector clocks, one row per event, grouped by host. A row gives the
    /// number of each host's events that happened before the event, counting the event itself.
    known: Vec<u32>,
    /// The row in `known` of each host's first event.
    first: Vec<usize>,
    pub regressions: Vec<Regression>,
}

impl Order<'_> {
    /// Builds the order of an execution.
    ///
    /// # Errors
    /// Fails if a host does not number its events 1, 2, 3, ..., if a clock refers to an event that
    /// does not exist, or if the clocks form a cycle.
    pub fn of(execution: &Execution) -> Result<Order<'_>, Unreadable> {
        let mut hosts: Vec<&str> = Vec::new();
        let mut host_index: BTreeMap<&str, usize> = BTreeMap::new();
        let mut events: Vec<Vec<&Entry>> = Vec::new();
        for entry in &execution.entries {
            let host = *host_index.entry(&entry.host).or_insert_with(|| {
                hosts.push(&entry.host);
                events.push(Vec::new());
                hosts.len() - 1
            });
            events[host].push(entry);
        }
        let entries = execution.entries.len().saturating_mul(hosts.len());
        if entries > ENTRIES_MAX {
            let reason = format!(
                "{} events on {} hosts are too many: events times hosts must not exceed \
                 {ENTRIES_MAX}",
                execution.entries.len(),
                hosts.len()
            );
            return Err(Unreadable::new(execution.line, reason));
        }
        for (host, events) in hosts.iter().zip(&mut events) {
            sort_by_counter(host, events)?;
        }
        for entry in &execution.entries {
            check_references(entry, &host_index, &events)?;
        }
        let mut first = Vec::new();
        let mut total = 0;
        for events in &events {
            first.push(total);
            total += events.len();
        }
        let known = vec![0; entries];
        let mut order = Order { hosts, events, known, first, regressions: Vec::new() };
        order.close(&host_index)?;
        Ok(order)
    }

    /// Computes the transitive closure. Visits the events in topological order, and merges into
    /// each clock the clocks of the events that it refers to.
    fn close(&mut self, host_index: &BTreeMap<&str, usize>) -> Result<(), Unreadable> {
        let width = self.hosts.len();
        let mut done = vec![0usize; width];
        // For each host, the hosts that are waiting for it, with the counter that it must reach.
        let mut waiting: Vec<Vec<(usize, usize)>> = vec![Vec::new(); width];
        let mut ready: Vec<usize> = (0..width).rev().collect();
        while let Some(host) = ready.pop() {
            while let Some(&entry) = self.events[host].get(done[host]) {
                let counts =
                    || entry.clock.iter().map(|(name, &count)| (host_index[name.as_str()], count));
                let ahead =
                    |&(other, count): &(usize, u32)| other != host && done[other] < count as usize;
                if let Some((other, count)) = counts().find(ahead) {
                    waiting[other].push((host, count as usize));
                    break;
                }
                let event = EventId { host, index: done[host] };
                let known = self.closed_clock(event, counts());
                let logged = |at: usize| entry.clock.get(self.hosts[at]).copied().unwrap_or(0);
                let more = (0..width).find(|&at| known[at] > logged(at));
                if let Some(at) = more {
                    let (logged, implied) = (logged(at), known[at]);
                    let line = entry.line;
                    self.regressions.push(Regression { line, event, host: at, logged, implied });
                }
                let row = self.row(event);
                self.known[row..row + width].copy_from_slice(&known);
                done[host] += 1;
                let reached = done[host];
                waiting[host].retain(|&(other, count)| {
                    let stays = count > reached;
                    if !stays {
                        ready.push(other);
                    }
                    stays
                });
            }
        }
        self.regressions.sort_by_key(|it| it.line);
        let stuck = (0..width).find(|&host| done[host] < self.events[host].len());
        stuck.map_or(Ok(()), |host| {
            let entry = self.events[host][done[host]];
            let reason = format!(
                "the clocks form a cycle: {}#{} both precedes and follows another event",
                self.hosts[host],
                done[host] + 1
            );
            Err(Unreadable::new(entry.line, reason))
        })
    }

    /// An event's closed clock: the pointwise maximum over its own counter, the previous event on
    /// its host, and all events that its clock refers to.
    fn closed_clock(&self, event: EventId, counts: impl Iterator<Item = (usize, u32)>) -> Vec<u32> {
        let mut known = vec![0u32; self.hosts.len()];
        let mut learn = |of: EventId| {
            let row = self.row(of);
            for (own, &other) in known.iter_mut().zip(&self.known[row..]) {
                *own = (*own).max(other);
            }
        };
        if let Some(index) = event.index.checked_sub(1) {
            learn(EventId { index, ..event });
        }
        for (host, count) in counts.filter(|&(host, _)| host != event.host) {
            learn(EventId { host, index: count as usize - 1 });
        }
        known[event.host] = event.index as u32 + 1;
        known
    }

    fn row(&self, event: EventId) -> usize {
        (self.first[event.host] + event.index) * self.hosts.len()
    }

    /// How many events there are.
    pub fn len(&self) -> usize {
        self.events.iter().map(Vec::len).sum()
    }

    /// How `a` is related to `b`.
    pub fn relation(&self, a: EventId, b: EventId) -> Relation {
        let knows = |later: EventId, earlier: EventId| {
            self.known[self.row(later) + earlier.host] > earlier.index as u32
        };
        match (a == b, knows(b, a), knows(a, b)) {
            (true, ..) => Relation::Same,
            (_, true, _) => Relation::Before,
            (_, _, true) => Relation::After,
            _ => Relation::Concurrent,
        }
    }

    /// How many pairs of events there are, and how many of them are concurrent.
    pub fn pairs(&self) -> (u64, u64) {
        let count = self.len() as u64;
        let all = count * (count.saturating_sub(1)) / 2;
        // Each clock sums to the number of the event's predecessors, plus one for the event itself.
        let ordered = self.known.iter().map(|&it| u64::from(it)).sum::<u64>() - count;
        (all, all - ordered)
    }

    /// The edges between hosts, as ShiViz draws them. An event gets an edge from the latest event
    /// of another host in its clock, unless its own host already knew of that event or another of
    /// its incoming edges implies it.
    pub fn edges(&self) -> Vec<(EventId, EventId)> {
        let mut edges = Vec::new();
        let host_index: BTreeMap<&str, usize> =
            self.hosts.iter().enumerate().map(|(at, &name)| (name, at)).collect();
        for (host, events) in self.events.iter().enumerate() {
            let mut counted = vec![0u32; self.hosts.len()];
            for (at, entry) in events.iter().enumerate() {
                let mut from: Vec<(usize, u32)> = Vec::new();
                for (name, &count) in &entry.clock {
                    let other = host_index[name.as_str()];
                    if other != host && counted[other] < count {
                        counted[other] = count;
                        from.push((other, count));
                    }
                }
                let clock_of =
                    |&(other, count): &(usize, u32)| &self.events[other][count as usize - 1].clock;
                let implied = |one: &(usize, u32)| {
                    let name = self.hosts[one.0];
                    let others = from.iter().filter(|other| other.0 != one.0);
                    others.map(clock_of).any(|clock| clock.get(name) == Some(&one.1))
                };
                let to = EventId { host, index: at };
                edges.extend(from.iter().filter(|one| !implied(one)).map(|&(other, count)| {
                    (EventId { host: other, index: count as usize - 1 }, to)
                }));
            }
        }
        edges
    }

    /// The Lamport timestamp of each event, by host: the length of the longest causal chain that
    /// ends at the event, starting at 1.
    pub fn depths(&self) -> Vec<Vec<u64>> {
        let mut depths: Vec<Vec<u64>> =
            self.events.iter().map(|events| vec![0; events.len()]).collect();
        let known = |event: EventId| &self.known[self.row(event)..][..self.hosts.len()];
        let mut all: Vec<EventId> = (0..self.hosts.len())
            .flat_map(|host| (0..self.events[host].len()).map(move |index| EventId { host, index }))
            .collect();
        // Sorting by the sum of the clock gives a topological order.
        all.sort_by_key(|&event| known(event).iter().map(|&count| u64::from(count)).sum::<u64>());
        for event in all {
            let last = |(host, &count): (usize, &u32)| {
                let own = usize::from(host == event.host);
                let index = (count as usize).checked_sub(1 + own)?;
                Some(depths[host][index])
            };
            let before = known(event).iter().enumerate().filter_map(last).max();
            depths[event.host][event.index] = before.unwrap_or(0) + 1;
        }
        depths
    }

    /// Finds the event named `host#n`, where `n` starts at 1.
    pub fn named(&self, name: &str) -> Option<EventId> {
        let (host, count) = name.rsplit_once('#')?;
        let host = self.hosts.iter().position(|known| *known == host)?;
        let index = count.parse::<usize>().ok()?.checked_sub(1)?;
        (index < self.events[host].len()).then_some(EventId { host, index })
    }

    /// The name of an event, as `host#n`.
    pub fn name(&self, event: EventId) -> String {
        format!("{}#{}", self.hosts[event.host], event.index + 1)
    }
}

/// Sorts a host's events by its own counter, and checks that the counter runs 1, 2, 3, ...
fn sort_by_counter(host: &str, events: &mut [&Entry]) -> Result<(), Unreadable> {
    events.sort_by_key(|entry| entry.clock[host]);
    for (expected, entry) in (1u32..).zip(events.iter()) {
        let count = entry.clock[host];
        if count != expected {
            let reason = if count < expected {
                format!(
                    "host {host:?} uses counter {count} twice; each event must increase its \
                     host's counter by one"
                )
            } else {
                format!(
                    "host {host:?} has counter {count} here, but none of its events has counter \
                     {expected}"
                )
            };
            return Err(Unreadable::new(entry.line, reason));
        }
    }
    Ok(())
}

/// Checks that every event that a clock refers to exists.
fn check_references(
    entry: &Entry,
    host_index: &BTreeMap<&str, usize>,
    events: &[Vec<&Entry>],
) -> Result<(), Unreadable> {
    for (name, &count) in &entry.clock {
        let wrong = |reason: String| Err(Unreadable::new(entry.line, reason));
        let host = &entry.host;
        match host_index.get(name.as_str()).map(|&at| events[at].len()) {
            None => {
                return wrong(format!(
                    "the clock of host {host:?} refers to {name:?}, a host with no events; if \
                     that host has its own log, pass that file too"
                ));
            }
            Some(there) if (count as usize) > there => {
                return wrong(format!(
                    "the clock of host {host:?} refers to event {count} of {name:?}, but that \
                     host's last event is number {there}"
                ));
            }
            Some(_) => {}
        }
    }
    Ok(())
}
