//! What the protocol declares, and a run's settings.

use crate::advice::Style;
use crate::challenges::{self, Challenge};
use crate::live::Transcript;
use crate::tape::Tape;
use happens_before::declare::{
    Argument, CheckInfo, Declaration, Family, FaultModel, Field, NodeKind, Operation, Parameter,
    StateKind, Symbol, Unit, choice, event, message, parameter,
};
use happens_before::process::NodeId;
use happens_before::world::Setup;
use std::cell::RefCell;
use std::rc::Rc;

/// An enum whose variants are words of a scenario.
macro_rules! words {
    ($(#[$about:meta])* $name:ident { $($variant:ident $word:literal,)* }) => {
        $(#[$about])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum $name {
            $(#[doc = concat!("`", $word, "`")] $variant,)*
        }

        impl $name {
            const ALL: &[$name] = &[$($name::$variant),*];
            /// The words of all variants.
            pub const WORDS: &[&str] = &[$($word),*];

            /// Its word in a scenario and on Maelstrom's command line.
            pub fn word(self) -> &'static str {
                Self::WORDS[self as usize]
            }

            /// The variant with this word.
            pub fn named(word: &str) -> Option<$name> {
                Self::ALL.iter().copied().find(|it| it.word() == word)
            }
        }
    };
}

words! {
    /// What the clients ask for, and how the answers are judged.
    Workload {
        Echo "echo",
        UniqueIds "unique-ids",
        Broadcast "broadcast",
        GSet "g-set",
        GCounter "g-counter",
        PnCounter "pn-counter",
        LinKv "lin-kv",
        Kafka "kafka",
        TxnRwRegister "txn-rw-register",
        TxnListAppend "txn-list-append",
    }
}

words! {
    /// The neighbours that the broadcast workload suggests to the nodes.
    Topology {
        Grid "grid",
        Line "line",
        Total "total",
        Tree "tree",
        Tree2 "tree2",
        Tree3 "tree3",
        Tree4 "tree4",
    }
}

impl Workload {
    /// Whether it ends by healing the faults, waiting, and reading at every client.
    pub fn has_final_reads(self) -> bool {
        self.is_set() || self.is_counter() || self == Self::Kafka
    }

    pub(crate) fn is_set(self) -> bool {
        matches!(self, Self::Broadcast | Self::GSet)
    }

    pub(crate) fn is_counter(self) -> bool {
        matches!(self, Self::GCounter | Self::PnCounter)
    }

    pub(crate) fn has_transactions(self) -> bool {
        matches!(self, Self::TxnRwRegister | Self::TxnListAppend)
    }
}

impl Topology {
    /// The neighbours of a node, all by their numbers.
    pub(crate) fn neighbours(self, node: usize, nodes: usize) -> Vec<usize> {
        let side = (1..=nodes).find(|side| side * side >= nodes).unwrap_or(1);
        let are_linked = |low: usize, high: usize| match self {
            Topology::Grid => high == low + side || high == low + 1 && !high.is_multiple_of(side),
            Topology::Line => high == low + 1,
            Topology::Total => true,
            Topology::Tree | Topology::Tree2 => (high - 1) / 2 == low,
            Topology::Tree3 => (high - 1) / 3 == low,
            Topology::Tree4 => (high - 1) / 4 == low,
        };
        (0..nodes).filter(|&it| it != node && are_linked(it.min(node), it.max(node))).collect()
    }
}

const CONSISTENCY: &[&str] = &[
    "strict-serializable",
    "serializable",
    "snapshot-isolation",
    "repeatable-read",
    "read-committed",
    "read-uncommitted",
    "monotonic-atomic-view",
    "read-atomic",
    "cursor-stability",
    "consistent-view",
    "strong-session-read-uncommitted",
    "strong-session-read-committed",
    "strong-session-snapshot-isolation",
    "strong-session-serializable",
    "strong-read-uncommitted",
    "strong-read-committed",
    "strong-snapshot-isolation",
];

const SECOND: u64 = 1_000_000;

pub const fn count(
    name: &'static str,
    usual: u64,
    range: (u64, u64),
    about: &'static str,
) -> Parameter {
    parameter(name, Unit::Count, (usual, usual), range, about)
}

pub const fn time(name: &'static str, usual_us: u64, about: &'static str) -> Parameter {
    parameter(name, Unit::Duration, (usual_us, usual_us), (0, 3_600 * SECOND), about)
}

#[rustfmt::skip]
const PARAMETERS: &[Parameter] = &[
    choice("workload", Unit::Choice(Workload::WORDS), "What the clients ask for, and how the answers are judged."),
    count("rate", 5, (0, 100_000), "Requests per second, over all clients together. With 0, clients act only when a line says so.").per_second(),
    count("concurrency", 1, (1, 20), "Clients per node."),
    count("clients", 0, (0, 1_000), "The total number of clients. With 0, concurrency decides it."),
    time("time-limit", 5 * SECOND, "How long the clients make requests."),
    time("recovery", 3 * SECOND, "The wait between healing the faults and the final reads."),
    time("timeout", 0, "How long a client waits for a reply. With 0s it waits 5 seconds, or for lin-kv ten latencies and at least 1 second."),
    choice("topology", Unit::Choice(Topology::WORDS), "The neighbours that the broadcast workload suggests."),
    choice("latency-dist", Unit::Choice(&["range", "exponential"]), "With exponential, the middle of the latency range is the mean of an exponential distribution."),
    choice("consistency", Unit::Choice(CONSISTENCY), "The isolation level that transactions must provide."),
    count("key-count", 10, (1, 1_000), "Keys in use at one time, for kafka and transactions."),
    count("max-txn-length", 4, (1, 100), "The most reads and writes in one transaction."),
    count("max-writes-per-key", 16, (1, 100_000), "Writes after which a key is replaced by a new one, for kafka and transactions."),
    count("availability", 0, (0, 100), "A target: this percentage of the operations must succeed.").percent(),
    count("availability-ppm", 0, (0, 1_000_000), "The same target in parts per million. The higher of the two counts.").parts_per_million(),
    count("messages-per-op", 0, (0, 1_000_000), "A target: there must be fewer messages between servers per operation. 0 sets none."),
    time("median-latency", 0, "A target: the median stable latency must be lower. 0s sets none."),
    time("max-latency", 0, "A target: the highest stable latency must be lower. 0s sets none."),
    parameter("rate-period", Unit::Duration, (SECOND, SECOND), (SECOND, 1_000 * SECOND), "The time that rate refers to, for less than one request per second."),
    choice("challenge", Unit::Choice(challenges::WORDS), "The Gossip Glomers challenge whose targets apply, and whose task the run must have shown to be done."),
    choice("judge-task", Unit::Choice(&["on", "off"]), "With off, a challenge has only its targets and Maelstrom's checks."),
];

/// The places of the checks in the declaration.
pub mod check {
    pub const BEHAVIOUR: u8 = 0;
    pub const RESULTS: u8 = 1;
    pub const ANSWERS: u8 = 2;
    pub const AVAILABILITY: u8 = 3;
    pub const MESSAGES: u8 = 4;
    pub const LATENCY: u8 = 5;
}

const fn operation(
    name: &'static str,
    arguments: &'static [Argument],
    about: &'static str,
) -> Operation {
    Operation { name, arguments, about }
}

const VALUE: Argument = Argument::Value;

/// What the protocol `maelstrom` declares.
pub const DECLARATION: Declaration = Declaration {
    title: "Maelstrom",
    version: 3,
    source: "Kingsbury, Maelstrom (github.com/jepsen-io/maelstrom)",
    roles: &[NodeKind::GUEST, NodeKind { prefix: 'c', name: "client" }],
    services: NodeKind::NAMED_SERVICES,
    nodes: (1, 50),
    states: &[
        StateKind { name: "running", family: Family::Follows, shown: false },
        StateKind { name: "starting", family: Family::Seeks, shown: true },
        StateKind { name: "service", family: Family::Store, shown: false },
        StateKind { name: "client", family: Family::Client, shown: false },
    ],
    events: &[event("log", &[Field::Node], "A node writes to its log.", "")],
    parameters: PARAMETERS,
    operations: &[
        operation("echo", &[VALUE], "Asks for a text back (echo)."),
        operation("generate", &[], "Asks for a new ID (unique-ids)."),
        operation("broadcast", &[VALUE], "Broadcasts an integer (broadcast)."),
        operation("add", &[VALUE], "Adds an integer to the set or counter (g-set, counters)."),
        operation("read", &[VALUE], "Reads the set or counter, or an integer key of lin-kv."),
        operation("write", &[Argument::Key, VALUE], "Sets an integer key (lin-kv)."),
        operation("cas", &[Argument::Key, VALUE, VALUE], "Compares and sets a key (lin-kv)."),
        operation("send", &[Argument::Key, VALUE], "Appends an integer to a log (kafka)."),
    ],
    checks: &[
        CheckInfo { plain: "Nodes follow the protocol", formal: "Well-formed messages" },
        CheckInfo { plain: "Results are valid", formal: "Workload checker" },
        CheckInfo { plain: "Requests are answered", formal: "Each type of operation succeeds" },
        CheckInfo { plain: "Available enough", formal: "Availability" },
        CheckInfo { plain: "Few enough messages", formal: "Messages per operation" },
        CheckInfo { plain: "Values spread fast enough", formal: "Stable latency" },
        CheckInfo::ASSERTIONS,
    ],
    faults: FaultModel {
        live_while: "That depends on your program.",
        ..Declaration::minimal("", &[]).faults
    },
    ..Declaration::minimal(
        "maelstrom",
        &[
            message("request", Symbol::Request, "client request"),
            message("reply", Symbol::Reply, "reply to a client"),
            message("message", Symbol::Carry, "message"),
            message("response", Symbol::Stored, "response"),
            message("error", Symbol::Refuse, "error"),
        ],
    )
};

/// Figures that a test must reach, beyond giving valid results. A 0 sets no target.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Targets {
    /// At least this many of a million operations must succeed.
    pub availability_ppm: u64,
    /// There must be fewer messages between servers per operation.
    pub messages_per_op: u64,
    /// The median stable latency must be lower.
    pub median_latency_us: u64,
    /// The highest stable latency must be lower.
    pub max_latency_us: u64,
}

