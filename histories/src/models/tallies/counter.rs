//! Checks counters. Jepsen's checker requires every read to lie between the acknowledged total and
//! the attempted total. Maelstrom's lets reads lag, but requires each final read to be a possible
//! sum.

use super::{Numbers, SHOWN, add};
use crate::formats::{Format, Unreadable};
use crate::models::calls::{Call, Ending};
use crate::models::{Found, Judgement, Model, Question, Verdict};
use crate::value::Value;
use happens_before_consistency::tallies::{self, Add, CounterOp, Outcome};
use std::collections::{BTreeMap, BTreeSet};

/// The maximum number of disjoint ranges used to represent the possible sums.
const RANGES_MAX: usize = 1_000_000;

/// Whether the reads of a counter agree with what was added.
pub fn judge(calls: &[&Call], question: &Question) -> Result<Judgement, Unreadable> {
    let start = question.init.int().unwrap_or(0);
    let finals = final_reads(calls, question.origin.is_maelstrom);
    let (mut ops, mut op_calls, mut numbers) = (Vec::new(), Vec::new(), Numbers::default());
    for (index, call) in calls.iter().enumerate() {
        let unsupported = || call.unsupported(Model::Counter);
        match (call.event.function.as_str(), call.answer(), &call.end) {
            ("add", ..) => {
                let amount = call.event.value.int().ok_or_else(unsupported)?;
                let Add { called, returned, outcome, .. } = add(call, &mut numbers);
                ops.push(CounterOp::Add { amount, called, returned, outcome });
            }
            ("read", Some(answer), Some((_, returned))) => {
                // A store answers nil for a counter that nobody has added to.
                let value = if *answer == Value::Nil { Some(start) } else { answer.int() };
                let value = value.ok_or_else(|| call.malformed_reply("an integer"))?;
                if finals.as_ref().is_some_and(|finals| !finals.contains(&index)) {
                    continue;
                }
                let value = value.saturating_sub(start);
                ops.push(CounterOp::Read { value, called: call.order, returned: *returned });
            }
            ("read", ..) => continue,
            _ => return Err(unsupported()),
        }
        op_calls.push(call);
    }
    let shown = |value: i64| value.saturating_add(start);
    let mut wrong: BTreeMap<usize, (&str, String)> = BTreeMap::new();
    for it in tallies::counter(&ops) {
        let (value, least, most) = (shown(it.value), shown(it.least), shown(it.most));
        let bounds =
            if least == most { most.to_string() } else { format!("between {least} and {most}") };
        let words = format!("read {value}, but the counter was {bounds}");
        wrong.insert(it.op, ("out-of-bounds", words));
    }
    let sums = finals.as_ref().map(|_| possible_sums(&ops, question.budget.steps));
    for (index, op) in ops.iter().enumerate() {
        if let (CounterOp::Read { value, .. }, Some(Ok(sums))) = (op, &sums)
            && let Some((below, above)) = gap(sums, *value)
        {
            let words = format!(
                "read {}, which is not the sum of the acknowledged adds and any subset of the \
                 indeterminate ones; the nearest possible sums are {} and {}",
                shown(*value),
                shown(below),
                shown(above)
            );
            wrong.entry(index).or_insert(("impossible-sum", words));
        }
    }
    let mut judgement = Judgement::default();
    let has_reads = ops.iter().any(|op| matches!(op, CounterOp::Read { .. }));
    judgement.verdict = match (wrong.first_key_value(), sums) {
        (Some((first, (_, sentence))), _) => {
            judgement.anomalies = wrong.values().map(|(name, _)| name.to_string()).collect();
            // The verdict already describes the first wrong read.
            let further = wrong.iter().skip(1).take(SHOWN);
            let line = |(op, (_, words)): (&usize, &(_, String))| {
                format!("{}: {words}", op_calls[*op].place())
            };
            judgement.explanation = further.map(line).collect();
            if finals.is_none() && matches!(question.format, Format::HistoryTxt | Format::Etcd) {
                judgement.explanation.push(NO_FINAL_MARKS.to_string());
            }
            let shrunk = wrong.keys().map(|op| op_calls[*op].index()).collect();
            let at = Some(op_calls[*first].index());
            Verdict::Violated(Found { at, first: true, sentence: sentence.clone(), shrunk })
        }
        (None, Some(_)) if !has_reads && calls.iter().any(|it| it.event.function == "read") => {
            Verdict::Inconclusive("no final read succeeded, and earlier reads may lag".to_string())
        }
        (None, _) if !has_reads => Verdict::NothingToCheck,
        (None, Some(Err(unknown))) => unknown,
        (None, Some(Ok(_))) => Verdict::Holds("every final read is a possible sum".into()),
        (None, None) => Verdict::Holds(
            "every read lies between the acknowledged total and the attempted total".into(),
        ),
    };
    if finals.is_some() {
        judgement
            .assumed
            .push("only the final reads must include every acknowledged add".to_string());
    }
    Ok(judgement)
}

