//! Follows a value between the servers, when a read lacks it or has it twice. The message that carries
//! it is often sent by a timer, so it does not follow from the request.
//!
//! For a missing value, the step is the first message with it to reach the node that was read, or
//! else the first that was lost. If the messages are JSON, it also says when none had the value.

use super::Failure;
use super::messages::Operations;
use crate::diagram::{message_fields, payload_fields};
use crate::machine::{OperationData, OperationKind, Text};
use crate::process::NodeId;
use crate::run::Run;
use crate::run::narration::Phrases;
use crate::world::{EventId, TraceEvent, TraceEventKind as Kind};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// The operations that add their last argument to what a later read must return.
const ADDING: [&str; 3] = ["add", "append", "broadcast"];
/// The most messages that are shown of a value's way.
const HOPS_MAX: usize = 3;

/// A step, as its event and its sentence.
type Step = (EventId, String);

/// The end of a message between servers.
#[derive(Clone, Copy)]
struct Hop {
    id: EventId,
    end: TraceEvent,
    send: TraceEvent,
}

/// A written value that a later read has got wrong.
struct Wrong<'a> {
    value: Text,
    /// The event at which its request reached a server, and that server.
    arrival: (EventId, NodeId),
    /// The server that answered the read, and its answer.
    reader: NodeId,
    answer: &'a str,
    /// Whether it has replaced an older value, instead of being added to a collection.
    is_overwrite: bool,
}

struct Way<'a> {
    run: &'a Run,
    phrases: &'a Phrases<'a>,
    wrong: Wrong<'a>,
    /// Every message between servers since the value's request arrived.
    hops: Vec<Hop>,
}

/// The steps of a wrong value's way, if the cited operations have such a value.
pub(super) fn steps(
    run: &Run,
    failure: &Failure,
    operations: &Operations,
    phrases: &Phrases,
) -> Vec<Step> {
    let Some(wrong) = Wrong::of(run, operations) else { return Vec::new() };
    let is_client = |node: NodeId| run.world().kernel.is_client(node);
    let hops = run.trace.known(wrong.arrival.0..failure.last_cause).filter_map(|(id, end)| {
        let send =
            run.trace.get(end.cause).filter(|_| matches!(end.what, Kind::Receive | Kind::Lost))?;
        (!is_client(send.node) && !is_client(send.peer)).then_some(Hop { id, end, send })
    });
    let way = Way { run, phrases, hops: hops.collect(), wrong };
    match has_word(way.wrong.answer, &way.wrong.value) {
        true => way.of_duplicate(),
        false => way.of_missing(operations),
    }
}

