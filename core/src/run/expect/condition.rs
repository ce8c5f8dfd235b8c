//! What an expectation or a goal asks for, with its check and its event resolved.

use crate::declare::Declaration;
use crate::language::check_index;
use crate::language::{EventName, Property, Reached};
use crate::process::NodeId;
use crate::world::{Raised, World, raised_by};

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Condition {
    /// `expect P`, judged at the end.
    Finally(Property),
    /// `expect P at TIME`.
    At(Property, u64),
    /// `expect P within TIME of EVENT`, optionally only for events of one node.
    Within(Property, u64, Raised, Option<NodeId>),
    /// `expect violated CHECK`, with an optional deadline.
    Violated(usize, Option<u64>),
    /// `always P` if true, and `never P` if false.
    Always(Property, bool),
    /// A goal that is reached when this check is violated.
    Break(usize),
    /// A goal that is reached when the property holds with no check violated, optionally only after
    /// a number of events. Without a property, only the events count.
    Reach(Option<Property>, Option<(usize, Raised, Option<NodeId>)>),
    /// The line names a check that the settings switch off, so it can never be decided.
    Unjudged,
}

impl Condition {
    pub(super) fn is_goal(&self) -> bool {
        matches!(self, Condition::Break(_) | Condition::Reach(..))
    }

    pub(super) fn is_progress(&self) -> bool {
        matches!(self, Condition::Within(Property::Progress, ..))
    }

    /// The index of the check that it names.
    pub(super) fn check(&self, declaration: &Declaration) -> Option<usize> {
        match (self, self.property()) {
            (Condition::Violated(check, _) | Condition::Break(check), _) => Some(*check),
            (_, Some(Property::Check(name))) => check_index(declaration, name),
            _ => None,
        }
    }

    pub(super) fn property(&self) -> Option<&Property> {
        match self {
            Condition::Finally(property)
            | Condition::At(property, _)
            | Condition::Within(property, ..)
            | Condition::Always(property, _) => Some(property),
            Condition::Reach(property, _) => property.as_ref(),
            Condition::Violated(..) | Condition::Break(_) | Condition::Unjudged => None,
        }
    }
}

pub(super) fn goal_condition(
    reached: &Reached,
    declaration: &Declaration,
    world: &World,
) -> Option<Condition> {
    let counted = |count: u32, event: &EventName| {
        let of = event.of.as_ref().and_then(|name| world.kernel.source_of(name));
        Some((count as usize, raised_by(&event.name, declaration)?, of))
    };
    Some(match reached {
        Reached::Violated(check) => Condition::Break(check_index(declaration, check)?),
        Reached::Holds(property, None) => Condition::Reach(Some(property.clone()), None),
        Reached::Holds(property, Some((count, event))) => {
            Condition::Reach(Some(property.clone()), Some(counted(*count, event)?))
        }
        Reached::After(count, event) => Condition::Reach(None, Some(counted(*count, event)?)),
        _ => return None,
    })
}