/// Where the nodes' programs run.
pub enum Backend {
    /// Nowhere, for this reason.
    Missing(&'static str),
    Sandbox(Rc<Tape>),
    Processes(Rc<RefCell<Transcript>>),
}

/// A run's settings.
pub struct Config {
    pub workload: Workload,
    pub nodes: u16,
    pub services: u16,
    pub clients: u16,
    /// The number of requests in each `rate_period_us`.
    pub rate: u64,
    pub rate_period_us: u64,
    pub time_limit_us: u64,
    pub recovery_us: u64,
    pub timeout_us: u64,
    /// The mean latency between servers.
    pub latency_us: u64,
    pub topology: Topology,
    pub is_exponential: bool,
    pub consistency: &'static str,
    pub key_count: u64,
    pub max_txn_length: u64,
    pub max_writes_per_key: u64,
    pub targets: Targets,
    pub challenge: Option<&'static Challenge>,
    /// Whether the run must show that the challenge's task was done.
    pub judges_task: bool,
    pub backend: Backend,
    /// Gets the whole logs of a simulated program in a [`Live`](crate::Live) test.
    pub log_keeper: Option<Rc<RefCell<Transcript>>>,
    /// The names on the wire, by node ID.
    pub names: Vec<String>,
    /// The scenario's line for each line of the program.
    pub program_lines: Vec<u32>,
    pub style: Style,
    /// Whether the protocol is `raft-lab`.
    pub is_lab: bool,
    /// In the lab, whether the data must survive a leader's crash.
    pub needs_replication: bool,
    /// In the lab, whether a cluster of one node must serve requests.
    pub needs_lone_leader: bool,
    /// False if the scenario names no workload, and its clients make no request.
    pub has_workload: bool,
    /// In the lab, the time from which requests must be served.
    pub calm_us: u64,
    /// In the lab, whether the seed decides the mix and the pace of the random requests.
    pub varies_load: bool,
}

impl Config {
    /// The parameters. `Protocol::load` adds what only the scenario knows.
    pub fn new(setup: &Setup) -> Config {
        let value = |name: &str| {
            let mut values = PARAMETERS.iter().zip(&setup.parameters);
            values.find(|(it, _)| it.name == name).expect("a declared parameter").1.0
        };
        let challenge = Challenge::named(challenges::WORDS[value("challenge") as usize]);
        let usual = challenge.map(Challenge::targets).unwrap_or_default();
        let or = |own: u64, usual: u64| if own > 0 { own } else { usual };
        let availability_ppm = value("availability-ppm").max(value("availability") * 10_000);
        Config {
            workload: Workload::ALL[value("workload") as usize],
            nodes: setup.servers,
            services: setup.services,
            clients: setup.clients,
            rate: value("rate"),
            rate_period_us: value("rate-period"),
            time_limit_us: value("time-limit"),
            recovery_us: value("recovery"),
            timeout_us: value("timeout"),
            latency_us: 0,
            topology: Topology::ALL[value("topology") as usize],
            is_exponential: value("latency-dist") == 1,
            consistency: CONSISTENCY[value("consistency") as usize],
            key_count: value("key-count"),
            max_txn_length: value("max-txn-length"),
            max_writes_per_key: value("max-writes-per-key"),
            targets: Targets {
                availability_ppm: or(availability_ppm, usual.availability_ppm),
                messages_per_op: or(value("messages-per-op"), usual.messages_per_op),
                median_latency_us: or(value("median-latency"), usual.median_latency_us),
                max_latency_us: or(value("max-latency"), usual.max_latency_us),
            },
            challenge,
            judges_task: value("judge-task") == 0,
            backend: Backend::Missing("the scenario has no program"),
            log_keeper: None,
            has_workload: true,
            names: Vec::new(),
            program_lines: Vec::new(),
            style: Style::Plain,
            is_lab: false,
            needs_replication: true,
            needs_lone_leader: true,
            calm_us: 0,
            varies_load: false,
        }
    }

