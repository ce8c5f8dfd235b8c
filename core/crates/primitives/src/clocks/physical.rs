//! The arithmetic of clock synchronisation: NTP (Mills, "Internet Time Synchronization", 1991; RFC
//! 5905, section 8), Cristian's algorithm ("Probabilistic Clock Synchronization", 1989) and the
//! Berkeley algorithm (Gusella and Zatti, 1989).

use alloc::vec::Vec;

/// The four timestamps of one exchange with a time server, all in the same unit.
///
/// ```
/// # use happens_before_primitives as happens_before;
/// use happens_before::clocks::Exchange;
///
/// let exchange = Exchange { t1: 100, t2: 160, t3: 165, t4: 125 };
/// assert_eq!((exchange.offset(), exchange.delay(), exchange.error()), (50, 20, 10));
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Exchange {
    /// When the client sent the request, by the client's clock.
    pub t1: i64,
    /// When the server received the request, by the server's clock.
    pub t2: i64,
    /// When the server sent the reply, by the server's clock.
    pub t3: i64,
    /// When the client received the reply, by the client's clock.
    pub t4: i64,
}

impl Exchange {
    /// The offset θ: how far the server's clock is ahead of the client's, assuming equal delays in
    /// both directions. It is ((t2 − t1) + (t3 − t4)) / 2, rounded down.
    pub const fn offset(self) -> i64 {
        ((self.t2 - self.t1) + (self.t3 - self.t4)).div_euclid(2)
    }

    /// The round-trip delay δ: (t4 − t1) − (t3 − t2).
    pub const fn delay(self) -> i64 {
        (self.t4 - self.t1) - (self.t3 - self.t2)
    }

    /// The maximum error of the offset: half the round-trip delay, rounded up. The error is this
    /// large when one direction accounts for the whole delay.
    pub const fn error(self) -> i64 {
        (self.delay() + 1).div_euclid(2)
    }
}

/// Marzullo's algorithm (Marzullo and Owicki, "Maintaining the Time in a Distributed System",
/// 1983), the basis of NTP's source selection (RFC 5905, section 11.2.1). Each source gives a
/// closed interval that should contain the true value. Returns the earliest interval on which the
/// most sources agree, as `(sources, start, end)`, or `None` if no source gives a valid one.
///
/// ```
/// # use happens_before_primitives as happens_before;
/// use happens_before::clocks::marzullo;
///
/// // Two of the three sources agree. If a majority is correct, the third must be wrong.
/// assert_eq!(marzullo(&[(8, 12), (11, 13), (14, 15)]), Some((2, 11, 12)));
/// ```
pub fn marzullo(spans: &[(i64, i64)]) -> Option<(usize, i64, i64)> {
    let holds = |at: i64| spans.iter().filter(|span| span.0 <= at && at <= span.1).count();
    // The best interval begins at the start of some source's interval, and ends at the earliest end
    // among those that contain that start.
    let mut best: Option<(usize, i64)> = None;
    for &(from, _) in spans {
        let count = holds(from);
        if best.is_none_or(|(most, at)| count > most || (count == most && from < at)) {
            best = Some((count, from));
        }
    }
    let (count, from) = best.filter(|(count, _)| *count > 0)?;
    let around = spans.iter().filter(|span| span.0 <= from && from <= span.1);
    let to = around.map(|span| span.1).min()?;
    Some((count, from, to))
}

/// A client's estimate of the server's time at the moment the reply arrives.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Reading {
    /// The best estimate of the server's clock.
    pub time: i64,
    /// The maximum error of the estimate.
    pub error: i64,
}

/// Cristian's algorithm. The server replied with `time`, the round trip took `round` by the
/// client's clock, and `least` is the minimum one-way delay. All are in the same unit. Drift during
/// the exchange is ignored.
///
/// ```
/// # use happens_before_primitives as happens_before;
/// use happens_before::clocks::cristian;
///
/// assert_eq!(cristian(1_000, 20, 0).error, 10);
/// assert_eq!(cristian(1_000, 20, 4).error, 6);
/// assert_eq!(cristian(1_000, 20, 4).time, 1_010);
/// ```
pub const fn cristian(time: i64, round: i64, least: i64) -> Reading {
    let half = (round + 1).div_euclid(2);
    let error = half - least;
    Reading { time: time + round.div_euclid(2), error: if error < 0 { 0 } else { error } }
}

/// The Berkeley algorithm, for a group with no reference clock. The master averages the clocks that
/// are within `most` of its own. Returns the adjustment that each clock needs. `readings` starts
/// with the master's, and must already be corrected for message delays.
///
/// ```
/// # use happens_before_primitives as happens_before;
/// use happens_before::clocks::berkeley;
///
/// // 3:00, 3:25 and 2:50, in minutes.
/// assert_eq!(berkeley(&[180, 205, 170], 60), [5, -20, 15]);
/// ```
pub fn berkeley(readings: &[i64], most: i64) -> Vec<i64> {
    let Some(&master) = readings.first() else { return Vec::new() };
    let near = |reading: &&i64| (*reading - master).abs() <= most;
    // Sum the differences from the master's clock, because a sum of absolute times could overflow.
    let (sum, count) = readings
        .iter()
        .filter(near)
        .fold((0, 0), |(sum, count), reading| (sum + (reading - master), count + 1));
    let mean = master + if count == 0 { 0 } else { i64::div_euclid(sum, count) };
    readings.iter().map(|reading| mean - reading).collect()
}
