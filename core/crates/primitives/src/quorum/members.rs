//! A set of members as a bit mask, which is cheap to copy and to enumerate.

/// A set of up to 64 members, numbered from 0.
///
/// ```
/// # use happens_before_primitives as happens_before;
/// use happens_before::quorum::Members;
/// let some = Members::from([0, 3]);
/// assert!(some.meets(Members::from([3, 4])) && !some.meets(Members::from([1, 2])));
/// assert_eq!(some.with(1).count(), 3);
/// ```
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Members(u64);

impl Members {
    /// The empty set.
    pub const EMPTY: Members = Members(0);

    /// The members `0..count`, limited to 64.
    pub const fn first(count: u16) -> Members {
        Members(if count >= 64 { u64::MAX } else { (1 << count) - 1 })
    }

    /// The set that contains member `i` if bit `i` is set.
    pub const fn of_bits(bits: u64) -> Members {
        Members(bits)
    }

    /// Whether the set contains this member.
    pub const fn has(self, member: u16) -> bool {
        member < 64 && self.0 >> member & 1 == 1
    }

    /// This set with `member` added. A member numbered 64 or higher is ignored.
    pub const fn with(self, member: u16) -> Members {
        Members(if member < 64 { self.0 | 1 << member } else { self.0 })
    }

    /// This set with `member` removed.
    pub const fn without(self, member: u16) -> Members {
        Members(if member < 64 { self.0 & !(1 << member) } else { self.0 })
    }

    /// The number of members.
    pub const fn count(self) -> u16 {
        self.0.count_ones() as u16
    }

    /// The union of the two sets.
    pub const fn or(self, other: Members) -> Members {
        Members(self.0 | other.0)
    }

    /// The intersection of the two sets.
    pub const fn both(self, other: Members) -> Members {
        Members(self.0 & other.0)
    }

    /// The complement of the set, among all 64 possible members.
    pub const fn others(self) -> Members {
        Members(!self.0)
    }

    /// Whether the two have a member in common.
    pub const fn meets(self, other: Members) -> bool {
        self.0 & other.0 != 0
    }

    /// Whether this set is a superset of the other.
    pub const fn includes(self, other: Members) -> bool {
        other.0 & !self.0 == 0
    }

    /// The members in ascending order.
    pub fn iter(self) -> impl Iterator<Item = u16> {
        (0..64).filter(move |&member| self.has(member))
    }
}

impl<const COUNT: usize> From<[u16; COUNT]> for Members {
    fn from(members: [u16; COUNT]) -> Members {
        members.into_iter().collect()
    }
}

impl FromIterator<u16> for Members {
    fn from_iter<I: IntoIterator<Item = u16>>(members: I) -> Members {
        members.into_iter().fold(Members::EMPTY, Members::with)
    }
}
