//! The server. A write goes to the log, then to the disk, and only then to memory and back to its
//! client. A checkpoint copies memory to the table, and recovery replays the log on top of that.

use super::declare::{Admin, Config, Event, GroupCommit, Rule, State};
use super::record::{Content, Record};
use super::space;
use super::store::{Entry, Store};
use super::{Message, Node, Timer};
use crate::kit::*;
use crate::machine::Command;

type Context<'a> = crate::kit::Context<'a, Node>;

/// A server's volatile state.
#[derive(Clone, Debug, Hash)]
pub struct Server {
    pub(super) config: Rc<Config>,
    /// Holds only writes that are on disk, so a read never has to wait for a sync.
    pub(super) memory: Store,
    /// The last log sequence number in use. It is never below that of `memory`.
    pub(super) last_lsn: u64,
    /// The log sequence number of the latest checkpoint, which may still be on its way to disk.
    checkpoint_lsn: u64,
    /// The table record that is being written.
    flushing: Option<WriteId>,
    /// The log records that are not on disk yet, oldest first.
    unsynced: Vec<(WriteId, Entry)>,
    /// The log records that recovery has yet to replay, oldest first.
    pub(super) redo: Vec<Entry>,
    /// Requests that wait for recovery or for their turn at the disk, at most one per client.
    pub(super) waiting: Vec<(RequestId, Command)>,
    /// Syncs of log records since the server started.
    pub(super) syncs: u64,
    flips_next: bool,
    /// It has refused a write for lack of space, and has found no room since.
    pub(super) is_read_only: bool,
    /// Not even a table fitted on its disk when it last looked.
    is_disk_full: bool,
}

impl Actor<Node> for Server {
    fn boot(config: &Rc<Config>, disk: Disk<Record>, cx: &mut Context) -> Result<Self, BootError> {
        let (memory, redo) = read_disk(config.rules, disk, cx)?;
        let mut server = Server {
            config: config.clone(),
            last_lsn: redo.last().map_or(memory.lsn, |entry| entry.lsn),
            checkpoint_lsn: memory.lsn,
            memory,
            flushing: None,
            unsynced: Vec::new(),
            redo,
            waiting: Vec::new(),
            syncs: 0,
            flips_next: false,
            is_read_only: false,
            is_disk_full: false,
        };
        if server.last_lsn > 0 {
            cx.event(Event::Recover)
                .epoch(server.redo.len() as u64)
                .index(server.memory.lsn)
                .emit();
            if server.is_recovering() && !config.rules.is_on(Rule::KeepDuringRecovery) {
                cx.compact(cx.written(), cx.written());
            }
            server.continue_recovery(cx);
        }
        Ok(server)
    }

