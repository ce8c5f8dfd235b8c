//! Helpers for actors: recording events, sending, describing a node, and recovering from a disk.

use super::{
    BootError, Context, Declared, Disk, EventKind, Inspection, NodeId, Process, Stored, String,
    ToString, WriteId,
};
use core::fmt::Display;

/// Lets a node record the protocol's own events, such as a vote or a commit, in the trace.
/// Scenarios wait for them in `when` lines, and captions, pictures and explanations read them.
///
/// ```
/// use happens_before::kit::*;
///
/// events! {
///     enum Event {
///         Timeout = event("timeout", &[Field::Node], "A follower times out.", ""),
///         Vote = event("vote", &[Field::Node, Field::To, Field::Term], "A node votes.", ""),
///     }
/// }
///
/// fn on_timeout<P: Process>(cx: &mut Context<P>) {
///     cx.event(Event::Timeout).emit();
/// }
///
/// fn on_vote_request<P: Process>(candidate: NodeId, term: u64, cx: &mut Context<P>) {
///     cx.event(Event::Vote).peer(candidate).epoch(term).emit();
/// }
/// ```
pub trait Emit {
    /// Begins an event of this kind. Add the details that it has, and end with
    /// [`emit`](EventBuilder::emit).
    fn event<E: Declared<Row = EventKind>>(&mut self, kind: E) -> EventBuilder<'_, Self, E>;
}

impl<P: Process> Emit for Context<'_, P> {
    #[inline]
    fn event<E: Declared<Row = EventKind>>(&mut self, kind: E) -> EventBuilder<'_, Self, E> {
        EventBuilder { cx: self, kind, peer: None, epoch: 0, index: 0 }
    }
}

/// An event that `Emit::event` has begun. Unless they are set, it has no peer, and its epoch and
/// index are 0.
#[must_use = "the event is recorded only by `.emit()`"]
pub struct EventBuilder<'a, C: ?Sized, E> {
    cx: &'a mut C,
    kind: E,
    peer: Option<NodeId>,
    epoch: u64,
    index: u64,
}

impl<P: Process, E: Declared<Row = EventKind>> EventBuilder<'_, Context<'_, P>, E> {
    /// The other node that the event concerns. Captions show it as `{from}` or `{to}`.
    #[inline]
    pub fn peer(self, peer: impl Into<Option<NodeId>>) -> Self {
        EventBuilder { peer: peer.into(), ..self }
    }

    /// The term, ballot or view, which captions show as `{term}`. An event that has none can carry
    /// any other number here, which they show as `{value}`.
    #[inline]
    pub fn epoch(self, epoch: u64) -> Self {
        EventBuilder { epoch, ..self }
    }

    /// A log index or another number. Captions show it as `{index}`.
    #[inline]
    pub fn index(self, index: u64) -> Self {
        EventBuilder { index, ..self }
    }

    /// Records the event.
    #[inline]
    pub fn emit(self) {
        self.cx.mark(self.kind.position(), self.peer, self.epoch, self.index);
    }
}

/// Builds the [`Inspection`] that [`Actor::inspect`](super::Actor::inspect) returns. Users see its
/// fields when they inspect the node, and scenarios test them: `expect n1 term = 3`.
///
/// ```
/// use happens_before::kit::*;
///
/// let shown: Inspection<()> = Inspection::showing("x=1").field("term", 3).field("leader", "n2");
/// assert_eq!(shown.state, "x=1");
/// assert_eq!(shown.fields[0], ("term".to_string(), "3".to_string()));
/// ```
pub trait Fields: Sized {
    /// Starts with the few characters that are shown beside the node.
    fn showing(state: impl Display) -> Self;
    /// Adds a named field after the existing ones.
    #[must_use]
    fn field(self, name: &str, value: impl Display) -> Self;
}

impl<T> Fields for Inspection<T> {
    fn showing(state: impl Display) -> Self {
        Inspection { state: state.to_string(), ..Inspection::default() }
    }

    fn field(mut self, name: &str, value: impl Display) -> Self {
        self.fields.push((name.to_string(), value.to_string()));
        self
    }
}

/// Sends a message to each of these nodes, in order, without waiting for the disk:
/// `send_all(cx.peers(), Message::Heartbeat, cx)`.
pub fn send_all<P: Process>(
    nodes: impl IntoIterator<Item = NodeId>,
    message: P::Message,
    cx: &mut Context<P>,
) {
    for node in nodes {
        cx.send(node, message.clone(), WriteId::NONE);
    }
}

/// Draws from the exponential distribution with this mean, such as the time to the next arrival of
/// a Poisson process. The result has the unit of `mean`, and is the same on every platform.
pub fn exponential<P: Process>(cx: &mut Context<P>, mean: u64) -> u64 {
    const STEPS: u64 = 1 << 52;
    let uniform = cx.random(1, STEPS) as f64 / STEPS as f64;
    libm::round(-libm::log(uniform) * mean as f64) as u64
}

/// A server's name in scenarios and captions: `n1` for `NodeId(0)`. For clients and services, use
/// [`WorldView::name`](super::WorldView::name).
pub fn server_name(server: NodeId) -> String {
    alloc::format!("n{}", server.0 + 1)
}

/// Recovers a node's state in [`Actor::boot`](super::Actor::boot). It passes each record to
/// `apply`, oldest first, with the record's [`WriteId`], and returns the last of those IDs. The IDs
/// are right only for a disk that was never compacted.
///
/// A torn last record is ignored: it was never synced, so nothing depends on it.
///
/// ```
/// use happens_before::kit::*;
///
/// let mut disk = [Stored::Record(&1), Stored::Record(&2), Stored::Torn].into_iter();
/// let mut term = 0;
/// let last = replay(&mut disk, |record, _| term = *record);
/// assert_eq!((term, last), (2, Ok(WriteId(2))));
/// ```
///
/// # Errors
/// A record is corrupt. Return the error from `boot`, and the node refuses to start.
pub fn replay<R>(disk: Disk<R>, mut apply: impl FnMut(&R, WriteId)) -> Result<WriteId, BootError> {
    let mut last = WriteId::NONE;
    for stored in disk {
        match stored {
            Stored::Record(record) => {
                last.0 += 1;
                apply(record, last);
            }
            Stored::Torn => break,
            Stored::Corrupt => return Err(BootError("a record does not match its checksum")),
        }
    }
    Ok(last)
}
