//! The figure of the ring: each server with its versions of the latest key and its hints, and the
//! clients beside their coordinators.

use super::super::declare::Invariant;
use super::super::message::Kind;
use super::history::{self, Held};
use super::{RING, View, brief, colour_of, homes, operations, server};
use crate::common::pictures::operations::{latest, latest_key, recent};
use crate::common::pictures::violations::violation_of;
use crate::kit::figure::{Connector, Figure, Note, Part};
use crate::kit::*;
use alloc::format;

/// With more servers than this, they are round nodes instead of boxes.
const BOXES_MAX: usize = 6;
const SIBLINGS_MAX: usize = 3;

struct Holder {
    id: NodeId,
    held: Vec<Held>,
    replaced: Vec<Held>,
    is_home: bool,
    /// The replicas for which it keeps the key.
    hints: Vec<NodeId>,
}

impl Holder {
    fn of(view: &View, past: &Past, id: NodeId, key: &Text) -> Holder {
        let [held, replaced] = history::versions(view, past, id, key);
        let hints = server(view, id).into_iter().flat_map(|server| &server.hints);
        let hints = hints.filter(|hint| hint.key == *key).map(|hint| hint.home).collect();
        let is_home = key.is_empty() || homes(view, key).any(|home| home == id);
        Holder { id, held, replaced, is_home, hints }
    }

    fn part(&self, view: &View, key: &Text) -> Part {
        let (name, servers) = (view.name(self.id), view.servers().count());
        let chip = |value: &str| Chip::held(brief(value)).colour(colour_of(value));
        if servers > BOXES_MAX {
            let value = self.held.iter().map(|it| &*it.0).collect::<Vec<_>>().join(" | ");
            let chip = if value.is_empty() { Chip::outlined("") } else { chip(&value) };
            return Part::node(self.id, chip).marked_if(self.is_home);
        }
        // Show version vectors only for siblings and for longer values, not for plain counters.
        let is_short = |value: &str| key.len() + value.len() <= 4;
        let cell = |(value, vector): &Held| match is_short(value) && self.held.len() == 1 {
            true => Part::cell(Chip::held(format!("{key} = {value}")).colour(colour_of(value))),
            false => Part::cell(chip(value)).subtitle(vector),
        };
        let replaced = self.replaced.iter().take(2);
        let replaced = replaced.map(|it| Part::cell(chip(&it.0)).small().struck_if(true));
        let more = self.held.len().saturating_sub(SIBLINGS_MAX);
        let values = Part::row()
            .named(format!("{name}-values"))
            .with_all((!self.replaced.is_empty()).then(|| Part::column().with_all(replaced)))
            .with_all(self.held.iter().take(SIBLINGS_MAX).map(cell))
            .with_all((more > 0).then(|| Part::text(format!("+{more}"))))
            .with_all(self.held.is_empty().then(|| Chip::plain("empty")));
        let hint = (!self.hints.is_empty()).then(|| {
            let chip = Chip::pending(format!("hint: {}", view.list(self.hints.iter().copied())));
            Part::cell(chip).small().named(format!("{name}-hint"))
        });
        let role = match self.is_home {
            true => "Replica",
            false if hint.is_some() => "Stand-in",
            false => "Server",
        };
        Part::frame(role).of(self.id).small().marked_if(self.is_home).with(values).with_all(hint)
    }
}

fn client(view: &View, id: NodeId) -> Part {
    let frame = Part::frame("Client").of(id).small();
    let Some(operation) = latest(view, id).next() else {
        return frame;
    };
    let result = Part::cell(operations::result(view, operation)).small();
    let result = result.named(format!("{}-result", view.name(id)));
    frame.with(Part::across().with(Part::text(brief(&operation.request))).with(result))
}

/// The clients before and after the ring, so that each is near the server that it starts with.
fn client_sides(view: &View) -> [Vec<NodeId>; 2] {
    let (servers, mut sides) = (view.kernel().servers, [Vec::new(), Vec::new()]);
    for (index, id) in view.clients().enumerate() {
        let first = view.config().first_servers.get(index).copied().flatten();
        let is_after = first.is_some_and(|it| (1..=servers / 2).contains(&it.0));
        sides[usize::from(is_after)].push(id);
    }
    sides
}

fn clients(view: &View, ids: Vec<NodeId>) -> Option<Part> {
    (!ids.is_empty()).then(|| Part::across().with_all(ids.iter().map(|&id| client(view, id))))
}

fn ring(view: &View, holders: &[Holder], key: &Text) -> Part {
    let spaced = |part: Part, holders: &[&Holder]| {
        part.spaced_for("store 1").with_all(holders.iter().map(|it| it.part(view, key)))
    };
    let servers = match holders.iter().collect::<Vec<_>>()[..] {
        ref few @ ([_] | [_, _]) => spaced(Part::flow(), few),
        // A square is narrower than a diamond.
        [a, b, c, d] => spaced(Part::column(), &[])
            .with(spaced(Part::row(), &[a, b]))
            .with(spaced(Part::row(), &[d, c])),
        ref many => spaced(Part::ring(), many),
    };
    let [before, after] = client_sides(view).map(|ids| clients(view, ids));
    Part::flow().spaced_for("put x 1").with_all(before).with(servers).with_all(after)
}

