//! Runs ordinary tokio code as a node of [`happens_before_test`].
//!
//! Implement [`App`] for a struct that starts your service, and give [`Tokio`] of it to the harness. Each
//! node gets a thread with a paused runtime. The simulator hands it one input at a time and waits until
//! all its tasks are idle, so only one thread ever runs. The guide "Test a tokio service"
//! (`docs/guides/test-a-tokio-service.md`) has the set-up and an example.
//!
//! | Your code uses | It gets |
//! |---|---|
//! | [`Network::listen`] and [`Network::connect`] | Streams that behave as TCP's do |
//! | `axum::serve`, tonic's `serve_with_incoming` | A [`Listener`], with the feature `axum` or `tonic` |
//! | hyper-util's `Client`, tonic's `connect_with_connector_lazy` | A `Connector`, with the feature `hyper` or `tonic` |
//! | [`Network::send`] and [`Network::recv`] | Datagrams that may be lost, late or duplicated |
//! | [`Disk`] | Records, of which a power cut loses those that were not synced |
//! | `tokio::time`, `std::time` | The node's clocks, which drift and jump |
//! | `select!`, `HashMap`, `rand`, `uuid` | Entropy that follows from the seed |
//! | `tracing` | Its events in the report of a failure, as `RUST_LOG` selects them |
//!
//! Code that opens sockets or files itself, or starts threads, is not simulated.

#[cfg(not(all(
    target_os = "linux",
    target_env = "gnu",
    any(target_arch = "x86_64", target_arch = "aarch64")
)))]
compile_error!(
    "happens-before-tokio needs Linux with glibc on x86-64 or AArch64, because it replaces the C \
     library's clock and entropy. Run these tests in a Linux container, or make it a dependency for \
     `cfg(target_os = \"linux\")` only."
);

mod app;
mod c_library;
mod clock;
mod disk;
mod hooks;
mod labels;
mod log;
mod network;
mod node;
mod panics;
mod sockets;
mod stream;
mod worker;

pub use app::{App, Client};
pub use disk::Disk;
pub use happens_before_test;
#[doc(no_inline)]
pub use happens_before_test::clients;
pub use happens_before_test::clients::WithClients;
pub use happens_before_test::{Cluster, Failure, Harness, NodeId};
#[cfg(feature = "hyper")]
pub use hooks::Connector;
pub use network::Network;
pub use node::Tokio;
#[doc(hidden)]
pub use node::{Message, Timer};
pub use stream::{Listener, Stream};
pub use worker::setting;
