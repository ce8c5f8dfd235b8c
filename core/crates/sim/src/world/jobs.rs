//! What the simulator asks of a run's processes, in one trait for each job. No protocol's types
//! appear here, so everything that calls these traits is compiled once.
//!
//! [`Processes`] implements them for any protocol, and [`Members`] is their sum.
//!
//! A message in flight is known by its *payload*, a handle to its content. A timer is known by its
//! *slot* among the timers of its node.

use super::{
    Cause, EventId, Input, Kernel, Operation, Processes, Protocol, Question, Reason, Setup,
    Situation, TraceEvent, WhyNot, World,
};
#[cfg(doc)]
use crate::check::Checker;
use crate::check::{Finding, Judgement, Remains, Verdict, Violation};
use crate::chunks::Chunked;
use crate::declare::Declaration;
use crate::design::{DataError, Design, Diagnosis, Metric, Period, Subject};
use crate::diagram::{Chip, Diagram, History, Past, RequestTrace};
use crate::language::{OperationCall, Scenario};
use crate::machine::{OperationData, Text};
use crate::measure::Meter;
use crate::process::{BootError, Cells, Inspection, NodeId, NodeStatus};
use alloc::boxed::Box;
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;
use core::any::Any;

/// The processes of a run of any protocol, with all their jobs.
pub trait Members:
    Stepping
    + Checkpoints
    + Configuration
    + Designs
    + Operations
    + Checks
    + Pictures
    + Explanations
    + Guests
{
}

impl<P: Protocol> Members for Processes<P> {}

/// Starts and stops processes, runs their handlers and carries out their effects.
pub trait Stepping {
    /// Fills a node's disk with a log whose entries have these terms, before it first boots.
    fn preload_log(&mut self, kernel: &mut Kernel, node: NodeId, terms: &[u64]);
    /// Starts a node's process from its disk. Its effects wait for
    /// [`release_effects`](Stepping::release_effects).
    ///
    /// # Errors
    /// The process refuses to start.
    fn boot(&mut self, kernel: &mut Kernel, node: NodeId) -> Result<(), BootError>;
    /// Runs the handler for one input, and then the checker. The handler's effects wait for
    /// [`release_effects`](Stepping::release_effects).
    fn handle(&mut self, kernel: &mut Kernel, node: NodeId, input: &Input);
    /// Adds the events that the last handler emitted to the trace, ahead of its other effects.
    fn trace_marks(&mut self, kernel: &mut Kernel, node: NodeId);
    /// Carries out the last handler's effects, except those that must wait for the disk.
    fn release_effects(&mut self, kernel: &mut Kernel, node: NodeId);
    /// Stops a node's process. The first `kept` of its unsynced records survive, and the next one
    /// is torn if `is_torn`.
    fn stop(&mut self, kernel: &mut Kernel, node: NodeId, kept: u64, is_torn: bool);
    /// Erases the disk of a node that is down.
    fn wipe(&mut self, node: NodeId);
    /// Counts one more copy of a message in flight.
    fn duplicate_message(&mut self, payload: u32);
    /// Removes one copy of a message, and drops its content when none is left.
    fn drop_message(&mut self, payload: u32);
    /// Answers a message to a dead process with [`Protocol::connection_refused`], if there is one.
    fn refuse_connection(&mut self, kernel: &mut Kernel, from: NodeId, to: NodeId, payload: u32);
    /// Sends the [`Protocol::last_messages`] of a process that is about to end.
    fn send_last_messages(&mut self, kernel: &mut Kernel, node: NodeId);
    /// The slot of [`Protocol::election_timer`], if the node has set it since it booted.
    fn election_timer_slot(&self, node: NodeId) -> Option<u8>;
}

/// Copies the processes for rewinding, and accounts for the memory of the copies.
pub trait Checkpoints {
    /// An independent copy, or `None` if the processes cannot be cloned.
    fn copy(&self) -> Option<Box<dyn Members>>;
    /// The concrete [`Processes`], for downcasting.
    fn as_any(&self) -> &dyn Any;
    /// Shares storage with an earlier state of the same run wherever both hold equal data.
    fn share_with(&mut self, earlier: &dyn Members);
    /// Roughly how many bytes this state owns and does not share with a later one of the same run.
    fn heap_size(&self, later: &dyn Members) -> usize;
}

