//! What a run lacks to reach a goal, as data from which the course makes its feedback.

use crate::check::Judgement;
use crate::language::{
    Comparison, FieldValue, Kind, Property, Reached, Span, Total, check_index, shorten,
};
use crate::run::Run;
use crate::run::expect::properties::{found_value, holds, threshold, total};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use happens_before_sim::design::Period;

/// One part of a goal that a run does not meet.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(
    feature = "serde",
    derive(serde::Serialize),
    serde(tag = "kind", rename_all = "kebab-case")
)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
#[non_exhaustive]
pub enum Shortfall {
    /// The goal is to violate a check, and the run has not.
    #[non_exhaustive]
    NotViolated {
        /// The check's plain name.
        check: String,
        /// Whether it holds. Otherwise it has no verdict.
        holds: bool,
    },
    /// The goal needs all checks to hold, and this one was violated first.
    #[non_exhaustive]
    Violated {
        /// The check's plain name.
        check: String,
    },
    /// A value is not what the goal asks for.
    #[non_exhaustive]
    Value {
        /// The node whose field it is. It is empty for a total or a measurement.
        node: String,
        /// The name of the field, the total or the measurement, as in a scenario.
        name: String,
        /// `<`, `<=`, `=`, `!=`, `>=` or `>`.
        operator: &'static str,
        /// What follows the operator.
        wanted: String,
        /// The value in the run, or why there is none.
        found: String,
    },
    /// A property without a value, such as `leader n1`, is false.
    #[non_exhaustive]
    False {
        /// The property, as in a scenario.
        property: String,
    },
    /// An event has not happened often enough.
    #[non_exhaustive]
    Events {
        /// The event's name.
        event: String,
        /// The node at which it must happen. It is empty if any will do.
        node: String,
        /// How often it must happen.
        wanted: u32,
        /// How often it has.
        found: u32,
    },
}

#[doc(hidden)]
impl Run {
    /// The parts of a goal that are not met at the cursor. `goal` is the description in its `goal`
    /// line, and the list is empty if the scenario has no such line.
    pub fn shortfalls(&self, goal: &str) -> Vec<Shortfall> {
        let found = self.scenario.lines().find_map(|(line, kind)| match kind {
            Kind::Goal(it) if it.text == goal => Some((line, &it.reached)),
            _ => None,
        });
        let Some((line, reached)) = found else { return Vec::new() };
        let (property, events) = match reached {
            Reached::Violated(check) => return self.not_violated(check).into_iter().collect(),
            Reached::Holds(property, events) => {
                (Some(property), events.as_ref().map(|(count, event)| (*count, event)))
            }
            Reached::After(count, event) => (None, Some((*count, event))),
            _ => (None, None),
        };
        let events = events.and_then(|(wanted, event)| {
            let found = self.judge.events_counted(line, self.now_us);
            let node = event.of.as_ref().map(ToString::to_string).unwrap_or_default();
            (found < wanted).then(|| Shortfall::Events {
                event: event.name.clone(),
                node,
                wanted,
                found,
            })
        });
        let violated = property.and(self.violations().first()).map(|violation| {
            let check = self.declaration().checks[usize::from(violation.check)].plain.into();
            Shortfall::Violated { check }
        });
        [property.and_then(|it| self.unmet(it)), events, violated].into_iter().flatten().collect()
    }

    fn not_violated(&self, name: &str) -> Option<Shortfall> {
        let index = check_index(self.declaration(), name)?;
        let is_violated = self.violations().iter().any(|it| usize::from(it.check) == index);
        (!is_violated).then(|| Shortfall::NotViolated {
            check: self.declaration().checks[index].plain.into(),
            holds: matches!(self.world.judgement(index as u8, self.now_us), Judgement::Holds(_)),
        })
    }

