//! Why there is no progress: what a core lacks, read from what its servers show and from the
//! clients that wait. Only looks; the rules that are waited for stand in the protocol.

use crate::declare::Family;
use crate::measure::{Measure, Meter};
use crate::process::NodeId;
use crate::view::Status;
use crate::world::World;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// What is missing, in one sentence.
pub fn missing(world: &World) -> String {
    let kernel = &world.kernel;
    let name = |id: NodeId| world.names()[id.index()].to_string();
    let servers = || (0..kernel.servers).map(NodeId);
    let is_core = |id: &NodeId| kernel.links.groups.get(id.index()).is_none_or(|group| *group == 1);
    let up = |id: &NodeId| kernel.node(*id).standing() == Status::Up;
    let able: Vec<NodeId> = servers().filter(|id| is_core(id) && up(id)).collect();
    if !world.members.suffices(kernel.servers, &able) {
        let lacking = servers().filter(|id| !able.contains(id)).map(name);
        return format!("too few servers are up and connected (unavailable: {})", list(lacking));
    }
    if let Some(meter) = world.members.meter().filter(|_| world.awaited().last().is_none()) {
        return without_success(meter, kernel.now_us);
    }
    let shows = |id: NodeId| {
        let face = world.members.face(id)?;
        let state = world.members.declaration().states.get(usize::from(face.state))?;
        let epoch = match world.members.declaration().epoch {
            "" => String::new(),
            word => format!(" in {word} {}", face.epoch),
        };
        Some((state.family, format!("{} is {}{epoch}", name(id), state.name)))
    };
    let leads = |id: &&NodeId| shows(**id).is_some_and(|(family, _)| family == Family::Leads);
    let waits = world.awaited().last();
    let waits = waits.map_or("no client is waiting".to_string(), |operation| {
        let since = super::look::seconds(operation.invoked_us);
        format!(
            "{} has been waiting for “{}” since {since}",
            name(operation.id.client),
            operation.request
        )
    });
    let Some(leader) = able.iter().find(leads) else {
        let all = list(able.iter().filter_map(|&id| Some(shows(id)?.1)));
        // Not every protocol has a leader that could be missing.
        let states = world.members.declaration().states;
        let has_leaders = states.iter().any(|state| state.family == Family::Leads);
        return if has_leaders {
            format!("there is no leader: {all}")
        } else {
            format!("{waits}: {all}")
        };
    };
    let committed = world.members.committed();
    format!("{} is the leader and its commit index is {committed}, but {waits}", name(*leader))
}

/// What has become of generated load.
fn without_success(meter: &Meter, now_us: u64) -> String {
    let since = match meter.newest_success_began_us() {
        Some(began_us) => {
            format!("no request that began after {} has succeeded", super::look::seconds(began_us))
        }
        None => "no request has succeeded".to_string(),
    };
    let [load, errors, waiting] = [Measure::Load, Measure::Errors, Measure::QueueDepth]
        .map(|measure| meter.read(measure, now_us).unwrap_or(0));
    format!("{since} (load {load}/s, errors {errors}/s, queue depth {waiting})")
}

fn list(items: impl Iterator<Item = String>) -> String {
    let mut out = String::new();
    for item in items {
        if !out.is_empty() {
            out.push_str(", ");
        }
        out.push_str(&item);
    }
    out
}
