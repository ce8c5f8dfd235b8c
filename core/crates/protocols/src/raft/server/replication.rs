//! Log replication (§5.3) and what is committed (§5.4.2): the leader's side, a client's
//! command, the follower's side.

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

    /// A majority has voted for it (§5.2).
    pub(super) fn become_leader(&mut self, cx: &mut Context<M>) {
        if !self.config.rules.is_on(Rule::LeaderAppendOnly)
            && self.log.last_index() > self.commit_index
        {
            self.cut(self.commit_index + 1);
            cx.write(Record::Truncate(self.commit_index + 1));
        }
        // "nextIndex[] initialized to leader last log index + 1, matchIndex[] to 0" (figure 2).
        let unknown = self.unknown_progress(cx);
        self.role = Role::Leader(PerNode(alloc::vec![unknown; usize::from(cx.servers())]));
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
        self.count_own_disk(cx);
    }

    /// Of a server that has not answered yet: all that is there is sent as soon as it has.
    pub(super) fn unknown_progress(&self, cx: &Context<M>) -> Progress<M> {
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
            let waits = progress.next > progress.matched + 1;
            if waits && !progress.probing && now_us - progress.sent_us >= resend_us {
                // Entries or their acknowledgement are lost: "the leader retries
                // AppendEntries RPCs indefinitely" (§5.3).
                progress.next = progress.matched + 1;
            }
            let probing = progress.probing && progress.snapshot.is_none();
            if probing || (waits && progress.next == progress.matched + 1 && !progress.probing) {
                self.send_entries(peer, cx);
            } else {
                let matched = progress.matched;
                self.send_heartbeat(peer, matched, cx);
            }
        }
        self.count_rounds(cx);
        self.give_up_change(cx);
    }

    /// An AppendEntries without entries. An entry that a snapshot has replaced can't be named by
    /// its term.
    pub(super) fn send_heartbeat(&mut self, peer: NodeId, prev_index: u64, cx: &mut Context<M>) {
        let known = Some(prev_index).filter(|&index| index >= self.log.base());
        self.send_append(peer, known.unwrap_or(0), Entries::default(), cx);
    }

    /// "If last log index >= nextIndex for a follower: send AppendEntries RPC with log entries
    /// starting at nextIndex" (§5.3). A batch of them, and no more than may be on their way to
    /// one follower (dissertation §10.2.2).
    pub(super) fn send_entries(&mut self, peer: NodeId, cx: &mut Context<M>) {
        let Role::Leader(all) = &mut self.role else { return };
        let progress = &mut all[peer.index()];
        if progress.next <= self.log.base() {
            self.send_snapshot(peer, cx);
            return;
        }
        let prev_index = progress.next - 1;
        let room = self.config.in_flight.saturating_sub(progress.under_way());
        let room = if progress.probing { u64::MAX } else { room };
        let entries = self.log.slice(progress.next, self.config.batch.min(room) as usize);
        progress.sent_us = cx.now_us();
        if !progress.probing {
            progress.next += entries.len() as u64;
        }
        self.send_append(peer, prev_index, entries, cx);
    }

    /// Invoked by leader to replicate log entries; also used as heartbeat (figure 2). The
    /// leader's own disk may still be writing the entries (dissertation §10.2.1).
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
            let said = ClientReply::Elsewhere(self.leader.filter(|&leader| leader != cx.id()));
            cx.send(id.client, Message::Reply(id, said), WriteId::NONE);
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
            return; // on its way to being committed in this term
        }
        let reads = self.machine.only_reads(command);
        let aside =
            self.config.reads != ReadMode::Log || !self.config.rules.is_on(Rule::ReadConfirmed);
        if reads && aside {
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
            self.count_own_disk(cx); // else the disk says when it counts
        }
    }

    /// A leader's next entry: on its way to its own disk, and it counts from here on.
    pub(super) fn append_entry(&mut self, content: Content<M>, cx: &mut Context<M>) {
        let entry = self.log.allot(Entry { term: self.current_term, content });
        self.push(&entry, WriteId(cx.written().0 + 1));
        cx.write(Record::Entry(entry));
    }

    /// To those whose log is known to agree; the others are probed.
    pub(super) fn send_new_entries(&mut self, cx: &mut Context<M>) {
        let Role::Leader(all) = &self.role else { return };
        if !all.iter().any(|progress| progress.may_send(self.log.last_index(), &self.config)) {
            return; // they gather
        }
        for peer in self.peers(cx) {
            let Role::Leader(all) = &self.role else { return };
            if all[peer.index()].may_send(self.log.last_index(), &self.config) {
                self.send_entries(peer, cx);
            }
        }
    }

    /// Whether this term's log holds the command and will answer it when it is applied.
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
        self.hear_leader(cx);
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

    /// Rule 2: what speaks against the entry before the new ones, if anything does.
    fn conflict_before(&self, append: &AppendEntries<M>) -> Option<Outcome> {
        let prev_index = append.prev_index;
        match self.log.term_at(prev_index) {
            // A snapshot has replaced it: it is committed, and so in every leader's log.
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

    /// Rules 3 to 5.
    fn store(&mut self, append: &AppendEntries<M>, cx: &mut Context<M>) {
        let mut index = append.prev_index;
        if !self.config.rules.is_on(Rule::TruncateOnConflict) && !append.entries.is_empty() {
            self.truncate_from(index + 1, cx);
        }
        // 3. "If an existing entry conflicts with a new one (same index but different terms),
        //    delete the existing entry and all that follow it" (§5.3).
        if index < self.log.last_index() {
            index = self.keep_what_agrees(append, cx);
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

    /// Rule 3; the index of the last of the message's entries that the log has already.
    fn keep_what_agrees(&mut self, append: &AppendEntries<M>, cx: &mut Context<M>) -> u64 {
        let mut index = append.prev_index;
        for entry in append.entries.iter().take((self.log.last_index() - index) as usize) {
            // What a snapshot has replaced is committed, and agrees.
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
            self.cut(index);
            cx.write(Record::Truncate(index));
        }
    }

    /// The leader hears what became of an AppendEntries.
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
            // "If AppendEntries fails because of log inconsistency: decrement nextIndex and
            // retry" (§5.3), a whole term at a time.
            Outcome::Refused { prev_index, conflict_term, conflict_index } => {
                // What is known to match stays so for the whole term: a refusal of it is old,
                // or of one that has forgotten it.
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

    /// Whether a follower has lost what it acknowledged (a wiped disk, one that lies): that is
    /// beyond the model, and is not repaired before the next term.
    pub(in crate::raft) fn is_forgotten_by(&self, id: NodeId, follower: &Server<M>) -> bool {
        let Role::Leader(all) = &self.role else { return false };
        let matched = all.get(id.index()).map_or(0, |progress| progress.matched);
        follower.current_term <= self.current_term && follower.log.last_index() < matched
    }

    /// A follower that agrees has all on its way to it that may be ("pipelining", dissertation
    /// §10.2.2).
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
            // With the snapshot, or by entries that were on their way, it may have enough.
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
        self.hand_over(cx);
        if self.change.is_some() {
            self.advance_change(cx);
        }
    }

    // ---- Commitment (§5.3, §5.4.2) ----

    /// The leader's own disk counts like a follower's: up to what is synced.
    pub(super) fn count_own_disk(&mut self, cx: &mut Context<M>) {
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
            || !self.ahead.may_suffice(self.least_quorum())
        {
            return;
        }
        let matched = |server: NodeId| all[server.index()].matched;
        let index = self.reached_by_quorum(self.commit_index, all.len(), matched);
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
    /// Entries sent and not acknowledged.
    fn under_way(&self) -> u64 {
        self.next - 1 - self.matched
    }

    /// Whether entries that wait may follow those under way: these leave room, and enough have
    /// gathered to be worth a message (Nagle's algorithm, RFC 896). Nothing waits for nothing.
    fn may_send(&self, last_index: u64, config: &Config) -> bool {
        if self.probing {
            return false;
        }
        let (waiting, under_way) = ((last_index + 1).saturating_sub(self.next), self.under_way());
        let worth = if under_way == 0 { 1 } else { config.gather };
        waiting >= worth && under_way < config.in_flight
    }
}

fn refusal(prev_index: u64, conflict_term: u64, conflict_index: u64) -> Outcome {
    Outcome::Refused { prev_index, conflict_term, conflict_index }
}
