//! The rules that can be switched off one by one.

use crate::kit::{self, bug, rules};

/// The rules that are on in a run.
pub type Rules = kit::Rules<Rule>;

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        /// The marker goes along each channel before any further message does.
        MarkerFirst = bug(
            "marker-late",
            "Send the marker first",
            "A process records its state and sends its markers a little later: money that it \
             sends in between is counted here and there.",
            "Chandy and Lamport 1985, §3.2, the marker-sending rule",
        ),
        /// What comes along a channel between the recording and the marker is the channel's state.
        RecordChannels = bug(
            "forget-channels",
            "Record the channels",
            "Only processes are recorded: money on its way is in no account.",
            "Chandy and Lamport 1985, §3.2, the marker-receiving rule",
        ),
        /// Channels keep the order.
        InOrder = bug(
            "overtaking",
            "Keep the order",
            "Messages overtake markers, and markers messages.",
            "Chandy and Lamport 1985, §2: channels deliver messages in the order sent",
        ),
        /// Markers say when to record, not clocks.
        Markers = bug(
            "by-wall-clock",
            "Send markers",
            "Everybody records when its own clock shows the appointed time.",
            "Chandy and Lamport 1985, §1: processes do not share clocks",
        ),
        /// Whoever gets a marker first records before it takes anything else.
        RecordAtOnce = bug(
            "record-later",
            "Record at the first marker",
            "A process that gets its first marker records a little later, with what it has been \
             sent since.",
            "Chandy and Lamport 1985, §3.2, the marker-receiving rule",
        ),
    }
}
