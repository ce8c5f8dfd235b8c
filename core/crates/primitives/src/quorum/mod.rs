//! Quorum systems: which sets of members may make a decision, and whether any two of them
//! intersect. Covers majorities, weighted voting (Gifford 1979), grids (Maekawa 1985; Cheung, Ammar
//! and Ahamad 1992), flexible quorums (Howard, Malkhi and Spiegelman 2016) and Dynamo's N, R and W
//! (DeCandia et al. 2007). Nothing here depends on a protocol or on the simulator.
//!
//! ```
//! # use happens_before_primitives as happens_before;
//! use happens_before::quorum::{Members, Quorums};
//!
//! let majority = Quorums::majority(5);
//! assert!(majority.suffices([0, 2, 4].into()));
//! assert!(majority.meets(&majority), "two majorities have a member in common");
//! assert_eq!(majority.tolerates(), Some(2));
//! // With quorums of two out of four, two disjoint halves could both decide.
//! let half = Quorums::any(2, 4);
//! let (one, other) = half.disjoint(&half).expect("two that do not meet");
//! assert_eq!((one, other), (Members::from([0, 1]), Members::from([2, 3])));
//! ```
//!
//! One decision is sure to learn of another only if their quorums have a member in common. Use this
//! module wherever your code asks whether enough members have voted, acknowledged or replied.
//!
//! # Quorum systems
//!
//! | Type | A quorum is | Source |
//! |---|---|---|
//! | [`Quorums::majority`] | More than half of the members | Thomas 1979 |
//! | [`Quorums::any`] | Any set with a given number of members | |
//! | [`Quorums::Votes`] | Members whose weighted votes reach a threshold | Gifford 1979 |
//! | [`Quorums::grid`] | A pattern in a grid, such as a row or one member of each column | Maekawa 1985 |
//! | [`Phases`] | Defined separately for two phases. Only quorums of different phases must intersect | Howard, Malkhi and Spiegelman 2016 |
//! | [`Replication`] | Any R of N replicas for a read, and any W for a write | DeCandia et al. 2007 |
//!
//! [`Members`] holds up to 64 members. For larger groups in which only the count matters, use the
//! functions [`majority`], [`overlap`] and [`fewest_that_meet`], as the built-in protocols do.
//!
//! # Common bugs
//!
//! | Bug | What goes wrong | Where the playground shows it |
//! |---|---|---|
//! | Accepting exactly half | With an even number of members, two halves can decide independently | The bug `half-is-enough` in `paxos` and `abd` |
//! | Phases whose quorums do not intersect | A new leader can miss an accepted value. Small quorums in one phase need large ones in the other | The bug `quorums-do-not-meet` in Multi-Paxos, and the scenario `flexible` for a safe choice |
//! | Taking R + W > N for linearizability | A write that is still in progress can be seen by one read and missed by a later one | The scenario `overlap-is-not-enough` |
//! | Counting replies instead of members | The network can deliver a reply twice. Keep a set of senders | The bug `count-twice` in `abd` and `dynamo` |

mod members;
mod replication;
mod tally;
#[cfg(test)]
mod tests;

pub use members::Members;
pub use replication::{Phases, Replication};
pub use tally::Outcome;

use crate::order::CompactSort;
use alloc::vec::Vec;

/// The size of the smallest majority in a group of `of` members.
///
/// ```
/// # use happens_before_primitives as happens_before;
/// use happens_before::quorum::majority;
/// assert_eq!([majority(3), majority(4), majority(5)], [2, 3, 3]);
/// ```
pub const fn majority(of: u16) -> u16 {
    of / 2 + 1
}

/// Whether every set of `a` members intersects every set of `b` members, in a group of `of`.
///
/// ```
/// # use happens_before_primitives as happens_before;
/// use happens_before::quorum::overlap;
/// assert!(overlap(2, 4, 5) && !overlap(2, 3, 5));
/// ```
pub const fn overlap(a: u16, b: u16, of: u16) -> bool {
    a as u32 + b as u32 > of as u32
}

/// The smallest quorum size that intersects every set of `other` members, in a group of `of`.
///
/// ```
/// # use happens_before_primitives as happens_before;
/// use happens_before::quorum::fewest_that_meet;
/// assert_eq!(fewest_that_meet(2, 5), 4);
/// ```
pub const fn fewest_that_meet(other: u16, of: u16) -> u16 {
    if other >= of { 1 } else { of + 1 - other }
}

