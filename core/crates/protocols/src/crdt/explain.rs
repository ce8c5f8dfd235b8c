//! Explains a violation by the rule behind it.

use super::declare::Invariant;
use crate::common::explain::evidence::rule_only;
use crate::kit::*;

pub fn explain(violation: &Violation) -> Cause {
    rule_only(match Invariant::at(violation.check) {
        Some(
            Invariant::Specification
            | Invariant::SameValue
            | Invariant::Convergence
            | Invariant::Bounds,
        ) => {
            "A value may depend only on which updates a replica has received, and not on their \
             order or on how often they arrived."
        }
        Some(Invariant::Monotonic) => {
            "A state may be old when it arrives, so merging it must never undo a later update."
        }
        Some(Invariant::Dots) => {
            "A dot, the replica's name and counter, identifies an update. A replica that has seen \
             the first update will mistake the second for it, and drop it."
        }
        Some(Invariant::Durability) => {
            "No other replica needs to have an update when it is acknowledged, so it must be on \
             this replica's disk."
        }
        Some(Invariant::Overdraft) => {
            "Each replica checks a withdrawal against its own copy, which lacks concurrent \
             withdrawals. A limit on the total needs coordination."
        }
        Some(Invariant::Linearizable) => {
            "A replica answers without asking the others, so it can miss updates that they have \
             acknowledged. CRDTs promise convergence, but not linearizability."
        }
        _ => return Cause::default(),
    })
}
