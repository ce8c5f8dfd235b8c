//! Gives the renderer and the player what they draw: the stage, the diagram and the timeline.

pub(super) mod diagram;
pub(super) mod highlights;
pub(super) mod lost_entries;
pub(super) mod outlook;
mod picture_notes;
#[cfg(test)]
mod picture_tests;
pub(super) mod plain_figure;
pub(super) mod presentation;
pub(super) mod stage;
pub(super) mod texts;
pub(super) mod timeline;
