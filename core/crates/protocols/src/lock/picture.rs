//! The picture: the leases that the service has granted, what each client believes, and what the
//! storage has seen. Colour is the fencing token.

use super::declare::{Event, Invariant, Kind, State};
use super::{Ask, Client, Held, LockService, Message, Node, Phase, Rule, Server, Told};
use crate::common::files::picture::{self as files, BELIEF, Checks, Decision, Store, Subjects};
use crate::fencing::Token;
use crate::kit::*;
use alloc::format;
use happens_before_primitives::order::CompactSort;

/// The holder of a lock or the owner of a name, as the newest leader sees it.
const LEASE: &str = "lease";
const OWNER: &str = "owner";
/// The service has refused a client's request because of a deadlock.
const REFUSED: &str = "refused";

type View<'a> = WorldView<'a, LockService>;

fn server<'a>(view: &'a View, id: NodeId) -> Option<&'a Server> {
    match view.process(id)? {
        Node::Server(server) => Some(server),
        _ => None,
    }
}

fn client<'a>(view: &'a View, id: NodeId) -> Option<&'a Client> {
    match view.process(id)? {
        Node::Client(client) => Some(client),
        _ => None,
    }
}

fn store<'a>(view: &'a View) -> Store<'a> {
    let id = NodeId(view.kernel().servers);
    let storage = match view.process(id) {
        Some(Node::Store(storage)) => Some(storage),
        _ => None,
    };
    let checks = match view.config() {
        config if config.versions => Checks::Versions,
        config if config.locks && config.rules.is_on(Rule::CheckTokens) => Checks::Tokens,
        _ => Checks::Nothing,
    };
    Store { id, storage, checks }
}

/// The servers that believe they lead, the newest first.
fn leaders<'a>(view: &'a View) -> Vec<(NodeId, &'a Server)> {
    let servers = view.servers().filter_map(|id| Some((id, server(view, id)?)));
    let mut leaders: Vec<_> = servers.filter(|(_, server)| server.term() > 0).collect();
    leaders.order_by_key(|(_, server)| core::cmp::Reverse(server.term()));
    leaders
}

fn is_violated(view: &View, check: Invariant) -> bool {
    view.violations().iter().any(|violation| violation.check == check.index())
}

/// What is left of a lease by a leader's clock.
fn lease_left_us(view: &View, id: NodeId, lock: &str) -> Option<u64> {
    let (until_us, is_monotonic) = server(view, id)?.lease_until(&lock.into())?;
    Some(files::left_us(view, id, until_us, is_monotonic))
}

/// Whom a name is registered to.
fn owner<'a>(server: &'a Server, name: &str) -> Option<&'a str> {
    let value = server.server()?.machine().get(&format!("@{name}"))?;
    value.split(' ').next().filter(|owner| !owner.is_empty())
}

pub(super) fn label(message: &Message) -> Option<Chip> {
    Some(match message {
        Message::Ask(Ask::Acquire { lock, .. }) => Chip::outlined(format!("acquire {lock}")),
        Message::Ask(Ask::Renew { token, .. }) => files::with_token("renew", *token),
        Message::Ask(Ask::Release { token, .. }) => files::with_token("release", *token),
        Message::Ask(Ask::Claim { name, .. }) => Chip::outlined(format!("claim {name}")),
        Message::Ask(Ask::Look { name, .. }) => Chip::outlined(format!("check {name}")),
        Message::Ask(Ask::Put { name, .. }) => Chip::outlined(format!("put {name}")),
        Message::Told(Told::Granted { token, .. }) => files::with_token("grant", *token),
        Message::Told(Told::Deadlock { .. }) => Chip::outlined("deadlock"),
        Message::Told(Told::Gone { .. }) => Chip::outlined("expired"),
        Message::Told(Told::Claimed(_, true)) => Chip::outlined("yours"),
        Message::Told(Told::Looked(_, false)) => Chip::outlined("free"),
        Message::Told(Told::Claimed(..) | Told::Looked(..)) => Chip::outlined("taken"),
        Message::ToStore(ask) => return files::request_label(ask),
        Message::Stored(told) => return files::reply_label(told),
        Message::Raft(_) | Message::Told(_) => return None,
    })
}

pub(super) fn observe(view: &View, id: NodeId, events: &[TraceEvent], history: &mut History) {
    let store = store(view);
    if id < store.id {
        observe_server(view, id, events, history);
    } else if id == store.id {
        let decision = |event: &TraceEvent| {
            let decision = match Event::of(event)? {
                Event::Write => Decision::Accepted(Token(event.b.into())),
                Event::Fence => Decision::Rejected(Token(event.b.into())),
                Event::Conflict => Decision::Conflict,
                _ => return None,
            };
            Some((view.name(event.peer), decision))
        };
        store.observe(events.iter().rev().find_map(decision), history);
    } else {
        let own = client(view, id);
        history.state(BELIEF, id, own.and_then(belief));
        if own.and_then(Client::asks_for).is_none() {
            history.state(REFUSED, id, None);
        }
        let held = view.clients().filter_map(|id| client(view, id)).flat_map(Client::relies_on);
        files::observe_overlap(history, held.map(|held| held.lock.clone()).collect());
    }
}

