//! Follows each request that writes until nothing is working on it any more, and then judges it.
//!
//! A write that its user was told of must by then be in a database. Until that has acknowledged it,
//! it may be in a queue, in a cache, or in a call that nobody waits for. And of a request's writes,
//! effects and messages, either all must stand or none. A database can lose its share of them later,
//! so the request is judged again if a new or restarted primary has other data.

use super::anomaly::{Anomaly, Kind};
use super::durability::Durability;
use super::processing::Turnover;
use super::{Case, instant_text};
use crate::common::parts::paged_map::PagedMap;
use crate::kit::{Box, Kernel, NodeId, String, Vec};
use crate::system::declare::Invariant;
use crate::system::message::{Outcome, Request, Stamp};
use crate::system::plan::{Deed, Deeds, Plan, deed_of};
use crate::system::report::{AttemptId, Report};
use crate::system::rows::{CommitId, Row};
use alloc::collections::BTreeMap;
use alloc::format;
use happens_before_sim::design::{PartKind, Verb};
use happens_before_sim::measure::SAMPLE_US;

/// A request that is still being worked on after this time puts its verdict in doubt.
const OVERDUE_US: u64 = 5_000_000;

/// How to find out whether something that a request did still stands.
#[derive(Clone, Copy, PartialEq)]
pub enum Proof {
    Value(u32),
    Commit(CommitId),
    Effect(u32),
    Message,
}

#[derive(Clone)]
struct Open {
    users: NodeId,
    request: Request,
    /// How and when it ended for its user.
    end: Option<(Outcome, u64)>,
    attempts: u32,
    /// Its messages in queues, one for each worker.
    messages: u32,
    /// The last queue or cache that had it.
    holder: Option<NodeId>,
    is_dead_letter: bool,
    /// Whether a database has acknowledged one of its writes.
    is_stored: bool,
    done: Vec<(Deeds, NodeId, Proof)>,
    /// The primary that has lost some of its work since it was first judged.
    reopened_by: Option<NodeId>,
}

/// A request that was all done or all undone, and stays so only while its databases keep their data.
#[derive(Clone)]
struct Agreed {
    users: NodeId,
    key: u32,
    request_type: u16,
    standing: Deeds,
    done: Box<[(Deeds, NodeId, Proof)]>,
}

#[derive(Clone, Copy)]
struct Unanswered {
    stamp: Stamp,
    /// When it was sent, unless it has arrived.
    sent_us: Option<u64>,
}

#[derive(Clone, Default)]
pub struct Requests {
    open: PagedMap<Open, { Stamp::PAGE_BITS }>,
    agreed: PagedMap<Agreed, { Stamp::PAGE_BITS }>,
    /// The attempts of the open requests, by their callee.
    unanswered: BTreeMap<(NodeId, AttemptId), Unanswered>,
    swept_us: u64,
    /// By node and key, the latest write that only a cache has.
    cached: BTreeMap<(NodeId, u32), Open>,
    /// The requests that may have come to rest since the last handler.
    resting: Vec<Stamp>,
    evicted: Option<Open>,
}

/// A third party's wait for its disk counts as an attempt at a call to itself.
fn disk_write(node: NodeId, stamp: Stamp, effect: u32) -> (NodeId, AttemptId) {
    (node, (node, stamp.0 ^ u64::from(effect).reverse_bits()))
}

impl Requests {
    /// Takes up the judged requests again for which a node that now leads has other data.
    pub(super) fn reopen(&mut self, durability: &Durability, case: &Case) {
        let changed = self.agreed.iter().filter(|(id, it)| {
            durability.standing(&it.done, Stamp(id.0), case.plan) != it.standing
        });
        for id in Vec::from_iter(changed.map(|it| it.0)) {
            let Some(Agreed { users, key, request_type, done, .. }) = self.agreed.remove(id) else {
                continue;
            };
            let open = Open::new(users, Request::new(Stamp(id.0), key, request_type));
            self.open
                .or_insert(id, Open { done: done.into(), reopened_by: Some(case.node), ..open });
            self.resting.push(Stamp(id.0));
        }
    }

