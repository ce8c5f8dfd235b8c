//! Digital signatures without cryptography: only a node's own context can make its signature, but
//! any node can copy one, pass it on and verify it.

use crate::draw::StableHasher;
use crate::kit::{Context, NodeId, Process};
use core::hash::{Hash, Hasher};

/// The digest of a value. Traitors do not search for collisions, so 64 bits are enough.
pub fn digest_of(value: &impl Hash) -> u64 {
    let mut hasher = StableHasher::default();
    value.hash(&mut hasher);
    hasher.finish()
}

/// A node's signature on one digest. The fields are private, so that it cannot be forged.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Signature {
    signer: NodeId,
    digest: u64,
}

impl Signature {
    /// Signs a digest as the node that is running.
    pub fn new<P: Process>(digest: u64, cx: &Context<P>) -> Signature {
        Signature { signer: cx.id(), digest }
    }

    /// The node that signed.
    pub fn signer(self) -> NodeId {
        self.signer
    }

    /// Whether this is the digest that was signed.
    pub fn covers(self, digest: u64) -> bool {
        self.digest == digest
    }

    /// Whether this node signed this digest.
    pub fn is_by(self, signer: NodeId, digest: u64) -> bool {
        self == Signature { signer, digest }
    }
}
