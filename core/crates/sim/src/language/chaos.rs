//! Expands a `chaos` line into a list of timed actions. Faults come and go with quiet periods
//! between them, as in TigerBeetle's VOPR.
//!
//! The list depends only on the line, the scenario's settings and earlier `traitor` lines, and
//! never on the state of a run, so writing it out gives the same run. Changing the number or the
//! order of the random draws here changes the run of every scenario with a `chaos` line.

use super::TRAITOR;
use super::tree::*;
use crate::declare::Declaration;
use crate::design::{Call, Duty, Roster};
use crate::draw::Purpose;
use crate::rng::Rng;
use alloc::vec;
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;

/// When the faults stop if the scenario has neither `until` nor `end`.
pub(super) const DEFAULT_UNTIL_US: u64 = 60_000_000;
/// What counts as the latency of a design, whose timeouts are far longer than its network takes.
const DESIGN_UNIT_US: u64 = 100_000;
/// A `chaos` line stops adding faults once it has generated this many actions.
pub const CHAOS_ACTIONS_MAX: usize = 10_000;

/// The faults that `chaos` never injects. Delivery order is a property of the transport rather than
/// a fault, and the others need a particular message, which is not known before the run.
pub const NEVER_DRAWN: [&str; 4] = ["order", "drop", "hold", "delay"];

/// Each kind of fault, with the mean quiet period between two such faults at intensity 1, as a
/// multiple of the maximum latency.
const KINDS: [(ChaosKind, u64); 6] = [
    (ChaosKind::Crash, 120),
    (ChaosKind::Partition, 200),
    (ChaosKind::Pause, 120),
    (ChaosKind::Clock, 300),
    (ChaosKind::Disk, 200),
    (ChaosKind::Link, 150),
];

/// The actions that the scenario's `chaos` line generates, each with its time in µs and sorted by
/// time. The list is empty if there is no such line.
pub fn expand(scenario: &Scenario, declaration: &Declaration) -> Vec<(u64, Action)> {
    let Some((_, chaos)) = scenario.chaos() else { return Vec::new() };
    let until_us = chaos.until_us.or(scenario.end_us()).unwrap_or(DEFAULT_UNTIL_US);
    let seed = chaos.seed.unwrap_or(scenario.seed());
    // The services of guest nodes are part of the test, and never fail.
    let services =
        if declaration.has_guests() { Vec::new() } else { scenario.services(declaration) };
    let mut plan = Plan {
        scenario,
        declaration,
        chaos,
        servers: u64::from(scenario.nodes()),
        nodes: u64::from(scenario.nodes()) + services.len() as u64,
        names: [scenario.server_names(declaration), services].concat(),
        clients: if declaration.has_guests() {
            Vec::new()
        } else {
            scenario.client_names(declaration)
        },
        unit_us: scenario.latency().high.max(if scenario.is_design() {
            DESIGN_UNIT_US
        } else {
            1_000
        }),
        design: scenario.roster().map(|roster| (roster.design().calls(), roster)),
        outages: Vec::new(),
        actions: Vec::new(),
    };
    let is_enabled = |kind: &ChaosKind| chaos.kinds.is_empty() || chaos.kinds.contains(kind);
    if is_enabled(&ChaosKind::Crash) {
        plan.traitors(&mut Rng::new(seed, Purpose::Chaos, 100), until_us);
    }
    let mut generators: Vec<Generator> = Vec::new();
    for (stream, (kind, quiet_latencies)) in
        (1u64..).zip(KINDS).filter(|(_, (kind, _))| is_enabled(kind))
    {
        let quiet_us = plan.unit_us * quiet_latencies / u64::from(chaos.intensity);
        let mut rng = Rng::new(seed, Purpose::Chaos, stream);
        let next_us = chaos.from_us + round_to_ms(rng.between(quiet_us / 4, quiet_us * 7 / 4));
        generators.push(Generator { kind, rng, next_us, quiet_us });
    }
    // Faults of all kinds are generated in time order, because whether a fault leaves a majority
    // depends on the earlier ones.
    while let Some(generator) = generators.iter_mut().min_by_key(|generator| generator.next_us) {
        if generator.next_us >= until_us || plan.actions.len() >= CHAOS_ACTIONS_MAX {
            break;
        }
        let from_us = generator.next_us;
        let latencies_max = *generator.rng.pick(&[10, 20, 40]);
        let duration_us = round_to_ms(plan.unit_us * generator.rng.between(2, latencies_max));
        plan.fault(generator.kind, &mut generator.rng, from_us, from_us + duration_us);
        let quiet_us =
            round_to_ms(generator.rng.between(generator.quiet_us / 4, generator.quiet_us * 7 / 4));
        generator.next_us = from_us + duration_us + quiet_us;
    }
    plan.actions.order_by_key(|(time_us, _)| *time_us);
    plan.actions
}

