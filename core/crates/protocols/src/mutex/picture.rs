//! The picture: the critical section above the processes, each with its queue of requests or its
//! deferred replies. Colour is the process that made a request.

use super::declare::Event;
use super::message::{Body, Kind, Message, Stamp};
use super::{Algorithm, Mutex, Node, Server, Want};
use crate::kit::figure::{Connector, Direction, Figure, Note, Part};
use crate::kit::*;
use alloc::format;

/// Whether a process waits or is inside.
const WANT: &str = "want";
/// The first request in a process's queue.
const FIRST: &str = "first";
/// The name of the critical section.
const SECTION: &str = "section";

/// With more processes than this, they are drawn as plain circles, without lanes.
const BOXES_MAX: usize = 6;
/// With more processes than this, their messages are only dots.
const LABELLED_MAX: usize = 3;
/// A request that has been released stays in a queue for this long, struck through.
const RELEASED_SHOWN_US: u64 = ms(40);
/// The maximum number of entries that a list shows.
const LISTED_MAX: usize = 5;

fn server<'a>(view: &'a WorldView<Mutex>, id: NodeId) -> Option<&'a Server> {
    match view.process(id)? {
        Node::Server(server) => Some(server),
        Node::Client(_) => None,
    }
}

fn colour(id: NodeId) -> u64 {
    u64::from(id.0) + 1
}

fn request(fill: Fill, stamp: Stamp) -> Chip {
    Chip::new(fill, format!("{}·{}", stamp.time, server_name(stamp.node)))
        .colour(colour(stamp.node))
}

fn holders(view: &WorldView<Mutex>) -> Vec<NodeId> {
    let is_inside =
        |id: &NodeId| server(view, *id).is_some_and(|it| matches!(it.want, Want::Inside(_)));
    view.servers().filter(is_inside).collect()
}

pub(super) fn label(message: &Message) -> Option<Chip> {
    let Message::Channel(_, body) = message else { return None };
    Some(Chip::outlined(match body {
        Body::Request(time) => format!("req {time}"),
        // Ricart and Agrawala's reply has no timestamp.
        Body::Reply(0) => "reply".to_string(),
        Body::Reply(time) => format!("ack {time}"),
        Body::Release(_) => "release".to_string(),
    }))
}

pub(super) fn observe(
    view: &WorldView<Mutex>,
    id: NodeId,
    events: &[TraceEvent],
    history: &mut History,
) {
    let mut is_wrong = history.last_state(WANT, id).is_some_and(|chip| chip.is_wrong);
    if events.iter().any(|event| Event::of(event) == Some(Event::Enter)) {
        let is_accused =
            |it: &Violation| (it.time_us, it.nodes.last()) == (view.now_us(), Some(&id));
        is_wrong = view.violations().iter().any(is_accused) || holders(view).len() > 1;
    }
    let want = server(view, id).and_then(|server| match server.want {
        Want::Nothing => None,
        Want::Waiting(_) => Some(Chip::pending("waiting")),
        Want::Inside(_) => Some(Chip::settled("inside").wrong_if(is_wrong)),
    });
    let first = server(view, id).and_then(|server| server.queue.first());
    history.state(FIRST, id, first.map(|&stamp| request(Fill::Held, stamp)));
    history.state(WANT, id, want.map(|chip| chip.colour(colour(id))));
}

/// The other processes whose answer a waiting one still needs.
fn missing(view: &WorldView<Mutex>, server: &Server) -> Option<String> {
    match &server.lacks()[..] {
        [] => None,
        few @ ([_] | [_, _]) => Some(view.list(few.iter().copied())),
        many => Some(format!("{} answers", many.len())),
    }
}

fn own_chip(server: &Server) -> Option<Chip> {
    match server.want {
        Want::Nothing => None,
        Want::Waiting(stamp) => Some(request(Fill::Pending, stamp)),
        Want::Inside(stamp) => Some(request(Fill::Settled, stamp)),
    }
}

/// Lamport's queue, with the first request at the top, next to the critical section.
fn queue(view: &WorldView<Mutex>, past: &Past, id: NodeId, server: &Server) -> Part {
    let cell = |stamp: &Stamp| {
        let own = own_chip(server).filter(|_| server.want.stamp() == Some(*stamp));
        let name = format!("request-{}-at-{}", view.name(stamp.node), view.name(id));
        Part::cell(own.unwrap_or(request(Fill::Held, *stamp))).small().named(name)
    };
    let strip = Part::strip().direction(Direction::Column).small().keep_order().title("queue");
    let strip = strip.slots(view.servers().count()).named(format!("queue-{}", view.name(id)));
    let is_released = |span: &Span| {
        span.to_us.is_some_and(|to_us| view.now_us() < to_us + RELEASED_SHOWN_US)
            && server.queue.iter().all(|&stamp| request(Fill::Held, stamp) != span.chip)
    };
    let released = past.spans(FIRST, id).into_iter().rfind(is_released);
    let strip = strip.with_all(released.map(|it| Part::cell(it.chip).small().struck_if(true)));
    strip.with_all(server.queue.iter().take(BOXES_MAX).map(cell))
}

/// Ricart and Agrawala's state: the process's own request, and the replies that it owes.
fn permissions(view: &WorldView<Mutex>, id: NodeId, server: &Server) -> Part {
    let list = |title: &str, chips: Vec<Chip>| {
        let none = chips.is_empty().then(|| Chip::plain("–"));
        let cells = chips.into_iter().chain(none).map(|chip| Part::cell(chip).small());
        Part::column()
            .named(format!("{title}-{}", view.name(id)))
            .with(Part::text(title))
            .with_all(cells)
    };
    let deferred = server.deferred.iter().map(|&to| Chip::held(view.name(to)).colour(colour(to)));
    Part::column()
        .with(list("asks", own_chip(server).into_iter().collect()))
        .with(list("defers", deferred.collect()))
}