impl Way<'_> {
    fn text(&self, hop: &Hop) -> &str {
        self.run.text_of(hop.id).unwrap_or_default()
    }

    fn carrying(&self, what: Kind) -> impl DoubleEndedIterator<Item = &Hop> {
        self.hops
            .iter()
            .filter(move |it| it.end.what == what && carries(self.text(it), &self.wrong.value))
    }

    fn step(&self, hop: &Hop, value: &str, fate: &str) -> Step {
        let message = self.phrases.message(hop.end.cause, &hop.send);
        (hop.id, format!("{message} has the value {value}, and {fate}."))
    }

    fn is_absent_after(&self, since: EventId) -> bool {
        let mut later =
            self.hops.iter().filter(|it| it.id > since && it.send.peer == self.wrong.reader);
        later.all(|it| certainly_lacks(self.text(it), &self.wrong.value))
    }

    /// The messages by which the value first came to a node, from the last one back.
    fn path_to(&self, node: NodeId) -> Vec<&Hop> {
        let first_to = |node: NodeId, before: EventId| {
            let arrival = self.carrying(Kind::Receive).find(|it| it.send.peer == node);
            arrival.filter(|it| node != self.wrong.arrival.1 && it.id < before)
        };
        let earlier = |it: &&Hop| first_to(it.send.node, it.id);
        core::iter::successors(first_to(node, EventId::MAX), earlier).take(HOPS_MAX).collect()
    }

    fn of_duplicate(&self) -> Vec<Step> {
        let arrivals = self.carrying(Kind::Receive).filter(|it| it.send.peer == self.wrong.reader);
        let fates = arrivals.zip(["arrives", "arrives again"]);
        fates.map(|(hop, fate)| self.step(hop, &self.wrong.value, fate)).collect()
    }

    fn of_missing(&self, operations: &Operations) -> Vec<Step> {
        let Wrong { ref value, arrival, reader, answer, is_overwrite } = self.wrong;
        let arrived =
            |path: &[&Hop]| Vec::from_iter(path.iter().map(|it| self.step(it, value, "arrives")));
        let (path, reader_name) = (self.path_to(reader), self.phrases.name(reader.0));
        // A value that has arrived was lost inside the node, whatever became of other copies.
        if !path.is_empty() || reader == arrival.1 {
            let since = path.first().map_or(arrival.0, |it| it.id);
            let is_stale = |it: &&Hop| {
                (it.end.what, it.send.peer) == (Kind::Receive, reader)
                    && it.id > since
                    && carries(self.text(it), answer)
                    && !carries(self.text(it), value)
            };
            let stale = self.hops.iter().rfind(is_stale).filter(|_| is_overwrite);
            let stale =
                stale.map(|it| self.step(it, answer, &format!("arrives after the value {value}")));
            if !path.is_empty() || stale.is_some() {
                return arrived(&path).into_iter().chain(stale).collect();
            }
        }
        let mut holders = alloc::vec![arrival.1];
        for hop in self.carrying(Kind::Receive) {
            holders.extend(Some(hop.send.peer).filter(|it| !holders.contains(it)));
        }
        let lost_to_reader = self.carrying(Kind::Lost).find(|it| it.send.peer == reader);
        let lost_for_good =
            || self.carrying(Kind::Lost).find(|it| !holders.contains(&it.send.peer));
        if let Some(lost) = lost_to_reader.or_else(lost_for_good) {
            let fate = match self.is_absent_after(lost.id) {
                true => format!("is lost. No later message to {reader_name} has it"),
                false => "is lost".into(),
            };
            let loss = [self.step(lost, value, &fate)]
                .into_iter()
                .chain(operations.cut_before(lost.id, self.phrases));
            return arrived(&self.path_to(lost.send.node)).into_iter().chain(loss).collect();
        }
        let last = holders[holders.len() - 1];
        let (path, last_name) = (self.path_to(last), self.phrases.name(last.0));
        let is_absent = reader != arrival.1 && self.is_absent_after(arrival.0);
        let Some((last_hop, earlier)) = path.split_first() else {
            let sentence = format!(
                "{last_name} takes the value {value}, but no message to {reader_name} ever has it."
            );
            return Vec::from_iter(is_absent.then_some((arrival.0, sentence)));
        };
        let absence = if is_absent {
            format!(", and no message to {reader_name} ever has it")
        } else {
            String::new()
        };
        let fate = format!("arrives. {last_name} is the last node to get it{absence}");
        let mut steps = arrived(earlier);
        steps.push(self.step(last_hop, value, &fate));
        steps.extend(self.next_message(last_hop).filter(|_| is_absent));
        steps
    }

    /// The first message that the last holder sent towards the reader once it had the value.
    fn next_message(&self, arrival: &Hop) -> Option<Step> {
        let link = (arrival.send.peer, self.wrong.reader);
        let next = self
            .hops
            .iter()
            .find(|it| it.end.cause > arrival.id && (it.send.node, it.send.peer) == link)?;
        let message = self.phrases.message(next.end.cause, &next.send);
        Some((next.id, format!("{message} lacks the value {}.", self.wrong.value)))
    }
}

