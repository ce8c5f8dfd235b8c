//! Kinds of node. The simulator runs one process type for a whole protocol; [`nodes!`] builds that
//! type from one [`Actor`] for each kind, such as a server and a client.
//!
//! [`nodes!`]: crate::nodes

use super::{
    BootError, Box, Cells, Context, Inspection, NodeId, NodeStatus, Process, Rc, RequestId, Role,
    Stored, WriteId,
};
use crate::machine::Text;

/// The records on a node's disk at boot, oldest first. See [`replay`](super::replay).
pub type Disk<'a, 'b, R> = &'a mut dyn Iterator<Item = Stored<'b, R>>;

/// One kind of node, such as a server or a client, in the protocol whose node type is `N`.
///
/// The simulator runs a single [`Process`] type for all nodes of a protocol.
/// [`nodes!`](crate::nodes) defines that type as an enum of actors, and forwards each call to the
/// actor that the node runs. So the methods here are those of `Process`, whose documentation
/// explains the model. Only [`boot`](Actor::boot) and [`on_message`](Actor::on_message) are
/// required.
///
/// An actor does no I/O itself: it asks the [`Context`] to send, write and set timers. The
/// [kit's documentation](super#a-complete-protocol) has an example.
#[allow(unused_variables)]
pub trait Actor<N: Process>: Sized {
    /// The role of the nodes that run this actor, unless it overrides [`runs_on`](Actor::runs_on).
    const ROLE: Role = Role::Server;

    /// Whether the node of `cx` runs this actor. The first actor in `nodes!` that says yes is
    /// booted.
    fn runs_on(config: &N::Config, cx: &Context<N>) -> bool {
        cx.role() == Self::ROLE
    }

    /// Starts or restarts the node. Only what is on `disk` survives a crash.
    ///
    /// # Errors
    /// The node refuses to start, for example from a corrupt disk.
    fn boot(
        config: &Rc<N::Config>,
        disk: Disk<N::Record>,
        cx: &mut Context<N>,
    ) -> Result<Self, BootError>;

    /// Handles a message from the node `from`.
    fn on_message(&mut self, from: NodeId, message: &N::Message, cx: &mut Context<N>);

    /// Handles a timer that has fired.
    fn on_timer(&mut self, timer: N::Timer, cx: &mut Context<N>) {}

    /// Handles a new operation from the workload. Only clients get this call; see
    /// [`Process::on_request`].
    fn on_request(&mut self, id: RequestId, request: &N::Request, cx: &mut Context<N>) {}

    /// Handles an operator's command. Decode `command` with `at` of your
    /// [`commands!`](crate::commands) enum. Each argument is a node's ID or a plain number.
    fn on_command(&mut self, command: u8, arguments: &[u64], cx: &mut Context<N>) {}

    /// Takes the new configuration after a scenario has changed a [live](super::Parameter::live)
    /// parameter.
    fn reconfigure(&mut self, config: &Rc<N::Config>, cx: &mut Context<N>) {}

    /// Called when all records up to `upto` are synced. Messages that wait for the disk through
    /// `after` need no code here.
    fn on_synced(&mut self, upto: WriteId, cx: &mut Context<N>) {}

    /// A sync has failed, so the records from `from` on may be lost. A later sync cannot be trusted
    /// (Rebello et al., 2020), so by default the process exits and recovers from its disk.
    fn on_sync_failed(&mut self, from: WriteId, cx: &mut Context<N>) {
        cx.exit("a sync failed");
    }

    /// The node's state and epoch, which decide its shape and colour. It is read after every step.
    fn status(&self) -> NodeStatus {
        NodeStatus { state: 0, epoch: 0 }
    }

    /// What a user sees on inspecting the node, and what `expect` lines can test.
    fn inspect(&self) -> Inspection<N::Timer> {
        Inspection::default()
    }

    /// Like [`inspect`](Actor::inspect), but it may leave out the fields. It is read in every
    /// frame, so override it if they are expensive.
    fn summary(&self) -> Inspection<N::Timer> {
        self.inspect()
    }

    /// The value that the node has for a client's key. See [`Process::stored_value`].
    fn stored_value(&self, key: &str) -> Option<Text> {
        self.inspect().value_of(key)
    }

    /// The last `count_max` entries of the node's log, for the log table.
    fn cells(&self, count_max: usize) -> Cells {
        Cells::default()
    }

    /// Shares storage with an earlier copy of the same node, which makes checkpoints smaller.
    fn share_with(&mut self, earlier: &Self) {}

    /// Roughly how many heap bytes the node owns and does not share with a `later` copy. It bounds
    /// the memory for rewinding, and matters only if the state grows large.
    fn heap_size(&self, later: Option<&Self>) -> usize {
        0
    }
}

