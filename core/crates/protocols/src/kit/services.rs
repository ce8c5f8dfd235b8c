//! Finds the nodes of each declared service.

use super::{Declaration, NodeId, Setup, Vec};
use crate::language::counting_parameter;
use core::ops::Range;

/// Which nodes run which service. Keep it in the protocol's configuration, and let each actor's
/// [`runs_on`](super::Actor::runs_on) ask it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Services(Vec<(char, Range<u16>)>);

impl Services {
    /// The services of this run.
    pub fn new(setup: &Setup, declaration: &Declaration) -> Services {
        let (mut next, end) = (setup.servers, setup.servers + setup.services);
        let mut kinds = Vec::new();
        for service in declaration.services {
            let parameter = counting_parameter(declaration, service);
            let count = parameter.map_or(1, |index| setup.parameters[index].0 as u16);
            let first = next;
            next = (next + count).min(end);
            kinds.push((service.prefix, first..next));
        }
        Services(kinds)
    }

    /// The nodes of the service whose names start with this letter, such as `k` for k1 and k2.
    pub fn all(&self, letter: char) -> impl ExactSizeIterator<Item = NodeId> + Clone + use<> {
        let service = self.0.iter().find(|(prefix, _)| *prefix == letter);
        service.map_or(0..0, |(_, ids)| ids.clone()).map(NodeId)
    }

    /// A node's index, from 0, among the nodes of the service with this letter, if it is one of
    /// them.
    pub fn index_of(&self, letter: char, node: NodeId) -> Option<usize> {
        self.all(letter).position(|id| id == node)
    }
}
