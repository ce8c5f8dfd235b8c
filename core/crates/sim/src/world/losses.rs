//! Notes the faults that destroy data, and has the checks examine what is left.
//!
//! A checker watches steps, but a disk is wiped or damaged between them. So after such a fault no
//! check holds on the checker's word alone: see [`Protocol::examine_loss`](super::Protocol).

use super::World;
use crate::check::{Finding, Judgement, Remains};
use crate::declare::{CheckKind, Unit};
use crate::process::NodeId;
use alloc::format;
use alloc::vec::Vec;

/// The time from a loss to the second examination. It doubles each time, because an examination may
/// read every disk.
const FIRST_GAP_US: u64 = 50_000;

/// What faults have destroyed so far.
#[derive(Clone, Debug)]
pub(super) struct Losses {
    /// The nodes whose disks have lost or damaged synced records.
    disks: Vec<NodeId>,
    /// The nodes that have lost data, and have not started since.
    stopped: Vec<NodeId>,
    /// The first server or service that has lost data to a fault outside the fault model.
    beyond_model: Option<NodeId>,
    /// For each check, the result of the latest examination. It is empty until the first loss.
    remains: Vec<Remains>,
    /// The checks that an examination has found violated.
    pub(super) violated: Vec<u8>,
    /// When the next examination is due, and how long after that the one that follows.
    pub(super) due_us: u64,
    gap_us: u64,
}

impl Losses {
    pub(super) const NONE: Losses = Losses {
        disks: Vec::new(),
        stopped: Vec::new(),
        beyond_model: None,
        remains: Vec::new(),
        violated: Vec::new(),
        due_us: u64::MAX,
        gap_us: 0,
    };

    pub(super) fn disks(&self) -> &[NodeId] {
        &self.disks
    }

    fn examine_now(&mut self) {
        (self.due_us, self.gap_us) = (0, FIRST_GAP_US);
    }
}

impl World {
    /// Whether a check was found violated by [examining a loss](super::Protocol::examine_loss), and not
    /// by watching a step.
    pub fn is_violated_by_loss(&self, check: u8) -> bool {
        self.losses.violated.contains(&check)
    }

    /// Notes that the fault with this name has destroyed synced records.
    #[cold]
    pub(super) fn note_lost_records(&mut self, id: NodeId, fault: &str) {
        if !self.losses.disks.contains(&id) {
            self.losses.disks.push(id);
        }
        self.note_loss(id, fault);
    }

    /// Notes a crash or a kill. It is a loss only to a protocol that relies on its nodes' memory.
    pub(super) fn note_lost_memory(&mut self, id: NodeId, fault: &str) {
        if !self.kernel.is_client(id) && !self.tolerates(fault) {
            self.note_loss(id, fault);
        }
    }

    fn note_loss(&mut self, id: NodeId, fault: &str) {
        if !self.kernel.is_client(id) && !self.tolerates(fault) {
            self.losses.beyond_model.get_or_insert(id);
        }
        if !self.losses.stopped.contains(&id) {
            self.losses.stopped.push(id);
        }
        self.losses.examine_now();
    }

    /// A node's first start after a loss may repair that loss, or spread it.
    pub(super) fn note_start(&mut self, id: NodeId) {
        if let Some(position) = self.losses.stopped.iter().position(|it| *it == id) {
            self.losses.stopped.swap_remove(position);
            self.losses.examine_now();
        }
    }

    /// Whether the fault is within the fault model under the present settings.
    fn tolerates(&self, fault: &str) -> bool {
        let (declaration, values) = (self.members.declaration(), self.members.parameters(None));
        let is_set = |(name, word): &(&str, &str)| {
            declaration.parameters.iter().zip(values).any(|(parameter, value)| {
                let Unit::Choice(words) = parameter.unit else { return false };
                parameter.name == *name && words.get(value.0 as usize) == Some(word)
            })
        };
        !declaration.faults.beyond.iter().any(|it| it.fault == fault && it.given.iter().all(is_set))
    }

    /// Examines the losses for every check, and reports what is lost for good.
    #[cold]
    pub(super) fn examine_losses(&mut self) {
        let now_us = self.kernel.now_us;
        let checks = 0..self.members.declaration().checks.len() as u8;
        self.losses.remains = checks.map(|check| self.examine(check, now_us)).collect();
        for remains in &self.losses.remains {
            if let Remains::Lost(finding) = remains {
                self.losses.violated.push(finding.check);
                self.kernel.found.push(finding.clone());
            }
        }
        self.losses.due_us = now_us.saturating_add(self.losses.gap_us);
        self.losses.gap_us = self.losses.gap_us.saturating_mul(2);
    }

    fn examine(&self, check: u8, now_us: u64) -> Remains {
        let is_open = self.members.declaration().checks[usize::from(check)].kind()
            == CheckKind::Invariant
            && self.members.applies(check)
            && self.violations.iter().all(|violation| violation.check != check);
        if is_open { self.members.examine_loss(self, check, now_us) } else { Remains::Intact }
    }

    /// A check's judgement during the run, given the losses.
    pub(super) fn after_losses(&self, judgement: Judgement, check: u8, now_us: u64) -> Judgement {
        match self.losses.remains.get(usize::from(check)) {
            _ if !matches!(judgement, Judgement::Holds(_)) => judgement,
            // The doubt may have been resolved since.
            Some(Remains::InDoubt(why)) => self
                .weigh(judgement, self.examine(check, now_us))
                .unwrap_or_else(|_| Judgement::TooEarly(why.clone())),
            Some(Remains::NotExamined) => self.unexamined(judgement),
            _ => judgement,
        }
    }

    /// The same at the end of the run.
    pub(super) fn conclude_losses(
        &mut self,
        judgement: Judgement,
        check: u8,
        end_us: u64,
    ) -> Result<Judgement, Finding> {
        if self.losses.remains.is_empty() {
            return Ok(judgement);
        }
        let conclusion = self.weigh(judgement, self.examine(check, end_us));
        conclusion.inspect_err(|_| self.losses.violated.push(check))
    }

    fn weigh(&self, judgement: Judgement, remains: Remains) -> Result<Judgement, Finding> {
        Ok(match remains {
            Remains::Lost(finding) => return Err(finding),
            _ if !matches!(judgement, Judgement::Holds(_)) => judgement,
            Remains::InDoubt(why) => Judgement::TooEarly(why),
            Remains::NotExamined => self.unexamined(judgement),
            Remains::Intact => judgement,
        })
    }

    fn unexamined(&self, judgement: Judgement) -> Judgement {
        self.losses.beyond_model.map_or(judgement, |id| {
            Judgement::NotJudged(format!(
                "{} has lost data outside the fault model, and this check does not examine what \
                 is left",
                self.kernel.name_of(id)
            ))
        })
    }
}
