//! Checks the clients' reads and writes for causal convergence and sequential consistency as they
//! happen. The whole history is kept, but the cost of a step usually does not grow with its length.
//!
//! The checkers in `check::causal` decide the same for a finished history, and the tests compare
//! with them. Calling them after each read would take quadratic time.

mod causal;
mod search;
mod sequential;
#[cfg(test)]
mod tests;

use crate::kit::*;
use crate::language::shorten;
use alloc::format;
use causal::{Anomaly, CausalOrder};
use litemap::LiteMap;
use sequential::{Progress, TotalOrder};

/// A key or value as a violation quotes it.
pub(crate) fn quoted(text: &str) -> String {
    shorten(text, 24)
}

/// Quotes the result of a read.
pub(crate) fn result(value: Option<&Text>) -> String {
    quoted(value.map_or("nothing", |value| value))
}

/// A write's position in the protocol's own order, such as its term and index. It only makes the
/// checks faster: a wrong rank cannot change a verdict.
pub(crate) type Rank = (u64, u64);

/// The write that a read has returned.
pub(crate) struct Seen<'a> {
    pub writer: RequestId,
    pub value: &'a Text,
    pub rank: Rank,
}

/// The positions of the two checks in a protocol's declaration.
#[derive(Clone, Copy)]
pub(crate) struct Checks {
    pub causal: u8,
    pub sequential: u8,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Access {
    /// Initialises a key to "no value", before all other operations.
    Initial,
    Write(Rank),
    /// A read, with the index of the write that it returned.
    Read(usize),
}

/// An operation. It refers only to operations with lower indexes.
#[derive(Clone, Debug)]
struct Op {
    client: NodeId,
    /// The key's number.
    key: usize,
    access: Access,
    value: Option<Text>,
    /// The last operation that its session had completed when it began.
    previous: Option<usize>,
}

/// A write that a client has begun.
#[derive(Clone, Debug)]
struct Begun {
    number: u64,
    key: Text,
    value: Text,
    previous: Option<usize>,
    /// Its index among the operations, once it has been acknowledged or read.
    place: Option<usize>,
}

#[derive(Clone, Debug, Default)]
struct Session {
    last: Option<usize>,
    /// The client's writes in order, including those of its earlier sessions.
    writes: Chunked<Begun>,
}

/// The history of all clients. A write is added once it is acknowledged or read. So a write that
/// timed out is ordered after its client's earlier operations, but may take effect at any later
/// time, or never.
#[derive(Clone, Debug, Default)]
pub(crate) struct ClientHistory {
    ops: Chunked<Op>,
    /// The index of each key's initial write, by key number.
    initial: Vec<usize>,
    key_numbers: LiteMap<Text, usize>,
    /// By node.
    sessions: Vec<Session>,
    reads: u64,
    /// Each of these two is dropped once its model is violated.
    causal: Verdict<CausalOrder>,
    sequential: Verdict<TotalOrder>,
}

#[derive(Clone, Debug)]
enum Verdict<T> {
    Open(T),
    Violated,
}

impl<T: Default> Default for Verdict<T> {
    fn default() -> Self {
        Verdict::Open(T::default())
    }
}

impl ClientHistory {
    /// The client's next operations are not ordered after its earlier ones.
    pub fn start_session(&mut self, client: NodeId) {
        self.session(client).last = None;
    }

    /// A client begins a write. It begins nothing else until it has an answer or has given up.
    pub fn begin_write(&mut self, id: RequestId, key: &Text, value: &Text) {
        let session = self.session(id.client);
        let (key, value, previous) = (key.clone(), value.clone(), session.last);
        session.writes.push(Begun { number: id.number, key, value, previous, place: None });
    }

    pub fn acknowledge(&mut self, id: RequestId, rank: Rank) {
        if let Some(place) = self.place_of_write(id, rank) {
            self.session(id.client).last = Some(place);
        }
    }

    /// Records and judges a read. Writes alone cannot violate either model.
    pub fn read(
        &mut self,
        client: NodeId,
        key: &Text,
        seen: Option<Seen>,
        checks: Checks,
        kernel: &Kernel,
    ) -> Vec<Finding> {
        let value = seen.as_ref().map(|seen| seen.value);
        let read = || describe_read(client, key, value, kernel);
        let [_, was_sequential] = self.open_models();
        let anomaly = self.add_read(client, key, seen);
        let mut found = Vec::new();
        if let Some(anomaly) = anomaly {
            let statement = match anomaly {
                Anomaly::Overwritten(write) => format!(
                    "{}, but the write of {} happens before that read.",
                    read(),
                    result(self.ops.get(write).and_then(|write| write.value.as_ref()))
                ),
                Anomaly::NoOrder => {
                    format!("{}, which fits no causal order of the writes.", read())
                }
            };
            found.push(Finding::new(checks.causal, client, statement).key(key));
        }
        if was_sequential && !self.open_models()[1] {
            let statement = format!("{}, which fits no single order of operations.", read());
            found.push(Finding::new(checks.sequential, client, statement).key(key));
        }
        found
    }

