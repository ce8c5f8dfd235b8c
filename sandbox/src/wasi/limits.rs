//! What a node may use. Everything is counted, so a limit is reached at the same point on every
//! machine. `docs/reference/wasi-nodes.md` lists these limits.

pub const MIB: usize = 1 << 20;

/// The fuel between two waits.
pub const FUEL: u64 = 100_000_000;
/// How long a program may spin without looking at its input. It has at least 1 s to answer `init`,
/// so this diagnosis comes first.
pub const SPIN_NS: u64 = 900_000_000;

pub const MEMORY_BYTES: usize = 256 * MIB;
pub const TABLE_ELEMENTS: usize = 1_000_000;
pub const TABLES: usize = 8;
pub const CALL_DEPTH: usize = 100_000;
pub const STACK_BYTES: usize = 32 * MIB;

pub const LINES_PER_STEP: usize = 10_000;
pub const STDOUT_BYTES_PER_STEP: usize = 4 * MIB;
pub const STDERR_BYTES_PER_STEP: usize = 4 * MIB;

pub const DISK_BYTES: usize = 64 * MIB;
pub const DISK_CHANGES_PER_STEP: usize = 50_000;
pub const FILES: usize = 10_000;
pub const DESCRIPTORS: usize = 1_024;
pub const NAME_BYTES: usize = 255;
pub const PATH_BYTES: u64 = 4_096;
/// The buffers of one read or write, or the subscriptions of one poll.
pub const LIST_LENGTH: u64 = 4_096;
