//! Fast leader election, after ZooKeeper's `FastLeaderElection`. It looks for the server with the
//! most recent history in a majority. Safety does not depend on it: discovery checks the result.

use super::{Context, Role, Server, is_quorum};
use crate::kit::*;
use crate::zab::declare::Event;
use crate::zab::message::{Header, Message, Notification, Packet, PeerState, Vote};
use crate::zab::rules::Rule;
use crate::zab::{Timer, Zxid};
use alloc::vec;

/// For how many of the longest election timeouts a server with a slow disk stays away.
const SLOW_DISK_TIMEOUTS: u64 = 4;

#[derive(Clone, Debug, Hash)]
pub struct Looking {
    /// Each server's latest vote in this round: ZooKeeper's `recvset`.
    votes: Vec<Option<Vote>>,
    /// The latest word from each server that has left the election: `outofelection`.
    decided: Vec<Option<Notification>>,
    /// A majority shares its vote, and it is waiting for a better one.
    is_finalizing: bool,
    /// The latest FOLLOWERINFO of each server that finished the election before this one.
    callers: Vec<Option<(Header, u64)>>,
}

impl Looking {
    pub fn new(servers: u16) -> Looking {
        let servers = usize::from(servers);
        Looking {
            votes: vec![None; servers],
            decided: vec![None; servers],
            is_finalizing: false,
            callers: vec![None; servers],
        }
    }

    /// Keeps a connection attempt until the election ends, as a listening socket would.
    pub fn remember_caller(&mut self, from: NodeId, header: Header, packet: &Packet) {
        let caller = &mut self.callers[from.index()];
        if let Packet::FollowerInfo(accepted_epoch) = packet
            && caller.is_none_or(|(known, _)| known.connection < header.connection)
        {
            *caller = Some((header, *accepted_epoch));
        }
    }

    fn count(&self, vote: Vote) -> usize {
        self.votes.iter().filter(|it| **it == Some(vote)).count()
    }
}

impl Server {
    /// `lookForLeader`: the server leaves its role, starts the next round and votes for itself.
    ///
    /// ZooKeeper writes an epoch synchronously, in the thread that also runs the election. So a
    /// server whose disk hangs stays out of the election, and cannot win it again and again.
    pub(super) fn look_for_leader(&mut self, cx: &mut Context) {
        if self.is_elected() {
            cx.event(Event::StepDown).epoch(self.log.current_epoch).emit();
            cx.cancel_timer(Timer::Heartbeat);
        }
        self.waiting.clear();
        if self.epoch_write.is_some() || self.is_elected() && self.is_disk_slow {
            self.role = Role::Blocked;
            self.schedule_return(cx);
            return cx.event(Event::Blocked).epoch(self.log.accepted_epoch).emit();
        }
        self.role = Role::Looking(Looking::new(cx.servers()));
        self.round += 1;
        cx.event(Event::Election).epoch(self.log.current_epoch).emit();
        self.cast(self.own_vote(cx), cx);
        self.count_votes(cx);
    }

    /// A blocked server returns once its epoch is on disk. If that took long, it first leaves the
    /// others time to give up on it and to elect another leader, or it would just win again.
    pub(super) fn schedule_return(&self, cx: &mut Context) {
        match self.epoch_write {
            Some(_) => cx.cancel_timer(Timer::Election),
            None if self.is_disk_slow => {
                cx.set_timer(Timer::Election, SLOW_DISK_TIMEOUTS * self.config.election_us.1);
            }
            None => cx.set_timer(Timer::Election, 0),
        }
    }

    fn own_vote(&self, cx: &Context) -> Vote {
        Vote { epoch: self.log.current_epoch, zxid: self.log.last_zxid(), leader: cx.id() }
    }

    /// How recent a history is. The current epoch comes first, because a server that missed an
    /// epoch may still hold proposals which that epoch discarded.
    pub(super) fn recency(&self, current_epoch: u64, last: Zxid) -> (u64, Zxid) {
        (if self.config.rules.is_on(Rule::CompareEpochs) { current_epoch } else { 0 }, last)
    }

    /// `totalOrderPredicate`: the higher epoch wins, then the higher zxid, then the higher server.
    fn is_better(&self, new: Vote, old: Vote) -> bool {
        let rank = |vote: Vote| (self.recency(vote.epoch, vote.zxid), vote.leader);
        rank(new) > rank(old)
    }

