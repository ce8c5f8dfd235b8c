//! The store as a node of Redlock. It replies once its writes are on disk.

use super::declare::{Event, State};
use super::{Config, Message, Node, Record, Timer};
use crate::common::files::{self, Guard, Storage, Told};
use crate::kit::*;

/// The store does not check fencing tokens, because Redlock has none.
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

fn file_record(record: &Record) -> Option<&files::Record> {
    let Record::File(record) = record else { return None };
    Some(record)
}

impl Actor<Node> for Storage {
    const ROLE: Role = Role::Service;

    fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        Storage::recover(guard(config), disk, file_record, cx)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        let Message::ToStore(ask) = message else { return };
        let outcome = self.serve(ask, Record::File, cx);
        if outcome.applied.is_some() {
            cx.event(Event::Write).peer(from).emit();
        }
        if let Some(Told::Conflict { .. }) = outcome.told {
            cx.event(Event::Conflict).peer(from).emit();
        }
        if let Some(told) = outcome.told {
            cx.send(from, Message::Stored(told), cx.written());
        }
    }

    fn status(&self) -> NodeStatus {
        State::Storage.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        self.inspection()
    }
}
