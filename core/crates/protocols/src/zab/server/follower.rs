//! A follower's side of discovery, synchronisation and broadcast.

use super::{Context, Phase, Role, Server};
use crate::kit::*;
use crate::zab::database::{Database, Txn, Zxid};
use crate::zab::declare::Event;
use crate::zab::log::{Record, Transfer};
use crate::zab::message::{Connection, Header, Packet};
use crate::zab::rules::Rule;

#[derive(Clone, Debug, Hash)]
pub struct Following {
    pub phase: Phase,
    connection: Connection,
    /// The leader's epoch. It is 0 during discovery, and the accepted epoch afterwards.
    epoch: u64,
    /// The history that waits for NEWLEADER, so that both are stored as one.
    transfer: Option<Transfer>,
    /// NEWLEADER has arrived on this connection.
    is_synced: bool,
}

impl Server {
    /// ConnectAndFollowerSendCEPOCH: the follower connects and reports its accepted epoch.
    pub(super) fn follow(&mut self, cx: &mut Context) {
        // The monotonic clock keeps the identifiers increasing across restarts.
        self.last_connection = cx.now_us().max(self.last_connection + 1);
        self.role = Role::Following(Following {
            phase: Phase::Discovery,
            connection: Connection::new(self.vote.leader, self.last_connection),
            epoch: 0,
            transfer: None,
            is_synced: false,
        });
        cx.event(Event::Follow).peer(self.vote.leader).epoch(self.log.current_epoch).emit();
        self.send_to_leader(Packet::FollowerInfo(self.log.accepted_epoch), WriteId::NONE, cx);
        self.reset_timeout(cx);
    }

    pub(super) fn send_to_leader(&mut self, packet: Packet, after: WriteId, cx: &mut Context) {
        if let Role::Following(following) = &mut self.role {
            following.connection.send(following.epoch, packet, after, cx);
        }
    }

    /// An acknowledgement leaves only when what it acknowledges is on disk.
    fn acknowledge(&mut self, packet: Packet, write: WriteId, cx: &mut Context) {
        let waits = self.config.rules.is_on(Rule::PersistBeforeAck);
        self.send_to_leader(packet, if waits { write } else { WriteId::NONE }, cx);
    }

    pub(super) fn receive_from_leader(
        &mut self,
        from: NodeId,
        header: Header,
        packet: &Packet,
        cx: &mut Context,
    ) {
        let Role::Following(following) = &mut self.role else { return };
        // A FOLLOWERINFO means that the other server takes this one for the leader.
        if from != following.connection.peer || header.epoch == 0 {
            return;
        }
        for (epoch, packet) in following.connection.receive(header, packet) {
            let Role::Following(following) = &self.role else { return };
            let is_expected = match following.phase {
                Phase::Discovery => packet == Packet::LeaderInfo,
                Phase::Synchronisation | Phase::Broadcast => epoch == following.epoch,
            };
            // FollowerProcessNEWLEADER, case 1: "f.p not equals e', starts a new iteration."
            if !is_expected {
                return self.look_for_leader(cx);
            }
            match packet {
                Packet::LeaderInfo => self.on_leader_info(epoch, cx),
                Packet::Transfer(transfer) => self.on_transfer(transfer, cx),
                Packet::NewLeader => self.on_new_leader(cx),
                Packet::UpToDate(committed) => self.on_up_to_date(committed, cx),
                Packet::Proposal(txn) => self.on_proposal(txn, cx),
                Packet::Commit(zxid) => self.on_commit(zxid, cx),
                Packet::Ping => self.send_to_leader(Packet::Ping, WriteId::NONE, cx),
                _ => {}
            }
            self.reset_timeout(cx);
        }
    }

