//! How nodes, their states, messages and logs are named and drawn.

/// What a kind of node is called.
#[derive(Clone, Copy, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct NodeKind {
    /// The letter that starts its nodes' names, such as `n` for n1.
    pub prefix: char,
    /// Its name in prose, such as "server".
    pub name: &'static str,
}

/// A state that a node can be in.
#[derive(Clone, Copy, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct StateKind {
    /// The state's name, such as "candidate".
    pub name: &'static str,
    /// How a node in this state is drawn.
    pub family: Family,
    /// Whether the name appears beside the node. A resting state, such as follower, usually has no
    /// label.
    pub shown: bool,
}

impl StateKind {
    /// Shows the state's name beside the node.
    pub const fn labelled(self) -> StateKind {
        StateKind { shown: true, ..self }
    }
}

/// A group of states that are drawn alike in all protocols.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub enum Family {
    /// A resting server, drawn tinted with an outline.
    Follows,
    /// A server that is collecting votes or promises, drawn with a dashed outline.
    Seeks,
    /// A leader, drawn filled and with a second ring.
    Leads,
    /// A server that listens but does not vote, drawn small.
    Learns,
    /// A client, drawn as a small dark square.
    Client,
    /// A store or a lock service, drawn as a square with a double base line.
    Store,
}

/// A kind of message.
#[derive(Clone, Copy, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct MessageKind {
    /// Its name in scenarios, such as `append` in `drop n3->n1 append #4`.
    pub name: &'static str,
    /// How it is drawn.
    pub sign: Symbol,
    /// Its name in the picture's legend, such as "entry".
    pub label: &'static str,
}

/// A `MessageKind` with these fields.
pub const fn message(name: &'static str, sign: Symbol, label: &'static str) -> MessageKind {
    MessageKind { name, sign, label }
}

/// The shape in which a message is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub enum Symbol {
    /// A circle with a question mark, as for a vote request.
    Ask,
    /// A filled circle with a tick, as for a vote.
    Grant,
    /// An open circle with a cross, for a refusal.
    Refuse,
    /// A filled square with a number, for a message that carries data.
    Carry,
    /// An open square with a tick, for an acknowledgement.
    Stored,
    /// A dot, as for a heartbeat.
    Pulse,
    /// A filled diamond, for a client's request.
    Request,
    /// An open diamond with a tick, for the reply to a client.
    Reply,
}

/// The meanings of the three fills in the log table, for a replicated log.
pub const LOG_CELLS: [&str; 3] = ["written", "on disk", "committed"];

/// The meanings of the fills for a register, in which nothing counts as committed.
pub const REGISTER_CELLS: [&str; 3] = ["written", "on disk", ""];