/// The protocol's declaration, and the values of its parameters.
pub trait Configuration {
    /// What the protocol declares.
    fn declaration(&self) -> &'static Declaration;
    /// Gives one node its own parameters. Call this before the node boots.
    fn configure(&mut self, node: NodeId, setup: &Setup);
    /// Changes the parameter at this index of the declaration, for one node or for all.
    fn set_parameter(&mut self, node: Option<NodeId>, parameter: usize, value: (u64, u64));
    /// The current values of the declared parameters: one node's, or those that all nodes share.
    fn parameters(&self, node: Option<NodeId>) -> &[(u64, u64)];
    /// See [`Protocol::overrules`]. Without a node, it is about the shared parameters.
    fn overrules(
        &self,
        node: Option<NodeId>,
        servers: u16,
        parameter: &str,
    ) -> Option<(u64, &'static str)>;
}

/// Serves the protocol that runs a user's [design](crate::design).
pub trait Designs {
    /// The design with its current settings.
    fn design(&self) -> Option<Rc<Design>>;
    /// Replaces the design, and makes a new configuration from it.
    fn set_design(&mut self, design: Rc<Design>);
    /// See [`Protocol::measure_design`]. `now_us` may be later than the world's last step.
    fn measure_design(
        &self,
        world: &World,
        now_us: u64,
        what: (Subject, Metric),
        period: Period,
    ) -> Option<u64>;
    /// See [`Protocol::diagnose_design`].
    fn diagnose_design(&self, world: &World, now_us: u64, period: Period) -> Option<Diagnosis>;
    /// See [`Protocol::data_errors`].
    fn data_errors(&self, world: &World, now_us: u64, is_over: bool) -> Vec<Rc<DataError>>;
}

/// Starts the clients' operations, and keeps their history.
pub trait Operations {
    /// Adds an operation to the history, and returns the input that hands it to its client.
    /// Returns `None` if the protocol does not [understand](Operations::understands) the call.
    fn invoke(
        &mut self,
        kernel: &mut Kernel,
        client: NodeId,
        call: &OperationCall,
    ) -> Option<Input>;
    /// Whether the protocol can turn this call into an operation.
    fn understands(&self, call: &OperationCall) -> bool;
    /// All operations so far, in the order in which they were invoked.
    fn history(&self) -> &Chunked<Operation>;
    /// How many operations this client is waiting for.
    fn outstanding(&self, client: NodeId) -> u32;
    /// How many operations have been refused or aborted. See
    /// [`Machine::is_refusal`](crate::machine::Machine::is_refusal).
    fn refused(&self) -> u64;
    /// A call that a scenario can use to invoke exactly the operation at this index of the history,
    /// if the operation prints as one.
    fn call_of(&self, index: u32) -> Option<OperationCall>;
    /// Whether this operation's answer has been dropped. That happens once long answers have filled
    /// [`ANSWER_BYTES_MAX`](super::ANSWER_BYTES_MAX), and the history then keeps only the beginning
    /// and end of its text. With guest nodes, only the text of any answer is kept.
    fn is_abridged(&self, index: usize) -> bool;
    /// The kind, key and values of the operation at this index of the history. It has no outcome if
    /// its answer [has been dropped](Operations::is_abridged).
    fn operation_data(&self, index: usize) -> Option<OperationData>;
}

/// Reports what the checks have found. A `check` is an index into the declaration's checks.
pub trait Checks {
    /// See [`Checker::committed`].
    fn committed(&self) -> u64;
    /// What the running linearizability check says about the history so far.
    fn history_status(&self) -> HistoryStatus;
    /// Searches for a linearization of the whole history, in at most `budget` steps.
    fn search(&self, budget: u64) -> Verdict;
    /// See [`Checker::applies`].
    fn applies(&self, check: u8) -> bool;
    /// See [`Checker::undecided`].
    fn undecided(&self, check: u8) -> Option<String>;
    /// See [`Protocol::judgement`].
    fn judgement(&self, world: &World, check: u8, now_us: u64) -> Judgement;
    /// See [`Protocol::conclude`].
    ///
    /// # Errors
    /// A violation of the check, with its evidence.
    fn conclude(&self, world: &World, check: u8, now_us: u64) -> Result<Judgement, Finding>;
    /// See [`Protocol::examine_loss`].
    fn examine_loss(&self, world: &World, check: u8, now_us: u64) -> Remains;
}

/// Describes nodes and messages for pictures. A node that is down has no process to describe.
pub trait Pictures {
    /// The node's state and epoch.
    fn status(&self, node: NodeId) -> Option<NodeStatus>;
    /// Everything that a user sees on inspecting the node.
    fn inspect(&self, node: NodeId) -> Option<NodeInspection>;
    /// The same without the fields, which is cheaper.
    fn summary(&self, node: NodeId) -> Option<NodeInspection>;
    /// See [`Process::stored_value`](crate::process::Process::stored_value). A node that is down has
    /// none.
    fn stored_value(&self, node: NodeId, key: &str) -> Option<Text>;
    /// The last `count` entries of the node's log.
    fn cells(&self, node: NodeId, count: usize) -> Option<Cells>;
    /// See [`Protocol::note_while_down`].
    fn note_while_down(&self, node: NodeId) -> Option<&'static str>;
    /// The last `count` entries of the log that a node would recover from its disk now.
    fn cells_on_disk(&self, kernel: &Kernel, node: NodeId, count: usize) -> Cells;
    /// Which variant of the protocol's timer type is in this slot, counting from 0.
    fn timer_variant(&self, node: NodeId, slot: u8) -> Option<u64>;
    /// See [`Protocol::diagram`]. `now_us` may be later than the world's last step.
    fn diagram(&self, world: &World, trace: &[TraceEvent], now_us: u64, past: &Past) -> Diagram;
    /// See [`Protocol::observe`].
    fn observe(
        &self,
        world: &World,
        trace: &[TraceEvent],
        node: NodeId,
        events: &[TraceEvent],
        history: &mut History,
    );
    /// See [`Protocol::label`].
    fn label(&self, payload: u32) -> Option<Chip>;
    /// The run's measurements, if it has any.
    fn meter(&self) -> Option<&Meter>;
    /// See [`Protocol::traces`].
    fn traces(&self, kernel: &Kernel, trace: &[TraceEvent]) -> Vec<RequestTrace>;
}

/// Explains why something has happened or has not, and what progress depends on.
pub trait Explanations {
    /// See [`Protocol::explain`].
    fn explain(&self, violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause;
    /// Makes [`explain`](Explanations::explain) give this cause for the violation of a check.
    fn set_cause(&mut self, check: u8, cause: Cause);
    /// See [`Protocol::why_not`].
    fn why_not(&self, kernel: &Kernel, trace: &[TraceEvent], question: Question) -> Vec<Reason>;
    /// See [`Protocol::waits`].
    fn waits(&self, kernel: &Kernel, trace: &[TraceEvent]) -> Vec<WhyNot>;
    /// See [`Protocol::narration`].
    fn narration(&self) -> &'static str;
    /// See [`Protocol::situation`]. `now_us` may be later than the world's last step.
    fn situation(&self, world: &World, now_us: u64) -> Option<Situation>;
    /// See [`Protocol::can_commit`]. It is true of a leader that is down.
    fn can_commit(&self, leader: NodeId, servers: u16, reached: &[NodeId]) -> bool;
    /// See [`Protocol::suffices`].
    fn suffices(&self, servers: u16, up: &[NodeId]) -> bool;
    /// See [`Protocol::relies_on`].
    fn relies_on(&self, node: NodeId) -> Vec<NodeId>;
    /// See [`Protocol::ignores_command`].
    fn ignores_command(&self, node: NodeId, command: u8, arguments: &[u64])
    -> Option<&'static str>;
}

/// Serves a protocol whose nodes run a user's program. See [`Declaration::has_guests`].
pub trait Guests {
    /// See [`Protocol::load`].
    fn load(&mut self, scenario: &Scenario, kernel: &mut Kernel);
    /// The message body that an event sent, or the lines that it logged.
    fn text_of(&self, event: EventId) -> Option<&str>;
}

/// A node's [`Inspection`], with its timer named by slot.
pub type NodeInspection = Inspection<u8>;

/// What the running linearizability check says about the clients' history.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct HistoryStatus {
    /// How many operations have been answered.
    pub answers: u64,
    /// The search budget ran out before an answer could be explained.
    pub unknown: bool,
    /// No linearization explains an answer. Later answers cannot change that, so the check stops.
    pub violated: bool,
}
