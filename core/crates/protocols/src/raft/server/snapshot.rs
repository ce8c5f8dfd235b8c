//! Log compaction (dissertation ch. 5, extended paper §7): taking snapshots, and both sides of
//! InstallSnapshot (dissertation figure 5.3, paper figure 13).

use super::{Context, Role, Server};
use crate::kit::Emit;
use crate::machine::{KeyValue, Replicated};
use crate::process::{NodeId, WriteId};
use crate::raft::Event;
use crate::raft::Rule;
use crate::raft::configuration::Configuration;
use crate::raft::message::{Compacted, Entries, InstallSnapshot, Installed, Message, Record};
use crate::raft::snapshot::{Item, Snapshot, items_of};
use alloc::boxed::Box;
use alloc::rc::Rc;
use alloc::vec::Vec;

/// A snapshot that the leader is sending to a follower.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Sending<M: Replicated = KeyValue> {
    /// The snapshot being sent. It stays the same even if the leader takes a newer one.
    pub snapshot: Rc<Snapshot<M>>,
    /// The number of items that the follower has acknowledged.
    pub offset: u64,
}

/// A snapshot that a follower has partly received. It is lost in a restart.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Partial<M: Replicated = KeyValue> {
    /// The index and term of the snapshot's last entry.
    last: (u64, u64),
    items: Vec<Item<M>>,
}

impl<M: Replicated> Server<M> {
    // ---- Taking snapshots (§5.1) ----

    /// "Each server takes snapshots independently, covering just the committed entries in its log"
    /// (paper, §7). Here, one is due after every `snapshot_every` applied entries.
    pub(super) fn snapshot_is_due(&self) -> bool {
        let every = self.config.snapshot_every;
        every > 0 && self.last_applied >= self.snapshot_index() + every
    }

    pub(super) fn snapshot_index(&self) -> u64 {
        self.snapshot.as_ref().map_or_default(|snapshot| snapshot.last_index)
    }

    /// Takes a snapshot at lastApplied. The log is compacted once the snapshot is on disk.
    pub(in crate::raft) fn take_snapshot(&mut self, cx: &mut Context<M>) {
        let index = self.last_applied;
        let Some(last_term) = self.log.term_at(index).filter(|_| index > self.snapshot_index())
        else {
            return; // nothing was applied since the last one
        };
        let with_sessions = self.config.rules.is_on(Rule::SnapshotSessions);
        let snapshot = Rc::new(Snapshot {
            last_index: index,
            last_term,
            configuration: self.configuration_for_snapshot(index, cx),
            items: items_of(&self.machine, with_sessions.then_some(&self.sessions)),
        });
        cx.event(Event::Snapshot).epoch(self.current_term).index(index).emit();
        self.save_snapshot(&snapshot, self.log.slice(index + 1, usize::MAX), cx);
        self.snapshot = Some(snapshot);
        self.compaction = cx.written();
    }

    /// "Once a server completes writing a snapshot, it may delete all log entries up through
    /// the last included index" (§7).
    pub(super) fn compact_log(&mut self) {
        let Some(snapshot) = &self.snapshot else { return };
        if self.compaction == WriteId::NONE || self.compaction > self.durable {
            return;
        }
        let (index, configuration) = (snapshot.last_index, snapshot.configuration.clone());
        let write = self.log.write_of(index);
        self.log.compact(index, snapshot.last_term, write);
        self.forget_configurations(index, configuration);
        self.compaction = WriteId::NONE;
    }

    fn configuration_for_snapshot(&self, index: u64, cx: &Context<M>) -> Configuration {
        if self.config.rules.is_on(Rule::SnapshotConfiguration) {
            self.configuration_at(index).clone()
        } else {
            Configuration::first(self.config.members, cx.servers())
        }
    }

