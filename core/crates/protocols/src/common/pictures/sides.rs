//! The sides of a partition, for figures that keep each side's servers and clients together.

use crate::kit::*;

/// The nodes on one side.
#[derive(Default)]
pub(crate) struct Side {
    pub servers: Vec<NodeId>,
    pub clients: Vec<NodeId>,
}

/// The sides in the order of their first nodes. Without a partition there is one. A node that
/// reaches every side is put on the first.
pub(crate) fn sides<P: Protocol>(view: &WorldView<P>) -> Vec<Side> {
    let groups = &view.kernel().links.groups;
    let first = groups.iter().copied().find(|&group| group > 0).unwrap_or(0);
    let mut sides: Vec<(u16, Side)> = Vec::new();
    for id in view.servers().chain(view.clients()) {
        let group = groups.get(id.index()).copied().filter(|&group| group > 0).unwrap_or(first);
        let position = sides.iter().position(|(own, _)| *own == group).unwrap_or_else(|| {
            sides.push((group, Side::default()));
            sides.len() - 1
        });
        let Side { servers, clients } = &mut sides[position].1;
        if view.kernel().is_client(id) { clients } else { servers }.push(id);
    }
    sides.into_iter().map(|(_, side)| side).collect()
}
