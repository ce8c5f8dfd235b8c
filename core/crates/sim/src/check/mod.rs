//! Checks: the properties that a run must satisfy. They observe a run and never change it.
//!
//! A protocol's own invariants are in its [`Checker`], which reports each [`Violation`] with
//! its [`Evidence`]. A check
//! without a violation has a [`Judgement`]. The submodules check recorded histories of client
//! operations, from the simulator or from other systems.

mod judgement;
mod linearization;
mod live;
mod tags;
mod witness;

pub(crate) use crate::evidence::evidence_among;
pub use crate::evidence::{Citation, Evidence, Finding, Findings, Violation};
pub use happens_before_consistency::{causal, linear, tallies, transactions};
pub use judgement::{Examined, Judgement, Remains};
pub(crate) use linearization::{Linearization, Recorded};
pub(crate) use live::conflict;
pub use live::{Verdict, search};
pub use tags::{Tag, Tags};
pub use witness::Witness;

use crate::chunks::Chunked;
use crate::kernel::Kernel;
use crate::process::{EffectOf, NodeId, Process};
use alloc::string::String;

/// Checks a protocol's invariants while it runs.
///
/// A run has one checker, which watches from outside. It sees the state and the effects of every
/// node, and crashes do not affect it, so it can remember what the nodes forget. The simulator
/// calls it for the one node that a step has touched. Look only at what that step can have changed,
/// so that steps do not get slower as the run gets longer.
///
/// Only [`new`](Checker::new) is required, and most checkers add just
/// [`after_handler`](Checker::after_handler). A protocol without invariants of its own uses `()`.
///
/// Finding no violation is not enough for a check to hold:
/// [`Protocol::judgement`](crate::world::Protocol::judgement) must also say what it has examined.
///
/// # Example
///
/// This checker requires that a server's epoch never decreases, even across a crash.
///
/// ```
/// # use happens_before_sim as happens_before;
/// # use happens_before::check::{Checker, Examined, Finding, Findings};
/// # use happens_before::process::{EffectOf, NodeId, Process};
/// # use happens_before::world::Kernel;
///
/// /// The index of the check in the protocol's declaration.
/// const EPOCHS_GROW: u8 = 0;
///
/// #[derive(Clone)]
/// struct Epochs {
///     latest: Vec<u64>,
///     examined: Examined,
/// }
///
/// impl<P: Process> Checker<P> for Epochs {
///     fn new(servers: u16) -> Self {
///         Epochs { latest: vec![0; servers.into()], examined: Examined::default() }
///     }
///
///     fn after_handler(
///         &mut self,
///         node: NodeId,
///         process: &P,
///         _: &[EffectOf<P>],
///         _: &Kernel,
///         found: &mut Findings,
///     ) {
///         let Some(latest) = self.latest.get_mut(node.index()) else { return }; // not a server
///         let epoch = process.status().epoch;
///         self.examined.note(EPOCHS_GROW);
///         if epoch < *latest {
///             let statement = format!("The epoch fell from {latest} to {epoch}.");
///             found.push(Finding::new(EPOCHS_GROW, node, statement).value(epoch));
///         }
///         *latest = epoch;
///     }
/// }
/// ```
pub trait Checker<P: Process>: Clone {
    /// The checker for a run with this many servers.
    fn new(servers: u16) -> Self;
    /// Called when a process has started. `records` is everything on its disk, including records
    /// that were compacted. A call to [`after_handler`](Checker::after_handler) with the boot's effects
    /// follows.
    fn booted(&mut self, node: NodeId, process: &P, records: &Chunked<P::Record>) {
        let _ = (node, process, records);
    }
    /// Called after every handler, before its `effects` are carried out. Push findings to
    /// `found`. `kernel` has the true time, and the state of all links, disks and clocks.
    ///
    /// An effect that waits for the disk appears twice: when the handler asks for it, and again
    /// when the sync releases it.
    #[inline]
    fn after_handler(
        &mut self,
        node: NodeId,
        process: &P,
        effects: &[EffectOf<P>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        let _ = (node, process, effects, kernel, found);
    }
    /// Called after a handler's effects have been carried out. `records` is the node's disk with
    /// the new writes, and `kernel` says how much of it is synced.
    #[inline]
    fn after_effects(
        &mut self,
        node: NodeId,
        records: &Chunked<P::Record>,
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        let _ = (node, records, kernel, found);
    }
    /// Called when a node has gone down or its disk was wiped. `records` is what is left on the
    /// disk.
    fn ended(&mut self, node: NodeId, records: &Chunked<P::Record>) {
        let _ = (node, records);
    }
    /// Shares storage with an `earlier` copy of the checker wherever the contents are equal, which
    /// makes checkpoints smaller.
    fn share_with(&mut self, earlier: &Self) {
        let _ = earlier;
    }
    /// Roughly how many heap bytes the checker owns and does not share with a `later` copy.
    fn heap_size(&self, later: Option<&Self>) -> usize {
        let _ = later;
        0
    }
    /// Why the check with this index cannot be said to hold although it has found no violation,
    /// such as "the search budget ran out". Its verdict is then unknown.
    fn undecided(&self, check: u8) -> Option<String> {
        let _ = check;
        None
    }
    /// Whether the check with this index applies to the run's settings. If not, it is not judged.
    fn applies(&self, check: u8) -> bool {
        let _ = check;
        true
    }
    /// How many log entries are really committed, whatever each node believes. Pictures show it,
    /// and `expect committed` tests it.
    fn committed(&self) -> u64 {
        0
    }
}

/// The checker of a protocol that has no invariants of its own.
impl<P: Process> Checker<P> for () {
    fn new(_servers: u16) {}
}
