//! What a protocol says of itself: parameters, client operations, roles, messages, checks,
//! bugs, fault model. Parser, page, completion and docs all read this one declaration.
//! Never holds behaviour: only names, numbers and sentences.

#[doc(hidden)]
pub use crate::released::declare::*;
use crate::scenario::ast::Name;

/// The unit in which a parameter is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub enum Unit {
    /// A span of virtual time, `75ms`.
    Duration,
    /// A range of spans, `150ms..300ms`; a single span is the range of one.
    DurationRange,
    /// A plain number.
    Count,
    /// One of these words; the value is its place among them.
    Choice(&'static [&'static str]),
}

/// The choice between two: a feature that is there or not.
pub const OFF_ON: Unit = Unit::Choice(&["off", "on"]);

/// One parameter of a protocol, set in a text by `set NAME VALUE`.
#[derive(Clone, Copy, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Parameter {
    /// The word in the text, kebab-case.
    pub name: &'static str,
    /// How its value is written.
    pub unit: Unit,
    /// Default (lowest, highest); equal for single values. µs for durations.
    pub default: (u64, u64),
    /// Smallest and largest value allowed. µs for durations.
    pub range: (u64, u64),
    /// One sentence. If that of a count says "percent", "per second" or "parts per million", a
    /// scenario may write the value with `%`, `/s` or `ppm`.
    pub about: &'static str,
}

/// What an argument of a client operation is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub enum Argument {
    /// A key such as `x`.
    Key,
    /// A value such as `100`. A workload that leaves it out gets a fresh unique number.
    Value,
}

/// What an argument of an order is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub enum CommandArgument {
    /// A server.
    Node,
    /// One server or more, up to the end of the line.
    Nodes,
    /// A plain number.
    Number,
}

/// What an operator tells a server: `tell leader transfer n3`.
#[derive(Clone, Copy, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct AdminCommand {
    /// The word in the text.
    pub name: &'static str,
    /// Its arguments in order.
    pub arguments: &'static [CommandArgument],
    /// What a menu says, `{n}` standing for the other server: "Hand over to {n}".
    pub label: &'static str,
    /// One sentence.
    pub about: &'static str,
}

impl AdminCommand {
    const SETTING_LABEL: &str = "Change the parameter";

    /// Listed among a declaration's orders, this lets scenarios change a parameter during a run,
    /// as in `at 5s set rate 280`. Running processes hear of it through `Process::reconfigure`.
    pub const fn setting(parameter: &Parameter) -> AdminCommand {
        let (name, about) = (parameter.name, parameter.about);
        AdminCommand {
            name,
            arguments: &[CommandArgument::Number],
            label: AdminCommand::SETTING_LABEL,
            about,
        }
    }

    /// Whether it stands for a parameter rather than a command.
    pub const fn is_setting(&self) -> bool {
        same(self.label, AdminCommand::SETTING_LABEL)
    }
}

#[cfg(feature = "serde")]
fn serialize_commands<S: serde::Serializer>(
    orders: &[AdminCommand],
    out: S,
) -> Result<S::Ok, S::Error> {
    out.collect_seq(orders.iter().filter(|order| !order.is_setting()))
}

/// A client operation, `put x 3`.
#[derive(Clone, Copy, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Operation {
    /// The word in the text.
    pub name: &'static str,
    /// Its arguments in order.
    pub arguments: &'static [Argument],
    /// One sentence.
    pub about: &'static str,
}

/// A rule that can be switched off, and who really made that mistake.
#[derive(Clone, Copy, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Bug {
    /// The word after `with bug`, kebab-case.
    pub name: &'static str,
    /// The rule that it switches off, as a bit mask in `Setup::rules_off`: `1 << 0`, `1 << 1`, and
    /// so on. With 0 it would switch nothing, so a scenario that names such a bug is refused.
    pub rule: u32,
    /// What the mended rule does, as the label of a button: "Keep votes on disk".
    pub repair: &'static str,
    /// What goes wrong without the rule, one sentence.
    pub about: &'static str,
    /// Paper section of the rule, or where the mistake was really made.
    pub source: &'static str,
}

/// A check that runs after every step.
#[derive(Clone, Copy, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct CheckInfo {
    /// The plain name, as the page and (in lower case) the text say it: "One leader per term".
    pub plain: &'static str,
    /// The field's formal name: "Election safety".
    pub formal: &'static str,
}

