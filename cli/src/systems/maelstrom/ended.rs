//! A test that is over, whether it ran as real processes or in virtual time.

use happens_before_maelstrom::Live;

/// A delay of the driver counts as lag from this length on.
pub const LAG_US: u64 = 20_000;

/// A test whose processes have all been ended.
pub struct Ended {
    pub live: Live,
    /// The longest that the driver was late. Virtual time has no driver.
    pub most_late_us: Option<u64>,
    /// The nodes that had not read their input for more than a second at the end.
    pub stalled: Vec<u16>,
}
