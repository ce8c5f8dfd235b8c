//! Counts what one run exercised, from its trace events and its final state.

use super::{STOPPED_AT, Tally};
use crate::declare::{CheckKind, Declaration};
use crate::explore::check_counts;
use crate::explore::sweep::STEPS_MAX;
use crate::language::{Action, DiskFault, Fate, Kind, LinkSetting, Scenario};
use crate::world::{Limit, Loss, TraceEvent, TraceEventKind, World};
use alloc::collections::BTreeMap;
use alloc::string::ToString;
use alloc::vec::Vec;

/// Events, by protocol, that only a fault outside the protocol's fault model can cause. Random runs
/// do not draw such faults.
const BEYOND_MODEL: &[(&str, &str)] =
    &[("two-generals", "stay"), ("lock", "invent"), ("lock", "unsigned")];

/// Builds the [`Tally`] of one run from its events.
#[derive(Debug)]
pub struct Counter {
    /// How often each of the protocol's declared events happened.
    marks: Vec<u64>,
    /// Lost messages, indexed by [`Loss`].
    losses: [u64; 5],
    /// How often each line took effect, by its class and its rank within that class.
    lines: [BTreeMap<u32, i64>; 3],
    violated: u64,
    torn: u64,
    skipped: u64,
}

const LOSSES: [(Loss, &str); 5] = [
    (Loss::Drawn, "by chance"),
    (Loss::Cut, "link cut"),
    (Loss::Dropped, "dropped by a line"),
    (Loss::Down, "receiver down"),
    (Loss::Full, "inbox full"),
];

impl Counter {
    /// A counter for a run of this protocol.
    pub fn new(declaration: &Declaration) -> Counter {
        Counter {
            marks: alloc::vec![0; declaration.events.len()],
            losses: [0; 5],
            lines: [BTreeMap::new(), BTreeMap::new(), BTreeMap::new()],
            violated: 0,
            torn: 0,
            skipped: 0,
        }
    }

    /// Counts one event.
    pub fn take(&mut self, event: &TraceEvent) {
        match event.what {
            TraceEventKind::Mark => self.marks[usize::from(event.sub)] += 1,
            TraceEventKind::Lost => self.losses[usize::from(event.sub)] += 1,
            TraceEventKind::Line => {
                *self.lines[usize::from(event.sub)].entry(event.a).or_insert(0) += 1
            }
            TraceEventKind::Skipped => {
                *self.lines[usize::from(event.sub)].entry(event.a).or_insert(0) -= 1;
                self.skipped += 1;
            }
            TraceEventKind::Boot => self.torn += u64::from(event.b),
            TraceEventKind::Violated => self.violated += 1,
            _ => {}
        }
    }

    /// The tally of the finished run. `random` says that the scenario was randomly generated, so
    /// that the sweep is expected to reach everything.
    pub fn tally(self, scenario: &Scenario, world: &World, random: bool) -> Tally {
        let mut tally = Tally {
            runs: 1,
            drawn: u64::from(random),
            steps: world.kernel.steps,
            events: u64::from(world.kernel.events),
            ..Tally::default()
        };
        let checks = check_counts::of_run(scenario, world);
        tally.checks = checks.map(|(name, counts)| (name.to_string(), counts)).collect();
        let answered = count_operations(&mut tally, world, random);
        tally.sizes.push((tally.steps, answered));
        let declared = world.members.declaration();
        let bugs = scenario.bugs();
        for (event, times) in declared.events.iter().zip(&self.marks) {
            let is_possible =
                event.only_with.is_empty() || bugs.iter().any(|bug| bug == event.only_with);
            let is_possible = is_possible && !BEYOND_MODEL.contains(&(declared.name, event.name));
            tally.add("events", event.name, *times, random && is_possible);
        }
        self.count_faults(&mut tally, world);
        self.count_losses(&mut tally, scenario, random);
        let untolerated = declared.faults.beyond;
        let may_tear = random && !untolerated.iter().any(|it| it.fault == "disk tears");
        tally.add(
            "also",
            "boots with a torn record",
            self.torn,
            may_tear && has_stored_records(world),
        );
        tally.add("also", "lines without effect", self.skipped, false);
        // Commits are expected only if the protocol checks linearizability and stores something.
        let commits =
            declared.checks.iter().any(|check| check.kind() == CheckKind::Linearizability);
        let commits = commits && has_stored_records(world);
        tally.add("also", "committed entries", world.members.committed(), random && commits);
        tally.add("also", "checks violated", self.violated, false);
        let steps = (world.kernel.steps >= STEPS_MAX).then_some(Limit::Steps(STEPS_MAX));
        if let Some(limit) = world.limit().or(steps) {
            tally.add("also", &alloc::format!("{STOPPED_AT}{limit}"), 1, false);
        }
        tally
    }

    fn count_faults(&self, tally: &mut Tally, world: &World) {
        let (script, declared) = (world.plan(), world.members.declaration());
        let at = (0u32..).zip(&script.at).map(|(rank, line)| (0u8, rank, &line.action));
        let when = (0u32..).zip(&script.when).map(|(rank, line)| (1u8, rank, &line.action));
        for (class, rank, action) in at.chain(when) {
            let acted = self.lines[usize::from(class)].get(&rank).copied().unwrap_or(0);
            // A scheduled message fault has an event when it is scheduled, and another when it
            // hits. Subtract both, because the loop below counts these faults.
            let planned = world.kernel.fates.iter().filter(|fate| fate.line == (class, rank));
            let fate_events: i64 = planned.map(|fate| 1 + i64::from(fate.used)).sum();
            let times = acted.saturating_sub(fate_events).max(0) as u64;
            let needs_record = matches!(action, Action::Disk(_, DiskFault::Corrupts(_), _));
            let possible = !has_nothing_to_repair(action, declared)
                && (!needs_record || has_stored_records(world));
            tally.add("faults", action_name(action), times, possible);
            if class == 1 {
                tally.add("also", "triggers", times, false);
            }
        }
        for fate in &world.kernel.fates {
            tally.add("faults", fate_name(fate.fate), u64::from(fate.used), true);
        }
    }

