//! Someone else's service, in which each call has an effect unless its idempotency key is known.

use super::io::Io;
use crate::common::parts::paged_map::PagedMap;
use crate::kit::*;
use crate::system::declare::Rule;
use crate::system::message::{Outcome, Record, Reply, Request, Stamp};
use crate::system::report::{Report, Ticket};
use alloc::collections::VecDeque;
use happens_before_sim::design::{Setting, Verb};

#[derive(Clone, Default)]
pub struct ThirdParty {
    /// Whether each effect still stands. It is kept for idempotency keys and for refunds.
    pub(super) keys: PagedMap<bool, { Stamp::PAGE_BITS }>,
    /// An effect and its key are one transaction, so the effect happens when the key is on disk.
    unsynced: VecDeque<(WriteId, Report)>,
}

impl ThirdParty {
    pub(super) fn boot(disk: Disk<Record>) -> Result<ThirdParty, BootError> {
        let mut party = ThirdParty::default();
        replay(disk, |record, _| match *record {
            Record::Effect(stamp, effect) => _ = party.keys.or_insert((stamp, effect), true),
            Record::Refund(stamp, effect) => *party.keys.or_insert((stamp, effect), false) = false,
            _ => {}
        })?;
        Ok(party)
    }

    pub(super) fn serve(&mut self, ticket: &Ticket, io: &mut Io) {
        let Request { stamp, effects, verb, .. } = ticket.request;
        let effect = effects.next_at(io.part.id, io.plan);
        let is_stable = io.config.rules.is_on(Rule::StableKey);
        let key = (stamp.0, if is_stable { effect } else { ticket.attempt.1 as u32 });
        let (is_idempotent, mut outcome) = (io.is_on(Setting::Idempotency), Outcome::Ok);
        match self.keys.get(key) {
            _ if verb == Verb::Undo => {
                *self.keys.or_insert((stamp.0, effect), false) = false;
                let record = io.cx.write(Record::Refund(stamp.0, effect));
                io.report(Report::Unsynced(stamp, effect));
                self.unsynced.push_back((record, Report::Refund(stamp, effect)));
            }
            Some(false) => outcome = Outcome::Declined,
            Some(true) if is_idempotent => {}
            _ if !is_idempotent && !io.part.has_refunds => io.report(Report::Effect(stamp, effect)),
            _ => {
                self.keys.or_insert(key, true);
                let record = io.cx.write(Record::Effect(key.0, key.1));
                io.report(Report::Unsynced(stamp, effect));
                self.unsynced.push_back((record, Report::Effect(stamp, effect)));
            }
        }
        io.answer_after(ticket, Reply::of(outcome), io.cx.written());
    }

    pub(super) fn on_synced(&mut self, upto: WriteId, io: &mut Io) {
        while let Some((_, effect)) = self.unsynced.pop_front_if(|(record, _)| *record <= upto) {
            io.report(effect);
        }
    }
}
