//! Checks transaction histories for isolation anomalies, following Elle (Kingsbury and Alvaro,
//! "Elle: Inferring Isolation Anomalies from Experimental Observations", VLDB 2020). Reads reveal
//! the order in which versions were installed. That order gives the dependencies of Adya's thesis
//! (1999), and each kind of dependency cycle is a named anomaly. Where the reads leave the version
//! order open, the checker searches for one. It uses only what the clients observed.

mod acyclic;
mod adjacency;
mod atomic;
mod cycles;
mod graph;
mod lists;
mod models;
mod order;
mod polygraph;
mod registers;
mod stale;
#[cfg(test)]
mod tests;
mod unordered;
mod validate;
mod versions;
mod words;

pub use cycles::{Because, Shown, Step};
pub use models::{Anomaly, Model, Order, Shape, weakest};
pub use validate::{Broken, Rule};

use alloc::collections::BTreeMap;
use alloc::string::String;
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;

/// One micro-operation of a transaction. Unless the transaction's outcome is [`Outcome::Ok`], its
/// reads are ignored.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Op {
    /// Adds a value to the end of a key's list.
    Append {
        /// The key of the list.
        key: u32,
        /// The value to append, which must be unique for this key.
        value: i64,
    },
    /// Reads a key's whole list.
    List {
        /// The key of the list.
        key: u32,
        /// The list's contents. A list that was never appended to is empty.
        values: Vec<i64>,
    },
    /// Sets a register.
    Write {
        /// The key of the register.
        key: u32,
        /// The new value, which must be unique for this key.
        value: i64,
    },
    /// Reads a register.
    Read {
        /// The key of the register.
        key: u32,
        /// The value that was read, or `None` if the register had never been written.
        value: Option<i64>,
    },
}

impl Op {
    /// The key it touches.
    pub fn key(&self) -> u32 {
        match self {
            Op::Append { key, .. }
            | Op::List { key, .. }
            | Op::Write { key, .. }
            | Op::Read { key, .. } => *key,
        }
    }

    /// What it writes or appends.
    fn written(&self) -> Option<i64> {
        match self {
            Op::Append { value, .. } | Op::Write { value, .. } => Some(*value),
            Op::List { .. } | Op::Read { .. } => None,
        }
    }
}

/// How a transaction ended, as its client knows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// It committed.
    Ok,
    /// It aborted.
    Fail,
    /// The outcome is unknown: it may have committed, or may still commit later.
    Info,
}

/// One transaction of one client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Transaction {
    /// The client process, which runs one transaction at a time.
    pub process: u64,
    /// The position of its call in the history.
    pub called: u64,
    /// The position of its return, which is ignored if the outcome is [`Outcome::Info`]. A return
    /// and a call at the same position are concurrent.
    pub returned: u64,
    /// Whether it committed.
    pub outcome: Outcome,
    /// Its operations, in program order.
    pub ops: Vec<Op>,
}

/// A history of transactions. Reports call them T1, T2 and so on, in the order listed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct History {
    /// All transactions, in any order.
    pub transactions: Vec<Transaction>,
    /// Display names of keys, indexed by key. A key without a name is shown as its number.
    pub keys: Vec<String>,
    /// Display names of values that are not numbers in the system under test.
    pub values: BTreeMap<i64, String>,
    /// Display names of processes. A process without a name is shown as its number.
    pub processes: BTreeMap<u64, String>,
}

/// One anomaly found in a history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// The kind of anomaly.
    pub anomaly: Anomaly,
    /// The indexes of the transactions involved. For a cycle, they are in the cycle's order.
    pub transactions: Vec<u32>,
    /// The edges of the cycle. Empty if the anomaly is not a cycle.
    pub cycle: Vec<Step>,
    /// An explanation with one sentence per line. For a cycle, each edge gets a sentence.
    pub lines: Vec<String>,
}

/// The result of checking a history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Report {
    /// Up to [`EXAMPLES_MAX`] examples of each anomaly. For each kind of cycle there is one
    /// example, the shortest that the search found.
    pub findings: Vec<Finding>,
    /// How often each anomaly was found. Each kind of cycle counts only once.
    pub counts: Vec<(Anomaly, usize)>,
    /// The models that the history violates, in the order of [`Model`].
    pub ruled_out: Vec<Model>,
    /// The anomalies that could be neither found nor excluded within the budget.
    pub undecided: Vec<Anomaly>,
    /// The number of transactions that are known to have committed.
    pub committed: usize,
    /// The number of reads by committed transactions. If it is 0, nothing was checked.
    pub reads: usize,
    /// The number of data dependency edges that were inferred.
    pub edges: usize,
    /// The number of steps spent searching for a version order.
    pub steps: u64,
}

impl Report {
    /// Whether this model is not ruled out.
    pub fn allows(&self, model: Model) -> bool {
        !self.ruled_out.contains(&model)
    }

