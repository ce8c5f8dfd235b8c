//! Says why a world makes no progress. A missed `expect progress`, the account of any other missed
//! deadline, and the last paragraph of a run all take their reason from here.

use crate::declare::Family;
use crate::measure::{Measure, Meter};
use crate::process::NodeId;
use crate::view::Status;
use crate::world::World;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// What keeps the protocol from making progress, as a clause, if it knows of something.
pub fn obstacle(world: &World, now_us: u64) -> Option<String> {
    world.members.situation(world, now_us).filter(|it| it.is_stuck).map(|it| it.summary)
}

/// The reason for the lack of progress, as a clause.
pub fn reason(world: &World, now_us: u64) -> String {
    obstacle(world, now_us).unwrap_or_else(|| of_states(world))
}

/// What the states of the servers in the core and the waiting clients show. The core is the group
/// that should make progress.
fn of_states(world: &World) -> String {
    let kernel = &world.kernel;
    let name = |id: NodeId| kernel.name_of(id);
    let servers = || (0..kernel.servers).map(NodeId);
    let is_core = |id: &NodeId| kernel.links.groups.get(id.index()).is_none_or(|group| *group == 1);
    let up = |id: &NodeId| kernel.node(*id).effective_status() == Status::Up;
    let available: Vec<NodeId> = servers().filter(|id| is_core(id) && up(id)).collect();
    if !world.members.suffices(kernel.servers, &available) {
        let unavailable = servers().filter(|id| !available.contains(id)).map(name);
        return format!(
            "too few servers are up and connected (unavailable: {})",
            list(unavailable)
        );
    }
    if let Some(meter) = world.members.meter().filter(|_| world.awaited().last().is_none()) {
        return without_success(meter, kernel.now_us);
    }
    let describe = |id: NodeId| {
        let status = world.members.status(id)?;
        let state = world.members.declaration().states.get(usize::from(status.state))?;
        let epoch = match world.members.declaration().epoch {
            "" => String::new(),
            word => format!(" in {word} {}", status.epoch),
        };
        // A state's name may be a noun, an adjective or a verb, so it is quoted.
        Some((state.family, format!("{} is in state “{}”{epoch}", name(id), state.name)))
    };
    let leads = |id: &&NodeId| describe(**id).is_some_and(|(family, _)| family == Family::Leads);
    let waits = world.awaited().last();
    let waits = waits.map_or("no client is waiting".to_string(), |operation| {
        let since = crate::run::seconds(operation.invoked_us);
        format!(
            "{} has been waiting for “{}” since {since}",
            name(operation.id.client),
            operation.request
        )
    });
    let Some(leader) = available.iter().find(leads) else {
        let all = list(available.iter().filter_map(|&id| Some(describe(id)?.1)));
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

/// Says that a cluster which has missed this deadline was not stuck for good, if it has answered since.
pub fn next_answer(world: &World, deadline_us: u64) -> Option<String> {
    let answers = world.members.history().iter().filter_map(|it| it.returned_us);
    let answer_us = answers.filter(|us| *us > deadline_us).min()?;
    Some(format!("; the next answer came at {}", crate::run::seconds(answer_us)))
}

/// Describes how generated load has been failing.
fn without_success(meter: &Meter, now_us: u64) -> String {
    let since = match meter.newest_success_began_us() {
        Some(began_us) => {
            format!("no request that began after {} has succeeded", crate::run::seconds(began_us))
        }
        None => "no request has succeeded".to_string(),
    };
    let [load, errors, waiting] = [Measure::Load, Measure::Errors, Measure::QueueDepth]
        .map(|measure| meter.read(measure, now_us).unwrap_or(0));
    format!("{since} (load {load}/s, errors {errors}/s, queue depth {waiting})")
}

fn list(items: impl Iterator<Item = String>) -> String {
    items.collect::<Vec<_>>().join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::run::Run;

    fn explained(scenario: &str) -> String {
        of_states(Run::new(scenario).expect("a valid scenario").world())
    }

    #[test]
    fn a_state_is_quoted_so_that_any_name_fits_the_sentence() {
        assert_eq!(
            explained("protocol raft\nnodes 2"),
            "there is no leader: n1 is in state “follower” in term 0, n2 is in state “follower” \
             in term 0"
        );
    }
}
