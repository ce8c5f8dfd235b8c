//! Finds where a value was lost on its way to a node whose answer lacks it. The message that carries
//! it is often sent by a timer, so it does not follow from the request.

use super::Failure;
use super::messages::Operations;
use crate::diagram::message_fields;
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
    let Some(Missing { value, since, read }) = Missing::of(run, operations) else {
        return Vec::new();
    };
    let is_server =
        |it: &TraceEvent| ![it.node, it.peer].iter().any(|it| run.world().kernel.is_client(*it));
    let is_carrier = |(_, it): &(EventId, TraceEvent)| {
        matches!(it.what, Kind::Receive | Kind::Lost)
            && is_server(it)
            && run.text_of(it.cause).is_some_and(|text| carries(text, value))
    };
    let ends: Vec<_> = run.trace.known(since..failure.last_cause).filter(is_carrier).collect();
    let receiver = |it: &TraceEvent| run.trace.get(it.cause).map(|send| send.peer);
    let first = |what: Kind, only_own: bool| {
        ends.iter()
            .find(|(_, it)| it.what == what && (!only_own || receiver(it) == Some(read.node)))
    };
    // A value that has arrived was lost inside the node, whatever became of other copies.
    let end = first(Kind::Receive, true).or(first(Kind::Lost, true)).or(first(Kind::Lost, false));
    let Some((id, end)) = end else { return Vec::new() };
    let Some(send) = run.trace.get(end.cause) else { return Vec::new() };
    let fate = if end.what == Kind::Lost { "is lost" } else { "arrives" };
    let sentence =
        format!("{} has the value {value}, and {fate}.", phrases.message(end.cause, &send));
    let cut = operations.cut_before(*id, phrases).filter(|_| end.what == Kind::Lost);
    [(*id, sentence)].into_iter().chain(cut).collect()
}

struct Missing<'a> {
    value: &'a str,
    /// The event at which its operation began.
    since: EventId,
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
            Some(Missing { value, since, read })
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

/// Appended pieces such as `3_` follow each other without a space.
fn has_word(text: &str, word: &str) -> bool {
    text.match_indices(word).any(|(at, _)| {
        let is_open = word.ends_with(char::is_alphanumeric);
        !text[..at].ends_with(char::is_alphanumeric)
            && !(is_open && text[at + word.len()..].starts_with(char::is_alphanumeric))
    })
}
