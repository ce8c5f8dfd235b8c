//! The [`Protocol`] trait, which describes a protocol to the simulator, and the types in its
//! methods.

use super::processes::Activity;
use super::random_runs::{HangingDisk, RandomRuns};
use super::{Cause, Question, Reason, Situation, WhyNot, WorldView};
use crate::check::{Checker, Finding, Judgement, Remains, Violation};
use crate::declare::{Declaration, Names};
use crate::design::{DataError, Design, Diagnosis, Metric, Period, Subject};
use crate::diagram::{Chip, Diagram, History, Past, RequestTrace};
use crate::kernel::Kernel;
use crate::language::{Draft, OperationCall, Scenario};
use crate::machine::Machine;
use crate::process::{Cells, NodeId, Process, Role};
use crate::quorum::majority;
use crate::rng::Rng;
use crate::trace::TraceEvent;
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt::Display;

/// The state machine that the clients of the protocol `P` see.
pub type MachineOf<P> = <P as Protocol>::Machine;

/// The settings that a scenario has chosen. [`Protocol::config`] turns them into the protocol's own
/// type.
#[derive(Clone, Debug)]
pub struct Setup {
    /// The number of servers.
    pub servers: u16,
    /// The number of service nodes.
    pub services: u16,
    /// The number of clients.
    pub clients: u16,
    /// The value of each declared parameter, in the order of the declaration. A value is a range
    /// `(lowest, highest)`, whose ends are equal unless it is a range of durations. Durations are
    /// in microseconds, and a choice is the index of its word.
    pub parameters: Vec<(u64, u64)>,
    /// The rules that the scenario's bugs switch off, as a union of
    /// [`Bug::rule`](crate::declare::Bug::rule) masks.
    pub rules_off: u32,
    /// For each client, the server to contact first, if the scenario names one.
    pub first_servers: Vec<Option<NodeId>>,
}

