//! Multi-Paxos's messages and disk records.

use crate::kit::*;
use crate::machine::{Answer, Command};

/// A ballot number, which identifies one attempt to lead. Real ballots start at 1, and come from
/// `Ballot::above`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Ballot(pub u64);

impl Ballot {
    /// Lower than every real ballot.
    pub const NONE: Ballot = Ballot(0);

    /// The lowest ballot that `node` owns above this one. Of n servers, the k-th owns k, k + n, k +
    /// 2n and so on, so that no two share a ballot ("Paxos Made Simple" §2.5).
    pub fn above(self, node: NodeId, servers: u16) -> Ballot {
        let (servers, position) = (u64::from(servers.max(1)), u64::from(node.0));
        let rounds = (self.0 + servers - 1 - position) / servers;
        Ballot(rounds * servers + position + 1)
    }

    /// The server that owns this ballot, or `None` for `Ballot::NONE`.
    pub fn owner(self, servers: u16) -> Option<NodeId> {
        let position = self.0.checked_sub(1)? % u64::from(servers.max(1));
        Some(NodeId(position as u16))
    }
}

/// What a slot can hold.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Value {
    /// "A special no-op command that leaves the state unchanged" (§3).
    NoOp,
    /// A client's command and its request ID.
    Command(RequestId, Command),
}

impl Value {
    /// A label short enough for a cell of the log table.
    pub fn short(&self) -> String {
        match self {
            Value::NoOp => "no-op".into(),
            Value::Command(_, command) => command.short(),
        }
    }

    /// The client request, unless this is a no-op.
    pub fn request(&self) -> Option<RequestId> {
        match self {
            Value::NoOp => None,
            Value::Command(id, _) => Some(*id),
        }
    }
}

/// What an acceptor has accepted in one slot.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Vote {
    /// The slot, numbered from 1.
    pub slot: u64,
    /// The ballot in which the value was accepted.
    pub ballot: Ballot,
    /// The accepted value.
    pub value: Value,
}

/// Phase 2 (a): the leader proposes values for consecutive slots.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Accept {
    /// The leader's ballot.
    pub ballot: Ballot,
    /// The slot of the first value.
    pub first: u64,
    /// One value per slot.
    pub values: Rc<[Value]>,
    /// The leader knows the chosen value of every slot up to this one.
    pub chosen: u64,
}

/// A message between Multi-Paxos's servers and clients.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// Phase 1 (a), for all slots from this one on at once (§3).
    Prepare(Ballot, u64),
    /// Phase 1 (b): an acceptor will refuse lower ballots, and reports what it has accepted.
    Promise(Ballot, Rc<[Vote]>),
    /// Phase 2 (a): the leader asks the acceptors to accept values.
    Accept(Accept),
    /// Phase 2 (b): the ballot, the first slot accepted and the number of slots.
    Accepted(Ballot, u64, u64),
    /// An acceptor refuses the first ballot because it has promised the second.
    Nack(Ballot, Ballot),
    /// A leader's heartbeat: its ballot, the end of its chosen prefix, and its local time in µs.
    Heartbeat(Ballot, u64, u64),
    /// The response to a heartbeat: the ballot, the end of the acceptor's chosen prefix, and the
    /// heartbeat's time, from which the leader measures its lease.
    Beat(Ballot, u64, u64),
    /// A learner asks for the chosen values from this slot on.
    Missing(u64),
    /// The chosen values from this slot on, each with a ballot in which it was proposed.
    Chosen(u64, Rc<[(Ballot, Value)]>),
    /// A client's request.
    Request(RequestId, Command),
    /// A server answers a client.
    Reply(RequestId, ClientReply<Answer>),
}

/// A disk record, for the state that must survive a crash.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Record {
    /// An acceptor has promised this ballot.
    Promised(Ballot),
    /// An acceptor has accepted a proposal. The record also carries the chosen prefix, which saves
    /// a separate write.
    Accepted {
        /// The accepted proposal.
        vote: Vote,
        /// The end of the chosen prefix at the time of writing.
        known: u64,
    },
    /// A chosen value that a learner fetched from another server. It does not count as a vote.
    Chosen(Vote),
}

