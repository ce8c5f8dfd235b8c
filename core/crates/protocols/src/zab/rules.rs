//! The safety rules that a scenario can switch off.

use crate::kit::{bug, rules};

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        PersistBeforeAck = bug(
            "ack-before-persist",
            "Sync before acknowledging",
            "A follower acknowledges NEWLEADER and proposals before they are on its disk, so a \
             power failure can lose committed transactions.",
            "ZOOKEEPER-3911 and ZOOKEEPER-4785, for the acknowledgement of NEWLEADER",
        ),
        ReportLog = bug(
            "keep-memory",
            "Report the last zxid in the log",
            "After an election, a follower reports the last zxid of its in-memory database instead \
             of its log, so the leader does not truncate what follows.",
            "ZOOKEEPER-2845: the database was retained across a leader election",
        ),
        HistoryBeforeNewLeader = bug(
            "new-leader-too-early",
            "Send the history before NEWLEADER",
            "The leader sends NEWLEADER ahead of the history, so a follower acknowledges \
             transactions that it does not have.",
            "Zab.tla, FollowerProcessNEWLEADER: the epoch and the history are adopted together",
        ),
        CompareEpochs = bug(
            "vote-without-epoch",
            "Compare current epochs first",
            "Servers compare histories by their last zxid alone, so a server that missed an epoch \
             can win and bring back proposals which that epoch had discarded.",
            "ZOOKEEPER-1082: the election did not take the current epoch into account",
        ),
        NewEpochOnRollover = bug(
            "counter-rolls-over",
            "Start a new epoch when the counter is full",
            "The zxid's counter overflows into its epoch, so the next leader issues the same zxids \
             for other transactions.",
            "ZOOKEEPER-1277",
        ),
    }
}
