//! A histogram of latencies whose memory does not grow with the number of requests.

use alloc::vec::Vec;

/// Each doubling of a value is split into 2^6 buckets, so a bucket's middle is within 1% of its
/// values.
const PRECISION_BITS: u32 = 6;

#[derive(Clone, Debug, Default)]
pub(super) struct Histogram {
    buckets: Vec<u64>,
    count: u64,
    sum: u64,
}

impl Histogram {
    pub(super) fn add(&mut self, value: u64) {
        let shift = (value | 1).ilog2().saturating_sub(PRECISION_BITS);
        let bucket = ((u64::from(shift) << PRECISION_BITS) + (value >> shift)) as usize;
        if bucket >= self.buckets.len() {
            self.buckets.resize(bucket + 1, 0);
        }
        self.buckets[bucket] += 1;
        self.count += 1;
        self.sum = self.sum.saturating_add(value);
    }

    pub(super) fn mean(&self) -> Option<u64> {
        self.sum.checked_div(self.count)
    }

    /// The nearest-rank percentile.
    pub(super) fn percentile(&self, percent: u64) -> Option<u64> {
        let (rank, mut seen) = ((self.count * percent).div_ceil(100), 0);
        let reaches_rank = |count: &u64| {
            seen += count;
            seen >= rank
        };
        let bucket = self.buckets.iter().position(reaches_rank)? as u64;
        let shift = (bucket >> PRECISION_BITS).saturating_sub(1);
        let lowest = (bucket - (shift << PRECISION_BITS)) << shift;
        Some(lowest + (1 << shift) / 2)
    }

    pub(super) fn heap_size(&self) -> usize {
        size_of_val(&*self.buckets)
    }
}
