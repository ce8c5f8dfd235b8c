//! A leader's side of discovery, synchronisation and broadcast. It counts itself in every quorum.

use super::{Context, Phase, Role, Server, is_quorum};
use crate::kit::*;
use crate::zab::Timer;
use crate::zab::database::{Change, Txn, Zxid};
use crate::zab::declare::Event;
use crate::zab::log::{Record, Transfer};
use crate::zab::message::{Connection, Header, Packet};
use crate::zab::rules::Rule;

/// How far a follower has come on its connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Stage {
    /// It has reported this accepted epoch.
    Connected(u64),
    /// It has answered LEADERINFO, and its log ends at this zxid.
    Discovered(Zxid),
    /// It has been sent the history up to this zxid, and gets every later proposal.
    Syncing(Zxid),
    /// It has acknowledged NEWLEADER, and the history up to this zxid.
    Synced(Zxid),
    /// It has timed out. It is kept so that a delayed packet cannot reopen the connection.
    Closed,
}

/// The leader's record of a follower, like ZooKeeper's `LearnerHandler`.
#[derive(Clone, Debug, Hash)]
struct Learner {
    connection: Connection,
    stage: Stage,
    /// It has accepted the epoch from this leader, on this connection or an earlier one.
    has_promised: bool,
    heard_us: u64,
}

#[derive(Clone, Debug, Hash)]
pub struct Leading {
    pub phase: Phase,
    /// It is 0 until a majority has connected, and the accepted epoch afterwards.
    epoch: u64,
    /// One for each server that has connected.
    learners: Vec<Learner>,
    /// The zxid of the next proposal.
    next: Zxid,
    /// Its own acknowledgements that wait for the disk, oldest first.
    unsynced: Vec<(WriteId, Zxid)>,
    /// How far its own history is on disk, once the current epoch is.
    own_ack: Option<Zxid>,
}

impl Leading {
    fn learner(&mut self, id: NodeId) -> Option<&mut Learner> {
        self.learners.iter_mut().find(|learner| learner.connection.peer == id)
    }

    /// How far each server has acknowledged the history in this epoch.
    fn acks(&self) -> impl Iterator<Item = Zxid> {
        let acked =
            |it: &Learner| if let Stage::Synced(zxid) = it.stage { Some(zxid) } else { None };
        self.learners.iter().filter_map(acked).chain(self.own_ack)
    }

    /// Sends a packet to every follower that has been sent the history.
    fn broadcast(&mut self, packet: &Packet, cx: &mut Context) {
        for learner in &mut self.learners {
            if matches!(learner.stage, Stage::Syncing(_) | Stage::Synced(_)) {
                learner.connection.send(self.epoch, packet.clone(), WriteId::NONE, cx);
            }
        }
    }
}

impl Server {
    /// UpdateLeader: the winner of the election waits for followers to connect.
    pub(super) fn lead(&mut self, cx: &mut Context) {
        self.role = Role::Leading(Leading {
            phase: Phase::Discovery,
            epoch: 0,
            learners: Vec::new(),
            next: Zxid::default(),
            unsynced: Vec::new(),
            own_ack: None,
        });
        cx.event(Event::Elected).epoch(self.log.current_epoch).emit();
        self.reset_timeout(cx);
        self.choose_epoch(cx);
    }

    pub(super) fn receive_from_follower(
        &mut self,
        from: NodeId,
        header: Header,
        packet: &Packet,
        cx: &mut Context,
    ) {
        if let Packet::FollowerInfo(accepted_epoch) = packet {
            return self.on_follower_info(from, header, *accepted_epoch, cx);
        }
        let Role::Leading(leading) = &mut self.role else { return };
        let is_own_epoch = header.epoch == leading.epoch;
        let learner = leading.learner(from).filter(|it| is_own_epoch && it.stage != Stage::Closed);
        let Some(learner) = learner else { return };
        let due = learner.connection.receive(header, packet);
        if !due.is_empty() {
            learner.heard_us = cx.now_us();
        }
        for (_, packet) in due {
            match packet {
                Packet::AckEpoch { current_epoch, last } => {
                    self.on_ack_epoch(from, current_epoch, last, cx);
                }
                Packet::AckLeader => self.on_ack_leader(from, cx),
                Packet::Ack(zxid) => self.on_ack(from, zxid, cx),
                Packet::Forward(change) => self.propose(change, cx),
                _ => {}
            }
        }
    }

