//! Sends a message, and decides its latency and whether it is lost, duplicated or reordered.
//!
//! Each message has its own random key, so a fault that hits one does not change the others.

use super::{Flight, Held, LinkSettings, MessageHeader};
use crate::draw::{Draws, Purpose, between, mix};
use crate::kernel::{Kernel, Limit, Node, Pending, guests};
use crate::language::{Fate, Range, Spread, Timing};
use crate::process::NodeId;
use crate::trace::{Loss, TraceEvent, TraceEventKind};
use happens_before_primitives::order::CompactSort;
use litemap::LiteMap;

/// A run stops when more messages than this are in flight, so that a storm of messages cannot
/// exhaust the memory. A larger cluster may have one message on every link.
const FLIGHTS_MAX: usize = 65_536;

/// Each random decision about a message has its own index, so that none of them depends on whether
/// another is made.
mod decision {
    pub const LATENCY: u64 = 0;
    pub const LOSS: u64 = 1;
    pub const LOST_AFTER: u64 = 2;
    pub const DUPLICATE: u64 = 3;
    pub const DUPLICATE_LATENCY: u64 = 4;
    pub const REORDER: u64 = 5;
    pub const REORDER_DELAY: u64 = 6;
}

/// What the network needs to know about a message in order to send it.
#[derive(Clone, Copy, Debug)]
pub struct OutgoingHeader {
    /// The index of its kind in the protocol's declaration.
    pub kind: u8,
    /// Its term, ballot or other epoch.
    pub epoch: u64,
    /// The number that is shown on it, such as a log index.
    pub number: u64,
    /// Its size on the wire.
    pub bytes: u32,
}

/// What a scenario line has decided for a message that has not been sent yet.
#[derive(Clone, Debug)]
pub struct PlannedFate {
    /// The message's sender, receiver, kind and [`count`](MessageHeader::count).
    pub message: (u16, u16, u8, u32),
    /// What happens to it.
    pub fate: Fate,
    /// Whether the message has been sent, so that this no longer applies.
    pub used: bool,
    /// The line's class and its index in that class, for the trace.
    pub line: (u8, u32),
}

impl Kernel {
    /// Sends a message: decides what happens to it and puts it in flight.
    ///
    /// Returns how many copies of the payload are in flight. A copy that will be lost on the way
    /// counts, but one that a full network refuses does not.
    #[cfg_attr(not(debug_assertions), inline(always))]
    #[doc(hidden)]
    pub fn send(
        &mut self,
        from: NodeId,
        to: NodeId,
        payload: u32,
        hash: u64,
        outgoing: OutgoingHeader,
    ) -> u32 {
        let link_key = || link_draws(self.seed, &self.nodes, from, to);
        let (count, link_key) =
            self.traffic.add((from, to), outgoing.kind, outgoing.bytes, link_key);
        let send = self.emit(TraceEvent {
            peer: to,
            sub: outgoing.kind,
            a: outgoing.epoch as u32,
            b: outgoing.number as u32,
            c: count,
            ..self.event(TraceEventKind::Send, from)
        });
        let OutgoingHeader { kind, epoch, number, bytes } = outgoing;
        let header = MessageHeader { send, kind, epoch, number, count };
        let sent_us = self.now_us;
        let draws = link_key.then(sent_us).then(self.next_rank_on_link(from, to));
        let (lost, held) = (None, None);
        let flight = |until_us| Flight {
            from,
            to,
            payload,
            hash,
            face: header,
            sent_us,
            planned_us: until_us,
            until_us,
            lost,
            held,
        };
        if !self.has_only_latency(from, to, draws) {
            return self.send_slow_path(flight(sent_us), bytes, draws);
        }
        let (range, spread) = self.links.laws.latency;
        let until_us = sent_us + sample_latency_us(draws.of(decision::LATENCY), range, spread);
        let slot = self.flights.insert(flight(until_us));
        self.schedule(until_us, Pending::Flight { slot, send });
        1
    }

    /// Whether `send_slow_path` would only give this message the default latency, as it would for
    /// most.
    #[cfg_attr(not(debug_assertions), inline(always))]
    fn has_only_latency(&self, from: NodeId, to: NodeId, draws: Draws) -> bool {
        let LinkSettings { latency: _, fifo: _, loss_ppm, duplicate_ppm, reorder_ppm, bandwidth } =
            self.links.laws;
        self.links.overrides.is_empty()
            && from.0.max(to.0) < self.links.direct_from
            && !self.links.is_exponential
            && !self.links.has_regions
            && self.links.kind_cuts.is_empty()
            && bandwidth == 0
            && self.model.timing.is_none()
            && self.fates.is_empty()
            && self.flights.len() < FLIGHTS_MAX
            && self.links.connected(from, to)
            && !draws.chance(decision::LOSS, loss_ppm)
            && !draws.chance(decision::DUPLICATE, duplicate_ppm)
            && !draws.chance(decision::REORDER, reorder_ppm)
    }

