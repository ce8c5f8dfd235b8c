//! The limits at which a run stops. `docs/reference/limits.md` lists them.

use core::fmt::{self, Display};

/// A limit that a run has reached, with its size. It prints as "the limit of 2000000 events".
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Limit {
    /// Events in the trace.
    Events(u64),
    /// Steps of the simulator, with or without an event.
    Steps(u64),
    /// Messages that are in the network at once.
    MessagesInFlight(u64),
    /// Inputs that wait at one paused or slow node.
    Inbox(u64),
    /// Actions of `when` lines at one instant.
    Triggers(u64),
    /// Bytes of all client requests.
    RequestBytes(u64),
    /// Bytes that clients have appended.
    AppendedBytes(u64),
    /// Bytes that clients have appended, multiplied by the number of servers.
    ReplicatedBytes(u64),
    /// Bytes of appended text in all snapshots.
    SnapshotBytes(u64),
    /// Counted work of users' programs.
    ProgramWork(u64),
    /// Bytes that users' programs have printed.
    ProgramOutputBytes(u64),
    /// Events in one second of virtual time, in a run under load.
    EventsPerSecond(u64),
    /// Events that a long run keeps of its past, such as faults and clients' operations.
    KeptEvents(u64),
    /// Records that nodes have read from their disks when they restarted.
    ReplayedRecords(u64),
}

impl Display for Limit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        const MB: u64 = 1_000_000;
        let (size, unit) = match *self {
            Limit::Events(max) => (max, "events"),
            Limit::EventsPerSecond(max) => (max, "events in one simulated second"),
            Limit::KeptEvents(max) => (max, "faults, operations and other events that are kept"),
            Limit::ReplayedRecords(max) => (max, "records replayed by restarts"),
            Limit::Steps(max) => (max, "steps"),
            Limit::MessagesInFlight(max) => (max, "messages in flight"),
            Limit::Inbox(max) => (max, "messages in the inbox of a paused or slow node"),
            Limit::Triggers(max) => (max, "actions of “when” lines at one instant"),
            Limit::RequestBytes(max) => (max / MB, "MB of client requests"),
            Limit::AppendedBytes(max) => (max / MB, "MB of appended text"),
            Limit::ReplicatedBytes(max) => (max / MB, "MB of appended text over all servers"),
            Limit::SnapshotBytes(max) => (max / MB, "MB of appended text in snapshots"),
            Limit::ProgramWork(max) => (max, "units of work by the nodes' programs"),
            Limit::ProgramOutputBytes(max) => (max / MB, "MB of output from the nodes' programs"),
        };
        write!(f, "the limit of {size} {unit}")
    }
}

impl super::Kernel {
    /// Records a limit if it is exceeded. The first one recorded is the reason why the run stops.
    #[inline]
    pub(crate) fn stop_if(&mut self, is_exceeded: bool, limit: Limit) {
        if is_exceeded {
            self.limit.get_or_insert(limit);
        }
    }
}
