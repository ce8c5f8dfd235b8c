//! The leader: it appends the clients' records, serves the followers' fetches, and tracks the
//! high-water mark and the in-sync replicas.

use super::{Broker, CONTROLLER, Context, Role};
use crate::kafka::Rule;
use crate::kafka::declare::Event;
use crate::kafka::message::{
    Brokers, Entry, EpochEnd, EpochRequest, Fetch, Fetched, Message, Partition, Record,
};
use crate::kit::*;
use crate::machine::{Answer, Command};

/// The maximum number of records in one fetch response.
const ENTRIES_MAX: usize = 64;

/// The leader's view of one follower.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Follower {
    /// The end of its log, according to its last fetch.
    end: u64,
    /// The end of the leader's log at the time of the last response to it.
    seen: u64,
    /// The local time at which it was last caught up, in µs.
    caught_us: u64,
    /// Whether its fetch is waiting for new records or a new high-water mark.
    parked: bool,
    /// The last high-water mark sent to it.
    told: u64,
    /// It has fetched in this epoch, and since it last left the in-sync replicas. Until then `end`
    /// says nothing about whether it is alive.
    has_fetched: bool,
}

/// The state that a broker has only while it is the leader.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Leading {
    followers: Vec<Follower>,
    /// `wanted` is the ISR last requested from the controller. `asked` is the union of all requests
    /// since the controller's last update, because any of them may have been granted.
    wanted: Option<Brokers>,
    asked: Brokers,
    /// The end of its log when it became the leader.
    start: u64,
    /// The reads that are waiting for the high-water mark to reach `start`.
    reads: Vec<(RequestId, Command)>,
}

impl Leading {
    pub(super) fn weight(&self) -> usize {
        size_of_val(&*self.followers) + size_of_val(&*self.reads)
    }
}

impl Broker {
    pub(super) fn become_leader(&mut self, cx: &mut Context) {
        let follower = Follower { caught_us: cx.now_us(), ..Follower::default() };
        self.role = Role::Leader(Leading {
            followers: alloc::vec![follower; usize::from(cx.servers())],
            wanted: None,
            asked: Brokers::default(),
            start: self.log.last_index(),
            reads: Vec::new(),
        });
        cx.cancel_timer(super::Timer::Fetch);
        cx.event(Event::Leader).epoch(self.partition.epoch).index(self.log.last_index()).emit();
        self.advance_mark(cx);
    }

    // ---- Clients ----

    /// Appends a client's record, unless it is a duplicate. The client is answered once the
    /// high-water mark passes the record (`acks all`), or once this broker has stored it
    /// (`acks leader`).
    pub(super) fn on_produce(&mut self, id: RequestId, command: &Command, cx: &mut Context) {
        let acks_early = !self.config.acks_all && !matches!(command, Command::Cas { .. });
        if self.is_on(Rule::Deduplicate) {
            let pending = self.log.holds(id, self.replica.index + 1);
            match self.replica.answered(id) {
                Some(Some(answer)) => {
                    let reply = Message::Reply(id, ClientReply::Result(answer.clone()));
                    cx.send(id.client, reply, WriteId::NONE);
                }
                None if pending && acks_early => {
                    let after = self.after(self.log.write_of(self.log.last_index()));
                    cx.send(
                        id.client,
                        Message::Reply(id, ClientReply::Result(Answer::Done)),
                        after,
                    );
                }
                None if !pending => self.append(id, command, acks_early, cx),
                _ => {}
            }
        } else {
            self.append(id, command, acks_early, cx);
        }
    }

    /// Appends an entry to the leader's log. With `alone`, the reply does not wait for followers.
    pub(in crate::kafka) fn append(
        &mut self,
        id: RequestId,
        command: &Command,
        acks_early: bool,
        cx: &mut Context,
    ) {
        // "Leader epochs are stamped on messages as they enter the leader" (KIP-101).
        let entry = Entry { epoch: self.partition.epoch, command: Some((id, command.clone())) };
        let write = cx.write(Record::Entry(entry.clone()));
        self.log.push(entry, write);
        cx.event(Event::Append).epoch(self.partition.epoch).index(self.log.last_index()).emit();
        if acks_early {
            let reply = Message::Reply(id, ClientReply::Result(Answer::Done));
            cx.send(id.client, reply, self.after(write));
        }
        self.advance_mark(cx);
        self.answer_parked(false, cx);
    }

