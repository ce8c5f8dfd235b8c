//! What all three figures are made of: a lane for each node, tallies, and the arrows between lanes.

use super::super::declare::State;
use super::super::message::Kind;
use super::history::{LOST, Voters, entries, track_of};
use super::{View, label, replica};
use crate::common::parts::traitor;
use crate::kit::figure::{Connector, Part};
use crate::kit::*;
use alloc::format;

/// With more replicas than this, a tally has no room for a dot for each.
const DOTS_MAX: u16 = 5;

/// How far a message has come. A later stage hides an earlier one on the same link.
#[derive(Clone, Copy, PartialEq, PartialOrd)]
pub enum Stage {
    Lost,
    Flying,
    Arrived,
}

/// A message from one lane to another.
pub struct Hop {
    pub kind: Kind,
    pub from: NodeId,
    pub to: NodeId,
    pub stage: Stage,
    /// When it ended, or else the present.
    pub time_us: u64,
    pub text: String,
}

/// The messages of one kind to these nodes, at most one for each link. `is_wanted` is given a
/// message's sender, view and number.
pub fn hops(
    view: &View,
    past: &Past,
    kind: Kind,
    receivers: &[NodeId],
    is_wanted: &dyn Fn(NodeId, u64, u64) -> bool,
) -> Vec<Hop> {
    let mut hops: Vec<Hop> = Vec::new();
    let mut add = |from, to, stage, time_us, text| {
        let hop = Hop { kind, from, to, stage, time_us, text };
        match hops.iter_mut().find(|known| (known.from, known.to) == (from, to)) {
            Some(known) if known.stage < stage => *known = hop,
            Some(_) => {}
            None => hops.push(hop),
        }
    };
    for &to in receivers {
        for entry in entries(past, track_of(kind), to) {
            let from = NodeId((entry.detail % LOST) as u16);
            let stage = if entry.detail < LOST { Stage::Arrived } else { Stage::Lost };
            if is_wanted(from, entry.view, entry.number) {
                add(from, to, stage, entry.time_us, entry.text);
            }
        }
    }
    for (flight, message) in view.flights().filter(|(_, message)| Kind::of(message) == kind) {
        if receivers.contains(&flight.to)
            && is_wanted(flight.from, message.epoch(), message.number())
        {
            let text = label(message).map(|chip| chip.text).unwrap_or_default();
            add(flight.from, flight.to, Stage::Flying, view.now_us(), text);
        }
    }
    hops
}

/// Adds the multicast of a loyal replica that has taken its step, but whose messages still wait for
/// its disk.
pub fn add_due(hops: &mut Vec<Hop>, view: &View, kind: Kind, from: NodeId, text: &str) {
    let is_loyal = !view.checker().traitors.contains(&from);
    if is_loyal && view.is_running(from) && hops.iter().all(|hop| hop.from != from) {
        let others = view.servers().filter(|&to| to != from);
        hops.extend(others.map(|to| Hop::due(view, kind, (from, to), text)));
    }
}

/// The name of a lane's part in one column, such as `prepared-n2`.
pub fn at(view: &View, column: &str, node: NodeId) -> String {
    format!("{column}-{}", view.name(node))
}

impl Hop {
    /// A message that is about to leave.
    pub fn due(view: &View, kind: Kind, (from, to): (NodeId, NodeId), text: &str) -> Hop {
        Hop { kind, from, to, stage: Stage::Flying, time_us: view.now_us(), text: text.into() }
    }

    /// Its arrow between two columns, which is grey if it arrived but did not count.
    pub fn arrow(&self, view: &View, columns: [&str; 2], colour: u64, counts: bool) -> Connector {
        let line = match self.stage {
            Stage::Lost => Chip::faulty(""),
            Stage::Flying => Chip::pending("").colour(colour),
            Stage::Arrived => Chip::outlined("").colour(if counts { colour } else { 0 }),
        };
        let (from, to) = (at(view, columns[0], self.from), at(view, columns[1], self.to));
        let arrow = Connector::new(from, to, line).straight();
        match self.stage {
            Stage::Lost => arrow.line(),
            Stage::Flying => arrow.carries(self.from, self.to).only([self.kind.index()]),
            Stage::Arrived => arrow,
        }
    }
}

/// The heading of a phase, with the number of its messages.
pub fn heading(title: &str, hops: &[Hop]) -> Part {
    let count = match hops.len() {
        0 => "none yet".into(),
        1 => "1 message".into(),
        count => format!("{count} messages"),
    };
    Part::heading(title).subtitle(count).named(title)
}

/// The start of a node's lane.
pub fn head(view: &View, id: NodeId) -> Part {
    let is_traitor = view.checker().traitors.contains(&id);
    let Some(replica) = replica(view, id) else {
        return match is_traitor {
            true => traitor::part(id),
            false if view.clients().any(|it| it == id) => {
                Part::node(id, Chip::outlined("")).subtitle("client")
            }
            false => Part::node(id, Chip::outlined("")),
        };
    };
    let (fill, role) = match replica.role() {
        State::Primary => (Fill::Settled, "primary"),
        State::ChangingView => (Fill::Pending, "waiting"),
        _ => (Fill::Held, "backup"),
    };
    match is_traitor {
        true => traitor::part(id).subtitle(role),
        false => Part::node(id, Chip::new(fill, "").colour(replica.log.view)).subtitle(role),
    }
}

/// Where arrows start or end on a lane. It is invisible until the node has come this far.
pub fn dot(view: &View, column: &str, id: NodeId, colour: Option<u64>) -> Part {
    colour
        .map_or_else(|| Part::cell(Chip::plain("")).small(), Part::dot)
        .named(at(view, column, id))
}

/// A card that shows whose votes a node has counted. A phone has room only for its title.
pub fn tally(view: &View, chip: Chip, title: &str, voters: Voters) -> Part {
    let vote = |id: NodeId| {
        let dot = match voters.has(id) {
            true => Chip::settled(id.0 + 1).colour(chip.colour),
            false => Chip::outlined(id.0 + 1),
        };
        Part::cell(dot).small().round()
    };
    let has_room = view.kernel().servers <= DOTS_MAX;
    let dots = has_room.then(|| Part::row().optional().with_all(view.servers().map(vote)));
    Part::frame(title).small().with_all(dots).chip(chip)
}

/// A tally on the way to a quorum, which gets this word and fill once it is complete.
pub fn quorum(view: &View, chip: Chip, voters: Voters, done: Option<(&str, Fill)>) -> Part {
    let count = format!("{}/{}", voters.count(), view.kernel().servers);
    let Some((word, fill)) = done else {
        let colour = if voters.count() == 0 { 0 } else { chip.colour };
        return tally(view, Chip::pending("").colour(colour), &count, voters);
    };
    let chip = Chip::new(fill, "").colour(chip.colour).wrong_if(chip.is_wrong);
    // The votes are gone if a checkpoint discarded them in the step that completed them.
    let count = if voters.count() == 0 { "quorum" } else { &count };
    tally(view, chip, count, voters).subtitle(word)
}

/// A part where arrows end, followed by the point where the next ones start.
pub fn station(view: &View, column: &str, id: NodeId, part: Part, sends: Option<u64>) -> Part {
    let start = dot(view, &format!("from-{column}"), id, sends);
    Part::flow().with(part.named(at(view, column, id)).small()).with(start)
}