    pub(super) fn record(&mut self, report: &Report, case: &Case) {
        let (plan, part, node) = (case.plan, case.part, case.node);
        if !self.cached.is_empty() {
            self.record_for_caches(report, case);
        }
        match *report {
            Report::Began(request) if plan.footprint(part.id, &request).is_followed() => {
                self.open.or_insert((request.stamp.0, 0), Open::new(node, request));
            }
            _ if self.open.len() == 0 => {}
            Report::Sent { attempt, .. } => {
                let callee = attempt.to.map(|to| (to, (node, attempt.number)));
                callee
                    .into_iter()
                    .for_each(|it| self.begin(it, attempt.request.stamp, Some(case.now_us)));
            }
            Report::Arrived(ticket) => {
                self.begin((node, ticket.attempt), ticket.request.stamp, None)
            }
            Report::Answered(ticket, outcome, _) => {
                if (part.kind, ticket.request.verb, outcome)
                    == (PartKind::Cache, Verb::Put, Outcome::Ok)
                {
                    self.update(ticket.request.stamp, |it| it.holder = it.holder.or(Some(node)));
                }
                self.end((node, ticket.attempt));
            }
            Report::Returned { attempt, outcome: Outcome::Ok, .. }
                if attempt.request.verb.is_write()
                    && plan.parts[plan.links[attempt.link].to].kind == PartKind::Database =>
            {
                self.update(attempt.request.stamp, |it| it.is_stored = true);
            }
            Report::Stored(key, stamp) => {
                self.note(stamp, (plan.deed(Deed::Part(part.id)), node, Proof::Value(key)))
            }
            Report::Committed(request, ref rows) => {
                let writes = request
                    .operation
                    .0
                    .iter()
                    .flat_map(|it| &plan.commits[usize::from(it.commit)].writes);
                let deeds = writes
                    .fold(0, |all, &(verb, table)| all | plan.deed(deed_of(verb, table, part.id)));
                for row in rows.0.iter() {
                    match *row {
                        Row::Done(id) => self.note(request.stamp, (deeds, node, Proof::Commit(id))),
                        Row::Relayed((stamp, _)) => self.update(Stamp(stamp), |_| {}),
                        _ => {}
                    }
                }
            }
            Report::Unsynced(stamp, effect) => {
                self.begin(disk_write(node, stamp, effect), stamp, None)
            }
            Report::Effect(stamp, effect) => {
                self.note(stamp, (plan.deed(Deed::Part(part.id)), node, Proof::Effect(effect)));
                self.end(disk_write(node, stamp, effect));
            }
            Report::Refund(stamp, effect) => {
                self.update(stamp, |it| {
                    it.done.retain(|(_, at, proof)| (*at, *proof) != (node, Proof::Effect(effect)))
                });
                self.end(disk_write(node, stamp, effect));
            }
            Report::Enqueued { stamp, .. } => {
                self.update(stamp, |it| it.holder = Some(node));
                self.note(stamp, (plan.deed(Deed::Part(part.id)), node, Proof::Message));
            }
            Report::Ended { request, outcome, .. } => {
                self.update(request.stamp, |it| it.end = Some((outcome, case.now_us)))
            }
            // Requests that were waiting for this shard can now be judged.
            Report::Leads(_) => self.resting.extend(
                self.open.iter().filter(|(_, it)| it.is_at_rest()).map(|(_, it)| it.request.stamp),
            ),
            _ => {}
        }
    }

    fn record_for_caches(&mut self, report: &Report, case: &Case) {
        match *report {
            Report::Answered(ticket, Outcome::Miss, _) => {
                self.evicted =
                    self.evicted.take().or(self.cached.remove(&(case.node, ticket.request.key)));
            }
            Report::Stored(key, stamp) => {
                let caches = case.plan.parts.iter().filter(|it| it.kind == PartKind::Cache);
                for place in caches
                    .flat_map(|cache| cache.copies_of(key).map(move |it| (cache.node(it), key)))
                {
                    if self.cached.get(&place).is_some_and(|it| it.request.stamp <= stamp) {
                        self.cached.remove(&place);
                    }
                }
            }
            _ => {}
        }
    }

    fn update(&mut self, stamp: Stamp, change: impl FnOnce(&mut Open)) {
        let Some(open) = self.open.get_mut((stamp.0, 0)) else { return };
        change(open);
        if open.is_at_rest() {
            self.resting.push(stamp);
        }
    }

    fn note(&mut self, stamp: Stamp, deed: (Deeds, NodeId, Proof)) {
        self.update(stamp, |it| it.done.extend(Some(deed).filter(|deed| !it.done.contains(deed))));
    }

    fn begin(&mut self, attempt: (NodeId, AttemptId), stamp: Stamp, sent_us: Option<u64>) {
        if self.open.get((stamp.0, 0)).is_some()
            && self.unanswered.insert(attempt, Unanswered { stamp, sent_us }).is_none()
        {
            self.update(stamp, |it| it.attempts += 1);
        }
    }

    fn end(&mut self, attempt: (NodeId, AttemptId)) {
        if let Some(Unanswered { stamp, .. }) = self.unanswered.remove(&attempt) {
            self.update(stamp, |it| it.attempts -= 1);
        }
    }

