//! The reduction passes of the shrinker. Each pass is a list of candidate scenarios to try in
//! order. A candidate depends only on the smallest failing scenario so far and on its position in
//! the list. This module never runs a candidate.

use super::reductions::Reductions;
use super::reproduce::Hit;
use crate::explore::freeze::{
    expand_rates, expand_trigger, expand_workloads, is_rate, name_trigger_nodes, resolve_selectors,
    trigger_lines, with_timed_lines,
};
use crate::explore::recording::record;
use crate::language::design_lines::DesignLine;
use crate::language::*;
use crate::protocols::Registered;
use crate::run::expand_chaos;
use alloc::vec::Vec;
use core::mem::discriminant;
use happens_before_sim::design::Setting;

/// One way to make a scenario smaller.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Pass {
    /// Removes the lines after the violation.
    Tail,
    /// Removes sources of faults (`chaos` lines, rates and triggers): first all of a kind, then one
    /// at a time.
    FaultSources,
    /// Replaces the `chaos` line with the faults that it draws.
    Chaos,
    /// Replaces rates with faults of single messages.
    Rates,
    /// Replaces triggers with `at` lines, or narrows them.
    Triggers,
    /// Replaces selectors with node names.
    Selectors,
    /// Removes faults by delta debugging: all, then halves, quarters and so on down to single
    /// lines.
    Faults,
    /// Removes the repairs whose faults are gone.
    IdleRepairs,
    /// Removes clients.
    Clients,
    /// Replaces periodic workloads with single requests.
    Workloads,
    /// Removes requests by delta debugging.
    Requests,
    /// Removes servers.
    Nodes,
    /// Removes settings by delta debugging: latency, disk, parameters and initial logs.
    Settings,
    /// Shortens the gaps between lines.
    Gaps,
    /// Rounds the times of lines.
    Times,
    /// Rounds durations and ranges.
    Values,
    /// Moves the end to soon after the violation.
    End,
}

/// Each phase is a list of passes, which is repeated until none of them helps.
///
/// In the first two phases the scenario keeps its selectors and triggers, so `leader` still means
/// the current leader after other lines are removed. The third freezes the scenario and removes
/// single lines, and the last rounds what is left. The seed never changes, so a report can name one
/// seed for both the failure and its shrunk scenario.
pub(super) const PHASES: &[&[Pass]] = &[
    &[Pass::Tail, Pass::FaultSources, Pass::Faults, Pass::Clients, Pass::Nodes],
    &[Pass::FaultSources, Pass::Faults, Pass::Clients, Pass::Nodes, Pass::Settings, Pass::Gaps],
    &[
        Pass::Chaos,
        Pass::Tail,
        Pass::FaultSources,
        Pass::Rates,
        Pass::Triggers,
        Pass::Selectors,
        Pass::Faults,
        Pass::IdleRepairs,
        Pass::Clients,
        Pass::Workloads,
        Pass::Requests,
        Pass::Nodes,
        Pass::Settings,
    ],
    &[
        Pass::End,
        Pass::Tail,
        Pass::Triggers,
        Pass::Selectors,
        Pass::Faults,
        Pass::IdleRepairs,
        Pass::Clients,
        Pass::Requests,
        Pass::Nodes,
        Pass::Settings,
        Pass::Gaps,
        Pass::Times,
        Pass::Values,
    ],
];

/// The passes that remove what cannot matter. They take only a few runs.
const TIDYING: &[Pass] = &[Pass::Tail, Pass::IdleRepairs];

/// How often the phases may run from the original scenario. The order in which lines are removed
/// decides which minimal scenario is found, and some are much larger than others.
pub(super) const ATTEMPTS_MAX: usize = 7;

/// The units to round to, largest first.
const UNITS_US: &[u64] = &[1_000_000, 100_000, 10_000, 1_000];

/// A position in the list of candidates.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Cursor {
    /// How often shrinking has started again from the original scenario.
    pub attempt: usize,
    /// Index of the phase.
    pub phase: usize,
    /// Index of the pass within it.
    pass: usize,
    /// How many lines delta debugging removes at once, or 0 before it starts.
    chunk_size: usize,
    /// The position within the pass.
    position: usize,
    /// Whether it is in the passes of [`TIDYING`] instead of a phase.
    pub is_tidying: bool,
}

