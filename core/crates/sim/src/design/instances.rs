//! The nodes that a design's parts run on, and their names.

use super::{Design, Part, PartId, PartKind, Setting};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// What a node does for its part.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Duty {
    /// It is one of the part's instances or shards, counted from 0.
    Serves(u16),
    /// It holds a copy of a database's shard. Copy 0 begins as the primary.
    Stores {
        /// The shard, from 0.
        shard: u16,
        /// The copy, from 0.
        copy: u16,
    },
    /// It is the autoscaler of a service or worker, or the failover monitor of a database. It is in
    /// no region, and a fault of its part spares it.
    Controls,
}

/// One node of a design.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Instance {
    /// Its name, such as `cache`, `app-2`, `db-primary`, `db-2-replica-1` or `db-monitor`.
    pub name: String,
    /// Its part.
    pub part: PartId,
    /// What it does there.
    pub duty: Duty,
    /// The region that it is in.
    pub region: Option<PartId>,
}

impl Part {
    /// Whether it has an autoscaler or a failover monitor.
    pub fn has_controller(&self) -> bool {
        match self.kind {
            PartKind::Database => self.is_on(Setting::Failover) && self.is_on(Setting::Replicas),
            _ => self.is_on(Setting::MaxInstances),
        }
    }

    fn duties(&self) -> Vec<Duty> {
        let get = |setting| self.get(setting) as u16;
        let mut duties: Vec<Duty> = match self.kind {
            PartKind::Region => Vec::new(),
            PartKind::Database => (0..get(Setting::Shards))
                .flat_map(|shard| {
                    (0..=get(Setting::Replicas)).map(move |copy| Duty::Stores { shard, copy })
                })
                .collect(),
            PartKind::Cache | PartKind::Queue => {
                (0..get(Setting::Shards) * get(Setting::Copies)).map(Duty::Serves).collect()
            }
            _ => {
                let most = get(Setting::Instances).max(get(Setting::MaxInstances));
                (0..most.max(self.instances_most as u16)).map(Duty::Serves).collect()
            }
        };
        duties.extend(self.has_controller().then_some(Duty::Controls));
        duties
    }

    fn instance_name(&self, duty: Duty, is_alone: bool) -> String {
        let (name, replicas) = (&self.name, self.get(Setting::Replicas));
        match duty {
            _ if is_alone => name.clone(),
            Duty::Serves(index) => format!("{name}-{}", index + 1),
            Duty::Controls if self.kind == PartKind::Database => format!("{name}-monitor"),
            Duty::Controls => format!("{name}-autoscaler"),
            Duty::Stores { shard, copy } => {
                let is_sharded = self.get(Setting::Shards) > 1;
                let shard = if is_sharded { format!("{name}-{}", shard + 1) } else { name.clone() };
                match (copy, replicas) {
                    (_, 0) => shard,
                    (0, _) => format!("{shard}-primary"),
                    (_, 1) => format!("{shard}-replica"),
                    _ => format!("{shard}-replica-{copy}"),
                }
            }
        }
    }
}

impl Design {
    /// How many times as long the node with this ID takes for its work: the largest `slowdown` of
    /// the node, its part and its region.
    pub fn slowdown(&self, id: usize, node: &Instance) -> u64 {
        let groups = node.region.into_iter().chain([node.part]);
        let shared = groups.map(|part| self.parts[part].get(Setting::Slowdown));
        shared.chain(self.slowdowns.get(&id).copied()).max().unwrap_or(1)
    }

    /// The run's nodes, by ID. Users come last, as the run's clients, and all others are servers.
    /// A part's nodes are adjacent, and its controller is the last of them.
    pub fn instances(&self) -> Vec<Instance> {
        let mut instances = Vec::new();
        for are_users in [false, true] {
            let parts = self.parts.iter().enumerate();
            for (id, part) in parts.filter(|(_, it)| (it.kind == PartKind::Users) == are_users) {
                let duties = part.duties();
                let region = |setting| (part.get(setting) as usize).checked_sub(1);
                instances.extend(duties.iter().map(|&duty| Instance {
                    name: part.instance_name(duty, duties.len() == 1),
                    part: id,
                    duty,
                    region: match duty {
                        Duty::Controls => None,
                        Duty::Stores { copy: 1.., .. } => {
                            region(Setting::ReplicaRegion).or(region(Setting::Region))
                        }
                        _ => region(Setting::Region),
                    },
                }));
            }
        }
        instances
    }
}
