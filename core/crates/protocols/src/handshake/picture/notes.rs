//! The note that marks a violation, or else says why a message was discarded.

use super::exchanges::Exchange;
use super::{View, part_name};
use crate::common::pictures::violations::violation_of;
use crate::handshake::declare::{Event, Invariant};
use crate::handshake::name;
use crate::kit::figure::Note;
use alloc::format;

pub(super) fn most_telling(view: &View, shown: &[Exchange]) -> Option<Note> {
    violation(view, shown).or_else(|| rejection(shown))
}

/// A failed authentication, from which the other violations follow, or else the latest violation.
fn violation(view: &View, shown: &[Exchange]) -> Option<Note> {
    let latest_us = view.violations().last()?.time_us;
    let latest = view.violations().iter().find(|it| it.time_us == latest_us)?;
    let violation = violation_of(view, Invariant::Agreement).unwrap_or(latest);
    let node = *violation.nodes.first()?;
    let on_record = |title| {
        let is_it =
            |it: &&Exchange| it.is_wrong && it.outbound.is_some_and(|it| it.message.to == node);
        match shown.iter().rfind(is_it) {
            Some(exchange) => Note::new(part_name(node, exchange), title, ""),
            None => Note::new(node, title, ""),
        }
    };
    let note = match Invariant::at(violation.check)? {
        Invariant::Secrecy => Note::new("knows", "No longer secret", ""),
        Invariant::ForwardSecrecy => Note::new("knows", "Old traffic is open", ""),
        Invariant::Agreement => {
            Note::new("knows", format!("Mallory has deceived {}", name(node)), "")
        }
        Invariant::Integrity => on_record("Never sent, but accepted"),
        Invariant::NoReplay => on_record("Accepted twice"),
        Invariant::Assertions => return None,
    };
    Some(note.wrong_if(true))
}

fn rejection(shown: &[Exchange]) -> Option<Note> {
    let (exchange, party, reason) = shown.iter().rev().find_map(|exchange| {
        let outbound = exchange.outbound?;
        Some((exchange, outbound.message.to, outbound.outcome?.err()?))
    })?;
    let title = match reason {
        Event::Unreadable => "No key for it",
        Event::WrongName => "Wrong name",
        Event::Untrusted => "Untrusted issuer",
        Event::Expired => "Certificate expired",
        Event::BadSignature => "Bad signature",
        Event::BadTag => "Bad integrity tag",
        Event::Repeat => "Counter seen before",
        Event::TooOld => "Counter too old",
        Event::TooHigh => "Counter too high",
        _ => "Not expected",
    };
    Some(Note::new(part_name(party, exchange), title, ""))
}