    /// Applies the link settings, the scenario's fates and the timing model to a message, and puts
    /// it in flight. Returns the number of copies in flight.
    #[inline(never)]
    fn send_slow_path(&mut self, mut flight: Flight, bytes: u32, draws: Draws) -> u32 {
        let Flight { from, to, face: MessageHeader { send, kind, count, .. }, .. } = flight;
        let plan = self.plan(from, to, bytes, draws);
        flight.until_us += plan.latency_us;
        flight.planned_us = flight.until_us;
        if let Some(latest_us) = self.model.latest_us(self.now_us) {
            flight.until_us = flight.until_us.min(latest_us);
            flight.planned_us = flight.until_us;
        }
        let is_bounded = self.model.bound_us(self.now_us).is_some();
        if draws.chance(decision::LOSS, plan.settings.loss_ppm) && !is_bounded {
            flight.lost = Some(Loss::Drawn);
            flight.until_us = self.now_us + plan.lost_after_us();
        }
        if !self.links.carries(from, to, kind) {
            flight.lost = Some(Loss::Cut);
            flight.until_us = self.now_us + plan.latency_us / 2;
        }
        let is_random_duplicate = draws.chance(decision::DUPLICATE, plan.settings.duplicate_ppm);
        let mut is_duplicated = is_random_duplicate && flight.lost.is_none();
        let message = (from.0, to.0, kind, count);
        let first = self.fates.partition_point(|it| it.message < message);
        for index in first..self.fates.partition_point(|it| it.message <= message) {
            if !self.fates[index].used {
                self.apply_fate(index, &mut flight, &mut is_duplicated, plan.latency_us);
            }
        }
        let flights_max = FLIGHTS_MAX.max(self.nodes.len().pow(2));
        if self.flights.len() >= flights_max {
            self.stop_if(true, Limit::MessagesInFlight(flights_max as u64));
            self.emit_loss(&flight, Loss::Full);
            return 0;
        }
        self.launch(&flight);
        if is_duplicated {
            if is_random_duplicate {
                let doubled = TraceEvent {
                    cause: send,
                    peer: to,
                    ..self.event(TraceEventKind::Doubled, from)
                };
                self.emit(doubled);
            }
            let mut copy = flight;
            copy.planned_us = self.now_us + plan.duplicate_latency_us();
            if let Some(latest_us) = self.model.latest_us(self.now_us) {
                copy.planned_us = copy.planned_us.min(latest_us);
            }
            copy.until_us = copy.planned_us;
            copy.held = None;
            self.launch(&copy);
        }
        1 + u32::from(is_duplicated)
    }

    /// Adds fates for messages. Those of one message apply in the order in which they were added.
    pub(crate) fn plan_fates(&mut self, fates: impl IntoIterator<Item = PlannedFate>) {
        self.fates.extend(fates);
        self.fates.order_by_key(|it| it.message);
    }

    fn apply_fate(
        &mut self,
        index: usize,
        flight: &mut Flight,
        is_duplicated: &mut bool,
        latency_us: u64,
    ) {
        self.fates[index].used = true;
        let (class, line) = self.fates[index].line;
        let latest_us = self.model.latest_us(self.now_us);
        let is_bounded = self.model.bound_us(self.now_us).is_some();
        match self.fates[index].fate {
            // In a synchronous system no message is lost or late.
            Fate::Drop | Fate::Hold if is_bounded => {}
            Fate::Drop => {
                flight.lost = Some(Loss::Dropped);
                flight.until_us = self.now_us + latency_us / 2;
                *is_duplicated = false;
            }
            Fate::Hold => flight.held = Some(Held::ByLine),
            Fate::Duplicate => *is_duplicated = true,
            Fate::Delay(by_us) => {
                flight.until_us += by_us;
                flight.until_us = latest_us.map_or(flight.until_us, |us| us.min(flight.until_us));
                flight.planned_us = flight.until_us;
            }
        }
        self.emit(TraceEvent {
            sub: class,
            a: line,
            peer: flight.to,
            ..self.event(TraceEventKind::Line, flight.from)
        });
    }

    /// Draws the latency of one message, and reserves its share of the link's bandwidth.
    fn plan(&mut self, from: NodeId, to: NodeId, bytes: u32, draws: Draws) -> Plan {
        let settings = self.links.settings_of(from, to);
        let (range, mut spread) = settings.latency;
        if self.model.timing == Some(Timing::Asynchronous) {
            // An asynchronous system has no bound, so some messages take far longer than the range
            // says.
            spread = Spread::Heavy;
        }
        let drawn = draws.of(decision::LATENCY);
        let latency_us = if self.links.is_exponential && range.high > 1 {
            guests::exponential_us(drawn, range.low.midpoint(range.high))
        } else {
            sample_latency_us(drawn, range, spread)
        };
        let propagation_us = latency_us + reorder_delay_us(draws, &settings);
        let transmission_us = self.transmission_us((from.0, to.0), bytes, settings.bandwidth)
            + self.roster().map_or_default(|roster| roster.region_latency_us(from, to));
        Plan {
            draws,
            settings,
            spread,
            transmission_us,
            propagation_us,
            latency_us: transmission_us + propagation_us,
        }
    }

