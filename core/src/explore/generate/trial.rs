//! Generic random scenarios, which need only a protocol's declaration. The latencies and timeouts
//! are drawn in the ratios that a synchronous system needs, and the `chaos` line is written out as
//! single faults. The faults either stay within the protocol's fault model or go beyond it, so that
//! a promise can be tested both where it holds and where it does not.

use super::design::design_text;
use crate::declare::{
    Argument, CheckKind, Declaration, FaultModel, LOST_DISKS, Operation, Parameter, Unit,
};
use crate::draw::Purpose;
use crate::faults::FAULTS;
use crate::kit::Scale;
use crate::language::*;
use crate::language::{Draft, expand, parse};
use crate::protocols::{DECLARATIONS, find};
use crate::rng::Rng;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// Which faults a [`Trial`] draws.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum System {
    /// Only those that the protocol declares it tolerates.
    Calm,
    /// All faults, except disks that are wiped or that lie about a sync.
    Wild,
}

/// A generator of random scenarios for any protocol.
#[derive(Clone, Copy, Debug)]
pub struct Trial<'a> {
    /// The protocol's name.
    pub protocol: &'a str,
    /// Scenario lines that are the same for all seeds, such as `set mode async`.
    pub lines: &'a str,
    /// Bugs to switch on.
    pub bugs: &'a [&'a str],
    /// Which faults to draw.
    pub system: System,
    /// The minimum and maximum number of servers.
    pub nodes: (u64, u64),
}

impl Trial<'_> {
    /// The scenario for this seed, as text.
    pub fn text(&self, seed: u64) -> String {
        let mut rng = Rng::new(seed, Purpose::Generate, 200);
        let unit_us = *rng.pick(&[5_000, 10_000, 20_000]);
        let latency_us = (unit_us, unit_us * rng.between(10, 20) / 10);
        // The system is synchronous: a live node is heard from within one heartbeat interval plus
        // one message delay.
        let heartbeat_us = latency_us.1 * rng.between(10, 25) / 10;
        let timeout_min_us =
            (heartbeat_us + latency_us.1) * rng.between(11, 20) / 10 + 2 * latency_us.1;
        let timeout_max_us = timeout_min_us * rng.between(10, 20) / 10;
        let round_trip_us = 2 * latency_us.1 + latency_us.0;
        let bugs = if self.bugs.is_empty() {
            String::new()
        } else {
            format!(" with bug {}", self.bugs.join(", "))
        };
        let declaration = DECLARATIONS.iter().find(|it| it.name == self.protocol);
        if declaration.is_some_and(|it| it.runs_designs()) {
            let header = format!("protocol {}{bugs}\n{}", self.protocol, self.lines);
            return self.expand_chaos(&design_text(&header, seed));
        }
        let mut text = format!(
            "protocol {}{bugs}\nnodes {}\nseed {seed}\nlatency {}us..{}us\ndisk {}us..{}us\n",
            self.protocol,
            rng.between(self.nodes.0, self.nodes.1),
            latency_us.0,
            latency_us.1,
            unit_us / 100,
            unit_us / *rng.pick(&[10, 2]),
        );
        text += self.lines;
        text.push('\n');
        let client_timeout_us = latency_us.1 * rng.between(5, 15);
        let has_services = declaration.is_some_and(|declaration| !declaration.services.is_empty());
        for param in find(self.protocol).map_or(&[][..], |it| it.declaration.parameters) {
            let exactly = |us: u64| (us, us);
            let (from_us, to_us) = match param.scale {
                Scale::UpToMinLatency => (0, latency_us.0),
                Scale::MinLatency => exactly(latency_us.0),
                Scale::MaxLatencies(times) => exactly(times * latency_us.1),
                Scale::RoundTrip => exactly(round_trip_us),
                Scale::Heartbeat => exactly(heartbeat_us),
                Scale::MinTimeout => exactly(timeout_min_us),
                Scale::TimeoutRange => (timeout_min_us, timeout_max_us),
                Scale::MaxTimeouts(times) => exactly(times * timeout_max_us),
                Scale::ClientTimeouts(times) => exactly(times * client_timeout_us),
                _ => continue,
            };
            let name = param.name;
            if !self.sets(name) {
                text += &format!("set {name} {from_us}us..{to_us}us\n");
            }
        }
        let has_operations =
            declaration.is_some_and(|declaration| !declaration.operations.is_empty());
        let clients = rng.between(1, 3);
        for client in (1..=clients).filter(|_| has_operations) {
            let every_us = latency_us.1 * rng.between(2, 20) / 2;
            text += &format!("client c{client} every {every_us}us {}\n", self.operations(&mut rng));
        }
        let chaos_kinds: Vec<&str> = ["crash", "partition", "pause", "clock", "disk", "link"]
            .into_iter()
            .filter(|_| rng.percent(50))
            .collect();
        let chaos_from_us = unit_us * 100;
        // A protocol that uses a service, such as a lock with its store, needs a longer run.
        let length_factor = if has_services { 5 } else { 1 };
        text += &format!(
            "chaos intensity={} {} from {chaos_from_us}us until {}us\nend {}us\n",
            rng.between(1, 10),
            chaos_kinds.join(" "),
            unit_us * 900 * length_factor,
            unit_us * 1_000 * length_factor
        );
        let mut draft = Draft::new(&text);
        if let Some(registered) = find(self.protocol) {
            (registered.adjust)(&mut draft, latency_us.1, &mut rng);
        }
        self.expand_chaos(&draft.to_string())
    }

    /// A client's workload: key-value operations if the protocol has them, or else all of its
    /// operations.
    fn operations(&self, rng: &mut Rng) -> String {
        let declaration = DECLARATIONS.iter().find(|it| it.name == self.protocol);
        let declared = declaration.map_or(&[][..], |declaration| declaration.operations);
        if declared.iter().any(|operation| operation.name == "put") {
            let workload = key_value_workload(rng);
            let appends = declared.iter().any(|operation| operation.name == "append");
            return if appends { workload } else { workload.replace("append", "put") };
        }
        // An operation with two keys appears with them in both orders.
        let form = |operation: &Operation, keys: [&str; 2]| {
            let is_key = |argument: &&Argument| **argument == Argument::Key;
            let count = operation.arguments.iter().filter(is_key).count().min(2);
            let words = core::iter::once(operation.name).chain(keys.into_iter().take(count));
            words.collect::<Vec<_>>().join(" ")
        };
        let mut forms: Vec<String> =
            declared.iter().map(|operation| form(operation, ["x", "y"])).collect();
        let has_two_keys = |operation: &&Operation| {
            operation.arguments.iter().filter(|argument| **argument == Argument::Key).count() > 1
        };
        forms.extend(
            declared.iter().filter(has_two_keys).map(|operation| form(operation, ["y", "x"])),
        );
        forms.join(" or ")
    }

    /// Whether the trial's own lines set this parameter.
    fn sets(&self, parameter: &str) -> bool {
        self.lines.lines().any(|line| line.split(' ').nth(1) == Some(parameter))
    }

    /// Replaces the `chaos` line with the faults that it draws in this trial's system.
    fn expand_chaos(&self, text: &str) -> String {
        let Some(declaration) = DECLARATIONS.iter().find(|it| it.name == self.protocol) else {
            return text.to_string();
        };
        let Ok(scenario) = parse(text, DECLARATIONS) else { return text.to_string() };
        // A protocol that stores nothing gets no disk faults, because they would have no effect.
        let mut disk_faults = FAULTS.iter().filter(|fault| fault.kind == ChaosKind::Disk);
        let untolerated = declaration.faults.beyond;
        let stores_nothing =
            disk_faults.all(|fault| untolerated.iter().any(|b| b.fault == fault.word));
        let beyond = if stores_nothing { untolerated } else { LOST_DISKS };
        let wild = FaultModel { beyond, ..declaration.faults };
        let faults = if self.system == System::Wild { wild } else { declaration.faults };
        let model = Declaration { faults, ..**declaration };
        let mut out = scenario.clone();
        out.statements.retain(|statement| !matches!(statement.kind, Kind::Chaos(_)));
        let line = |(time_us, action)| Statement::new(Kind::At { time_us, action });
        out.statements.extend(expand(&scenario, &model).into_iter().map(line));
        out.to_string()
    }
}

