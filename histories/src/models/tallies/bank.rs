//! Checks the bank workload, which transfers amounts between accounts.

use super::Numbers;
use crate::formats::Unreadable;
use crate::models::calls::{Call, Ending};
use crate::models::{Found, Judgement, Model, Question, Verdict};
use crate::value::Value;
use happens_before_consistency::tallies::{self, Imbalance};
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// The accounts that one read found, each with its balance.
type Balances = Vec<(i64, Option<i64>)>;

const OVERDRAFTS: &str = "Jepsen's bank test allows overdrafts if it is run with \
    :negative-balances? true; to check only the total, use --allow-negative-balances";

/// Checks that every read finds the same total and, unless overdrafts are allowed, no negative
/// balance.
pub fn bank(calls: &[&Call], question: &Question) -> Result<Judgement, Unreadable> {
    let (mut numbers, mut reads, mut read_calls) = (Numbers::default(), Vec::new(), Vec::new());
    for call in calls {
        match (call.event.function.as_str(), call.answer()) {
            ("transfer", _) | ("read", None) => {}
            ("read", Some(answer)) => {
                let found = balances(answer, &mut numbers);
                reads.push(found.ok_or_else(|| call.malformed_reply("balances by account"))?);
                read_calls.push(*call);
            }
            _ => return Err(call.unsupported(Model::Bank)),
        }
    }
    let Some((reference, source)) = reference(calls, &reads, &read_calls) else {
        return Ok(Judgement::default());
    };
    let total = question.init.int().unwrap_or_else(|| sum(&reads[reference]));
    // The checker takes the list of accounts from the first read that it is given.
    reads.swap(0, reference);
    read_calls.swap(0, reference);
    let mut wrong = tallies::bank(&reads, Some(total));
    wrong.sort_by_key(|(read, _)| read_calls[*read].order);
    let is_overdraft = |(_, what): &(usize, Imbalance)| matches!(what, Imbalance::NegativeValue(_));
    let allows_overdrafts = question.rules.allow_negative_balances;
    wrong.retain(|it| !(allows_overdrafts && is_overdraft(it)));
    let mut judgement = Judgement::default();
    let words = |what: &Imbalance| match what {
        Imbalance::UnexpectedKey(account) => (
            "unexpected-key",
            format!("the read found an unexpected account {}", numbers.words(&[*account])),
        ),
        Imbalance::NilBalance(account) => {
            ("nil-balance", format!("account {} has no balance", numbers.words(&[*account])))
        }
        Imbalance::WrongTotal(sum) => {
            ("wrong-total", format!("the balances add up to {sum} instead of {total}"))
        }
        Imbalance::NegativeValue(account) => (
            "negative-value",
            format!("account {} has a negative balance", numbers.words(&[*account])),
        ),
    };
    judgement.verdict = match wrong.first() {
        None if allows_overdrafts => Verdict::Holds("every read finds the same total".to_string()),
        None => {
            Verdict::Holds("every read finds the same total and no negative balance".to_string())
        }
        Some((read, what)) => {
            let mut kinds: Vec<String> =
                wrong.iter().map(|(_, what)| words(what).0.to_string()).collect();
            kinds.sort_unstable();
            kinds.dedup();
            judgement.anomalies = kinds;
            let (at, sentence) = (Some(read_calls[*read].index()), words(what).1);
            let shrunk = wrong.iter().map(|(read, _)| read_calls[*read].index()).collect();
            Verdict::Violated(Found { at, first: true, sentence, shrunk })
        }
    };
    if wrong.iter().any(is_overdraft) {
        judgement.explanation.push(OVERDRAFTS.to_string());
    }
    judgement.assumed.push(match question.init.int() {
        Some(_) => format!("the total is {total}"),
        None => format!("the total is {total}, {source} (use --init to set another)"),
    });
    judgement.assumed.extend(allows_overdrafts.then(|| "balances may be negative".to_string()));
    Ok(judgement)
}

fn sum(read: &Balances) -> i64 {
    read.iter().filter_map(|(_, balance)| *balance).fold(0, i64::saturating_add)
}

/// The read that shows the true accounts and total, and why it was chosen. A read that returned
/// before any transfer began cannot have seen half of one. Without such a read, the first of those
/// with the most common total and number of accounts is taken.
fn reference(calls: &[&Call], reads: &[Balances], read_calls: &[&Call]) -> Option<(usize, String)> {
    let is_transfer = |it: &&&Call| it.event.function == "transfer" && it.ending() != Ending::Fail;
    let first_transfer = calls.iter().find(is_transfer).map(|call| call.order);
    let returned = read_calls.first()?.end.as_ref().map(|(_, order)| *order);
    if returned < first_transfer {
        return Some((0, "as read before the first transfer".to_string()));
    }
    let mut kinds = BTreeMap::new();
    for (index, read) in reads.iter().enumerate() {
        kinds.entry((sum(read), read.len())).or_insert((0, Reverse(index))).0 += 1;
    }
    let (count, Reverse(first)): (usize, _) = kinds.into_values().max()?;
    let source = match count == reads.len() {
        true => "as in every read".to_string(),
        false => format!("as in {count} of {} reads", reads.len()),
    };
    Some((first, source))
}

/// Parses the result of a read: a map of balances, a list of [account balance] pairs, or a list of
/// bare balances.
fn balances(answer: &Value, numbers: &mut Numbers) -> Option<Balances> {
    let mut balance = |account: &Value, balance: &Value| {
        // JSON keys are always strings, so accounts are compared by name.
        let account = numbers.of(&Value::Symbol(account.name()));
        (*balance == Value::Nil || balance.int().is_some()).then_some((account, balance.int()))
    };
    if let Some(entries) = answer.entries() {
        return entries.iter().map(|(account, amount)| balance(account, amount)).collect();
    }
    let listed = |(index, it): (i64, &Value)| match it.pair() {
        Some((account, amount)) => balance(account, amount),
        None => balance(&Value::Int(index), it),
    };
    (0..).zip(answer.list()?).map(listed).collect()
}
