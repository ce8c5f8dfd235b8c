//! What a player shows beside each line of the scenario.

use super::effects::Played;
use crate::language::Kind;
use crate::run::Run;
use crate::run::observe::line_effects::skip_reason;
use crate::run::observe::validity::Validity;
use crate::run::play::trace_index::TraceIndex;
use alloc::collections::BTreeSet;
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

#[doc(hidden)]
impl Run {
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

    /// The state of every line, according to the trace up to the cursor.
    pub(in crate::run) fn line_views(&self) -> Vec<LineView> {
        let Run { scenario, world, names, now_us, .. } = self;
        let TraceIndex { captions, lines, .. } = &self.index;
        let (events, now_us) = (world.kernel.events, *now_us);
        let shown: BTreeSet<u32> =
            captions.shown(events, now_us).iter().map(|beat| beat.line).collect();
        let executions = lines.first_executions(world, events);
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
            let execution = executions.get(&line).copied();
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
