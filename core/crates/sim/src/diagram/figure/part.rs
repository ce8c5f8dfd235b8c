//! Builds the tree of a figure's parts.

use super::{Direction, Element, ElementKind, Scale, Side};
use crate::diagram::{Chip, Panel};
use crate::process::NodeId;
use alloc::string::ToString;
use alloc::vec::Vec;
use core::fmt::Display;

/// A part of a [`Figure`](super::Figure), with everything inside it. Any `Panel` converts into
/// one, and so does a [`Chip`], which becomes a cell.
#[derive(Clone, Debug)]
pub struct Part {
    /// Itself, and then its descendants in preorder.
    elements: Vec<Element>,
    panels: Vec<Panel>,
}

impl<T: Into<Panel>> From<T> for Part {
    fn from(panel: T) -> Part {
        Part { panels: alloc::vec![panel.into()], ..Part::new(ElementKind::Panel) }
    }
}

impl From<Chip> for Part {
    fn from(chip: Chip) -> Part {
        Part::cell(chip)
    }
}

/// Containers.
impl Part {
    /// Parts from left to right. A row that is too wide continues on further lines.
    pub fn row() -> Part {
        Part::column().direction(Direction::Row)
    }

    /// Parts from top to bottom. An empty column is a blank, such as a gap in a grid.
    pub fn column() -> Part {
        Part::new(ElementKind::Group)
    }

    /// A row that becomes a column on a phone: the stages that a request passes through.
    pub fn flow() -> Part {
        Part::column().direction(Direction::Flow)
    }

    /// A column that becomes a row on a phone: the peers at one stage of a [`flow`](Part::flow).
    pub fn across() -> Part {
        Part::column().direction(Direction::Across)
    }

    /// Parts in aligned rows of this many columns.
    pub fn grid(columns: usize) -> Part {
        Part::row().count(columns)
    }

    /// A box with a title, around a column of parts. With a colour it is a card, and with
    /// [`of`](Part::of) it is a node.
    pub fn frame(title: impl Display) -> Part {
        Part::new(ElementKind::Frame).title(title).chip(Chip::outlined(""))
    }

    /// A shaded box without a border: a compartment of a frame, or a region such as a site.
    pub fn area(title: impl Display) -> Part {
        Part::new(ElementKind::Frame).title(title)
    }

    /// Cells in a row between two rails: a queue, a log or a window of calls. Its chip's text is
    /// shown while it is empty. If it is too long, its first cells are counted instead of drawn.
    pub fn strip() -> Part {
        Part::new(ElementKind::Strip).direction(Direction::Row)
    }

    /// A root with an edge to each child, which may be a tree. It grows in `direction`. A tinted or
    /// hatched [`chip`](Part::chip) shades the whole tree.
    pub fn tree(
        direction: Direction,
        root: impl Into<Part>,
        children: impl IntoIterator<Item = Part>,
    ) -> Part {
        let branches = Part::column().direction(direction.crosswise()).flush().keep_order();
        let branches = Some(branches.with_all(children)).filter(|it| it.elements.len() > 1);
        Part::new(ElementKind::Tree).direction(direction).with(root).with_all(branches)
    }

    /// Parts around an ellipse, clockwise from the top. Its title and subtitle are in the middle.
    pub fn ring() -> Part {
        Part::new(ElementKind::Ring)
    }

    /// Lanes that pass through phases, from left to right or, on a phone, downwards. Add one
    /// [`lane`](Part::lane) for each node. A lane has one part for each heading. A phase is shaded
    /// if its heading's chip has a fill.
    pub fn sequence(headings: impl IntoIterator<Item = Part>) -> Part {
        let headings: Vec<Part> = headings.into_iter().collect();
        let sequence = Part::new(ElementKind::Sequence).direction(Direction::Flow).keep_order();
        sequence.count(headings.len() + 1).with(Part::column()).with_all(headings)
    }

    /// Adds a lane to a [`sequence`](Part::sequence) or a row to a [`grid`](Part::grid). Blanks fill
    /// it up if there are too few parts.
    pub fn lane(self, head: Part, parts: impl IntoIterator<Item = Part>) -> Part {
        let count = usize::from(self.elements[0].count).saturating_sub(1);
        let blanks = core::iter::repeat_with(Part::column);
        self.with(head).with_all(parts.into_iter().chain(blanks).take(count))
    }

    /// Adds a part inside this one.
    pub fn with(self, child: impl Into<Part>) -> Part {
        self.with_part(child.into())
    }

    /// Adds any number of parts, such as those of an iterator or an `Option`.
    pub fn with_all(self, children: impl IntoIterator<Item: Into<Part>>) -> Part {
        children.into_iter().fold(self, Part::with)
    }
}

/// Parts that contain no others.
impl Part {
    /// A value in a box, with an optional title above it and subtitle below it. A
    /// [`small`](Part::small) cell without any text is a little square, for counting.
    pub fn cell(chip: Chip) -> Part {
        Part::new(ElementKind::Cell).chip(chip)
    }

    /// Words without a box. Long ones are wrapped.
    pub fn text(text: impl Display) -> Part {
        Part::new(ElementKind::Text).subtitle(text)
    }

    /// Bold words without a box. A [`chip`](Part::chip) can give them a colour.
    pub fn heading(text: impl Display) -> Part {
        Part::new(ElementKind::Text).title(text)
    }

    /// A node as a circle, or a square for a client, with its name and the chip's text inside. Its
    /// title and subtitle are below it.
    pub fn node(node: NodeId, chip: Chip) -> Part {
        Part::new(ElementKind::Node).of(node).chip(chip)
    }

