//! What a traitor does with its hash power. It follows the public chain like any other node.

use super::Node;
use super::block::{Block, BlockId, FULL_WORK, Payment, REWARD};
use super::declare::{Admin, Event};
use super::message::{Message, Record};
use super::miner::{Miner, broadcast, new_block};
use crate::kit::*;

/// A traitor gives up when it is this many blocks behind.
const DEFICIT_MAX: u32 = 12;
/// It also gives up on a secret chain of this length, which bounds its memory.
const SECRET_BLOCKS_MAX: usize = 500;

/// An attempt to take back a payment.
#[derive(Clone, Debug)]
pub struct Attack {
    /// The payment. Its coin is unspent at `base`.
    target: Payment,
    /// The public block that the secret chain grows from.
    base: BlockId,
    /// The work in each secret block.
    pub work: u64,
    /// The secret chain. Its first block pays the target's coin to the traitor.
    pub blocks: Vec<Rc<Block>>,
}

impl Attack {
    fn tip(&self) -> BlockId {
        self.blocks.last().map_or(self.base, |block| block.id)
    }
}

impl Miner {
    /// The block that its next one will extend.
    pub(super) fn mines_on(&self) -> BlockId {
        self.attack.as_ref().map_or(self.ledger.tip, Attack::tip)
    }

    pub(super) fn betray(&mut self, behaviour: Admin, cx: &mut Context<Node>) {
        cx.write(Record::Traitor(behaviour));
        (self.behaviour, self.attack) = (Some(behaviour), None);
        self.start_attack(cx);
        self.keep_mining(cx);
    }

    /// A secret miner that is not busy attacks the newest payment to a client.
    pub(super) fn start_attack(&mut self, cx: &mut Context<Node>) {
        let work = match self.behaviour {
            Some(Admin::SecretChain) => FULL_WORK,
            Some(Admin::EasyBlocks) => 1,
            _ => return,
        };
        let target = self.ledger.mempool.iter().rfind(|payment| payment.payee.0 >= cx.servers());
        if let (None, Some(&target)) = (&self.attack, target) {
            cx.event(Event::Attack).epoch(target.coin.into()).emit();
            self.attack = Some(Attack { target, base: self.ledger.tip, work, blocks: Vec::new() });
            self.keep_mining(cx);
        }
    }

    pub(super) fn withhold_block(&mut self, cx: &mut Context<Node>) {
        let Some(attack) = &mut self.attack else { return };
        let rival = attack.blocks.is_empty().then_some(Payment { payee: cx.id(), ..attack.target });
        let block = new_block(attack.tip(), rival.into_iter().collect(), cx);
        cx.event(Event::Withhold).index(block.id.height.into()).emit();
        attack.blocks.push(Rc::new(Block { work: attack.work, ..block }));
        self.review_attack(cx);
    }

    /// Publishes the secret chain once it is ahead and the victim has accepted the payment.
    pub(super) fn review_attack(&mut self, cx: &mut Context<Node>) {
        let Some(attack) = self.attack.take() else { return };
        let (tree, public, secret) = (&self.ledger.tree, self.ledger.tip, attack.tip());
        let secret_work = tree.work(attack.base) + attack.work * attack.blocks.len() as u64;
        // With easy blocks, the traitor hopes that the other nodes only count blocks.
        let is_ahead = secret.height > public.height || secret_work > tree.work(public);
        let depth = self.ledger.payee(attack.target.coin).map_or_default(|(_, depth)| depth);
        if is_ahead && depth >= self.config.required() && !attack.blocks.is_empty() {
            cx.event(Event::Publish).index(secret.height.into()).emit();
            broadcast(&Message::Branch(attack.blocks.clone()), cx.id(), cx);
            self.on_blocks(cx.id(), &attack.blocks, cx);
        } else if public.height >= secret.height + DEFICIT_MAX
            || attack.blocks.len() >= SECRET_BLOCKS_MAX
        {
            cx.event(Event::Abandon).epoch(attack.target.coin.into()).emit();
        } else {
            self.attack = Some(attack);
            return;
        }
        self.keep_mining(cx);
    }

    /// Spends the coin in the chain's last block again, or else claims twice the reward.
    pub(super) fn forge_block(&mut self, cx: &mut Context<Node>) {
        let tip = self.ledger.tree.ancestry(self.ledger.tip).next();
        let spent = tip.and_then(|block| block.payments.first());
        let again = spent.map(|payment| Payment { payee: cx.id(), ..*payment });
        let reward = if again.is_some() { REWARD } else { 2 * REWARD };
        let block = Block { reward, ..new_block(self.ledger.tip, again.into_iter().collect(), cx) };
        cx.event(Event::Forge).index(block.id.height.into()).emit();
        broadcast(&Message::Block(Rc::new(block)), cx.id(), cx);
    }
}
