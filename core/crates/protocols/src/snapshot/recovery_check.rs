//! The rollback invariants: a rollback restores all the money, and never undoes a finished
//! checkpoint.

use super::Branch;
use super::checkpoint::Checkpoint;
use super::declare::{Event, Invariant};
use crate::kit::*;
use crate::process::Mark;
use alloc::format;

/// What the checker knows about one branch.
#[derive(Clone, Debug, Default)]
pub(super) struct Observed {
    /// The rollback that it has joined.
    round: u64,
    /// The highest checkpoint that it has declared finished.
    finished: u64,
    /// Its balance on completing the latest rollback.
    pub recovered: Option<u64>,
    /// Its checkpoints, so that the picture can show them even while it is down.
    pub checkpoints: Rc<Vec<Checkpoint>>,
    /// The checkpoint that it restored last, for the picture.
    pub restored: Option<u64>,
}

#[derive(Clone, Debug)]
pub(super) struct Rollbacks {
    /// The latest rollback that any branch is part of.
    pub round: u64,
    pub branches: Vec<Observed>,
    /// Whether a checkpoint or rollback began more recently than a plain snapshot.
    pub is_in_use: bool,
}

impl Rollbacks {
    pub fn new(servers: usize) -> Rollbacks {
        let branches = alloc::vec![Observed::default(); servers];
        Rollbacks { round: 0, branches, is_in_use: false }
    }

    /// Whether what a branch does now counts. Otherwise the latest rollback is about to undo it.
    pub fn is_current(&self, at: usize) -> bool {
        self.round == 0 || self.branches[at].recovered.is_some()
    }

    /// `money` is the sum of the opening balances.
    pub fn marked(
        &mut self,
        at: usize,
        branch: &Branch,
        mark: &Mark,
        money: u64,
        examined: &mut Examined,
        found: &mut Findings,
    ) {
        let (node, observed) = (NodeId(at as u16), &mut self.branches[at]);
        let event = Event::at(mark.event);
        let saved = &branch.recovery.checkpoints;
        if event == Some(Event::Save) {
            let known = Rc::make_mut(&mut observed.checkpoints);
            known.extend(saved.iter().skip(known.len()).cloned());
        } else if let Some(Event::Rollback | Event::Restore) = event {
            observed.checkpoints = Rc::new(saved.clone());
        }
        match event {
            Some(Event::Snapshot | Event::Checkpoint) => {
                self.is_in_use = branch.recovery.to_save.contains(&mark.index);
            }
            Some(Event::Finished) => observed.finished = observed.finished.max(mark.index),
            Some(Event::Rollback) => {
                (observed.round, observed.restored, self.is_in_use) = (mark.index, None, true);
                // A branch that crashes before a round is on its disk has told nobody of it, and
                // starts that round or an earlier one again. Its first attempt no longer counts.
                self.round = self.branches.iter().map(|it| it.round).max().unwrap_or(0);
                if mark.index == self.round {
                    self.branches.iter_mut().for_each(|it| it.recovered = None);
                }
            }
            Some(Event::Restore) => {
                observed.restored = Some(mark.index);
                examined.add(Invariant::NoDomino.index(), (observed.finished > 0).into());
                if mark.index < observed.finished {
                    let (name, lost) = (server_name(node), observed.finished);
                    let statement =
                        format!("{name} rolls back past its finished checkpoint {lost}.");
                    found.push(
                        Invariant::NoDomino
                            .finding(node, statement)
                            .cite(Event::Finished.cited().index(lost))
                            .cite(Event::Restore.cited().at(node)),
                    );
                    observed.finished = mark.index;
                }
            }
            Some(Event::Recovered) if observed.round == self.round => {
                observed.recovered = Some(mark.epoch);
                examined.add(Invariant::Conserved.index(), self.total().is_some().into());
                if let Some(total) = self.total().filter(|&total| total != money) {
                    let statement =
                        format!("The rollback restores ${total}, but the bank had ${money}.");
                    found.push(
                        Invariant::Conserved
                            .finding(node, statement)
                            .value(total)
                            .expected(money)
                            .cite(Event::Rollback.cited()),
                    );
                }
            }
            _ => {}
        }
    }

    /// The money that the latest rollback has restored, once every branch has completed it.
    pub fn total(&self) -> Option<u64> {
        self.branches.iter().map(|it| it.recovered).sum()
    }
}
