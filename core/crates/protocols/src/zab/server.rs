//! A Zab server: its state, recovery from disk, delivery and clients.
//!
//! Each handler names what it implements: an action of `Zab.tla`, such as LeaderProcessACK, or a
//! method of ZooKeeper, such as `Leader.waitForEpochAck`.

mod election;
mod follower;
mod leader;

use super::database::{Change, Database, Txn, Zxid};
use super::declare::{Event, State};
use super::log::{Log, Record};
use super::message::{Header, Message, Packet, Vote};
use super::{Config, Node, Timer};
use crate::kit::*;
use crate::machine::Command;
use election::Looking;
use follower::Following;
use leader::Leading;

type Context<'a> = crate::kit::Context<'a, Node>;

/// The phases that follow an election.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Phase {
    Discovery,
    Synchronisation,
    Broadcast,
}

#[derive(Clone, Debug, Hash)]
enum Role {
    Looking(Looking),
    Following(Following),
    Leading(Leading),
    /// It has left its role, and stays out of the election because of its disk.
    Blocked,
}

#[derive(Clone, Debug, Hash)]
pub struct Server {
    config: Rc<Config>,
    /// Everything that it has written. It changes only through `write`.
    pub(super) log: Log,
    /// The positions of the history that are not yet on disk: each record with the first position
    /// that it changes.
    unsynced: Vec<(WriteId, u64)>,
    /// The latest record with an epoch and when it was written, until it is on disk.
    epoch_write: Option<(WriteId, u64)>,
    /// The last such record took longer than the shortest election timeout.
    is_disk_slow: bool,
    /// It reflects at least the log's snapshot, and at most the whole log.
    pub database: Database,
    role: Role,
    /// The election round, ZooKeeper's logical clock. It is not an epoch and is not stored.
    round: u64,
    /// Its vote, which names its leader once the election is over.
    pub(super) vote: Vote,
    /// The identifier of its latest connection to a leader.
    last_connection: u64,
    /// The commands that clients sent to this server and that await delivery, one for each client.
    waiting: Vec<RequestId>,
}

