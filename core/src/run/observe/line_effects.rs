//! Tracks what each line of the scenario did: when it was executed, which nodes it affected, or why
//! it had no effect.

use crate::language::{Action, Kind, Scenario};
use crate::process::NodeId;
use crate::run::Run;
use crate::world::{LineClass, NO_NODE, NONE, Skip, TraceEvent, TraceEventKind, World};
use alloc::collections::BTreeMap;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;

/// An action, such as a fault, as a mark on the timeline.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct FlagView {
    /// Its time, in virtual µs.
    pub time: u64,
    /// The action, as written in a scenario.
    pub label: String,
    /// Its line in the scenario.
    pub line: u32,
    /// Whether its time is at or before the cursor.
    pub played: bool,
}

/// One execution of a line's action. A `when ... again` line can have several.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AppliedAction {
    /// Its time, in virtual µs.
    pub time: u64,
    /// The action, as written in a scenario.
    pub action: String,
    /// The affected nodes that the action does not name itself, or why it had no effect.
    pub note: String,
}

#[doc(hidden)]
impl Run {
    /// The actions that `at`, `when` and `chaos` lines have applied up to the cursor, in order.
    pub fn applied_actions(&self) -> Vec<AppliedAction> {
        self.index.lines.applied_actions(self.world.kernel.events, &self.world, &self.names)
    }

    /// The actions to mark on a timeline, in order of time: all that have a fixed time, and those
    /// of `when` lines that have fired by the head.
    pub fn flags(&self) -> Vec<FlagView> {
        self.index.lines.flags(&self.scenario, self.now_us, &self.world)
    }
}

/// One execution of a scenario line.
#[derive(Clone, Debug)]
pub(in crate::run) struct Execution {
    /// The line's `LineClass`.
    class: u8,
    /// Its index among the plan's lines of that class.
    rank: u32,
    event: u32,
    pub time_us: u64,
    /// The nodes that it affected.
    pub nodes: Vec<NodeId>,
    /// If it had no effect: the `Skip` reason, and the node concerned.
    pub skip: Option<(u32, NodeId)>,
}

/// Every execution of a scenario line up to the head, in order.
#[derive(Clone, Debug, Default)]
pub(crate) struct LineEffects {
    executions: Vec<Execution>,
}

impl LineEffects {
    /// Reads the next event of the trace.
    pub fn observe(&mut self, id: u32, event: &TraceEvent) {
        match event.what {
            TraceEventKind::Line => self.executions.push(Execution {
                class: event.sub,
                rank: event.a,
                event: id,
                time_us: event.time_us,
                nodes: Vec::new(),
                skip: None,
            }),
            _ if event.cause != NONE => {
                let found = self.executions.binary_search_by_key(&event.cause, |it| it.event);
                let Ok(index) = found else { return };
                let execution = &mut self.executions[index];
                if event.what == TraceEventKind::Skipped {
                    execution.skip = Some((event.b, event.node));
                } else if affects_node(event.what)
                    && event.node != NO_NODE
                    && !execution.nodes.contains(&event.node)
                {
                    execution.nodes.push(event.node);
                }
            }
            _ => {}
        }
    }

    /// When lines have injected faults, in order.
    pub fn fault_times(&self, world: &World) -> impl Iterator<Item = u64> {
        let plan = world.plan();
        let is_fault = |execution: &&Execution| {
            let rank = execution.rank as usize;
            let action = match execution.class {
                class if class == LineClass::At as u8 => plan.at.get(rank).map(|it| &it.action),
                class if class == LineClass::When as u8 => plan.when.get(rank).map(|it| &it.action),
                _ => return true,
            };
            execution.skip.is_none() && action.and_then(Action::fault).is_some()
        };
        self.executions.iter().filter(is_fault).map(|execution| execution.time_us)
    }

    /// When a `chaos` line first injected a fault outside the fault model, and why it is outside.
    pub(in crate::run) fn first_untolerated(
        &self,
        line: u32,
        run: &Run,
    ) -> Option<(u64, &'static str)> {
        let applied = self.executions.iter().take_while(|it| it.event < run.world.kernel.events);
        applied.filter(|it| it.class == LineClass::At as u8 && it.skip.is_none()).find_map(|it| {
            let drawn = run.world.plan().at.get(it.rank as usize).filter(|at| at.line == line)?;
            let why = drawn.action.fault()?.why_untolerated(run.declaration(), &run.scenario)?;
            Some((it.time_us, why))
        })
    }

