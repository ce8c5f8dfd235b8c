//! The messages of the bank's branches and their clients.

use super::checkpoint::Offer;
use crate::kit::*;

/// A network message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Message {
    /// A message on the channel between two branches.
    Channel {
        /// Its sequence number on the channel.
        number: u64,
        /// Its content.
        body: Body,
        /// The last rollback before it was sent. A later rollback undoes the message.
        round: u64,
        /// Whether it is a marker of a snapshot that the branches save to disk.
        is_checkpoint: bool,
    },
    /// A client's request.
    Request(RequestId, UnitRequest),
    /// The reply to a client's request.
    Reply(RequestId, ClientReply<Done>),
    /// A branch has stopped for a rollback, and lists its checkpoints.
    Rollback(Rc<Offer>),
}

/// The content of a message between branches.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Body {
    /// A transfer of this amount.
    Transfer(u64),
    /// A marker, with its snapshot's number.
    Marker(u64),
    /// A branch's completed part of a snapshot, sent to the initiator.
    Report(Report),
    /// A snapshot's number and the wall clock time, in µs, at which every branch should record it.
    /// Sent only when the rule `Markers` is off.
    Appointment(u64, u64),
}

/// A branch's part of a snapshot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Report {
    /// The snapshot's number.
    pub snapshot: u64,
    /// The branch's recorded balance.
    pub balance: u64,
    /// The total that was in flight to the branch.
    pub on_the_way: u64,
}

message_kinds! {
    pub enum Kind {
        Transfer = message("transfer", Symbol::Carry, "transfer"),
        Marker = message("marker", Symbol::Ask, "Marker"),
        Report = message("report", Symbol::Grant, "report to the initiator"),
        Appointment = message("appointment", Symbol::Pulse, "record at this time"),
        Request = message("request", Symbol::Request, "request"),
        Reply = message("reply", Symbol::Reply, "reply"),
        Rollback = message("rollback", Symbol::Refuse, "roll back"),
    }
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        let kind = match self {
            Message::Channel { body: Body::Transfer(_), .. } => Kind::Transfer,
            Message::Channel { body: Body::Marker(_), .. } => Kind::Marker,
            Message::Channel { body: Body::Report(_), .. } => Kind::Report,
            Message::Channel { body: Body::Appointment(..), .. } => Kind::Appointment,
            Message::Request(..) => Kind::Request,
            Message::Reply(..) => Kind::Reply,
            Message::Rollback(_) => Kind::Rollback,
        };
        kind.index()
    }
    fn epoch(&self) -> u64 {
        match self {
            Message::Channel {
                body: Body::Marker(snapshot) | Body::Appointment(snapshot, _),
                ..
            } => *snapshot,
            Message::Channel { body: Body::Report(report), .. } => report.snapshot,
            _ => 0,
        }
    }
    fn number(&self) -> u64 {
        match self {
            Message::Channel { body: Body::Transfer(amount), .. } => *amount,
            Message::Channel { body: Body::Report(report), .. } => {
                report.balance + report.on_the_way
            }
            Message::Request(id, _) | Message::Reply(id, _) => id.number,
            Message::Channel { .. } | Message::Rollback(_) => 0,
        }
    }
}
