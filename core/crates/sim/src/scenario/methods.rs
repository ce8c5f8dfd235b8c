//! The released methods of the syntax tree, and those of other types that take it. The method of
//! the same name in [`language`] documents each.
#![allow(missing_docs, reason = "each method is documented on the type in `language`")]

use super::ast::*;
use super::convert::{Convert, protocol_name, spell};
use crate::declare::Declaration;
use crate::design::{Design, Roster, Setting, Threshold};
use crate::language::{
    self, ClientLine, ModuleLine, NodeName, PictureNote, RunNote, ScenarioChange,
};
use crate::process::NodeId;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt::{self, Display};

macro_rules! printed_as_typed {
    ($($type:ident),*) => {$(
        impl Display for $type {
            fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
                language::$type::lower(self, None).fmt(f)
            }
        }
    )*};
}
printed_as_typed!(Statement, Kind, Action, Selector, Link, MessageName, EventName);
printed_as_typed!(Expectation, Goal, Property);

impl Display for Scenario {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        language::Scenario::from(self).fmt(f)
    }
}

/// Methods whose arguments and results are the same in both forms.
macro_rules! asked_of_typed {
    ($($method:ident($($name:ident: $type:ty),*) -> $result:ty;)*) => {$(
        pub fn $method(&self $(, $name: $type)*) -> $result {
            language::Scenario::from(self).$method($($name),*)
        }
    )*};
}

impl Scenario {
    asked_of_typed! {
        nodes() -> u16;
        seed() -> u64;
        end_us() -> Option<u64>;
        latency() -> Range;
        disk() -> Range;
        timing() -> Option<Timing>;
        failures() -> Failures;
        parameter(wanted: &str) -> Option<Value>;
        parameter_of(node: Name, wanted: &str) -> Option<Value>;
        nodes_with_parameters() -> Vec<Name>;
        is_design() -> bool;
        design() -> Option<Design>;
        roster() -> Option<Roster>;
    }

    pub fn lines(&self) -> impl Iterator<Item = (u32, &Kind)> {
        (1u32..).zip(&self.statements).map(|(number, statement)| (number, &statement.kind))
    }

    pub fn title(&self) -> &str {
        let title = self.lines().find_map(|(_, kind)| match kind {
            Kind::Title(title) => Some(title.as_str()),
            _ => None,
        });
        title.unwrap_or_default()
    }

    fn protocol_line(&self) -> (&str, &[String]) {
        let line = self.lines().find_map(|(_, kind)| match kind {
            Kind::Protocol { name, bugs } => Some((protocol_name(name), &bugs[..])),
            _ => None,
        });
        line.unwrap_or_default()
    }

    pub fn protocol(&self) -> &str {
        self.protocol_line().0
    }

    pub fn bugs(&self) -> &[String] {
        self.protocol_line().1
    }

    pub fn network(&self) -> impl Iterator<Item = (Option<Link>, LinkSetting)> {
        self.lines().filter_map(|(_, kind)| match *kind {
            Kind::Network { link, law } => Some((link, law)),
            _ => None,
        })
    }

    pub fn initial_link_setting(&self, link: Option<Link>, kind: LinkSetting) -> LinkSetting {
        let scenario = language::Scenario::from(self);
        let link: Option<language::Link> = Convert::lower(&link, scenario.roster().as_ref());
        scenario.initial_link_setting(link.as_ref(), kind)
    }

    pub fn chaos(&self) -> Option<(u32, &Chaos)> {
        self.lines().find_map(|(line, kind)| match kind {
            Kind::Chaos(chaos) => Some((line, chaos)),
            _ => None,
        })
    }

