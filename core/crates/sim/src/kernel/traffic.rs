//! Counts the messages and bytes that have been sent, by sender, receiver and kind.

use crate::draw::Draws;
use crate::process::NodeId;
use alloc::vec::Vec;

/// The messages of one kind on one link.
#[derive(Clone, Copy, Debug, Default)]
struct Row {
    key: u32,
    /// The row is free if this is 0.
    count: u32,
    bytes: u64,
    /// The prefix of the random key that all messages on this link share.
    draws: Draws,
}

/// A hash table with open addressing, which behaves the same on every platform. Lookups must be
/// fast: every send makes one, and a thousand nodes can have millions of rows.
#[derive(Clone, Debug, Default)]
pub struct Traffic {
    /// The length is a power of two, and at most half of the rows are in use.
    rows: Vec<Row>,
    used: usize,
    /// The messages of each kind, over all links.
    by_kind: Vec<u64>,
}

/// The number of nodes that a row's key can distinguish.
pub const NODES_MAX: usize = 1 << 12;

fn key(from: u16, to: u16, kind: u8) -> u32 {
    u32::from(from) << 20 | u32::from(to) << 8 | u32::from(kind)
}

impl Traffic {
    /// The index of a key's row, or of the free row that it would take.
    #[inline]
    fn probe(&self, key: u32) -> usize {
        // Fibonacci hashing: the highest bits of a product with the golden ratio.
        let hash = u64::from(key).wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 32;
        let mut index = ((hash * self.rows.len() as u64) >> 32) as usize;
        loop {
            index &= self.rows.len().wrapping_sub(1);
            match self.rows.get(index) {
                Some(row) if row.key != key && row.count > 0 => index += 1,
                _ => return index,
            }
        }
    }

    #[cold]
    fn grow(&mut self) {
        let larger = (0..(2 * self.rows.len()).max(64)).map(|_| Row::default()).collect();
        for row in &core::mem::replace(&mut self.rows, larger) {
            if row.count > 0 {
                let index = self.probe(row.key);
                self.rows[index] = *row;
            }
        }
    }

    /// Counts a message. Returns the new count for its link and kind, and the result of `draws`,
    /// which is called only for the first such message.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub fn add(
        &mut self,
        (from, to): (NodeId, NodeId),
        kind: u8,
        bytes: u32,
        draws: impl FnOnce() -> Draws,
    ) -> (u32, Draws) {
        if 2 * self.used >= self.rows.len() {
            self.grow();
        }
        let key = key(from.0, to.0, kind);
        let index = self.probe(key);
        let row = &mut self.rows[index];
        if row.count == 0 {
            (row.key, row.draws) = (key, draws());
            self.used += 1;
            self.by_kind.resize(self.by_kind.len().max(usize::from(kind) + 1), 0);
        }
        self.by_kind[usize::from(kind)] += 1;
        row.count += 1;
        row.bytes += u64::from(bytes);
        (row.count, row.draws)
    }

    /// How many messages of a kind have been sent on a link.
    pub fn count(&self, from: u16, to: u16, kind: u8) -> u32 {
        self.rows.get(self.probe(key(from, to, kind))).map_or_default(|row| row.count)
    }

    /// How many messages have been sent on all links: of one kind, or of all kinds.
    pub fn total(&self, kind: Option<u8>) -> u64 {
        match kind {
            Some(kind) => self.by_kind.get(usize::from(kind)).copied().unwrap_or(0),
            None => self.by_kind.iter().sum(),
        }
    }

    /// For each sender, receiver and kind: the number of messages and their bytes. The order is
    /// arbitrary.
    pub fn iter(&self) -> impl Iterator<Item = ((u16, u16, u8), (u32, u64))> {
        self.rows.iter().filter(|row| row.count > 0).map(|&Row { key, count, bytes, .. }| {
            (((key >> 20) as u16, (key >> 8 & 0xfff) as u16, key as u8), (count, bytes))
        })
    }

    /// Estimates the bytes that it owns on the heap.
    pub fn heap_size(&self) -> usize {
        size_of_val(&*self.rows) + size_of_val(&*self.by_kind)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::draw::{Purpose, below, draw};
    use alloc::collections::BTreeMap;

    #[test]
    fn counts_match_those_of_a_map() {
        let (mut traffic, mut reference) = (Traffic::default(), BTreeMap::new());
        for step in 0..20_000 {
            let pick = |k, bound| below(draw(1, Purpose::Generate, &[step, k]), bound) as u16;
            // These include the lowest and highest possible node ids and kinds.
            let (from, to, kind) = (273 * pick(0, 16), 273 * pick(1, 16), 17 * pick(2, 16) as u8);
            let sent: &mut (u32, u64) = reference.entry((from, to, kind)).or_default();
            assert_eq!(traffic.count(from, to, kind), sent.0, "step {step}");
            *sent = (sent.0 + 1, sent.1 + step);
            let expected = Draws::new(1, Purpose::Message, &[from.into(), to.into()]);
            let (count, draws) =
                traffic.add((NodeId(from), NodeId(to)), kind, step as u32, || expected);
            assert_eq!((count, draws.of(0)), (sent.0, expected.of(0)), "step {step}");
        }
        let of_kind =
            reference.iter().filter(|(key, _)| key.2 == 17).map(|(_, sent)| u64::from(sent.0));
        assert_eq!((traffic.total(None), traffic.total(Some(17))), (20_000, of_kind.sum()));
        assert_eq!(traffic.iter().collect::<BTreeMap<_, _>>(), reference);
    }
}
