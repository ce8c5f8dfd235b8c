//! Describes anomalies in English.

use super::cycles::{Because, Shown, Step};
use super::graph::{PROCESS, REAL_TIME, RW, WR, WW};
use super::polygraph::Case;
use super::versions::accesses;
use super::{History, Op};
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// A builder for one sentence.
pub(super) struct Sentence<'h> {
    history: &'h History,
    so_far: String,
}

/// Begins a sentence about a history.
pub(super) fn sentence(history: &History) -> Sentence<'_> {
    Sentence { history, so_far: String::new() }
}

impl Sentence<'_> {
    pub fn text(mut self, text: &str) -> Self {
        self.so_far.push_str(text);
        self
    }

    pub fn txn(self, index: u32) -> Self {
        self.text("T").text(&(u64::from(index) + 1).to_string())
    }

    pub fn key(self, key: u32) -> Self {
        let history = self.history;
        match history.keys.get(key as usize) {
            Some(name) => self.text(name),
            None => self.text(&key.to_string()),
        }
    }

    pub fn value(self, value: i64) -> Self {
        let history = self.history;
        match history.values.get(&value) {
            Some(name) => self.text(name),
            None => self.text(&value.to_string()),
        }
    }

    pub fn maybe(self, value: Option<i64>) -> Self {
        match value {
            Some(value) => self.value(value),
            None => self.text("nil"),
        }
    }

    /// Appends a list of values. Only the end of a long list is shown.
    pub fn values(self, values: &[i64]) -> Self {
        const SHOWN: usize = 12;
        let hidden = values.len().saturating_sub(SHOWN);
        let line = self.text(if hidden > 0 { "[... " } else { "[" });
        line.several(&values[hidden..], " ", |line, value| line.value(*value)).text("]")
    }

    /// Appends a list of transactions. Only the start of a long list is shown.
    pub fn all(self, indexes: &[u32]) -> Self {
        const SHOWN: usize = 8;
        let shown = indexes.len().min(SHOWN);
        let line = self.several(&indexes[..shown], ", ", |line, index| line.txn(*index));
        line.text(if shown < indexes.len() { " and others" } else { "" })
    }

    fn several<T>(self, items: &[T], between: &str, one: fn(Self, &T) -> Self) -> Self {
        let mut line = self;
        for (index, item) in items.iter().enumerate() {
            line = one(line.text(if index > 0 { between } else { "" }), item);
        }
        line
    }

    pub fn done(self) -> String {
        self.so_far
    }
}

pub(super) fn aborted(history: &History, reader: u32, writer: u32, key: u32, value: i64) -> String {
    let line = sentence(history).txn(reader).text(" observed ").value(value).text(" in ").key(key);
    line.text(", which was written by ").txn(writer).text(", which aborted.").done()
}

pub(super) fn intermediate(
    history: &History,
    reader: u32,
    writer: u32,
    key: u32,
    value: i64,
) -> String {
    let line = sentence(history).txn(reader).text(" observed ").value(value).text(" in ").key(key);
    line.text(", which was not ").txn(writer).text("'s final write to that key.").done()
}

pub(super) fn fractured(
    history: &History,
    reader: u32,
    writer: u32,
    (key, value): (u32, i64),
    (other, missed): (u32, i64),
) -> String {
    let line = sentence(history).txn(reader).text(" observed what ").txn(writer).text(" wrote to ");
    let line = line.key(key).text(", ").value(value).text(", but not what it wrote to ").key(other);
    line.text(", ").value(missed).text(".").done()
}

pub(super) fn future(history: &History, by: u32, key: u32, value: i64) -> String {
    let line = sentence(history).txn(by).text(" observed ").value(value).text(" in ").key(key);
    line.text(" before writing that value itself.").done()
}

/// One sentence for each edge of a cycle, followed by the contradiction.
pub(super) fn cycle(history: &History, steps: &[Step]) -> Vec<String> {
    let mut lines: Vec<String> = steps.iter().map(|step| edge(history, step)).collect();
    if let Some(step) = steps.first() {
        let line = sentence(history).text("So ").txn(step.from).text(" comes before itself: ");
        lines.push(line.text("a contradiction.").done());
    }
    lines
}

/// One sentence for each case, followed by the conclusion. `others` is the number of cases not
/// shown.
pub(super) fn cases(history: &History, cases: &[Case], others: usize) -> Vec<String> {
    let mut lines: Vec<String> = cases.iter().map(|it| case(history, it)).collect();
    let line = sentence(history).text("Every order of the writes is one of these cases");
    let line = match others {
        0 => line,
        _ => line.text(" or of ").text(&others.to_string()).text(" more"),
    };
    lines.push(line.text(", and in each case a transaction comes before itself.").done());
    lines
}

