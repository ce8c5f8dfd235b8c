//! The history of client operations as text, and the limits on the memory that they may take.

use crate::chunks::{Chunked, text_weight};
use crate::language::OperationCall;
use crate::language::shorten;
use crate::operation::Operation;
use crate::process::{NodeId, RequestId};
use crate::world::{
    ANSWER, EventId, GIVE_UP, Input, Kernel, Limit, REQUEST, Raised, TraceEvent, TraceEventKind,
};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// Long answers are kept in full until they add up to this many bytes. Every read of a value that
/// keeps growing is a new copy, so keeping them all would take quadratic memory.
pub const ANSWER_BYTES_MAX: u64 = 32_000_000;
/// An answer of at most this many bytes is always kept in full.
const SHORT_ANSWER_BYTES_MAX: usize = 200;
/// A run stops when the text of its requests adds up to this many bytes.
const REQUEST_BYTES_MAX: u64 = 128_000_000;
/// A run stops when appended text adds up to this many bytes on one server, or on all together.
const APPENDED_BYTES_MAX: (u64, u64) = (4_000_000, 64_000_000);
/// A run stops when the snapshots on its disks, old ones included, add up to this many bytes.
const SNAPSHOT_BYTES_MAX: u64 = 1_000_000_000;
/// The most characters of a request or answer that are quoted.
pub(super) const QUOTED_CHARS_MAX: usize = 60;

#[derive(Clone)]
pub(in crate::world) struct History {
    /// In the order in which they were invoked.
    pub operations: Chunked<Operation>,
    /// One for each node.
    clients: Vec<Client>,
    bytes: Bytes,
    /// The last value that was made up for a call that leaves its value out.
    last_fresh_value: u64,
    pub(super) answered: u64,
    pub(super) refused: u64,
}

#[derive(Clone, Default)]
struct Client {
    /// The index of each of its operations in the history.
    operations: Chunked<u32>,
    /// How many of them its current process is waiting for.
    outstanding: u32,
}

/// Bytes of client data that a run has accumulated.
#[derive(Clone, Copy, Default)]
struct Bytes {
    requests: u64,
    appended: u64,
    long_answers: u64,
    snapshots: u64,
}

impl History {
    pub(super) fn new(nodes: u16) -> History {
        History {
            operations: Chunked::default(),
            clients: alloc::vec![Client::default(); usize::from(nodes)],
            bytes: Bytes::default(),
            last_fresh_value: 0,
            answered: 0,
            refused: 0,
        }
    }

    pub fn index_of(&self, id: RequestId) -> Option<usize> {
        let rank = usize::try_from(id.number.checked_sub(1)?).ok()?;
        Some(*self.clients.get(id.client.index())?.operations.get(rank)? as usize)
    }

    /// The index of an operation that has neither been answered nor given up.
    pub(super) fn index_if_open(&self, id: RequestId) -> Option<usize> {
        let index = self.index_of(id)?;
        let operation = self.operations.get(index)?;
        (operation.returned_us.is_none() && !operation.given_up).then_some(index)
    }

    pub(super) fn outstanding(&self, client: NodeId) -> u32 {
        self.clients[client.index()].outstanding
    }

    /// A client's process has stopped. Its operations stay open, but nobody waits for them.
    pub(super) fn forget_outstanding(&mut self, client: NodeId) {
        self.clients[client.index()].outstanding = 0;
    }

    /// Returns a new unique value, which is never 0.
    pub(super) fn fresh_value(&mut self) -> u64 {
        self.last_fresh_value += 1;
        self.last_fresh_value
    }

    /// Adds an operation that appends `appended_bytes` to a value, and returns the input that hands
    /// it to its client.
    pub(super) fn invoke(
        &mut self,
        kernel: &mut Kernel,
        id: NodeId,
        request: String,
        appended_bytes: usize,
    ) -> Input {
        let (client, index) = (&mut self.clients[id.index()], self.operations.len() as u32);
        client.operations.push(index);
        client.outstanding += 1;
        let number = client.operations.len() as u64;
        self.count_request(kernel, request.len(), appended_bytes);
        self.operations.push(Operation {
            id: RequestId { client: id, number },
            invoked_us: kernel.now_us,
            returned_us: None,
            given_up: false,
            request,
            answer: String::new(),
        });
        let event = trace(kernel, (TraceEventKind::Request, REQUEST), id, index as usize);
        Input::Request { place: index, event }
    }

