//! Finds the lines that no run could fail, because they rule out what cannot happen anyway. An
//! example is `never n1 state primary` under Raft, whose leader is not called that.

use super::condition::Condition;
use super::properties::{field_text, threshold};
use crate::declare::Family;
use crate::language::{Action, FieldValue, Kind, NodeName, Property, Scenario, Total, listed};
use crate::measure::Measure;
use crate::run::observe::inspect::STATUS_WORDS;
use crate::world::World;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use happens_before_sim::design::{Metric, Threshold, Unit};

/// What a field of any kind may show when it has no proper value.
const ABSENT: [&str; 11] =
    ["", "-", "?", "none", "nobody", "nothing", "unknown", "null", "nil", "undefined", "nan"];

const TRUTH_VALUES: [[&str; 2]; 3] = [["true", "false"], ["yes", "no"], ["on", "off"]];

/// Whether a line could fail, as far as the run has shown.
#[derive(Clone, Debug)]
pub(super) enum Fallibility {
    /// Its field has had no value yet.
    Unseen,
    Fallible,
    /// It cannot fail, for this reason.
    Infallible(String),
}

impl Fallibility {
    /// What the scenario says about a line before it runs.
    pub fn of(condition: &Condition, scenario: &Scenario, world: &World) -> Fallibility {
        let (kernel, declaration) = (&world.kernel, world.members.declaration());
        let has_leaders = declaration.states.iter().any(|it| it.family == Family::Leads);
        let has_clients = kernel.ids().any(|id| kernel.is_client(id));
        match demand(condition) {
            Some((Property::NoLeader, true) | (Property::Leader(_), false)) if !has_leaders => {
                Fallibility::Infallible(format!("{} has no leader in any run", declaration.title))
            }
            Some((
                Property::Answered(_) | Property::Total(Total::Answered | Total::Refused, _),
                _,
            )) if !has_clients => Fallibility::Infallible("the scenario has no client".into()),
            Some((property, wanted)) if let Some(why) = limit_of_range(property, wanted, world) => {
                Fallibility::Infallible(why.into())
            }
            _ if ruled_out(condition).is_some_and(|(.., value)| !may_write(scenario, value)) => {
                Fallibility::Unseen
            }
            _ => Fallibility::Fallible,
        }
    }

    /// Looks at the line's field. Fields have no declared types, so their values must show them.
    #[inline]
    pub fn observe(&mut self, condition: &Condition, world: &World) {
        if !matches!(self, Fallibility::Fallible)
            && let Some((node, field, value)) = ruled_out(condition)
            && let Some(actual) = field_text(node, field, world).filter(|it| !is_absent(it))
        {
            *self = match range_without(value, field, &actual, world) {
                Some(range) => Fallibility::Infallible(format!(
                    "{field} is never “{value}”, because it is {range}"
                )),
                None => Fallibility::Fallible,
            };
        }
    }
}

/// A line's property, and whether that must be true. A goal demands nothing.
fn demand(condition: &Condition) -> Option<(&Property, bool)> {
    match condition {
        Condition::Always(property, wanted) => Some((property, *wanted)),
        _ => Some((condition.property().filter(|_| !condition.is_goal())?, true)),
    }
}

/// Why a count or a measurement always keeps within the bound that a line sets, if it does.
fn limit_of_range(property: &Property, wanted: bool, world: &World) -> Option<&'static str> {
    let (operator, is_zero, is_all) = match (threshold(property, world), property) {
        (Some(Threshold { operator, value, metric, .. }), _) => {
            // `utilisation <= 100%` has a use: it lifts the limit that a question about capacity adds.
            let is_share = metric.unit() == Unit::Share && metric != Metric::Utilisation;
            (operator, value == 0, is_share && value >= 1_000_000)
        }
        (_, Property::Total(_, it) | Property::Messages(_, it)) => {
            let text = &*it.operand.text;
            (
                it.operator,
                text.trim_end_matches(|it: char| !it.is_ascii_digit()) == "0",
                matches!(property, Property::Total(Total::Measured(Measure::SuccessRate), _))
                    && text == "100",
            )
        }
        _ => return None,
    };
    match (operator, wanted) {
        (">=", true) | ("<", false) if is_zero => Some("the value is never below 0"),
        ("<=", true) | (">", false) if is_all => Some("the value is never above 100%"),
        _ => None,
    }
}

/// The node, the field and the value, if a line demands only that a field does not have one value.
pub fn ruled_out(condition: &Condition) -> Option<(&NodeName, &str, &str)> {
    let (Property::Field { node, field, value }, wanted) = demand(condition)? else { return None };
    let (operator, literal) = match value {
        FieldValue::Is(literal) => ("=", literal),
        FieldValue::Compared(comparison) => (comparison.operator, &comparison.operand),
        _ => return None,
    };
    (operator == if wanted { "!=" } else { "=" }).then_some((node, field, &literal.text))
}

/// Whether a request, a command or the user's program has this value, and so may put it in a field.
fn may_write(scenario: &Scenario, value: &str) -> bool {
    let is_input = |kind: &Kind| {
        matches!(kind, Kind::Client { .. })
            || matches!(kind.action(), Some(Action::Request(..) | Action::Tell(..)))
    };
    scenario.lines().any(|(_, kind)| is_input(kind) && kind.to_string().contains(value))
        || scenario.program().any(|(_, code)| code.contains(value))
}

fn is_absent(value: &str) -> bool {
    ABSENT.iter().any(|word| word.eq_ignore_ascii_case(value))
}

/// Describes the values of a field that now has the `actual` one, if `value` is not among them.
fn range_without(value: &str, field: &str, actual: &str, world: &World) -> Option<String> {
    let kernel = &world.kernel;
    let is_node = |text: &str| kernel.ids().any(|id| kernel.name_of(id) == text);
    let words: Vec<&str> = match field {
        "status" => STATUS_WORDS.into(),
        "state" => world.members.declaration().states.iter().map(|it| it.name).collect(),
        _ if is_absent(value) => return None,
        _ if actual.parse::<i128>().is_ok() => {
            let digits = value.trim_start_matches('-');
            let is_number =
                digits.starts_with(|it: char| it.is_ascii_digit()) && !value.contains(' ');
            return (!is_number).then(|| "a number; compare it with <, <=, > or >=".into());
        }
        _ if is_node(actual) => {
            let names_a_node = value.split([' ', ',']).any(is_node);
            return (!names_a_node).then(|| format!("the name of a node, such as {actual}"));
        }
        _ => TRUTH_VALUES.into_iter().find(|pair| pair.contains(&actual))?.into(),
    };
    (words.contains(&actual) && !words.contains(&value))
        .then(|| format!("one of {}", listed(words)))
}
