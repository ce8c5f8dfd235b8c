//! The lines of a [design](crate::design): `part`, `request`, `on`, `set PART` and thresholds.
//!
//! Each line is parsed on its own, with names as words. [`build`] then resolves the names, so lines
//! may come in any order, and [`validate`] checks the result.
//!
//! The syntax tree cannot gain variants, so it holds these lines as canonical text behind a
//! [`MARK`]. A line is a [`Kind::Set`] whose name is the part of it that must be unique, a change
//! during the run is an [`Action::Tell`], and a threshold is a [`Property::Check`].

mod assignment;
mod build;
mod complete;
mod lines;
mod names;
mod steps;
#[cfg(test)]
mod tests;
mod threshold;
mod validate;
mod wiring;

pub(crate) use assignment::Change;
pub(super) use assignment::{Assignment, is_assignment};
pub(super) use complete::complete;
pub(super) use lines::{DesignLine, statement};
pub use names::check_name;
pub(super) use names::{is_node, node, spell_error, spell_mentioned, with_parts};
pub(crate) use steps::stages_text;
pub use threshold::Threshold;
pub(super) use threshold::{WrittenThreshold, is_field, is_plain_field, threshold};
pub(super) use validate::{Checked, validate};

use super::ast::*;
use super::cursor::{Cursor, Dialect, ParseResult};
use super::diagnose::{Diagnostic, Location};
use super::lex::lex;
use super::words::{check_index, check_words};
use crate::declare::{Declaration, NodeKind, same};
use crate::design::{DATA_CHECKS, Design, PROTOCOL, Roster, Setting};
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt::Display;

/// No parameter's or command's name can begin with this.
const MARK: char = ':';

/// An error on a line whose number the caller knows.
#[derive(Debug)]
struct Mistake(Location, String, String);

impl Mistake {
    fn new(location: Location, message: impl Into<String>, hint: impl Into<String>) -> Mistake {
        Mistake(location, message.into(), hint.into())
    }

    fn on(self, line: u32) -> Diagnostic {
        Diagnostic::new(line, self.0, self.1, self.2)
    }
}

/// Parses canonical text from the syntax tree.
fn reread<T>(text: &str, parse: impl FnOnce(&mut Cursor) -> ParseResult<T>) -> Option<T> {
    parse(&mut Cursor::new(1, lex(1, text).ok()?, Dialect::Design)).ok()
}

impl NodeKind {
    /// The first role of the protocol that [runs designs](Declaration::runs_designs).
    pub const INSTANCE: NodeKind = NodeKind { prefix: 'n', name: "instance" };
}

impl Declaration {
    /// Whether its scenarios describe a [`Design`], from which its nodes follow.
    pub const fn runs_designs(&self) -> bool {
        same(self.name, PROTOCOL)
            && matches!(self.roles, [first, ..] if same(first.name, NodeKind::INSTANCE.name))
    }
}

impl Kind {
    /// If this is a `part`, `request`, `on` or `set` line of a design, the words that no other line
    /// may begin with, and the rest: `set app instances` and `3`.
    pub fn design_line(&self) -> Option<(&str, &str)> {
        let Kind::Set { name, value: Value::Word(rest) } = self else { return None };
        Some((name.strip_prefix(MARK)?, rest))
    }

    /// The name of the check, or the text of the comparison, that this line is about.
    pub fn check_name(&self) -> Option<String> {
        self.clone().check_name_mut().map(core::mem::take)
    }

    fn check_name_mut(&mut self) -> Option<&mut String> {
        use Property::Check;
        match self {
            Kind::Always(Check(name))
            | Kind::Never(Check(name))
            | Kind::Goal(Goal {
                reached: Reached::Violated(name) | Reached::Holds(Check(name), _),
                ..
            })
            | Kind::Expect(
                Expectation::Finally(Check(name))
                | Expectation::At(Check(name), _)
                | Expectation::Within(Check(name), ..)
                | Expectation::Violated(name, _),
            ) => Some(name),
            _ => None,
        }
    }

