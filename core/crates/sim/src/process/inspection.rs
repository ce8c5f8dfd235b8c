//! What a process shows of its state, for pictures, the inspector and `expect` lines.

use crate::machine::Text;
use crate::view::{Cell, Votes};
use alloc::string::String;
use alloc::vec::Vec;

/// A node's state and epoch, such as "leader in term 3". See
/// [`Process::status`](super::Process::status).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct NodeStatus {
    /// An index into [`Declaration::states`](crate::declare::Declaration::states).
    pub state: u8,
    /// The node's term, ballot or other epoch, or 0 if it has none yet.
    pub epoch: u64,
}

/// The details of a node whose timers have the type `T`. See
/// [`Process::inspect`](super::Process::inspect).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Inspection<T> {
    /// The timer to draw as an arc around the node.
    pub arc: Option<T>,
    /// The votes that the node has collected.
    pub votes: Option<Votes>,
    /// A remark on the node's state, such as "cannot commit". The built-in pictures do not show it.
    pub note: &'static str,
    /// The contents of the node's state machine, in a few characters.
    pub state: String,
    /// Everything else, as names and values in the order in which they are shown.
    pub fields: Vec<(String, String)>,
}

impl<T> Inspection<T> {
    /// The value of the first field with this name.
    pub fn value_of(&self, name: &str) -> Option<Text> {
        value_among(&self.fields, name)
    }
}

fn value_among(fields: &[(String, String)], name: &str) -> Option<Text> {
    fields.iter().find(|(field, _)| field == name).map(|(_, value)| value.as_str().into())
}

impl<T> Default for Inspection<T> {
    fn default() -> Self {
        Inspection { arc: None, votes: None, note: "", state: String::new(), fields: Vec::new() }
    }
}

/// Consecutive entries of a node's log, as cells of the log table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cells {
    /// The log index of the first cell, counted from 1.
    pub first: u64,
    /// One cell for each entry.
    pub cells: Vec<Cell>,
}

impl Default for Cells {
    fn default() -> Self {
        Cells { first: 1, cells: Vec::new() }
    }
}
