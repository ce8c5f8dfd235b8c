//! Varied runs: each has a network, disks and a pattern of faults of its own, and its faults react to
//! what the nodes do. The harness, `maelstrom test` and the Raft lab share this module, and it is not a
//! stable interface. `docs/reference/how-the-search-finds-bugs.md` describes it for users.
//!
//! A [`Variation`] watches a run, and adds ordinary `at` lines just before they are due. The past does
//! not depend on the future, so the scenario with those lines gives the same run without it.
//!
//! Changing the number or the order of the draws here changes every varied run.

mod conditions;
mod dice;
mod holds;
mod rules;
mod scope;
mod shape;
mod strikes;
mod traffic;

pub use dice::Dice;
pub use scope::Scope;
pub use shape::Shape;

use crate::draw::{Purpose, draw};
use crate::language::{Action, Kind, SCENARIO_LINES_MAX, Scenario, Span};
use crate::process::NodeId;
use crate::world::{EventId, Flight, World};
use alloc::format;
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;
use core::fmt::{self, Display};
use core::str::FromStr;
use happens_before_primitives::order::CompactSort;
use rules::{Aim, Cue, Effect, Rule};
use strikes::Faults;
use traffic::{Sent, Traffic};

/// The number of a run: `18` is the plain run of seed 18, and `18.3` its third varied run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RunNumber {
    /// The seed that the test names.
    pub seed: u64,
    /// It is 0 for the plain run.
    pub variation: u32,
}

impl RunNumber {
    /// The number in the `seed` line of the run's scenario.
    pub fn scenario_seed(self) -> u64 {
        match self.variation {
            0 => self.seed,
            variation => draw(self.seed, Purpose::Generate, &[u64::MAX, variation.into()]) >> 32,
        }
    }
}

impl Display for RunNumber {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.variation {
            0 => write!(f, "{}", self.seed),
            variation => write!(f, "{}.{variation}", self.seed),
        }
    }
}

impl FromStr for RunNumber {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<RunNumber, &'static str> {
        let (seed, variation) = text.split_once('.').unwrap_or((text, "0"));
        let number = seed.parse().ok().zip(variation.parse().ok());
        let number = number.map(|(seed, variation)| RunNumber { seed, variation });
        number.ok_or("a seed such as 18, or one of its varied runs such as 18.3")
    }
}

/// The faults of one varied run.
pub struct Variation {
    rules: Vec<Rule>,
    faults: Faults,
    traffic: Traffic,
    /// How many records each server has written.
    written: Vec<u64>,
    /// How many events it has seen.
    events: EventId,
    lines_max: usize,
    is_over: bool,
}

impl Variation {
    /// Draws the conditions and the rules from the seed of a world that has not taken a step yet.
    pub fn new(scope: Scope, world: &mut World) -> Variation {
        let (seed, lines) = (world.kernel.seed, world.plan().at.len());
        let pattern = scope.pattern.unwrap_or(seed);
        let rules = rules::draw(&scope, &mut Dice::new(pattern, 0));
        let is_over = scope.from_us >= scope.until_us;
        let overlaps = Dice::new(pattern, 5).percent(30);
        let mut faults = Faults::new(scope, overlaps, Dice::new(seed, 1), world);
        if !is_over {
            faults.set_conditions(&mut Dice::new(pattern, 3), world);
        }
        Variation {
            rules,
            faults,
            traffic: Traffic::default(),
            written: vec![0; world.kernel.servers.into()],
            events: 0,
            lines_max: lines + SCENARIO_LINES_MAX.saturating_sub(lines) / 3,
            is_over,
        }
    }

    /// Reacts to what has happened since the last call. Call it before every step.
    pub fn react(&mut self, world: &mut World, shape_of: impl Fn(&World, &Flight) -> Shape) {
        if self.is_over {
            return;
        }
        for sent in self.new_messages(world, shape_of) {
            if sent.is_rare {
                self.faults.release_for(&sent, world);
            }
            self.follow(sent.flight.from, Some(&sent), world);
        }
        for node in self.faults.servers() {
            let written = world.kernel.node(node).disk.written;
            if core::mem::replace(&mut self.written[node.index()], written) < written {
                self.follow(node, None, world);
            }
        }
        self.faults.release_until(world.kernel.now_us, world);
        self.faults.prevent_storm(world);
        self.follow_clock(world);
    }

    /// What the servers have sent since the last call.
    fn new_messages(
        &mut self,
        world: &World,
        shape_of: impl Fn(&World, &Flight) -> Shape,
    ) -> Vec<Sent> {
        let (kernel, seen) =
            (&world.kernel, core::mem::replace(&mut self.events, world.kernel.events));
        let is_new = |it: &&Flight| it.face.send >= seen && it.from.0 < kernel.servers;
        let mut flights: Vec<&Flight> = kernel.flights().filter(is_new).collect();
        flights.order_by_key(|it| it.face.send);
        flights.dedup_by_key(|it| it.face.send);
        let shape = |flight: &&Flight| {
            // The text of a reply to a client is its data.
            let is_reply = kernel.is_client(flight.to);
            let shape = if is_reply { Shape::default() } else { shape_of(world, flight) };
            shape.with(u64::MAX - 1 - u64::from(flight.face.kind) - 256 * u64::from(is_reply))
        };
        let shaped: Vec<(&Flight, Shape)> = flights.iter().map(|it| (*it, shape(it))).collect();
        let silence_us = self.faults.scope.outage_max_us / 8;
        let note = |&(flight, shape): &(&Flight, Shape)| {
            let is_broadcast = shaped.iter().any(|(other, other_shape)| {
                (other.from, *other_shape) == (flight.from, shape)
                    && other.to != flight.to
                    && other.to.0 < kernel.servers
            });
            self.traffic.note(*flight, shape, is_broadcast, silence_us)
        };
        shaped.iter().map(note).collect()
    }

