//! Notes that accompany a violation: an initial value that may explain it, and why Knossos, Elle or
//! Jepsen might not report it.

use super::calls::{Call, Ending};
use super::transactions::micro;
use super::{Consistency, Found, Model};
use crate::value::Value;
use std::collections::{BTreeMap, BTreeSet};

/// Suggests `--init` if exactly one value was read before it could have been written, because that
/// may be the initial value.
pub fn initial_value(calls: &[Call], model: Model) -> Option<String> {
    // When each key's first write returned, and when a write of each value to it was first invoked.
    let mut overwritten: BTreeMap<Option<&Value>, u64> = BTreeMap::new();
    let mut offered: BTreeMap<(Option<&Value>, &Value), u64> = BTreeMap::new();
    let mut reads = Vec::new();
    for call in calls {
        let returned = call.end.as_ref().filter(|_| call.ending() == Ending::Ok).map(|end| end.1);
        for (is_write, key, value) in accesses(call, model) {
            if is_write {
                offered.entry((key, value)).or_insert(call.order);
                let first = overwritten.entry(key).or_insert(u64::MAX);
                *first = returned.unwrap_or(u64::MAX).min(*first);
            } else if let Some(returned) = returned {
                reads.push((key, value, call.order, returned));
            }
        }
    }
    let early = reads.into_iter().filter(|(key, value, called, returned)| {
        overwritten.get(key).is_none_or(|first| called < first)
            && offered.get(&(*key, *value)).is_none_or(|first| returned < first)
    });
    let mut values: BTreeSet<&Value> = early.map(|(_, value, ..)| value).collect();
    let value = values.pop_first().filter(|_| values.is_empty())?;
    (*value != Value::Nil && value.word() != Some("")).then(|| {
        let value = value.to_string();
        let word = shlex::try_quote(&value).unwrap_or_default();
        format!(
            "{value} was read before anyone wrote it: if it is the initial value, use --init {word}"
        )
    })
}

/// What an operation reads and writes: whether it is a write, the key, and the value.
fn accesses(call: &Call, model: Model) -> Vec<(bool, Option<&Value>, &Value)> {
    let (key, value) = (call.event.key.as_ref(), call.answer().unwrap_or(&call.event.value));
    if model.has_steps() {
        let steps = micro(value).into_iter().flatten();
        return steps.map(|(step, key, value)| (step.starts_with('w'), Some(key), value)).collect();
    }
    match (call.asked(), call.event.value.pair()) {
        (("read" | "get", _), _) => vec![(false, key, value)],
        (("cas", _), Some((from, to))) => vec![(false, key, from), (true, key, to)],
        ((_, written), _) => vec![(true, key, written)],
    }
}

/// Explains why another checker may pass a history that has this violation.
pub fn other_checkers(
    calls: &[Call],
    (model, consistency): (Model, Consistency),
    found: &Found,
    anomalies: &[String],
) -> Vec<String> {
    let has = |prefix: &str| anomalies.iter().any(|name| name.starts_with(prefix));
    let is_register = consistency == Consistency::Linearizable
        && matches!(model, Model::Register | Model::CasRegister | Model::MultiRegister);
    let involved: BTreeSet<u64> = found.shrunk.iter().copied().chain(found.at).collect();
    let involved = || calls.iter().filter(|call| is_register && involved.contains(&call.index()));
    let reads_nil = |call: &Call| {
        let is_nil_read = |it: &(bool, _, &Value)| !it.0 && *it.2 == Value::Nil;
        call.event.function != "cas"
            && call.answer().is_some()
            && accesses(call, model).iter().any(is_nil_read)
    };
    let is_direct = has("G1a") || has("G1b") || has("internal");
    let notes = [
        (
            involved().any(|call| Some(call.index()) == found.at && reads_nil(call)),
            "Knossos may pass this history: it lets a read of nil match any state, whereas here \
             such a read means that the register was empty",
        ),
        (
            involved().any(Call::is_refusal),
            "Knossos may pass this history: it ignores a cas that failed, whereas in this log, as \
             for Porcupine, such a cas found another value",
        ),
        (
            has("no-serial-order") || has("no-snapshot-order"),
            "Elle may pass this history: it only infers the order of writes from reads, whereas \
             here every possible order was tried",
        ),
        (
            model == Model::RwRegister && (has("stale-read") || has("G")) && !is_direct,
            "Elle may pass this history: it orders the versions of a register by reads that precede \
             writes only with :wfr-keys?, and by real time only with :linearizable-keys?, whereas \
             here both are used",
        ),
        (
            model == Model::SetFull && (has("unexpected") || has("unordered")),
            "Jepsen's set-full may pass this history: it follows each added element on its own, \
             and so reports neither unexpected nor unordered elements",
        ),
    ];
    notes.into_iter().filter(|(applies, _)| *applies).map(|(_, note)| note.to_string()).collect()
}