    pub(in crate::run) fn first_execution(
        &self,
        class: LineClass,
        rank: u32,
        events: u32,
    ) -> Option<&Execution> {
        let is_it = |execution: &&Execution| {
            execution.class == class as u8 && execution.rank == rank && execution.event < events
        };
        self.executions.iter().find(is_it)
    }

    /// The same for each line that has one, by the line's number.
    pub(in crate::run) fn first_executions(
        &self,
        world: &World,
        events: u32,
    ) -> BTreeMap<u32, &Execution> {
        let latest_first = self.executions.iter().rev().filter(|it| it.event < events);
        let mut first = BTreeMap::new();
        first.extend(latest_first.filter_map(|it| Some((line_of(world, it.class, it.rank)?, it))));
        first
    }

    /// The lines that have had no effect by `until_us`, each with the reason.
    pub fn missed(&self, world: &World, until_us: u64) -> Vec<(u32, String)> {
        let (kernel, plan) = (&world.kernel, world.plan());
        let line = |class: u8, rank: u32| line_of(world, class, rank);
        let names: Vec<String> = kernel.ids().map(|id| kernel.name_of(id)).collect();
        let skipped = self.executions.iter().filter_map(|execution| {
            let (why, node) = execution.skip?;
            Some((line(execution.class, execution.rank)?, skip_reason(why, node, &names)))
        });
        let unused = kernel.fates.iter().filter(|fate| !fate.used).filter_map(|fate| {
            Some((line(fate.line.0, fate.line.1)?, "that message was never sent"))
        });
        let late = plan.at.iter().filter(|at| at.time_us > until_us);
        let late = late.map(|at| (at.line, "the run ends before its time comes"));
        let waiting = (0..).zip(&plan.when);
        let waiting = waiting
            .filter(|(rank, _)| self.first_execution(LineClass::When, *rank, NONE).is_none());
        let waiting = waiting.map(|(_, when)| (when.line, "its event never happens"));
        let idle = unused.chain(late).chain(waiting).map(|(line, why)| (line, why.to_string()));
        skipped.chain(idle).collect()
    }

    /// The lines whose faults have found nothing to strike, such as `crash leader` without a leader,
    /// each with the reason. A node that is down already has been struck.
    pub fn without_target(&self, world: &World) -> Vec<(u32, String)> {
        let is_absent = |it: &Execution| {
            it.skip
                .is_some_and(|(why, _)| why == Skip::Nobody as u32 || why == Skip::NoMessage as u32)
        };
        let mut executions = self.executions.clone();
        executions.iter_mut().filter(|it| !is_absent(it)).for_each(|it| it.skip = None);
        LineEffects { executions }.missed(world, u64::MAX)
    }

    /// The actions applied within the first `events` events, in order.
    fn applied_actions(&self, events: u32, world: &World, names: &[String]) -> Vec<AppliedAction> {
        let plan = world.plan();
        let applied = |execution: &Execution| {
            let rank = execution.rank as usize;
            let action = match execution.class {
                class if class == LineClass::At as u8 => &plan.at.get(rank)?.action,
                class if class == LineClass::When as u8 => &plan.when.get(rank)?.action,
                _ => return None,
            };
            let action = action.to_string();
            let note = match execution.skip {
                Some((why, node)) => alloc::format!("no effect: {}", skip_reason(why, node, names)),
                None => {
                    let named = |name: &str| action.split(' ').any(|it| it == name);
                    let affected = execution.nodes.iter().map(|node| names[node.index()].as_str());
                    affected.filter(|name| !named(name)).collect::<Vec<&str>>().join(" ")
                }
            };
            Some(AppliedAction { time: execution.time_us, action, note })
        };
        self.executions.iter().filter(|it| it.event < events).filter_map(applied).collect()
    }

