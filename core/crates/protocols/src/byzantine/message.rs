//! Orders, and the one message that carries them.

use crate::common::parts::signature::{Signature, digest_of};
use crate::kit::*;

choices! {
    /// What the commander wants the army to do.
    pub enum Order {
        Attack = "attack",
        Retreat = "retreat",
    }
}

impl Order {
    pub(super) fn opposite(self) -> Order {
        if self == Order::Attack { Order::Retreat } else { Order::Attack }
    }
}

message_kinds! {
    pub enum Kind {
        Order = message("order", Symbol::Request, "the commander's order"),
        Relay = message("relay", Symbol::Carry, "a relayed order"),
    }
}

/// An order, and the generals that it is said to have passed through.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Message {
    /// The commander first and the sender last, each general at most once. Its length is the round.
    pub(super) path: Vec<NodeId>,
    /// With signed messages, `None` reports that the sender has nothing new to relay (§4).
    pub(super) order: Option<Order>,
    /// With signed messages, one for each general on the path. Oral messages have none.
    pub(super) signatures: Vec<Signature>,
}

impl Message {
    /// What the first `signers` generals of the path have put their names to.
    fn digest(&self, signers: usize) -> u64 {
        digest_of(&(self.order, &self.path[..signers]))
    }

    /// Adds the sender's signature.
    pub(super) fn sign(&mut self, cx: &Context<super::Node>) {
        self.signatures.push(Signature::new(self.digest(self.path.len()), cx));
    }

    /// Whether every general on the path has signed this very order.
    pub(super) fn is_properly_signed(&self) -> bool {
        let has_signed = |(place, &signer): (usize, &NodeId)| {
            self.signatures.get(place).is_some_and(|it| it.is_by(signer, self.digest(place + 1)))
        };
        self.path.iter().enumerate().all(has_signed)
    }
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        if self.path.len() == 1 { Kind::Order } else { Kind::Relay }.index()
    }

    fn number(&self) -> u64 {
        self.path.len() as u64
    }
}
