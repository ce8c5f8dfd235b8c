//! Checks single-key reads and writes against models weaker than linearizability: sequential and
//! causal consistency, PRAM and the session guarantees.

use super::calls::{Call, Ending};
use super::keyed::{Keyed, KeyedInput, assumed, separate};
use super::names::Names;
use super::{Consistency, Found, Judgement, Model, Question, Verdict};
use crate::formats::Unreadable;
use crate::value::Value;
use happens_before_consistency::causal::{self, Action, History, Op};
use happens_before_consistency::linear::{self, Budget, Register, RegisterInput, RegisterOutput};
use std::collections::{BTreeMap, BTreeSet};

/// The step budget for each model other than the requested one: a base plus an amount per
/// operation.
const UNASKED_BUDGET: usize = 1_000_000;
const UNASKED_PER_OP: usize = 100;

/// Checks reads and writes against the consistency model `wanted`.
pub fn judge(
    calls: &mut [Call],
    question: &Question,
    wanted: causal::Model,
) -> Result<Judgement, Unreadable> {
    let keyed = separate(calls);
    let (history, kept) = read(calls, question)?;
    let budget = usize::try_from(question.budget.steps).unwrap_or(usize::MAX);
    let is_linearizable = !question.origin.by_time && is_linearizable(&history, &kept);
    let unasked = UNASKED_BUDGET.saturating_add(history.ops.len().saturating_mul(UNASKED_PER_OP));
    let budget_of = |model| match wanted {
        _ if is_linearizable => 0,
        // Any weaker model may refute sequential consistency.
        causal::Model::Sequential => budget,
        _ if model == wanted || model == causal::Model::Causal => budget,
        _ => budget.min(unasked),
    };
    let report = causal::check_each(&history, budget_of).map_err(|twice| {
        let [first, second] = [twice.ops.0, twice.ops.1].map(|it| &kept[it as usize].event);
        let (value, line) = (&second.value, first.place.line);
        let reason = format!(
            "each value must be written to a key at most once, but {value} is also written on \
             line {line}; --consistency linearizable does not need unique values"
        );
        Unreadable::new(second.place.line, reason)
    })?;
    let violated =
        |model: &causal::Model| matches!(report.verdict(*model), causal::Verdict::Violated(_));
    let ruled_out = causal::Model::ALL.iter().filter(|model| violated(model));
    let mut judgement = Judgement {
        operations: history.ops.len(),
        ruled_out: ruled_out.map(|model| Consistency::Views(*model).name()).collect(),
        assumed: assumed(keyed),
        ..Judgement::default()
    };
    judgement.assumed.push("failed operations had no effect".to_string());
    let verdict = if is_linearizable { &causal::Verdict::Holds } else { report.verdict(wanted) };
    judgement.verdict = match verdict {
        causal::Verdict::Holds if report.reads == 0 => Verdict::NothingToCheck,
        causal::Verdict::Holds => {
            Verdict::Holds("every process has a valid view that explains its reads".to_string())
        }
        causal::Verdict::Unknown => {
            judgement.steps = question.budget.steps;
            Verdict::Unknown("the search budget ran out; raise it with --budget".to_string())
        }
        causal::Verdict::Violated(found) => {
            judgement.anomalies.push(found.pattern.name().to_string());
            let remaining = shrink(&history, wanted, budget);
            let shrunk: BTreeSet<u64> = remaining.into_iter().map(|op| kept[op].index()).collect();
            let (sentence, shrunk) = (found.sentence.clone(), shrunk.into_iter().collect());
            Verdict::Violated(Found { at: None, first: true, sentence, shrunk })
        }
    };
    Ok(judgement)
}

/// Whether the history is known to be linearizable, which implies every model here. With unique
/// values that only takes a sort, whereas the weaker models cost operations times processes.
fn is_linearizable(history: &History, calls: &[&Call]) -> bool {
    let mut timed = linear::History::new();
    for (op, call) in history.ops.iter().zip(calls) {
        let (input, output) = match op.action {
            Action::Write(value) => (RegisterInput::Write(Some(value)), RegisterOutput::Done),
            Action::Read(value) => (RegisterInput::Read, RegisterOutput::Value(value)),
        };
        let key = Some(Value::Int(op.key.into()));
        let operation = timed.call(call.event.process, call.order, 0, KeyedInput { key, input });
        if let Some((_, returned)) = &call.end
            && timed.returns(operation, *returned, 0, output).is_err()
        {
            return false;
        }
    }
    let budget = Budget { steps: 0, explanation_steps: 0, ..Budget::default() };
    linear::check(Keyed(Register { start: None }), timed, budget) == linear::Verdict::Linearizable
}

