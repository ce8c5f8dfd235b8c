//! The keys that two replicas share, as the figure of anti-entropy shows them.

use super::super::check::comparisons::Comparison;
use super::super::merkle::Place;
use super::super::server::is_loaded;
use super::{View, brief, count, server};
use crate::kit::figure::Part;
use crate::kit::*;
use alloc::format;

/// Hashes and keys that differ have this colour.
pub(super) const DIFFERS: u64 = 2;
/// More keys than this are counted instead of drawn as squares.
const SQUARES_MAX: usize = 16;
/// A leaf lists so many keys.
const LISTED_MAX: usize = 4;
/// Without a tree, all keys are drawn as at most so many squares.
const BLOCK_MAX: usize = 100;

pub(super) struct Key<'a> {
    name: &'a Text,
    /// Its leaf.
    pub place: Place,
    /// Which of the two replicas have it.
    is_at: [bool; 2],
    pub differs: bool,
}

pub(super) struct Keys<'a> {
    pub servers: [NodeId; 2],
    pub all: Vec<Key<'a>>,
    /// The size of these keys at whichever replica has more.
    bytes: u64,
}

impl<'a> Keys<'a> {
    pub(super) fn of(view: &'a View, servers: [NodeId; 2]) -> Keys<'a> {
        let (running, depth) = (servers.map(|id| server(view, id)), view.config().tree_depth);
        let (mut all, mut bytes) = (Vec::new(), [0; 2]);
        for (side, own) in running.iter().enumerate() {
            let Some(own) = own else { continue };
            let roots = own.trees.shared_roots(servers);
            for (name, kept) in own.store.iter() {
                let other = running[1 - side].and_then(|other| other.store.get(name));
                if side == 1 && other.is_some() {
                    bytes[side] += (name.len() + kept.object.bytes()) as u64;
                    continue;
                }
                let place = own.trees.place_of(name, depth);
                if roots.iter().any(|root| root.range == place.range) {
                    bytes[side] += (name.len() + kept.object.bytes()) as u64;
                    let is_at = [side == 0, side == 1 || other.is_some()];
                    let differs = other.is_none_or(|other| other.object != kept.object);
                    all.push(Key { name, place, is_at, differs });
                }
            }
        }
        Keys { servers, all, bytes: bytes[0].max(bytes[1]) }
    }

    /// The key that the figure is about: one that differs, or else one that a client has written.
    pub(super) fn subject(&self) -> Option<&Key<'a>> {
        self.all.iter().min_by_key(|it| (!it.differs, is_loaded(it.name)))
    }

    pub(super) fn count_at(&self, side: usize, is_inside: impl Fn(Place) -> bool) -> usize {
        self.all.iter().filter(|it| it.is_at[side] && is_inside(it.place)).count()
    }

    /// A square for each of a replica's keys in some leaves, or their number.
    pub(super) fn squares(&self, side: usize, is_inside: impl Fn(Place) -> bool) -> Part {
        let own = self.all.iter().filter(|it| it.is_at[side] && is_inside(it.place));
        let differing: Vec<bool> = own.map(|it| it.differs).collect();
        match differing.len() {
            ..=SQUARES_MAX => Part::grid(4).with_all(differing.into_iter().map(square)),
            keys => Part::text(count(keys, "key")),
        }
    }

    /// All of a replica's keys as a block of squares, each of which may stand for several.
    pub(super) fn block(&self, side: usize) -> Part {
        let own: Vec<&Key> = self.all.iter().filter(|it| it.is_at[side]).collect();
        let each = (self.all.len() / BLOCK_MAX).max(1);
        let squares = own.chunks(each).map(|keys| square(keys.iter().any(|it| it.differs)));
        let legend = Part::text(format!("each square is {}", count(each, "key")));
        Part::column().with(Part::grid(20).with_all(squares)).with(legend)
    }

    /// Some of the keys in some leaves by name, with the subject last.
    pub(super) fn list(&self, view: &View, side: usize, is_inside: impl Fn(Place) -> bool) -> Part {
        let id = self.servers[side];
        let subject = self.subject().filter(|it| is_inside(it.place));
        let is_other = |it: &&Key| subject.is_none_or(|subject| subject.name != it.name);
        let others = self.all.iter().filter(|it| it.is_at[side] && is_inside(it.place));
        let others: Vec<&Key> = others.filter(is_other).collect();
        let cell = |it: &&Key| Part::cell(Chip::outlined(brief(it.name))).small().optional();
        let more = others.len().saturating_sub(LISTED_MAX);
        let subject = subject.map(|Key { name, differs, .. }| {
            let chip = match server(view, id).and_then(|it| it.store.get(*name)) {
                Some(kept) => {
                    let fill = if *differs { Fill::Settled } else { Fill::Outlined };
                    Chip::new(fill, brief(&format!("{name} = {}", kept.object.short())))
                }
                None => Chip::pending(brief(&format!("no {name}"))),
            };
            let colour = if *differs { DIFFERS } else { 0 };
            Part::cell(chip.colour(colour)).named(format!("{}-key", view.name(id)))
        });
        Part::row()
            .with_all(others.iter().take(LISTED_MAX).map(cell))
            .with_all((more > 0).then(|| Part::text(format!("+{more}")).optional()))
            .with_all(subject)
    }

    /// Compares what a round has sent with the size of all keys.
    pub(super) fn traffic(&self, comparison: Option<&Comparison>) -> Gauge {
        const TITLE: &str = "Sent";
        let Some(comparison) = comparison else { return Gauge::new(TITLE, "nothing yet") };
        let [for_hashes, for_keys] = comparison.bytes;
        let hashes = comparison.levels.iter().map(|level| level.sent.nodes.len()).sum();
        let keys = count(comparison.keys.iter().flatten().sum(), "key");
        let (sent, stored) = (bytes_text(for_hashes + for_keys), bytes_text(self.bytes));
        let label = if hashes == 0 { keys } else { format!("{}, {keys}", count(hashes, "hash")) };
        Gauge::new(TITLE, label)
            .part(for_hashes, Chip::held("hashes"), "")
            .part(for_keys, Chip::held("keys").colour(DIFFERS), "")
            .total(self.bytes, Chip::plain(format!("{sent} sent, {stored} stored")))
    }
}

fn square(differs: bool) -> Part {
    Part::cell(if differs { Chip::settled("").colour(DIFFERS) } else { Chip::outlined("") }).small()
}

fn bytes_text(bytes: u64) -> String {
    if bytes < 1_000 {
        format!("{bytes} B")
    } else {
        format!("{}.{} kB", bytes / 1_000, bytes / 100 % 10)
    }
}