    /// Serves a read as of the high-water mark. A new leader's mark may be lower than one that its
    /// predecessor exposed, so reads wait until it covers the inherited log (KIP-207).
    pub(super) fn on_read(&mut self, id: RequestId, command: &Command, cx: &mut Context) {
        let wait = self.is_on(Rule::ReadAfterMark);
        let Role::Leader(leading) = &mut self.role else { return };
        if wait && self.mark < leading.start {
            leading.reads.retain(|(known, _)| known.client != id.client);
            leading.reads.push((id, command.clone()));
            return;
        }
        let answer = self.replica.machine.clone().apply(command);
        cx.read_at(self.replica.index, id);
        cx.send(id.client, Message::Reply(id, ClientReply::Result(answer)), WriteId::NONE);
    }

    // ---- Followers ----

    /// Handles a fetch, which also acknowledges all records up to `fetch.end`.
    pub(super) fn on_fetch(&mut self, from: NodeId, fetch: &Fetch, cx: &mut Context) {
        let (now_us, epoch) = (cx.now_us(), self.partition.epoch);
        let Role::Leader(leading) = &mut self.role else { return };
        if fetch.epoch != epoch {
            return; // The fetch is for a different leader epoch (KIP-320).
        }
        let Some(follower) = leading.followers.get_mut(from.index()) else { return };
        follower.end = fetch.end;
        (follower.parked, follower.has_fetched) = (true, true);
        if fetch.end >= follower.seen {
            follower.caught_us = now_us; // It has caught up with the last response.
        }
        self.change_isr(false, cx);
        self.answer_parked(false, cx);
    }

    /// Answers the waiting fetches for which there are new records or a new high-water mark. With
    /// `all`, it answers every waiting fetch.
    pub(super) fn answer_parked(&mut self, all: bool, cx: &mut Context) {
        let last = self.log.last_index();
        for peer in cx.peers() {
            let Role::Leader(leading) = &mut self.role else { return };
            let follower = &mut leading.followers[peer.index()];
            let news = follower.end != last || self.mark > follower.told;
            if !follower.parked || !(news || all) {
                continue;
            }
            (follower.parked, follower.told, follower.seen) = (false, self.mark, last);
            let end = follower.end;
            let fetched = Fetched {
                epoch: self.partition.epoch,
                end,
                entries: self.log.slice(end + 1, ENTRIES_MAX),
                mark: self.mark,
                out_of_range: (end > last).then_some(last),
            };
            cx.send(peer, Message::Fetched(fetched), WriteId::NONE);
        }
    }

    /// Tells a follower where an epoch ends. "The leader responds with the largest epoch less than
    /// or equal to the requested epoch and the end offset of this epoch" (KIP-279).
    pub(super) fn on_epoch_request(
        &mut self,
        from: NodeId,
        request: &EpochRequest,
        cx: &mut Context,
    ) {
        let EpochRequest { epoch, session, asked } = *request;
        if !self.leads() || epoch != self.partition.epoch {
            return;
        }
        let (_, past_end) = self.log.range_of(asked);
        let end = past_end - 1;
        let found = self.log.epoch_at(end).unwrap_or(0);
        let answer = EpochEnd { epoch, session, asked, found, end };
        cx.send(from, Message::EpochEnd(answer), WriteId::NONE);
    }

    // ---- In-sync replicas and the high-water mark ----

    /// On each tick, the leader checks for lagging followers and answers all waiting fetches.
    pub(super) fn leader_tick(&mut self, cx: &mut Context) {
        if self.leads() {
            self.change_isr(true, cx);
            self.answer_parked(true, cx);
        }
    }

