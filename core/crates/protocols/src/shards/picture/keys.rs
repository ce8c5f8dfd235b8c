//! Every key inside the shard that stores it, between the clients and the manager.

use super::replicas::role;
use super::*;
use crate::shards::declare::Invariant;

fn cell_name(view: &View, id: NodeId, key: &Key) -> String {
    format!("{}-{}", view.name(id), key.name)
}

/// The key of the latest operation.
fn latest_key(view: &View) -> Option<Key> {
    let name = view.operations().iter().next_back()?.request.split(' ').nth(1)?;
    Some(view.config().space().key(&name.into()))
}

fn chip(view: &View, map: &Map, server: &Server, key: &Key, entry: &Entry) -> Chip {
    let (id, text) = (server.id, entry_text(key, entry));
    if let Some(group) = map.group(key.point) {
        let fill = match role(group, id) {
            Fill::Settled if server.primary.is_replicating(key) => Fill::Pending,
            fill => fill,
        };
        let is_stale = group.in_sync.contains(id) && entry.version < view.checker().seen(key);
        return Chip::new(fill, text).colour(colour(group.primary)).wrong_if(is_stale);
    }
    let fill = if server.batch.contains(key) { Fill::Pending } else { Fill::Held };
    let is_stranded = server.routing.part == Duty::Stable
        && server.routing.map.owner(key.point) != id
        && !view.violations().is_empty();
    Chip::new(fill, text).colour(colour(map.plan.to.owner(key.point))).wrong_if(is_stranded)
}

fn shard(view: &View, map: &Map, id: NodeId) -> Part {
    let frame = Part::frame("Shard").of(id).small().direction(Direction::Flow);
    let Some(server) = server(view, id) else { return frame };
    let stored = server.store.iter().take(LISTED_KEYS_MAX);
    let mut cells: Vec<(&Key, Part)> =
        stored.map(|(key, entry)| (key, Part::cell(chip(view, map, server, key, entry)))).collect();
    let has_left =
        |key: &&Key| map.plan.from.owner(key.point) == id && !server.store.contains_key(key);
    let left = view.config().space().initial.iter().take(LISTED_KEYS_MAX).filter(has_left);
    let trace = |key: &Key| Chip::outlined(&key.name).colour(colour(map.plan.to.owner(key.point)));
    cells.extend(left.map(|key| (key, Part::cell(trace(key)).struck_if(true))));
    cells.order_by_key(|(key, _)| key.point);
    let cells = cells.into_iter().map(|(key, cell)| cell.small().named(cell_name(view, id, key)));
    frame.with_all(cells).subtitle(match server.state() {
        State::Shard => format!("epoch {}", server.routing.map.epoch),
        state => state.row().name.into(),
    })
}

/// A client, with the shard to which its own map sends the latest key.
fn client(view: &View, id: NodeId) -> Part {
    let frame = Part::frame("Client").of(id);
    let Some(Node::Client(client)) = view.process(id) else { return frame };
    let entry = latest_key(view).map(|key| {
        let owner = client.map.owner(key.point);
        Part::cell(
            Chip::outlined(format!("{} → {}", key.name, view.name(owner))).colour(colour(owner)),
        )
        .small()
    });
    frame.subtitle(format!("map of epoch {}", client.map.epoch)).with_all(entry)
}

/// What is wrong with the latest key, once a check has found it.
fn violation_note(view: &View) -> Option<Note> {
    let (violation, key) = (view.violations().first()?, latest_key(view)?);
    let holds = |id: &NodeId| server(view, *id).is_some_and(|it| it.store.contains_key(&key));
    let holders: Vec<NodeId> = view.servers().filter(holds).collect();
    let at = *violation.nodes.first()?;
    let note = match (Invariant::at(violation.check)?, &holders[..]) {
        (Invariant::OneOwner, [_, _]) if holds(&at) => {
            Note::new(cell_name(view, at, &key), format!("{} exists twice", key.name), "")
        }
        (Invariant::NotLost, &[holder]) if holder != at => {
            Note::new(cell_name(view, holder, &key), "No client can find it", "")
        }
        (Invariant::RedirectionsEnd, _) => {
            Note::new(*violation.nodes.last()?, "Redirection loop", "")
        }
        _ => return None,
    };
    Some(note.wrong_if(true))
}

pub(super) fn diagram(view: &View, map: &Map) -> Diagram {
    let shards = view.servers().map(|id| shard(view, map, id));
    let lead = Part::flow()
        .spaced_for("ASKING get user4")
        .with(Part::across().with_all(view.clients().map(|id| client(view, id))))
        .with(Part::across().with_all(shards))
        .with_all(
            view.services()
                .map(|id| Part::frame("Manager").of(id).small().subtitle(manager_status(view, id))),
        );
    let mut figure = Figure::new("keys", lead).notes(violation_note(view));
    if view.clients().count() > 0 {
        figure = figure.support(Lanes::history(view, |_| 0));
    }
    let legend = match map.groups {
        Some(_) => replicas::legend(),
        None => alloc::vec![
            Chip::held("a key, in the colour of its owner"),
            Chip::pending("being copied")
        ],
    };
    Diagram::of(figure).link(view.servers(), view.clients().chain(view.services())).legend(legend)
}
