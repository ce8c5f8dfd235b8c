//! What the operations of a history mean, and the verdict on them. Which model has which
//! functions is said here; each way to judge has a file of its own. What holds is decided in the
//! core.

mod calls;
mod consistency;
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

pub use calls::{Call, Ending};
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

/// What a history is judged against.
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
    /// All of them.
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

    /// Its name on the command line.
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

    /// What its operations look like.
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

    /// Whether it has something that it holds at first and that can be told.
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

    /// Whether histories of this model can be judged so.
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

/// What a judge is asked.
pub struct Question<'a> {
    pub format: Format,
    pub model: Model,
    pub consistency: Consistency,
    /// What a register, or each key, holds at first.
    pub init: &'a Value,
    pub budget: Budget,
    pub rules: Rules,
    pub origin: &'a Origin,
}

/// The end of a search, in the words of the source.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Judgement {
    pub verdict: Verdict,
    pub operations: usize,
    pub steps: u64,
    /// Names of what was found, as the literature has them, whether or not it matters here.
    pub anomalies: Vec<String>,
    /// Consistency models that this history cannot have come from.
    pub ruled_out: Vec<String>,
    /// What there is to say beyond one sentence, a line each.
    pub explanation: Vec<String>,
    /// Cycles of transactions.
    pub cycles: Vec<Cycle>,
    /// The first anomaly of transactions.
    pub example: Option<Example>,
    /// What nobody said and was taken for true, a phrase each.
    pub assumed: Vec<String>,
}

/// What a judge says.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Verdict {
    /// It holds, because.
    Holds(String),
    /// It holds, as no result says anything.
    #[default]
    NothingToCheck,
    /// It is not known, because.
    Unknown(String),
    /// Nobody knows, and no memory is left to find out: why, in one sentence.
    Full(String),
    /// The history cannot settle it, however long it is searched: why, in one sentence.
    Inconclusive(String),
    Violated(Found),
}

/// A violation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Found {
    /// Line or index of the first return that nothing explains, if there is one such return.
    pub at: Option<u64>,
    /// Whether that is known to be the first of all keys.
    pub first: bool,
    pub sentence: String,
    /// Lines or indexes of the returns (of open ones: the calls) that are bad already.
    pub shrunk: Vec<u64>,
}

/// Operations that can be judged.
pub struct Opened {
    /// All of them.
    pub calls: Vec<Call>,
    /// Which of them the case is about, in its order; none where it has nothing to show.
    pub judged: Vec<usize>,
    /// What has to be decided.
    pub case: Box<dyn Case>,
}

impl Opened {
    /// Operations whose judgement needs no search.
    fn settled(calls: Vec<Call>, judgement: Judgement) -> Opened {
        Opened { calls, judged: Vec::new(), case: Box::new(Settled(judgement)) }
    }
}

/// Prepares to judge events.
///
/// # Errors
/// If they make no operations, or if the model does not know one of those.
pub fn open(events: Vec<Event>, asked: &mut Asked, order: Order) -> Result<Opened, Unreadable> {
    let transactions = matches!(asked.consistency, Consistency::Isolation(_));
    let mut calls = match transactions && calls::only_ends(&events) {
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
