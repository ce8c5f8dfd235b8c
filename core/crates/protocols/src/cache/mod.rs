//! Caches in front of a database. The clients are application servers. After a miss they read the
//! database and fill the cache, under a lease as in Facebook's memcache.
//!
//! The servers are the caches, and d1 is the database.

mod application;
mod check;
mod database;
mod declare;
mod message;
mod picture;
mod random;
mod server;
mod situation;
#[cfg(test)]
mod tests;
mod write_buffer;

use crate::common::checks::remains::as_concluded;
use crate::kit::*;
use crate::machine::{Answer, Command, KeyValue};
use declare::{Config, Writes};
use message::{Message, Record};

/// The protocol.
pub struct Caching;

/// The timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// A client starts its next request.
    Arrival,
    /// One of a node's alarms is due.
    Alarm,
    /// A cache sends its buffered writes to the database.
    Flush,
}

nodes! {
    /// A cache, the database or an application server.
    #[derive(Clone, Debug)]
    pub enum Node {
        Server(server::Server),
        Database(database::Database),
        Application(application::Application),
    }
    impl Process for Node {
        type Message = Message;
        type Record = Record;
        type Request = Command;
        type Response = Answer;
        type Timer = Timer;
        type Config = Config;
    }
}

impl Protocol for Caching {
    type Process = Node;
    type Machine = KeyValue;
    type Check = check::Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const NAMES: Names = Names::aliases(&["caches", "caching", "look-aside-cache", "cache-aside"])
        .related(&["redis", "memcached"]);

    hooks! {
        request = |call, fresh| Command::parse(&call.name, &call.arguments, fresh),
        judgement = check::judgement,
        conclude = check::conclude,
        examine_loss = |view, check| as_concluded(view, check, &[declare::Invariant::Durability]),
        explain = check::explain,
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = picture::diagram,
        observe = picture::observe,
        label = |message| Some(picture::label(message)),
        adjust_random_run = random::adjust,
    }

    fn config(setup: &Setup) -> Config {
        let mut config = Config::new(setup);
        config.is_local &= config.writes == Writes::LookAside;
        config
    }

    fn overrules(config: &Config, _: u16, parameter: &str) -> Option<(u64, &'static str)> {
        let reason = "writes can go through a cache only if each key has one cache";
        (parameter == "placement").then_some((config.is_local.into(), reason))
    }

    /// A write needs every cache that may hold its key.
    fn suffices(_: &Config, servers: u16, up: &[NodeId]) -> bool {
        up.len() >= usize::from(servers)
    }

    fn connection_refused(message: &Message) -> Option<Message> {
        match *message {
            Message::Get { id, .. } => Some(Message::CacheDown { id }),
            // A cache that is not running holds nothing.
            Message::Delete { id: Some(id), ref key } => {
                Some(Message::Deleted { id, key: key.clone() })
            }
            Message::Query { id, .. } | Message::Update { id, .. } | Message::Put { id, .. } => {
                Some(Message::Error { id })
            }
            _ => None,
        }
    }
}
