//! The part of the world that needs no protocol's types: the event queue, clocks, links, disks,
//! inboxes, the trace and the digest. It knows a message's content only by a handle.

mod clock;
mod disk;
mod fault_log;
mod flights;
mod guests;
mod input;
mod lanes;
mod limit;
mod model;
mod names;
mod network;
mod node;
mod open_faults;
mod queue;
mod schedule;
mod timers;
mod traffic;
pub mod world_events;

use crate::design::{Change, Roster};
use crate::draw::StableHasher;
use crate::evidence::Finding;
use crate::language::{Action, Adversary, Range};
use crate::process::{ClientNames, NodeId};
use crate::trace::{EventId, NO_NODE, NONE, TraceEvent, TraceEventKind};
use alloc::rc::Rc;
use alloc::vec::Vec;
pub use clock::{Clock, WALL_START_US, WallClock};
use core::hash::{Hash, Hasher};
pub use disk::DiskState;
pub use fault_log::{FaultState, Impairment};
use flights::Flights;
pub use input::{ANY_GENERATION, INBOX_MAX, Input};
pub use limit::Limit;
use litemap::LiteMap;
pub use model::Model;
pub use network::{Flight, Held, LinkSettings, Links, MessageHeader, OutgoingHeader, PlannedFate};
pub use node::Node;
pub use open_faults::OpenFault;
use queue::Queue;
pub use schedule::Pending;
pub(crate) use schedule::Queued;
pub use timers::TimerSlot;
use traffic::{NODES_MAX, Traffic};
use world_events::*;

/// An event that `when` lines can react to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Raised {
    /// An index into [`WORLD_EVENTS`](crate::declare::WORLD_EVENTS).
    World(u8),
    /// An index into the protocol's declared events.
    Mark(u8),
}

/// Everything that determines the future of a run, except the processes themselves.
#[derive(Clone, Debug)]
pub struct Kernel {
    /// The seed of all random draws.
    pub seed: u64,
    /// The virtual time.
    pub now_us: u64,
    /// Servers, then services, then clients.
    pub nodes: Vec<Node>,
    /// How many nodes are servers.
    pub servers: u16,
    /// How many nodes are services.
    pub services: u16,
    /// The links between the nodes.
    pub links: Links,
    /// How long a sync takes.
    pub sync_us: Range,
    /// The system model: what timing and failures are allowed.
    pub model: Model,
    /// The adversary that delays messages which would decide something.
    pub adversary: Adversary,
    /// What the scenario plans for particular messages, sorted by message.
    pub fates: Vec<PlannedFate>,
    /// The cause of the events that are emitted now.
    pub cause: EventId,
    /// How many events have been emitted.
    pub events: u32,
    /// How many steps have been taken.
    pub steps: u64,
    /// New events, until the owner of the trace takes them.
    pub out: Vec<TraceEvent>,
    /// Events of this step that `when` lines have not seen yet.
    pub raised: Vec<(Raised, NodeId)>,
    /// Whether a design records the calls of each request, for its waterfalls and critical paths.
    #[doc(hidden)]
    pub keeps_spans: bool,
    /// Violations that checks have found in this step.
    pub(crate) found: Vec<Finding>,
    /// The first limit that the run has reached.
    pub(crate) limit: Option<Limit>,
    pub(crate) guest_work: u64,
    /// The actions that [`inject`](Kernel::inject) has scheduled.
    pub(crate) injected: Vec<Action>,
    /// When each process that has exited is due to start again by itself.
    pub(crate) restarts: LiteMap<NodeId, u64>,
    pub(crate) fault_log: Vec<Rc<FaultState>>,
    /// One step may have many faults, so they are logged together at its end.
    pub(crate) has_unlogged_faults: bool,
    /// Every command and parameter change so far: its index in the declaration, and its arguments.
    pub orders: Vec<(u8, Rc<[u64]>)>,
    client_names: ClientNames,
    /// The design, if the run has one.
    pub(crate) roster: Option<Rc<Roster>>,
    /// Every change to the design so far, with its time.
    pub(crate) design_changes: Vec<(u64, Change)>,
    /// How many expiries have been scheduled.
    expiries: u32,
    digest: StableHasher,
    sequence: u64,
    queue: Queue<Queued>,
    pub(crate) flights: Flights,
    pub(crate) traffic: Traffic,
    /// The last instant at which a message was sent, and how many were sent then on each link.
    pub(crate) burst: (u64, LiteMap<(u16, u16), u64>),
    /// When each link with limited bandwidth has finished transmitting.
    pub(crate) busy_until: LiteMap<(u16, u16), u64>,
}

