//! Tracks what each line of the scenario did: when it was executed, which nodes it affected, or why
//! it had no effect.

use super::trace_index::TraceIndex;
use crate::language::{Action, Kind, Scenario};
use crate::process::NodeId;
use crate::run::Run;
use crate::run::judge::effects::Played;
use crate::run::narration::caption_pins::Validity;
use crate::world::{LineClass, NO_NODE, NONE, Skip, TraceEvent, TraceEventKind, World};
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;

/// The state of a scenario line at the cursor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "lowercase"))]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub enum LineState {
    /// It configures the run, or is blank or a comment.
    Header,
    /// It has been executed.
    Played,
    /// Its time has not come yet.
    Ahead,
    /// It had no effect, or does not do what it says.
    Skipped,
    /// It is waiting for an event, or applies throughout the run, as `expect` and `chaos` do.
    Standing,
}

/// What a player shows beside a line of the scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct LineView {
    /// The line's state.
    pub state: LineState,
    /// Its time, or when it first fired, in virtual µs.
    pub at: Option<u64>,
    /// The nodes that it affected, such as "n3" for `crash leader`.
    pub resolved: String,
    /// Why it was skipped.
    pub reason: String,
    /// Whether the expectation or check that it names is violated.
    pub violated: bool,
    /// What its fault models in the real world. Empty if the line is not a fault.
    pub models: &'static str,
    /// Why the fault is outside the protocol's fault model. Empty if the protocol tolerates it. A
    /// `chaos` line has this, and a time, once it has injected such a fault.
    pub beyond: &'static str,
}

/// A line that has taken the run outside its protocol's fault model.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[non_exhaustive]
pub struct Departure {
    /// The line's number, counted from 1.
    pub line: u32,
    /// When its fault began, in virtual µs.
    pub time_us: u64,
    /// Why the protocol does not tolerate that fault, in one sentence.
    pub because: &'static str,
}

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

    /// The lines whose faults have left the protocol's fault model up to the cursor, earliest first.
    pub fn departures(&self) -> Vec<Departure> {
        let departure = |(line, view): (u32, LineView)| {
            let time_us = match view.state {
                LineState::Header => 0,
                LineState::Played | LineState::Standing => view.at?,
                LineState::Ahead | LineState::Skipped => return None,
            };
            (!view.beyond.is_empty()).then_some(Departure { line, time_us, because: view.beyond })
        };
        let mut departures: Vec<_> = (1..).zip(self.line_views()).filter_map(departure).collect();
        departures.order_by_key(|it| (it.time_us, it.line));
        departures
    }

    /// The state of each line of the scenario at the cursor.
    pub fn lines(&self) -> Vec<LineView> {
        let mut lines = self.line_views();
        for verdict in self.verdicts() {
            if verdict.status == crate::run::VerdictStatus::Violated && verdict.line > 0 {
                lines[verdict.line as usize - 1].violated = true;
            }
        }
        let ignored = Played::of(self).ignored_commands();
        let mistakes = self.mistakes().into_iter().map(|it| (it.line, it.reason().to_string()));
        for (line, reason) in self.warnings().into_iter().chain(ignored).chain(mistakes) {
            let view = &mut lines[line as usize - 1];
            (view.state, view.reason) = (LineState::Skipped, reason);
        }
        lines
    }

    /// The actions to mark on a timeline, in order of time: all that have a fixed time, and those
    /// of `when` lines that have fired by the head.
    pub fn flags(&self) -> Vec<FlagView> {
        self.index.lines.flags(&self.scenario, self.now_us, &self.world)
    }

    /// The state of every line, according to the trace up to the cursor.
    pub(in crate::run) fn line_views(&self) -> Vec<LineView> {
        let Run { scenario, world, names, now_us, .. } = self;
        let TraceIndex { captions, lines, .. } = &self.index;
        let (events, now_us) = (world.kernel.events, *now_us);
        let shown: Vec<u32> = captions.shown(events, now_us).iter().map(|beat| beat.line).collect();
        let view = |(index, statement): (usize, &crate::language::Statement)| {
            let line = index as u32 + 1;
            let mut view = LineView {
                state: LineState::Header,
                at: None,
                resolved: String::new(),
                reason: String::new(),
                violated: false,
                models: "",
                beyond: "",
            };
            if let Some(fault) = statement.kind.fault() {
                view.models = fault.models;
                view.beyond = match &statement.kind {
                    Kind::At { time_us, action } => self.why_untolerated(action, Some(*time_us)),
                    Kind::When { then, .. } => self.why_untolerated(then, None),
                    _ => fault.why_untolerated(self.declaration(), scenario).unwrap_or_default(),
                };
            }
            let execution = match rank_of(world, line) {
                Some((class, rank)) => lines.first_execution(class, rank, events),
                None => None,
            };
            match &statement.kind {
                Kind::At { time_us, .. } => {
                    view.at = Some(*time_us);
                    view.state =
                        if *time_us <= now_us { LineState::Played } else { LineState::Ahead };
                }
                Kind::When { .. } | Kind::Fate { .. } => {
                    let played = execution.is_some() || shown.contains(&line);
                    view.state = if played { LineState::Played } else { LineState::Standing };
                    view.at = execution.map(|execution| execution.time_us);
                }
                Kind::Chaos(chaos) => {
                    view.state = LineState::Standing;
                    if chaos.beyond_model
                        && let Some((at_us, why)) = lines.first_untolerated(line, self)
                    {
                        (view.at, view.beyond) = (Some(at_us), why);
                    }
                    return view;
                }
                Kind::Expect(_)
                | Kind::Goal(_)
                | Kind::Always(_)
                | Kind::Never(_)
                | Kind::End(_) => {
                    view.state = LineState::Standing;
                }
                _ => {}
            }
            let other_run = match captions.validity(line) {
                Some(Validity::OnlyBuggy) => Some("only with the bug"),
                Some(Validity::OnlyFixed) => Some("after the fix"),
                _ => None,
            };
            if let Some(reason) = other_run {
                (view.state, view.at, view.reason) = (LineState::Skipped, None, reason.into());
            }
            if let Some(execution) = execution {
                let resolved: Vec<&str> =
                    execution.nodes.iter().map(|node| names[node.index()].as_str()).collect();
                view.resolved = resolved.join(" ");
                if let Some((why, node)) = execution.skip {
                    view.state = LineState::Skipped;
                    view.reason = skip_reason(why, node, names);
                }
            }
            view
        };
        scenario.statements.iter().enumerate().map(view).collect()
    }
}

