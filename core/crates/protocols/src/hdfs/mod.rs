//! A distributed file system after HDFS.
//!
//! The servers are data nodes, which stand in racks and store replicas of blocks. The service m1 is
//! the name node. It logs which blocks make up each file, and learns from block reports where they
//! are. Clients move the data themselves, so none of it passes through the name node.

mod check;
mod client;
mod data_node;
mod declare;
mod message;
mod name_node;
mod namespace;
mod picture;
mod placement;
mod random;
mod replica;
mod request;
mod rules;
mod situation;
#[cfg(test)]
mod tests;

use crate::kit::*;
use declare::{Admin, Config};
use message::{Message, Record};
use replica::BlockId;
use request::{Answer, Files, Request};

/// The protocol.
pub struct FileSystem;

/// The timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Timer {
    /// A client has waited too long for an answer.
    Retry,
    /// A client renews its leases.
    Renew,
    /// A data node sends a heartbeat.
    Heartbeat,
    /// A data node verifies the checksums of all its replicas.
    Scan,
    /// A data node has waited too long for the next node of a pipeline or for a recovery's replies.
    Silence,
    /// The name node declares this data node dead.
    Dead(NodeId),
    /// A lease may have reached its hard limit.
    Lease,
    /// The extension of safe mode is over.
    SafeMode,
}

nodes! {
    /// A data node, the name node or a client.
    #[derive(Clone, Debug)]
    #[non_exhaustive]
    pub enum Node {
        Data(data_node::DataNode),
        Name(name_node::NameNode),
        Client(client::FileClient),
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

/// The name node is the only service, so it follows the servers.
fn name_node_of(cx: &Context<Node>) -> NodeId {
    NodeId(cx.servers())
}

/// Sends a message once everything that the node has written is on its disk.
fn send_synced(to: NodeId, message: Message, cx: &mut Context<Node>) {
    cx.send(to, message, cx.written());
}

/// The names of data nodes, for a field.
fn names(nodes: impl IntoIterator<Item = NodeId>) -> String {
    let names: Vec<String> = nodes.into_iter().map(server_name).collect();
    if names.is_empty() { "none".into() } else { names.join(" ") }
}

impl Protocol for FileSystem {
    type Process = Node;
    type Machine = Files;
    type Check = check::Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const NAMES: Names =
        Names::aliases(&["distributed-file-system", "hadoop-distributed-file-system", "dfs"])
            .related(&["hadoop", "gfs", "google-file-system", "colossus"]);

    hooks! {
        config = Config::new,
        request = |call, _| Request::parse(call),
        judgement = check::judgement,
        conclude = check::conclude,
        examine_loss = check::examine_loss,
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = |view, _| picture::diagram(view),
        label = picture::label,
        adjust_random_run = random::adjust,
    }

    /// Any data node may have the only replica of a block.
    fn suffices(_: &Config, servers: u16, up: &[NodeId]) -> bool {
        up.len() >= usize::from(servers)
    }

    fn overrules(config: &Config, servers: u16, parameter: &str) -> Option<(u64, &'static str)> {
        let is_too_many = parameter == "racks" && config.racks > servers;
        is_too_many.then_some((servers.into(), "each rack needs a data node"))
    }

    fn ignores_command(node: &Node, command: u8, arguments: &[u64]) -> Option<&'static str> {
        match (Admin::at(command)?, node) {
            (Admin::LeaveSafeMode, Node::Name(own)) if own.is_in_safe_mode() => None,
            (Admin::LeaveSafeMode, _) => Some("is not in safe mode"),
            (_, Node::Data(own)) => {
                let block: Option<BlockId> = arguments.first().copied();
                own.intact(block).is_none().then_some("has no such replica that is still intact")
            }
            _ => Some("is not a data node"),
        }
    }
}
