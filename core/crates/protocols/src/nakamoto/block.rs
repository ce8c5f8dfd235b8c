//! Payments, blocks and the tree that blocks form.

use crate::kit::*;
use alloc::vec;

/// The work in a block of normal difficulty. An easy block has 1.
pub const FULL_WORK: u64 = 4;
/// What a miner may pay itself for a block.
pub const REWARD: u64 = 50;

/// A transaction. Two payments of the same coin conflict.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Payment {
    pub coin: u32,
    pub payee: NodeId,
}

/// Names a block. A random number stands in for its hash.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct BlockId {
    pub height: u32,
    pub hash: u64,
}

/// The genesis block, which every chain starts from.
pub const GENESIS: BlockId = BlockId { height: 0, hash: 0 };

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Block {
    /// Its height is one more than its parent's.
    pub id: BlockId,
    pub parent: BlockId,
    pub miner: NodeId,
    /// Its proof of work, which not even a traitor can overstate.
    pub work: u64,
    pub reward: u64,
    pub payments: Vec<Payment>,
}

impl Block {
    pub fn spends(&self, coin: u32) -> bool {
        self.payments.iter().any(|payment| payment.coin == coin)
    }
}

/// Blocks whose ancestors are all known. The genesis block is implied.
#[derive(Clone, Debug, Default)]
pub struct Tree {
    /// The blocks at each height from 1, each with the total work of the chain that ends in it.
    levels: Chunked<Vec<(Rc<Block>, u64)>>,
}

impl Tree {
    pub fn height(&self) -> u32 {
        self.levels.len() as u32
    }

    /// The blocks at a height with their chains' work, in the order in which they were added.
    pub fn level(&self, height: u32) -> &[(Rc<Block>, u64)] {
        let level = height.checked_sub(1).and_then(|place| self.levels.get(place as usize));
        level.map_or(&[], |level| level)
    }

    fn entry(&self, id: BlockId) -> Option<&(Rc<Block>, u64)> {
        self.level(id.height).iter().find(|(block, _)| block.id == id)
    }

    pub fn has(&self, id: BlockId) -> bool {
        id == GENESIS || self.entry(id).is_some()
    }

    /// The total work of the chain that ends in this block.
    pub fn work(&self, id: BlockId) -> u64 {
        self.entry(id).map_or_default(|(_, work)| *work)
    }

    /// A block, then its parent, and so on.
    pub fn ancestry(&self, id: BlockId) -> impl Iterator<Item = &Rc<Block>> {
        core::iter::successors(self.entry(id), |(block, _)| self.entry(block.parent))
            .map(|(block, _)| block)
    }

    /// The height of the last block that two chains share.
    pub fn fork_height(&self, mut a: BlockId, mut b: BlockId) -> u32 {
        while a != b {
            let higher = if a.height >= b.height { &mut a } else { &mut b };
            let Some((block, _)) = self.entry(*higher) else { return 0 };
            *higher = block.parent;
        }
        a.height
    }

    /// The blocks of a chain that are higher than `height`, the newest first.
    pub fn above(&self, tip: BlockId, height: u32) -> impl Iterator<Item = &Rc<Block>> {
        self.ancestry(tip).take_while(move |block| block.id.height > height)
    }

    /// Adds a block if it is new and its parent is known, and says whether it did.
    pub fn add(&mut self, block: &Rc<Block>) -> bool {
        if self.has(block.id) || !self.has(block.parent) {
            return false;
        }
        let entry = (block.clone(), self.work(block.parent) + block.work);
        match self.levels.get_mut(block.parent.height as usize) {
            Some(level) => level.push(entry),
            None => self.levels.push(vec![entry]),
        }
        true
    }

    /// Roughly how many heap bytes it does not share with a later copy.
    pub fn heap_size(&self, later: Option<&Tree>) -> usize {
        self.levels.weight(later.map(|later| &later.levels), |level| size_of_val(&**level))
    }
}
