//! Interprets the operations of a history and dispatches them to a checker. This file defines the
//! models and their functions, and each kind of check has its own file. The algorithms are in the
//! consistency crate.
//!
//! Time and memory grow in proportion to the file, apart from sorting, with these exceptions:
//!
//! - A search is exponential in the number of writes whose order is open, up to its budget.
//! - For a history that is not linearizable, the weaker models cost operations times processes, and
//!   sequential consistency needs a search as well.
//! - A key of which one appended string is a prefix of another costs the square of its length.
//! - The tally of a counter may have to work out every possible sum.

mod calls;
mod consistency;
pub mod culprits;
mod guess;
mod keyed;
mod names;
pub mod notes;
mod objects;
mod replies;
mod shared;
mod subject;
mod tallies;
mod transactions;
mod versioned;
mod views;
mod workloads;

pub use calls::{Call, Ending, lacks_invocations};
pub use consistency::Consistency;
pub use objects::words;
pub use subject::Subject;
pub use transactions::{Cycle, Example, keyed_steps, request_of};
pub use workloads::Workload;

use crate::case::{Case, Settled};
use crate::formats::{Event, Format, Order, Origin, Unreadable};
use crate::question::Asked;
use crate::report::Rules;
use crate::value::Value;
use happens_before_consistency::linear::Budget;

/// The kind of object that a history is checked against.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "clap", derive(clap::ValueEnum))]
pub enum Model {
    /// read, write. With [key value] pairs as values, each key is a separate register.
    Register,
    /// read, write, cas. Starts as nil, and takes keys in the same way as register.
    CasRegister,
    /// txn of several [:read key value] and [:write key value] at once.
    MultiRegister,
    /// get, put, append, cas on keys. Each key starts as the empty string.
    Kv,
    /// enqueue, dequeue. First in, first out.
    Queue,
    /// enqueue, dequeue, drain. Checks that every enqueued element is dequeued.
    TotalQueue,
    /// push, pop.
    Stack,
    /// add, read, remove, contains. Checks that the final read has every added element.
    Set,
    /// add (or broadcast), read. Tracks each element through every read.
    SetFull,
    /// add, read of a number.
    Counter,
    /// transfer, read of all accounts. Checks that the total stays the same.
    Bank,
    /// write, read of all writes. Checks that a read that sees a write also sees all earlier ones.
    Comments,
    /// generate. Checks that no id is handed out twice.
    UniqueIds,
    /// acquire, release.
    Mutex,
    /// txn of `[:append key value]` and `[:r key [values]]`.
    ListAppend,
    /// txn of `[:w key value]` and `[:r key value]`.
    RwRegister,
}

impl Model {
    /// All models.
    pub const ALL: [Model; 16] = [
        Model::Register,
        Model::CasRegister,
        Model::MultiRegister,
        Model::Kv,
        Model::Queue,
        Model::TotalQueue,
        Model::Stack,
        Model::Set,
        Model::SetFull,
        Model::Counter,
        Model::Bank,
        Model::Comments,
        Model::UniqueIds,
        Model::Mutex,
        Model::ListAppend,
        Model::RwRegister,
    ];

    /// The name of the model on the command line.
    pub fn name(self) -> &'static str {
        match self {
            Model::Register => "register",
            Model::CasRegister => "cas-register",
            Model::MultiRegister => "multi-register",
            Model::Kv => "kv",
            Model::Queue => "queue",
            Model::TotalQueue => "total-queue",
            Model::Stack => "stack",
            Model::Set => "set",
            Model::SetFull => "set-full",
            Model::Counter => "counter",
            Model::Bank => "bank",
            Model::Comments => "comments",
            Model::UniqueIds => "unique-ids",
            Model::Mutex => "mutex",
            Model::ListAppend => "list-append",
            Model::RwRegister => "rw-register",
        }
    }

    /// A summary of the model's operations, for error messages.
    fn functions(self) -> &'static str {
        match self {
            Model::Register => "read, write value",
            Model::CasRegister => "read, write value, cas [old new]",
            Model::MultiRegister => "txn [[:read key nil] [:write key value]]",
            Model::Kv => "get, put value, append value, cas [old new], with a key",
            Model::Queue => "enqueue value, dequeue",
            Model::TotalQueue => "enqueue value, dequeue, drain",
            Model::Stack => "push value, pop",
            Model::Set => "add value, read; remove value, contains value",
            Model::SetFull => "add value or broadcast value, read",
            Model::Counter => "add number, read",
            Model::Bank => "transfer {:from a :to b :amount n}, read {account balance}",
            Model::Comments => "write value, read [values]",
            Model::UniqueIds => "generate",
            Model::Mutex => "acquire, release",
            Model::ListAppend => "txn [[:append key value] [:r key [values]]]",
            Model::RwRegister => "txn [[:w key value] [:r key value]]",
        }
    }

    /// Whether the model has a configurable initial value.
    pub fn has_start(self) -> bool {
        matches!(
            self,
            Model::Register
                | Model::CasRegister
                | Model::MultiRegister
                | Model::Kv
                | Model::Bank
                | Model::Counter
                | Model::RwRegister
        )
    }

    /// Whether its operations are transactions of several steps.
    fn has_steps(self) -> bool {
        matches!(self, Model::MultiRegister | Model::ListAppend | Model::RwRegister)
    }

    /// Whether histories of this model can be checked for `consistency`.
    pub fn knows(self, consistency: Consistency) -> bool {
        let plain = matches!(self, Model::Register | Model::CasRegister | Model::Kv);
        let transactions = matches!(self, Model::ListAppend | Model::RwRegister);
        let counted = matches!(
            self,
            Model::TotalQueue
                | Model::Set
                | Model::SetFull
                | Model::Counter
                | Model::Bank
                | Model::Comments
                | Model::UniqueIds
        );
        match consistency {
            Consistency::Linearizable => {
                matches!(self, Model::Set | Model::SetFull) || !transactions && !counted
            }
            Consistency::Views(_) => plain,
            Consistency::Isolation(_) => transactions,
            Consistency::Tally => counted,
        }
    }
}

