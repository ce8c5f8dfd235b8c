//! Log replication (§5.3) and commitment (§5.4.2), on both the leader and the follower.

use super::read::Reads;
use super::{Context, Progress, Role, Server};
use crate::kit::Emit;
use crate::kit::client::ClientReply;
use crate::machine::Replicated;
use crate::process::{NodeId, RequestId, WriteId};
use crate::raft::configuration::Ahead;
use crate::raft::message::{
    AppendEntries, Appended, Content, Entries, Entry, Later, Message, Outcome, Record,
};
use crate::raft::{Config, Event, ReadMode, Rule, Timer};
use crate::renaming::PerNode;

impl<M: Replicated> Server<M> {
    // ---- Leaders (§5.2, §5.3) ----

    /// Takes over as leader after winning a majority of the votes (§5.2).
    pub(super) fn become_leader(&mut self, cx: &mut Context<M>) {
        cx.ensure(matches!(self.role, Role::Candidate { .. }), "raft.only_candidate_is_elected");
        cx.ensure(self.voted_for == Some(cx.id()), "raft.leader_voted_for_itself");
        if !self.config.rules.is_on(Rule::LeaderAppendOnly)
            && self.log.last_index() > self.commit_index
        {
            self.truncate_log(self.commit_index + 1);
            cx.write(Record::Truncate(self.commit_index + 1));
        }
        // "nextIndex[] initialized to leader last log index + 1, matchIndex[] to 0" (figure 2).
        let initial = self.initial_progress(cx);
        self.role = Role::Leader(PerNode(alloc::vec![initial; usize::from(cx.servers())]));
        self.leader = Some(cx.id());
        cx.cancel_timer(Timer::Election);
        cx.event(Event::Leader).epoch(self.current_term).index(self.log.last_index()).emit();
        if self.config.check_quorum {
            cx.set_timer(Timer::Quorum, self.config.election_us.1);
        }
        if self.needs_no_op() {
            self.append_entry(Content::Nothing, cx);
            *self.reads = Reads::of_term(self.log.last_index());
        }
        // "Upon election: send initial empty AppendEntries RPCs (heartbeat) to each server".
        self.send_heartbeats(cx);
        self.update_own_match_index(cx);
    }

    /// The progress of a server that has not responded yet. Probing starts at the end of the log.
    pub(super) fn initial_progress(&self, cx: &Context<M>) -> Progress<M> {
        Progress {
            next: self.log.last_index() + 1,
            matched: 0,
            probing: true,
            sent_us: 0,
            heard_us: cx.now_us(),
            round: 0,
            snapshot: None,
        }
    }

    /// "Repeat during idle periods to prevent election timeouts" (§5.2).
    pub(super) fn send_heartbeats(&mut self, cx: &mut Context<M>) {
        cx.set_timer(Timer::Heartbeat, self.config.heartbeat_us);
        if self.config.reads == ReadMode::Lease {
            self.begin_round(cx);
        }
        let (now_us, resend_us) = (cx.now_us(), 2 * self.config.heartbeat_us);
        for peer in self.peers(cx) {
            let Role::Leader(all) = &mut self.role else { return };
            let progress = &mut all[peer.index()];
            if progress.snapshot.is_some() && now_us - progress.sent_us >= resend_us {
                self.send_snapshot(peer, cx);
                continue;
            }
            let has_unacked = progress.next > progress.matched + 1;
            if has_unacked && !progress.probing && now_us - progress.sent_us >= resend_us {
                // The entries or their acknowledgement may have been lost, and "the leader retries
                // AppendEntries RPCs indefinitely" (§5.3).
                progress.next = progress.matched + 1;
            }
            let probing = progress.probing && progress.snapshot.is_none();
            if probing
                || (has_unacked && progress.next == progress.matched + 1 && !progress.probing)
            {
                self.send_entries(peer, cx);
            } else {
                let matched = progress.matched;
                self.send_heartbeat(peer, matched, cx);
            }
        }
        self.count_rounds(cx);
        self.give_up_change(cx);
    }

    /// Sends an AppendEntries with no entries. If `prev_index` has been compacted, its term is
    /// unknown, so index 0 is sent instead.
    pub(super) fn send_heartbeat(&mut self, peer: NodeId, prev_index: u64, cx: &mut Context<M>) {
        let known = Some(prev_index).filter(|&index| index >= self.log.base());
        self.send_append(peer, known.unwrap_or(0), Entries::default(), cx);
    }