    fn on_message(&mut self, _: NodeId, message: &Message, cx: &mut Context) {
        if let Message::Request(id, command) = message {
            self.on_client_request(*id, command, cx);
            self.checkpoint_if_due(cx);
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match timer {
            Timer::Replay => self.replay_next(cx),
            Timer::Retry => {}
        }
    }

    fn on_command(&mut self, command: u8, _: &[u64], cx: &mut Context) {
        match Admin::at(command) {
            Some(Admin::Checkpoint) => self.checkpoint(cx),
            Some(Admin::Flip) => self.flips_next = true,
            None => {}
        }
    }

    fn reconfigure(&mut self, config: &Rc<Config>, cx: &mut Context) {
        self.config = config.clone();
        self.review_space(cx);
        self.checkpoint_if_due(cx);
    }

    /// One sync covers every record that was written before it began. That is group commit.
    fn on_synced(&mut self, upto: WriteId, cx: &mut Context) {
        let count = self.unsynced.iter().take_while(|(write, _)| *write <= upto).count();
        let synced: Vec<_> = self.unsynced.drain(..count).collect();
        if let Some((_, last)) = synced.last() {
            self.syncs += 1;
            cx.event(Event::Sync).epoch(count as u64).index(last.lsn).emit();
        }
        if self.config.rules.is_on(Rule::SyncFirst) {
            synced.iter().for_each(|(_, entry)| self.commit(entry, cx));
        }
        let is_flushed = self.flushing.take_if(|table| *table <= upto).is_some();
        if is_flushed && self.config.rules.is_on(Rule::FlushFirst) {
            cx.event(Event::Trim).index(self.checkpoint_lsn).emit();
        }
        self.review_space(cx);
        self.serve_waiting(cx);
        self.checkpoint_if_due(cx);
    }

    fn status(&self) -> NodeStatus {
        match (self.is_recovering(), self.is_read_only) {
            (true, _) => State::Recovering.status(),
            (false, true) => State::ReadOnly.status(),
            (false, false) => State::Serving.status(),
        }
    }

    fn inspect(&self) -> Inspection<Timer> {
        let fields = Inspection::showing(self.memory.values.short())
            .field("logged", self.last_lsn)
            .field("applied", self.memory.lsn)
            .field("checkpoint", self.checkpoint_lsn)
            .field("syncs", self.syncs);
        let fields = match self.config.disk_size {
            0 => fields,
            _ => fields.field("read-only", if self.is_read_only { "yes" } else { "no" }),
        };
        self.memory.values.pairs().fold(fields, |fields, (key, value)| fields.field(key, value))
    }

    fn stored_value(&self, key: &str) -> Option<Text> {
        self.memory.values.get(key).cloned()
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        self.memory.values.weight() + size_of_val(&*self.redo) + size_of_val(&*self.unsynced)
    }
}

/// Returns the latest table and the log records that it does not cover.
///
/// A torn record at the end was never synced, so nobody was told about it and it can go. A corrupt
/// record may hold an acknowledged write, so the server must not start without it.
fn read_disk(
    rules: Rules<Rule>,
    disk: Disk<Record>,
    cx: &mut Context,
) -> Result<(Store, Vec<Entry>), BootError> {
    let (mut table, mut log) = (Store::default(), Vec::new());
    let is_trusted = |record: &Record| !rules.is_on(Rule::Checksums) || record.is_intact();
    for stored in disk {
        let content = match stored {
            Stored::Torn => {
                cx.event(Event::Torn).emit();
                break;
            }
            Stored::Record(record) if is_trusted(record) => record.content(),
            Stored::Record(_) | Stored::Corrupt => None,
        };
        match content {
            Some(Content::Log(entry)) => log.push(entry),
            Some(Content::Table(store)) => table = store,
            None if rules.is_on(Rule::RefuseCorrupt) => {
                return Err(BootError("a record does not match its checksum"));
            }
            None => {}
        }
    }
    log.retain(|entry| entry.lsn > table.lsn);
    Ok((table, log))
}

impl Server {
    pub(super) fn is_recovering(&self) -> bool {
        !self.redo.is_empty()
    }

    fn on_client_request(&mut self, id: RequestId, command: &Command, cx: &mut Context) {
        let is_read = matches!(command, Command::Get(_));
        let is_busy = self.config.group_commit == GroupCommit::Off && !self.unsynced.is_empty();
        if self.is_recovering() || (is_busy && !is_read) {
            match self.waiting.iter_mut().find(|(other, _)| other.client == id.client) {
                Some(older) if older.0.number < id.number => *older = (id, command.clone()),
                Some(_) => {}
                None => self.waiting.push((id, command.clone())),
            }
        } else if is_read {
            let answer = self.memory.values.apply(command);
            cx.send(id.client, Message::Reply(id, answer), WriteId::NONE);
        } else if !self.handle_retry(id, cx) {
            self.append(id, command, cx);
        }
    }

    /// Returns whether this write, or a later one of its client, is already in the log. If it has
    /// been applied, the client gets the same answer again.
    fn handle_retry(&self, id: RequestId, cx: &mut Context) -> bool {
        let session = self.memory.session(id.client);
        if let Some((_, answer)) = session.filter(|(last, _)| *last == id) {
            cx.send(id.client, Message::Reply(id, answer.clone()), WriteId::NONE);
        }
        let unsynced = self.unsynced.iter().map(|(_, entry)| entry.id);
        let mut logged = unsynced.chain(session.map(|(last, _)| *last));
        logged.any(|other| other.client == id.client && other.number >= id.number)
    }

    fn append(&mut self, id: RequestId, command: &Command, cx: &mut Context) {
        let fits = self.config.has_room_for_log(space::records(cx));
        if fits {
            self.review_space(cx);
        }
        if self.is_read_only || !fits && self.config.rules.is_on(Rule::RefuseWhenFull) {
            self.is_read_only = true;
            cx.event(Event::Refuse).peer(id.client).emit();
            cx.send(id.client, Message::NoSpace(id), WriteId::NONE);
            return self.review_space(cx);
        }
        self.last_lsn += 1;
        let entry = Entry { lsn: self.last_lsn, id, command: command.clone() };
        if !self.config.rules.is_on(Rule::Log) {
            return self.commit(&entry, cx);
        }
        if !fits {
            return self.skip_log(entry, cx);
        }
        let mut record = Record::log(&entry);
        if core::mem::take(&mut self.flips_next) {
            record = record.flipped();
        }
        let write = cx.write(record);
        cx.event(Event::Append).peer(id.client).epoch(id.number).index(entry.lsn).emit();
        if !self.config.rules.is_on(Rule::SyncFirst) {
            self.commit(&entry, cx);
        }
        self.unsynced.push((write, entry));
    }

