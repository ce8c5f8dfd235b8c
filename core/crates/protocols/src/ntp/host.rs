//! A host, which synchronises its clock with the sources. It polls them, turns each reply into a
//! sample, and corrects its wall clock from the best samples (RFC 5905, sections 8 to 11, without
//! frequency discipline).

use super::declare::{Discipline, Event};
use super::filter::{Filter, STAGES, Sample};
use super::message::{Message, Reply};
use super::strata::{Reference, Root, UNSYNCHRONISED};
use super::{Config, Node, Rule, Timer};
use crate::kit::*;
use happens_before_primitives::clocks::{Exchange, marzullo};

/// A poll that has been sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Sent {
    number: u64,
    /// t1 by the wall clock.
    origin: u64,
    /// The same moment by the monotonic clock, µs.
    left_us: u64,
    /// No reply has been accepted yet.
    open: bool,
}

/// A host's state for one source.
#[derive(Clone, Debug, Hash)]
pub struct Association {
    /// The source's node ID.
    pub source: NodeId,
    sent: Option<Sent>,
    /// The number of the last poll that it answered.
    answered: u64,
    /// Its last samples.
    pub filter: Filter,
}

impl Association {
    /// A source is unreachable once eight polls in a row have gone unanswered (RFC 5905,
    /// section 13: the reach register).
    pub(super) fn is_reachable(&self) -> bool {
        self.sent.is_none_or(|sent| sent.number - self.answered <= STAGES as u64)
    }
}

/// A reply that has been accepted as a sample.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Taken {
    /// The source that sent it.
    pub source: NodeId,
    /// The poll's number.
    pub number: u64,
    /// The four timestamps, in µs since midnight.
    pub exchange: Exchange,
    /// The estimate of how far the source is ahead of this node's wall clock, in µs.
    pub offset_us: i64,
}

/// An adjustment of the wall clock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Correction {
    /// The size of the adjustment, in µs.
    pub by_us: i64,
    /// Whether the clock was stepped rather than slewed.
    pub step: bool,
}

/// A host's state. It is kept in memory only, so a node that restarts takes new samples.
#[derive(Clone, Debug)]
pub struct Host {
    config: Rc<Config>,
    /// The sources, n1 first.
    pub associations: Vec<Association>,
    /// The last reply that was accepted.
    pub taken: Option<Taken>,
    /// The last correction.
    pub correction: Option<Correction>,
    /// How far its wall clock should be ahead of its monotonic clock, in µs. `None` if no majority
    /// of the sources agrees.
    pub target_us: Option<i64>,
    /// The sample that its error bound is based on. It is set exactly when `target_us` is.
    pub(super) reference: Option<Reference>,
    /// The server whose reply it last discarded as unfit. Cleared by the next accepted sample.
    pub(super) unfit: Option<NodeId>,
    /// Its stratum while it is synchronised.
    stratum: u16,
}

impl core::hash::Hash for Host {
    fn hash<H: core::hash::Hasher>(&self, state: &mut H) {
        self.associations.hash(state);
        self.taken.hash(state);
        self.correction.hash(state);
        self.target_us.hash(state);
        // Only a host in the next stratum uses this, so otherwise it must not affect the hash.
        if self.config.strata > 2 {
            self.reference.hash(state);
        }
    }
}

impl Host {
    /// Starts the host. The first poll is sent after one poll interval.
    pub fn boot(config: &Rc<Config>, cx: &mut Context<Node>) -> Host {
        let association = |node| Association {
            source: NodeId(node),
            sent: None,
            answered: 0,
            filter: Filter::default(),
        };
        cx.set_timer(Timer::Poll, config.poll_us);
        Host {
            config: config.clone(),
            associations: config.upstream(cx.id()).map(association).collect(),
            taken: None,
            correction: None,
            target_us: None,
            reference: None,
            unfit: None,
            stratum: config.stratum_of(cx.id()),
        }
    }

