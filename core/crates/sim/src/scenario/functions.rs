//! The released functions that take or return the syntax tree.

use super::ast::{Action, Kind, Scenario};
use super::convert::Convert;
use crate::declare::Declaration;
use crate::language::{self, Completions, Diagnostic, Switched};
use alloc::string::String;
use alloc::vec::Vec;

/// See [`language::parse`](language::parse()).
pub fn parse(text: &str, protocols: &[&Declaration]) -> Result<Scenario, Vec<Diagnostic>> {
    language::parse(text, protocols).map(|scenario| Scenario::from(&scenario))
}

/// See [`language::parse_action`].
pub fn parse_action(
    text: &str,
    scenario: &Scenario,
    declaration: &Declaration,
) -> Result<Action, Vec<Diagnostic>> {
    language::parse_action(text, &scenario.into(), declaration).map(|action| action.raise())
}

/// See [`language::completions`].
pub fn completions(text: &str, prefix: &str, protocols: &[&Declaration]) -> Completions {
    language::completions(text, prefix, protocols)
}

/// See [`language::suggest_protocol`].
pub fn suggest_protocol(name: &str, protocols: &[&Declaration]) -> String {
    language::suggest_protocol(name, protocols)
}

/// See [`language::switch`](language::switch()).
pub fn switch(
    text: &str,
    from: &Declaration,
    to: &Declaration,
) -> Result<Switched, Vec<Diagnostic>> {
    language::switch(text, from, to)
}

/// See [`language::expand`].
pub fn expand(scenario: &Scenario, declaration: &Declaration) -> Vec<(u64, Action)> {
    language::expand(&scenario.into(), declaration).raise()
}

/// See [`language::freeze_chaos`].
pub fn freeze_chaos(text: &str, scenario: &Scenario, declaration: &Declaration) -> Option<String> {
    language::freeze_chaos(text, &scenario.into(), declaration)
}

/// See [`language::insert_action`].
pub fn insert_action(
    text: &str,
    scenario: &Scenario,
    time_us: u64,
    action: &Action,
) -> (String, u32) {
    let scenario = language::Scenario::from(scenario);
    let action = Convert::lower(action, scenario.roster().as_ref());
    language::insert_action(text, &scenario, time_us, &action)
}

/// See [`language::remove_bug`].
pub fn remove_bug(text: &str, scenario: &Scenario, bug: &str) -> String {
    language::remove_bug(text, &scenario.into(), bug)
}

/// See [`language::set_chaos`].
pub fn set_chaos(text: &str, scenario: &Scenario, chaos: Option<&str>) -> (String, u32) {
    language::set_chaos(text, &scenario.into(), chaos)
}

/// See [`language::set_seed`].
pub fn set_seed(text: &str, scenario: &Scenario, seed: u64) -> String {
    language::set_seed(text, &scenario.into(), seed)
}

/// See [`language::set_time`].
pub fn set_time(text: &str, scenario: &Scenario, line: u32, time_us: u64) -> Option<(String, u32)> {
    language::set_time(text, &scenario.into(), line, time_us)
}

#[doc(hidden)]
pub fn set_figure(text: &str, scenario: &Scenario, name: &str) -> String {
    language::set_figure(text, &scenario.into(), name)
}

/// Whether a line is a caption.
pub fn is_caption(kind: &Kind) -> bool {
    language::Kind::from(kind).is_caption()
}

/// These are re-exported by the module of that name.
pub(crate) mod faults {
    use super::*;
    use crate::declare::Given;
    use crate::faults::Fault;
    use crate::scenario::Value;

    /// The released form of [`language::Action::fault`].
    pub fn of_action(action: &Action) -> Option<&'static Fault> {
        language::Action::lower(action, None).fault()
    }

    /// The released form of [`language::Kind::fault`].
    pub fn of_line(kind: &Kind) -> Option<&'static Fault> {
        language::Kind::from(kind).fault()
    }

    /// The released form of [`Fault::is_tolerated`].
    pub fn tolerated(fault: &Fault, declaration: &Declaration, scenario: &Scenario) -> bool {
        fault.is_tolerated(declaration, &scenario.into())
    }

    /// The released form of [`Fault::why_untolerated`]. It is empty if the fault is tolerated.
    pub fn why_untolerated(
        fault: &Fault,
        declaration: &Declaration,
        scenario: &Scenario,
    ) -> &'static str {
        fault.why_untolerated(declaration, &scenario.into()).unwrap_or_default()
    }

    #[doc(hidden)]
    pub fn is_given(given: Given, declaration: &Declaration, scenario: &Scenario) -> bool {
        language::Scenario::from(scenario).meets(given, declaration)
    }

    #[doc(hidden)]
    pub fn chosen<'a>(name: &str, declaration: &Declaration, scenario: &'a Scenario) -> &'a str {
        let written = scenario.lines().find_map(|(_, kind)| match kind {
            Kind::Set { name: set, value: Value::Word(word) } if set == name => Some(&**word),
            _ => None,
        });
        written.unwrap_or_else(|| language::Scenario::from(scenario).choice(name, declaration))
    }
}