impl Actor<Node> for Server {
    /// Restart: the epochs and the history survive. The server does not know how much of its log
    /// is committed, so it delivers none of it until a leader says so.
    fn boot(config: &Rc<Config>, disk: Disk<Record>, cx: &mut Context) -> Result<Self, BootError> {
        let mut log = Log::default();
        replay(disk, |record, _| log.apply(record))?;
        let mut server = Server {
            config: config.clone(),
            database: Database::clone(&log.snapshot),
            vote: Vote { epoch: log.current_epoch, zxid: log.last_zxid(), leader: cx.id() },
            log,
            unsynced: Vec::new(),
            epoch_write: None,
            is_disk_slow: false,
            role: Role::Looking(Looking::new(cx.servers())),
            round: 0,
            last_connection: 0,
            waiting: Vec::new(),
        };
        server.look_for_leader(cx);
        Ok(server)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context) {
        self.snapshot_if_due(cx);
        match message {
            Message::Vote(notification) => self.on_notification(from, *notification, cx),
            Message::Quorum(header, packet) => self.on_packet(from, *header, packet, cx),
            Message::Request(id, command) => self.on_client(*id, command, cx),
            Message::Reply(..) => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        self.snapshot_if_due(cx);
        match timer {
            Timer::Election => self.on_timeout(cx),
            Timer::Finalize => self.on_finalize(cx),
            Timer::Heartbeat => self.on_heartbeat(cx),
            Timer::Retry => {}
        }
    }

    fn on_synced(&mut self, upto: WriteId, cx: &mut Context) {
        self.unsynced.retain(|(write, _)| *write > upto);
        if let Some((_, since_us)) = self.epoch_write.take_if(|(write, _)| *write <= upto) {
            self.is_disk_slow = cx.now_us() - since_us > self.config.election_us.0;
            if matches!(self.role, Role::Blocked) {
                self.schedule_return(cx);
            }
        }
        self.acknowledge_own_writes(upto, cx);
    }

    fn status(&self) -> NodeStatus {
        let state = match (&self.role, self.is_serving()) {
            (Role::Looking(_), _) => State::Looking,
            (Role::Blocked, _) => State::Blocked,
            (Role::Following(_), false) => State::Joining,
            (Role::Following(_), true) => State::Follower,
            (Role::Leading(_), false) => State::Prospective,
            (Role::Leading(_), true) => State::Leader,
        };
        state.in_epoch(self.log.current_epoch)
    }

    fn summary(&self) -> Inspection<Timer> {
        let arc = (!self.is_leader()).then_some(Timer::Election);
        Inspection { arc, ..Inspection::showing(self.database.values.short()) }
    }

    fn inspect(&self) -> Inspection<Timer> {
        let mut inspection = self
            .summary()
            .field("phase", self.phase_name())
            .field("vote", server_name(self.vote.leader))
            .field("accepted", self.log.accepted_epoch)
            .field("epoch", self.log.current_epoch)
            .field("zxid", self.log.last_zxid())
            .field("logged", self.log.last_index())
            .field("applied", self.database.index)
            .field("snapshot", self.log.snapshot.index);
        inspection.fields.extend(self.database.values.entries());
        inspection
    }

    fn stored_value(&self, key: &str) -> Option<Text> {
        self.database.values.get(key).cloned()
    }

    fn share_with(&mut self, earlier: &Self) {
        self.log.txns.share(&earlier.log.txns);
    }

    fn heap_size(&self, later: Option<&Self>) -> usize {
        let txns = self.log.txns.weight(later.map(|it| &it.log.txns), |txn| txn.change.bytes());
        txns + self.database.values.weight()
    }
}

impl Server {
    /// Its phase, unless it is in an election.
    pub(super) fn phase(&self) -> Option<Phase> {
        match &self.role {
            Role::Looking(_) | Role::Blocked => None,
            Role::Following(following) => Some(following.phase),
            Role::Leading(leading) => Some(leading.phase),
        }
    }

    pub(super) fn phase_name(&self) -> &'static str {
        match self.phase() {
            None if matches!(self.role, Role::Blocked) => "blocked",
            None => "election",
            Some(Phase::Discovery) => "discovery",
            Some(Phase::Synchronisation) => "synchronisation",
            Some(Phase::Broadcast) => "broadcast",
        }
    }

    /// Only a server in the broadcast phase serves clients.
    pub fn is_serving(&self) -> bool {
        self.phase() == Some(Phase::Broadcast)
    }

    /// Whether it has won an election, even if its epoch is not yet established.
    pub(super) fn is_elected(&self) -> bool {
        matches!(self.role, Role::Leading(_))
    }

    /// Whether it is the leader of an established epoch.
    pub fn is_leader(&self) -> bool {
        self.is_elected() && self.is_serving()
    }

    /// Its leader, while it is serving.
    pub fn leader(&self) -> Option<NodeId> {
        self.is_serving().then_some(self.vote.leader)
    }

    /// The transaction that it has delivered at this position, unless it has been discarded.
    pub fn delivered(&self, index: u64) -> Option<&Txn> {
        self.log.get(index).filter(|_| index <= self.database.index).map(|txn| &**txn)
    }

    pub(super) fn is_on_disk(&self, index: u64) -> bool {
        self.unsynced.iter().all(|(_, first)| index < *first)
    }

    fn write(&mut self, record: Record, cx: &mut Context) -> WriteId {
        self.log.apply(&record);
        let added = match &record {
            Record::Txn(_) => 1,
            Record::NewLeader(_, Some(transfer)) => transfer.txns().len() as u64,
            _ => 0,
        };
        let has_epoch = matches!(record, Record::AcceptedEpoch(_) | Record::NewLeader(..));
        let write = cx.write(record);
        if has_epoch {
            self.epoch_write = Some((write, cx.now_us()));
        }
        if added > 0 {
            self.unsynced.push((write, self.log.last_index() + 1 - added));
        }
        write
    }

