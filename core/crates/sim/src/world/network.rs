//! The network: what is on its way, how links behave, and the fate of each message, drawn
//! by its own key. Payloads are handles; knows no protocol and never reads a content.

use super::kernel::{Kernel, Node, Pending, Raised};
use super::trace::{EventId, Loss, TraceEvent, TraceEventKind};
use crate::draw::{Draws, Purpose, between, mix};
use crate::process::NodeId;
use crate::scenario::ast::{Fate, Law, Range, Spread, Timing};
use alloc::vec::Vec;
use litemap::LiteMap;

/// What is printed on a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct FlightFace {
    /// Event of its sending.
    pub send: EventId,
    /// Kind.
    pub kind: u8,
    /// Epoch.
    pub epoch: u64,
    /// Number.
    pub number: u64,
    /// The count of its kind on its link, from 1.
    pub count: u32,
}

/// A message in the network.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Flight {
    /// Sender.
    pub from: NodeId,
    /// Receiver.
    pub to: NodeId,
    /// Handle of its content.
    pub payload: u32,
    /// Its content's hash.
    pub hash: u64,
    /// What is printed on it.
    pub face: FlightFace,
    /// Sent at, µs.
    pub sent_us: u64,
    /// Arrival as planned at first, µs: what gives its speed on the way.
    pub planned_us: u64,
    /// When it arrives or is lost, µs.
    pub until_us: u64,
    /// Lost on the way, and why.
    pub lost: Option<Loss>,
    /// Waits in the network.
    pub held: Option<Held>,
}

/// What a message in the network waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Held {
    /// For `deliver`.
    ByLine,
    /// For the end of a clog.
    ByClog,
    /// On a FIFO link for an earlier message, by the event of its sending.
    Behind(EventId),
}

/// The laws of one link.
#[derive(Clone, Copy, Debug)]
pub struct Laws {
    /// Time on the way, µs, and how it is spread.
    pub latency: (Range, Spread),
    /// Loss.
    pub loss_ppm: u32,
    /// Duplication.
    pub duplicate_ppm: u32,
    /// Reordering.
    pub reorder_ppm: u32,
    /// Bytes a second; 0 is no limit.
    pub bandwidth: u64,
    /// What was sent first arrives first.
    pub fifo: bool,
}

impl Laws {
    /// One law of each kind.
    pub fn each(&self) -> [Law; 6] {
        [
            Law::Latency(self.latency.0, self.latency.1),
            Law::Loss(self.loss_ppm),
            Law::Duplicate(self.duplicate_ppm),
            Law::Reorder(self.reorder_ppm),
            Law::Bandwidth(self.bandwidth),
            Law::Fifo(self.fifo),
        ]
    }

    fn set(&mut self, law: Law) {
        match law {
            Law::Latency(range, spread) => self.latency = (range, spread),
            Law::Loss(ppm) => self.loss_ppm = ppm,
            Law::Duplicate(ppm) => self.duplicate_ppm = ppm,
            Law::Reorder(ppm) => self.reorder_ppm = ppm,
            Law::Bandwidth(bytes) => self.bandwidth = bytes,
            Law::Fifo(fifo) => self.fifo = fifo,
        }
    }
}

/// How links behave.
#[derive(Clone, Debug)]
pub struct Links {
    /// Laws of every link, where it has none of its own.
    pub laws: Laws,
    /// Laws of single links, in the order of links: the last of a kind counts.
    own: LiteMap<(u16, u16), Vec<Law>>,
    /// Directed links that are clogged, each with the lapse that ends it.
    pub clogs: Vec<(u16, u16, u32)>,
    /// Directed links that are cut.
    pub cuts: Vec<(u16, u16)>,
    /// Directed links that are cut for one kind of message: sender, receiver, kind.
    #[doc(hidden)]
    pub kind_cuts: Vec<(u16, u16, u8)>,
    /// Group of each node, from 1; 0 reaches everyone. Empty: no partition.
    pub groups: Vec<u16>,
    /// The first node whose links take no time.
    pub(super) direct_from: u16,
    pub(super) is_exponential: bool,
}