    /// A labelled line across a strip, between the cells before and after it.
    pub fn marker(label: impl Display) -> Part {
        Part::new(ElementKind::Marker).title(label)
    }

    /// A switch on a link, open by `open` out of `whole`.
    pub fn switch(open: u64, whole: u64) -> Part {
        Part::new(ElementKind::Switch).direction(Direction::Flow).share(open, whole)
    }

    /// A bar that is filled to `value` out of `whole`, such as the rest of a lease. The chip's text
    /// is written above it.
    pub fn meter(chip: Chip, value: u64, whole: u64) -> Part {
        Part::new(ElementKind::Meter).chip(chip).share(value, whole)
    }
}

/// Options.
impl Part {
    /// Gives it a name without spaces, for arrows, notes and captions. A named part slides to a new
    /// place instead of jumping, so name it after what it is, not where it is.
    pub fn named(self, name: impl Display) -> Part {
        self.set(|it| it.name = name.to_string())
    }

    /// Makes a frame or a cell stand for a node. It then shows the node's name and faults, messages
    /// start and end at it, and it can be clicked.
    pub fn of(self, node: NodeId) -> Part {
        self.set(|it| it.node = Some(node.0))
    }

    /// Sets its colour, fill and value.
    pub fn chip(self, chip: Chip) -> Part {
        self.set(|it| it.chip = chip)
    }

    /// Sets its bold words.
    pub fn title(self, title: impl Display) -> Part {
        self.set(|it| it.title = title.to_string())
    }

    /// Sets its lighter words.
    pub fn subtitle(self, subtitle: impl Display) -> Part {
        self.set(|it| it.subtitle = subtitle.to_string())
    }

    /// Sets the direction in which it places its children.
    pub fn direction(self, direction: Direction) -> Part {
        self.set(|it| it.direction = direction)
    }

    /// Makes it smaller than usual.
    pub fn small(self) -> Part {
        self.set(|it| it.scale = Scale::Small)
    }

    /// Makes it larger than usual, because it is the subject.
    pub fn large(self) -> Part {
        self.set(|it| it.scale = Scale::Large)
    }

    /// Gives a cell round ends.
    pub fn round(self) -> Part {
        self.set(|it| it.is_round = true)
    }

    /// Puts a round node's words on this side, away from its arrows.
    pub fn words(self, side: Side) -> Part {
        self.set(|it| it.side = side)
    }

    /// Gives a strip room for this many cells, so that it keeps its size as it fills.
    pub fn slots(self, cells: usize) -> Part {
        self.count(cells)
    }

    /// Puts a strip's cells at its right or lower end, as in a queue whose head is there.
    pub fn filled_from_end(self) -> Part {
        self.words(Side::Right)
    }

    /// Leaves room between its children for a message with a label like this one.
    pub fn spaced_for(self, label: impl Display) -> Part {
        self.set(|it| it.spacing = label.to_string())
    }

    /// Makes it at least as wide as this text, so that it keeps its size when its words change.
    pub fn as_wide_as(self, text: impl Display) -> Part {
        self.set(|it| it.width = text.to_string())
    }

    /// Strikes it through if it has just been deleted or discarded.
    pub fn struck_if(self, is_struck: bool) -> Part {
        self.set(|it| it.is_struck = is_struck)
    }

    /// Gives it a bold outline if `is_marked`. In a tree, the edge that leads to it is bold too.
    pub fn marked_if(self, is_marked: bool) -> Part {
        self.set(|it| it.is_marked = is_marked)
    }

    /// Lets it be left out where there is too little room, as on a phone.
    pub fn optional(self) -> Part {
        self.set(|it| it.is_optional = true)
    }

    /// Lets it take as much room as it can get.
    pub fn grow(self) -> Part {
        self.set(|it| it.grows = true)
    }

    /// Aligns its children at the top or left, instead of centring them.
    pub fn flush(self) -> Part {
        self.set(|it| it.is_flush = true)
    }

    /// Keeps its nodes in order during a partition, which otherwise sorts them by side. A strip
    /// that is too long keeps its first cells instead of its last.
    pub fn keep_order(self) -> Part {
        self.set(|it| it.keeps_order = true)
    }

    /// Draws a round node's timer as an arc around it, because the timer is the subject.
    pub fn timer(self) -> Part {
        self.set(|it| it.shows_timer = true)
    }
}

impl Part {
    fn new(kind: ElementKind) -> Part {
        Part { elements: alloc::vec![Element { kind, ..Element::default() }], panels: Vec::new() }
    }

    fn set(mut self, change: impl FnOnce(&mut Element)) -> Part {
        change(&mut self.elements[0]);
        self
    }

    fn count(self, count: usize) -> Part {
        self.set(|it| it.count = count.try_into().unwrap_or(u16::MAX))
    }

    fn share(self, value: u64, whole: u64) -> Part {
        self.count((u128::from(value.min(whole)) * 1_000 / u128::from(whole.max(1))) as usize)
    }

    fn with_part(mut self, child: Part) -> Part {
        child.append_to(&mut self.elements, &mut self.panels, 1);
        self
    }

    /// Moves its elements and panels to the ends of two lists.
    pub(super) fn append_to(self, elements: &mut Vec<Element>, panels: &mut Vec<Panel>, depth: u8) {
        for mut element in self.elements {
            element.depth = element.depth.saturating_add(depth);
            if element.kind == ElementKind::Panel {
                element.count = element.count.saturating_add(panels.len() as u16);
            }
            elements.push(element);
        }
        panels.extend(self.panels);
    }
}
