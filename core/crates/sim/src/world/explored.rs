//! What a protocol provides so that the model checker can explore it.

use super::{MachineOf, Protocol};
use crate::machine::Machine;
use crate::process::Process;
use alloc::vec::Vec;
use core::hash::{Hash, Hasher};

/// A protocol's process.
pub type ProcessOf<P> = <P as Protocol>::Process;
/// A protocol's message.
pub type MessageOf<P> = <ProcessOf<P> as Process>::Message;
/// A protocol's disk record.
pub type RecordOf<P> = <ProcessOf<P> as Process>::Record;
/// The parameters and rules of a protocol's processes.
pub type ConfigOf<P> = <ProcessOf<P> as Process>::Config;
/// A protocol's timer.
pub type TimerOf<P> = <ProcessOf<P> as Process>::Timer;
/// A command of the state machine that a protocol replicates.
pub type CommandOf<P> = <MachineOf<P> as Machine>::Command;

/// What the model checker needs from a protocol, in addition to [`Protocol`].
pub trait Explored: Protocol<Process: Clone + Hash, Check: Hash> + Sized {
    /// The checks that no search can violate, because they need a client's read or the passing of
    /// time. The search reports them as not judged, as it does a check of linearizability.
    const NOT_EXPLORED: &'static [u8] = &[];

    /// The servers that are symmetric, which means that they differ only in their ids. No rule may
    /// compare these ids or depend on their order, and whatever a process stores for each of them
    /// must be in a `PerNode` or a set. By default there are none.
    fn alike(config: &ConfigOf<Self>, servers: u16) -> Vec<u16> {
        let _ = (config, servers);
        Vec::new()
    }

    /// Hashes the meaning of a disk's synced records. Two disks with the same hash must boot the
    /// same process, whatever records are appended to them. By default every record is hashed.
    fn disk<H: Hasher>(records: &mut dyn Iterator<Item = &RecordOf<Self>>, state: &mut H) {
        records.for_each(|record| record.hash(state));
    }

    /// Whether this server may make another one start an election without waiting for its timer.
    fn incites(process: &ProcessOf<Self>) -> bool {
        let _ = process;
        false
    }

    /// Whether this message makes its receiver start an election.
    fn is_inciting(message: &MessageOf<Self>) -> bool {
        let _ = message;
        false
    }

    /// Whether a message in flight can never have an effect again, either at its receiver or
    /// through the replies to it. Messages to clients do not count as effects.
    fn is_inert(message: &MessageOf<Self>, ends: &Ends<Self>) -> bool {
        let _ = (message, ends);
        false
    }
}

/// The sender and receiver of a message, and what can still happen to them.
pub struct Ends<'a, P: Explored> {
    /// The sender, or `None` if it is down or is a client.
    pub from: Option<&'a ProcessOf<P>>,
    /// The receiver, or `None` if it is down.
    pub to: Option<&'a ProcessOf<P>>,
    /// The sender's id.
    pub sender: crate::process::NodeId,
    /// The highest epoch that any node can still reach.
    pub epochs_end: u64,
    /// Whether a node can still crash.
    pub may_crash: bool,
}
