//! Where a message is that has not been handled yet.

use super::untyped_view::UntypedView;
use super::{EventId, Flight, Input, TraceEvent, TraceEventKind};
use crate::process::NodeId;

/// Where a message is that has not been handled. The closest to being handled comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Location {
    /// It has arrived, and waits in its receiver's inbox.
    Inbox,
    /// It is in flight, and will arrive unless something else happens.
    Link,
    /// It is held up in the network: by a `hold` line, by a clogged link, or behind an earlier one.
    Held,
    /// Its sender is still busy with the handler that produced it.
    Sender,
    /// It waits for its sender's disk to sync.
    Disk,
    /// It will not arrive.
    Lost,
    /// It arrived, but its receiver went down before handling it.
    Gone,
}

impl Location {
    /// A clause such as "it is on its way".
    pub fn words(self) -> &'static str {
        match self {
            Location::Inbox => "it has arrived but has not been handled yet",
            Location::Link => "it is on its way",
            Location::Held => "it is held up in the network",
            Location::Sender => "its sender is still preparing it",
            Location::Disk => "it is waiting for its sender's disk to sync",
            Location::Lost => "it was lost in the network",
            Location::Gone => "it arrived but was lost in a crash",
        }
    }

    fn of(flight: &Flight) -> Location {
        match (flight.lost, flight.held) {
            (Some(_), _) => Location::Lost,
            (None, Some(_)) => Location::Held,
            (None, None) => Location::Link,
        }
    }
}

/// How far a message has come that is going to be handled. It prints as words that fit between
/// "it is" and "to n2".
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Transit {
    /// It has not left its sender.
    Unsent,
    /// It has left, and has not been handled yet.
    Sent,
}

impl core::fmt::Display for Transit {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        f.write_str(match self {
            Transit::Unsent => "still to be sent",
            Transit::Sent => "on its way",
        })
    }
}

impl UntypedView<'_> {
    /// Locates the matching message that is closest to being handled. `unsent` is the location of
    /// the closest match that is still at its sender.
    pub fn locate(
        &self,
        (from, to): (NodeId, NodeId),
        matches: &dyn Fn(u32) -> bool,
        unsent: Option<Location>,
    ) -> Option<Location> {
        let is_match = |input: &Input| match *input {
            Input::Message { from: sender, payload, .. } => sender == from && matches(payload),
            _ => false,
        };
        if self.kernel.node(to).inbox.iter().any(is_match) {
            return Some(Location::Inbox);
        }
        let on_link = self.kernel.flights().filter(|it| (it.from, it.to) == (from, to));
        on_link.filter(|it| matches(it.payload)).map(Location::of).chain(unsent).min()
    }

    pub fn transit(&self, (from, to): (NodeId, NodeId), location: Location) -> Option<Transit> {
        match location {
            Location::Link | Location::Held => Some(Transit::Sent),
            Location::Inbox if self.is_running(to) => Some(Transit::Sent),
            Location::Sender if self.reaches(from, to) => Some(Transit::Unsent),
            _ => None,
        }
    }

    /// Follows the message that is sent at this position of the trace. Returns the position at which
    /// it was handled, or else where it is.
    pub fn follow(&self, send: EventId, to: NodeId) -> Result<EventId, Location> {
        let receives =
            |it: &TraceEvent| (it.what, it.cause, it.node) == (TraceEventKind::Receive, send, to);
        if let Some(offset) = self.trace[send as usize..].iter().position(receives) {
            return Ok(send + offset as EventId);
        }
        let id = self.first_event() + send;
        let is_it = |input: &Input| matches!(input, Input::Message { face, .. } if face.send == id);
        if self.kernel.node(to).inbox.iter().any(is_it) {
            return Err(Location::Inbox);
        }
        let copies = self.kernel.flights().filter(|flight| flight.face.send == id);
        let loses = |it: &TraceEvent| (it.what, it.cause) == (TraceEventKind::Lost, send);
        let vanished =
            || if self.trace.iter().any(loses) { Location::Lost } else { Location::Gone };
        Err(copies.map(Location::of).min().unwrap_or_else(vanished))
    }
}