    /// LeaderProcessCEPOCH: a follower connects. If the epoch is already chosen (case 2), it gets
    /// LEADERINFO at once, which is how a follower joins during broadcast.
    fn on_follower_info(&mut self, from: NodeId, header: Header, accepted: u64, cx: &mut Context) {
        let Role::Leading(leading) = &mut self.role else { return };
        let known = leading.learner(from).map(|it| (it.connection.id, it.has_promised));
        if known.is_some_and(|(connection, _)| connection >= header.connection) {
            return;
        }
        // This follower could never join the epoch. ZooKeeper would leave it to retry.
        if leading.epoch > 0 && accepted > leading.epoch {
            return self.look_for_leader(cx);
        }
        let mut connection = Connection::new(from, header.connection);
        connection.receive(header, &Packet::FollowerInfo(accepted));
        if leading.epoch > 0 {
            connection.send(leading.epoch, Packet::LeaderInfo, cx.written(), cx);
        }
        leading.learners.retain(|learner| learner.connection.peer != from);
        leading.learners.push(Learner {
            connection,
            stage: Stage::Connected(accepted),
            has_promised: known.is_some_and(|(_, has_promised)| has_promised),
            heard_us: cx.now_us(),
        });
        self.choose_epoch(cx);
    }

    /// LeaderProcessCEPOCH, case 1.1: "Leader waits for receiving FOLLOWERINFO from a quorum
    /// including itself, and chooses a new epoch e'", one above the highest that they have
    /// accepted. The epoch is on disk before it is announced, so this server never proposes it
    /// twice.
    fn choose_epoch(&mut self, cx: &mut Context) {
        let Role::Leading(leading) = &self.role else { return };
        if leading.epoch > 0 || !is_quorum(leading.learners.len() + 1, cx) {
            return;
        }
        let accepted =
            |it: &Learner| if let Stage::Connected(epoch) = it.stage { epoch } else { 0 };
        let epoch =
            leading.learners.iter().map(accepted).fold(self.log.accepted_epoch, u64::max) + 1;
        let write = self.write(Record::AcceptedEpoch(epoch), cx);
        cx.event(Event::NewEpoch).epoch(epoch).emit();
        let Role::Leading(leading) = &mut self.role else { return };
        (leading.epoch, leading.next) = (epoch, Zxid { epoch, counter: 1 });
        for learner in &mut leading.learners {
            learner.connection.send(epoch, Packet::LeaderInfo, write, cx);
        }
        self.reset_timeout(cx);
        self.finish_discovery(cx);
    }

    /// LeaderProcessACKEPOCH. The specification's leader adopts the most recent history in the
    /// quorum. This one makes the comparison of `Leader.waitForEpochAck`, and gives up unless its
    /// own history is the most recent.
    fn on_ack_epoch(&mut self, from: NodeId, current: Option<u64>, last: Zxid, cx: &mut Context) {
        let own = self.recency(self.log.current_epoch, self.log.last_zxid());
        let is_ahead = current.is_some_and(|epoch| self.recency(epoch, last) > own);
        let Role::Leading(leading) = &mut self.role else { return };
        if is_ahead && leading.phase == Phase::Discovery {
            return self.look_for_leader(cx);
        }
        let Some(learner) = leading.learner(from) else { return };
        learner.stage = Stage::Discovered(last);
        learner.has_promised |= current.is_some();
        self.finish_discovery(cx);
        self.synchronise_followers(cx);
    }

