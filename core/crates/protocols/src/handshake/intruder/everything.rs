//! The intruder of exhaustive search, which has no plan. It lists the well-formed messages over the
//! values in the run, and sends every one that it can derive. The search then chooses which of them
//! arrive, and in what order.

use super::Knowledge;
use crate::handshake::declare::{Config, Handshake, Rule};
use crate::handshake::message::{Body, Content, Letter, Message, Record};
use crate::handshake::symbols::{Certificate, Fresh, Proof, Side, Transcript};
use crate::handshake::{ALICE, BOB, MALLORY, other};
use crate::kit::*;
use alloc::collections::BTreeSet;

/// Every reply gives the intruder a new value. These bounds make the flood end in an ordinary run,
/// where all messages arrive. A search with `--terms 4` stays within them.
const VALUES_PER_PARTY_MAX: u64 = 4;
const RECORDS_MAX: usize = 32;
const MESSAGES_MAX: usize = 4_000;

/// The state of an intruder that sends everything.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Flood {
    /// The number of each party's latest fresh value, which the intruder need not know.
    latest: [u64; 2],
    /// It has at most `MESSAGES_MAX` members.
    sent: BTreeSet<Message>,
}

impl Flood {
    pub fn hear(&mut self, body: Body) {
        for value in body.values().into_iter().flatten() {
            if let Some(latest) = self.latest.get_mut(value.owner.index()) {
                *latest = value.number.max(*latest);
            }
        }
    }

    /// The messages that can be derived now and have not been sent yet.
    pub fn new_messages(&mut self, knowledge: &Knowledge, config: &Config) -> Vec<Message> {
        let mut messages = Vec::new();
        for to in [ALICE, BOB] {
            if self.sent.len() == MESSAGES_MAX {
                break;
            }
            for body in self.candidates(to, knowledge, config) {
                let message = Message { to, body };
                let has_room = self.sent.len() < MESSAGES_MAX;
                if has_room && knowledge.can_build(body) && self.sent.insert(message) {
                    // The second copy of a party's record is its replay.
                    let is_recorded =
                        matches!(body, Body::Record(it) if knowledge.has_recorded(it));
                    messages.extend(core::iter::repeat_n(message, 1 + usize::from(is_recorded)));
                }
            }
        }
        messages
    }

    fn values_of(&self, owner: NodeId) -> impl Iterator<Item = Fresh> + use<> {
        let latest = self.latest[owner.index()];
        let first = latest.saturating_sub(VALUES_PER_PARTY_MAX) + 1;
        (first..=latest).map(move |number| Fresh { owner, number })
    }

    /// Every message for a party, apart from those that it would discard in any state: a reply that
    /// does not return one of its own values, or a letter for somebody else.
    fn candidates(&self, to: NodeId, knowledge: &Knowledge, config: &Config) -> Vec<Body> {
        let values = || self.values_of(ALICE).chain(self.values_of(BOB)).chain([Fresh::MALLORYS]);
        let mut bodies = Vec::new();
        for peer in [other(to), MALLORY] {
            bodies.push(Body::Invite(peer));
            if config.handshake == Handshake::None {
                bodies.extend(made_up_records(None, peer, config));
                continue;
            }
            for value in values() {
                bodies.push(first_message((peer, value), to, config));
                for own in self.values_of(to) {
                    let calling = Transcript::new(config.handshake, (to, own), (peer, value));
                    let called = Transcript::new(config.handshake, (peer, value), (to, own));
                    bodies.extend(replies(Side::Responder, calling, knowledge, config));
                    bodies.extend(replies(Side::Initiator, called, knowledge, config));
                    bodies.extend(made_up_records(Some(calling), peer, config));
                }
            }
        }
        let recorded = knowledge.records().rev().take(RECORDS_MAX).filter(|it| it.sender != to);
        bodies.extend(recorded.flat_map(|it| [it, it.flipped()]).map(Body::Record));
        bodies
    }
}

fn first_message((initiator, value): (NodeId, Fresh), to: NodeId, config: &Config) -> Body {
    if config.handshake == Handshake::DiffieHellman {
        Body::Offer { initiator, responder: to, share: value }
    } else {
        Body::Sealed { reader: to, letter: Letter::Hello { nonce: value, initiator } }
    }
}

/// The messages by which one side could finish this handshake for the other.
fn replies(
    side: Side,
    transcript: Transcript,
    knowledge: &Knowledge,
    config: &Config,
) -> Vec<Body> {
    let Transcript { initiator, responder, first, second, is_diffie_hellman } = transcript;
    if is_diffie_hellman {
        let is_signed = config.rules.is_on(Rule::SignTranscript);
        let certificates =
            knowledge.certificates().chain([Certificate::forged(transcript.name_of(side))]);
        let proofs = certificates.map(|it| Proof::new(it, side, transcript, is_signed));
        return proofs.map(|proof| Body::Signed { side, transcript, proof }).collect();
    }
    let name = config.rules.is_on(Rule::ResponderName).then_some(responder);
    let (reader, letter) = match side {
        Side::Responder => (initiator, Letter::Challenge { first, second, responder: name }),
        Side::Initiator => (responder, Letter::Confirm { nonce: second }),
    };
    [Body::Sealed { reader, letter }].into()
}

/// A party answers only a welcome, and treats all other records alike. So these two stand for all
/// that the intruder could write. A payment in its own name is no attack, and is left out.
fn made_up_records(
    transcript: Option<Transcript>,
    sender: NodeId,
    config: &Config,
) -> impl Iterator<Item = Body> + use<> {
    let (key, is_tagged) = (transcript.map(|it| it.key()), config.rules.is_on(Rule::IntegrityTag));
    let payment = (sender != MALLORY).then_some((1, Content::Payment(1_000)));
    [(0, Content::Welcome)].into_iter().chain(payment).map(move |(counter, content)| {
        Body::Record(Record::new(key, sender, counter, content).tagged_if(is_tagged))
    })
}
