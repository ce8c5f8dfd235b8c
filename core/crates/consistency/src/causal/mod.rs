//! Checks histories of single-key reads and writes against the session guarantees, PRAM, causal
//! consistency and sequential consistency. Written values must be unique, so that each read
//! identifies its write. Every model except sequential consistency can then be decided in
//! polynomial time.
//!
//! Causal consistency and its two stronger forms are checked with the bad patterns of Bouajjani,
//! Enea, Guerraoui and Hamza ("On Verifying Causal Consistency", POPL 2017). PRAM (Lipton and
//! Sandberg 1988) and the session guarantees (Terry et al. 1994) are checked with per-process views
//! (Brzeziński, Sobaniec and Wawrzyniak, "From session causality to causal consistency", 2004).
//!
//! A process's *view* is a total order of all writes and of its own reads, in which each read
//! returns the latest write to its key. A model holds if every process has a view that preserves:
//!
//! - for read your writes: each of its own writes before its later reads;
//! - for monotonic reads: the order of its reads;
//! - for monotonic writes: the order of its reads, and the order of each process's writes;
//! - for writes follow reads: the order of its reads, and each write after the writes that its
//!   writer had read;
//! - for PRAM: the program order of every process.
//!
//! Monotonic writes and writes follow reads include the order of reads because otherwise they would
//! forbid almost nothing that a client can observe.

mod converge;
mod graph;
mod patterns;
mod sequential;
#[cfg(test)]
mod tests;
mod view;
mod words;

pub use converge::{Convergence, converged};

use alloc::collections::BTreeMap;
use alloc::string::String;
use alloc::vec::Vec;

/// What an operation does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// Writes a value, which must be unique for this key.
    Write(i64),
    /// Reads a value. `None` is the initial value.
    Read(Option<i64>),
}

/// One operation on one key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Op {
    /// The process that ran the operation. Each process runs one operation at a time.
    pub process: u32,
    /// The key that it accesses.
    pub key: u32,
    /// The read or write.
    pub action: Action,
}

/// A history. Leave out reads that never returned and writes that failed. A write with an unknown
/// outcome must be the last operation of its process.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct History {
    /// All operations. Those of each process must be in program order.
    pub ops: Vec<Op>,
    /// Display names of keys, indexed by key. A key without a name is shown as its number.
    pub keys: Vec<String>,
    /// Display names of values that are not numbers in the system under test.
    pub values: BTreeMap<i64, String>,
    /// Display names of processes. A process without a name is shown as "P" and its number.
    pub processes: BTreeMap<u32, String>,
    /// Each operation's location in the source, such as "line 9". An operation without one is shown
    /// by its number, starting at 1.
    pub places: Vec<String>,
}

/// The error for two writes of the same value to the same key, which make reads ambiguous.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WrittenTwice {
    /// The indexes of the two writes in the history.
    pub ops: (u32, u32),
}

/// A consistency model.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Model {
    /// A process sees its own writes.
    ReadYourWrites,
    /// A process never sees an older state than one it has already seen.
    MonotonicReads,
    /// Each process's writes are seen in the order in which it made them.
    MonotonicWrites,
    /// A write is seen only after the writes that its process had read.
    WritesFollowReads,
    /// Every process sees each process's writes in program order. Also called FIFO consistency.
    Pram,
    /// CC: an operation is seen only after its causes. A process may revise the order of concurrent
    /// writes from one read to the next.
    Causal,
    /// CCv: causal consistency, and all processes agree on the order of conflicting writes.
    CausalConvergence,
    /// CM: causal consistency, and no process revises the order of writes that it has observed.
    CausalMemory,
    /// A single order of all operations preserves program order and explains every read.
    Sequential,
}

impl Model {
    /// All models.
    pub const ALL: [Model; 9] = [
        Model::ReadYourWrites,
        Model::MonotonicReads,
        Model::MonotonicWrites,
        Model::WritesFollowReads,
        Model::Pram,
        Model::Causal,
        Model::CausalConvergence,
        Model::CausalMemory,
        Model::Sequential,
    ];

    /// The model's name in the literature.
    pub fn name(self) -> &'static str {
        match self {
            Model::ReadYourWrites => "read your writes",
            Model::MonotonicReads => "monotonic reads",
            Model::MonotonicWrites => "monotonic writes",
            Model::WritesFollowReads => "writes follow reads",
            Model::Pram => "PRAM",
            Model::Causal => "causal consistency",
            Model::CausalConvergence => "causal convergence",
            Model::CausalMemory => "causal memory",
            Model::Sequential => "sequential consistency",
        }
    }
}

/// Why a model does not hold. The first seven are the bad patterns of Bouajjani et al. 2017.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Pattern {
    /// A read of a value that nobody wrote.
    ThinAirRead,
    /// The causal order has a cycle.
    CyclicCO,
    /// A read returned the initial value, although a write to its key causally precedes it.
    WriteCOInitRead,
    /// A read returned a value that had been overwritten in its causal past.
    WriteCORead,
    /// The conflict order between writes forms a cycle together with the causal order.
    CyclicCF,
    /// A process read the initial value of a key after it must have seen a write to that key.
    WriteHBInitRead,
    /// The order in which one process must have seen the writes has a cycle.
    CyclicHB,
    /// Some process has no view that explains its reads.
    NoView,
    /// No single order explains all reads.
    NoOrder,
}

