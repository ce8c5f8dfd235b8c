//! Follows the true wait-for graph, which no node knows, and judges how deadlocks are handled.

use super::Report;
use super::about;
use super::history::Ledger;
use crate::kit::*;
use crate::transactions::data::{TxnId, names};
use crate::transactions::declare::Invariant;
use crate::transactions::server::Server;
use crate::transactions::waits::{Edge, Ticket};
use alloc::format;

/// A deadlock may last for so many deadlock timeouts, plus the time that its messages need.
const TIMEOUTS_MAX: u64 = 3;
/// A probe takes two messages for each transaction and its confirmation one. The fourth is slack
/// for the disks.
const MESSAGES_PER_WAIT: u64 = 4;

/// A strongly connected component that the graph has or has had.
#[derive(Clone, Debug)]
struct Deadlock {
    waits: Vec<(TxnId, Ticket)>,
    /// With as many edges as waits it is a single cycle.
    edges: usize,
    /// When it formed, as long as it exists.
    since_us: Option<u64>,
    victim: Option<TxnId>,
}

impl Deadlock {
    fn names(&self) -> String {
        names(&self.waits.iter().map(|(id, _)| *id).collect::<Vec<_>>())
    }
}

/// The true graph and its deadlocks.
#[derive(Clone, Debug, Default)]
pub struct Deadlocks {
    pub edges: Vec<Edge>,
    /// A deadlock is remembered as long as any of its waits lasts.
    known: Vec<Deadlock>,
    /// Each shard's `deadlock-timeout`.
    timeouts_us: Vec<u64>,
    examined: Examined,
}

impl Deadlocks {
    /// Whether an edge is part of a cycle now.
    pub fn is_in_cycle(&self, edge: &Edge) -> bool {
        self.known.iter().filter(|it| it.since_us.is_some()).any(|deadlock| {
            deadlock.waits.contains(&(edge.waiter.id, edge.ticket))
                && deadlock.waits.iter().any(|(id, _)| *id == edge.blocker.id)
        })
    }

    pub fn follow(&mut self, shard: NodeId, server: &Server, now_us: u64) {
        self.timeouts_us.resize(self.timeouts_us.len().max(shard.index() + 1), 0);
        self.timeouts_us[shard.index()] = server.config.deadlock_timeout_us;
        let edges = server.shard.edges();
        if !self.edges.iter().filter(|edge| edge.ticket.shard == shard).eq(&edges) {
            self.replace(shard, &edges, now_us);
        }
    }

    /// A deadlock that has lasted too long for the slowest of its shards.
    pub fn overdue(&self, kernel: &Kernel, now_us: u64) -> Option<Finding> {
        self.known.iter().find_map(|deadlock| {
            let age_us = now_us - deadlock.since_us?;
            let shards = deadlock.waits.iter().map(|(_, ticket)| ticket.shard);
            let slowest = shards.max_by_key(|shard| self.timeouts_us[shard.index()])?;
            let messages = MESSAGES_PER_WAIT * deadlock.waits.len() as u64;
            let limit_us = TIMEOUTS_MAX * self.timeouts_us[slowest.index()]
                + messages * kernel.links.laws.latency.0.high;
            (age_us > limit_us).then(|| {
                let (names, age) = (deadlock.names(), duration_text(age_us));
                let statement = format!("{names} have been deadlocked for {age}.");
                Invariant::DeadlockEnds.finding(slowest, statement).value(age)
            })
        })
    }

    /// The judgement of one of the four checks about deadlocks.
    pub fn judgement(&self, check: Invariant) -> Judgement {
        let (singular, plural) = match (check, self.known.iter().find(|it| it.since_us.is_some())) {
            (Invariant::DeadlockEnds, Some(deadlock)) => {
                return Judgement::TooEarly(format!("{} are still deadlocked", deadlock.names()));
            }
            (Invariant::DeadlockEnds, None) => ("deadlock", "deadlocks"),
            (Invariant::RealDeadlock, _) => ("victim", "victims"),
            (Invariant::OneVictim, _) => ("victim of a single cycle", "victims of single cycles"),
            _ => {
                ("abort in favour of another transaction", "aborts in favour of other transactions")
            }
        };
        self.examined.judgement(check.index(), singular, plural)
    }

    /// A crash removes edges and forms no new deadlock, but it may leave a smaller one.
    pub fn forget_shard(&mut self, shard: NodeId) {
        let latest_us = self.known.iter().filter_map(|it| it.since_us).max();
        self.replace(shard, &[], latest_us.unwrap_or(0));
    }

