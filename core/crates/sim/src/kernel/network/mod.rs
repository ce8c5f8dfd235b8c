//! The network: messages in flight, and what can hold them up. [`links`] has the state of the
//! links, and [`send`] decides what happens to each new message.
//!
//! A payload is only a handle here. The network knows no protocol and never reads a message.

mod links;
mod send;

pub use links::{LinkSettings, Links};
pub use send::{OutgoingHeader, PlannedFate};

use super::{Kernel, LOST, Pending, Raised};
use crate::process::NodeId;
use crate::trace::{EventId, Loss, TraceEvent, TraceEventKind};
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;

/// What the simulator knows about a message in flight, without reading its payload.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct MessageHeader {
    /// The event that sent it.
    pub send: EventId,
    /// The index of its kind in the protocol's declaration.
    pub kind: u8,
    /// Its term, ballot or other epoch.
    pub epoch: u64,
    /// The number that is shown on it, such as a log index.
    pub number: u64,
    /// Its sequence number among the messages of its kind on its link, starting at 1.
    pub count: u32,
}

/// A message in the network.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Flight {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The handle of its payload.
    pub payload: u32,
    /// The hash of its payload.
    pub hash: u64,
    /// Its header.
    pub face: MessageHeader,
    /// When it was sent.
    pub sent_us: u64,
    /// When it would arrive if it were neither lost nor held. This gives its speed in the picture.
    pub planned_us: u64,
    /// When it really arrives or is lost.
    pub until_us: u64,
    /// Why it will be lost on the way, if it will.
    pub lost: Option<Loss>,
    /// What it is waiting for, if it is held in the network.
    pub held: Option<Held>,
}

/// Why a message is held in the network.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Held {
    /// A `hold` line has stopped it, and it waits for `deliver`.
    ByLine,
    /// Its link is clogged.
    ByClog,
    /// Its link is FIFO, and it waits for the earlier message that this event sent.
    Behind(EventId),
}

impl Kernel {
    /// Puts a message in flight as it is, without applying any setting or fault.
    #[doc(hidden)]
    pub fn launch(&mut self, flight: &Flight) {
        let slot = self.flights.insert(*flight);
        if flight.held.is_none() {
            self.schedule(flight.until_us, Pending::Flight { slot, send: flight.face.send });
        }
    }

    /// What a message that is due still has to wait for, if anything.
    #[doc(hidden)]
    pub fn obstacle(&mut self, slot: u32) -> Option<Held> {
        let flight = self.flight(slot).filter(|flight| flight.lost.is_none())?;
        if self.links.clogged(flight.from, flight.to) {
            return Some(Held::ByClog);
        }
        if !self.links.is_fifo(flight.from, flight.to) {
            return None;
        }
        self.flights.lanes().previous_send(slot).map(Held::Behind)
    }

    /// Releases the messages that `matches` accepts. They arrive now, in the order in which they
    /// were sent.
    #[doc(hidden)]
    pub fn release_flights(&mut self, matches: impl Fn(&Flight) -> bool) {
        let mut slots = self.find_flights(matches);
        let send = |slot: &u32| self.flight(*slot).map_or_default(|flight| flight.face.send);
        slots.order_by_key(|slot| (send(slot), *slot));
        for slot in slots {
            self.reschedule(slot, self.now_us);
        }
    }

    /// Releases the messages that wait for an earlier one on a link that is no longer FIFO.
    #[doc(hidden)]
    pub fn release_unordered_flights(&mut self) {
        let links = self.links.clone();
        self.release_flights(|flight| {
            matches!(flight.held, Some(Held::Behind(_))) && !links.is_fifo(flight.from, flight.to)
        });
    }

    /// How many messages of a kind have been sent on a link.
    pub fn sent(&self, from: u16, to: u16, kind: u8) -> u32 {
        self.traffic.count(from, to, kind)
    }

    /// How many messages have been sent on all links: of one kind, or of all kinds.
    pub fn sent_in_all(&self, kind: Option<u8>) -> u64 {
        self.traffic.total(kind)
    }

