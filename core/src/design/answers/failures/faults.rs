//! Lists a design's single faults, and decides when they begin and end.
//!
//! A fault must outlast the design's reaction: the longest time that a health check or a failover
//! needs to notice it, plus the users' timeouts for all their attempts, plus a margin.

use crate::design::answers::SECOND_US;
use crate::design::answers::source::{Source, load_setting, request_rate};
use crate::design::{Design, Duty, Instance, PartId, PartKind, Setting};
use crate::language::Span;
use alloc::string::String;
use alloc::vec::Vec;
use alloc::{format, vec};

/// How many times as long a slow part takes for its work.
pub const SLOW_FACTOR: u64 = 10;
/// How many intervals at the end of a fault show whether the design has got around it.
pub const SETTLED_INTERVALS: u64 = 2;
/// An interval is a second, or as long as it takes for this many requests.
const INTERVAL_REQUESTS: u64 = 20;
/// The longest that a run waits for timeouts, or for a failover.
const WAIT_MAX_US: u64 = 120 * SECOND_US;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Crash,
    Slow,
    Isolate,
}

pub struct Fault {
    pub kind: Kind,
    /// The name of a part, an instance or a region.
    pub target: String,
    /// Whether it hits one node or one region, rather than all of a part's several nodes.
    pub is_single: bool,
    /// The parts that it hits.
    pub parts: Vec<PartId>,
    usual_slowdown: u64,
}

impl Fault {
    pub fn name(&self) -> String {
        let verb = ["crash", "slow down", "cut off"][self.kind as usize];
        format!("{verb} {}{}", if self.is_single { "" } else { "all of " }, self.target)
    }

    /// The lines that begin and end it.
    pub fn lines(&self, schedule: &Schedule) -> Vec<String> {
        let (from, to, target) = (Span(schedule.from_us), Span(schedule.to_us), &self.target);
        match self.kind {
            Kind::Crash => {
                vec![format!("at {from} crash {target}"), format!("at {to} restart {target}")]
            }
            Kind::Slow => {
                let set = |at: &Span, times: u64| format!("at {at} set {target} slowdown {times}");
                vec![set(&from, SLOW_FACTOR * self.usual_slowdown), set(&to, self.usual_slowdown)]
            }
            Kind::Isolate => vec![format!("at {from} isolate {target}"), format!("at {to} heal")],
        }
    }
}

/// Each fault of each part and region. Of a part with several nodes, the first instance, the first
/// primary and the first replica also fail alone. Monitors and autoscalers come last.
pub fn all(design: &Design) -> Vec<Fault> {
    let mut servers = design.instances();
    servers.retain(|it| it.duty != Duty::Controls && design.parts[it.part].kind != PartKind::Users);
    let mut faults = Vec::new();
    for (id, part) in design.parts.iter().enumerate() {
        let nodes: Vec<&Instance> =
            servers.iter().filter(|it| it.part == id || it.region == Some(id)).collect();
        if nodes.is_empty() {
            continue;
        }
        let is_single = nodes.len() == 1 || part.kind == PartKind::Region;
        let mut parts: Vec<PartId> = nodes.iter().map(|node| node.part).collect();
        parts.dedup();
        let is_first = |it: &&&Instance| {
            matches!(it.duty, Duty::Serves(0) | Duty::Stores { shard: 0, copy: 0 | 1 })
        };
        let alone = nodes.iter().filter(|_| !is_single).filter(is_first).map(|it| (&it.name, true));
        for (target, is_single) in alone.chain([(&part.name, is_single)]) {
            faults.extend([Kind::Crash, Kind::Slow, Kind::Isolate].map(|kind| Fault {
                kind,
                target: target.clone(),
                is_single,
                parts: parts.clone(),
                usual_slowdown: part.get(Setting::Slowdown).min(100),
            }));
        }
    }
    for node in design.instances().into_iter().filter(|it| it.duty == Duty::Controls) {
        // A controller does no work that could be slowed down.
        faults.extend([Kind::Crash, Kind::Isolate].map(|kind| Fault {
            kind,
            target: node.name.clone(),
            is_single: true,
            parts: Vec::new(),
            usual_slowdown: 1,
        }));
    }
    faults
}

/// The times of every run, which are all multiples of the interval.
#[derive(Clone, Copy)]
pub struct Schedule {
    pub interval_us: u64,
    pub from_us: u64,
    pub to_us: u64,
    /// How long requests that began during a fault can still fail after it.
    pub grace_us: u64,
    /// How long after it begins a fault's failovers and timeouts are over.
    pub settling_us: u64,
    pub end_us: u64,
    /// Whether a fault ends before the design's failovers and timeouts have shown their effect.
    pub is_too_short: bool,
}

impl Schedule {
    pub fn new(source: &Source, warm_up_us: u64, fault_us: Option<u64>) -> Schedule {
        let design = &source.design;
        let users = source.parts(PartKind::Users);
        let rate: u64 = users.map(|it| request_rate(it, it.get(load_setting(it)))).sum();
        let interval_us = INTERVAL_REQUESTS.div_ceil(rate.max(1)) * SECOND_US;
        let rounded = |us: u64| us.next_multiple_of(interval_us);

        let (mut timeout_us, mut detection_us) = (0, 0);
        for call in design.calls() {
            let get = |setting| design.call_setting(call.from, call.to, setting);
            if design.parts[call.from].kind == PartKind::Users {
                timeout_us = timeout_us.max(get(Setting::Timeout) * get(Setting::Attempts));
            }
            detection_us =
                detection_us.max(get(Setting::HealthCheck) * (get(Setting::UnhealthyAfter) + 1));
        }
        for database in source.parts(PartKind::Database).filter(|it| it.has_controller()) {
            detection_us = detection_us.max(database.get(Setting::FailoverAfter));
        }
        let grace_us = rounded(timeout_us.min(WAIT_MAX_US) + SECOND_US);
        let enough_us = detection_us.min(WAIT_MAX_US) + grace_us + SETTLED_INTERVALS * interval_us;
        let from_us = rounded(warm_up_us) + 2 * interval_us;
        let to_us = from_us + rounded(fault_us.unwrap_or(enough_us).max(1));
        Schedule {
            interval_us,
            from_us,
            to_us,
            grace_us,
            settling_us: (detection_us.min(WAIT_MAX_US) + timeout_us.min(WAIT_MAX_US))
                .next_multiple_of(SECOND_US)
                + SECOND_US,
            is_too_short: to_us - from_us < enough_us || timeout_us.max(detection_us) > WAIT_MAX_US,
            end_us: to_us + grace_us + 10 * interval_us,
        }
    }
}
