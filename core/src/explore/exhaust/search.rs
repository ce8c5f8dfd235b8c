//! The state space and its initial state. Servers, messages and checker states are interned: each
//! distinct value is stored once and has an id, so a state is a short list of ids. The submodules
//! search the space.

mod breadth_first;
mod checks;
mod fingerprint;
mod inert;
mod intern;
mod state;
mod steps;
#[cfg(test)]
mod tests;
mod transitions;

pub(super) use state::{State, Transition};

use super::hash;
use super::server::{ClientRequest, Environment, Execution, Server};
use super::table::{FingerprintSet, Table};
use super::{Bounds, Explored, MessageOf, Outcome, ProcessOf, Unsupported};
use crate::check::Violation;
use crate::process::{NodeId, Process};
use crate::world::{Kernel, World};
use alloc::rc::Rc;
use alloc::vec::Vec;
use breadth_first::Successor;
use checks::CheckResult;
use state::{Frontier, Usage};
use steps::{Step, StepTrace};

/// A message with its sender and receiver.
pub(super) struct Packet<P: Explored> {
    pub from: NodeId,
    pub to: NodeId,
    pub message: Rc<MessageOf<P>>,
}

/// Everything that the search has found so far, and its caches.
pub(super) struct StateSpace<P: Explored> {
    pub(super) bounds: Bounds,
    wanted: Option<u8>,
    pub(super) environment: Environment<P>,
    /// The kernel that the checker sees. Only its disks and the nodes' statuses are kept up to
    /// date.
    kernel: Kernel,
    /// The client requests. Request number 1 is at index 0.
    client_requests: Vec<ClientRequest<P>>,
    /// The index of the first client that the search adds to the scenario's nodes.
    pub(super) first_new_client: u16,
    /// The highest epoch that a server may reach.
    epoch_max: u64,
    /// The permutations of the servers' names that symmetry reduction uses. The first is the
    /// identity.
    renamings: Vec<Vec<u16>>,
    /// The interned servers, indexed by id. Packets and checker states are stored in the same way.
    servers: Vec<Rc<Server<P>>>,
    /// Maps a server's exact hash to its id.
    server_ids: Table,
    /// Each server's hash under each renaming, at `id * renamings.len() + renaming`.
    server_hashes: Vec<u64>,
    /// For each interned server, what the checker can see of it during another server's step: the
    /// numbers of written and synced records, and whether it is up.
    disks: Vec<u64>,
    packets: Vec<Packet<P>>,
    packet_ids: Table,
    packet_hashes: Vec<u64>,
    checkers: Vec<P::Check>,
    checker_ids: Table,
    checker_hashes: Vec<u64>,
    /// The cached results of the servers' handlers.
    steps: Vec<Step>,
    step_ids: Table,
    /// A direct-mapped cache, indexed by step id modulo `TRACES_MAX`.
    traces: Vec<Option<Rc<StepTrace<P>>>>,
    /// The checker's cached results, by `check_key`.
    check_results: Table<CheckResult>,
    violations: Vec<Vec<Violation>>,
    visited: FingerprintSet,
    /// The number of states that the visited ones stand for without symmetry reduction.
    unreduced: u64,
    /// The number of transitions taken.
    transition_count: u64,
    /// For each state, its parent and the ordinal of the parent's transition that led to it.
    parents: Vec<(u32, u16)>,
    pub(super) start: State,
    /// The level that is being expanded.
    level: Frontier,
    /// The offset in `level` of the next state to expand.
    level_offset: usize,
    next_level: Frontier,
    depth: u32,
    outcome: Outcome,
    /// Buffers that `expand` reuses: a state's steps with their `check_key`, and its successors.
    scratch: (Vec<(usize, u64)>, Vec<Successor>),
    /// For each renaming, the sum of the hashes of a state's parts.
    state_sums: Vec<u64>,
    /// The same sums for one of its successors.
    successor_sums: Vec<u64>,
    pub(super) node_names: Vec<alloc::string::String>,
    pub(super) origin: super::start::Origin,
}

