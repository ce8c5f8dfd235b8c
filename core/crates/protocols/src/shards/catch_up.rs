//! How a new or returning replica catches up. The primary sends it every new write from the epoch in
//! which it is added, and meanwhile copies the existing keys to it in batches. Then it tells the manager.

use super::Node;
use super::declare::Event;
use super::groups::Servers;
use super::layout::Key;
use super::map::Map;
use super::message::{Entries, Message};
use super::server::{Job, Server, manager};
use crate::kit::*;
use core::ops::Bound;

/// A copy of all arcs that one replica needs from this primary.
#[derive(Clone, Debug)]
pub(super) struct Transfer {
    replica: NodeId,
    /// The epoch in which it began.
    since: u64,
    /// The last key that the replica has acknowledged.
    done: Option<Key>,
    /// The last key of the batch that it has yet to acknowledge.
    sent: Option<Key>,
    /// When to send the next batch, or the last message again.
    pub due_us: u64,
}

impl Server {
    /// Starts the copies that the map calls for. One goes on unless an arc has changed since it began.
    pub(super) fn plan_transfers(&mut self, cx: &mut Context<Node>) {
        let Some(groups) = self.routing.map.groups.clone() else { return };
        let mut old = core::mem::take(&mut self.primary.transfers);
        for replica in groups.catching_up.iter() {
            let arcs = groups.arcs.iter().filter(|group| group.is_copied(self.id, replica));
            let Some(changed) = arcs.map(|group| group.since).max() else { continue };
            let valid =
                old.extract_if(.., |it| it.replica == replica && changed <= it.since).next();
            let transfer = valid.unwrap_or_else(|| {
                let since = self.routing.map.epoch;
                let mut new = Transfer { replica, since, done: None, sent: None, due_us: 0 };
                self.send_next(&mut new, cx);
                new
            });
            self.primary.transfers.push(transfer);
        }
    }

    /// Sends the keys after those acknowledged, or reports that there are no more.
    fn send_next(&mut self, transfer: &mut Transfer, cx: &mut Context<Node>) {
        let (Transfer { replica, since, .. }, map) = (transfer.clone(), self.routing.map.clone());
        let start = transfer.done.as_ref().map_or(Bound::Unbounded, Bound::Excluded);
        let is_copied =
            |key: &Key| map.group(key.point).is_some_and(|it| it.is_copied(self.id, replica));
        let rest = self.store.range((start, Bound::Unbounded)).filter(|(key, _)| is_copied(key));
        let entries: Entries =
            rest.take(self.config.batch).map(|(key, it)| (key.clone(), it.clone())).collect();
        transfer.sent = entries.last().map(|(key, _)| key.clone());
        transfer.due_us = cx.now_us() + self.config.resend_us;
        self.set_alarm(transfer.due_us, cx);
        if entries.is_empty() {
            return cx.send(manager(cx), Message::Copied { replica, since }, cx.written());
        }
        // The copy competes with requests for a worker, but does not wait for one.
        self.offer(Job::Copy(entries.len() as u64), cx);
        cx.event(Event::Copy).peer(replica).epoch(map.epoch).index(entries.len() as u64).emit();
        cx.send(replica, Message::CatchUp { map, since, entries }, cx.written());
    }

    /// Goes on with the copies that are due, and returns the replicas that have not answered.
    pub(super) fn continue_transfers(&mut self, cx: &mut Context<Node>) -> Servers {
        let (mut transfers, now_us) = (core::mem::take(&mut self.primary.transfers), cx.now_us());
        let mut silent = Servers::default();
        for transfer in transfers.iter_mut().filter(|it| it.due_us <= now_us) {
            if transfer.sent.is_some() {
                cx.event(Event::CopyTimeout)
                    .peer(transfer.replica)
                    .epoch(self.routing.map.epoch)
                    .emit();
                silent = silent.with(transfer.replica);
            }
            self.send_next(transfer, cx);
        }
        self.primary.transfers = transfers;
        silent
    }

    pub(super) fn on_catch_up(
        &mut self,
        primary: NodeId,
        map: &Map,
        since: u64,
        entries: &Entries,
        cx: &mut Context<Node>,
    ) {
        self.adopt(map, cx);
        self.merge(entries, cx);
        if let Some((last, _)) = entries.last() {
            cx.send(primary, Message::Received { since, last: last.clone() }, cx.written());
        }
    }

    pub(super) fn on_received(
        &mut self,
        replica: NodeId,
        since: u64,
        last: &Key,
        cx: &mut Context<Node>,
    ) {
        let is_meant = |it: &&mut Transfer| {
            (it.replica, it.since, it.sent.as_ref()) == (replica, since, Some(last))
        };
        let Some(transfer) = self.primary.transfers.iter_mut().find(is_meant) else { return };
        let due_us = cx.now_us() + self.config.batch_pause_us;
        (transfer.done, transfer.due_us) = (transfer.sent.take(), due_us);
        self.set_alarm(due_us, cx);
    }
}
