//! The names by which a scenario refers to a design's nodes.

use super::{Design, Duty, Instance, PartId, PartKind, Setting};
use crate::process::NodeId;
use crate::values::NodeName;
use alloc::rc::Rc;
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;

/// A design with its nodes, and what each of its names stands for.
#[derive(Clone, Debug)]
pub struct Roster {
    design: Rc<Design>,
    instances: Vec<Instance>,
    /// Every [ID](Roster::id_of), in the order of the names.
    ids: Vec<NodeId>,
}

impl Roster {
    /// The roster of a design.
    pub fn new(design: Design) -> Roster {
        let mut roster =
            Roster { instances: design.instances(), design: design.into(), ids: Vec::new() };
        let mut names: Vec<(&str, u16)> = roster.all_names().zip(0..).collect();
        names.order();
        roster.ids = names.into_iter().map(|(_, id)| NodeId(id)).collect();
        roster
    }

    /// The names of all nodes and then of all parts, by [ID](Roster::id_of).
    pub(crate) fn all_names(&self) -> impl Iterator<Item = &str> {
        let parts = self.design.parts.iter().map(|part| part.name.as_str());
        self.instances.iter().map(|instance| instance.name.as_str()).chain(parts)
    }

    /// The design, with its settings at time 0.
    pub fn design(&self) -> &Rc<Design> {
        &self.design
    }

    /// The nodes, by ID.
    pub fn instances(&self) -> &[Instance] {
        &self.instances
    }

    /// The names of the nodes, by ID.
    pub fn node_names(&self) -> Vec<NodeName> {
        self.instances.iter().map(|instance| NodeName::part(&instance.name)).collect()
    }

    /// How many nodes are not users.
    pub fn servers(&self) -> u16 {
        let is_server = |it: &Instance| self.design.parts[it.part].kind != PartKind::Users;
        self.instances.partition_point(is_server) as u16
    }

    /// The ID of the node with this name. A region or a part with several nodes has an ID past
    /// those of the nodes, which only [`covers`](Roster::covers) understands.
    pub(crate) fn id_of(&self, name: &str) -> Option<NodeId> {
        let id = *self.ids.get(self.ids.partition_point(|id| self.entry(*id).0 < name))?;
        (self.entry(id).0 == name).then_some(id)
    }

    /// Whether an [ID](Roster::id_of) is that of this node, of its part or of its region. A
    /// controller answers only to its own.
    pub(crate) fn covers(&self, id: NodeId, node: NodeId) -> bool {
        let Some(part) = id.index().checked_sub(self.instances.len()) else { return id == node };
        self.instances.get(node.index()).is_some_and(|it| {
            it.duty != Duty::Controls && (it.part == part || it.region == Some(part))
        })
    }

    /// The nodes that a name stands for, in order.
    pub fn nodes_of(&self, name: &str) -> Vec<NodeId> {
        let Some(id) = self.id_of(name) else { return Vec::new() };
        let all = (0..self.instances.len() as u16).map(NodeId);
        all.filter(|node| self.covers(id, *node)).collect()
    }

    /// The name of a node's region, or else of its part, if all their nodes pass a test. Otherwise it
    /// is the node's own. The second value is how many nodes that name stands for.
    pub fn widest_name(&self, node: NodeId, passes: impl Fn(NodeId) -> bool) -> (&str, usize) {
        let instance = &self.instances[node.index()];
        let whole = instance.region.into_iter().chain([instance.part]).find_map(|group| {
            let name = self.design.parts[group].name.as_str();
            let nodes = self.nodes_of(name);
            (nodes.contains(&node) && nodes.iter().all(|it| passes(*it)))
                .then_some((name, nodes.len()))
        });
        whole.filter(|(_, count)| *count > 1).unwrap_or((&instance.name, 1))
    }

    /// The name that an [ID](Roster::id_of) has, and its part.
    pub(crate) fn entry(&self, id: NodeId) -> (&str, PartId) {
        match id.index().checked_sub(self.instances.len()) {
            Some(part) => (&self.design.parts[part].name, part),
            None => (&self.instances[id.index()].name, self.instances[id.index()].part),
        }
    }

    /// Two [entries](Roster::entry) that a scenario could not tell apart.
    pub(crate) fn clash(&self) -> Option<[(&str, PartId); 2]> {
        let mut neighbours = self.ids.windows(2).map(|pair| [0, 1].map(|k| self.entry(pair[k])));
        neighbours.find(|[one, other]| one.0 == other.0 && one.1 != other.1)
    }

    /// What a message between two nodes takes in addition, because they are in different regions.
    pub(crate) fn region_latency_us(&self, from: NodeId, to: NodeId) -> u64 {
        let latency_us = |region: PartId| self.design.parts[region].get(Setting::Latency);
        match [from, to].map(|node| self.instances.get(node.index())?.region) {
            [Some(one), Some(other)] if one != other => latency_us(one).max(latency_us(other)),
            _ => 0,
        }
    }
}