    /// Polls all sources (RFC 5905, section 13: the poll process). Replies to earlier polls are
    /// discarded from now on.
    pub fn on_poll_due(&mut self, cx: &mut Context<Node>) {
        for association in &mut self.associations {
            let number = association.sent.map_or_default(|sent| sent.number) + 1;
            let (origin, left_us) = (cx.wall_us(), cx.now_us());
            association.sent = Some(Sent { number, origin, left_us, open: true });
            association.filter.expire(number);
            cx.send(association.source, Message::Poll { number, origin }, WriteId::NONE);
        }
        if self.reachable() == 0 {
            (self.target_us, self.reference) = (None, None);
        }
        cx.set_timer(Timer::Poll, self.config.poll_us);
    }

    /// Its stratum as it reports it to others.
    pub(super) fn stratum(&self) -> u16 {
        if self.reference.is_some() { self.stratum } else { UNSYNCHRONISED }
    }

    /// Serves its own time to a host of the next stratum.
    pub(super) fn on_poll(&self, from: NodeId, number: u64, origin: u64, cx: &mut Context<Node>) {
        let reference = self.reference.filter(|_| self.config.rules.is_on(Rule::PassRootOn));
        let root = reference.map_or(Root::default(), |it| it.root_at((cx.now_us(), cx.wall_us())));
        let (received, stratum) = (cx.wall_us(), self.stratum());
        let reply = Reply { number, origin, received, transmitted: received, stratum, root };
        cx.send(from, Message::Stamps(reply), WriteId::NONE);
    }

    /// How many sources are reachable, and so take part in the selection.
    pub(super) fn reachable(&self) -> usize {
        self.associations.iter().filter(|known| known.is_reachable()).count()
    }

    /// Handles a reply, which carries t1, t2 and t3. The arrival time t4 is read from the clock.
    pub(super) fn on_reply(&mut self, from: NodeId, reply: Reply, cx: &mut Context<Node>) {
        let rules = self.config.rules;
        let number = reply.number;
        self.associations.iter_mut().for_each(|known| known.filter.age(cx.now_us()));
        let Some(association) = self.associations.iter_mut().find(|known| known.source == from)
        else {
            return;
        };
        let Some(sent) = &mut association.sent else {
            return cx.event(Event::Bogus).peer(from).index(number).emit();
        };
        let is_answer = sent.open && sent.number == number && sent.origin == reply.origin;
        if !is_answer && rules.is_on(Rule::OriginCheck) {
            return cx.event(Event::Bogus).peer(from).index(number).emit();
        }
        sent.open = false;
        let t4 = cx.wall_us() as i64;
        // Derive t1 from the monotonic clock, in case the wall clock was adjusted since the poll.
        let t1 = if rules.is_on(Rule::MonotonicExchange) {
            t4 - cx.now_us().saturating_sub(sent.left_us) as i64
        } else {
            sent.origin as i64
        };
        let exchange = Exchange { t1, t2: reply.received as i64, t3: reply.transmitted as i64, t4 };
        let delay_us = exchange.delay();
        if delay_us < 0 {
            // One of the two clocks was adjusted during the exchange.
            return cx.event(Event::Bogus).peer(from).index(number).emit();
        }
        if let Some(event) = unfitness(reply, delay_us, self.config.distance_max_us) {
            self.unfit = Some(from);
            return cx.event(event).peer(from).index(number).emit();
        }
        self.unfit = None;
        let offset_us = if rules.is_on(Rule::BothSourceStamps) {
            exchange.offset()
        } else {
            Exchange { t2: exchange.t3, ..exchange }.offset()
        };
        let ahead_us = offset_us + t4 - cx.now_us() as i64;
        association.answered = sent.number;
        association.filter.add(Sample { number, ahead_us, delay_us }, reply.root);
        let is_best = association.filter.best().is_some_and(|best| best.number == number);
        self.taken = Some(Taken { source: from, number, exchange, offset_us });
        cx.event(Event::Sample).peer(from).epoch(delay_us as u64).index(number).emit();
        if !is_best && rules.is_on(Rule::ClockFilter) {
            cx.event(Event::PassOver).peer(from).epoch(delay_us as u64).index(number).emit();
        }
        self.correct(cx);
    }