    /// LeaderProcessACKEPOCH, case 2.1: a majority has promised, so no earlier leader can commit
    /// anything new. The leader's history becomes the initial history of its epoch.
    fn finish_discovery(&mut self, cx: &mut Context) {
        let Role::Leading(leading) = &mut self.role else { return };
        let promises = leading.learners.iter().filter(|it| it.has_promised).count() + 1;
        if leading.phase == Phase::Discovery && is_quorum(promises, cx) {
            leading.phase = Phase::Synchronisation;
            let record = Record::NewLeader(leading.epoch, None);
            self.write_own(record, cx);
            self.reset_timeout(cx);
        }
    }

    /// LeaderProcessACKEPOCH, cases 1 and 2.1: each follower gets the leader's whole history,
    /// including outstanding proposals, and then NEWLEADER.
    fn synchronise_followers(&mut self, cx: &mut Context) {
        let Role::Leading(leading) = &mut self.role else { return };
        if leading.phase == Phase::Discovery {
            return;
        }
        for learner in &mut leading.learners {
            let Stage::Discovered(last) = learner.stage else { continue };
            let transfer = self.log.transfer_for(last);
            let event = match transfer {
                Transfer::Diff(..) => Event::Diff,
                Transfer::Trunc(..) => Event::Trunc,
                Transfer::Snap(..) => Event::Snap,
            };
            let count = transfer.txns().len() as u64;
            cx.event(event).peer(learner.connection.peer).epoch(leading.epoch).index(count).emit();
            let mut packets = [Packet::Transfer(transfer), Packet::NewLeader];
            if !self.config.rules.is_on(Rule::HistoryBeforeNewLeader) {
                packets.reverse();
            }
            for packet in packets {
                learner.connection.send(leading.epoch, packet, WriteId::NONE, cx);
            }
            learner.stage = Stage::Syncing(self.log.last_zxid());
        }
    }

    /// LeaderProcessACKLD: the acknowledgement covers the whole history that the follower was
    /// sent. During broadcast (case 2) the follower gets UPTODATE at once.
    fn on_ack_leader(&mut self, from: NodeId, cx: &mut Context) {
        let Role::Leading(leading) = &mut self.role else { return };
        let (epoch, phase) = (leading.epoch, leading.phase);
        let Some(learner) = leading.learner(from) else { return };
        let Stage::Syncing(sent) = learner.stage else { return };
        learner.stage = Stage::Synced(sent);
        if phase == Phase::Broadcast {
            learner.connection.send(epoch, Packet::UpToDate(self.database.zxid), WriteId::NONE, cx);
        }
        self.establish(cx);
        self.commit(cx);
    }

    /// LeaderProcessACKLD, case 1.1: "Leader waits for receiving ACKLD from a quorum including
    /// itself, and broadcasts COMMITLD and turns to BROADCAST." It delivers the initial history
    /// before it proposes anything, which gives primary integrity.
    fn establish(&mut self, cx: &mut Context) {
        let Role::Leading(leading) = &mut self.role else { return };
        let has_quorum = leading.own_ack.is_some() && is_quorum(leading.acks().count(), cx);
        if leading.phase != Phase::Synchronisation || !has_quorum {
            return;
        }
        leading.phase = Phase::Broadcast;
        let last = self.log.last_zxid();
        for learner in &mut leading.learners {
            if matches!(learner.stage, Stage::Synced(_)) {
                learner.connection.send(leading.epoch, Packet::UpToDate(last), WriteId::NONE, cx);
                // It has had nothing to answer while it waited, so its timeout starts now.
                learner.heard_us = cx.now_us();
            }
        }
        cx.event(Event::Leader).epoch(leading.epoch).emit();
        cx.cancel_timer(Timer::Election);
        cx.set_timer(Timer::Heartbeat, self.config.heartbeat_us);
        self.deliver_up_to(last, cx);
    }