fn key_value_workload(rng: &mut Rng) -> String {
    const FORMS: &[&str] = &["put x", "get x", "get x", "append x", "append y", "get y"];
    let chosen: Vec<&str> = FORMS.iter().copied().filter(|_| rng.percent(50)).collect();
    if chosen.is_empty() { "append x or get x".to_string() } else { chosen.join(" or ") }
}

fn is_client_tries(parameter: &Parameter) -> bool {
    parameter.name == crate::kit::client_tries(1).name
}

/// The scenario for a protocol without hints.
pub(super) fn generic_scenario(protocol: &str, seed: u64, bugs: &[String]) -> Scenario {
    let mut rng = Rng::new(seed, Purpose::Generate, 9);
    let mut lines = String::new();
    let declared = DECLARATIONS.iter().find(|it| it.name == protocol);
    for parameter in declared.map_or(&[][..], |it| it.parameters) {
        if let Unit::Choice(words) = parameter.unit {
            lines.push_str(&format!("set {} {}\n", parameter.name, rng.pick(words)));
        }
    }
    // Vary the numeric parameters for which a single value would exercise little.
    let mut sample_rng = Rng::new(seed, Purpose::Generate, 25);
    for param in find(protocol).map_or(&[][..], |it| it.declaration.parameters) {
        let Some(sample) = param.sample else { continue };
        for _ in 0..sample.skip {
            sample_rng.pick(sample.values);
        }
        lines.push_str(&format!("set {} {}\n", param.name, sample_rng.pick(sample.values)));
    }
    let bugs: Vec<&str> = bugs.iter().map(String::as_str).collect();
    // In an asynchronous system, only the checks that need no timing assumption are promised, and
    // they must survive any fault. A protocol without a table of promises promises every check, but
    // only within its fault model.
    let has_promises = declared.is_some_and(|it| !it.promises.is_empty());
    let is_asynchronous = rng.percent(50);
    let system = if is_asynchronous && has_promises { System::Wild } else { System::Calm };
    if is_asynchronous {
        lines.push_str("timing asynchronous\n");
    }
    let checks_linearizability = declared
        .is_some_and(|it| it.checks.iter().any(|check| check.kind() == CheckKind::Linearizability));
    if (!has_promises || !checks_linearizability)
        && declared.is_some_and(|it| it.parameters.iter().any(is_client_tries))
    {
        // Few enough tries that a client sometimes gives up.
        lines.push_str(&format!("set client-tries {}\n", rng.pick(&[2, 3, 5, 20])));
    }
    let (nodes_min, nodes_max) =
        declared.map_or((2, 5), |it| (u64::from(it.nodes.0.max(2)), u64::from(it.nodes.1.min(5))));
    let trial = Trial {
        protocol,
        lines: lines.trim_end(),
        bugs: &bugs,
        system,
        nodes: (nodes_min, nodes_max),
    };
    parse(&trial.text(seed), DECLARATIONS).unwrap_or_default()
}