    fn count_losses(&self, tally: &mut Tally, scenario: &Scenario, random: bool) {
        let mut possible = [false; 5];
        let cuts = |action: &Action| {
            matches!(action, Action::Cut { .. } | Action::Partition(_) | Action::Isolate(_))
        };
        for (_, kind) in scenario.lines() {
            match kind {
                Kind::Network { setting: LinkSetting::Loss(ppm), .. } => {
                    possible[Loss::Drawn as usize] |= *ppm > 0 && random;
                }
                Kind::At { action, .. } | Kind::When { then: action, .. } => {
                    possible[Loss::Cut as usize] |= cuts(action) && random;
                    let stops = matches!(action, Action::Crash(_) | Action::Kill(_));
                    possible[Loss::Down as usize] |= stops && random;
                }
                Kind::Fate { fate: Fate::Drop, .. } => possible[Loss::Dropped as usize] |= random,
                _ => {}
            }
        }
        for (cause, name) in LOSSES {
            let index = cause as usize;
            tally.add("lost", name, self.losses[index], possible[index]);
        }
    }
}

/// Whether any node has a record on its disk.
fn has_stored_records(world: &World) -> bool {
    world.kernel.nodes.iter().any(|node| node.disk.written > 0)
}

fn count_operations(tally: &mut Tally, world: &World, random: bool) -> u64 {
    let (mut answered, mut gave_up, mut open) = (0, 0, 0);
    for operation in world.members.history().iter() {
        match (operation.returned_us, operation.given_up) {
            (Some(_), _) => answered += 1,
            (None, true) => gave_up += 1,
            (None, false) => open += 1,
        }
    }
    let random = random && !world.members.declaration().operations.is_empty();
    tally.add("operations", "answered", answered, random);
    tally.add("operations", "given up", gave_up, random);
    tally.add("operations", "open at the end", open, random);
    answered
}

/// Whether an action repairs only faults that the protocol's random runs never inject. Such lines
/// exist because `chaos` always ends by restarting and healing everything.
fn has_nothing_to_repair(action: &Action, declared: &Declaration) -> bool {
    let never_injected = |faults: &[&str]| {
        let is_untolerated = |fault| declared.faults.beyond.iter().any(|it| it.fault == fault);
        faults.iter().all(|fault| is_untolerated(*fault))
    };
    match action {
        Action::Restart(_) => never_injected(&["crash", "kill"]),
        Action::Heal(Some(_)) => never_injected(&["cut"]),
        Action::Heal(None) => never_injected(&["cut", "partition"]),
        _ => false,
    }
}

fn action_name(action: &Action) -> &'static str {
    match action {
        Action::Crash(_) => "crash",
        Action::Kill(_) => "kill",
        Action::Restart(_) => "restart",
        Action::Pause(_, Some(_)) => "pause for",
        Action::Pause(_, None) => "pause",
        Action::Resume(_) => "resume",
        Action::Cut { both: false, .. } => "cut one way",
        Action::Cut { both: true, .. } => "cut both ways",
        Action::Heal(Some(_)) => "heal a link",
        Action::Heal(None) => "heal",
        Action::HealCore => "heal core",
        Action::Partition(_) | Action::Isolate(_) => "partition",
        Action::Drift(..) => "drift",
        Action::Suspend(..) => "suspend",
        Action::Slow(..) => "slow",
        Action::Wipe(_) => "wipe",
        Action::Disk(_, fault, _) => disk_fault_name(*fault),
        Action::Clog { .. } => "clog",
        Action::Step(..) => "step",
        Action::Slew(..) => "slew",
        Action::Network(_, law) => link_setting_name(*law),
        Action::Timeout(_) => "timeout",
        Action::Set { .. } | Action::ChangeDesign(_) => "set",
        Action::Tell(..) => "tell",
        Action::Adversary(_) => "adversary",
        Action::Request(..) => "request",
        Action::CutMessages(..) => "cut one kind",
        Action::Fate(fate, _) => fate_name(*fate),
        Action::HoldCopy(_) => "duplicate",
        Action::Deliver(_) => "deliver",
        Action::Say(..) => "say",
        _ => "other",
    }
}

fn disk_fault_name(fault: DiskFault) -> &'static str {
    match fault {
        DiskFault::Lies => "disk lies",
        DiskFault::Fails => "disk fails",
        DiskFault::Full => "disk full",
        DiskFault::Tears => "disk tears",
        DiskFault::Slow(_) => "disk slow",
        DiskFault::Corrupts(_) => "disk corrupts",
        DiskFault::Sound => "disk sound",
    }
}

fn link_setting_name(setting: LinkSetting) -> &'static str {
    match setting {
        LinkSetting::Latency(..) => "latency at a time",
        LinkSetting::Loss(_) => "loss at a time",
        LinkSetting::Duplicate(_) => "duplicate at a time",
        LinkSetting::Reorder(_) => "reorder at a time",
        LinkSetting::Bandwidth(_) => "bandwidth at a time",
        LinkSetting::Fifo(_) => "order at a time",
    }
}

fn fate_name(fate: Fate) -> &'static str {
    match fate {
        Fate::Drop => "drop",
        Fate::Hold => "hold",
        Fate::Duplicate => "duplicate",
        Fate::Delay(_) => "delay",
    }
}