impl<N: Process, A: Actor<N>> Actor<N> for Box<A> {
    fn runs_on(config: &N::Config, cx: &Context<N>) -> bool {
        A::runs_on(config, cx)
    }
    fn boot(
        config: &Rc<N::Config>,
        disk: Disk<N::Record>,
        cx: &mut Context<N>,
    ) -> Result<Self, BootError> {
        A::boot(config, disk, cx).map(Box::new)
    }
    fn on_message(&mut self, from: NodeId, message: &N::Message, cx: &mut Context<N>) {
        A::on_message(self, from, message, cx);
    }
    fn on_timer(&mut self, timer: N::Timer, cx: &mut Context<N>) {
        A::on_timer(self, timer, cx);
    }
    fn on_request(&mut self, id: RequestId, request: &N::Request, cx: &mut Context<N>) {
        A::on_request(self, id, request, cx);
    }
    fn on_command(&mut self, command: u8, arguments: &[u64], cx: &mut Context<N>) {
        A::on_command(self, command, arguments, cx);
    }
    fn reconfigure(&mut self, config: &Rc<N::Config>, cx: &mut Context<N>) {
        A::reconfigure(self, config, cx);
    }
    fn on_synced(&mut self, upto: WriteId, cx: &mut Context<N>) {
        A::on_synced(self, upto, cx);
    }
    fn on_sync_failed(&mut self, from: WriteId, cx: &mut Context<N>) {
        A::on_sync_failed(self, from, cx);
    }
    fn status(&self) -> NodeStatus {
        A::status(self)
    }
    fn inspect(&self) -> Inspection<N::Timer> {
        A::inspect(self)
    }
    fn summary(&self) -> Inspection<N::Timer> {
        A::summary(self)
    }
    fn stored_value(&self, key: &str) -> Option<Text> {
        A::stored_value(self, key)
    }
    fn cells(&self, count_max: usize) -> Cells {
        A::cells(self, count_max)
    }
    fn share_with(&mut self, earlier: &Self) {
        A::share_with(self, earlier);
    }
    fn heap_size(&self, later: Option<&Self>) -> usize {
        A::heap_size(self, later.map(|later| &**later))
    }
}

