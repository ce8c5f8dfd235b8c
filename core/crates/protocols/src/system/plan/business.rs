//! The keys of tables, the commits that steps make, and the deeds that must agree with each other.

use super::Plan;
use crate::kit::{String, Vec};
use crate::system::rows::Count;
use alloc::format;
use happens_before_sim::design::{Changes, PartId, TABLES_MAX, TableId, Verb};

/// A key's bits from here on name its table. The bits below are its number there.
const TABLE_SHIFT: u32 = 26;
const _: () = assert!(TABLES_MAX < 1 << (u32::BITS - TABLE_SHIFT));

pub fn key_number(key: u32) -> u32 {
    key % (1 << TABLE_SHIFT)
}

/// The key with the same number in a table, or else the key itself.
pub fn key_in(table: Option<TableId>, key: u32) -> u32 {
    table.map_or(key, |id| (id as u32 + 1) << TABLE_SHIFT | key_number(key))
}

pub fn table_of(key: u32) -> Option<TableId> {
    (key as usize >> TABLE_SHIFT).checked_sub(1)
}

/// A `take`, an `add`, an `insert` or a transaction.
pub struct Commit {
    pub writes: Vec<(Verb, Option<TableId>)>,
    /// The link on which its database relays its message.
    pub outbox: Option<usize>,
    /// How its count changes. In a transaction, that is always atomic.
    pub changes: Changes,
}

/// Something lasting that a request does. Parts that stand in for each other have the same.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Deed {
    Table(TableId),
    /// A `put` to a database, an effect at a third party, or a message in a queue.
    Part(PartId),
}

/// Some of the plan's deeds, with one bit for each.
pub type Deeds = u64;

impl Plan {
    /// A key as a sentence names it.
    pub fn key_name(&self, key: u32) -> String {
        match table_of(key).and_then(|id| self.design.tables.get(id)) {
            Some(table) => format!("{}/{}", table.name, key_number(key)),
            None => format!("key {key}"),
        }
    }

    pub fn initial_count(&self, key: u32) -> Count {
        let table = table_of(key).and_then(|id| self.design.tables.get(id));
        Count { value: table.map_or_default(|it| it.initially as i32), version: 0 }
    }

    /// The bit of a deed. Those beyond the bits of [`Deeds`] have none.
    pub fn deed(&self, deed: Deed) -> Deeds {
        let deed = match deed {
            Deed::Part(part) => Deed::Part(self.parts[part].group),
            _ => deed,
        };
        self.deeds.iter().position(|it| *it == deed).map_or_default(|index| 1 << index)
    }

    pub(super) fn add_deed(&mut self, deed: Deed) -> Deeds {
        if self.deed(deed) == 0 && self.deeds.len() < Deeds::BITS as usize {
            self.deeds.push(match deed {
                Deed::Part(part) => Deed::Part(self.parts[part].group),
                _ => deed,
            });
        }
        self.deed(deed)
    }

    /// The names of some deeds' tables and parts.
    pub fn deed_names(&self, deeds: Deeds) -> String {
        let own = self.deeds.iter().enumerate().filter(|(index, _)| deeds >> index & 1 == 1);
        let names = own.map(|(_, deed)| match *deed {
            Deed::Table(id) => self.design.tables[id].name.as_str(),
            Deed::Part(id) => self.part_name(id),
        });
        happens_before_sim::language::listed(names)
    }
}

/// The deed of a write to a database.
pub fn deed_of(verb: Verb, table: Option<TableId>, database: PartId) -> Deed {
    table.filter(|_| verb != Verb::Put).map_or(Deed::Part(database), Deed::Table)
}
