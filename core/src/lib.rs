//! Distributed protocols, and a deterministic simulator to run and break them in. A [`Run`] plays a
//! *scenario*, a short text that contains its seed, so it gives the same events on every machine.
//!
//! ```
//! use happens_before::run::{Conclusion, Run};
//!
//! let scenario = "protocol raft
//!                 client c1 every 100ms put x
//!                 at 900ms crash leader
//!                 end 2s
//!                 expect linearizable";
//! let mut run = Run::new(scenario).expect("a valid scenario");
//! run.finish();
//! assert_eq!(run.claims().conclusion(), Conclusion::Holds);
//! ```
//!
//! | To | Use |
//! |---|---|
//! | Play a scenario | [`Run::new`], [`Run::finish`], [`Run::seek`] |
//! | Learn whether it passed, and why not | [`Run::claims`], [`Run::verdicts`], [`Run::transcript`] |
//! | Add a fault, or look at a node | [`Run::act`], [`Run::inspect`] |
//! | Draw it | [`export::still()`] |
//! | Write a protocol | The [`kit`], and the tutorial `docs/guides/write-a-protocol.md` |
//! | Test your own code under faults | The crates `happens-before-test` and `happens-before-tokio` |
//! | Edit a design, or ask about one | [`design`] |
//! | Use a data type without the simulator | [`clocks`], [`quorum`], [`crdt`], [`merkle`], [`fencing`], [`detect`] |
//!
//! The crate is `no_std` and does no I/O. What these pages show keeps working, or `CHANGELOG.md` has
//! the upgrade step. Hidden items serve our own tools, and may change in any release.
//!
//! # Features
//!
//! By default every protocol is built. To compile only what you use, turn the default features off:
//!
//! ```toml
//! happens-before = { git = "GIT_URL", default-features = false, features = ["raft"] }
//! ```
//!
//! | Feature | What it adds |
//! |---|---|
//! | `raft`, `paxos`, `primary-backup`, … | That protocol, by its name in scenarios, and any that it is built on |
//! | `all-protocols` | Every protocol |
//! | `catalogue` | The scenarios of the protocols that are built |
//! | `whole` (default) | `all-protocols` and `catalogue` |
//! | `serde` | `Serialize` for verdicts and reports |
//!
//! # Vector clocks tell cause from concurrency
//!
//! ```
//! use happens_before::clocks::VectorClock;
//!
//! let (mut ann, mut bob) = (VectorClock::new(), VectorClock::new());
//! ann.tick("ann");
//! bob.tick("bob");
//! assert!(ann.is_concurrent(&bob));
//! bob.receive(&ann, "bob");
//! assert!(ann < bob);
//! ```
//!
//! # A quorum decides what is committed
//!
//! ```
//! use happens_before::quorum::Quorums;
//!
//! let majority = Quorums::majority(5);
//! assert_eq!(majority.tolerates(), Some(2));
//! // Three of the five logs reach index 4.
//! assert_eq!(majority.committed(&[9, 7, 4, 2, 0]), 4);
//! ```
//!
//! # A fencing token stops a holder whose lease has expired
//!
//! ```
//! use happens_before::fencing::{Lock, Store};
//!
//! let (mut lock, mut store) = (Lock::first_token(1), Store::new("empty"));
//! let anns = lock.acquire("ann", 0, 1_000).expect("the lock is free");
//! let bobs = lock.acquire("bob", 1_000, 1_000).expect("Ann's lease has expired");
//! assert!(store.write(bobs, "from Bob").is_ok());
//! assert!(store.write(anns, "from Ann").is_err());
//! ```
#![no_std]
#![forbid(unsafe_code)]
extern crate alloc;
#[cfg(test)]
extern crate self as happens_before;

pub mod catalogue;
pub mod design;
#[doc(hidden)]
pub mod explore;
pub mod export;
pub mod kit;
#[cfg(test)]
#[path = "../../tests/rust/play.rs"]
mod play;
pub mod protocols;
#[doc(hidden)]
pub mod recorded;
pub mod run;
#[cfg(test)]
#[path = "../../tests/rust/test_seeds.rs"]
mod test_seeds;

#[doc(inline)]
pub use happens_before_primitives::{clocks, crdt, detect, fencing, machine, merkle, quorum};
#[doc(inline)]
pub use happens_before_sim::host;
#[doc(no_inline)]
pub use run::Run;

// The layers below, for the command, the page and the harness.
#[doc(hidden)]
pub use happens_before_primitives::{chunks, draw, order, renaming, rng, segments};
#[doc(hidden)]
pub use happens_before_render as picture;
#[doc(hidden)]
pub use happens_before_sim::{
    check, declare, diagram, faults, language, measure, process, stamps, view, world,
};
