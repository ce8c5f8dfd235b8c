//! Checks transactions on lists and registers, and describes their anomalies. They are written as
//! in Elle's workloads: `[[:append x 1] [:r x [1 2]]]` and `[[:w x 1] [:r x nil]]`.

use super::calls::{Call, Ending};
use super::names::Names;
use super::{Consistency, Found, Judgement, Model, Question, Verdict};
use crate::formats::{Event, Kind, Unreadable};
use crate::value::Value;
use happens_before_consistency::transactions::{
    self as elle, Anomaly, Because, Broken, Finding, History, Op, Outcome, Report, Step,
    Transaction,
};
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};

/// The maximum number of operations listed when a transaction is described.
const OPS_SHOWN: usize = 6;
/// The step budget for each isolation level other than the requested one.
const UNASKED_BUDGET: usize = 1_000_000;

/// Guesses the transactional model of these events, or returns `None` if they are not transactions.
pub fn guess(events: &[Event]) -> Option<Model> {
    let is_filled = |it: &Event| keyed_steps(&it.value).is_some_and(|it| it.1.list() != Some(&[]));
    if events.iter().all(|it| it.kind != Kind::Invoke || keyed_steps(&it.value).is_some())
        && events.iter().any(is_filled)
    {
        return Some(Model::MultiRegister);
    }
    let values = events.iter().filter_map(|it| micro(&it.value));
    let mut reads = None;
    for (function, _, value) in values.flatten() {
        match function {
            "append" => return Some(Model::ListAppend),
            "w" => return Some(Model::RwRegister),
            "read" | "write" => return Some(Model::MultiRegister),
            _ if matches!(value, Value::List(_)) => reads = Some(Model::ListAppend),
            _ => {}
        }
    }
    let transactions = || events.iter().any(|it| it.function == "txn");
    reads.or_else(|| transactions().then_some(Model::RwRegister))
}

/// The steps (micro-operations) of a transaction, or `None` if the value is not a transaction.
pub fn micro(value: &Value) -> Option<impl Iterator<Item = (&str, &Value, &Value)>> {
    let Value::List(ops) = value else { return None };
    ops.iter().all(|op| step(op).is_some()).then(|| ops.iter().filter_map(step))
}

/// The key and the steps of `[key [[:r x nil] [:w y 1]]]`, as independent workloads write them.
pub fn keyed_steps(value: &Value) -> Option<(&Value, &Value)> {
    value.pair().filter(|(_, steps)| micro(steps).is_some() && micro(value).is_none())
}

/// Rebuilds a transaction's invocation from its reply: the same steps, with nil for each read.
pub fn request_of(answer: &Value) -> Value {
    let blank = |step: &Value| match step.list() {
        Some([function, key, _]) if function.word() == Some("r") => {
            Value::List(vec![function.clone(), key.clone(), Value::Nil])
        }
        _ => step.clone(),
    };
    Value::List(answer.list().unwrap_or_default().iter().map(blank).collect())
}

/// Parses one step into its function, key and value.
pub fn step(op: &Value) -> Option<(&str, &Value, &Value)> {
    let Value::List(op) = op else { return None };
    let (function, key, value) = match op.as_slice() {
        [function, key, value] => (function.word()?, key, value),
        // The invocation of a read may omit the nil placeholder.
        [function, key] if matches!(function.word()?, "r" | "read") => {
            (function.word()?, key, &Value::Nil)
        }
        _ => return None,
    };
    let known = matches!(function, "append" | "r" | "w" | "read" | "write");
    known.then_some((function, key, value))
}

