//! How things stand: whether the consumer's copy has caught up with the database.

use super::Outbox;
use super::data::Item;
use crate::common::explain::situation::{are, quoted, stopped};
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<Outbox>) -> Situation {
    let checker = view.checker();
    let is_copied =
        |row: &&Item| checker.copy.get(&row.key).is_some_and(|it| it.value == row.value);
    let committed = format!("{} committed", are(checker.committed(), "change"));
    Situation::new(match checker.source.0.iter().find(|row| !is_copied(row)) {
        Some(row) => format!(
            "{committed}, but the consumer's copy of {} differs from the database",
            quoted(&row.key)
        ),
        None if checker.committed() == 0 => committed,
        None => format!("{committed}, and the consumer has the latest value of every row"),
    })
    .stuck("no change can be committed", stopped(view, view.config().nodes.database))
}
