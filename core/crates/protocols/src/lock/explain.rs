//! Explains the cause of a lock service violation from the trace.

use super::declare::{Event, Invariant, Kind};
use crate::common::explain::evidence::{PriorEvents, since, time};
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
    let node = *violation.nodes.last()?;
    match Invariant::at(violation.check)? {
        Invariant::OneHolder => two_holders(before, violation),
        Invariant::Unique | Invariant::Monotonic => repeated_token(before, node),
        Invariant::Fenced => {
            before.stale_write(is(Event::Work), is(Event::Write)).or_else(|| expired_writer(before))
        }
        Invariant::NoLostUpdate => before.stale_write(is(Event::Work), is(Event::Write)),
        Invariant::Highest => forgotten_token(before, node),
        Invariant::Newest => rejected_holder(before),
        Invariant::RealDeadlock => phantom_deadlock(before),
        Invariant::Linearizable => impossible_reply(before, node),
        Invariant::Assertions => None,
    }
}

fn two_holders(before: PriorEvents, violation: &Violation) -> Option<Cause> {
    before.two_holders(violation, is(Event::Hold), grant, |event, holder| {
        let (leader, name) = (before.name(event.node), before.name(holder));
        Some(match Event::of(event).filter(|_| event.peer == holder)? {
            Event::Expire => format!("{leader} expired {name}'s lease at {}.", time(event)),
            Event::Release => match release_behind(before, event).filter(|it| it.peer != holder) {
                Some(release) => format!(
                    "{leader} received a late release from {} at {}, and freed {name}'s lock.",
                    before.name(release.peer),
                    time(release)
                ),
                None => format!("{leader} released {name}'s lease at {}.", time(event)),
            },
            _ => return None,
        })
    })
}

/// The arrival of the request on which a leader has freed a lock. It answers that client at once.
fn release_behind<'a>(before: PriorEvents<'a>, freed: &TraceEvent) -> Option<&'a TraceEvent> {
    let is_message = |it: &TraceEvent, what, kind: Kind| {
        (it.what, it.sub, it.node) == (what, kind.index_after_raft(), freed.node)
    };
    let (position, _) = before.locate(|it| it == freed)?;
    let mut later = before.events[position..].iter();
    let reply = later.find(|it| is_message(it, TraceEventKind::Send, Kind::Released))?;
    let is_request = |it: &TraceEvent| is_message(it, TraceEventKind::Receive, Kind::Release);
    before.until(position).last(|it| is_request(it) && it.peer == reply.peer)
}

/// When the service ended the lease of the client whose write storage has just accepted.
fn expired_writer(before: PriorEvents) -> Option<Cause> {
    let write = before.last(is(Event::Write))?;
    let expiry = before.last(|it| is(Event::Expire)(it) && it.peer == write.peer)?;
    let read = before.last(|it| is(Event::Work)(it) && it.node != write.peer);
    let read = read
        .map_or_default(|it| format!(" {} had the file at {}.", before.name(it.node), time(it)));
    let sentence = format!(
        "The lease of {} ran out at {}.{read} Storage must note the token of a read too, and reject \
         every lower one from then on.",
        before.name(write.peer),
        time(expiry)
    );
    Some(since(expiry, sentence))
}

/// Describes when the service granted the lock that a client has just received.
fn grant(before: PriorEvents, hold: &TraceEvent) -> Option<String> {
    let (client, received) = (before.name(hold.node), time(hold));
    // A leader that only repeats its predecessor's grant emits no event for it.
    Some(match before.last(|it| is(Event::Grant)(it) && (it.peer, it.b) == (hold.node, hold.b)) {
        Some(grant) => format!(
            "{} granted the lock at {}, and {client} received it at {received}.",
            before.name(grant.node),
            time(grant)
        ),
        None => format!("{client} received the lock at {received}."),
    })
}

fn repeated_token(before: PriorEvents, client: NodeId) -> Option<Cause> {
    let (position, again) = before.locate(|it| is(Event::Grant)(it) && it.peer == client)?;
    // One leader never repeats a token within its term.
    let (elected, _) =
        before.until(position).locate(|it| is(Event::Leader)(it) && it.node == again.node)?;
    let first = before.until(elected).last(|it| is(Event::Grant)(it) && it.b >= again.b)?;
    let sentence = format!(
        "{} issued token {} at {}. {} became leader at {} and did not continue from that token: it \
         issued token {} at {}.",
        before.name(first.node),
        first.b,
        time(first),
        before.name(again.node),
        time(&before.events[elected]),
        again.b,
        time(again),
    );
    Some(since(first, sentence))
}

fn forgotten_token(before: PriorEvents, storage: NodeId) -> Option<Cause> {
    let boot = before.last(|it| it.what == TraceEventKind::Boot && it.node == storage)?;
    let sentence = format!(
        "Storage restarted at {} without recovering its highest token, so it will accept writes \
         from earlier lock holders again.",
        time(boot)
    );
    Some(since(boot, sentence))
}

fn rejected_holder(before: PriorEvents) -> Option<Cause> {
    let fence = before.last(is(Event::Fence))?;
    let hold = before.last(|it| is(Event::Hold)(it) && (it.node, it.b) == (fence.peer, fence.b))?;
    let sentence = format!(
        "{} got the lock with token {} at {}, and no later holder has reached storage. Storage \
         should reject only tokens that are lower than the highest it has seen.",
        before.name(hold.node),
        hold.b,
        time(hold)
    );
    Some(since(hold, sentence))
}

fn phantom_deadlock(before: PriorEvents) -> Option<Cause> {
    let refusal = before.last(is(Event::Deadlock))?;
    let holder = NodeId(u16::try_from(refusal.b).ok()?);
    let wait = before.last(|it| is(Event::Queue)(it) && it.peer == holder)?;
    let sentence = format!(
        "{victim} asked for a lock that {holder} holds. {holder} had to wait at {}, and {}'s \
         wait-for graph still leads from {holder} to {victim}, but a wait on that path has ended.",
        time(wait),
        before.name(refusal.node),
        victim = before.name(refusal.peer),
        holder = before.name(holder),
    );
    Some(since(wait, sentence))
}

/// Explains a reply by the write or the claim that the client's operation made.
fn impossible_reply(before: PriorEvents, client: NodeId) -> Option<Cause> {
    let (position, effect) =
        before.locate(|it| it.peer == client && (is(Event::Write)(it) || is(Event::Claim)(it)))?;
    let (start, request) = before
        .until(position)
        .locate(|it| it.what == TraceEventKind::Request && it.node == client)?;
    if is(Event::Write)(effect) {
        return before.until(position + 1).stale_write(is(Event::Work), is(Event::Write));
    }
    let claims = before.events[start..].iter().filter(|it| is(Event::Claim)(it));
    let sentence = format!(
        "{} asked for the name at {} and got it at {}. While that operation was running, the \
         service also accepted a claim from {}.",
        before.name(client),
        time(request),
        time(effect),
        before.others(client, claims)?,
    );
    Some(since(request, sentence))
}
