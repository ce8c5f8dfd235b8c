//! Checks queues that are drained at the end of the test, and unique id generators.

use super::{Numbers, add, kinds};
use crate::formats::Unreadable;
use crate::models::calls::Call;
use crate::models::{Judgement, Model, Verdict};
use crate::value::Value;
use happens_before_consistency::tallies::{total_queue, unique_ids};

/// Checks that every enqueued element was dequeued, and that nothing else was.
pub fn total(calls: &[&Call]) -> Result<Judgement, Unreadable> {
    let (mut numbers, mut puts, mut taken) = (Numbers::default(), Vec::new(), Vec::new());
    for call in calls {
        match (call.event.function.as_str(), call.answer()) {
            ("enqueue", _) => puts.push(add(call, &mut numbers)),
            ("dequeue", Some(Value::Nil)) => {}
            ("dequeue", Some(answer)) => taken.push(numbers.of(answer)),
            ("drain", Some(answer)) => {
                let all =
                    numbers.all(answer).ok_or_else(|| call.malformed_reply("a collection"))?;
                taken.extend(all);
            }
            ("dequeue" | "drain", None) => {}
            _ => return Err(call.unsupported(Model::TotalQueue)),
        }
    }
    let tally = total_queue(&puts, &taken);
    let table: [(&str, &str, &[i64], bool); 4] = [
        ("lost", "enqueued but never dequeued", &tally.lost, true),
        ("unexpected", "dequeued but never enqueued", &tally.unexpected, true),
        ("duplicated", "dequeued more than once", &tally.duplicated, false),
        (
            "recovered",
            "dequeued although the enqueue was never acknowledged",
            &tally.recovered,
            false,
        ),
    ];
    let fine = format!("every enqueued element was dequeued ({} in all)", tally.ok.len());
    let mut judgement = kinds(&numbers, &table, fine);
    if puts.is_empty() && taken.is_empty() {
        judgement.verdict = Verdict::NothingToCheck;
    }
    judgement.assumed = vec![
        "the queue was emptied at the end".to_string(),
        "a dequeue that never returned removed nothing".to_string(),
        "an element may be dequeued twice".to_string(),
    ];
    Ok(judgement)
}

/// Whether no id is handed out twice.
pub fn ids(calls: &[&Call]) -> Result<Judgement, Unreadable> {
    let mut numbers = Numbers::default();
    let mut handed_out = Vec::new();
    for call in calls {
        if call.event.function != "generate" {
            return Err(call.unsupported(Model::UniqueIds));
        }
        handed_out.extend(call.answer().map(|id| numbers.of(id)));
    }
    let twice: Vec<i64> = unique_ids(&handed_out).iter().map(|it| it.id).collect();
    let table: [(&str, &str, &[i64], bool); 1] =
        [("duplicated", "handed out more than once", &twice, true)];
    let fine = format!("all {} ids are unique", handed_out.len());
    let judgement = kinds(&numbers, &table, fine);
    Ok(if handed_out.is_empty() { Judgement::default() } else { judgement })
}
