//! What each check has examined, and whether the replicas agree at this instant.

use super::super::Dynamo;
use super::super::declare::Invariant;
use super::Invariants;
use crate::common::checks::remains::{lost, on_disks};
use crate::common::checks::survival::only_when;
use crate::dynamo::object::Version;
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
            Some(Invariant::Durability) => {
                let judgement = self.examined.judgement(check, "write", "writes");
                return only_when(judgement, "acknowledgement");
            }
            Some(Invariant::Handoff) => ("deleted hint", "deleted hints"),
            _ => ("acknowledged write", "acknowledged writes"),
        };
        self.examined.judgement(check, singular, plural)
    }

    /// Checks for lost writes once more, because no server may have taken a step since the last
    /// crash.
    pub(in crate::dynamo) fn conclude(
        &self,
        view: &WorldView<Dynamo>,
        check: u8,
    ) -> Result<Judgement, Finding> {
        let mut found = Findings::default();
        if check == Invariant::Survives.index() && self.is_less {
            self.clone().check_survival(NodeId(0), view.config().last_write_wins, &mut found);
        }
        found.into_iter().next().map_or_else(|| Ok(self.judgement(view, check)), Err)
    }

    /// A server that is down is judged by the contents of its disk.
    fn judge_convergence(&self, view: &WorldView<Dynamo>) -> Judgement {
        let config = view.config();
        if config.n(view.kernel().servers) == 1 {
            return Judgement::not_judged("each key has only one replica");
        }
        if view.servers().all(|server| !view.config_of(server).compares())
            && self.rounds.is_unused()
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

/// Checks that each acknowledged write is on W intact disks, and survives on one that readers will
/// ask.
pub(in crate::dynamo) fn examine_loss(view: &WorldView<Dynamo>, check: u8) -> Remains {
    let (checker, config) = (view.checker(), view.config());
    let needed = match Invariant::at(check) {
        Some(Invariant::Durability) => usize::from(config.w(view.kernel().servers)),
        Some(Invariant::Survives) => 1,
        _ => return Remains::Intact,
    };
    let mut found = Findings::default();
    checker.clone().check_survival(NodeId(0), config.last_write_wins, &mut found);
    let remains = match found.into_iter().next() {
        Some(loss) if loss.check == check => Remains::Lost(loss),
        loss => lost(view, check, loss),
    };
    checker.writes.iter().filter(|it| it.is_acknowledged).fold(remains, |remains, write| {
        let homes = checker.homes(&write.key, config);
        let covers = |it: &Version| {
            it.is(&write.version) || write.may_be_superseded_by(it, config.last_write_wins)
        };
        let has_it = |id: &NodeId| {
            let known = &checker.servers[id.index()];
            let is_asked = homes.contains(id) || known.has_hint(&write.key, |_| true);
            let object =
                known.objects.get(&write.key).filter(|_| is_asked && !view.is_damaged(*id));
            object.is_some_and(|object| object.versions().any(covers))
        };
        let copies = view.servers().filter(has_it).count();
        remains.then(|| on_disks(copies, needed, || format!("the value {}", write.version.text)))
    })
}
