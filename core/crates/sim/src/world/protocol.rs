//! What the world asks of a protocol, and the object-safe face behind which the kernel's
//! driver sees it. Only names and shapes: what is done with them stands in `members`.

use super::World;
use super::kernel::{Input, Kernel, Operation};
use super::members::{Activity, Processes};
use super::random_runs::RandomRuns;
use super::scene::{Question, Reason, WhyNot, WorldView};
use super::trace::{EventId, TraceEvent};
use crate::check::{Checker, Judgement, Violation};
use crate::chunks::Chunked;
use crate::declare::Declaration;
use crate::diagram::{Chip, Diagram, History, Past, RequestTrace};
use crate::machine::Machine;
use crate::measure::Meter;
use crate::process::{BootError, Cells, Inspection, NodeId, NodeStatus, Process, Role};
use crate::quorum::majority;
use crate::rng::Rng;
use crate::scenario::Draft;
use crate::scenario::ast::{OperationCall, Scenario};
use alloc::boxed::Box;
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;
use core::any::Any;
use core::fmt::Display;

/// The machine that a protocol replicates.
pub type MachineOf<P> = <P as Protocol>::Machine;

/// What a text sets for a protocol.
#[derive(Clone, Debug)]
pub struct Setup {
    /// Number of servers.
    pub servers: u16,
    /// Number of services.
    pub services: u16,
    /// Number of clients.
    pub clients: u16,
    /// Values of the declared parameters, in their order: (lowest, highest).
    pub parameters: Vec<(u64, u64)>,
    /// Bits of the rules that are off.
    pub rules_off: u32,
    /// For each client the server it speaks to first.
    pub first_servers: Vec<Option<NodeId>>,
}