fn process(view: &WorldView<Mutex>, past: &Past, id: NodeId) -> Part {
    let server = server(view, id);
    let fill = server.and_then(own_chip).map_or(Fill::Outlined, |chip| chip.fill);
    let chip = Chip::new(fill, "").colour(colour(id));
    if view.servers().count() > BOXES_MAX {
        return Part::node(id, server.and_then(own_chip).unwrap_or(chip));
    }
    let frame = Part::frame("").of(id).chip(chip).small();
    let Some(server) = server else { return frame };
    let heard = match server.want {
        Want::Nothing => "idle".into(),
        _ => format!("heard {}/{}", server.heard_from(), server.others()),
    };
    let state = match view.config().algorithm {
        Algorithm::Lamport => queue(view, past, id, server),
        _ => permissions(view, id, server),
    };
    frame.with(state).with(Part::text(heard).as_wide_as("heard"))
}

fn section(view: &WorldView<Mutex>, holders: &[NodeId]) -> Part {
    let holder = |&id: &NodeId| {
        Part::cell(Chip::settled(view.name(id)).colour(colour(id)).wrong_if(holders.len() > 1))
    };
    let free = holders.is_empty().then(|| Part::cell(Chip::plain("free")));
    let inside = Part::row().with_all(holders.iter().take(LISTED_MAX).map(holder)).with_all(free);
    Part::frame("Critical section").named(SECTION).with(inside)
}

/// An arrow to the critical section from a process that is inside or waiting.
fn claim(view: &WorldView<Mutex>, id: NodeId) -> Option<Connector> {
    let fill = own_chip(server(view, id)?)?.fill;
    let is_inside = fill == Fill::Settled;
    let arrow = Connector::new(id, SECTION, Chip::new(fill, "").colour(colour(id)));
    (is_inside || view.servers().count() <= BOXES_MAX).then(|| arrow.straight().bold_if(is_inside))
}

fn note(view: &WorldView<Mutex>, holders: &[NodeId]) -> Option<Note> {
    if let [a, b, ..] = *holders {
        let title = format!("{} are both inside", view.list([a, b]));
        let unaware = [(a, b), (b, a)].into_iter().find(|&(one, other)| {
            let queue = server(view, one).map_or(&[][..], |it| &it.queue);
            !queue.is_empty() && queue.iter().all(|stamp| stamp.node != other)
        });
        let text = unaware.map(|(one, other)| {
            format!("{} has not seen {}'s request.", view.name(one), view.name(other))
        });
        return Some(Note::new(SECTION, title, text.unwrap_or_default()).wrong_if(true));
    }
    let waiting = || {
        let servers = view.servers().filter_map(|id| Some((id, server(view, id)?)));
        servers.filter(|(_, it)| matches!(it.want, Want::Waiting(_)))
    };
    if let [holder] = *holders {
        let title = format!("{} is inside", view.name(holder));
        let text = match view.config().algorithm {
            Algorithm::Lamport => "It is first in its own queue.",
            _ => "Everyone has replied.",
        };
        let is_first = server(view, holder)?.queue.first().is_none_or(|it| it.node == holder);
        return (is_first && view.violations().is_empty()).then(|| Note::new(SECTION, title, text));
    }
    let (id, next) = waiting().min_by_key(|(_, it)| it.want.stamp())?;
    let down = next.lacks().into_iter().find(|&it| view.process(it).is_none());
    let text = down.map(|it| format!("{} is down.", view.name(it))).unwrap_or_default();
    let ahead = next.queue.first().map(|first| format!("{}'s release", view.name(first.node)));
    let title = format!("{} waits for {}", view.name(id), missing(view, next).or(ahead)?);
    Some(Note::new(SECTION, title, text))
}

pub(super) fn diagram(view: &WorldView<Mutex>, past: &Past) -> Diagram {
    let (holders, count) = (holders(view), view.servers().count());
    let kinds = [Kind::Request, Kind::Reply, Kind::Release].map(Kind::index);
    // The lanes always have room for the releases, because only one process leaves at a time.
    let (labelled, quiet) =
        if count <= LABELLED_MAX { (&kinds[..], &[][..]) } else { (&kinds[2..], &kinds[..]) };
    let processes = Part::row().flush().with_all(view.servers().map(|id| process(view, past, id)));
    let processes = if count == 2 { processes.spaced_for("release") } else { processes };
    let lead = Part::column().spaced_for("in").with(section(view, &holders)).with(processes);
    let mut figure = Figure::new("queues", lead)
        .arrows(view.servers().filter_map(|id| claim(view, id)))
        .notes(note(view, &holders))
        .linger(if count == 2 { 2 } else { 0 })
        .quiet(quiet.iter().copied());
    if count <= BOXES_MAX {
        let lane = |id| Lane::of(view, id).spans(past.spans(WANT, id));
        let lanes = Lanes::new("Waiting and entering", "").lanes(view.servers().map(lane));
        figure = figure.support(lanes.messages(labelled.iter().copied()));
    }
    Diagram::of(figure)
        .link(view.servers(), view.servers())
        .legend([
            Chip::pending("waiting"),
            Chip::settled("inside"),
            Chip::held("a request: timestamp and process"),
        ])
        .window(20)
}
