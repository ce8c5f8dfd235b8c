//! The names of the nodes. In a user's [design](crate::design) they are the author's, and some stand
//! for several nodes. The design's settings at each time are here too.

use super::{Kernel, Node};
use crate::design::{Design, Roster};
use crate::language::{Name, NodeName};
use crate::process::{ClientNames, NodeId, Role};
use alloc::rc::Rc;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

pub(super) fn of_clients(nodes: &[Node]) -> ClientNames {
    let first = nodes.iter().take_while(|node| node.role != Role::Client).count();
    ClientNames::new(first as u16, nodes[first..].iter().map(|node| node.name).collect())
}

impl Kernel {
    /// The clients' names, for a checker that needs them where it has no kernel.
    pub fn client_names(&self) -> &ClientNames {
        &self.client_names
    }

    /// Makes this the kernel of a design. Call it before the first step.
    #[doc(hidden)]
    pub fn set_roster(&mut self, roster: Rc<Roster>) {
        self.links.has_regions = roster.instances().iter().any(|it| it.region.is_some());
        self.links.is_sorted = true;
        self.roster = Some(roster);
    }

    /// The design that this run began with, and its nodes.
    pub fn roster(&self) -> Option<&Roster> {
        self.roster.as_deref()
    }

    /// The design with the settings that it had at this time, which must not be in the future.
    pub fn design_at(&self, time_us: u64) -> Option<Rc<Design>> {
        let mut design = self.roster()?.design().clone();
        for (_, change) in self.design_changes.iter().take_while(|(at_us, _)| *at_us <= time_us) {
            change.apply(Rc::make_mut(&mut design));
        }
        Some(design)
    }

    /// The times at which the design's settings have changed so far.
    pub fn design_change_times(&self) -> impl Iterator<Item = u64> {
        self.design_changes.iter().map(|(time_us, _)| *time_us)
    }

    /// A node's name in scenarios, such as `n3` or `app-2`.
    pub fn node_name(&self, id: NodeId) -> NodeName {
        match self.roster() {
            Some(roster) => NodeName::part(&roster.instances()[id.index()].name),
            None => self.node(id).name.into(),
        }
    }

    /// The same as text.
    pub fn name_of(&self, id: NodeId) -> String {
        self.node_name(id).to_string()
    }

    /// The nodes that a name stands for, in order.
    pub fn nodes_of(&self, name: &NodeName) -> Vec<NodeId> {
        match (self.roster(), name) {
            (Some(roster), NodeName::Part(name)) => roster.nodes_of(name),
            _ => self.ids().filter(|id| name.selects(&self.node(*id).name.into())).collect(),
        }
    }

    /// The node with this name. A wildcard, a region or a part with several nodes has none.
    pub fn find(&self, name: &NodeName) -> Option<NodeId> {
        self.source_of(name).filter(|id| id.index() < self.nodes.len())
    }

    /// The links from the nodes of one name to those of another, in ascending order.
    pub fn links_between(&self, from: &NodeName, to: &NodeName) -> Vec<(NodeId, NodeId)> {
        let (senders, receivers) = (self.nodes_of(from), self.nodes_of(to));
        let pairs = senders.iter().flat_map(|from| receivers.iter().map(|to| (*from, *to)));
        pairs.filter(|(from, to)| from != to).collect()
    }

    /// Resolves the name after `of`, for [`is_from`](Kernel::is_from).
    #[doc(hidden)]
    pub fn source_of(&self, name: &NodeName) -> Option<NodeId> {
        match (self.roster(), name) {
            (Some(roster), NodeName::Part(name)) => roster.id_of(name),
            _ => {
                let key = Name::from(name);
                self.ids().find(|id| self.node(*id).name == key)
            }
        }
    }

    /// Whether an event at this node counts for a line that waits for those of `source`, which may
    /// be a design's part or region.
    #[doc(hidden)]
    pub fn is_from(&self, source: Option<NodeId>, node: NodeId) -> bool {
        source.is_none_or(|id| id == node || self.roster().is_some_and(|it| it.covers(id, node)))
    }
}