impl<P: Explored> StateSpace<P> {
    /// Starts a search from a world's current state. If `wanted` is given, only a violation of that
    /// check ends it.
    pub(super) fn new(
        world: &World,
        bounds: &Bounds,
        wanted: Option<u8>,
    ) -> Result<StateSpace<P>, Unsupported> {
        let start = super::start::read::<P>(world, bounds)?;
        let servers = world.kernel.servers;
        let symmetric = P::alike(&start.environment.config, servers);
        let symmetric = if bounds.symmetry { &symmetric[..] } else { &[] };
        let mut space = StateSpace {
            // A protocol without client operations has no request to make.
            bounds: Bounds { requests: start.client_requests.len() as u8, ..*bounds },
            wanted,
            environment: start.environment,
            kernel: world.kernel.clone(),
            client_requests: start.client_requests,
            first_new_client: world.kernel.nodes.len() as u16,
            epoch_max: 0,
            renamings: hash::renamings(servers, symmetric),
            servers: Vec::new(),
            server_ids: Table::default(),
            server_hashes: Vec::new(),
            disks: Vec::new(),
            packets: Vec::new(),
            packet_ids: Table::default(),
            packet_hashes: Vec::new(),
            checkers: Vec::new(),
            checker_ids: Table::default(),
            checker_hashes: Vec::new(),
            steps: Vec::new(),
            step_ids: Table::default(),
            traces: Vec::new(),
            check_results: Table::default(),
            violations: Vec::new(),
            visited: FingerprintSet::default(),
            unreduced: 0,
            transition_count: 0,
            parents: Vec::new(),
            start: State::default(),
            level: Frontier::default(),
            level_offset: 0,
            next_level: Frontier::default(),
            depth: 0,
            outcome: Outcome::Searching,
            scratch: Default::default(),
            state_sums: Vec::new(),
            successor_sums: Vec::new(),
            node_names: world.kernel.ids().map(|id| world.kernel.name_of(id)).collect(),
            origin: start.origin,
        };
        space.kernel.out.clear();
        for request in &space.client_requests {
            let mut node = space.kernel.nodes[0].clone();
            node.role = crate::process::Role::Client;
            node.disk = crate::world::DiskState::default();
            debug_assert_eq!(request.client.index(), space.kernel.nodes.len());
            space.kernel.nodes.push(node);
        }
        space.add_initial_state(start.servers, start.pending, start.flights, start.checker);
        Ok(space)
    }

    /// Builds the initial state. Pending effects are released first, and everything is synced
    /// unless syncs are separate transitions.
    fn add_initial_state(
        &mut self,
        servers: Vec<Server<P>>,
        pending: Vec<Vec<crate::process::EffectOf<ProcessOf<P>>>>,
        flights: Vec<(NodeId, NodeId, MessageOf<P>)>,
        checker: P::Check,
    ) {
        let mut state = State::default();
        let epoch =
            |server: &Server<P>| server.process.as_ref().map_or_default(|p| p.status().epoch);
        self.epoch_max = servers.iter().map(epoch).max().unwrap_or(0) + self.bounds.epochs;
        for (from, to, message) in flights {
            let packet = self.intern_packet(from, to, message);
            state.in_flight.push(packet);
        }
        self.origin.flights.clone_from(&state.in_flight);
        for server in &servers {
            let id = self.intern_server(server.clone());
            state.servers.push(id);
        }
        state.checker = self.intern_checker(checker);
        for (index, pending) in pending.into_iter().enumerate() {
            let server = (*self.servers[state.servers[index] as usize]).clone();
            let mut execution = Execution::new(&self.environment, server);
            execution.release_pending(pending);
            let (sent, observations, broken) =
                (execution.sent, execution.observations, execution.broken);
            let server = execution.server;
            let node = server.node;
            let (checker, _) =
                self.run_checker(state.checker, &state.servers, node, &observations, broken, None);
            state.checker = self.intern_checker(checker);
            state.servers[index] = self.intern_server(server);
            for (to, message) in sent {
                let packet = self.intern_packet(node, to, message);
                state.in_flight.push(packet);
            }
        }
        self.drop_inert(&mut state, None);
        state.in_flight.sort_unstable();
        let (fingerprint, orbit) = self.fingerprint(&state);
        self.visited.insert(fingerprint);
        self.unreduced = orbit;
        self.parents.push((0, 0));
        self.level.push(&state, 0);
        self.start = state;
    }
}
