//! Tables of chips.

use super::Chip;
use crate::view::Votes;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt::Display;

/// Rows of cells under column headings. It is drawn beside the nodes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(default))]
#[non_exhaustive]
pub struct Table {
    /// Its title.
    pub title: String,
    /// How to read it.
    pub subtitle: String,
    /// The headings of the cells' columns.
    pub columns: Vec<String>,
    /// Rows that do not fit are counted instead of shown.
    pub rows: Vec<Row>,
    /// What it says while it has no rows.
    pub placeholder: String,
    /// If this is not 0, the table is drawn below the nodes at full width, with room for this many
    /// rows.
    pub wide_rows: u8,
}

impl Table {
    /// Sets the column headings.
    pub fn columns(self, headings: impl IntoIterator<Item: Display>) -> Table {
        Table { columns: headings.into_iter().map(|it| it.to_string()).collect(), ..self }
    }

    /// Adds rows.
    pub fn rows(mut self, rows: impl IntoIterator<Item = Row>) -> Table {
        self.rows.extend(rows);
        self
    }

    /// Sets what it says while it has no rows.
    pub fn placeholder(self, text: impl Display) -> Table {
        Table { placeholder: text.to_string(), ..self }
    }

    /// Moves it below the nodes, at full width, with room for `rows` rows.
    pub fn wide(self, rows: u8) -> Table {
        Table { wide_rows: rows, ..self }
    }
}

/// A row of a [`Table`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(default))]
#[non_exhaustive]
pub struct Row {
    /// The bold words at its start.
    pub label: String,
    /// One list of chips for each column. Of a list that is too long, the last ones are shown.
    pub cells: Vec<Vec<Chip>>,
    /// Words after the cells.
    pub note: String,
    /// It has a pale background and a bold note.
    pub is_highlighted: bool,
    /// It is marked as a member of a set of rows, such as a majority, by a bar before its label.
    pub is_bracketed: bool,
    /// The columns that are outlined as a quorum.
    pub quorum: Vec<u16>,
    /// The quorum is not complete yet, so its outline is dashed.
    pub is_quorum_pending: bool,
    /// Votes, drawn as dots after the cells, with a bar at the number that is needed.
    pub votes: Option<Votes>,
    /// A vertical rule after this many cells, such as a high-water mark.
    pub rule_after: Option<u16>,
}

impl Row {
    /// A row without cells.
    pub fn new(label: impl Display) -> Row {
        Row { label: label.to_string(), ..Row::default() }
    }

    /// Adds a cell with one chip.
    pub fn cell(self, chip: Chip) -> Row {
        self.list([chip])
    }

    /// Adds a cell for each chip.
    pub fn cells(self, chips: impl IntoIterator<Item = Chip>) -> Row {
        chips.into_iter().fold(self, Row::cell)
    }

    /// Adds one cell with any number of chips.
    pub fn list(mut self, chips: impl IntoIterator<Item = Chip>) -> Row {
        self.cells.push(chips.into_iter().collect());
        self
    }

    /// Sets the words after the cells.
    pub fn note(self, note: impl Display) -> Row {
        Row { note: note.to_string(), ..self }
    }

    /// Highlights it if `is_highlighted`.
    pub fn highlight_if(self, is_highlighted: bool) -> Row {
        Row { is_highlighted, ..self }
    }

    /// Outlines these columns as a quorum.
    pub fn quorum(self, columns: impl IntoIterator<Item = u16>, is_complete: bool) -> Row {
        Row { quorum: columns.into_iter().collect(), is_quorum_pending: !is_complete, ..self }
    }

    /// Shows that it has `have` of `of` votes and needs `need`.
    pub fn votes(self, have: u16, need: u16, of: u16) -> Row {
        Row { votes: Some(Votes { have, need, of }), ..self }
    }

    /// Draws a vertical rule after the first `cells` cells.
    pub fn rule_after(self, cells: u16) -> Row {
        Row { rule_after: Some(cells), ..self }
    }
}