/// Longer histories are not shrunk, because trying to remove each operation takes a full check.
const SHRUNK_MAX: usize = 400;
/// The step budget for each check while shrinking.
const SHRUNK_BUDGET: usize = 20_000;

/// Shrinks a violation by removing operations one at a time for as long as it remains a violation.
/// Returns the remaining operations, or nothing if the history is too long to shrink.
fn shrink(history: &History, wanted: causal::Model, budget: usize) -> Vec<usize> {
    let mut remaining: Vec<usize> = (0..history.ops.len()).collect();
    if remaining.len() > SHRUNK_MAX {
        return Vec::new();
    }
    let is_bad = |remaining: &[usize]| {
        let ops = remaining.iter().map(|&op| history.ops[op]).collect();
        let budget = budget.min(SHRUNK_BUDGET);
        let report = causal::check(&History { ops, ..History::default() }, budget);
        report.is_ok_and(|it| matches!(it.verdict(wanted), causal::Verdict::Violated(_)))
    };
    // Keep any write whose value is still read. Removing it would create a spurious violation.
    let is_read = |op: usize, remaining: &[usize]| {
        let Op { key, action: Action::Write(value), .. } = history.ops[op] else { return false };
        let reads = |&other: &usize| {
            let Op { key: read, action, .. } = history.ops[other];
            read == key && action == Action::Read(Some(value))
        };
        remaining.iter().any(reads)
    };
    for op in (0..remaining.len()).rev().chain(0..remaining.len()) {
        let without: Vec<usize> = remaining.iter().copied().filter(|&other| other != op).collect();
        if without.len() < remaining.len() && !is_read(op, &without) && is_bad(&without) {
            remaining = without;
        }
    }
    remaining
}

/// Converts the relevant reads and writes to a history, and returns the call behind each one.
fn read<'a>(
    calls: &'a [Call],
    question: &Question,
) -> Result<(History, Vec<&'a Call>), Unreadable> {
    let mut history = History::default();
    let mut kept: Vec<&Call> = Vec::new();
    let (mut keys, mut names) = (BTreeMap::<Value, u32>::new(), Names::default());
    let mut gone: BTreeMap<u64, usize> = BTreeMap::new();
    for call in calls {
        let (process, who, line) = (call.event.process, call.event.who(), call.event.place.line);
        if let Some(since) = gone.get(&process) {
            let reason = format!(
                "process {who} continues although its operation on line {since} never returned; \
                 later operations must use a new process"
            );
            return Err(Unreadable::new(line, reason));
        }
        if call.ending() == Ending::Unknown {
            gone.insert(process, line);
        }
        let Some((key, action)) = meaning(call, question, &mut names)? else { continue };
        let fresh = keys.len() as u32;
        let key = *keys.entry(key).or_insert_with_key(|key| {
            let name = if *key == Value::Nil { "the register".to_string() } else { key.name() };
            history.keys.push(name);
            fresh
        });
        let process = u32::try_from(process)
            .map_err(|_| Unreadable::new(line, "a process number cannot exceed 4294967295"))?;
        history.ops.push(Op { process, key, action });
        history.places.push(call.place().to_string());
        history.processes.extend(call.event.name.clone().map(|name| (process, name)));
        kept.push(call);
    }
    history.values = names.words();
    Ok((history, kept))
}

/// Translates a call to a key and an action. Returns `None` if it failed or is an unanswered read.
fn meaning(
    call: &Call,
    question: &Question,
    names: &mut Names,
) -> Result<Option<(Value, Action)>, Unreadable> {
    let (function, asked) = call.asked();
    let key = call.event.key.clone().unwrap_or(Value::Nil);
    let wrong = |reason: String| Unreadable::new(call.event.place.line, reason);
    // In a key-value store, nil also stands for a key that has not been written.
    let initial = |value: &Value| {
        value == question.init || question.model == Model::Kv && *value == Value::Nil
    };
    match function {
        "read" | "get" => {
            let seen = |value: &Value| (!initial(value)).then(|| names.number(value));
            Ok(call.answer().map(seen).map(|seen| (key, Action::Read(seen))))
        }
        "write" | "put" if initial(asked) => Err(wrong(format!(
            "{asked} is written, but it is also the initial value; each value of a key must \
                 be unique"
        ))),
        "write" | "put" => {
            let write = Action::Write(names.number(asked));
            Ok((call.ending() != Ending::Fail).then_some((key, write)))
        }
        _ => Err(wrong(format!(
            "this consistency model covers only reads and writes, not {function}"
        ))),
    }
}
