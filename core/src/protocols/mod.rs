//! The protocols, one room each; none knows another. Adding one is a folder, a line in
//! `registry!` and its scenarios.

pub mod abd;
pub mod backup;
pub mod broadcast;
pub mod channel;
pub mod client;
pub mod clocks;
pub mod commitwait;
pub mod detector;
pub mod dynamo;
pub mod echo;
pub mod epoch_log;
pub mod errand;
pub mod files;
pub mod generals;
pub mod gossip;
pub mod kafka;
pub mod lock;
pub mod lww;
pub mod multipaxos;
pub mod mutex;
pub mod ntp;
pub mod paxos;
pub mod raft;
pub mod redlock;
pub mod rpc;
pub mod snapshot;
#[cfg(test)]
pub(crate) mod testing;
mod waiting;

use crate::declare::Declaration;
use crate::explore::exhaust::Explorer;
use crate::world::{Cast, Members, Protocol, Setup};
use alloc::boxed::Box;

/// A protocol as the rest of the crate sees it.
#[derive(Clone, Copy)]
pub struct Registered {
    /// What it declares.
    pub declaration: &'static Declaration,
    /// Its processes, none of them started.
    pub cast: fn(&Setup) -> Box<dyn Members>,
}

impl Registered {
    /// A protocol of this crate or of any other.
    pub const fn of<P: Protocol<Process: Clone>>() -> Registered {
        Registered { declaration: P::DECLARATION, cast: |setup| Box::new(Cast::<P>::new(setup)) }
    }
}

macro_rules! registry {
    ($($protocol:ty),* $(,)?) => {
        /// All protocols.
        pub const PROTOCOLS: &[Registered] = &[
            $(Registered::of::<$protocol>()),*
        ];
        /// What all of them declare.
        pub const DECLARATIONS: &[&Declaration] = &[
            $(<$protocol as Protocol>::DECLARATION),*
        ];
    };
}

registry! {
    raft::Raft,
    paxos::Paxos,
    multipaxos::MultiPaxos,
    echo::Echo,
    backup::PrimaryBackup,
    kafka::Kafka,
    generals::TwoGenerals,
    abd::Abd,
    lock::LockService,
    redlock::Redlock,
    rpc::Rpc,
    gossip::Gossip,
    detector::Detector,
    broadcast::Broadcast,
    mutex::Mutex,
    snapshot::Snapshot,
    clocks::Clocks,
    commitwait::CommitWait,
    lww::LastWriteWins,
    ntp::NetworkTime,
    dynamo::Dynamo,
}

/// Those that can be explored exhaustively.
pub const EXPLORERS: &[Explorer] = &[
    Explorer::of::<raft::Raft>(),
    Explorer::of::<paxos::Paxos>(),
    Explorer::of::<multipaxos::MultiPaxos>(),
    Explorer::of::<echo::Echo>(),
    Explorer::of::<backup::PrimaryBackup>(),
];

/// The protocol of this name.
pub fn find(name: &str) -> Option<&'static Registered> {
    PROTOCOLS.iter().find(|protocol| protocol.declaration.name == name)
}