impl Cursor {
    /// The beginning of a phase.
    pub fn of_phase(attempt: usize, phase: usize) -> Cursor {
        Cursor { attempt, phase, ..Cursor::default() }
    }

    /// The beginning of the passes that only tidy.
    pub fn of_tidying() -> Cursor {
        Cursor { is_tidying: true, ..Cursor::default() }
    }

    /// The pass that it is in.
    pub fn pass(self) -> Option<Pass> {
        let passes = if self.is_tidying { TIDYING } else { PHASES.get(self.phase)? };
        passes.get(self.pass).copied()
    }

    /// The next position, for when a candidate is rejected. After an accepted candidate the cursor
    /// stays, because its position now refers to something else.
    pub fn skipped(self) -> Cursor {
        Cursor { position: self.position + self.chunk_size.max(1), ..self }
    }

    fn next_pass(self) -> Cursor {
        Cursor { pass: self.pass + 1, chunk_size: 0, position: 0, ..self }
    }
}

/// The smallest failing scenario so far, and where it fails.
#[derive(Clone, Debug)]
pub(super) struct Best {
    pub scenario: Scenario,
    pub hit: Hit,
}

/// What a pass has at one position.
enum Candidate {
    Try(Scenario),
    Skip,
    PassFinished,
}

/// The first candidate at or after the cursor, with its position. It is `None` at the end of the
/// phase.
pub(super) fn next_candidate(
    best: &Best,
    protocol: &Registered,
    allowed: Reductions,
    mut cursor: Cursor,
) -> Option<(Cursor, Scenario)> {
    while let Some(pass) = cursor.pass() {
        let proposal = match class_removed_by(pass) {
            _ if !allowed.allows(pass) && !cursor.is_tidying => Candidate::PassFinished,
            Some(class) => without_chunk(&best.scenario, class, allowed, &mut cursor),
            None => propose(best, protocol, allowed, pass, cursor.position),
        };
        match proposal {
            // With a shorter recovery or another workload, even a correct program could fail.
            Candidate::Try(scenario)
                if protocol.declaration.has_guests()
                    && !parameters(&scenario).eq(parameters(&best.scenario)) =>
            {
                cursor = cursor.skipped();
            }
            Candidate::Try(scenario) if scenario != best.scenario => {
                return Some((cursor, scenario));
            }
            Candidate::Try(_) | Candidate::Skip => cursor = cursor.skipped(),
            Candidate::PassFinished => cursor = cursor.next_pass(),
        }
    }
    None
}

fn parameters(scenario: &Scenario) -> impl Iterator<Item = &Kind> {
    scenario.lines().map(|(_, kind)| kind).filter(|kind| matches!(kind, Kind::Set { .. }))
}

fn propose(
    best: &Best,
    protocol: &Registered,
    allowed: Reductions,
    pass: Pass,
    position: usize,
) -> Candidate {
    let scenario = &best.scenario;
    let recording = || record(scenario, protocol, best.hit.time_us);
    match pass {
        Pass::Tail if position == 0 => Candidate::Try(without_tail(scenario, best.hit.time_us)),
        Pass::FaultSources => without_fault_source(scenario, allowed, position),
        Pass::Chaos if position == 0 && scenario.chaos().is_some() => {
            let expanded = expand_chaos(scenario, protocol.declaration);
            // The faults belong between the scenario's own lines, in order of time.
            Candidate::Try(with_timed_lines(&expanded, Vec::new()))
        }
        Pass::Rates if position == 0 && scenario.statements.iter().any(|s| is_rate(&s.kind)) => {
            Candidate::Try(expand_rates(scenario, &recording()))
        }
        Pass::Triggers => propose_trigger(best, protocol, allowed, position),
        Pass::Selectors if position == 0 && has_selectors(scenario) => {
            Candidate::Try(resolve_selectors(scenario, &recording()))
        }
        Pass::IdleRepairs => {
            let cleaned = without_idle_settings(resolve_selectors(scenario, &recording()));
            without_idle_lines(scenario, cleaned, position)
        }
        Pass::Clients => match scenario.clients().nth(position).map(|client| client.name) {
            Some(name) => Candidate::Try(scenario.without_client(name)),
            None => Candidate::PassFinished,
        },
        Pass::Workloads if position == 0 && has_workloads(scenario) => {
            Candidate::Try(expand_workloads(scenario, &recording()))
        }
        // A design loses its nodes with its `set` lines.
        Pass::Nodes if !scenario.is_design() => match scenario.nodes().checked_sub(position as u16)
        {
            Some(number) if number > 0 && scenario.nodes() > protocol.declaration.nodes.0 => {
                Candidate::Try(scenario.without_server(protocol.declaration.server(number - 1)))
            }
            _ => Candidate::PassFinished,
        },
        Pass::Gaps => shorter_gap(scenario, position),
        Pass::Times => rounder_time(scenario, position),
        Pass::Values => rounder_value(scenario, allowed, position),
        Pass::End => earlier_end(best, position),
        _ => Candidate::PassFinished,
    }
}