    /// Writes the snapshot and the entries after it as one record, followed by the term and vote.
    /// Older records are discarded only once these are synced. After a power failure, the disk
    /// therefore has the old records, the new ones, or the old and some of the new, and each case
    /// recovers a consistent state.
    fn save_snapshot(&self, snapshot: &Rc<Snapshot<M>>, suffix: Entries<M>, cx: &mut Context<M>) {
        let before = cx.written();
        cx.write(Record::Snapshot(Box::new(Compacted {
            snapshot: snapshot.clone(),
            behind: suffix,
        })));
        if self.config.rules.is_on(Rule::PersistTerm) {
            cx.write(Record::Term(self.current_term));
        }
        if let Some(candidate) =
            self.voted_for.filter(|_| self.config.rules.is_on(Rule::PersistVote))
        {
            cx.write(Record::Vote(candidate));
        }
        cx.compact(before, cx.written());
    }

    /// Recovers from a snapshot record, which replaces the state machine and the whole log.
    pub(super) fn read_snapshot(
        &mut self,
        snapshot: &Rc<Snapshot<M>>,
        suffix: &Entries<M>,
        at: WriteId,
    ) {
        self.restore(snapshot);
        self.log.reset(snapshot.last_index, snapshot.last_term, at);
        self.configurations = alloc::vec![(snapshot.last_index, snapshot.configuration.clone())];
        for entry in suffix.shared() {
            self.push(&entry, at);
        }
    }

    fn restore(&mut self, snapshot: &Rc<Snapshot<M>>) {
        (self.machine, self.sessions) = snapshot.state();
        self.commit_index = snapshot.last_index;
        self.last_applied = snapshot.last_index;
        self.snapshot = Some(snapshot.clone());
        self.compaction = WriteId::NONE;
    }

    // ---- InstallSnapshot, the leader (figure 5.3) ----

    /// "The leader must occasionally send snapshots to followers that lag behind", when it "has
    /// already discarded the next log entry that it needs to send" (paper §7). Sends one chunk at a
    /// time. A response triggers the next chunk, and a timeout resends this one.
    pub(super) fn send_snapshot(&mut self, peer: NodeId, cx: &mut Context<M>) {
        let Some(latest) = self.snapshot.clone() else { return };
        let Role::Leader(all) = &mut self.role else { return };
        let progress = &mut all[peer.index()];
        if progress.snapshot.is_none() {
            cx.event(Event::SendSnapshot)
                .peer(peer)
                .epoch(self.current_term)
                .index(latest.last_index)
                .emit();
        }
        let sending = progress.snapshot.get_or_insert(Sending { snapshot: latest, offset: 0 });
        let (snapshot, offset) = (sending.snapshot.clone(), sending.offset);
        (progress.probing, progress.sent_us) = (true, cx.now_us());
        let remaining = snapshot.items.iter().skip(offset as usize);
        let data: Rc<[Item<M>]> = remaining.take(self.config.snapshot_chunk).cloned().collect();
        let install = InstallSnapshot {
            term: self.current_term,
            last_index: snapshot.last_index,
            last_term: snapshot.last_term,
            configuration: snapshot.configuration.clone(),
            offset,
            done: offset + data.len() as u64 == snapshot.items.len() as u64,
            data,
        };
        cx.send(peer, Message::InstallSnapshot(Box::new(install)), self.after(self.state_write));
    }

    /// Handles a follower's response to InstallSnapshot.
    pub(super) fn on_installed(
        &mut self,
        from: NodeId,
        installed: &Installed,
        cx: &mut Context<M>,
    ) {
        if installed.term != self.current_term || !self.is_peer(from) {
            return;
        }
        if let Role::Leader(all) = &mut self.role
            && let Some(progress) = all.get_mut(from.index())
        {
            progress.heard_us = cx.now_us();
        }
        if installed.done {
            // The follower's log now matches the leader's up to the snapshot's last index.
            self.on_stored(from, installed.last_index, cx);
            return;
        }
        let Role::Leader(all) = &mut self.role else { return };
        let Some(progress) = all.get_mut(from.index()) else { return };
        let Some(sending) = &mut progress.snapshot else { return };
        if sending.snapshot.last_index != installed.last_index {
            return;
        }
        let has_advanced = installed.received > sending.offset;
        // The offset goes back if the follower has restarted. A later heartbeat resends from there.
        sending.offset = installed.received;
        if has_advanced {
            self.send_snapshot(from, cx);
        }
    }