    /// The timeline's marks: actions with a fixed time, and triggers that have fired.
    fn flags(&self, scenario: &Scenario, now_us: u64, world: &World) -> Vec<FlagView> {
        let mut flags = Vec::new();
        for (index, statement) in scenario.statements.iter().enumerate() {
            let line = index as u32 + 1;
            match &statement.kind {
                Kind::At { action: Action::Say(..), .. } => {}
                Kind::At { time_us, action } => flags.push(FlagView {
                    time: *time_us,
                    label: action.to_string(),
                    line,
                    played: *time_us <= now_us,
                }),
                Kind::When { then, .. } if !matches!(then, Action::Say(..)) => {
                    let Some((class, rank)) = rank_of(world, line) else { continue };
                    for execution in &self.executions {
                        if execution.class == class as u8 && execution.rank == rank {
                            flags.push(FlagView {
                                time: execution.time_us,
                                label: then.to_string(),
                                line,
                                played: execution.time_us <= now_us,
                            });
                        }
                    }
                }
                Kind::Chaos(_) => {
                    let drawn = world.plan().at.iter().filter(|at| at.line == line);
                    flags.extend(drawn.map(|at| FlagView {
                        time: at.time_us,
                        label: at.action.to_string(),
                        line,
                        played: at.time_us <= now_us,
                    }));
                }
                _ => {}
            }
        }
        flags.order_by_key(|flag| (flag.time, flag.line));
        flags
    }
}

/// A line's class and its index within that class, if it is part of the world's plan.
pub(in crate::run) fn rank_of(world: &World, line: u32) -> Option<(LineClass, u32)> {
    let plan = world.plan();
    let at = plan.at.iter().position(|at| at.line == line);
    let when = plan.when.iter().position(|when| when.line == line);
    let fate = plan.fates.iter().position(|fate| fate.line == line);
    at.map(|rank| (LineClass::At, rank as u32))
        .or(when.map(|rank| (LineClass::When, rank as u32)))
        .or(fate.map(|rank| (LineClass::Fate, rank as u32)))
}

/// The reverse: the number of the line with this class and index.
fn line_of(world: &World, class: u8, rank: u32) -> Option<u32> {
    let (plan, rank) = (world.plan(), rank as usize);
    match class {
        0 => plan.at.get(rank).map(|at| at.line),
        1 => plan.when.get(rank).map(|when| when.line),
        _ => plan.fates.get(rank).map(|fate| fate.line),
    }
}

/// Whether an event shows that a line affected the event's node.
fn affects_node(what: TraceEventKind) -> bool {
    matches!(
        what,
        TraceEventKind::Crash
            | TraceEventKind::Kill
            | TraceEventKind::Restart
            | TraceEventKind::Pause
            | TraceEventKind::Resume
            | TraceEventKind::Drift
            | TraceEventKind::Wipe
            | TraceEventKind::Suspend
            | TraceEventKind::Slow
            | TraceEventKind::Step
            | TraceEventKind::Slew
            | TraceEventKind::Disk
            | TraceEventKind::Timer
    )
}

/// Why a line had no effect. `why` is a `Skip`, as the trace stores it.
pub fn skip_reason(why: u32, node: NodeId, names: &[String]) -> String {
    let name = names.get(node.index()).map_or("it", String::as_str);
    let is = |skip: Skip| skip as u32 == why;
    if is(Skip::Nobody) {
        "no node has that role at that time".to_string()
    } else if is(Skip::IsDown) {
        alloc::format!("{name} is already down")
    } else if is(Skip::IsUp) {
        alloc::format!("{name} is already up")
    } else if is(Skip::IsPaused) {
        alloc::format!("{name} is already paused")
    } else if is(Skip::NotPaused) {
        alloc::format!("{name} is not paused")
    } else if is(Skip::NoTimer) {
        alloc::format!("{name} has no such timer running")
    } else if is(Skip::IsCut) {
        "that link is already cut".to_string()
    } else if is(Skip::Whole) {
        "no link is cut or clogged".to_string()
    } else if is(Skip::NoMessage) {
        "no such message is in flight".to_string()
    } else if is(Skip::NoRecord) {
        alloc::format!("{name} has no such record on its disk")
    } else if is(Skip::IsSound) {
        alloc::format!("{name}'s disk has no fault")
    } else if is(Skip::IsSynchronous) {
        "a synchronous system allows no losses, delays or slowdowns".to_string()
    } else if is(Skip::IsStopped) {
        "under crash-stop failures, a crashed node stays down".to_string()
    } else if is(Skip::NoCore) {
        "too few servers can be healed to form a quorum".to_string()
    } else if is(Skip::IsSo) {
        "that is already the case".to_string()
    } else {
        "the network is already in that state".to_string()
    }
}