    /// Follows the rules for a node that has sent this message, or else has written to its disk.
    fn follow(&mut self, actor: NodeId, sent: Option<&Sent>, world: &mut World) {
        let (now_us, faults) = (world.kernel.now_us, &mut self.faults);
        let receiver =
            sent.map(|it| it.flight.to).filter(|to| to.0 < world.kernel.servers && *to != actor);
        let mut undisturbed = sent.filter(|it| it.flight.lost.is_none() && receiver.is_some());
        for rule in self.rules.iter_mut().filter(|rule| rule.ready_us <= now_us) {
            let is_cued =
                sent.map_or(rule.cue == Cue::Write, |it| rule.is_cued_by(it, &self.traffic));
            if !is_cued || !faults.dice.percent(rule.chance) {
                continue;
            }
            match rule.effect {
                Effect::Node(strike, aim) => {
                    let lag_us = faults.dice.between(0, rule.lag_us);
                    let (at_us, any) = (faults.round(now_us + lag_us), faults.any_server());
                    let node = if aim == Aim::Actor { actor } else { receiver.unwrap_or(any) };
                    faults.strike(strike, node, at_us, rule, world);
                    rule.ready_us = at_us + faults.dice.between(0, 2 * rule.rest_us);
                }
                Effect::Message(mishap) => {
                    let Some(sent) = undisturbed.take() else { continue };
                    faults.disturb(mishap, sent, rule.span_us, world);
                    rule.ready_us = now_us + faults.dice.between(0, 2 * rule.rest_us);
                }
            }
        }
    }

    /// Adds the lines that are due by the next step.
    fn follow_clock(&mut self, world: &mut World) {
        loop {
            let (next_us, faults) = (next_step_us(world), &mut self.faults);
            let rule = self
                .rules
                .iter_mut()
                .filter(|it| it.due_us().is_some())
                .min_by_key(|it| it.due_us());
            let at_us =
                rule.as_ref().and_then(|it| it.due_us()).map_or(u64::MAX, |us| faults.round(us));
            if let Some(heal_us) = faults.heal_us.take_if(|us| *us <= next_us.min(at_us)) {
                world.add_line(heal_us, Action::Heal(None));
            } else if let Some(rule) =
                rule.filter(|_| at_us <= next_us && at_us < faults.scope.until_us)
                && let Effect::Node(strike, aim) = rule.effect
            {
                let strike = rule.escalate(strike, &faults.scope, &mut faults.dice);
                let is_aimed = aim == Aim::Actor && faults.dice.percent(80);
                let node = self
                    .traffic
                    .busiest()
                    .filter(|_| is_aimed)
                    .unwrap_or_else(|| faults.any_server());
                faults.strike(strike, node, at_us, rule, world);
                rule.ready_us = at_us + faults.dice.between(0, 2 * rule.rest_us);
            } else {
                if next_us >= faults.scope.until_us || world.plan().at.len() >= self.lines_max {
                    self.finish(world);
                }
                return;
            }
        }
    }

    fn finish(&mut self, world: &mut World) {
        if !core::mem::replace(&mut self.is_over, true) {
            self.faults.repair(world);
        }
    }

    /// The scenario that gives this run by itself. `text` is the one that the world began with, and
    /// `parsed` its tree. If the run has stopped early, its faults still get their repairs.
    pub fn scenario(&mut self, text: &str, parsed: &Scenario, world: &mut World) -> String {
        self.finish(world);
        let (mut head, mut end) = (String::new(), String::new());
        for (line, statement) in text.lines().zip(&parsed.statements) {
            match statement.kind {
                Kind::At { .. } | Kind::Chaos(_) => {}
                Kind::End(_) => end.extend([line, "\n"]),
                _ => head.extend([line, "\n"]),
            }
        }
        let lines = world.plan().at.iter();
        head.extend(lines.map(|line| format!("at {} {}\n", Span(line.time_us), line.action)));
        head + &end
    }
}

/// Unlike [`World::next_time`], this does not judge a run that seems to have nothing left to do.
fn next_step_us(world: &mut World) -> u64 {
    let (lines, now_us) = (&world.plan().at, world.kernel.now_us);
    let line_us = lines.get(lines.partition_point(|it| it.time_us <= now_us)).map(|it| it.time_us);
    line_us.into_iter().chain(world.kernel.next_time()).min().unwrap_or(u64::MAX)
}
