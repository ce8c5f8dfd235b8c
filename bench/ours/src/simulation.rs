//! Raft in the full simulator, with latency, loss, disks, a trace and checks.

use crate::checksum::Checksum;
use crate::events::verified;
use crate::proposer::Proposing;
use crate::raft::checksum;
use crate::{Done, Simulated};
use happens_before::catalogue::CATALOGUE;
use happens_before::protocols::Registered;
use happens_before::protocols::raft::Invariants;
use happens_before::run::{Run, world_among};

/// Whether Raft's invariants are judged after every handler.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Checks {
    /// All of them.
    On,
    /// None.
    Off,
}

type Checked = Proposing<Invariants<Checksum>>;
type Unchecked = Proposing<()>;

/// Runs the workload of `in_heap` in the full simulator, for `span_us` virtual µs. `lines` are
/// added to the scenario.
///
/// # Panics
/// When a check fails or has missed a committed command, and whenever `in_heap` would.
pub fn in_world(servers: u16, span_us: u64, lines: &str, checks: Checks) -> Simulated {
    let text = format!(
        "protocol raft\nnodes {servers}\nseed 1\nlatency 1ms..10ms\nloss 1%\n{lines}\n\
         set heartbeat 10ms\nset election-timeout 100ms..200ms\n"
    );
    let known: &[Registered] = match checks {
        Checks::On => const { &[Registered::of::<Checked>()] },
        Checks::Off => const { &[Registered::of::<Unchecked>()] },
    };
    let mut world = world_among(&text, known).unwrap_or_else(|wrong| panic!("{wrong:?}"));
    // The trace is never cleared, so the measurement includes the cost of keeping it.
    while world.kernel.now_us < span_us && world.step() {}
    assert!(world.violations().is_empty(), "{:?}", world.violations());
    let server = |id| world.process_of::<Checked>(id).or(world.process_of::<Unchecked>(id));
    let servers = || world.kernel.ids().filter_map(server);
    let commands = servers().map(|server| server.answered).sum();
    verified(span_us, commands, servers().map(|server| checksum(&server.raft)));
    assert!(checks == Checks::Off || world.members.committed() >= commands);
    let messages = world.kernel.traffic().map(|(_, (count, _))| u64::from(count)).sum();
    Simulated { commands, messages, digest: world.kernel.digest_value() }
}

/// Plays the first scenario as the page does, with captions, checks and checkpoints.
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
