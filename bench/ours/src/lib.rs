//! Our side of the benchmark's contests: what is done, not how long it takes. Knows no clock and
//! no peer, so that the same code is measured natively and in wasm.

mod checksum;
mod commit;
mod events;
mod exploration;
#[path = "../../peers/src/load.rs"]
mod load;
mod messages;
mod proposer;
mod raft;
mod replication;
mod simulation;

pub use events::{Simulated, Ticking, in_heap};
pub use exploration::{explore, explore_paxos, explore_two_phase};
pub use load::Load;
pub use messages::{Trace, exchange};
pub use raft::{Ours, ticking};
pub use replication::{Cluster, chain, replicate};
pub use simulation::{Checks, first_scenario, in_world};

/// What was done, and what it came to: a fast wrong run has another digest.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Done {
    /// Messages, commands, states, ...
    pub count: u64,
    /// 0 where nothing is to be said.
    pub digest: u64,
}

/// The workloads as the wasm module numbers them: `size` is a number of commands, messages,
/// virtual milliseconds or resource managers, or a depth.
const WORKLOADS: [fn(u32) -> Done; 8] = [
    |size| replicate::<Ours>(3, size.into(), 1),
    |size| replicate::<Ours>(3, size.into(), 1_024),
    |size| {
        let Simulated { commands, digest, .. } =
            in_world(5, u64::from(size) * 1_000, "disk 0us", Checks::On);
        Done { count: commands, digest }
    },
    |size| exchange(Load::Echo { clients: 2, window: 32 }, size.into(), Trace::Kept),
    explore,
    |size| first_scenario(u64::from(size) * 1_000),
    |size| exchange(Load::Gossip { nodes: 100 }, size.into(), Trace::Kept),
    explore_two_phase,
];

/// Does one of `WORKLOADS`; its digest.
#[expect(unsafe_code, reason = "a module's exports have names")]
#[unsafe(no_mangle)]
pub extern "C" fn work(workload: u32, size: u32) -> u64 {
    WORKLOADS.get(workload as usize).map_or(0, |work| work(size).digest)
}
