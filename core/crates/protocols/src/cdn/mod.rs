//! Name resolution and a content delivery network.
//!
//! The servers are edge caches, one in each region. They fetch from the origin o1, directly or
//! through the shield s1. A client finds its edge through a resolver, which asks the name servers
//! d1, d2 and d3.

mod check;
mod client;
mod declare;
mod dns;
mod edge;
mod layout;
mod message;
mod origin;
mod picture;
mod random;
mod request;
mod situation;
#[cfg(test)]
mod tests;

use crate::kit::*;
use declare::{Admin, Config};
use message::{Message, Record};
use request::{Answer, Request, Web};

/// The protocol.
pub struct ContentDelivery;

/// The timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Timer {
    /// A client starts its next generated request.
    Arrival,
    /// A node has waited too long for a reply.
    Timeout,
    /// The CDN's name server checks the edges.
    Probe,
}

nodes! {
    /// An edge or the shield, the origin, a name server, a resolver or a client.
    #[derive(Clone, Debug)]
    #[non_exhaustive]
    pub enum Node {
        Cache(edge::Cache),
        Origin(origin::Origin),
        NameServer(dns::NameServer),
        Resolver(dns::Resolver),
        Client(client::Browser),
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

impl Protocol for ContentDelivery {
    type Process = Node;
    type Machine = Web;
    type Check = check::Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const NAMES: Names = Names::aliases(&[
        "content-delivery",
        "content-delivery-network",
        "edge-cache",
        "http-cache",
        "dns",
    ])
    .related(&[
        "varnish",
        "squid",
        "cloudflare",
        "fastly",
        "akamai",
        "cloudfront",
        "unbound",
        "bind",
    ]);

    hooks! {
        config = Config::new,
        request = |call, _| Request::parse(call),
        judgement = |view, check| view.checker().judgement(check),
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = picture::diagram,
        label = picture::label,
        adjust_random_run = random::adjust,
    }

    /// A purge needs every edge, and so does a client that has no resolver to find it another.
    fn suffices(_: &Config, servers: u16, up: &[NodeId]) -> bool {
        up.len() >= usize::from(servers)
    }

    fn ignores_command(node: &Node, command: u8, arguments: &[u64]) -> Option<&'static str> {
        match (Admin::at(command)?, node) {
            (command @ (Admin::Point | Admin::Steer | Admin::Remove), Node::NameServer(server)) => {
                server.ignores(command, arguments)
            }
            (Admin::Point | Admin::Steer | Admin::Remove, _) => Some(dns::NOT_AUTHORITATIVE),
            (_, Node::Origin(_)) => None,
            _ => Some("is not the origin"),
        }
    }

    fn connection_refused(message: &Message) -> Option<Message> {
        match *message {
            Message::Get(id, _) => Some(Message::Error(id)),
            // A cache that is not running holds nothing.
            Message::Purge(id, _) => Some(Message::Purged(id)),
            _ => None,
        }
    }
}
