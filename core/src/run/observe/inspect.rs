//! Lists a node's state as named fields.

use crate::process::NodeId;
use crate::run::{Run, seconds};
use crate::view::Status;
use crate::world::{Node, World};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

impl Run {
    /// The named node's state at the cursor, as (field, value). Returns `None` if there is no such
    /// node.
    ///
    /// The fields are `status`, then the protocol's own, such as Raft's `term`, then `disk`,
    /// `clock`, `wall clock` and `inbox`. A node that is down has none of the protocol's fields.
    pub fn inspect(&self, name: &str) -> Option<Vec<(String, String)>> {
        let index = self.names.iter().position(|known| known == name)?;
        Some(fields(&self.world, NodeId(index as u16), self.now_us))
    }
}

/// Everything that [`status_word`] returns.
pub(in crate::run) const STATUS_WORDS: [&str; 4] = ["up", "paused", "halted", "down"];

/// The value of a node's `status` field.
pub(in crate::run) fn status_word(node: &Node) -> &'static str {
    match node.status {
        Status::Up if node.halted => "halted",
        Status::Up => "up",
        Status::Paused => "paused",
        Status::Down => "down",
    }
}

/// A node's fields, with its clocks read at virtual time `now_us`.
pub(in crate::run) fn fields(world: &World, id: NodeId, now_us: u64) -> Vec<(String, String)> {
    let node = world.kernel.node(id);
    let mut fields = alloc::vec![("status".to_string(), status_word(node).to_string())];
    if let Some(inspection) = world.members.inspect(id) {
        fields.extend(inspection.fields);
    }
    let disk = &node.disk;
    fields.push(("disk".to_string(), format!("{} records, {} synced", disk.written, disk.durable)));
    let clock_us = node.clock.local_us(now_us);
    fields.push(("clock".to_string(), seconds(clock_us)));
    fields.push(("wall clock".to_string(), time_of_day(node.wall.read_us(clock_us))));
    fields.push(("inbox".to_string(), node.inbox.len().to_string()));
    fields
}

fn time_of_day(wall_us: u64) -> String {
    let (minutes, rest_us) = (wall_us / 60_000_000, wall_us % 60_000_000);
    format!(
        "{}:{:02}:{:02}.{:03}",
        minutes / 60,
        minutes % 60,
        rest_us / 1_000_000,
        rest_us / 1_000 % 1_000
    )
}

impl Run {
    /// Whether a leader is connected, in both directions, to enough running servers to commit.
    pub(in crate::run) fn reaches_quorum(&self, id: NodeId) -> bool {
        let kernel = &self.world.kernel;
        let reached = (0..kernel.servers).map(NodeId).filter(|&peer| {
            peer == id
                || (kernel.node(peer).ready()
                    && kernel.links.connected(id, peer)
                    && kernel.links.connected(peer, id))
        });
        let reached: Vec<NodeId> = reached.collect();
        self.world.members.can_commit(id, kernel.servers, &reached)
    }
}