    /// "If last log index >= nextIndex for a follower: send AppendEntries RPC with log entries
    /// starting at nextIndex" (§5.3). Sends one batch, within the follower's in-flight limit
    /// (dissertation §10.2.2).
    pub(super) fn send_entries(&mut self, peer: NodeId, cx: &mut Context<M>) {
        let Role::Leader(all) = &mut self.role else { return };
        let progress = &mut all[peer.index()];
        if !cx.ensure(progress.matched < progress.next, "raft.match_index_is_below_next_index") {
            return;
        }
        if progress.next <= self.log.base() {
            self.send_snapshot(peer, cx);
            return;
        }
        let prev_index = progress.next - 1;
        let room = self.config.in_flight.saturating_sub(progress.in_flight());
        let room = if progress.probing { u64::MAX } else { room };
        let entries = self.log.slice(progress.next, self.config.batch.min(room) as usize);
        progress.sent_us = cx.now_us();
        if !progress.probing {
            progress.next += entries.len() as u64;
        }
        self.send_append(peer, prev_index, entries, cx);
    }

    /// Sends an AppendEntries (figure 2). It does not wait for the leader's own copy of the entries
    /// to be synced (dissertation §10.2.1).
    fn send_append(
        &mut self,
        peer: NodeId,
        prev_index: u64,
        entries: Entries<M>,
        cx: &mut Context<M>,
    ) {
        let append = AppendEntries {
            term: self.current_term,
            prev_index,
            prev_term: self.log.term_at(prev_index).unwrap_or(0),
            entries,
            commit: self.commit_index,
            round: Later(self.reads.round()),
        };
        cx.send(peer, Message::AppendEntries(append), self.after(self.state_write));
    }

    /// "If command received from client: append entry to local log, respond after entry
    /// applied to state machine" (§5.3).
    pub(super) fn on_client(&mut self, id: RequestId, command: &M::Command, cx: &mut Context<M>) {
        if !matches!(self.role, Role::Leader(_)) {
            let redirect = ClientReply::Elsewhere(self.leader.filter(|&leader| leader != cx.id()));
            cx.send(id.client, Message::Reply(id, redirect), WriteId::NONE);
            return;
        }
        if self.config.rules.is_on(Rule::Deduplicate)
            && let Some((last, answer)) = self.sessions.get(&id.client)
            && id.number <= *last
        {
            if id.number == *last {
                let reply = Message::Reply(id, ClientReply::Result(answer.clone()));
                cx.send(id.client, reply, WriteId::NONE);
            }
            return;
        }
        if self.config.rules.is_on(Rule::Deduplicate) && self.is_pending(id) {
            return; // a retry of a command that is already in the log
        }
        let reads = self.machine.only_reads(command);
        let bypasses_log =
            self.config.reads != ReadMode::Log || !self.config.rules.is_on(Rule::ReadConfirmed);
        if reads && bypasses_log {
            self.on_read(id, command, cx);
            return;
        }
        if self.transfer_target().is_some() {
            let reply = Message::Reply(id, ClientReply::Elsewhere(None));
            cx.send(id.client, reply, WriteId::NONE);
            return;
        }
        self.append_entry(Content::Command(id.client, id.number, command.clone().into()), cx);
        match self.newest.get_mut(&id.client.0) {
            Some(newest) => *newest = id.number.max(*newest),
            None => _ = self.newest.insert(id.client.0, id.number),
        }
        cx.event(Event::Append).epoch(self.current_term).index(self.log.last_index()).emit();
        self.send_new_entries(cx);
        if !self.config.rules.is_on(Rule::SyncBeforeAck) {
            self.update_own_match_index(cx); // normally this waits for the sync, in `on_durable`
        }
    }

    /// Appends a new entry to the leader's log, and starts writing it to disk.
    pub(super) fn append_entry(&mut self, content: Content<M>, cx: &mut Context<M>) {
        cx.ensure(self.leads() && self.leader == Some(cx.id()), "raft.only_leader_creates_entries");
        let entry = self.log.allot(Entry { term: self.current_term, content });
        self.push(&entry, WriteId(cx.written().0 + 1));
        cx.write(Record::Entry(entry));
    }

