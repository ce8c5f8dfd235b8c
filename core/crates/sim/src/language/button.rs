//! The comment `# button: "LABEL" EFFECT`, and the changes that such a button makes to a scenario.

use super::cursor::{Cursor, Dialect};
use super::edit::{insert_line, replace, splice, statement_bytes};
use super::lex::lex;
use super::parse::kind_of;
use super::picture_note::{label, quoted};
use super::tree::{Kind, Scenario};
use super::validate::unique_setting;
use super::{action, shorten};
use crate::declare::Declaration;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// A main button that a scenario offers.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Button {
    /// The text on the button.
    pub label: String,
    /// What pressing it does.
    pub effect: ButtonEffect,
}

/// What pressing a [`Button`] does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ButtonEffect {
    /// Performs an action at the cursor, such as `crash n1`. It has not been validated.
    Act(String),
    /// Changes the scenario.
    Edit(Vec<ScenarioChange>),
}

/// One of the changes that a [`Button`] makes to its scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ScenarioChange {
    /// `fix`: switches all bugs off.
    Fix,
    /// `bug NAME`: switches a bug on.
    Bug(String),
    /// A line such as `nodes 5`, which replaces the line that sets the same thing or is added.
    Set(String),
    /// An `at` line, which is added unless the scenario has it.
    Add(String),
    /// `remove TEXT`: removes the `at`, `when`, message and design lines that start with these
    /// words.
    Remove(String),
}

impl Button {
    /// Parses what follows `button:`. Returns `None` for prose.
    pub(crate) fn parse(text: &str) -> Option<Result<Button, String>> {
        let Some((written, rest)) = quoted(text) else {
            let is_meant =
                text.starts_with(['"', '“']) || change(text).is_some() || is_action(text);
            return is_meant.then(|| Err("it must begin with a label in double quotes".into()));
        };
        let button = |label| Ok(Button { label, effect: effect(rest)? });
        Some(label("label", &written).and_then(button))
    }
}

fn effect(text: &str) -> Result<ButtonEffect, String> {
    let parts: Vec<&str> = text.split(';').map(str::trim).filter(|it| !it.is_empty()).collect();
    match parts[..] {
        [] => return Err("an action or a setting must follow the label".into()),
        [only] if change(only).is_none() => return Ok(ButtonEffect::Act(only.to_string())),
        _ => {}
    }
    let parsed = parts.iter().map(|part| {
        change(part).ok_or_else(|| {
            format!(
                "“{}” is not a setting, an “at” line, “fix”, “bug NAME” or “remove TEXT”",
                shorten(part, 40)
            )
        })
    });
    parsed.collect::<Result<_, _>>().map(ButtonEffect::Edit)
}

fn change(text: &str) -> Option<ScenarioChange> {
    match text.split_whitespace().collect::<Vec<_>>()[..] {
        ["fix"] => Some(ScenarioChange::Fix),
        ["bug", name] => Some(ScenarioChange::Bug(name.to_string())),
        ["remove", ref words @ ..] if !words.is_empty() => {
            Some(ScenarioChange::Remove(words.join(" ")))
        }
        _ => match kind_of(text).or_else(|| Dialect::Design.kind_of(text))? {
            Kind::At { .. } => Some(ScenarioChange::Add(text.to_string())),
            kind => unique_setting(&kind).map(|_| ScenarioChange::Set(text.to_string())),
        },
    }
}

fn is_action(text: &str) -> bool {
    lex(1, text).is_ok_and(|lexed| {
        let mut cursor = Cursor::new(1, lexed, Dialect::Numbered);
        action::action(&mut cursor).is_ok() && cursor.finish().is_ok()
    })
}

/// The lines that parse, as (number, source, kind). A scenario may be invalid between two changes,
/// so each line is read by itself.
fn lines(text: &str) -> impl Iterator<Item = (u32, &str, Kind)> {
    let dialect = Dialect::of(text.lines());
    (1..)
        .zip(text.lines())
        .filter_map(move |(line, source)| Some((line, source, dialect.kind_of(source)?)))
}

