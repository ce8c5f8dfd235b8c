//! Exports the clients' operations as a Jepsen history in EDN, with one map on each line and faults
//! as operations of the nemesis. Key-value operations have Porcupine's form, so that checkers
//! recognise them: `:f :get :key "x" :value nil`.

use super::is_fault;
use crate::machine::{OperationData, OperationKind, OperationOutcome, Text};
use crate::order::CompactSort;
use crate::run::{FlagView, Run};
use crate::world::{DISK_WORDS, LINK_SETTING_WORDS, NO_NODE, TraceEvent, TraceEventKind};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// The history up to the run's cursor. Times are nanoseconds of virtual time.
///
/// A client that gives up continues as a new process, whose number is higher by the number of
/// clients. So does one that sends a request while another is pending. A key that was never set
/// holds the empty string. At equal times, invocations come before completions, so those operations
/// are concurrent.
pub fn jepsen(run: &Run) -> String {
    let members = &run.world().members;
    let is_completion = |kind| matches!(kind, TraceEventKind::Answer | TraceEventKind::GiveUp);
    let is_exported = |event: &TraceEvent| {
        is_completion(event.what) || event.what == TraceEventKind::Request || is_fault(event.what)
    };
    let mut events: Vec<TraceEvent> =
        run.notable_events().map(|(_, it)| it).filter(is_exported).collect();
    events.order_by_key(|event| (event.time_us, is_completion(event.what)));
    let servers = usize::from(run.parsed().nodes());
    let mut processes = Processes::new(run.names().len().saturating_sub(servers).max(1));
    let flags = run.flags();
    let mut out = String::new();
    for (index, event) in events.iter().enumerate() {
        let number = event.a as usize;
        let operation = members.history().get(number).filter(|_| !is_fault(event.what));
        let fields = match operation.zip(members.operation_data(number)) {
            None => nemesis(run, &flags, event),
            Some((operation, data)) => {
                let client = event.node.index().saturating_sub(servers);
                // A checker must not take an abridged answer for the real one.
                let kind = match event.what {
                    TraceEventKind::Answer if members.is_abridged(number) => TraceEventKind::GiveUp,
                    kind => kind,
                };
                let process = match kind {
                    TraceEventKind::Request => processes.begin(client, number),
                    kind => processes.end(client, number, kind == TraceEventKind::Answer),
                };
                format!(":process {process}, {}", operation_fields(&data, &operation.answer, kind))
            }
        };
        out += &line(index, event.time_us, &fields);
    }
    out
}

/// The same for a protocol that keeps its own history. Each operation is its time in µs and its
/// fields, such as `:process 0, :type :ok, :f :read, :value 1`.
#[doc(hidden)]
pub fn jepsen_of(run: &Run, operations: Vec<(u64, String)>) -> String {
    let flags = run.flags();
    let faults = run.notable_events().filter(|(_, event)| is_fault(event.what));
    let faults = faults.map(|(_, event)| (event.time_us, nemesis(run, &flags, &event)));
    let mut all: Vec<(usize, (u64, String))> = faults.chain(operations).enumerate().collect();
    all.order_by_key(|(index, (time_us, _))| (*time_us, *index));
    all.iter()
        .enumerate()
        .map(|(index, (_, (time_us, fields)))| line(index, *time_us, fields))
        .collect()
}

fn line(index: usize, time_us: u64, fields: &str) -> String {
    format!("{{:index {index}, :time {}, {fields}}}\n", time_us * 1000)
}

/// Assigns operations to Jepsen processes. A process runs one operation at a time, and is retired
/// after one whose outcome is unknown.
struct Processes {
    /// How many clients there are.
    clients: usize,
    states: Vec<ProcessState>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum ProcessState {
    Idle,
    Running(usize),
    Retired,
}

impl Processes {
    fn new(clients: usize) -> Processes {
        Processes { clients, states: Vec::new() }
    }