    /// Sends new entries to every follower that is ready for them. Followers that are being probed
    /// get them later.
    pub(super) fn send_new_entries(&mut self, cx: &mut Context<M>) {
        let Role::Leader(all) = &self.role else { return };
        if !all.iter().any(|progress| progress.may_send(self.log.last_index(), &self.config)) {
            return; // the entries will go out in a later batch
        }
        for peer in self.peers(cx) {
            let Role::Leader(all) = &self.role else { return };
            if all[peer.index()].may_send(self.log.last_index(), &self.config) {
                self.send_entries(peer, cx);
            }
        }
    }

    /// Whether the request is already in an unapplied entry from this term. If so, the client gets
    /// its reply when that entry is applied.
    fn is_pending(&self, id: RequestId) -> bool {
        if self.newest.get(&id.client.0).is_some_and(|newest| id.number > *newest) {
            return false;
        }
        let unapplied = (self.last_applied + 1..=self.log.last_index()).rev();
        unapplied.filter_map(|index| self.log.get(index)).any(|entry| {
            entry.term == self.current_term && entry.command().is_some_and(|(known, _)| known == id)
        })
    }

    // ---- AppendEntries (§5.3) ----

    /// AppendEntries RPC, receiver implementation.
    pub(super) fn on_append_entries(
        &mut self,
        from: NodeId,
        append: &AppendEntries<M>,
        cx: &mut Context<M>,
    ) {
        let heartbeat = append.entries.is_empty();
        // 1. "Reply false if term < currentTerm" (§5.1).
        if append.term < self.current_term {
            let outcome = refusal(append.prev_index, 0, self.log.last_index() + 1);
            let round = Later(0);
            let appended = Appended { term: self.current_term, outcome, heartbeat, round };
            cx.send(from, Message::Appended(appended), self.after(self.state_write));
            return;
        }
        if !cx.ensure(!matches!(self.role, Role::Leader(_)), "raft.one_leader_per_term") {
            return;
        }
        // "If AppendEntries RPC received from new leader: convert to follower" (§5.2).
        self.become_follower(Some(from), cx);
        self.reset_election_timer(cx);
        self.record_leader_contact(cx);
        if !self.config.rules.is_on(Rule::KeepVote) {
            self.voted_for = None;
        }
        // 2. "Reply false if log doesn't contain an entry at prevLogIndex whose term matches
        //    prevLogTerm" (§5.3).
        let outcome = match self.conflict_before(append) {
            Some(refused) => {
                cx.event(Event::Refuse)
                    .peer(from)
                    .epoch(self.current_term)
                    .index(append.prev_index)
                    .emit();
                refused
            }
            None => {
                self.store(append, cx);
                Outcome::Stored(append.prev_index + append.entries.len() as u64)
            }
        };
        let after = match outcome {
            Outcome::Stored(index) => self.log.write_of(index),
            Outcome::Refused { .. } => WriteId::NONE,
        };
        let round = append.round;
        let appended = Appended { term: self.current_term, outcome, heartbeat, round };
        cx.send(from, Message::Appended(appended), self.after(after));
    }

    /// The consistency check (rule 2). Returns a refusal if the log has no entry at prevLogIndex
    /// with the term prevLogTerm.
    fn conflict_before(&self, append: &AppendEntries<M>) -> Option<Outcome> {
        let prev_index = append.prev_index;
        match self.log.term_at(prev_index) {
            // A compacted entry is committed, so it matches every leader's log.
            None if prev_index < self.log.base() => None,
            None => Some(refusal(prev_index, 0, self.log.last_index() + 1)),
            Some(term)
                if term != append.prev_term && self.config.rules.is_on(Rule::CheckPrevTerm) =>
            {
                // "the follower can include the term of the conflicting entry and the first
                // index it stores for that term" (§5.3).
                let first = self.log.range_of(term).map_or(prev_index, |(first, _)| first);
                Some(refusal(prev_index, term, first))
            }
            Some(_) => None,
        }
    }

