//! Checks the kafka workload of Jepsen and Maelstrom. Sends and polls reveal which message each
//! offset of a key holds, and offsets may have gaps. Anomalies have the same names as in Jepsen's
//! checker. Committed offsets are not checked, because Maelstrom leaves them out of its history.

mod isolation;
mod operations;
mod order;

pub use operations::has_steps;

use crate::formats::{Format, Unreadable};
use crate::models::calls::{Call, Ending};
use crate::models::{Found, Judgement, Verdict};
use crate::value::Value;
use operations::{Batch, Operation};
use std::collections::{BTreeMap, BTreeSet};

/// What is known of one key.
#[derive(Default)]
struct Log<'a> {
    /// The first message that was seen at each offset.
    offsets: BTreeMap<i64, &'a Value>,
    messages: BTreeMap<&'a Value, Message<'a>>,
    highest_polled: Option<i64>,
}

/// What is known of one message of a key.
#[derive(Default)]
struct Message<'a> {
    /// The attempts to send it, in order.
    sends: Vec<&'a Call>,
    /// How many of them did not fail.
    possible: usize,
    offsets: BTreeSet<i64>,
    is_polled: bool,
}

/// For each anomaly: its count, and the position and description of its first occurrence.
#[derive(Default)]
struct Anomalies(BTreeMap<&'static str, (usize, u64, String)>);

impl Anomalies {
    fn add(&mut self, name: &'static str, call: &Call, key: &str, words: impl FnOnce() -> String) {
        let (count, at, sentence) = self.0.entry(name).or_insert((0, u64::MAX, String::new()));
        *count += 1;
        if call.index() < *at {
            (*at, *sentence) = (call.index(), format!("in key {key}, {}", words()));
        }
    }
}

type Logs<'a> = BTreeMap<&'a str, Log<'a>>;

/// Checks sends and polls for anomalies.
pub fn judge(calls: &[Call], format: Format) -> Result<Judgement, Unreadable> {
    let mut operations: Vec<(&Call, Operation)> = Vec::with_capacity(calls.len());
    for call in calls {
        operations.extend(operations::read(call)?.into_iter().map(|step| (call, step)));
    }
    let has_subscribe = operations.iter().any(|it| matches!(it.1, Operation::Subscribe));
    // Only history.edn and JSON say during which operations a consumer was rebalanced.
    let hides_rebalances = has_subscribe && matches!(format, Format::Etcd | Format::HistoryTxt);
    let mut found = Anomalies::default();
    let logs = logs(&operations, &mut found);
    order::check(&operations, &logs, hides_rebalances, &mut found);
    isolation::check(&operations, &logs, &mut found);
    let unjudged = check_delivery(&operations, &logs, &mut found);

    let mut judgement = Judgement { operations: calls.len(), ..Judgement::default() };
    let mut found: Vec<_> = found.0.into_iter().collect();
    found.sort_by_key(|(_, (_, at, _))| *at);
    judgement.anomalies = found.iter().map(|(name, _)| name.to_string()).collect();
    let is_allowed = |name: &str| has_subscribe && order::BETWEEN_POLLS.contains(&name);
    for (name, (count, at, sentence)) in &found {
        let unit = calls[0].event.place.unit.name();
        let allowed = if is_allowed(name) { ", allowed with subscribe" } else { "" };
        if found.len() > 1 || *count > 1 || is_allowed(name) {
            let line = format!("{name} ({count} found{allowed}): {unit} {at}: {sentence}");
            judgement.explanation.push(line);
        }
    }
    found.retain(|(name, _)| !is_allowed(name));
    if unjudged.before_unrecorded_poll > 0 {
        judgement.explanation.push(format!(
            "acknowledged messages that no recorded poll returned: {}; they were not checked, \
             because the history has later polls without their results",
            unjudged.before_unrecorded_poll
        ));
    }
    if unjudged.after_last_poll > 0 {
        judgement.explanation.push(format!(
            "acknowledged messages that were sent after the last poll: {}; that is not a wrong \
             result, but Maelstrom fails a run for it",
            unjudged.after_last_poll
        ));
    }
    let commits = operations.iter().filter(|it| matches!(it.1, Operation::Commit)).count();
    if commits > 0 {
        judgement.explanation.push(format!(
            "commit_offsets and list_committed_offsets requests that were not checked: \
             {commits}; as in Maelstrom, a committed offset that is lost, goes backwards or was \
             never committed does not change the verdict"
        ));
    }
    let is_judged = |(_, operation): &(&Call, Operation)| {
        matches!(operation, Operation::Poll(_) | Operation::Send { offset: Some(_), .. })
    };
    judgement.verdict = match found.first() {
        Some((name, (_, at, sentence))) => {
            let sentence = format!("{name}: {sentence}");
            Verdict::Violated(Found { at: Some(*at), first: true, sentence, shrunk: Vec::new() })
        }
        None if commits > 0 && !operations.iter().any(is_judged) => Verdict::Inconclusive(
            "no send or poll succeeded, and committed offsets are not checked".to_string(),
        ),
        None if !operations.iter().any(|it| matches!(it.1, Operation::Poll(_))) => {
            Verdict::NothingToCheck
        }
        None if unjudged.before_unrecorded_poll > 0 => {
            match logs.values().any(|log| log.highest_polled.is_some()) {
                true => {
                    Verdict::Holds("the recorded polls return messages once and in order".into())
                }
                false => Verdict::NothingToCheck,
            }
        }
        None => Verdict::Holds("polls return the acknowledged messages, once and in order".into()),
    };
    judgement.assumed.push("committed offsets are not checked, as in Maelstrom".to_string());
    Ok(judgement)
}

/// Builds each key's log of offsets, and reports conflicting, duplicated and unexpected messages.
fn logs<'a>(operations: &'a [(&'a Call, Operation<'a>)], found: &mut Anomalies) -> Logs<'a> {
    let mut logs = Logs::new();
    for (call, operation) in operations {
        if let Operation::Send { key, message, .. } = operation {
            let known = logs.entry(key).or_default().messages.entry(message).or_default();
            known.sends.push(call);
            known.possible += usize::from(call.ending() != Ending::Fail);
        }
    }
    for (call, operation) in operations {
        match operation {
            Operation::Send { key, message, offset: Some(offset) } => {
                logs.entry(key).or_default().record_offset(*offset, message, (call, key), found);
            }
            Operation::Poll(batches) => {
                for Batch { key, messages, .. } in batches {
                    let log = logs.entry(key).or_default();
                    for &(offset, message) in messages {
                        log.record_offset(offset, message, (call, key), found);
                        log.polled(offset, message, (call, key), found);
                    }
                }
            }
            _ => {}
        }
    }
    logs
}

