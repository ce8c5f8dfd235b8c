//! The figure of anti-entropy: two replicas' Merkle trees with the path of the descent marked, the
//! keys of the leaf at its end, and the bytes that the round has cost.

use super::super::check::comparisons::Comparison;
use super::super::merkle::Place;
use super::super::message::{Hashes, Kind};
use super::key_index::Keys;
use super::keys::DIFFERS;
use super::{ANTI_ENTROPY, View, client};
use crate::common::pictures::text::counted;
use crate::kit::figure::{
    Connector, Direction, Element, ElementKind, Figure, Note, Part, PartName,
};
use crate::kit::*;
use alloc::format;
use core::ops::RangeInclusive;

/// A tree of at most this depth is drawn in full.
const FULL_DEPTH_MAX: u8 = 3;
/// For a deeper tree, this many levels below the root are drawn, and then the end of the descent.
const TOP_DEPTH: u8 = 2;
/// How many of a round's latest hash messages are drawn between the trees.
const EXCHANGES_MAX: usize = 4;

pub(super) fn hashes_text(hashes: &Hashes) -> String {
    match (hashes.level, hashes.nodes.len()) {
        (0, 1) => "root hash".into(),
        (_, nodes) => counted(nodes, "hash"),
    }
}

/// The name of an invisible anchor at a replica's inner edge, where an arrow starts or ends. A
/// phone has no room for these, and shows only the latest message.
fn port_name(side: usize, at: usize) -> String {
    format!("port-{side}-{at}")
}

struct Round<'a> {
    view: &'a View<'a>,
    comparison: Option<&'a Comparison>,
    keys: Rc<Keys>,
    depth: u8,
    /// The leaf whose keys are listed.
    leaf: Place,
}

/// What a round has shown about one node of the trees.
struct Outcome {
    /// The first digits of each replica's hash, as far as they have been sent or compared.
    digits: [Option<String>; 2],
    differs: Option<bool>,
    is_wrong: bool,
}