    /// `updateProposal`, followed by `sendNotifications`.
    fn cast(&mut self, vote: Vote, cx: &mut Context) {
        let Role::Looking(looking) = &mut self.role else { return };
        looking.votes[cx.id().index()] = Some(vote);
        looking.is_finalizing = false;
        cx.cancel_timer(Timer::Finalize);
        self.vote = vote;
        if vote.leader != cx.id() {
            cx.event(Event::Vote).peer(vote.leader).epoch(self.log.current_epoch).emit();
        }
        self.send_notifications(cx);
    }

    pub(super) fn send_notifications(&self, cx: &mut Context) {
        for peer in cx.peers() {
            self.notify(peer, cx);
        }
        self.reset_timeout(cx);
    }

    fn notify(&self, peer: NodeId, cx: &mut Context) {
        let state = match self.role {
            Role::Looking(_) => PeerState::Looking,
            Role::Following(_) => PeerState::Following,
            Role::Leading(_) => PeerState::Leading,
            Role::Blocked => return,
        };
        let notification = Notification { vote: self.vote, round: self.round, state };
        cx.send(peer, Message::Vote(notification), WriteId::NONE);
    }

    /// `WorkerReceiver`: a server that has a leader, or is in a later round, tells the voter so.
    pub(super) fn on_notification(&mut self, from: NodeId, it: Notification, cx: &mut Context) {
        let is_looking = matches!(self.role, Role::Looking(_));
        match it.state {
            PeerState::Looking if !is_looking || it.round < self.round => self.notify(from, cx),
            PeerState::Looking => self.on_vote(from, it, cx),
            PeerState::Following | PeerState::Leading => self.on_decided_peer(from, it, cx),
        }
    }

    /// `lookForLeader`, case LOOKING: a later round discards the votes so far, and within a round
    /// a server adopts any vote that is better than its own.
    fn on_vote(&mut self, from: NodeId, it: Notification, cx: &mut Context) {
        let Role::Looking(looking) = &mut self.role else { return };
        let is_new_round = it.round > self.round;
        if is_new_round {
            self.round = it.round;
            looking.votes.fill(None);
        }
        looking.votes[from.index()] = Some(it.vote);
        looking.decided[from.index()] = None;
        let own = if is_new_round { self.own_vote(cx) } else { self.vote };
        if self.is_better(it.vote, own) {
            self.cast(it.vote, cx);
        } else if is_new_round {
            self.cast(own, cx);
        }
        self.count_votes(cx);
    }

    /// Once a majority shares its vote, the server waits `finalizeWait` for a better one.
    fn count_votes(&mut self, cx: &mut Context) {
        let Role::Looking(looking) = &mut self.role else { return };
        if !looking.is_finalizing && is_quorum(looking.count(self.vote), cx) {
            looking.is_finalizing = true;
            cx.set_timer(Timer::Finalize, self.config.finalize_us);
        }
    }

    /// No better vote has arrived, so the election is over for this server.
    pub(super) fn on_finalize(&mut self, cx: &mut Context) {
        if matches!(&self.role, Role::Looking(looking) if looking.is_finalizing) {
            self.leave_election(cx);
        }
    }

    /// `lookForLeader`, cases FOLLOWING and LEADING: a server joins a leader that has a majority,
    /// either in this round or among the servers that have left the election. By `checkLeader`,
    /// the leader itself must say that it leads, or be this server in this round.
    fn on_decided_peer(&mut self, from: NodeId, it: Notification, cx: &mut Context) {
        let Role::Looking(looking) = &mut self.role else { return };
        let (leader, is_same_round) = (it.vote.leader, it.round == self.round);
        looking.decided[from.index()] = Some(it);
        if is_same_round {
            looking.votes[from.index()] = Some(it.vote);
        }
        let supporters = looking.decided.iter().flatten().filter(|it| it.vote.leader == leader);
        let has_majority = is_quorum(supporters.count(), cx)
            || is_same_round && is_quorum(looking.count(it.vote), cx);
        let is_confirmed = if leader == cx.id() {
            is_same_round
        } else {
            looking.decided[leader.index()].is_some_and(|it| it.state == PeerState::Leading)
        };
        if has_majority && is_confirmed {
            (self.round, self.vote) = (it.round, it.vote);
            self.leave_election(cx);
        }
    }

    fn leave_election(&mut self, cx: &mut Context) {
        let Role::Looking(looking) = &mut self.role else { return };
        cx.cancel_timer(Timer::Finalize);
        if self.vote.leader != cx.id() {
            return self.follow(cx);
        }
        let callers = core::mem::take(&mut looking.callers);
        self.lead(cx);
        for (from, caller) in (0..).map(NodeId).zip(callers) {
            if let Some((header, accepted_epoch)) = caller {
                self.receive_from_follower(from, header, &Packet::FollowerInfo(accepted_epoch), cx);
            }
        }
    }
}
