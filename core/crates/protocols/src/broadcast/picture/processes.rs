//! What each process holds back and has delivered, and what is remarkable about the order.

use super::super::{Broadcast, Delivered, Order, Server};
use super::{BOXES_MAX, ENTRIES_MAX, HOLDING, WRONG, delivered, server, stamped};
use crate::kit::figure::{Note, Part};
use crate::kit::*;
use alloc::format;

type View<'a> = WorldView<'a, Broadcast>;

/// A process shows this many of its latest deliveries, and of the first messages that it holds back.
const DELIVERED_MAX: usize = 3;
const HELD_MAX: usize = 2;
/// Orders are compared over this many of the latest deliveries.
const COMPARED_MAX: usize = 8;

fn name(view: &View, list: &str, id: NodeId) -> String {
    format!("{list}-{}", view.name(id))
}

/// A process's latest deliveries, each with its position from 1.
fn latest<'a>(view: &'a View, id: NodeId, count: usize) -> Vec<(i64, &'a Delivered)> {
    let Some(Server { group, .. }) = server(view, id) else { return Vec::new() };
    let skipped = group.delivered.len().saturating_sub(count);
    (skipped as i64 + 1..).zip(group.delivered.iter_from(skipped)).collect()
}

/// The local vector or timestamps that decide whether a message can be delivered.
fn knowledge(view: &View, Server { group, .. }: &Server) -> String {
    let entries = |entry: &dyn Fn(NodeId) -> u64| {
        view.servers().map(|of| entry(of).to_string()).collect::<Vec<_>>().join(", ")
    };
    match view.config().order {
        _ if view.servers().count() > ENTRIES_MAX => String::new(),
        Order::Total => format!("heard {}", entries(&|of| group.latest_time(of))),
        Order::Causal => format!("[{}]", entries(&|of| group.vector()[of.index()])),
        _ => String::new(),
    }
}

pub fn part(view: &View, past: &Past, id: NodeId) -> Part {
    let frame = Part::frame("").small().named(name(view, "process", id));
    let Some(server) = server(view, id) else { return frame.subtitle("down") };
    let list = |list: &str, title: &str, cells: Vec<Chip>| {
        let none = cells.is_empty().then(|| Chip::plain("–"));
        let cells = cells.into_iter().chain(none).map(|chip| Part::cell(chip).small());
        let cells = Part::flow().named(name(view, list, id)).with_all(cells);
        Part::flow().with(Part::text(title)).with(cells)
    };
    let order = view.config().order;
    let held = server.group.held().take(HELD_MAX);
    let held = held.map(|(from, number, post)| stamped(order, Fill::Pending, from, number, post));
    let wrong = past.samples(WRONG, id);
    let done = latest(view, id, DELIVERED_MAX).into_iter();
    let done =
        done.map(|(ordinal, one)| delivered(one).wrong_if(wrong.iter().any(|it| it.1 == ordinal)));
    let held: Vec<Chip> = held.collect();
    // The weaker orders rarely use the queue, so omit it to leave space for the lanes on a phone.
    let has_queue = matches!(order, Order::Causal | Order::Total)
        || !held.is_empty()
        || view.servers().take(BOXES_MAX).any(|id| !past.spans(HOLDING, id).is_empty());
    frame
        .flush()
        .subtitle(knowledge(view, server))
        .with_all(has_queue.then(|| list("held", "holds back", held)))
        .with(list("delivered", "delivered", done.collect()))
}

/// What the first message that a process holds back is waiting for.
fn obstacle(view: &View, id: NodeId) -> Option<Note> {
    let group = &server(view, id)?.group;
    let (post, lacks) = (group.held().next()?.2, group.held_back()?.lacks);
    let text = match lacks[..] {
        [] => return None,
        [(node, number), ..] if view.config().order != Order::Total => {
            format!("It needs #{number} from {}.", view.name(node))
        }
        [_] | [_, _] => {
            format!("It needs a timestamp from {}.", view.list(lacks.iter().map(|it| it.0)))
        }
        _ => format!("It needs {} more timestamps.", lacks.len()),
    };
    Some(Note::new(name(view, "process", id), format!("“{}” must wait", post.text), text))
}

fn position(list: &[(i64, &Delivered)], one: &Delivered) -> Option<usize> {
    list.iter().position(|(_, it)| (it.origin, &it.text) == (one.origin, &one.text))
}

/// A note on a message that was delivered before one of its causes.
fn overtaking(view: &View, past: &Past, id: NodeId) -> Option<Note> {
    let own = latest(view, id, COMPARED_MAX);
    let is_whole = own.first().is_some_and(|(ordinal, _)| *ordinal == 1);
    let shown = own.iter().enumerate().rev().take(DELIVERED_MAX);
    shown.filter(|_| view.config().order != Order::Total).find_map(|(at, &(ordinal, effect))| {
        let seen = latest(view, effect.origin, COMPARED_MAX);
        let is_late = |it: &&(i64, &Delivered)| position(&own, it.1).map_or(is_whole, |it| it > at);
        let (_, cause) = seen[..position(&seen, effect)?].iter().rfind(is_late)?;
        let title = format!("“{}” overtakes “{}”", effect.text, cause.text);
        let verb = if cause.origin == effect.origin { "sent" } else { "seen" };
        let text = format!("{} had {verb} “{}” first.", view.name(effect.origin), cause.text);
        let is_wrong = past.samples(WRONG, id).iter().any(|it| it.1 == ordinal);
        Some(Note::new(name(view, "process", id), title, text).wrong_if(is_wrong))
    })
}

/// Two processes that have delivered different messages at the same position.
fn disagreement(view: &View, a: NodeId, b: NodeId) -> Option<Note> {
    let is_total = view.config().order == Order::Total;
    let (these, those) = (latest(view, a, DELIVERED_MAX), latest(view, b, DELIVERED_MAX));
    let (one, other) = these.iter().find_map(|&(ordinal, one)| {
        let (_, other) =
            those.iter().find(|it| it.0 == ordinal && position(&[**it], one).is_none())?;
        let are_swapped = position(&those, one).is_some() && position(&these, other).is_some();
        (is_total || are_swapped).then_some((one, *other))
    })?;
    let [first, second] = [a, b].map(|id| view.name(id));
    let text = format!("{first} has “{}” first, {second} “{}”.", one.text, other.text);
    let note = Note::new(name(view, "process", b), "Two different orders", text);
    Some(note.wrong_if(is_total && !view.violations().is_empty()))
}

/// A delivery that has violated a check in some other way.
fn violation(view: &View, past: &Past, id: NodeId) -> Option<Note> {
    let (time_us, _) = past.samples(WRONG, id).pop()?;
    let violation = view.violations().iter().find(|it| it.time_us == time_us)?;
    Some(
        Note::new(name(view, "process", id), "A wrong delivery", &violation.statement)
            .wrong_if(true),
    )
}

/// The most important note about these processes.
pub fn note(view: &View, past: &Past, shown: &[NodeId]) -> Option<Note> {
    let ids = || shown.iter().copied();
    let mut pairs = ids().flat_map(|b| ids().filter(move |a| *a < b).map(move |a| (a, b)));
    (ids().find_map(|id| overtaking(view, past, id)))
        .or_else(|| pairs.find_map(|(a, b)| disagreement(view, a, b)))
        .or_else(|| ids().find_map(|id| violation(view, past, id)))
        .or_else(|| ids().rev().find_map(|id| obstacle(view, id)))
}