/// Who judges a check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum CheckKind {
    /// The protocol's own checker.
    Invariant,
    /// The simulator, from the clients' history.
    Linearizability,
    /// The simulator, from failed calls of `Context::ensure`.
    Assertions,
}

impl CheckKind {
    /// The kind of the check with this formal name. Two names are reserved for the simulator's own
    /// checks; outside protocols and recordings rely on them, so they never change.
    pub const fn of(formal: &str) -> CheckKind {
        if same(formal, CheckInfo::linearizable("").formal) {
            CheckKind::Linearizability
        } else if same(formal, CheckInfo::ASSERTIONS.formal) {
            CheckKind::Assertions
        } else {
            CheckKind::Invariant
        }
    }
}

impl CheckInfo {
    /// The check that fails when a protocol's own assertion does. Every protocol has it.
    pub const ASSERTIONS: CheckInfo = CheckInfo { plain: "Assumptions hold", formal: "Assertions" };

    /// The check that the clients' history is linearizable, under the name that users see.
    pub const fn linearizable(plain: &'static str) -> CheckInfo {
        CheckInfo { plain, formal: "Linearizable" }
    }

    /// Who judges it.
    pub const fn kind(&self) -> CheckKind {
        CheckKind::of(self.formal)
    }
}

/// A place-holder of an event that captions may use.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub enum Field {
    /// The node where it happened.
    Node,
    /// Its term, ballot, view, ... at that moment.
    Term,
    /// A log index.
    Index,
    /// The other node: sender.
    From,
    /// The other node: receiver.
    To,
    /// A number that the event carries: what a client asks or is answered; of a protocol's own
    /// event what it marks as its epoch, where that is no epoch.
    Value,
}

impl Field {
    /// The word between the braces.
    pub const fn name(self) -> &'static str {
        match self {
            Field::Node => "node",
            Field::Term => "term",
            Field::Index => "index",
            Field::From => "from",
            Field::To => "to",
            Field::Value => "value",
        }
    }
}

/// An event that a text can name: `when NAME say ...`.
#[derive(Clone, Copy, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct EventKind {
    /// The word in the text.
    pub name: &'static str,
    /// The place-holders its captions may use.
    pub fields: &'static [Field],
    /// The rule that fired, one sentence.
    pub about: &'static str,
    /// Paper section, or empty for events of the world.
    pub source: &'static str,
    /// The bug without which it never happens, or empty.
    pub only_with: &'static str,
}

impl EventKind {
    /// It never happens unless this bug is switched on.
    #[must_use]
    pub const fn only_with(self, bug: &'static str) -> EventKind {
        EventKind { only_with: bug, ..self }
    }
}

/// A protocol's event of this name says that a server removes the end of its log: what went is
/// shown in the rack for a moment.
pub const TRUNCATE: &str = "truncate";

/// A protocol's event of this name says that a server records its state as its part of a
/// snapshot; its index is the snapshot's number. `Run::cuts` gathers them.
pub const CUT: &str = "record";

/// A protocol's event of this name says that a message leaves that cuts are judged by: its index
/// is the message's number among all that its node sends to that peer.
pub const LEAVES: &str = "transfer";

/// And this one that such a message is taken: with its sender as peer and the same index.
pub const TAKEN: &str = "receive";

/// Events of the world itself, known under every protocol.
pub const WORLD_EVENTS: &[EventKind] = &[
    world_event("crash", "A node loses power, and writes that were not synced may be lost."),
    world_event("kill", "A process is killed. Everything that it wrote survives."),
    world_event("restart", "A node restarts from its disk."),
    world_event("pause", "A process pauses while its clock keeps running."),
    world_event("resume", "A paused process resumes."),
    world_event("partition", "The network is partitioned into groups."),
    world_event("cut", "A link stops delivering messages."),
    world_event("heal", "Links that were cut deliver messages again."),
    world_event("wipe", "A node's disk is erased, and its process stops."),
    world_event("suspend", "A machine is suspended, which also stops its clocks."),
    world_event("slow", "A process slows down or returns to full speed."),
    world_event("disk", "A disk fault begins or ends."),
    world_event("clog", "A link starts or stops holding back messages."),
    world_event("step", "A wall clock jumps."),
    world_event("slew", "A wall clock starts to slew: it is adjusted gradually."),
    world_event("drift", "A clock changes its rate."),
    world_event("exit", "A process exits, or refuses to start from its disk."),
    event("request", &[Field::Node, Field::Value], "A client begins an operation.", ""),
    event("answer", &[Field::Node, Field::Value], "A client receives its reply.", ""),
    event(
        "give-up",
        &[Field::Node, Field::Value],
        "A client stops waiting. Its operation may still take effect.",
        "",
    ),
    event("lost", &[Field::From, Field::To], "A message is lost.", ""),
    event(
        "gst",
        &[],
        "The global stabilisation time (GST) arrives. From now on, no message is lost or late.",
        "",
    ),
    event(
        "core",
        &[],
        "A quorum of servers is healed for good. The other servers stay as they are.",
        "",
    ),
];

