//! A ring of hash values, with its owners, tokens, keys and lookups.

use super::Chip;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt::Display;

/// A key space drawn as a ring. Positions run clockwise from the top, in 65,536ths of a turn.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(default))]
#[non_exhaustive]
pub struct KeyRing {
    /// Its title.
    pub title: String,
    /// How to read it.
    pub subtitle: String,
    /// The parts of the ring, each with its owner.
    pub arcs: Vec<RingArc>,
    /// Nodes or virtual nodes on the ring, each with a text of up to three characters. If there are
    /// too many to read, they become ticks.
    pub tokens: Vec<(u16, Chip)>,
    /// A few keys, drawn inside the ring with their names and a second line.
    pub keys: Vec<(u16, Chip, String)>,
    /// Arrows across the ring, such as fingers or the hops of a lookup.
    pub hops: Vec<(u16, u16, Chip)>,
    /// A large figure in the middle, and the words under it.
    pub centre: (String, String),
}

/// A part of a [`KeyRing`]. If both ends are equal it is the whole ring.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(default))]
#[non_exhaustive]
pub struct RingArc {
    /// Where it begins.
    pub from: u16,
    /// Where it ends, clockwise.
    pub to: u16,
    /// Its owner's colour and fill.
    pub chip: Chip,
    /// The new owner of a part that moves, drawn outside the ring.
    pub moves_to: Option<Chip>,
}

impl KeyRing {
    /// Adds a part, which may be moving to a new owner.
    pub fn arc(mut self, from: u16, to: u16, chip: Chip, moves_to: Option<Chip>) -> KeyRing {
        self.arcs.push(RingArc { from, to, chip, moves_to });
        self
    }

    /// Adds a token.
    pub fn token(mut self, position: u16, chip: Chip) -> KeyRing {
        self.tokens.push((position, chip));
        self
    }

    /// Adds a key.
    pub fn key(mut self, position: u16, name: Chip, note: impl Display) -> KeyRing {
        self.keys.push((position, name, note.to_string()));
        self
    }

    /// Adds an arrow. A pending chip makes it dashed, and a wrong one red.
    pub fn hop(mut self, from: u16, to: u16, chip: Chip) -> KeyRing {
        self.hops.push((from, to, chip));
        self
    }

    /// Sets what the middle says.
    pub fn centre(self, figure: impl Display, words: impl Display) -> KeyRing {
        KeyRing { centre: (figure.to_string(), words.to_string()), ..self }
    }
}
