//! Checkpoints on disk, and the choice of a recovery line: the checkpoint that each branch restores.

use crate::kit::*;

/// All the money that a branch has exchanged with one other branch.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Totals {
    pub sent: u64,
    pub received: u64,
}

/// A saved state of one branch. Checkpoint 0 is the opening balance.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Checkpoint {
    pub(super) number: u64,
    /// The last rollback before it was taken.
    pub(super) round: u64,
    pub(super) balance: u64,
    /// The recorded transfers and their senders. Only a coordinated checkpoint has them.
    pub(super) in_flight: Vec<(NodeId, u64)>,
    /// The totals for each peer. Only an uncoordinated checkpoint has them.
    pub(super) totals: Vec<Totals>,
}

impl Checkpoint {
    pub(super) fn totals_with(&self, peer: usize) -> Totals {
        self.totals.get(peer).copied().unwrap_or_default()
    }
}

/// The list of checkpoints that a branch sends to all others when it stops for a rollback.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Offer {
    /// The number of this rollback.
    pub(super) round: u64,
    /// The last rollback that the branch completed.
    pub(super) restored: u64,
    /// The branch has just restarted, so it may have missed the others' offers.
    pub(super) has_restarted: bool,
    /// Oldest first, beginning with checkpoint 0.
    pub(super) checkpoints: Vec<Checkpoint>,
}

/// A record on a branch's disk.
#[derive(Clone, Debug)]
pub enum Record {
    /// The branch has started. One that finds only this record knows that it has lost its state.
    Opened,
    /// The branch has saved its state.
    Checkpoint(Checkpoint),
    /// The branch has stopped for this rollback.
    Stopped(u64),
    /// The branch has completed a rollback.
    Restored {
        /// The number of the rollback.
        round: u64,
        /// The checkpoint that it has restored. It has discarded those after this one.
        number: u64,
    },
}

/// The parts of the latest snapshot that every branch has saved.
pub(super) fn coordinated_line<'a>(offers: &[&'a Offer]) -> Option<Vec<&'a Checkpoint>> {
    let parts_of = |wanted: &Checkpoint| {
        let is_part = |it: &&Checkpoint| (it.round, it.number) == (wanted.round, wanted.number);
        offers.iter().map(|offer| offer.checkpoints.iter().find(is_part)).collect()
    };
    let complete = offers.first()?.checkpoints.iter().filter_map(parts_of);
    complete.max_by_key(|parts: &Vec<&Checkpoint>| parts[0].number)
}

/// The latest checkpoints that form a consistent cut. A branch that has received more from a peer
/// than the peer has sent holds an orphan message, and must go back one checkpoint. That undoes its
/// own sends, which can force others back in turn.
pub(super) fn uncoordinated_line<'a>(offers: &[&'a Offer]) -> Option<Vec<&'a Checkpoint>> {
    // A branch that never completed a rollback still has checkpoints that the rollback undid. Their
    // totals cannot be compared with those of later checkpoints.
    let round = offers.iter().map(|offer| offer.restored).min()?;
    let usable = |offer: &&'a Offer| {
        &offer.checkpoints[..offer.checkpoints.partition_point(|it| it.round <= round)]
    };
    let mut candidates: Vec<&[Checkpoint]> = offers.iter().map(usable).collect();
    loop {
        let line: Vec<_> = candidates.iter().map(|it| it.last()).collect::<Option<_>>()?;
        let has_orphan = |&to: &usize| {
            let mut senders = line.iter().enumerate();
            senders.any(|(from, it)| line[to].totals_with(from).received > it.totals_with(to).sent)
        };
        match (0..line.len()).find(has_orphan) {
            Some(branch) => candidates[branch] = candidates[branch].split_last()?.1,
            None => return Some(line),
        }
    }
}
