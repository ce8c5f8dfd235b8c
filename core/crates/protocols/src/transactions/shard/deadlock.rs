//! The five ways to handle deadlocks.
//!
//! Wait-die and wound-wait allow waits in only one direction of age, so no cycle forms. The other
//! three act when a statement has waited for `deadlock-timeout`. A central detector and probes
//! both see edges from different moments, so a cycle that they find is only a suspicion. It is
//! confirmed by visiting its shards again: edges that are still there all existed at one time.

use super::Shard;
use crate::kit::*;
use crate::transactions::data::{Cause, Txn};
use crate::transactions::declare::{Event, Strategy};
use crate::transactions::rules::Rule;
use crate::transactions::waits::{Edge, find_cycle};
use crate::transactions::{COORDINATOR, Message, Node, Timer};

impl Shard {
    /// This shard's part of the wait-for graph.
    pub fn edges(&self) -> Vec<Edge> {
        let mut edges = Vec::new();
        for (place, participant) in self.participants.iter().enumerate() {
            let Some(wait) = &participant.wait else { continue };
            let (waiter, ticket) = (participant.txn, wait.ticket);
            let blockers = self.blockers(place).map(|at| self.participants[at].txn);
            edges.extend(blockers.map(|blocker| Edge { waiter, blocker, ticket }));
        }
        edges
    }

    /// The edges as deadlock detection sees them.
    fn visible_edges(&self) -> Vec<Edge> {
        let mut edges = self.edges();
        if !self.config.rules.is_on(Rule::DistinctIds) {
            let txns = edges.iter_mut().flat_map(|edge| [&mut edge.waiter, &mut edge.blocker]);
            txns.filter(|txn| txn.is_autocommit).for_each(|txn| txn.id = 0);
        }
        edges
    }

    /// Applies wait-die or wound-wait to a blocked statement, and returns whether that aborted a
    /// transaction. A prepared transaction waits for no lock, so it is always safe to wait for it.
    pub(super) fn prevent_deadlock(&mut self, place: usize, cx: &mut Context<Node>) -> bool {
        if !self.config.control.can_deadlock() {
            return false;
        }
        let waiter = self.participants[place].txn;
        let spares_prepared = self.config.rules.is_on(Rule::SparePrepared);
        let loser = self.blockers(place).find_map(|at| {
            let (blocker, is_prepared) =
                (self.participants[at].txn, self.participants[at].is_prepared);
            match (self.config.strategy, blocker.is_older_than(waiter)) {
                (Strategy::WaitDie, true) if !is_prepared => {
                    Some((place, Cause::Died, blocker.id, Event::Die))
                }
                (Strategy::WoundWait, false) if !(is_prepared && spares_prepared) => {
                    Some((at, Cause::Wounded, waiter.id, Event::Wound))
                }
                _ => None,
            }
        });
        let Some((at, cause, winner, event)) = loser else { return false };
        self.abort(at, cause, winner, event, cx);
        true
    }

    pub(super) fn set_deadlock_timer(&self, cx: &mut Context<Node>) {
        let prevents = matches!(self.config.strategy, Strategy::WaitDie | Strategy::WoundWait);
        let waits = self.participants.iter().filter_map(|it| it.wait.as_ref());
        if let Some(due_us) = waits.map(|wait| wait.due_us).min()
            && self.config.control.can_deadlock()
            && !prevents
        {
            cx.set_timer(Timer::Deadlock, due_us.saturating_sub(cx.now_us()));
        }
    }

    pub fn on_deadlock_timeout(&mut self, cx: &mut Context<Node>) {
        let mut due = Vec::new();
        for participant in &mut self.participants {
            if let Some(wait) = participant.wait.as_mut().filter(|it| it.due_us <= cx.now_us()) {
                wait.due_us = cx.now_us() + self.config.deadlock_timeout_us;
                due.push(participant.txn);
            }
        }
        if self.config.strategy == Strategy::Timeout {
            due.iter().for_each(|txn| self.time_out(*txn, cx));
        } else if !due.is_empty() {
            self.break_local_cycles(cx);
            match self.config.strategy {
                _ if !self.config.rules.is_on(Rule::GlobalDetection) || cx.servers() == 1 => {}
                Strategy::Probes => self.send_probes(&due, cx),
                _ => self.report(),
            }
        }
        self.set_deadlock_timer(cx);
    }

    /// The transaction may have been unblocked by the timeout of one before it.
    fn time_out(&mut self, txn: Txn, cx: &mut Context<Node>) {
        if let Some(place) = self.place(txn.id).filter(|&at| self.participants[at].wait.is_some()) {
            self.abort(place, Cause::LockTimeout, 0, Event::LockTimeout, cx);
            self.settle(cx);
        }
    }

    fn break_local_cycles(&mut self, cx: &mut Context<Node>) {
        loop {
            let edges = self.visible_edges();
            let Some(cycle) = find_cycle(&edges, &edges) else { return };
            self.abort_victim(cycle[0], cx);
        }
    }

