//! The clients' operations, and their answers.

use super::declare::Op;
use super::policy::{ANY, Change, Permission};
use crate::kit::*;
use core::fmt::{self, Display};

/// A request for an action on a resource.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Access {
    pub wanted: Permission,
    /// `None` stands for the client's usual service.
    pub service: Option<NodeId>,
    /// The client first writes the permission into its token.
    pub is_forged: bool,
}

/// An operation of a user, an administrator or an attacker.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Request {
    Login(Text),
    Access(Access),
    Change(Change),
    Leak,
    Impersonate(Text),
}

impl Request {
    pub(super) fn parse(call: &OperationCall) -> Option<Request> {
        let word = |index: usize| call.arguments.get(index).map(|it| Text::from(it.as_str()));
        let pattern = |index| word(index).map(|it| if &*it == "*" { ANY.into() } else { it });
        let rule = || Some(Permission { action: pattern(1)?, resource: pattern(2)? });
        let access = |action: Text, index: usize, is_forged| {
            let service = match word(index + 1) {
                Some(name) => Some(parse_service(&name)?),
                None => None,
            };
            let wanted = Permission { action, resource: word(index)? };
            Some(Request::Access(Access { wanted, service, is_forged }))
        };
        Some(match Op::of(call)? {
            Op::Login => Request::Login(word(0)?),
            Op::Read => access("read".into(), 0, false)?,
            Op::Write => access("write".into(), 0, false)?,
            Op::Try => access(word(0)?, 1, false)?,
            Op::Forge => access(word(0)?, 1, true)?,
            Op::Assign => Request::Change(Change::Assign(word(0)?, word(1)?)),
            Op::Inherit => Request::Change(Change::Inherit(word(0)?, word(1)?)),
            Op::Unassign => Request::Change(Change::Unassign(word(0)?, word(1)?)),
            Op::Allow => Request::Change(Change::Allow(word(0)?, rule()?)),
            Op::Deny => Request::Change(Change::Deny(word(0)?, rule()?)),
            Op::Retract => Request::Change(Change::Retract(word(0)?, rule()?)),
            Op::Revoke => Request::Change(Change::Revoke(word(0)?)),
            Op::Reinstate => Request::Change(Change::Reinstate(word(0)?)),
            Op::Leak => Request::Leak,
            Op::Impersonate => Request::Impersonate(word(0)?),
        })
    }
}

/// n2 or a later server.
fn parse_service(name: &str) -> Option<NodeId> {
    let number: u16 = name.strip_prefix('n')?.parse().ok()?;
    (number >= 2).then(|| NodeId(number - 1))
}

impl Display for Request {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Request::Login(user) => write!(f, "login {user}"),
            Request::Change(change) => change.fmt(f),
            Request::Leak => f.write_str("leak"),
            Request::Impersonate(user) => write!(f, "impersonate {user}"),
            Request::Access(Access { wanted, service, is_forged }) => {
                let verb = match &*wanted.action {
                    _ if *is_forged => "forge ",
                    "read" | "write" => "",
                    _ => "try ",
                };
                write!(f, "{verb}{wanted}")?;
                service.map_or(Ok(()), |id| write!(f, " {}", server_name(id)))
            }
        }
    }
}

/// How an operation ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Answer {
    Ok,
    Denied,
    BadSignature,
    WrongAudience,
    Early,
    Expired,
    Revoked,
    /// The service cannot find out whether the token is revoked.
    Unavailable,
    WrongPassword,
    WrongCode,
    UsedCode,
    Disabled,
    NotLoggedIn,
    NoSuchService,
}

impl Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Answer::Ok => "ok",
            Answer::Denied => "denied",
            Answer::BadSignature => "bad signature",
            Answer::WrongAudience => "wrong audience",
            Answer::Early => "not yet valid",
            Answer::Expired => "expired",
            Answer::Revoked => "revoked",
            Answer::Unavailable => "unavailable",
            Answer::WrongPassword => "wrong password",
            Answer::WrongCode => "wrong code",
            Answer::UsedCode => "code already used",
            Answer::Disabled => "account revoked",
            Answer::NotLoggedIn => "not logged in",
            Answer::NoSuchService => "no such service",
        })
    }
}

/// The types of requests and answers. Answers depend on clocks and on the age of tokens, so no
/// deterministic machine predicts them. The protocol's own checks judge them instead.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Gate;

impl Machine for Gate {
    type Command = Request;
    type Answer = Answer;

    fn apply(&mut self, _: &Request) -> Answer {
        Answer::Denied
    }

    fn part<'a>(&self, _: &'a Request) -> &'a str {
        ""
    }

    fn is_refusal(answer: &Answer) -> bool {
        *answer != Answer::Ok
    }
}