fn observe_server(view: &View, id: NodeId, events: &[TraceEvent], history: &mut History) {
    for event in events.iter().filter(|event| Event::of(event) == Some(Event::Deadlock)) {
        history.state(REFUSED, event.peer, Some(Chip::plain("refused")));
    }
    let Some(&(_, server)) = leaders(view).first().filter(|(newest, _)| *newest == id) else {
        return;
    };
    for (key, _) in server.server().into_iter().flat_map(|raft| raft.machine().pairs()) {
        if let Some(name) = key.strip_prefix('@') {
            let chip = owner(server, name).map(|owner| Chip::settled(format!("{name} = {owner}")));
            history.state(OWNER, files::track_of(name), chip);
            continue;
        }
        let (track, holding) = (files::track_of(key), server.holding(key));
        let token = holding.token;
        let has_expired = holding.owner.is_some() && lease_left_us(view, id, key) == Some(0);
        if has_expired && history.last_state(LEASE, track).is_some() {
            history.point(
                LEASE,
                track,
                Chip::outlined("").colour(token.0),
                [Chip::plain("expired")],
            );
        }
        let chip = holding.owner.filter(|_| !has_expired).map(|(holder, _)| {
            Chip::settled(format!("{}, token {token}", view.name(holder))).colour(token.0)
        });
        history.state(LEASE, track, chip);
    }
}

fn list(held: &[Held], word: impl Fn(&Held) -> String) -> String {
    held.iter().map(word).collect::<Vec<_>>().join(" and ")
}

/// A client's interval in its lane.
fn belief(client: &Client) -> Option<Chip> {
    let held = client.relies_on();
    Some(match (held, client.phase()?) {
        ([], Phase::Acquiring) => Chip::pending("waiting"),
        ([], Phase::Fetching | Phase::Working | Phase::Writing) => Chip::outlined("editing"),
        ([], Phase::Claiming) => Chip::pending("compare-and-set"),
        ([], Phase::Looking) => Chip::pending("check"),
        ([], Phase::Putting) => Chip::pending("put"),
        ([], _) => return None,
        ([only], _) if client.asks_for().is_none() => {
            Chip::held(format!("token {}", only.token)).colour(only.token.0)
        }
        ([.., last], _) => Chip::held(format!("holds {}", list(held, |it| it.lock.to_string())))
            .colour(last.token.0),
    })
}

fn client_look(view: &View, id: NodeId) -> Look {
    let Some((client, phase)) = client(view, id).and_then(|it| Some((it, it.phase()?))) else {
        return files::idle(view, id);
    };
    let held = client.relies_on();
    let locks = list(held, |it| it.lock.to_string());
    let status = match (client.asks_for(), phase) {
        (Some((lock, _)), _) if held.is_empty() => format!("waits to lock {lock}"),
        (Some((lock, _)), _) => format!("holds {locks}, waits for {lock}"),
        _ if held.len() == 1 => "thinks it holds the lock".to_string(),
        _ if held.len() > 1 => format!("thinks it holds {locks}"),
        (_, Phase::Working | Phase::Writing) => {
            format!("edits version {}", client.fetched().first().map_or(0, |file| file.edits))
        }
        (_, Phase::Done) => return files::idle(view, id),
        (_, Phase::Again) => "releases and starts over".to_string(),
        (_, Phase::Resting) => "starts over".to_string(),
        (_, Phase::Claiming) => "claims a name".to_string(),
        (_, Phase::Looking) => "checks a name".to_string(),
        (_, Phase::Putting) => "takes the name".to_string(),
        (_, Phase::Acquiring | Phase::Fetching | Phase::Reading) => "reads".to_string(),
    };
    let Some(last) = held.last() else { return Look::new(id, Chip::outlined("")).status(status) };
    let noun = if held.len() == 1 { "token" } else { "tokens" };
    let tokens = format!("{noun} {}", list(held, |it| it.token.to_string()));
    let note = match held.iter().filter_map(|it| Some(it.lease?.end_us())).min() {
        Some(end_us) => {
            format!("{tokens}, {}", files::countdown(files::left_us(view, id, end_us, true)))
        }
        None => tokens,
    };
    Look::new(id, Chip::held("").colour(last.token.0)).status(status).note(note)
}

