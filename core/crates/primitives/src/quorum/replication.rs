//! Pairs of quorum systems: one for each phase of a protocol, or one for reads and one for writes.
//! Safety depends on which of them intersect.

use super::{Quorums, fewest_that_meet, majority, overlap};

/// The quorums for the two phases of Paxos. Quorums of different phases must intersect, but two
/// quorums of the same phase need not (Howard, Malkhi and Spiegelman, "Flexible Paxos", 2016).
///
/// ```
/// # use happens_before_primitives as happens_before;
/// use happens_before::quorum::{Phases, Quorums, Take};
///
/// // Of ten acceptors, a new leader needs eight, and each command then needs only three.
/// let by_count = Phases { first: Quorums::any(8, 10), second: Quorums::any(3, 10) };
/// assert!(by_count.are_safe() && !by_count.second.meets(&by_count.second));
/// // With a grid, a row elects the leader and a column accepts each command.
/// let grid = |take| Quorums::grid(2, 5, take);
/// assert!(Phases { first: grid(Take::Row), second: grid(Take::Column) }.are_safe());
/// ```
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Phases {
    /// The phase 1 quorums, from which a new leader needs promises.
    pub first: Quorums,
    /// The phase 2 quorums, which must accept each command.
    pub second: Quorums,
}

impl Phases {
    /// Phase 2 quorums of `second` out of `of` members, with the smallest safe phase 1 quorums.
    pub const fn with_second(second: u16, of: u16) -> Phases {
        let first = Quorums::any(fewest_that_meet(second, of), of);
        Phases { first, second: Quorums::any(second, of) }
    }

    /// Whether every phase 1 quorum intersects every phase 2 quorum.
    pub fn are_safe(&self) -> bool {
        self.first.meets(&self.second)
    }
}

/// N replicas, of which R answer a read and W acknowledge a write (DeCandia et al., "Dynamo",
/// 2007, §4.5).
///
/// ```
/// # use happens_before_primitives as happens_before;
/// use happens_before::quorum::Replication;
///
/// let usual = Replication::new(3, 2, 2).expect("R and W of 1 to N");
/// assert!(usual.reads_meet_writes() && usual.writes_meet());
/// assert_eq!((usual.reads_tolerate(), usual.writes_tolerate()), (1, 1));
/// // With R = 1, a read may ask the one replica that the write did not reach.
/// assert!(!Replication::new(3, 1, 2).expect("valid").reads_meet_writes());
/// ```
///
/// Overlapping read and write quorums do not guarantee linearizability: while a write is in
/// progress, one read may see it and a later read may not (Kleppmann, "Designing Data-Intensive
/// Applications", figure 9-6). The `dynamo` protocol shows this, and `abd` shows the fix.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Replication {
    n: u16,
    r: u16,
    w: u16,
}

impl Replication {
    /// Returns `None` unless R and W are both between 1 and N.
    pub const fn new(n: u16, r: u16, w: u16) -> Option<Replication> {
        if r >= 1 && w >= 1 && r <= n && w <= n { Some(Replication { n, r, w }) } else { None }
    }

    /// A configuration in which R and W are majorities of N. An N of 0 is treated as 1.
    pub const fn majorities(n: u16) -> Replication {
        let n = if n == 0 { 1 } else { n };
        Replication { n, r: majority(n), w: majority(n) }
    }

    /// N: the number of replicas.
    pub const fn n(self) -> u16 {
        self.n
    }

    /// R: the number of replicas that must answer a read.
    pub const fn r(self) -> u16 {
        self.r
    }

    /// W: the number of replicas that must acknowledge a write.
    pub const fn w(self) -> u16 {
        self.w
    }

    /// Whether R + W > N, so that every read reaches a replica that has the last acknowledged
    /// write.
    pub const fn reads_meet_writes(self) -> bool {
        overlap(self.r, self.w, self.n)
    }

    /// Whether 2W > N, so that any two acknowledged writes have a replica in common.
    pub const fn writes_meet(self) -> bool {
        overlap(self.w, self.w, self.n)
    }

    /// The minimum overlap between a read quorum and a write quorum: R + W - N, or 0.
    pub const fn shared(self) -> u16 {
        (self.r + self.w).saturating_sub(self.n)
    }

    /// How many replicas can be down while reads still succeed: N - R.
    pub const fn reads_tolerate(self) -> u16 {
        self.n - self.r
    }

    /// How many replicas can be down while writes still succeed: N - W.
    pub const fn writes_tolerate(self) -> u16 {
        self.n - self.w
    }

    /// The read quorums.
    pub const fn reads(self) -> Quorums {
        Quorums::any(self.r, self.n)
    }

    /// The write quorums.
    pub const fn writes(self) -> Quorums {
        Quorums::any(self.w, self.n)
    }
}
