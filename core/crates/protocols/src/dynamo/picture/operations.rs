//! The clients' operations in the pictures: their results, their history, and why one is wrong.

use super::{View, brief, colour_of, sizes};
use crate::common::pictures::operations::{self, key, recent};
use crate::kit::figure::{Note, PartName};
use crate::kit::*;
use crate::machine::OperationOutcome;
use crate::world::Operation;
use alloc::format;

pub(super) fn is_read(view: &View, operation: &Operation) -> bool {
    operations::is_called(view, operation, "get")
}

/// The value that an operation wrote or read.
pub(super) fn value(view: &View, operation: &Operation) -> Option<Text> {
    let data = view.operation_data(operation)?;
    match data.outcome {
        Some(OperationOutcome::Found(value)) => value,
        _ => data.values.last().cloned(),
    }
}

pub(super) fn colour(view: &View, operation: &Operation) -> u64 {
    value(view, operation).map_or_default(|value| colour_of(&value))
}

/// Whether it is a read whose reply violated a check.
pub(super) fn is_wrong(view: &View, operation: &Operation) -> bool {
    is_read(view, operation) && operations::is_wrong(view, operation)
}

/// The chip for an operation's result, which may still be pending or have timed out.
pub(super) fn result(view: &View, operation: &Operation) -> Chip {
    match operation.returned_us {
        Some(_) => Chip::settled(brief(&operation.answer))
            .colour(colour(view, operation))
            .wrong_if(is_wrong(view, operation)),
        None if operation.given_up => Chip::faulty("timed out"),
        None => Chip::pending("waiting"),
    }
}

/// The last operation on the same key that had finished with another value when this one began.
fn contradicted<'a>(view: &View<'a>, read: &Operation) -> Option<&'a Operation> {
    let earlier = recent(view).filter(|it| {
        it.returned_us.is_some_and(|us| us <= read.invoked_us)
            && key(view, it) == key(view, read)
            && value(view, it) != value(view, read)
    });
    earlier.max_by_key(|it| it.returned_us)
}

/// Says what is wrong with a read.
pub(super) fn note(view: &View, read: &Operation, at: impl Into<PartName>) -> Note {
    let (title, text) = match contradicted(view, read) {
        _ if read.answer.contains(" | ") => ("Two values", "A single copy has only one.".into()),
        Some(earlier) => {
            let verb = if is_read(view, earlier) { "read" } else { "written" };
            let (name, value) = (
                view.name(earlier.id.client),
                brief(&value(view, earlier).unwrap_or("nothing".into())),
            );
            ("Stale read", format!("{name} had already {verb} {value}."))
        }
        None => ("Not linearizable", "A single copy could not return this.".into()),
    };
    Note::new(at, title, text).wrong_if(true)
}

/// The clients' history, with a red arrow to a wrong read from the operation that it contradicts.
pub(super) fn history(view: &View) -> Lanes {
    let mut lanes = Lanes::history(view, |it| colour(view, it));
    lanes.subtitle = sizes(view);
    let arrow =
        recent(view).find(|it| is_wrong(view, it) && !it.answer.contains(" | ")).and_then(|read| {
            let earlier = contradicted(view, read).filter(|it| it.id.client != read.id.client)?;
            let from = (lanes.lane_of(earlier.id.client)?, earlier.returned_us?);
            Some((from, (lanes.lane_of(read.id.client)?, read.invoked_us)))
        });
    match arrow {
        Some((from, to)) => lanes.arrow(from, to, Chip::plain("").wrong_if(true)),
        None => lanes,
    }
}
