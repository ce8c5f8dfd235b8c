//! Makes a [`Node`] into a process and a protocol that the simulator can run.

use super::{Io, Node, NodeId, Record, debug_text};
use happens_before::declare::{
    AdminCommand, CheckInfo, CommandArgument, Declaration, FaultModel, LOST_DISKS, Symbol,
    UntoleratedFault, message,
};
use happens_before::kit::{Done, NoMachine, UnitRequest};
use happens_before::language::OperationCall;
use happens_before::process::{
    BootError, Context, DiskEvent, Inspection, Process, RequestId, Stored, Wire,
};
use happens_before::world::{Protocol, Setup};
use std::cell::OnceCell;
use std::fmt::{self, Debug};
use std::hash::{Hash, Hasher};
use std::marker::PhantomData;
use std::ops::Deref;
use std::rc::Rc;

/// The command that calls [`Node::on_operation`], as in `tell n2 operation 4711`.
pub const OPERATION: &str = "operation";

/// The protocol in which every server is an `N`. Scenarios call it `library`, and all its messages
/// have the kind `message`.
pub struct Cluster<N>(PhantomData<N>);

impl<N: Node> Protocol for Cluster<N> {
    type Process = Hosted<N>;
    type Machine = NoMachine;
    type Check = ();

    const DECLARATION: &'static Declaration = &Declaration {
        title: "Your library",
        operations: &[],
        orders: &[AdminCommand {
            name: OPERATION,
            arguments: &[CommandArgument::Number],
            label: "Perform an operation",
            about: "The application uses the library. The number decides how.",
        }],
        checks: &[CheckInfo::ASSERTIONS],
        faults: FaultModel { beyond: &[LOST_DISKS[0], LOST_DISKS[1], CORRUPTION], live_while: "" },
        ..Declaration::minimal("library", &[message("message", Symbol::Carry, "message")])
    };

    fn config(_: &Setup) {}

    fn request(_: &OperationCall, _: u64) -> Option<UnitRequest> {
        None
    }
}

const CORRUPTION: UntoleratedFault = UntoleratedFault {
    fault: "disk corrupts",
    because: "A node with a corrupt record never starts again.",
    given: &[],
};

/// A [`Node`] as a [`Process`]. It dereferences to the node.
pub struct Hosted<N: Node> {
    node: N,
    io: Io<N>,
    /// The node's `Debug` output since its last input, which may be long.
    inspection: OnceCell<Inspection<()>>,
}

impl<N: Node> Hosted<N> {
    /// Calls the node's code with its [`Io`]. A process that contains this one, such as a server
    /// with real clients, uses it together with [`Context::run_nested`].
    pub fn call<T>(
        &mut self,
        cx: &mut Context<Self>,
        code: impl FnOnce(&mut N, &mut Io<N>) -> T,
    ) -> T {
        self.inspection.take();
        self.io.run(cx, |io| code(&mut self.node, io))
    }
}

impl<N: Node> Deref for Hosted<N> {
    type Target = N;

    fn deref(&self) -> &N {
        &self.node
    }
}

impl<N: Node> Debug for Hosted<N> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.node.fmt(f)
    }
}

impl<N: Node> Process for Hosted<N> {
    type Message = Packet<N>;
    type Record = Record;
    type Request = UnitRequest;
    type Response = Done;
    type Timer = ();
    type Config = ();

    fn boot(
        cx: &mut Context<Self>,
        _: &Rc<()>,
        disk: &mut dyn Iterator<Item = Stored<'_, Record>>,
    ) -> Result<Self, BootError> {
        let mut records = Vec::new();
        for stored in disk {
            match stored {
                Stored::Record(record) => records.push(record.clone()),
                Stored::Torn => {}
                Stored::Corrupt => return Err(BootError("a record does not match its checksum")),
            }
        }
        let mut io = Io::new(cx, records);
        let node = io.run(cx, N::start);
        Ok(Hosted { node, io, inspection: OnceCell::new() })
    }

    fn on_message(&mut self, from: NodeId, packet: &Packet<N>, cx: &mut Context<Self>) {
        self.call(cx, |node, io| node.on_message(from, packet.0.clone(), io));
    }

    fn on_timer(&mut self, (): (), cx: &mut Context<Self>) {
        self.call(cx, |node, io| io.take_due_timer().map(|timer| node.on_timer(timer, io)));
    }

    fn on_request(&mut self, _: RequestId, _: &UnitRequest, _: &mut Context<Self>) {}

    fn on_disk(&mut self, event: DiskEvent, cx: &mut Context<Self>) {
        match event {
            DiskEvent::Durable(upto) => self.call(cx, |node, io| node.on_sync(upto, io)),
            DiskEvent::Failed(_) => cx.exit("a sync failed"),
        }
    }

    fn on_command(&mut self, _: u8, arguments: &[u64], cx: &mut Context<Self>) {
        self.call(cx, |node, io| node.on_operation(arguments[0], io));
    }

    fn inspect(&self) -> Inspection<()> {
        let inspect = || match debug_text::fields(&self.node) {
            Ok(fields) => Inspection { fields, ..Inspection::default() },
            Err(text) => {
                Inspection { fields: vec![("state".to_string(), text)], ..Inspection::default() }
            }
        };
        self.inspection.get_or_init(inspect).clone()
    }
}

/// A [`Node::Message`] on the simulated network.
pub struct Packet<N: Node>(pub(super) N::Message);

impl<N: Node> Wire for Packet<N> {
    fn kind(&self) -> u8 {
        0
    }
}

impl<N: Node> Clone for Packet<N> {
    fn clone(&self) -> Self {
        Packet(self.0.clone())
    }
}

impl<N: Node> Debug for Packet<N> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&N::describe(&self.0))
    }
}

impl<N: Node> Hash for Packet<N> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        state.write_u64(debug_text::fingerprint(&self.0));
    }
}
