//! Draws the blocks as a tree of cards, with their payments inside.

use super::super::block::{BlockId, FULL_WORK, Payment};
use super::forest::{Forest, Shown};
use super::{Deposit, View, colour, history, payment_text};
use crate::kit::figure::{Direction, Part};
use crate::kit::*;
use alloc::format;

/// The card that all branches grow from.
pub const ROOT: &str = "root";
/// In a tree that is deeper than this, the middle of each long run of blocks becomes one card.
const CARDS_MAX: u32 = 5;
const PAYMENTS_MAX: usize = 2;

/// The tree, and where each block is in it.
pub struct Chains<'a> {
    view: &'a View<'a>,
    pub forest: &'a Forest,
    deposits: &'a [Deposit],
    /// The first block of each secret chain that has been published, and when that was.
    published: Vec<(u64, u64)>,
    /// The blocks that have no card of their own, each with the card that stands for it.
    folded: Vec<(BlockId, String)>,
    pub brackets: Vec<(String, String, Chip)>,
}

impl<'a> Chains<'a> {
    pub fn new(view: &'a View, past: &Past, forest: &'a Forest, deposits: &'a [Deposit]) -> Self {
        let published = history::publications(view, past);
        Chains { view, forest, deposits, published, folded: Vec::new(), brackets: Vec::new() }
    }

    /// The name of the card that shows a block.
    pub fn card_of(&self, id: BlockId) -> Option<String> {
        let folded = self.folded.iter().find(|(block, _)| *block == id).map(|(_, name)| name);
        let name = folded.or(self.forest.get(id).map(|shown| &shown.name)).cloned();
        name.or((id.height <= self.forest.floor).then(|| ROOT.to_string()))
    }

    /// The payments that have a cell of their own.
    pub fn payments(&self) -> impl Iterator<Item = (&'a Shown, Payment)> {
        let has_card = |it: &&Shown| self.folded.iter().all(|(id, _)| *id != it.block.id);
        self.forest.blocks.iter().filter(has_card).flat_map(|shown| {
            shown.block.payments.iter().take(PAYMENTS_MAX).map(move |payment| (shown, *payment))
        })
    }

    fn chip(&self, shown: &Shown) -> Chip {
        let is_invalid = self.view.checker().is_invalid(shown.block.id);
        let fill = match shown.depth {
            _ if is_invalid => Fill::Faulty,
            _ if shown.is_secret => Fill::Pending,
            0 => Fill::Outlined,
            depth if depth >= self.view.config().confirmations => Fill::Settled,
            _ => Fill::Held,
        };
        let is_accepted = shown.depth > 0;
        Chip::new(fill, "").colour(colour(&shown.block)).wrong_if(is_invalid && is_accepted)
    }

    /// How deep a block is in its branch, if a client's latest payment is in it.
    fn confirmations(&self, shown: &Shown) -> Option<String> {
        self.deposits.iter().find(|it| shown.block.payments.contains(&it.payment))?;
        let forest = self.forest;
        let depth =
            |leaf: &Shown| forest.ancestry(leaf.block.id).position(|it| it.name == shown.name);
        Some(match shown.depth {
            0 => match forest.blocks.iter().filter(|it| !it.is_secret).filter_map(depth).max()? {
                0 => "abandoned".into(),
                above => format!("was {} blocks deep", above + 1),
            },
            1 => "1 confirmation".into(),
            count => format!("{count} confirmations"),
        })
    }