const fn world_event(name: &'static str, about: &'static str) -> EventKind {
    event(name, &[Field::Node], about, "")
}

/// How a node's state is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub enum Family {
    /// Resting: tint and outline.
    Follows,
    /// Looking for votes or promises: dashed.
    Seeks,
    /// Acting as leader: filled, second ring.
    Leads,
    /// Listens, does not vote: small.
    Learns,
    /// A client: small ink square.
    Client,
    /// A store or lock service: square with a double base line.
    Store,
}

/// A state that a node can be in.
#[derive(Clone, Copy, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct StateKind {
    /// The protocol's word: "candidate".
    pub name: &'static str,
    /// How it is drawn.
    pub family: Family,
    /// Whether the word stands beside the node (not for the resting state).
    pub shown: bool,
}

impl StateKind {
    /// Shows the state's name beside the node.
    pub const fn labelled(self) -> StateKind {
        StateKind { shown: true, ..self }
    }
}

/// How a message is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub enum Symbol {
    /// Circle with "?".
    Ask,
    /// Filled circle with a tick.
    Grant,
    /// Open circle with a cross.
    Refuse,
    /// Filled square with a number.
    Carry,
    /// Open square with a tick.
    Stored,
    /// Dot.
    Pulse,
    /// Filled diamond.
    Request,
    /// Open diamond with a tick.
    Reply,
}

/// A kind of message.
#[derive(Clone, Copy, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct MessageKind {
    /// The word in the text: `drop n3->n1 append #4`.
    pub name: &'static str,
    /// How it is drawn.
    pub sign: Symbol,
    /// What the key calls it: "entry".
    pub label: &'static str,
}

/// A kind of node.
#[derive(Clone, Copy, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct NodeKind {
    /// The letter before the number: `n` for n1.
    pub prefix: char,
    /// The word: "server".
    pub name: &'static str,
}

/// Choices that must be made: name of the parameter, word.
pub type Given = &'static [(&'static str, &'static str)];

/// A fault that a protocol does not tolerate.
#[derive(Clone, Copy, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct UntoleratedFault {
    /// Its word in `faults::FAULTS`.
    pub fault: &'static str,
    /// What it breaks, one sentence.
    pub because: &'static str,
    /// It breaks it only where these choices are made: name of the parameter, word.
    pub given: Given,
}

/// A check that is judged only where a choice is made: elsewhere what it says is not asked for.
#[derive(Clone, Copy, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Conditional {
    /// The formal name of the check.
    pub check: &'static str,
    /// The parameter that decides.
    pub parameter: &'static str,
    /// The words with which it is judged.
    pub words: &'static [&'static str],
}

/// That a check is never violated, and under which assumptions: a protocol that relies on time,
/// or that has modes, promises not everything always.
#[derive(Clone, Copy, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Promise {
    /// The formal name of the check.
    pub check: &'static str,
    /// Choices that must be made: name of the parameter, word.
    pub given: Given,
    /// The weakest system under which it holds: `synchronous`, `partial` or `asynchronous`.
    pub timing: &'static str,
    /// The worst failures under which it holds: `crash-stop` or `crash-recovery`.
    pub failures: &'static str,
}

/// What a protocol tolerates and what breaks it, for the page's notes and for `chaos`.
#[derive(Clone, Copy, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct FaultModel {
    /// Faults that break its safety. It survives all others of the vocabulary.
    pub beyond: &'static [UntoleratedFault],
    /// What liveness needs, one sentence.
    pub live_while: &'static str,
}

