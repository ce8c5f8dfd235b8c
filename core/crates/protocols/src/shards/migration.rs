//! How a server moves keys: the source copies a batch, the target stores it, and only then does the
//! source delete it. Until then the target serves none of those keys, because no ASK leads there.

use super::declare::{Event, Rule};
use super::layout::Key;
use super::map::{Part, Routing};
use super::message::{Entries, Entry, Message, Record};
use super::server::{Job, Server, manager};
use super::{Node, Timer};
use crate::kit::*;

/// Where the source is with its next batch.
#[derive(Clone, Debug)]
pub(super) enum Batch {
    /// The server is not a source, or has finished.
    None,
    /// It waits for its pause to end, or for room in the queue.
    Paused,
    /// A worker reads the keys.
    Reading,
    /// The keys, which are sorted, cannot be written until this target has acknowledged them.
    Sent(NodeId, Entries),
}

impl Batch {
    pub fn contains(&self, key: &Key) -> bool {
        matches!(self, Batch::Sent(_, entries) if entries.binary_search_by(|it| it.0.cmp(key)).is_ok())
    }
}

impl Server {
    /// Follows an instruction from the manager, which may be old or a duplicate.
    pub(super) fn configure(&mut self, routing: &Routing, cx: &mut Context<Node>) {
        let (epoch, old) = (routing.map.epoch, self.routing.clone());
        if epoch < old.map.epoch {
            return;
        }
        if epoch > old.map.epoch || (old.part == Part::Stable && routing.part != Part::Stable) {
            self.log(Record::Routing(routing.clone()), cx);
            self.batch = Batch::None;
            let source = routing.map.step().map(|step| step.source);
            match routing.part {
                Part::Importing => cx.event(Event::Importing).peer(source).epoch(epoch).emit(),
                Part::Migrating => cx.event(Event::Migrating).epoch(epoch).emit(),
                Part::Stable if old.part != Part::Stable => {
                    cx.event(Event::NewMap).epoch(epoch).emit()
                }
                Part::Stable => {}
            }
            self.request_change(cx);
            if routing.part == Part::Migrating {
                return self.prepare_batch(cx);
            }
        }
        if matches!(self.batch, Batch::None) {
            self.report_done(cx);
        }
    }

    pub(super) fn report_done(&self, cx: &mut Context<Node>) {
        let done = Message::Done { epoch: self.routing.map.epoch, part: self.routing.part };
        cx.send(manager(cx), done, cx.written());
    }

    /// The next target, and as many of its keys as fit into a batch.
    fn next_batch(&self) -> Option<(NodeId, Entries)> {
        let destination = |key: &Key| self.routing.map.destination(key.point);
        let target = self.store.keys().find_map(destination)?;
        let entries = self.store.iter().filter(|(key, _)| destination(key) == Some(target));
        let entries = entries.take(self.config.batch).map(|(key, it)| (key.clone(), it.clone()));
        Some((target, entries.collect()))
    }

    pub(super) fn prepare_batch(&mut self, cx: &mut Context<Node>) {
        if self.routing.part != Part::Migrating {
            return;
        }
        let Some((_, entries)) = self.next_batch() else { return self.finish_migration(cx) };
        if self.offer(Job::Copy(entries.len() as u64), cx) {
            self.batch = Batch::Reading;
        } else {
            self.pause(self.config.resend_us, cx);
        }
    }

    fn pause(&mut self, pause_us: u64, cx: &mut Context<Node>) {
        self.batch = Batch::Paused;
        cx.set_timer(Timer::Batch, pause_us);
    }

    fn finish_migration(&mut self, cx: &mut Context<Node>) {
        self.batch = Batch::None;
        cx.event(Event::Drained).epoch(self.routing.map.epoch).emit();
        self.report_done(cx);
    }

    /// A worker has read the keys.
    pub(super) fn send_batch(&mut self, cx: &mut Context<Node>) {
        if !matches!(self.batch, Batch::Reading) {
            return;
        }
        let Some((target, entries)) = self.next_batch() else { return self.finish_migration(cx) };
        self.copy(target, entries.clone(), cx);
        if !self.config.rules.is_on(Rule::DeleteAfterAck) {
            self.on_stored(target, self.routing.map.epoch, &entries, cx);
        }
    }

    fn copy(&mut self, target: NodeId, entries: Entries, cx: &mut Context<Node>) {
        let epoch = self.routing.map.epoch;
        cx.event(Event::Copy).peer(target).epoch(epoch).index(entries.len() as u64).emit();
        cx.send(target, Message::Copy { epoch, entries: entries.clone() }, cx.written());
        cx.set_timer(Timer::Batch, self.config.resend_us);
        self.batch = Batch::Sent(target, entries);
    }

    pub(super) fn on_batch_timer(&mut self, cx: &mut Context<Node>) {
        match self.batch.clone() {
            Batch::Paused => self.prepare_batch(cx),
            Batch::Sent(target, entries) => {
                cx.event(Event::CopyTimeout).peer(target).epoch(self.routing.map.epoch).emit();
                if self.config.rules.is_on(Rule::RetryCopy) {
                    self.copy(target, entries, cx);
                } else {
                    self.finish_migration(cx);
                }
            }
            Batch::None | Batch::Reading => {}
        }
    }

    /// A delayed copy must not overwrite a later write, nor bring back a key that has moved on.
    pub(super) fn import(
        &mut self,
        source: NodeId,
        epoch: u64,
        entries: &Entries,
        cx: &mut Context<Node>,
    ) {
        if (self.routing.map.epoch, self.routing.part) != (epoch, Part::Importing) {
            return;
        }
        let is_new = |(key, entry): &&(Key, Entry)| {
            self.store.get(key).is_none_or(|stored| stored.version < entry.version)
        };
        self.log(Record::Insert(entries.iter().filter(is_new).cloned().collect()), cx);
        cx.send(source, Message::Stored { epoch, entries: entries.clone() }, cx.written());
    }

    /// An acknowledgement from before a restart may be for an older version, and then does not count.
    pub(super) fn on_stored(
        &mut self,
        target: NodeId,
        epoch: u64,
        acknowledged: &[(Key, Entry)],
        cx: &mut Context<Node>,
    ) {
        let Batch::Sent(_, sent) = &self.batch else { return };
        let is_same = sent.len() == acknowledged.len()
            && sent.iter().zip(acknowledged).all(|(a, b)| a.0 == b.0 && a.1.version == b.1.version);
        if epoch == self.routing.map.epoch && is_same {
            cx.event(Event::Delete).peer(target).epoch(epoch).index(sent.len() as u64).emit();
            self.log(Record::Delete(sent.iter().map(|(key, _)| key.clone()).collect()), cx);
            if self.store.keys().any(|key| self.routing.map.destination(key.point).is_some()) {
                self.pause(self.config.batch_pause_us, cx);
            } else {
                self.finish_migration(cx);
            }
        }
    }
}
