//! Writes the scenario for each seed of a test.

use crate::Harness;
use crate::clients::{is_store, survival};
use crate::library::OPERATION;
use crate::properties::{Property, When};
use crate::run_name::RunName;
use crate::workload::{CHOICE_MAX, Call};
use happens_before::declare::Declaration;
use happens_before::draw::{Purpose, between, draw};
use happens_before::explore::vary::{Sampler, Scope, Stream};
use happens_before::language::{
    Action, Kind, ProtocolLine, SCENARIO_LINES_MAX, Scenario, Span, Statement, expand, parse,
    set_seed,
};
use happens_before::world::Protocol;
use std::ops::Range;
use std::time::Duration;

/// The most operations in a run. Each is a line, and the faults need lines too.
const OPERATIONS_MAX: u64 = SCENARIO_LINES_MAX as u64 / 10 * 9;

impl<P: Protocol> Harness<P> {
    /// Whether the test's scenario is one that a failure has printed, with its title and its seed. It
    /// was shrunk to show one bug, so it need not exercise anything else.
    pub(crate) fn has_kept_scenario(&self) -> bool {
        let scenario = self.own_scenario().and_then(|text| parse(&text, &[Self::DECLARATION]).ok());
        let has =
            |is: fn(&Kind) -> bool| scenario.iter().flat_map(Scenario::lines).any(|it| is(it.1));
        has(|kind| matches!(kind, Kind::Title(_))) && has(|kind| matches!(kind, Kind::Seed(_)))
    }

    /// Fails if the test asks for more operations than a scenario can have.
    pub(crate) fn check_operations(&self) -> Result<(), String> {
        let every_us = self.operations_every_us.filter(|_| self.scenario.is_none());
        let loaded_us = self.settling_us().filter(|_| self.liveness.under_load).unwrap_or(0);
        let count = every_us
            .map_or_default(|every_us| (crate::micros(self.lasting) + loaded_us) / every_us);
        if count <= OPERATIONS_MAX {
            return Ok(());
        }
        let (lasting, every) = (self.lasting, Duration::from_micros(every_us.unwrap_or(0)));
        Err(format!(
            "`.lasting({lasting:?})` and `.operations_every({every:?})` ask for {count} operations in a \
             run, and the limit is {OPERATIONS_MAX}. Use shorter runs with more seeds."
        ))
    }

    /// The seeds that the test names, or else its scenario's seed, or else the default ones.
    pub(crate) fn own_seeds(&self) -> Range<u64> {
        let of_scenario = || {
            let scenario = parse(&self.own_scenario()?, &[Self::DECLARATION]).ok()?;
            let has_seed = scenario.statements.iter().any(|s| matches!(s.kind, Kind::Seed(_)));
            has_seed.then(|| scenario.seed()..scenario.seed().saturating_add(1))
        };
        self.seeds.clone().or_else(of_scenario).unwrap_or(0..100)
    }

    /// The test's own scenario, if it has one, with the test's lines and bugs added.
    fn own_scenario(&self) -> Option<String> {
        let mut lines: Vec<&str> = self.scenario.as_ref()?.lines().collect();
        // The scenario in a report has the test's settings already, and each may appear only once.
        let is_setting_there = |line: &&str| {
            let with_line = [&lines[..], &[*line]].concat().join("\n");
            let is_valid = |text: &str| parse(text, &[Self::DECLARATION]).is_ok();
            lines.contains(line) && !is_valid(&with_line)
        };
        let own = self.lines.iter().flat_map(|it| it.lines());
        let missing: Vec<&str> = own.filter(|line| !is_setting_there(line)).collect();
        lines.extend(missing);
        let text = lines.join("\n") + "\n";
        match parse(&text, &[Self::DECLARATION]) {
            Ok(mut scenario) if !self.bugs.is_empty() => {
                for statement in &mut scenario.statements {
                    let Kind::Protocol(ProtocolLine { bugs, .. }) = &mut statement.kind else {
                        continue;
                    };
                    for bug in &self.bugs {
                        if !bugs.contains(bug) {
                            bugs.push(bug.clone());
                        }
                    }
                }
                // An unknown bug is reported when this text is parsed for its run.
                Some(scenario.to_string())
            }
            _ => Some(text),
        }
    }

    /// How many varied runs each seed has. A test without random faults has none.
    pub(crate) fn own_variations(&self) -> u32 {
        if self.scenario.is_some() || *self.chaos.0.end() == 0 { 0 } else { self.variations }
    }

