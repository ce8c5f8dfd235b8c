//! The subject of a history: a model, or a workload that has its own checker.

use super::{Consistency, Model, Workload};
use crate::formats::Event;

/// A model or a workload.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    Model(Model),
    Workload(Workload),
}

impl Subject {
    pub fn name(self) -> &'static str {
        match self {
            Subject::Model(model) => model.name(),
            Subject::Workload(workload) => workload.name(),
        }
    }

    /// Whether it has an initial value that can be set.
    pub fn has_start(self) -> bool {
        matches!(self, Subject::Model(model) if model.has_start())
    }

    /// Whether it can be checked for this consistency.
    pub fn knows(self, consistency: Consistency) -> bool {
        match self {
            Subject::Model(model) => model.knows(consistency),
            Subject::Workload(workload) => workload.consistency() == consistency,
        }
    }

    /// The default consistency model for these events.
    pub fn usual(self, events: &[Event]) -> Consistency {
        match self {
            Subject::Model(model) => model.usual(events),
            Subject::Workload(workload) => workload.consistency(),
        }
    }
}
