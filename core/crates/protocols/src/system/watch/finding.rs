//! A violated data check, as a short statement and an explanation.

use crate::kit::{Cause, NodeId, String, Violation, duration_text};
use crate::system::declare::Invariant;
use crate::system::message::Stamp;
use alloc::format;

#[derive(Clone)]
pub struct Finding {
    pub check: Invariant,
    /// The request that shows it.
    pub stamp: Stamp,
    /// The node at which it shows.
    pub node: NodeId,
    /// Where and when the write or the message was acknowledged, or the effect first happened.
    pub earlier: (NodeId, u64),
    /// It has no full stop, and leaves room in a caption for the request's name.
    pub statement: String,
}

impl Finding {
    /// The violation's `index` carries the earlier time to [`explain`].
    pub fn violation(&self, request: Option<String>) -> Violation {
        let request = request.map(|name| format!(" (request {name})")).unwrap_or_default();
        let mut violation =
            self.check.violated_at(self.node, format!("{}{request}.", self.statement));
        violation.nodes.extend(Some(self.earlier.0).filter(|it| *it != self.node));
        Violation { index: self.earlier.1, ..violation }
    }
}

pub fn explain(violation: &Violation, names: &[String]) -> Option<Cause> {
    let node = names.get(violation.nodes.first()?.index())?;
    let other = names.get(violation.nodes.last()?.index())?;
    let [then, now] = [violation.index, violation.time_us].map(duration_text);
    let sentence = match Invariant::at(violation.check)? {
        Invariant::Durability if node == other => format!(
            "{node} acknowledged the write at {then}, but did not have it after its restart."
        ),
        Invariant::Durability => format!(
            "{other} acknowledged the write at {then}, but {node} became the primary without it."
        ),
        Invariant::OwnWrites | Invariant::Staleness => format!(
            "The write was acknowledged at {then}, but the answer from {node} at {now} lacked it."
        ),
        Invariant::EffectsOnce if node == other => format!(
            "{node} carried it out at {then}, and took the repeated call at {now} for a new one."
        ),
        Invariant::EffectsOnce => {
            format!("{other} carried it out at {then}, and {node} did so again at {now}.")
        }
        Invariant::Processing => {
            format!("{node} accepted the message at {then}, and will not deliver it again.")
        }
        Invariant::Assertions => return None,
    };
    Some(Cause { sentence, time_us: Some(violation.index), ..Cause::default() })
}
