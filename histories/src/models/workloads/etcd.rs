//! The requests and responses of etcd's robustness tests, as their reports store them in JSON.

mod revisions;
mod store;
#[cfg(test)]
mod tests;

use crate::case::Judged;
use crate::formats::Unreadable;
use crate::models::calls::{Call, Ending};
use crate::models::objects::history;
use crate::models::{Judgement, Opened, Verdict};
use crate::question::Asked;
use crate::value::Value;
use happens_before_consistency::linear::{self, Budget, History, Progress, Search};
use revisions::Evidence;
use store::{Condition, Entry, Input, Outcome, Request, Response, Step, Store};

const FUNCTIONS: &str = "range, txn, leaseGrant, leaseRevoke, compact and defragment, with the \
                         fields that etcd's robustness tests record";

/// The step budget for a first search that lets timed-out writes take any revision. That search
/// explains a violation better, but its cost grows exponentially.
const FIRST_SEARCH_STEPS: u64 = 20_000;

/// Prepares a linearizability check of the operations.
pub fn open(calls: Vec<Call>, asked: &Asked) -> Result<Opened, Unreadable> {
    let counts = |index: &usize| calls[*index].ending() != Ending::Fail;
    let judged: Vec<usize> = (0..calls.len()).filter(counts).collect();
    let history = history(judged.iter().map(|&index| &calls[index]), |call| {
        let request =
            request(call.asked()).ok_or_else(|| call.unsupported_by("etcd", FUNCTIONS))?;
        let unfit = || call.malformed_reply("etcd's response to that request");
        let response = call.answer().map(|answer| response(&request, answer).ok_or_else(unfit));
        let response = response.transpose()?;
        Ok((Input { request, limit: None }, response))
    })?;
    let evidence = Evidence::of(&history);
    let foreign = evidence.foreign_revision();
    if let Some(revision) = foreign.filter(|_| asked.origin.is_one_client || is_one_client(&calls))
    {
        let verdict = Verdict::Inconclusive(format!(
            "these are the operations of one client, but revision {revision} shows that other \
             clients wrote too; pass the whole folder of the report"
        ));
        let judgement = Judgement { verdict, operations: judged.len(), ..Judgement::default() };
        return Ok(Opened::settled(calls, judgement));
    }
    let mut assumed = vec![
        "the store is empty at revision 1, and the history includes all of its clients".to_string(),
        "a request that ended with an error may take effect late or never".to_string(),
        "reads at a given revision are not checked, but show when such requests took effect"
            .to_string(),
    ];
    assumed.extend(foreign.map(|revision| {
        format!("no client's file is missing, although no operation here made revision {revision}")
    }));
    let limited = evidence.limit_open_writes(&history);
    let case = search(history, limited, asked.budget, assumed);
    Ok(Opened { calls, judged, case: Box::new(case) })
}

/// Searches the original history, and falls back to its `limited` form if a short first search does
/// not decide it.
fn search(
    history: History<Input, Response>,
    limited: Option<(Store, History<Input, Response>)>,
    budget: Budget,
    assumed: Vec<String>,
) -> Judged<Store> {
    let Some((store, limited)) = limited else {
        return Judged::new(Search::new(Store::default(), history, budget), assumed);
    };
    let steps = budget.steps.min(FIRST_SEARCH_STEPS);
    let mut first = Search::new(Store::default(), history, Budget { steps, ..budget });
    while let Progress::Working { .. } = first.advance(u64::MAX) {}
    if !matches!(first.verdict(), Some(linear::Verdict::Unknown { .. })) {
        return Judged::new(first, assumed);
    }
    let budget = Budget { explanation_steps: 0, ..budget };
    Judged::new(Search::new(store, limited, budget), assumed).without_shrinking()
}

/// Whether the operations look like one client's share of a larger test: they come one after
/// another, and their `ClientId`s, which a test counts from 0, do not include 0.
fn is_one_client(calls: &[Call]) -> bool {
    let has_returned =
        |two: &[Call]| two[0].end.as_ref().is_none_or(|it| it.0.stamp <= two[1].event.stamp);
    calls.windows(2).all(has_returned) && calls.iter().all(|call| call.event.who() != "0")
}

/// Reads an integer field. A missing field is 0, Go's zero value.
fn number(record: &Value, name: &str) -> Option<i64> {
    record.get(name).map_or(Some(0), Value::int)
}