// ---- removing lines ----

#[derive(Clone, Copy, PartialEq, Eq)]
enum Class {
    Fault,
    Request,
    Setting,
    Structure,
}

fn class_removed_by(pass: Pass) -> Option<Class> {
    match pass {
        Pass::Faults => Some(Class::Fault),
        Pass::Requests => Some(Class::Request),
        Pass::Settings => Some(Class::Setting),
        _ => None,
    }
}

fn class(kind: &Kind) -> Class {
    match kind {
        Kind::At { action: Action::Request(..), .. } => Class::Request,
        Kind::At { .. } | Kind::Fate { .. } | Kind::When { .. } | Kind::Chaos(_) => Class::Fault,
        Kind::Network {
            setting: LinkSetting::Loss(_) | LinkSetting::Duplicate(_) | LinkSetting::Reorder(_),
            ..
        } => Class::Fault,
        Kind::Network { .. }
        | Kind::Disk(_)
        | Kind::Timing(_)
        | Kind::Failures(_)
        | Kind::Set { .. }
        | Kind::Design(_)
        | Kind::Log { .. } => Class::Setting,
        _ => Class::Structure,
    }
}

/// Whether a design must keep this line: its parts and steps, the bounds of its checks, and its
/// safeguards. Without a safeguard it would fail for a new and obvious reason.
fn defines_design(kind: &Kind) -> bool {
    use Setting::{Idempotency, Leases, Replication};
    match kind {
        Kind::Design(DesignLine::Set(it)) => {
            matches!(it.setting, Idempotency | Leases | Replication)
        }
        _ => matches!(kind, Kind::Design(_) | Kind::Set { .. }),
    }
}

/// The number of lines that inject faults, as opposed to requests and settings.
pub fn fault_lines(scenario: &Scenario) -> usize {
    scenario.statements.iter().filter(|s| class(&s.kind) == Class::Fault).count()
}

/// Removes `cursor.chunk_size` lines of a class, and halves that size after each pass over them. The
/// first attempt starts from the end, because removing a late line disturbs the run least. Each
/// later one starts further from the end, and so divides the lines into other chunks.
fn without_chunk(
    scenario: &Scenario,
    wanted: Class,
    allowed: Reductions,
    cursor: &mut Cursor,
) -> Candidate {
    let is_design = scenario.is_design();
    let is_removable = |index: &usize| {
        let kind = &scenario.statements[*index].kind;
        class(kind) == wanted
            && !(is_design && defines_design(kind))
            && (wanted != Class::Fault || allowed.may_remove(scenario, kind))
    };
    let mut indices: Vec<usize> = (0..scenario.statements.len()).filter(is_removable).collect();
    indices.reverse();
    if indices.is_empty() {
        return Candidate::PassFinished;
    }
    let skipped = indices.len() * cursor.attempt / ATTEMPTS_MAX;
    indices.rotate_left(skipped);
    if cursor.chunk_size == 0 {
        cursor.chunk_size = indices.len();
    }
    if cursor.position >= indices.len() {
        if cursor.chunk_size == 1 {
            return Candidate::PassFinished;
        }
        cursor.chunk_size =
            cursor.chunk_size.min(indices.len()).div_ceil(2).min(cursor.chunk_size - 1);
        cursor.position = 0;
    }
    let mut is_kept = alloc::vec![true; scenario.statements.len()];
    for &index in indices[cursor.position..].iter().take(cursor.chunk_size) {
        is_kept[index] = false;
    }
    let (mut smaller, mut is_kept) = (scenario.clone(), is_kept.into_iter());
    smaller.statements.retain(|_| is_kept.next() == Some(true));
    Candidate::Try(smaller)
}

