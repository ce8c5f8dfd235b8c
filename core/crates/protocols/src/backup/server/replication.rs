//! Log replication. A client is answered once its entry is on the primary's disk and on those of
//! all backups that are not excluded (`sync`), of `acks` backups (`semi-sync`), or of none
//! (`async`).

use super::{Append, Context, Role, Server};
use crate::backup::declare::Event;
use crate::backup::message::{Appended, Entry, Message, Outcome, Record};
use crate::backup::{Mode, Rule, Timer};
use crate::kit::*;
use crate::machine::Command;

/// The maximum number of entries in one `Append`.
const ENTRIES_MAX: usize = 64;

impl Server {
    // ---- The primary ----

    /// Sends each backup a heartbeat, or resends entries that it has not acknowledged in time.
    pub(super) fn send_heartbeats(&mut self, cx: &mut Context) {
        cx.set_timer(Timer::Heartbeat, self.config.heartbeat_us);
        self.exclude_silent_backups(cx);
        let (now_us, resend_us) = (cx.now_us(), 2 * self.config.heartbeat_us);
        for peer in cx.peers() {
            let Role::Primary(all) = &mut self.role else { return };
            let progress = &mut all[peer.index()];
            let waits = progress.next > progress.matched + 1;
            if waits && !progress.probing && now_us - progress.sent_us >= resend_us {
                // The entries or their acknowledgement were probably lost, so resend them.
                progress.next = progress.matched + 1;
            }
            if progress.probing || (waits && progress.next == progress.matched + 1) {
                self.send_entries(peer, cx);
            } else {
                let matched = progress.matched;
                self.send_append(peer, matched, Rc::new([]), cx);
            }
        }
    }

    /// Stops waiting for backups that have been silent for the longest election timeout. If such a
    /// backup is still alive, it can take over without the writes that are acknowledged from now
    /// on.
    fn exclude_silent_backups(&mut self, cx: &mut Context) {
        let (now_us, timeout_us) = (cx.now_us(), self.config.patience_us.1);
        if !self.config.exclude {
            return;
        }
        for peer in cx.peers() {
            let Role::Primary(all) = &mut self.role else { return };
            let progress = &mut all[peer.index()];
            if progress.counted && now_us - progress.heard_us > timeout_us {
                progress.counted = false;
                cx.event(Event::Exclude)
                    .peer(peer)
                    .epoch(self.epoch)
                    .index(progress.matched)
                    .emit();
            }
        }
        self.advance_commit(cx);
    }

    fn send_entries(&mut self, peer: NodeId, cx: &mut Context) {
        let Role::Primary(all) = &mut self.role else { return };
        let progress = &mut all[peer.index()];
        let prev_index = progress.next - 1;
        let entries = self.log.slice(progress.next, ENTRIES_MAX);
        progress.sent_us = cx.now_us();
        if !progress.probing {
            progress.next += entries.len() as u64;
        }
        self.send_append(peer, prev_index, entries, cx);
    }

    fn send_append(
        &mut self,
        peer: NodeId,
        prev_index: u64,
        entries: Rc<[Entry]>,
        cx: &mut Context,
    ) {
        let Role::Primary(all) = &self.role else { return };
        let progress = &all[peer.index()];
        let append = Append {
            epoch: self.epoch,
            prev_index,
            prev_epoch: self.log.epoch_at(prev_index).unwrap_or(0),
            entries,
            commit: self.commit,
            in_sync: progress.counted && progress.matched >= progress.joined,
        };
        cx.send(peer, Message::Append(append), self.required_write(WriteId::NONE));
    }