/// Checks transactions against the isolation level `wanted`.
pub fn judge(
    calls: &mut [Call],
    question: &Question,
    wanted: elle::Model,
) -> Result<Judgement, Unreadable> {
    let history = read(calls, question)?;
    let budget = usize::try_from(question.budget.steps).unwrap_or(usize::MAX);
    let budget = |model| if model == wanted { budget } else { budget.min(UNASKED_BUDGET) };
    let report = elle::check(&history, budget).map_err(|rule| broken(&rule, &history, calls))?;
    let mut judgement = Judgement {
        operations: calls.len(),
        steps: report.steps,
        anomalies: report.counts.iter().map(|(anomaly, _)| anomaly.name().to_string()).collect(),
        ruled_out: report.ruled_out.iter().map(|it| Consistency::Isolation(*it).name()).collect(),
        explanation: explain(&report, calls),
        cycles: cycles(&report, calls),
        example: examples(&report, calls).next(),
        ..Judgement::default()
    };
    judgement.verdict = verdict(&report, wanted);
    let assumed = [
        (question.model == Model::ListAppend, "lists start empty"),
        (true, "a transaction with an unknown outcome committed if another one saw its writes"),
        (question.origin.by_time, "times are positions in the merged history"),
    ];
    judgement.assumed = assumed.iter().filter(|it| it.0).map(|it| it.1.to_string()).collect();
    Ok(judgement)
}

fn verdict(report: &Report, wanted: elle::Model) -> Verdict {
    let names = |models: &[elle::Model]| {
        let names: Vec<&str> = models.iter().map(|model| model.name()).collect();
        names.join(", ")
    };
    let kinds: Vec<&str> = report.counts.iter().map(|(anomaly, _)| anomaly.name()).collect();
    let kinds = kinds.join(", ");
    let weakest = elle::weakest(&report.ruled_out);
    let not = names(&weakest);
    if !report.allows(wanted) {
        let allowed = match names(&strongest(report)).as_str() {
            "" => "every weaker level is ruled out too".to_string(),
            others => format!("not ruled out: {others}"),
        };
        let consequence = match weakest.contains(&wanted) {
            true => String::new(),
            false => format!(", and so not {}", wanted.name()),
        };
        let sentence = format!("{kinds}: not {not}{consequence}; {allowed}");
        return Verdict::Violated(Found { at: None, first: true, sentence, shrunk: Vec::new() });
    }
    if report.undecided_about(wanted) {
        if !report.undecided.iter().any(|anomaly| matches!(anomaly, Anomaly::Cycle(..))) {
            let reason = "no cycle rules it out, but the budget ran out while searching for an \
                 order of the writes; raise it with --budget";
            return Verdict::Unknown(reason.to_string());
        }
        let kinds: Vec<&str> = report.undecided.iter().map(|anomaly| anomaly.name()).collect();
        let kinds = kinds.join(", ");
        return Verdict::Unknown(format!("the budget ran out while searching for {kinds}"));
    }
    match (report.reads, kinds.is_empty()) {
        (0, _) => Verdict::NothingToCheck,
        (_, true) => Verdict::Holds("these reads show no anomaly".to_string()),
        (_, false) => Verdict::Holds(format!("{kinds} only rules out {not} and stronger levels")),
    }
}

/// The strongest models that are neither ruled out nor undecided.
fn strongest(report: &Report) -> Vec<elle::Model> {
    let allowed = || {
        elle::Model::ALL.into_iter().filter(|it| report.allows(*it) && !report.undecided_about(*it))
    };
    allowed().filter(|it| !allowed().any(|other| other.implies().contains(it))).collect()
}

