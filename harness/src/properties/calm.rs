//! Whether a cluster is free enough of faults for progress to be demanded of it.

use happens_before::diagram::duration_text;
use happens_before::language::listed;
use happens_before::process::NodeId;
use happens_before::run::seconds;
use happens_before::view::Status;
use happens_before::world::{OpenFault, World};
use std::ops::Range;

/// The servers that are down.
pub fn down(world: &World) -> impl Iterator<Item = NodeId> {
    let servers = (0..world.kernel.servers).map(NodeId);
    servers.filter(|id| world.kernel.node(*id).effective_status() == Status::Down)
}

/// A fault that has not ended, if there is one. With `spares_minority`, it is none that fewer than half of
/// the servers are down.
pub fn open_fault(world: &World, spares_minority: bool) -> Option<String> {
    let kernel = &world.kernel;
    let is_spared = spares_minority && 2 * down(world).count() < kernel.servers.into();
    let counts = |fault: &OpenFault| match *fault {
        OpenFault::Down(id) if is_spared && id.0 < kernel.servers => false,
        _ => fault.node().is_none_or(|id| !kernel.is_client(id)),
    };
    let (id, state) = match kernel.open_faults().find(counts)? {
        OpenFault::Down(id) => (id, "is down"),
        OpenFault::Paused(id) => (id, "is paused"),
        OpenFault::Slow(id) => (id, "is slow"),
        OpenFault::Disk(id) => (id, "has a faulty disk"),
        OpenFault::Network => return Some("the network is not healed at the end".into()),
    };
    Some(format!("{} {state} at the end", kernel.name_of(id)))
}

/// Says that the cluster has had this period to recover, and which servers have stayed down in it.
pub fn calm_clause(world: &World, period: Range<u64>) -> String {
    let (quiet, calm) = (duration_text(period.end - period.start), seconds(period.start));
    match listed(down(world).map(|id| world.kernel.name_of(id))) {
        down if down.is_empty() => {
            format!("the cluster has had {quiet} without faults, since {calm}")
        }
        down => format!("the cluster has had {quiet} with only {down} down, since {calm}"),
    }
}
