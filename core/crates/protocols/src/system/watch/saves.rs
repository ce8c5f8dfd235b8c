//! Follows each write that a user is told of until a database has acknowledged it. Until then it may
//! be in a queue, in a cache, or in a call that nobody waits for. `durability` takes over from there.

use super::anomaly::{Anomaly, Kind};
use super::durability::Durability;
use super::Case;
use crate::common::parts::paged_map::{Key, PagedMap};
use crate::kit::{NodeId, String, Vec, duration_text};
use crate::system::View;
use crate::system::declare::Invariant;
use crate::system::message::{Message, Outcome, Request, Stamp};
use crate::system::plan::Plan;
use crate::system::report::Report;
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::format;
use happens_before_sim::design::{PartId, PartKind, Verb};

#[derive(Clone, Copy)]
struct Save {
    users: NodeId,
    request: Request,
    /// When its user was told that it succeeded.
    told_us: Option<u64>,
    /// Its attempts that have had no answer. One that a fault has swallowed stays counted.
    attempts: u32,
    /// Its messages in queues, one for each worker.
    messages: u32,
    /// The last queue or cache that had it.
    holder: Option<NodeId>,
    is_dead_letter: bool,
}

#[derive(Clone, Default)]
pub struct Saves {
    open: PagedMap<Save, { Stamp::PAGE_BITS }>,
    /// The request of each message, by its number, its queue and its worker.
    messages: PagedMap<Stamp, 18>,
    /// By node and key, the latest write that only a cache has.
    cached: BTreeMap<(NodeId, u32), Save>,
    /// The writes that may have lost their last holder since the last handler.
    doubtful: Vec<Stamp>,
    evicted: Option<Save>,
}

fn message_key(number: u64, queue: PartId, worker: PartId) -> Key {
    (number, (queue << 16 | worker) as u32)
}

impl Saves {
    pub(super) fn record(&mut self, report: &Report, case: &mut Case) {
        let (plan, part, node) = (case.plan, case.part, case.node);
        if !case.is_open(Invariant::Durability) {
            return;
        }
        match *report {
            Report::Began(request) if !plan.footprint(part.id, &request).writes.is_empty() => {
                let (told_us, attempts, messages, holder, is_dead_letter) = Default::default();
                let save = Save { users: node, request, told_us, attempts, messages, holder, is_dead_letter };
                self.open.or_insert((request.stamp.0, 0), save);
            }
            Report::Answered(ticket, Outcome::Miss, _) if !self.cached.is_empty() => {
                self.evicted = self.evicted.or(self.cached.remove(&(node, ticket.request.key)));
            }
            Report::Stored(key, stamp) if !self.cached.is_empty() => {
                let caches = plan.parts.iter().filter(|it| it.kind == PartKind::Cache);
                for place in caches.map(|cache| (cache.node(cache.shard_of(key)), key)) {
                    if self.cached.get(&place).is_some_and(|it| it.request.stamp <= stamp) {
                        self.cached.remove(&place);
                    }
                }
            }
            _ if self.open.len() == 0 && self.messages.len() == 0 => {}
            Report::Sent { attempt, .. } if attempt.to.is_some() => {
                self.update(attempt.request.stamp, |it| it.attempts += 1);
            }
            Report::Answered(ticket, outcome, _) => {
                let is_cached = (part.kind, ticket.request.verb, outcome) == (PartKind::Cache, Verb::Put, Outcome::Ok);
                self.update(ticket.request.stamp, |it| {
                    it.attempts = it.attempts.saturating_sub(1);
                    it.holder = it.holder.or(is_cached.then_some(node));
                });
            }
            Report::Returned { attempt, outcome: Outcome::Down, .. } => {
                self.update(attempt.request.stamp, |it| it.attempts = it.attempts.saturating_sub(1));
            }
            Report::Returned { attempt, outcome: Outcome::Ok, .. }
                if attempt.request.verb == Verb::Put
                    && plan.parts[plan.links[attempt.link].to].kind == PartKind::Database =>
            {
                self.forget(attempt.request.stamp);
            }
            Report::Enqueued { number, stamp } if self.open.get((stamp.0, 0)).is_some() => {
                for link in &plan.links[part.links.clone()] {
                    self.messages.or_insert(message_key(number, part.id, link.to), stamp);
                    self.update(stamp, |it| (it.messages, it.holder) = (it.messages + 1, Some(node)));
                }
            }
            Report::Removed { number, worker, is_dead_letter } => {
                self.remove_message(message_key(number, part.id, worker), is_dead_letter);
            }
            Report::Ended { request, outcome: Outcome::Ok, .. } => {
                self.update(request.stamp, |it| it.told_us = Some(case.now_us));
            }
            Report::Ended { request, .. } => self.forget(request.stamp),
            _ => {}
        }
    }

    fn forget(&mut self, stamp: Stamp) {
        if self.open.get((stamp.0, 0)).is_some() {
            self.open.remove((stamp.0, 0));
        }
    }