    /// Asks the controller to update the in-sync replicas. A follower is removed if it has lagged
    /// for `replica-lag`, and added once it reaches both the high-water mark and the start of this
    /// epoch. With `again`, an unanswered request is repeated.
    fn change_isr(&mut self, resend: bool, cx: &mut Context) {
        let (now_us, me, mark) = (cx.now_us(), cx.id(), self.mark);
        let Role::Leader(leading) = &mut self.role else { return };
        let mut isr = self.partition.isr;
        for (peer, follower) in (0..).map(NodeId).zip(&leading.followers).skip(1) {
            let lags = now_us - follower.caught_us > self.config.lag_us;
            if peer == me {
                continue;
            } else if isr.has(peer) && lags {
                isr = isr.without(peer);
            } else if follower.has_fetched && !lags && follower.end >= mark.max(leading.start) {
                isr = isr.with(peer);
            }
        }
        let open = isr != self.partition.isr || leading.asked != Brokers::default();
        if open && (resend || leading.wanted != Some(isr)) {
            leading.wanted = Some(isr);
            leading.asked = leading.asked.or(isr);
            let wanted = Partition { isr, ..self.partition };
            cx.send(CONTROLLER, Message::AlterIsr(wanted), WriteId::NONE);
        }
        self.advance_mark(cx);
    }

    /// The controller has changed the in-sync replicas, which were `before`.
    pub(super) fn on_isr(&mut self, before: Brokers, cx: &mut Context) {
        if let Role::Leader(leading) = &mut self.role {
            for removed in before.iter().filter(|node| !self.partition.isr.has(*node)) {
                leading.followers[removed.index()].has_fetched = false;
            }
            (leading.wanted, leading.asked) = (None, Brokers::default());
            cx.event(Event::Isr)
                .epoch(self.partition.epoch)
                .index(u64::from(self.partition.isr.count()))
                .emit();
            self.advance_mark(cx);
            self.answer_parked(false, cx);
        }
    }

    /// The replicas that must have a record before it is committed: "always assume the most
    /// conservative current ISR when advancing the high watermark given a pending update"
    /// (KIP-497).
    pub(in crate::kafka) fn required_replicas(&self) -> Brokers {
        let Role::Leader(leading) = &self.role else { return self.partition.isr };
        match leading.wanted {
            Some(wanted) if !self.is_on(Rule::ConfirmIsr) => wanted,
            _ => self.partition.isr.or(leading.asked),
        }
    }

    /// Where a broker's log ends, as far as this leader, `me`, knows.
    pub(in crate::kafka) fn end_of(&self, node: NodeId, me: NodeId) -> u64 {
        let Role::Leader(leading) = &self.role else { return 0 };
        let known = leading.followers.get(node.index()).map_or_default(|follower| follower.end);
        if node == me { self.own_end() } else { known }
    }

    /// Whether a client's read waits for the high-water mark.
    pub(in crate::kafka) fn has_waiting_read(&self, id: RequestId) -> bool {
        let Role::Leader(leading) = &self.role else { return false };
        leading.reads.iter().any(|(known, _)| *known == id)
    }

    /// Advances the high-water mark to the lowest log end among the required replicas. It never
    /// moves back.
    pub(super) fn advance_mark(&mut self, cx: &mut Context) {
        if !self.leads() {
            return;
        }
        let ends = self.required_replicas().iter().map(|node| self.end_of(node, cx.id()));
        let lowest = ends.min().unwrap_or(0);
        let lowest = lowest.min(self.log.last_index());
        if lowest <= self.mark {
            return;
        }
        self.mark = lowest;
        cx.event(Event::Commit).epoch(self.partition.epoch).index(lowest).emit();
        self.apply(cx);
        let Role::Leader(leading) = &mut self.role else { return };
        if self.mark >= leading.start {
            for (id, command) in core::mem::take(&mut leading.reads) {
                self.on_read(id, &command, cx);
            }
        }
        self.answer_parked(false, cx);
    }
}
