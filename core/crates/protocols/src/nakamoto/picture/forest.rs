//! Chooses the blocks that the picture shows: the recent branches, back to where they fork.

use super::super::block::{Block, BlockId};
use super::{View, miners};
use crate::kit::*;
use alloc::format;

/// A chain without a fork shows this many blocks, and an abandoned branch stays for as many.
const RECENT: u32 = 4;
/// Forks and payments that are deeper than this are not shown.
const DEPTH_MAX: u32 = 40;
const BRANCHES_MAX: usize = 4;

/// A block in the picture.
pub struct Shown {
    pub block: Rc<Block>,
    /// The name of its card, such as `block-3-n4`.
    pub name: String,
    /// The work of the chain that ends in it.
    pub work: u64,
    pub is_secret: bool,
    /// Its confirmations at the node that gives it the most, or 0 if no node follows it.
    pub depth: u32,
}

/// The blocks above one height. Parents come before their children.
pub struct Forest {
    pub floor: u32,
    pub blocks: Vec<Shown>,
}

/// The ends of the public branches: those that nodes follow, and the latest of the others.
fn branch_ends(view: &View) -> Vec<BlockId> {
    let tree = &view.checker().blocks.tree;
    let top = tree.height();
    let followed = miners(view).map(|(_, miner)| miner.ledger.tip);
    let recent = (top.saturating_sub(RECENT) + 1..=top).rev().flat_map(|it| tree.level(it));
    let mut ends: Vec<BlockId> = Vec::new();
    for id in followed.chain(recent.map(|(block, _)| block.id)) {
        let leads_to = |from: BlockId, to| tree.above(to, from.height - 1).any(|it| it.id == from);
        if id.height > top.saturating_sub(DEPTH_MAX) && !ends.iter().any(|&end| leads_to(id, end)) {
            ends.retain(|&end| !leads_to(end, id));
            ends.extend((ends.len() < BRANCHES_MAX).then_some(id));
        }
    }
    ends
}

impl Forest {
    /// Reaches down to the payments of these coins, while they still wait for confirmations.
    pub fn new(view: &View, coins: &[u32]) -> Forest {
        let tree = &view.checker().blocks.tree;
        let (top, ends) = (tree.height(), branch_ends(view));
        let lowest = top.saturating_sub(DEPTH_MAX);
        let secrets = || miners(view).filter_map(|(_, it)| Some(&it.attack.as_ref()?.blocks));
        let bases = || secrets().filter_map(|blocks| Some(blocks.first()?.parent));

        let first_chain: Vec<&Rc<Block>> =
            ends.iter().take(1).flat_map(|&end| tree.above(end, lowest)).collect();
        let is_shared = |block: &&Rc<Block>| first_chain.iter().any(|it| it.id == block.id);
        let fork = |end| tree.above(end, lowest).find(is_shared).map_or(lowest, |it| it.id.height);
        let waiting = first_chain.iter().take(view.config().confirmations as usize + 1);
        let paying = waiting.filter(|block| coins.iter().any(|&coin| block.spends(coin)));
        let floor = (ends.iter().copied().chain(bases()).map(fork))
            .chain(paying.map(|block| block.parent.height))
            .fold(top.saturating_sub(RECENT), u32::min);

        let mut forest = Forest { floor, blocks: Vec::new() };
        let chains: Vec<Vec<BlockId>> = (ends.iter().copied().chain(bases()))
            .map(|end| tree.above(end, floor).map(|block| block.id).collect())
            .collect();
        // In the order of publication, so that branches do not swap places when one overtakes.
        for (block, work) in (floor + 1..=top).flat_map(|height| tree.level(height)) {
            if chains.iter().any(|chain| chain.contains(&block.id)) {
                forest.add(view, block, *work, false);
            }
        }
        for blocks in secrets().filter(|blocks| !blocks.is_empty()) {
            let mut work = tree.work(blocks[0].parent);
            for block in blocks.iter().filter(|block| block.id.height > floor) {
                work += block.work;
                forest.add(view, block, work, true);
            }
        }
        for (_, miner) in miners(view) {
            for (block, depth) in tree.above(miner.ledger.tip, floor).zip(1..) {
                if let Some(shown) = forest.blocks.iter_mut().find(|it| it.block.id == block.id) {
                    shown.depth = shown.depth.max(depth);
                }
            }
        }
        forest
    }

    fn add(&mut self, view: &View, block: &Rc<Block>, work: u64, is_secret: bool) {
        let key = |block: &Block| (block.id.height, block.miner);
        let mut name = format!("block-{}-{}", block.id.height, view.name(block.miner));
        match self.blocks.iter().filter(|it| key(&it.block) == key(block)).count() {
            0 => {}
            namesakes => name += &format!("-{}", namesakes + 1),
        }
        self.blocks.push(Shown { block: block.clone(), name, work, is_secret, depth: 0 });
    }

    pub fn get(&self, id: BlockId) -> Option<&Shown> {
        self.blocks.iter().find(|it| it.block.id == id)
    }

    pub fn children(&self, id: BlockId) -> impl Iterator<Item = &Shown> {
        self.blocks.iter().filter(move |it| it.block.parent == id)
    }

    /// The last block of each branch.
    pub fn leaves(&self) -> impl Iterator<Item = &Shown> {
        self.blocks.iter().filter(|it| self.children(it.block.id).next().is_none())
    }

    /// A block, then its parent, and so on.
    pub fn ancestry(&self, id: BlockId) -> impl Iterator<Item = &Shown> {
        core::iter::successors(self.get(id), |it| self.get(it.block.parent))
    }
}