impl Links {
    /// Whole, and with these laws.
    pub fn new(latency: Range) -> Links {
        let laws = Laws {
            latency: (latency, Spread::Uniform),
            loss_ppm: 0,
            duplicate_ppm: 0,
            reorder_ppm: 0,
            bandwidth: 0,
            fifo: false,
        };
        Links {
            laws,
            own: LiteMap::new(),
            clogs: Vec::new(),
            cuts: Vec::new(),
            kind_cuts: Vec::new(),
            groups: Vec::new(),
            direct_from: u16::MAX,
            is_exponential: false,
        }
    }

    /// About how many bytes they own on the heap.
    pub fn weight(&self) -> usize {
        let own = self.own.iter().map(|(_, laws)| size_of_val(&**laws));
        self.own.len() * size_of::<((u16, u16), Vec<Law>)>()
            + own.sum::<usize>()
            + size_of_val(&*self.clogs)
            + size_of_val(&*self.cuts)
            + size_of_val(&*self.kind_cuts)
            + size_of_val(&*self.groups)
    }

    /// Another law for all links, or for one direction of one.
    pub fn set(&mut self, link: Option<(NodeId, NodeId)>, law: Law) {
        let Some((from, to)) = link else {
            self.laws.set(law);
            return;
        };
        let pair = (from.0, to.0);
        let mut own = self.own.remove(&pair).unwrap_or_default();
        let same = |known: &Law| core::mem::discriminant(known) == core::mem::discriminant(&law);
        own.retain(|known| !same(known));
        own.push(law);
        self.own.insert(pair, own);
    }

    /// Between these nodes the laws are those of `whole` again; of all links, too.
    pub fn relax(&mut self, whole: &Links, between: &impl Fn(u16, u16) -> bool) {
        self.laws = whole.laws;
        let mut own = LiteMap::new();
        for (link, laws) in self.own.iter() {
            if !between(link.0, link.1) {
                own.insert(*link, laws.clone());
            }
        }
        for (link, laws) in whole.own.iter() {
            if between(link.0, link.1) {
                own.insert(*link, laws.clone());
            }
        }
        self.own = own;
    }

    /// The laws of one direction of one link.
    #[inline(never)]
    pub fn laws_of(&self, from: NodeId, to: NodeId) -> Laws {
        let is_direct = from.0.max(to.0) >= self.direct_from;
        let mut laws = if is_direct { super::guests::DIRECT } else { self.laws };
        for law in self.own.get(&(from.0, to.0)).into_iter().flatten() {
            laws.set(*law);
        }
        laws
    }

    /// Whether no message has to wait at the end of its link.
    #[inline]
    pub fn hold_nothing(&self) -> bool {
        self.clogs.is_empty() && self.own.is_empty() && !self.laws.fifo
    }

    /// Whether what is sent first arrives first.
    #[inline]
    fn keeps_order(&self, from: NodeId, to: NodeId) -> bool {
        if self.own.is_empty() { self.laws.fifo } else { self.laws_of(from, to).fifo }
    }

    /// Links that have laws of their own, with these.
    pub fn own(&self) -> impl Iterator<Item = ((u16, u16), &[Law])> {
        self.own.iter().map(|(link, laws)| (*link, laws.as_slice()))
    }

    /// Whether what is sent waits at the end of the link.
    pub fn clogged(&self, from: NodeId, to: NodeId) -> bool {
        self.clogs.iter().any(|&(a, b, _)| (a, b) == (from.0, to.0))
    }

    /// Whether a message can pass this instant.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub fn connected(&self, from: NodeId, to: NodeId) -> bool {
        !self.cuts.contains(&(from.0, to.0)) && !self.divided(from, to)
    }

    /// Whether a message of this kind can pass this instant.
    pub(super) fn carries(&self, from: NodeId, to: NodeId, kind: u8) -> bool {
        self.connected(from, to) && !self.kind_cuts.contains(&(from.0, to.0, kind))
    }

    /// Whether any link is cut, wholly or in part, or there is a partition.
    #[doc(hidden)]
    pub fn has_cuts(&self) -> bool {
        !self.cuts.is_empty() || !self.kind_cuts.is_empty() || !self.groups.is_empty()
    }

    /// Removes the cuts of the directed links that `which` accepts; whether there were any.
    pub(super) fn uncut(&mut self, which: impl Fn(u16, u16) -> bool) -> bool {
        let before = self.cuts.len() + self.kind_cuts.len();
        self.cuts.retain(|&(from, to)| !which(from, to));
        self.kind_cuts.retain(|&(from, to, _)| !which(from, to));
        self.cuts.len() + self.kind_cuts.len() < before
    }

    /// Cuts one direction; false when it is cut already.
    pub fn cut(&mut self, from: NodeId, to: NodeId) -> bool {
        let new = !self.cuts.contains(&(from.0, to.0));
        if new {
            self.cuts.push((from.0, to.0));
        }
        new
    }

    /// Whether the partition stands between two nodes.
    pub fn divided(&self, a: NodeId, b: NodeId) -> bool {
        match (self.groups.get(a.index()), self.groups.get(b.index())) {
            (Some(&a), Some(&b)) => a != 0 && b != 0 && a != b,
            _ => false,
        }
    }
}

