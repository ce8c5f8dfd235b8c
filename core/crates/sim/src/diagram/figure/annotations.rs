//! What points at the parts of a figure: arrows, notes and brackets.

use crate::diagram::{Chip, duration_text};
use crate::evidence::Violation;
use crate::process::NodeId;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt::Display;

/// Refers to a part by its name, or to the part that is a node. A name that no part has may be
/// that of an arrow, or the text of a chip in a panel.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PartName(pub(super) String);

impl PartName {
    /// Before a name, this refers to the first part, arrow or chip that is red, if there is one.
    pub const RED_OR: char = '!';

    /// The node that a name refers to, if it was made from a [`NodeId`].
    pub fn node(name: &str) -> Option<NodeId> {
        name.strip_prefix('@')?.parse().ok().map(NodeId)
    }
}

impl From<NodeId> for PartName {
    fn from(node: NodeId) -> PartName {
        PartName(format!("@{}", node.0))
    }
}

impl From<&str> for PartName {
    fn from(name: &str) -> PartName {
        PartName(name.to_string())
    }
}

impl From<&String> for PartName {
    fn from(name: &String) -> PartName {
        PartName(name.clone())
    }
}

impl From<String> for PartName {
    fn from(name: String) -> PartName {
        PartName(name)
    }
}

/// An arrow from one part to another. It finds its own way around the parts between them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(default))]
#[non_exhaustive]
pub struct Connector {
    /// The name by which notes and captions point at it. May be empty.
    pub name: String,
    /// The part at which it starts.
    pub from: String,
    /// The part at which it ends.
    pub to: String,
    /// Its label and colour. A plain label has no pill around it, a pending one makes the line
    /// dashed, a faulty one dotted, and a wrong one red.
    pub label: Chip,
    /// Its width: 0 is usual, 1 bold, and up to 8 for heavy traffic.
    pub weight: u8,
    /// It has no head.
    pub is_line: bool,
    /// It has a head at both ends.
    pub is_mutual: bool,
    /// It is straight whatever is in the way, and no room is made for it.
    pub is_straight: bool,
    /// The senders and receivers whose messages travel along it.
    pub carries: Vec<(u16, u16)>,
    /// If there are any, it carries only these kinds of message.
    pub kinds: Vec<u8>,
}

impl Connector {
    /// An arrow with a label, whose text may be empty.
    pub fn new(from: impl Into<PartName>, to: impl Into<PartName>, label: Chip) -> Connector {
        Connector { from: from.into().0, to: to.into().0, label, ..Connector::default() }
    }

    /// Gives it a name.
    pub fn named(self, name: impl Display) -> Connector {
        Connector { name: name.to_string(), ..self }
    }

    /// Makes it bold if `is_bold`.
    pub fn bold_if(self, is_bold: bool) -> Connector {
        Connector { weight: is_bold.into(), ..self }
    }

    /// Makes its width grow with the square root of a rate, up to the rate `full`.
    pub fn rate(self, per_second: u64, full: u64) -> Connector {
        let share = u128::from(per_second.min(full)) * 64 / u128::from(full.max(1));
        Connector { weight: share.isqrt() as u8, ..self }
    }

    /// Leaves out its head.
    pub fn line(self) -> Connector {
        Connector { is_line: true, ..self }
    }

    /// Gives it a head at both ends, as for two things that conflict.
    pub fn mutual(self) -> Connector {
        Connector { is_mutual: true, ..self }
    }

    /// Makes it straight, as between the lanes of a sequence.
    pub fn straight(self) -> Connector {
        Connector { is_straight: true, ..self }
    }

    /// Lets the messages from one node to another travel along it, instead of on arrows of their
    /// own. If it has no label, it shows theirs.
    pub fn carries(mut self, from: NodeId, to: NodeId) -> Connector {
        self.carries.push((from.0, to.0));
        self
    }

    /// Limits what it [`carries`](Connector::carries) to these kinds of message.
    pub fn only(self, kinds: impl IntoIterator<Item = u8>) -> Connector {
        Connector { kinds: kinds.into_iter().collect(), ..self }
    }
}

/// A few words in a box, with a line to the part that they are about.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(default))]
#[non_exhaustive]
pub struct Note {
    /// The part that it points at.
    pub at: String,
    /// Its point, in a few bold words.
    pub title: String,
    /// One short sentence more. May be empty.
    pub text: String,
    /// It is red, which is reserved for a violation.
    pub is_wrong: bool,
}

impl Note {
    /// A note on a part.
    pub fn new(at: impl Into<PartName>, title: impl Display, text: impl Display) -> Note {
        Note { at: at.into().0, title: title.to_string(), text: text.to_string(), is_wrong: false }
    }

    /// The note for a violation that the figure does not explain itself.
    pub(crate) fn of_violation(violation: &Violation) -> Note {
        let node = PartName::from(violation.nodes.first().copied().unwrap_or(NodeId(0)));
        let title = format!("Violation at {}", duration_text(violation.time_us));
        let at = format!("{}{}", PartName::RED_OR, node.0);
        Note::new(at, title, &violation.statement).wrong_if(true)
    }

    /// Makes it red if `is_wrong`.
    pub fn wrong_if(self, is_wrong: bool) -> Note {
        Note { is_wrong, ..self }
    }
}

/// A labelled bracket along a run of parts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(default))]
#[non_exhaustive]
pub struct Bracket {
    /// The first part.
    pub from: String,
    /// The last part.
    pub to: String,
    /// Its words and colour.
    pub label: Chip,
}

/// A message that is no longer in flight.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(default))]
#[non_exhaustive]
pub struct EndedMessage {
    /// The sender.
    pub from: u16,
    /// The receiver.
    pub to: u16,
    /// The index of its kind in the protocol's declaration.
    pub kind: u8,
    /// Its label.
    pub label: Chip,
    /// When it arrived or was lost.
    pub time_us: u64,
    /// It never arrived.
    pub is_lost: bool,
}
