//! The machine that a process runs on. Its public path is [`crate::host`].

use crate::draw::{Draws, Purpose};
use crate::process::{Context, EffectOf, NodeId, Process, Role, WriteId};
use alloc::vec::Vec;

/// The machine that a process runs on: its identity, clocks, position on disk and random numbers.
///
/// The simulator keeps one for each node. You can also use one to run a process in a unit test or
/// over a real network, as the example of [`Process`] does. You then take over the simulator's
/// duties:
///
/// 1. Set the clocks, and call a handler through [`run`](Host::run).
/// 2. Append the records that it writes to the disk, in order, and set the timers that it asks for.
/// 3. Hold each message or reply back until all records up to its
///    [`after`](crate::process::Effect::after) are synced.
/// 4. After each sync, pass [`DiskEvent::Durable`](crate::process::DiskEvent::Durable) to
///    [`Process::on_disk`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Host {
    /// The node's ID.
    pub id: NodeId,
    /// Whether the node is a server, a service or a client.
    pub role: Role,
    /// The number of servers. Their IDs are `NodeId(0)..NodeId(servers)`.
    pub servers: u16,
    /// The number of service nodes, whose IDs follow the servers'.
    pub services: u16,
    /// The monotonic clock, in microseconds.
    pub monotonic_us: u64,
    /// The wall clock, in microseconds.
    pub wall_us: u64,
    /// The last record written. Set it before booting from a disk that is not empty.
    pub written: WriteId,
    /// The last record that compaction has removed from the disk.
    pub compacted: WriteId,
    /// Whether handlers produce `Effect::Mark` and `Effect::Applied`, which only inform the caller.
    /// It starts as `true`.
    pub observed: bool,
    /// The source of the process's random numbers.
    #[doc(hidden)]
    pub draws: Draws,
    /// How many random numbers the process has drawn.
    #[doc(hidden)]
    pub drawn: u64,
}

impl Host {
    /// A machine with an empty disk and both clocks at 0. It is a server if `id` is below
    /// `servers`, and otherwise a client. Hosts with the same `seed` and `id` draw the same random
    /// numbers.
    pub fn new(id: NodeId, servers: u16, seed: u64) -> Host {
        Host::keyed(id, servers, seed, id.0.into())
    }

    /// Like `new`, but the random numbers depend on `key` instead of `id`.
    #[doc(hidden)]
    pub fn keyed(id: NodeId, servers: u16, seed: u64, key: u64) -> Host {
        Host {
            id,
            role: if id.0 < servers { Role::Server } else { Role::Client },
            servers,
            services: 0,
            monotonic_us: 0,
            wall_us: 0,
            written: WriteId::NONE,
            compacted: WriteId::NONE,
            observed: true,
            draws: Draws::new(seed, Purpose::Process, &[key]),
            drawn: 0,
        }
    }

    /// Runs one handler, appends its effects to `effects` in order, and returns its result.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub fn run<P: Process, T>(
        &mut self,
        effects: &mut Vec<EffectOf<P>>,
        handler: impl FnOnce(&mut Context<P>) -> T,
    ) -> T {
        handler(&mut Context::new(self, effects))
    }

    /// Like [`run`](Host::run), but appends records directly to the write buffer `records` instead
    /// of producing `Effect::Write`. Use it if the order of writes among the other effects does not
    /// matter. After an `Effect::Exit`, truncate the buffer to its length before the call.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub fn run_writing<P: Process, T>(
        &mut self,
        records: &mut Vec<P::Record>,
        effects: &mut Vec<EffectOf<P>>,
        handler: impl FnOnce(&mut Context<P>) -> T,
    ) -> T {
        handler(&mut Context { records: Some(records), ..Context::new(self, effects) })
    }
}
