//! The clients' history, and what the history checker says about it.

use crate::client::Entry;
use crate::declare::{Config, Workload};
use crate::message::{hash, short};
use crate::request::{Ending, Request};
use happens_before::chunks::Chunked;
use happens_before::process::NodeId;
use happens_before::run::seconds;
use happens_before::world::EventId;
use happens_before_histories::{Example, Format, Model, Options, Report, check_with_example};
use std::cell::RefCell;
use std::fmt::Write;
use std::rc::Rc;

/// The steps that the checker may take in a run of JavaScript, where it must not block a page for long.
const STEPS_IN_PAGE: u64 = 5_000_000;

/// A line of the history: the start or the end of an operation.
#[derive(Clone)]
pub struct Line {
    pub entry: Entry,
    pub client: NodeId,
    pub time_us: u64,
    /// When the operation started.
    pub called_us: u64,
    /// The event at which the client sent the request, or got the reply.
    pub event: EventId,
}

impl Line {
    /// Whether it ends a compare-and-set that has found another value, or none.
    pub fn is_refused_cas(&self) -> bool {
        let is_refusal =
            |it: &Ending| matches!(it, Ending::Fail(_)) && it.is_handled(&self.entry.request);
        self.entry.ending.as_ref().is_some_and(is_refusal)
    }
}

pub type History = Chunked<Line>;

/// A line of the history in Jepsen's terms.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Operation {
    /// Nanoseconds since the start of the test.
    pub time_ns: u64,
    /// The client's process number.
    pub process: u64,
    /// `invoke`, `ok`, `fail` or `info`.
    pub kind: &'static str,
    /// The function, such as `read`.
    pub function: &'static str,
    /// The value, as JSON.
    pub value: String,
    /// The error code with which it failed.
    pub error: Option<i64>,
    /// Whether it is one of the final reads.
    pub is_final: bool,
}

impl Operation {
    pub(crate) fn of(Line { entry, time_us, .. }: &Line) -> Operation {
        let (kind, result, error) = match &entry.ending {
            None => ("invoke", None, None),
            Some(Ending::Ok(result)) => ("ok", Some(&**result), None),
            Some(Ending::Fail(code)) => ("fail", None, Some(*code)),
            Some(Ending::Info) => ("info", None, None),
        };
        let (function, value) = entry.request.in_history(result);
        let (time_ns, process, is_final) = (time_us * 1_000, entry.process, entry.is_final);
        Operation { time_ns, process, kind, function, value, error, is_final }
    }
}