    fn abort_victim(&mut self, edge: Edge, cx: &mut Context<Node>) {
        let mut waits = self.participants.iter().map(|it| it.wait.as_ref());
        if let Some(place) = waits.position(|it| it.is_some_and(|it| it.ticket == edge.ticket)) {
            self.abort(place, Cause::Deadlock, edge.blocker.id, Event::Victim, cx);
            self.settle(cx);
        }
    }

    fn report(&mut self) {
        let edges = self.visible_edges();
        self.has_reported = !edges.is_empty();
        self.outbox.push((COORDINATOR, Message::Report(edges)));
    }

    /// Tells the central detector when the last wait has ended.
    pub(super) fn withdraw_report(&mut self) {
        if self.has_reported && self.participants.iter().all(|it| it.wait.is_none()) {
            self.report();
        }
    }

    /// The central detector joins the shards' graphs. A report that says nothing new only repeats
    /// the search for victims on its own shard, in case an earlier confirmation was lost.
    pub fn on_report(&mut self, shard: NodeId, edges: &[Edge], cx: &mut Context<Node>) {
        let is_news = !self.reported.iter().filter(|it| it.ticket.shard == shard).eq(edges);
        self.reported.retain(|edge| edge.ticket.shard != shard);
        self.reported.extend_from_slice(edges);
        let candidates = if is_news { &self.reported } else { edges };
        if let Some(cycle) = find_cycle(&self.reported, candidates) {
            self.suspect(cycle, cx);
        }
    }

    fn send_probes(&mut self, due: &[Txn], cx: &mut Context<Node>) {
        for edge in self.visible_edges().into_iter().filter(|edge| due.contains(&edge.waiter)) {
            self.chase(cx.now_us(), alloc::vec![edge], cx);
        }
    }

    /// A probe has reached the shard on which the last transaction of its path may be waiting.
    pub fn on_probe(&mut self, round: u64, path: &[Edge], cx: &mut Context<Node>) {
        let (Some(first), Some(last)) = (path.first(), path.last()) else { return };
        let place = self.place(last.blocker.id);
        let Some(wait) = place.and_then(|at| self.participants[at].wait.as_mut()) else { return };
        let sender = first.waiter.id;
        if wait.probes.iter().any(|&(id, seen)| id == sender && seen >= round) {
            return;
        }
        wait.probes.retain(|(id, _)| *id != sender);
        wait.probes.push((sender, round));
        for edge in self.visible_edges().into_iter().filter(|it| it.waiter == last.blocker) {
            self.chase(round, [path, &[edge]].concat(), cx);
        }
    }

    /// Sends a probe to the blocker's client, which knows where that transaction is waiting. A
    /// probe passes only older transactions, so only that of a cycle's youngest comes back.
    fn chase(&mut self, round: u64, path: Vec<Edge>, cx: &mut Context<Node>) {
        let (sender, next) = (path[0].waiter, path[path.len() - 1].blocker);
        if next.id == sender.id {
            self.suspect(path, cx);
        } else if next.is_older_than(sender) || !self.config.rules.is_on(Rule::YoungestIsVictim) {
            cx.event(Event::Probe).epoch(sender.id).emit();
            self.outbox.push((next.client, Message::Probe { round, path }));
        }
    }

    fn suspect(&mut self, cycle: Vec<Edge>, cx: &mut Context<Node>) {
        cx.event(Event::Suspect).epoch(cycle[0].waiter.id).emit();
        let mut confirmed = Vec::new();
        if !self.config.rules.is_on(Rule::ConfirmCycles) {
            confirmed.extend(cycle.iter().map(|edge| edge.ticket.shard));
        }
        self.on_confirm(&cycle, &confirmed, cx);
    }

    /// Checks this shard's edges of a cycle and passes it on. The victim's shard comes last.
    pub fn on_confirm(&mut self, cycle: &[Edge], confirmed: &[NodeId], cx: &mut Context<Node>) {
        let (Some(&victim), edges) = (cycle.first(), self.visible_edges()) else { return };
        if cycle.iter().any(|edge| edge.ticket.shard == cx.id() && !edges.contains(edge)) {
            cx.event(Event::Dismiss).epoch(victim.waiter.id).emit();
            if self.config.strategy == Strategy::Central {
                self.report();
            }
            return;
        }
        let (confirmed, last) = ([confirmed, &[cx.id()]].concat(), victim.ticket.shard);
        let mut shards = cycle.iter().map(|edge| edge.ticket.shard);
        let next = shards.find(|it| *it != last && !confirmed.contains(it)).unwrap_or(last);
        if next == cx.id() {
            self.abort_victim(victim, cx);
        } else {
            self.outbox.push((next, Message::Confirm { cycle: cycle.to_vec(), confirmed }));
        }
    }
}
