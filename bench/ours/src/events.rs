//! A replicated log as discrete events: a heap of what comes next, messages that take their time
//! or get lost. What the world does for our protocols, without its clocks, disks, faults, trace.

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
    /// What it sends to others.
    type Message;
    /// Time passes.
    fn tick(&mut self, now_us: u64);
    /// A message arrives.
    fn step(&mut self, now_us: u64, message: Self::Message);
    /// Whether it takes commands.
    fn leads(&self) -> bool;
    /// It gets a command of 16 bytes that tells this number.
    fn propose(&mut self, now_us: u64, number: u64);
    /// Stores what is to be stored, applies what is committed, and hands over what may leave, each
    /// with the place of its receiver.
    fn drain(&mut self, send: &mut impl FnMut(usize, Self::Message));
    /// Commands that it has applied as leader; it may count others, too.
    fn applied(&self) -> u64;
    /// All that it has applied, by `chain`.
    fn checksum(&self) -> u64;
}

/// What a span of time came to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Simulated {
    /// Commands that the leader has applied.
    pub commands: u64,
    /// Messages that were sent.
    pub messages: u64,
    /// The world's digest; without a world the leader's checksum.
    pub digest: u64,
}

/// An election takes at most so many commands of a span, and a follower is at most so many behind.
const MISSED_MAX: u64 = 500;

/// The checksum of so many commands, of which every server has to have applied nearly all in order.
///
/// # Panics
/// When one has not, or the span has had many more: a run that stalls would be the fastest.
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

/// What comes next, by time and then by turn; its content stands in a slab.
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

/// These servers for so many virtual µs: of the messages 1 in 100 is lost, the others take 1
/// to 10 ms; the first leader gets a command every millisecond.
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