    /// Appends a client's command to the log and replicates it. A backup redirects the client.
    pub(super) fn on_client(&mut self, id: RequestId, command: &Command, cx: &mut Context) {
        if !self.leads() {
            let redirect =
                ClientReply::Elsewhere(self.primary.filter(|&primary| primary != cx.id()));
            cx.send(id.client, Message::Reply(id, redirect), WriteId::NONE);
            return;
        }
        if self.is_on(Rule::Deduplicate) {
            if let Some(answer) = self.replica.answered(id) {
                if let Some(answer) = answer.cloned() {
                    let reply = Message::Reply(id, ClientReply::Result(answer));
                    cx.send(id.client, reply, WriteId::NONE);
                }
                return;
            }
            if self.is_pending(id) {
                return;
            }
        }
        if matches!(command, Command::Get(_)) && self.try_local_read(id, command, cx) {
            return;
        }
        let entry = Entry { epoch: self.epoch, command: Some((id, command.clone())) };
        let write = cx.write(Record::Entry(entry.clone()));
        self.log.push(entry, write);
        cx.event(Event::Append).epoch(self.epoch).index(self.log.last_index()).emit();
        for peer in cx.peers() {
            let Role::Primary(progress) = &self.role else { return };
            if !progress[peer.index()].probing {
                self.send_entries(peer, cx);
            }
        }
        self.advance_commit(cx);
    }

    /// Answers a read from local state if a bug allows that, and returns whether it did.
    fn try_local_read(&self, id: RequestId, command: &Command, cx: &mut Context) -> bool {
        let hide = self.is_on(Rule::HideUnacknowledged);
        if hide && self.is_on(Rule::ReadInLog) {
            return false;
        }
        let mut machine = self.replica.machine.clone();
        if !hide {
            let waiting = self.log.iter_from(self.replica.index + 1);
            for (_, command) in waiting.filter_map(|entry| entry.command.as_ref()) {
                machine.apply(command);
            }
        }
        let answer = machine.apply(command);
        cx.send(id.client, Message::Reply(id, ClientReply::Result(answer)), WriteId::NONE);
        true
    }

    /// Updates a backup's progress from its reply, and sends more entries or commits if possible.
    pub(super) fn on_appended(&mut self, from: NodeId, appended: &Appended, cx: &mut Context) {
        if appended.epoch != self.epoch {
            return; // A stale reply. A higher epoch would already have made it step down.
        }
        let (last_index, now_us, joined) = (self.log.last_index(), cx.now_us(), self.commit);
        let Role::Primary(all) = &mut self.role else { return };
        let Some(progress) = all.get_mut(from.index()) else { return };
        progress.heard_us = now_us;
        match appended.outcome {
            Outcome::Stored(index) => {
                let index = index.min(last_index);
                progress.matched = progress.matched.max(index);
                progress.next = progress.next.max(progress.matched + 1);
                if core::mem::take(&mut progress.probing) {
                    progress.next = progress.matched + 1;
                }
                if !progress.counted {
                    // The backup is alive, so include it again. It may take over once it has caught
                    // up with the current commit index.
                    progress.counted = true;
                    progress.joined = progress.joined.max(joined);
                    cx.event(Event::Admit)
                        .peer(from)
                        .epoch(self.epoch)
                        .index(progress.matched)
                        .emit();
                }
                let behind = progress.next <= last_index;
                if behind {
                    self.send_entries(from, cx);
                }
                self.advance_commit(cx);
            }
            Outcome::Refused { prev_index, try_index } => {
                let stale = prev_index <= progress.matched
                    || (progress.probing && prev_index != progress.next - 1);
                if stale {
                    return;
                }
                progress.next = try_index.min(prev_index.max(1)).max(progress.matched + 1);
                progress.probing = true;
                self.send_entries(from, cx);
            }
            Outcome::Fenced => {}
        }
    }

