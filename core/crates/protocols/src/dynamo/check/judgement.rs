//! What each check has examined, and whether the replicas agree at this instant.

use super::super::Dynamo;
use super::super::declare::Invariant;
use super::Invariants;
use crate::kit::*;
use alloc::format;

impl Invariants {
    pub(in crate::dynamo) fn judgement(&self, view: &WorldView<Dynamo>, check: u8) -> Judgement {
        let (singular, plural) = match Invariant::at(check) {
            Some(Invariant::Convergence) => return self.judge_convergence(view),
            Some(Invariant::EqualHashes | Invariant::OnlyDifferences) => {
                return self.comparisons.judgement(check);
            }
            Some(Invariant::Dots) => ("version", "versions"),
            Some(Invariant::Monotonic) => ("change of a stored key", "changes of stored keys"),
            Some(Invariant::Regular) => {
                ("read after an acknowledged write", "reads after an acknowledged write")
            }
            Some(Invariant::Handoff) => ("deleted hint", "deleted hints"),
            _ => ("acknowledged write", "acknowledged writes"),
        };
        self.examined.judgement(check, singular, plural)
    }

    /// What a crash has lost is noticed in the next step of any server, and there may be none.
    pub(in crate::dynamo) fn final_judgement(
        &self,
        view: &WorldView<Dynamo>,
        check: u8,
    ) -> Result<Judgement, Finding> {
        let mut found = Findings::default();
        if check == Invariant::Survives.index() && self.is_less {
            self.clone().check_kept(NodeId(0), view.config().last_write_wins, &mut found);
        }
        found.into_iter().next().map_or_else(|| Ok(self.judgement(view, check)), Err)
    }

    /// A server that is down counts with what is on its disk.
    fn judge_convergence(&self, view: &WorldView<Dynamo>) -> Judgement {
        let config = view.config();
        if config.n(view.kernel().servers) == 1 {
            return Judgement::not_judged("each key has only one replica");
        }
        if view.servers().all(|server| !view.config_of(server).compares) && self.rounds.is_unused()
        {
            return Judgement::not_judged("anti-entropy is off; use “set anti-entropy on”");
        }
        match self.differing.iter().next() {
            Some(key) => Judgement::TooEarly(format!(
                "the replicas of {key} still differ: {}",
                self.describe_replicas(key, config)
            )),
            None => Judgement::of(self.rounds.keys() as u64, "key", "keys"),
        }
    }
}
