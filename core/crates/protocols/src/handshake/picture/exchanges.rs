//! The latest messages, each followed from its sender through the intruder to its receiver.

use crate::handshake::declare::Event;
use crate::handshake::message::Message;
use crate::handshake::party::Arrival;
use crate::handshake::{Entry, MALLORY, Node};
use crate::kit::*;
use alloc::collections::VecDeque;

/// This many exchanges are remembered, which is more than are drawn.
const KEPT_MAX: usize = 12;

/// A message from a party to the intruder.
#[derive(Clone, Copy, Debug)]
pub(super) struct Inbound {
    pub from: NodeId,
    pub message: Message,
    /// It waits for its sender's disk.
    pub is_waiting: bool,
    pub has_arrived: bool,
}

/// A message from the intruder to a party.
#[derive(Clone, Copy, Debug)]
pub(super) struct Outbound {
    /// How the intruder came to send it.
    pub event: Event,
    pub message: Message,
    /// `None` until it arrives. `Err` has the reason why it was discarded.
    pub outcome: Option<Result<(), Event>>,
}

/// A message that the intruder has received, one that it has sent, or both if it made the second
/// from the first.
#[derive(Clone, Copy, Debug)]
pub(super) struct Exchange {
    /// Counted from 1.
    pub number: u64,
    pub inbound: Option<Inbound>,
    pub outbound: Option<Outbound>,
    /// A check was violated when its outbound message arrived.
    pub is_wrong: bool,
}

/// The latest exchanges, oldest first.
#[derive(Clone, Debug, Default)]
pub(in crate::handshake) struct Exchanges {
    pub(super) latest: VecDeque<Exchange>,
    /// The number of each party's latest arrival that has been noted.
    arrivals: [Option<u64>; 2],
}

impl Exchanges {
    /// Notes what a handler has done. `is_wrong` says that it has violated a check.
    pub fn follow(
        &mut self,
        node: NodeId,
        process: &Node,
        effects: &[EffectOf<Node>],
        kernel: &Kernel,
        is_wrong: bool,
    ) {
        if let Node::Party(party) = process {
            self.note_arrival(node, party.arrival.0, is_wrong);
        }
        let mut event = Event::Flood;
        for effect in effects {
            match *effect {
                Effect::Mark(ref mark) => event = Event::at(mark.event).unwrap_or(event),
                Effect::Write(Entry::Heard(from, message)) => self.hear(from, message),
                Effect::Send { message, .. } if node == MALLORY => self.send_on(event, message),
                Effect::Send { message, after, .. } => {
                    self.send(node, message, after.0 > kernel.node(node).disk.durable);
                }
                _ => {}
            }
        }
    }

    /// Notes that a node has gone down, so that its waiting messages are lost.
    pub fn end(&mut self, node: NodeId) {
        self.waiting_at(node).for_each(|inbound| inbound.is_waiting = false);
    }

    fn waiting_at(&mut self, node: NodeId) -> impl Iterator<Item = &mut Inbound> {
        let all = self.latest.iter_mut().filter_map(|exchange| exchange.inbound.as_mut());
        all.filter(move |inbound| inbound.from == node && inbound.is_waiting)
    }

    /// A message that waits for the disk is reported again when it leaves.
    fn send(&mut self, from: NodeId, message: Message, is_waiting: bool) {
        if let Some(waiting) = self.waiting_at(from).find(|it| it.message == message) {
            waiting.is_waiting = is_waiting;
            return;
        }
        self.add(Some(Inbound { from, message, is_waiting, has_arrived: false }), None);
    }

    fn add(&mut self, inbound: Option<Inbound>, outbound: Option<Outbound>) {
        let number = self.latest.back().map_or(1, |last| last.number + 1);
        if self.latest.len() == KEPT_MAX {
            self.latest.pop_front();
        }
        self.latest.push_back(Exchange { number, inbound, outbound, is_wrong: false });
    }

    fn hear(&mut self, from: NodeId, message: Message) {
        let is_awaited = |it: &Exchange| {
            it.inbound.is_some_and(|it| !it.has_arrived && (it.from, it.message) == (from, message))
        };
        let index = self.latest.iter().rposition(is_awaited).unwrap_or_else(|| {
            self.add(None, None);
            self.latest.len() - 1
        });
        self.latest[index].inbound =
            Some(Inbound { from, message, is_waiting: false, has_arrived: true });
    }

    fn send_on(&mut self, event: Event, message: Message) {
        let outbound = Some(Outbound { event, message, outcome: None });
        let is_onward =
            matches!(event, Event::Forward | Event::ReEncrypt | Event::SwapShare | Event::Alter);
        let is_source = |it: &&mut Exchange| {
            it.inbound.is_some_and(|inbound| {
                let is_alike = match event {
                    Event::Forward => inbound.message.body == message.body,
                    _ => inbound.message.kind() == message.kind(),
                };
                inbound.has_arrived && inbound.from != message.to && is_alike
            })
        };
        match self.latest.iter_mut().rfind(is_source) {
            Some(source) if is_onward && source.outbound.is_none() => source.outbound = outbound,
            _ => self.add(None, outbound),
        }
    }

    fn note_arrival(&mut self, party: NodeId, arrival: Option<Arrival>, is_wrong: bool) {
        let number = arrival.map(|arrival| arrival.number);
        let is_new = core::mem::replace(&mut self.arrivals[party.index()], number) != number;
        let Some(Arrival { message, outcome, .. }) = arrival.filter(|_| is_new) else { return };
        let is_awaited = |it: &&mut Exchange| {
            it.outbound.is_some_and(|it| it.outcome.is_none() && it.message == message)
        };
        if let Some(exchange) = self.latest.iter_mut().find(is_awaited) {
            exchange.outbound =
                exchange.outbound.map(|it| Outbound { outcome: Some(outcome), ..it });
            exchange.is_wrong = is_wrong;
        }
    }
}
