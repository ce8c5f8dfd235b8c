//! Hybrid logical clocks (Kulkarni, Demirbas, Madappa, Avva and Leone, "Logical Physical Clocks
//! and Consistent Snapshots in Globally Distributed Databases", 2014; figure 5 is the algorithm).

/// A hybrid logical clock, which also serves as an event's timestamp. It orders events like a
/// Lamport clock, and differs from the wall clock by no more than the maximum clock skew.
///
/// The paper proves four properties for an event f with timestamp (l, c) and wall-clock time pt,
/// provided that no two wall clocks differ by more than ε:
///
/// - If e happened before f, then e has the smaller timestamp.
/// - l ≥ pt.
/// - l − pt ≤ ε.
/// - c is at most the number of events that happened before f and have the same l.
///
/// ```
/// # use happens_before_primitives as happens_before;
/// use happens_before::clocks::Hlc;
///
/// let (mut fast, mut slow) = (Hlc::default(), Hlc::default());
/// let sent = fast.tick(1_010); // its wall clock shows 1,010
/// let received = slow.receive(sent, 1_003); // this one only 1,003
/// assert!(sent < received);
/// assert_eq!((received.wall(), received.count()), (1_010, 1));
/// assert_eq!(slow.tick(1_011).count(), 0, "its own clock has caught up");
/// ```
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Hlc {
    l: u64,
    c: u32,
}

/// The error for a timestamp that is further ahead of the receiver's wall clock than the allowed
/// skew. One of the clocks is wrong, and accepting the timestamp could spread the error.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct TooFarAhead {
    /// How far the timestamp is ahead of the receiver's wall clock, in the clock's unit.
    pub by: u64,
}

impl Hlc {
    /// A clock that resumes from the given wall time and counter.
    pub const fn at(wall: u64, count: u32) -> Hlc {
        Hlc { l: wall, c: count }
    }

    /// The paper's l: the greatest wall-clock time seen so far.
    pub const fn wall(self) -> u64 {
        self.l
    }

    /// The paper's c: a counter that orders events with the same l.
    pub const fn count(self) -> u32 {
        self.c
    }

    /// Records a local or send event at wall-clock time `wall`, and returns its timestamp.
    pub fn tick(&mut self, wall: u64) -> Hlc {
        if wall > self.l {
            *self = Hlc { l: wall, c: 0 };
        } else {
            self.c += 1;
        }
        *self
    }

    /// Records that a message with the timestamp `carried` arrived at wall-clock time `wall`, and
    /// returns the timestamp of the receive event.
    pub fn receive(&mut self, carried: Hlc, wall: u64) -> Hlc {
        let l = self.l.max(carried.l).max(wall);
        let c = match (l == self.l, l == carried.l) {
            (true, true) => self.c.max(carried.c) + 1,
            (true, false) => self.c + 1,
            (false, true) => carried.c + 1,
            (false, false) => 0,
        };
        *self = Hlc { l, c };
        *self
    }

    /// Like [`receive`](Self::receive), but rejects a timestamp from too far in the future and
    /// leaves the clock unchanged. Without this check, one faulty clock would advance l on every
    /// node, and l never decreases.
    ///
    /// # Errors
    /// The timestamp is more than `most` ahead of `wall`.
    pub fn receive_within(
        &mut self,
        carried: Hlc,
        wall: u64,
        most: u64,
    ) -> Result<Hlc, TooFarAhead> {
        match carried.l.saturating_sub(wall) {
            by if by > most => Err(TooFarAhead { by }),
            _ => Ok(self.receive(carried, wall)),
        }
    }
}