/// A quorum system over up to 64 members. Every superset of a quorum is also a quorum.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Quorums {
    /// Any `need` members of a group of size `of`.
    Any {
        /// The quorum size.
        need: u16,
        /// The number of members.
        of: u16,
    },
    /// Any members that together have at least `need` votes. A more reliable or closer member can
    /// be given more votes, and an observer none (Gifford, "Weighted Voting for Replicated Data",
    /// 1979).
    Votes {
        /// The votes of each member.
        votes: Vec<u16>,
        /// The number of votes that a quorum needs.
        need: u32,
    },
    /// Members arranged in a grid and numbered `row * columns + column`.
    Grid {
        /// Number of rows.
        rows: u16,
        /// Number of columns.
        columns: u16,
        /// Which members of the grid form a quorum.
        take: Take,
    },
}

/// The shape of a quorum in a grid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Take {
    /// A whole row. It intersects every column (Howard et al. 2016).
    Row,
    /// A whole column.
    Column,
    /// One member of each column: the grid protocol's read quorum (Cheung, Ammar and Ahamad 1992).
    Cover,
    /// One member of each column, plus a whole column: the grid protocol's write quorum.
    CoverAndColumn,
    /// A whole row and a whole column. Any two such quorums intersect (after Maekawa 1985).
    RowAndColumn,
}

impl Quorums {
    /// Quorums of any `need` members of a group of size `of`.
    pub const fn any(need: u16, of: u16) -> Quorums {
        Quorums::Any { need, of }
    }

    /// Majority quorums for a group of `of` members.
    pub const fn majority(of: u16) -> Quorums {
        Quorums::Any { need: majority(of), of }
    }

    /// Weighted majority quorums: any members that hold more than half of all votes.
    ///
    /// ```
    /// # use happens_before_primitives as happens_before;
    /// use happens_before::quorum::Quorums;
    /// // Member 0 has three of the five votes, so it is both necessary and sufficient.
    /// let weighted = Quorums::most_votes(&[3, 1, 1]);
    /// assert!(weighted.suffices([0].into()) && !weighted.suffices([1, 2].into()));
    /// ```
    pub fn most_votes(votes: &[u16]) -> Quorums {
        let all: u32 = votes.iter().map(|&votes| u32::from(votes)).sum();
        Quorums::Votes { votes: votes.into(), need: all / 2 + 1 }
    }

    /// Grid quorums of the given shape.
    ///
    /// ```
    /// # use happens_before_primitives as happens_before;
    /// use happens_before::quorum::{Quorums, Take};
    /// let (read, write) =
    ///     (Quorums::grid(3, 3, Take::Cover), Quorums::grid(3, 3, Take::CoverAndColumn));
    /// assert_eq!((read.smallest(), write.smallest()), (Some(3), Some(5)));
    /// assert!(read.meets(&write) && write.meets(&write) && !read.meets(&read));
    /// ```
    pub const fn grid(rows: u16, columns: u16, take: Take) -> Quorums {
        Quorums::Grid { rows, columns, take }
    }

    /// The number of members. Any beyond the first 64 are ignored.
    pub fn of(&self) -> u16 {
        let of = match self {
            Quorums::Any { of, .. } => *of,
            Quorums::Votes { votes, .. } => votes.len().min(64) as u16,
            Quorums::Grid { rows, columns, .. } => rows.saturating_mul(*columns),
        };
        of.min(64)
    }

    /// Whether these members include a quorum.
    pub fn suffices(&self, who: Members) -> bool {
        let who = who.both(Members::first(self.of()));
        match self {
            Quorums::Any { need, .. } => who.count() >= *need,
            Quorums::Votes { votes, need } => {
                let of =
                    |member: u16| votes.get(usize::from(member)).map_or_default(|&v| u32::from(v));
                who.iter().map(of).sum::<u32>() >= *need
            }
            Quorums::Grid { rows, columns, take } => take.suffices(*rows, *columns, who),
        }
    }

    /// The minimal quorums, from which no member can be removed, sorted by their bit masks. Their
    /// number can grow exponentially, so use this only for up to about twenty members.
    ///
    /// ```
    /// # use happens_before_primitives as happens_before;
    /// use happens_before::quorum::Quorums;
    /// assert_eq!(Quorums::majority(5).minimal().len(), 10);
    /// ```
    pub fn minimal(&self) -> Vec<Members> {
        let mut found = Vec::new();
        self.extend(Members::EMPTY, 0, &mut found);
        found.retain(|&who| who.iter().all(|member| !self.suffices(who.without(member))));
        found.order();
        found
    }

    /// Collects quorums by extending `who` with members numbered `next` or higher. A set is not
    /// extended once it is a quorum, so the result includes every minimal quorum, and may include
    /// others.
    fn extend(&self, who: Members, next: u16, found: &mut Vec<Members>) {
        if self.suffices(who) {
            found.push(who);
            return;
        }
        // Prune this branch if even adding all remaining members would not give a quorum.
        let rest = Members::first(self.of()).both(Members::first(next).others());
        if self.suffices(who.or(rest)) {
            for member in rest.iter() {
                self.extend(who.with(member), member + 1, found);
            }
        }
    }

