//! Zab's messages, under ZooKeeper's names, and the FIFO connections that carry most of them.

use super::Node;
use super::database::{Change, Txn, Zxid};
use super::log::Transfer;
use crate::common::parts::channel::Channels;
use crate::kit::*;
use crate::machine::{Answer, Command};

/// A vote for a leader, with the candidate's current epoch and last zxid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Vote {
    pub epoch: u64,
    pub zxid: Zxid,
    pub leader: NodeId,
}

/// What a voter says that it is doing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum PeerState {
    Looking,
    Following,
    Leading,
}

/// The only message of the election.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Notification {
    pub vote: Vote,
    pub round: u64,
    pub state: PeerState,
}

/// What a leader and a follower send each other. The comments give the names in `Zab.tla`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Packet {
    /// CEPOCH, with the follower's accepted epoch. It opens a connection.
    FollowerInfo(u64),
    /// NEWEPOCH. The epoch is in the header.
    LeaderInfo,
    /// ACKEPOCH. It has no current epoch if the follower had already accepted the new epoch.
    AckEpoch { current_epoch: Option<u64>, last: Zxid },
    /// The history in NEWLEADER.
    Transfer(Transfer),
    /// NEWLEADER.
    NewLeader,
    /// ACKLD.
    AckLeader,
    /// COMMITLD, with the last committed zxid.
    UpToDate(Zxid),
    /// PROPOSE.
    Proposal(Rc<Txn>),
    /// ACK.
    Ack(Zxid),
    /// COMMIT.
    Commit(Zxid),
    /// A follower passes a client's write to the leader.
    Forward(Change),
    /// The leader's heartbeat, and the follower's reply.
    Ping,
}

/// A packet's place in its connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Header {
    pub connection: u64,
    pub number: u64,
    /// The leader's epoch, or 0 before the sender knows it.
    pub epoch: u64,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    Vote(Notification),
    Quorum(Header, Packet),
    Request(RequestId, Command),
    Reply(RequestId, ClientReply<Answer>),
}

/// One end of a connection. A lost packet blocks all later ones, so the connection times out and
/// the follower starts over.
#[derive(Clone, Debug, Hash)]
pub struct Connection {
    pub peer: NodeId,
    /// The follower chooses it. Each of its connections has a higher one than the last.
    pub id: u64,
    channel: Channels<(u64, Packet)>,
}

impl Connection {
    pub fn new(peer: NodeId, id: u64) -> Connection {
        Connection { peer, id, channel: Channels::new(1, true) }
    }

    /// Sends a packet once the record `after` is on disk.
    pub fn send(&mut self, epoch: u64, packet: Packet, after: WriteId, cx: &mut Context<Node>) {
        let header = Header { connection: self.id, number: self.channel.next_to(0), epoch };
        cx.send(self.peer, Message::Quorum(header, packet), after);
    }

    /// The packets that are now due, in order, each with its epoch.
    pub fn receive(&mut self, header: Header, packet: &Packet) -> Vec<(u64, Packet)> {
        if header.connection != self.id {
            return Vec::new();
        }
        let due = self.channel.take(0, header.number, &(header.epoch, packet.clone()));
        due.into_iter().map(|(_, packet)| packet).collect()
    }
}