/// The fate that a line gives to a message before it is sent.
#[derive(Clone, Debug)]
pub struct PlannedFate {
    /// Link, kind, count.
    pub message: (u16, u16, u8, u32),
    /// What befalls it.
    pub fate: Fate,
    /// Already befallen.
    pub used: bool,
    /// The line's class and rank, for the trace.
    pub line: (u8, u32),
}

/// A run stops when more messages than this are in flight, so that a storm of messages cannot
/// exhaust the memory. A larger cluster may have one message on every link.
pub const FLIGHTS_MAX: usize = 65_536;

/// Each draw about a message has a rank of its own, so none depends on whether another is made.
mod rank {
    pub const LATENCY: u64 = 0;
    pub const LOSS: u64 = 1;
    pub const LOST_AFTER: u64 = 2;
    pub const DUPLICATE: u64 = 3;
    pub const SECOND_LATENCY: u64 = 4;
    pub const REORDER: u64 = 5;
    pub const OVERTAKEN_FOR: u64 = 6;
}

impl Kernel {
    /// Sends: draws the message's fate and puts it on its way. Returns how many copies of the
    /// payload travel: one that will be lost on the way counts, one that a full network does
    /// not take in does not.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub fn send(
        &mut self,
        from: NodeId,
        to: NodeId,
        payload: u32,
        hash: u64,
        face: Printed,
    ) -> u32 {
        let of_link = || link_draws(self.seed, &self.nodes, from, to);
        let (count, of_link) = self.traffic.add((from, to), face.kind, face.bytes, of_link);
        let send = self.emit(TraceEvent {
            peer: to,
            sub: face.kind,
            a: face.epoch as u32,
            b: face.number as u32,
            c: count,
            ..self.event(TraceEventKind::Send, from)
        });
        let (kind, epoch, number, bytes) = (face.kind, face.epoch, face.number, face.bytes);
        let face = FlightFace { send, kind, epoch, number, count };
        let sent_us = self.now_us;
        let draws = of_link.then(sent_us).then(self.rank_in_us(from, to));
        let (lost, held) = (None, None);
        let flight = |until_us| Flight {
            from,
            to,
            payload,
            hash,
            face,
            sent_us,
            planned_us: until_us,
            until_us,
            lost,
            held,
        };
        if !self.only_takes_time(from, to, draws) {
            return self.send_planned(flight(sent_us), bytes, draws);
        }
        let (range, spread) = self.links.laws.latency;
        let until_us = sent_us + spread_over(draws.of(rank::LATENCY), range, spread);
        let slot = self.flights.put(flight(until_us));
        self.schedule(until_us, Pending::Flight { slot, send });
        1
    }

    /// Whether all that `send_planned` would give a message is the latency of all links: so it is for
    /// most.
    #[cfg_attr(not(debug_assertions), inline(always))]
    fn only_takes_time(&self, from: NodeId, to: NodeId, draws: Draws) -> bool {
        let Laws { latency: _, fifo: _, loss_ppm, duplicate_ppm, reorder_ppm, bandwidth } =
            self.links.laws;
        self.links.own.is_empty()
            && from.0.max(to.0) < self.links.direct_from
            && !self.links.is_exponential
            && self.links.kind_cuts.is_empty()
            && bandwidth == 0
            && self.model.timing.is_none()
            && self.fates.is_empty()
            && self.flights.len() < FLIGHTS_MAX
            && self.links.connected(from, to)
            && !draws.chance(rank::LOSS, loss_ppm)
            && !draws.chance(rank::DUPLICATE, duplicate_ppm)
            && !draws.chance(rank::REORDER, reorder_ppm)
    }

    /// Launches a message with all that laws, lines and the model do to it; how many copies travel.
    #[inline(never)]
    fn send_planned(&mut self, mut flight: Flight, bytes: u32, draws: Draws) -> u32 {
        let Flight { from, to, face: FlightFace { send, kind, count, .. }, .. } = flight;
        let plan = self.plan(from, to, bytes, draws);
        flight.until_us += plan.latency_us;
        flight.planned_us = flight.until_us;
        if let Some(latest_us) = self.model.latest_us(self.now_us) {
            flight.until_us = flight.until_us.min(latest_us);
            flight.planned_us = flight.until_us;
        }
        let bounded = self.model.bound_us(self.now_us).is_some();
        if draws.chance(rank::LOSS, plan.laws.loss_ppm) && !bounded {
            flight.lost = Some(Loss::Drawn);
            flight.until_us = self.now_us + plan.lost_after_us();
        }
        if !self.links.carries(from, to, kind) {
            flight.lost = Some(Loss::Cut);
            flight.until_us = self.now_us + plan.latency_us / 2;
        }
        let drawn_twice = draws.chance(rank::DUPLICATE, plan.laws.duplicate_ppm);
        let mut twice = drawn_twice && flight.lost.is_none();
        for rank in 0..self.fates.len() {
            if self.fates[rank].message == (from.0, to.0, kind, count) && !self.fates[rank].used {
                self.apply_fate(rank, &mut flight, &mut twice, plan.latency_us);
            }
        }
        let most = FLIGHTS_MAX.max(self.nodes.len().pow(2));
        if self.flights.len() >= most {
            self.stop_if(true, super::Limit::MessagesInFlight(most as u64));
            self.emit_loss(&flight, Loss::Full);
            return 0;
        }
        self.launch(&flight);
        if twice {
            if drawn_twice {
                let doubled = TraceEvent {
                    cause: send,
                    peer: to,
                    ..self.event(TraceEventKind::Doubled, from)
                };
                self.emit(doubled);
            }
            let mut copy = flight;
            copy.planned_us = self.now_us + plan.second_us();
            if let Some(latest_us) = self.model.latest_us(self.now_us) {
                copy.planned_us = copy.planned_us.min(latest_us);
            }
            copy.until_us = copy.planned_us;
            copy.held = None;
            self.launch(&copy);
        }
        1 + u32::from(twice)
    }

    fn apply_fate(&mut self, rank: usize, flight: &mut Flight, twice: &mut bool, latency_us: u64) {
        self.fates[rank].used = true;
        let (class, line) = self.fates[rank].line;
        let latest_us = self.model.latest_us(self.now_us);
        let bounded = self.model.bound_us(self.now_us).is_some();
        match self.fates[rank].fate {
            // In a synchronous system nothing is lost or late.
            Fate::Drop | Fate::Hold if bounded => {}
            Fate::Drop => {
                flight.lost = Some(Loss::Dropped);
                flight.until_us = self.now_us + latency_us / 2;
                *twice = false;
            }
            Fate::Hold => flight.held = Some(Held::ByLine),
            Fate::Duplicate => *twice = true,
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

    /// Puts a message on its way as it is.
    pub fn launch(&mut self, flight: &Flight) {
        let slot = self.flights.put(*flight);
        if flight.held.is_none() {
            self.schedule(flight.until_us, Pending::Flight { slot, send: flight.face.send });
        }
    }

    /// What is drawn about one message.
    fn plan(&mut self, from: NodeId, to: NodeId, bytes: u32, draws: Draws) -> Plan {
        let laws = self.links.laws_of(from, to);
        let (range, mut spread) = laws.latency;
        if self.model.timing == Some(Timing::Asynchronous) {
            // No bound: some take far longer than the range says.
            spread = Spread::Heavy;
        }
        let drawn = draws.of(rank::LATENCY);
        let latency_us = if self.links.is_exponential && range.high > 1 {
            super::guests::exponential_us(drawn, range.low.midpoint(range.high))
        } else {
            spread_over(drawn, range, spread)
        };
        let way_us = latency_us + overtaken_us(draws, &laws);
        let sending_us = self.sending_us((from.0, to.0), bytes, laws.bandwidth);
        Plan { draws, laws, spread, sending_us, way_us, latency_us: sending_us + way_us }
    }

    /// How often this link has been used in this µs, this time counted.
    #[cfg_attr(not(debug_assertions), inline(always))]
    fn rank_in_us(&mut self, from: NodeId, to: NodeId) -> u64 {
        let (time_us, links) = &mut self.burst;
        if *time_us != self.now_us {
            *time_us = self.now_us;
            links.clear();
        }
        let pair = (from.0, to.0);
        // Who sends to all sends in the order of links.
        if links.try_append(pair, 1).is_none() {
            return 1;
        }
        count_again(links, pair)
    }

    /// How much longer the `rank`-th message of this instant on a link waits on the way for others
    /// to overtake it, µs; mostly 0.
    pub fn overtaken_us(&self, from: NodeId, to: NodeId, rank: u64, laws: &Laws) -> u64 {
        let of_link = link_draws(self.seed, &self.nodes, from, to);
        overtaken_us(of_link.then(self.now_us).then(rank), laws)
    }

    /// How long it takes to put a message on the wire of a link with this bandwidth, after all
    /// that was sent there before, µs.
    fn sending_us(&mut self, pair: (u16, u16), bytes: u32, bandwidth: u64) -> u64 {
        if bandwidth == 0 {
            return 0;
        }
        let begins_us = self.busy_until.get(&pair).copied().unwrap_or(0).max(self.now_us);
        let ends_us = begins_us + (u64::from(bytes) * 1_000_000).div_ceil(bandwidth);
        self.busy_until.insert(pair, ends_us);
        ends_us - self.now_us
    }

    /// What an arriving message has still to wait for.
    pub fn obstacle(&mut self, slot: u32) -> Option<Held> {
        let flight = self.flight(slot).filter(|flight| flight.lost.is_none())?;
        if self.links.clogged(flight.from, flight.to) {
            return Some(Held::ByClog);
        }
        if !self.links.keeps_order(flight.from, flight.to) {
            return None;
        }
        self.flights.lanes().before(slot).map(Held::Behind)
    }

    /// Messages that wait for this go on now, in the order of their sending.
    pub fn let_go(&mut self, waits: impl Fn(&Flight) -> bool) {
        let mut slots = self.find_flights(waits);
        let send = |slot: &u32| self.flight(*slot).map_or(0, |flight| flight.face.send);
        slots.sort_by_key(|slot| (send(slot), *slot));
        for slot in slots {
            self.redirect(slot, self.now_us);
        }
    }

    /// What waits for an earlier message on a link that keeps no order any more goes on.
    pub fn let_overtake(&mut self) {
        let links = self.links.clone();
        self.let_go(|flight| {
            matches!(flight.held, Some(Held::Behind(_)))
                && !links.keeps_order(flight.from, flight.to)
        });
    }

    /// How many messages of a kind have been sent on a link.
    pub fn sent(&self, from: u16, to: u16, kind: u8) -> u32 {
        self.traffic.count(from, to, kind)
    }

    /// How many messages have been sent on all links: of one kind, or of all kinds.
    pub fn sent_in_all(&self, kind: Option<u8>) -> u64 {
        self.traffic.total(kind)
    }

    /// All that was sent, by link and kind: how many messages, and their bytes.
    pub fn traffic(&self) -> impl Iterator<Item = ((u16, u16, u8), (u32, u64))> {
        self.traffic.iter()
    }

    /// Messages in the network, in order of their slots.
    pub fn flights(&self) -> impl Iterator<Item = &Flight> {
        self.flights.iter().map(|(_, flight)| flight)
    }

    /// Takes a flight that has ended; what waited behind it goes on.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub fn land(&mut self, slot: u32) -> Option<Flight> {
        if !self.links.hold_nothing() {
            self.let_follow(slot);
        }
        self.flights.take(slot)
    }

    /// Only the next message of its link and the copies of that can wait for one.
    #[inline(never)]
    fn let_follow(&mut self, mut slot: u32) {
        let Some(&Flight { from, to, face, lost: None, .. }) = self.flight(slot) else { return };
        if !self.links.keeps_order(from, to) {
            return;
        }
        let (send, mut next) = (face.send, None);
        while let Some((behind, other)) = self.flights.lanes().behind(slot)
            && (other == send || other == *next.get_or_insert(other))
        {
            slot = behind;
            if self.flight(slot).is_some_and(|flight| flight.held == Some(Held::Behind(send))) {
                self.redirect(slot, self.now_us);
            }
        }
    }

    /// Slots of all flights that `which` accepts.
    pub fn find_flights(&self, which: impl Fn(&Flight) -> bool) -> Vec<u32> {
        self.flights.iter().filter(|(_, flight)| which(flight)).map(|(slot, _)| slot).collect()
    }

    /// A flight by its slot.
    #[inline]
    pub fn flight(&self, slot: u32) -> Option<&Flight> {
        self.flights.get(slot)
    }

    /// A flight by its slot.
    pub fn flight_mut(&mut self, slot: u32) -> Option<&mut Flight> {
        self.flights.get_mut(slot)
    }

    /// A held or delayed flight ends at this time instead.
    pub fn redirect(&mut self, slot: u32, until_us: u64) {
        if let Some(flight) = self.flight_mut(slot) {
            flight.held = None;
            flight.until_us = until_us;
            let send = flight.face.send;
            self.schedule(until_us, Pending::Flight { slot, send });
        }
    }

    /// Records that a message will not arrive.
    pub fn emit_loss(&mut self, flight: &Flight, why: Loss) {
        self.raised.push((Raised::World(crate::world::LOST), flight.from));
        self.emit(TraceEvent {
            cause: flight.face.send,
            peer: flight.to,
            sub: why as u8,
            a: flight.face.epoch as u32,
            b: (flight.planned_us - flight.sent_us) as u32,
            ..self.event(TraceEventKind::Lost, flight.from)
        });
    }
}

