//! The room that arrows, brackets, notes and partitions need between and around parts.

use super::geometry::Extent;
use super::level::Level;
use super::tree::Tree;
use super::words::{Words, heading_colour, label_size};
use alloc::vec::Vec;
use happens_before_sim::diagram::figure::{Bracket, Connector, ElementKind};

/// The length that an arrow needs besides its label, for its head and some line on both sides.
const ARROW: Extent = [42.0, 30.0];
const WALL: Extent = [34.0, 30.0];
/// The gap between a part and the line of its bracket.
pub const BRACKET_GAP: f64 = 11.0;

/// An arrow, with the parts at its ends.
pub type Joined<'a> = (&'a Connector, [usize; 2]);

/// Room for a note below a part.
pub type Reserve = (usize, Extent);

/// The gap that two children of one container need if they are neighbours on either axis.
pub struct Gap {
    pub children: [usize; 2],
    pub size: Extent,
}

pub struct Demands {
    pub gaps: Vec<Gap>,
    /// The margins of each part: left, top, right and bottom.
    pub margins: Vec<[f64; 4]>,
    /// The minimum size of each part.
    pub least: Vec<Extent>,
}

/// The gap that a label needs on an arrow.
pub fn gap_for(level: Level, label: Extent) -> Extent {
    [0, 1].map(|axis| label[axis] + level.space(ARROW[axis]).max(ARROW[axis] - 4.0))
}

/// The distance between parallel arrows that run along an axis.
pub fn pitch(label: Extent, axis: usize) -> f64 {
    label[1 - axis].max(10.0) + 8.0
}

/// The container that a bracket runs along, the bracket's axis and its text.
pub fn bracket_of(tree: &Tree, level: Level, bracket: &Bracket) -> Option<(usize, usize, Words)> {
    let (from, to) = (tree.find(&bracket.from)?, tree.find(&bracket.to)?);
    let container = tree.fork(from, to).map_or(tree.items[from].parent, |(container, _)| container);
    let axis = level.axis(tree.items[container].element.direction);
    let style = level.bold().coloured(heading_colour(&bracket.label));
    let width = if axis == 0 { level.px(300.0) } else { level.space(100.0) };
    Some((container, axis, Words::default().with(style, &bracket.label.text, width)))
}

impl Demands {
    pub fn new(
        tree: &Tree,
        level: Level,
        arrows: &[Joined],
        brackets: &[Bracket],
        reserves: &[Reserve],
    ) -> Demands {
        let count = tree.items.len();
        let (margins, least) = (alloc::vec![[0.0; 4]; count], alloc::vec![[0.0; 2]; count]);
        let mut demands = Demands { gaps: Vec::new(), margins, least };
        arrows.iter().for_each(|arrow| demands.add_arrow(tree, level, arrow, arrows));
        brackets.iter().for_each(|bracket| demands.add_bracket(tree, level, bracket));
        for &(part, [width, height]) in reserves {
            demands.margins[part][3] += height;
            let least = &mut demands.least[tree.items[part].parent][0];
            *least = least.max(width);
        }
        for item in &tree.items {
            for &[one, next] in item.children.array_windows() {
                let sides = tree.items[one].side.zip(tree.items[next].side);
                if sides.is_some_and(|(a, b)| a != b) {
                    demands.gaps.push(Gap { children: [one, next], size: WALL });
                }
            }
        }
        demands
    }

    fn add_arrow(&mut self, tree: &Tree, level: Level, &(arrow, [a, b]): &Joined, all: &[Joined]) {
        let Some((container, children)) = tree.fork(a, b).filter(|_| !arrow.is_straight) else {
            return;
        };
        let label = label_size(level, &arrow.label);
        self.gaps.push(Gap { children, size: gap_for(level, label) });
        let axis = level.axis(tree.items[container].element.direction);
        let parallel = all.iter().filter(|(_, ends)| *ends == [a, b] || *ends == [b, a]);
        let pitches = parallel.map(|(it, _)| pitch(label_size(level, &it.label), axis));
        if pitches.clone().count() > 1 {
            // The outer labels may stick out on both sides.
            let span = pitches.clone().sum::<f64>() - pitches.fold(f64::MAX, f64::min) + 24.0;
            for end in [a, b] {
                if tree.items[end].element.kind == ElementKind::Frame {
                    self.least[end][1 - axis] = self.least[end][1 - axis].max(span);
                }
            }
        }
    }

    fn add_bracket(&mut self, tree: &Tree, level: Level, bracket: &Bracket) {
        let Some((container, axis, words)) = bracket_of(tree, level, bracket) else { return };
        let item = &tree.items[container];
        let is_frame = item.element.kind == ElementKind::Frame;
        for &part in if is_frame { &item.children[..] } else { core::slice::from_ref(&container) } {
            let margin = &mut self.margins[part][3 - axis];
            *margin = margin.max(BRACKET_GAP + 5.0 + words.size[1 - axis]);
        }
        self.least[container][axis] = self.least[container][axis].max(words.size[axis]);
    }
}