    /// Stores the new entries and advances the commit index (rules 3 to 5).
    fn store(&mut self, append: &AppendEntries<M>, cx: &mut Context<M>) {
        let mut index = append.prev_index;
        if !self.config.rules.is_on(Rule::TruncateOnConflict) && !append.entries.is_empty() {
            self.truncate_from(index + 1, cx);
        }
        // 3. "If an existing entry conflicts with a new one (same index but different terms),
        //    delete the existing entry and all that follow it" (§5.3).
        if index < self.log.last_index() {
            index = self.skip_matching_entries(append, cx);
        }
        // 4. "Append any new entries not already in the log".
        while let Some(new) = append.entries.stretch((index - append.prev_index) as usize) {
            self.push_all(&new, WriteId(cx.written().0 + 1));
            cx.write_all(new.shared().map(Record::Entry));
            index += new.count() as u64;
        }
        // 5. "If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last
        //    new entry)".
        let clamp = self.config.rules.is_on(Rule::ClampCommit);
        let known = if clamp { index } else { self.log.last_index() };
        let commit = append.commit.min(known);
        if commit > self.commit_index {
            self.commit_index = commit;
            self.apply_committed(cx);
        }
    }

    /// Skips the entries that the log already has, and truncates it at the first conflict (rule 3).
    /// Returns the last index that matches.
    fn skip_matching_entries(&mut self, append: &AppendEntries<M>, cx: &mut Context<M>) -> u64 {
        let mut index = append.prev_index;
        for entry in append.entries.iter().take((self.log.last_index() - index) as usize) {
            // A compacted entry is committed, so it cannot conflict.
            if self.log.get(index + 1).is_some_and(|existing| existing.term != entry.term) {
                self.truncate_from(index + 1, cx);
                break;
            }
            index += 1;
        }
        index
    }

    fn truncate_from(&mut self, index: u64, cx: &mut Context<M>) {
        let index = index.max(self.log.base() + 1);
        if index <= self.log.last_index() {
            cx.event(Event::Truncate).epoch(self.current_term).index(index).emit();
            self.truncate_log(index);
            cx.write(Record::Truncate(index));
        }
    }

    /// Handles a follower's response to AppendEntries.
    pub(super) fn on_appended(&mut self, from: NodeId, appended: &Appended, cx: &mut Context<M>) {
        let own_term = appended.term == self.current_term;
        if !own_term && self.config.rules.is_on(Rule::OwnTermAcks) {
            return;
        }
        if !self.is_peer(from) {
            return; // no longer a member
        }
        if own_term {
            self.on_round(from, appended.round.0, cx);
        }
        let Role::Leader(all) = &mut self.role else { return };
        let Some(progress) = all.get_mut(from.index()) else { return };
        progress.heard_us = cx.now_us();
        match appended.outcome {
            Outcome::Stored(index) => self.on_stored(from, index, cx),
            // "If AppendEntries fails because of log inconsistency: decrement nextIndex and retry"
            // (§5.3). The follower's hint lets the leader skip a whole term at a time. Follower (f)
            // in figure 7 has the terms 1 1 1 2 2 2 3 3 3 3 3, so the leader probes at indexes 10,
            // 6 and 3 instead of at all eight from 10 down to 3.
            Outcome::Refused { prev_index, conflict_term, conflict_index } => {
                // matchIndex never decreases within a term. A refusal at or below it was either
                // delayed, or comes from a follower that has lost its disk.
                let stale = progress.snapshot.is_some()
                    || prev_index <= progress.matched
                    || (progress.probing && prev_index != progress.next - 1);
                if stale || !own_term {
                    return;
                }
                let shared =
                    if conflict_term > 0 { self.log.range_of(conflict_term) } else { None };
                let next = shared.map_or(conflict_index, |(_, last)| last + 1);
                progress.next = next.min(prev_index.max(1)).max(progress.matched + 1);
                progress.probing = true;
                self.send_entries(from, cx);
            }
        }
    }

    /// Whether a follower has lost entries that it acknowledged to this leader, because its disk
    /// was wiped or lied. That is outside the fault model, and is not repaired until the next term.
    pub(in crate::raft) fn has_lost_acked_entries(&self, id: NodeId, follower: &Server<M>) -> bool {
        let Role::Leader(all) = &self.role else { return false };
        let matched = all.get(id.index()).map_or_default(|progress| progress.matched);
        follower.current_term <= self.current_term && follower.log.last_index() < matched
    }