fn case(history: &History, Case { supposed, cycle }: &Case) -> String {
    let line =
        sentence(history).text("If ").several(supposed, " and ", |line, (key, earlier, later)| {
            line.txn(*earlier).text(" wrote to ").key(*key).text(" before ").txn(*later)
        });
    let line = line.text(": ").several(cycle, "", |line, (from, kind, key)| {
        let line = line.txn(*from);
        match kind & !REAL_TIME {
            WW => line.text(" -ww(").key(*key).text(")-> "),
            WR => line.text(" -wr(").key(*key).text(")-> "),
            RW => line.text(" -rw(").key(*key).text(")-> "),
            PROCESS => line.text(" -process-> "),
            _ => line.text(" -rt-> "),
        }
    });
    line.txn(cycle[0].0).text(".").done()
}

fn edge(history: &History, step: &Step) -> String {
    let line = sentence(history).txn(step.from).text(" < ").txn(step.to).text(", because ");
    let appends = match step.because {
        Because::Process | Because::RealTime => false,
        Because::Overwrote { key, .. }
        | Because::Observed { key, .. }
        | Because::Missed { key, .. } => history.transactions[step.to as usize]
            .ops
            .iter()
            .chain(&history.transactions[step.from as usize].ops)
            .any(|op| matches!(op, Op::Append { key: list, .. } if *list == key)),
    };
    let (wrote, writing, write, to) = if appends {
        (" appended ", " by appending ", "'s append of ", " to ")
    } else {
        (" wrote ", " by writing ", "'s write of ", " to ")
    };
    let line = match step.because {
        Because::Overwrote { key, before, after, .. } => {
            let line = line.txn(step.to).text(wrote).value(after).text(" after ");
            line.txn(step.from).text(wrote).value(before).text(to).key(key)
        }
        Because::Observed { key, value } => line
            .txn(step.to)
            .text(" observed ")
            .txn(step.from)
            .text(write)
            .value(value)
            .text(to)
            .key(key),
        Because::Missed { key, before: None, after, .. } => {
            let line = line.txn(step.from).text(" observed the initial nil of ").key(key);
            line.text(", which ")
                .txn(step.to)
                .text(if appends { " created" } else { " replaced" })
                .text(writing)
                .value(after)
        }
        Because::Missed { key, before: Some(before), after, .. } => {
            let line = line.txn(step.from).text(" observed ").value(before);
            let line =
                line.text(if appends { " as the last element of " } else { " in " }).key(key);
            line.text(" and not ").txn(step.to).text(write).value(after).text(", which came later")
        }
        Because::Process => {
            let process = history.transactions[step.from as usize].process;
            let name = history.processes.get(&process).cloned();
            let name = name.unwrap_or_else(|| process.to_string());
            let line = line.text("process ").text(&name).text(" executed ");
            line.txn(step.from).text(" before ").txn(step.to)
        }
        Because::RealTime => {
            let returned = history.transactions[step.from as usize].returned;
            let called = history.transactions[step.to as usize].called;
            let line = line.txn(step.from).text(" returned at ").text(&returned.to_string());
            line.text(", before ").txn(step.to).text(" was called at ").text(&called.to_string())
        }
    };
    match step.because {
        Because::Overwrote { key, before, after, shown: Some(shown) } => {
            in_time(history, line, key, (Some(before), after), shown)
        }
        Because::Missed { key, before, after, shown: Some(shown) } => {
            in_time(history, line, key, (before, after), shown)
        }
        _ => line,
    }
    .text(".")
    .done()
}

/// Appends the real-time evidence that one version of a register preceded another.
fn in_time<'h>(
    history: &'h History,
    line: Sentence<'h>,
    key: u32,
    (before, after): (Option<i64>, i64),
    Shown { by, to }: Shown,
) -> Sentence<'h> {
    let known = |index: u32, wanted: Option<i64>| {
        let access = accesses(&history.transactions[index as usize]).remove(&key);
        let versions = access.map_or([None; 2], |it| [it.written.map(Some), it.read]);
        let mut versions = versions.into_iter().flatten();
        versions.clone().find(|it| *it == wanted).or(versions.next()).unwrap_or(wanted)
    };
    let [earlier, later] = [known(by, before), known(to, Some(after))];
    let mut line = line.text(", since ").txn(by).text(" saw ").maybe(earlier);
    if earlier != before {
        line = line.text(", which led to ").maybe(before).text(",");
    }
    let returned = history.transactions[by as usize].returned;
    let called = history.transactions[to as usize].called;
    let line = line.text(" and returned at ").text(&returned.to_string()).text(", before ");
    let mut line = line.txn(to).text(", which saw ").maybe(later);
    if later != Some(after) {
        line = line.text(", which derived from ").value(after);
    }
    line.text(", was called at ").text(&called.to_string())
}
