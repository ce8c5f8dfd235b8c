//! The keys that two replicas share, as the figure of anti-entropy shows them.

use super::super::check::comparisons::Comparison;
use super::super::merkle::Place;
use super::key_index::{Key, Keys};
use super::{View, brief, server};
use crate::common::pictures::text::counted;
use crate::kit::figure::Part;
use crate::kit::*;
use alloc::format;
use core::ops::RangeInclusive;

/// Hashes and keys that differ have this colour.
pub(super) const DIFFERS: u64 = 2;
/// More keys than this are counted instead of drawn as squares.
const SQUARES_MAX: usize = 16;
/// The maximum number of keys listed for a leaf.
const LISTED_MAX: usize = 4;

impl Keys {
    pub(super) fn count_at(&self, side: usize, leaves: RangeInclusive<Place>) -> usize {
        self.replicas[side].in_leaves(leaves).len()
    }

    /// A square for each of a replica's keys in some leaves, or their number.
    pub(super) fn squares(&self, side: usize, leaves: RangeInclusive<Place>) -> Part {
        let own = self.replicas[side].in_leaves(leaves);
        match own.len() {
            ..=SQUARES_MAX => Part::grid(4).with_all(own.map(|it| square(it.differs))),
            keys => Part::text(counted(keys, "key")),
        }
    }

    /// All of a replica's keys as a block of squares, each of which may represent several keys.
    pub(super) fn block(&self, side: usize) -> Part {
        let squares = self.replicas[side].block.iter().copied().map(square);
        let legend = Part::text(format!("each square is {}", counted(self.keys_per_square, "key")));
        Part::column().with(Part::grid(20).with_all(squares)).with(legend)
    }

    /// Some of a replica's keys by name, with the subject last. They are in `leaf` if it is given.
    pub(super) fn list(&self, view: &View, side: usize, leaf: Option<Place>) -> Part {
        let (id, replica) = (self.servers[side], &self.replicas[side]);
        let subject = self.subject.as_ref().filter(|it| leaf.is_none_or(|leaf| it.place == leaf));
        let (count, first): (usize, Vec<&Key>) = match leaf {
            Some(leaf) => {
                let own = replica.in_leaves(leaf..=leaf);
                (own.len(), own.take(LISTED_MAX + 1).collect())
            }
            None => (replica.keys.len(), replica.keys.iter().take(LISTED_MAX + 1).collect()),
        };
        let is_other = |it: &&Key| subject.is_none_or(|subject| subject.name != it.name);
        let others = first.into_iter().filter(is_other).take(LISTED_MAX);
        let cell = |it: &Key| Part::cell(Chip::outlined(brief(&it.name))).small().optional();
        let has_subject = subject.is_some_and(|it| it.is_at[side]);
        let more = count.saturating_sub(LISTED_MAX + usize::from(has_subject));
        let subject = subject.map(|Key { name, differs, .. }| {
            let chip = match server(view, id).and_then(|it| it.store.get(name)) {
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
            .with_all(others.map(cell))
            .with_all((more > 0).then(|| Part::text(format!("+{more}")).optional()))
            .with_all(subject)
    }

    /// Compares what a round has sent with the size of all keys.
    pub(super) fn traffic(&self, comparison: Option<&Comparison>) -> Gauge {
        const TITLE: &str = "Sent";
        let Some(comparison) = comparison else { return Gauge::new(TITLE, "nothing yet") };
        let [for_hashes, for_keys] = comparison.bytes;
        let hashes = comparison.levels.iter().map(|level| level.sent.nodes.len()).sum();
        let keys = counted(comparison.keys.iter().flatten().sum(), "key");
        let (sent, stored) = (bytes_text(for_hashes + for_keys), bytes_text(self.bytes));
        let label = if hashes == 0 { keys } else { format!("{}, {keys}", counted(hashes, "hash")) };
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
