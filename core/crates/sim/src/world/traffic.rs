//! What each node has sent: how many messages and bytes, by receiver and kind. Knows no content.

use crate::draw::Draws;
use crate::process::NodeId;
use alloc::vec::Vec;

/// The messages of one kind on one link.
#[derive(Clone, Copy, Debug, Default)]
struct Row {
    key: u32,
    /// 0 in a row that is free.
    count: u32,
    bytes: u64,
    /// What all draws about this link have in common.
    draws: Draws,
}

/// See the file's head. Every message looks up its row, among millions where a thousand nodes
/// speak: so a table with open addressing, which is the same on every platform.
#[derive(Clone, Debug, Default)]
pub struct Traffic {
    /// A power of two of them, at most half in use.
    rows: Vec<Row>,
    used: usize,
    /// The messages of each kind, over all links.
    by_kind: Vec<u64>,
}

/// The key of a row tells so many nodes apart.
pub const NODES_MAX: usize = 1 << 12;

fn key(from: u16, to: u16, kind: u8) -> u32 {
    u32::from(from) << 20 | u32::from(to) << 8 | u32::from(kind)
}

impl Traffic {
    /// The place of a key's row, or the free one that it would take.
    #[inline]
    fn place(&self, key: u32) -> usize {
        // Fibonacci hashing: the highest bits of a product with the golden ratio.
        let spread = u64::from(key).wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 32;
        let mut place = ((spread * self.rows.len() as u64) >> 32) as usize;
        loop {
            place &= self.rows.len().wrapping_sub(1);
            match self.rows.get(place) {
                Some(row) if row.key != key && row.count > 0 => place += 1,
                _ => return place,
            }
        }
    }

    #[cold]
    fn grow(&mut self) {
        let larger = (0..(2 * self.rows.len()).max(64)).map(|_| Row::default()).collect();
        for row in &core::mem::replace(&mut self.rows, larger) {
            if row.count > 0 {
                let place = self.place(row.key);
                self.rows[place] = *row;
            }
        }
    }

    /// One more message of this kind: how many there are now, and the `draws` that were given with
    /// the first.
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
        let place = self.place(key);
        let row = &mut self.rows[place];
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
        self.rows.get(self.place(key(from, to, kind))).map_or(0, |row| row.count)
    }

    /// How many messages have been sent on all links: of one kind, or of all kinds.
    pub fn total(&self, kind: Option<u8>) -> u64 {
        match kind {
            Some(kind) => self.by_kind.get(usize::from(kind)).copied().unwrap_or(0),
            None => self.by_kind.iter().sum(),
        }
    }

    /// All of it, in no order that means anything: sender, receiver, kind; how many messages, and
    /// their bytes.
    pub fn iter(&self) -> impl Iterator<Item = ((u16, u16, u8), (u32, u64))> {
        self.rows.iter().filter(|row| row.count > 0).map(|&Row { key, count, bytes, .. }| {
            (((key >> 20) as u16, (key >> 8 & 0xfff) as u16, key as u8), (count, bytes))
        })
    }

    /// About how many bytes it owns on the heap.
    pub fn weight(&self) -> usize {
        size_of_val(&*self.rows) + size_of_val(&*self.by_kind)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::draw::{Purpose, below, draw};
    use alloc::collections::BTreeMap;

    #[test]
    fn it_counts_what_a_map_counts() {
        let (mut traffic, mut plain) = (Traffic::default(), BTreeMap::new());
        for step in 0..20_000 {
            let pick = |k, bound| below(draw(1, Purpose::Generate, &[step, k]), bound) as u16;
            // The lowest and the highest of each are among them.
            let (from, to, kind) = (273 * pick(0, 16), 273 * pick(1, 16), 17 * pick(2, 16) as u8);
            let sent: &mut (u32, u64) = plain.entry((from, to, kind)).or_default();
            assert_eq!(traffic.count(from, to, kind), sent.0, "step {step}");
            *sent = (sent.0 + 1, sent.1 + step);
            let own = Draws::new(1, Purpose::Message, &[from.into(), to.into()]);
            let (count, draws) = traffic.add((NodeId(from), NodeId(to)), kind, step as u32, || own);
            assert_eq!((count, draws.of(0)), (sent.0, own.of(0)), "step {step}");
        }
        let of_kind =
            plain.iter().filter(|(key, _)| key.2 == 17).map(|(_, sent)| u64::from(sent.0));
        assert_eq!((traffic.total(None), traffic.total(Some(17))), (20_000, of_kind.sum()));
        assert_eq!(traffic.iter().collect::<BTreeMap<_, _>>(), plain);
    }
}
