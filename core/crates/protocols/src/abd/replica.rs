//! A replica: for each register a tag and a value. It answers queries, takes what is newer, and
//! never asks anything itself.

use super::declare::{Event, State};
use super::message::{Content, Message, Record, Tag};
use super::{Config, Node, Rule, Timer, said};
use crate::kit::*;
use alloc::format;
use litemap::LiteMap;

type Context<'a> = crate::kit::Context<'a, Node>;

/// One register, as this replica has it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Register {
    /// Of the newest write that it has heard of.
    pub tag: Tag,
    /// What was written.
    pub content: Content,
    /// The record that holds it: not more than this is acknowledged before.
    pub write: Option<u64>,
}

/// All that a replica knows.
#[derive(Clone, Debug, Hash)]
pub struct Replica {
    pub(super) config: Rc<Config>,
    /// By key.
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
        let values = || self.registers.iter().map(|(key, register)| (key, said(&register.content)));
        let all: Vec<_> = values().map(|(key, value)| format!("{key} = {value}")).collect();
        let inspection = Inspection::showing(all.join(", ")).field("tag", self.highest().short());
        values().fold(inspection, |inspection, (key, value)| inspection.field(key, value))
    }

    fn cells(&self, most: usize) -> Cells {
        let is_synced = |register: &Register| register.write.unwrap_or(0) <= self.durable.0;
        let cell = |(key, register): (&Text, &Register)| Cell {
            epoch: register.tag.number,
            safety: if is_synced(register) { Safety::OnDisk } else { Safety::Written },
            label: format!("{key} = {}", said(&register.content)),
        };
        Cells { first: 1, cells: self.registers.iter().take(most).map(cell).collect() }
    }

    fn heap_size(&self, _later: Option<&Self>) -> usize {
        self.registers.len() * size_of::<(Text, Register)>()
    }
}

impl Replica {
    /// Starts from what the disk holds.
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

    /// Everything that arrives.
    pub fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context) {
        match message {
            // What it has in memory only may be told: whoever acts on it writes it to a
            // majority of disks first.
            Message::Query(round, key) => {
                let register = self.registers.get(key).cloned().unwrap_or_default();
                let answer = Message::Value(*round, register.tag, register.content);
                cx.send(from, answer, WriteId::NONE);
            }
            Message::Update(round, key, tag, content) => {
                let write = self.take(key, *tag, content, cx);
                let sync = self.config.rules.is_on(Rule::SyncBeforeAck);
                let after = if sync { write } else { WriteId::NONE };
                cx.send(from, Message::Ack(*round, key.clone(), *tag), after);
            }
            Message::Value(..) | Message::Ack(..) => {}
        }
    }

    /// If the tag is higher than its own it takes tag and value, else it keeps what it has; either
    /// way it acknowledges. The record to wait for.
    fn take(&mut self, key: &Text, tag: Tag, content: &Content, cx: &mut Context) -> WriteId {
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
