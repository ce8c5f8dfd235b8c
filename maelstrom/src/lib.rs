//! The protocol `maelstrom`: your own nodes, tested with Maelstrom's workloads and services in the
//! simulated network. See `docs/reference/bring-your-own-node.md`.
//!
//! This crate is internal to Happens-Before, and any release may change it. Programs use
//! `happens-before`, `happens-before-test` or `happens-before-tokio`.
//!
//! A node is a program that reads and prints one JSON message per line. It can run in two ways:
//!
//! - In a [`Sandbox`], in virtual time. The scenario contains or names the program, and the run is
//!   deterministic. Call [`set_sandbox`] or [`share_sandbox`], then `Run::among(text, PROTOCOLS)`.
//! - As a real process, by the wall clock. A driver steps a [`Live`] test and tells it what the
//!   processes print.
//!
//! With neither, a scenario can be read and drawn, but its nodes do nothing and no check is decided.

mod advice;
mod challenges;
mod client;
mod declare;
mod disks;
#[doc(hidden)]
pub mod edn;
mod errors;
mod generator;
mod history;
mod host;
mod judge;
pub mod lab;
mod lag;
mod live;
mod loops;
mod message;
mod nemesis;
mod node;
mod options;
mod outages;
mod picture;
mod process;
mod refusals;
mod replicas;
mod request;
mod results;
mod service;
mod sets;
mod shrink;
mod stalls;
mod summary;
mod tape;
mod targets;
mod task;
#[cfg(test)]
#[path = "../../tests/rust/test_seeds.rs"]
mod test_seeds;
#[cfg(test)]
mod tests;
mod visibility;
mod warnings;

pub use challenges::{CHALLENGES, Challenge};
pub use declare::{DECLARATION, Targets, Topology, Workload};
pub use errors::OperationError;
pub use history::Operation;
pub use host::{ProgramKind, set_sandbox, share_sandbox};
pub use judge::Blame;
pub use live::{Command, Live, Traffic};
pub use nemesis::Nemesis;
pub use options::{Distribution, Options};
pub use sets::SetResults;
pub use shrink::Shrinker;
pub use summary::{Counts, Quantiles, Summary};
pub use tape::{Sandbox, interruptible};

use happens_before::declare::Declaration;
use happens_before::explore::vary::MessageType;
use happens_before::protocols::{self, Registered};
use happens_before::world::{Flight, Processes, World};
use happens_before_histories::Report;
use process::Maelstrom;

/// The protocols `maelstrom` and [`raft-lab`](lab), for `Run::among`.
pub static PROTOCOLS: &[Registered] =
    &[Registered::of::<Maelstrom>(), Registered::of::<lab::RaftLab>()];

/// The declarations of the built-in protocols, followed by those of [`PROTOCOLS`].
pub static DECLARATIONS: &[&Declaration] = &{
    let mut all = [&DECLARATION; protocols::DECLARATIONS.len() + 2];
    all[all.len() - 1] = &lab::DECLARATION;
    all.split_at_mut(protocols::DECLARATIONS.len()).0.copy_from_slice(protocols::DECLARATIONS);
    all
};

/// The protocol's description, in Markdown.
pub const README: &str = include_str!("../README.md");

fn judge_of(world: &World) -> Option<&judge::Invariants> {
    let of_lab = || Some(&lab::processes(world)?.checker().base);
    processes(world).map(Processes::checker).or_else(of_lab)
}

fn processes(world: &World) -> Option<&Processes<Maelstrom>> {
    world.members.as_any().downcast_ref()
}

/// The type of a message in flight, for a varied run.
fn message_type(world: &World, flight: &Flight) -> MessageType {
    let of_lab = || lab::processes(world)?.message(flight.payload);
    let message = processes(world).map_or_else(of_lab, |all| all.message(flight.payload));
    message
        .map_or_else(MessageType::default, |it| MessageType::of(format_args!("{}", it.body.text)))
}

/// A test's figures so far. None for a world of another protocol.
pub fn summary(world: &World) -> Option<Summary> {
    judge_of(world).map(judge::Invariants::summary)
}

/// Whether a test has ended without a message from one node to another or to a service, although its
/// workload needs them to work together.
pub fn nodes_never_met(world: &World) -> bool {
    judge_of(world).is_some_and(warnings::nodes_never_met)
}

/// Whether a test's results are unknown because a node has not answered its final reads, although the
/// faults were over.
pub fn lacks_final_reads(world: &World) -> bool {
    judge_of(world).is_some_and(|judge| judge.lacks_final_reads)
}

/// Why a test says less than it seems to: its [nodes never met](nodes_never_met), or a module has tried
/// to use the network.
pub fn warning(world: &World) -> Option<String> {
    warnings::of(judge_of(world)?)
}

/// What a pass of the scenario's challenge does not show, such as that its run is a short one.
pub fn caveats(world: &World) -> Vec<String> {
    judge_of(world).and_then(|judge| judge.config.as_deref()).map_or_default(task::caveats)
}

/// Where the first node to fail was in its program, as the program's own lines, from the innermost
/// outwards. It is empty if no node has failed, or if that is not known.
pub fn stack(world: &World) -> &[u32] {
    judge_of(world).and_then(|judge| judge.stack.as_deref()).unwrap_or_default()
}

/// A sentence for each write that a crash has lost so far, oldest first.
pub fn lost_writes(world: &World) -> impl Iterator<Item = String> {
    let known = judge_of(world).and_then(|judge| Some((judge, judge.config.as_ref()?)));
    known
        .into_iter()
        .flat_map(|(judge, config)| judge.crashes.lost.iter().map(|it| it.sentence(config)))
}

/// The clients' history so far, as a Jepsen history with one JSON object per line.
pub fn history(world: &World) -> Option<String> {
    judge_of(world).map(|judge| history::json(&judge.history))
}

/// The lines of [`history()`] as data.
pub fn operations(world: &World) -> impl Iterator<Item = Operation> {
    judge_of(world).into_iter().flat_map(|judge| judge.history.iter().map(Operation::of))
}

/// For each of the [`operations`], why it did not succeed, if it ended that way.
pub fn operation_errors(world: &World) -> impl Iterator<Item = Option<&OperationError>> {
    let lines = judge_of(world).into_iter().flat_map(|judge| judge.history.iter());
    lines.map(|line| line.entry.error.as_deref())
}

/// The kinds of error that operations have ended with, the most frequent first. Each has its count
/// and its first example.
pub fn common_errors(world: &World) -> Vec<(u64, &OperationError)> {
    judge_of(world).map_or_default(|judge| errors::by_frequency(judge.history.iter()))
}

/// What became of the values of broadcast or g-set, once the clients have finished.
pub fn set_results(world: &World) -> Option<&SetResults> {
    judge_of(world)?.set_results.as_deref()
}

/// The history checker's full report, once the clients have finished. Its line numbers are those of
/// [`history()`].
pub fn report(world: &World) -> Option<&Report> {
    judge_of(world)?.report.as_deref()
}