impl Round<'_> {
    fn finding(&self, level: u8, index: u16) -> Option<Outcome> {
        let comparison = self.comparison?;
        let known = comparison.levels.get(usize::from(level))?;
        let place = Place { index, ..self.leaf };
        let position = known.sent.nodes.binary_search_by_key(&place, |it| it.0).ok()?;
        let (sent, own) =
            (known.sent.nodes[position].1, known.compared.as_ref().map(|it| it[position]));
        let mut digits =
            [Some(sent), own].map(|it| it.map(|it| format!("{:02x}{:02x}", it[0], it[1])));
        if comparison.servers[usize::from(level % 2)] != self.keys.servers[0] {
            digits.reverse();
        }
        Some(Outcome { digits, differs: own.map(|own| own != sent), is_wrong: known.is_wrong })
    }

    /// The ancestor of the listed leaf on this level.
    fn above_leaf(&self, level: u8) -> u16 {
        self.leaf.index >> (self.depth - level)
    }

    fn leaves_below(&self, level: u8, index: u16) -> RangeInclusive<Place> {
        let height = self.depth - level;
        let first = Place { index: index << height, ..self.leaf };
        first..=Place { index: first.index | ((1 << height) - 1), ..first }
    }

    /// Such as "n1-root", or "n1-2-3" for the fourth node on level 2.
    fn name(&self, side: usize, level: u8, index: u16) -> String {
        let server = self.view.name(self.keys.servers[side]);
        if level == 0 { format!("{server}-root") } else { format!("{server}-{level}-{index}") }
    }

    fn hash(&self, side: usize, level: u8, index: u16) -> Part {
        let finding = self.finding(level, index);
        let chip = match &finding {
            Some(Outcome { digits, differs, is_wrong }) if digits[side].is_some() => {
                let (fill, colour) = match differs {
                    Some(true) => (Fill::Settled, DIFFERS),
                    Some(false) => (Fill::Outlined, 0),
                    None => (Fill::Pending, 0),
                };
                let digits = digits[side].as_deref().unwrap_or_default();
                Chip::new(fill, digits).colour(colour).wrong_if(*is_wrong)
            }
            _ => Chip::outlined(if level == 0 { "root" } else { " " }),
        };
        let cell = Part::cell(chip).small().named(self.name(side, level, index));
        cell.marked_if(finding.is_some_and(|it| it.differs == Some(true)))
    }

    /// The deepest level that has been sent on the way to the listed leaf.
    fn deepest(&self) -> u8 {
        (0..=self.depth).rfind(|&it| self.finding(it, self.above_leaf(it)).is_some()).unwrap_or(0)
    }

    fn subtree(&self, side: usize, level: u8, index: u16) -> Part {
        let top = if self.depth <= FULL_DEPTH_MAX { self.depth } else { TOP_DEPTH };
        let (root, deepest) = (self.hash(side, level, index), self.deepest());
        let pair =
            |level: u8, parent: u16| [0, 1].map(|it| self.subtree(side, level, 2 * parent + it));
        let tree = if level < top {
            Part::tree(Direction::Column, root, pair(level + 1, index))
        } else if level == top && deepest > top && index == self.above_leaf(top) {
            let end = pair(deepest, self.above_leaf(deepest - 1));
            match usize::from(deepest - top - 1) {
                0 => Part::tree(Direction::Column, root, end),
                left_out => {
                    let chip = Chip::outlined(counted(left_out, "level")).colour(DIFFERS);
                    let between = Part::cell(chip).small().marked_if(true);
                    Part::tree(
                        Direction::Column,
                        root,
                        [Part::tree(Direction::Column, between, end)],
                    )
                }
            }
        } else {
            let keys = match self.depth <= FULL_DEPTH_MAX {
                true => self.keys.squares(side, self.leaves_below(level, index)),
                false => Part::text(counted(
                    self.keys.count_at(side, self.leaves_below(level, index)),
                    "key",
                )),
            };
            Part::tree(Direction::Column, root, [keys.optional()])
        };
        let is_equal = self.finding(level, index).is_some_and(|it| it.differs == Some(false));
        if is_equal { tree.chip(Chip::held("")) } else { tree }
    }

    fn box_name(&self, side: usize) -> String {
        format!("{}-leaf", self.view.name(self.keys.servers[side]))
    }

    fn replica(&self, side: usize) -> Part {
        let (id, keys) = (self.keys.servers[side], &self.keys);
        let frame =
            Part::frame("Replica").of(id).subtitle(counted(keys.replicas[side].keys.len(), "key"));
        if !self.view.config().uses_trees() {
            let list = keys.list(self.view, side, None).named(self.box_name(side));
            return frame.with(keys.block(side)).with(list);
        }
        let title = format!("Leaf {} of {}", self.leaf.index + 1, 1 << self.depth);
        let title = Part::heading(title)
            .subtitle(counted(keys.count_at(side, self.leaf..=self.leaf), "key"));
        let leaf = Part::frame("").small().named(self.box_name(side)).direction(Direction::Row);
        let leaf = leaf.with(title).with(keys.list(self.view, side, Some(self.leaf)));
        let port = |at| Part::cell(Chip::plain("")).small().named(port_name(side, at)).optional();
        let ports = Part::column().optional().spaced_for("root hash");
        let line = |mut parts: [Part; 2]| {
            parts.rotate_left(side);
            Part::flow().with_all(parts)
        };
        let tree = line([self.subtree(side, 0, 0), ports.with_all((0..EXCHANGES_MAX).map(port))]);
        frame.with(tree.flush()).with(line([leaf, port(EXCHANGES_MAX)]))
    }

    fn arrows(&self) -> Vec<Connector> {
        let Some(comparison) = self.comparison else { return Vec::new() };
        let (servers, mut arrows) = (self.keys.servers, Vec::new());
        let side_of = |turn: usize| usize::from(comparison.servers[turn % 2] != servers[0]);
        let sent = |turn: usize| {
            Some((turn, comparison.keys[turn]?))
                .filter(|it| it.1 > 0 || comparison.keys[1 - turn].is_none())
        };
        for (turn, keys) in [0, 1].into_iter().filter_map(sent) {
            let (from, label) =
                (side_of(turn), Chip::settled(counted(keys, "key")).colour(DIFFERS));
            let [start, end] = [from, 1 - from].map(|side| match self.view.config().uses_trees() {
                true => PartName::from(port_name(side, EXCHANGES_MAX)),
                false => PartName::from(servers[side]),
            });
            let arrow = Connector::new(start, end, label).named("keys").rate(keys as u64, 2_000);
            let kinds = [Kind::Leaves, Kind::Compare, Kind::Differ].map(Kind::index);
            arrows.push(arrow.carries(servers[from], servers[1 - from]).only(kinds));
        }
        let first = comparison.levels.len().saturating_sub(EXCHANGES_MAX);
        for (at, (turn, level)) in comparison.levels.iter().enumerate().skip(first).enumerate() {
            let (from, label) = (side_of(turn), Chip::outlined(hashes_text(&level.sent)));
            let [start, end] = [from, 1 - from].map(|side| port_name(side, at));
            let arrow = Connector::new(start, end, label);
            arrows.push(match level.compared {
                None => {
                    arrow.carries(servers[from], servers[1 - from]).only([Kind::Hashes.index()])
                }
                Some(_) => arrow,
            });
        }
        arrows
    }

    fn note(&self) -> Option<Note> {
        let differing = self.keys.differing;
        let key = format!("{}-key", self.view.name(self.keys.servers[1]));
        let is_equal = |it: &Outcome| it.differs == Some(false);
        let mut levels = (0..=self.depth).filter_map(|level| {
            let nodes = [self.above_leaf(level), self.above_leaf(level) ^ 1].into_iter();
            let found = nodes.filter_map(|it| Some((level, it, self.finding(level, it)?)));
            found.into_iter().find(|it| is_equal(&it.2))
        });
        let equal = levels.next().map(|(level, index, finding)| {
            let at = self.name(1, level, index);
            let keys = counted(self.keys.count_at(1, self.leaves_below(level, index)), "key");
            match finding.is_wrong && differing > 0 {
                true => Note::new(at, "Equal hashes, but the data differs", "").wrong_if(true),
                false => {
                    Note::new(at, "Equal: never opened", format!("One hash rules out {keys}."))
                }
            }
        });
        let is_early = self.comparison.is_none() && self.view.config().uses_trees();
        let only =
            (differing == 1 && !is_early).then(|| Note::new(key, "The one key that differs", ""));
        equal.or(only)
    }
}