const NO_FINAL_MARKS: &str = "if this is Maelstrom's g-counter or pn-counter, check its history.edn \
    instead: those workloads judge only final reads, and this file does not mark them";

/// The indexes of the reads to check if the counter may lag, as Maelstrom's may. These are the
/// reads marked as final, or else each client's last read if it came after all adds. Returns `None`
/// if all reads must be checked.
fn final_reads(calls: &[&Call], is_maelstrom: bool) -> Option<BTreeSet<usize>> {
    let reads = || calls.iter().enumerate().filter(|(_, it)| it.event.function == "read");
    let marked: BTreeSet<usize> = reads().filter(|it| it.1.is_final()).map(|it| it.0).collect();
    if !marked.is_empty() {
        return Some(marked);
    }
    let adds = calls.iter().filter(|it| it.event.function == "add" && it.ending() != Ending::Fail);
    let added = adds.map(|it| it.end.as_ref().map_or(it.order, |(_, order)| *order)).max();
    let after = reads().filter(|(_, it)| Some(it.order) > added);
    let last: BTreeMap<String, usize> = after.map(|(index, it)| (it.event.who(), index)).collect();
    is_maelstrom.then(|| last.into_values().collect())
}

/// The values that a final read may return, as sorted ranges: the adds acknowledged before the
/// first read, plus any subset of the other adds that did not fail. Fails with a verdict if this
/// exceeds the budget or the limit on ranges.
fn possible_sums(ops: &[CounterOp], mut steps: u64) -> Result<Vec<(i64, i64)>, Verdict> {
    let called = |op: &CounterOp| match op {
        CounterOp::Read { called, .. } => Some(*called),
        CounterOp::Add { .. } => None,
    };
    let first_read = ops.iter().filter_map(called).min().unwrap_or(u64::MAX);
    let (mut certain, mut optional) = (0i64, Vec::new());
    for op in ops {
        match *op {
            CounterOp::Add { amount, returned, outcome: Outcome::Ok, .. }
                if returned < first_read =>
            {
                certain = certain.saturating_add(amount);
            }
            CounterOp::Add { amount, outcome: Outcome::Ok | Outcome::Info, .. } => {
                optional.push(amount)
            }
            _ => {}
        }
    }
    // Add small amounts first, because they close gaps and keep the number of ranges low.
    optional.sort_unstable_by_key(|amount| amount.unsigned_abs());
    let mut sums = vec![(certain, certain)];
    for amount in optional {
        if sums.len() > RANGES_MAX {
            let reason = format!("the possible sums exceed the limit of {RANGES_MAX} ranges");
            return Err(Verdict::Full(reason));
        }
        steps = steps.checked_sub(sums.len() as u64).ok_or_else(|| {
            Verdict::Unknown(
                "the budget ran out while computing the possible sums; raise it with --budget"
                    .into(),
            )
        })?;
        let shift =
            |&(from, to): &(i64, i64)| (from.saturating_add(amount), to.saturating_add(amount));
        let shifted: Vec<(i64, i64)> = sums.iter().map(shift).collect();
        sums.extend(shifted);
        sums.sort();
        sums.dedup_by(|next, range| {
            let touches = next.0 <= range.1.saturating_add(1);
            range.1 = if touches { range.1.max(next.1) } else { range.1 };
            touches
        });
    }
    Ok(sums)
}

/// If `value` falls between two ranges, returns the nearest possible sums below and above it.
fn gap(sums: &[(i64, i64)], value: i64) -> Option<(i64, i64)> {
    let next = sums.partition_point(|(_, to)| *to < value);
    let (below, above) = (sums.get(next.checked_sub(1)?)?.1, sums.get(next)?.0);
    (value < above).then_some((below, above))
}