fn server_look(view: &View, id: NodeId) -> Look {
    let look = Look::new(id, Chip::outlined(""));
    match view.process(id).and_then(|process| State::at(process.status().state)) {
        Some(State::Leader) => look.status("leader"),
        Some(State::Candidate) => look.status("candidate"),
        _ => look,
    }
}

fn lock_row(view: &View, (id, server): (NodeId, &Server), lock: &str, row: Row) -> Row {
    let holding = server.holding(lock);
    let token = holding.token;
    let holder = match holding.owner {
        Some((holder, _)) => Chip::settled(view.name(holder)).colour(token.0),
        None => Chip::plain("free"),
    };
    let is_reused = view.violations().iter().any(|violation| {
        violation.check == Invariant::Unique.index()
            && holding.owner.is_some_and(|(holder, _)| violation.nodes.contains(&holder))
    });
    let token = match holding.owner {
        Some(_) => Chip::settled(token).colour(token.0).wrong_if(is_reused),
        None if token.0 < view.config().first_token => Chip::plain("none"),
        None => Chip::outlined(token).colour(token.0),
    };
    let lease = match (holding.owner, lease_left_us(view, id, lock)) {
        (None, _) => String::new(),
        (_, None) => "never expires".to_string(),
        (_, Some(left_us)) => files::countdown(left_us),
    };
    let waiting = server.waiting(&lock.into()).into_iter().map(|id| Chip::pending(view.name(id)));
    row.cells([holder, token]).list(waiting).cell(Chip::plain(lease))
}

/// Each leader's locks and names. A deposed leader may disagree with its successor.
fn service(view: &View, subjects: &Subjects) -> Table {
    let leaders = leaders(view);
    let locks = if view.config().locks { &subjects.files[..] } else { &[] };
    let (subtitle, placeholder) = match leaders[..] {
        _ if !view.config().locks && subjects.names.is_empty() => {
            (String::new(), "The clients take no locks.")
        }
        [] => (String::new(), "There is no leader."),
        [(id, _)] => (format!("as its leader {} sees it", view.name(id)), "No requests yet."),
        _ => ("as each leader sees it".to_string(), "No requests yet."),
    };
    let mut table = Table::new("Lock service", subtitle).placeholder(placeholder);
    for &(id, server) in &leaders {
        let row = |name: &str| match leaders.len() {
            1 => Row::new(name),
            _ => Row::new(format!("{name} at {}", view.name(id))),
        };
        let name_row = |name: &&str| {
            row(name).cell(owner(server, name).map_or(Chip::plain("free"), Chip::settled))
        };
        table = table
            .rows(locks.iter().map(|lock| lock_row(view, (id, server), lock, row(lock))))
            .rows(subjects.names.iter().map(name_row));
    }
    match locks {
        [] => table.columns(["owner"]),
        _ => table.columns(["holder", "token", "waiting", "lease"]),
    }
}

/// The newest leader's wait-for graph, with the edge of a request that it has just refused.
fn wait_for(view: &View, past: &Past, locks: &[&str]) -> Graph {
    let mut edges: Vec<(NodeId, NodeId, Chip)> = Vec::new();
    let mut add = |from: NodeId, to: Option<NodeId>, label: Chip| {
        let is_new =
            |to: &NodeId| *to != from && !edges.iter().any(|it| (it.0, it.1) == (from, *to));
        if let Some(to) = to.filter(is_new) {
            edges.push((from, to, label));
        }
    };
    if let Some((_, server)) = leaders(view).first() {
        let holder = |lock: &str| server.holding(lock).owner.map(|(holder, _)| holder);
        for &lock in locks {
            for waiter in server.waiting(&lock.into()) {
                add(waiter, holder(lock), Chip::plain(format!("waits for {lock}")));
            }
        }
        for id in view.clients().filter(|&id| past.state(REFUSED, id).is_some()) {
            if let Some((lock, _)) = client(view, id).and_then(Client::asks_for) {
                add(id, holder(lock), Chip::plain(format!("wants {lock}: refused")));
            }
        }
        for &(from, to) in server.remembered_edges() {
            add(from, Some(to), Chip::pending("stale edge"));
        }
    }
    let place = |id: NodeId| view.clients().position(|client| client == id).unwrap_or(0);
    let vertices = view.clients().map(|id| Chip::outlined(view.name(id)));
    let mut graph = Graph::new("Wait-for graph", "a cycle is a deadlock").vertices(vertices);
    for (from, to, label) in &edges {
        let is_in_cycle = reaches(&edges, *to, *from);
        let is_phantom = is_in_cycle
            && label.fill == Fill::Pending
            && is_violated(view, Invariant::RealDeadlock);
        graph =
            graph.edge(place(*from), place(*to), label.clone().wrong_if(is_phantom), is_in_cycle);
    }
    graph
}