    fn update(&mut self, stamp: Stamp, change: impl FnOnce(&mut Save)) {
        let Some(save) = self.open.get_mut((stamp.0, 0)) else { return };
        change(save);
        if save.told_us.is_some() && save.attempts + save.messages == 0 {
            self.doubtful.push(stamp);
        }
    }

    fn remove_message(&mut self, key: Key, is_dead_letter: bool) {
        if let Some(stamp) = self.messages.remove(key) {
            self.update(stamp, |it| {
                it.messages -= 1;
                it.is_dead_letter |= is_dead_letter;
            });
        }
    }

    /// A queue has started or lost everything, and `holds` says whether it has a message for a worker.
    pub fn recover(&mut self, queue: PartId, holds: impl Fn(u64, PartId) -> bool) {
        let is_gone = |&(number, both): &Key| {
            both as usize >> 16 == queue && !holds(number, both as usize & 0xffff)
        };
        let gone: Vec<Key> = self.messages.iter().map(|it| it.0).filter(is_gone).collect();
        gone.into_iter().for_each(|key| self.remove_message(key, false));
    }

    pub fn note_stop(&mut self, node: NodeId) {
        let own = self.cached.range((node, 0)..=(node, u32::MAX)).next();
        self.evicted = self.evicted.or(own.map(|(_, save)| *save));
    }

    /// Judges the writes that nothing is carrying any more.
    pub(super) fn settle(&mut self, durability: &mut Durability, case: &mut Case) {
        if let Some(save) = self.evicted.take() {
            case.violate(save.loss(case.plan));
        }
        for stamp in self.doubtful.drain(..) {
            let is_left = |it: &&Save| it.attempts + it.messages == 0;
            let Some(&save) = self.open.get((stamp.0, 0)).filter(is_left) else { continue };
            self.open.remove((stamp.0, 0));
            if durability.adopt(save.users, &save.request, case) {
                continue;
            }
            match save.holder.filter(|it| case.plan.part_of(*it).kind == PartKind::Cache) {
                Some(cache) => drop(self.cached.insert((cache, save.request.key), save)),
                None => case.violate(save.loss(case.plan)),
            }
        }
    }

    /// A write whose remaining attempts have all been swallowed by faults.
    pub(super) fn abandoned(&self, durability: &Durability, view: &View) -> Option<Anomaly> {
        let plan = &view.config().plan;
        let is_at_risk = |it: &&Save| {
            it.told_us.is_some() && it.messages == 0 && durability.keeper(it.users, &it.request, plan).is_none()
        };
        let mut at_risk = self.open.iter().map(|it| it.1).filter(is_at_risk).peekable();
        at_risk.peek()?;
        let servers = view.kernel().ids().filter_map(|it| view.process(it)?.server());
        let busy: BTreeSet<Stamp> = servers.flat_map(|it| it.tickets()).map(|it| it.request.stamp).collect();
        let is_sent = |stamp: Stamp| {
            let is_it = |it: &Message| matches!(it, Message::Request(_, request) if request.stamp == stamp);
            let nodes = |part: PartId| plan.parts[part].nodes.clone().map(NodeId);
            plan.links.iter().any(|link| {
                nodes(link.from).any(|from| nodes(link.to).any(|to| view.locate(from, to, &is_it).is_some()))
            })
        };
        let is_cached = |it: &Save| it.holder.is_some_and(|it| plan.part_of(it).kind == PartKind::Cache);
        let lost = at_risk.find(|it| !is_cached(it) && !busy.contains(&it.request.stamp) && !is_sent(it.request.stamp));
        lost.map(|it| it.loss(plan))
    }

    /// Why the check cannot be said to hold now.
    pub fn doubt(&self, plan: &Plan) -> Option<String> {
        let &(cache, key) = self.cached.keys().next()?;
        Some(format!("only the cache {} has the write of {}", plan.node_name(cache), plan.key_name(key)))
    }

    /// How many writes that users were told of have not reached a database yet.
    pub fn on_their_way(&self) -> usize {
        self.open.iter().filter(|(_, it)| it.told_us.is_some()).count()
    }

    pub fn heap_size(&self, later: Option<&Saves>) -> usize {
        self.open.heap_size(later.map(|it| &it.open))
            + self.messages.heap_size(later.map(|it| &it.messages))
            + 2 * self.cached.len() * size_of::<Save>()
    }
}

impl Save {
    fn loss(&self, plan: &Plan) -> Anomaly {
        let told_us = self.told_us.unwrap_or_default();
        let fate = match self.holder.map(|it| (plan.part_of(it).kind, plan.node_name(it))) {
            Some((_, queue)) if self.is_dead_letter => format!("{queue} gave up on its message"),
            Some((_, holder)) => format!("{holder} no longer has it, and no database got it"),
            None => "no database got it".into(),
        };
        Anomaly {
            check: Some(Invariant::Durability),
            kind: Kind::Loss,
            stamp: self.request.stamp,
            node: self.holder.unwrap_or(self.users),
            earlier: (self.users, told_us),
            statement: format!("An acknowledged write of {} is lost", plan.key_name(self.request.key)),
            reason: format!("The user was told at {} that it was saved, but {fate}.", duration_text(told_us)),
        }
    }
}