    pub fn causal_judgement(&self) -> Judgement {
        Judgement::of(self.reads, "read", "reads")
    }

    pub fn sequential_judgement(&self) -> Judgement {
        match &self.sequential {
            Verdict::Open(order) if order.is_behind(&self.ops) => Judgement::TooEarly(
                "the search for an order of the latest reads is postponed".into(),
            ),
            _ => self.causal_judgement(),
        }
    }

    /// Runs any postponed search with a larger budget, and gives the final verdict.
    pub fn final_sequential_judgement(
        &self,
        checks: Checks,
        kernel: &Kernel,
    ) -> Result<Judgement, Finding> {
        let Verdict::Open(order) = &self.sequential else { return Ok(self.causal_judgement()) };
        match order.conclude(&self.ops) {
            Progress::Ordered => Ok(self.causal_judgement()),
            Progress::Postponed => Ok(Judgement::Unknown("the search budget ran out".into())),
            Progress::Impossible => {
                let is_read = |op: &&Op| matches!(op.access, Access::Read(_));
                let client = self.ops.iter().rfind(is_read).map_or(NodeId(0), |op| op.client);
                let statement = format!(
                    "The reads up to {}'s last one fit no single order of operations.",
                    kernel.node(client).name
                );
                Err(Finding::new(checks.sequential, client, statement))
            }
        }
    }

    /// The approximate heap size in bytes, excluding what is shared with `later`.
    pub fn weight(&self, later: Option<&Self>) -> usize {
        // An estimate that also covers the checks' and the sessions' data for each operation.
        const BYTES_PER_OPERATION: usize = 300;
        self.ops.weight(later.map(|later| &later.ops), |_| BYTES_PER_OPERATION)
    }

    /// Whether causal convergence and sequential consistency have not been violated.
    fn open_models(&self) -> [bool; 2] {
        [matches!(self.causal, Verdict::Open(_)), matches!(self.sequential, Verdict::Open(_))]
    }

    fn session(&mut self, client: NodeId) -> &mut Session {
        if self.sessions.len() <= client.index() {
            self.sessions.resize(client.index() + 1, Session::default());
        }
        &mut self.sessions[client.index()]
    }

    fn key_number(&mut self, client: NodeId, key: &Text) -> usize {
        if let Some(&number) = self.key_numbers.get(key) {
            return number;
        }
        let number = self.initial.len();
        self.key_numbers.insert(key.clone(), number);
        self.initial.push(self.ops.len());
        self.push(Op { client, key: number, access: Access::Initial, value: None, previous: None });
        number
    }

    /// Returns a write's index, adding it to the operations if necessary. Returns `None` if no
    /// client began it.
    fn place_of_write(&mut self, id: RequestId, rank: Rank) -> Option<usize> {
        let writes = &self.sessions.get(id.client.index())?.writes;
        let position = writes.partition_point(|write| write.number < id.number);
        let write = writes.get(position).filter(|write| write.number == id.number)?.clone();
        if write.place.is_some() {
            return write.place;
        }
        let (client, value, previous) = (id.client, Some(write.value), write.previous);
        let key = self.key_number(client, &write.key);
        let place = self.ops.len();
        self.push(Op { client, key, access: Access::Write(rank), value, previous });
        self.session(client).writes.get_mut(position)?.place = Some(place);
        Some(place)
    }

    fn add_read(&mut self, client: NodeId, key: &Text, seen: Option<Seen>) -> Option<Anomaly> {
        self.reads += 1;
        let key = self.key_number(client, key);
        let source = match &seen {
            Some(seen) => self.place_of_write(seen.writer, seen.rank),
            None => Some(self.initial[key]),
        };
        let value = seen.map(|seen| seen.value.clone());
        let wrote_it = |write: &Op| write.key == key && write.value == value;
        let Some(source) = source.filter(|place| self.ops.get(*place).is_some_and(wrote_it)) else {
            return self.refute(Anomaly::NoOrder);
        };
        let place = self.ops.len();
        let previous = self.session(client).last.replace(place);
        self.push(Op { client, key, access: Access::Read(source), value, previous })
    }

    fn push(&mut self, op: Op) -> Option<Anomaly> {
        self.ops.push(op);
        if let Verdict::Open(order) = &mut self.causal
            && let Some(anomaly) = order.add(&self.ops)
        {
            return self.refute(anomaly);
        }
        if let Verdict::Open(order) = &mut self.sequential
            && order.add(&self.ops) == Progress::Impossible
        {
            self.sequential = Verdict::Violated;
        }
        None
    }

    /// Marks both models as violated, since sequential consistency implies causal convergence.
    fn refute(&mut self, anomaly: Anomaly) -> Option<Anomaly> {
        let [is_news, _] = self.open_models();
        (self.causal, self.sequential) = (Verdict::Violated, Verdict::Violated);
        is_news.then_some(anomaly)
    }
}

fn describe_read(client: NodeId, key: &Text, value: Option<&Text>, kernel: &Kernel) -> String {
    format!("{} read {} from {}", kernel.node(client).name, result(value), quoted(key))
}
