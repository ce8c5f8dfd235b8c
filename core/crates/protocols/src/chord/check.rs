//! Zave's four properties of the ring, which hold at every moment, and what holds once it is at rest.

use super::Node;
use super::declare::{Config, Invariant};
use super::message::{Lookup, Message, Purpose};
use super::peer::Pointers;
use super::topology::Topology;
use crate::common::checks::deferred::ensure_none;
use crate::kit::*;
use alloc::{format, vec};

/// The checks.
#[derive(Clone, Default)]
pub struct Invariants {
    config: Option<Rc<Config>>,
    /// The length that each server allows its successor list.
    list_lengths: Vec<usize>,
    /// The longest that any node takes for a round of stabilisation, and to refresh its fingers.
    round_us: u64,
    refresh_us: u64,
    /// It is `None` for a server that is down or is not a member.
    pointers: Vec<Option<Pointers>>,
    pub(super) topology: Topology,
    /// The topology has changed since it was last judged.
    is_dirty: bool,
    /// Somebody has joined or failed since then.
    has_churned: bool,
    churned_us: u64,
    /// When the pointers last changed, if they ever have.
    changed_us: Option<u64>,
    /// The latest hop of a client's lookup since the pointers changed, and where it went.
    pub(super) latest: Option<(Lookup, NodeId)>,
    /// How often the pointers have changed.
    changes: u64,
    examined: Examined,
}

impl Invariants {
    /// Fails if a crash has broken the ring, and no server has taken a step since.
    pub(super) fn judgement(&self, config: &Config, check: u8) -> Result<Judgement, Finding> {
        if self.is_dirty {
            ensure_none(self.judge_shape(config, NodeId(0)), check)?;
        }
        let topology = &self.topology;
        Ok(match (Invariant::at(check), topology.imperfect) {
            (Some(Invariant::FindsOwner | Invariant::FewHops), _) => {
                match self.examined.count(check) {
                    0 => Judgement::not_judged("no lookup has ended while the ring was at rest"),
                    lookups => Judgement::of(lookups, "lookup", "lookups"),
                }
            }
            (Some(Invariant::Converges), Some(node)) => {
                Judgement::TooEarly(format!("node {} has wrong pointers", config.circle.id(node)))
            }
            _ if topology.rings.is_empty() => Judgement::not_judged("there is no ring"),
            (Some(Invariant::Converges), None) => {
                let members = topology.members.len() as u64;
                Judgement::of(members, "member's pointers", "members' pointers")
            }
            _ => Judgement::of(self.changes + 1, "state of the ring", "states of the ring"),
        })
    }

    fn note(&mut self, node: NodeId, pointers: Option<&Pointers>) {
        let (Some(known), Some(config)) = (self.pointers.get_mut(node.index()), &self.config)
        else {
            return;
        };
        if known.as_ref() != pointers {
            self.has_churned |= known.is_some() != pointers.is_some();
            *known = pointers.cloned();
            self.topology = Topology::new(&config.circle, &self.pointers, &self.list_lengths);
            (self.is_dirty, self.latest) = (true, None);
        }
    }

    fn judge_change(
        &mut self,
        config: &Config,
        witness: NodeId,
        now_us: u64,
        found: &mut Findings,
    ) {
        if core::mem::take(&mut self.is_dirty) {
            (self.changed_us, self.changes) = (Some(now_us), self.changes + 1);
            found.extend(self.judge_shape(config, witness));
        }
    }

    /// `witness` is the node that has just taken a step.
    fn judge_shape(&self, config: &Config, witness: NodeId) -> Vec<Finding> {
        let (topology, id) = (&self.topology, |node| config.circle.id(node));
        let mut found = Vec::new();
        if topology.members.is_empty() {
            let statement = "Every member has failed, so there is no ring to join.".to_string();
            found.push(Invariant::SomeRing.finding(witness, statement));
        }
        if let Some(node) = topology.dead_end() {
            let (check, outcome) = match topology.rings.len() {
                0 => (Invariant::SomeRing, "so there is no ring"),
                _ => (Invariant::Connected, "so it cannot reach the ring"),
            };
            let statement = format!("Node {} has no live successor, {outcome}.", id(node));
            found.push(check.finding(node, statement).key(id(node)));
        }
        if let [a, b, ..] = &topology.rings[..] {
            let statement = format!("Nodes {} and {} are on separate rings.", id(a[0]), id(b[0]));
            found.push(Invariant::OneRing.finding(b[0], statement).key(id(a[0])).key(id(b[0])));
        }
        for ring in &topology.rings {
            let laps = Topology::laps(&config.circle, ring);
            if laps > 1 {
                let statement = format!("The ring goes round the circle {laps} times.");
                found.push(Invariant::Ordered.finding(ring[0], statement).value(laps));
            }
        }
        found
    }