/// Rounds a duration down to whole milliseconds, but to at least one, so that it is easy to read.
fn round_to_ms(us: u64) -> u64 {
    (us / 1_000).max(1) * 1_000
}

/// The generator for one kind of fault.
struct Generator {
    kind: ChaosKind,
    rng: Rng,
    /// When its next fault begins.
    next_us: u64,
    /// The mean time between the end of one fault and the start of the next.
    quiet_us: u64,
}

/// The schedule of faults while it is being generated.
struct Plan<'a> {
    scenario: &'a Scenario,
    declaration: &'a Declaration,
    chaos: &'a Chaos,
    servers: u64,
    /// The number of servers and services.
    nodes: u64,
    /// The servers, and then the services.
    names: Vec<NodeName>,
    clients: Vec<NodeName>,
    /// A design's calls and nodes.
    design: Option<(Vec<Call>, Roster)>,
    /// The maximum latency, and at least 1 ms. The durations of faults are multiples of it.
    unit_us: u64,
    /// Each node that a fault takes out of service, with the start and end of that outage in µs.
    outages: Vec<(NodeName, u64, u64)>,
    actions: Vec<(u64, Action)>,
}

fn only(name: NodeName) -> Selector {
    Selector::Names(vec![name])
}

impl Plan<'_> {
    /// The node with this number, counting from 1 through the servers and then the services.
    fn node(&self, number: u64) -> NodeName {
        self.names[number as usize - 1].clone()
    }

    /// Turns servers into traitors, if the protocol has a parameter `traitors`. Together with the
    /// scenario's earlier ones, there are at most that many, and fewer than a third of the servers.
    fn traitors(&mut self, rng: &mut Rng, until_us: u64) {
        let mut parameters = self.declaration.parameters.iter();
        let Some(parameter) = parameters.find(|it| it.name == "traitors") else { return };
        let traitors_max = match self.scenario.parameter(parameter.name) {
            Some(Value::Count(count)) => count,
            _ => parameter.default.0,
        };
        let mut loyal: Vec<NodeName> = (1..=self.servers).map(|number| self.node(number)).collect();
        for (_, kind) in self.scenario.lines() {
            // Later lines are not counted, because the past must not depend on them.
            if let Kind::At { time_us, action } = kind
                && *time_us <= self.chaos.from_us
                && let Action::Tell(target, command) = action
                && command.name.starts_with(TRAITOR)
            {
                // Which node a word such as `leader` selects is not known in advance.
                let Selector::Names(names) = target else { return };
                loyal.retain(|name| !names.contains(name));
            }
        }
        let scripted = self.servers - loyal.len() as u64;
        let remaining = traitors_max.min((self.servers - 1) / 3).saturating_sub(scripted);
        let commands = self.declaration.orders.iter();
        let behaviours: Vec<_> =
            commands.filter(|it| it.name.starts_with(TRAITOR) && it.arguments.is_empty()).collect();
        if behaviours.is_empty() || self.chaos.from_us >= until_us {
            return;
        }
        // The larger of two draws, because a run without traitors shows little.
        for _ in 0..rng.between(0, remaining).max(rng.between(0, remaining)) {
            let traitor = loyal.swap_remove(rng.between(0, loyal.len() as u64 - 1) as usize);
            let command =
                CommandCall { name: rng.pick(&behaviours).name.into(), arguments: Vec::new() };
            self.actions.push((self.chaos.from_us, Action::Tell(only(traitor), command)));
        }
    }

    /// False for a fault that the protocol does not tolerate, unless the line has `beyond-model`.
    fn allows(&self, action: &Action) -> bool {
        self.chaos.beyond_model
            || action.fault().is_none_or(|it| it.is_tolerated(self.declaration, self.scenario))
    }

    /// Adds an action if it is allowed, and returns whether it is.
    fn add(&mut self, time_us: u64, action: Action) -> bool {
        let is_allowed = self.allows(&action);
        if is_allowed {
            self.actions.push((time_us, action));
        }
        is_allowed
    }

    /// The nodes that are out of service at any time in this period.
    fn out_between(&self, from_us: u64, to_us: u64) -> Vec<NodeName> {
        let mut names: Vec<NodeName> = Vec::new();
        for (name, start_us, end_us) in &self.outages {
            if *start_us <= to_us && *end_us >= from_us && !names.contains(name) {
                names.push(name.clone());
            }
        }
        names
    }

    /// Records an outage of these nodes and returns true. It refuses if one of them is already out
    /// in that period, or if `keep-majority` is set and no majority of servers would be left.
    fn take_out(&mut self, names: &[NodeName], from_us: u64, to_us: u64) -> bool {
        let out = self.out_between(from_us, to_us);
        let prefix = self.declaration.roles.first().map(|role| role.prefix);
        let is_server = |name: &&NodeName| {
            name.numbered().map(|it| it.prefix) == prefix || self.declaration.runs_designs()
        };
        let servers = |names: &[NodeName]| names.iter().filter(is_server).count() as u64;
        let remaining = self.servers.saturating_sub(servers(&out) + servers(names));
        let too_few = self.chaos.keep_majority && remaining <= self.servers / 2;
        if too_few || names.iter().any(|name| out.contains(name)) {
            return false;
        }
        self.outages.extend(names.iter().map(|name| (name.clone(), from_us, to_us)));
        true
    }

    fn fault(&mut self, kind: ChaosKind, rng: &mut Rng, from_us: u64, to_us: u64) {
        match kind {
            ChaosKind::Crash => self.crash(rng, from_us, to_us),
            ChaosKind::Partition => self.partition(rng, from_us, to_us),
            ChaosKind::Pause => self.pause(rng, from_us, to_us),
            ChaosKind::Clock => self.clock(rng, from_us, to_us),
            ChaosKind::Disk => self.disk(rng, from_us, to_us),
            ChaosKind::Link => self.link(rng, from_us, to_us),
        }
    }

    /// Picks the nodes to crash or pause: usually one, sometimes two, and occasionally all of them
    /// or a client.
    fn victims(&self, rng: &mut Rng) -> Vec<NodeName> {
        let first = rng.between(1, self.nodes);
        let second = rng.between(1, self.nodes);
        let roll = rng.between(1, 100);
        let mut numbers = match roll {
            1..=8 => {
                return self.clients.first().map_or(vec![self.node(first)], |_| {
                    let index = (first + second) as usize % self.clients.len();
                    vec![self.clients[index].clone()]
                });
            }
            // In a design, a whole region or part fails together.
            9..=24 if let Some((_, roster)) = &self.design => {
                let (servers, one) =
                    (&roster.instances()[..self.nodes as usize], first as usize - 1);
                let region = servers[one].region.filter(|_| roll <= 16);
                let together = (1..).zip(servers).filter(|(_, it)| match region {
                    Some(_) => it.region == region,
                    None => it.part == servers[one].part,
                });
                together.map(|(number, _)| number).collect()
            }
            9..=14 => (1..=self.nodes).collect(),
            15..=30 if second != first => vec![first, second],
            _ => vec![first],
        };
        numbers.order();
        numbers.into_iter().map(|number| self.node(number)).collect()
    }

    fn crash(&mut self, rng: &mut Rng, from_us: u64, to_us: u64) {
        let names = self.victims(rng);
        let roll = rng.between(0, 9);
        let is_client = names.iter().all(|name| self.clients.contains(name));
        if !is_client && !self.take_out(&names, from_us, to_us) {
            return;
        }
        let target = Selector::Names(names);
        let wiped = roll >= 8 && !is_client && self.add(from_us, Action::Wipe(target.clone()));
        if !wiped {
            let stop = if roll < 5 { Action::Crash } else { Action::Kill };
            self.add(from_us, stop(target.clone()));
        }
        self.add(to_us, Action::Restart(target));
    }

    fn pause(&mut self, rng: &mut Rng, from_us: u64, to_us: u64) {
        let names = self.victims(rng);
        let roll = rng.between(0, 9);
        let by_us = round_to_ms(self.unit_us * rng.between(5, 100) / 100);
        let is_client = names.iter().all(|name| self.clients.contains(name));
        if !is_client && !self.take_out(&names, from_us, to_us) {
            return;
        }
        let (target, span_us) = (Selector::Names(names), Some(to_us - from_us));
        let action = match roll {
            0..=4 => Action::Pause(target, span_us),
            5 | 6 => Action::Suspend(target, span_us),
            _ => Action::Slow(target, by_us, span_us),
        };
        self.add(from_us, action);
    }

    fn partition(&mut self, rng: &mut Rng, from_us: u64, to_us: u64) {
        let alone = rng.between(1, self.nodes);
        let isolate = rng.percent(35);
        let sides: Vec<bool> = (0..self.nodes).map(|_| rng.percent(50)).collect();
        let side_of = |number: u64| {
            if isolate { number == alone } else { sides[number as usize - 1] }
        };
        let (smaller, larger): (Vec<u64>, Vec<u64>) = (1..=self.nodes).partition(|&n| side_of(n));
        let (smaller, larger) =
            if smaller.len() <= larger.len() { (smaller, larger) } else { (larger, smaller) };
        let client_moves = rng.percent(40);
        if smaller.is_empty() {
            return;
        }
        let names = |numbers: &[u64]| numbers.iter().map(|&n| self.node(n)).collect::<Vec<_>>();
        let (mut smaller, larger) = (names(&smaller), names(&larger));
        if !self.take_out(&smaller, from_us, to_us) {
            return;
        }
        // A client on the minority side keeps a leader there busy. Other clients reach everyone.
        smaller.extend(self.clients.first().filter(|_| client_moves).cloned());
        let groups = vec![Selector::Names(smaller), Selector::Names(larger)];
        self.add(from_us, Action::Partition(groups));
        self.add(to_us, Action::Heal(None));
    }

    fn clock(&mut self, rng: &mut Rng, from_us: u64, to_us: u64) {
        let target = only(self.node(rng.between(1, self.nodes)));
        let roll = rng.between(0, 9);
        let ppm = 1_000 * (rng.small(199) as i32 + 1);
        let by_us = 10_000 * (rng.small(499) as i64 + 1);
        let is_negative = rng.percent(50);
        match roll {
            0..=5 => {
                let ppm = if is_negative { -ppm } else { ppm };
                if self.add(from_us, Action::Drift(target.clone(), ppm)) {
                    self.add(to_us, Action::Drift(target, 0));
                }
            }
            6 | 7 => {
                let by_us = if is_negative { -by_us } else { by_us };
                self.add(from_us, Action::Step(target, by_us));
            }
            _ => {
                let by_us = by_us / 100;
                let by_us = if is_negative { -by_us } else { by_us };
                self.add(from_us, Action::Slew(target, by_us, 500));
            }
        }
    }

    fn disk(&mut self, rng: &mut Rng, from_us: u64, to_us: u64) {
        let name = self.node(rng.between(1, self.nodes));
        let roll = rng.between(0, 19);
        let by_us = round_to_ms(self.unit_us * rng.between(10, 300) / 100);
        let (target, span_us) = (only(name.clone()), Some(to_us - from_us));
        match roll {
            0..=7 => {
                self.add(from_us, Action::Disk(target, DiskFault::Slow(by_us), span_us));
            }
            8..=11 => {
                // A torn write shows only if the power fails during the fault.
                if self.take_out(&[name], from_us, to_us) {
                    self.add(from_us, Action::Disk(target.clone(), DiskFault::Tears, span_us));
                    let midpoint_us = from_us + round_to_ms((to_us - from_us) / 2);
                    self.add(midpoint_us, Action::Crash(target.clone()));
                    self.add(to_us, Action::Restart(target));
                }
            }
            12..=15 => {
                let fault = if roll < 14 { DiskFault::Fails } else { DiskFault::Full };
                if self.take_out(&[name], from_us, to_us) {
                    self.add(from_us, Action::Disk(target.clone(), fault, span_us));
                    self.add(to_us, Action::Restart(target));
                }
            }
            16 => {
                // A server that finds a corrupt record never starts again, so corrupt only one.
                let is_corruption = |(_, action): &(u64, Action)| {
                    matches!(action, Action::Disk(_, DiskFault::Corrupts(_), _))
                };
                let corruption = Action::Disk(target, DiskFault::Corrupts(0), None);
                if self.allows(&corruption)
                    && !self.actions.iter().any(is_corruption)
                    && self.take_out(&[name], from_us, u64::MAX)
                {
                    self.add(from_us, corruption);
                }
            }
            _ => {
                self.add(from_us, Action::Disk(target, DiskFault::Lies, span_us));
            }
        }
    }

    /// The numbers of two nodes of a design that talk to each other, as most pairs never do: a
    /// caller and its callee, or two nodes of a database.
    fn used_link(&self, rng: &mut Rng) -> Option<(u64, u64)> {
        let (calls, roster) = self.design.as_ref().filter(|(calls, _)| !calls.is_empty())?;
        let call = *rng.pick(calls);
        let nodes = |part| (1..).zip(roster.instances()).filter(move |(_, it)| it.part == part);
        let has_replicas =
            nodes(call.to).any(|(_, it)| matches!(it.duty, Duty::Stores { copy: 1.., .. }));
        let from = if has_replicas && rng.percent(50) { call.to } else { call.from };
        let mut pick = |part, except| {
            let numbers = nodes(part).map(|(number, _)| number).filter(|number| *number != except);
            *rng.pick(&numbers.collect::<Vec<u64>>())
        };
        let callee = pick(call.to, 0);
        Some((callee, pick(from, callee)))
    }

    fn link(&mut self, rng: &mut Rng, from_us: u64, to_us: u64) {
        let ends = self.nodes + self.clients.len() as u64;
        if ends < 2 {
            return;
        }
        // At least one end is a server or a service, because clients do not talk to each other.
        let (server, other) = (rng.between(1, self.nodes), rng.between(1, ends - 1));
        let other = if other >= server { other + 1 } else { other };
        let (server, other) = self.used_link(rng).unwrap_or((server, other));
        let (first, second) = if rng.percent(50) { (server, other) } else { (other, server) };
        let (roll, ppm) = (rng.between(0, 19), 10_000 * (rng.small(39) as u32 + 1));
        let factor = rng.between(2, 20);
        let name = |number: u64| match number.checked_sub(self.nodes + 1) {
            None => self.node(number),
            Some(index) => self.clients[index as usize].clone(),
        };
        let (a, b) = (name(first), name(second));
        let setting = match roll {
            0..=7 => {
                // A cut counts as an outage, because two cuts can leave no server with a majority.
                let isolated: Vec<NodeName> =
                    if first <= self.nodes { vec![a.clone()] } else { Vec::new() };
                if !self.take_out(&isolated, from_us, to_us) {
                    return;
                }
                self.add(from_us, Action::Cut { a: a.clone(), b: b.clone(), both: roll < 4 });
                self.add(to_us, Action::Heal(Some((a, b))));
                return;
            }
            8..=11 => {
                let span_us = Some(to_us - from_us);
                self.add(from_us, Action::Clog { a, b, both: roll < 10, span_us });
                return;
            }
            12 | 13 => LinkSetting::Loss(ppm),
            14 => LinkSetting::Duplicate(ppm),
            15 => LinkSetting::Reorder(ppm),
            16 => LinkSetting::Bandwidth(1_000 * rng.between(1, 20)),
            _ => {
                let range = Range { low: self.unit_us, high: self.unit_us * factor };
                let spread = if roll == 17 { Spread::Heavy } else { Spread::Uniform };
                LinkSetting::Latency(range, spread)
            }
        };
        let link = Link { from: a, to: b };
        if self.add(from_us, Action::Network(Some(link.clone()), setting)) {
            let initial = self.scenario.initial_link_setting(Some(&link), setting);
            self.add(to_us, Action::Network(Some(link), initial));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::parse;
    use super::super::sample::RAFT;
    use super::*;
    use crate::test_seeds::fixed_seeds;

    #[test]
    fn chaos_injects_every_fault_except_those_in_never_drawn() {
        let mut drawn: Vec<&str> = Vec::new();
        for seed in fixed_seeds(0..40) {
            let text = alloc::format!(
                "protocol raft\nnodes 5\nchaos seed={seed} intensity=10 beyond-model\n"
            );
            let scenario = parse(&text, &[&RAFT]).expect("parses");
            let actions = expand(&scenario, &RAFT);
            let faults = actions.iter().filter_map(|(_, action)| action.fault());
            drawn.extend(faults.map(|fault| fault.word));
        }
        for fault in crate::faults::FAULTS {
            assert_eq!(
                drawn.contains(&fault.word),
                !NEVER_DRAWN.contains(&fault.word),
                "{fault:?}"
            );
        }
    }
}
