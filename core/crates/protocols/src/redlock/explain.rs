//! The answers to "Why?": the events that led to a violation.

use super::declare::{Event, Invariant, Kind};
use crate::common::explain::evidence::{PriorEvents, time};
use crate::kit::*;
use alloc::format;

fn is(kind: Event) -> impl Fn(&TraceEvent) -> bool {
    move |event| Event::of(event) == Some(kind)
}

pub(super) fn explain(
    violation: &Violation,
    trace: &[TraceEvent],
    names: &[String],
) -> Option<Cause> {
    let before = PriorEvents::new(violation, trace, names);
    match Invariant::at(violation.check)? {
        Invariant::OneHolder => two_holders(before, violation),
        Invariant::NoLostUpdate => before.stale_write(is(Event::Work), is(Event::Write)),
        Invariant::Linearizable => {
            let client = *violation.nodes.first()?;
            let (written, _) = before.locate(|it| is(Event::Write)(it) && it.peer == client)?;
            before.until(written + 1).stale_write(is(Event::Work), is(Event::Write))
        }
        Invariant::Assertions => None,
    }
}

/// When a client asked for the lock that it has just taken, and which instances agreed.
fn replies(before: PriorEvents, hold: &TraceEvent) -> Option<String> {
    let is_own = |event: &TraceEvent, what, kind: Kind| {
        (event.node, event.what, event.sub) == (hold.node, what, kind.index())
    };
    let (asked, request) = before.locate(|it| is_own(it, TraceEventKind::Send, Kind::Set))?;
    let later = before.events[asked..].iter();
    let agreed = later.filter(|it| is_own(it, TraceEventKind::Receive, Kind::Yes));
    Some(format!(
        "{} asked at {} and took the lock at {}, with OK from {}.",
        before.name(hold.node),
        time(request),
        time(hold),
        before.list(agreed.map(|it| it.peer))?
    ))
}

fn two_holders(before: PriorEvents, violation: &Violation) -> Option<Cause> {
    before.two_holders(violation, is(Event::Hold), replies, |event, holder| {
        let (instance, at) = (before.name(event.node), time(event));
        let client = before.name(event.peer);
        match Event::of(event)? {
            Event::Expire if event.peer == holder => {
                Some(format!("{instance} found {client}'s key expired at {at}."))
            }
            Event::Delete if event.peer != holder => {
                Some(format!("{instance} deleted a key at {client}'s request at {at}."))
            }
            _ => None,
        }
    })
}
