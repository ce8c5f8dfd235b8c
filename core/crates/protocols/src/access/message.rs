//! Messages and log records.

use super::credentials::{Credentials, Session};
use super::policy::{Change, Permission};
use super::request::Answer;
use super::token::{RevocationList, Token};
use crate::kit::*;

/// A request as a service receives it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Call {
    pub id: RequestId,
    pub token: Token,
    pub wanted: Permission,
}

/// An entry of the audit log.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Decision {
    /// Each service numbers its decisions from 1, without gaps.
    pub number: u64,
    pub call: Call,
    pub answer: Answer,
}

messages! {
    /// Everything that nodes send each other. `asked_us` is the monotonic time at which a service
    /// asked, so the answer is at least as new as that.
    #[derive(Clone, Debug, PartialEq, Eq, Hash)]
    pub enum Message {
        /// Consecutive changes of one client, oldest first.
        Change(Rc<[(RequestId, Change)]>) = message("change", Symbol::Request, "policy change"),
        /// All changes up to this one are stored.
        Changed(RequestId) = message("changed", Symbol::Stored, "stored"),
        Login(RequestId, Credentials) = message("login", Symbol::Ask, "login"),
        Session(RequestId, Session) = message("session", Symbol::Grant, "session"),
        Refresh(RequestId, Session, NodeId) = message("refresh", Symbol::Ask, "token request"),
        Token(RequestId, Token) = message("token", Symbol::Grant, "token"),
        Refusal(RequestId, Answer) = message("refusal", Symbol::Refuse, "refusal"),
        Request(Call) = message("request", Symbol::Request, "request"),
        Reply { id: RequestId, token: u64, answer: Answer } =
            message("reply", Symbol::Reply, "reply"),
        Poll { asked_us: u64 } = message("poll", Symbol::Pulse, "poll"),
        List { asked_us: u64, list: RevocationList } =
            message("list", Symbol::Carry, "revocation list"),
        Introspect { asked_us: u64, token: Token } =
            message("introspect", Symbol::Ask, "introspection"),
        Status { asked_us: u64, token: Token, is_active: bool } =
            message("status", Symbol::Reply, "token status"),
        Audit(Rc<[Decision]>) = message("audit", Symbol::Carry, "audit entries"),
        /// The audit log has the service's decisions up to this one.
        Logged(u64) = message("logged", Symbol::Stored, "stored"),
        Leak(Credentials) = message("leak", Symbol::Carry, "leaked credentials"),
    }
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        Kind::of(self).index()
    }

    /// The number of the token, where there is one.
    fn number(&self) -> u64 {
        match self {
            Message::Token(_, token)
            | Message::Request(Call { token, .. })
            | Message::Introspect { token, .. }
            | Message::Status { token, .. } => token.claims.number,
            Message::Reply { token, .. } => *token,
            _ => 0,
        }
    }
}

/// A record in a server's log.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Record {
    /// The authorization server has changed the policy.
    Changed(RequestId, Change),
    /// It has accepted a user's code of this period.
    LoggedIn { id: RequestId, user: Text, period: u64 },
    /// It has signed a token.
    Issued(Token),
    /// It has added a service's decision to the audit log.
    Audited(NodeId, Decision),
    /// A service has made a decision.
    Decided(Decision),
    /// A service need not send its decisions up to this one again.
    Shipped(u64),
}
