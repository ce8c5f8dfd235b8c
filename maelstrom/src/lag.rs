//! The periods in which the driver of real processes did not keep up with the wall clock, or a node
//! could not get a CPU. Messages were held up then, through no fault of the nodes.

use happens_before::diagram::duration_text;

#[derive(Clone, Copy)]
struct Period {
    from_us: u64,
    to_us: u64,
    /// The total length of all earlier periods.
    earlier_us: u64,
}

/// Periods that do not overlap, in order.
#[derive(Clone, Default)]
pub struct Lag(Vec<Period>);

impl Lag {
    /// Adds a period, and merges it with those that end at or after its start.
    pub fn add(&mut self, mut from_us: u64, mut to_us: u64) {
        while let Some(last) = self.0.pop_if(|last| last.to_us >= from_us) {
            (from_us, to_us) = (from_us.min(last.from_us), to_us.max(last.to_us));
        }
        self.0.push(Period { from_us, to_us: to_us.max(from_us), earlier_us: self.total_us() });
    }

    pub fn total_us(&self) -> u64 {
        self.before(u64::MAX)
    }

    /// How long the driver was late between these times.
    pub fn within(&self, from_us: u64, to_us: u64) -> u64 {
        self.before(to_us).saturating_sub(self.before(from_us))
    }

    /// The longest that it was late in any stretch of this length.
    pub fn most_within(&self, length_us: u64) -> u64 {
        let from = |period: &Period| self.within(period.from_us, period.from_us + length_us);
        self.0.iter().map(from).max().unwrap_or(0)
    }

    /// The reason for an unknown verdict, with its cure.
    pub fn excuse(&self, consequence: &str) -> String {
        format!(
            "the driver was late, or a node was waiting for a CPU, for {} in all, so {consequence}; use a \
             less busy machine or a lower rate",
            duration_text(self.total_us())
        )
    }

    fn before(&self, time_us: u64) -> u64 {
        let begun = &self.0[..self.0.partition_point(|period| period.from_us < time_us)];
        begun.last().map_or_default(|last| last.earlier_us + last.to_us.min(time_us) - last.from_us)
    }
}

#[cfg(test)]
mod tests {
    use super::Lag;

    #[test]
    fn overlapping_periods_count_once() {
        let mut lag = Lag::default();
        for (from_us, to_us) in [(10, 20), (50, 60), (70, 80), (55, 90), (200, 205)] {
            lag.add(from_us, to_us);
        }
        assert_eq!(lag.total_us(), 55);
        assert_eq!([lag.within(15, 52), lag.within(20, 50), lag.within(60, 203)], [7, 0, 33]);
        assert_eq!([lag.most_within(30), lag.most_within(80)], [30, 50]);
    }
}