/// The history in Jepsen's form, with one JSON object per line.
pub fn json(history: &History) -> String {
    let mut text = String::new();
    for (index, operation) in history.iter().map(Operation::of).enumerate() {
        let Operation { time_ns, process, kind, function, value, is_final, .. } = operation;
        let last = if is_final { r#","final?":true"# } else { "" };
        let _ = writeln!(
            text,
            r#"{{"index":{index},"time":{time_ns},"process":{process},"type":"{kind}","f":"{function}","value":{value}{last}}}"#
        );
    }
    text
}

type Checked = Result<(Rc<Report>, Option<Rc<Example>>), String>;

thread_local! {
    /// The latest verdict, by the hash of its question. Every seek past the end asks it again.
    static LATEST: RefCell<Option<(u64, Checked)>> = const { RefCell::new(None) };
}

/// The checker's report, or the reason why it cannot read the history.
pub fn judge(history: &History, config: &Config, may_be_in_page: bool) -> Checked {
    let model = match config.workload {
        // The checker recognises these two by their operations.
        Workload::Echo | Workload::Kafka => None,
        Workload::UniqueIds => Some(Model::UniqueIds),
        Workload::Broadcast | Workload::GSet => Some(Model::SetFull),
        Workload::GCounter | Workload::PnCounter => Some(Model::Counter),
        Workload::LinKv => Some(Model::CasRegister),
        Workload::TxnRwRegister => Some(Model::RwRegister),
        Workload::TxnListAppend => Some(Model::ListAppend),
    };
    let consistency =
        config.consistency.parse().ok().filter(|_| config.workload.has_transactions());
    let mut options =
        Options { format: Some(Format::Json), model, consistency, ..Options::default() };
    if may_be_in_page {
        options.steps = options.steps.min(STEPS_IN_PAGE);
    }
    let text = json(history);
    let key = hash(&(&text, config.workload.word(), config.consistency, options.steps));
    LATEST.with_borrow_mut(|latest| {
        latest.take_if(|(known, _)| *known != key);
        let run = || match check_with_example(&text, &options) {
            Ok((report, example)) => Ok((Rc::new(report), example.map(Rc::new))),
            Err(wrong) => Err(wrong.reason),
        };
        latest.get_or_insert_with(|| (key, run())).1.clone()
    })
}

/// The value that a successful operation has found in its key.
pub fn value_seen(line: &Line) -> Option<i64> {
    match (&*line.entry.request, line.entry.ending.as_ref()?) {
        (Request::ReadKey(_), Ending::Ok(json)) => json.parse().ok(),
        (Request::Cas(_, from, _), Ending::Ok(_)) => Some(*from),
        _ => None,
    }
}

pub fn value_written(line: &Line) -> Option<i64> {
    match *line.entry.request {
        Request::Write(_, value) | Request::Cas(_, _, value) => Some(value),
        _ => None,
    }
}

/// The lines at which the operation of a line starts and, if it does, ends.
pub fn operation_of<'a>(line: &Line, history: &'a History) -> Vec<&'a Line> {
    let own: Vec<&Line> = history.iter().filter(|it| it.client == line.client).collect();
    let place = own.iter().position(|it| std::ptr::eq(*it, line)).unwrap_or(own.len());
    let start = place.saturating_sub(line.entry.ending.is_some().into());
    let lines = own.into_iter().skip(start).take(2).enumerate();
    lines.filter(|(at, it)| *at == 0 || it.entry.ending.is_some()).map(|it| it.1).collect()
}

/// The events of these lines' operations, and of the writes whose values they have seen.
pub fn events_of<'a>(lines: impl Iterator<Item = &'a Line>, history: &History) -> Vec<EventId> {
    let own: Vec<&Line> = lines.flat_map(|it| operation_of(it, history)).collect();
    let write_for = |seen: &&Line| {
        let wanted = (seen.entry.request.key(), Some(value_seen(seen)?));
        let is_it = |it: &&Line| {
            (it.entry.request.key(), value_written(it)) == wanted
                && it.event < seen.event
                && it.entry.ending.is_none()
        };
        let has_failed = |it: &Vec<&Line>| {
            matches!(it.last().and_then(|it| it.entry.ending.as_ref()), Some(Ending::Fail(_)))
        };
        let writes: Vec<_> =
            history.iter().filter(is_it).map(|it| operation_of(it, history)).collect();
        // A write that is said to have failed matters only if no other explains the value.
        writes.into_iter().max_by_key(|it| !has_failed(it))
    };
    let last = own.iter().map(|it| it.event).max().unwrap_or(0);
    let writes = own.iter().filter_map(write_for).flatten().filter(|it| it.event <= last);
    own.iter().copied().chain(writes).map(|it| it.event).collect()
}

/// An operation in words: "c1's “read” at 1.200 s".
pub fn describe(line: &Line, config: &Config) -> String {
    let request = short(&line.entry.request.to_string(), 60);
    format!("{}'s “{request}” at {}", config.name(line.client), seconds(line.called_us))
}

/// A sentence of the checker, with each "line 12" replaced by that line's operation.
pub fn without_line_numbers(sentence: &str, history: &History, config: &Config) -> String {
    let mut parts = sentence.split("line ");
    let mut out = parts.next().unwrap_or_default().to_string();
    for part in parts {
        let rest = part.trim_start_matches(|c: char| c.is_ascii_digit());
        let number = part[..part.len() - rest.len()].parse::<usize>().ok();
        match number.and_then(|number| history.get(number.checked_sub(1)?)) {
            Some(line) => out += &(describe(line, config) + rest),
            None => out += &format!("line {part}"),
        }
    }
    out
}
