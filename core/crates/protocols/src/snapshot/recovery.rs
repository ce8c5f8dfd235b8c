//! Rollback recovery. A checkpoint is a snapshot that every branch saves to disk. In a rollback,
//! each branch stops and tells all others which checkpoints it has. From those lists they all
//! choose the same recovery line, restore it, and replay the transfers that were in flight.

use super::checkpoint::{Checkpoint, Offer, Record, Totals, coordinated_line, uncoordinated_line};
use super::declare::Event;
use super::{Body, Branch, Config, Message, Node, Recording, Rule};
use crate::kit::*;
use alloc::collections::BTreeSet;

type Context<'a> = crate::kit::Context<'a, Node>;

/// A branch's state for checkpoints and rollbacks.
#[derive(Clone, Debug, Hash)]
pub(super) struct Recovery {
    /// Oldest first. Checkpoint 0 is always there.
    pub checkpoints: Vec<Checkpoint>,
    /// The highest number among them.
    highest: u64,
    /// The latest rollback that the branch has joined.
    pub round: u64,
    /// The latest rollback that it has completed. The branch is stopped while this is below `round`.
    restored: u64,
    /// The offers of this rollback, by sender.
    pub offers: Vec<Option<Rc<Offer>>>,
    /// Messages from branches that completed this rollback sooner, with their sequence numbers.
    early: Vec<(NodeId, u64, Body)>,
    /// The snapshots of this round that are checkpoints.
    pub to_save: BTreeSet<u64>,
    /// Checkpoints that are finished once the given write is on disk.
    finishing: Vec<(WriteId, u64)>,
    synced: WriteId,
    /// By peer. Only uncoordinated checkpoints need them.
    pub totals: Vec<Totals>,
}

impl Recovery {
    pub fn new(money: u64, servers: u16) -> Recovery {
        Recovery {
            checkpoints: alloc::vec![Checkpoint { balance: money, ..Checkpoint::default() }],
            highest: 0,
            round: 0,
            restored: 0,
            offers: Vec::new(),
            early: Vec::new(),
            to_save: BTreeSet::new(),
            finishing: Vec::new(),
            synced: WriteId::NONE,
            totals: alloc::vec![Totals::default(); servers.into()],
        }
    }

    pub fn is_stopped(&self) -> bool {
        self.restored < self.round
    }

    /// A transfer's index in the trace. Channels count from 1 again after a rollback, but
    /// `Run::cuts` needs different indexes for different transfers.
    pub fn trace_index(&self, number: u64) -> u64 {
        self.round * 1_000_000 + number
    }

    fn apply(&mut self, record: &Record) {
        match *record {
            Record::Opened => {}
            Record::Checkpoint(ref checkpoint) => {
                self.highest = self.highest.max(checkpoint.number);
                self.checkpoints.push(checkpoint.clone());
            }
            Record::Stopped(round) => self.round = round,
            Record::Restored { round, number } => {
                self.restored = round;
                self.checkpoints.retain(|it| it.number <= number);
                self.highest = self.checkpoints.iter().map(|it| it.number).max().unwrap_or(0);
            }
        }
    }
}

impl Branch {
    /// Opens the branch, or recovers it. One that has taken part in a checkpoint or a rollback has
    /// lost only its recent work, so it starts a rollback. Any other that has run before refuses to
    /// start, because it has lost its balance and its snapshots. The paper does not cover crashes.
    pub(super) fn start(
        config: &Rc<Config>,
        disk: Disk<Record>,
        cx: &mut Context,
    ) -> Result<Branch, BootError> {
        let mut recovery = Recovery::new(config.money, cx.servers());
        let last = replay(disk, |record, _| recovery.apply(record))?;
        if recovery.round == 0 && recovery.checkpoints.len() == 1 {
            if last > WriteId::NONE {
                return Err(BootError("it has forgotten what it had"));
            }
            return Ok(Branch::new(config, cx.write(Record::Opened), cx));
        }
        let mut branch = Branch::new(config, WriteId::NONE, cx);
        branch.balance = 0;
        branch.recovery = recovery;
        branch.stop(branch.recovery.round + 1, true, cx);
        Ok(branch)
    }

    /// Writes a record. Nothing that the branch sends from now on leaves before it is on disk.
    fn persist(&mut self, record: Record, cx: &mut Context) {
        self.recovery.apply(&record);
        self.last_write = cx.write(record);
    }

    /// The message that carries `body` on a channel.
    pub(super) fn channel_message(&self, number: u64, body: Body) -> Message {
        let is_checkpoint =
            snapshot_of(&body).is_some_and(|it| self.recovery.to_save.contains(&it));
        Message::Channel { number, body, round: self.recovery.round, is_checkpoint }
    }

    /// Handles a channel message of the current round. A stopped branch keeps it for later.
    pub(super) fn on_channel(
        &mut self,
        from: NodeId,
        number: u64,
        body: &Body,
        is_checkpoint: bool,
        cx: &mut Context,
    ) {
        self.recovery.to_save.extend(snapshot_of(body).filter(|_| is_checkpoint));
        if self.recovery.is_stopped() {
            self.recovery.early.push((from, number, body.clone()));
        } else {
            self.receive(from, number, body, cx);
        }
    }

    /// Starts a checkpoint, with a higher number than any that this branch has recorded.
    pub(super) fn checkpoint(&mut self, cx: &mut Context) {
        let open = self.open.iter().map(|it| it.snapshot);
        self.number_after(open.fold(self.recovery.highest, u64::max));
        let number = self.next_number();
        self.recovery.to_save.insert(number);
        cx.event(Event::Checkpoint).epoch(self.balance).index(number).emit();
        if self.config.rules.is_on(Rule::Coordinate) {
            return self.begin_numbered(number, cx);
        }
        let (round, totals) = (self.recovery.round, self.recovery.totals.clone());
        let in_flight = Vec::new();
        self.save(Checkpoint { number, round, balance: self.balance, in_flight, totals }, cx);
        self.finish_checkpoint(number, cx);
    }

