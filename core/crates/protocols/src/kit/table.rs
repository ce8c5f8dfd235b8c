//! Enums whose variants are the rows of a declaration's table. A variant's position is its index,
//! so nobody numbers anything by hand. Digests depend on the positions: add new variants last.

use super::{AdminCommand, Argument, CheckInfo, CommandArgument, Family, Operation, StateKind};

/// An enum made by one of the kit's macros. Each variant stands for one row of a table in the
/// protocol's [`Declaration`](super::Declaration).
///
/// Every such enum is `Copy`, `Debug`, `Eq` and `Hash`, and has these items of its own:
///
/// | Item | Meaning |
/// |---|---|
/// | `TABLE` | The rows, for the declaration |
/// | `ALL` | The variants, in order |
/// | `variant.index()` | The variant's position in the table |
/// | `at(index)` | The variant at that position, if there is one |
/// | `variant.row()` | The variant's row |
///
/// Add new variants last, because the digests of existing runs depend on the positions.
pub trait Declared: Copy + 'static {
    /// What the declaration says about each variant.
    type Row: 'static;
    /// One row for each variant, in order.
    const ROWS: &'static [Self::Row];
    /// The variant's position.
    fn position(self) -> u8;
}

/// The weakest timing model in which a check is promised.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Synchrony {
    /// Delays and clock errors are bounded.
    Synchronous,
    /// They are bounded from some unknown time on.
    Partial,
    /// Nothing is assumed about time.
    Asynchronous,
}

impl Synchrony {
    /// Its word in a scenario's `timing` line.
    pub const fn word(self) -> &'static str {
        match self {
            Synchrony::Synchronous => "synchronous",
            Synchrony::Partial => "partial",
            Synchrony::Asynchronous => "asynchronous",
        }
    }
}

/// A row of [`states!`](crate::states). Call `.labelled()` on it to show the name beside the node.
pub const fn state(name: &'static str, family: Family) -> StateKind {
    StateKind { name, family, shown: false }
}

/// A row of [`checks!`](crate::checks): the name that users see, and the name in the literature.
pub const fn invariant(plain: &'static str, formal: &'static str) -> CheckInfo {
    CheckInfo { plain, formal }
}

/// A row of [`operations!`](crate::operations).
pub const fn operation(
    name: &'static str,
    arguments: &'static [Argument],
    about: &'static str,
) -> Operation {
    Operation { name, arguments, about }
}

/// A row of [`commands!`](crate::commands). In the menu label, `{n}` stands for the other server.
pub const fn command(
    name: &'static str,
    arguments: &'static [CommandArgument],
    label: &'static str,
    about: &'static str,
) -> AdminCommand {
    AdminCommand { name, arguments, label, about }
}

