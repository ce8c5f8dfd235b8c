//! The intruder's commands. Each proposes a message, which counts only if it can be derived.

use super::Intruder;
use crate::handshake::declare::{Admin, Event, Handshake, Rule, Strategy};
use crate::handshake::message::{Body, Content, Letter, Message, Record};
use crate::handshake::symbols::{Certificate, Fresh, Proof, Side, Transcript};
use crate::handshake::{ALICE, BOB, MALLORY, other};
use crate::kit::*;

const FORGED_PAYMENT: Content = Content::Payment(1_000);

/// A message to send, and the event that says how it came about.
#[derive(Clone, Copy)]
pub(in crate::handshake) struct Move {
    pub event: Event,
    pub message: Message,
}

/// What a command comes to.
pub(in crate::handshake) enum Plan {
    Adopt(Strategy),
    Send(Move),
}

/// `Err` says why a command has no effect, in words that follow the node's name.
type Attempt<T> = Result<T, &'static str>;

const LACKS_KEY: &str = "does not have the key for that";

impl Intruder {
    /// What a command would do now. The menu offers only those that would do something.
    pub(in crate::handshake) fn plan(&self, command: Admin, arguments: &[u64]) -> Attempt<Plan> {
        if self.flood.is_some() {
            return Err("already sends every message that it can build");
        }
        let latest = self.notes.latest.ok_or("has not received a message yet");
        let onward = |rewrite: fn(&Self, NodeId, Body) -> Attempt<Body>| {
            let (from, message) = latest?;
            Ok::<_, &'static str>((other(from), rewrite(self, other(from), message.body)?))
        };
        let copy = |(from, message): (NodeId, Message)| (other(from), message.body);
        let (event, (to, body)) = match command {
            Admin::Hold => return self.adopt(Strategy::Holds),
            Admin::Relay => return self.adopt(Strategy::Relays),
            Admin::Intercept => return self.adopt(Strategy::Intercepts),
            Admin::Forward => (Event::Forward, copy(latest?)),
            Admin::ReEncrypt => (Event::ReEncrypt, onward(Self::re_encrypted)?),
            Admin::SwapShare => (Event::SwapShare, onward(Self::with_own_share)?),
            Admin::Alter => (Event::Alter, onward(Self::altered)?),
            Admin::Pose => {
                let (from, message) = latest?;
                (Event::Pose, (from, self.reply_to(from, message.body)?))
            }
            Admin::Replay => {
                (Event::Replay, copy(self.notes.payment.ok_or("has seen no payment")?))
            }
            Admin::Resend => {
                let index =
                    arguments.first().and_then(|it| usize::try_from(it.checked_sub(1)?).ok());
                let heard = index.and_then(|index| self.notes.heard.get(index));
                (Event::Replay, copy(*heard.ok_or("has received no message with that number")?))
            }
            Admin::Forge => (Event::Forge, (BOB, self.forged_payment()?)),
            Admin::Invite => (Event::Invite, (ALICE, Body::Invite(MALLORY))),
            _ => return Err("is the intruder"),
        };
        if !self.knowledge.can_build(body) {
            return Err("cannot build that message from what it knows");
        }
        Ok(Plan::Send(Move { event, message: Message { to, body } }))
    }

    fn adopt(&self, strategy: Strategy) -> Attempt<Plan> {
        if strategy == self.strategy { Err("already does that") } else { Ok(Plan::Adopt(strategy)) }
    }

    fn view_of(&self, party: NodeId) -> Attempt<Transcript> {
        self.notes.views[party.index()].ok_or("has seen no handshake of that party")
    }

    /// A record in a party's session, from the peer that it believes in.
    fn record_for(&self, to: NodeId, counter: u64, content: Content) -> Attempt<Body> {
        let view = self.view_of(to)?;
        if !self.knowledge.has_key(view.key()) {
            return Err(LACKS_KEY);
        }
        let record = Record::new(Some(view.key()), view.peer_of(to), counter, content);
        Ok(Body::Record(record.tagged_if(self.tags())))
    }

    /// The most convincing proof that it can give for one side of a transcript.
    fn signed(&self, side: Side, transcript: Transcript) -> Body {
        let name = transcript.name_of(side);
        let can_use_real = !self.signs() || self.knowledge.has_private_key(name);
        let real = self.knowledge.certificates().find(|it| can_use_real && it.name == name);
        let certificate = real.unwrap_or(Certificate::forged(name));
        let proof = Proof::new(certificate, side, transcript, self.signs());
        Body::Signed { side, transcript, proof }
    }

    fn re_encrypted(&self, to: NodeId, body: Body) -> Attempt<Body> {
        let rewritten = match body {
            _ if !self.knowledge.can_read(body) => return Err(LACKS_KEY),
            Body::Sealed { letter, .. } => Body::Sealed { reader: to, letter },
            Body::Record(Record { key: Some(_), counter, content, .. }) => {
                self.record_for(to, counter, content)?
            }
            _ => return Err("has no encrypted message"),
        };
        if rewritten == body { Err("would send the same message") } else { Ok(rewritten) }
    }

    fn with_own_share(&self, to: NodeId, body: Body) -> Attempt<Body> {
        let own = Fresh::MALLORYS;
        match body {
            Body::Offer { initiator, .. } => {
                Ok(Body::Offer { initiator, responder: to, share: own })
            }
            Body::Signed { side, .. } => Ok(self.signed(
                side,
                match side {
                    Side::Responder => Transcript { second: own, ..self.view_of(to)? },
                    Side::Initiator => Transcript { first: own, ..self.view_of(to)? },
                },
            )),
            _ => Err("has no message with a key share"),
        }
    }

    fn altered(&self, to: NodeId, body: Body) -> Attempt<Body> {
        match body {
            Body::Record(record) => Ok(Body::Record(record.flipped())),
            Body::Signed { side: side @ Side::Responder, proof, .. } => {
                let transcript = Transcript { second: Fresh::MALLORYS, ..self.view_of(to)? };
                Ok(Body::Signed { side, transcript, proof })
            }
            _ => Err("can alter only a record or a signed reply"),
        }
    }

    /// What an honest responder would send next.
    fn reply_to(&self, caller: NodeId, body: Body) -> Attempt<Body> {
        match body {
            Body::Sealed { reader, letter: Letter::Hello { nonce, .. } } => {
                let responder = self.config.rules.is_on(Rule::ResponderName).then_some(reader);
                let letter = Letter::Challenge { first: nonce, second: Fresh::MALLORYS, responder };
                Ok(Body::Sealed { reader: caller, letter })
            }
            Body::Offer { initiator, responder, share } => {
                let (caller, own) = ((initiator, share), (responder, Fresh::MALLORYS));
                Ok(self.signed(
                    Side::Responder,
                    Transcript::new(Handshake::DiffieHellman, caller, own),
                ))
            }
            Body::Sealed { letter: Letter::Confirm { .. }, .. }
            | Body::Signed { side: Side::Initiator, .. } => {
                self.record_for(caller, 0, Content::Welcome)
            }
            _ => Err("has no handshake message of a caller"),
        }
    }

    fn forged_payment(&self) -> Attempt<Body> {
        let counter = self.notes.next_counter;
        if self.config.handshake == Handshake::None {
            return Ok(Body::Record(Record::new(None, ALICE, counter, FORGED_PAYMENT)));
        }
        if self.view_of(BOB)?.peer_of(BOB) != ALICE {
            return Err("knows of no session in which Bob listens to Alice");
        }
        self.record_for(BOB, counter, FORGED_PAYMENT)
    }
}