/// The scenario with another seed.
pub(super) fn with_seed(scenario: &Scenario, seed: u64) -> Scenario {
    let mut other = scenario.clone();
    other.statements.retain(|statement| !matches!(statement.kind, Kind::Seed(_)));
    let position = other.protocol_line().map_or_default(|(line, _)| line as usize);
    other.statements.insert(position, Statement::new(Kind::Seed(seed)));
    other
}

/// The first positions remove all `chaos` lines, all rates and all triggers. Each later one removes
/// a single such line.
fn without_fault_source(scenario: &Scenario, allowed: Reductions, position: usize) -> Candidate {
    const SOURCES: [fn(&Kind) -> bool; 3] =
        [|kind| matches!(kind, Kind::Chaos(_)), is_rate, |kind| matches!(kind, Kind::When { .. })];
    let may_remove = |kind: &Kind| allowed.may_remove(scenario, kind);
    let mut smaller = scenario.clone();
    if let Some(is_of_kind) = SOURCES.get(position) {
        smaller.statements.retain(|it| !is_of_kind(&it.kind) || !may_remove(&it.kind));
        return Candidate::Try(smaller);
    }
    let is_source = |index: &usize| {
        let kind = &scenario.statements[*index].kind;
        SOURCES.iter().any(|is_of_kind| is_of_kind(kind)) && may_remove(kind)
    };
    match (0..scenario.statements.len()).filter(is_source).nth(position - SOURCES.len()) {
        Some(index) => {
            smaller.statements.remove(index);
            Candidate::Try(smaller)
        }
        None => Candidate::PassFinished,
    }
}

/// Proposes the scenario without any idle line, and then with more and more of them. They can matter
/// after all, because `heal core` draws its quorum by its position among the lines.
fn without_idle_lines(scenario: &Scenario, cleaned: Scenario, kept: usize) -> Candidate {
    let gist = |kind: &Kind| match kind {
        Kind::At { time_us, action } => Some((*time_us, discriminant(action))),
        _ => None,
    };
    let is_idle =
        |kind: &Kind| gist(kind).is_some() && cleaned.lines().all(|(_, it)| gist(it) != gist(kind));
    let draws_core =
        cleaned.lines().any(|(_, it)| matches!(it, Kind::At { action: Action::HealCore, .. }));
    let (mut fewer, mut seen) = (scenario.clone(), 0);
    fewer.statements.retain(|it| {
        seen += usize::from(is_idle(&it.kind));
        !is_idle(&it.kind) || seen <= kept
    });
    match kept {
        0 => Candidate::Try(cleaned),
        _ if draws_core && kept < seen => Candidate::Try(fewer),
        _ => Candidate::PassFinished,
    }
}

/// Removes the lines that restore a clock's rate or a link's setting which no line has changed. The
/// simulator skips other needless repairs, but carries these out.
fn without_idle_settings(scenario: Scenario) -> Scenario {
    let undoes = |repair: &Action, fault: &Action| match (repair, fault) {
        (Action::Network(link, setting), Action::Network(other_link, other)) => {
            discriminant(setting) == discriminant(other)
                && (link == other_link || link.is_none() || other_link.is_none())
        }
        (Action::Drift(Selector::Names(nodes), _), Action::Drift(Selector::Names(others), _)) => {
            nodes.iter().any(|node| others.contains(node))
        }
        _ => matches!((repair, fault), (Action::Drift(..), Action::Drift(..))),
    };
    let is_idle = |kind: &Kind| {
        let Kind::At { time_us, action: repair @ (Action::Network(..) | Action::Drift(..)) } = kind
        else {
            return false;
        };
        // The last earlier line about the same thing decides, and a trigger may act at any time.
        let before = scenario.lines().filter_map(|(_, other)| match other {
            Kind::At { time_us: us, action } if us <= time_us && !core::ptr::eq(other, kind) => {
                undoes(repair, action).then(|| (*us, action != repair))
            }
            Kind::When { then, .. } => undoes(repair, then).then_some((u64::MAX, true)),
            Kind::Chaos(_) => Some((u64::MAX, true)),
            _ => None,
        });
        let is_initial = match repair {
            Action::Network(link, it) => *it == scenario.initial_link_setting(link.as_ref(), *it),
            _ => repair.fault().is_none(),
        };
        is_initial && before.max().is_none_or(|(_, differs)| !differs)
    };
    Scenario::new(scenario.statements.iter().filter(|it| !is_idle(&it.kind)).cloned().collect())
}

