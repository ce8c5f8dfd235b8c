//! The servers' logs as a part of a figure, with either the terms or the values of their entries.

use super::Node;
use crate::declare::{Declaration, Family, Symbol};
use crate::log_table::{COLUMNS, first_of_columns, number, short_state};
use crate::view::{Cell, Flight, Gone, MessageView, NodeView, Safety, StageView, Status};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt::Display;
use happens_before_sim::diagram::figure::{Note, Part};
use happens_before_sim::diagram::{Chip, Fill, Table};
use happens_before_sim::process::NodeId;

/// Values are wider than terms, so fewer of them are shown.
pub(super) const VALUE_COLUMNS: u64 = 4;
/// The most elections whose votes are beside the logs.
const VOTE_COLUMNS: usize = 2;
/// The part that explains the fills of the cells.
const KEY: &str = "key";
/// The most characters of a state machine that a row shows.
const STATE_MAX: usize = 16;

/// The text of an entry, from its epoch and its label.
type CellText = fn(u64, &str) -> String;

fn plain(text: impl Display) -> Part {
    Part::cell(Chip::plain(text)).small()
}

/// Faint text that is as large as a cell.
fn faint(text: impl Display) -> Part {
    Part::text(text).small().as_wide_as("000")
}

fn cell_name(node: u16, index: u64) -> String {
    format!("entry-{node}-{index}")
}

fn last_index(node: &NodeView) -> u64 {
    node.first.saturating_add(node.cells.len() as u64).saturating_sub(1)
}

fn cell_at(node: &NodeView, index: u64) -> Option<&Cell> {
    node.cells.get(index.checked_sub(node.first.max(1))? as usize)
}

fn first_shown(view: &StageView, columns: u64) -> u64 {
    first_of_columns(view, view.nodes.iter().map(last_index).max().unwrap_or(0), columns)
}

pub(super) struct LogTable<'a> {
    pub view: &'a StageView,
    pub declaration: &'a Declaration,
    pub servers: &'a [Node<'a>],
    pub names: &'a [(u16, String)],
    pub votes: &'a Table,
}

