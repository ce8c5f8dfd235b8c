//! The rules that can be switched off one by one.

use crate::kit::{self, bug, rules};

/// The rules that are on in a run.
pub type Rules = kit::Rules<Rule>;

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        /// A process sends its marker on each channel before any further message.
        MarkerFirst = bug(
            "marker-late",
            "Send the marker first",
            "A process sends its markers some time after it records, so money that it sends in \
             between is counted twice.",
            "Chandy and Lamport 1985, §3.2, the marker-sending rule",
        ),
        /// A channel's state is the messages that arrive between the recording and its marker.
        RecordChannels = bug(
            "forget-channels",
            "Record the channels",
            "Only the processes are recorded, so the snapshot misses money that is in flight.",
            "Chandy and Lamport 1985, §3.2, the marker-receiving rule",
        ),
        /// Channels are FIFO.
        InOrder = bug(
            "overtaking",
            "Use FIFO channels",
            "Transfers and markers can overtake each other, so money is missed or counted twice.",
            "Chandy and Lamport 1985, §2: channels deliver messages in the order sent",
        ),
        /// Markers trigger the recording, rather than wall clocks.
        Markers = bug(
            "by-wall-clock",
            "Use markers",
            "Each process records when its own wall clock shows an agreed time, so clock skew \
             makes the cut inconsistent.",
            "Chandy and Lamport 1985, §1: processes do not share clocks",
        ),
        /// A process records on its first marker, before it handles any other message.
        RecordAtOnce = bug(
            "record-later",
            "Record at the first marker",
            "A process records some time after its first marker, and includes money that was \
             sent after the snapshot.",
            "Chandy and Lamport 1985, §3.2, the marker-receiving rule",
        ),
        /// A checkpoint is a snapshot of all branches.
        Coordinate = bug(
            "checkpoints-alone",
            "Coordinate the checkpoints",
            "Each branch takes its checkpoints alone, so they may not form a consistent cut, and \
             a rollback can cascade back to the start.",
            "Elnozahy, Alvisi, Wang and Johnson 2002, uncoordinated checkpointing",
        ),
    }
}