fn without_tail(scenario: &Scenario, until_us: u64) -> Scenario {
    let mut shorter = scenario.clone();
    let is_late = |kind: &Kind| matches!(kind, Kind::At { time_us, .. } if *time_us > until_us);
    shorter.statements.retain(|statement| !is_late(&statement.kind));
    shorter
}

// ---- narrowing triggers and selectors ----

/// Each trigger has four candidates: replace it with `at` lines, name its nodes, let it fire only
/// once, and remove its deadline.
fn propose_trigger(
    best: &Best,
    protocol: &Registered,
    allowed: Reductions,
    position: usize,
) -> Candidate {
    const CANDIDATES: usize = 4;
    let lines = trigger_lines(&best.scenario);
    let Some(&line) = lines.get(position / CANDIDATES) else { return Candidate::PassFinished };
    let index = line as usize - 1;
    let mut candidate = best.scenario.clone();
    let recording = || record(&best.scenario, protocol, best.hit.time_us);
    match position % CANDIDATES {
        0 => candidate = expand_trigger(&best.scenario, &recording(), line),
        1 => candidate = name_trigger_nodes(&best.scenario, &recording(), line),
        // A repair must fire as often as before, and a fault must not come after its repair.
        2 if !allowed.may_remove(&candidate, &candidate.statements[index].kind) => {}
        3 if !allowed.repairs => {}
        variant => {
            if let Kind::When { again, by_us, .. } = &mut candidate.statements[index].kind {
                if variant == 2 { *again = false } else { *by_us = None }
            }
        }
    }
    Candidate::Try(candidate)
}

fn has_selectors(scenario: &Scenario) -> bool {
    let named = |selector: &Selector| matches!(selector, Selector::Names(_));
    scenario.statements.iter().any(|statement| match &statement.kind {
        Kind::At { action: Action::Partition(groups), .. } => !groups.iter().all(named),
        Kind::At { action: Action::Isolate(nodes), .. } => !named(nodes),
        Kind::At { action, .. } => {
            action.clone().selector_mut().is_some_and(|selector| !named(selector))
        }
        _ => false,
    })
}

fn has_workloads(scenario: &Scenario) -> bool {
    scenario.clients().any(|client| client.every_us.is_some())
}

// ---- shortening and rounding times ----

/// The index and time of each `at` line.
fn timed_lines(scenario: &Scenario) -> Vec<(usize, u64)> {
    let time = |(index, statement): (usize, &Statement)| match statement.kind {
        Kind::At { time_us, .. } => Some((index, time_us)),
        _ => None,
    };
    scenario.statements.iter().enumerate().filter_map(time).collect()
}

/// Moves a line and all later ones earlier, so that the gap before it shrinks to nothing, a tenth,
/// half or nine tenths.
fn shorter_gap(scenario: &Scenario, position: usize) -> Candidate {
    const REMAINING_TENTHS: &[u64] = &[0, 1, 5, 9];
    const GAP_MIN_US: u64 = 1_000;
    let lines = timed_lines(scenario);
    let nth = position / REMAINING_TENTHS.len();
    let Some(&(_, time_us)) = lines.get(nth) else { return Candidate::PassFinished };
    let before_us = nth.checked_sub(1).map_or_default(|k| lines[k].1);
    // Lines need not be in order of time.
    let gap_us = time_us.saturating_sub(before_us);
    let remaining_us = gap_us * REMAINING_TENTHS[position % REMAINING_TENTHS.len()] / 10;
    let remaining_us = remaining_us / GAP_MIN_US * GAP_MIN_US;
    if gap_us < GAP_MIN_US {
        return Candidate::Skip;
    }
    let mut earlier = scenario.clone();
    for statement in &mut earlier.statements {
        if let Kind::At { time_us: line_us, .. } = &mut statement.kind
            && *line_us >= time_us
        {
            *line_us -= gap_us - remaining_us;
        }
    }
    Candidate::Try(earlier)
}

fn round(value: u64, unit: u64) -> u64 {
    (value + unit / 2) / unit * unit
}