    /// Commits up to the highest index that the mode allows, but never beyond the primary's own
    /// disk.
    pub(super) fn advance_commit(&mut self, cx: &mut Context) {
        let Role::Primary(all) = &self.role else { return };
        let me = cx.id().index();
        let sync = self.is_on(Rule::SyncBeforeAck);
        let synced = self.log.durable_index(self.durable);
        let own = if sync { synced } else { self.log.last_index() };
        let others = || all.iter().enumerate().filter(|(index, _)| *index != me).map(|(_, p)| p);
        let counted = || others().filter(|p| p.counted || !self.config.exclude);
        let index = match self.config.mode {
            Mode::Sync => counted().map(|p| p.matched).min().unwrap_or(own),
            Mode::SemiSync => {
                let mut matched: alloc::vec::Vec<u64> = counted().map(|p| p.matched).collect();
                matched.sort_unstable();
                // Wait for fewer backups if fewer are left, as MySQL does after its timeout.
                let needed = usize::from(self.config.acks).min(matched.len());
                matched
                    .len()
                    .checked_sub(needed)
                    .and_then(|k| matched.get(k))
                    .copied()
                    .unwrap_or(own)
            }
            Mode::Async => own,
        };
        let index = index.min(own);
        if index > self.commit {
            self.commit = index;
            cx.event(Event::Commit).epoch(self.epoch).index(index).emit();
            self.apply_committed(cx);
        }
    }

    /// Whether the primary counts this backup when it waits for acknowledgements.
    pub(in crate::backup) fn requires_ack_from(&self, peer: usize) -> bool {
        let Role::Primary(all) = &self.role else { return false };
        all.get(peer).is_some_and(|p| p.counted || !self.config.exclude)
    }

    // ---- A backup ----

    /// Stores the primary's entries if its epoch is current and the preceding entry matches.
    pub(super) fn on_append(&mut self, from: NodeId, append: &Append, cx: &mut Context) {
        let heartbeat = append.entries.is_empty();
        if append.epoch < self.epoch && self.is_on(Rule::Fence) {
            cx.event(Event::Fence).peer(from).epoch(self.epoch).index(append.epoch).emit();
            let appended = Appended { epoch: self.epoch, outcome: Outcome::Fenced, heartbeat };
            cx.send(from, Message::Appended(appended), self.required_write(WriteId::NONE));
            return;
        }
        if self.leads() {
            return; // Two primaries. Without epochs, neither knows that it should step down.
        }
        self.become_backup(Some(from), cx);
        self.reset_failover_timer(cx);
        self.in_sync |= append.in_sync;
        let outcome = match self.conflict_before(append) {
            Some(refused) => {
                cx.event(Event::Refuse)
                    .peer(from)
                    .epoch(self.epoch)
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
            _ => WriteId::NONE,
        };
        let appended = Appended { epoch: append.epoch, outcome, heartbeat };
        cx.send(from, Message::Appended(appended), self.required_write(after));
    }

    /// Whether the entry at `index` conflicts with the primary's. Without epochs, any existing
    /// entry is assumed to match, so logs can diverge permanently without anyone noticing.
    fn differs(&self, index: u64, epoch: u64) -> bool {
        let known = self.log.epoch_at(index);
        self.is_on(Rule::CompareEpochs) && known.is_some_and(|known| known != epoch)
    }

    /// The refusal to send if the entry before the new ones is missing or has a different epoch.
    fn conflict_before(&self, append: &Append) -> Option<Outcome> {
        let prev_index = append.prev_index;
        if prev_index > self.log.last_index() {
            return Some(Outcome::Refused { prev_index, try_index: self.log.last_index() + 1 });
        }
        if self.differs(prev_index, append.prev_epoch) {
            let epoch = self.log.epoch_at(prev_index).unwrap_or(0);
            let (first, _) = self.log.range_of(epoch);
            return Some(Outcome::Refused { prev_index, try_index: first.min(prev_index) });
        }
        None
    }

    /// Appends the new entries, after truncating the log at the first conflict.
    fn store(&mut self, append: &Append, cx: &mut Context) {
        let mut index = append.prev_index;
        for entry in append.entries.iter() {
            index += 1;
            if self.differs(index, entry.epoch) {
                self.truncate_from(index, cx);
            }
            if index > self.log.last_index() {
                let write = cx.write(Record::Entry(entry.clone()));
                self.log.push(entry.clone(), write);
            }
        }
        let commit = append.commit.min(index);
        if commit > self.commit {
            self.commit = commit;
            self.apply_committed(cx);
        }
    }
}
