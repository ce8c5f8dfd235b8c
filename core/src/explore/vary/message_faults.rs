//! Faults of single messages. A held message is delivered when it can do the most harm.

use super::nemesis::Nemesis;
use super::rules::MessageFault;
use super::traffic::Sent;
use crate::language::{Action, Fate, Link, MessageName};
use crate::process::NodeId;
use crate::world::{Flight, World};
use alloc::vec::Vec;

/// The most messages that are held at once.
const HELD_MAX: usize = 100;
/// How often a held answer is released by a rare message that is not its request.
const OTHER_REQUEST_PERCENT: u64 = 15;

/// The second of two nodes that have broadcast the same type of message, as two candidates do.
#[derive(Clone, Copy)]
pub struct Rival {
    node: NodeId,
    sent_us: u64,
    race: Race,
}

/// When a rival's messages arrive.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Race {
    /// At about the same time as those of the first node.
    Close,
    /// When their receivers have given up on the first node.
    Staggered,
}

/// What a held message waits for.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Awaited {
    /// Another node sends one like it.
    Rival,
    /// Its receiver repeats the request that it answers, or sometimes sends anything rare.
    Request,
    /// Its receiver broadcasts something rare.
    Broadcast,
}

/// A message that waits in the network.
pub struct HeldMessage {
    name: MessageName,
    sent: Sent,
    awaits: Awaited,
    /// When it stops waiting.
    until_us: u64,
}

impl Nemesis {
    /// Injects a fault into a message that has just left.
    pub fn disturb(
        &mut self,
        fault: MessageFault,
        sent: &Sent,
        duration_max_us: u64,
        world: &mut World,
    ) {
        let flight = sent.flight;
        let Some((at_us, name)) = self.line_for(&flight, world) else { return };
        let rival = self.rival.filter(|it| (it.node, it.sent_us) == (flight.from, flight.sent_us));
        let race = rival.map(|it| it.race);
        let fate = match fault {
            MessageFault::Drop => Fate::Drop,
            MessageFault::Duplicate => Fate::Duplicate,
            MessageFault::Delay => {
                let by_us = self.end_of(flight.until_us, duration_max_us) - flight.until_us;
                Fate::Delay(self.round(by_us))
            }
            MessageFault::Race if race == Some(Race::Close) => return,
            MessageFault::Hold | MessageFault::Race if self.held.len() >= HELD_MAX => return,
            MessageFault::Hold | MessageFault::Race => {
                let (awaits, until_us) = match fault {
                    MessageFault::Hold => (Awaited::Request, u64::MAX),
                    _ if race.is_some() => {
                        (Awaited::Broadcast, at_us + self.scope.outage_max_us / 2)
                    }
                    _ => (Awaited::Rival, self.end_of(at_us, duration_max_us)),
                };
                self.held.push(HeldMessage { name: name.clone(), sent: *sent, awaits, until_us });
                Fate::Hold
            }
        };
        world.add_line(at_us, Action::Fate(fate, name));
    }

    /// The time of a line that affects a message which has just left, and the message's name there.
    /// None if it arrives too soon for that, or after the faults are over.
    pub fn line_for(&self, flight: &Flight, world: &World) -> Option<(u64, MessageName)> {
        let kernel = &world.kernel;
        let at_us = Some(self.round(kernel.now_us)).filter(|us| *us <= flight.until_us);
        let at_us = at_us.unwrap_or(kernel.now_us + 1);
        let link = Link::new(kernel.node_name(flight.from), kernel.node_name(flight.to));
        let kind = world.members.declaration().messages[usize::from(flight.face.kind)].name;
        let is_in_time = at_us <= flight.until_us && flight.until_us < self.scope.until_us;
        is_in_time.then(|| (at_us, MessageName::new(link, kind, flight.face.count)))
    }

    /// Delivers the messages that have waited for a rare one like this.
    pub fn release_for(&mut self, new: &Sent, world: &mut World) {
        let Flight { from, sent_us, .. } = new.flight;
        let sampler = &mut self.sampler;
        let is_due = |HeldMessage { sent: old, awaits, .. }: &mut HeldMessage| {
            let is_late_for_sender =
                old.flight.to == from && old.flight.until_us + self.scope.latency_us < sent_us;
            match awaits {
                Awaited::Rival => {
                    old.message_type == new.message_type
                        && old.flight.from != from
                        && old.flight.sent_us < sent_us
                }
                Awaited::Request => {
                    is_late_for_sender
                        && (old.request == Some(new.message_type)
                            || sampler.percent(OTHER_REQUEST_PERCENT))
                }
                Awaited::Broadcast => is_late_for_sender && new.is_broadcast,
            }
        };
        let due: Vec<HeldMessage> = self.held.extract_if(.., is_due).collect();
        for held in due {
            let mut delay_us = 0;
            if held.awaits == Awaited::Rival {
                let race = *self.sampler.pick(&[Race::Close, Race::Staggered]);
                self.rival = Some(Rival { node: from, sent_us, race });
                delay_us = self.sampler.between(0, 2 * self.scope.latency_us);
            }
            self.deliver(held, sent_us + delay_us, world);
        }
    }

    /// Delivers the messages that do not wait beyond this time.
    pub fn release_until(&mut self, time_us: u64, world: &mut World) {
        let due: Vec<_> = self.held.extract_if(.., |held| held.until_us <= time_us).collect();
        for held in due {
            let at_us = held.until_us.min(self.scope.until_us).max(world.kernel.now_us);
            self.deliver(held, at_us, world);
        }
    }

    fn deliver(&self, held: HeldMessage, at_us: u64, world: &mut World) {
        // A cut may have lost it.
        if world.kernel.flights().any(|it| it.face.send == held.sent.flight.face.send) {
            let at_us = self.round(at_us.max(held.sent.flight.until_us)).min(self.scope.until_us);
            world.add_line(at_us, Action::Deliver(held.name));
        }
    }
}
