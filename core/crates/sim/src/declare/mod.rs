//! A protocol's description of itself, as plain data. Start with [`Declaration`].

mod appearance;
mod events;
mod guarantees;
pub(crate) mod name;
mod operations;
mod other_names;
mod parameters;

pub use appearance::{
    Family, LOG_CELLS, MessageKind, NodeKind, REGISTER_CELLS, StateKind, Symbol, message,
};
pub use events::{CUT, CUT_RECEIVE, CUT_SEND, EventKind, Field, TRUNCATE, WORLD_EVENTS, event};
pub use guarantees::{
    Bug, CheckInfo, CheckKind, Conditional, FaultModel, LOST_DISKS, Promise, UntoleratedFault,
    conditional, promise, untolerated,
};
pub use operations::{
    AdminCommand, Argument, CommandArgument, KEY_VALUE_OPERATIONS, Operation, REGISTER_OPERATIONS,
};
pub use other_names::{Mode, Names};
pub use parameters::{Given, OFF_ON, Parameter, Sample, Scale, Suffix, Unit, choice, parameter};

use name::Name;

/// A protocol's description of itself: names, limits and sentences, but no behaviour.
///
/// The scenario parser, the playground, the editor's completions and the reference pages all read
/// it. Code refers to a state, message, event or check by its index in one of these tables. The
/// kit's macros generate each table together with an enum of its rows.
///
/// Start from [`minimal`](Declaration::minimal), and set the fields that differ:
///
/// ```
/// # use happens_before_sim as happens_before;
/// # use happens_before::declare::{Declaration, Symbol, message};
/// # use happens_before::language::parse;
///
/// const PING: Declaration = Declaration {
///     title: "Ping",
///     nodes: (2, 5),
///     ..Declaration::minimal("ping", &[message("ping", Symbol::Pulse, "ping")])
/// };
///
/// assert!(parse("protocol ping\nnodes 5", &[&PING]).is_ok());
/// assert!(parse("protocol ping\nnodes 6", &[&PING]).is_err());
/// ```
#[derive(Clone, Copy, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Declaration {
    /// The protocol's name in a scenario's `protocol` line.
    pub name: &'static str,
    /// Its other names. `Registered::of` takes them from `Protocol::NAMES`.
    #[doc(hidden)]
    #[cfg_attr(feature = "serde", serde(skip))]
    pub names: Names,
    /// Its name in prose, such as "Raft".
    pub title: &'static str,
    /// Raise it whenever the same scenario starts to give different events.
    pub version: u32,
    /// The paper that it implements.
    pub source: &'static str,
    /// The protocol's word for an epoch, such as "term", or empty if it has none. Pictures give
    /// each epoch its own colour.
    pub epoch: &'static str,
    /// The settings under which the protocol has epochs. Under others, a cell of the log table
    /// shows its contents instead of an epoch.
    pub counted: Given,
    /// The word for a service's epoch if it differs from the servers', such as "token".
    pub service_epoch: &'static str,
    /// The heading of the log table, such as "Logs", or empty for a picture without that table.
    pub rack: &'static str,
    /// What the three fills of the log table's cells mean, lightest first, as in `LOG_CELLS`. A
    /// fill that never occurs has an empty label.
    pub cells: [&'static str; 3],
    /// What servers and clients are called, in that order. A `nodes` line counts the servers.
    pub roles: &'static [NodeKind],
    /// The supporting nodes, such as a storage `s1`. A run has one of each, unless a count
    /// parameter has the service's name in the plural: `set consumers 3` gives three of the service
    /// `consumer`.
    pub services: &'static [NodeKind],
    /// The smallest and the largest number of servers.
    pub nodes: (u16, u16),
    /// The states that a node can be in. [`NodeStatus::state`](crate::process::NodeStatus::state)
    /// is an index into this table.
    pub states: &'static [StateKind],
    /// The kinds of message. [`Wire::kind`](crate::process::Wire::kind) returns an index into this
    /// table.
    pub messages: &'static [MessageKind],
    /// The protocol's own events. [`Context::mark`](crate::process::Context::mark) takes an index
    /// into this table.
    pub events: &'static [EventKind],
    /// The parameters that a scenario can `set`.
    pub parameters: &'static [Parameter],
    /// The operations that clients can be given.
    pub operations: &'static [Operation],
    /// The commands that an operator can `tell` a server.
    /// [`Process::on_command`](crate::process::Process::on_command) gets an index into this table.
    ///
    /// It also lists the [parameters that can change during a run](AdminCommand::setting). Those
    /// are not serialized, because a reader of the declaration would offer them as commands.
    #[cfg_attr(feature = "serde", serde(serialize_with = "operations::serialize_commands"))]
    pub orders: &'static [AdminCommand],
    /// The bugs that a scenario can switch on.
    pub bugs: &'static [Bug],
    /// The checks, which must include [`CheckInfo::ASSERTIONS`].
    /// [`Violation::check`](crate::check::Violation::check) is an index into this table.
    pub checks: &'static [CheckInfo],
    /// The checks that are judged only under some settings. All others are always judged.
    pub conditional: &'static [Conditional],
    /// Which checks hold under which assumptions. If this is empty, every check is promised within
    /// the fault model.
    pub promises: &'static [Promise],
    /// Whether a scenario can give nodes an initial log, as in `log n1 1 1 4`.
    pub starting_log: bool,
    /// Which faults the protocol tolerates.
    pub faults: FaultModel,
}