    /// Gives a check its plain name, by which [`Scenario::design`] recognises a promise.
    pub(super) fn use_plain_check_name(&mut self, declaration: &Declaration) {
        if let Some(name) = self.check_name_mut()
            && let Some(index) = check_index(declaration, name)
        {
            *name = check_words(declaration.checks[index].plain);
        }
    }
}

impl Action {
    /// If this changes a setting of a design: the part or call, the setting and the value, such as
    /// `app->db`, [`Setting::Timeout`] and `1s`.
    pub fn design_setting(&self) -> Option<(String, Setting, String)> {
        self.assignment().map(|it| (it.target.to_string(), it.setting, it.value_text()))
    }

    /// What follows `set`, if this changes a setting of a design.
    pub(crate) fn assignment_text(&self) -> Option<&str> {
        let Action::Tell(_, call) = self else { return None };
        call.name.strip_prefix(MARK)
    }

    fn assignment(&self) -> Option<Assignment> {
        reread(self.assignment_text()?, |cursor| Assignment::parse(cursor, true))
    }

    /// What this action sets in a design, if anything.
    pub(crate) fn change_in(&self, design: &Design) -> Option<Change> {
        self.assignment()?.resolve(design).ok()
    }
}

impl Scenario {
    /// Whether it describes a [design](Scenario::design).
    pub fn is_design(&self) -> bool {
        self.protocol() == PROTOCOL && self.lines().any(|(_, kind)| kind.design_line().is_some())
    }

    /// The design that it describes, with the settings of time 0.
    pub fn design(&self) -> Option<Design> {
        self.is_design().then(|| design_of(self.lines().map(|(_, kind)| kind)))
    }

    /// One `expect` line for each check that its design promises. A tool that removes the
    /// scenario's expectations adds these, so that the checks stay on.
    pub fn promise_lines(&self) -> Vec<Statement> {
        let line = |index: u8| {
            let check = Property::Check(check_words(DATA_CHECKS[usize::from(index)]));
            Statement { kind: Kind::Expect(Expectation::Finally(check)), comment: None }
        };
        self.design().into_iter().flat_map(|design| design.promises).map(line).collect()
    }

    /// The nodes of its design, and their names.
    pub fn roster(&self) -> Option<Roster> {
        self.design().map(Roster::new)
    }

    /// Prints an action, a line or any text that contains one. Unlike `to_string`, it knows the
    /// names of a design's nodes.
    pub fn spell(&self, text: impl Display) -> String {
        let text = text.to_string();
        let roster = if text.contains('@') { self.roster() } else { None };
        roster.map(|roster| roster.spell(&text)).unwrap_or(text)
    }
}

/// Whether a line of a design changes nothing in this scenario.
pub(super) fn restates(kind: &Kind, scenario: &Scenario) -> bool {
    let (Some(DesignLine::Set(it)), Some(design)) = (DesignLine::of(kind), scenario.design())
    else {
        return scenario.lines().any(|(_, line)| line == kind);
    };
    it.resolve(&design).is_ok_and(|Change { part, callee, value, .. }| match callee {
        Some(callee) => design.call_setting(part, callee, it.setting) == value,
        // A call's default may differ from its caller's.
        None if it.setting.is_of_calls() => {
            let mut own = design.calls().into_iter().filter(|call| call.from == part);
            own.all(|call| design.call_setting(part, call.to, it.setting) == value)
        }
        None => design.parts[part].get(it.setting) == value,
    })
}

/// The design that these lines describe, without the lines that are in error.
pub(super) fn design_of<'a>(kinds: impl Iterator<Item = &'a Kind>) -> Design {
    let (mut lines, mut changes, mut named) = (Vec::new(), Vec::new(), Vec::new());
    for (number, kind) in (1..).zip(kinds) {
        if let Some(line) = DesignLine::of(kind) {
            lines.push((number, line));
        } else if let Kind::At { action, .. } | Kind::When { then: action, .. } = kind {
            changes.extend(action.assignment());
        } else {
            named.extend(kind.check_name());
        }
    }
    let mut design = build::build(&lines, &changes).design;
    let promised = (0..).zip(DATA_CHECKS).filter(|(_, check)| named.contains(&check_words(check)));
    design.promises = promised.map(|(index, _)| index).collect();
    design
}
