//! A view change as a sequence: what each replica has prepared, the votes for the next view, and
//! the new primary's proposals.

use super::super::certificate::{NewView, ViewChange};
use super::super::declare::{Invariant, State};
use super::super::message::{Kind, PrePrepare};
use super::super::replica::Replica;
use super::history::{LEFT_VIEW, Voters, entries};
use super::lanes::{Hop, Stage, add_due, at, head, heading, hops, quorum, station};
use super::{VIEW_CHANGE, View, replica, request_text};
use crate::kit::figure::{Figure, Note, Part};
use crate::kit::*;
use alloc::format;

/// A lane shows this many of the latest requests.
const REQUESTS_MAX: usize = 2;

fn replicas<'a>(view: &'a View) -> impl Iterator<Item = (NodeId, &'a Replica)> {
    view.servers().filter_map(|id| Some((id, replica(view, id)?)))
}

/// The highest view that a quorum of the running replicas is working in.
fn working_view(view: &View) -> Option<u64> {
    let active = || replicas(view).filter(|(_, it)| it.log.is_active).map(|(_, it)| it.log.view);
    let has_quorum =
        |number: &u64| active().filter(|it| it == number).count() >= view.config().quorum();
    active().filter(has_quorum).max()
}

/// Whether a view change is under way. A replica that has timed out alone counts only briefly.
pub fn is_under_way(view: &View, past: &Past) -> bool {
    let working = working_view(view);
    let is_recent = |id| {
        let since_us = entries(past, LEFT_VIEW, id).pop().map_or_default(|it| it.time_us);
        view.now_us() < since_us + view.config().view_timeout_us / 2
    };
    replicas(view)
        .filter(|(_, it)| !it.log.is_active)
        .any(|(id, it)| working.is_none_or(|working| it.log.view == working + 1 && is_recent(id)))
}

fn requests<'a>(
    pre_prepares: impl DoubleEndedIterator<Item = &'a PrePrepare>,
    fill: Fill,
    colour: u64,
) -> Part {
    let mut cells: Vec<Part> = (pre_prepares.rev().take(REQUESTS_MAX))
        .map(|it| {
            let chip = Chip::new(fill, request_text(it)).colour(it.view);
            Part::cell(chip).title(format!("#{}", it.sequence))
        })
        .collect();
    cells.reverse();
    cells.extend(cells.is_empty().then(|| Part::cell(Chip::outlined("none").colour(colour))));
    Part::flow().with_all(cells.into_iter().map(Part::small))
}

/// The new-view message that the primary of this view has made.
fn announced<'a>(view: &'a View, number: u64) -> Option<&'a NewView> {
    let primary = replica(view, view.config().primary(number))?;
    primary.log.new_view.as_deref().filter(|it| it.view == number)
}

/// Whose view-change messages a replica has for this view.
fn votes(replica: &Replica, id: NodeId, number: u64, hops: &[Hop]) -> Voters {
    let known = replica.view_changes.iter().filter(|it| it.view == number).map(|it| it.sender());
    let arrived = hops.iter().filter(|hop| hop.to == id && hop.stage == Stage::Arrived);
    let own = hops.iter().any(|hop| hop.from == id).then_some(id);
    Voters::of(known.chain(arrived.map(|hop| hop.from)).chain(own))
}