impl LogTable<'_> {
    /// Each entry shows its term, and each row ends with the server's state.
    pub fn of_terms(&self) -> Part {
        let first = first_shown(self.view, COLUMNS);
        let indexes = || (0..COLUMNS).map(|column| first.saturating_add(column));
        let headings = indexes().map(|index| self.heading(index));
        let mut table = Part::grid(COLUMNS as usize + 2)
            .lane(self.corner(), headings.chain([faint("state").as_wide_as("x = 10")]));
        for &(id, node) in self.servers {
            let is_known = node.status != Status::Down && !node.state.is_empty();
            let state =
                faint(if is_known { short_state(&node.state, STATE_MAX) } else { "–".into() });
            let cells = indexes().map(|index| self.entry((id, node), index, number, false).small());
            table = table.lane(self.name((id, node)), cells.chain([state]));
        }
        self.with_key(table, first, &self.view.rack_note)
    }

    /// Each entry shows what it writes. With `has_nodes`, the head of each row is the server itself,
    /// and the row ends with its votes.
    pub fn of_values(&self, has_nodes: bool) -> Part {
        let elections = if has_nodes { VOTE_COLUMNS } else { 0 };
        let first = first_shown(self.view, VALUE_COLUMNS);
        let indexes = || (0..VALUE_COLUMNS).map(|column| first.saturating_add(column));
        let value: CellText = |_, label| {
            if label.is_empty() { "no-op".into() } else { short_state(label, STATE_MAX) }
        };
        let width = VALUE_COLUMNS as usize + elections + usize::from(has_nodes);
        let blanks = |count: usize| (0..count).map(|_| Part::text("").small());
        let headings = indexes().map(|index| self.heading(index));
        let candidates = self.votes.columns.iter().take(elections);
        let headings =
            headings.chain(candidates.map(|it| Part::text(format!("Elect {it}?")).small()));
        let mut table = Part::grid(width + 1)
            .keep_order()
            .lane(self.corner(), blanks(usize::from(has_nodes)).chain(headings));
        let side = |(id, _): Node| self.view.groups.iter().position(|side| side.contains(&id.0));
        for (row, &(id, node)) in self.servers.iter().enumerate() {
            let cells = indexes().map(|index| self.entry((id, node), index, value, has_nodes));
            if !has_nodes {
                table = table.lane(self.name((id, node)), cells.map(Part::small));
                continue;
            }
            // An empty row makes room for the wall of a partition.
            if row > 0 && side(self.servers[row - 1]) != side((id, node)) {
                table = table.with_all(blanks(width + 1));
            }
            let role = node.role.split(", ").next().filter(|_| node.status != Status::Down);
            let role = Part::text(role.unwrap_or_default()).small().as_wide_as("leader");
            let head = Part::cell(Chip::outlined("")).of(id).small().as_wide_as("00000");
            table = table.lane(
                head,
                [role].into_iter().chain(cells).chain(self.votes_of(id.index()).take(elections)),
            );
        }
        self.with_key(table, first, "")
    }

    fn votes_of(&self, server: usize) -> impl Iterator<Item = Part> {
        let answers =
            self.votes.rows.get(server).into_iter().flat_map(|it| it.cells.iter().flatten());
        answers.map(|it| {
            if it.text.is_empty() { Part::text("") } else { Part::cell(it.clone()).round() }.small()
        })
    }

    /// Whether the entry of this index and term is committed, even if a server does not know that yet.
    fn is_committed(&self, index: u64, epoch: u64) -> bool {
        let has_it = |(_, node): &&Node| cell_at(node, index).is_some_and(|it| it.epoch == epoch);
        index <= self.view.committed
            && 2 * self.servers.iter().filter(has_it).count() > self.servers.len()
    }

    /// Whether the newest leader lacks an entry that is committed.
    fn is_missing(&self, node: &NodeView, index: u64) -> bool {
        let is_newest = self.servers.iter().all(|(_, it)| it.epoch <= node.epoch);
        node.family == Family::Leads
            && node.status != Status::Down
            && is_newest
            && index <= self.view.committed
    }

    /// What is happening to the message that brings a server the entry at this index, if there is one.
    fn fate_of(&self, to: NodeId, index: u64) -> Option<&'static str> {
        let brings = |it: &&MessageView| {
            let sender = self.view.nodes.get(usize::from(it.from));
            (it.to, it.sign) == (to.0, Symbol::Carry)
                && it.number >= index
                && sender.and_then(|node| cell_at(node, index)).is_some()
        };
        let message = self.view.messages.iter().rfind(brings)?;
        let is_lost = message.flight == Flight::Lost && message.until_us <= self.view.time_us;
        Some(if is_lost { "lost" } else { "sent" })
    }

    fn corner(&self) -> Part {
        Part::heading(short_state(&self.view.rack, STATE_MAX)).small()
    }

    fn heading(&self, index: u64) -> Part {
        if index <= self.view.committed { plain(index) } else { faint(index) }
    }

    fn name(&self, (id, node): Node) -> Part {
        let name = self.names.iter().find(|it| it.0 == id.0).map_or(&node.name, |it| &it.1);
        let letters: Vec<char> = name.chars().collect();
        if letters.len() <= STATE_MAX {
            return plain("").title(name);
        }
        // Host names differ at their ends.
        let (start, end) =
            (&letters[..STATE_MAX / 3], &letters[letters.len() - STATE_MAX * 2 / 3..]);
        plain("").title(String::from_iter([start, &['…'], end].concat()))
    }

    fn with_key(&self, table: Part, first: u64, note: &str) -> Part {
        // The key has the colour of the first term.
        let swatch =
            |(fill, words)| [Part::cell(Chip::new(fill, "").colour(1)).small(), Part::text(words)];
        let fills =
            [Fill::Pending, Fill::Held, Fill::Settled].into_iter().zip(self.declaration.cells);
        let legend =
            Part::row().with_all(fills.filter(|(_, words)| !words.is_empty()).flat_map(swatch));
        let is_compacted = self.servers.iter().any(|(_, node)| node.first > first);
        let notes = [note, if is_compacted { "S is in a snapshot" } else { "" }];
        let notes: Vec<&str> = notes.into_iter().filter(|it| !it.is_empty()).collect();
        let note = Part::text(notes.join("; "));
        Part::column().named("logs").with(table).with(legend.named(KEY).optional()).with(note)
    }

    /// With `sees_all`, the cell shows what is true of the cluster, and not only what its server knows.
    fn entry(&self, (id, node): Node, index: u64, text: CellText, sees_all: bool) -> Part {
        let view = self.view;
        let ghost = view.ghosts.iter().find(|it| (it.node, it.index) == (id.0, index));
        let own = cell_at(node, index);
        let is_accused = view.accused.as_ref().is_some_and(|it| it.cells.contains(&(id.0, index)));
        let chip = match (own, ghost) {
            (Some(cell), _) => {
                let is_committed = cell.safety == Safety::Committed
                    || sees_all && self.is_committed(index, cell.epoch);
                let fill = match cell.safety {
                    Safety::Written => Fill::Pending,
                    _ if is_committed && node.status != Status::Down => Fill::Settled,
                    _ => Fill::Held,
                };
                // A crashed node's entries exist only on its disk, so they are drawn without colour.
                let colour = if node.status == Status::Down { 0 } else { cell.epoch };
                Chip::new(fill, text(cell.epoch, &cell.label)).colour(colour)
            }
            (None, Some(ghost)) => {
                Chip::outlined(text(ghost.epoch, &ghost.label)).colour(ghost.epoch)
            }
            (None, None) if index < node.first => Chip::held("S"),
            (None, None) if sees_all && self.is_missing(node, index) => {
                return Part::cell(Chip::outlined("missing").wrong_if(true)).small();
            }
            (None, None) if sees_all && let Some(fate) = self.fate_of(id, index) => {
                return faint(fate);
            }
            (None, None) => return faint("·"),
        };
        let cell = Part::cell(chip.wrong_if(is_accused)).as_wide_as("0");
        let cell = if ghost.is_some() { cell.named(cell_name(id.0, index)) } else { cell };
        cell.struck_if(own.is_none() && ghost.is_some()).marked_if(own.is_some() && ghost.is_some())
    }
}

/// A note on the first visible entry that a leader has just overwritten.
pub(super) fn overwritten(view: &StageView, columns: u64) -> Option<Note> {
    let first = first_shown(view, columns);
    let in_view = |index: u64| index.checked_sub(first).is_some_and(|column| column < columns);
    let ghost = view.ghosts.iter().find(|it| it.gone == Gone::Overwritten && in_view(it.index))?;
    let title = format!("Entry {} was overwritten", ghost.index);
    Some(Note::new(cell_name(ghost.node, ghost.index), title, ""))
}