    pub fn clients(&self) -> impl Iterator<Item = ClientLine<'_>> {
        self.lines().filter_map(|(line, kind)| match *kind {
            Kind::Client { name, at, every_us, ref operations } => {
                Some(ClientLine { line, name, at, every_us, operations })
            }
            _ => None,
        })
    }

    pub fn starting_log(&self, wanted: Name) -> &[u64] {
        let terms = self.lines().find_map(|(_, kind)| match kind {
            Kind::Log { node, terms } if *node == wanted => Some(&terms[..]),
            _ => None,
        });
        terms.unwrap_or_default()
    }

    pub fn program(&self) -> impl Iterator<Item = (u32, &str)> {
        self.lines().filter_map(|(line, kind)| Some((line, kind.code()?)))
    }

    pub fn module(&self) -> Option<(u32, ModuleLine)> {
        self.lines().find_map(|(line, kind)| Some((line, kind.module()?)))
    }

    pub fn server_names(&self, declaration: &Declaration) -> Vec<Name> {
        language::Scenario::from(self).server_names(declaration).raise()
    }

    pub fn services(&self, declaration: &Declaration) -> Vec<Name> {
        language::Scenario::from(self).services(declaration).raise()
    }

    pub fn client_names(&self, declaration: &Declaration) -> Vec<Name> {
        language::Scenario::from(self).client_names(declaration).raise()
    }

    pub fn promise_lines(&self) -> Vec<Statement> {
        language::Scenario::from(self).promise_lines().raise()
    }

    /// Prints an action, a line or any text that contains one. Unlike `to_string`, it knows the
    /// names of a design's nodes.
    pub fn spell(&self, text: impl Display) -> String {
        self.roster().map_or_else(|| text.to_string(), |roster| roster.spell(&text))
    }
}

impl Kind {
    /// The name of the check, or the text of the comparison, that this line is about.
    pub fn check_name(&self) -> Option<String> {
        let kind = language::Kind::from(self);
        match kind.property().map(Convert::raise) {
            Some(Property::Check(text)) => Some(text),
            _ => kind.check_name().map(String::from),
        }
    }
}

impl Action {
    /// The action that changes a parameter for one node, or for all nodes if `node` is `None`.
    pub fn set(node: Option<Name>, parameter: &str, value: &Value) -> Action {
        language::Action::Set { node, name: parameter.into(), value: value.clone() }.raise()
    }

    /// The node, parameter and value, if this action changes a parameter.
    pub fn setting(&self) -> Option<(Option<Name>, String, Value)> {
        let language::Action::Set { node, name, value } = Convert::lower(self, None) else {
            return None;
        };
        Some((node, name, value))
    }

    /// If this changes a setting of a design: the part or call, the setting and the value, such as
    /// `app->db`, [`Setting::Timeout`] and `1s`.
    pub fn design_setting(&self) -> Option<(String, Setting, String)> {
        let language::Action::ChangeDesign(it) = Convert::lower(self, None) else { return None };
        Some((it.target.to_string(), it.setting, it.value_text()))
    }
}

#[doc(hidden)]
impl Roster {
    pub fn names(&self) -> Vec<Name> {
        self.node_names().raise()
    }

    pub fn nodes(&self, name: Name) -> Vec<NodeId> {
        self.nodes_of(&NodeName::lower(&name, Some(self)).to_string())
    }

    pub fn spell(&self, text: &dyn Display) -> String {
        spell(self, &text.to_string())
    }
}

#[doc(hidden)]
impl Design {
    pub fn threshold(&self, property: &Property) -> Option<Threshold> {
        language::Property::lower(property, Some(&Roster::new(self.clone()))).threshold(self)
    }
}

#[doc(hidden)]
impl RunNote {
    pub fn of(statement: &Statement) -> Option<RunNote> {
        language::Statement::lower(statement, None).run_note()
    }

    pub fn written(statement: &Statement) -> Option<&str> {
        let comment = statement.comment.as_deref().filter(|_| super::is_caption(&statement.kind));
        language::written_run_note(comment?)
    }
}

#[doc(hidden)]
impl PictureNote {
    pub fn of(statement: &Statement) -> Option<Result<PictureNote, String>> {
        language::Statement::lower(statement, None).picture_note()
    }
}

#[doc(hidden)]
impl ScenarioChange {
    pub fn restates(&self, scenario: &Scenario, declaration: &Declaration) -> bool {
        self.is_redundant(&scenario.into(), declaration)
    }
}