impl<'a> Wrong<'a> {
    fn of(run: &'a Run, operations: &Operations) -> Option<Wrong<'a>> {
        let history = run.world().members.history();
        let (last, _, read) = operations.replies().max_by_key(|it| it.1)?;
        let answer = &history.get(last as usize)?.answer;
        let data_of = |index: u32| run.world().members.operation_data(index as usize);
        let is = |index: u32, kind| data_of(index).is_some_and(|it| it.kind == kind);
        let is_read = is(last, OperationKind::Get);
        let writes = Vec::from_iter(operations.replies().filter(|it| it.0 != last));
        // Of several puts, the latest is the one that the read should have seen.
        let puts = writes.iter().filter(|it| is(it.0, OperationKind::Put));
        let latest_put = puts.max_by_key(|it| it.1).map(|it| it.0);
        writes.into_iter().find_map(|(index, reply, _)| {
            let OperationData { kind, key, mut values, .. } = data_of(index)?;
            let (name, value) = (kind.name(), values.pop().or(key)?);
            // A counter's sum does not have the numbers that were added to it.
            let is_collection = name == "append" || answer.starts_with('[');
            // Only the harness puts a new value each time, and shows it in its messages.
            let is_overwrite = Some(index) == latest_put && is_read && run.text_of(reply).is_some();
            let is_twice = name == "append" && occurrences(answer, &value) > 1;
            let is_missing = (ADDING.contains(&name) && is_collection || is_overwrite)
                && !has_word(answer, &value);
            let is_request =
                |(_, it): &(EventId, TraceEvent)| it.what == Kind::Request && it.a == index;
            let since =
                (is_missing || is_twice).then(|| run.trace.known(0..reply).find(is_request))??.0;
            let client = run.trace.get(since)?.node;
            let is_arrival =
                |(_, it): &(EventId, TraceEvent)| it.what == Kind::Receive && it.peer == client;
            // Earlier attempts may have been redirected.
            let server = run.trace.get(reply)?.node;
            let mut arrivals = run.trace.known(since..reply).filter(is_arrival);
            let (id, receipt) = arrivals.find(|(_, it)| it.node == server)?;
            Some(Wrong {
                value,
                arrival: (id, receipt.node),
                reader: read.node,
                answer,
                is_overwrite,
            })
        })
    }
}

/// A bare number may mean anything, so it counts only in a list, in a string, or in a field that is
/// named as a value.
fn carries(text: &str, value: &str) -> bool {
    let is_number = value.parse::<i64>().is_ok();
    !value.is_empty()
        && message_fields(text).iter().any(|(name, own)| {
            let is_value = ["message", "value", "element"].iter().any(|it| name.ends_with(it));
            let is_string = own.contains(&format!("\"{value}\""));
            // The entries of a log have many numbers, and their values are strings.
            let is_plain_list = own.starts_with('[') && !own.contains('"');
            (!is_number || is_value || is_string || is_plain_list) && has_word(own, value)
        })
}

/// Only JSON shows all that it holds, and only if it has not been cut short.
fn certainly_lacks(text: &str, value: &str) -> bool {
    let lacks = |(name, own): &(String, &str)| !has_word(name, value) && !has_word(own, value);
    text.starts_with('{') && text.ends_with('}') && payload_fields(text).iter().all(lacks)
}

/// Appended pieces such as `3_` follow each other without a space.
fn occurrences(text: &str, word: &str) -> usize {
    let is_whole = |(at, _): &(usize, &str)| {
        let (before, after) = (&text[..*at], &text[at + word.len()..]);
        let goes_on =
            word.ends_with(char::is_alphanumeric) && after.starts_with(char::is_alphanumeric);
        !before.ends_with(char::is_alphanumeric) && !goes_on
    };
    text.match_indices(word).filter(is_whole).count()
}

fn has_word(text: &str, word: &str) -> bool {
    occurrences(text, word) > 0
}
