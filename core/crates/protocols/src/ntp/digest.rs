//! What a reply adds to a run's digest. This is no part of NTP. Scenarios and links store digests,
//! so the numbers that are hashed here must not change unless the protocol's `version` rises.

use super::message::Reply;
use core::hash::{Hash, Hasher};

/// A host's stratum is hashed in the bits of the poll's number from here on.
const STRATUM_SHIFT: u32 = 35;
/// Its root delay is hashed in the bits of that number from here on, and its root dispersion in the
/// same bits of the origin timestamp.
const ROOT_SHIFT: u32 = 40;

impl Hash for Reply {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let Reply { mut number, mut origin, received, transmitted, stratum, root } = *self;
        if stratum > 1 {
            let low = |value: u64, bits: u32| value & ((1 << bits) - 1);
            let high = |us: i64| (us as u64).min(u64::MAX >> ROOT_SHIFT) << ROOT_SHIFT;
            let stratum = u64::from(stratum) << STRATUM_SHIFT;
            number = high(root.delay_us) | stratum | low(number, STRATUM_SHIFT);
            origin = high(root.dispersion_us) | low(origin, ROOT_SHIFT);
        }
        (number, origin, received, transmitted).hash(state);
    }
}
