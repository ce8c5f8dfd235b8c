//! What a reader has changed in a scenario, and when each change took effect.

use crate::declare::{Declaration, Unit};
use crate::language::design_lines::DesignLine;
use crate::language::{Action, Kind, Scenario, ScenarioChange};
use crate::run::{LineState, Run, parameters_at};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// A difference between a scenario and the one that it was made from. Captions, comments, the title
/// and expectations are not compared, because they do not affect the run.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
#[non_exhaustive]
pub struct Change {
    /// The original line, or empty if the line was added.
    pub before: String,
    /// The new line, or empty if the line was removed.
    pub after: String,
    /// When it first made a difference, in virtual µs. It is `None` if it has made none by the
    /// cursor.
    pub time_us: Option<u64>,
    /// What patterns are matched against, such as `crash n2`.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub(super) words: String,
    /// An action on several nodes counts once for each.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub(super) count: usize,
}

impl Change {
    /// The end of a sentence that begins with "This task".
    pub(super) fn refusal(&self) -> String {
        match (&*self.before, &*self.after) {
            ("", after) => format!("does not allow “{after}”"),
            (before, "") => format!("does not allow removing “{before}”"),
            (before, after) => format!("does not allow changing “{before}” to “{after}”"),
        }
    }

    fn from_start(before: impl ToString, after: impl ToString, words: String) -> Change {
        Change {
            before: before.to_string(),
            after: after.to_string(),
            time_us: Some(0),
            words,
            count: 1,
        }
    }
}

/// All changes from `old` to the scenario of `run`.
pub(super) fn between(old: &Scenario, run: &Run) -> Vec<Change> {
    let new = run.parsed();
    let mut changes = of_protocol(old, new, run.declaration());
    changes.extend(of_settings(old, run));
    changes.extend(of_actions(old, run));
    let code = |scenario| Scenario::program(scenario).map(|(_, code)| code);
    if !code(old).eq(code(new)) {
        changes.push(Change::from_start("the given program", "another program", "program".into()));
    }
    changes
}

fn of_protocol(old: &Scenario, new: &Scenario, declaration: &Declaration) -> Vec<Change> {
    let line = |scenario: &Scenario| {
        let found = scenario.protocol_line();
        found.map_or_default(|(_, it)| Kind::Protocol(it.clone()).to_string())
    };
    if old.protocol() != new.protocol() {
        return alloc::vec![Change::from_start(line(old), line(new), line(new))];
    }
    let switched_on = new.bugs().iter().filter(|bug| !old.bugs().contains(bug));
    let fixed = old.bugs().iter().filter(|bug| !new.bugs().contains(bug));
    let switched_on =
        switched_on.map(|bug| Change::from_start("", format!("bug {bug}"), format!("bug {bug}")));
    let fixed = fixed.map(|bug| Change::from_start(format!("bug {bug}"), "", format!("fix {bug}")));
    let mut changes: Vec<Change> = switched_on.chain(fixed).collect();
    // A name such as `3pc` sets a parameter, for which there is no `set` line to compare.
    let is_set = |name: &str| {
        let mut lines = old.lines().chain(new.lines());
        lines
            .any(|(_, kind)| matches!(kind, Kind::Set { node: None, name: set, .. } if set == name))
    };
    for name in declaration.parameters.iter().map(|parameter| parameter.name) {
        if old.parameter(name) != new.parameter(name) && !is_set(name) {
            let value = new.parameter(name).map_or_default(|value| value.to_string());
            let words = format!("set {name} {value}");
            changes.push(Change::from_start(line(old), line(new), words));
        }
    }
    changes
}

/// The words that name a setting, such as `set r` or `loss n1->n2`. A scenario has each only once.
fn setting_name(kind: &Kind) -> Option<String> {
    let words = match kind {
        Kind::Design(line) => return Some(line.head()),
        Kind::Set { node: Some(_), .. } => 3,
        Kind::Set { .. }
        | Kind::Network { link: Some(_), .. }
        | Kind::Client { .. }
        | Kind::Log { .. } => 2,
        Kind::Network { .. }
        | Kind::Nodes(_)
        | Kind::Seed(_)
        | Kind::Disk(_)
        | Kind::Timing(_)
        | Kind::Failures(_)
        | Kind::Chaos(_)
        | Kind::Module(_)
        | Kind::End(_) => 1,
        _ => return None,
    };
    Some(kind.to_string().split(' ').take(words).collect::<Vec<_>>().join(" "))
}

