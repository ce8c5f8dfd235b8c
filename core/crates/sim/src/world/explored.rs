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
/// Parameters and rules of a protocol's processes.
pub type ConfigOf<P> = <ProcessOf<P> as Process>::Config;
/// A protocol's timer.
pub type TimerOf<P> = <ProcessOf<P> as Process>::Timer;
/// A command of the machine that a protocol replicates.
pub type CommandOf<P> = <MachineOf<P> as Machine>::Command;

/// What exhaustive exploration asks of a protocol beyond what a run does.
pub trait Explored: Protocol<Process: Clone + Hash, Check: Hash> + Sized {
    /// Servers that differ by nothing but their names: no rule compares these or goes by their
    /// order, and what a process keeps for each is in a `PerNode` or a set. By default none.
    fn alike(config: &ConfigOf<Self>, servers: u16) -> Vec<u16> {
        let _ = (config, servers);
        Vec::new()
    }

    /// What synced records amount to: two disks that say the same here boot the same process,
    /// whatever records follow. By default every record counts.
    fn disk<H: Hasher>(records: &mut dyn Iterator<Item = &RecordOf<Self>>, state: &mut H) {
        records.for_each(|record| record.hash(state));
    }

    /// Whether a server may make another one campaign without its timer.
    fn incites(process: &ProcessOf<Self>) -> bool {
        let _ = process;
        false
    }

    /// Whether a message makes its receiver campaign.
    fn is_inciting(message: &MessageOf<Self>) -> bool {
        let _ = message;
        false
    }

    /// Whether a message in flight can change nothing any more, now or ever, but for what
    /// goes to clients: not at its receiver, and not by the answers to it.
    fn is_inert(message: &MessageOf<Self>, ends: &Ends<Self>) -> bool {
        let _ = (message, ends);
        false
    }
}

/// The two ends of a message, and what can still happen to them.
pub struct Ends<'a, P: Explored> {
    /// Sender; none while it is down, or if it is a client.
    pub from: Option<&'a ProcessOf<P>>,
    /// Receiver; none while it is down.
    pub to: Option<&'a ProcessOf<P>>,
    /// The place of the sender.
    pub sender: crate::process::NodeId,
    /// Nobody gets beyond this epoch any more.
    pub epochs_end: u64,
    /// Whether power can still fail.
    pub may_crash: bool,
}