const MINIMAL_CHECKS: &[CheckInfo] =
    &[CheckInfo::linearizable("Clients see one copy"), CheckInfo::ASSERTIONS];

impl Declaration {
    /// A declaration with defaults for everything but the name and the messages.
    ///
    /// It has 1 to 100 servers with a single state, the
    /// [key-value operations](KEY_VALUE_OPERATIONS), and two checks: linearizability and
    /// [assertions](CheckInfo::ASSERTIONS). It tolerates every fault except `LOST_DISKS`, and has
    /// no parameters, events or bugs.
    pub const fn minimal(name: &'static str, messages: &'static [MessageKind]) -> Declaration {
        Declaration {
            name,
            names: Names::NONE,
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
        self.orders.iter().filter(|command| !command.is_setting())
    }

    /// Whether scenarios can change this parameter during a run.
    pub fn is_live(&self, parameter: &str) -> bool {
        self.orders.iter().any(|command| command.is_setting() && command.name == parameter)
    }

    /// Whether a command with this index changes a setting. A change to a design has an index past
    /// the end of [`orders`](Declaration::orders).
    #[doc(hidden)]
    pub fn is_setting(&self, command: u8) -> bool {
        self.orders.get(usize::from(command)).is_none_or(AdminCommand::is_setting)
    }

    /// The number of declared services.
    pub const fn services(&self) -> u16 {
        self.services.len() as u16
    }

    /// The name of the declared service with this index, such as `s1`, `s2` or `t1`.
    pub fn service(&self, index: u16) -> Name {
        let prefix = self.services[usize::from(index)].prefix;
        let before = self.services[..usize::from(index)].iter();
        let number = 1 + before.filter(|other| other.prefix == prefix).count() as u16;
        Name { prefix, number }
    }

    /// The index of the check that [`Context::ensure`](crate::process::Context::ensure) violates.
    ///
    /// # Panics
    /// If the declaration has no such check. In a constant, that is a compile error.
    pub const fn assertions(&self) -> u8 {
        let mut index = 0;
        while index < self.checks.len() {
            if matches!(self.checks[index].kind(), CheckKind::Assertions) {
                return index as u8;
            }
            index += 1;
        }
        panic!("the declaration's checks need one whose formal name is \"Assertions\"");
    }
}

/// Whether two strings are equal. Unlike `==`, it works in constants.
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