impl Pattern {
    /// The pattern's name in the paper, or a name in the same style.
    pub fn name(self) -> &'static str {
        match self {
            Pattern::ThinAirRead => "ThinAirRead",
            Pattern::CyclicCO => "CyclicCO",
            Pattern::WriteCOInitRead => "WriteCOInitRead",
            Pattern::WriteCORead => "WriteCORead",
            Pattern::CyclicCF => "CyclicCF",
            Pattern::WriteHBInitRead => "WriteHBInitRead",
            Pattern::CyclicHB => "CyclicHB",
            Pattern::NoView => "NoView",
            Pattern::NoOrder => "NoOrder",
        }
    }
}

/// One reason why a model does not hold.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    /// The kind of violation.
    pub pattern: Pattern,
    /// The indexes of the operations involved. A cycle is listed in order. Otherwise the read comes
    /// last.
    pub ops: Vec<u32>,
    /// A sentence that describes the violation.
    pub sentence: String,
}

/// Whether a model holds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// The history satisfies the model.
    Holds,
    /// The history violates the model.
    Violated(Violation),
    /// The budget ran out.
    Unknown,
}

/// The verdicts on a history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Report {
    /// The verdict for each model, in the order of [`Model::ALL`].
    pub verdicts: Vec<(Model, Verdict)>,
    /// The number of reads. If it is 0, nothing was checked.
    pub reads: usize,
}

impl Report {
    /// The verdict on a model.
    pub fn verdict(&self, model: Model) -> &Verdict {
        let found = self.verdicts.iter().find(|(known, _)| *known == model);
        found.map_or(&Verdict::Unknown, |(_, verdict)| verdict)
    }
}

/// Checks a history against every model. `budget` limits the steps for each model, and so also its
/// memory. A step is roughly one visit to an edge. Fails if a value is written twice to a key.
pub fn check(history: &History, budget: usize) -> Result<Report, WrittenTwice> {
    check_each(history, |_| budget)
}

/// The same as [`check`], with a separate budget for each model.
pub fn check_each(
    history: &History,
    budget: impl Fn(Model) -> usize,
) -> Result<Report, WrittenTwice> {
    let facts = Facts::new(history)?;
    let mut verdicts: Vec<(Model, Verdict)> = Vec::new();
    for model in Model::ALL {
        let budget = budget(model);
        let verdict = match (&facts.thin_air, model) {
            (Some(violation), _) => Verdict::Violated(violation.clone()),
            (None, Model::Causal) => patterns::causal(&facts, budget),
            (None, Model::CausalConvergence) => {
                stronger(&verdicts, Model::Causal, || patterns::convergence(&facts, budget))
            }
            (None, Model::CausalMemory) => {
                stronger(&verdicts, Model::Causal, || view::all(&facts, model, budget))
            }
            // Every other model is weaker, so a violation of any of them settles this one.
            (None, Model::Sequential) => {
                let broken = |verdict: &Verdict| matches!(verdict, Verdict::Violated(_));
                match verdicts.iter().find(|(_, verdict)| broken(verdict)) {
                    Some((_, verdict)) => verdict.clone(),
                    None => sequential::search(&facts, budget),
                }
            }
            (None, _) => view::all(&facts, model, budget),
        };
        verdicts.push((model, verdict));
    }
    Ok(Report { verdicts, reads: facts.reads })
}

/// Reuses a violation of the weaker model, which also violates the stronger one, or else calls
/// `decide`.
fn stronger(
    verdicts: &[(Model, Verdict)],
    weaker: Model,
    decide: impl FnOnce() -> Verdict,
) -> Verdict {
    match verdicts.iter().find(|(model, _)| *model == weaker) {
        Some((_, Verdict::Violated(violation))) => Verdict::Violated(violation.clone()),
        _ => decide(),
    }
}

/// A history with its program order and reads-from relation.
struct Facts<'h> {
    history: &'h History,
    /// The operations of each process in program order, sorted by process.
    processes: Vec<Vec<u32>>,
    /// Which write each read saw; `None` for the initial value, and for writes.
    source: Vec<Option<u32>>,
    reads: usize,
    thin_air: Option<Violation>,
}

impl Facts<'_> {
    fn new(history: &History) -> Result<Facts<'_>, WrittenTwice> {
        let mut by_value: BTreeMap<(u32, i64), u32> = BTreeMap::new();
        let mut processes: BTreeMap<u32, Vec<u32>> = BTreeMap::new();
        for (index, op) in history.ops.iter().enumerate() {
            let index = index as u32;
            processes.entry(op.process).or_default().push(index);
            let Action::Write(value) = op.action else { continue };
            if let Some(earlier) = by_value.insert((op.key, value), index) {
                return Err(WrittenTwice { ops: (earlier, index) });
            }
        }
        let mut source = alloc::vec![None; history.ops.len()];
        let (mut thin_air, mut reads) = (None, 0);
        for (index, op) in history.ops.iter().enumerate() {
            let Action::Read(seen) = op.action else { continue };
            reads += 1;
            let Some(value) = seen else { continue };
            source[index] = by_value.get(&(op.key, value)).copied();
            if source[index].is_none() && thin_air.is_none() {
                thin_air = Some(words::thin_air(history, index as u32));
            }
        }
        let processes = processes.into_values().collect();
        Ok(Facts { history, processes, source, reads, thin_air })
    }

    /// The edges of program order and reads-from. The causal order is their transitive closure.
    fn causes(&self) -> Vec<(u32, u32)> {
        let mut edges = Vec::new();
        for ops in &self.processes {
            edges.extend(ops.array_windows().map(|&[one, next]| (one, next)));
        }
        for (index, source) in self.source.iter().enumerate() {
            edges.extend(source.map(|source| (source, index as u32)));
        }
        edges
    }

    fn op(&self, index: u32) -> &Op {
        &self.history.ops[index as usize]
    }

    fn is_read(&self, index: u32) -> bool {
        matches!(self.op(index).action, Action::Read(_))
    }
}