/// The fills of a log's cells.
pub const LOG_CELLS: [&str; 3] = ["written", "on disk", "committed"];

/// The fills of a register's cells: nothing ever counts as committed.
pub const REGISTER_CELLS: [&str; 3] = ["written", "on disk", ""];

/// Everything a protocol declares.
#[derive(Clone, Copy, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Declaration {
    /// The word after `protocol`.
    pub name: &'static str,
    /// Its name in running text: "Raft".
    pub title: &'static str,
    /// Raised when the protocol's events change for the same text.
    pub version: u32,
    /// The paper it implements.
    pub source: &'static str,
    /// What colour counts: "term".
    pub epoch: &'static str,
    /// Choices that must be made for it to be counted; without them a cell shows what it holds.
    pub counted: Given,
    /// What colour counts at a service, where that is another thing: "token".
    pub service_epoch: &'static str,
    /// What the rack shows, a heading: "Logs"; empty when there is no rack.
    pub rack: &'static str,
    /// What the three fills of its cells mean, lightest first: [`LOG_CELLS`]; one that does not
    /// occur is empty.
    pub cells: [&'static str; 3],
    /// Kinds of nodes: the first is what `nodes` counts, then clients.
    pub roles: &'static [NodeKind],
    /// Nodes beyond those, one of each, between servers and clients: a storage, s1.
    pub services: &'static [NodeKind],
    /// Smallest and largest number of nodes.
    pub nodes: (u16, u16),
    /// States; a node's view names one by its index.
    pub states: &'static [StateKind],
    /// Messages; `Wire::kind` is the index.
    pub messages: &'static [MessageKind],
    /// Events that it marks; `Context::mark` takes the index.
    pub events: &'static [EventKind],
    /// Parameters.
    pub parameters: &'static [Parameter],
    /// Client operations.
    pub operations: &'static [Operation],
    /// What an operator can tell a server; `Process::on_order` takes the index. Settings are not
    /// serialized, because whoever reads a declaration would offer them as commands.
    #[cfg_attr(feature = "serde", serde(serialize_with = "serialize_commands"))]
    pub orders: &'static [AdminCommand],
    /// Rules that can be off.
    pub bugs: &'static [Bug],
    /// Checks; a violation names one by its index.
    pub checks: &'static [CheckInfo],
    /// Checks that not every text has judged; all others always are.
    pub conditional: &'static [Conditional],
    /// What holds when; with none at all, every check within the fault model.
    pub promises: &'static [Promise],
    /// Whether nodes can start with a log (`log n1 1 1 4`).
    pub starting_log: bool,
    /// Fault model.
    pub faults: FaultModel,
}

/// An event that a protocol marks.
pub const fn event(
    name: &'static str,
    fields: &'static [Field],
    about: &'static str,
    source: &'static str,
) -> EventKind {
    EventKind { name, fields, about, source, only_with: "" }
}

/// A kind of message.
pub const fn message(name: &'static str, sign: Symbol, label: &'static str) -> MessageKind {
    MessageKind { name, sign, label }
}

/// A parameter; durations in µs.
pub const fn parameter(
    name: &'static str,
    unit: Unit,
    default: (u64, u64),
    range: (u64, u64),
    about: &'static str,
) -> Parameter {
    Parameter { name, unit, default, range, about }
}

/// A parameter whose value is one of the unit's words, the first if the text says nothing.
pub const fn choice(name: &'static str, unit: Unit, about: &'static str) -> Parameter {
    let words = if let Unit::Choice(words) = unit { words.len() as u64 } else { 1 };
    parameter(name, unit, (0, 0), (0, words - 1), about)
}

/// A check that is judged with these words of a parameter.
pub const fn conditional(
    check: &'static str,
    parameter: &'static str,
    words: &'static [&'static str],
) -> Conditional {
    Conditional { check, parameter, words }
}

/// A promise that holds however processes fail; `failures` can be set to less.
pub const fn promise(check: &'static str, given: Given, timing: &'static str) -> Promise {
    Promise { check, given, timing, failures: "crash-recovery" }
}

/// A fault that a protocol never tolerates.
pub const fn untolerated(fault: &'static str, because: &'static str) -> UntoleratedFault {
    UntoleratedFault { fault, because, given: &[] }
}

