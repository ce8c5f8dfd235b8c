//! The measurements of the whole system, of each part and of each call.

use super::series::{Count, Level, Series, Tally, Window};
use crate::kit::{Chunked, NodeId, Vec, secs};
use crate::system::declare::Config;
use crate::system::message::Outcome;
use crate::system::plan::{PartPlan, Plan};
use crate::system::report::{Occupancy, Report};
use happens_before_sim::design::{Metric, PartId, PartKind, Setting, Subject};

/// One subject's measurements.
#[derive(Clone, Default)]
pub struct Account {
    pub series: Series,
    busy: Level,
    pub workers: Level,
    waiting: Level,
    instances: Level,
    entries: Level,
    /// When each request began and ended that took long enough to hang.
    slow_us: Chunked<(u64, u64)>,
}

#[derive(Clone, Default)]
pub struct Ledger {
    /// The whole system, then each part and its replicas, then each link and each type of request.
    accounts: Vec<Account>,
    /// Each node's last known occupancy, and its busy workers over time if it holds a shard.
    pub nodes: Vec<(Occupancy, Level)>,
    /// Since when each node has been running. It is `u64::MAX` while the node is down.
    up_since_us: Vec<u64>,
}

/// An open request hangs if it is older than this, and twice as old as any that has ended.
pub const HANGING_US: u64 = secs(2);

const WHOLE: usize = 0;

fn of_part(part: PartId, is_replica: bool) -> usize {
    1 + 2 * part + usize::from(is_replica)
}

fn of_link(link: usize, plan: &Plan) -> usize {
    of_part(plan.parts.len(), false) + link
}

fn of_type(request_type: impl Into<usize>, plan: &Plan) -> usize {
    of_link(plan.links.len(), plan) + request_type.into()
}

/// A quotient in parts per million, rounded down.
pub fn share(part: u64, whole: u64) -> Option<u64> {
    Some((u128::from(part) * 1_000_000).checked_div(whole.into())? as u64)
}

impl Ledger {
    pub fn new(config: &Config) -> Ledger {
        let plan = &config.plan;
        let account = Account { series: Series::new(config.warm_up_us), ..Account::default() };
        Ledger {
            accounts: alloc::vec![account; of_type(plan.design.types.len(), plan)],
            nodes: alloc::vec![Default::default(); plan.instances.len()],
            up_since_us: alloc::vec![0; plan.instances.len()],
        }
    }

    pub fn account(&self, subject: Subject, plan: &Plan) -> Option<&Account> {
        self.accounts.get(match subject {
            Subject::Part(part) => of_part(part, false),
            Subject::Replicas(part) => of_part(part, true),
            Subject::Call(from, to) => of_link(plan.link(from, to, false)?, plan),
            Subject::ReplicaCall(from, to) => of_link(plan.link(from, to, true)?, plan),
            Subject::Requests(request_type) => of_type(request_type, plan),
            _ => WHOLE,
        })
    }

    /// The part of which a node is an instance, or the replicas of which it is one.
    pub fn subject_of(&self, node: NodeId, plan: &Plan) -> Subject {
        let is_replica = self.nodes.get(node.index()).is_some_and(|it| it.0.is_replica);
        let part = plan.part_of(node).id;
        if is_replica { Subject::Replicas(part) } else { Subject::Part(part) }
    }

    #[inline]
    fn of_node(&self, node: NodeId, plan: &Plan) -> usize {
        of_part(plan.part_of(node).id, self.nodes[node.index()].0.is_replica)
    }

    #[inline]
    fn update(&mut self, accounts: &[usize], now_us: u64, change: impl Fn(&mut Tally)) {
        accounts.iter().for_each(|&it| change(self.accounts[it].series.at(now_us)));
    }

    #[inline]
    fn end(&mut self, accounts: &[usize], outcome: Outcome, began_us: u64, now_us: u64) {
        let latency_us = now_us.saturating_sub(began_us);
        self.update(accounts, now_us, |it| it.end(outcome, latency_us));
        if latency_us > HANGING_US {
            accounts.iter().for_each(|&it| self.accounts[it].slow_us.push((began_us, now_us)));
        }
    }

