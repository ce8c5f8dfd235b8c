//! The symbolic cryptography: fresh values, session keys, certificates and signatures.
//!
//! These types are labels, so having one in a variable does not mean knowing the secret that it
//! stands for. The parties use only their own secrets, and the intruder is limited by its
//! `Knowledge`. A long-term key pair is named by the node that owns it.

use super::declare::Handshake;
use super::{ALICE, BOB, MALLORY};
use crate::kit::*;
use core::fmt;

/// A value that nobody can guess: a nonce, or the private exponent of a key share.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Fresh {
    pub owner: NodeId,
    /// Counted from 1 by its owner.
    pub number: u64,
}

impl Fresh {
    /// The intruder gains nothing from keeping its own values apart, so it has only one.
    pub const MALLORYS: Fresh = Fresh { owner: MALLORY, number: 1 };
}

impl fmt::Display for Fresh {
    /// Alice's values are a, a2, a3 and so on.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self.owner {
            ALICE => "a",
            BOB => "b",
            _ => "m",
        })?;
        if self.number > 1 { write!(f, "{}", self.number) } else { Ok(()) }
    }
}

/// A session key. It is the hash of two nonces, or the Diffie-Hellman secret of two exponents.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Key {
    pub is_diffie_hellman: bool,
    /// In ascending order, because g^ab = g^ba.
    pub values: [Fresh; 2],
}

impl fmt::Display for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "K{}{}", self.values[0], self.values[1])
    }
}

/// Everything that the two sides of one handshake must agree on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Transcript {
    pub is_diffie_hellman: bool,
    pub initiator: NodeId,
    pub responder: NodeId,
    /// The initiator's nonce or key share.
    pub first: Fresh,
    /// The responder's.
    pub second: Fresh,
}

impl Transcript {
    pub fn new(
        handshake: Handshake,
        (initiator, first): (NodeId, Fresh),
        (responder, second): (NodeId, Fresh),
    ) -> Transcript {
        let is_diffie_hellman = handshake == Handshake::DiffieHellman;
        Transcript { is_diffie_hellman, initiator, responder, first, second }
    }

    pub fn key(&self) -> Key {
        let values = [self.first.min(self.second), self.first.max(self.second)];
        Key { is_diffie_hellman: self.is_diffie_hellman, values }
    }

    pub fn peer_of(&self, party: NodeId) -> NodeId {
        if party == self.initiator { self.responder } else { self.initiator }
    }

    pub fn name_of(&self, side: Side) -> NodeId {
        if side == Side::Initiator { self.initiator } else { self.responder }
    }
}

/// A side of a handshake. Signatures cover it, so that one cannot be sent back to its signer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Side {
    Initiator,
    Responder,
}

/// Who has signed a certificate.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Issuer {
    /// The one certificate authority that everyone trusts. Its key never leaks.
    Authority,
    Node(NodeId),
}

/// A signed statement that a public key belongs to a name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Certificate {
    pub name: NodeId,
    pub key: NodeId,
    pub issuer: Issuer,
    /// The first reading of the verifier's wall clock at which it is no longer valid.
    pub expires_us: u64,
}

impl Certificate {
    /// The certificate that the authority has given to a node at the start of the run.
    pub fn issued(name: NodeId, lifetime_us: u64) -> Certificate {
        let expires_us = crate::world::WALL_START_US + lifetime_us;
        Certificate { name, key: name, issuer: Issuer::Authority, expires_us }
    }

    /// The intruder's own claim that its key belongs to this name.
    pub fn forged(name: NodeId) -> Certificate {
        Certificate { name, key: MALLORY, issuer: Issuer::Node(MALLORY), expires_us: u64::MAX }
    }
}

/// A signature on a transcript, which only the holder of the private key can make.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Signature {
    pub key: NodeId,
    pub side: Side,
    pub transcript: Transcript,
}

/// How one side of a Diffie-Hellman exchange proves who it is: TLS's Certificate and
/// CertificateVerify.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Proof {
    pub certificate: Certificate,
    /// `None` only with the bug `unsigned-key-exchange`.
    pub signature: Option<Signature>,
}

impl Proof {
    /// A certificate, and if `is_signed` the signature that goes with it.
    pub fn new(
        certificate: Certificate,
        side: Side,
        transcript: Transcript,
        is_signed: bool,
    ) -> Proof {
        let signature = Signature { key: certificate.key, side, transcript };
        Proof { certificate, signature: is_signed.then_some(signature) }
    }

    /// Whether the key in the certificate has signed this very transcript for this side.
    pub fn covers(&self, side: Side, transcript: Transcript) -> bool {
        *self == Proof::new(self.certificate, side, transcript, true)
    }
}
