//! Histories of transactions, judged after the manner of Elle (Kingsbury and Alvaro, "Elle:
//! Inferring Isolation Anomalies from Experimental Observations", VLDB 2020): what was read tells
//! in which order versions were installed, that order gives the dependencies of Adya's thesis
//! (1999), and a cycle of dependencies is an anomaly with a name. Never looks at how the history
//! came about. Where nothing tells the order of versions, it is searched for.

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

/// One micro-operation of a transaction. Of a transaction that is not known to have committed
/// only the writes count: what it read is not known.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Op {
    /// Adds a value to the end of a key's list.
    Append {
        /// Which list.
        key: u32,
        /// What is added; nobody else adds the same to this list.
        value: i64,
    },
    /// Reads a key's whole list.
    List {
        /// Which list.
        key: u32,
        /// What it held; nothing yet is empty.
        values: Vec<i64>,
    },
    /// Sets a register.
    Write {
        /// Which register.
        key: u32,
        /// Its new value; nobody else writes the same to this register.
        value: i64,
    },
    /// Reads a register.
    Read {
        /// Which register.
        key: u32,
        /// What it held; `None` if nothing was written yet.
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
    /// It did not happen.
    Fail,
    /// Nobody knows: it may have happened, or happen later.
    Info,
}

/// One transaction of one client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Transaction {
    /// Which client process; it does one thing after another.
    pub process: u64,
    /// Place of its call in the history.
    pub called: u64,
    /// Place of its return; without meaning if the outcome is [`Outcome::Info`]. A return and a
    /// call at the same place are concurrent.
    pub returned: u64,
    /// How it ended.
    pub outcome: Outcome,
    /// What it did, in its own order.
    pub ops: Vec<Op>,
}

/// A whole history. The sentences name its transactions T1, T2 and so on in this order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct History {
    /// All transactions, in any order.
    pub transactions: Vec<Transaction>,
    /// Names of keys by their numbers; a key without one is called by its number.
    pub keys: Vec<String>,
    /// Names of values that are no numbers to their system; all others are called by theirs.
    pub values: BTreeMap<i64, String>,
    /// Names of processes, likewise.
    pub processes: BTreeMap<u64, String>,
}

/// One anomaly that is in a history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// Which.
    pub anomaly: Anomaly,
    /// The transactions concerned, by place in the history; those of a cycle in its order.
    pub transactions: Vec<u32>,
    /// The cycle, if it is one.
    pub cycle: Vec<Step>,
    /// What is wrong in plain words, a sentence a line; for a cycle, one for each of its edges.
    pub lines: Vec<String>,
}

/// What a history shows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Report {
    /// Examples of every anomaly found, at most [`EXAMPLES_MAX`] of each kind; of each kind of
    /// cycle, one that is shortest as far as the search went.
    pub findings: Vec<Finding>,
    /// How often each kind was found; cycles are not counted, only found.
    pub counts: Vec<(Anomaly, usize)>,
    /// Models that this history cannot have come from, in the order of [`Model`].
    pub ruled_out: Vec<Model>,
    /// Anomalies whose absence was not made sure of within the budget.
    pub undecided: Vec<Anomaly>,
    /// Transactions that are known to have committed.
    pub committed: usize,
    /// Reads that tell something: 0 means that nothing was checked.
    pub reads: usize,
    /// Dependencies drawn.
    pub edges: usize,
    /// Steps of the searches for an order of versions.
    pub steps: u64,
}

impl Report {
    /// Whether this model is not ruled out.
    pub fn allows(&self, model: Model) -> bool {
        !self.ruled_out.contains(&model)
    }

    /// Whether an anomaly that was not looked for to the end would rule this model out.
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

/// Judges a history. Errors: the first rule of the input that it breaks; nothing can be inferred
/// from such a history.
///
/// [`Model::Serializable`], [`Model::SnapshotIsolation`] and their strong and session kinds are ruled
/// out exactly if no order of the transactions explains every read, unless the report is
/// [undecided](Report::undecided_about). Other models are ruled out only by what the reads show.
///
/// Each of these six may take its `budget` in steps of search, and some more for each dependency; a step is
/// about an edge looked at.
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

/// Findings as they are made.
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

    /// One of each kind.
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

    /// Counts one more and says how many there are.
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

    /// One that is no cycle. The sentence is made only if it is kept.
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
