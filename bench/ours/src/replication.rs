//! Runs a replicated log in one thread. The network is a queue, and the disks are in memory and
//! sync instantly. The same driver runs our Raft and the peer libraries.

use crate::Done;

/// A cluster with one leader. Its clocks are stopped, except where a method advances them.
pub trait Cluster: Sized {
    /// Creates the servers and elects a leader.
    fn new(servers: u16) -> Self;
    /// Gives the leader a 16-byte command that holds this number.
    fn propose(&mut self, number: u64);
    /// Performs the leader's pending writes and sends.
    fn drain_leader(&mut self);
    /// Delivers the oldest message, and performs its receiver's writes and sends. Returns false if
    /// there is no message.
    fn deliver_one(&mut self) -> bool;
    /// Delivers all queued messages, and then performs every server's writes and sends.
    fn deliver_all(&mut self);
    /// Sends the commit index to followers that would otherwise learn it with the next command.
    fn beat(&mut self) {}
    /// Commands that the leader has applied.
    fn applied(&self) -> u64;
    /// Each server's checksum of its applied commands, computed with `chain`.
    fn digests(&self) -> Vec<u64>;
    /// Messages that have arrived.
    fn delivered(&self) -> u64;
}

/// Adds a command's number to an order-dependent checksum.
pub fn chain(digest: u64, number: u64) -> u64 {
    digest.wrapping_mul(0x0100_0000_01b3) ^ number
}

/// Replicates commands with at most `window` in flight at a time. Counts messages.
///
/// # Panics
/// When a server has not applied all of them in order.
pub fn replicate<C: Cluster>(servers: u16, commands: u64, window: u64) -> Done {
    let mut cluster = C::new(servers);
    let before = cluster.delivered();
    if window == 1 {
        closed(&mut cluster, commands);
    } else {
        open(&mut cluster, commands, window);
    }
    cluster.beat();
    while cluster.deliver_one() {}
    let digest = (1..=commands).fold(0, chain);
    let digests = cluster.digests();
    assert!(
        digests.iter().all(|applied| *applied == digest),
        "of {commands} commands the servers applied {digests:x?} and not {digest:x}"
    );
    Done { count: cluster.delivered() - before, digest }
}

fn closed(cluster: &mut impl Cluster, commands: u64) {
    for number in 1..=commands {
        cluster.propose(number);
        cluster.drain_leader();
        while cluster.deliver_one() {}
    }
}

fn open(cluster: &mut impl Cluster, commands: u64, window: u64) {
    let mut proposed = 0;
    while cluster.applied() < commands {
        while proposed < commands && proposed - cluster.applied() < window {
            proposed += 1;
            cluster.propose(proposed);
        }
        cluster.drain_leader();
        cluster.deliver_all();
    }
}
