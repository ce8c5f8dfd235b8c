//! Checks sets by comparing the added elements with the results of reads.

use super::{Numbers, add, kinds};
use crate::formats::Unreadable;
use crate::models::calls::Call;
use crate::models::{Consistency, Found, Judgement, Model, Question, Verdict};
use happens_before_consistency::tallies::{self, Add, Gap, Outcome, SetRead, set, set_full};
use std::collections::BTreeSet;

/// Checks the final read of a set.
pub fn final_read(calls: &[&Call]) -> Result<Judgement, Unreadable> {
    let (mut numbers, mut adds, mut last) = (Numbers::default(), Vec::new(), None);
    for call in calls {
        match (call.event.function.as_str(), call.answer()) {
            ("add" | "broadcast", _) => adds.push(add(call, &mut numbers)),
            ("read", Some(answer)) => {
                let found =
                    numbers.all(answer).ok_or_else(|| call.malformed_reply("a collection"))?;
                last = Some((found, call));
            }
            ("read", None) => {}
            _ => return Err(call.unsupported(Model::Set)),
        }
    }
    let Some((found, read)) = last else { return Ok(never_read(&adds)) };
    // An element whose add had not returned when the read began may be missing.
    for add in adds.iter_mut().filter(|add| add.returned >= read.order) {
        add.outcome = Outcome::Info;
    }
    let tally = set(&adds, &found);
    let table: [(&str, &str, &[i64], bool); 3] = [
        ("lost", "added but missing from the final read", &tally.lost, true),
        ("unexpected", "read but never added", &tally.unexpected, true),
        ("recovered", "read although the add was never acknowledged", &tally.recovered, false),
    ];
    let fine =
        format!("the final read found every acknowledged element ({} in all)", tally.ok.len());
    let mut judgement = kinds(&numbers, &table, fine);
    if let Verdict::Violated(found) = &mut judgement.verdict {
        found.at = Some(read.index());
    }
    judgement.assumed.push("only the final read counts".to_string());
    Ok(judgement)
}

/// The judgement for a set that was never read successfully. Jepsen also reports that as unknown.
fn never_read(adds: &[Add]) -> Judgement {
    if adds.iter().all(|add| add.outcome != Outcome::Ok) {
        return Judgement::default();
    }
    let reason = "no read succeeded, so nothing is known about the added elements; the run may \
                  have ended before its final read";
    Judgement { verdict: Verdict::Inconclusive(reason.to_string()), ..Judgement::default() }
}

/// Tracks each element through all reads. Reads may be stale unless linearizability is required.
pub fn every_read(calls: &[&Call], question: &Question) -> Result<Judgement, Unreadable> {
    let linearizable = question.consistency == Consistency::Linearizable;
    let (mut numbers, mut adds, mut reads) = (Numbers::default(), Vec::new(), Vec::new());
    for call in calls {
        match (call.event.function.as_str(), call.answer(), &call.end) {
            ("add" | "broadcast", ..) => adds.push(add(call, &mut numbers)),
            ("read", Some(answer), Some((_, returned))) => {
                let values =
                    numbers.all(answer).ok_or_else(|| call.malformed_reply("a collection"))?;
                reads.push(SetRead { called: call.order, returned: *returned, values });
            }
            ("read", ..) => {}
            _ => return Err(call.unsupported(Model::SetFull)),
        }
    }
    if reads.is_empty() {
        return Ok(never_read(&adds));
    }
    let mut unordered = Vec::new();
    if linearizable {
        // Failed adds had no effect.
        adds.retain(|add| add.outcome != Outcome::Fail);
        unordered = tallies::unordered(&adds, &reads);
    }
    let seen = set_full(&adds, &reads);
    let mut unread: BTreeSet<i64> = seen.lost.iter().copied().collect();
    for value in reads.iter().flat_map(|read| &read.values) {
        unread.remove(value);
    }
    let (unread, gone): (Vec<i64>, Vec<i64>) = seen.lost.iter().partition(|it| unread.contains(it));
    let later = "missing from a read that found a later element";
    let table: [(&str, &str, &[i64], bool); 7] = [
        ("lost", "read once but missing later", &gone, true),
        ("lost", "acknowledged but never read", &unread, true),
        ("duplicated", "repeated within one read", &seen.duplicated, true),
        ("unexpected", "read but never added", &seen.unexpected, true),
        ("stale", "missing from a read after being added", &seen.stale, linearizable),
        ("unordered", later, &unordered, true),
        ("never-read", "not confirmed by any read", &seen.never_read, false),
    ];
    let fine = format!(
        "every element that the reads can confirm stays in the set ({} in all)",
        seen.stable.len()
    );
    let mut judgement = kinds(&numbers, &table, fine);
    if seen.holds(linearizable).is_none() && unordered.is_empty() {
        judgement.verdict = match seen.never_read.is_empty() {
            true => Verdict::NothingToCheck,
            false => Verdict::Inconclusive(
                "no read succeeded after an add was acknowledged, so nothing is known about the \
                 added elements"
                    .to_string(),
            ),
        };
    }
    if !linearizable {
        let stale = "reads may be stale (--consistency linearizable forbids that)";
        judgement.assumed.push(stale.to_string());
    }
    Ok(judgement)
}

/// Checks that a read that sees a write also sees every write that completed before that one began.
pub fn comments(calls: &[&Call]) -> Result<Judgement, Unreadable> {
    let (mut numbers, mut adds) = (Numbers::default(), Vec::new());
    let (mut reads, mut read_positions) = (Vec::new(), Vec::new());
    for call in calls {
        match (call.event.function.as_str(), call.answer(), &call.end) {
            ("write" | "add", ..) => adds.push(add(call, &mut numbers)),
            ("read", Some(answer), Some((_, returned))) => {
                let values =
                    numbers.all(answer).ok_or_else(|| call.malformed_reply("a collection"))?;
                reads.push(SetRead { called: call.order, returned: *returned, values });
                read_positions.push(call.index());
            }
            ("read", ..) => {}
            _ => return Err(call.unsupported(Model::Comments)),
        }
    }
    let written: BTreeSet<i64> = adds.iter().map(|add| add.value).collect();
    for (read, at) in reads.iter().zip(&read_positions) {
        if let Some(value) = read.values.iter().find(|value| !written.contains(value)) {
            let sentence = format!("found {}, which nobody wrote", numbers.words(&[*value]));
            let found = Found { at: Some(*at), first: true, sentence, shrunk: vec![*at] };
            let (verdict, anomalies) = (Verdict::Violated(found), vec!["unexpected".to_string()]);
            return Ok(Judgement { verdict, anomalies, ..Judgement::default() });
        }
    }
    let gaps = tallies::new_gaps(&adds, &reads);
    let verdict = match gaps.first() {
        None if reads.is_empty() => Verdict::NothingToCheck,
        None => Verdict::Holds(
            "every read that sees a write also sees all writes that completed before it began"
                .into(),
        ),
        Some(Gap { read, found, missing }) => Verdict::Violated(Found {
            at: Some(read_positions[*read]),
            first: true,
            sentence: format!(
                "found {} but not {}, which had been written earlier",
                numbers.words(&[*found]),
                numbers.words(missing)
            ),
            shrunk: gaps.iter().map(|gap| read_positions[gap.read]).collect(),
        }),
    };
    let anomalies = gaps.first().map(|_| "missing".to_string()).into_iter().collect();
    Ok(Judgement { verdict, anomalies, ..Judgement::default() })
}