    /// A property that names a check is left to [`Shortfall::Violated`].
    fn unmet(&self, property: &Property) -> Option<Shortfall> {
        if matches!(property, Property::Check(_)) || holds(property, 0, self.now_us, &self.world) {
            return None;
        }
        let compared = |it: &Comparison| (it.operator, it.operand.text.clone());
        let at_least = |least: &u64| (if *least == 0 { "=" } else { ">=" }, least.to_string());
        let (node, name, (operator, wanted)) = match property {
            Property::Answered(least) => (None, Total::Answered.word().into(), at_least(least)),
            Property::Committed(least) => (None, Total::Committed.word().into(), at_least(least)),
            Property::Total(total, it) => (None, total.word().into(), compared(it)),
            Property::Messages(None, it) => (None, "messages".into(), compared(it)),
            Property::Messages(Some(kind), it) => (None, format!("messages {kind}"), compared(it)),
            Property::Field { node, field, value: FieldValue::Compared(it) } => {
                (Some(node), field.clone(), compared(it))
            }
            Property::Field { node, field, value: FieldValue::Is(it) } => {
                (Some(node), field.clone(), ("=", it.text.clone()))
            }
            _ if let Some(it) = threshold(property, &self.world) => {
                let subject = self.world.kernel.roster()?.design().subject_name(it.subject);
                let recent = if it.period == Period::Recent { "recent " } else { "" };
                let name = format!("{subject} {recent}{}", it.metric.word());
                let mut wanted = it.metric.unit().text(it.value);
                if let Period::Between(from_us, to_us) = it.period {
                    wanted += &format!(" from {} to {}", Span(from_us), Span(to_us));
                }
                (None, name.trim_start().into(), (it.operator, wanted))
            }
            _ => return Some(Shortfall::False { property: property.to_string() }),
        };
        let (now_us, world) = (self.now_us, &self.world);
        let found = match property {
            Property::Answered(_) => total(Total::Answered, now_us, world)?,
            Property::Committed(_) => total(Total::Committed, now_us, world)?,
            _ => found_value(property, now_us, world)?.unwrap_or_else(|why| why),
        };
        let (node, found) =
            (node.map(ToString::to_string).unwrap_or_default(), shorten(&found, 1_000));
        Some(Shortfall::Value { node, name, operator, wanted, found: found.to_string() })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn of(goal: &str) -> Vec<Shortfall> {
        let mut run = Run::new(&format!(
            "protocol raft\nclient c1\nat 20ms timeout n1\nat 300ms c1 put x \"a:3\"\n\
             at 900ms crash n3\nend 1s\ngoal \"It\" {goal}"
        ))
        .expect("a valid scenario");
        run.finish();
        run.shortfalls("It")
    }

    #[test]
    fn each_part_of_a_goal_says_what_it_wants_and_what_the_run_has() {
        let value = |[node, name, operator, wanted, found]: [&'static str; 5]| Shortfall::Value {
            node: node.into(),
            name: name.into(),
            operator,
            wanted: wanted.into(),
            found: found.into(),
        };
        assert_eq!(of("n1 term >= 3"), [value(["n1", "term", ">=", "3", "1"])]);
        assert_eq!(of("n1 x \"a < b\""), [value(["n1", "x", "=", "a < b", "a:3"])]);
        assert_eq!(of("n3 term 2"), [value(["n3", "term", "=", "2", "n3 is down"])]);
        assert_eq!(of("answered 2"), [value(["", "answered", ">=", "2", "1"])]);
        let check = "One leader per term".into();
        assert_eq!(
            of("violated one leader per term"),
            [Shortfall::NotViolated { check, holds: true }]
        );
        let events =
            Shortfall::Events { event: "crash".into(), node: "n3".into(), wanted: 2, found: 1 };
        let leader = Shortfall::False { property: "leader n2".into() };
        assert_eq!(of("leader n2 after 2 crash of n3"), [leader, events]);
        assert_eq!(of("leader n1 after 1 crash"), []);
    }
}