    /// Records the answer that `node` gave to an open operation. Returns whether all of its text is
    /// kept.
    pub(super) fn answer(
        &mut self,
        kernel: &mut Kernel,
        node: NodeId,
        index: usize,
        mut answer: String,
    ) -> bool {
        let is_long = answer.len() > SHORT_ANSWER_BYTES_MAX;
        self.bytes.long_answers += if is_long { answer.len() as u64 } else { 0 };
        let is_whole = !is_long || self.bytes.long_answers <= ANSWER_BYTES_MAX;
        if !is_whole {
            answer = format!("{} ({} bytes)", shorten(&answer, QUOTED_CHARS_MAX), answer.len());
        }
        if let Some(operation) = self.close(index) {
            (operation.returned_us, operation.answer) = (Some(kernel.now_us), answer);
        }
        self.answered += 1;
        trace(kernel, (TraceEventKind::Answer, ANSWER), node, index);
        is_whole
    }

    pub(super) fn give_up(&mut self, kernel: &mut Kernel, node: NodeId, request: RequestId) {
        let Some(index) = self.index_if_open(request) else { return };
        if let Some(operation) = self.close(index) {
            operation.given_up = true;
        }
        trace(kernel, (TraceEventKind::GiveUp, GIVE_UP), node, index);
    }

    fn close(&mut self, index: usize) -> Option<&mut Operation> {
        let operation = self.operations.get_mut(index)?;
        // A server may answer an operation that a restarted client has forgotten.
        let client = &mut self.clients[operation.id.client.index()];
        client.outstanding = client.outstanding.saturating_sub(1);
        Some(operation)
    }

    /// The text of an operation's request, read as a call.
    pub(super) fn call_of(&self, index: usize) -> Option<OperationCall> {
        let mut words = self.operations.get(index)?.request.split(' ').map(ToString::to_string);
        Some(OperationCall { name: words.next()?, arguments: words.collect() })
    }

    fn count_request(&mut self, kernel: &mut Kernel, request_bytes: usize, appended_bytes: usize) {
        let bytes = &mut self.bytes;
        bytes.requests += request_bytes as u64;
        bytes.appended += appended_bytes as u64;
        let (on_one, on_all) = APPENDED_BYTES_MAX;
        let replicated = bytes.appended * u64::from(kernel.servers);
        kernel.stop_if(bytes.appended > on_one, Limit::AppendedBytes(on_one));
        kernel.stop_if(replicated > on_all, Limit::ReplicatedBytes(on_all));
        kernel.stop_if(bytes.requests > REQUEST_BYTES_MAX, Limit::RequestBytes(REQUEST_BYTES_MAX));
    }

    /// Counts a snapshot against the limit, because the simulated disk keeps compacted records.
    pub(super) fn count_snapshot(&mut self, kernel: &mut Kernel) {
        self.bytes.snapshots += self.bytes.appended;
        let is_exceeded = self.bytes.snapshots > SNAPSHOT_BYTES_MAX;
        kernel.stop_if(is_exceeded, Limit::SnapshotBytes(SNAPSHOT_BYTES_MAX));
    }

    pub(super) fn heap_size(&self, later: Option<&History>) -> usize {
        // The texts count twice, because the typed commands and answers hold as much again.
        let texts = |it: &Operation| 2 * (text_weight(&it.request) + text_weight(&it.answer));
        let clients = self.clients.iter().enumerate().map(|(index, client)| {
            let later = later.and_then(|later| later.clients.get(index));
            client.operations.weight(later.map(|later| &later.operations), |_| 0)
        });
        size_of_val(&*self.clients)
            + clients.sum::<usize>()
            + self.operations.weight(later.map(|later| &later.operations), texts)
    }
}

/// Adds an event about the operation at `index` to the trace, and raises it for `when` lines.
fn trace(
    kernel: &mut Kernel,
    (kind, world_event): (TraceEventKind, u8),
    node: NodeId,
    index: usize,
) -> EventId {
    kernel.raised.push((Raised::World(world_event), node));
    kernel.emit(TraceEvent { a: index as u32, ..kernel.event(kind, node) })
}
