//! Copies what a node receives just before an outage, and delivers the copies after it, as a transport
//! does that retransmits when it reconnects. A stale message often does harm only together with
//! another, so the copies arrive together and in order.

use super::Scope;
use super::nemesis::{Nemesis, Outage};
use super::sampler::Sampler;
use super::traffic::Sent;
use crate::language::{Action, MessageName};
use crate::world::{EventId, Flight, World};
use alloc::vec::Vec;

/// The most copies for one outage.
const BATCH_MAX: usize = 24;
/// The share of the runs in which copies wait until their receiver leads.
const AWAITS_LEADERSHIP_PERCENT: u64 = 30;

/// The rule that holds copies, and those that it holds.
pub struct LateCopies {
    /// How long before an outage it begins to take copies.
    pub window_us: u64,
    /// Whether copies wait until their receiver is the new leader, and not only until its outage ends.
    awaits_leadership: bool,
    batches: Vec<Batch>,
}

/// The copies for one outage.
struct Batch {
    outage: Outage,
    /// When they arrive at the latest.
    until_us: u64,
    /// The event that has sent each message, and its name.
    copies: Vec<(EventId, MessageName)>,
}

impl LateCopies {
    /// Draws the rule, if the scope allows it.
    pub fn draw(scope: &Scope, sampler: &mut Sampler) -> Option<LateCopies> {
        let is_allowed = scope.is_warm && scope.allows("duplicate") && scope.allows("hold");
        is_allowed.then(|| LateCopies {
            // That is long enough for a request and its replies, also if the request is forwarded.
            window_us: scope.latency_us * sampler.pick(&[4, 6, 8]),
            awaits_leadership: sampler.percent(AWAITS_LEADERSHIP_PERCENT),
            batches: Vec::new(),
        })
    }

    /// Holds a copy of a message between two servers, if its receiver's outage is about to begin.
    pub fn copy(&mut self, sent: &Sent, nemesis: &Nemesis, world: &mut World) {
        let (outage, now_us) = (nemesis.last_outage, world.kernel.now_us);
        let is_imminent = now_us < outage.from_us && outage.from_us <= now_us + self.window_us;
        if outage.node != Some(sent.flight.to) || !is_imminent {
            return;
        }
        if self.batches.last().is_none_or(|batch| batch.outage != outage) {
            let until_us = if self.awaits_leadership { u64::MAX } else { outage.until_us };
            self.batches.push(Batch { outage, until_us, copies: Vec::new() });
        }
        if let Some(batch) = self.batches.last_mut().filter(|it| it.copies.len() < BATCH_MAX)
            && let Some((at_us, name)) = nemesis.line_for(&sent.flight, world)
        {
            batch.copies.push((sent.flight.face.send, name.clone()));
            world.add_line(at_us, Action::HoldCopy(name));
        }
    }

    /// Ends the wait of the copies for a node that has begun to lead.
    pub fn release_for(&mut self, sent: &Sent) {
        let Flight { from, sent_us, .. } = sent.flight;
        let is_due = |it: &&mut Batch| {
            sent.is_from_new_leader && it.outage.node == Some(from) && it.outage.from_us < sent_us
        };
        for batch in self.batches.iter_mut().filter(is_due) {
            batch.until_us = batch.until_us.min(sent_us);
        }
    }

    /// Delivers the copies that do not wait beyond this time.
    pub fn release_until(&mut self, time_us: u64, nemesis: &Nemesis, world: &mut World) {
        let (now_us, next_outage_us) = (world.kernel.now_us, nemesis.last_outage.from_us);
        for batch in self.batches.iter_mut().filter(|_| !self.awaits_leadership) {
            // The next outage can end this one early.
            if batch.outage.from_us < next_outage_us {
                batch.until_us = batch.until_us.min(next_outage_us);
            }
        }
        for batch in self.batches.extract_if(.., |batch| batch.until_us <= time_us) {
            let latest_us = nemesis.scope.until_us;
            let at_us = nemesis.round(batch.until_us.min(latest_us).max(now_us)).min(latest_us);
            for (send, name) in batch.copies {
                // A cut may have lost the message before it was copied.
                if world.kernel.flights().any(|it| it.face.send == send) {
                    world.add_line(at_us, Action::Deliver(name));
                }
            }
        }
    }
}
