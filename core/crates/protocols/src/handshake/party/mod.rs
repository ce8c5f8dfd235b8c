//! An honest party, Alice or Bob: its state, its commands and its retries.

mod handshakes;
mod records;
pub(super) mod window;

use super::declare::{Admin, Config, Event, Handshake, State};
use super::message::{Body, Content, Message};
use super::symbols::{Fresh, Key, Transcript};
use super::{ALICE, BOB, Entry, MALLORY, Node, Timer, Unhashed, name};
use crate::kit::*;
use window::Window;

const PAYMENT: Content = Content::Payment(10);

/// A call that has not been welcomed yet.
#[derive(Clone, Copy, Debug, Hash)]
pub(super) struct Call {
    pub peer: NodeId,
    /// The handshakes that it has started, from 1 to `handshake-tries`.
    tries: u64,
    /// The nonce or exponent of the latest one, until that has its reply.
    value: Option<Fresh>,
}

/// A channel to one peer.
#[derive(Clone, Debug, Hash)]
pub(super) struct Session {
    /// Who the party believes is at the other end. It is never the party itself.
    pub peer: NodeId,
    /// `None` if no handshake is in use.
    pub transcript: Option<Transcript>,
    /// Higher than every counter sent in this session.
    next_counter: u64,
    pub window: Window,
}

impl Session {
    fn new(peer: NodeId, transcript: Option<Transcript>) -> Session {
        Session { peer, transcript, next_counter: 0, window: Window::default() }
    }

    pub fn key(&self) -> Option<Key> {
        self.transcript.as_ref().map(Transcript::key)
    }
}

/// The latest message that a party has received.
#[derive(Clone, Copy, Debug)]
pub(super) struct Arrival {
    /// How many messages the party has received since it booted.
    pub number: u64,
    pub message: Message,
    /// `Err` has the reason why it was discarded.
    pub outcome: Result<(), Event>,
}

/// Alice or Bob. A party has at most one call, one unfinished response and one session, and a newer
/// one replaces the older.
#[derive(Clone, Debug, Hash)]
pub struct Party {
    config: Rc<Config>,
    me: NodeId,
    /// How many fresh values it has used. None is sent before this count is on disk.
    used: u64,
    /// How many handshakes it has completed since it booted. It is never more than `used`.
    completed: u64,
    pub(super) call: Option<Call>,
    /// The handshake that it has replied to, and whose third message it awaits.
    pub(super) response: Option<Transcript>,
    pub(super) session: Option<Session>,
    /// The sum of the payments that it has accepted.
    pub(super) received: u64,
    /// When it may next ask a peer to call again. It is `None` unless a restart may have cost it a
    /// session and it has had none since.
    invite_from_us: Option<u64>,
    pub(super) arrival: Unhashed<Option<Arrival>>,
}

impl Actor<Node> for Party {
    fn boot(
        config: &Rc<Config>,
        disk: Disk<Entry>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        let (mut used, mut received) = (0, 0);
        replay(disk, |entry, _| match entry {
            Entry::Used(number) => used = used.max(*number),
            Entry::Accepted(record) => received += records::amount(record),
            Entry::Heard(..) => {}
        })?;
        Ok(Party {
            config: config.clone(),
            me: cx.id(),
            used,
            completed: 0,
            call: None,
            response: None,
            session: None,
            received,
            invite_from_us: (used > 0).then_some(0),
            arrival: Unhashed(None),
        })
    }

    fn on_message(&mut self, _: NodeId, message: &Message, cx: &mut Context<Node>) {
        let outcome = match (self.config.handshake, message.body) {
            (_, Body::Record(record)) => self.receive(record, cx),
            (_, Body::Invite(peer)) => self.follow_invitation(peer, cx),
            (Handshake::NeedhamSchroeder, Body::Sealed { reader, letter }) => {
                self.open(reader, letter, cx)
            }
            (Handshake::DiffieHellman, Body::Offer { initiator, responder, share }) => {
                self.reply_to_offer((initiator, share), responder, cx)
            }
            (Handshake::DiffieHellman, Body::Signed { side, transcript, proof }) => {
                self.finish_exchange(side, transcript, proof, cx)
            }
            _ => Err(Event::Unexpected),
        };
        if let Err(reason) = outcome {
            cx.event(reason).index(message.number()).emit();
        }
        let number = self.arrival.0.map_or(1, |arrival| arrival.number + 1);
        self.arrival.0 = Some(Arrival { number, message: *message, outcome });
    }

