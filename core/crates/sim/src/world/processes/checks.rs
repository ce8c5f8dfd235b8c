//! The [`Checks`] job.

use super::Processes;
use crate::check::{Checker, Finding, Judgement, Remains, Verdict, search};
use crate::world::jobs::Checks;
use crate::world::{HistoryStatus, MachineOf, Protocol, World, WorldView};
use alloc::string::String;

impl<P: Protocol> Checks for Processes<P> {
    fn committed(&self) -> u64 {
        self.checker.committed()
    }

    fn history_status(&self) -> HistoryStatus {
        self.linearizability.status(&self.clients.history)
    }

    fn search(&self, budget: u64) -> Verdict {
        let super::Clients { history, commands, answers } = &self.clients;
        search::<MachineOf<P>>(&history.operations, commands, answers, None, budget)
    }

    fn applies(&self, check: u8) -> bool {
        self.checker.applies(check)
    }

    fn undecided(&self, check: u8) -> Option<String> {
        self.checker.undecided(check)
    }

    fn judgement(&self, world: &World, check: u8, now_us: u64) -> Judgement {
        P::judgement(&WorldView::of_world(self, world, &[], now_us), check)
    }

    fn conclude(&self, world: &World, check: u8, now_us: u64) -> Result<Judgement, Finding> {
        P::conclude(&WorldView::of_world(self, world, &[], now_us), check)
    }

    fn examine_loss(&self, world: &World, check: u8, now_us: u64) -> Remains {
        P::examine_loss(&WorldView::of_world(self, world, &[], now_us), check)
    }
}
