//! What the bank's branches and their clients send each other, and what is written to disk.

use crate::kit::*;

/// A message; between branches with its number on its channel.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// On a channel from branch to branch: its number there, and what it says.
    Channel(u64, Body),
    /// A client asks.
    Request(RequestId, UnitRequest),
    /// A branch answers.
    Reply(RequestId, ClientReply<Done>),
}

/// What branches say to each other.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Body {
    /// Money.
    Transfer(u64),
    /// The marker of the snapshot of this number.
    Marker(u64),
    /// A part of a snapshot, complete, for whoever began it.
    Report(Report),
    /// Only without the rule `Markers`: at this time of the wall clock, µs, everybody records.
    Appointment(u64, u64),
}

/// A branch's part of a snapshot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Report {
    /// Number of the snapshot.
    pub snapshot: u64,
    /// What was in the branch.
    pub balance: u64,
    /// What was on its way to it.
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

/// That the branch has been opened: whoever finds it has lost what it knew.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Opened;
