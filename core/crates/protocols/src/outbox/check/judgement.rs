//! What the checks have judged so far, and what only the end of a run shows.

use super::super::declare::Invariant;
use super::Invariants;
use crate::common::checks::deferred::ensure_none;
use crate::common::checks::remains::as_concluded;
use crate::kit::*;
use alloc::format;

impl Invariants {
    pub(in super::super) fn judgement(&self, check: u8) -> Judgement {
        let too_early = |count: u64, singular: &str, plural: &str| {
            Judgement::TooEarly(format!("{count} {}", if count == 1 { singular } else { plural }))
        };
        let (singular, plural) = match Invariant::at(check) {
            Some(Invariant::NotLost) if self.awaiting_effect > 0 => {
                return too_early(
                    self.awaiting_effect,
                    "event has yet to arrive",
                    "events have yet to arrive",
                );
            }
            Some(Invariant::NotLost) => return Judgement::of(self.commits, "commit", "commits"),
            Some(Invariant::NotInvented) if self.awaiting_commit > 0 => {
                return too_early(
                    self.awaiting_commit,
                    "event is ahead of its commit",
                    "events are ahead of their commits",
                );
            }
            Some(Invariant::Converges) => return self.convergence(),
            Some(Invariant::Order) => ("later event for a key", "later events for a key"),
            Some(Invariant::Versions) => ("append", "appends"),
            Some(Invariant::OneEmail) => ("email", "emails"),
            Some(Invariant::UniqueName) => ("registration", "registrations"),
            Some(Invariant::OwnWrites) => {
                ("read after the client's own write", "reads after the client's own write")
            }
            _ => ("applied event", "applied events"),
        };
        self.examined.judgement(check, singular, plural)
    }

    fn convergence(&self) -> Judgement {
        let mut keys = self.source.0.iter().chain(&self.copy.0).map(|item| &item.key);
        let differs = |key: &&Text| {
            self.source.get(key).map(|it| &it.value) != self.copy.get(key).map(|it| &it.value)
        };
        match keys.find(differs) {
            Some(key) => Judgement::TooEarly(format!("d1 and k1 still differ on the row {key}")),
            None => Judgement::of(self.source.0.len() as u64, "row", "rows"),
        }
    }

    /// A step examines only a few open changes, and the last crash may be followed by no step at all.
    pub(in super::super) fn conclude(
        &self,
        check: u8,
        kernel: &Kernel,
    ) -> Result<Judgement, Finding> {
        let needs_rest = [Invariant::NotLost, Invariant::NotInvented, Invariant::Converges];
        let config =
            self.config.as_ref().filter(|_| needs_rest.iter().any(|it| it.index() == check));
        let Some(config) = config else { return Ok(self.judgement(check)) };
        let (mut audit, mut found) = (self.clone(), Findings::default());
        for &number in self.open.iter().filter(|number| self.is_at_rest(**number, kernel)) {
            audit.close(config, number, &mut found);
        }
        audit.keys.iter().for_each(|key| audit.compare_row(config, key, 0, &mut found));
        ensure_none(found, check)?;
        Ok(self.judgement(check))
    }
}

/// The checks follow the records as they are synced, and notice only some of those that are lost later.
pub(in super::super) fn examine_loss(view: &WorldView<super::super::Outbox>, check: u8) -> Remains {
    let about_data = [Invariant::NotLost, Invariant::Converges];
    let has_loss = view.services().any(|it| view.has_lost_records(it));
    let is_blind = has_loss && about_data.iter().any(|it| it.index() == check);
    as_concluded(view, check, &about_data)
        .then(|| if is_blind { Remains::NotExamined } else { Remains::Intact })
}
