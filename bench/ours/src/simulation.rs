//! Raft in the world: latency, loss, disks, trace, checks.

use crate::Done;
use crate::checksum::{Checksum, Payload};
use happens_before::catalogue::CATALOGUE;
use happens_before::check::Check;
use happens_before::declare::Declaration;
use happens_before::protocols::Registered;
use happens_before::protocols::raft::{Config, Invariants, Node, Raft};
use happens_before::run::{Run, world_among};
use happens_before::scenario::OperationCall;
use happens_before::world::{Protocol, Setup};
use std::fmt::Write;
use std::marker::PhantomData;

/// What is judged while a run is played.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Checks {
    /// Raft's invariants and the clients' history.
    All,
    /// The clients' history.
    History,
}

/// Our Raft with the peers' commands and machine, watched by `C`.
struct Watched<C>(PhantomData<C>);

impl<C: Check<Node<Checksum>> + 'static> Protocol for Watched<C> {
    type Process = Node<Checksum>;
    type Machine = Checksum;
    type Check = C;
    const DECLARATION: &'static Declaration = Raft::DECLARATION;
    fn config(setup: &Setup) -> Config {
        Raft::config(setup)
    }
    fn request(_: &OperationCall, fresh: u64) -> Option<Payload> {
        Some(Payload::of(fresh))
    }
}

const CHECKED: &[Registered] = &[Registered::of::<Watched<Invariants<Checksum>>>()];
const UNCHECKED: &[Registered] = &[Registered::of::<Watched<()>>()];

/// About a thousand commands a second, of 45 clients that speak over the same network: 1 to 10 ms,
/// and of the messages 1 in 100 is lost.
fn text(servers: u16, lines: &str) -> String {
    let mut text = format!(
        "protocol raft\nnodes {servers}\nseed 1\nlatency 1ms..10ms\nloss 1%\n{lines}\n\
         set heartbeat 10ms\nset election-timeout 100ms..200ms\n"
    );
    for client in 0..45 {
        let _ = writeln!(text, "client c{} every {}ms put x", client + 1, 30 + client / 2);
    }
    text
}

/// So many servers for so many virtual µs, with these further lines of the text. Counts commands.
///
/// # Panics
/// When a check fails.
pub fn simulate(servers: u16, span_us: u64, lines: &str, checks: Checks) -> Done {
    let known = if checks == Checks::All { CHECKED } else { UNCHECKED };
    let world = world_among(&text(servers, lines), known);
    let mut world = world.unwrap_or_else(|wrong| panic!("{wrong:?}"));
    // The trace stays where it is.
    while world.next_time().is_some_and(|next_us| next_us <= span_us) {
        world.step();
    }
    assert!(world.violations().is_empty(), "{:?}", world.violations());
    Done { count: world.members.judged().answers, digest: world.kernel.digest_value() }
}

/// The first scenario as the page plays it: told, judged, with checkpoints. Counts steps.
///
/// # Panics
/// When there is none.
pub fn first_scenario(span_us: u64) -> Done {
    let entry = CATALOGUE.iter().find(|entry| entry.hero);
    let run = entry.map(|entry| Run::new(entry.text)).and_then(Result::ok);
    let mut run = run.unwrap_or_else(|| panic!("there is no first scenario"));
    run.advance(span_us);
    Done { count: run.steps(), digest: run.world().kernel.digest_value() }
}
