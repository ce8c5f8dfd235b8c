//! Names the write that a wrong read comes from, where the search can only say that the read is
//! wrong: a write that is recorded as failed, or an append that took effect twice.

use super::calls::{Call, Ending};
use super::{Found, Judgement, Model, Verdict};
use crate::value::Value;
use happens_before_consistency::linear::doubled_append;

/// A write that explains a violation.
pub struct Culprit {
    /// The position of its completion.
    at: u64,
    /// What follows the read and its result in the verdict's sentence.
    clause: String,
    advice: Option<&'static str>,
}

/// `unit` is what positions count, such as "line".
pub fn of(calls: &[Call], found: &Found, model: Model, unit: &str) -> Option<Culprit> {
    let is_read = |call: &&Call| matches!(call.asked().0, "read" | "get");
    let read = calls.iter().filter(is_read).find(|call| Some(call.index()) == found.at)?;
    let (value, returned) = (read.answer().filter(|_| !model.has_steps())?, read.end.as_ref()?.1);
    let is_earlier = |call: &&Call| call.event.key == read.event.key && call.order < returned;
    let earlier: Vec<&Call> = calls.iter().filter(is_earlier).collect();
    failed_write(&earlier, value, unit).or_else(|| doubled(&earlier, value, unit))
}

fn written(call: &Call) -> Option<&Value> {
    match call.asked() {
        ("write" | "put", value) => Some(value),
        ("cas", values) => Some(values.pair()?.1),
        _ => None,
    }
}

fn failed_write(calls: &[&Call], value: &Value, unit: &str) -> Option<Culprit> {
    let writes =
        || calls.iter().filter(|call| *value != Value::Nil && written(call) == Some(value));
    // A cas that found another value is weak evidence, because most of them do.
    let failed = writes().rfind(|call| call.event.function != "cas")?;
    writes().all(|call| call.ending() == Ending::Fail).then(|| Culprit {
        at: failed.index(),
        clause: format!(
            "but the write of that value is recorded as failed ({unit} {})",
            failed.index()
        ),
        advice: Some(
            "a failed write must have no effect: if its outcome was unknown, as after a timeout, \
             record it as :info instead of :fail",
        ),
    })
}

fn doubled(calls: &[&Call], value: &Value, unit: &str) -> Option<Culprit> {
    let calls = || calls.iter().filter(|call| call.ending() != Ending::Fail);
    let starts: Vec<&str> = calls().filter_map(|call| written(call)?.word()).collect();
    let appends: Vec<&&Call> = calls().filter(|call| call.event.function == "append").collect();
    let pieces: Vec<&str> =
        appends.iter().map(|call| call.event.value.word()).collect::<Option<_>>()?;
    let append = appends[doubled_append(value.word()?, &starts, &pieces)?];
    let (at, piece) = (append.index(), &append.event.value);
    let clause = format!("so the append of {piece} took effect twice ({unit} {at})");
    Some(Culprit { at, clause, advice: None })
}

impl Culprit {
    /// Puts it into a judgement's sentence and its counterexample.
    pub fn add_to(self, judgement: &mut Judgement) {
        let Verdict::Violated(Found { sentence, shrunk, .. }) = &mut judgement.verdict else {
            return;
        };
        *sentence = match sentence.rsplit_once("; every order") {
            Some((read, rest)) => format!("{read}, {}; every order{rest}", self.clause),
            None => format!("{sentence}, {}", self.clause),
        };
        if let Err(place) = shrunk.binary_search(&self.at)
            && !shrunk.is_empty()
        {
            shrunk.insert(place, self.at);
        }
        judgement.explanation.extend(self.advice.map(String::from));
    }
}