message_kinds! {
    pub enum Kind {
        Prepare = message("prepare", Symbol::Ask, "Prepare"),
        Promise = message("promise", Symbol::Grant, "Promise"),
        Accept = message("accept", Symbol::Carry, "Accept"),
        Accepted = message("accepted", Symbol::Stored, "Accepted"),
        Nack = message("nack", Symbol::Refuse, "Nack"),
        Heartbeat = message("heartbeat", Symbol::Pulse, "heartbeat"),
        Beat = message("beat", Symbol::Pulse, "heartbeat"),
        Missing = message("missing", Symbol::Ask, "catch-up"),
        Chosen = message("chosen", Symbol::Carry, "Chosen"),
        Request = message("request", Symbol::Request, "request"),
        Reply = message("reply", Symbol::Reply, "reply"),
        Redirect = message("redirect", Symbol::Refuse, "redirect"),
    }
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        let kind = match self {
            Message::Prepare(..) => Kind::Prepare,
            Message::Promise(..) => Kind::Promise,
            Message::Accept(..) => Kind::Accept,
            Message::Accepted(..) => Kind::Accepted,
            Message::Nack(..) => Kind::Nack,
            Message::Heartbeat(..) => Kind::Heartbeat,
            Message::Beat(..) => Kind::Beat,
            Message::Missing(..) => Kind::Missing,
            Message::Chosen(..) => Kind::Chosen,
            Message::Request(..) => Kind::Request,
            Message::Reply(_, ClientReply::Result(_)) => Kind::Reply,
            Message::Reply(_, ClientReply::Elsewhere(_)) => Kind::Redirect,
        };
        kind.index()
    }

    fn epoch(&self) -> u64 {
        match self {
            Message::Prepare(ballot, _)
            | Message::Promise(ballot, _)
            | Message::Accepted(ballot, ..)
            | Message::Nack(ballot, _)
            | Message::Heartbeat(ballot, ..)
            | Message::Beat(ballot, ..) => ballot.0,
            Message::Accept(accept) => accept.ballot.0,
            Message::Chosen(_, values) => values.last().map_or_default(|(ballot, _)| ballot.0),
            Message::Missing(_) | Message::Request(..) | Message::Reply(..) => 0,
        }
    }

    fn number(&self) -> u64 {
        match self {
            Message::Accept(accept) => accept.first + (accept.values.len() as u64).max(1) - 1,
            Message::Accepted(_, first, count) => first + count.max(&1) - 1,
            Message::Missing(slot) | Message::Prepare(_, slot) => *slot,
            Message::Chosen(first, values) => first + (values.len() as u64).max(1) - 1,
            Message::Request(id, _) | Message::Reply(id, _) => id.number,
            _ => 0,
        }
    }

    fn bytes(&self) -> u32 {
        const HEADER: usize = 64;
        let of = |value: &Value| match value {
            Value::NoOp => 8,
            Value::Command(_, command) => 8 + command.bytes(),
        };
        let body = match self {
            Message::Promise(_, votes) => {
                8 + votes.iter().map(|vote| 16 + of(&vote.value)).sum::<usize>()
            }
            Message::Accept(accept) => 24 + accept.values.iter().map(of).sum::<usize>(),
            Message::Chosen(_, values) => {
                8 + values.iter().map(|(_, value)| 8 + of(value)).sum::<usize>()
            }
            Message::Request(_, command) => command.bytes(),
            Message::Missing(_) => 8,
            Message::Prepare(..) | Message::Nack(..) => 16,
            Message::Accepted(..) | Message::Heartbeat(..) | Message::Beat(..) => 24,
            Message::Reply(_, ClientReply::Result(answer)) => 32 + answer.bytes(),
            Message::Reply(_, ClientReply::Elsewhere(_)) => 32,
        };
        (HEADER + body) as u32
    }
}
