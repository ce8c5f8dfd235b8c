//! Distributed protocols, and a deterministic simulator to run and break them in. The crate is
//! `no_std` and does no I/O.
//!
//! # Layers
//!
//! From the bottom up; you can enter at any of them.
//!
//! | Layer | Modules | What it gives you | Its crate |
//! |---|---|---|---|
//! | Data types | [`clocks`], [`quorum`], [`fencing`], [`detect`], [`crdt`], [`merkle`], [`machine`] | Plain values that need no simulator | `happens-before-primitives` |
//! | History checkers | [`check::linear`], [`check::causal`], [`check::transactions`] | Consistency verdicts for any history | `happens-before-consistency` |
//! | Simulator | [`process`], [`host`], [`declare`], [`language`], [`world`], [`faults`], [`check`], [`measure`] | Network, disks and clocks, driven by a seed, and checks during a run | `happens-before-sim` |
//! | Pictures | [`picture`] | SVG of one instant, and space-time diagrams | `happens-before-render` |
//! | Protocols | [`kit`], [`protocols`] | Raft, Paxos, Dynamo and others, each with bugs to switch on, and the kit to write more | `happens-before-protocols` |
//! | Runs | [`run`], [`catalogue`], [`explore`], [`answers`], [`export`], [`recorded`] | A scenario becomes a run that can be stepped, rewound, judged, searched and exported | this one |
//!
//! This crate re-exports the others, so most programs need only this one.
//!
//! To write a protocol of your own, start with the [`kit`] and the tutorial "Write a protocol"
//! (`docs/guides/write-a-protocol.md`). The crate `happens-before-test` runs it under faults from
//! `cargo test`.
//!
//! # Features
//!
//! By default, and also with `default-features = false` alone, every protocol is built. To compile
//! only what you use, turn the default features off and `select` on:
//!
//! ```toml
//! happens-before = { git = "GIT_URL", default-features = false, features = ["select", "raft"] }
//! ```
//!
//! | Feature | Effect |
//! |---|---|
//! | `select` | Leaves out the protocols and the catalogue, except what the features below ask for |
//! | `raft`, `paxos`, `primary-backup`, … | That protocol, by its name in scenarios, and any that it is built on |
//! | `all-protocols` | Every protocol |
//! | `catalogue` | The scenarios of the protocols that are built |
//! | `whole` (default) | `all-protocols` and `catalogue` |
//! | `serde` | `Serialize` for views and results, `Deserialize` for diagrams, and writing recordings |
//!
//! Cargo unifies the features of all crates in a build, so a library should name the protocols that
//! it needs, and leave `select` to the application.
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
//!
//! # A run of Raft
//!
//! ```
//! use happens_before::run::Run;
//!
//! let scenario = "protocol raft
//! nodes 3
//! client c1 every 100ms put x
//! at 900ms crash leader
//! end 2s
//! expect linearizable";
//! let mut run = Run::new(scenario).expect("a valid scenario");
//! assert!(run.finish().iter().all(|verdict| !verdict.fails));
//! println!("{}", run.digest()); // the same on every machine
//! ```
#![no_std]
#![forbid(unsafe_code)]
extern crate alloc;
#[cfg(test)]
extern crate self as happens_before;

pub mod catalogue;
pub mod design;
pub mod explore;
pub mod export;
#[cfg(test)]
#[path = "../../tests/rust/play.rs"]
mod play;
pub mod protocols;
pub mod recorded;
mod released;
pub mod run;
#[cfg(test)]
#[path = "../../tests/rust/test_seeds.rs"]
mod test_seeds;

#[doc(hidden)]
pub use design::{answers, edit as design_edit};

#[doc(inline)]
pub use happens_before_primitives::{
    chunks, clocks, crdt, detect, draw, fencing, machine, merkle, order, quorum, renaming, rng,
    segments,
};
#[doc(inline)]
pub use happens_before_protocols::kit;
#[doc(inline)]
pub use happens_before_render as picture;
#[doc(inline)]
pub use happens_before_sim::{
    check, declare, diagram, faults, host, language, measure, process, scenario, stamps, view,
    world,
};
