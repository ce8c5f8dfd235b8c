//! What proves who a user is. Passwords and codes are symbolic: one can be made only by its user,
//! or copied, and a guess is always wrong.

use super::AUTHORITY;
use crate::common::parts::signature::{Signature, digest_of};
use crate::kit::*;

/// A password, and a one-time code that changes with the time, as in TOTP.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Credentials {
    user: Text,
    /// The period of time that the code belongs to. A guess has neither a code nor the password.
    period: Option<u64>,
}

impl Credentials {
    /// What the real user types when their device shows this time.
    pub fn typed_by(user: &Text, wall_us: u64, period_us: u64) -> Credentials {
        Credentials { user: user.clone(), period: Some(wall_us / period_us) }
    }

    pub fn guessed_for(user: &Text) -> Credentials {
        Credentials { user: user.clone(), period: None }
    }

    pub fn user(&self) -> &Text {
        &self.user
    }

    /// The period of the code, if the password is right.
    pub fn period(&self) -> Option<u64> {
        self.period
    }
}

/// A refresh token: the authorization server's signed statement that a user has logged in.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Session {
    pub user: Text,
    /// The version of the policy at the login. A later revocation of the account ends the session.
    pub version: u64,
    signature: Signature,
}

impl Session {
    pub fn sign<P: Process>(user: &Text, version: u64, cx: &Context<P>) -> Session {
        let signature = Signature::new(digest_of(&(user, version)), cx);
        Session { user: user.clone(), version, signature }
    }

    pub fn is_genuine(&self) -> bool {
        self.signature.is_by(AUTHORITY, digest_of(&(&self.user, self.version)))
    }
}
