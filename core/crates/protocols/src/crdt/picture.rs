//! The picture: what each replica stores under the key of the latest operation, and how the
//! replicas' values part and meet again over time. Colour is the replica that accepted an update.

use super::declare::Invariant;
use super::machine::Value;
use super::message::Message;
use super::server::Server;
use super::store::{Dot, Object, Vector};
use super::{Crdt, Node};
use crate::common::pictures::quorum_table::latest_key;
use crate::kit::*;
use alloc::format;

/// The track of each replica's value.
const VALUE: &str = "value";
/// With more nodes than this, only the clients get lanes.
const LANES_MAX: usize = 6;
/// A longer value does not fit inside a node.
const INSIDE_CHARS_MAX: usize = 6;
/// A longer label on a message would cover too much of the picture.
const LABEL_CHARS_MAX: usize = 20;

type View<'a> = WorldView<'a, Crdt>;

fn server<'a>(view: &'a View, id: NodeId) -> Option<&'a Server> {
    match view.process(id)? {
        Node::Server(server) => Some(server),
        Node::Client(_) => None,
    }
}

/// A client's replica, also while the client is down.
fn replica_of(view: &View, client: NodeId) -> NodeId {
    let (servers, named) = (view.kernel().servers, &view.config().first_servers);
    let place = client.0.saturating_sub(servers);
    named.get(usize::from(place)).copied().flatten().unwrap_or(NodeId(place % servers.max(1)))
}

fn colour(replica: NodeId) -> u64 {
    u64::from(replica.0) + 1
}

fn dot_text(dot: &Dot) -> String {
    format!("{}:{}", server_name(dot.replica), dot.count)
}

pub fn label(message: &Message) -> Option<Chip> {
    let chip = match message {
        Message::State(store) if store.objects.len() == 1 => {
            let (key, object) = store.objects.first()?;
            Chip::outlined(format!("{key} = {}", object.value().with_braces()))
        }
        Message::Operations(updates) => match &updates[..] {
            [update] => Chip::outlined(&update.call).colour(colour(update.dot.replica)),
            _ => Chip::outlined(format!("{} operations", updates.len())),
        },
        _ => return None,
    };
    Some(chip).filter(|chip| chip.text.chars().count() <= LABEL_CHARS_MAX)
}

/// A replica's value, which is solid if no running replica has an update that it lacks.
fn value_chip(view: &View, server: &Server, text: String) -> Chip {
    let is_up_to_date = view.checker().is_up_to_date(&server.store);
    Chip::new(if is_up_to_date { Fill::Settled } else { Fill::Outlined }, text)
}

pub fn observe(view: &View, history: &mut History) {
    let Some(key) = latest_key(view) else { return };
    for id in view.servers() {
        let chip = server(view, id).and_then(|server| {
            let value = Some(server.store.value(&key)).filter(|it| *it != Value::default())?;
            Some(value_chip(view, server, value.with_braces()))
        });
        history.state(VALUE, id, chip);
    }
}

fn look(view: &View, id: NodeId, key: &Text) -> Option<Look> {
    let server = server(view, id)?;
    let value = server.store.value(key);
    let text = if value == Value::default() { String::new() } else { value.with_braces() };
    let text = match &value.set {
        Some(set) if text.chars().count() > INSIDE_CHARS_MAX => {
            format!("{} item{}", set.len(), if set.len() == 1 { "" } else { "s" })
        }
        _ => text,
    };
    let look = Look::new(id, value_chip(view, server, text));
    Some(match server.held_back.len() {
        0 => look,
        count => look.status(format!("holds back {count}")),
    })
}

/// The entries of a vector, each in its replica's colour.
fn entries(vector: &Vector, fill: Fill, text: fn(&Dot) -> String) -> Vec<Chip> {
    let chip =
        |(&replica, count)| Chip::new(fill, text(&Dot { replica, count })).colour(colour(replica));
    vector.iter().map(chip).collect()
}

/// A value or an element with the dots of the updates that put it there.
fn tagged(text: &Text, dots: &[Dot]) -> Chip {
    let tags: Vec<String> = dots.iter().map(dot_text).collect();
    let colour = dots.first().map_or(0, |dot| colour(dot.replica));
    Chip::held(format!("{text} ({})", tags.join(", "))).colour(colour)
}

/// The type that the table shows. A key that has been used as several types shows the first.
#[derive(Clone, Copy)]
enum Shown {
    Counter,
    OrSet,
    TwoPhaseSet,
    Register,
}