/// One execution of a scenario line.
#[derive(Clone, Debug)]
struct Execution {
    /// The line's `LineClass`.
    class: u8,
    /// Its index among the plan's lines of that class.
    rank: u32,
    event: u32,
    time_us: u64,
    /// The nodes that it affected.
    nodes: Vec<NodeId>,
    /// If it had no effect: the `Skip` reason, and the node concerned.
    skip: Option<(u32, NodeId)>,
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
    fn first_untolerated(&self, line: u32, run: &Run) -> Option<(u64, &'static str)> {
        let applied = self.executions.iter().take_while(|it| it.event < run.world.kernel.events);
        applied.filter(|it| it.class == LineClass::At as u8 && it.skip.is_none()).find_map(|it| {
            let drawn = run.world.plan().at.get(it.rank as usize).filter(|at| at.line == line)?;
            let why = drawn.action.fault()?.why_untolerated(run.declaration(), &run.scenario)?;
            Some((it.time_us, why))
        })
    }

    fn first_execution(&self, class: LineClass, rank: u32, events: u32) -> Option<&Execution> {
        let is_it = |execution: &&Execution| {
            execution.class == class as u8 && execution.rank == rank && execution.event < events
        };
        self.executions.iter().find(is_it)
    }

    /// The lines that have had no effect by `until_us`, each with the reason.
    pub fn missed(&self, played: &Played, until_us: u64) -> Vec<(u32, String)> {
        let (kernel, plan) = (&played.world.kernel, played.world.plan());
        let line = |class: u8, rank: u32| {
            let rank = rank as usize;
            match class {
                0 => plan.at.get(rank).map(|at| at.line),
                1 => plan.when.get(rank).map(|when| when.line),
                _ => plan.fates.get(rank).map(|fate| fate.line),
            }
        };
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