/// Everything that the simulator needs to know about a protocol.
///
/// Implement it on an empty struct. It has no state of its own, and ties four parts together:
///
/// - a [`Process`], the code that runs on each node. Read its documentation first;
/// - a [`Machine`], the specification: what a single server without faults would answer to clients;
/// - a [`Checker`] for the protocol's own invariants;
/// - a [`Declaration`], which names its messages, states, parameters, operations, checks and bugs.
///
/// Two functions translate a scenario into the protocol's types: [`config`](Self::config) for its
/// settings and [`request`](Self::request) for its client operations. Everything else is optional.
///
/// # Example
///
/// `Node` is the [`Process`] of a key-value store, whose code is not shown. The documentation of
/// `happens_before::kit` has a complete protocol, and runs it.
///
/// ```
/// # mod happens_before {
/// #     pub use happens_before_primitives::machine;
/// #     pub use happens_before_sim::*;
/// # }
/// # use happens_before::declare::{Declaration, Symbol, Unit, message, parameter};
/// use happens_before::machine::{Command, KeyValue};
/// # use happens_before::language::{OperationCall, parse};
/// # use happens_before::world::{Protocol, Registered, Setup};
/// # use happens_before::{machine::Answer, process::*};
/// # #[derive(Clone, Debug, Hash)]
/// # struct Message;
/// # impl Wire for Message {
/// #     fn kind(&self) -> u8 { 0 }
/// # }
/// # #[derive(Clone)]
/// # struct Node;
/// # impl Process for Node {
/// #     type Message = Message;
/// #     type Record = Command;
/// #     type Request = Command;
/// #     type Response = Answer;
/// #     type Timer = ();
/// #     type Config = Config;
/// #     fn boot(
/// #         _: &mut Context<Self>,
/// #         _: &std::rc::Rc<Config>,
/// #         _: &mut dyn Iterator<Item = Stored<'_, Command>>,
/// #     ) -> Result<Self, BootError> { Ok(Node) }
/// #     fn on_message(&mut self, _: NodeId, _: &Message, _: &mut Context<Self>) {}
/// #     fn on_timer(&mut self, _: (), _: &mut Context<Self>) {}
/// #     fn on_request(&mut self, _: RequestId, _: &Command, _: &mut Context<Self>) {}
/// # }
///
/// struct Config {
///     tries: u64,
/// }
///
/// struct Store;
///
/// impl Protocol for Store {
///     type Process = Node;
///     type Machine = KeyValue;
///     type Check = ();
///
///     // `minimal` declares the key-value operations and a linearizability check.
///     const DECLARATION: &'static Declaration = &Declaration {
///         nodes: (1, 3),
///         parameters: &[parameter("tries", Unit::Count, (3, 3), (1, 9), "Attempts per request.")],
///         ..Declaration::minimal("store", &[
///             message("request", Symbol::Request, "request"),
///             message("reply", Symbol::Reply, "reply"),
///         ])
///     };
///
///     fn config(setup: &Setup) -> Config {
///         Config { tries: setup.parameters[0].0 }
///     }
///
///     fn request(call: &OperationCall, fresh: u64) -> Option<Command> {
///         Command::parse(&call.name, &call.arguments, fresh)
///     }
/// }
///
/// // `Run::among` takes such a list, and runs a scenario of any protocol in it.
/// const KNOWN: &[Registered] = &[Registered::of::<Store>()];
///
/// // Scenarios can use the declared words, within the declared limits.
/// let is_valid = |scenario| parse(scenario, &[KNOWN[0].declaration]).is_ok();
/// assert!(is_valid("protocol store\nnodes 3\nset tries 5\nclient c1 every 50ms put x"));
/// assert!(!is_valid("protocol store\nnodes 3\nset tries 10"));
/// ```
///
/// # Checks and judgements
///
/// The declaration lists the protocol's checks. The simulator judges two kinds itself: that the
/// clients' history is linearizable with respect to the `Machine`, and that no
/// [`Context::ensure`](crate::process::Context::ensure) has failed. All others are *invariants*,
/// for which the `Checker` reports [`Violation`]s.
///
/// An invariant without a violation may never have been exercised: "one leader per term" says
/// nothing about a run without an election. So it counts as holding only if
/// [`judgement`](Self::judgement) says what it has examined, such as "3 elections".
///
/// # The optional methods
///
/// | Purpose | Methods |
/// |---|---|
/// | Judge invariants | [`judgement`](Self::judgement), [`conclude`](Self::conclude) |
/// | Support more of the scenario language | [`NAMES`](Self::NAMES), [`starting_log`](Self::starting_log), [`election_timer`](Self::election_timer), [`connection_refused`](Self::connection_refused) |
/// | Warn about lines that have no effect | [`ignores_command`](Self::ignores_command), [`overrules`](Self::overrules), [`PREREQUISITES`](Self::PREREQUISITES) |
/// | Use quorums other than a majority | [`suffices`](Self::suffices), [`relies_on`](Self::relies_on), [`can_commit`](Self::can_commit) |
/// | Explain a violation or a wait | [`explain`](Self::explain), [`why_not`](Self::why_not), [`waits`](Self::waits) |
/// | Caption a run | [`narration`](Self::narration), [`situation`](Self::situation) |
/// | Draw the protocol | [`diagram`](Self::diagram), [`observe`](Self::observe), [`label`](Self::label), [`traces`](Self::traces), [`cells_while_down`](Self::cells_while_down) |
/// | Shape random scenarios | [`RANDOM_RUNS`](Self::RANDOM_RUNS), [`HANGING_DISK`](Self::HANGING_DISK), [`adjust_random_run`](Self::adjust_random_run), [`adjust_live_run`](Self::adjust_live_run) |
pub trait Protocol: 'static {
    /// The code of every node: servers, services and clients. Its requests and responses are the
    /// machine's commands and answers.
    type Process: Process<
            Request = <Self::Machine as Machine>::Command,
            Response = <Self::Machine as Machine>::Answer,
        >;
    /// The state machine that the clients believe they are talking to. A protocol that has none
    /// uses the kit's `NoMachine`.
    type Machine: Machine<Command: Display, Answer: Display>;
    /// The checker of the protocol's invariants, or `()` if it has none.
    type Check: Checker<Self::Process>;
    /// The protocol's names and limits. Start from [`Declaration::minimal`].
    const DECLARATION: &'static Declaration;

    /// Builds the configuration that processes boot with. It is called again for each node that has
    /// settings of its own, and whenever a parameter changes during the run.
    fn config(setup: &Setup) -> <Self::Process as Process>::Config;

    /// Turns an operation in a scenario, such as `put x 3`, into a command, or returns `None` if it
    /// is not valid. `fresh` is a number that is unique in the run: use it for a value that the
    /// scenario leaves out, as in `put x`.
    fn request(call: &OperationCall, fresh: u64) -> Option<<Self::Machine as Machine>::Command>;

    // Scenarios

    /// The protocol's aliases and modes.
    const NAMES: Names = Names::NONE;

    /// The records of a disk whose log starts with entries of these terms, for a line such as
    /// `log n1 1 1 4`. Scenarios may use that line only if [`Declaration::starting_log`] is set.
    fn starting_log(terms: &[u64]) -> Vec<<Self::Process as Process>::Record> {
        let _ = terms;
        Vec::new()
    }

    /// The timer that a scenario's `timeout` action fires.
    fn election_timer() -> Option<<Self::Process as Process>::Timer> {
        None
    }

    /// Why this process would ignore an operator's command now, in words that follow the node's
    /// name, such as "is not the leader". The `tell` line is then reported as having no effect.
    fn ignores_command(
        process: &Self::Process,
        command: u8,
        arguments: &[u64],
    ) -> Option<&'static str> {
        let _ = (process, command, arguments);
        None
    }

    /// The value really used for a parameter that the protocol may adjust, and the reason. A `set`
    /// line with a different value gets a warning.
    fn overrules(
        config: &<Self::Process as Process>::Config,
        servers: u16,
        parameter: &str,
    ) -> Option<(u64, &'static str)> {
        let _ = (config, servers, parameter);
        None
    }

    /// The message that comes back when this one reaches a machine whose process was killed or has
    /// exited, like TCP's "connection refused". By default nothing comes back. A machine that has
    /// lost power is always silent.
    fn connection_refused(
        message: &<Self::Process as Process>::Message,
    ) -> Option<<Self::Process as Process>::Message> {
        let _ = message;
        None
    }

    /// What the operating system still sends for a process that is killed or exits, such as the end of
    /// its TCP connections. A power cut sends nothing.
    #[doc(hidden)]
    fn last_messages(
        process: &mut Self::Process,
    ) -> Vec<(NodeId, <Self::Process as Process>::Message)> {
        let _ = process;
        Vec::new()
    }

    /// After how long a process that has [exited](crate::process::Context::exit) for this reason is
    /// restarted, as by a supervisor. By default it stays down. So it does if the scenario crashes or
    /// kills the node in the meantime.
    fn restart_delay_us(
        config: &<Self::Process as Process>::Config,
        node: NodeId,
        reason: &str,
    ) -> Option<u64> {
        let _ = (config, node, reason);
        None
    }

    // Checks

    /// What the invariant with index `check` has examined so far, given that it has found no
    /// violation. Count its cases in the checker with [`Examined`](crate::check::Examined). Without
    /// this method, invariants are shown as not judged.
    ///
    /// The playground calls it for every frame, so keep it cheap. The view has no events.
    fn judgement(view: &WorldView<'_, Self>, check: u8) -> Judgement
    where
        Self: Sized,
    {
        let _ = (view, check);
        Judgement::Unreported
    }

    /// Like [`judgement`](Self::judgement), but called once, after the run's last step. It may
    /// examine the whole history, including operations that never ended. A scenario without an
    /// `end` line gets this call after 10 s, or later if a line needs time to settle.
    ///
    /// # Errors
    /// A violation of this check, which is recorded at the end's time. It must be one that no
    /// continuation of the run could undo; anything else is [`Judgement::TooEarly`].
    fn conclude(view: &WorldView<'_, Self>, check: u8) -> Result<Judgement, Finding>
    where
        Self: Sized,
    {
        Ok(Self::judgement(view, check))
    }

    /// What is left of the data that a check is about. It is called once a fault has destroyed data:
    /// a disk was wiped or damaged, or lost what it had reported as synced, or a node crashed in a
    /// protocol that tolerates no crashes. Further calls follow at growing intervals, and at the end.
    ///
    /// Return [`Remains::Intact`] for a check that only judges events as they happen. By default no
    /// check is judged after such a fault, unless the fault model includes it.
    /// [`WorldView::recovered`] gives the process that would start from a node's disk.
    fn examine_loss(view: &WorldView<'_, Self>, check: u8) -> Remains
    where
        Self: Sized,
    {
        let _ = (view, check);
        Remains::NotExamined
    }

    // Quorums

    /// Whether the protocol can make progress if only the servers in `up` are running and
    /// connected. They must contain a quorum of every kind that it uses; the default asks for a
    /// majority.
    ///
    /// Liveness tests rely on it: a scenario's `heal core` repairs such a set of servers, the
    /// *core*.
    fn suffices(config: &<Self::Process as Process>::Config, servers: u16, up: &[NodeId]) -> bool {
        let _ = config;
        up.len() >= usize::from(majority(servers))
    }

    /// The servers without which this process cannot make progress, if that depends on its state.
    /// `heal core` adds them to any core that contains this process.
    fn relies_on(process: &Self::Process) -> Vec<NodeId> {
        let _ = process;
        Vec::new()
    }

    /// Whether the leader `process` can commit with the servers in `reached`: itself, and those
    /// that are running and connected to it both ways. If not, the picture labels it "cannot
    /// commit". The default asks for a majority.
    fn can_commit(
        process: &Self::Process,
        servers: u16,
        reached: &[(NodeId, &Self::Process)],
    ) -> bool {
        let _ = process;
        reached.len() >= usize::from(majority(servers))
    }

    // Explanations

    /// Finds the cause of a violation in the trace. `names` has the name of each node, by ID. The
    /// default gives no explanation.
    fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
        let _ = (violation, trace, names);
        Cause::default()
    }

    /// Explains why there is no leader, or why an operation has no answer. The first reason answers
    /// the question, and the others support it.
    ///
    /// Derive the reasons from the true state of the nodes, and never guess. Return none if the
    /// awaited thing has happened, or if the protocol has no leaders. The default says what became
    /// of the client's messages.
    ///
    /// The view says what blocks a link (`why_unreachable`), where messages are (`locate`), when
    /// timers fire (`due_in`), what is on disk (`durable`), and why the peers in an `Exchange` have
    /// not replied (`why_no_replies`).
    fn why_not(view: &WorldView<'_, Self>, question: Question) -> Vec<Reason>
    where
        Self: Sized,
    {
        match question {
            Question::Leader => Vec::new(),
            Question::Answer(id) => view.unanswered(id),
        }
    }

    /// Anything else that nodes are waiting for now, as questions in the protocol's own terms, each
    /// with its answer.
    fn waits(view: &WorldView<'_, Self>) -> Vec<WhyNot>
    where
        Self: Sized,
    {
        let _ = view;
        Vec::new()
    }

    /// The captions for runs that have no written ones, and what each check's violation means.
    /// `docs/contributing/narration.md` describes the format. Without it, a caption quotes the
    /// event's [description](crate::declare::EventKind::about).
    ///
    /// ```text
    /// leader again "{node} wins term {term}." "A majority voted for it."
    /// violated "One leader per term" "Two leaders share a term"
    /// ```
    fn narration() -> &'static str {
        ""
    }

    /// How things stand, in the protocol's own terms: "n2 is the leader in term 3, and 18 entries
    /// are committed". It is the last caption of a run, and replaces a caption that has become old.
    ///
    /// Derive it from the true state of the nodes and the checker, so that it is true whatever the
    /// settings, bugs and faults. Return one at every instant or at none. The view has no events.
    fn situation(view: &WorldView<'_, Self>) -> Option<Situation>
    where
        Self: Sized,
    {
        let _ = view;
        None
    }

    // Pictures

    /// The protocol's picture at one instant. `past` has the notes that [`observe`](Self::observe)
    /// has taken. The default is a ring of nodes beside their logs.
    fn diagram(view: &WorldView<'_, Self>, past: &Past) -> Diagram
    where
        Self: Sized,
    {
        let _ = (view, past);
        Diagram::default()
    }

    /// The log table's row for a node that is down, if the checker knows it. By default the row
    /// shows the process that would boot from the node's disk.
    fn cells_while_down(checker: &Self::Check, node: NodeId, count_max: usize) -> Option<Cells> {
        let _ = (checker, node, count_max);
        None
    }

    /// A word or two for the picture about a node that is down, and so has no state of its own to show.
    #[doc(hidden)]
    fn note_while_down(checker: &Self::Check, node: NodeId) -> Option<&'static str> {
        let _ = (checker, node);
        None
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

    /// A message's name and arguments in a diagram, such as `Accept(4, Y)`.
    fn label(message: &<Self::Process as Process>::Message) -> Option<Chip> {
        let _ = message;
        None
    }

    /// The latest traced requests, newest first. The playground lists them and draws their
    /// waterfalls.
    fn traces(view: &WorldView<'_, Self>) -> Vec<RequestTrace>
    where
        Self: Sized,
    {
        let _ = view;
        Vec::new()
    }

    /// Whether recovery drops the records of a failed sync and all later ones. Otherwise they read as
    /// corrupt if a later record has survived. It is safe for a process that exits when a sync fails.
    const DROPS_FAILED_WRITES: bool = false;

    // Random scenarios

    /// The parameters that do nothing without another setting.
    const PREREQUISITES: &'static [super::Prerequisite] = &[];

    /// Hints for generating the protocol's random scenarios. Without them it gets generic ones.
    const RANDOM_RUNS: Option<&'static RandomRuns> = None;

    /// Whether the protocol makes progress while one server's disk hangs. If so, some of its liveness
    /// tests have that fault.
    const HANGING_DISK: Option<HangingDisk> = None;

    /// Adjusts a generic random scenario before its `chaos` line is drawn, for a protocol that
    /// needs its own workload or has settings that depend on each other. `latency_us` is the
    /// longest latency, which all other times should scale with.
    fn adjust_random_run(draft: &mut Draft, latency_us: u64, rng: &mut Rng) {
        let _ = (draft, latency_us, rng);
    }

    /// Adjusts a random scenario that will demand progress from `core_us` on. The simulator ends
    /// its own faults by then. This must end those that the protocol injects through parameters,
    /// such as an error rate of 100%.
    fn adjust_live_run(draft: &mut Draft, latency_us: u64, core_us: u64) {
        let _ = (draft, latency_us, core_us);
    }

    // Designs

    /// For the protocol that runs a user's [`Design`]: takes the design and its settings. It follows
    /// every call of [`config`](Self::config).
    #[doc(hidden)]
    fn load_design(config: &mut <Self::Process as Process>::Config, design: &Rc<Design>) {
        let _ = (config, design);
    }

    /// For the protocol that runs designs: a measurement, unless there was nothing to measure.
    #[doc(hidden)]
    fn measure_design(
        view: &WorldView<'_, Self>,
        subject: Subject,
        metric: Metric,
        period: Period,
    ) -> Option<u64>
    where
        Self: Sized,
    {
        let _ = (view, subject, metric, period);
        None
    }

    /// For the protocol that runs designs: the bottleneck or the cause of failures in a period.
    #[doc(hidden)]
    fn diagnose_design(view: &WorldView<'_, Self>, period: Period) -> Option<Diagnosis>
    where
        Self: Sized,
    {
        let _ = (view, period);
        None
    }

    /// For the protocol that runs designs: the first data error of each kind, in order of time.
    /// Some take a search of the whole system, which is made only if the run `is_over`.
    #[doc(hidden)]
    fn data_errors(view: &WorldView<'_, Self>, is_over: bool) -> Vec<Rc<DataError>>
    where
        Self: Sized,
    {
        let _ = (view, is_over);
        Vec::new()
    }

    // Guest nodes

    /// For a protocol with [guest nodes](Declaration::has_guests), which run a program that the
    /// scenario contains: takes that program from the scenario, before any node boots.
    #[doc(hidden)]
    fn load(
        config: &mut <Self::Process as Process>::Config,
        scenario: &Scenario,
        kernel: &mut Kernel,
    ) {
        let _ = (config, scenario, kernel);
    }

    /// For a protocol with guest nodes: lets a process use state that all processes share, after
    /// each of its handlers. That state is kept in the checker, so that a checkpoint copies it.
    #[doc(hidden)]
    fn coordinate(
        id: NodeId,
        process: &mut Self::Process,
        checker: &mut Self::Check,
        kernel: &mut Kernel,
    ) {
        let _ = (id, process, checker, kernel);
    }

    /// For a protocol with guest nodes: lets a process look at its machine before a handler.
    #[doc(hidden)]
    fn prepare(id: NodeId, process: &mut Self::Process, kernel: &Kernel) {
        let _ = (id, process, kernel);
    }

    /// For a protocol with guest nodes: a process is about to stop, and its disk will lose these
    /// records.
    #[doc(hidden)]
    fn before_stop(
        id: NodeId,
        lost: &[<Self::Process as Process>::Record],
        checker: &mut Self::Check,
        kernel: &Kernel,
    ) {
        let _ = (id, lost, checker, kernel);
    }

    /// For a protocol with guest nodes: takes what the process has done in its last handler, apart
    /// from its effects.
    #[doc(hidden)]
    fn activity(process: &mut Self::Process) -> Activity<Self>
    where
        Self: Sized,
    {
        let _ = process;
        Activity::default()
    }

    /// For a protocol with guest nodes: the content of a message, which its events show.
    #[doc(hidden)]
    fn body(message: &<Self::Process as Process>::Message) -> Option<Rc<str>> {
        let _ = message;
        None
    }
}

/// The role of the node with this index. Servers come first, then services, then clients.
pub fn role_at(index: usize, servers: u16, services: u16) -> Role {
    match index {
        _ if index < usize::from(servers) => Role::Server,
        _ if index < usize::from(servers + services) => Role::Service,
        _ => Role::Client,
    }
}
