//! An error in the data, as a check has found it.

use crate::kit::{Cause, Citation, Finding, NodeId, String};
use crate::system::declare::Invariant;
use crate::system::message::{Stamp, Value};
use alloc::format;

#[derive(Clone, Copy)]
pub enum Kind {
    /// An answer had this value, and lacked this write. `is_own` if the reader had made it.
    StaleRead {
        value: Value,
        write: Stamp,
        users: NodeId,
        is_own: bool,
    },
    /// A write or a message is gone.
    Loss,
    RepeatedEffect,
    /// One request has changed the count of this key twice.
    RepeatedChange(u32),
    /// Two requests have changed the count of this key.
    Race(u32),
    /// A request has done only some of its deeds.
    Incomplete,
}

#[derive(Clone)]
pub struct Anomaly {
    /// A stale read that is within the bound violates none.
    pub check: Option<Invariant>,
    pub kind: Kind,
    /// The request that shows it.
    pub stamp: Stamp,
    /// The node at which it shows.
    pub node: NodeId,
    /// Where and when the write or the message was acknowledged, or the effect first happened.
    pub earlier: (NodeId, u64),
    /// It has no full stop, and leaves room in a caption for the request's name.
    pub statement: String,
    /// One sentence that says how it came about.
    pub reason: String,
}

impl Anomaly {
    /// The finding of a check. Its key is the name of the request, if that has a trace.
    pub fn finding(&self, check: Invariant, request: Option<String>) -> Finding {
        let (other, then_us) = self.earlier;
        let named = request.as_ref().map(|name| format!(" (request {name})")).unwrap_or_default();
        let mut finding = check.finding(self.node, format!("{}{named}.", self.statement));
        finding.nodes.extend(Some(other).filter(|it| *it != self.node));
        finding.evidence.keys.extend(request);
        let sentence = self.reason.clone();
        finding.evidence.cause =
            Some(Cause { sentence, time_us: Some(then_us), ..Cause::default() });
        finding.cite(Citation::moment(other, then_us))
    }
}