impl Shown {
    fn of(view: &View, key: &Text) -> Option<Shown> {
        let mut replicas = view.servers().filter_map(|id| server(view, id));
        let value = replicas.find_map(|server| server.store.objects.get(key))?.value();
        Some(match value {
            Value { counter: Some(_), .. } => Shown::Counter,
            Value { set: Some(_), .. } if view.config().has_two_phase_sets => Shown::TwoPhaseSet,
            Value { set: Some(_), .. } => Shown::OrSet,
            _ => Shown::Register,
        })
    }

    /// The type's name and its two column headings.
    fn headings(self) -> (&'static str, [&'static str; 2]) {
        match self {
            Shown::Counter => ("counter", ["entries", "sum"]),
            Shown::OrSet => ("OR-set", ["elements (dots)", "dots seen"]),
            Shown::TwoPhaseSet => ("two-phase set", ["elements", "tombstones"]),
            Shown::Register => ("multi-value register", ["values (dots)", "dots seen"]),
        }
    }

    fn cells(self, object: &Object) -> [Vec<Chip>; 2] {
        let Object { register, counter, or_set, two_phase_set } = object;
        match self {
            Shown::Counter => {
                let up = |dot: &Dot| format!("{} +{}", server_name(dot.replica), dot.count);
                let down = |dot: &Dot| format!("{} -{}", server_name(dot.replica), dot.count);
                let mut chips = entries(counter.increments().entries(), Fill::Held, up);
                chips.extend(entries(counter.decrements().entries(), Fill::Held, down));
                [chips, alloc::vec![Chip::plain(counter.value())]]
            }
            Shown::OrSet => [
                or_set.entries().map(|(element, dots)| tagged(element, dots)).collect(),
                entries(or_set.context(), Fill::Plain, dot_text),
            ],
            Shown::TwoPhaseSet => [
                two_phase_set.iter().map(Chip::held).collect(),
                two_phase_set.tombstones().map(Chip::held).collect(),
            ],
            Shown::Register => [
                register.entries().map(|(dot, value)| tagged(value, &[*dot])).collect(),
                entries(&register.context(), Fill::Plain, dot_text),
            ],
        }
    }
}

fn replicas(view: &View, key: &Text) -> Table {
    let Some(shown) = Shown::of(view, key) else {
        return Table::new("Replicas", "").placeholder("No replica has this key yet.");
    };
    let row = |id| {
        let row = Row::new(view.name(id));
        let Some(server) = server(view, id) else { return row.note("down") };
        let is_wrong = view.violations().iter().any(|violation| {
            [Invariant::Specification.index(), Invariant::Overdraft.index()]
                .contains(&violation.check)
                && violation.nodes.contains(&id)
                && violation.statement.split(' ').next() == Some(key)
        });
        let [mut contents, rest] = shown.cells(&server.store.object(key));
        if contents.is_empty() {
            contents.push(Chip::plain("none"));
        }
        let row = row.list(contents.into_iter().map(|chip| chip.wrong_if(is_wrong))).list(rest);
        match server.held_back.first() {
            Some(update) => row.note(format!("holds back “{}”", update.call)),
            None => row,
        }
    };
    let (name, columns) = shown.headings();
    Table::new(format!("Replicas of {key}"), name).columns(columns).rows(view.servers().map(row))
}

fn timeline(view: &View, past: &Past) -> Lanes {
    let mut lanes = Lanes::history(view, |it| colour(replica_of(view, it.id.client)));
    // Solid means "up to date" here, so a finished operation is only tinted.
    let calls = lanes.lanes.iter_mut().flat_map(|lane| &mut lane.spans);
    calls.filter(|it| it.chip.fill == Fill::Settled).for_each(|it| it.chip.fill = Fill::Held);
    if view.kernel().nodes.len() > LANES_MAX {
        return lanes;
    }
    lanes.subtitle = "the clients' operations, and each replica's value".into();
    lanes.lanes(view.servers().map(|id| Lane::of(view, id).spans(past.spans(VALUE, id))))
}

pub fn diagram(view: &View, past: &Past) -> Diagram {
    let key = latest_key(view).unwrap_or_else(|| "".into());
    let is_pair = view.kernel().servers <= 2;
    let diagram = Diagram::new(if is_pair { Arrangement::Pairs } else { Arrangement::Ring })
        .link(view.servers(), view.servers());
    let diagram = view.clients().fold(diagram, |it, id| it.link([id], [replica_of(view, id)]));
    diagram
        .looks(view.servers().filter_map(|id| look(view, id, &key)))
        .panel(replicas(view, &key))
        .panel(timeline(view, past))
        .legend([
            Chip::settled("has every update"),
            Chip::outlined("lacks updates"),
            Chip::held("colour: accepting replica"),
        ])
        .window(40)
}