    /// The scenario of a run. That of a varied run lacks the faults within its scope, which are chosen
    /// while it is played.
    pub(crate) fn scenario_for(&self, name: RunName) -> (String, Option<Scope>) {
        let RunName { number, is_warm, is_paced } = name;
        let seed = number.scenario_seed();
        if let Some(text) = self.own_scenario() {
            return match parse(&text, &[Self::DECLARATION]) {
                Ok(scenario) => (set_seed(&text, &scenario, seed), None),
                Err(_) => (text, None),
            };
        }
        let drawn = |key: u64, low: u64, high: u64| {
            between(draw(seed, Purpose::Generate, &[key]), low, high.max(low))
        };
        let nodes = drawn(0, (*self.nodes.start()).into(), (*self.nodes.end()).into());
        let end_us = crate::micros(self.lasting);
        let bugs = match self.bugs.as_slice() {
            [] => String::new(),
            bugs => format!(" with bug {}", bugs.join(", ")),
        };
        let mut lines = vec![
            format!("scenario \"{}\"", self.name.replace(['"', '\\'], "'")),
            format!("protocol {}{bugs}", P::DECLARATION.name),
            format!("nodes {nodes}"),
            format!("seed {seed}"),
        ];
        let mut sampler = (number.variation > 0).then(|| Sampler::of(seed, Stream::Setup));
        let workloads = self.workloads(sampler.as_mut());
        lines.extend((1..).zip(&workloads).map(|(client, it)| format!("client c{client} {it}")));
        let reader = is_store(P::DECLARATION) && !workloads.is_empty();
        let reader = reader.then(|| (workloads.len() as u16).saturating_add(1));
        lines.extend(reader.map(|reader| format!("client c{reader}")));
        lines.extend(self.lines.iter().cloned());
        let head = lines.join("\n") + "\n";

        let (intensity, kinds) = &self.chaos;
        let settling_us = self.settling_us().max(reader.and(Some(survival::READS_US)));
        let is_unbounded = settling_us.is_some() && !kinds.split(' ').any(|word| word == "until");
        let until = if is_unbounded { format!(" until {}", Span(end_us)) } else { String::new() };
        let chaos = match drawn(1, (*intensity.start()).into(), (*intensity.end()).into()).min(10) {
            0 => String::new(),
            intensity => format!("chaos intensity={intensity} {kinds}{until}\n"),
        };
        let calls = self.calls(seed, nodes, sampler.as_mut());
        let operations: String = calls.iter().map(Call::line).collect();
        let Ok(scenario) = parse(&format!("{head}{chaos}"), &[Self::DECLARATION]) else {
            return (format!("{head}{operations}{chaos}end {}\n", Span(end_us)), None);
        };
        let scope = scenario.chaos().filter(|_| sampler.is_some()).map(|(_, chaos)| {
            let mut scope = Scope::of_chaos(chaos, end_us, &scenario, P::DECLARATION);
            scope.operation = self.operations_every_us.and(Some((OPERATION, CHOICE_MAX)));
            scope.operated.clone_from(&self.hosts.operated);
            scope.spared.clone_from(&self.hosts.spared);
            if is_paced {
                scope.operation_interval_us =
                    self.operations_every_us.unwrap_or(0).saturating_mul(2);
            }
            if is_warm {
                scope.warm_up(seed);
            }
            scope
        });
        // The line adds the other kinds of fault, but does not know which minority a varied run may fail.
        let has_chaos = sampler
            .zip(scope.as_ref())
            .is_none_or(|(mut sampler, scope)| !scope.keeps_majority && sampler.percent(25));
        let (socket_faults, over_us) =
            self.hosts.socket_faults(&scenario, P::DECLARATION, &calls, end_us);
        let chaos = match (has_chaos, self.hosts.spared.is_empty()) {
            (false, _) => String::new(),
            (true, true) => chaos,
            (true, false) => {
                let mut ended = scenario.clone();
                ended.statements.push(Statement::new(Kind::End(end_us)));
                self.hosts.spared_chaos(&ended, P::DECLARATION)
            }
        };
        let text = format!("{head}{operations}{socket_faults}{chaos}");
        let Some(settling_us) = settling_us else {
            return (format!("{text}end {}\n", Span(end_us)), scope);
        };
        let last_us = calls.iter().map(|it| it.time_us).chain(scope.iter().map(|it| it.until_us));
        let last_us = last_us.chain([over_us]);
        // A node whose sync has failed may exit only after the restart that chaos has planned.
        let restart_us = last_us.fold(last_action_us(&scenario, P::DECLARATION), u64::max) + 10_000;
        let (restart_us, last_lines) = match reader {
            Some(reader) => {
                let last_us = restart_us.max(end_us);
                (last_us, survival::last_lines(&scenario, reader, last_us).join("\n"))
            }
            None => (restart_us, format!("at {} restart all", Span(restart_us))),
        };
        let end_us = end_us.max(restart_us + settling_us + 1_000);
        (format!("{text}{last_lines}\nend {}\n", Span(end_us)), scope)
    }

    /// Whether anything in the test demands progress after the faults.
    pub(crate) fn judges_progress(&self) -> bool {
        self.settling_us().is_some() || is_store(P::DECLARATION)
    }

    /// The longest time that a property may take after the last fault, if any waits for that.
    pub(crate) fn settling_us(&self) -> Option<u64> {
        let within_us = |property: &Property| match property.when {
            When::Eventually(within_us) => Some(within_us),
            _ => None,
        };
        self.properties.iter().filter_map(within_us).max()
    }
}

/// When the scenario's last planned action is over.
pub fn last_action_us(scenario: &Scenario, declaration: &Declaration) -> u64 {
    let written = scenario.lines().filter_map(|(_, kind)| match kind {
        Kind::At { time_us, action } => Some((*time_us, action.clone())),
        _ => None,
    });
    let over_us = |(time_us, action): (u64, Action)| match action {
        Action::Pause(_, span_us)
        | Action::Suspend(_, span_us)
        | Action::Slow(_, _, span_us)
        | Action::Disk(_, _, span_us)
        | Action::Clog { span_us, .. } => time_us + span_us.unwrap_or(0),
        _ => time_us,
    };
    written.chain(expand(scenario, declaration)).map(over_us).max().unwrap_or(0)
}