    /// For each sender, receiver and kind: the number of messages sent, and their total bytes.
    pub fn traffic(&self) -> impl Iterator<Item = ((u16, u16, u8), (u32, u64))> {
        self.traffic.iter()
    }

    /// The messages in flight, in the order of their slots.
    pub fn flights(&self) -> impl Iterator<Item = &Flight> {
        self.flights.iter().map(|(_, flight)| flight)
    }

    /// Removes a message that has arrived or is lost, and releases those that waited behind it.
    #[cfg_attr(not(debug_assertions), inline(always))]
    #[doc(hidden)]
    pub fn land(&mut self, slot: u32) -> Option<Flight> {
        if !self.links.never_hold_messages() {
            self.release_successors(slot);
        }
        self.flights.take(slot)
    }

    /// Releases the messages that wait for this one on a FIFO link. Only the next message on the
    /// link and its duplicates can be waiting for it.
    #[inline(never)]
    fn release_successors(&mut self, mut slot: u32) {
        let Some(&Flight { from, to, face, lost: None, .. }) = self.flight(slot) else { return };
        if !self.links.is_fifo(from, to) {
            return;
        }
        let (send, mut next) = (face.send, None);
        while let Some((next_slot, other)) = self.flights.lanes().next(slot)
            && (other == send || other == *next.get_or_insert(other))
        {
            slot = next_slot;
            if self.flight(slot).is_some_and(|flight| flight.held == Some(Held::Behind(send))) {
                self.reschedule(slot, self.now_us);
            }
        }
    }

    /// The slots of all messages in flight that `matches` accepts.
    pub fn find_flights(&self, matches: impl Fn(&Flight) -> bool) -> Vec<u32> {
        self.flights.iter().filter(|(_, flight)| matches(flight)).map(|(slot, _)| slot).collect()
    }

    /// The message in a slot.
    #[inline]
    pub fn flight(&self, slot: u32) -> Option<&Flight> {
        self.flights.get(slot)
    }

    /// The message in a slot, for changing its times or what it waits for.
    #[doc(hidden)]
    pub fn flight_mut(&mut self, slot: u32) -> Option<&mut Flight> {
        self.flights.get_mut(slot)
    }

    /// Makes a message arrive, or be lost, at `until_us` instead. If it was held, it is released.
    #[doc(hidden)]
    pub fn reschedule(&mut self, slot: u32, until_us: u64) {
        if let Some(flight) = self.flight_mut(slot) {
            flight.held = None;
            flight.until_us = until_us;
            let send = flight.face.send;
            self.schedule(until_us, Pending::Flight { slot, send });
        }
    }

    /// Lets the copies of a message arrive after the others on its link whose payload `is_ahead`.
    pub(crate) fn queue_behind(
        &mut self,
        link: (NodeId, NodeId),
        payload: u32,
        is_ahead: &dyn Fn(u32) -> bool,
    ) {
        let travels =
            |it: &Flight| (it.from, it.to) == link && it.lost.is_none() && it.held.is_none();
        let ahead = self.flights().filter(|it| travels(it) && it.payload != payload);
        let Some(last_us) = ahead.filter(|it| is_ahead(it.payload)).map(|it| it.until_us).max()
        else {
            return;
        };
        let is_early = |it: &Flight| travels(it) && it.payload == payload && it.until_us <= last_us;
        for slot in self.find_flights(is_early) {
            self.reschedule(slot, last_us + 1);
            self.flight_mut(slot).into_iter().for_each(|it| it.planned_us = it.until_us);
        }
    }

    /// Records that a message will not arrive.
    #[doc(hidden)]
    pub fn emit_loss(&mut self, flight: &Flight, loss: Loss) {
        self.raised.push((Raised::World(LOST), flight.from));
        self.emit(TraceEvent {
            cause: flight.face.send,
            peer: flight.to,
            sub: loss as u8,
            a: flight.face.epoch as u32,
            b: (flight.planned_us - flight.sent_us) as u32,
            ..self.event(TraceEventKind::Lost, flight.from)
        });
    }
}
