//! Acts on a run: what a user can do at the cursor, and the edits to the scenario that do it.

pub(super) mod action_bar;
pub(super) mod buttons;
pub(super) mod changes;
mod design_actions;
pub(super) mod edit;
pub(super) mod feasible;
pub(super) mod menus;
#[cfg(test)]
mod switch_tests;