    #[inline]
    pub fn record(&mut self, node: NodeId, report: &Report, plan: &Plan, now_us: u64) {
        let (own, part) = (self.of_node(node, plan), plan.part_of(node));
        match *report {
            Report::Began(request) => {
                let accounts = [own, WHOLE, of_type(request.request_type, plan)];
                self.update(&accounts, now_us, |it| it.begin(false));
            }
            Report::Ended { request, outcome, .. } => {
                let accounts = [own, WHOLE, of_type(request.request_type, plan)];
                self.end(&accounts, outcome, request.stamp.began_us(), now_us);
            }
            Report::Arrived(ticket) => {
                self.update(&[own], now_us, |it| it.begin(ticket.request.is_retry))
            }
            Report::Works(time_us) => {
                self.update(&[own], now_us, |it| it.add(Count::WorkUs, time_us))
            }
            Report::Answered(ticket, outcome, _) => {
                self.end(&[own], outcome, ticket.arrived_us, now_us);
            }
            Report::Sent { attempt, .. } if attempt.to.is_some() => {
                let is_retry = attempt.request.is_retry;
                self.update(&[of_link(attempt.link, plan)], now_us, |it| it.begin(is_retry));
                if is_retry {
                    let all = [WHOLE, own, of_type(attempt.request.request_type, plan)];
                    let accounts = if part.kind == PartKind::Users { &all } else { &all[..1] };
                    self.update(accounts, now_us, |it| it.add(Count::Retries, true));
                }
            }
            Report::Returned { attempt, outcome, .. } => {
                let link = of_link(attempt.link, plan);
                self.end(&[link], outcome, attempt.sent_us, now_us);
                // A node that was down cannot report the requests that it has failed.
                if outcome == Outcome::Timeout
                    && let Some(to) = attempt.to
                    && self.up_since_us[to.index()] > attempt.sent_us
                {
                    self.end(&[self.of_node(to, plan)], outcome, attempt.sent_us, now_us);
                }
            }
            Report::Lookup { is_hit } => self.update(&[own], now_us, |it| {
                it.add(Count::Lookups, true);
                it.add(Count::Hits, is_hit);
            }),
            Report::Lag(lag_us) => {
                let accounts =
                    [false, part.kind == PartKind::Database].map(|it| of_part(part.id, it));
                self.update(&accounts, now_us, |it| {
                    it.totals.lag_us = it.totals.lag_us.max(Some(lag_us))
                });
            }
            Report::Effect(..) => {
                self.update(&[own, WHOLE], now_us, |it| it.add(Count::Effects, true))
            }
            Report::Removed { is_dead_letter: true, .. } => {
                self.update(&[own, WHOLE], now_us, |it| it.add(Count::DeadLetters, true));
            }
            _ => {}
        }
    }

    /// Adds to a count of the whole system.
    #[inline]
    pub fn add(&mut self, count: Count, amount: u64, now_us: u64) {
        if amount > 0 {
            self.update(&[WHOLE], now_us, |it| it.add(count, amount));
        }
    }

    fn cost(&self, subject: Subject, window: &Window, plan: &Plan) -> u64 {
        let machines = |part: &PartPlan| match (subject, part.kind) {
            (Subject::Part(id) | Subject::Replicas(id), _) if id != part.id => 0,
            (Subject::Replicas(_), _) => {
                part.tuning.get(Setting::Shards) * u64::from(part.copies() - 1)
            }
            // After a failover, two copies of a shard have been its primary.
            (_, PartKind::Database) => part.tuning.get(Setting::Shards) * u64::from(part.copies()),
            _ => self.accounts[of_part(part.id, false)].instances.peak(window),
        };
        plan.parts.iter().map(|part| part.tuning.get(Setting::Price) * machines(part)).sum()
    }

    /// Counts an answer with values. `stale_source` is the node that gave its stalest value.
    pub fn record_read(
        &mut self,
        (users, request_type): (NodeId, u16),
        stale_source: Option<NodeId>,
        plan: &Plan,
        now_us: u64,
    ) {
        let (users, of_type) = (self.of_node(users, plan), of_type(request_type, plan));
        self.update(&[WHOLE], now_us, |it| it.add(Count::Reads, true));
        if let Some(source) = stale_source {
            self.update(&[WHOLE, users, of_type, self.of_node(source, plan)], now_us, |it| {
                it.add(Count::StaleReads, true)
            });
        }
    }

    #[inline]
    pub fn occupy(&mut self, node: NodeId, new: Occupancy, plan: &Plan, now_us: u64) {
        let up_since_us = &mut self.up_since_us[node.index()];
        *up_since_us = now_us.min(*up_since_us);
        let (part, (known, busy)) = (plan.part_of(node), &mut self.nodes[node.index()]);
        let old = core::mem::replace(known, new);
        if old == new || part.kind == PartKind::Users {
            return;
        }
        if part.tuning.get(Setting::Shards) > 1 {
            busy.replace(old.busy, new.busy, now_us);
        }
        let (left, joined) = (of_part(part.id, old.is_replica), of_part(part.id, new.is_replica));
        let none = Occupancy::default();
        if left != joined {
            self.accounts[left].replace(old, none, now_us);
        }
        self.accounts[joined].replace(if left == joined { old } else { none }, new, now_us);
        // A third party's machines are not the design's.
        if part.kind != PartKind::ThirdParty {
            self.accounts[WHOLE].replace(old, new, now_us);
        }
    }

    /// A node that is down has no workers and no queue, but is still paid for.
    pub fn stop(&mut self, node: NodeId, plan: &Plan, now_us: u64) {
        let known = self.nodes[node.index()].0;
        let idle = Occupancy { busy: 0, workers: 0, waiting: 0, entries: 0, ..known };
        self.occupy(node, idle, plan, now_us);
        self.up_since_us[node.index()] = u64::MAX;
    }

