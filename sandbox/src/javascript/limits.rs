//! What a node may use. Everything is counted and nothing is timed, so a limit is reached at the same
//! point on every machine.

use serde::{Deserialize, Serialize};

pub const KIB: usize = 1024;
pub const MIB: usize = 1024 * KIB;

/// The limits of a sandbox. Their JSON is hashed into its version, and so into every digest.
#[derive(Clone, Copy, Debug, Deserialize, Serialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Limits {
    /// Loop iterations and calls inside QuickJS.
    pub(super) work_per_step: usize,
    /// An estimate of the host's stack. The default takes about 320 KB in V8, where a worker has 500 KB.
    pub(super) stack_words: usize,
    pub(super) memory_bytes: usize,
    /// The memory of all live nodes of one sandbox.
    pub(super) total_memory_bytes: usize,
    pub(super) lines_per_step: usize,
    pub(super) line_bytes_per_step: usize,
    pub(super) logs_per_step: usize,
    pub(super) log_bytes_per_step: usize,
    pub(super) writes_per_step: usize,
    pub(super) disk_records: usize,
    pub(super) disk_bytes: usize,
    pub(super) timers: usize,
    /// Timers without a delay, each one set by the one before.
    pub(super) zero_delay_chain: usize,
    pub(super) shown_fields: usize,
}

impl Default for Limits {
    fn default() -> Limits {
        Limits {
            work_per_step: 50_000_000,
            stack_words: 40_000,
            memory_bytes: 64 * MIB,
            total_memory_bytes: 512 * MIB,
            lines_per_step: 10_000,
            line_bytes_per_step: 4 * MIB,
            logs_per_step: 10_000,
            log_bytes_per_step: MIB,
            writes_per_step: 10_000,
            disk_records: 100_000,
            disk_bytes: 8 * MIB,
            timers: 20_000,
            zero_delay_chain: 1_000,
            shown_fields: 32,
        }
    }
}

impl Limits {
    pub(super) fn total_memory_exceeded(&self) -> String {
        format!("All nodes together need more than {} of memory.", size(self.total_memory_bytes))
    }
}

/// A number with commas between the thousands.
pub fn count(value: usize) -> String {
    match value / 1000 {
        0 => value.to_string(),
        thousands => format!("{},{:03}", count(thousands), value % 1000),
    }
}

pub fn size(bytes: usize) -> String {
    format!("{} MiB", bytes as f64 / MIB as f64)
}
