//! Login, signed access tokens, roles and revocation. Cryptography is symbolic: this models the
//! protocol's logic, and proves nothing about real ciphers.
//!
//! n1 is the authorization server, which keeps the policy and the audit log and signs tokens. The
//! other servers are services, which decide about each request by the token that comes with it.

mod authority;
mod check;
mod client;
mod credentials;
mod declare;
mod message;
mod picture;
mod policy;
mod random;
mod request;
mod rules;
mod service;
mod situation;
#[cfg(test)]
mod tests;
mod token;

use crate::kit::*;
use declare::{Admin, Config};
use message::{Message, Record};
use request::{Answer, Gate, Request};

/// The protocol.
pub struct AccessControl;

/// The authorization server.
const AUTHORITY: NodeId = NodeId(0);

/// The timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Timer {
    /// A client's retry timeout.
    Retry,
    /// A service asks for the revocation list.
    Poll,
    /// A service has waited too long to hear whether a token is active.
    Introspection,
    /// A service sends its unacknowledged decisions to the audit log again.
    Audit,
}

nodes! {
    /// The authorization server, a service or a client.
    #[derive(Clone, Debug)]
    #[non_exhaustive]
    pub enum Node {
        Authority(authority::Authority),
        Service(service::Service),
        Client(client::UserAgent),
    }
    impl Process for Node {
        type Message = Message;
        type Record = Record;
        type Request = Request;
        type Response = Answer;
        type Timer = Timer;
        type Config = Config;
    }
}

impl Protocol for AccessControl {
    type Process = Node;
    type Machine = Gate;
    type Check = check::Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const PREREQUISITES: &'static [Prerequisite] =
        &[Prerequisite::on_choice(&["poll-interval"], "revocation", &["list"])];
    const NAMES: Names =
        Names::aliases(&["access-control", "rbac", "jwt", "access-tokens", "authorization"]);

    hooks! {
        config = Config::new,
        request = |call, _| Request::parse(call),
        judgement = |view, check| view.checker().judgement(check),
        conclude = check::conclude,
        examine_loss = check::examine_loss,
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = picture::diagram,
        label = picture::label,
        adjust_random_run = random::adjust,
    }

    /// No server can stand in for another.
    fn suffices(_: &Config, servers: u16, up: &[NodeId]) -> bool {
        up.len() >= usize::from(servers)
    }

    fn ignores_command(node: &Node, command: u8, _: &[u64]) -> Option<&'static str> {
        let Node::Service(service) = node else { return Some("is not a service") };
        match Admin::at(command)? {
            Admin::Compromise => service.is_compromised().then_some("is already compromised"),
            Admin::Clean => (!service.is_compromised()).then_some("is not compromised"),
        }
    }
}
