//! What the picture and the diagnosis can know about a run: measurements, and the nodes' state.

use super::View;
use super::message::Outcome;
use super::node::Server;
use super::plan::Plan;
use super::watch::{Count, HANGING_US, Watch, Window, share};
use crate::kit::{NodeId, Vec};
use alloc::collections::BTreeMap;
use happens_before_sim::design::{Metric, PartId, PartKind, Period, Setting, Subject, TimeSpent};
use happens_before_sim::measure::{INTERVALS, SAMPLE_US};

#[derive(Clone, Copy)]
pub struct Readings<'a> {
    view: &'a View<'a>,
    plan: &'a Plan,
    watch: &'a Watch,
}

impl<'a> Readings<'a> {
    pub fn of(view: &'a View<'a>) -> Readings<'a> {
        Readings { view, plan: &view.config().plan, watch: view.checker() }
    }

    /// The part of a period that has passed, if any has.
    fn window(&self, period: Period) -> Option<Window> {
        let now_us = self.view.now_us();
        let current = now_us / SAMPLE_US;
        let intervals = match period {
            Period::Recent => current.saturating_sub(INTERVALS)..current,
            Period::Between(from_us, to_us) => {
                from_us / SAMPLE_US..(to_us / SAMPLE_US).min(current + 1)
            }
            _ => self.view.config().warm_up_us / SAMPLE_US..current + 1,
        };
        (!intervals.is_empty())
            .then(|| Window { end_us: now_us.min(intervals.end * SAMPLE_US), intervals })
    }

    pub fn measure(&self, subject: Subject, metric: Metric, period: Period) -> Option<u64> {
        let window = self.window(period).filter(|_| self.plan.design.measures(subject, metric))?;
        let open_us = match period {
            Period::Recent => Vec::new(),
            _ if window.end_us == self.view.now_us() => self.open_since_us(subject),
            _ if window.length_us() <= HANGING_US => Vec::new(),
            // A period that is over answers for the requests that began in it.
            _ => {
                let ended =
                    self.watch.ledger.account(subject, self.plan)?.slow_after(window.end_us);
                let within_us = window.end_us - window.length_us()..window.end_us;
                ended
                    .chain(self.open_since_us(subject))
                    .filter(|it| within_us.contains(it))
                    .collect()
            }
        };
        let ages_us = open_us.into_iter().map(|began_us| window.end_us - began_us);
        self.watch.ledger.measure(subject, metric, &window, ages_us, self.plan)
    }

    /// When each of a subject's requests began that is still open, and old enough that it may hang.
    fn open_since_us(&self, subject: Subject) -> Vec<u64> {
        let (plan, ledger) = (self.plan, &self.watch.ledger);
        let is_old = |began_us: u64| began_us + HANGING_US < self.view.now_us();
        let servers = || {
            let nodes = (0..plan.instances.len() as u16).map(NodeId);
            nodes.filter_map(|node| Some((node, self.server(node)?)))
        };
        let attempts = || {
            let all =
                servers().flat_map(|(node, it)| it.caller.attempts().map(move |it| (node, it)));
            all.filter(|(_, attempt)| is_old(attempt.sent_us))
        };
        match subject {
            Subject::Call(from, to) | Subject::ReplicaCall(from, to) => {
                let link = plan.link(from, to, matches!(subject, Subject::ReplicaCall(..)));
                attempts()
                    .filter(|(_, it)| Some(it.link) == link)
                    .map(|(_, it)| it.sent_us)
                    .collect()
            }
            Subject::Part(part) | Subject::Replicas(part)
                if plan.parts[part].kind != PartKind::Users =>
            {
                // A caller may have given up on a request, and a node that was down has no trace of it.
                let is_own = |node: NodeId| ledger.subject_of(node, plan) == subject;
                let sent = attempts().filter(|(_, it)| it.to.is_some_and(is_own));
                let sent = sent.map(|(caller, it)| ((caller, it.number), it.sent_us));
                let held = servers().filter(|it| is_own(it.0)).flat_map(|it| it.1.tickets());
                let held =
                    held.filter(|it| is_old(it.arrived_us)).map(|it| (it.attempt, it.arrived_us));
                let mut open = BTreeMap::new();
                open.extend(sent.chain(held));
                open.into_values().collect()
            }
            _ => {
                let open = self.watch.traces.open().take_while(|it| is_old(it.1.stamp.began_us()));
                let own = open.filter(|(users, request)| {
                    let users = Subject::Part(plan.part_of(*users).id);
                    [Subject::Whole, users, Subject::Requests(request.request_type.into())]
                        .contains(&subject)
                });
                own.map(|(_, request)| request.stamp.began_us()).collect()
            }
        }
    }

    /// Where the slowest requests of a period spent their time.
    pub fn critical_path(&self, period: Period) -> Vec<TimeSpent> {
        let within = |window: Window| self.watch.slowest.within(window.intervals, self.plan);
        self.window(period).map(within).unwrap_or_default()
    }

    /// How many of a subject's requests or attempts ended like this.
    pub fn ended_with(&self, subject: Subject, outcome: Outcome, period: Period) -> u64 {
        let both = self.watch.ledger.account(subject, self.plan).zip(self.window(period));
        both.map_or_default(|(account, window)| account.series.totals(&window).ended_with(outcome))
    }

    /// The share of a part's workers that did its own work rather than wait for calls.
    pub fn own_work(&self, subject: Subject, period: Period) -> Option<u64> {
        let (account, window) =
            (self.watch.ledger.account(subject, self.plan)?, self.window(period)?);
        let (work_us, capacity_us) =
            (account.series.totals(&window).count(Count::WorkUs), account.workers.area(&window));
        share(work_us.min(capacity_us), capacity_us)
    }

    /// The share of one node's workers that were busy. It is measured only if there are shards.
    pub fn shard_utilisation(&self, node: NodeId, period: Period) -> Option<u64> {
        let part = Some(self.plan.part_of(node)).filter(|it| it.tuning.get(Setting::Shards) > 1)?;
        let ((_, busy), window) =
            (self.watch.ledger.nodes.get(node.index())?, self.window(period)?);
        let capacity_us = window.length_us() * part.work.workers as u64;
        share(busy.area(&window).min(capacity_us), capacity_us)
    }

    /// Whether a node was its shard's newest primary at this time.
    pub fn is_primary_at(&self, node: NodeId, time_us: u64) -> bool {
        let part = self.plan.part_of(node);
        let shard =
            |it: NodeId| part.nodes.contains(&it.0).then(|| part.index_of(it) / part.copies());
        let earlier =
            self.watch.primaries.iter().filter(|it| it.0 <= time_us && shard(it.1) == shard(node));
        earlier.max_by_key(|(.., epoch)| *epoch).is_some_and(|it| it.1 == node)
    }

    fn server(&self, node: NodeId) -> Option<&'a Server> {
        self.view.process(node)?.server()
    }

    /// Whether any instance of a part has an open or half-open breaker for another part.
    pub fn is_breaker_open(&self, from: PartId, to: PartId) -> bool {
        let caller = &self.plan.parts[from];
        let servers = caller.nodes.clone().filter_map(|node| self.server(NodeId(node)));
        let mut links = servers
            .flat_map(|it| it.caller.links.iter().zip(&self.plan.links[caller.links.clone()]));
        links.any(|(link, plan)| plan.to == to && link.is_breaker_open())
    }
}
