//! One node's view of the money: the chain that it follows, and the payments that wait for a block.

use super::block::{Block, BlockId, Payment, REWARD, Tree};
use crate::kit::*;
use core::cell::LazyCell;
use litemap::LiteMap;

#[derive(Clone, Debug, Default)]
pub struct Ledger {
    pub tree: Tree,
    /// The last block of the chain that the node follows.
    pub tip: BlockId,
    /// For each coin that is spent on that chain, its payee and the height of its block.
    spent: LiteMap<u32, (NodeId, u32)>,
    /// Payments of unspent coins, at most one for each coin.
    pub mempool: Vec<Payment>,
}

impl Ledger {
    /// Who has received a coin on the node's chain, and with how many confirmations.
    pub fn payee(&self, coin: u32) -> Option<(NodeId, u32)> {
        self.spent.get(&coin).map(|&(payee, height)| (payee, self.tip.height - height + 1))
    }

    /// Adds a payment to the mempool unless its coin is taken, and says whether it did.
    pub fn admit(&mut self, payment: Payment) -> bool {
        let is_taken = self.spent.contains_key(&payment.coin)
            || self.mempool.iter().any(|other| other.coin == payment.coin);
        if !is_taken {
            self.mempool.push(payment);
        }
        !is_taken
    }

    /// Whether a block is valid on its own branch, which need not be the node's chain.
    pub fn is_valid(&self, block: &Block) -> bool {
        let fork = LazyCell::new(|| self.tree.fork_height(self.tip, block.parent));
        let is_spent = |(place, payment): (usize, &Payment)| {
            let fork = *fork;
            self.spent.get(&payment.coin).is_some_and(|&(_, height)| height <= fork)
                || self.tree.above(block.parent, fork).any(|earlier| earlier.spends(payment.coin))
                || block.payments[..place].iter().any(|earlier| earlier.coin == payment.coin)
        };
        block.reward <= REWARD && !block.payments.iter().enumerate().any(is_spent)
    }

    /// Follows the chain that ends in `tip`. Payments in abandoned blocks return to the mempool,
    /// unless the new chain spends their coins. Returns how many blocks were abandoned.
    pub fn switch_to(&mut self, tip: BlockId) -> u32 {
        let fork = self.tree.fork_height(self.tip, tip);
        let abandoned = self.tip.height - fork;
        let mut waiting = Vec::new();
        for payment in self.tree.above(self.tip, fork).flat_map(|block| &block.payments) {
            self.spent.remove(&payment.coin);
            waiting.push(*payment);
        }
        for block in self.tree.above(tip, fork) {
            for payment in &block.payments {
                self.spent.insert(payment.coin, (payment.payee, block.id.height));
            }
        }
        self.tip = tip;
        waiting.append(&mut self.mempool);
        for payment in waiting {
            self.admit(payment);
        }
        abandoned
    }

    /// Roughly how many heap bytes it does not share with a later copy.
    pub fn heap_size(&self, later: Option<&Ledger>) -> usize {
        self.tree.heap_size(later.map(|later| &later.tree)) + 12 * self.spent.len()
    }
}