    fn snapshot_if_due(&mut self, cx: &mut Context) {
        let every = self.config.snapshot_every;
        if every > 0 && self.database.index >= self.log.snapshot.index + every {
            let earlier = cx.written();
            let checkpoint = Record::Checkpoint(Rc::new(self.log.compacted(&self.database)));
            let write = self.write(checkpoint, cx);
            cx.compact(earlier, write);
            cx.event(Event::Snapshot)
                .epoch(self.log.current_epoch)
                .index(self.database.index)
                .emit();
        }
    }

    fn on_packet(&mut self, from: NodeId, header: Header, packet: &Packet, cx: &mut Context) {
        match &mut self.role {
            Role::Looking(looking) => looking.remember_caller(from, header, packet),
            Role::Following(_) => self.receive_from_leader(from, header, packet, cx),
            Role::Leading(_) => self.receive_from_follower(from, header, packet, cx),
            Role::Blocked => {}
        }
    }

    /// Timeout: a follower whose leader is silent returns to the election, and so does a
    /// prospective leader that cannot complete a phase. A voter repeats its vote.
    fn on_timeout(&mut self, cx: &mut Context) {
        match self.role {
            Role::Looking(_) => self.send_notifications(cx),
            Role::Following(_) | Role::Leading(_) | Role::Blocked => self.look_for_leader(cx),
        }
    }

    /// Recovery has a longer limit than broadcast, like ZooKeeper's `initLimit` and `syncLimit`.
    fn reset_timeout(&self, cx: &mut Context) {
        let (low_us, high_us) = self.config.election_us;
        let is_recovering = self.phase().is_some() && !self.is_serving();
        let timeout_us = cx.random(low_us, high_us) * if is_recovering { 2 } else { 1 };
        cx.set_timer(Timer::Election, timeout_us);
    }

    /// A read is answered from this server's database, however far behind it is. A write is
    /// answered when this server delivers it.
    fn on_client(&mut self, id: RequestId, command: &Command, cx: &mut Context) {
        let reply = match command {
            _ if !self.is_serving() => ClientReply::Elsewhere(None),
            Command::Get(_) if !self.config.syncs_reads => {
                cx.event(Event::LocalRead)
                    .epoch(self.log.current_epoch)
                    .index(self.database.index)
                    .emit();
                cx.read_at(self.database.index, id);
                ClientReply::Result(self.database.values.apply(command))
            }
            _ => {
                self.waiting.retain(|it| it.client != id.client || it.number > id.number);
                if self.waiting.iter().all(|it| it.client != id.client) {
                    self.waiting.push(id);
                    self.submit(Change::Store(id, command.clone()), cx);
                }
                return;
            }
        };
        cx.send(id.client, Message::Reply(id, reply), WriteId::NONE);
    }

    /// Asks for a change to be broadcast. Either this server delivers it, or it stops serving.
    pub fn submit(&mut self, change: Change, cx: &mut Context) {
        if self.is_leader() {
            self.propose(change, cx);
        } else if self.is_serving() {
            self.send_to_leader(Packet::Forward(change), WriteId::NONE, cx);
        }
    }

    /// Delivers the log, in order and without gaps, up to a committed zxid.
    fn deliver_up_to(&mut self, committed: Zxid, cx: &mut Context) {
        while let Some(txn) = self.log.get(self.database.index + 1)
            && txn.zxid <= committed
        {
            self.database.apply(txn);
            let request = txn.change.request();
            cx.applied(self.database.index, request);
            let Some(id) = request.filter(|id| self.waiting.contains(id)) else { continue };
            self.waiting.retain(|waiting| *waiting != id);
            if let Some(answer) = self.database.answer(id) {
                let reply = Message::Reply(id, ClientReply::Result(answer.clone()));
                cx.send(id.client, reply, WriteId::NONE);
            }
        }
    }
}

fn is_quorum(count: usize, cx: &Context) -> bool {
    count >= usize::from(majority(cx.servers()))
}
