//! The shard map that servers and clients route by. A rebalance goes from one layout to the next
//! in steps, one for each node that gives up keys, and each step raises the epoch. With
//! replicas there are no such steps: the map names each arc's replicas, and any change raises the epoch.

use super::declare::Config;
use super::groups::{Group, Groups};
use super::layout::Layout;
use crate::kit::*;
use core::fmt::{self, Debug};
use core::hash::{Hash, Hasher};

/// One source, and the nodes that it hands keys to.
pub(super) struct Step {
    pub source: NodeId,
    pub targets: Vec<NodeId>,
}

/// The latest rebalance. Before the first one, both layouts are the same.
pub(super) struct Plan {
    pub from: Layout,
    pub to: Layout,
    pub steps: Vec<Step>,
}

/// Who owns each key in one epoch.
#[derive(Clone)]
pub struct Map {
    pub(super) epoch: u64,
    pub(super) plan: Rc<Plan>,
    /// How many of the plan's steps are finished.
    done: usize,
    /// The replicas, unless each key has only one.
    pub(super) groups: Option<Rc<Groups>>,
}

impl Map {
    pub(super) fn initial(config: &Config, servers: u16) -> Map {
        let from = Layout::initial(config, servers);
        let groups =
            (config.replicas() > 1).then(|| Rc::new(Groups::initial(&from, config, servers)));
        let plan = Rc::new(Plan { to: from.clone(), from, steps: Vec::new() });
        Map { epoch: 1, plan, done: 0, groups }
    }

    /// Begins a rebalance. No key has a new owner yet.
    pub(super) fn towards(&self, to: Layout) -> Map {
        let from = self.plan.to.clone();
        let step = |&source| Step { source, targets: from.targets(source, &to) };
        let steps = from.members.iter().map(step).filter(|it| !it.targets.is_empty()).collect();
        Map {
            epoch: self.epoch + 1,
            plan: Rc::new(Plan { from, to, steps }),
            done: 0,
            groups: None,
        }
    }

    /// The map of the next epoch, with these replicas.
    pub(super) fn with_groups(&self, plan: Rc<Plan>, groups: Groups) -> Map {
        Map { epoch: self.epoch + 1, done: plan.steps.len(), plan, groups: Some(Rc::new(groups)) }
    }

    pub(super) fn group(&self, point: u32) -> Option<&Group> {
        Some(self.groups.as_ref()?.of(point))
    }

    /// The map once the current step is finished.
    pub(super) fn next(&self) -> Map {
        Map { epoch: self.epoch + 1, done: self.done + 1, ..self.clone() }
    }

    pub(super) fn step(&self) -> Option<&Step> {
        self.plan.steps.get(self.done)
    }

    /// The server that serves a point. With replicas, that is its primary.
    pub(super) fn owner(&self, point: u32) -> NodeId {
        if let Some(group) = self.group(point) {
            return group.primary;
        }
        let Some(waiting @ [_, ..]) = self.plan.steps.get(self.done..) else {
            return self.plan.to.owner(point);
        };
        let old = self.plan.from.owner(point);
        if waiting.iter().any(|step| step.source == old) { old } else { self.plan.to.owner(point) }
    }

    /// Where the current step takes this point, if it moves it.
    pub(super) fn destination(&self, point: u32) -> Option<NodeId> {
        let source = self.step()?.source;
        let new = self.plan.to.owner(point);
        (new != source && self.plan.from.owner(point) == source).then_some(new)
    }

    /// Whether a query to every shard goes to this node. With replicas it goes to every primary.
    pub(super) fn is_queried(&self, node: NodeId) -> bool {
        match &self.groups {
            Some(groups) => groups.arcs.iter().any(|group| group.primary == node),
            None => self.includes(node),
        }
    }

    /// Whether a node is a member, or still has keys to hand over before it leaves.
    pub(super) fn includes(&self, node: NodeId) -> bool {
        let mut waiting = self.plan.steps.iter().skip(self.done);
        self.plan.to.members.contains(&node)
            || waiting.any(|step| step.source == node)
            || self.groups.as_ref().is_some_and(|groups| groups.includes(node))
    }
}

/// There is only one map for each epoch, so the epoch and the members stand for all of it.
impl Hash for Map {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.epoch.hash(state);
        self.plan.to.members.iter().for_each(|member| member.hash(state));
    }
}

impl Debug for Map {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Map {{ epoch: {} }}", self.epoch)
    }
}

/// A server's part in the current step of its map.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Part {
    /// It has none, or has finished it.
    Stable,
    /// It is a target.
    Importing,
    /// It is the source.
    Migrating,
}

/// What a server does with a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Route {
    Serve,
    Ask(NodeId),
    Moved(NodeId),
}

/// Everything that decides where a server sends a request.
#[derive(Clone, Debug, Hash)]
pub struct Routing {
    pub(super) map: Map,
    pub(super) part: Part,
}

impl Routing {
    /// `asking` is the epoch of the ASK redirection that the request follows, if any.
    pub(super) fn route(
        &self,
        me: NodeId,
        point: u32,
        has_key: bool,
        asking: Option<u64>,
    ) -> Route {
        let owner = self.map.owner(point);
        match (self.part, self.map.destination(point)) {
            (Part::Migrating, Some(target)) if !has_key => Route::Ask(target),
            (Part::Importing, Some(target)) if target == me && asking == Some(self.map.epoch) => {
                Route::Serve
            }
            _ if owner == me => Route::Serve,
            _ => Route::Moved(owner),
        }
    }
}
