//! Finds the violations that a figure marks.

use crate::kit::*;

/// The first violation of a check.
pub(crate) fn violation_of<'a, P: Protocol>(
    view: &WorldView<'a, P>,
    check: impl Declared<Row = CheckInfo>,
) -> Option<&'a Violation> {
    view.violations().iter().find(|it| it.check == check.position())
}

pub(crate) fn is_violated<P: Protocol>(
    view: &WorldView<P>,
    check: impl Declared<Row = CheckInfo>,
) -> bool {
    violation_of(view, check).is_some()
}
