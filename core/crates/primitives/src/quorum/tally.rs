//! Counting responses: the outcome of a vote, and the commit index of a log.

use super::{Members, Quorums};

/// The outcome of a vote so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// A quorum has voted in favour.
    Won,
    /// So many members have refused that the rest cannot form a quorum.
    Lost,
    /// The outcome depends on members that have not answered yet.
    Pending,
}

impl Quorums {
    /// The outcome of a vote, given the members that have granted it and those that have refused.
    ///
    /// ```
    /// # use happens_before_primitives as happens_before;
    /// use happens_before::quorum::{Outcome, Quorums};
    /// let majority = Quorums::majority(4);
    /// assert_eq!(majority.outcome([0, 1].into(), [2].into()), Outcome::Pending);
    /// assert_eq!(majority.outcome([0, 1].into(), [2, 3].into()), Outcome::Lost);
    /// ```
    pub fn outcome(&self, granted: Members, refused: Members) -> Outcome {
        if self.suffices(granted) {
            Outcome::Won
        } else if self.suffices(refused.others()) {
            Outcome::Pending
        } else {
            Outcome::Lost
        }
    }

    /// The highest log index that is replicated on a quorum, or 0 if there is none. `indexes` holds
    /// each member's match index (Ongaro and Ousterhout 2014, figure 2, rules for leaders).
    ///
    /// ```
    /// # use happens_before_primitives as happens_before;
    /// use happens_before::quorum::Quorums;
    /// assert_eq!(Quorums::majority(3).committed(&[12, 5, 0]), 5);
    /// ```
    pub fn committed(&self, indexes: &[u64]) -> u64 {
        let have = |index: u64| {
            let has = |&(_, &known): &(usize, &u64)| known >= index;
            indexes.iter().enumerate().filter(has).map(|(member, _)| member as u16).collect()
        };
        let reached = indexes.iter().copied().filter(|&index| self.suffices(have(index)));
        reached.max().unwrap_or(0)
    }
}
