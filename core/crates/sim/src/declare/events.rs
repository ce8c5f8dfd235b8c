//! The events that scenarios can name: those of a protocol, and those of the simulator itself.

/// A kind of event, which a scenario can name in a line such as `when NAME say "..."`.
#[derive(Clone, Copy, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct EventKind {
    /// Its name in scenarios.
    pub name: &'static str,
    /// The placeholders that its captions may use.
    pub fields: &'static [Field],
    /// What has happened, in one sentence.
    pub about: &'static str,
    /// The section of the paper that describes it. It is empty for the simulator's own events.
    pub source: &'static str,
    /// The name of the bug without which it never happens, or empty.
    pub only_with: &'static str,
}

impl EventKind {
    /// Declares that the event happens only if this bug is switched on.
    #[must_use]
    pub const fn only_with(self, bug: &'static str) -> EventKind {
        EventKind { only_with: bug, ..self }
    }
}

/// An `EventKind` that can happen with or without bugs.
pub const fn event(
    name: &'static str,
    fields: &'static [Field],
    about: &'static str,
    source: &'static str,
) -> EventKind {
    EventKind { name, fields, about, source, only_with: "" }
}

/// A placeholder in a caption, such as `{node}`, which is filled in from the event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub enum Field {
    /// The node at which the event happened.
    Node,
    /// The node's term, ballot, view or other epoch at that moment.
    Term,
    /// A log index.
    Index,
    /// The other node, as the sender of a message.
    From,
    /// The other node, as the receiver of a message.
    To,
    /// A client's request or answer. For a protocol's own event it is the number passed as `epoch`,
    /// which need not be an epoch.
    Value,
}

impl Field {
    /// The placeholder's name between the braces.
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

/// The event name by which a protocol reports that a server has removed the end of its log. The log
/// table then shows the removed entries for a moment.
pub const TRUNCATE: &str = "truncate";

/// The event name by which a protocol reports that a server has recorded its state for a
/// distributed snapshot. The event's index is the snapshot's number. `Run::cuts` collects these
/// events into cuts.
pub const CUT: &str = "record";

/// The event name for sending a message that decides whether a [cut](CUT) is consistent. The
/// event's peer is the receiver, and its index numbers the messages to that peer.
pub const CUT_SEND: &str = "transfer";

/// The event name for accepting such a message. The event's peer is the sender, and its index is
/// that of the matching [`CUT_SEND`].
pub const CUT_RECEIVE: &str = "receive";

/// The simulator's own events, which scenarios can name under every protocol.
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