#[doc(hidden)]
#[macro_export]
macro_rules! table {
    (
        $row_type:ty, [$($adjust:tt)*],
        $(#[$meta:meta])* $vis:vis enum $name:ident {
            $($(#[$variant_meta:meta])* $variant:ident = $row:expr),* $(,)?
        }
    ) => {
        $(#[$meta])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
        #[allow(missing_docs, reason = "the row describes the variant")]
        $vis enum $name {
            $($(#[$variant_meta])* $variant),*
        }

        #[allow(dead_code)]
        impl $name {
            /// All variants, in order.
            pub const ALL: &'static [Self] = &[$(Self::$variant),*];
            /// The table for the protocol's declaration.
            pub const TABLE: &'static [$row_type] = &$($adjust)*([$($row),*]);

            /// The variant's position in the table.
            pub const fn index(self) -> u8 {
                self as u8
            }

            /// The variant at this position of the table.
            pub fn at(index: u8) -> Option<Self> {
                Self::ALL.get(usize::from(index)).copied()
            }

            /// The variant's row.
            pub const fn row(self) -> &'static $row_type {
                &Self::TABLE[self as usize]
            }
        }

        impl $crate::kit::Declared for $name {
            type Row = $row_type;
            const ROWS: &'static [$row_type] = Self::TABLE;
            #[inline]
            fn position(self) -> u8 {
                self as u8
            }
        }
    };
}

/// Declares the events that a protocol emits, with [`event`](crate::kit::event) rows.
///
/// An event marks a moment in the trace. Scenarios react to it with lines such as
/// `when elected say "{node} leads term {term}."`. Put `TABLE` in the declaration's `events`. The
/// enum's function `of` recognises its variants in a [`TraceEvent`](crate::kit::TraceEvent).
///
/// ```
/// use happens_before::kit::*;
///
/// events! {
///     enum Event {
///         Vote = event("vote", &[Field::Node, Field::To], "A node grants its vote.", "§5.2"),
///         Elected = event("elected", &[Field::Node, Field::Term], "A candidate wins.", "§5.2"),
///     }
/// }
///
/// fn grant_vote<P: Process>(candidate: NodeId, term: u64, cx: &mut Context<P>) {
///     cx.event(Event::Vote).peer(candidate).epoch(term).emit();
/// }
///
/// assert_eq!(Event::TABLE[1].name, "elected");
/// ```
#[macro_export]
macro_rules! events {
    ($(#[$meta:meta])* $vis:vis enum $name:ident $variants:tt) => {
        $crate::table!($crate::kit::EventKind, [], $(#[$meta])* $vis enum $name $variants);

        #[allow(dead_code)]
        impl $name {
            /// The latest such event, as evidence for a finding.
            pub const fn cited(self) -> $crate::kit::Citation {
                $crate::kit::Citation::event(self as u8)
            }

            /// The protocol event that an event of the trace records, if it records one.
            pub fn of(event: &$crate::kit::TraceEvent) -> Option<Self> {
                Self::at(event.sub).filter(|_| event.what == $crate::kit::TraceEventKind::Mark)
            }
        }
    };
}

/// Declares the states that a node can be in, with [`state`](crate::kit::state) rows.
///
/// Put `TABLE` in the declaration's `states`. For [`Actor::status`](crate::kit::Actor::status),
/// each variant has `in_epoch(epoch)`, and `status()` for a node without an epoch.
///
/// ```
/// use happens_before::kit::*;
///
/// states! {
///     enum State {
///         Follower = state("follower", Family::Follows),
///         Leader = state("leader", Family::Leads).labelled(),
///     }
/// }
///
/// assert_eq!(State::Leader.in_epoch(3), NodeStatus { state: 1, epoch: 3 });
/// ```
#[macro_export]
macro_rules! states {
    ($(#[$meta:meta])* $vis:vis enum $name:ident $variants:tt) => {
        $crate::table!($crate::kit::StateKind, [], $(#[$meta])* $vis enum $name $variants);

        #[allow(dead_code)]
        impl $name {
            /// The status of a node in this state that has no term, ballot or other epoch.
            pub const fn status(self) -> $crate::kit::NodeStatus {
                self.in_epoch(0)
            }

            /// The status of a node in this state and epoch.
            pub const fn in_epoch(self, epoch: u64) -> $crate::kit::NodeStatus {
                $crate::kit::NodeStatus { state: self as u8, epoch }
            }
        }
    };
}

/// Declares a protocol's checks, with [`invariant`](crate::kit::invariant) rows.
///
/// Your [`Checker`](crate::kit::Checker) judges the invariants. The simulator itself judges a row
/// made by [`CheckInfo::linearizable`](crate::kit::CheckInfo::linearizable), and the last variant,
/// `Assertions`, which the macro adds for failures of `cx.ensure`. Put `TABLE` in the declaration's
/// `checks`.
///
/// | Method of a variant | Result |
/// |---|---|
/// | `finding(node, statement)` | A [`Finding`](crate::kit::Finding), to which the checker adds its evidence |
/// | `violated_at(node, statement)` | The same as a bare [`Violation`](crate::kit::Violation) |
/// | `promised(settings, timing)` | A [`Promise`](crate::kit::Promise), for the declaration's `promises` |
/// | `only_if(parameter, words)` | A [`Conditional`](crate::kit::Conditional), for its `conditional` |
///
/// ```
/// use happens_before::kit::*;
///
/// checks! {
///     enum Invariant {
///         OneLeader = invariant("One leader per term", "Election safety"),
///         Linearizable = CheckInfo::linearizable("Clients see one copy"),
///     }
/// }
///
/// let finding = Invariant::OneLeader.finding(NodeId(1), "Term 3 has two leaders.".into()).epoch(3);
/// assert_eq!(Invariant::at(finding.check), Some(Invariant::OneLeader));
/// assert_eq!(Invariant::ALL.last(), Some(&Invariant::Assertions));
/// ```
#[macro_export]
macro_rules! checks {
    (
        $(#[$meta:meta])* $vis:vis enum $name:ident {
            $($(#[$variant_meta:meta])* $variant:ident = $row:expr),* $(,)?
        }
    ) => {
        $crate::table!($crate::kit::CheckInfo, [], $(#[$meta])* $vis enum $name {
            $($(#[$variant_meta])* $variant = $row,)*
            Assertions = $crate::kit::CheckInfo::ASSERTIONS,
        });

        #[allow(dead_code)]
        impl $name {
            /// A violation of this check at one node. The simulator adds the time.
            pub fn finding(
                self,
                node: $crate::kit::NodeId,
                statement: $crate::kit::String,
            ) -> $crate::kit::Finding {
                $crate::kit::Finding::new(self as u8, node, statement)
            }

            /// The same, without room for evidence.
            pub fn violated_at(
                self,
                node: $crate::kit::NodeId,
                statement: $crate::kit::String,
            ) -> $crate::kit::Violation {
                $crate::kit::Violation::at_node(self as u8, node, statement)
            }

            /// Promises that this check holds in this timing model, given these settings.
            pub const fn promised(
                self,
                given: $crate::kit::Given,
                timing: $crate::kit::Synchrony,
            ) -> $crate::kit::Promise {
                let (check, timing) = (self.row().formal, timing.word());
                $crate::kit::Promise { check, given, timing, failures: "crash-recovery" }
            }

            /// Limits this check to runs in which a parameter has one of these values.
            pub const fn only_if(
                self,
                parameter: &'static str,
                words: &'static [&'static str],
            ) -> $crate::kit::Conditional {
                $crate::kit::Conditional { check: self.row().formal, parameter, words }
            }
        }
    };
}

/// Declares what clients can ask for, with [`operation`](crate::kit::operation) rows.
///
/// Scenarios use these words in lines such as `at 1s c1 add x 5`. Put `TABLE` in the declaration's
/// `operations`, and use the enum's function `of` in
/// [`Protocol::request`](crate::kit::Protocol::request).
///
/// ```
/// use happens_before::kit::*;
///
/// operations! {
///     enum Op {
///         Add = operation("add", &[Argument::Key, Argument::Value], "Adds to a counter."),
///         Read = operation("read", &[Argument::Key], "Reads a counter."),
///     }
/// }
///
/// let call = OperationCall { name: "read".into(), arguments: vec!["x".into()] };
/// assert_eq!(Op::of(&call), Some(Op::Read));
/// ```
#[macro_export]
macro_rules! operations {
    ($(#[$meta:meta])* $vis:vis enum $name:ident $variants:tt) => {
        $crate::table!($crate::kit::Operation, [], $(#[$meta])* $vis enum $name $variants);

        #[allow(dead_code)]
        impl $name {
            /// The operation that a scenario calls.
            pub fn of(call: &$crate::kit::OperationCall) -> Option<Self> {
                Self::ALL.iter().copied().find(|operation| operation.row().name == call.name)
            }
        }
    };
}

/// Declares what an operator can tell a server, with [`command`](crate::kit::command) rows.
///
/// Scenarios use these words in lines such as `at 1s tell n1 transfer n3`. Put `TABLE` in the
/// declaration's `orders`, and use the enum's function `at` in
/// [`Actor::on_command`](crate::kit::Actor::on_command).
///
/// ```
/// use happens_before::kit::*;
///
/// commands! {
///     enum Admin {
///         Resign = command("resign", &[], "Step down", "The leader steps down."),
///         Transfer = command("transfer", &[CommandArgument::Node], "Hand over to {n}",
///             "The leader hands over to another server."),
///     }
/// }
///
/// assert_eq!(Admin::at(1), Some(Admin::Transfer));
/// ```
#[macro_export]
macro_rules! commands {
    ($($item:tt)*) => {
        $crate::table!($crate::kit::AdminCommand, [], $($item)*);
    };
}

/// Declares the kinds of message apart from the message type, with [`message`](crate::kit::message)
/// rows.
///
/// Use it when one variant has several kinds, as Raft's AppendEntries does; otherwise use
/// [`messages!`](crate::messages). Put `TABLE` in the declaration's `messages`.
///
/// ```
/// use happens_before::kit::*;
///
/// #[derive(Clone, Debug, Hash)]
/// struct AppendEntries(Vec<u64>);
///
/// message_kinds! {
///     enum Kind {
///         Append = message("append", Symbol::Carry, "entry"),
///         Heartbeat = message("heartbeat", Symbol::Pulse, "heartbeat"),
///     }
/// }
///
/// impl Wire for AppendEntries {
///     fn kind(&self) -> u8 {
///         if self.0.is_empty() { Kind::Heartbeat.index() } else { Kind::Append.index() }
///     }
/// }
///
/// assert_eq!(Kind::at(AppendEntries(Vec::new()).kind()), Some(Kind::Heartbeat));
/// ```
#[macro_export]
macro_rules! message_kinds {
    ($($item:tt)*) => {
        $crate::table!($crate::kit::MessageKind, [], $($item)*);
    };
}

/// Declares a message type whose variants each have a [`message`](crate::kit::message) row.
///
/// A row gives the message's name in scenarios, its symbol in pictures and its label in the legend.
/// The macro also defines `Kind`, an enum of the same variants without their fields. Put
/// `Kind::TABLE` in the declaration's `messages`.
///
/// ```
/// use happens_before::kit::*;
///
/// messages! {
///     #[derive(Clone, Debug, Hash)]
///     enum Message {
///         Ping { round: u64 } = message("ping", Symbol::Ask, "ping"),
///         Pong(u64) = message("pong", Symbol::Grant, "answer"),
///     }
/// }
///
/// impl Wire for Message {
///     fn kind(&self) -> u8 {
///         Kind::of(self).index()
///     }
/// }
///
/// assert_eq!(Kind::of(&Message::Pong(7)).row().name, "pong");
/// ```
#[macro_export]
macro_rules! messages {
    (
        $(#[$meta:meta])* $vis:vis enum $name:ident {
            $(
                $(#[$variant_meta:meta])*
                $variant:ident $({ $($named:tt)* })? $(( $($unnamed:tt)* ))? = $row:expr
            ),* $(,)?
        }
    ) => {
        $(#[$meta])*
        #[allow(missing_docs, reason = "the row describes the variant")]
        $vis enum $name {
            $($(#[$variant_meta])* $variant $({ $($named)* })? $(( $($unnamed)* ))?),*
        }

        $crate::message_kinds! {
            /// The kinds of message.
            $vis enum Kind { $($variant = $row),* }
        }

        impl Kind {
            /// The kind of a message.
            pub const fn of(message: &$name) -> Kind {
                match message {
                    $($name::$variant { .. } => Kind::$variant),*
                }
            }
        }
    };
}
