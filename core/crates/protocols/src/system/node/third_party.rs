//! Someone else's service, in which each call has an effect unless its idempotency key is known.

use super::io::Io;
use crate::common::parts::paged_map::PagedMap;
use crate::kit::*;
use crate::system::declare::Rule;
use crate::system::message::{Outcome, Record, Reply, Request, Stamp};
use crate::system::report::{Report, Ticket};
use alloc::collections::VecDeque;
use happens_before_sim::design::Setting;

#[derive(Clone, Default)]
pub struct ThirdParty {
    pub(super) keys: PagedMap<(), { Stamp::PAGE_BITS }>,
    /// An effect and its key are one transaction, so the effect happens when the key is on disk.
    unsynced: VecDeque<(WriteId, Report)>,
}

impl ThirdParty {
    pub(super) fn boot(disk: Disk<Record>) -> Result<ThirdParty, BootError> {
        let mut party = ThirdParty::default();
        replay(disk, |record, _| {
            if let Record::Effect(stamp, effect) = *record {
                party.keys.or_insert((stamp, effect), ());
            }
        })?;
        Ok(party)
    }

    pub(super) fn serve(&mut self, ticket: &Ticket, io: &mut Io) {
        let Request { stamp, effects, .. } = ticket.request;
        let effect = effects.next_at(io.part.id, io.plan);
        let is_stable = io.config.rules.is_on(Rule::StableKey);
        let key = (stamp.0, if is_stable { effect } else { ticket.attempt.1 as u32 });
        if !io.is_on(Setting::Idempotency) {
            io.report(Report::Effect(stamp, effect));
        } else if self.keys.get(key).is_none() {
            self.keys.or_insert(key, ());
            let record = io.cx.write(Record::Effect(key.0, key.1));
            self.unsynced.push_back((record, Report::Effect(stamp, effect)));
        }
        io.answer_after(ticket, Reply::of(Outcome::Ok), io.cx.written());
    }

    pub(super) fn on_synced(&mut self, upto: WriteId, io: &mut Io) {
        while let Some((_, effect)) = self.unsynced.pop_front_if(|(record, _)| *record <= upto) {
            io.report(effect);
        }
    }
}