/// What is printed on a message that is being sent.
#[derive(Clone, Copy, Debug)]
pub struct Printed {
    /// Kind.
    pub kind: u8,
    /// Epoch.
    pub epoch: u64,
    /// Number.
    pub number: u64,
    /// Bytes on the wire.
    pub bytes: u32,
}

/// One more use of a link; how many there are now.
#[inline(never)]
fn count_again(links: &mut LiteMap<(u16, u16), u64>, pair: (u16, u16)) -> u64 {
    let count = links.get(&pair).map_or(1, |count| count + 1);
    links.insert(pair, count);
    count
}

/// The key of a message's draws is sender, receiver, time, and its rank on the link at that time.
fn link_draws(seed: u64, nodes: &[Node], from: NodeId, to: NodeId) -> Draws {
    Draws::new(seed, Purpose::Message, &[nodes[from.index()].key(), nodes[to.index()].key()])
}

/// Scales one draw to a latency, µs.
#[cfg_attr(not(debug_assertions), inline(always))]
fn spread_over(drawn: u64, range: Range, spread: Spread) -> u64 {
    let span_us = range.high - range.low;
    match spread {
        Spread::Uniform => between(drawn, range.low, range.high),
        Spread::Normal => {
            let bits = mix(drawn);
            let sum: u64 = (0..4).map(|k| bits >> (16 * k) & 0xffff).sum();
            range.low + (u128::from(span_us) * u128::from(sum) / (4 * 0xffff)) as u64
        }
        Spread::Heavy => {
            // A pair of zero bits comes once in four: the excess doubles so often.
            let doublings = (mix(drawn).trailing_zeros() / 2).min(6);
            range.low + ((between(drawn, range.low, range.high) - range.low) << doublings)
        }
    }
}

fn overtaken_us(draws: Draws, laws: &Laws) -> u64 {
    if !draws.chance(rank::REORDER, laws.reorder_ppm) {
        return 0;
    }
    // So long that what is sent within the next flight or two arrives first.
    let longest_us = laws.latency.0.high;
    between(draws.of(rank::OVERTAKEN_FOR), longest_us, 3 * longest_us)
}

struct Plan {
    draws: Draws,
    laws: Laws,
    spread: Spread,
    /// Until it is on the wire, µs.
    sending_us: u64,
    /// From there to the receiver, µs.
    way_us: u64,
    latency_us: u64,
}

impl Plan {
    /// If it is lost on the way: when, µs.
    fn lost_after_us(&self) -> u64 {
        self.sending_us + self.way_us * between(self.draws.of(rank::LOST_AFTER), 300, 800) / 1_000
    }

    /// If it arrives twice: how long the second takes, µs.
    fn second_us(&self) -> u64 {
        self.sending_us
            + spread_over(self.draws.of(rank::SECOND_LATENCY), self.laws.latency.0, self.spread)
    }
}
