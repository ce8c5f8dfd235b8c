//! The inputs that a node handles.

use super::MessageHeader;
use crate::process::{NodeId, WriteId};
use crate::trace::EventId;

/// A paused or slow node keeps at most this many inputs. The run stops if it reads a full inbox.
pub const INBOX_MAX: usize = 65_536;

/// Matches any generation of a timer. Real generations start at 1.
pub const ANY_GENERATION: u32 = 0;

/// Something for a node to handle.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Input {
    /// A message.
    Message {
        /// Its sender.
        from: NodeId,
        /// A handle to its content.
        payload: u32,
        /// The hash of its content.
        hash: u64,
        /// What the trace shows of it.
        face: MessageHeader,
    },
    /// A timer fires, unless it has been set again or cancelled since.
    Timer {
        /// Its slot among the node's timers.
        slot: u8,
        /// The generation that fires, or 0 for whichever is current.
        generation: u32,
    },
    /// The disk has synced all records up to this one.
    Durable(WriteId),
    /// A sync has failed, so the records from this one on may be lost.
    Failed(WriteId),
    /// An operator's command, or a changed parameter.
    Order {
        /// Its index in [`Kernel::orders`](super::Kernel::orders).
        place: u32,
    },
    /// An operation for a client to start.
    Request {
        /// Its index in the history.
        place: u32,
        /// The event that invoked it.
        event: EventId,
    },
}