    /// FollowerProcessNEWEPOCH: "If newEpoch >= acceptedEpoch, then follower updates acceptedEpoch
    /// and sends ACKEPOCH back". A lower epoch sends it back to the election.
    ///
    /// As in `Learner.registerWithLeader`, the reply to an equal epoch does not count as a promise.
    /// Two prospective leaders can choose the same epoch, and only one may get a majority for it.
    fn on_leader_info(&mut self, epoch: u64, cx: &mut Context) {
        let Role::Following(following) = &mut self.role else { return };
        if epoch < self.log.accepted_epoch {
            return self.look_for_leader(cx);
        }
        (following.phase, following.epoch) = (Phase::Synchronisation, epoch);
        let is_promise = epoch > self.log.accepted_epoch;
        if is_promise {
            self.write(Record::AcceptedEpoch(epoch), cx);
            cx.event(Event::AcceptEpoch).peer(self.vote.leader).epoch(epoch).emit();
        }
        let reports_log = self.config.rules.is_on(Rule::ReportLog);
        let last = if reports_log { self.log.last_zxid() } else { self.database.zxid };
        let current_epoch = is_promise.then_some(self.log.current_epoch);
        self.send_to_leader(Packet::AckEpoch { current_epoch, last }, cx.written(), cx);
    }

    /// A DIFF, TRUNC or SNAP changes nothing until NEWLEADER arrives.
    fn on_transfer(&mut self, transfer: Transfer, cx: &mut Context) {
        let Role::Following(following) = &mut self.role else { return };
        following.transfer = Some(transfer);
        // NEWLEADER comes first only with the bug `new-leader-too-early`.
        if following.is_synced {
            self.adopt_history(cx);
        }
    }

    /// FollowerProcessNEWLEADER: "Update f.a and history", where f.a is the current epoch, and
    /// then reply with ACKLD.
    fn on_new_leader(&mut self, cx: &mut Context) {
        let write = self.adopt_history(cx);
        cx.event(Event::Synced).peer(self.vote.leader).epoch(self.log.current_epoch).emit();
        self.acknowledge(Packet::AckLeader, write, cx);
    }

    /// Writes the epoch and its history in one record. With the epoch alone, the server could win
    /// an election although it lacks committed transactions.
    fn adopt_history(&mut self, cx: &mut Context) -> WriteId {
        let Role::Following(following) = &mut self.role else { return WriteId::NONE };
        following.is_synced = true;
        let (epoch, transfer) = (following.epoch, following.transfer.take());
        if let Some(Transfer::Trunc(zxid, _)) = transfer {
            cx.ensure(self.log.floor(zxid) == zxid, "TRUNC names a zxid that the follower has");
        }
        let write = self.write(Record::NewLeader(epoch, transfer), cx);
        if self.log.snapshot.index > self.database.index {
            self.database = Database::clone(&self.log.snapshot);
        }
        write
    }

    /// FollowerProcessCOMMITLD: the follower delivers what is committed and starts to serve.
    fn on_up_to_date(&mut self, committed: Zxid, cx: &mut Context) {
        let Role::Following(following) = &mut self.role else { return };
        following.phase = Phase::Broadcast;
        self.on_commit(committed, cx);
        cx.event(Event::Serve).peer(self.vote.leader).epoch(self.log.current_epoch).emit();
    }

    /// FollowerProcessPROPOSE: the follower appends the transaction and acknowledges it. The
    /// connection is FIFO, so it already has all earlier ones.
    fn on_proposal(&mut self, txn: Rc<Txn>, cx: &mut Context) {
        let zxid = txn.zxid;
        let write = self.write(Record::Txn(txn), cx);
        self.acknowledge(Packet::Ack(zxid), write, cx);
    }

    /// FollowerProcessCOMMIT: the follower delivers the transaction. One that is joining also
    /// delivers the earlier ones, whose COMMITs it has missed.
    fn on_commit(&mut self, zxid: Zxid, cx: &mut Context) {
        if cx.ensure(zxid <= self.log.last_zxid(), "a follower has logged what is committed") {
            self.deliver_up_to(zxid, cx);
        }
    }
}
