//! A violated data check, as a short statement and an explanation.

use crate::kit::{Cause, Citation, Finding, NodeId, String, duration_text};
use crate::system::declare::Invariant;
use crate::system::message::Stamp;
use crate::system::plan::Plan;
use alloc::format;

#[derive(Clone)]
pub struct Anomaly {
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

impl Anomaly {
    /// The finding at the time `now_us`. Its key is the name of the request, if that has a trace.
    pub fn finding(&self, request: Option<String>, plan: &Plan, now_us: u64) -> Finding {
        let (other, then_us) = self.earlier;
        let named = request.as_ref().map(|name| format!(" (request {name})")).unwrap_or_default();
        let mut finding = self.check.finding(self.node, format!("{}{named}.", self.statement));
        finding.nodes.extend(Some(other).filter(|it| *it != self.node));
        finding.evidence.keys.extend(request);
        finding.evidence.cause = self.cause(plan, now_us);
        finding.cite(Citation::moment(other, then_us))
    }

    fn cause(&self, plan: &Plan, now_us: u64) -> Option<Cause> {
        let name = |node: NodeId| plan.instances.get(node.index()).map(|it| &it.name);
        let (node, other) = (name(self.node)?, name(self.earlier.0)?);
        let [then, now] = [self.earlier.1, now_us].map(duration_text);
        let sentence = match self.check {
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
        Some(Cause { sentence, time_us: Some(self.earlier.1), ..Cause::default() })
    }
}