    /// Assigns the operation to the client's first idle process, and returns that process.
    fn begin(&mut self, client: usize, operation: usize) -> usize {
        let mut process = client;
        while self.states.get(process).is_some_and(|&state| state != ProcessState::Idle) {
            process += self.clients;
        }
        if self.states.len() <= process {
            self.states.resize(process + 1, ProcessState::Idle);
        }
        self.states[process] = ProcessState::Running(operation);
        process
    }

    /// Returns the process that ran the operation. It becomes idle if the operation was answered.
    fn end(&mut self, client: usize, operation: usize, answered: bool) -> usize {
        let is_running = |state: &ProcessState| *state == ProcessState::Running(operation);
        let process = self.states.iter().position(is_running).unwrap_or(client);
        if let Some(state) = self.states.get_mut(process) {
            *state = if answered { ProcessState::Idle } else { ProcessState::Retired };
        }
        process
    }
}

/// The `:type`, `:f`, `:key` and `:value` for an event of this kind in an operation. `answer` is the
/// printed answer.
fn operation_fields(operation: &OperationData, answer: &str, kind: TraceEventKind) -> String {
    let OperationData { key, values, outcome, .. } = operation;
    let is_answer = kind == TraceEventKind::Answer;
    let list = |items: &mut dyn Iterator<Item = &Text>| {
        format!("[{}]", items.map(|it| quoted(it)).collect::<Vec<_>>().join(" "))
    };
    let (key, value) = match (&operation.kind, outcome, &values[..]) {
        (OperationKind::Get, Some(OperationOutcome::Found(found)), _) if is_answer => {
            (key, quoted(found.as_deref().unwrap_or("")))
        }
        (OperationKind::Get, ..) => (key, String::from("nil")),
        (OperationKind::Put | OperationKind::Append, _, [value]) => (key, quoted(value)),
        (OperationKind::Cas, ..) => (key, list(&mut values.iter())),
        _ if is_answer => (&None, quoted(answer)),
        _ => (&None, list(&mut key.iter().chain(values))),
    };
    // The answer of any other operation is its value, and says whether it was refused.
    let has_failed = *outcome == Some(OperationOutcome::Failed) && key.is_some();
    let outcome = match kind {
        TraceEventKind::Request => "invoke",
        TraceEventKind::Answer if has_failed => "fail",
        TraceEventKind::Answer => "ok",
        _ => "info",
    };
    let key = key.as_ref().map_or_default(|key| format!(", :key {}", quoted(key)));
    format!(":type :{outcome}, :f :{}{key}, :value {value}", operation.kind.name())
}

/// The fields for a fault. Its value lists the affected nodes.
fn nemesis(run: &Run, flags: &[FlagView], event: &TraceEvent) -> String {
    let name = |node: crate::process::NodeId| run.names().get(node.index()).map(|it| quoted(it));
    let nodes: Vec<String> = [event.node, event.peer]
        .into_iter()
        .filter(|&node| node != NO_NODE)
        .filter_map(name)
        .collect();
    let sub = usize::from(event.sub);
    let function = match event.what {
        TraceEventKind::Law => String::from(LINK_SETTING_WORDS[sub]),
        TraceEventKind::Disk if event.b == 0 => format!("stop-disk-{}", DISK_WORDS[sub]),
        TraceEventKind::Disk => format!("disk-{}", DISK_WORDS[sub]),
        kind => String::from(kind.word()),
    };
    // A fault of the whole network has no nodes, so its label on the timeline is the value.
    let label = || {
        let flag =
            flags.iter().find(|it| it.time == event.time_us && it.label.starts_with(&function));
        flag.map_or(String::from("nil"), |flag| quoted(&flag.label))
    };
    let value = if nodes.is_empty() { label() } else { format!("[{}]", nodes.join(" ")) };
    format!(":process :nemesis, :type :info, :f :{function}, :value {value}")
}

/// An EDN string literal.
fn quoted(text: &str) -> String {
    format!("\"{}\"", text.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n"))
}