    /// Sends batches to a follower until its in-flight limit is reached or nothing is ready to send
    /// (pipelining, dissertation §10.2.2).
    fn fill_window(&mut self, peer: NodeId, cx: &mut Context<M>) {
        while let Role::Leader(all) = &self.role
            && all[peer.index()].may_send(self.log.last_index(), &self.config)
        {
            self.send_entries(peer, cx);
        }
    }

    /// "If successful: update nextIndex and matchIndex for follower" (§5.3).
    pub(super) fn on_stored(&mut self, from: NodeId, index: u64, cx: &mut Context<M>) {
        let (base, last_index) = (self.log.base(), self.log.last_index());
        let Role::Leader(all) = &mut self.role else { return };
        let Some(progress) = all.get_mut(from.index()) else { return };
        progress.matched = progress.matched.max(index.min(last_index));
        progress.next = progress.next.max(progress.matched + 1);
        if let Some(sending) = &progress.snapshot {
            // The snapshot is no longer needed once the follower has installed it, or has caught up
            // through entries that were already in flight.
            if progress.matched < base.min(sending.snapshot.last_index) {
                return;
            }
            progress.snapshot = None;
        }
        if core::mem::take(&mut progress.probing) {
            progress.next = progress.matched + 1;
        }
        self.fill_window(from, cx);
        self.advance_commit(cx);
        self.advance_transfer(cx);
        if self.change.is_some() {
            self.advance_change(cx);
        }
    }

    // ---- Commitment (§5.3, §5.4.2) ----

    /// Sets the leader's own matchIndex. As on a follower, only synced entries count.
    pub(super) fn update_own_match_index(&mut self, cx: &mut Context<M>) {
        let sync = self.config.rules.is_on(Rule::SyncBeforeAck);
        let synced = self.log.durable_index(self.durable);
        let matched = if sync { synced } else { self.log.last_index() };
        if let Role::Leader(progress) = &mut self.role {
            progress[cx.id().index()].matched = matched;
            self.advance_commit(cx);
        }
    }

    /// "If there exists an N such that N > commitIndex, a majority of matchIndex[i] >= N, and
    /// log[N].term == currentTerm: set commitIndex = N" (§5.3, §5.4).
    fn advance_commit(&mut self, cx: &mut Context<M>) {
        let Role::Leader(all) = &self.role else { return };
        if self.commit_index == self.log.last_index()
            || !self.ahead.may_suffice(self.min_quorum_size())
        {
            return;
        }
        let matched = |server: NodeId| all[server.index()].matched;
        let index = self.reached_by_quorum(self.commit_index, all.len(), matched);
        // An entry from an earlier term can still be overwritten after a majority has stored it
        // (figure 8), so it commits only together with a later entry from this term.
        let own = self.log.term_at(index) == Some(self.current_term);
        let counts = own || !self.config.rules.is_on(Rule::CommitOwnTerm);
        let index = if counts { index } else { self.commit_index };
        self.ahead = Ahead::counted(all.iter().filter(|it| it.matched > index).count());
        if index > self.commit_index {
            self.commit_index = index;
            cx.event(Event::Commit).epoch(self.current_term).index(index).emit();
            self.apply_committed(cx);
            self.advance_change(cx);
        }
    }
}

impl<M: Replicated> Progress<M> {
    /// The number of entries sent but not acknowledged.
    fn in_flight(&self) -> u64 {
        self.next - 1 - self.matched
    }

    /// Whether to send more entries now. The in-flight limit must leave room, and enough entries
    /// must be waiting to be worth a message (Nagle's algorithm, RFC 896). If nothing is in flight,
    /// one entry is enough.
    fn may_send(&self, last_index: u64, config: &Config) -> bool {
        if self.probing {
            return false;
        }
        let (waiting, in_flight) = ((last_index + 1).saturating_sub(self.next), self.in_flight());
        let min_batch = if in_flight == 0 { 1 } else { config.gather };
        waiting >= min_batch && in_flight < config.in_flight
    }
}

fn refusal(prev_index: u64, conflict_term: u64, conflict_index: u64) -> Outcome {
    Outcome::Refused { prev_index, conflict_term, conflict_index }
}