fn of_settings(old: &Scenario, run: &Run) -> Vec<Change> {
    let (new, declaration) = (run.parsed(), run.declaration());
    let settings = |scenario| -> Vec<(String, &Kind)> {
        Scenario::lines(scenario)
            .filter_map(|(_, kind)| Some((setting_name(kind)?, kind)))
            .collect()
    };
    let (before, after) = (settings(old), settings(new));
    let line = |among: &[(String, &Kind)], name: &str| {
        among.iter().find(|(other, _)| other == name).map_or_default(|it| it.1.to_string())
    };
    let removed = before.iter().filter(|(name, _)| line(&after, name).is_empty());
    let changed = after.iter().chain(removed).filter_map(|(name, kind)| {
        let (before, after) = (line(&before, name), line(&after, name));
        let default = || in_force(kind, new, declaration);
        let is_same = in_force(kind, old, declaration).is_some_and(|it| Some(it) == default());
        let restates =
            |line: &str, other| ScenarioChange::Set(line.into()).is_redundant(other, declaration);
        let is_design = matches!(kind, Kind::Design(_));
        let is_default = || {
            before.is_empty() && restates(&after, old) || after.is_empty() && restates(&before, new)
        };
        if before == after || is_same || is_design && is_default() {
            return None;
        }
        let words = match kind {
            _ if !after.is_empty() => after.clone(),
            Kind::Client { .. } | Kind::Log { .. } | Kind::Chaos(_) => format!("remove {before}"),
            Kind::Design(line) if !matches!(line, DesignLine::Set(_)) => format!("remove {before}"),
            _ => default().unwrap_or_else(|| name.clone()),
        };
        let time_us = match kind {
            // A later end makes a difference once the run is past the original one.
            Kind::End(_) => old.end_us().map(|end_us| end_us + 1),
            _ => Some(0),
        };
        let time_us = time_us.filter(|&time_us| time_us <= run.time_us());
        Some(Change { before, after, time_us, words, count: 1 })
    });
    changed.collect()
}

/// The value that a scenario has for the setting of this line, written as a line, if the setting
/// has a default. Spelling a default out is therefore no change.
fn in_force(kind: &Kind, scenario: &Scenario, declaration: &Declaration) -> Option<String> {
    let line = match kind {
        Kind::Nodes(_) => Kind::Nodes(scenario.nodes()),
        Kind::Seed(_) => Kind::Seed(scenario.seed()),
        Kind::Disk(_) => Kind::Disk(scenario.disk()),
        Kind::Failures(_) => Kind::Failures(scenario.failures()),
        Kind::Network { link, setting } => {
            let setting = scenario.initial_link_setting(link.as_ref(), *setting);
            Kind::Network { link: link.clone(), setting }
        }
        Kind::Set { node, name, .. } if scenario.protocol() == declaration.name => {
            let index = declaration.parameters.iter().position(|it| it.name == name)?;
            let (low, high) = parameters_at(scenario, declaration, *node)[index];
            let name = setting_name(kind)?;
            return Some(match declaration.parameters[index].unit {
                Unit::Choice(words) => format!("{name} {}", words.get(low as usize)?),
                _ => format!("{name} {low} {high}"),
            });
        }
        _ => return None,
    };
    Some(line.to_string())
}

/// What a line does, without its time or its event.
fn action_words(kind: &Kind) -> Option<String> {
    match kind {
        _ if kind.is_caption() => None,
        Kind::At { action, .. } | Kind::When { then: action, .. } => Some(match action {
            Action::Request(..) => format!("request {action}"),
            _ => action.to_string(),
        }),
        Kind::Fate { .. } => Some(kind.to_string()),
        _ => None,
    }
}

fn of_actions(old: &Scenario, run: &Run) -> Vec<Change> {
    let actions = |scenario| {
        Scenario::lines(scenario).filter_map(|(line, kind)| Some((line, kind, action_words(kind)?)))
    };
    let mut removed: Vec<_> = actions(old).collect();
    let mut views = None;
    let mut changes = Vec::new();
    for (line, kind, mut words) in actions(run.parsed()) {
        if let Some(index) = removed.iter().position(|(_, other, _)| *other == kind) {
            removed.remove(index);
            continue;
        }
        let view = &views.get_or_insert_with(|| run.line_views())[line as usize - 1];
        // An action on several nodes is marked as skipped if any of them was unaffected.
        let has_acted = view.state == LineState::Played || !view.resolved.is_empty();
        if !view.resolved.is_empty() {
            words = format!("{words} {}", view.resolved);
        }
        let count = view.resolved.split(' ').count();
        let time_us = view.at.filter(|_| has_acted);
        changes.push(Change {
            before: String::new(),
            after: kind.to_string(),
            time_us,
            words,
            count,
        });
    }
    changes.extend(removed.into_iter().map(|(_, kind, words)| {
        let time_us = if let Kind::At { time_us, .. } = kind { *time_us } else { 0 };
        Change {
            before: kind.to_string(),
            after: String::new(),
            time_us: (time_us <= run.time_us()).then_some(time_us),
            words: format!("remove {words}"),
            count: 1,
        }
    }));
    changes
}
