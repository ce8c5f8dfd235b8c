//! The picture: the writes as they spread, and the timestamps or version vectors that decide
//! between them. Colour is the client that wrote a value.

use super::declare::{Event, Invariant};
use super::message::{Kind as MessageKind, Message};
use super::{Context as Vector, Kind, LastWriteWins, Node, Register, Replica, Write};
use crate::kit::*;
use crate::world::WALL_START_US;
use alloc::{format, vec};
use happens_before_primitives::clocks::Hlc;
use happens_before_primitives::order::CompactSort;

type View<'a> = WorldView<'a, LastWriteWins>;

/// What a replica stores.
const STORED: &str = "stored";
/// The writes that a replica accepts or drops.
const DECISIONS: &str = "decisions";
/// The writes at all replicas, noted under the first. The labels are the cells of a table row.
const WRITES: (&str, NodeId) = ("writes", NodeId(0));

const WRITES_MAX: usize = 4;
/// Among more nodes than this, the lanes would crowd out the other panels.
const LANES_MAX: usize = 9;
/// A replica's lane shows so many of its keys.
const KEYS_MAX: usize = 3;
/// A write's request is looked for among so many of the latest operations.
const OPERATIONS_SEARCHED: usize = 200;

fn replica<'a>(view: &'a View, id: NodeId) -> Option<&'a Replica> {
    match view.process(id)? {
        Node::Replica(replica) => Some(replica),
        Node::Client(_) => None,
    }
}

fn colour(view: &View, client: NodeId) -> u64 {
    u64::from(client.0.saturating_sub(view.kernel().servers)) + 1
}

fn time_text(kind: Kind, time: Hlc) -> String {
    let ms = (time.wall() as f64 - WALL_START_US as f64) / 1_000.0;
    match kind {
        Kind::Wall => format!("{ms} ms"),
        Kind::Hlc => format!("({ms} ms, {})", time.count()),
        Kind::Lamport | Kind::Vector => format!("t={}", time.wall()),
    }
}

/// A write's timestamp or, with version vectors, its dot: the replica and its count of writes.
fn version(view: &View, time: Hlc, at: NodeId, count: u64) -> Chip {
    Chip::outlined(match view.config().kind {
        Kind::Vector => format!("{}:{count}", view.name(at)),
        kind => time_text(kind, time),
    })
}

fn vector(view: &View, vector: &Vector) -> Chip {
    let counts: Vec<_> = view.servers().map(|id| vector.get(&id).to_string()).collect();
    Chip::outlined(format!("[{}]", counts.join(",")))
}

fn value(view: &View, key: &str, write: &Write) -> Chip {
    Chip::held(format!("{key}={}", write.value)).colour(colour(view, write.request.client))
}

pub(super) fn label(message: &Message) -> Option<Chip> {
    let Message::State(key, register, _) = message else { return None };
    Some(Chip::outlined(format!("{key}={}", register.text())))
}

fn stored(view: &View, replica: &Replica) -> Option<Chip> {
    let registers = replica.registers.iter().take(KEYS_MAX);
    let values: Vec<_> = registers
        .flat_map(|(key, register)| {
            register.writes().into_iter().map(move |it| value(view, key, it))
        })
        .collect();
    if values.len() < 2 {
        return values.into_iter().next();
    }
    Some(Chip::held(values.iter().map(|it| &*it.text).collect::<Vec<_>>().join(", ")))
}

/// The value, the version and the context of the write that a replica has just got from a client.
fn accepted(view: &View, replica: &Replica, event: &TraceEvent) -> Option<Vec<Chip>> {
    let id = RequestId { client: event.peer, number: *replica.taken.get(&event.peer)? };
    let mut latest = view.operations().iter().rev().take(OPERATIONS_SEARCHED);
    let request = &latest.find(|operation| operation.id == id)?.request;
    let (key, value) = request.strip_prefix("put ")?.split_once(' ')?;
    let mut chips = vec![
        Chip::held(format!("{key}={value}")).colour(colour(view, id.client)),
        version(view, replica.clock, replica.id, event.b.into()),
    ];
    if let (Kind::Vector, Some(Node::Client(client))) =
        (view.config().kind, view.process(id.client))
    {
        let seen = client.seen.iter().find(|(known, _)| &**known == key);
        chips.push(vector(view, seen.map_or(&Vector::new(), |(_, seen)| seen)));
    }
    Some(chips)
}