    fn card(&self, shown: &Shown) -> Part {
        let (view, block) = (self.view, &shown.block);
        let payment = |payment: &Payment| {
            let is_undone = self.deposits.iter().any(|it| it.is_undone && it.payment == *payment);
            let fill = if shown.depth > 0 { Fill::Held } else { Fill::Outlined };
            let chip = Chip::new(fill, payment_text(view, payment)).colour(colour(block));
            let cell = Part::cell(chip.wrong_if(is_undone)).struck_if(is_undone);
            cell.small()
        };
        let remark = match block.payments.len() {
            _ if view.checker().blocks.flaw(block.id) == Some(None) => "double reward".into(),
            0 => "no payments".into(),
            1..=PAYMENTS_MAX => self.confirmations(shown).unwrap_or_default(),
            count => format!("{count} payments in all"),
        };
        let is_easy = block.work < FULL_WORK;
        let is_said = !remark.is_empty() && !(is_easy && block.payments.is_empty());
        let remark = is_said.then(|| Part::text(remark));
        let remark = remark.map(|it| if block.payments.is_empty() { it.optional() } else { it });
        Part::frame(format!("block {}", block.id.height))
            .subtitle(view.name(block.miner))
            .named(&shown.name)
            .chip(self.chip(shown))
            .marked_if(shown.depth > 0)
            .with_all(block.payments.iter().take(PAYMENTS_MAX).map(payment))
            .with_all(remark)
            .with_all(is_easy.then(|| Part::heading("¼ of the work")))
    }

    /// The cards of blocks that follow each other without a fork.
    fn cards(&mut self, run: &[&Shown]) -> Vec<Part> {
        let is_deep = |it: &Shown| it.block.id.height > self.forest.floor + CARDS_MAX;
        match run {
            [first, middle @ .., last]
                if middle.len() > 1 && self.forest.blocks.iter().any(is_deep) =>
            {
                let name = format!("after-{}", first.name);
                self.folded.extend(middle.iter().map(|it| (it.block.id, name.clone())));
                let fold = Part::cell(self.chip(middle[middle.len() - 1])).named(name);
                let fold = fold.title(format!("{} blocks", middle.len()));
                [self.card(first), fold.marked_if(middle[0].depth > 0), self.card(last)].into()
            }
            _ => run.iter().map(|shown| self.card(shown)).collect(),
        }
    }

    /// What to say about the secret chain that starts with this block, if one does.
    fn secrecy(&self, shown: &Shown) -> Option<String> {
        let parent = self.forest.get(shown.block.parent);
        if shown.is_secret && parent.is_none_or(|parent| !parent.is_secret) {
            return Some(format!("mined in secret by {}", self.view.name(shown.block.miner)));
        }
        let (_, time_us) = self.published.iter().find(|it| it.0 == shown.block.id.hash)?;
        Some(format!("mined in secret, published at {}", duration_text(*time_us)))
    }

    fn branch(&mut self, first: &'a Shown) -> Part {
        let (forest, mut run) = (self.forest, alloc::vec![first]);
        let children = loop {
            let children: Vec<_> = forest.children(run[run.len() - 1].block.id).collect();
            match children[..] {
                [only] if self.secrecy(only).is_none() => run.push(only),
                _ => break children,
            }
        };
        let mut parts: Vec<Part> = children.into_iter().map(|it| self.branch(it)).collect();
        for card in self.cards(&run).into_iter().rev() {
            parts = alloc::vec![Part::tree(Direction::Flow, card, parts)];
        }
        let branch = parts.remove(0);
        let Some(words) = self.secrecy(first) else { return branch };
        let last = run.iter().rfind(|it| it.block.miner == first.block.miner).unwrap_or(&first);
        let last = self.card_of(last.block.id).unwrap_or_default();
        self.brackets.push((first.name.clone(), last, Chip::plain(words)));
        branch.chip(Chip::faulty("")).named("secret-chain")
    }

    pub fn tree(&mut self) -> Part {
        let forest = self.forest;
        let roots: Vec<&Shown> =
            forest.blocks.iter().filter(|it| forest.get(it.block.parent).is_none()).collect();
        let is_one_block = roots.iter().all(|it| it.block.parent == roots[0].block.parent);
        let root = Part::area(format!("block {}", forest.floor)).named(ROOT);
        let root = match forest.floor {
            0 => root.subtitle("genesis"),
            _ if is_one_block => root.subtitle("and earlier"),
            _ => root.title("earlier blocks"),
        };
        let branches: Vec<Part> = roots.into_iter().map(|it| self.branch(it)).collect();
        Part::tree(Direction::Flow, root, branches).named("chains")
    }
}