    /// The sample to use for a source, with its dispersion in µs.
    pub(super) fn chosen(&self, association: &Association) -> Option<(Sample, i64)> {
        if self.config.rules.is_on(Rule::ClockFilter) {
            association.filter.best_aged()
        } else {
            association.filter.aged().next()
        }
    }

    /// The target offset: the midpoint of the interval on which a majority of the reachable sources
    /// agree (RFC 5905, section 11.2.1, without the clustering step that follows it).
    fn target(&self) -> Option<i64> {
        let samples = self.associations.iter().filter_map(|known| self.chosen(known));
        if !self.config.rules.is_on(Rule::Majority) {
            let nearest = samples.min_by_key(|(sample, _)| sample.delay_us);
            return nearest.map(|(sample, _)| sample.ahead_us);
        }
        let widened = |(sample, dispersion_us): (Sample, i64)| {
            let (low, high) = sample.span();
            (low - dispersion_us, high + dispersion_us)
        };
        let spans: Vec<(i64, i64)> = samples.map(widened).collect();
        let (count, low, high) = marzullo(&spans)?;
        let is_majority = 2 * count > self.reachable();
        is_majority.then_some(low + (high - low).div_euclid(2))
    }

    /// The sample that gives the smallest error bound for this target. The distance from the sample
    /// to the target is added to its dispersion.
    fn reference(&self, target_us: i64, now_us: u64) -> Option<Reference> {
        let of = |known: &Association| {
            let (sample, _) = self.chosen(known)?;
            let mut root = known.filter.root_after(&sample)?;
            root.dispersion_us += (target_us - sample.ahead_us).abs();
            let (source, number) = (known.source, sample.number);
            Some(Reference { source, number, root, target_us, updated_us: now_us })
        };
        self.associations.iter().filter_map(of).min_by_key(|it| it.root.distance_us())
    }

    /// The clock discipline (RFC 5905, section 11.3): a small error is slewed, a large one
    /// stepped.
    fn correct(&mut self, cx: &mut Context<Node>) {
        let before = self.target_us;
        self.target_us = self.target();
        self.reference = self.target_us.and_then(|it| self.reference(it, cx.now_us()));
        let sources = self.associations.len() as u64;
        let Some(target_us) = self.target_us else {
            return cx.event(Event::Undecided).index(sources).emit();
        };
        if before.is_none() {
            cx.event(Event::Agree).index(sources).emit();
            if let Some(reference) = self.reference.filter(|_| self.stratum > 2) {
                cx.event(Event::Inherit).peer(reference.source).epoch(self.stratum.into()).emit();
            }
        }
        let by_us = target_us - (cx.wall_us() as i64 - cx.now_us() as i64);
        if by_us == 0 {
            // The clock is already correct, so cancel any slew in progress.
            return cx.slew_clock(0, self.config.slew_ppm);
        }
        let may_step =
            self.config.correction == Discipline::Step || !self.config.rules.is_on(Rule::OnlyLead);
        let step = may_step && by_us.unsigned_abs() > self.config.threshold_us;
        if step {
            // Cancel any slew in progress, or it would be added to the step.
            cx.slew_clock(0, self.config.slew_ppm);
            cx.step_clock(by_us);
        } else {
            cx.slew_clock(by_us, self.config.slew_ppm);
        }
        self.correction = Some(Correction { by_us, step });
    }
}

/// Why a host's reply cannot be used, if it cannot (RFC 5905, appendix A.5.5.3).
fn unfitness(reply: Reply, delay_us: i64, distance_max_us: u64) -> Option<Event> {
    let root = Root { delay_us: reply.root.delay_us + delay_us, ..reply.root };
    match reply.stratum {
        1 => None,
        UNSYNCHRONISED => Some(Event::Unsynchronised),
        _ => (root.distance_us() > distance_max_us as i64).then_some(Event::TooFar),
    }
}