/// A protocol: its processes, its checks, what it declares.
pub trait Protocol: 'static {
    /// Servers and clients.
    type Process: Process<
            Request = <Self::Machine as Machine>::Command,
            Response = <Self::Machine as Machine>::Answer,
        >;
    /// What its clients believe that they talk to.
    type Machine: Machine<Command: Display, Answer: Display>;
    /// Its invariants.
    type Check: Checker<Self::Process>;
    /// Everything else that it says of itself.
    const DECLARATION: &'static Declaration;
    /// Hints for its random scenarios. Without them it gets generic ones.
    const RANDOM_RUNS: Option<&'static RandomRuns> = None;
    /// Adjusts a generic random scenario before its `chaos` line is drawn, for a protocol that needs
    /// its own workload or has settings that depend on each other. `latency_us` is the longest
    /// latency, which all other times should scale with.
    fn adjust_random_run(draft: &mut Draft, latency_us: u64, rng: &mut Rng) {
        let _ = (draft, latency_us, rng);
    }
    /// Adjusts a random scenario that will demand progress from `core_us` on. The simulator ends its
    /// own faults by then. This must end those that the protocol injects through parameters, such as
    /// an error rate of 100%.
    fn adjust_live_run(draft: &mut Draft, latency_us: u64, core_us: u64) {
        let _ = (draft, latency_us, core_us);
    }
    /// Parameters and rules as its processes want them.
    fn config(setup: &Setup) -> <Self::Process as Process>::Config;
    /// A client operation; `fresh` stands for a value that the text leaves out.
    fn request(call: &OperationCall, fresh: u64) -> Option<<Self::Machine as Machine>::Command>;
    /// The records of a disk that starts with entries of these terms, where the declaration
    /// allows that.
    fn starting_log(terms: &[u64]) -> Vec<<Self::Process as Process>::Record> {
        let _ = terms;
        Vec::new()
    }
    /// Whether these servers, up and connected, suffice to make progress: a quorum of each kind.
    fn suffices(config: &<Self::Process as Process>::Config, servers: u16, up: &[NodeId]) -> bool {
        let _ = config;
        up.len() >= usize::from(majority(servers))
    }
    /// Servers that this process cannot make progress without, where that depends on its state.
    /// `heal core` adds them to any core that has this process.
    fn relies_on(process: &Self::Process) -> Vec<NodeId> {
        let _ = process;
        Vec::new()
    }
    /// Why a process would do nothing about this command now, in words that follow its name: "is
    /// not the leader". The `tell` line is then reported as having no effect.
    fn ignores_command(
        process: &Self::Process,
        command: u8,
        arguments: &[u64],
    ) -> Option<&'static str> {
        let _ = (process, command, arguments);
        None
    }
    /// The value really used for a parameter that the protocol may adjust, and the reason. A `set`
    /// line with a different value is reported.
    fn overrules(
        config: &<Self::Process as Process>::Config,
        servers: u16,
        parameter: &str,
    ) -> Option<(u64, &'static str)> {
        let _ = (config, servers, parameter);
        None
    }
    /// The timer that a scenario's `timeout` line fires.
    fn election_timer() -> Option<<Self::Process as Process>::Timer> {
        None
    }
    /// Whether a leader that reaches these of so many servers, itself among them, can commit:
    /// of one that can't it is said.
    fn can_commit(
        process: &Self::Process,
        servers: u16,
        reached: &[(NodeId, &Self::Process)],
    ) -> bool {
        let _ = process;
        reached.len() >= usize::from(majority(servers))
    }
    /// What the invariant at this place of the declaration has judged so far, given that it has
    /// found no violation. Count its cases with [`Examined`](crate::check::Examined). Without this
    /// method, invariants are shown as not judged.
    ///
    /// The page calls it for every frame, so keep it cheap. The view has no events.
    fn judgement(view: &WorldView<'_, Self>, check: u8) -> Judgement
    where
        Self: Sized,
    {
        let _ = (view, check);
        Judgement::Unreported
    }
    /// The same, once, after the run's last step. It may examine the whole history, and operations
    /// that never ended. A scenario without an `end` line gets it after 10 s.
    ///
    /// # Errors
    /// A violation of this check, which is recorded at the end's time. It must be one that no
    /// continuation of the run could undo; anything else is [`Judgement::TooEarly`].
    fn final_judgement(view: &WorldView<'_, Self>, check: u8) -> Result<Judgement, Violation>
    where
        Self: Sized,
    {
        Ok(Self::judgement(view, check))
    }
    /// Why a violation came about: reads only the trace.
    fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
        let _ = (violation, trace, names);
        Cause::default()
    }
    /// Why something has not happened, read from the true state of all nodes: the answer, then
    /// what it follows from. Never a guess; nothing if it has happened, or for a leader if there is
    /// no such thing. Of itself it says what became of the client's messages.
    fn why_not(scene: &WorldView<'_, Self>, question: Question) -> Vec<Reason>
    where
        Self: Sized,
    {
        match question {
            Question::Leader => Vec::new(),
            Question::Answer(id) => scene.unanswered(id),
        }
    }
    /// What else somebody waits for now, in the protocol's own terms, each with its answer.
    fn waits(scene: &WorldView<'_, Self>) -> Vec<WhyNot>
    where
        Self: Sized,
    {
        let _ = scene;
        Vec::new()
    }
    /// The protocol's picture at one instant. By default it is a ring beside the nodes' logs.
    fn diagram(view: &WorldView<'_, Self>, past: &Past) -> Diagram
    where
        Self: Sized,
    {
        let _ = (view, past);
        Diagram::default()
    }
    /// Takes notes for [`diagram`](Protocol::diagram) after a step that concerned this node.
    /// `events` are the node's events in that step. It is also called once for every node, at the
    /// start and now and then in a long run.
    fn observe(
        view: &WorldView<'_, Self>,
        node: NodeId,
        events: &[TraceEvent],
        history: &mut History,
    ) where
        Self: Sized,
    {
        let _ = (view, node, events, history);
    }
    /// The latest traced requests, newest first. The page lists them and draws their waterfalls.
    fn traces(view: &WorldView<'_, Self>) -> Vec<RequestTrace>
    where
        Self: Sized,
    {
        let _ = view;
        Vec::new()
    }
    /// What comes back when this message reaches a machine whose process was killed or has exited,
    /// like TCP's "connection refused". A machine that has lost power is always silent.
    fn connection_refused(
        message: &<Self::Process as Process>::Message,
    ) -> Option<<Self::Process as Process>::Message> {
        let _ = message;
        None
    }
    /// A message's name and arguments in a diagram, such as `Accept(4, Y)`.
    fn label(message: &<Self::Process as Process>::Message) -> Option<Chip> {
        let _ = message;
        None
    }
    /// For a protocol with [guest nodes](Declaration::has_guests): takes the program from the
    /// scenario, before any node boots.
    fn load(
        config: &mut <Self::Process as Process>::Config,
        scenario: &Scenario,
        kernel: &mut Kernel,
    ) {
        let _ = (config, scenario, kernel);
    }
    /// For a protocol with guest nodes: lets a process use state that all processes share, after
    /// each of its handlers. That state is kept in the checker, so that a checkpoint copies it.
    fn coordinate(
        id: NodeId,
        process: &mut Self::Process,
        checker: &mut Self::Check,
        kernel: &mut Kernel,
    ) {
        let _ = (id, process, checker, kernel);
    }
    /// For a protocol with guest nodes: takes what a process has done in its last handler.
    fn activity(process: &mut Self::Process) -> Activity<Self>
    where
        Self: Sized,
    {
        let _ = process;
        Activity::default()
    }
    /// For a protocol with guest nodes: the content of a message, which its events show.
    fn body(message: &<Self::Process as Process>::Message) -> Option<Rc<str>> {
        let _ = message;
        None
    }

    crate::released::former_methods!(Protocol);
}

/// A protocol with its types erased.
#[derive(Clone, Copy)]
pub struct Registered {
    /// What it declares.
    pub declaration: &'static Declaration,
    /// Its processes, none of them started.
    pub cast: fn(&Setup) -> Box<dyn Members>,
}

impl Registered {
    /// Registers a protocol, built in or your own.
    pub const fn of<P: Protocol<Process: Clone>>() -> Registered {
        Registered {
            declaration: P::DECLARATION,
            cast: |setup| Box::new(Processes::<P>::new(setup)),
        }
    }
}

/// How a harness lets the world call into a protocol's code: it turns a panic into words. Gives
/// what went wrong; the node then halts, as at a broken assumption.
pub type Guard = fn(&mut dyn FnMut()) -> Result<(), String>;

/// Why a violation came about.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cause {
    /// One sentence.
    pub sentence: String,
    /// When it began, µs.
    pub time_us: Option<u64>,
    /// Messages that did it (from, to).
    pub arrows: Vec<(u16, u16)>,
}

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

/// Roles of a run's nodes: servers, then services, then clients.
pub fn role_at(index: usize, servers: u16, services: u16) -> Role {
    match index {
        _ if index < usize::from(servers) => Role::Server,
        _ if index < usize::from(servers + services) => Role::Service,
        _ => Role::Client,
    }
}
