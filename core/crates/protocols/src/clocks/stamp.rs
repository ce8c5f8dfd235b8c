//! A process's clock of the chosen kind, and the stamp that it gives an event.

use super::rules::{Rule, Rules};
use crate::kit::choices;
use crate::process::NodeId;
use crate::stamps::wall_text;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::cmp::Ordering;
use happens_before_primitives::clocks::{Hlc, Lamport, VectorClock};

choices! {
    /// Which clock stamps the events.
    pub enum ClockKind {
        /// A Lamport clock.
        Lamport = "lamport",
        /// A vector clock (Fidge and Mattern).
        Vector = "vector",
        /// A hybrid logical clock.
        Hlc = "hlc",
        /// The physical time of day.
        Wall = "wall",
    }
}

/// An event's timestamp, which is also the clock's state after that event.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Stamp {
    /// µs since midnight.
    Wall(u64),
    /// A single counter.
    Lamport(Lamport),
    /// One counter per process.
    Vector(VectorClock<NodeId>),
    /// A wall time and a counter.
    Hlc(Hlc),
}

impl Stamp {
    /// The clock's value before the first event.
    pub fn zero(kind: ClockKind) -> Stamp {
        match kind {
            ClockKind::Wall => Stamp::Wall(0),
            ClockKind::Lamport => Stamp::Lamport(Lamport::new()),
            ClockKind::Vector => Stamp::Vector(VectorClock::new()),
            ClockKind::Hlc => Stamp::Hlc(Hlc::default()),
        }
    }

    /// Advances the clock for a local event or a send.
    pub fn tick(&mut self, own: NodeId, wall_us: u64) {
        match self {
            Stamp::Wall(time) => *time = wall_us,
            Stamp::Lamport(clock) => {
                clock.tick();
            }
            Stamp::Vector(clock) => clock.tick(own),
            Stamp::Hlc(clock) => {
                clock.tick(wall_us);
            }
        }
    }

    /// Advances the clock for the receipt of a message with timestamp `carried`.
    pub fn receive(&mut self, carried: &Stamp, own: NodeId, wall_us: u64, rules: Rules) {
        if !rules.is_on(Rule::MaxOnReceive) {
            return self.tick(own, wall_us);
        }
        let counts = rules.is_on(Rule::CountReceipt);
        match (self, carried) {
            (Stamp::Lamport(clock), Stamp::Lamport(carried)) if counts => {
                clock.receive(carried.now());
            }
            (Stamp::Lamport(clock), Stamp::Lamport(carried)) => *clock = (*clock).max(*carried),
            (Stamp::Vector(clock), Stamp::Vector(carried)) if counts => clock.receive(carried, own),
            (Stamp::Vector(clock), Stamp::Vector(carried)) => clock.merge(carried),
            (Stamp::Hlc(clock), Stamp::Hlc(carried)) if counts => {
                clock.receive(*carried, wall_us);
            }
            (Stamp::Hlc(clock), Stamp::Hlc(carried)) => {
                *clock = (*clock).max(*carried).max(Hlc::at(wall_us, 0));
            }
            (own_clock, _) => own_clock.tick(own, wall_us),
        }
    }

    /// Compares two timestamps. Scalar timestamps are totally ordered, so they order even
    /// concurrent events. Vectors return `None` for those.
    pub fn compare(&self, other: &Stamp, rules: Rules) -> Option<Ordering> {
        match (self, other) {
            (Stamp::Vector(a), Stamp::Vector(b)) if rules.is_on(Rule::CompareEntries) => {
                a.partial_cmp(b)
            }
            (Stamp::Vector(a), Stamp::Vector(b)) => Some(a.sum().cmp(&b.sum())),
            (Stamp::Lamport(a), Stamp::Lamport(b)) => Some(a.cmp(b)),
            (Stamp::Hlc(a), Stamp::Hlc(b)) => Some(a.cmp(b)),
            (Stamp::Wall(a), Stamp::Wall(b)) => Some(a.cmp(b)),
            _ => None,
        }
    }

    /// Whether this timestamp is smaller than `other`, ignoring any bug that is switched on.
    pub fn is_before(&self, other: &Stamp) -> bool {
        self.compare(other, Rules::without(0)) == Some(Ordering::Less)
    }

    /// Formats the timestamp as a number (`7`), a vector with one entry per process (`[1 0 2]`) or
    /// a time of day.
    pub fn text(&self, processes: u16) -> String {
        match self {
            Stamp::Wall(us) => wall_text(*us),
            Stamp::Lamport(clock) => clock.now().to_string(),
            Stamp::Vector(clock) => {
                let counts = (0..processes).map(|node| clock.get(&NodeId(node)).to_string());
                alloc::format!("[{}]", counts.collect::<Vec<_>>().join(" "))
            }
            Stamp::Hlc(clock) if clock.count() == 0 => wall_text(clock.wall()),
            Stamp::Hlc(clock) => alloc::format!("{} +{}", wall_text(clock.wall()), clock.count()),
        }
    }
}