fn reaches(edges: &[(NodeId, NodeId, Chip)], start: NodeId, goal: NodeId) -> bool {
    let mut reached = alloc::vec![start];
    while let Some((_, next, _)) =
        edges.iter().find(|(from, to, _)| reached.contains(from) && !reached.contains(to))
    {
        reached.push(*next);
    }
    reached.contains(&goal)
}

fn timeline(view: &View, past: &Past, subjects: &Subjects) -> Lanes {
    let config = view.config();
    let note = match config.leases {
        true => format!("{} leases", duration_text(config.lease_us)),
        false => "no leases".to_string(),
    };
    let of_lock = |lock: &&str| {
        let track = files::track_of(lock);
        let lane = Lane::new(format!("Lock {lock}")).note(&note);
        lane.spans(past.spans(LEASE, track)).points(past.points(LEASE, track))
    };
    let of_name = |name: &&str| {
        let spans = past.spans(OWNER, files::track_of(name));
        Lane::new(format!("Name {name}")).note("owner").spans(spans)
    };
    let locks = subjects.files.iter().filter(|_| config.locks).map(of_lock);
    let mut lanes: Vec<Lane> =
        locks.chain(subjects.names.iter().map(of_name)).take(files::LOCK_LANES_MAX).collect();
    if lanes.is_empty() && config.locks {
        lanes.push(Lane::default().note(&note));
    }
    if let [only] = &mut lanes[..] {
        only.label = "Lock service".to_string();
        only.nodes = view.servers().map(|id| id.0).collect();
    }
    let has_files = !subjects.are_only_names();
    let subtitle = if config.locks && has_files { "colour is the fencing token" } else { "" };
    let kinds = [Kind::Grant, Kind::Claimed, Kind::Fetch, Kind::Write];
    let lanes =
        Lanes::new("Over time", subtitle).lanes(lanes).messages(kinds.map(Kind::index_after_raft));
    files::with_clients(lanes, view, past, Invariant::OneHolder.index())
        .lanes(store(view).lane(view, past, &subjects.files).filter(|_| has_files))
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let (subjects, store) = (Subjects::of(view), store(view));
    let mut diagram = Diagram::new(Arrangement::Tiers)
        .link(view.servers(), view.servers())
        .link(view.clients(), [store.id])
        .looks(view.servers().map(|id| server_look(view, id)))
        .looks(view.clients().map(|id| client_look(view, id)))
        .panel(service(view, &subjects));
    for id in view.clients().filter(|_| view.config().locks || !subjects.names.is_empty()) {
        diagram = diagram.link([id], client(view, id).map(Client::target));
    }
    diagram = if subjects.can_deadlock && view.config().locks {
        // The graph takes the place of the storage's table, so the files go beside the storage.
        let contents = store.storage.map(|storage| storage.short()).unwrap_or_default();
        diagram.looks([store.look().note(contents)]).panel(wait_for(view, past, &subjects.files))
    } else if subjects.are_only_names() {
        diagram.looks([store.look()])
    } else {
        let has_lost_update = is_violated(view, Invariant::NoLostUpdate);
        diagram.looks([store.look()]).panel(store.table(past, &subjects.files, has_lost_update))
    };
    diagram
        .panel(timeline(view, past, &subjects))
        .legend([
            Chip::settled("recorded"),
            Chip::held("thinks it holds the lock"),
            Chip::pending("waiting"),
        ])
        .window(64)
}

#[cfg(test)]
mod tests {
    use crate::testing::{diagram_after, table_text};
    use happens_before_sim::diagram::Panel;

    #[test]
    fn the_paused_client_still_believes_in_the_token_that_the_storage_rejects() {
        let diagram = diagram_after("fencing-tokens", "fence");
        let c1 = diagram.looks.iter().find(|look| look.node == 4).expect("c1 has a look");
        assert_eq!((&*c1.status, &*c1.note), ("thinks it holds the lock", "token 33, expired"));
        assert_eq!(
            table_text(&diagram.panels[1]),
            ["file \"two\" 34", "rejected c1's request with token 33"]
        );
    }

    #[test]
    fn a_deadlock_is_a_cycle_and_a_phantom_one_has_a_wrong_edge() {
        for (scenario, wrong_edges) in [("deadlock", 0), ("phantom-deadlock", 1)] {
            let diagram = diagram_after(scenario, "deadlock");
            let Panel::Graph(graph) = &diagram.panels[1] else { panic!("no graph") };
            assert_eq!(graph.edges.iter().filter(|edge| edge.is_marked).count(), 2);
            assert_eq!(graph.edges.iter().filter(|edge| edge.label.is_wrong).count(), wrong_edges);
        }
    }
}