    // ---- InstallSnapshot, the receiver (figure 5.3) ----

    /// InstallSnapshot RPC, receiver implementation.
    pub(super) fn on_install_snapshot(
        &mut self,
        from: NodeId,
        install: &InstallSnapshot<M>,
        cx: &mut Context<M>,
    ) {
        // 1. "Reply immediately if term < currentTerm".
        if install.term < self.current_term {
            self.answer_install(from, install, 0, false, self.state_write, cx);
            return;
        }
        if !cx.ensure(!matches!(self.role, Role::Leader(_)), "raft.one_leader_per_term") {
            return;
        }
        self.become_follower(Some(from), cx);
        self.record_leader_contact(cx);
        self.reset_election_timer(cx);
        // Ignore a snapshot that covers only entries that are already committed here.
        let forward = self.config.rules.is_on(Rule::SnapshotForward);
        if install.last_index <= self.commit_index && forward {
            let after = self.log.write_of(install.last_index);
            self.answer_install(from, install, 0, true, after, cx);
            return;
        }
        // 2. "Create new snapshot file if first chunk (offset is 0)". Chunks can be reordered or
        //    duplicated, so the file is identified by its last index and term instead. A chunk of a
        //    different snapshot starts a new file, and the leader resends what that discards.
        let last = (install.last_index, install.last_term);
        let partial = match &mut self.partial {
            Some(partial) if partial.last == last => partial,
            other => other.insert(Box::new(Partial { last, items: Vec::new() })),
        };
        // 3. "Write data into snapshot file at given offset".
        if partial.items.len() as u64 == install.offset {
            partial.items.extend_from_slice(&install.data);
        }
        // 4. "Reply and wait for more data chunks if done is false".
        let received = partial.items.len() as u64;
        if !install.done || received != install.offset + install.data.len() as u64 {
            self.answer_install(from, install, received, false, WriteId::NONE, cx);
            return;
        }
        let snapshot = Rc::new(Snapshot {
            last_index: install.last_index,
            last_term: install.last_term,
            configuration: install.configuration.clone(),
            items: core::mem::take(&mut partial.items).into(),
        });
        self.partial = None;
        self.install(&snapshot, cx);
        self.answer_install(from, install, received, true, cx.written(), cx);
    }

    /// Installs a complete snapshot (rules 5 to 8).
    fn install(&mut self, snapshot: &Rc<Snapshot<M>>, cx: &mut Context<M>) {
        let (index, term) = (snapshot.last_index, snapshot.last_term);
        cx.event(Event::Install).peer(self.leader).epoch(self.current_term).index(index).emit();
        // 6. "If existing log entry has same index and term as snapshot's last included entry,
        //    retain log entries following it and reply". We also restore the state machine. That is
        //    safe, because only a snapshot beyond the commit index gets this far.
        let matches = self.log.term_at(index) == Some(term);
        if matches && self.config.rules.is_on(Rule::KeepMatching) {
            // 5. "Save snapshot file, discard any existing or partial snapshot with a smaller
            //    index".
            let write = self.log.write_of(index);
            self.save_snapshot(snapshot, self.log.slice(index + 1, usize::MAX), cx);
            self.log.compact(index, term, write);
            self.forget_configurations(index, snapshot.configuration.clone());
        } else {
            // 7. "Discard the entire log".
            self.save_snapshot(snapshot, Entries::default(), cx);
            self.log.reset(index, term, cx.written());
            self.configurations = alloc::vec![(index, snapshot.configuration.clone())];
        }
        // 8. "Reset state machine using snapshot contents (and load snapshot's cluster
        //    configuration)".
        self.restore(snapshot);
    }

    fn answer_install(
        &self,
        to: NodeId,
        install: &InstallSnapshot<M>,
        received: u64,
        done: bool,
        after: WriteId,
        cx: &mut Context<M>,
    ) {
        let (term, last_index) = (self.current_term, install.last_index);
        let installed = Installed { term, last_index, received, done };
        cx.send(to, Message::Installed(installed), self.after(after));
    }
}