impl Kernel {
    /// A kernel at time 0, with nothing scheduled.
    ///
    /// # Panics
    /// If there are more than 4,096 nodes, which no scenario can ask for.
    #[doc(hidden)]
    pub fn new(seed: u64, nodes: Vec<Node>, servers: u16, links: Links, sync_us: Range) -> Kernel {
        assert!(nodes.len() <= NODES_MAX, "too many nodes");
        Kernel {
            seed,
            now_us: 0,
            traffic: Traffic::default(),
            queue: Queue::new(links.laws.latency.0.high),
            client_names: names::of_clients(&nodes),
            nodes,
            servers,
            services: 0,
            links,
            sync_us,
            model: Model::default(),
            adversary: Adversary::Off,
            fates: Vec::new(),
            cause: NONE,
            events: 0,
            steps: 0,
            out: Vec::new(),
            raised: Vec::new(),
            keeps_spans: true,
            found: Vec::new(),
            limit: None,
            guest_work: 0,
            injected: Vec::new(),
            restarts: LiteMap::new(),
            fault_log: Vec::new(),
            has_unlogged_faults: true,
            expiries: 0,
            roster: None,
            design_changes: Vec::new(),
            digest: StableHasher::default(),
            sequence: 0,
            orders: Vec::new(),
            flights: Flights::default(),
            burst: (0, LiteMap::new()),
            busy_until: LiteMap::new(),
        }
    }

    /// Whether this node is a client.
    pub fn is_client(&self, id: NodeId) -> bool {
        id.0 >= self.servers + self.services
    }

    /// A node.
    #[inline]
    pub fn node(&self, id: NodeId) -> &Node {
        &self.nodes[id.index()]
    }

    /// A node, to change it.
    #[inline]
    #[doc(hidden)]
    pub fn node_mut(&mut self, id: NodeId) -> &mut Node {
        &mut self.nodes[id.index()]
    }

    /// All nodes' ids.
    pub fn ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.nodes.len() as u16).map(NodeId)
    }

    /// Roughly how many bytes it owns and does not share with a later state of the same run.
    pub fn heap_size(&self, later: &Kernel) -> usize {
        let of_node = |node: &Node| {
            let disk = &node.disk;
            node.inbox.len() * size_of::<Input>()
                + size_of_val(&*node.timers)
                + size_of_val(&*disk.faults)
                + size_of_val(&*disk.rotten)
                + size_of_val(&*disk.holes)
        };
        size_of_val(&*self.nodes)
            + self.nodes.iter().map(of_node).sum::<usize>()
            + self.links.heap_size()
            + size_of_val(&*self.fates)
            + size_of_val(&*self.design_changes)
            + size_of_val(&*self.fault_log)
            + size_of_val(&*self.out)
            + size_of_val(&*self.raised)
            + self.queue.heap_size()
            + self.flights.heap_size(&later.flights)
            + self.traffic.heap_size()
            + self.burst.1.len() * size_of::<((u16, u16), u64)>()
            + self.busy_until.len() * size_of::<((u16, u16), u64)>()
    }

    /// Adds content to the digest.
    #[cfg_attr(not(debug_assertions), inline(always))]
    #[doc(hidden)]
    pub fn digest(&mut self, content: &impl Hash) {
        content.hash(&mut self.digest);
    }

    /// The digest so far.
    pub fn digest_value(&self) -> u64 {
        self.digest.finish()
    }

    /// Adds an event to the trace.
    #[cfg_attr(not(debug_assertions), inline(always))]
    #[doc(hidden)]
    pub fn emit(&mut self, event: TraceEvent) -> EventId {
        let id = self.events;
        self.events += 1;
        self.out.push(event);
        id
    }

    /// An event with the current time and cause, for the caller to fill in.
    #[inline]
    pub fn event(&self, what: TraceEventKind, node: NodeId) -> TraceEvent {
        TraceEvent {
            time_us: self.now_us,
            cause: self.cause,
            a: 0,
            b: 0,
            c: 0,
            node,
            peer: NO_NODE,
            what,
            sub: 0,
        }
    }
}