    /// `ages_us` belong to the subject's requests that are open at the end of the window. Those that
    /// hang count as timeouts, or else a long timeout would hide an outage.
    pub fn measure(
        &self,
        subject: Subject,
        metric: Metric,
        window: &Window,
        ages_us: impl Iterator<Item = u64>,
        plan: &Plan,
    ) -> Option<u64> {
        let account = self.account(subject, plan)?;
        let mut tally = Tally { totals: account.series.totals(window), ..Tally::default() };
        let longest_us = tally.totals.extremes_us.map_or_default(|(_, longest_us)| longest_us);
        let hanging = ages_us.filter(|age_us| *age_us > HANGING_US.max(2 * longest_us));
        hanging.for_each(|age_us| tally.end(Outcome::Timeout, age_us));
        let latencies_us = || {
            let mut all = account.series.latencies_us(window);
            all.merge(&tally.latencies_us.pack());
            all
        };
        let totals = tally.totals;
        let count = |count| totals.count(count);
        let length_us = window.length_us();
        let per_time = |sum: u64| (sum + length_us / 2).checked_div(length_us);
        let availability =
            || share(count(Count::Successes), count(Count::Successes) + count(Count::Errors));
        let percentile = |thousandths| {
            let (shortest_us, longest_us) = totals.extremes_us?;
            Some(latencies_us().per_mille(thousandths)?.clamp(shortest_us, longest_us))
        };
        match metric {
            Metric::Requests => Some(count(Count::Requests)),
            Metric::Load => per_time(secs(count(Count::Requests))),
            Metric::Throughput => per_time(secs(count(Count::Successes))),
            Metric::Errors => Some(count(Count::Errors)),
            Metric::ErrorRate => Some(1_000_000 - availability()?),
            Metric::Availability => availability(),
            Metric::Refused => Some(count(Count::Refused)),
            Metric::Timeouts => {
                Some(totals.ended_with(Outcome::Timeout) + totals.ended_with(Outcome::Expired))
            }
            Metric::Retries => Some(count(Count::Retries)),
            Metric::MeanLatency => latencies_us().mean(),
            Metric::P50 => percentile(500),
            Metric::P95 => percentile(950),
            Metric::P99 => percentile(990),
            Metric::P999 => percentile(999),
            Metric::Utilisation => share(account.busy.area(window), account.workers.area(window)),
            Metric::QueueLength => per_time(account.waiting.area(window)),
            Metric::MaxQueueLength => Some(account.waiting.peak(window)),
            Metric::HitRatio => share(count(Count::Hits), count(Count::Lookups)),
            Metric::Lag => totals.lag_us,
            Metric::StaleReads => {
                let has_read = self.accounts[WHOLE].series.totals(window).count(Count::Reads) > 0;
                has_read.then(|| count(Count::StaleReads))
            }
            Metric::DeadLetters => Some(count(Count::DeadLetters)),
            Metric::Effects => Some(count(Count::Effects)),
            Metric::Instances => Some(account.instances.peak(window)),
            Metric::Cost => Some(self.cost(subject, window, plan)),
            Metric::Sales => Some(count(Count::Sales)),
            Metric::Oversold => Some(count(Count::Oversold)),
            Metric::LostUpdates => Some(count(Count::LostUpdates)),
            Metric::Incomplete => Some(count(Count::Incomplete)),
            Metric::Entries => per_time(account.entries.area(window)),
            _ => None,
        }
    }

    pub fn heap_size(&self, later: Option<&Ledger>) -> usize {
        let accounts =
            self.accounts.iter().enumerate().map(|(index, account)| {
                account.heap_size(later.and_then(|it| it.accounts.get(index)))
            });
        let nodes = self.nodes.iter().enumerate().map(|(index, (_, busy))| {
            busy.heap_size(later.and_then(|it| Some(&it.nodes.get(index)?.1)))
        });
        size_of_val(&*self.accounts)
            + size_of_val(&*self.nodes)
            + size_of_val(&*self.up_since_us)
            + accounts.chain(nodes).sum::<usize>()
    }
}

impl Account {
    /// When each slow request began that has ended only after this time.
    pub fn slow_after(&self, time_us: u64) -> impl Iterator<Item = u64> {
        self.slow_us.iter_from(self.slow_us.partition_point(|it| it.1 < time_us)).map(|it| it.0)
    }

    fn replace(&mut self, old: Occupancy, new: Occupancy, now_us: u64) {
        self.busy.replace(old.busy, new.busy, now_us);
        self.workers.replace(old.workers, new.workers, now_us);
        self.waiting.replace(old.waiting, new.waiting, now_us);
        self.instances.replace(old.is_in_use.into(), new.is_in_use.into(), now_us);
        self.entries.replace(old.entries, new.entries, now_us);
    }

    fn heap_size(&self, later: Option<&Account>) -> usize {
        self.series.heap_size(later.map(|it| &it.series))
            + self.busy.heap_size(later.map(|it| &it.busy))
            + self.workers.heap_size(later.map(|it| &it.workers))
            + self.waiting.heap_size(later.map(|it| &it.waiting))
            + self.instances.heap_size(later.map(|it| &it.instances))
            + self.entries.heap_size(later.map(|it| &it.entries))
            + self.slow_us.weight(later.map(|it| &it.slow_us), |_| 0)
    }
}