/// The operations of the key-value machine, which `machine::Command::parse` reads.
pub const KEY_VALUE_OPERATIONS: &[Operation] = &[
    Operation { name: "put", arguments: &[Argument::Key, Argument::Value], about: "Sets a key." },
    Operation { name: "get", arguments: &[Argument::Key], about: "Reads a key." },
    Operation {
        name: "cas",
        arguments: &[Argument::Key, Argument::Value, Argument::Value],
        about: "Compare-and-set: sets a key to the second value if it holds the first.",
    },
    Operation {
        name: "append",
        arguments: &[Argument::Key, Argument::Value],
        about: "Appends to a key's value.",
    },
];

/// Those of a register, which is only written and read.
pub const REGISTER_OPERATIONS: &[Operation] = KEY_VALUE_OPERATIONS.split_at(2).0;

/// What a process can hardly tolerate that relies on its disk.
pub const LOST_DISKS: &[UntoleratedFault] = &[
    UntoleratedFault {
        fault: "wipe",
        because: "A server that loses its disk forgets what it has promised.",
        given: &[],
    },
    UntoleratedFault {
        fault: "disk lies",
        because: "A server must not acknowledge data that is not on its disk.",
        given: &[],
    },
];

impl Promise {
    /// It holds only where who crashes stays down.
    pub const fn crash_stop(self) -> Promise {
        Promise { failures: "crash-stop", ..self }
    }
}

const MINIMAL_CHECKS: &[CheckInfo] =
    &[CheckInfo::linearizable("Clients see one copy"), CheckInfo::ASSERTIONS];

impl Declaration {
    /// A small protocol of one's own: up to 100 servers without roles, clients that use the
    /// key-value machine, no parameters. What it has beyond that is set by
    /// `Declaration { states: MINE, ..Declaration::minimal("mine", MESSAGES) }`.
    pub const fn minimal(name: &'static str, messages: &'static [MessageKind]) -> Declaration {
        Declaration {
            name,
            title: name,
            version: 1,
            source: "",
            epoch: "",
            counted: &[],
            service_epoch: "",
            rack: "",
            cells: LOG_CELLS,
            roles: &[
                NodeKind { prefix: 'n', name: "server" },
                NodeKind { prefix: 'c', name: "client" },
            ],
            services: &[],
            nodes: (1, 100),
            states: &[StateKind { name: "server", family: Family::Follows, shown: false }],
            messages,
            events: &[],
            parameters: &[],
            operations: KEY_VALUE_OPERATIONS,
            orders: &[],
            bugs: &[],
            checks: MINIMAL_CHECKS,
            conditional: &[],
            promises: &[],
            starting_log: false,
            faults: FaultModel { beyond: LOST_DISKS, live_while: "" },
        }
    }

    /// The commands that `tell` can give.
    pub fn commands(&self) -> impl Iterator<Item = &'static AdminCommand> + Clone + use<> {
        self.orders.iter().filter(|order| !order.is_setting())
    }

    /// Whether scenarios can change this parameter during a run.
    pub fn is_live(&self, parameter: &str) -> bool {
        self.orders.iter().any(|order| order.is_setting() && order.name == parameter)
    }

    /// How many nodes a run has beyond servers and clients.
    pub const fn services(&self) -> u16 {
        self.services.len() as u16
    }

    /// The name of a service by its place: s1, s2, t1.
    pub fn service(&self, place: u16) -> Name {
        let prefix = self.services[usize::from(place)].prefix;
        let before = self.services[..usize::from(place)].iter();
        let number = 1 + before.filter(|other| other.prefix == prefix).count() as u16;
        Name { prefix, number }
    }

    /// The place of the check to which broken assumptions belong.
    ///
    /// # Panics
    /// If there is none; at compile time where it is asked in a constant.
    pub const fn assertions(&self) -> u8 {
        let mut place = 0;
        while place < self.checks.len() {
            if matches!(self.checks[place].kind(), CheckKind::Assertions) {
                return place as u8;
            }
            place += 1;
        }
        panic!("the declaration's checks need one whose formal name is \"Assertions\"");
    }
}

/// Whether two texts are the same, known at compile time.
#[doc(hidden)]
pub const fn same(a: &str, b: &str) -> bool {
    let (a, b) = (a.as_bytes(), b.as_bytes());
    let mut same = a.len() == b.len();
    let mut k = 0;
    while same && k < a.len() {
        same = a[k] == b[k];
        k += 1;
    }
    same
}
