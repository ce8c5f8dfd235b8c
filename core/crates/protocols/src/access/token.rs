//! Access tokens, and the list of those that are revoked.

use super::AUTHORITY;
use super::policy::{Permission, Rights};
use crate::common::parts::signature::{Signature, digest_of};
use crate::kit::*;
use alloc::collections::BTreeMap;

/// What a token says. The names in brackets are those of RFC 7519.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Claims {
    /// It counts from 1, and is never used twice (`jti`).
    pub number: u64,
    /// The user (`sub`).
    pub subject: Text,
    /// The user's roles, including the inherited ones.
    pub roles: Vec<Text>,
    /// The rules of the user and of those roles.
    pub rights: Rights,
    /// The version of the policy that the roles and rights come from.
    pub version: u64,
    /// The one service that may accept it (`aud`).
    pub audience: NodeId,
    /// By the issuer's wall clock (`nbf`).
    pub start_us: u64,
    /// By the same clock, and later than the start (`exp`).
    pub expiry_us: u64,
}

impl Claims {
    pub fn lifetime_us(&self) -> u64 {
        self.expiry_us - self.start_us
    }

    /// A token is valid from exactly its start minus the leeway.
    pub fn is_early(&self, wall_us: u64, leeway_us: u64) -> bool {
        wall_us + leeway_us < self.start_us
    }

    /// A token is invalid from exactly its expiry plus the leeway.
    pub fn has_expired(&self, wall_us: u64, leeway_us: u64) -> bool {
        wall_us >= self.expiry_us + leeway_us
    }
}

/// Claims with a signature. Anyone who holds a token can read, copy and present it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Token {
    pub claims: Rc<Claims>,
    signature: Signature,
}

impl Token {
    pub fn sign<P: Process>(claims: Claims, cx: &Context<P>) -> Token {
        Token { signature: Signature::new(digest_of(&claims), cx), claims: Rc::new(claims) }
    }

    /// Whether the authorization server has signed exactly these claims.
    pub fn is_genuine(&self) -> bool {
        self.signature.is_by(AUTHORITY, digest_of(&*self.claims))
    }

    /// A copy that allows this too. It keeps the old signature, because a forger cannot sign.
    pub fn edited_to_allow(&self, wanted: &Permission) -> Token {
        let mut claims = Claims::clone(&self.claims);
        claims.rights.allowed.insert(wanted.clone());
        claims.rights.denied.clear();
        Token { claims: Rc::new(claims), signature: self.signature }
    }
}

/// For each user, the version of the policy before which all their tokens are revoked. So the list
/// grows with the users, not with the tokens.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct RevocationList(Rc<BTreeMap<Text, u64>>);

impl RevocationList {
    pub fn add(&mut self, user: &Text, version: u64) {
        Rc::make_mut(&mut self.0).insert(user.clone(), version);
    }

    pub fn contains(&self, claims: &Claims) -> bool {
        self.0.get(&claims.subject).is_some_and(|version| claims.version < *version)
    }

    /// "alice, bob", or "nobody".
    pub fn users(&self) -> String {
        let users: Vec<&str> = self.0.keys().map(|user| &**user).collect();
        if users.is_empty() { "nobody".into() } else { users.join(", ") }
    }
}