/// Declares a protocol's node type: an enum with one [`Actor`](crate::kit::Actor) in each variant.
///
/// Follow the enum with an `impl Process` that has only the associated types; the macro writes the
/// methods. A node boots as the first variant whose actor
/// [`runs_on`](crate::kit::Actor::runs_on) it. Box an actor that is much larger than the others.
///
/// ```
/// use happens_before::host::Host;
/// use happens_before::kit::*;
/// # #[derive(Clone, Debug, Hash)]
/// # struct Message;
/// # impl Wire for Message {
/// #     fn kind(&self) -> u8 { 0 }
/// # }
///
/// nodes! {
///     enum Node {
///         Server(Server),
///         Reader(Reader),
///     }
///     impl Process for Node {
///         type Message = Message;
///         type Record = ();
///         type Request = UnitRequest;
///         type Response = Done;
///         type Timer = ();
///         type Config = ();
///     }
/// }
///
/// struct Server;
///
/// impl Actor<Node> for Server {
///     fn boot(_: &Rc<()>, _: Disk<()>, _: &mut Context<Node>) -> Result<Self, BootError> {
///         Ok(Server)
///     }
///
///     fn on_message(&mut self, _: NodeId, _: &Message, _: &mut Context<Node>) {}
/// }
///
/// struct Reader;
///
/// impl Actor<Node> for Reader {
///     const ROLE: Role = Role::Client;
///
///     fn boot(_: &Rc<()>, _: Disk<()>, _: &mut Context<Node>) -> Result<Self, BootError> {
///         Ok(Reader)
///     }
///
///     fn on_message(&mut self, _: NodeId, _: &Message, _: &mut Context<Node>) {}
/// }
///
/// // With three servers, the fourth node is a client.
/// let mut host = Host::new(NodeId(3), 3, 0);
/// let node = host.run(&mut Vec::new(), |cx| Node::boot(cx, &Rc::new(()), &mut [].into_iter()));
/// assert!(matches!(node, Ok(Node::Reader(_))));
/// ```
#[macro_export]
macro_rules! nodes {
    (
        $(#[$meta:meta])*
        $vis:vis enum $name:ident $(<$parameter:ident: $bound:ident $(= $default:ty)?>)? {
            $($(#[$variant_meta:meta])* $variant:ident($actor:ty)),+ $(,)?
        }
        impl $(<$impl_parameter:ident: $impl_bound:ident>)? Process for $node:ty { $($types:tt)* }
    ) => {
        $(#[$meta])*
        #[allow(missing_docs, reason = "the actor describes the variant")]
        #[allow(clippy::large_enum_variant, reason = "a run has few nodes, and they stay in place")]
        $vis enum $name $(<$parameter: $bound $(= $default)?>)? {
            $($(#[$variant_meta])* $variant($actor)),+
        }

        #[allow(irrefutable_let_patterns, unreachable_patterns, reason = "one variant is allowed")]
        impl $(<$impl_parameter: $impl_bound>)? $crate::kit::Process for $node {
            $($types)*

            fn boot(
                cx: &mut $crate::kit::Context<Self>,
                config: &$crate::kit::Rc<Self::Config>,
                disk: $crate::kit::Disk<Self::Record>,
            ) -> Result<Self, $crate::kit::BootError> {
                $(if <$actor as $crate::kit::Actor<Self>>::runs_on(config, cx) {
                    return $crate::kit::Actor::<Self>::boot(config, disk, cx).map(Self::$variant);
                })+
                Err($crate::kit::BootError("the protocol has no actor for this kind of node"))
            }

            fn on_message(
                &mut self,
                from: $crate::kit::NodeId,
                message: &Self::Message,
                cx: &mut $crate::kit::Context<Self>,
            ) {
                $crate::dispatch!(self, [$($variant)+], on_message(from, message, cx))
            }

            fn on_timer(&mut self, timer: Self::Timer, cx: &mut $crate::kit::Context<Self>) {
                $crate::dispatch!(self, [$($variant)+], on_timer(timer, cx))
            }

            fn on_request(
                &mut self,
                id: $crate::kit::RequestId,
                request: &Self::Request,
                cx: &mut $crate::kit::Context<Self>,
            ) {
                $crate::dispatch!(self, [$($variant)+], on_request(id, request, cx))
            }

            fn on_command(
                &mut self,
                command: u8,
                arguments: &[u64],
                cx: &mut $crate::kit::Context<Self>,
            ) {
                $crate::dispatch!(self, [$($variant)+], on_command(command, arguments, cx))
            }

            fn reconfigure(
                &mut self,
                config: &$crate::kit::Rc<Self::Config>,
                cx: &mut $crate::kit::Context<Self>,
            ) {
                $crate::dispatch!(self, [$($variant)+], reconfigure(config, cx))
            }

            fn on_disk(
                &mut self,
                event: $crate::kit::DiskEvent,
                cx: &mut $crate::kit::Context<Self>,
            ) {
                match event {
                    $crate::kit::DiskEvent::Durable(upto) => {
                        $crate::dispatch!(self, [$($variant)+], on_synced(upto, cx))
                    }
                    $crate::kit::DiskEvent::Failed(from) => {
                        $crate::dispatch!(self, [$($variant)+], on_sync_failed(from, cx))
                    }
                }
            }

            fn status(&self) -> $crate::kit::NodeStatus {
                $crate::dispatch!(self, [$($variant)+], status())
            }

            fn inspect(&self) -> $crate::kit::Inspection<Self::Timer> {
                $crate::dispatch!(self, [$($variant)+], inspect())
            }

            fn summary(&self) -> $crate::kit::Inspection<Self::Timer> {
                $crate::dispatch!(self, [$($variant)+], summary())
            }

            fn stored_value(&self, key: &str) -> Option<$crate::kit::Text> {
                $crate::dispatch!(self, [$($variant)+], stored_value(key))
            }

            fn cells(&self, count_max: usize) -> $crate::kit::Cells {
                $crate::dispatch!(self, [$($variant)+], cells(count_max))
            }

            fn share_with(&mut self, earlier: &Self) {
                match (self, earlier) {
                    $((Self::$variant(actor), Self::$variant(earlier)) => {
                        $crate::kit::Actor::<Self>::share_with(actor, earlier)
                    })+
                    _ => {}
                }
            }

            fn heap_size(&self, later: Option<&Self>) -> usize {
                match self {
                    $(Self::$variant(actor) => {
                        let later = match later {
                            Some(Self::$variant(later)) => Some(later),
                            _ => None,
                        };
                        $crate::kit::Actor::<Self>::heap_size(actor, later)
                    })+
                }
            }
        }
    };
}

/// Calls a method of the actor in whichever variant a node is.
#[doc(hidden)]
#[macro_export]
macro_rules! dispatch {
    ($node:ident, [$($variant:ident)+], $method:ident $arguments:tt) => {
        match $node {
            $(Self::$variant(actor) => $crate::dispatch!(@call actor, $method $arguments),)+
        }
    };
    (@call $actor:ident, $method:ident($($argument:expr),*)) => {
        $crate::kit::Actor::<Self>::$method($actor $(, $argument)*)
    };
}