impl<'a> Log<'a> {
    fn record_offset(
        &mut self,
        offset: i64,
        message: &'a Value,
        (call, key): (&Call, &str),
        found: &mut Anomalies,
    ) {
        let first = *self.offsets.entry(offset).or_insert(message);
        let known = self.messages.entry(message).or_default();
        if !known.offsets.insert(offset) {
            return;
        }
        if first != message {
            let words = || format!("offset {offset} holds both {first} and {message}");
            found.add("inconsistent-offsets", call, key, words);
        }
        if known.offsets.len() > known.possible.max(1) {
            let other = known.offsets.iter().find(|it| **it != offset).unwrap_or(&offset);
            let words = || format!("{message} is at offset {other} and again at offset {offset}");
            found.add("duplicate", call, key, words);
        }
    }

    fn polled(
        &mut self,
        offset: i64,
        message: &'a Value,
        (call, key): (&Call, &str),
        found: &mut Anomalies,
    ) {
        self.highest_polled = self.highest_polled.max(Some(offset));
        let known = self.messages.entry(message).or_default();
        known.is_polled = true;
        let returned = call.end.as_ref().map_or(u64::MAX, |(_, order)| *order);
        if known.sends.first().is_none_or(|send| send.order > returned) {
            found.add("unexpected", call, key, || {
                format!("a poll returned {message}, which nobody had sent")
            });
        } else if known.possible == 0 {
            found.add("G1a", call, key, || format!("a poll returned {message}, whose send failed"));
        }
    }

    /// The first offset in `from..to` that is known to hold a message.
    fn first_within(&self, from: i64, to: i64) -> Option<i64> {
        self.offsets.range(from..).next().map(|(offset, _)| *offset).filter(|offset| *offset < to)
    }
}

/// Acknowledged messages that no recorded poll returned, but that are not known to be missing.
#[derive(Default)]
struct Unjudged {
    /// A poll without a recorded result may have returned them.
    before_unrecorded_poll: usize,
    after_last_poll: usize,
}

/// Finds acknowledged messages that no poll returned.
fn check_delivery(
    operations: &[(&Call, Operation)],
    logs: &Logs,
    found: &mut Anomalies,
) -> Unjudged {
    let last = |is: fn(&Operation) -> bool| operations.iter().rfind(|it| is(&it.1)).map(|it| it.0);
    let last_poll = last(|it| matches!(it, Operation::Poll(_))).map(|call| call.order);
    let last_unrecorded = last(|it| matches!(it, Operation::UnrecordedPoll));
    let last_unrecorded = last_unrecorded.and_then(|call| call.end.as_ref()).map(|end| end.1);
    let mut unjudged = Unjudged::default();
    for (call, operation) in operations.iter().filter(|it| it.0.ending() == Ending::Ok) {
        let Operation::Send { key, message, offset } = operation else { continue };
        let log = &logs[&**key];
        if log.messages[message].is_polled {
            continue;
        }
        let words = || {
            let at = offset.map(|offset| format!(" at offset {offset}")).unwrap_or_default();
            format!("{message} was acknowledged{at}, but no poll returned it")
        };
        let is_passed = |highest: &i64| offset.is_some_and(|offset| *highest >= offset);
        if let Some(highest) = log.highest_polled.filter(is_passed) {
            found.add("lost-write", call, key, || {
                format!("{}, although polls reached offset {highest}", words())
            });
        } else if last_unrecorded > Some(call.order) {
            unjudged.before_unrecorded_poll += 1;
        } else if last_poll > call.end.as_ref().map(|(_, order)| *order) {
            found.add("unseen", call, key, words);
        } else {
            unjudged.after_last_poll += 1;
        }
    }
    unjudged
}
