//! A Redis instance. A lock is a key with a unique value and a time to live. Instances never
//! communicate with each other.

use super::declare::Event;
use super::message::{Message, Mine, Record};
use super::{Config, Node, Rule};
use crate::kit::*;
use litemap::LiteMap;

type Context<'a> = crate::process::Context<'a, Node>;

/// An instance's state.
#[derive(Clone, Debug, Hash)]
pub struct Instance {
    config: Rc<Config>,
    client_names: ClientNames,
    locks: Locks,
}

/// By name: the value, and the time on the instance's clock at which it expires, in µs.
type Locks = LiteMap<Text, (Mine, u64)>;

fn redo(locks: &mut Locks, record: &Record) {
    match record {
        Record::Set(name, mine, until_us) => _ = locks.insert(name.clone(), (*mine, *until_us)),
        Record::Deleted(name) => _ = locks.remove(name),
        Record::File(_) => {}
    }
}

impl Instance {
    /// Recovers the locks from disk.
    pub fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        cx: &Context,
    ) -> Result<Instance, BootError> {
        let mut locks = LiteMap::new();
        replay(disk, |record, _| redo(&mut locks, record))?;
        Ok(Instance::with_locks(config, locks, cx))
    }

    /// Like `boot`, but reads only the records that are new since the last start.
    pub(super) fn restart(
        config: &Rc<Config>,
        disk: Disk<Record>,
        cx: &mut Context,
    ) -> Result<Instance, BootError> {
        let locks = cx.recover(disk, LiteMap::new(), redo)?;
        Ok(Instance::with_locks(config, locks, cx))
    }

    fn with_locks(config: &Rc<Config>, mut locks: Locks, cx: &Context) -> Instance {
        if !config.rules.is_on(Rule::KeepLocks) {
            locks = LiteMap::new();
        }
        Instance { config: config.clone(), client_names: cx.client_names(), locks }
    }

    /// The clock that expires keys. Redis uses the wall clock (Kleppmann 2016).
    fn clock_us(&self, cx: &Context) -> u64 {
        if self.config.monotonic { cx.now_us() } else { cx.wall_us() }
    }

    /// Whether any key is set, even one that has expired.
    pub fn is_locked(&self) -> bool {
        !self.locks.is_empty()
    }

    /// The name and the holder of each lock, for display.
    pub fn fields(&self) -> Vec<(String, String)> {
        let of = |(name, (mine, _)): (&Text, &(Mine, u64))| {
            (name.to_string(), self.client_names.of(mine.client).to_string())
        };
        self.locks.iter().map(of).collect()
    }

    /// A lock's holder, its expiry time in µs, and whether that time is on the monotonic clock.
    pub(super) fn held(&self, name: &Text) -> Option<(NodeId, u64, bool)> {
        let (mine, until_us) = self.locks.get(name)?;
        Some((mine.client, *until_us, self.config.monotonic))
    }

    /// Handles `SET name value NX PX ttl`: sets the key unless another value is set and has not
    /// expired.
    pub fn on_set(&mut self, from: NodeId, name: &Text, mine: Mine, cx: &mut Context) {
        let now_us = self.clock_us(cx);
        if let Some((held, until_us)) = self.locks.get(name).copied() {
            if held == mine {
                // A duplicate request gets the same reply as the original.
                cx.send(from, Message::Yes(mine), cx.written());
                return;
            }
            if now_us < until_us {
                cx.send(from, Message::No(mine), WriteId::NONE);
                return;
            }
            cx.event(Event::Expire).peer(held.client).emit();
        }
        let until_us = now_us.saturating_add(self.config.ttl_us);
        self.locks.insert(name.clone(), (mine, until_us));
        let write = cx.write(Record::Set(name.clone(), mine, until_us));
        cx.event(Event::Set).peer(from).emit();
        cx.send(from, Message::Yes(mine), write);
    }

    /// "Removes the key only if it exists and the value stored at the key is exactly the one I
    /// expect to be".
    pub fn on_delete(&mut self, from: NodeId, name: &Text, mine: Mine, cx: &mut Context) {
        let Some((held, _)) = self.locks.get(name).copied() else { return };
        if held == mine || !self.config.rules.is_on(Rule::OwnValue) {
            self.locks.remove(name);
            cx.write(Record::Deleted(name.clone()));
            cx.event(Event::Delete).peer(from).emit();
        }
    }
}
