//! How to test a protocol that you write from scratch. This module has only this page.
//!
//! Write the protocol with the [kit](happens_before::kit). Its nodes do no I/O, so a deterministic
//! simulator can run them; [`Process`](happens_before::process::Process) explains that model. Each
//! run checks your invariants, and that the clients' history is linearizable. That last check needs no
//! code beyond the [`Machine`](happens_before::machine::Machine) that the clients believe they are
//! talking to.
//!
//! # A complete protocol and its test
//!
//! This key-value store has one server with a disk, and two clients that read and write. Any
//! message may be lost or duplicated, and the server may lose power at any moment.
//!
//! ```
#![doc = include_str!("../tests/harness/store.rs")]
//! # survives_chaos();
//! ```
//!
//! Remove the line that remembers each client's latest answer, and the test fails within a few
//! seeds: a write that was sent twice takes effect twice, and a client sees it.
//!
//! The tutorial "Write a protocol" (`docs/guides/write-a-protocol.md`) goes further. It builds a
//! protocol with its own operations, an invariant, and a bug that a test can switch on.
//!
//! # Invariants
//!
//! An invariant is a closure over the servers ([`Harness::always`](crate::Harness::always)), or a
//! [`Checker`](happens_before::check::Checker) if it must see every effect. A checker's invariant holds
//! only if [`Protocol::judgement`](happens_before::world::Protocol::judgement) says what it has
//! examined. If it says in every generated run that it had nothing to examine, the test fails.
//! If it does not say, the harness only prints a note.
//!
//! Linearizability is checked if the declaration's checks have a row made by
//! [`CheckInfo::linearizable`](happens_before::declare::CheckInfo::linearizable), as the default ones do.
//!
//! # Common mistakes
//!
//! - **Nondeterminism.** Take time and randomness only from the context. Iterating over a
//!   `HashMap`, reading a system clock, starting a thread or using a memory address makes runs
//!   differ.
//! - **Calling `cx.reply` on a server.** That call ends a client's operation without using the
//!   network. A server sends a message instead, and the kit's `Client` calls `reply` when it
//!   arrives.
//! - **Answering before the write is durable.** Pass `cx.written()` as the last argument of
//!   `cx.send`. With `WriteId::NONE` the message leaves at once, and a crash may then lose the
//!   record.