pub(super) fn observe(view: &View, id: NodeId, events: &[TraceEvent], history: &mut History) {
    let Some(replica) = replica(view, id) else { return history.state(STORED, id, None) };
    history.state(STORED, id, stored(view, replica));
    let is_wrong = events.iter().any(|event| event.what == TraceEventKind::Violated);
    for (event, mark) in events.iter().filter_map(|event| Some((event, Event::of(event)?))) {
        let is_dropped = mark == Event::Drop;
        let dot = Chip::new(if is_dropped { Fill::Outlined } else { Fill::Settled }, "");
        if let Some(mut chips) = accepted(view, replica, event) {
            chips[0].is_wrong = is_wrong;
            history.point(WRITES.0, WRITES.1, Chip::plain(view.name(event.peer)), chips.clone());
            chips.truncate(2);
            chips.extend(is_dropped.then(|| Chip::plain("dropped")));
            history.point(DECISIONS, id, dot.colour(chips[0].colour), chips);
        } else if is_dropped {
            let text = format!("drops {}'s value", view.name(event.peer));
            history.point(DECISIONS, id, dot, [Chip::plain(text)]);
        }
    }
}

fn home(view: &View, client: NodeId) -> Option<NodeId> {
    match view.process(client)? {
        Node::Client(client) => Some(client.home),
        Node::Replica(_) => None,
    }
}

/// Each client's lane is next to its replica's: above the first replica, and below any other.
fn space_time(view: &View, past: &Past) -> Lanes {
    if view.kernel().nodes.len() > LANES_MAX {
        return Lanes::default();
    }
    let of_replica = |id: NodeId| {
        let lane = Lane::of(view, id).spans(past.spans(STORED, id));
        (2 * id.index() + 1, lane.points(past.points(DECISIONS, id)))
    };
    let rank = |client| match home(view, client) {
        Some(NodeId(0)) => 0,
        home => home.map_or(usize::MAX, |home| 2 * home.index() + 2),
    };
    let history = Lanes::history(view, |operation| {
        if operation.request.starts_with("put") { colour(view, operation.id.client) } else { 0 }
    });
    let of_clients = view.clients().map(rank).zip(history.lanes);
    let mut lanes: Vec<_> = view.servers().map(of_replica).chain(of_clients).collect();
    lanes.order_by_key(|(rank, _)| *rank);
    Lanes::new("Requests and stored values", "")
        .lanes(lanes.into_iter().map(|(_, lane)| lane))
        .messages((0..MessageKind::TABLE.len()).map(|kind| kind as u8))
}

fn registers<'a>(view: &'a View, key: &'a Text) -> impl Iterator<Item = &'a Register> {
    view.servers().filter_map(move |id| replica(view, id)?.registers.get(key))
}

fn replicas(view: &View, key: &Text) -> Table {
    let kind = view.config().kind;
    let is_violated = view.violations().iter().any(|it| it.check == Invariant::Convergence.index());
    let row = |id| {
        let row = Row::new(view.name(id));
        let Some(replica) = replica(view, id) else { return row.note("down") };
        let error_us = view.clocks_us(id).1 as i64 - (WALL_START_US + view.now_us()) as i64;
        let row = match kind {
            Kind::Wall | Kind::Hlc => row.cell(Chip::plain(offset_text(error_us))),
            Kind::Lamport => row.cell(Chip::plain(replica.clock.wall())),
            Kind::Vector => row,
        };
        let Some(register) = replica.registers.get(key) else {
            return row.cell(Chip::plain("none"));
        };
        let differs =
            |it: &Register| it.context() == register.context() && it.text() != register.text();
        let is_wrong = is_violated && registers(view, key).any(differs);
        let writes = register.writes();
        let row = row.list(writes.iter().map(|write| value(view, key, write).wrong_if(is_wrong)));
        match kind {
            Kind::Vector => row.cell(vector(view, &register.context())),
            _ => row.list(writes.iter().map(|it| version(view, it.time, it.at, it.count))),
        }
    };
    let columns: &[&str] = match kind {
        Kind::Wall => &["clock error", "value", "timestamp"],
        Kind::Hlc => &["clock error", "value", "hybrid timestamp"],
        Kind::Lamport => &["Lamport clock", "value", "timestamp"],
        Kind::Vector => &["siblings", "version vector"],
    };
    Table::new("Replicas", "").columns(columns).rows(view.servers().map(row))
}