/// The parameters of a check.
pub struct Question<'a> {
    pub format: Format,
    pub model: Model,
    pub consistency: Consistency,
    /// The initial value of the register, or of each key.
    pub init: &'a Value,
    pub budget: Budget,
    pub rules: Rules,
    pub origin: &'a Origin,
}

/// The result of a check, expressed in terms of the input file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Judgement {
    pub verdict: Verdict,
    pub operations: usize,
    pub steps: u64,
    /// The standard names of the anomalies found, including those that the requested model allows.
    pub anomalies: Vec<String>,
    /// Consistency models that this history cannot have come from.
    pub ruled_out: Vec<String>,
    /// Further details beyond the verdict's sentence, one line each.
    pub explanation: Vec<String>,
    /// The dependency cycles between transactions.
    pub cycles: Vec<Cycle>,
    /// The first transactional anomaly.
    pub example: Option<Example>,
    /// The assumptions made about the history, one phrase each.
    pub assumed: Vec<String>,
}

/// The verdict of a check.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Verdict {
    /// The history is consistent, for the given reason.
    Holds(String),
    /// The history is trivially consistent, because no result constrains the state.
    #[default]
    NothingToCheck,
    /// The check has not finished or ran out of steps, as the message explains.
    Unknown(String),
    /// The check ran out of memory, as the message explains.
    Full(String),
    /// The history has too little information for any budget to decide it, as the message explains.
    Inconclusive(String),
    Violated(Found),
}

/// A violation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Found {
    /// The line or record index of the first unexplained return, if one return is to blame.
    pub at: Option<u64>,
    /// Whether `at` is known to be the earliest violation across all keys.
    pub first: bool,
    pub sentence: String,
    /// The lines or record indexes of a small set of operations that is already a violation. An
    /// operation is identified by its return, or by its call if it never returned.
    pub shrunk: Vec<u64>,
}

/// A history that is ready to be checked.
pub struct Opened {
    /// All operations.
    pub calls: Vec<Call>,
    /// The indexes in `calls` of the case's operations, in order. Empty if the case has no parts.
    pub judged: Vec<usize>,
    /// The check to run.
    pub case: Box<dyn Case>,
}

impl Opened {
    /// Wraps operations that were already judged without an incremental search.
    fn settled(calls: Vec<Call>, judgement: Judgement) -> Opened {
        Opened { calls, judged: Vec::new(), case: Box::new(Settled(judgement)) }
    }
}

/// Pairs events into operations and prepares their check.
///
/// # Errors
/// Fails if the events cannot be paired, or if the model does not support one of the operations.
pub fn open(events: Vec<Event>, asked: &mut Asked, order: Order) -> Result<Opened, Unreadable> {
    let transactions = matches!(asked.consistency, Consistency::Isolation(_));
    let mut calls = match transactions && calls::lacks_invocations(&events) {
        true => calls::ended(events),
        false => calls::pair(events)?,
    };
    if order == Order::Time {
        calls::sort_by_time(&mut calls);
    }
    if asked.origin.by_time {
        calls::overlap_ties(&mut calls);
    }
    asked.origin.by_time |= order == Order::Time;
    let model = match asked.subject {
        Subject::Model(model) => model,
        Subject::Workload(workload) => return workload.open(calls, asked),
    };
    if asked.origin.is_versioned {
        return versioned::open(calls, &asked.question(model));
    }
    if model == Model::MultiRegister && keyed::separate_steps(&mut calls) {
        asked.assumed.extend(keyed::assumed(true));
    }
    let question = &asked.question(model);
    replies::reconcile(&mut calls, question.model)?;
    let judgement = match question.consistency {
        Consistency::Linearizable if question.model != Model::SetFull => {
            return objects::open(calls, question);
        }
        Consistency::Views(wanted) => views::judge(&mut calls, question, wanted),
        Consistency::Isolation(wanted) => transactions::judge(&mut calls, question, wanted),
        Consistency::Linearizable | Consistency::Tally => tallies::judge(&mut calls, question),
    }?;
    Ok(Opened::settled(calls, judgement))
}
