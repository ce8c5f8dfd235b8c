//! What the world asks of a protocol, and the object-safe face behind which the kernel's
//! driver sees it. Only names and shapes: what is done with them stands in `members`.

use super::Members;
use super::kernel::Kernel;
use super::members::{Activity, Processes};
use super::random_runs::RandomRuns;
use super::scene::{Question, Reason, WhyNot, WorldView};
use super::trace::TraceEvent;
use crate::check::{Checker, Judgement, Violation};
use crate::declare::Declaration;
use crate::diagram::{Chip, Diagram, History, Past, RequestTrace};
use crate::machine::Machine;
use crate::process::{NodeId, Process, Role};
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

/// Roles of a run's nodes: servers, then services, then clients.
pub fn role_at(index: usize, servers: u16, services: u16) -> Role {
    match index {
        _ if index < usize::from(servers) => Role::Server,
        _ if index < usize::from(servers + services) => Role::Service,
        _ => Role::Client,
    }
}