    fn end_all(&mut self, is_over: impl Fn(&(NodeId, AttemptId), &Unanswered) -> bool) {
        let over: Vec<_> = self
            .unanswered
            .iter()
            .filter(|(attempt, it)| is_over(attempt, it))
            .map(|it| *it.0)
            .collect();
        over.into_iter().for_each(|attempt| self.end(attempt));
    }

    pub fn note_turnover(&mut self, (stamp, turnover): (Stamp, Turnover)) {
        self.update(stamp, |it| match turnover {
            Turnover::Held => it.messages += 1,
            Turnover::Gone { is_dead_letter } => {
                it.messages = it.messages.saturating_sub(1);
                it.is_dead_letter |= is_dead_letter;
            }
        });
    }

    /// A node has gone down, and has forgotten the requests that it was working on.
    pub fn note_stop(&mut self, node: NodeId) {
        self.end_all(|(callee, _), it| *callee == node && it.sent_us.is_none());
        let own = self.cached.range((node, 0)..=(node, u32::MAX)).next();
        self.evicted = self.evicted.take().or(own.map(|(_, open)| open.clone()));
    }

    /// Whether [`sweep`](Self::sweep) or [`settle`](Self::settle) has anything to do.
    #[inline]
    pub fn is_due(&self, now_us: u64) -> bool {
        !self.resting.is_empty() || self.evicted.is_some() || now_us >= self.swept_us + SAMPLE_US
    }

    /// Gives up on the attempts that a fault has swallowed on their way.
    pub fn sweep(&mut self, kernel: &Kernel, now_us: u64) {
        if now_us < self.swept_us + SAMPLE_US {
            return;
        }
        self.swept_us = now_us;
        let is_old = |it: &Unanswered| it.sent_us.filter(|us| us + SAMPLE_US < now_us);
        if self.unanswered.values().any(|it| is_old(it).is_some()) {
            let mut oldest_us = BTreeMap::new();
            for flight in kernel.flights() {
                let known_us = oldest_us.entry((flight.from, flight.to)).or_insert(flight.sent_us);
                *known_us = flight.sent_us.min(*known_us);
            }
            self.end_all(|&(to, (from, _)), it| {
                let is_gone = |sent_us| {
                    oldest_us.get(&(from, to)).is_none_or(|us| *us > sent_us + SAMPLE_US / 2)
                };
                is_old(it).is_some_and(is_gone) && kernel.node(to).inbox.is_empty()
            });
        }
    }

    /// Judges the requests that have come to rest, and returns how many of them are incomplete.
    pub(super) fn settle(&mut self, durability: &mut Durability, case: &mut Case) -> u64 {
        if let Some(open) = self.evicted.take() {
            case.violate(open.loss(case.plan));
        }
        let mut incomplete = 0;
        while let Some(stamp) = self.resting.pop() {
            let plan = case.plan;
            let is_settled = |it: &&Open| {
                it.done.iter().all(|(_, node, proof)| durability.is_settled(*node, *proof, plan))
            };
            if self.open.get((stamp.0, 0)).filter(|it| it.is_at_rest()).filter(is_settled).is_none()
            {
                continue;
            }
            let Some(open) = self.open.remove((stamp.0, 0)) else { continue };
            if open.judge_agreement(durability, case) {
                incomplete += 1;
            } else if let Some(agreed) = open.as_agreed(durability, plan) {
                self.agreed.or_insert((stamp.0, 0), agreed);
            }
            if !open.needs_a_keeper(plan)
                || durability.adopt(open.users, &open.request, &open.done, case)
            {
                continue;
            }
            match open.holder.filter(|it| plan.part_of(*it).kind == PartKind::Cache) {
                Some(cache) => drop(self.cached.insert((cache, open.request.key), open)),
                None => case.violate(open.loss(plan)),
            }
        }
        incomplete
    }

    /// Why no acknowledged write can be said to be safe now.
    pub fn doubt(&self, plan: &Plan) -> Option<String> {
        let &(cache, key) = self.cached.keys().next()?;
        Some(format!(
            "only the cache {} has the write of {}",
            plan.node_name(cache),
            plan.key_name(key)
        ))
    }

    /// How many writes that users were told of have not reached a database yet.
    pub fn unstored(&self, plan: &Plan) -> usize {
        self.open.iter().filter(|(_, it)| it.needs_a_keeper(plan)).count()
    }

    /// When the oldest request began that has done some of its deeds, if it is overdue or has lost one.
    pub fn overdue_us(&self, plan: &Plan, now_us: u64) -> Option<u64> {
        let old = self.open.iter().map(|(_, it)| it).filter(|it| {
            it.reopened_by.is_some() || it.request.stamp.began_us() + OVERDUE_US < now_us
        });
        let mut begun = old.filter(|it| !it.done.is_empty() && it.deeds(plan).count_ones() > 1);
        begun.next().map(|it| it.request.stamp.began_us())
    }

