//! The figure of a protocol that draws nothing itself and has no log table: a card for each node,
//! with what the node says about its state.

use crate::diagram::figure::{Figure, Part};
use crate::diagram::{Chip, Diagram};
use crate::language::shorten;
use crate::process::NodeId;
use crate::run::Run;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// The most characters in one line of a card.
const LINE_MAX: usize = 32;

impl Run {
    pub(in crate::run) fn plain_diagram(&self) -> Diagram {
        let kernel = &self.world.kernel;
        let (clients, servers): (Vec<NodeId>, Vec<NodeId>) =
            kernel.ids().partition(|node| kernel.is_client(*node));
        let lines_max = match servers.len() {
            0..=6 => 4,
            7..=10 => 2,
            _ => 1,
        };
        let cards = servers.iter().map(|node| self.card(*node, lines_max));
        let cluster = if servers.len() > 2 { Part::ring() } else { Part::flow() };
        let spacing = "x".repeat(LINE_MAX / 2);
        let cluster = cluster.spaced_for(&spacing).with_all(cards);
        let clients = (!clients.is_empty()).then(|| {
            let client = |node: &NodeId| Part::node(*node, Chip::outlined(""));
            Part::across().with_all(clients.iter().map(client))
        });
        let lead = Part::flow().spaced_for(spacing).with_all(clients).with(cluster);
        Diagram::of(Figure::new("nodes", lead))
    }

    fn card(&self, node: NodeId, lines_max: usize) -> Part {
        let members = &self.world.members;
        let state = members.status(node).map(|it| self.declaration().states[usize::from(it.state)]);
        let title = state.filter(|state| state.shown).map_or_default(|state| state.name);
        let mut lines: Vec<String> = Vec::new();
        if let Some(inspection) = members.inspect(node) {
            let is_shown = |(_, value): &(String, String)| *value == inspection.state;
            let is_new = !inspection.state.is_empty() && !inspection.fields.iter().any(is_shown);
            lines.extend(is_new.then(|| inspection.state.clone()));
            lines.extend(inspection.fields.iter().map(|(name, value)| format!("{name}: {value}")));
        }
        let lines = lines.iter().take(lines_max).map(|line| Part::text(shorten(line, LINE_MAX)));
        Part::frame(title).of(node).flush().with_all(lines)
    }
}
