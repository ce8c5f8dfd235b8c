//! Varied runs: each has a network, disks and a pattern of faults of its own, and its faults react to
//! what the nodes do. The harness, `maelstrom test` and the Raft lab share this module, and it is not a
//! stable interface. `docs/reference/searching-and-shrinking.md` describes it for users.
//!
//! A [`Variation`] watches a run, and adds ordinary `at` lines just before they are due. The past does
//! not depend on the future, so the scenario with those lines gives the same run without it.
//!
//! Changing the number or the order of the draws here changes every varied run.
//!
//! Faults that begin at once and never let up find the bugs of elections, but a store may then
//! acknowledge no write at all. A warm run therefore draws the same conditions and rules, but
//! leaves the first 4% to 20% of the time for faults free of them.

mod conditions;
mod late_copies;
mod message_faults;
mod message_type;
mod nemesis;
mod node_faults;
mod rules;
mod sampler;
mod scope;
mod traffic;

pub use message_type::MessageType;
pub use sampler::{Sampler, Stream};
pub use scope::Scope;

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
use late_copies::LateCopies;
use nemesis::Nemesis;
use rules::{Fault, Rule, Target, Trigger};
use traffic::{Sent, Traffic};

/// The share of the runs in which outages overlap.
const OVERLAP_PERCENT: u64 = 30;
/// The share of the warm runs in which each outage runs its course. In all of them, that would leave too
/// few changes of leader.
const FINISH_PERCENT: u64 = 50;
/// How often a fault at a random time that is meant for the leader does hit it.
const LEADER_PERCENT: u64 = 80;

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
    late_copies: Option<LateCopies>,
    nemesis: Nemesis,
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
        let rules = rules::draw(&scope, &mut Sampler::of(pattern, Stream::Rules));
        let late_copies = LateCopies::draw(&scope, &mut Sampler::of(pattern, Stream::LateCopies));
        let is_over = scope.from_us >= scope.until_us;
        let mut outages = Sampler::of(pattern, Stream::Overlap);
        let overlap = outages.percent(OVERLAP_PERCENT);
        let mut nemesis = Nemesis::new(scope, overlap, Sampler::of(seed, Stream::Faults), world);
        nemesis.finishes_outages = nemesis.scope.is_warm && outages.percent(FINISH_PERCENT);
        nemesis.outage_notice_us = late_copies.as_ref().map_or_default(|it| it.window_us);
        if !is_over {
            nemesis.set_conditions(&mut Sampler::of(pattern, Stream::Conditions), world);
        }
        Variation {
            rules,
            late_copies,
            nemesis,
            traffic: Traffic::default(),
            written: vec![0; world.kernel.servers.into()],
            events: 0,
            lines_max: lines + SCENARIO_LINES_MAX.saturating_sub(lines) / 3,
            is_over,
        }
    }

    /// Reacts to what has happened since the last call. Call it before every step.
    pub fn react(&mut self, world: &mut World, type_of: impl Fn(&World, &Flight) -> MessageType) {
        if self.is_over {
            return;
        }
        for sent in self.new_messages(world, type_of) {
            if sent.is_rare {
                self.nemesis.release_for(&sent, world);
            }
            if let Some(late_copies) = &mut self.late_copies {
                late_copies.release_for(&sent);
            }
            self.follow_rules(sent.flight.from, Some(&sent), world);
        }
        for node in self.nemesis.servers() {
            let written = world.kernel.node(node).disk.written;
            if core::mem::replace(&mut self.written[node.index()], written) < written {
                self.follow_rules(node, None, world);
            }
        }
        self.nemesis.release_until(world.kernel.now_us, world);
        self.release_copies_until(world.kernel.now_us, world);
        self.nemesis.prevent_storm(world);
        self.follow_clock(world);
    }

    /// What the servers have sent since the last call.
    fn new_messages(
        &mut self,
        world: &World,
        type_of: impl Fn(&World, &Flight) -> MessageType,
    ) -> Vec<Sent> {
        let kernel = &world.kernel;
        let seen = core::mem::replace(&mut self.events, kernel.events);
        let is_new = |it: &&Flight| it.face.send >= seen && it.from.0 < kernel.servers;
        let mut flights: Vec<&Flight> = kernel.flights().filter(is_new).collect();
        flights.order_by_key(|it| it.face.send);
        flights.dedup_by_key(|it| it.face.send);
        let full_type = |flight: &Flight| {
            // The text of a reply to a client is its data.
            let is_reply = kernel.is_client(flight.to);
            let of_text = if is_reply { MessageType::default() } else { type_of(world, flight) };
            of_text.with(u64::MAX - 1 - u64::from(flight.face.kind) - 256 * u64::from(is_reply))
        };
        let typed: Vec<_> = flights.into_iter().map(|it| (it, full_type(it))).collect();
        let silence_us = self.nemesis.scope.outage_max_us / 8;
        let note = |&(flight, message_type): &(&Flight, MessageType)| {
            let is_broadcast = typed.iter().any(|(other, other_type)| {
                (other.from, *other_type) == (flight.from, message_type)
                    && other.to != flight.to
                    && other.to.0 < kernel.servers
            });
            self.traffic.note(*flight, message_type, is_broadcast, silence_us)
        };
        typed.iter().map(note).collect()
    }

    /// Follows the rules for a node that has sent this message, or else has written to its disk.
    fn follow_rules(&mut self, source: NodeId, sent: Option<&Sent>, world: &mut World) {
        let (now_us, nemesis) = (world.kernel.now_us, &mut self.nemesis);
        let receiver =
            sent.map(|it| it.flight.to).filter(|to| to.0 < world.kernel.servers && *to != source);
        // A message gets at most one fault.
        let mut undisturbed = sent.filter(|it| it.flight.lost.is_none() && receiver.is_some());
        for rule in self.rules.iter_mut().filter(|rule| rule.ready_us <= now_us) {
            let is_triggered = match sent {
                Some(sent) => rule.is_triggered_by(sent, &self.traffic),
                None => rule.trigger == Trigger::Write,
            };
            if !is_triggered || !nemesis.sampler.percent(rule.probability_percent) {
                continue;
            }
            match rule.fault {
                Fault::Node(fault, target) => {
                    let delay_us = nemesis.sampler.between(0, rule.delay_max_us);
                    let at_us = nemesis.round(now_us + delay_us);
                    let peer = receiver.unwrap_or(nemesis.any_server());
                    let node = if target == Target::Source { source } else { peer };
                    nemesis.inject(fault, node, at_us, rule, world);
                    rule.cool_down(at_us, &mut nemesis.sampler);
                }
                Fault::Message(fault) => {
                    let Some(sent) = undisturbed.take() else { continue };
                    nemesis.disturb(fault, sent, rule.duration_max_us, world);
                    rule.cool_down(now_us, &mut nemesis.sampler);
                }
            }
        }
        if let (Some(late_copies), Some(sent)) = (&mut self.late_copies, undisturbed) {
            late_copies.copy(sent, nemesis, world);
        }
    }

    /// Adds the lines that are due by the next step.
    fn follow_clock(&mut self, world: &mut World) {
        loop {
            let (next_us, nemesis) = (next_step_us(world), &mut self.nemesis);
            let timed = self.rules.iter_mut().filter(|it| it.due_us().is_some());
            let rule = timed.min_by_key(|it| it.due_us());
            let due_us = rule.as_ref().and_then(|it| it.due_us());
            let at_us = due_us.map_or(u64::MAX, |us| nemesis.round(us));
            if let Some(heal_us) = nemesis.heal_us.take_if(|us| *us <= next_us.min(at_us)) {
                world.add_line(heal_us, Action::Heal(None));
            } else if let Some(rule) =
                rule.filter(|_| at_us <= next_us && at_us < nemesis.scope.until_us)
                && let Fault::Node(fault, target) = rule.fault
            {
                let fault = rule.escalate(fault, &nemesis.scope, &mut nemesis.sampler);
                let is_aimed = target == Target::Source && nemesis.sampler.percent(LEADER_PERCENT);
                let leader = self.traffic.likely_leader().filter(|_| is_aimed);
                let node = leader.unwrap_or_else(|| nemesis.any_server());
                nemesis.inject(fault, node, at_us, rule, world);
                rule.cool_down(at_us, &mut nemesis.sampler);
            } else {
                if next_us >= nemesis.scope.until_us || world.plan().at.len() >= self.lines_max {
                    self.finish(world);
                }
                return;
            }
        }
    }

    fn release_copies_until(&mut self, time_us: u64, world: &mut World) {
        if let Some(late_copies) = &mut self.late_copies {
            late_copies.release_until(time_us, &self.nemesis, world);
        }
    }

    fn finish(&mut self, world: &mut World) {
        if !core::mem::replace(&mut self.is_over, true) {
            self.nemesis.repair(world);
            self.release_copies_until(u64::MAX, world);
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