/// The leaf to list. On the deepest level with differing nodes, this is the subject key's leaf if
/// it is below one of them, and otherwise the first leaf below the first of them.
fn followed_leaf(comparison: Option<&Comparison>, keys: &Keys, depth: u8) -> Place {
    let subject = keys.subject.as_ref().map(|it| it.place);
    let levels = comparison.into_iter().flat_map(|it| it.levels.iter().rev());
    let mut ends = levels.filter(|it| it.sent.depth == depth).filter_map(|level| {
        let shift = depth - level.sent.level;
        let nodes = level.sent.nodes.iter().zip(level.compared.as_ref()?);
        let differing = nodes.filter(|(sent, own)| sent.1 != **own).map(|(sent, _)| sent.0);
        let above = subject.map(|it| Place { index: it.index >> shift, ..it });
        match differing.clone().any(|it| Some(it) == above) {
            true => subject,
            false => differing.map(|it| Place { index: it.index << shift, ..it }).next(),
        }
    });
    ends.next().or(subject).unwrap_or(Place { range: 0, index: 0 })
}

pub(super) fn diagram(view: &View) -> Diagram {
    let (comparison, depth) = (view.checker().comparisons.shown(), view.config().tree_depth);
    let [a, b] = comparison.map_or([0, 1 % view.kernel().servers].map(NodeId), |it| it.servers);
    let keys = Keys::of(view, [a.min(b), a.max(b)]);
    let round =
        Round { view, comparison, leaf: followed_leaf(comparison, &keys, depth), keys, depth };
    let replicas = (0..if a == b { 1 } else { 2 }).map(|side| round.replica(side));
    // Hide idle clients during anti-entropy to save space.
    let is_idle =
        |id: &NodeId| comparison.is_some() && client(view, *id).is_some_and(|it| it.open.is_none());
    let clients = view.clients().filter(|id| !is_idle(id));
    let clients: Vec<Part> = clients.map(|id| Part::node(id, Chip::outlined("")).small()).collect();
    let lead = Part::flow()
        .with_all((!clients.is_empty()).then(|| Part::across().with_all(clients)))
        .with(Part::flow().spaced_for("root hash").with_all(replicas));
    let is_skipped = |it: &Element| it.kind == ElementKind::Tree && it.chip.fill == Fill::Held;
    let figure = Figure::new(ANTI_ENTROPY, lead)
        .hide(view.clients().filter(is_idle))
        .arrows(round.arrows())
        .notes(round.note())
        .quiet([Kind::Put, Kind::Written, Kind::Taken].map(Kind::index))
        .linger(if comparison.is_some() { 0 } else { 2 })
        .support(round.keys.traffic(comparison));
    let skipped = figure.parts.iter().any(is_skipped).then(|| Chip::held("skipped"));
    Diagram::of(figure).legend([Chip::settled("differs").colour(DIFFERS)]).legend(skipped)
}
