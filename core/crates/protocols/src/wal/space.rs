//! Disk space. A write that does not fit is refused before it reaches the log, and the server is
//! read-only until there is room again. Space is counted in records, and the table is one record.

use super::Node;
use super::declare::Config;
use crate::kit::*;

impl Config {
    /// How many more records fit beside this many of the server's own.
    pub(super) fn free(&self, records: u64) -> u64 {
        match self.disk_size {
            0 => u64::MAX,
            size => size.saturating_sub(self.other_files + records),
        }
    }

    /// The log must leave the reserve, because only a new table lets the server delete the log.
    pub(super) fn has_room_for_log(&self, records: u64) -> bool {
        self.free(records) > self.reserve
    }
}

/// How many records the server has on its disk, synced or not.
pub(super) fn records(cx: &Context<Node>) -> u64 {
    cx.written().0 + 1 - cx.first_record().0
}