impl ScenarioChange {
    /// Returns the source with this change. The result is not validated.
    pub fn applied_to(&self, text: &str) -> String {
        match self {
            ScenarioChange::Fix => with_bugs(text, Vec::clear),
            ScenarioChange::Bug(name) => with_bugs(text, |bugs| {
                if !bugs.contains(name) {
                    bugs.push(name.clone());
                }
            }),
            ScenarioChange::Set(setting) => with_setting(text, setting),
            ScenarioChange::Add(line) => with_line(text, line),
            ScenarioChange::Remove(start) => {
                let removed =
                    lines(text).filter(|(_, source, kind)| is_removed(source, kind, start));
                let removed: Vec<u32> = removed.map(|(line, ..)| line).collect();
                removed.iter().rev().fold(text.to_string(), |text, &line| splice(&text, line, ""))
            }
        }
    }

    /// Whether this change only spells out a value that the scenario has anyway, such as a default.
    pub fn is_redundant(&self, scenario: &Scenario, declaration: &Declaration) -> bool {
        let ScenarioChange::Set(setting) = self else { return false };
        match Dialect::new(declaration.runs_designs()).kind_of(setting) {
            Some(Kind::Design(line)) => line.is_redundant(scenario),
            Some(Kind::Nodes(nodes)) => nodes == scenario.nodes(),
            Some(Kind::Seed(seed)) => seed == scenario.seed(),
            Some(Kind::Disk(range)) => range == scenario.disk(),
            Some(Kind::Timing(timing)) => Some(timing) == scenario.timing(),
            Some(Kind::Failures(failures)) => failures == scenario.failures(),
            Some(Kind::Network { link, setting }) => {
                setting == scenario.initial_link_setting(link.as_ref(), setting)
            }
            Some(Kind::Set { node, ref name, value }) => {
                let own = node.and_then(|node| scenario.parameter_of(node, name));
                let set = own.or_else(|| scenario.parameter(name));
                let parameter = declaration.parameters.iter().find(|it| it.name == name);
                parameter.is_some_and(|it| {
                    value.numbers(it) == set.map_or(it.default, |set| set.numbers(it))
                })
            }
            _ => false,
        }
    }
}

fn with_bugs(text: &str, edit: impl FnOnce(&mut Vec<String>)) -> String {
    let protocol = lines(text).find(|(.., kind)| matches!(kind, Kind::Protocol(_)));
    let Some((line, _, Kind::Protocol(protocol))) = protocol else { return text.into() };
    let mut bugs = protocol.bugs;
    edit(&mut bugs);
    let list =
        if bugs.is_empty() { String::new() } else { format!(" with bug {}", bugs.join(", ")) };
    replace(text, line, &list, |tokens| Some((tokens.get(1)?.end(), tokens.last()?.end())))
}

fn with_setting(text: &str, setting: &str) -> String {
    let what = Dialect::of(text.lines()).kind_of(setting).and_then(|kind| unique_setting(&kind));
    if let Some((line, ..)) = lines(text).find(|(.., kind)| unique_setting(kind) == what) {
        return replace(text, line, setting, statement_bytes);
    }
    // Clients are numbered in the order of their lines, so a new line goes after them all.
    let is_header = |kind: &Kind| {
        unique_setting(kind).is_some() && !matches!(kind, Kind::End(_) | Kind::Chaos(_))
    };
    let last = lines(text).filter(|(.., kind)| is_header(kind)).last();
    insert_line(text, last.map_or(1, |(line, ..)| line + 1), setting)
}

fn with_line(text: &str, added: &str) -> String {
    let new = Dialect::of(text.lines()).kind_of(added);
    if lines(text).any(|(.., kind)| Some(kind) == new) {
        return text.into();
    }
    let first_at = lines(text).find(|(.., kind)| matches!(kind, Kind::At { .. }));
    let end = text.lines().count() as u32 + 1;
    insert_line(text, first_at.map_or(end, |(line, ..)| line), added)
}

/// `start` must end at the end of a word, so that `at 1s crash n1` spares `at 1s crash n10`.
fn is_removed(source: &str, kind: &Kind, start: &str) -> bool {
    let words = source.split_whitespace().collect::<Vec<_>>().join(" ");
    let is_in_word = |rest: &str| rest.trim_prefix(['-', '_']).starts_with(char::is_alphanumeric);
    let is_removable =
        matches!(kind, Kind::At { .. } | Kind::When { .. } | Kind::Fate { .. } | Kind::Design(_));
    is_removable && words.strip_prefix(start).is_some_and(|rest| !is_in_word(rest))
}
