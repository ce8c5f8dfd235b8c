//! The store as a node of Redlock. It replies once its writes are on disk.

use super::declare::{Event, State};
use super::{Config, Message, Node, Record, Timer};
use crate::common::files::{Ask, Guard, Storage, Told};
use crate::kit::*;

/// The store takes no notice of tokens: there are none.
fn guard(config: &Config) -> Guard {
    Guard {
        tokens: false,
        versions: config.versions,
        reads: false,
        keeps: true,
        equal: true,
        forward: true,
    }
}

impl Actor<Node> for Storage {
    const ROLE: Role = Role::Service;

    fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        let mut records = Vec::new();
        replay(disk, |record, _| {
            if let Record::File(record) = record {
                records.push(record.clone());
            }
        })?;
        Ok(Storage::boot(guard(config), records.iter(), cx))
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        let Message::ToStore(ask) = message else { return };
        let outcome = self.on_ask(ask);
        for record in &outcome.records {
            cx.write(Record::File(record.clone()));
        }
        let (Ask::Fetch { id, .. } | Ask::Write { id, .. } | Ask::Read { id, .. }) = ask;
        Storage::place(*id, &outcome, cx);
        if outcome.applied.is_some() {
            cx.event(Event::Write).peer(from).emit();
        }
        if let Some(Told::Conflict { .. }) = outcome.told {
            cx.event(Event::Conflict).peer(from).emit();
        }
        let after = cx.written();
        if let Some(told) = outcome.told {
            cx.send(from, Message::Stored(told), after);
        }
    }

    fn status(&self) -> NodeStatus {
        State::Storage.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        Inspection { fields: self.fields(), ..Inspection::showing(self.short()) }
    }
}