    /// The size of the smallest quorum, or `None` if the system has no quorum at all.
    pub fn smallest(&self) -> Option<u16> {
        if !self.suffices(Members::first(self.of())) {
            return None;
        }
        Some(match self {
            Quorums::Any { need, .. } => *need,
            Quorums::Votes { votes, need } => {
                // Take the members with the most votes first.
                let mut votes: Vec<u16> = votes.iter().copied().take(64).collect();
                votes.order_by(|a, b| b.cmp(a));
                let mut sum = 0;
                let before = votes.iter().take_while(|&&of| {
                    let missing = sum < *need;
                    sum += u32::from(of);
                    missing
                });
                before.count() as u16
            }
            Quorums::Grid { rows, columns, take } => match take {
                Take::Row | Take::Cover => *columns,
                Take::Column => *rows,
                Take::CoverAndColumn | Take::RowAndColumn => (rows + columns).saturating_sub(1),
            },
        })
    }

    /// The largest number of failures that always leaves a quorum, whichever members fail. Returns
    /// `None` if the system has no quorum at all.
    ///
    /// ```
    /// # use happens_before_primitives as happens_before;
    /// use happens_before::quorum::{Quorums, Take};
    /// assert_eq!(Quorums::majority(4).tolerates(), Some(1), "no more than three do");
    /// assert_eq!(Quorums::grid(3, 3, Take::Row).tolerates(), Some(2));
    /// ```
    pub fn tolerates(&self) -> Option<u16> {
        if !self.suffices(Members::first(self.of())) {
            return None;
        }
        Some(match self {
            Quorums::Any { need, of } => of - need,
            Quorums::Votes { votes, need } => {
                // In the worst case, the members with the most votes fail first.
                let mut votes: Vec<u16> = votes.iter().copied().take(64).collect();
                votes.order_by(|a, b| b.cmp(a));
                let mut left: u32 = votes.iter().map(|&of| u32::from(of)).sum();
                let failing = votes.iter().take_while(|&&of| {
                    left -= u32::from(of);
                    left >= *need
                });
                failing.count() as u16
            }
            // One failure in each row breaks every row, and one in each column breaks every column.
            // The failure of a whole column breaks every cover.
            Quorums::Grid { rows, columns, take } => match take {
                Take::Row | Take::Cover => rows - 1,
                Take::Column => columns - 1,
                Take::CoverAndColumn | Take::RowAndColumn => rows.min(columns) - 1,
            }
            .min(self.of().saturating_sub(1)),
        })
    }

    /// Whether every quorum of this system intersects every quorum of the other. For two threshold
    /// systems of the same size this is arithmetic. Otherwise it enumerates the minimal quorums.
    pub fn meets(&self, other: &Quorums) -> bool {
        if let (Quorums::Any { need, of }, Quorums::Any { need: other_need, of: other_of }) =
            (self, other)
            && of == other_of
        {
            let both_have_quorums = need <= of && other_need <= of;
            return overlap(*need, *other_need, *of) && *need > 0 && *other_need > 0
                || !both_have_quorums;
        }
        self.disjoint(other).is_none()
    }

    /// Finds a quorum of this system and a quorum of the other that have no member in common. Each
    /// of the two could make a decision without the other learning of it.
    pub fn disjoint(&self, other: &Quorums) -> Option<(Members, Members)> {
        let everyone = Members::first(self.of().max(other.of()));
        self.minimal().into_iter().find_map(|one| {
            let rest = everyone.both(one.others());
            // Reduce the remaining members to a minimal quorum of the other system.
            let least = |rest: Members| {
                let out = |rest: Members, member: u16| {
                    let fewer = rest.without(member);
                    if other.suffices(fewer) { fewer } else { rest }
                };
                (0..64).rev().fold(rest, out)
            };
            other.suffices(rest).then(|| (one, least(rest)))
        })
    }
}

impl Take {
    fn suffices(self, rows: u16, columns: u16, who: Members) -> bool {
        let at = |row: u16, column: u16| who.has(row * columns + column);
        let row = || (0..rows).any(|row| (0..columns).all(|column| at(row, column)));
        let column = || (0..columns).any(|column| (0..rows).all(|row| at(row, column)));
        let cover = || (0..columns).all(|column| (0..rows).any(|row| at(row, column)));
        // A grid without members has no quorum.
        rows > 0
            && columns > 0
            && match self {
                Take::Row => row(),
                Take::Column => column(),
                Take::Cover => cover(),
                Take::CoverAndColumn => cover() && column(),
                Take::RowAndColumn => row() && column(),
            }
    }
}
