//! The shape that the members' pointers really form. As in Zave's model, a member's best successor
//! is the first member in its list, and a ring is a cycle of best successors.

use super::ids::Circle;
use super::peer::Pointers;
use crate::kit::*;
use alloc::vec;

/// The rings and appendages at one instant.
#[derive(Clone, Default)]
pub(super) struct Topology {
    /// In the order of their identifiers.
    pub members: Vec<NodeId>,
    /// For each server.
    pub best_successors: Vec<Option<NodeId>>,
    /// Each in the order of its pointers.
    pub rings: Vec<Vec<NodeId>>,
    /// A member whose pointers differ from those of the ideal ring.
    pub imperfect: Option<NodeId>,
}

impl Topology {
    pub fn new(circle: &Circle, pointers: &[Option<Pointers>], list_lengths: &[usize]) -> Topology {
        let of = |node: NodeId| pointers[node.index()].as_ref();
        let servers = (0..pointers.len() as u16).map(NodeId);
        let members: Vec<NodeId> = servers.clone().filter(|&it| of(it).is_some()).collect();
        let members = circle.clockwise(0, &members);
        let best = |node| of(node)?.successors.iter().copied().find(|&it| of(it).is_some());
        let best_successors: Vec<Option<NodeId>> = servers.map(best).collect();

        let (mut rings, mut is_visited) = (Vec::new(), vec![false; pointers.len()]);
        for &start in &members {
            let (mut path, mut next) = (Vec::new(), Some(start));
            while let Some(node) = next.filter(|node| !is_visited[node.index()]) {
                is_visited[node.index()] = true;
                path.push(node);
                next = best_successors[node.index()];
            }
            if let Some(first) = path.iter().position(|&node| Some(node) == next) {
                rings.push(path.split_off(first));
            }
        }

        let is_ideal = |place: usize| {
            let after = |steps: usize| members[(place + steps) % members.len()];
            // A member copies its successor's list, so a short list also shortens those before it.
            let allowed = |steps: usize| steps + list_lengths[after(steps).index()];
            let length = (1..allowed(0)).map(allowed).fold(allowed(0), usize::min);
            of(members[place]).is_some_and(|it| {
                it.predecessor == after(members.len() - 1)
                    && it.successors.len() >= length
                    && it.successors.iter().copied().eq((1..=it.successors.len()).map(after))
            })
        };
        let imperfect = (0..members.len()).find(|&place| !is_ideal(place)).map(|it| members[it]);
        Topology { members, best_successors, rings, imperfect }
    }

    /// A member with no live successor.
    pub fn dead_end(&self) -> Option<NodeId> {
        self.members.iter().copied().find(|member| self.best_successors[member.index()].is_none())
    }

    /// How many times a ring passes the top of the circle. An ordered ring does so once.
    pub fn laps(circle: &Circle, ring: &[NodeId]) -> usize {
        let pairs = ring.iter().zip(ring.iter().cycle().skip(1));
        pairs.filter(|&(&node, &next)| circle.id(next) <= circle.id(node)).count()
    }
}