fn text(record: &Value, name: &str) -> Option<String> {
    record.get(name).map_or(Some(""), Value::word).map(str::to_string)
}

/// Converts each element of a slice field. Go writes an empty slice as null.
fn each<T>(record: &Value, name: &str, convert: impl Fn(&Value) -> Option<T>) -> Option<Vec<T>> {
    match record.get(name) {
        None | Some(Value::Nil) => Some(Vec::new()),
        Some(values) => values.list()?.iter().map(convert).collect(),
    }
}

/// Reads a field that must hold an object.
fn part<'a>(record: &'a Value, name: &str) -> Option<&'a Value> {
    record.get(name).filter(|part| part.entries().is_some())
}

/// The stored value of a record. Long values are recorded as their hashes.
fn stored(record: &Value) -> Option<Value> {
    let value = part(record, "Value")?;
    match number(value, "Hash")? {
        0 => text(value, "Value").map(Value::Text),
        hash => Some(Value::Symbol(format!("hash:{hash}"))),
    }
}

fn request((function, input): (&str, &Value)) -> Option<Request> {
    Some(match function {
        "range" => match part(input, "Range")? {
            options if number(options, "Revision")? == 0 => Request::Range(range(options)?),
            _ => Request::Unchecked("range at a revision"),
        },
        "txn" => {
            let txn = part(input, "Txn")?;
            Request::Txn {
                conditions: each(txn, "Conditions", condition)?,
                then: each(txn, "OperationsOnSuccess", step)?,
                otherwise: each(txn, "OperationsOnFailure", step)?,
            }
        }
        "leaseGrant" => Request::Grant(number(part(input, "LeaseGrant")?, "LeaseID")?),
        "leaseRevoke" => Request::Revoke(number(part(input, "LeaseRevoke")?, "LeaseID")?),
        "compact" => Request::Unchecked("compact"),
        "defragment" => Request::Unchecked("defragment"),
        _ => return None,
    })
}

fn range(options: &Value) -> Option<Step> {
    let start = options.get("Start")?.word()?.to_string();
    let limit = usize::try_from(number(options, "Limit")?).ok()?;
    Some(Step::Range { start, end: text(options, "End")?, limit })
}

fn condition(condition: &Value) -> Option<Condition> {
    let key = text(condition, "Key")?;
    Some(match number(condition, "ExpectedVersion")? {
        0 => Condition::Revision(key, number(condition, "ExpectedRevision")?),
        version => Condition::Version(key, version),
    })
}

fn step(step: &Value) -> Option<Step> {
    match step.get("Type")?.word()? {
        "range-operation" => range(part(step, "Range")?),
        "put-operation" => {
            let put = part(step, "Put")?;
            Some(Step::Put {
                key: text(put, "Key")?,
                value: stored(put)?,
                lease: number(put, "LeaseID")?,
            })
        }
        "delete-operation" => Some(Step::Delete(text(part(step, "Delete")?, "Key")?)),
        _ => None,
    }
}

fn response(request: &Request, output: &Value) -> Option<Response> {
    let revision = number(output, "Revision")?;
    match request {
        Request::Range(_) => {
            let outcomes = vec![outcome(part(output, "Range")?)?];
            Some(Response { revision, outcomes, ..Response::default() })
        }
        Request::Txn { then, otherwise, .. } => {
            let txn = part(output, "Txn")?;
            let failed = txn.get("Failure") == Some(&Value::Bool(true));
            let outcomes = each(txn, "Results", outcome)?;
            let steps = if failed { otherwise } else { then };
            let response = Response { revision, failed, outcomes, earlier: Vec::new() };
            (response.outcomes.len() == steps.len()).then_some(response)
        }
        // The revision in these responses is not linearizable.
        Request::Grant(_) | Request::Revoke(_) => Some(Response::default()),
        Request::Unchecked(_) => {
            let found = part(output, "Range").and_then(outcome).unwrap_or_default();
            Some(Response { earlier: found.entries, ..Response::default() })
        }
    }
}

fn outcome(result: &Value) -> Option<Outcome> {
    let entry = |it: &Value| {
        let (revision, version) = (number(it, "ModRevision")?, number(it, "Version")?);
        Some((text(it, "Key")?, Entry { value: stored(it)?, revision, version, lease: 0 }))
    };
    let (count, deleted) = (number(result, "Count")?, number(result, "Deleted")?);
    Some(Outcome { entries: each(result, "KVs", entry)?, count, deleted })
}