/// Converts the transactions to a history for the consistency crate.
fn read(calls: &mut [Call], question: &Question) -> Result<History, Unreadable> {
    let Question { model, init, .. } = *question;
    let mut lanes = Lanes::after(calls);
    let mut history = History::default();
    let (mut keys, mut names) = (BTreeMap::<Value, u32>::new(), Names::default());
    for call in calls {
        let (outcome, value) = match (call.ending(), call.answer()) {
            (Ending::Ok, Some(answer)) => (Outcome::Ok, answer),
            (Ending::Fail, _) => (Outcome::Fail, &call.event.value),
            _ => (Outcome::Info, &call.event.value),
        };
        let mut ops = Vec::with_capacity(value.list().map_or_default(<[Value]>::len));
        for (function, key, value) in micro(value).ok_or_else(|| call.unsupported(model))? {
            let fresh = keys.len() as u32;
            let key = *keys.entry(key.clone()).or_insert_with_key(|key| {
                history.keys.push(key.name());
                fresh
            });
            if function == "w" && value == init && *init != Value::Nil {
                let reason = format!(
                    "{value} is written, but it is also the initial value; each value of a key \
                     must be unique"
                );
                return Err(Unreadable::new(call.event.place.line, reason));
            }
            let op = match (model, function) {
                (Model::RwRegister, "r")
                    if value == init || outcome != Outcome::Ok && *value == Value::Nil =>
                {
                    Some(Op::Read { key, value: None })
                }
                (Model::RwRegister, "r") => {
                    Some(Op::Read { key, value: Some(names.number(value)) })
                }
                _ => op(model, function, key, value, &mut names),
            };
            ops.push(op.ok_or_else(|| call.unsupported(model))?);
        }
        let (process, called, returned) = match question.origin.by_time {
            true => lanes.assign(call),
            false => (call.event.process, call.event.place.index as u64, call.index()),
        };
        history.processes.extend(call.event.name.clone().map(|name| (process, name)));
        history.transactions.push(Transaction { process, called, returned, outcome, ops });
        // Free the redundant request, so that the checker's many small allocations reuse its
        // memory.
        if call.answer().is_some_and(|answer| request_of(answer) == call.event.value) {
            (call.event.value, call.is_request_freed) = (Value::Nil, true);
        }
    }
    history.values = names.words();
    Ok(history)
}

/// Assigns processes to transactions that are ordered by time. With coarse timestamps, two
/// transactions of one process can overlap, and the later one then moves to a new process.
struct Lanes {
    /// For each process in the file: the process number now assigned to it, and its last return.
    current: BTreeMap<u64, (u64, Option<u64>)>,
    fresh: u64,
}

impl Lanes {
    fn after(calls: &[Call]) -> Lanes {
        let fresh = calls.iter().map(|call| call.event.process + 1).max().unwrap_or(0);
        Lanes { current: BTreeMap::new(), fresh }
    }

    /// Returns the process, call time and return time for the next transaction.
    fn assign(&mut self, call: &Call) -> (u64, u64, u64) {
        let own = call.event.process;
        let (process, last) = self.current.entry(own).or_insert((own, None));
        if *last > Some(call.order) {
            *process = self.fresh;
            self.fresh += 1;
        }
        let returned = call.end.as_ref().map_or(call.order, |(_, order)| *order);
        *last = Some(returned);
        (*process, call.order, returned)
    }
}

fn op(model: Model, function: &str, key: u32, value: &Value, names: &mut Names) -> Option<Op> {
    let mut number = |value: &Value| (*value != Value::Nil).then(|| names.number(value));
    match (model, function, value) {
        (Model::ListAppend, "append", _) => Some(Op::Append { key, value: number(value)? }),
        (Model::ListAppend, "r", Value::Nil) => Some(Op::List { key, values: Vec::new() }),
        (Model::ListAppend, "r", Value::List(values)) => {
            let values = values.iter().map(&mut number).collect::<Option<_>>()?;
            Some(Op::List { key, values })
        }
        (Model::RwRegister, "w", _) => Some(Op::Write { key, value: number(value)? }),
        _ => None,
    }
}

/// The error for a history that breaks a precondition of the checker, naming the transactions.
fn broken(rule: &Broken, history: &History, calls: &[Call]) -> Unreadable {
    let (first, second) = rule.transactions;
    let [first, second] = [first, second].map(|it| &calls[it as usize].event.place);
    let mut reason = format!("{}, but this history breaks that rule", rule.rule.text());
    if let (Some(key), Some(value)) = (rule.key, rule.value) {
        let key = history.keys.get(key as usize).map_or("?", String::as_str);
        let value = history.values.get(&value).cloned().unwrap_or_else(|| value.to_string());
        reason = format!("{}, but {value} is written to {key} twice", rule.rule.text());
    }
    if first != second {
        reason = format!("{reason} (the other transaction is on line {})", first.line);
    }
    Unreadable::new(second.line, reason)
}

/// One instance of a transactional anomaly.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Example {
    /// The anomaly's name, and how often it was found: "G1a (2 found):".
    pub heading: String,
    /// Sentences that explain the anomaly.
    pub sentences: Vec<String>,
    /// The transactions that the sentences name, each with its line or the index of its record.
    pub transactions: Vec<(String, usize)>,
}