    /// Saves this branch's part of a snapshot, if the snapshot is a checkpoint.
    pub(super) fn save_part(&mut self, part: &Recording, cx: &mut Context) {
        if !self.recovery.to_save.contains(&part.snapshot) {
            return;
        }
        let mut in_flight = Vec::new();
        for (from, channel) in (0..).map(NodeId).zip(&part.channels) {
            in_flight.extend(channel.transfers.iter().map(|&amount| (from, amount)));
        }
        let (number, round, balance) = (part.snapshot, self.recovery.round, part.balance);
        self.save(Checkpoint { number, round, balance, in_flight, totals: Vec::new() }, cx);
    }

    fn save(&mut self, checkpoint: Checkpoint, cx: &mut Context) {
        cx.event(Event::Save).epoch(checkpoint.balance).index(checkpoint.number).emit();
        self.persist(Record::Checkpoint(checkpoint), cx);
    }

    /// The other branches have reported their parts, which they do only after syncing them. The
    /// checkpoint is finished once this branch's own part is on disk too.
    pub(super) fn finish_checkpoint(&mut self, number: u64, cx: &mut Context) {
        if self.recovery.to_save.contains(&number) {
            self.recovery.finishing.push((self.last_write, number));
            self.on_durable(self.recovery.synced, cx);
        }
    }

    pub(super) fn on_durable(&mut self, upto: WriteId, cx: &mut Context) {
        self.recovery.synced = upto;
        for (_, number) in self.recovery.finishing.extract_if(.., |(write, _)| *write <= upto) {
            cx.event(Event::Finished).index(number).emit();
        }
    }

    /// Joins a rollback. The round is on disk before the offer leaves, so a branch that restarts
    /// always starts a round that nobody can have completed.
    pub(super) fn stop(&mut self, round: u64, has_restarted: bool, cx: &mut Context) {
        self.abandon_snapshots_and_channels();
        self.persist(Record::Stopped(round), cx);
        cx.event(Event::Rollback).index(round).emit();
        let recovery = &mut self.recovery;
        recovery.early.clear();
        recovery.to_save.clear();
        recovery.finishing.clear();
        let (restored, checkpoints) = (recovery.restored, recovery.checkpoints.clone());
        let offer = Rc::new(Offer { round, restored, has_restarted, checkpoints });
        recovery.offers = alloc::vec![None; cx.servers().into()];
        recovery.offers[cx.id().index()] = Some(offer.clone());
        for peer in cx.peers() {
            cx.send(peer, Message::Rollback(offer.clone()), self.last_write);
        }
    }

    pub(super) fn on_rollback(&mut self, from: NodeId, offer: &Rc<Offer>, cx: &mut Context) {
        if offer.round > self.recovery.round {
            self.stop(offer.round, false, cx);
        } else if offer.has_restarted
            && let Some(Some(own)) = self.recovery.offers.get(cx.id().index())
        {
            // The sender may have been down when this branch's offer arrived.
            let again = Offer { has_restarted: false, ..Offer::clone(own) };
            cx.send(from, Message::Rollback(Rc::new(again)), self.last_write);
        }
        if offer.round == self.recovery.round && self.recovery.is_stopped() {
            self.recovery.offers[from.index()] = Some(offer.clone());
            self.restore(cx);
        }
    }

    /// Restores this branch's checkpoint on the recovery line, once it has everyone's offer.
    fn restore(&mut self, cx: &mut Context) {
        let offers = self.recovery.offers.clone();
        let Some(offers) = offers.iter().map(Option::as_deref).collect::<Option<Vec<_>>>() else {
            return;
        };
        let is_coordinated = self.config.rules.is_on(Rule::Coordinate);
        let line =
            if is_coordinated { coordinated_line(&offers) } else { uncoordinated_line(&offers) };
        cx.ensure(line.is_some(), "the opening balances are always a recovery line");
        let Some(line) = line else { return };
        let (me, round) = (cx.id().index(), self.recovery.round);
        let own = line[me];
        self.persist(Record::Restored { round, number: own.number }, cx);
        let offered = offers.iter().flat_map(|offer| &offer.checkpoints);
        self.number_after(offered.map(|it| it.number).max().unwrap_or(0));
        self.balance = own.balance;
        cx.event(Event::Restore).epoch(own.balance).index(own.number).emit();

        // Uncoordinated checkpoints record no channels, but the totals show what was in flight.
        let mut in_flight = own.in_flight.clone();
        for (peer, theirs) in line.iter().enumerate() {
            let (mine, received) = (own.totals_with(peer), theirs.totals_with(me).sent);
            self.recovery.totals[peer] = Totals { received, ..mine };
            if received > mine.received {
                in_flight.push((NodeId(peer as u16), received - mine.received));
            }
        }
        for (from, amount) in in_flight {
            self.balance += amount;
            cx.event(Event::Replay).peer(from).epoch(amount).index(own.number).emit();
        }
        cx.event(Event::Recovered).epoch(self.balance).index(round).emit();
        for (from, number, body) in core::mem::take(&mut self.recovery.early) {
            self.receive(from, number, &body, cx);
        }
    }
}

/// The snapshot that a message tells its receiver to record.
fn snapshot_of(body: &Body) -> Option<u64> {
    match *body {
        Body::Marker(snapshot) | Body::Appointment(snapshot, _) => Some(snapshot),
        Body::Transfer(_) | Body::Report(_) => None,
    }
}
