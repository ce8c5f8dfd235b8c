//! The nodes as the world sees them.

use super::World;
use super::kernel::{Input, Kernel, Operation};
#[cfg(doc)]
use super::protocol::Protocol;
use super::protocol::{Cause, Setup};
use super::scene::{Question, Reason, WhyNot};
use super::trace::{EventId, TraceEvent};
use crate::check::{Checker, Judgement, Violation};
use crate::chunks::Chunked;
use crate::declare::Declaration;
use crate::diagram::{Chip, Diagram, History, Past, RequestTrace};
use crate::machine::Machine;
use crate::measure::Meter;
use crate::process::{BootError, Cells, Inspection, NodeId, NodeStatus, Process};
use crate::scenario::ast::{OperationCall, Scenario};
use alloc::boxed::Box;
use alloc::string::String;
use alloc::vec::Vec;
use core::any::Any;
use core::fmt::Display;

/// How a harness lets the world call into a protocol's code: it turns a panic into words. Gives
/// what went wrong; the node then halts, as at a broken assumption.
pub type Guard = fn(&mut dyn FnMut()) -> Result<(), String>;

/// A node's inspection without types: the arc as a timer slot.
pub type Seen = Inspection<u8>;

/// What the kernel's driver asks of the typed side.
pub trait Members {
    /// A copy with its own state, if the processes can be cloned.
    fn copy(&self) -> Option<Box<dyn Members>>;
    /// The typed side itself, a `Processes`.
    fn as_any(&self) -> &dyn Any;
    /// Takes over from an earlier state of the same run what says the same.
    fn lean_on(&mut self, earlier: &dyn Members);
    /// About how many bytes it owns that a `later` state of the same run does not share.
    fn weight(&self, later: &dyn Members) -> usize;
    /// The declaration.
    fn declaration(&self) -> &'static Declaration;
    /// Writes the records of a starting log.
    fn prepare(&mut self, kernel: &mut Kernel, node: NodeId, terms: &[u64]);
    /// Starts a node from its disk.
    ///
    /// # Errors
    /// Its process won't start.
    fn boot(&mut self, kernel: &mut Kernel, node: NodeId) -> Result<(), BootError>;
    /// The process handles one thing; its effects wait.
    fn handle(&mut self, kernel: &mut Kernel, node: NodeId, input: &Input);
    /// What a handler has marked is in the trace, though its effects still wait.
    fn tell(&mut self, kernel: &mut Kernel, node: NodeId);
    /// The effects of a handler leave.
    fn release(&mut self, kernel: &mut Kernel, node: NodeId);
    /// The process is gone; with `keep` of its unsynced records surviving, the next torn.
    fn end(&mut self, kernel: &mut Kernel, node: NodeId, keep: u64, torn: bool);
    /// The disk of a node that is down is empty.
    fn wipe(&mut self, node: NodeId);
    /// A payload's copy is gone.
    fn free(&mut self, payload: u32);
    /// A workload's operation at a client begins; the input by which its process hears of it.
    fn request(
        &mut self,
        kernel: &mut Kernel,
        client: NodeId,
        call: &OperationCall,
    ) -> Option<Input>;
    /// How a text asks for the operation at this place of the history and no other, if its words are
    /// those of a text.
    fn spelled(&self, place: u32) -> Option<OperationCall>;
    /// The slot of the timer that `timeout` makes run out, if it is known.
    fn patience(&self, node: NodeId) -> Option<u8>;
    /// Which of the protocol's timers has this slot, by its place in their declaration.
    fn timer(&self, node: NodeId, slot: u8) -> Option<u64>;
    /// What is shown of a node all the time; none when it is down.
    fn face(&self, node: NodeId) -> Option<NodeStatus>;
    /// What is shown when someone looks; none when it is down.
    fn inspect(&self, node: NodeId) -> Option<Seen>;
    /// The same without fields.
    fn glance(&self, node: NodeId) -> Option<Seen>;
    /// The end of a node's log; none when it is down.
    fn cells(&self, node: NodeId, most: usize) -> Option<Cells>;
    /// What the disk of a node that is down would give it back: the end of its log.
    fn remains(&self, kernel: &Kernel, node: NodeId, most: usize) -> Cells;
    /// Whether these servers, up and connected, suffice to make progress.
    fn suffices(&self, servers: u16, up: &[NodeId]) -> bool;
    /// Client operations so far.
    fn history(&self) -> &Chunked<Operation>;
    /// Operations of this client that have not ended.
    fn outstanding(&self, client: NodeId) -> u32;
    /// One more copy of a payload travels.
    fn share(&mut self, payload: u32);
    /// Whether a leader that reaches these of so many servers can commit.
    fn can_commit(&self, leader: NodeId, servers: u16, reached: &[NodeId]) -> bool;
    /// Really committed indexes.
    fn committed(&self) -> u64;
    /// Whether the clients' history could be judged, and how far: (judged, searched).
    fn judged(&self) -> Judged;
    /// How many operations have been refused or aborted. See [`Machine::is_refusal`].
    fn refused(&self) -> u64 {
        0
    }
    /// Searches for an order that explains the whole history, spending at most `budget`.
    fn search(&self, budget: u64) -> crate::check::Verdict;
    /// Why a violation came about.
    fn explain(&self, violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause;
    /// Why something has not happened.
    fn why_not(&self, kernel: &Kernel, trace: &[TraceEvent], question: Question) -> Vec<Reason>;
    /// What else somebody waits for.
    fn waits(&self, kernel: &Kernel, trace: &[TraceEvent]) -> Vec<WhyNot>;
    /// See [`Protocol::diagram`]. `now_us` may be later than the world's last step.
    fn diagram(&self, world: &World, trace: &[TraceEvent], now_us: u64, past: &Past) -> Diagram {
        let _ = (world, trace, now_us, past);
        Diagram::default()
    }
    /// See [`Protocol::observe`].
    fn observe(
        &self,
        world: &World,
        trace: &[TraceEvent],
        node: NodeId,
        events: &[TraceEvent],
        history: &mut History,
    ) {
        let _ = (world, trace, node, events, history);
    }
    /// See [`Protocol::label`].
    fn label(&self, payload: u32) -> Option<Chip> {
        let _ = payload;
        None
    }
    /// Gives one node its own parameters. Call this before the node boots.
    fn configure(&mut self, node: NodeId, setup: &Setup) {
        let _ = (node, setup);
    }
    /// Changes the parameter at this place of the declaration, for one node or for all.
    fn set_parameter(&mut self, node: Option<NodeId>, parameter: usize, value: (u64, u64)) {
        let _ = (node, parameter, value);
    }
    /// The present values of the declared parameters, for one node or as all share them.
    fn parameters(&self, node: Option<NodeId>) -> &[(u64, u64)] {
        let _ = node;
        &[]
    }
    /// See [`Check::undecided`].
    fn undecided(&self, check: u8) -> Option<String> {
        let _ = check;
        None
    }
    /// See [`Check::applies`].
    fn applies(&self, check: u8) -> bool {
        let _ = check;
        true
    }
    /// See [`Protocol::judgement`].
    fn judgement(&self, world: &World, check: u8, now_us: u64) -> Judgement {
        let _ = (world, check, now_us);
        Judgement::Unreported
    }
    /// See [`Protocol::final_judgement`].
    ///
    /// # Errors
    /// A violation of the check.
    fn final_judgement(
        &self,
        world: &World,
        check: u8,
        now_us: u64,
    ) -> Result<Judgement, Violation> {
        Ok(self.judgement(world, check, now_us))
    }
    /// See [`Protocol::load`].
    fn load(&mut self, scenario: &Scenario, kernel: &mut Kernel) {
        let _ = (scenario, kernel);
    }
    /// The body that an event sent, or the lines that it logged. Only guest nodes have these.
    fn text_of(&self, event: EventId) -> Option<&str> {
        let _ = event;
        None
    }
    /// The run's measurements, if it has any.
    fn meter(&self) -> Option<&Meter> {
        None
    }
    /// See [`Protocol::traces`].
    fn traces(&self, kernel: &Kernel, trace: &[TraceEvent]) -> Vec<RequestTrace> {
        let _ = (kernel, trace);
        Vec::new()
    }
    /// See [`Protocol::connection_refused`].
    fn refuse_connection(&mut self, kernel: &mut Kernel, from: NodeId, to: NodeId, payload: u32) {
        let _ = (kernel, from, to, payload);
    }
    /// See [`Protocol::relies_on`].
    fn relies_on(&self, node: NodeId) -> Vec<NodeId> {
        let _ = node;
        Vec::new()
    }
    /// See [`Protocol::ignores_command`].
    fn ignores_order(&self, node: NodeId, order: u8, arguments: &[u64]) -> Option<&'static str> {
        let _ = (node, order, arguments);
        None
    }
    /// See [`Protocol::overrules`]. Without a node it is about the parameters that all share.
    fn overrules(
        &self,
        node: Option<NodeId>,
        servers: u16,
        parameter: &str,
    ) -> Option<(u64, &'static str)> {
        let _ = (node, servers, parameter);
        None
    }
    /// Whether the protocol can turn this call into an operation.
    fn understands(&self, call: &OperationCall) -> bool {
        let _ = call;
        true
    }
    /// Whether the history keeps only the beginning and end of this operation's answer, which
    /// happens once long answers have filled [`ANSWER_BYTES_MAX`](super::ANSWER_BYTES_MAX).
    fn is_abridged(&self, place: usize) -> bool {
        let _ = place;
        false
    }
}

/// How the clients' history stands.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Judged {
    /// Answers seen.
    pub answers: u64,
    /// The budget ran out before an answer could be explained.
    pub unknown: bool,
    /// No order explains an answer. What is wrong stays wrong: nothing more is searched.
    pub violated: bool,
}
