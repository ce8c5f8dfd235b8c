//! Explains why the newest update has not reached every node: how many nodes still spread it, and
//! how many are down.

use super::message::Stamp;
use super::{Exchange, Gossip, Node, Server, Timer};
use crate::kit::*;
use alloc::format;

fn server<'a>(view: &'a WorldView<Gossip>, id: NodeId) -> Option<&'a Server> {
    match view.process(id) {
        Some(Node::Server(server)) => Some(server),
        _ => None,
    }
}

/// Returns one question if any node lacks the newest update.
pub(super) fn waits(view: &WorldView<Gossip>) -> Vec<WhyNot> {
    let all = || view.servers().filter_map(|id| Some((id, server(view, id)?)));
    let updates = all().flat_map(|(_, server)| server.items.iter().map(|item| &item.update));
    let Some(newest) = updates.max_by_key(|update| update.stamp) else { return Vec::new() };
    let stamp = newest.stamp;
    let knows = |server: &Server| server.find(&newest.key).is_some_and(|i| i.update.stamp >= stamp);
    let count = view.servers().count();
    let heard = all().filter(|(_, server)| knows(server)).count();
    if heard == count {
        return Vec::new();
    }
    let said = newest.value.as_deref().unwrap_or("deleted");
    let question = format!("Why has “{} = {said}” not reached every node?", newest.key);
    let sentence = format!("The update has reached {heard} of {count} nodes.");
    let mut because = alloc::vec![Reason::new(sentence, ""), spreads(view, &newest.key, stamp)];
    let down = view.servers().filter(|&id| !view.is_running(id)).count();
    if down > 0 {
        let verb = if down == 1 { "is" } else { "are" };
        because.push(Reason::new(format!("{down} of {count} nodes {verb} down or paused."), ""));
    }
    alloc::vec![WhyNot { question, because }]
}

/// Says how many nodes still spread the update, and which node will push or pull next.
fn spreads(view: &WorldView<Gossip>, key: &str, stamp: Stamp) -> Reason {
    let of = |id: NodeId| server(view, id).filter(|_| view.is_running(id));
    let tells = |server: &Server| {
        server.find(key).is_some_and(|item| item.hot && item.update.stamp == stamp)
    };
    let lacks = |server: &Server| server.find(key).is_none_or(|item| item.update.stamp < stamp);
    let those = |holds: &dyn Fn(&Server) -> bool| -> Vec<NodeId> {
        view.servers().filter(|&id| of(id).is_some_and(holds)).collect()
    };
    let config = view.servers().find_map(of).map(Server::config);
    let asked = config.is_some_and(|config| config.exchange == Exchange::Pull);
    let compares = config.is_some_and(|config| config.anti_entropy > 0);
    let tell = those(&tells);
    let turns = if asked { those(&lacks) } else { tell.clone() };
    let next = turns.iter().filter_map(|&id| Some((view.due_us(id, Timer::Round)?, id)));
    let next = next.min_by_key(|(due_us, id)| (*due_us, id.0));
    let next = next.map(|(due_us, id)| (view.name(id), view.time_until(due_us)));
    let many = tell.len();
    let spreaders = if many == 1 { "1 node is".into() } else { format!("{many} nodes are") };
    let sentence = match next {
        _ if many == 0 && compares => {
            "No node is spreading it any more, so only anti-entropy can deliver it.".into()
        }
        _ if many == 0 => "No node is spreading it any more, and anti-entropy is off.".into(),
        Some((name, due)) if asked => {
            format!("{spreaders} still offering it. The next node to pull is {name}, {due}.")
        }
        Some((name, due)) => {
            format!("{spreaders} still spreading it. The next node to push is {name}, {due}.")
        }
        None if asked => format!("{spreaders} still offering it, but no running node needs it."),
        None => format!("{spreaders} ready to spread it, but no round is scheduled."),
    };
    Reason::new(sentence, "Demers et al. 1987, §1.4")
}