    /// Newcomers in one gap can take a round each, and lists are corrected one entry in a round.
    fn judge_convergence(&self, config: &Config, now_us: u64) -> Option<Finding> {
        let node = self.topology.imperfect?;
        let longest = self.list_lengths.iter().max()?;
        let rounds = (self.topology.members.len() + 2 * longest) as u64;
        (now_us > self.churned_us + rounds * self.round_us).then(|| {
            let id = config.circle.id(node);
            let statement = format!("Node {id} still has wrong pointers after {rounds} rounds.");
            Invariant::Converges.finding(node, statement).key(id)
        })
    }

    /// Once the fingers have been refreshed, every hop but the last halves the remaining distance.
    fn judge_hops(
        &mut self,
        config: &Config,
        lookup: &Lookup,
        to: NodeId,
        now_us: u64,
    ) -> Option<Finding> {
        let (hops, most) = (lookup.path.len() as u64, u64::from(config.circle.bits) + 1);
        let are_fingers_fresh = self.changed_us.is_none_or(|it| now_us > it + self.refresh_us);
        self.examined.add(Invariant::FewHops.index(), are_fingers_fresh.into());
        (hops > most && are_fingers_fresh).then(|| {
            let id = lookup.id;
            let statement =
                format!("The lookup of {id} takes {hops} hops. Fingers need at most {most}.");
            Invariant::FewHops.finding(to, statement).key(id).value(hops)
        })
    }

    fn judge_owner(&self, config: &Config, lookup: &Lookup, to: NodeId) -> Option<Finding> {
        let owner = config.circle.owner(lookup.id, &self.topology.members)?;
        (owner != to).then(|| {
            let [found, owner] = [to, owner].map(|node| config.circle.id(node));
            let statement = format!("The lookup of {} ends at {found}, not at {owner}.", lookup.id);
            Invariant::FindsOwner.finding(to, statement).key(lookup.id).value(found).expected(owner)
        })
    }
}

impl Checker<Node> for Invariants {
    fn new(servers: u16) -> Invariants {
        let servers = usize::from(servers);
        Invariants {
            pointers: vec![None; servers],
            list_lengths: vec![0; servers],
            ..Invariants::default()
        }
    }

    fn booted(&mut self, node: NodeId, process: &Node, _: &Chunked<()>) {
        let Node::Peer(peer) = process else { return };
        self.config = Some(peer.config.clone());
        self.list_lengths[node.index()] = peer.list_length;
        let Config { stabilize_us, fix_fingers_us, timeout_us, tries, .. } = *peer.config;
        let hops = u64::from(peer.config.circle.bits) + 1;
        self.round_us = self.round_us.max(stabilize_us + (tries + 1) * timeout_us);
        self.refresh_us = self.refresh_us.max(2 * hops * (fix_fingers_us + timeout_us));
        self.note(node, peer.pointers.as_ref());
        // Only the first members start with pointers, and that is no change to the ring.
        self.is_dirty &= peer.pointers.is_none();
    }

    fn after_handler(
        &mut self,
        node: NodeId,
        process: &Node,
        effects: &[EffectOf<Node>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        let Node::Peer(peer) = process else { return };
        let (config, now_us) = (&peer.config, kernel.now_us);
        // This step may repair what a crash has broken, so the crash is judged first.
        self.judge_change(config, node, now_us, found);
        self.note(node, peer.pointers.as_ref());
        if core::mem::take(&mut self.has_churned) {
            self.churned_us = now_us;
        }
        self.judge_change(config, node, now_us, found);
        let overdue = self.judge_convergence(config, now_us);
        let is_ideal = self.topology.imperfect.is_none();
        // Once the time for repairs is up, wrong pointers no longer excuse a wrong answer.
        let is_at_rest = is_ideal || overdue.is_some();
        found.extend(overdue);
        for effect in effects {
            let Effect::Send { to, message: Message::Find { lookup, .. }, .. } = effect else {
                continue;
            };
            // A lookup that has made a detour may have been routed before the ring was at rest.
            if lookup.is_last_hop && lookup.silent.is_empty() && is_at_rest {
                found.extend(self.judge_owner(config, lookup, *to));
                self.examined.note(Invariant::FindsOwner.index());
                if is_ideal {
                    found.extend(self.judge_hops(config, lookup, *to, now_us));
                }
            }
            if let Purpose::Call(..) = lookup.purpose {
                self.latest = Some((lookup.clone(), *to));
            }
        }
    }

    fn ended(&mut self, node: NodeId, _: &Chunked<()>) {
        self.note(node, None);
    }
}
