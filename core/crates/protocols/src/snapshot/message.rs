//! The messages and disk records of the bank's branches and their clients.

use crate::kit::*;

/// A network message.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// A message between branches, with its sequence number on the channel.
    Channel(u64, Body),
    /// A client's request.
    Request(RequestId, UnitRequest),
    /// The reply to a client's request.
    Reply(RequestId, ClientReply<Done>),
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
            Message::Channel(_, Body::Transfer(_)) => Kind::Transfer,
            Message::Channel(_, Body::Marker(_)) => Kind::Marker,
            Message::Channel(_, Body::Report(_)) => Kind::Report,
            Message::Channel(_, Body::Appointment(..)) => Kind::Appointment,
            Message::Request(..) => Kind::Request,
            Message::Reply(..) => Kind::Reply,
        };
        kind.index()
    }
    fn epoch(&self) -> u64 {
        match self {
            Message::Channel(_, Body::Marker(snapshot) | Body::Appointment(snapshot, _)) => {
                *snapshot
            }
            Message::Channel(_, Body::Report(report)) => report.snapshot,
            _ => 0,
        }
    }
    fn number(&self) -> u64 {
        match self {
            Message::Channel(_, Body::Transfer(amount)) => *amount,
            Message::Channel(_, Body::Report(report)) => report.balance + report.on_the_way,
            Message::Request(id, _) | Message::Reply(id, _) => id.number,
            Message::Channel(..) => 0,
        }
    }
}

/// A disk record written at start-up. A branch that finds one knows that it has lost its state.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Opened;
