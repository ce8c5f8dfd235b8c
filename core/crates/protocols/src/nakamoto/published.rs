//! The checks' own record of all published blocks, with an index of their payments.

use super::block::{Block, BlockId, REWARD, Tree};
use crate::kit::*;
use litemap::LiteMap;

#[derive(Clone, Default)]
pub struct Published {
    /// Every block that has been published, valid or not.
    pub tree: Tree,
    /// The invalid ones, each with the coin that it spends again, or `None` if it overpays.
    flawed: LiteMap<u64, Option<u32>>,
    /// The payee of every payment, by its coin and the height and hash of its block.
    payees: LiteMap<(u32, u32, u64), NodeId>,
}

impl Published {
    pub fn add(&mut self, block: &Rc<Block>) {
        if !self.tree.add(block) {
            return;
        }
        let BlockId { height, hash } = block.id;
        if block.reward > REWARD {
            self.flawed.insert(hash, None);
        }
        for payment in &block.payments {
            if self.payee(block.id, payment.coin).is_some() {
                self.flawed.insert(hash, Some(payment.coin));
            }
            self.payees.insert((payment.coin, height, hash), payment.payee);
        }
    }

    /// For an invalid block, the coin that it spends again, or `None` if it overpays its miner.
    pub fn flaw(&self, id: BlockId) -> Option<Option<u32>> {
        self.flawed.get(&id.hash).copied()
    }

    /// Who receives a coin last on the chain that ends in `tip`.
    pub fn payee(&self, tip: BlockId, coin: u32) -> Option<NodeId> {
        let (Ok(end) | Err(end)) = self.payees.find_index(&(coin, u32::MAX, u64::MAX));
        let payments = (0..end).rev().filter_map(|place| self.payees.get_indexed(place));
        let mut of_coin = payments.take_while(|((known, ..), _)| *known == coin);
        let is_on_chain = |height, hash| {
            height <= tip.height && self.tree.fork_height(tip, BlockId { height, hash }) == height
        };
        of_coin.find(|((_, height, hash), _)| is_on_chain(*height, *hash)).map(|(_, payee)| *payee)
    }

    /// The coins that either of two chains spends after they fork.
    pub fn coins_after_fork(&self, a: BlockId, b: BlockId) -> impl Iterator<Item = u32> {
        let fork = self.tree.fork_height(a, b);
        let blocks = self.tree.above(a, fork).chain(self.tree.above(b, fork));
        blocks.flat_map(|block| &block.payments).map(|payment| payment.coin)
    }

    /// Roughly how many heap bytes it does not share with a later copy.
    pub fn heap_size(&self, later: Option<&Published>) -> usize {
        let maps = 16 * self.flawed.len() + 24 * self.payees.len();
        maps + self.tree.heap_size(later.map(|later| &later.tree))
    }
}
