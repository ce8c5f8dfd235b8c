//! Counting checkers for sets, queues, counters, ids and a bank, modelled on Jepsen's checkers of
//! the same names.

mod bank;
mod counter;
mod queues;
mod sets;

use super::calls::{Call, Ending};
use super::keyed::{assumed, separate};
use super::{Found, Judgement, Model, Question, Verdict};
use crate::formats::Unreadable;
use crate::value::Value;
use happens_before_consistency::tallies::{Add, Outcome};
use std::collections::BTreeMap;

/// The maximum number of elements listed for each kind of anomaly.
const SHOWN: usize = 8;

/// Runs the counting checker on each key separately, and combines the results.
pub fn judge(calls: &mut [Call], question: &Question) -> Result<Judgement, Unreadable> {
    let keyed = separate(calls);
    let mut keys: BTreeMap<Option<&Value>, Vec<&Call>> = BTreeMap::new();
    for call in calls.iter() {
        keys.entry(call.event.key.as_ref()).or_default().push(call);
    }
    let several = keys.len() > 1;
    let mut all = Judgement { operations: calls.len(), ..Judgement::default() };
    for (key, calls) in keys {
        let mut one = judge_one(&calls, question)?;
        if let (true, Some(key)) = (several, key) {
            let named = |line: &String| format!("key {key:#}: {line}");
            one.explanation = one.explanation.iter().map(named).collect();
            if let Verdict::Violated(Found { sentence, .. }) | Verdict::Inconclusive(sentence) =
                &mut one.verdict
            {
                *sentence = named(sentence);
            }
        }
        all.verdict = worse(all.verdict, one.verdict);
        all.explanation.extend(one.explanation);
        all.anomalies.extend(one.anomalies);
        all.assumed = one.assumed;
    }
    all.anomalies.sort_unstable();
    all.anomalies.dedup();
    all.assumed.splice(0..0, assumed(keyed));
    Ok(all)
}

fn judge_one(calls: &[&Call], question: &Question) -> Result<Judgement, Unreadable> {
    match question.model {
        Model::TotalQueue => queues::total(calls),
        Model::Set => sets::final_read(calls),
        Model::SetFull => sets::every_read(calls, question),
        Model::Comments => sets::comments(calls),
        Model::Counter => counter::judge(calls, question),
        Model::Bank => bank::bank(calls, question),
        _ => queues::ids(calls),
    }
}

/// Combines the verdicts of two keys, keeping the more severe one. Of two violations, the earlier
/// wins.
fn worse(one: Verdict, other: Verdict) -> Verdict {
    let at = |found: &Found| found.at.unwrap_or(u64::MAX);
    match (one, other) {
        (Verdict::Violated(one), Verdict::Violated(other)) => {
            Verdict::Violated(if at(&other) < at(&one) { other } else { one })
        }
        (Verdict::Violated(found), _) | (_, Verdict::Violated(found)) => Verdict::Violated(found),
        (Verdict::NothingToCheck, other) | (other, Verdict::NothingToCheck) => other,
        (Verdict::Holds(_), other) => other,
        (one, _) => one,
    }
}

/// Interns values as integers, so that the checkers can count values of any type.
#[derive(Default)]
struct Numbers {
    numbers: BTreeMap<Value, i64>,
    values: Vec<Value>,
}

impl Numbers {
    fn of(&mut self, value: &Value) -> i64 {
        let fresh = self.values.len() as i64;
        *self.numbers.entry(value.clone()).or_insert_with(|| {
            self.values.push(value.clone());
            fresh
        })
    }

    fn all(&mut self, value: &Value) -> Option<Vec<i64>> {
        let values = if *value == Value::Nil { &[] } else { value.elements()? };
        Some(values.iter().map(|value| self.of(value)).collect())
    }

    /// Formats the first few values that these numbers stand for.
    fn words(&self, numbers: &[i64]) -> String {
        let value = |number: &i64| usize::try_from(*number).ok().and_then(|n| self.values.get(n));
        let mut words: Vec<String> =
            numbers.iter().take(SHOWN).filter_map(value).map(Value::to_string).collect();
        if numbers.len() > SHOWN {
            words.push(format!("{} more", numbers.len() - SHOWN));
        }
        words.join(", ")
    }
}

fn add(call: &Call, numbers: &mut Numbers) -> Add {
    let outcome = match call.ending() {
        Ending::Ok => Outcome::Ok,
        Ending::Fail => Outcome::Fail,
        Ending::Unknown => Outcome::Info,
    };
    let returned = call.end.as_ref().map_or(call.order, |(_, order)| *order);
    Add { value: numbers.of(&call.event.value), called: call.order, returned, outcome }
}

/// Builds a judgement from categories of elements. Each category has a name, a description, its
/// elements, and whether they are a violation. `fine` is the reason given if there is none.
fn kinds(numbers: &Numbers, kinds: &[(&str, &str, &[i64], bool)], fine: String) -> Judgement {
    let mut judgement = Judgement::default();
    let mut bad = Vec::new();
    for (name, phrase, elements, is_bad) in kinds {
        if elements.is_empty() {
            continue;
        }
        let line = format!("{name}: {} {phrase}: {}", elements.len(), numbers.words(elements));
        if *is_bad {
            judgement.anomalies.push((*name).to_string());
            bad.push(line);
        } else {
            judgement.explanation.push(line);
        }
    }
    judgement.verdict = match bad.is_empty() {
        true => Verdict::Holds(fine),
        false => {
            let sentence = bad.join("; ");
            Verdict::Violated(Found { at: None, first: true, sentence, shrunk: Vec::new() })
        }
    };
    judgement
}