    /// The bug `ignore-full-disk`: the write only waits for those before it.
    fn skip_log(&mut self, entry: Entry, cx: &mut Context) {
        cx.event(Event::SkipLog)
            .peer(entry.id.client)
            .epoch(entry.id.number)
            .index(entry.lsn)
            .emit();
        match self.unsynced.last().filter(|_| self.config.rules.is_on(Rule::SyncFirst)) {
            Some(&(write, _)) => self.unsynced.push((write, entry)),
            None => self.commit(&entry, cx),
        }
    }

    /// A read-only server resumes if there is room. Otherwise it tries to make some, because a
    /// checkpoint replaces the whole log with one table.
    fn review_space(&mut self, cx: &mut Context) {
        if !self.is_read_only {
            return;
        }
        if !self.config.has_room_for_log(space::records(cx)) {
            self.checkpoint(cx);
        } else if self.config.rules.is_on(Rule::Resume) {
            self.is_read_only = false;
            cx.event(Event::Writable).emit();
        }
    }

    fn commit(&mut self, entry: &Entry, cx: &mut Context) {
        cx.ensure(entry.lsn == self.memory.lsn + 1, "writes are applied in the order of the log");
        let answer = self.memory.apply(entry);
        cx.event(Event::Apply).peer(entry.id.client).epoch(entry.id.number).index(entry.lsn).emit();
        cx.send(entry.id.client, Message::Reply(entry.id, answer), WriteId::NONE);
    }

    fn serve_waiting(&mut self, cx: &mut Context) {
        for (id, command) in core::mem::take(&mut self.waiting) {
            self.on_client_request(id, &command, cx);
        }
    }

    fn measure_space(&mut self, cx: &Context) {
        self.is_disk_full = self.config.free(space::records(cx)) == 0;
    }

    fn checkpoint_if_due(&mut self, cx: &mut Context) {
        self.measure_space(cx);
        if self.memory.lsn - self.checkpoint_lsn >= self.config.checkpoint_every {
            self.checkpoint(cx);
        }
    }

    /// Why the server cannot start a checkpoint now, in words that follow its name.
    pub(super) fn checkpoint_obstacle(&self) -> Option<&'static str> {
        if self.is_recovering() {
            Some("is still recovering")
        } else if self.flushing.is_some() {
            Some("is already writing a checkpoint")
        } else if self.is_disk_full {
            Some("has no room for a checkpoint")
        } else {
            (self.memory.lsn == self.checkpoint_lsn).then_some("has no new writes to checkpoint")
        }
    }

    /// Writes a new table. The old table and the log stay until it is on disk, so a crash at any
    /// moment leaves one complete copy.
    fn checkpoint(&mut self, cx: &mut Context) {
        self.measure_space(cx);
        if self.checkpoint_obstacle().is_some() {
            return;
        }
        // Unsynced log records are not in memory yet, so the table does not cover them.
        let covered = self.unsynced.first().map_or(cx.written(), |(write, _)| WriteId(write.0 - 1));
        let table = cx.write(Record::table(&self.memory));
        (self.flushing, self.checkpoint_lsn) = (Some(table), self.memory.lsn);
        cx.event(Event::Checkpoint).index(self.checkpoint_lsn).emit();
        if self.config.rules.is_on(Rule::FlushFirst) {
            cx.compact(covered, table);
        } else {
            cx.compact(covered, covered);
            cx.event(Event::Trim).index(self.checkpoint_lsn).emit();
        }
    }

    /// Replay changes only memory. If the server crashes now, the next recovery starts over.
    fn replay_next(&mut self, cx: &mut Context) {
        if self.is_recovering() {
            let entry = self.redo.remove(0);
            self.memory.apply(&entry);
            cx.event(Event::Replay).index(entry.lsn).emit();
            self.continue_recovery(cx);
        }
    }

    fn continue_recovery(&mut self, cx: &mut Context) {
        if self.is_recovering() {
            return cx.set_timer(Timer::Replay, self.config.replay_us);
        }
        cx.event(Event::Recovered).index(self.memory.lsn).emit();
        self.checkpoint(cx);
        self.serve_waiting(cx);
    }
}
