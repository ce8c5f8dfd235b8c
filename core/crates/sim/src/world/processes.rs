//! The processes of one protocol, with everything else that has the protocol's types: messages,
//! records, timers and the checker. [`Processes`] implements each trait of [`jobs`](super::jobs) in
//! the submodule of the same name.
//!
//! Generic code here is compiled again for every protocol, so it only moves typed values around.
//! Logic that needs no types is in [`Runtime`] or the [`Kernel`](super::Kernel), and logic that needs
//! only the protocol's state machine is in [`Clients`] and [`LinearizabilityChecker`]. A few functions
//! that run at every step are inlined all the same, except in WebAssembly, where size counts more.

mod boot;
mod checkpoints;
mod checks;
mod clients;
mod configuration;
mod designs;
mod effects;
mod explanations;
mod guests;
mod handler;
mod history;
mod linearizability;
mod operations;
mod pictures;
mod runtime;
mod slab;
mod snapshot;
mod stepping;
mod timers;
mod variant;

use super::{ConfigOf, MachineOf, Members, MessageOf, Protocol, RecordOf, Setup, TimerOf};
use crate::check::Checker;
use crate::chunks::Chunked;
use crate::measure::Meter;
use crate::process::{EffectOf, NodeId};
use alloc::boxed::Box;
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;
use clients::Clients;
pub use guests::Activity;
pub use history::ANSWER_BYTES_MAX;
pub(super) use history::History;
use linearizability::LinearizabilityChecker;
use runtime::Runtime;
use slab::Slab;
pub use snapshot::NodeSnapshot;
use timers::TimerSlots;

/// Calls into a protocol's code, and turns a panic into an error message. The node then halts, as
/// it does when an assertion fails.
pub type Guard = fn(&mut dyn FnMut()) -> Result<(), String>;

/// All processes of a run of protocol `P`, with their disks and the messages between them.
pub struct Processes<P: Protocol> {
    runtime: Runtime,
    /// The parameters of every node that has none of its own.
    config: Rc<ConfigOf<P>>,
    nodes: Vec<TypedNode<P>>,
    /// The contents of the messages in flight or in an inbox.
    payloads: Slab<MessageOf<P>>,
    checker: P::Check,
    clients: Clients<MachineOf<P>>,
    /// Used only if [`CHECKS_LINEARIZABILITY`](Self::CHECKS_LINEARIZABILITY).
    linearizability: LinearizabilityChecker<MachineOf<P>>,
    /// Makes a checkpoint. It is a field because not every protocol's process is `Clone`.
    copy: fn(&Processes<P>) -> Option<Box<dyn Members>>,
    /// It is a field so that `Debug` is compiled only for the protocols that are described.
    describe: Option<fn(&MessageOf<P>) -> String>,
}

/// The part of a node that has the protocol's types.
struct TypedNode<P: Protocol> {
    /// `None` while the node is down.
    process: Option<P::Process>,
    /// The node's own parameters, if the scenario gives it any.
    config: Option<Rc<ConfigOf<P>>>,
    /// Every record on its disk, including the compacted ones, which checks may read.
    records: Chunked<RecordOf<P>>,
    timers: TimerSlots<TimerOf<P>>,
    /// The last handler's effects, until they are released.
    effects: Vec<EffectOf<P::Process>>,
    /// Released effects that wait for a record to be synced.
    awaiting_sync: Vec<EffectOf<P::Process>>,
}

impl<P: Protocol> Processes<P> {
    /// Processes that have not booted yet. Their run rewinds to checkpoints.
    pub fn new(setup: &Setup) -> Processes<P>
    where
        P::Process: Clone,
    {
        Processes::build(setup, None, |processes| Some(Box::new(processes.clone())))
    }

    /// The same for processes that cannot be cloned or may panic. Their run rewinds by playing again
    /// from the start.
    pub fn guarded(setup: &Setup, guard: Guard) -> Processes<P> {
        Processes::build(setup, Some(guard), |_| None)
    }

    fn build(
        setup: &Setup,
        guard: Option<Guard>,
        copy: fn(&Processes<P>) -> Option<Box<dyn Members>>,
    ) -> Processes<P> {
        let count = setup.servers + setup.services + setup.clients;
        let node = |_| TypedNode {
            process: None,
            config: None,
            records: Chunked::default(),
            timers: TimerSlots::default(),
            effects: Vec::new(),
            awaiting_sync: Vec::new(),
        };
        Processes {
            runtime: Runtime::new(P::DECLARATION, setup, guard),
            config: configuration::config::<P>(setup, None),
            nodes: (0..count).map(node).collect(),
            payloads: Slab::new(),
            checker: P::Check::new(setup.servers),
            clients: Clients::new(count),
            linearizability: LinearizabilityChecker::default(),
            copy,
            describe: None,
        }
    }

    /// Keeps the content of each message with its events. It also labels the message in pictures,
    /// unless the protocol does that itself.
    #[must_use]
    pub fn describing_messages(self, describe: fn(&MessageOf<P>) -> String) -> Processes<P> {
        Processes { describe: Some(describe), ..self }
    }

    /// A node's process, or `None` while it is down.
    pub fn process(&self, node: NodeId) -> Option<&P::Process> {
        self.nodes.get(node.index())?.process.as_ref()
    }

    /// The protocol's checker.
    pub fn checker(&self) -> &P::Check {
        &self.checker
    }

    /// The content of a message in flight.
    pub fn message(&self, payload: u32) -> Option<&MessageOf<P>> {
        self.payloads.get(payload)
    }

    pub(super) fn client_history(&self) -> &History {
        &self.clients.history
    }

    pub(super) fn measurements(&self) -> &Meter {
        &self.runtime.meter
    }

    /// The slot of a timer that the node has set since it booted.
    pub(super) fn timer_slot(&self, node: NodeId, timer: TimerOf<P>) -> Option<u8> {
        self.nodes.get(node.index())?.timers.slot_of(timer)
    }
}