    /// LeaderProcessRequest and LeaderBroadcastPROPOSE: the change gets the next zxid and is
    /// proposed without waiting for earlier proposals. As in `Leader.propose`, a counter with all
    /// its bits set forces an election, and with it a new epoch.
    pub(super) fn propose(&mut self, change: Change, cx: &mut Context) {
        let Role::Leading(leading) = &mut self.role else { return };
        if !cx.ensure(leading.phase == Phase::Broadcast, "only an established leader proposes") {
            return;
        }
        let zxid = leading.next;
        leading.next.counter += 1;
        if leading.next.counter == 1 << self.config.counter_bits {
            cx.event(Event::Rollover).epoch(leading.epoch).emit();
            if self.config.rules.is_on(Rule::NewEpochOnRollover) {
                return self.look_for_leader(cx);
            }
            leading.next = Zxid { epoch: zxid.epoch + 1, counter: 0 };
        }
        let txn = Rc::new(Txn { zxid, change });
        cx.event(Event::Propose).epoch(zxid.epoch).index(zxid.counter).emit();
        leading.broadcast(&Packet::Proposal(txn.clone()), cx);
        self.write_own(Record::Txn(txn), cx);
    }

    /// Writes a record that the leader acknowledges to itself once it is on disk.
    fn write_own(&mut self, record: Record, cx: &mut Context) {
        let write = self.write(record, cx);
        if let Role::Leading(leading) = &mut self.role {
            leading.unsynced.push((write, self.log.last_zxid()));
        }
    }

    pub(super) fn acknowledge_own_writes(&mut self, upto: WriteId, cx: &mut Context) {
        let Role::Leading(leading) = &mut self.role else { return };
        let synced = leading.unsynced.iter().take_while(|(write, _)| *write <= upto).count();
        let last = leading.unsynced.drain(..synced).next_back();
        leading.own_ack = last.map(|(_, zxid)| zxid).or(leading.own_ack);
        self.establish(cx);
        self.commit(cx);
    }

    /// LeaderProcessACK: "Leader Keeps a count of acks for a particular proposal, and try to commit
    /// the proposal." Acknowledgements arrive in order, so each one covers all earlier proposals.
    fn on_ack(&mut self, from: NodeId, zxid: Zxid, cx: &mut Context) {
        let Role::Leading(leading) = &mut self.role else { return };
        if let Some(Learner { stage: Stage::Synced(acked), .. }) = leading.learner(from) {
            *acked = zxid;
            self.commit(cx);
        }
    }

    /// LeaderTryToCommit: a proposal is committed when a majority has acknowledged it and all
    /// earlier ones are committed.
    fn commit(&mut self, cx: &mut Context) {
        while let Role::Leading(leading) = &mut self.role
            && leading.phase == Phase::Broadcast
            && let Some(zxid) = self.log.get(self.database.index + 1).map(|txn| txn.zxid)
            && is_quorum(leading.acks().filter(|acked| *acked >= zxid).count(), cx)
        {
            cx.event(Event::Commit).epoch(zxid.epoch).index(zxid.counter).emit();
            leading.broadcast(&Packet::Commit(zxid), cx);
            self.deliver_up_to(zxid, cx);
        }
    }

    /// Timeout: the leader closes the connections of silent followers, and returns to the election
    /// if the rest are not a majority. Otherwise it pings them.
    pub(super) fn on_heartbeat(&mut self, cx: &mut Context) {
        let Role::Leading(leading) = &mut self.role else { return };
        for learner in &mut leading.learners {
            let timeouts = if matches!(learner.stage, Stage::Synced(_)) { 1 } else { 2 };
            if cx.now_us() > learner.heard_us + timeouts * self.config.election_us.1 {
                learner.stage = Stage::Closed;
            }
        }
        if !is_quorum(leading.acks().count(), cx) {
            return self.look_for_leader(cx);
        }
        leading.broadcast(&Packet::Ping, cx);
        cx.set_timer(Timer::Heartbeat, self.config.heartbeat_us);
    }
}
