//! Message throughput: sends datagrams through the full simulator.

use crate::Done;
use crate::load::{Load, ROUND_US, listeners};
use happens_before::declare::{Declaration, MessageKind, Symbol, Unit, parameter};
use happens_before::language::OperationCall;
use happens_before::machine::{Answer, Command, KeyValue};
use happens_before::process::{
    BootError, Context, NodeId, Process, RequestId, Role, Stored, Wire, WriteId,
};
use happens_before::protocols::Registered;
use happens_before::run::world_among;
use happens_before::world::{Protocol, Setup, TraceEventKind};
use std::rc::Rc;

/// 16 bytes.
#[derive(Clone, Debug, Hash)]
struct Datagram([u8; 16]);

impl Wire for Datagram {
    fn kind(&self) -> u8 {
        0
    }
}

/// A node of a `Load`.
#[derive(Clone)]
enum Node {
    Echoes,
    Gossips { highest: u64, round: u64 },
}

impl Process for Node {
    type Message = Datagram;
    type Record = ();
    type Request = Command;
    type Response = Answer;
    type Timer = ();
    type Config = u64;

    fn boot(
        cx: &mut Context<Self>,
        window: &Rc<u64>,
        _disk: &mut dyn Iterator<Item = Stored<'_, ()>>,
    ) -> Result<Self, BootError> {
        if cx.servers() > 1 {
            cx.set_timer((), ROUND_US);
            return Ok(Node::Gossips { highest: cx.id().0.into(), round: 0 });
        }
        if cx.role() == Role::Client {
            for _ in 0..**window {
                cx.send(NodeId(0), Datagram([0; 16]), WriteId::NONE);
            }
        }
        Ok(Node::Echoes)
    }
    fn on_message(&mut self, from: NodeId, message: &Datagram, cx: &mut Context<Self>) {
        match self {
            Node::Echoes => cx.send(from, message.clone(), WriteId::NONE),
            Node::Gossips { highest, .. } => {
                *highest = (u128::from_le_bytes(message.0) as u64).max(*highest);
            }
        }
    }
    fn on_timer(&mut self, (): (), cx: &mut Context<Self>) {
        let Node::Gossips { highest, round } = self else { return };
        for to in listeners(cx.id().0.into(), *round, cx.servers().into()) {
            cx.send(NodeId(to as u16), Datagram(u128::from(*highest).to_le_bytes()), WriteId::NONE);
        }
        *round += 1;
        cx.set_timer((), ROUND_US);
    }
    fn on_request(&mut self, _: RequestId, _: &Command, _: &mut Context<Self>) {}
}

struct Datagrams;

impl Protocol for Datagrams {
    type Process = Node;
    type Machine = KeyValue;
    type Check = ();
    const DECLARATION: &'static Declaration = &Declaration {
        parameters: &[parameter(
            "window",
            Unit::Count,
            (1, 1),
            (1, 10_000),
            "Datagrams that a client keeps under way.",
        )],
        ..Declaration::minimal(
            "datagrams",
            &[MessageKind { name: "datagram", sign: Symbol::Carry, label: "datagram" }],
        )
    };
    fn config(setup: &Setup) -> u64 {
        setup.parameters[0].0
    }
    fn request(_: &OperationCall, _: u64) -> Option<Command> {
        None
    }
}

const KNOWN: &[Registered] = &[Registered::of::<Datagrams>()];

/// What happens to the trace's events.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Trace {
    /// All stay in memory, as in the page.
    Kept,
    /// They are created and discarded, as in a seed search.
    Dropped,
}

/// The number of steps between two reads of the trace.
const STEPS: usize = 100;

/// Runs a load until at least `messages` messages have arrived, and counts them.
///
/// # Panics
/// When that is too few for the gossip to reach every node.
pub fn exchange(load: Load, messages: u64, trace: Trace) -> Done {
    let lines = match load {
        Load::Echo { clients, window } => {
            let clients: Vec<_> = (1..=clients).map(|client| format!("client c{client}")).collect();
            format!("nodes 1\nset window {window}\n{}", clients.join("\n"))
        }
        Load::Gossip { nodes } => format!("nodes {nodes}"),
    };
    let text = format!("protocol datagrams\nseed 1\nlatency 1ms..10ms\n{lines}\n");
    let mut world = world_among(&text, KNOWN).unwrap_or_else(|wrong| panic!("{wrong:?}"));
    let mut count = 0;
    while count < messages {
        if trace == Trace::Dropped {
            world.kernel.out.clear();
        }
        let seen = world.kernel.out.len();
        assert!((0..STEPS).all(|_| world.step()), "datagrams go to and fro for ever");
        let new = &world.kernel.out[seen..];
        count += new.iter().filter(|event| event.what == TraceEventKind::Receive).count() as u64;
    }
    for id in world.kernel.ids() {
        if let Some(Node::Gossips { highest, .. }) = world.process_of::<Datagrams>(id) {
            assert_eq!(highest + 1, u64::from(world.kernel.servers), "the rumour has spread");
        }
    }
    Done { count, digest: world.kernel.digest_value() }
}