    fn replace(&mut self, shard: NodeId, edges: &[Edge], now_us: u64) {
        self.edges.retain(|edge| edge.ticket.shard != shard);
        let place = self.edges.partition_point(|edge| edge.ticket.shard < shard);
        self.edges.splice(place..place, edges.iter().copied());

        let mut current = components(&self.edges, now_us);
        for known in &mut self.known {
            match current.iter().position(|it| it.waits == known.waits && it.edges == known.edges) {
                Some(place) => known.since_us = known.since_us.or(current.remove(place).since_us),
                None => known.since_us = None,
            }
        }
        let lasts =
            |(_, ticket): &(TxnId, Ticket)| self.edges.iter().any(|it| it.ticket == *ticket);
        self.known.retain(|known| known.waits.iter().any(lasts));
        self.examined.add(Invariant::DeadlockEnds.index(), current.len() as u64);
        self.known.append(&mut current);
    }

    /// Judges an abort in favour of another transaction. If the older always wins, none starves.
    pub fn judge_loser(&mut self, id: TxnId, winner: TxnId, ledger: &Ledger, report: Report) {
        let (Some(loser), Some(other)) = (ledger.get(id), ledger.get(winner)) else { return };
        self.examined.note(Invariant::NoStarvation.index());
        if loser.first_attempt < other.first_attempt {
            let first = loser.first_attempt;
            let retry = if first == id { String::new() } else { format!(", a retry of T{first},") };
            let statement = format!("T{id}{retry} was aborted for T{winner}, which started later.");
            report(about(Invariant::NoStarvation, statement, [id, winner]));
        }
    }

    /// Judges an abort for a deadlock, by the graph as it was just before. The deadlock may have
    /// ended since it was confirmed, because any of its transactions can abort at any moment.
    pub fn judge_victim(&mut self, id: TxnId, report: Report) {
        self.examined.note(Invariant::RealDeadlock.index());
        let is_its_wait = |(waiter, ticket): &(TxnId, Ticket)| {
            *waiter == id && self.edges.iter().any(|edge| edge.ticket == *ticket)
        };
        let mut own = self.known.iter_mut().filter(|known| known.waits.iter().any(is_its_wait));
        match (own.next(), own.next()) {
            (None, _) => {
                let statement = format!("T{id} was aborted for a deadlock that never existed.");
                report(about(Invariant::RealDeadlock, statement, [id]));
            }
            (Some(only), None) if only.edges == only.waits.len() => {
                self.examined.note(Invariant::OneVictim.index());
                if let Some(earlier) = only.victim.replace(id) {
                    let statement =
                        format!("T{earlier} and T{id} were both aborted for one cycle.");
                    report(about(Invariant::OneVictim, statement, [earlier, id]));
                }
            }
            _ => {}
        }
    }
}

fn components(edges: &[Edge], now_us: u64) -> Vec<Deadlock> {
    let (mut rest, mut found) = (edges.to_vec(), Vec::new());
    while let Some(start) = rest.first().map(|edge| edge.waiter.id) {
        let after = reach(&rest, start, |edge| (edge.waiter.id, edge.blocker.id));
        let before = reach(&rest, start, |edge| (edge.blocker.id, edge.waiter.id));
        let is_member = |id| after.binary_search(&id).is_ok() && before.binary_search(&id).is_ok();
        let inner = rest.iter().filter(|it| is_member(it.waiter.id) && is_member(it.blocker.id));
        let mut waits: Vec<_> = inner.map(|edge| (edge.waiter.id, edge.ticket)).collect();
        let edges = waits.len();
        waits.dedup();
        if edges > 0 {
            found.push(Deadlock { waits, edges, since_us: Some(now_us), victim: None });
        }
        rest.retain(|edge| !is_member(edge.waiter.id));
    }
    found
}

/// `start` and all that it leads to, in ascending order. `ends` gives an edge's direction.
fn reach(edges: &[Edge], start: TxnId, ends: fn(&Edge) -> (TxnId, TxnId)) -> Vec<TxnId> {
    let mut reached = alloc::vec![start];
    loop {
        let before = reached.len();
        for (from, to) in edges.iter().map(ends) {
            if let (Ok(_), Err(place)) = (reached.binary_search(&from), reached.binary_search(&to))
            {
                reached.insert(place, to);
            }
        }
        if reached.len() == before {
            return reached;
        }
    }
}
