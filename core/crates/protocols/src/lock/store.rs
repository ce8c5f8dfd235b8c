//! The store as a node of this room: hands questions to it and sends what it answers when what
//! it has written is on disk.

use super::declare::{Event, State};
use super::rules::Rule;
use super::{Config, Message, Node, Record, Timer};
use crate::common::files::{Ask, Guard, Storage, Told};
use crate::fencing::Token;
use crate::kit::*;

/// Which of the store's rules are on in this run.
fn guard(config: &Config) -> Guard {
    let has = |rule| config.rules.is_on(rule);
    Guard {
        tokens: !config.versions && has(Rule::CheckTokens),
        versions: config.versions,
        reads: has(Rule::FenceReads),
        keeps: has(Rule::KeepHighest),
        equal: has(Rule::EqualIsWelcome),
        forward: has(Rule::LowerIsRefused),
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
            let Ask::Write { writes, .. } = ask else { return };
            let token = writes.first().map_or(0, |write| write.token.0);
            cx.event(Event::Write).peer(from).index(token).emit();
        }
        match &outcome.told {
            Some(Told::Refused { token, .. }) => {
                cx.event(Event::Fence).peer(from).index(token.0).emit()
            }
            Some(Told::Conflict { .. }) => cx.event(Event::Conflict).peer(from).emit(),
            _ => {}
        }
        // Also what changes nothing waits: it may tell of what is still on its way to the disk.
        let after: WriteId = cx.written();
        if let Some(told) = outcome.told {
            cx.send(from, Message::Stored(told), after);
        }
    }

    /// The store's epoch is the highest token that it has seen.
    fn status(&self) -> NodeStatus {
        State::Storage.in_epoch(self.highest_of_all().0)
    }

    fn inspect(&self) -> Inspection<Timer> {
        Inspection { fields: self.fields(), ..Inspection::showing(self.short()) }
    }

    fn cells(&self, most: usize) -> Cells {
        let (first, shown) = self.shown();
        let skip = shown.len().saturating_sub(most);
        let cell = |(token, label): &(Token, Text)| Cell {
            epoch: token.0,
            safety: Safety::Committed,
            label: label.to_string(),
        };
        Cells { first: first + skip as u64, cells: shown[skip..].iter().map(cell).collect() }
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        self.shown().1.len() * 64
    }
}
