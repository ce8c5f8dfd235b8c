//! The labelled box that all panels are made of.

use alloc::string::{String, ToString};
use core::fmt::Display;

/// How a chip is filled, which says how safe its content is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[non_exhaustive]
pub enum Fill {
    /// Only text. In a lane it is a pale band.
    #[default]
    Plain,
    /// Dashed: requested, in flight or not yet safe.
    Pending,
    /// Outlined: known or believed.
    Outlined,
    /// Tinted: held or stored.
    Held,
    /// Solid: committed, chosen or complete.
    Settled,
    /// Hatched: a fault.
    Faulty,
}

/// A short text with a colour and a fill.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(default))]
#[non_exhaustive]
pub struct Chip {
    /// What it says.
    pub text: String,
    /// A term, token, origin or whatever colour stands for. Five colours repeat; 0 is grey.
    pub colour: u64,
    /// How it is filled.
    pub fill: Fill,
    /// It is ringed in red, which is reserved for what violates a check.
    pub is_wrong: bool,
}

macro_rules! constructors {
    ($($name:ident: $fill:ident),*) => {$(
        #[doc = concat!("A grey chip with [`Fill::", stringify!($fill), "`].")]
        pub fn $name(text: impl Display) -> Chip {
            Chip::new(Fill::$fill, text)
        }
    )*};
}

impl Chip {
    /// A grey chip.
    pub fn new(fill: Fill, text: impl Display) -> Chip {
        Chip { text: text.to_string(), fill, ..Chip::default() }
    }

    constructors!(plain: Plain, pending: Pending, outlined: Outlined, held: Held);
    constructors!(settled: Settled, faulty: Faulty);

    /// Sets the colour.
    pub fn colour(self, colour: u64) -> Chip {
        Chip { colour, ..self }
    }

    /// Rings it in red if `is_wrong`.
    pub fn wrong_if(self, is_wrong: bool) -> Chip {
        Chip { is_wrong, ..self }
    }
}
