//! The actions that a handler asks for, as data.

use super::{NodeId, Process, RequestId, WriteId};

/// An action that a handler has asked for.
///
/// Handlers create effects through their [`Context`](super::Context), whose methods describe them
/// in full. A [`Checker`](crate::check::Checker) or the caller of a [`Host`](crate::host::Host)
/// reads them. The effects of one handler are carried out together after it returns, and its writes
/// are one batch.
///
/// The type parameters are the process's message, record, response and timer; see [`EffectOf`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
// An explicit tag is read with one load. A tag in a niche of the message would have to be decoded.
#[repr(u8)]
pub enum Effect<M, R, A, T> {
    /// Sends a message.
    Send {
        /// The receiver.
        to: NodeId,
        /// The message.
        message: M,
        /// The message leaves once all records up to this one are synced.
        after: WriteId,
    },
    /// Appends a record to the disk.
    Write(R),
    /// Sets a timer to fire when the node's monotonic clock shows this time, in microseconds.
    SetTimer(T, u64),
    /// Cancels a timer.
    CancelTimer(T),
    /// Ends a client operation with a result.
    Reply {
        /// The operation.
        request: RequestId,
        /// Its result.
        response: A,
        /// The operation ends once all records up to this one are synced.
        after: WriteId,
    },
    /// The client stops waiting for an operation, which may still take effect.
    GiveUp(RequestId),
    /// The node has applied a log entry. See [`Context::applied`](super::Context::applied).
    Applied {
        /// The entry's index, from 1.
        index: u64,
        /// The client operation in the entry, if there is one.
        request: Option<RequestId>,
    },
    /// Records one of the protocol's declared events in the trace.
    Mark(Mark),
    /// The process exits for this reason. The handler's other effects are discarded.
    Exit(&'static str),
    /// This assumption does not hold. See [`Context::ensure`](super::Context::ensure).
    Broken(&'static str),
    /// Removes the oldest records from the disk, once the record that replaces them is synced.
    Compact {
        /// The last record to remove.
        upto: WriteId,
        /// The record that replaces them, such as a snapshot.
        at: WriteId,
    },
    /// The node has answered a read that has no log entry of its own. See
    /// [`Context::read_at`](super::Context::read_at).
    Read {
        /// The last entry applied to the state that was read, or 0 for the initial state.
        index: u64,
        /// The read.
        request: RequestId,
    },
    /// An operation on a register has this tag. See [`Context::tagged`](super::Context::tagged).
    Placed {
        /// The number that the writer chose, or 0 for the state before the first write.
        number: u64,
        /// Breaks ties between writes with the same number.
        writer: u64,
        /// The operation.
        request: RequestId,
    },
    /// Steps the node's wall clock by this many microseconds, like a scenario's `step` action.
    StepClock(i64),
    /// Adjusts the node's wall clock gradually, like a scenario's `slew` action.
    SlewClock {
        /// The total adjustment.
        by_us: i64,
        /// The extra rate, in parts per million of the monotonic clock.
        ppm: u32,
    },
    /// An unreplicated server has found this many log entries on its disk at boot. See
    /// [`Context::recovered`](super::Context::recovered).
    Recovered(u64),
}

impl<M, R, A, T> Effect<M, R, A, T> {
    /// The last record that must be synced before this effect is carried out.
    pub fn after(&self) -> WriteId {
        match self {
            Effect::Send { after, .. } | Effect::Reply { after, .. } => *after,
            _ => WriteId::NONE,
        }
    }
}

/// An effect of the process `P`.
pub type EffectOf<P> = Effect<
    <P as Process>::Message,
    <P as Process>::Record,
    <P as Process>::Response,
    <P as Process>::Timer,
>;

/// One occurrence of an event that the protocol declares, such as "n2 votes for n1 in term 3".
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Mark {
    /// An index into [`Declaration::events`](crate::declare::Declaration::events).
    pub event: u8,
    /// The other node that is involved, if any.
    pub peer: Option<NodeId>,
    /// The node's epoch at that moment.
    pub epoch: u64,
    /// A log index or another number.
    pub index: u64,
}