    pub fn heap_size(&self, later: Option<&Requests>) -> usize {
        self.open.heap_size(later.map(|it| &it.open))
            // Their lists of deeds take about as much again.
            + 2 * self.agreed.heap_size(later.map(|it| &it.agreed))
            + 2 * (self.cached.len() * size_of::<Open>()
                + self.unanswered.len() * 4 * size_of::<Unanswered>())
    }
}

impl Open {
    fn new(users: NodeId, request: Request) -> Open {
        Open {
            users,
            request,
            end: None,
            attempts: 0,
            messages: 0,
            holder: None,
            is_dead_letter: false,
            is_stored: false,
            done: Vec::new(),
            reopened_by: None,
        }
    }

    /// What to remember of it, unless no loss of data could leave it half done.
    fn as_agreed(&self, durability: &Durability, plan: &Plan) -> Option<Agreed> {
        let Request { stamp, key, request_type, .. } = self.request;
        let can_be_lost =
            self.done.iter().any(|it| matches!(it.2, Proof::Value(_) | Proof::Commit(_)));
        (can_be_lost && self.deeds(plan).count_ones() > 1).then(|| Agreed {
            users: self.users,
            key,
            request_type,
            standing: durability.standing(&self.done, stamp, plan),
            done: self.done.as_slice().into(),
        })
    }

    fn is_at_rest(&self) -> bool {
        (self.end.is_some() || self.reopened_by.is_some()) && self.attempts + self.messages == 0
    }

    fn deeds(&self, plan: &Plan) -> Deeds {
        plan.footprint(plan.part_of(self.users).id, &self.request).deeds
    }

    /// Whether its user was told of a write that no database has acknowledged.
    fn needs_a_keeper(&self, plan: &Plan) -> bool {
        let footprint = plan.footprint(plan.part_of(self.users).id, &self.request);
        matches!(self.end, Some((Outcome::Ok, _))) && !self.is_stored && footprint.saves()
    }

    /// Returns whether it is incomplete.
    fn judge_agreement(&self, durability: &Durability, case: &mut Case) -> bool {
        let (plan, stamp, needed) = (case.plan, self.request.stamp, self.deeds(case.plan));
        let own = self.done.iter().filter(|(deeds, ..)| deeds & needed != 0);
        let mut standing =
            own.clone().filter(|(_, node, proof)| durability.stands(*node, *proof, stamp, plan));
        let done = standing.clone().fold(0, |all, (deeds, ..)| all | deeds) & needed;
        if needed.count_ones() > 1 && own.count() > 0 && self.reopened_by.is_none() {
            case.examined.note(Invariant::Agreement.index());
        }
        let Some(&(_, node, _)) = standing.next().filter(|_| done != needed) else { return false };
        if !case.is_open(Invariant::Agreement) {
            return true;
        }
        let [done, missing] = [done, needed & !done].map(|it| plan.deed_names(it));
        let name = &plan.design.types[usize::from(self.request.request_type)];
        let reason = match self.reopened_by.map(|it| plan.node_name(it)) {
            Some(primary) => format!(
                "It stands at {done}, but not at {missing}, because the primary {primary} lacks one of its writes."
            ),
            None => format!(
                "It took effect at {done}, but not at {missing}, and nothing will finish or undo it."
            ),
        };
        case.violate(Anomaly {
            check: Some(Invariant::Agreement),
            kind: Kind::Incomplete,
            stamp,
            node: self.reopened_by.unwrap_or(node),
            earlier: (node, stamp.began_us()),
            statement: format!("One {name} request is only half done"),
            reason,
        });
        true
    }

    fn loss(&self, plan: &Plan) -> Anomaly {
        let told_us = self.end.map_or_default(|it| it.1);
        let fate = match self.holder.map(|it| plan.node_name(it)) {
            Some(queue) if self.is_dead_letter => format!("{queue} gave up on its message"),
            Some(holder) => format!("{holder} no longer has it, and no database got it"),
            None => "no database got it".into(),
        };
        Anomaly {
            check: Some(Invariant::Durability),
            kind: Kind::Loss,
            stamp: self.request.stamp,
            node: self.holder.unwrap_or(self.users),
            earlier: (self.users, told_us),
            statement: format!(
                "An acknowledged write of {} is lost",
                plan.key_name(self.request.key)
            ),
            reason: format!(
                "The user was told at {} that it was saved, but {fate}.",
                instant_text(told_us)
            ),
        }
    }
}
