//! The panels that show each key's replicas, their roles, and how many of them are running.

use super::*;
use crate::shards::groups::{Group, Servers};

/// The table has room for this many arcs.
const ARCS_MAX: usize = 4;

pub(super) fn legend() -> Vec<Chip> {
    alloc::vec![
        Chip::settled("primary"),
        Chip::held("in-sync backup"),
        Chip::pending("not yet replicated, or catching up"),
        Chip::faulty("down or out of sync"),
    ]
}

pub(super) fn role(group: &Group, node: NodeId) -> Fill {
    match (group.in_sync.contains(node), group.catching_up.contains(node)) {
        (true, _) if group.primary == node => Fill::Settled,
        (true, _) => Fill::Held,
        (_, true) => Fill::Pending,
        _ => Fill::Faulty,
    }
}

/// A few arcs in clockwise order. It prefers those that have two replicas on one machine.
pub(super) fn replicas_by_arc(view: &View, map: &Map) -> Table {
    let (layout, config) = (&map.plan.to, view.config());
    let ends = layout.boundaries();
    let replicas = |arc: usize| layout.replicas(ends[arc], config);
    let is_repeat = |nodes: &[NodeId], place: usize| nodes[..place].contains(&nodes[place]);
    let (mut shown, others): (Vec<usize>, Vec<usize>) = (0..ends.len()).partition(|&arc| {
        let nodes = replicas(arc);
        (0..nodes.len()).any(|place| is_repeat(&nodes, place))
    });
    shown.extend(others);
    shown.truncate(ARCS_MAX);
    let row = |arc: usize| {
        let nodes = replicas(arc);
        let chip = |(place, &node): (usize, &NodeId)| {
            let group = map.group(ends[arc]).filter(|_| view.process(node).is_some());
            let fill = group.map_or(Fill::Faulty, |group| role(group, node));
            Chip::new(fill, view.name(node)).colour(colour(node)).wrong_if(is_repeat(&nodes, place))
        };
        Row::new(format!("arc {}", arc + 1)).list(nodes.iter().enumerate().map(chip))
    };
    Table::new(
        "Replicas",
        format!("{} of {} arcs, clockwise from the top", shown.len(), ends.len()),
    )
    .rows((0..ends.len()).filter(|arc| shown.contains(arc)).map(row))
}

pub(super) fn keys_by_running_replicas(view: &View) -> Bars {
    let down = Servers::of(view.servers().filter(|&node| view.process(node).is_none()));
    let most = view.config().replicas();
    let bar = |machines: usize| {
        let sets = view.checker().replica_sets.iter();
        let sets = sets.filter(|(set, _)| set.minus(down).iter().count().min(most) == machines);
        let keys: u64 = sets.map(|(_, keys)| keys).sum();
        let label = match machines {
            0 => "none".to_string(),
            1 => "1 machine".to_string(),
            _ => format!("{machines} machines"),
        };
        Bar::new(label, keys, Chip::settled(thousands(keys)).wrong_if(machines == 0 && keys > 0))
            .outline(view.config().keys.count)
    };
    Bars::new("Keys", "by running machines with an in-sync replica").bars((0..=most).rev().map(bar))
}