fn lane(view: &View, id: NodeId, number: u64, [changes, announcements]: [&[Hop]; 2]) -> [Part; 3] {
    let replica = replica(view, id);
    let sends = |hops: &[Hop]| hops.iter().any(|hop| hop.from == id).then_some(number);
    let new_view = replica.and_then(|it| it.log.new_view.as_ref()).filter(|it| it.view == number);
    let is_own = |change: &&Rc<ViewChange>| (change.sender(), change.view) == (id, number);
    let known = replica.iter().flat_map(|it| &it.view_changes);
    let own = known.chain(new_view.iter().flat_map(|it| &it.view_changes)).find(is_own);
    let proof = match (own, replica) {
        (Some(change), _) => {
            requests(change.prepared.iter().map(|it| &it.pre_prepare), Fill::Held, 0)
        }
        (None, Some(replica)) => {
            let all = replica.log.slots.iter().filter_map(|slot| slot.prepared.as_ref());
            let earlier = all.map(|it| &it.pre_prepare).filter(|it| it.view < number);
            requests(earlier, Fill::Held, 0)
        }
        (None, None) => Part::column(),
    };
    let voters = replica.map(|it| votes(it, id, number, changes)).unwrap_or_default();
    let done = (voters.count() >= view.config().quorum()).then_some(("quorum", Fill::Held));
    let card = quorum(view, Chip::default().colour(number), voters, done);
    let is_announced = announcements.iter().any(|hop| hop.to == id && hop.stage == Stage::Flying);
    let proposals = match (new_view, announced(view, number).filter(|_| is_announced)) {
        (Some(it), _) => requests(it.pre_prepares.iter(), Fill::Held, number),
        (_, Some(it)) => requests(it.pre_prepares.iter(), Fill::Pending, number),
        _ => Part::cell(Chip::plain("")).small().as_wide_as("none"),
    };
    [
        station(view, "proof", id, proof, sends(changes)),
        station(view, "votes", id, card, sends(announcements)),
        proposals.named(at(view, "log", id)),
    ]
}

fn note(view: &View, number: u64) -> Option<Note> {
    let (primary, needed) = (view.config().primary(number), view.config().quorum());
    let is_dropped =
        |it: &&Violation| it.check == Invariant::SurvivesViewChange.index() && it.epoch == number;
    if let Some(it) = view.violations().iter().find(is_dropped) {
        let title = format!("View {number} drops #{}", it.index);
        let place = at(view, "log", *it.nodes.first()?);
        return Some(Note::new(place, title, "It has already been executed.").wrong_if(true));
    }
    let title = format!("{} leads view {number}", view.name(primary));
    Some(match announced(view, number) {
        Some(it) if it.pre_prepares.is_empty() => {
            Note::new("new-view", title, "Nothing was prepared.")
        }
        Some(_) => Note::new("new-view", title, "What was prepared stays."),
        None => {
            let title = format!("{} needs {needed} votes", view.name(primary));
            Note::new(at(view, "votes", primary), title, format!("Then it leads view {number}."))
        }
    })
}

pub fn figure(view: &View, past: &Past) -> Figure {
    let servers: Vec<NodeId> = view.servers().collect();
    let views = || replicas(view).map(|(_, it)| it.log.view);
    // The view that most replicas are in or heading for, unless the first have just left it.
    let usual = views().max_by_key(|&one| (views().filter(|&it| it == one).count(), one));
    let usual = usual.unwrap_or(1);
    let number = if usual == 1 || views().any(|it| it == usual + 1) { usual + 1 } else { usual };
    let of_view = |kind| hops(view, past, kind, &servers, &|_, it, _| it == number);
    let (mut changes, mut announcements) = (of_view(Kind::ViewChange), of_view(Kind::NewView));
    for (id, replica) in replicas(view).filter(|(_, it)| it.log.view == number) {
        match replica.role() {
            State::ChangingView => add_due(&mut changes, view, Kind::ViewChange, id, ""),
            State::Primary => add_due(&mut announcements, view, Kind::NewView, id, ""),
            _ => {}
        }
    }
    let lanes = Part::sequence([
        Part::heading("prepared").subtitle(format!("before view {number}")),
        heading("view-change", &changes).chip(Chip::outlined("")),
        heading("new-view", &announcements).chip(Chip::outlined("")),
    ]);
    let lanes = servers.iter().fold(lanes, |lanes, &id| {
        lanes.lane(head(view, id), lane(view, id, number, [&changes, &announcements]))
    });
    Figure::new(VIEW_CHANGE, lanes)
        .arrows(changes.iter().map(|hop| hop.arrow(view, ["from-proof", "votes"], number, true)))
        .arrows(announcements.iter().map(|it| it.arrow(view, ["from-votes", "log"], number, true)))
        .notes(note(view, number))
}
