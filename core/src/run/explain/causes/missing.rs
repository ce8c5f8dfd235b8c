//! Finds where a value was lost on its way to a node whose answer lacks it. The message that carries
//! it is often sent by a timer, so it does not follow from the request.

use super::Failure;
use super::messages::Operations;
use crate::diagram::message_fields;
use crate::process::NodeId;
use crate::run::Run;
use crate::run::narration::Phrases;
use crate::world::jobs::Operations as _;
use crate::world::{EventId, TraceEvent, TraceEventKind as Kind};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// The operations that add their last argument to what a later read must return.
const ADDING: [&str; 3] = ["add", "append", "broadcast"];

/// The steps, each as its event and its sentence.
pub(super) fn steps(
    run: &Run,
    failure: &Failure,
    operations: &Operations,
    phrases: &Phrases,
) -> Vec<(EventId, String)> {
    let Some(Missing { value, arrival, read }) = Missing::of(run, operations) else {
        return Vec::new();
    };
    let is_client = |node: NodeId| run.world().kernel.is_client(node);
    // The ends of the messages between servers, each with the event that sent it.
    let ends = run.trace.known(arrival.0..failure.last_cause).filter_map(|(id, end)| {
        let send =
            run.trace.get(end.cause).filter(|_| matches!(end.what, Kind::Receive | Kind::Lost))?;
        (!is_client(send.node) && !is_client(send.peer)).then_some((id, end, send))
    });
    let ends: Vec<(EventId, TraceEvent, TraceEvent)> = ends.collect();
    let text_of = |id: EventId| run.text_of(id).unwrap_or_default();
    let is_absent_after = |since: EventId| {
        let mut later = ends.iter().filter(|it| it.0 > since && it.2.peer == read.node);
        later.all(|it| certainly_lacks(text_of(it.0), value))
    };
    let first = |what: Kind, only_to_reader: bool| {
        let mut ends = ends.iter().filter(|it| it.1.what == what && carries(text_of(it.0), value));
        ends.find(|it| !only_to_reader || it.2.peer == read.node)
    };
    let reader = phrases.name(read.node.0);
    // A value that has arrived was lost inside the node, whatever became of other copies.
    let end = first(Kind::Receive, true).or(first(Kind::Lost, true)).or(first(Kind::Lost, false));
    let Some((id, end, send)) = end else {
        let (taker, is_absent) = (phrases.name(arrival.1.0), is_absent_after(arrival.0));
        let sentence =
            format!("{taker} takes the value {value}, but no message to {reader} ever has it.");
        return Vec::from_iter((is_absent && taker != reader).then_some((arrival.0, sentence)));
    };
    let fate = match end.what {
        Kind::Lost if is_absent_after(*id) => {
            format!("is lost. No later message to {reader} has it")
        }
        Kind::Lost => "is lost".into(),
        _ => "arrives".into(),
    };
    let sentence =
        format!("{} has the value {value}, and {fate}.", phrases.message(end.cause, send));
    let cut = operations.cut_before(*id, phrases).filter(|_| end.what == Kind::Lost);
    [(*id, sentence)].into_iter().chain(cut).collect()
}

struct Missing<'a> {
    value: &'a str,
    /// The event at which its request reached a server, and that server.
    arrival: (EventId, NodeId),
    /// The event that sends the answer without it.
    read: TraceEvent,
}

impl<'a> Missing<'a> {
    fn of(run: &'a Run, operations: &Operations) -> Option<Missing<'a>> {
        let history = run.world().members.history();
        let (last, _, read) = operations.replies().max_by_key(|it| it.1)?;
        let answer = &history.get(last as usize)?.answer;
        operations.replies().filter(|it| it.0 != last).find_map(|(index, reply, _)| {
            let request = &history.get(index as usize)?.request;
            let (name, value) = (request.split(' ').next()?, request.rsplit(' ').next()?);
            // A counter's sum does not have the numbers that were added to it.
            let is_collection = name == "append" || answer.starts_with('[');
            let is_missing = ADDING.contains(&name) && is_collection && !has_word(answer, value);
            let is_request =
                |(_, it): &(EventId, TraceEvent)| it.what == Kind::Request && it.a == index;
            let since = is_missing.then(|| run.trace.known(0..reply).find(is_request))??.0;
            let client = run.trace.get(since)?.node;
            let is_arrival =
                |(_, it): &(EventId, TraceEvent)| it.what == Kind::Receive && it.peer == client;
            let (id, receipt) = run.trace.known(since..reply).find(is_arrival)?;
            Some(Missing { value, arrival: (id, receipt.node), read })
        })
    }
}

/// A number may mean anything, so it counts only in a list, or in a field that is named as a value.
fn carries(text: &str, value: &str) -> bool {
    let is_number = value.parse::<i64>().is_ok();
    message_fields(text).iter().any(|(name, own)| {
        let is_value = ["message", "value", "element"].iter().any(|it| name.ends_with(it));
        (!is_number || is_value || own.starts_with('[')) && has_word(own, value)
    })
}

/// Only JSON shows all that it holds, and only if it has not been cut short.
fn certainly_lacks(text: &str, value: &str) -> bool {
    let is_id = |name: &str| ["msg_id", "in_reply_to"].contains(&name);
    let lacks = |(name, own): &(String, &str)| {
        is_id(name) || !has_word(name, value) && !has_word(own, value)
    };
    text.starts_with('{') && text.ends_with('}') && message_fields(text).iter().all(lacks)
}

/// Appended pieces such as `3_` follow each other without a space.
fn has_word(text: &str, word: &str) -> bool {
    text.match_indices(word).any(|(at, _)| {
        let (before, after) = (&text[..at], &text[at + word.len()..]);
        let goes_on =
            word.ends_with(char::is_alphanumeric) && after.starts_with(char::is_alphanumeric);
        !before.ends_with(char::is_alphanumeric) && !goes_on
    })
}