    /// Whether one of the undecided anomalies would rule out this model.
    pub fn undecided_about(&self, model: Model) -> bool {
        models::ruled_out(self.undecided.iter().copied()).contains(&model)
    }

    /// The first example of an anomaly.
    pub fn finding(&self, anomaly: Anomaly) -> Option<&Finding> {
        self.findings.iter().find(|finding| finding.anomaly == anomaly)
    }
}

/// How many examples of one kind of anomaly a report holds at most.
pub const EXAMPLES_MAX: usize = 8;

/// Checks a history. Fails if the history breaks an input [`Rule`], because nothing can be inferred
/// from it then.
///
/// The check is exact for [`Model::Serializable`], [`Model::SnapshotIsolation`] and their session
/// and real-time variants, unless the report is [undecided](Report::undecided_about). Other models
/// are ruled out only by anomalies that the reads reveal directly.
///
/// The search for each of those six models may take `budget(model)` steps, plus an allowance for
/// each dependency. A step is roughly one visit to an edge.
pub fn check(history: &History, budget: impl Fn(Model) -> usize) -> Result<Report, Broken> {
    let writes = validate::validate(history)?;
    let mut notes = Notes::default();
    let mut graph = graph::Graph::new(history.transactions.len());
    let seen = validate::observed(history, &writes);
    let lists = lists::infer(history, &writes, &seen, &mut graph, &mut notes);
    let registers = registers::infer(history, &writes, &seen, &mut graph, &mut notes);
    atomic::note(history, &writes, &mut notes);
    drop(writes);
    let edges = graph.edges();
    order::processes(history, &seen, &mut graph);
    order::real_time(history, &seen, &mut graph);
    let mut graph = graph.finish();
    let found = cycles::search(&graph, &[Order::Data, Order::Process, Order::RealTime]);
    let mut undecided = found.undecided;
    notes.add_cycles(history, found.cycles);
    let snapshots = |notes: &Notes| !notes.ruled_out().contains(&Model::StrongSnapshotIsolation);
    if registers > 0 && snapshots(&notes) {
        stale::note(history, &mut notes);
    }
    if registers > 0 && snapshots(&notes) {
        versions::draw(history, &seen, &mut graph);
        graph = graph.finish();
        let found = cycles::search(&graph, &[Order::RealTime]);
        undecided.retain(|it| found.cycles.iter().all(|cycle| cycle.anomaly != *it));
        undecided.extend(found.undecided);
        undecided.order();
        undecided.dedup();
        notes.add_cycles(history, found.cycles);
    }
    undecided.extend(unordered::note(history, &seen, &graph, budget, &mut notes));
    let ruled_out = notes.ruled_out();
    Ok(Report {
        findings: notes.findings,
        counts: notes.counts,
        ruled_out,
        undecided,
        committed: seen.committed.iter().filter(|committed| **committed).count(),
        reads: lists + registers,
        edges,
        steps: notes.steps,
    })
}

/// Collects the findings during a check.
#[derive(Default)]
struct Notes {
    findings: Vec<Finding>,
    counts: Vec<(Anomaly, usize)>,
    steps: u64,
}

impl Notes {
    fn ruled_out(&self) -> Vec<Model> {
        models::ruled_out(self.counts.iter().map(|(anomaly, _)| *anomaly))
    }

    fn add(&mut self, finding: Finding) {
        if self.count(finding.anomaly) <= EXAMPLES_MAX {
            self.findings.push(finding);
        }
    }

    /// Adds the cycles whose kind has not been reported yet.
    fn add_cycles(&mut self, history: &History, cycles: Vec<cycles::Cycle>) {
        for cycles::Cycle { anomaly, steps } in cycles {
            if self.counts.iter().any(|(known, _)| *known == anomaly) {
                continue;
            }
            let lines = words::cycle(history, &steps);
            let transactions = steps.iter().map(|step| step.from).collect();
            self.add(Finding { anomaly, transactions, cycle: steps, lines });
        }
    }

    /// Counts one more occurrence of an anomaly, and returns the new count.
    fn count(&mut self, anomaly: Anomaly) -> usize {
        match self.counts.iter_mut().find(|(known, _)| *known == anomaly) {
            Some((_, count)) => {
                *count += 1;
                *count
            }
            None => {
                self.counts.push((anomaly, 1));
                1
            }
        }
    }

    /// Reports an anomaly that is not a cycle. `line` is called only if the example is kept.
    fn note(&mut self, anomaly: Anomaly, transactions: &[u32], line: impl FnOnce() -> String) {
        if self.count(anomaly) <= EXAMPLES_MAX {
            self.findings.push(Finding {
                anomaly,
                transactions: transactions.to_vec(),
                cycle: Vec::new(),
                lines: alloc::vec![line()],
            });
        }
    }
}
