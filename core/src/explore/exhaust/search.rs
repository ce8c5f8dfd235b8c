//! The state space and its initial state. Servers, messages and checker states are stored once each
//! and named by numbers, so a state is a row of numbers. The submodules search it.

mod actions;
mod breadth_first;
mod checks;
mod fingerprint;
mod inert;
mod intern;
mod state;
mod steps;
#[cfg(test)]
mod tests;

pub(super) use state::{Act, State};

use super::hash::renamings;
use super::member::{Ask, Doing, Member, Setting};
use super::table::{Seen, Table};
use super::{Bounds, Explored, MessageOf, Outcome, ProcessOf, Unfit};
use crate::check::Violation;
use crate::process::NodeId;
use crate::world::{Kernel, World};
use alloc::rc::Rc;
use alloc::vec::Vec;
use breadth_first::Next;
use checks::Judged;
use happens_before_sim::released::forward;
use state::{Row, Spent};
use steps::{Step, Told};

/// A message on its way.
pub(super) struct Packet<P: Explored> {
    pub from: NodeId,
    pub to: NodeId,
    pub message: Rc<MessageOf<P>>,
}

/// Everything that the search has found so far, and its caches.
pub(super) struct Space<P: Explored> {
    pub(super) bounds: Bounds,
    wanted: Option<u8>,
    pub(super) setting: Setting<P>,
    /// Only its disks and who is up are looked at.
    kernel: Kernel,
    /// What clients ask, by number from 1.
    asks: Vec<Ask<P>>,
    /// Clients that no text knows have these places and later ones.
    pub(super) clients_from: u16,
    epochs_end: u64,
    names: Vec<Vec<u16>>,
    members: Vec<Rc<Member<P>>>,
    member_ids: Table,
    member_hashes: Vec<u64>,
    /// What the checks see of other servers: records written and synced, and whether it is up.
    disks: Vec<u64>,
    packets: Vec<Packet<P>>,
    packet_ids: Table,
    packet_hashes: Vec<u64>,
    checks: Vec<P::Check>,
    check_ids: Table,
    check_hashes: Vec<u64>,
    steps: Vec<Step>,
    step_ids: Table,
    /// Each at its step's number by `KEPT`.
    told: Vec<Option<Rc<Told<P>>>>,
    judged: Table<Judged>,
    violations: Vec<Vec<Violation>>,
    seen: Seen,
    unreduced: u64,
    taken: u64,
    /// For each state the one before it, and which of its acts led on.
    parents: Vec<(u32, u16)>,
    pub(super) start: State,
    now: Row,
    at: usize,
    next: Row,
    depth: u32,
    outcome: Outcome,
    /// Room for the steps that can follow a state with their `judged_key`, and for what they change.
    room: (Vec<(usize, u64)>, Vec<Next>),
    /// For each renaming the sum of a state's parts, and of what an act makes of it.
    base: Vec<u64>,
    sums: Vec<u64>,
    pub(super) world_names: Vec<alloc::string::String>,
    pub(super) origin: super::start::Origin,
}

impl<P: Explored> Space<P> {
    /// Begins at a world's present state.
    pub(super) fn new(
        world: &World,
        bounds: &Bounds,
        wanted: Option<u8>,
    ) -> Result<Space<P>, Unfit> {
        let start = super::start::read::<P>(world, bounds)?;
        let servers = world.kernel.servers;
        let alike = P::alike(&start.setting.config, servers);
        let alike = if bounds.symmetry { &alike[..] } else { &[] };
        let mut space = Space {
            // A protocol without client operations has no request to make.
            bounds: Bounds { requests: start.asks.len() as u8, ..*bounds },
            wanted,
            setting: start.setting,
            kernel: world.kernel.clone(),
            asks: start.asks,
            clients_from: world.kernel.nodes.len() as u16,
            epochs_end: 0,
            names: renamings(servers, alike),
            members: Vec::new(),
            member_ids: Table::default(),
            member_hashes: Vec::new(),
            disks: Vec::new(),
            packets: Vec::new(),
            packet_ids: Table::default(),
            packet_hashes: Vec::new(),
            checks: Vec::new(),
            check_ids: Table::default(),
            check_hashes: Vec::new(),
            steps: Vec::new(),
            step_ids: Table::default(),
            told: Vec::new(),
            judged: Table::default(),
            violations: Vec::new(),
            seen: Seen::default(),
            unreduced: 0,
            taken: 0,
            parents: Vec::new(),
            start: State::default(),
            now: Row::default(),
            at: 0,
            next: Row::default(),
            depth: 0,
            outcome: Outcome::Searching,
            room: Default::default(),
            base: Vec::new(),
            sums: Vec::new(),
            world_names: world.names().iter().map(alloc::string::ToString::to_string).collect(),
            origin: start.origin,
        };
        space.kernel.out.clear();
        for ask in &space.asks {
            let mut node = space.kernel.nodes[0].clone();
            node.role = crate::process::Role::Client;
            node.disk = crate::world::DiskState::default();
            debug_assert_eq!(ask.client.index(), space.kernel.nodes.len());
            space.kernel.nodes.push(node);
        }
        space.begin(start.members, start.fresh, start.flights, start.check);
        Ok(space)
    }

    /// The first state: what waited to leave has left, and with syncs at once all is synced.
    fn begin(
        &mut self,
        members: Vec<Member<P>>,
        fresh: Vec<Vec<crate::process::EffectOf<ProcessOf<P>>>>,
        flights: Vec<(NodeId, NodeId, MessageOf<P>)>,
        check: P::Check,
    ) {
        let mut state = State::default();
        let epoch =
            |member: &Member<P>| member.process.as_ref().map_or(0, |p| forward::status(p).epoch);
        self.epochs_end = members.iter().map(epoch).max().unwrap_or(0) + self.bounds.epochs;
        for (from, to, message) in flights {
            let packet = self.packet(from, to, message);
            state.net.push(packet);
        }
        self.origin.flights.clone_from(&state.net);
        for member in &members {
            let member = self.member(member.clone());
            state.members.push(member);
        }
        state.check = self.check(check);
        for (place, fresh) in fresh.into_iter().enumerate() {
            let member = (*self.members[state.members[place] as usize]).clone();
            let mut doing = Doing::new(&self.setting, member);
            doing.take_up(fresh);
            let (sent, moments, broken) = (doing.sent, doing.moments, doing.broken);
            let member = doing.member;
            let node = member.node;
            let (check, _) = self.judge(state.check, &state.members, node, &moments, broken, None);
            state.check = self.check(check);
            state.members[place] = self.member(member);
            for (to, message) in sent {
                let packet = self.packet(node, to, message);
                state.net.push(packet);
            }
        }
        self.drop_inert(&mut state, None);
        state.net.sort_unstable();
        let (fingerprint, orbit) = self.fingerprint(&state);
        self.seen.add(fingerprint);
        self.unreduced = orbit;
        self.parents.push((0, 0));
        self.now.push(&state, 0);
        self.start = state;
    }
}
