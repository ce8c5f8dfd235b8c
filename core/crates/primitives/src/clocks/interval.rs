//! Interval clocks, which report the time together with its uncertainty (Corbett et al., "Spanner:
//! Google's Globally-Distributed Database", 2012, section 3: TrueTime).

/// A clock reading with its uncertainty: the true time is in `earliest..=latest`.
///
/// ```
/// # use happens_before_primitives as happens_before;
/// use happens_before::clocks::Interval;
///
/// let commit = Interval::around(1_000, 7).latest; // s is at least the true time
/// assert_eq!(commit, 1_007);
/// // Commit wait: the effects become visible only once s has definitely passed.
/// assert!(!Interval::around(1_010, 7).is_after(commit));
/// assert!(Interval::around(1_015, 7).is_after(commit));
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Interval {
    /// The earliest that the true time can be.
    pub earliest: u64,
    /// The latest that the true time can be.
    pub latest: u64,
}

impl Interval {
    /// The interval for a clock that shows `reading` and is off by at most `uncertainty`.
    pub const fn around(reading: u64, uncertainty: u64) -> Interval {
        Interval {
            earliest: reading.saturating_sub(uncertainty),
            latest: reading.saturating_add(uncertainty),
        }
    }

    /// `TT.after(t)`: t has definitely passed.
    pub const fn is_after(self, t: u64) -> bool {
        t < self.earliest
    }

    /// `TT.before(t)`: t has definitely not arrived.
    pub const fn is_before(self, t: u64) -> bool {
        self.latest < t
    }

    /// Whether this interval ends before the other begins, so that their order is certain.
    pub const fn precedes(self, other: Interval) -> bool {
        self.latest < other.earliest
    }

    /// Whether the intervals have an instant in common, so that their order is unknown.
    pub const fn overlaps(self, other: Interval) -> bool {
        !self.precedes(other) && !other.precedes(self)
    }

    /// Half the width, ε.
    pub const fn uncertainty(self) -> u64 {
        (self.latest - self.earliest) / 2
    }

    /// The uncertainty of a clock that was synchronised `elapsed` ago to within `error`, and drifts
    /// by at most `ppm` parts per million. All times are in the same unit.
    ///
    /// ```
    /// # use happens_before_primitives as happens_before;
    /// use happens_before::clocks::Interval;
    ///
    /// // Spanner: 200 µs/s and a poll every 30 s, on top of 1 ms: ε is a sawtooth from 1 to 7 ms.
    /// assert_eq!(Interval::drifted(1_000, 30_000_000, 200), 7_000);
    /// ```
    pub const fn drifted(error: u64, elapsed: u64, ppm: u32) -> u64 {
        let (whole, rest) = (elapsed / 1_000_000, elapsed % 1_000_000);
        let ppm = ppm as u64;
        error
            .saturating_add(whole.saturating_mul(ppm))
            .saturating_add((rest * ppm).div_ceil(1_000_000))
    }
}