fn writes(view: &View, past: &Past, key: &Text) -> Table {
    let prefix = format!("{key}=");
    let mut writes = past.points(WRITES.0, WRITES.1);
    writes.retain(|write| write.labels[0].text.starts_with(&prefix));
    let writes = &writes[writes.len().saturating_sub(WRITES_MAX)..];
    let copies = |write: &Point| {
        let is_it = |it: &&Write| {
            value(view, key, it).text == write.labels[0].text
                && version(view, it.time, it.at, it.count) == write.labels[1]
        };
        registers(view, key).filter(|register| register.writes().iter().any(is_it)).count()
    };
    let copies: Vec<usize> = writes.iter().map(copies).collect();
    let row = |(place, write): (usize, &Point)| {
        let note = match copies[place] {
            0 if copies[place + 1..].iter().any(|&count| count > 0) => "replaced".to_string(),
            0 if copies.iter().any(|&count| count > 0) => "dropped".to_string(),
            0 => "no copy".to_string(),
            1 => "1 copy".to_string(),
            count => format!("{count} copies"),
        };
        Row::new(&write.dot.text).cells(write.labels.iter().cloned()).note(note)
    };
    let (subtitle, columns): (_, &[&str]) = match view.config().kind {
        Kind::Vector => ("each replaces what it has seen", &["value", "version", "has seen"]),
        _ => ("the highest timestamp wins", &["value", "timestamp"]),
    };
    Table::new("Writes", subtitle)
        .columns(columns)
        .placeholder("No replica has accepted a write yet.")
        .rows(writes.iter().enumerate().map(row))
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    // The tables are about the key of the latest operation.
    let latest = view.operations().iter().next_back();
    let key: Text = latest.and_then(|it| it.request.split(' ').nth(1)).unwrap_or_default().into();
    let look = |id| {
        let value = replica(view, id).and_then(|replica| stored(view, replica));
        Look::new(id, value.unwrap_or(Chip::outlined("")))
    };
    let diagram = Diagram::new(Arrangement::SpaceTime).link(view.servers(), view.servers());
    view.clients()
        .fold(diagram, |diagram, client| diagram.link(home(view, client), [client]))
        .looks(view.servers().map(look))
        .panel(space_time(view, past))
        .panel(replicas(view, &key))
        .panel(writes(view, past, &key))
        .legend([Chip::held("value, in its writer's colour"), Chip::pending("no reply yet")])
        .window(40)
}

#[cfg(test)]
mod tests {
    use super::*;
    use happens_before::run::Run;
    use happens_before_sim::diagram::Panel;

    /// The rows of one of the tables, as text.
    fn rows_at(text: &str, time_us: u64, panel: usize) -> Vec<String> {
        let mut run = Run::new(text).unwrap();
        run.seek(time_us);
        let Panel::Table(table) = &run.diagram().panels[panel] else { panic!("not a table") };
        let text = |row: &Row| {
            let cells = row.cells.iter().flatten().map(|chip| &*chip.text);
            cells.chain([&*row.note]).collect::<Vec<_>>().join(" ").trim().to_string()
        };
        table.rows.iter().map(text).collect()
    }

    #[test]
    fn the_later_write_has_the_lower_timestamp_and_is_dropped() {
        let rows = rows_at(include_str!("scenarios/clock-ate-my-write.hb"), 4_000, 2);
        assert_eq!(rows, ["x=1 4.2 ms 3 copies", "x=2 3.2 ms dropped"]);
    }

    #[test]
    fn siblings_are_shown_with_their_version_vector() {
        let rows = rows_at(include_str!("scenarios/both-survive.hb"), 2_000, 1);
        assert_eq!(rows, ["x=1 x=2 [1,0,1]"; 3]);
    }
}
