//! The messages of both handshakes, and the records that follow them.

use super::name;
use super::symbols::{Fresh, Issuer, Key, Proof, Side, Transcript};
use crate::kit::*;
use alloc::format;
use core::fmt;

message_kinds! {
    pub enum Kind {
        Hello = message("hello", Symbol::Ask, "hello"),
        Challenge = message("challenge", Symbol::Carry, "challenge"),
        Confirm = message("confirm", Symbol::Grant, "confirmation"),
        Offer = message("offer", Symbol::Ask, "offer"),
        Reply = message("reply", Symbol::Carry, "signed reply"),
        Finish = message("finish", Symbol::Grant, "finish"),
        Record = message("record", Symbol::Request, "record"),
        Invite = message("invite", Symbol::Pulse, "invitation"),
        Leak = message("leak", Symbol::Refuse, "leaked key"),
    }
}

/// The inside of a Needham-Schroeder message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Letter {
    Hello {
        nonce: Fresh,
        initiator: NodeId,
    },
    /// The responder's name is Lowe's fix.
    Challenge {
        first: Fresh,
        second: Fresh,
        responder: Option<NodeId>,
    },
    Confirm {
        nonce: Fresh,
    },
}

impl Letter {
    pub fn nonces(self) -> [Fresh; 2] {
        match self {
            Letter::Hello { nonce, .. } | Letter::Confirm { nonce } => [nonce; 2],
            Letter::Challenge { first, second, .. } => [first, second],
        }
    }
}

/// What a record says.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Content {
    /// The responder's first record, which tells the caller that the handshake has succeeded.
    Welcome,
    /// A node has a different password for each peer.
    Password {
        owner: NodeId,
        peer: NodeId,
    },
    Payment(u64),
    /// What a flipped bit makes of anything but a payment.
    Garbage,
}

/// The bit of an amount that the intruder flips.
const FLIPPED_BIT: u64 = 512;

/// What an integrity tag vouches for. Only a holder of the key can compute one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Tag {
    key: Key,
    sender: NodeId,
    counter: u64,
    content: Content,
}

/// Application data. The content is encrypted if there is a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Record {
    pub(super) key: Option<Key>,
    pub(super) sender: NodeId,
    pub(super) counter: u64,
    pub(super) content: Content,
    tag: Option<Tag>,
}

impl Record {
    /// A record without a tag.
    pub(super) fn new(key: Option<Key>, sender: NodeId, counter: u64, content: Content) -> Record {
        Record { key, sender, counter, content, tag: None }
    }

    /// Computes the tag if `is_tagged`, and otherwise removes it. That takes the key.
    pub(super) fn tagged_if(self, is_tagged: bool) -> Record {
        let Record { key, sender, counter, content, .. } = self;
        let tag = key.filter(|_| is_tagged).map(|key| Tag { key, sender, counter, content });
        Record { tag, ..self }
    }

    pub(super) fn has_valid_tag(self) -> bool {
        self.tag.is_some() && self == self.tagged_if(true)
    }

    /// With a stream cipher, flipping a bit of the ciphertext flips that bit of the content. That
    /// takes no key, but it leaves the old tag in place.
    pub(super) fn flipped(self) -> Record {
        let content = match self.content {
            Content::Payment(amount) => Content::Payment(amount ^ FLIPPED_BIT),
            _ => Content::Garbage,
        };
        Record { content, ..self }
    }
}

/// What a message carries.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Body {
    /// A letter that is encrypted with the reader's public key.
    Sealed {
        reader: NodeId,
        letter: Letter,
    },
    /// The first Diffie-Hellman message.
    Offer {
        initiator: NodeId,
        responder: NodeId,
        share: Fresh,
    },
    /// The second and the third: the transcript as one side sees it, and that side's proof.
    Signed {
        side: Side,
        transcript: Transcript,
        proof: Proof,
    },
    Record(Record),
    /// Asks the receiver to call this node. Like a link in an email, it proves nothing.
    Invite(NodeId),
    /// This node's private key.
    Leak(NodeId),
}

impl Body {
    /// The nonces or key shares in it, whether or not they are encrypted.
    pub fn values(self) -> Option<[Fresh; 2]> {
        match self {
            Body::Sealed { letter, .. } => Some(letter.nonces()),
            Body::Offer { share, .. } => Some([share; 2]),
            Body::Signed { transcript, .. } => Some([transcript.first, transcript.second]),
            Body::Record(_) | Body::Invite(_) | Body::Leak(_) => None,
        }
    }

    /// What it says, and how that is protected: "Na, Alice" and "for Bob".
    pub fn words(self) -> (String, String) {
        match self {
            Body::Sealed { reader, letter } => {
                (letter.to_string(), format!("for {}", name(reader)))
            }
            Body::Offer { share, .. } => (format!("g^{share}"), "in clear".into()),
            Body::Signed { side, transcript: Transcript { first, second, .. }, proof } => {
                let shares = match side {
                    Side::Responder => format!("g^{second}"),
                    Side::Initiator => format!("g^{first}, g^{second}"),
                };
                let holder = name(proof.certificate.name);
                let proof = match (proof.signature, proof.certificate.issuer) {
                    (None, _) => "unsigned".into(),
                    (_, Issuer::Authority) => format!("signed {holder}"),
                    (_, Issuer::Node(_)) => format!("fake “{holder}”"),
                };
                (shares, proof)
            }
            Body::Record(Record { key: None, content, .. }) => {
                (content.to_string(), "in clear".into())
            }
            Body::Record(Record { key: Some(key), counter, content, .. }) => {
                (content.to_string(), format!("{key}, #{counter}"))
            }
            Body::Invite(peer) => (format!("call {}", name(peer)), "in clear".into()),
            Body::Leak(_) => ("private key".into(), "leaked".into()),
        }
    }
}

/// A body, and the node that its sender wants it to reach. Nothing in it says who really sent it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Message {
    pub(super) to: NodeId,
    pub(super) body: Body,
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        match self.body {
            Body::Sealed { letter: Letter::Hello { .. }, .. } => Kind::Hello,
            Body::Sealed { letter: Letter::Challenge { .. }, .. } => Kind::Challenge,
            Body::Sealed { letter: Letter::Confirm { .. }, .. } => Kind::Confirm,
            Body::Offer { .. } => Kind::Offer,
            Body::Signed { side: Side::Responder, .. } => Kind::Reply,
            Body::Signed { side: Side::Initiator, .. } => Kind::Finish,
            Body::Record(_) => Kind::Record,
            Body::Invite(_) => Kind::Invite,
            Body::Leak(_) => Kind::Leak,
        }
        .index()
    }

    fn number(&self) -> u64 {
        if let Body::Record(record) = self.body { record.counter } else { 0 }
    }
}

/// Exhaustive search prints its steps with this, so it follows the notation of the papers.
impl fmt::Debug for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (content, protection) = self.body.words();
        write!(f, "{{{content}}} {protection}")
    }
}

impl fmt::Display for Letter {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Letter::Hello { nonce, initiator } => write!(f, "N{nonce}, {}", name(initiator)),
            Letter::Challenge { first, second, responder } => {
                write!(f, "N{first}, N{second}")?;
                responder.map_or(Ok(()), |responder| write!(f, ", {}", name(responder)))
            }
            Letter::Confirm { nonce } => write!(f, "N{nonce}"),
        }
    }
}

impl fmt::Display for Content {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Content::Welcome => f.write_str("welcome"),
            Content::Password { .. } => f.write_str("password"),
            Content::Payment(amount) => write!(f, "pay {amount}"),
            Content::Garbage => f.write_str("garbage"),
        }
    }
}