/// An example of each anomaly.
fn examples(report: &Report, calls: &[Call]) -> impl Iterator<Item = Example> {
    report.counts.iter().filter_map(|(anomaly, count)| {
        let Finding { transactions, lines, .. } = report.finding(*anomaly)?;
        let heading = match anomaly {
            Anomaly::Cycle(..) | Anomaly::NoSerialOrder(_) | Anomaly::NoSnapshotOrder(_) => {
                format!("{}:", anomaly.name())
            }
            _ => format!("{} ({count} found):", anomaly.name()),
        };
        let named = |it: &u32| (format!("T{}", it + 1), calls[*it as usize].place().index);
        let transactions = BTreeSet::from_iter(transactions).into_iter().map(named).collect();
        Some(Example { heading, sentences: lines.clone(), transactions })
    })
}

/// Formats the examples, followed by a line that identifies each transaction they mention.
fn explain(report: &Report, calls: &[Call]) -> Vec<String> {
    let mut lines = Vec::new();
    for Example { heading, sentences, .. } in examples(report, calls) {
        lines.push(heading);
        lines.extend(sentences.iter().map(|sentence| format!("  {sentence}")));
    }
    let found = report.counts.iter().filter_map(|(anomaly, _)| report.finding(*anomaly));
    let named: BTreeSet<u32> = found.flat_map(|it| it.transactions.iter().copied()).collect();
    for it in named {
        let call = &calls[it as usize];
        let (process, place) = (call.event.who(), call.place());
        let ops = shown(call.answer().unwrap_or(&call.event.value));
        lines
            .push(format!("T{} is the transaction of process {process} at {place}: {ops}", it + 1));
    }
    lines
}

/// A cycle of transactions: each comes before the next, and the last before the first.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify), tsify(type_prefix = "History"))]
pub struct Cycle {
    /// The name of the anomaly.
    pub anomaly: &'static str,
    /// Its transactions, in order.
    pub transactions: Vec<Member>,
}

/// A transaction in a cycle, with the reason why it must precede the next one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify), tsify(type_prefix = "History"))]
pub struct Member {
    /// The transaction's name: T1, T2, ... in order of invocation.
    pub name: String,
    /// The line or record index of its completion, or of its invocation if it has none.
    pub at: u64,
    /// The process that ran it.
    pub process: String,
    /// Its first few operations, as text.
    pub operations: String,
    /// The type of the edge to the next transaction: ww, wr, rw, process, or rt for real time.
    pub edge: &'static str,
    /// A sentence that explains the edge.
    pub reason: String,
}

/// The first cycle of each kind.
fn cycles(report: &Report, calls: &[Call]) -> Vec<Cycle> {
    let first = report.counts.iter().filter_map(|(anomaly, _)| report.finding(*anomaly));
    let member = |(step, reason): (&Step, &String)| {
        let call = &calls[step.from as usize];
        Member {
            name: format!("T{}", u64::from(step.from) + 1),
            at: call.index(),
            process: call.event.who(),
            operations: shown(call.answer().unwrap_or(&call.event.value)),
            edge: match step.because {
                Because::Overwrote { .. } => "ww",
                Because::Observed { .. } => "wr",
                Because::Missed { .. } => "rw",
                Because::Process => "process",
                Because::RealTime => "rt",
            },
            reason: reason.clone(),
        }
    };
    let cycle = |found: &Finding| Cycle {
        anomaly: found.anomaly.name(),
        transactions: found.cycle.iter().zip(&found.lines).map(member).collect(),
    };
    first.filter(|found| !found.cycle.is_empty()).map(cycle).collect()
}

/// Formats the first few operations of a transaction.
fn shown(value: &Value) -> String {
    let Value::List(ops) = value else { return value.to_string() };
    let words = |op: &Value| match step(op) {
        Some((function, key, value)) => format!("[{function} {key:#} {value}]"),
        None => op.to_string(),
    };
    let mut words: Vec<String> = ops.iter().take(OPS_SHOWN).map(words).collect();
    if ops.len() > OPS_SHOWN {
        words.push(format!("and {} more", ops.len() - OPS_SHOWN));
    }
    words.join(" ")
}