    pub fn first_client(&self) -> NodeId {
        NodeId(self.nodes + self.services)
    }

    pub fn is_real(&self) -> bool {
        matches!(self.backend, Backend::Processes(_))
    }

    pub fn is_javascript(&self) -> bool {
        !self.is_real() && !self.program_lines.is_empty()
    }

    /// Whether the programs have a file system, and not a list of records.
    pub fn has_files(&self) -> bool {
        matches!(&self.backend, Backend::Sandbox(tape) if tape.has_files())
    }

    pub fn is_client(&self, id: NodeId) -> bool {
        id >= self.first_client()
    }

    /// The node that a client talks to.
    pub fn node_of(&self, client: NodeId) -> NodeId {
        NodeId((client.0 - self.first_client().0) % self.nodes)
    }

    pub fn name(&self, id: NodeId) -> &str {
        &self.names[id.index()]
    }

    pub fn find(&self, name: &str) -> Option<NodeId> {
        self.names.iter().position(|known| known == name).map(|place| NodeId(place as u16))
    }

    /// The challenge whose task the run must show to be done.
    pub fn task(&self) -> Option<&'static Challenge> {
        self.challenge.filter(|_| self.judges_task)
    }

    /// Whether the test ends by reading all keys of the transactions at every node.
    pub fn compares_replicas(&self) -> bool {
        self.workload == Workload::TxnRwRegister
            && self.task().is_some_and(Challenge::compares_replicas)
    }

    pub fn has_final_reads(&self) -> bool {
        self.workload.has_final_reads() || self.compares_replicas()
    }

    /// When the final reads begin, or else when the last request may.
    pub fn final_us(&self) -> u64 {
        self.time_limit_us + if self.has_final_reads() { self.recovery_us } else { 0 }
    }
}

/// How long Maelstrom's clients wait for a reply.
pub fn usual_timeout_us(workload: Workload, mean_latency_us: u64) -> u64 {
    if workload == Workload::LinKv { (10 * mean_latency_us).max(SECOND) } else { 5 * SECOND }
}
