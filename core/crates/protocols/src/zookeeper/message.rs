//! The registry's messages and records, its watches, and the connections that sessions use.

use super::Node;
use crate::common::parts::channel::Channels;
use crate::kit::*;
use crate::zab::tree::{SessionId, Tree, Znode};
use crate::zab::{self, Zxid};

/// What a watch waits for under its parent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Target {
    /// Any change to the children after this zxid.
    Children(Zxid),
    /// The deletion of the child with this sequence number.
    Child(u64),
}

/// A one-time trigger.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Watch {
    pub path: Text,
    pub target: Target,
}

impl Watch {
    /// Whether the change has happened. Once it has, that stays true in every later tree.
    pub fn is_due(&self, tree: &Tree) -> bool {
        tree.parent(&self.path).is_some_and(|parent| match self.target {
            Target::Children(since) => parent.pzxid > since,
            Target::Child(sequence) => {
                sequence <= parent.sequence
                    && parent.children.iter().all(|znode| znode.sequence != sequence)
            }
        })
    }

    /// Whether both watch the same thing, whenever they were set.
    pub fn is_like(&self, other: &Watch) -> bool {
        let children = |watch: &Watch| matches!(watch.target, Target::Children(_));
        self == other || self.path == other.path && children(self) && children(other)
    }
}

/// The part of ZooKeeper's API that the recipes use. Each request concerns a parent's path.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Request {
    /// `create` with the flags EPHEMERAL and SEQUENTIAL.
    Create,
    /// `delete` of the child with this sequence number.
    Delete(u64),
    /// `getChildren`.
    Children { sets_watch: bool },
    /// `exists`, with a watch, on the child with this sequence number.
    Exists(u64),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Response {
    Created(Znode),
    Deleted,
    /// The children, and the zxid of their last change.
    Children(Vec<Znode>, Zxid),
    Exists(bool),
}

/// What a session and its server send each other.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Packet {
    /// It opens or resumes a session, with the last zxid that it has seen and its watches.
    Connect(SessionId, Zxid, Vec<Watch>),
    Connected,
    /// The server cannot serve this session, which should try another.
    Close,
    Expired,
    /// The session's keep-alive, and the server's reply.
    Ping,
    /// A request with its xid and path.
    Request(u64, Text, Request),
    /// A response with the zxid of the state that it came from.
    Response(Zxid, Response),
    Notification(Watch),
}

/// A packet's place in its connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Header {
    pub connection: u64,
    number: u64,
}

/// One end of a FIFO connection. After a loss it times out, and the session reconnects.
#[derive(Clone, Debug, Hash)]
pub struct Connection {
    pub peer: NodeId,
    /// Each connection of a node has a higher one than the last.
    pub id: u64,
    channel: Channels<Packet>,
}

impl Connection {
    pub fn new(peer: NodeId, id: u64) -> Connection {
        Connection { peer, id, channel: Channels::new(1, true) }
    }

    pub fn send(&mut self, packet: Packet, cx: &mut Context<Node>) {
        let header = Header { connection: self.id, number: self.channel.next_to(0) };
        cx.send(self.peer, Message::Session(header, packet), WriteId::NONE);
    }

    /// The packets that are now due, in order.
    pub fn receive(&mut self, header: Header, packet: &Packet) -> Vec<(u64, Packet)> {
        if header.connection != self.id {
            return Vec::new();
        }
        self.channel.take(0, header.number, packet)
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    Zab(zab::Message),
    /// A follower tells the leader which sessions it has heard from.
    Touch(Vec<SessionId>),
    Session(Header, Packet),
    /// A client calls a worker.
    Call(RequestId),
    Served(RequestId),
    /// A holder writes to the store, with its path and its fencing token.
    Write(Text, Zxid),
    Written {
        token: Zxid,
        is_accepted: bool,
    },
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Record {
    Zab(zab::Record),
    /// The store has accepted a write with this path and token.
    Write(Text, Zxid),
}

message_kinds! {
    pub enum Kind {
        Proposal = message("proposal", Symbol::Carry, "Zab proposal"),
        Zab = message("zab", Symbol::Pulse, "Zab"),
        Touch = message("touch", Symbol::Pulse, "ping"),
        Connect = message("connect", Symbol::Ask, "connect"),
        Connected = message("connected", Symbol::Grant, "connected"),
        Close = message("close", Symbol::Refuse, "refused"),
        Expired = message("expired", Symbol::Refuse, "refused"),
        Ping = message("ping", Symbol::Pulse, "ping"),
        Request = message("request", Symbol::Request, "request"),
        Reply = message("reply", Symbol::Reply, "reply"),
        Notification = message("notification", Symbol::Stored, "notification"),
        Call = message("call", Symbol::Request, "request"),
        Served = message("served", Symbol::Reply, "reply"),
        Write = message("write", Symbol::Request, "request"),
        Written = message("written", Symbol::Reply, "reply"),
        Fenced = message("fenced", Symbol::Refuse, "refused"),
    }
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        let kind = match self {
            Message::Zab(zab::Message::Quorum(_, zab::Packet::Proposal(_))) => Kind::Proposal,
            Message::Zab(_) => Kind::Zab,
            Message::Touch(_) => Kind::Touch,
            Message::Session(_, Packet::Connect(..)) => Kind::Connect,
            Message::Session(_, Packet::Connected) => Kind::Connected,
            Message::Session(_, Packet::Close) => Kind::Close,
            Message::Session(_, Packet::Expired) => Kind::Expired,
            Message::Session(_, Packet::Ping) => Kind::Ping,
            Message::Session(_, Packet::Request(..)) => Kind::Request,
            Message::Session(_, Packet::Response(..)) => Kind::Reply,
            Message::Session(_, Packet::Notification(_)) => Kind::Notification,
            Message::Call(_) => Kind::Call,
            Message::Served(_) => Kind::Served,
            Message::Write(..) => Kind::Write,
            Message::Written { is_accepted: true, .. } => Kind::Written,
            Message::Written { is_accepted: false, .. } => Kind::Fenced,
        };
        kind.index()
    }

    fn epoch(&self) -> u64 {
        if let Message::Zab(inner) = self { inner.epoch() } else { 0 }
    }

    fn number(&self) -> u64 {
        if let Message::Zab(inner) = self { inner.number() } else { 0 }
    }

    fn bytes(&self) -> u32 {
        if let Message::Zab(inner) = self { inner.bytes() } else { 96 }
    }
}