/// The layout during a partition: each side has its servers, with its clients on the outside.
fn sides(view: &View, holders: &[Holder], key: &Text) -> Part {
    let group_of = |id: NodeId| view.kernel().links.groups.get(id.index()).copied().unwrap_or(0);
    let mut groups = Vec::new();
    for group in view.servers().chain(view.clients()).map(group_of) {
        if !groups.contains(&group) {
            groups.push(group);
        }
    }
    let side = |(index, &group): (usize, &_)| {
        let own = holders.iter().filter(|it| group_of(it.id) == group);
        let servers = Part::across().with_all(own.map(|it| it.part(view, key)));
        let ids = view.clients().filter(|&id| group_of(id) == group).collect();
        let mut parts = [clients(view, ids), Some(servers)];
        parts.rotate_left(index.min(1));
        Part::flow().spaced_for("put x 1").with_all(parts.into_iter().flatten())
    };
    Part::flow().spaced_for("store 1").with_all(groups.iter().enumerate().map(side))
}

fn violation(view: &View, holders: &[Holder], key: &Text) -> Option<Note> {
    if let Some(violation) = violation_of(view, Invariant::Handoff) {
        let note = Note::new(
            *violation.nodes.first()?,
            "Hint deleted too early",
            "The replica does not have the write.",
        );
        return Some(note.wrong_if(true));
    }
    if let Some(violation) = violation_of(view, Invariant::Survives) {
        let Evidence { keys, values, .. } = view.evidence(violation);
        let lost = values.first().filter(|_| keys.iter().any(|it| **it == **key))?;
        let mut replaced =
            holders.iter().flat_map(|it| it.replaced.iter().map(move |old| (it.id, &old.0)));
        let (id, value) = replaced.find(|(_, value)| value.as_str() == lost)?;
        let title = format!("{} is lost", brief(value));
        return Some(Note::new(id, title, "Its write was acknowledged.").wrong_if(true));
    }
    let read = recent(view).find(|it| operations::is_wrong(view, it))?;
    let is_shown = latest(view, read.id.client).next()?.id == read.id;
    let at = format!("{}-result", view.name(read.id.client));
    Some(match is_shown {
        true => operations::note(view, read, at),
        false => {
            let title = format!("Stale read at {}", duration_text(read.returned_us?));
            Note::new(read.id.client, title, "").wrong_if(true)
        }
    })
}

/// Points out siblings, or a replica that lacks a write which has finished.
fn remark(view: &View, holders: &[Holder]) -> Option<Note> {
    if let Some(holder) = holders.iter().find(|it| it.held.len() > 1) {
        return Some(Note::new(holder.id, "Siblings", "Neither write has seen the other."));
    }
    let write = recent(view).find(|it| !operations::is_read(view, it))?;
    let written = operations::value(view, write);
    let lacks = |it: &&Holder| {
        it.is_home && it.held.iter().all(|(value, _)| written.as_deref() != Some(value))
    };
    let is_shown = crate::common::pictures::operations::key(view, write) == latest_key(view);
    let stale = holders.iter().find(lacks).filter(|_| is_shown && write.returned_us.is_some())?;
    Some(Note::new(stale.id, "Missed the write", ""))
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let key = latest_key(view).unwrap_or_else(|| "".into());
    let holders: Vec<Holder> = view.servers().map(|id| Holder::of(view, past, id, &key)).collect();
    let groups = &view.kernel().links.groups;
    let is_split = groups.iter().any(|&group| group > 1);
    let lead = if is_split { sides(view, &holders, &key) } else { ring(view, &holders, &key) };
    let handoffs = holders.iter().flat_map(|holder| {
        let arrow = |&home: &NodeId| {
            let arrow = Connector::new(holder.id, home, Chip::pending("hand off"));
            arrow.carries(holder.id, home).only([Kind::Store.index()])
        };
        holder.hints.iter().take(usize::from(!is_split)).map(arrow)
    });
    let figure = Figure::new(RING, lead)
        .arrows(handoffs)
        .notes(violation(view, &holders, &key).or_else(|| remark(view, &holders)))
        .quiet(
            [Kind::Put, Kind::Get, Kind::Taken, Kind::Fetch, Kind::Compare, Kind::Differ]
                .map(Kind::index),
        )
        .quiet(is_split.then_some(Kind::Have.index()))
        .linger(if is_split { 0 } else { 1 })
        .support(operations::history(view));
    Diagram::of(figure).legend([
        Chip::held("stored"),
        Chip::settled("complete"),
        Chip::pending("not finished"),
    ])
}
