//! A replica's side of replication: it applies its primary's log in order.

use super::Data;
use crate::kit::Rc;
use crate::system::message::{Message, Record, Session, Write};
use crate::system::node::io::Io;
use crate::system::report::Report;
use crate::system::rows::Row;
use alloc::collections::BTreeMap;

#[derive(Clone, Default)]
pub struct Replica {
    /// The session whose log it follows.
    session: Session,
    applied: u32,
    /// Writes that have overtaken others, by their position. All are after `applied`.
    early: BTreeMap<u32, Write>,
}

impl Replica {
    pub fn position(&self) -> (Session, u32) {
        (self.session, self.applied)
    }

    pub fn apply(&mut self, record: &Record, data: &mut Data) {
        match record {
            Record::Write(key, stamp) => {
                data.put(*key, *stamp);
                self.applied += 1;
            }
            Record::Commit(rows) => {
                data.apply(&rows.0);
                self.applied += 1;
            }
            Record::Snapshot(snapshot) => {
                // Whatever only this copy had is discarded.
                let (session, writes) = &**snapshot;
                *data = Data::default();
                writes.iter().for_each(|write| self.apply(&write.record(), data));
                *self = Replica {
                    session: *session,
                    applied: writes.len() as u32,
                    early: BTreeMap::new(),
                };
            }
            _ => {}
        }
    }

    fn store(&mut self, record: Record, data: &mut Data, io: &mut Io) {
        self.apply(&record, data);
        io.cx.write(record);
    }

    /// Returns the answer, which must wait for the disk.
    pub fn receive(
        &mut self,
        session: Session,
        first: u32,
        writes: &Rc<[Write]>,
        data: &mut Data,
        io: &mut Io,
    ) -> Message {
        if session > self.session && first == 0 {
            io.cx.ensure(writes.len() as u32 >= session.base, "a log's base is sent whole");
            self.store(Record::Snapshot(Rc::new((session, writes.clone()))), data, io);
        }
        if session == self.session {
            let applied = self.applied;
            self.early.extend((first..).zip(writes.iter().cloned()).filter(|it| it.0 >= applied));
            while let Some(write) = self.early.remove(&self.applied) {
                self.store(write.record(), data, io);
                let rows = write.rows.0.iter().flat_map(|it| it.0.iter());
                let keys = rows
                    .filter_map(|row| if let Row::Value(key, _) = row { Some(*key) } else { None });
                keys.chain(write.rows.0.is_none().then_some(write.key))
                    .for_each(|key| io.report(Report::Copied(key, write.stamp)));
                io.report(Report::Lag(io.now_us - write.written_us));
            }
        }
        let is_behind = writes.is_empty() && self.position() < (session, first);
        Message::Replicated {
            session,
            stored: (session == self.session).then_some(self.applied),
            is_behind,
        }
    }
}