    fn on_timer(&mut self, _: Timer, cx: &mut Context<Node>) {
        let Some(Call { peer, tries, .. }) = self.call.take() else { return };
        if tries < self.config.tries {
            cx.event(Event::Retry).peer(peer).emit();
            self.start_handshake(peer, tries + 1, cx);
        } else {
            cx.event(Event::Abandon).peer(peer).emit();
        }
    }

    fn on_command(&mut self, command: u8, arguments: &[u64], cx: &mut Context<Node>) {
        match Admin::at(command).filter(|&it| self.obstacle_to(it).is_none()) {
            Some(Admin::CallAlice) => self.start_call(ALICE, cx),
            Some(Admin::CallBob) => self.start_call(BOB, cx),
            Some(Admin::CallMallory) => self.start_call(MALLORY, cx),
            Some(Admin::Pay | Admin::PayNumbered) => {
                if let Some((peer, counter)) = self.send(PAYMENT, arguments.first().copied(), cx) {
                    cx.event(Event::Pay).peer(peer).index(counter).emit();
                }
            }
            Some(Admin::LeakKey) => {
                cx.event(Event::Leak).emit();
                transmit(MALLORY, Body::Leak(self.me), WriteId::NONE, cx);
            }
            _ => {}
        }
    }

    /// The epoch counts handshake steps, so that `explore --terms` bounds them. A party takes one
    /// step to join a handshake, and one to complete it.
    fn status(&self) -> NodeStatus {
        State::Party.in_epoch(self.used + self.completed)
    }

    fn inspect(&self) -> Inspection<Timer> {
        let session = self.session.as_ref();
        let key = session.and_then(Session::key).map_or("none".into(), |key| key.to_string());
        let last = self.arrival.0.map_or("none", |arrival| {
            arrival.outcome.err().map_or("accepted", |reason| reason.row().name)
        });
        Inspection::default()
            .field("peer", session.map_or("none", |session| name(session.peer)))
            .field("key", key)
            .field("handshakes", self.used)
            .field("received", self.received)
            .field("last", last)
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        self.session.as_ref().map_or_default(|it| it.window.counters().len() * size_of::<u64>())
    }
}

/// Sends a message for `to`. The intruder is the network, so every message goes there.
fn transmit(to: NodeId, body: Body, after: WriteId, cx: &mut Context<Node>) {
    cx.send(MALLORY, Message { to, body }, after);
}

impl Party {
    /// Why it would ignore this command now.
    pub(super) fn obstacle_to(&self, command: Admin) -> Option<&'static str> {
        match command {
            Admin::CallAlice if self.me == ALICE => Some("is Alice"),
            Admin::CallBob if self.me == BOB => Some("is Bob"),
            Admin::Pay | Admin::PayNumbered if self.session.is_none() => Some("has no session"),
            Admin::CallAlice | Admin::CallBob | Admin::CallMallory => None,
            Admin::Pay | Admin::PayNumbered | Admin::LeakKey => None,
            _ => Some("is not the intruder"),
        }
    }

    fn follow_invitation(&mut self, peer: NodeId, cx: &mut Context<Node>) -> Result<(), Event> {
        if peer == self.me || self.call.is_some_and(|call| call.peer == peer) {
            return Err(Event::Unexpected);
        }
        self.start_call(peer, cx);
        Ok(())
    }

    fn start_call(&mut self, peer: NodeId, cx: &mut Context<Node>) {
        if self.config.handshake == Handshake::None {
            self.session = Some(Session::new(peer, None));
            self.log_in(peer, cx);
            cx.event(Event::Call).peer(peer).emit();
        } else {
            cx.event(Event::Call).peer(peer).emit();
            self.start_handshake(peer, 1, cx);
        }
    }
}
