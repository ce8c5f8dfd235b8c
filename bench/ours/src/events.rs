//! A minimal discrete-event simulator for a replicated log, with message latency and loss. It
//! stands in for `World`, without its clocks, disks, faults and trace.

use crate::chain;
use happens_before::draw::{below, mix};
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// µs between a server's ticks.
const TICK_US: u64 = 10_000;
/// µs between commands.
pub const COMMAND_US: u64 = 1_000;

/// A server as this loop drives it. Times are virtual µs.
pub trait Ticking {
    /// The messages that servers exchange.
    type Message;
    /// Advances the server's timers.
    fn tick(&mut self, now_us: u64);
    /// Delivers a message.
    fn step(&mut self, now_us: u64, message: Self::Message);
    /// Whether it is the leader, and so accepts commands.
    fn leads(&self) -> bool;
    /// Submits a 16-byte command that holds this number.
    fn propose(&mut self, now_us: u64, number: u64);
    /// Persists pending writes, applies committed entries, and passes each outgoing message to
    /// `send` with its receiver's index.
    fn drain(&mut self, send: &mut impl FnMut(usize, Self::Message));
    /// The number of commands that it has applied as leader. It may also count other commands.
    fn applied(&self) -> u64;
    /// The checksum of all the commands that it has applied, computed with `chain`.
    fn checksum(&self) -> u64;
}

/// The result of a simulation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Simulated {
    /// Commands that the leader has applied.
    pub commands: u64,
    /// Messages that were sent.
    pub messages: u64,
    /// The world's digest or, without a world, the leader's checksum.
    pub digest: u64,
}

/// The most commands that an election may cost, and that a follower may lag behind.
const MISSED_MAX: u64 = 500;

/// The checksum of the first `commands` commands. Checks that each server has applied nearly all.
///
/// # Panics
/// If one has not, or if `commands` is far too few for the span: a stalled run would look fastest.
pub fn verified(span_us: u64, commands: u64, checksums: impl Iterator<Item = u64>) -> u64 {
    assert!(commands + MISSED_MAX >= span_us / COMMAND_US, "only {commands} commands");
    let first = commands.saturating_sub(MISSED_MAX);
    let mut digest = (1..=first).fold(0, chain);
    let mut last = vec![digest];
    for number in first + 1..=commands {
        digest = chain(digest, number);
        last.push(digest);
    }
    for checksum in checksums {
        assert!(last.contains(&checksum), "a server has applied other commands");
    }
    digest
}

enum What<M> {
    Tick(usize),
    Arrives(usize, M),
    Command,
}

/// The event queue, ordered by time and then by insertion. The events themselves are in a slab.
struct Agenda<M> {
    heap: BinaryHeap<Reverse<(u64, u64, usize)>>,
    slab: Vec<Option<What<M>>>,
    free: Vec<usize>,
    turn: u64,
}

impl<M> Agenda<M> {
    fn put(&mut self, at_us: u64, what: What<M>) {
        let slot = self.free.pop().unwrap_or_else(|| {
            self.slab.push(None);
            self.slab.len() - 1
        });
        self.slab[slot] = Some(what);
        self.turn += 1;
        self.heap.push(Reverse((at_us, self.turn, slot)));
    }

    fn take(&mut self) -> Option<(u64, What<M>)> {
        let Reverse((at_us, _, slot)) = self.heap.pop()?;
        self.free.push(slot);
        self.slab[slot].take().map(|what| (at_us, what))
    }
}

/// Simulates these servers for `span_us` virtual µs. One message in 100 is lost, and the others
/// take 1 to 10 ms. The first server that is a leader gets a command every millisecond.
///
/// # Panics
/// When the servers have not applied nearly all commands, in order.
pub fn in_heap<S: Ticking>(mut all: Vec<S>, span_us: u64) -> Simulated {
    let mut drawn = 0;
    let mut draw = |bound| {
        drawn += 1;
        below(mix(drawn), bound)
    };
    let mut agenda = Agenda { heap: BinaryHeap::new(), slab: vec![], free: vec![], turn: 0 };
    for place in 0..all.len() {
        agenda.put(draw(TICK_US), What::Tick(place));
    }
    agenda.put(COMMAND_US, What::Command);
    let (mut proposed, mut messages) = (0, 0);
    while let Some((now_us, what)) = agenda.take().filter(|(at_us, _)| *at_us <= span_us) {
        let place = match what {
            What::Tick(place) => {
                all[place].tick(now_us);
                agenda.put(now_us + TICK_US, What::Tick(place));
                place
            }
            What::Arrives(place, message) => {
                all[place].step(now_us, message);
                place
            }
            What::Command => {
                agenda.put(now_us + COMMAND_US, What::Command);
                let Some(place) = all.iter().position(S::leads) else { continue };
                proposed += 1;
                all[place].propose(now_us, proposed);
                place
            }
        };
        all[place].drain(&mut |to, message| {
            messages += 1;
            if draw(100) > 0 {
                agenda.put(now_us + 1_000 + draw(9_001), What::Arrives(to, message));
            }
        });
    }
    let commands = all.iter().map(S::applied).max().unwrap_or(0);
    let digest = verified(span_us, commands, all.iter().map(S::checksum));
    Simulated { commands, messages, digest }
}
