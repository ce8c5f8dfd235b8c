//! Lists a design's single faults, and decides when they begin and end.

use crate::design::answers::SECOND_US;
use crate::design::answers::source::{Source, load_setting, request_rate};
use crate::design::{Design, Duty, Instance, PartId, PartKind, Setting, Stage};
use crate::language::Span;
use alloc::string::String;
use alloc::vec::Vec;
use alloc::{format, vec};

/// How many times as long a slow part takes for its work.
pub const SLOW_FACTOR: u64 = 10;
/// The least that a slow node stalls for each event.
pub const STALL_MIN_US: u64 = 5_000;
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

/// How a target is slowed down.
#[derive(Clone)]
enum Slowness {
    /// These settings, which have these values, are multiplied.
    Work(Vec<(Setting, u64)>),
    /// Where no setting gives the target's time, its nodes stall this many µs for each event.
    Stall(u64),
}

pub struct Fault {
    slowness: Slowness,
    pub kind: Kind,
    /// The name of a part, an instance or a region.
    pub target: String,
    /// Whether it hits one node or one region, rather than all of a part's several nodes.
    pub is_single: bool,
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
            Kind::Slow => match &self.slowness {
                Slowness::Work(times) => {
                    let set = |at: &Span, factor: u64, &(setting, us): &(Setting, u64)| {
                        let time = Span((factor * us).min(setting.range().1));
                        format!("at {at} set {target} {} {time}", setting.word())
                    };
                    let slow = times.iter().map(|it| set(&from, SLOW_FACTOR, it));
                    slow.chain(times.iter().rev().map(|it| set(&to, 1, it))).collect()
                }
                Slowness::Stall(us) => {
                    let (by, length) = (Span(*us), Span(to.0 - from.0));
                    vec![format!("at {from} slow {target} by {by} for {length}")]
                }
            },
            Kind::Isolate => vec![format!("at {from} isolate {target}"), format!("at {to} heal")],
        }
    }
}

/// Each fault of each part and region. Of a part with several nodes, the first instance, the first
/// primary and the first replica also fail alone.
pub fn all(design: &Design) -> Vec<Fault> {
    let mut servers = design.instances();
    servers.retain(|it| it.duty != Duty::Controls && design.parts[it.part].kind != PartKind::Users);
    let mut targets = Vec::new();
    for (id, part) in design.parts.iter().enumerate() {
        let nodes: Vec<&Instance> =
            servers.iter().filter(|it| it.part == id || it.region == Some(id)).collect();
        if nodes.is_empty() {
            continue;
        }
        let is_single = nodes.len() == 1 || part.kind == PartKind::Region;
        let times_us = nodes.iter().map(|node| design.parts[node.part].get(Setting::Time));
        let stall = Slowness::Stall(times_us.fold(STALL_MIN_US, u64::max).min(SECOND_US));
        for node in nodes.iter().filter(|_| !is_single) {
            if matches!(node.duty, Duty::Serves(0) | Duty::Stores { shard: 0, copy: 0 | 1 }) {
                targets.push((&node.name, true, stall.clone()));
            }
        }
        targets.push((&part.name, is_single, slow_work(design, id).unwrap_or(stall)));
    }
    let faults = |(target, is_single, slowness): (&String, bool, Slowness)| {
        [Kind::Crash, Kind::Slow, Kind::Isolate].map(|kind| Fault {
            kind,
            target: target.clone(),
            slowness: slowness.clone(),
            is_single,
        })
    };
    targets.into_iter().flat_map(faults).collect()
}

/// Slows a part down by its settings, if they give the time of all its work.
fn slow_work(design: &Design, id: PartId) -> Option<Slowness> {
    let part = &design.parts[id];
    let stages = design.handlers.iter().filter(|it| it.part == id).flat_map(|it| &it.stages);
    let has_own_times = stages.flat_map(Stage::steps).any(|step| step.time_us.is_some());
    let times = [Setting::P99, Setting::Time].into_iter().filter(|it| part.is_on(*it));
    (part.kind != PartKind::Region && part.is_on(Setting::Time) && !has_own_times)
        .then(|| Slowness::Work(times.map(|it| (it, part.get(it))).collect()))
}

/// The times of every run, which are all multiples of the interval.
pub struct Schedule {
    pub interval_us: u64,
    pub from_us: u64,
    pub to_us: u64,
    /// How long requests that began during a fault can still fail after it.
    pub grace_us: u64,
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
            is_too_short: to_us - from_us < enough_us || timeout_us.max(detection_us) > WAIT_MAX_US,
            end_us: to_us + grace_us + 10 * interval_us,
        }
    }
}