message_kinds! {
    pub enum Kind {
        Vote = message("vote", Symbol::Ask, "vote"),
        FollowerInfo = message("follower-info", Symbol::Ask, "FOLLOWERINFO"),
        LeaderInfo = message("leader-info", Symbol::Ask, "LEADERINFO"),
        AckEpoch = message("ack-epoch", Symbol::Grant, "ACKEPOCH"),
        Diff = message("diff", Symbol::Carry, "DIFF"),
        Trunc = message("trunc", Symbol::Carry, "TRUNC"),
        Snap = message("snap", Symbol::Carry, "SNAP"),
        NewLeader = message("new-leader", Symbol::Ask, "NEWLEADER"),
        AckLeader = message("ack-leader", Symbol::Stored, "ACK"),
        UpToDate = message("up-to-date", Symbol::Grant, "UPTODATE"),
        Proposal = message("proposal", Symbol::Carry, "PROPOSAL"),
        Ack = message("ack", Symbol::Stored, "ACK"),
        Commit = message("commit", Symbol::Grant, "COMMIT"),
        Forward = message("forward", Symbol::Request, "request"),
        Ping = message("heartbeat", Symbol::Pulse, "heartbeat"),
        Request = message("request", Symbol::Request, "request"),
        Reply = message("reply", Symbol::Reply, "reply"),
        Redirect = message("redirect", Symbol::Refuse, "not serving"),
    }
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        let kind = match self {
            Message::Vote(_) => Kind::Vote,
            Message::Quorum(_, Packet::FollowerInfo(_)) => Kind::FollowerInfo,
            Message::Quorum(_, Packet::LeaderInfo) => Kind::LeaderInfo,
            Message::Quorum(_, Packet::AckEpoch { .. }) => Kind::AckEpoch,
            Message::Quorum(_, Packet::Transfer(Transfer::Diff(..))) => Kind::Diff,
            Message::Quorum(_, Packet::Transfer(Transfer::Trunc(..))) => Kind::Trunc,
            Message::Quorum(_, Packet::Transfer(Transfer::Snap(..))) => Kind::Snap,
            Message::Quorum(_, Packet::NewLeader) => Kind::NewLeader,
            Message::Quorum(_, Packet::AckLeader) => Kind::AckLeader,
            Message::Quorum(_, Packet::UpToDate(_)) => Kind::UpToDate,
            Message::Quorum(_, Packet::Proposal(_)) => Kind::Proposal,
            Message::Quorum(_, Packet::Ack(_)) => Kind::Ack,
            Message::Quorum(_, Packet::Commit(_)) => Kind::Commit,
            Message::Quorum(_, Packet::Forward(_)) => Kind::Forward,
            Message::Quorum(_, Packet::Ping) => Kind::Ping,
            Message::Request(..) => Kind::Request,
            Message::Reply(_, ClientReply::Result(_)) => Kind::Reply,
            Message::Reply(_, ClientReply::Elsewhere(_)) => Kind::Redirect,
        };
        kind.index()
    }

    fn epoch(&self) -> u64 {
        if let Message::Quorum(header, _) = self { header.epoch } else { 0 }
    }

    fn number(&self) -> u64 {
        match self {
            Message::Quorum(_, Packet::Proposal(txn)) => txn.zxid.counter,
            Message::Quorum(_, Packet::Ack(zxid) | Packet::Commit(zxid)) => zxid.counter,
            Message::Request(id, _) | Message::Reply(id, _) => id.number,
            _ => 0,
        }
    }

    fn bytes(&self) -> u32 {
        const HEADER: usize = 64;
        let of = |txn: &Rc<Txn>| 8 + txn.change.bytes();
        let body = match self {
            Message::Vote(_) | Message::Reply(_, ClientReply::Elsewhere(_)) => 32,
            Message::Quorum(_, Packet::Transfer(transfer)) => {
                let txns: usize = transfer.txns().iter().map(of).sum();
                let Transfer::Snap(snapshot, _) = transfer else { return (HEADER + txns) as u32 };
                let pairs = snapshot.values.pairs();
                txns + pairs.map(|(key, value)| 16 + key.len() + value.len()).sum::<usize>()
            }
            Message::Quorum(_, Packet::Proposal(txn)) => of(txn),
            Message::Quorum(_, Packet::Forward(change)) => change.bytes(),
            Message::Quorum(..) => 16,
            Message::Request(_, command) => command.bytes(),
            Message::Reply(_, ClientReply::Result(answer)) => 32 + answer.bytes(),
        };
        (HEADER + body) as u32
    }
}
