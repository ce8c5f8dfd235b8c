//! In simple-raft 0.2.0, a bounded `RaftLogMemory` that has filled up rejects entries for ever.

use simple_raft::log::{RaftLog, mem::RaftLogMemory};
use simple_raft::message::{LogEntry, TermId};

#[test]
#[should_panic(expected = "entry 3 is rejected")]
fn a_full_log_discards_old_entries() {
    let mut log = RaftLogMemory::with_capacity(0, 10);
    for index in 1..=3 {
        let entry = LogEntry { term: TermId { id: 1 }, data: "four".into() };
        assert!(log.append(entry).is_ok(), "entry {index} is rejected");
        // An entry that has been taken may be discarded.
        assert!(log.take_next().is_some());
    }
}
