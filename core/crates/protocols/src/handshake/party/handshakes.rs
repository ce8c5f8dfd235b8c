//! The two handshakes. Each has three messages, and ends with a session on both sides.

use super::{Call, Party, Session, transmit};
use crate::handshake::declare::{Event, Handshake, Rule};
use crate::handshake::message::{Body, Content, Letter};
use crate::handshake::symbols::{Certificate, Fresh, Issuer, Proof, Side, Transcript};
use crate::handshake::{BOB, Entry, Node, Timer};
use crate::kit::*;

/// What both handshakes share.
impl Party {
    /// A new value. Send it only once `cx.written()` is synced, or a restart could reuse it.
    fn fresh(&mut self, cx: &mut Context<Node>) -> Fresh {
        self.used += 1;
        cx.write(Entry::Used(self.used));
        Fresh { owner: self.me, number: self.used }
    }

    pub(super) fn start_handshake(&mut self, peer: NodeId, tries: u64, cx: &mut Context<Node>) {
        cx.ensure(tries <= self.config.tries, "a call stays within its tries");
        let (value, initiator) = (self.fresh(cx), self.me);
        self.call = Some(Call { peer, tries, value: Some(value) });
        let body = if self.config.handshake == Handshake::DiffieHellman {
            Body::Offer { initiator, responder: peer, share: value }
        } else {
            Body::Sealed { reader: peer, letter: Letter::Hello { nonce: value, initiator } }
        };
        transmit(peer, body, cx.written(), cx);
        cx.set_timer(Timer::Retry, self.config.timeout_us);
    }

    /// Starts a response to a caller's name and value.
    fn respond(
        &mut self,
        caller: (NodeId, Fresh),
        cx: &mut Context<Node>,
    ) -> Result<Transcript, Event> {
        if caller.0 == self.me {
            return Err(Event::Unexpected);
        }
        let transcript = Transcript::new(self.config.handshake, caller, (self.me, self.fresh(cx)));
        self.response = Some(transcript);
        cx.event(Event::Respond).peer(caller.0).emit();
        Ok(transcript)
    }

    /// The caller's transcript, if a reply with these values belongs to its latest handshake.
    fn transcript_of_call(&self, first: Fresh, second: Fresh) -> Result<Transcript, Event> {
        let call = self.call.filter(|call| call.value == Some(first)).ok_or(Event::Unexpected)?;
        Ok(Transcript::new(self.config.handshake, (self.me, first), (call.peer, second)))
    }

    fn establish(&mut self, side: Side, transcript: Transcript, cx: &mut Context<Node>) {
        let peer = transcript.peer_of(self.me);
        cx.ensure(transcript.name_of(side) == self.me, "a party finishes only its own handshakes");
        cx.ensure(peer != self.me, "a party has no session with itself");
        self.session = Some(Session::new(peer, Some(transcript)));
        self.invite_from_us = None;
        self.completed += 1;
        cx.ensure(self.completed <= self.used, "each fresh value completes at most one handshake");
        cx.event(Event::Establish).peer(peer).emit();
        match side {
            Side::Initiator => self.call = self.call.map(|call| Call { value: None, ..call }),
            Side::Responder => {
                self.response = None;
                // Calls that cross leave the two with different sessions, and would cross again
                // if both retried after the same time. So Bob lets Alice go first.
                if self.me == BOB && self.call.is_some_and(|call| call.peer == peer) {
                    cx.set_timer(Timer::Retry, 2 * self.config.timeout_us);
                }
                self.send(Content::Welcome, None, cx);
            }
        }
    }
}

/// Needham-Schroeder with Lowe's fix: {Na, A} for B, then {Na, Nb, B} for A, then {Nb} for B.
impl Party {
    pub(super) fn open(
        &mut self,
        reader: NodeId,
        letter: Letter,
        cx: &mut Context<Node>,
    ) -> Result<(), Event> {
        if reader != self.me {
            return Err(Event::Unreadable);
        }
        let names_responder = self.config.rules.is_on(Rule::ResponderName);
        match letter {
            Letter::Hello { nonce: first, initiator } => {
                let second = self.respond((initiator, first), cx)?.second;
                let responder = names_responder.then_some(self.me);
                let letter = Letter::Challenge { first, second, responder };
                transmit(initiator, Body::Sealed { reader: initiator, letter }, cx.written(), cx);
            }
            Letter::Challenge { first, second, responder } => {
                let transcript = self.transcript_of_call(first, second)?;
                let peer = transcript.responder;
                if names_responder && responder != Some(peer) {
                    return Err(Event::WrongName);
                }
                let letter = Letter::Confirm { nonce: second };
                transmit(peer, Body::Sealed { reader: peer, letter }, WriteId::NONE, cx);
                self.establish(Side::Initiator, transcript, cx);
            }
            Letter::Confirm { nonce } => {
                let transcript = self.response.filter(|it| it.second == nonce);
                self.establish(Side::Responder, transcript.ok_or(Event::Unexpected)?, cx);
            }
        }
        Ok(())
    }
}

/// Diffie-Hellman: g^a, then g^b with the responder's proof, then the initiator's proof.
impl Party {
    pub(super) fn reply_to_offer(
        &mut self,
        caller: (NodeId, Fresh),
        responder: NodeId,
        cx: &mut Context<Node>,
    ) -> Result<(), Event> {
        if responder != self.me {
            return Err(Event::Unexpected);
        }
        let transcript = self.respond(caller, cx)?;
        transmit(caller.0, self.signed(Side::Responder, transcript), cx.written(), cx);
        Ok(())
    }

    /// Handles the proof of the other side. The party takes only the shares from the `claimed`
    /// transcript, and checks the signature against its own.
    pub(super) fn finish_exchange(
        &mut self,
        side: Side,
        claimed: Transcript,
        proof: Proof,
        cx: &mut Context<Node>,
    ) -> Result<(), Event> {
        let own = match side {
            Side::Responder => self.transcript_of_call(claimed.first, claimed.second)?,
            Side::Initiator => {
                self.response.filter(|it| it.second == claimed.second).ok_or(Event::Unexpected)?
            }
        };
        let rules = &self.config.rules;
        if rules.is_on(Rule::CheckCertificate) {
            check_certificate(proof.certificate, own.name_of(side), cx.wall_us())?;
        }
        if rules.is_on(Rule::SignTranscript) && !proof.covers(side, own) {
            return Err(Event::BadSignature);
        }
        if side == Side::Responder {
            transmit(own.responder, self.signed(Side::Initiator, own), WriteId::NONE, cx);
            self.establish(Side::Initiator, own, cx);
        } else {
            self.establish(Side::Responder, own, cx);
        }
        Ok(())
    }

    fn signed(&self, side: Side, transcript: Transcript) -> Body {
        let certificate = Certificate::issued(self.me, self.config.lifetime_us);
        let is_signed = self.config.rules.is_on(Rule::SignTranscript);
        Body::Signed {
            side,
            transcript,
            proof: Proof::new(certificate, side, transcript, is_signed),
        }
    }
}

fn check_certificate(certificate: Certificate, peer: NodeId, wall_us: u64) -> Result<(), Event> {
    if certificate.issuer != Issuer::Authority {
        Err(Event::Untrusted)
    } else if certificate.name != peer {
        Err(Event::WrongName)
    } else if wall_us >= certificate.expires_us {
        Err(Event::Expired)
    } else {
        Ok(())
    }
}
