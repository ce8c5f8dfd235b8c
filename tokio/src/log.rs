//! Collects the `tracing` events of a node's threads, while the harness keeps a log.

use crate::machine::Thread;
use std::io::{self, Write};
use std::sync::LazyLock;
use tracing::dispatcher::{self, DefaultGuard};
use tracing::{Dispatch, Level, Metadata};
use tracing_subscriber::filter::{Targets, dynamic_filter_fn};
use tracing_subscriber::layer::SubscriberExt;

/// All nodes share one subscriber, because each new one makes `tracing` visit every call site.
static SUBSCRIBER: LazyLock<Dispatch> = LazyLock::new(|| {
    let chosen = std::env::var("RUST_LOG").ok().filter(|it| !it.trim().is_empty());
    let targets = chosen.map_or(Targets::new().with_default(Level::INFO), |text| {
        text.parse().unwrap_or_else(|why| panic!("RUST_LOG is “{text}”, which is no filter: {why}"))
    });
    let is_wanted = move |it: &Metadata<'_>| {
        targets.would_enable(it.target(), it.level())
            && Thread::current().is_some_and(|it| it.lock().is_logging)
    };
    let format = tracing_subscriber::fmt::layer().without_time().with_ansi(false);
    let registry = tracing_subscriber::registry().with(format.with_writer(|| Events));
    Dispatch::new(registry.with(dynamic_filter_fn(move |it, _| is_wanted(it))))
});

/// Builds the subscriber. Call this on the harness's thread.
pub fn prepare() {
    LazyLock::force(&SUBSCRIBER);
}

/// Keeps this thread's events from the program's own subscriber, which would print those of every run.
pub fn capture() -> DefaultGuard {
    dispatcher::set_default(&SUBSCRIBER)
}

struct Events;

impl Write for Events {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        Thread::current().into_iter().for_each(|it| it.lock().news.log.extend(bytes));
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}