fn rounder_time(scenario: &Scenario, position: usize) -> Candidate {
    let lines = timed_lines(scenario);
    let nth = position / UNITS_US.len();
    let Some(&(index, time_us)) = lines.get(nth) else { return Candidate::PassFinished };
    // Always round down. Like shortening gaps, this only moves lines earlier, so shrinking
    // terminates.
    let unit_us = UNITS_US[position % UNITS_US.len()];
    let rounded_us = time_us / unit_us * unit_us;
    if nth.checked_sub(1).is_some_and(|before| rounded_us < lines[before].1) {
        return Candidate::Skip;
    }
    let mut rounder = scenario.clone();
    if let Kind::At { time_us, .. } = &mut rounder.statements[index].kind {
        *time_us = rounded_us;
    }
    Candidate::Try(rounder)
}

/// For each line, the first candidate replaces a range with its midpoint, and the others round.
fn rounder_value(scenario: &Scenario, allowed: Reductions, position: usize) -> Candidate {
    let candidates = UNITS_US.len() + 1;
    let Some(statement) = scenario.statements.get(position / candidates) else {
        return Candidate::PassFinished;
    };
    let mut kind = statement.kind.clone();
    let variant = position % candidates;
    let round_range = |range: &mut Range| {
        if variant == 0 {
            let middle = (range.low + range.high) / 2;
            *range = Range { low: middle, high: middle };
        } else {
            let unit = UNITS_US[variant - 1];
            *range = Range { low: round(range.low, unit), high: round(range.high, unit) };
        }
    };
    let round_duration = |us: &mut u64| {
        if variant > 0 {
            *us = round(*us, UNITS_US[variant - 1]).max(1);
        }
    };
    match &mut kind {
        Kind::Set { .. } if scenario.is_design() => return Candidate::Skip,
        setting if !allowed.settings && class(setting) == Class::Setting => return Candidate::Skip,
        Kind::Disk(range) | Kind::Set { value: Value::Duration(range), .. } => round_range(range),
        Kind::Network { setting: LinkSetting::Latency(range, spread), .. } => {
            *spread = Spread::Uniform;
            round_range(range);
        }
        Kind::Client { every_us: Some(us), .. } => round_duration(us),
        Kind::Fate { fate: Fate::Delay(us), .. } => round_duration(us),
        Kind::At { action, .. } | Kind::When { then: action, .. } => {
            durations_mut(action).into_iter().for_each(round_duration);
        }
        _ => return Candidate::Skip,
    }
    let mut rounder = scenario.clone();
    rounder.statements[position / candidates].kind = kind;
    Candidate::Try(rounder)
}

/// All durations in an action, in microseconds.
fn durations_mut(action: &mut Action) -> Vec<&mut u64> {
    match action {
        Action::Pause(_, span_us) | Action::Suspend(_, span_us) => span_us.iter_mut().collect(),
        Action::Slow(_, by_us, span_us) => core::iter::once(by_us).chain(span_us).collect(),
        Action::Disk(_, DiskFault::Slow(by_us), span_us) => {
            core::iter::once(by_us).chain(span_us).collect()
        }
        Action::Disk(_, _, span_us) | Action::Clog { span_us, .. } => span_us.iter_mut().collect(),
        Action::Fate(Fate::Delay(by_us), _) => alloc::vec![by_us],
        _ => Vec::new(),
    }
}

fn earlier_end(best: &Best, position: usize) -> Candidate {
    let hit_us = best.hit.time_us;
    let unit_us = match UNITS_US.get(position) {
        Some(unit_us) => *unit_us,
        None if position == UNITS_US.len() => 1,
        None => return Candidate::PassFinished,
    };
    let end_us = (hit_us + 1).next_multiple_of(unit_us);
    let is_far = |us: u64| us - hit_us > hit_us / 8;
    // Skip if the end is already close to the violation, or if this candidate would be too far
    // after it.
    let is_close = best.scenario.end_us().is_some_and(|current_us| !is_far(current_us.max(hit_us)));
    if is_close || unit_us > 1 && is_far(end_us) {
        return Candidate::Skip;
    }
    let mut earlier = best.scenario.clone();
    earlier.statements.retain(|statement| !matches!(statement.kind, Kind::End(_)));
    earlier.statements.push(Statement::new(Kind::End(end_us)));
    Candidate::Try(earlier)
}
