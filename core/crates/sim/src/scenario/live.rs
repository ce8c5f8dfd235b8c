//! `at 5s set rate 280`: a parameter that changes during a run.
//!
//! [`Action`] cannot gain variants, so the syntax tree holds this as an [`Action::Tell`] whose name
//! is the rest of the line. No command can have such a name, because it contains spaces.

use super::ast::{Action, CommandCall, Kind, Name, Selector, Value};
use super::parse::kind_of;
use super::split_parameter;
use crate::declare::{Parameter, Unit};
use alloc::string::String;
use alloc::vec::Vec;

impl Action {
    /// The action that changes a parameter for one node, or for all nodes if `node` is `None`.
    pub fn set(node: Option<Name>, parameter: &str, value: &Value) -> Action {
        let target = node.map_or(Selector::All, |node| Selector::Names(alloc::vec![node]));
        let name = alloc::format!("set {parameter} {value}");
        Action::Tell(target, CommandCall { name, arguments: Vec::new() })
    }

    /// The node, parameter and value, if this action changes a parameter.
    pub fn setting(&self) -> Option<(Option<Name>, String, Value)> {
        let Action::Tell(target, call) = self else { return None };
        call.name.strip_prefix("set ")?;
        let Kind::Set { name, value } = kind_of(&call.name)? else { return None };
        let node = if let Selector::Names(names) = target { names.first().copied() } else { None };
        Some((node, split_parameter(&name).1.into(), value))
    }
}

impl Value {
    /// This value as the pair of lowest and highest number that `Setup` stores. A choice is stored
    /// as its index, and a duration in µs.
    pub fn numbers(&self, parameter: &Parameter) -> (u64, u64) {
        match (self, parameter.unit) {
            (Value::Count(count), _) => (*count, *count),
            (Value::Duration(range), _) => (range.low, range.high),
            (Value::Word(word), Unit::Choice(words)) => {
                let index = words.iter().position(|known| known == word).unwrap_or(0) as u64;
                (index, index)
            }
            (Value::Word(_), _) => parameter.default,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::{parse, sample::LOADED};
    use alloc::string::ToString;

    #[test]
    fn a_change_prints_as_it_was_written() {
        let text = "protocol raft\nat 1s set rate 20\nwhen crash: set n2 rate 0\n";
        assert_eq!(parse(text, &[&LOADED]).expect("parses").to_string(), text);
    }

    #[test]
    fn an_invalid_change_is_explained() {
        let message = |line| {
            let errors =
                parse(&alloc::format!("protocol raft\n{line}"), &[&LOADED]).expect_err(line);
            assert_eq!(errors.len(), 1, "{errors:?}");
            errors[0].message.clone()
        };
        assert_eq!(message("at 1s set keys 3"), "keys cannot change during a run.");
        assert_eq!(message("at 1s set rate 501"), "501 is out of range for rate.");
        assert_eq!(message("at 1s set rat 1"), "unknown parameter “rat”.");
        assert_eq!(message("at 1s tell n1 rate 1"), "Raft has no operator commands.");
    }
}