    /// Counts a message on this link, and returns its rank among those sent in the same
    /// microsecond, starting at 1.
    #[cfg_attr(not(debug_assertions), inline(always))]
    fn next_rank_on_link(&mut self, from: NodeId, to: NodeId) -> u64 {
        let (time_us, links) = &mut self.burst;
        if *time_us != self.now_us {
            *time_us = self.now_us;
            links.clear();
        }
        let pair = (from.0, to.0);
        // A broadcast uses the links in ascending order, so appending usually succeeds.
        if links.try_append(pair, 1).is_none() {
            return 1;
        }
        increment(links, pair)
    }

    /// The extra delay that reordering gives to the `rank`-th message sent on a link at this
    /// instant. It is 0 for most messages.
    pub fn reorder_delay_us(
        &self,
        from: NodeId,
        to: NodeId,
        rank: u64,
        settings: &LinkSettings,
    ) -> u64 {
        let link_key = link_draws(self.seed, &self.nodes, from, to);
        reorder_delay_us(link_key.then(self.now_us).then(rank), settings)
    }

    /// Reserves the link for a message. Returns the time until its last byte is on the wire, which
    /// includes waiting for earlier messages.
    fn transmission_us(&mut self, pair: (u16, u16), bytes: u32, bandwidth: u64) -> u64 {
        if bandwidth == 0 {
            return 0;
        }
        let begins_us = self.busy_until.get(&pair).copied().unwrap_or(0).max(self.now_us);
        let ends_us = begins_us + (u64::from(bytes) * 1_000_000).div_ceil(bandwidth);
        self.busy_until.insert(pair, ends_us);
        ends_us - self.now_us
    }
}

/// Increments a link's count, and returns the new value.
#[inline(never)]
fn increment(links: &mut LiteMap<(u16, u16), u64>, pair: (u16, u16)) -> u64 {
    let count = links.get(&pair).map_or(1, |count| count + 1);
    links.insert(pair, count);
    count
}

/// The part of a message's random key that depends on its link. The whole key is the sender, the
/// receiver, the time, and the message's rank on the link at that time.
fn link_draws(seed: u64, nodes: &[Node], from: NodeId, to: NodeId) -> Draws {
    Draws::new(seed, Purpose::Message, &[nodes[from.index()].key(), nodes[to.index()].key()])
}

/// Turns a random number into a latency with this range and distribution.
#[cfg_attr(not(debug_assertions), inline(always))]
fn sample_latency_us(drawn: u64, range: Range, spread: Spread) -> u64 {
    let span_us = range.high - range.low;
    match spread {
        Spread::Uniform => between(drawn, range.low, range.high),
        Spread::Normal => {
            let bits = mix(drawn);
            let sum: u64 = (0..4).map(|k| bits >> (16 * k) & 0xffff).sum();
            range.low + (u128::from(span_us) * u128::from(sum) / (4 * 0xffff)) as u64
        }
        Spread::Heavy => {
            // Two bits are both zero one time in four, so each further doubling of the excess over
            // the minimum is a quarter as likely.
            let doublings = (mix(drawn).trailing_zeros() / 2).min(6);
            range.low + ((between(drawn, range.low, range.high) - range.low) << doublings)
        }
    }
}

fn reorder_delay_us(draws: Draws, settings: &LinkSettings) -> u64 {
    if !draws.chance(decision::REORDER, settings.reorder_ppm) {
        return 0;
    }
    // Long enough for messages that are sent within the next one or two latencies to arrive first.
    let longest_us = settings.latency.0.high;
    between(draws.of(decision::REORDER_DELAY), longest_us, 3 * longest_us)
}

/// The timing of one message.
struct Plan {
    draws: Draws,
    settings: LinkSettings,
    spread: Spread,
    /// The time until the message is on the wire, and in the receiver's region.
    transmission_us: u64,
    /// The time from there to the receiver.
    propagation_us: u64,
    /// The sum of both.
    latency_us: u64,
}

impl Plan {
    /// How long after sending the message is lost, if it is lost.
    fn lost_after_us(&self) -> u64 {
        self.transmission_us
            + self.propagation_us * between(self.draws.of(decision::LOST_AFTER), 300, 800) / 1_000
    }

    /// The latency of the second copy, if the message is duplicated.
    fn duplicate_latency_us(&self) -> u64 {
        self.transmission_us
            + sample_latency_us(
                self.draws.of(decision::DUPLICATE_LATENCY),
                self.settings.latency.0,
                self.spread,
            )
    }
}
