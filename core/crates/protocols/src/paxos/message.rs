//! Paxos's messages and disk records.

use super::machine::{Chosen, Propose};
use crate::kit::*;

/// A proposal number. Real ballots start at 1, and come from `Ballot::above`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Ballot(pub u64);

impl Ballot {
    /// Lower than every real ballot.
    pub const NONE: Ballot = Ballot(0);

    /// The lowest ballot that `node` owns above this one. "Different proposers choose their numbers
    /// from disjoint sets of numbers" (§2.5): of n servers, the k-th owns k, k + n, k + 2n and so
    /// on.
    pub fn above(self, node: NodeId, servers: u16) -> Ballot {
        let (servers, position) = (u64::from(servers.max(1)), u64::from(node.0));
        let rounds = (self.0 + servers - 1 - position) / servers;
        Ballot(rounds * servers + position + 1)
    }
}

/// A value that a client wants to be chosen.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Value {
    /// The client request that proposed it.
    pub request: RequestId,
    /// The value itself.
    pub text: Text,
}

/// A ballot and its value: what the paper calls a proposal.
pub type Proposal = (Ballot, Value);

messages! {
    /// A message between Paxos's servers and clients.
    #[derive(Clone, Debug, PartialEq, Eq, Hash)]
    pub enum Message {
        /// Phase 1 (a): a proposer asks for promises.
        Prepare(Ballot) = message("prepare", Symbol::Ask, "Prepare"),
        /// Phase 1 (b): an acceptor will refuse lower ballots, and reports what it has accepted.
        Promise(Ballot, Option<Proposal>) = message("promise", Symbol::Grant, "Promise"),
        /// Phase 2 (a): a proposer asks the acceptors to accept a value.
        Accept(Ballot, Value) = message("accept", Symbol::Carry, "Accept"),
        /// Phase 2 (b): an acceptor has accepted the proposal.
        Accepted(Ballot, Value) = message("accepted", Symbol::Stored, "Accepted"),
        /// An acceptor refuses the first ballot because it has promised the second (§2.5).
        Nack(Ballot, Ballot) = message("nack", Symbol::Refuse, "Nack"),
        /// A learner tells the other servers which proposal was chosen (§2.3).
        Chosen(Ballot, Value) = message("chosen", Symbol::Pulse, "Chosen"),
        /// A client asks a server to propose a value.
        Request(RequestId, Propose) = message("request", Symbol::Request, "request"),
        /// A server answers a client.
        Reply(RequestId, ClientReply<Chosen>) = message("reply", Symbol::Reply, "reply"),
    }
}

/// A disk record, for the state that must survive a crash (§2.5).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Record {
    /// A proposer has tried this ballot.
    Tried(Ballot),
    /// An acceptor has promised this ballot.
    Promised(Ballot),
    /// An acceptor has accepted this proposal.
    Accepted(Ballot, Value),
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        Kind::of(self).index()
    }

    fn epoch(&self) -> u64 {
        match self {
            Message::Prepare(ballot)
            | Message::Promise(ballot, _)
            | Message::Accept(ballot, _)
            | Message::Accepted(ballot, _)
            | Message::Nack(ballot, _)
            | Message::Chosen(ballot, _) => ballot.0,
            Message::Request(..) | Message::Reply(..) => 0,
        }
    }

    fn number(&self) -> u64 {
        match self {
            Message::Request(id, _) | Message::Reply(id, _) => id.number,
            _ => 0,
        }
    }

    fn bytes(&self) -> u32 {
        const HEADER: usize = 64;
        let of = |value: &Value| 16 + value.text.len();
        let body = match self {
            Message::Prepare(_) => 8,
            Message::Nack(..) => 16,
            Message::Promise(_, accepted) => {
                16 + accepted.as_ref().map_or_default(|(_, value)| of(value))
            }
            Message::Accept(_, value) | Message::Accepted(_, value) | Message::Chosen(_, value) => {
                8 + of(value)
            }
            Message::Request(_, propose) => 24 + propose.0.len(),
            Message::Reply(_, ClientReply::Result(chosen)) => 32 + chosen.0.len(),
            Message::Reply(_, ClientReply::Elsewhere(_)) => 32,
        };
        (HEADER + body) as u32
    }
}
