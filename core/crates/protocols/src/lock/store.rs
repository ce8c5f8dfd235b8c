//! The store as a node of the lock service. It replies once its writes are on disk.

use super::declare::{Event, State};
use super::rules::Rule;
use super::{Config, Message, Node, Record, Timer};
use crate::common::files::{self, Ask, Guard, Refusal, Signature, Storage, Told};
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
        let mut storage = Storage::recover(guard(config), disk, file_record, cx)?;
        storage.verifies_signatures =
            storage.checks_tokens() && config.rules.is_on(Rule::VerifySignatures);
        Ok(storage)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        let Message::ToStore(ask) = message else { return };
        if let &Ask::Write { id, attempt, ref writes, signature } = ask
            && let Some(write) = writes.first()
            && self.verifies_signatures
            && signature == Signature::Missing
        {
            let (token, seen) = (write.token, self.highest(&write.file));
            cx.event(Event::Unsigned).peer(from).index(token.0).emit();
            let refusal = Told::Refused { id, attempt, token, seen, reason: Refusal::Unsigned };
            return cx.send(from, Message::Stored(refusal), cx.written());
        }
        let outcome = self.serve(ask, Record::File, cx);
        if outcome.applied.is_some() {
            let Ask::Write { writes, .. } = ask else { return };
            let token = writes.first().map_or_default(|write| write.token.0);
            cx.event(Event::Write).peer(from).index(token).emit();
        }
        match &outcome.told {
            Some(Told::Refused { token, .. }) => {
                cx.event(Event::Fence).peer(from).index(token.0).emit()
            }
            Some(Told::Conflict { .. }) => cx.event(Event::Conflict).peer(from).emit(),
            _ => {}
        }
        if let Some(told) = outcome.told {
            cx.send(from, Message::Stored(told), cx.written());
        }
    }

    /// Reports the highest token that storage has seen as its epoch, which the diagrams display.
    fn status(&self) -> NodeStatus {
        State::Storage.in_epoch(self.highest_of_all().0)
    }

    fn inspect(&self) -> Inspection<Timer> {
        self.inspection()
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
