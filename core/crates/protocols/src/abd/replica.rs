//! A replica, which stores a tag and a value for each register. It answers queries, accepts updates
//! with higher tags, and never sends requests of its own.

use super::declare::{Event, State};
use super::message::{Content, Message, Record, Tag};
use super::{Config, Node, Rule, Timer, content_text};
use crate::kit::*;
use alloc::format;
use litemap::LiteMap;

type Context<'a> = crate::kit::Context<'a, Node>;

/// A replica's copy of one register.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Register {
    /// The tag of the newest write that the replica has received.
    pub tag: Tag,
    /// The value of that write.
    pub content: Content,
    /// The position of its disk record, which must be synced before the value is acknowledged.
    pub write: Option<u64>,
}

/// A replica's state.
#[derive(Clone, Debug, Hash)]
pub struct Replica {
    pub(super) config: Rc<Config>,
    pub(super) registers: LiteMap<Text, Register>,
    pub(super) durable: WriteId,
}

impl Actor<Node> for Replica {
    fn boot(config: &Rc<Config>, disk: Disk<Record>, cx: &mut Context) -> Result<Self, BootError> {
        Replica::boot(config, disk, cx)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context) {
        Replica::on_message(self, from, message, cx);
    }

    fn on_synced(&mut self, upto: WriteId, _: &mut Context) {
        self.durable = upto;
    }

    fn status(&self) -> NodeStatus {
        State::Replica.in_epoch(self.highest().number)
    }

    fn inspect(&self) -> Inspection<Timer> {
        let values =
            || self.registers.iter().map(|(key, register)| (key, content_text(&register.content)));
        let all: Vec<_> = values().map(|(key, value)| format!("{key} = {value}")).collect();
        let inspection = Inspection::showing(all.join(", ")).field("tag", self.highest().short());
        values().fold(inspection, |inspection, (key, value)| inspection.field(key, value))
    }

    fn stored_value(&self, key: &str) -> Option<Text> {
        self.registers.get(key)?.content.clone()
    }

    fn cells(&self, most: usize) -> Cells {
        let is_synced = |register: &Register| register.write.unwrap_or(0) <= self.durable.0;
        let cell = |(key, register): (&Text, &Register)| Cell {
            epoch: register.tag.number,
            safety: if is_synced(register) { Safety::OnDisk } else { Safety::Written },
            label: format!("{key} = {}", content_text(&register.content)),
        };
        Cells { first: 1, cells: self.registers.iter().take(most).map(cell).collect() }
    }

    fn heap_size(&self, _later: Option<&Self>) -> usize {
        self.registers.len() * size_of::<(Text, Register)>()
    }
}

impl Replica {
    /// Recovers the registers from disk.
    pub fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        cx: &mut Context,
    ) -> Result<Replica, BootError> {
        let mut registers: LiteMap<Text, Register> = LiteMap::new();
        replay(disk, |record, _| {
            if let Record::Stored(key, tag, content) = record {
                let register = Register { tag: *tag, content: content.clone(), write: None };
                registers.insert(key.clone(), register);
            }
        })?;
        Ok(Replica { config: config.clone(), registers, durable: cx.written() })
    }

    /// Answers a query, or stores and acknowledges an update.
    pub fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context) {
        match message {
            // It is safe to report an unsynced value, because a reader writes it to a majority of
            // the disks before returning it.
            Message::Query(round, key) => {
                let register = self.registers.get(key).cloned().unwrap_or_default();
                let answer = Message::Value(*round, register.tag, register.content);
                cx.send(from, answer, WriteId::NONE);
            }
            Message::Update(round, key, tag, content) => {
                let write = self.store_if_newer(key, *tag, content, cx);
                let sync = self.config.rules.is_on(Rule::SyncBeforeAck);
                let after = if sync { write } else { WriteId::NONE };
                cx.send(from, Message::Ack(*round, key.clone(), *tag), after);
            }
            Message::Value(..) | Message::Ack(..) => {}
        }
    }

    /// Stores the value if its tag is higher than the register's. Returns the disk write that the
    /// acknowledgement must wait for.
    fn store_if_newer(
        &mut self,
        key: &Text,
        tag: Tag,
        content: &Content,
        cx: &mut Context,
    ) -> WriteId {
        let known = self.registers.get(key);
        let has = known.map_or(Tag::NONE, |register| register.tag);
        if tag <= has && (self.config.rules.is_on(Rule::KeepNewer) || tag == has) {
            cx.event(Event::Keep).epoch(has.number).index(u64::from(has.writer)).emit();
            return WriteId(known.and_then(|register| register.write).unwrap_or(0));
        }
        let write = cx.write(Record::Stored(key.clone(), tag, content.clone()));
        let register = Register { tag, content: content.clone(), write: Some(write.0) };
        self.registers.insert(key.clone(), register);
        cx.event(Event::Store).epoch(tag.number).index(u64::from(tag.writer)).emit();
        write
    }

    /// The highest tag of all its registers.
    fn highest(&self) -> Tag {
        self.registers.iter().map(|(_, register)| register.tag).max().unwrap_or_default()
    }
}
