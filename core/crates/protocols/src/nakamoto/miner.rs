//! A full node: it mines, relays payments and blocks, and tells its clients when they are paid.

use super::Node;
use super::block::{Block, BlockId, FULL_WORK, Payment, REWARD};
use super::declare::{Admin, Config, Event, Rule, State};
use super::ledger::Ledger;
use super::message::{Message, Outcome, Record, Timer};
use super::traitor::Attack;
use crate::kit::*;

/// A miner's memory. Its blocks are also on disk.
#[derive(Clone, Debug)]
pub struct Miner {
    pub(super) config: Rc<Config>,
    pub(super) ledger: Ledger,
    /// The deposits that wait for confirmations, at most one for each client.
    waiting: Vec<(RequestId, u32)>,
    /// The latest block that it has rejected.
    pub(super) rejected: Option<BlockId>,
    /// The command that made it a traitor, if it is one.
    pub(super) behaviour: Option<Admin>,
    /// Only a traitor has one.
    pub(super) attack: Option<Attack>,
}

pub(super) fn broadcast(message: &Message, except: NodeId, cx: &mut Context<Node>) {
    send_all(cx.peers().filter(|&peer| peer != except), message.clone(), cx);
}

/// A block of normal difficulty that this node has just found.
pub(super) fn new_block(parent: BlockId, payments: Vec<Payment>, cx: &mut Context<Node>) -> Block {
    let id = BlockId { height: parent.height + 1, hash: cx.random(1, 1 << 62) };
    Block { id, parent, miner: cx.id(), work: FULL_WORK, reward: REWARD, payments }
}

impl Miner {
    /// Every hash is an independent trial, so the time to the next block is exponential. It has
    /// no memory, and can therefore be drawn again at any moment.
    pub(super) fn keep_mining(&self, cx: &mut Context<Node>) {
        let Config { interval_us, power, traitor_share: share, .. } = *self.config;
        if power == 0 {
            return;
        }
        let miners = u64::from(cx.servers());
        let mean_us = match self.behaviour {
            None => interval_us * miners / power,
            Some(_) => interval_us * miners * (100 - share) / (share * (miners - 1)),
        };
        let work = self.attack.as_ref().map_or(FULL_WORK, |attack| attack.work);
        let delay_us = exponential(cx, mean_us * work / FULL_WORK);
        cx.set_timer(Timer::Mine, delay_us.max(1));
    }

    fn find_block(&mut self, cx: &mut Context<Node>) {
        if self.attack.is_some() {
            self.withhold_block(cx);
        } else if self.behaviour == Some(Admin::InvalidBlocks) {
            self.forge_block(cx);
        } else {
            let payments = self.ledger.mempool.iter().take(self.payments_max(cx.id()));
            let block = Rc::new(new_block(self.ledger.tip, payments.copied().collect(), cx));
            cx.event(Event::Mine).index(block.id.height.into()).emit();
            self.on_blocks(cx.id(), &[block], cx);
        }
        self.keep_mining(cx);
    }

    fn payments_max(&self, me: NodeId) -> usize {
        let is_old_version = !self.config.rules.is_on(Rule::SameRules) && me.0 % 2 == 1;
        if is_old_version { 1 } else { usize::MAX }
    }

    fn accepts(&self, block: &Block, me: NodeId) -> bool {
        let is_checked = self.config.rules.is_on(Rule::Validate);
        block.payments.len() <= self.payments_max(me)
            && (!is_checked || self.ledger.is_valid(block))
    }

    /// Of two equally good chains, a node stays with the one that it saw first.
    fn is_better(&self, a: BlockId, b: BlockId) -> bool {
        if self.config.rules.is_on(Rule::CompareWork) {
            self.ledger.tree.work(a) > self.ledger.tree.work(b)
        } else {
            a.height > b.height
        }
    }

    /// Handles consecutive blocks, the oldest first.
    pub(super) fn on_blocks(&mut self, from: NodeId, blocks: &[Rc<Block>], cx: &mut Context<Node>) {
        let (Some(first), Some(last)) = (blocks.first(), blocks.last()) else { return };
        if !self.ledger.tree.has(first.parent) {
            // Nobody knows yet where the chains fork, so each request goes twice as far back.
            let gap = last.id.height.saturating_sub(self.ledger.tip.height);
            let count = 2 * gap.max(blocks.len() as u32);
            cx.event(Event::Fetch).peer(from).index(last.id.height.into()).emit();
            cx.send(from, Message::Fetch { tip: last.id, count }, WriteId::NONE);
            return;
        }
        let mut newest = None;
        for block in blocks {
            if self.ledger.tree.has(block.id) {
                continue;
            }
            if !self.accepts(block, cx.id()) {
                cx.event(Event::Reject).peer(from).index(block.id.height.into()).emit();
                self.rejected = Some(block.id);
                break;
            }
            let is_added = self.ledger.tree.add(block);
            cx.ensure(is_added, "the blocks of a branch are consecutive");
            cx.write(Record::Block(block.clone()));
            newest = Some(block);
        }
        match newest {
            Some(block) if self.is_better(block.id, self.ledger.tip) => self.adopt(from, block, cx),
            Some(block) => cx.event(Event::Fork).peer(from).index(block.id.height.into()).emit(),
            None => {}
        }
    }

    fn adopt(&mut self, from: NodeId, tip: &Rc<Block>, cx: &mut Context<Node>) {
        let height = tip.id.height.into();
        match self.ledger.switch_to(tip.id) {
            0 => cx.event(Event::Extend).peer(from).index(height).emit(),
            abandoned => {
                cx.event(Event::Reorganise).peer(from).epoch(abandoned.into()).index(height).emit()
            }
        }
        broadcast(&Message::Block(tip.clone()), from, cx);
        self.answer_clients(cx);
        self.review_attack(cx);
    }

    fn on_fetch(&self, from: NodeId, tip: BlockId, count: u32, cx: &mut Context<Node>) {
        let ancestry = self.ledger.tree.ancestry(tip);
        let mut blocks: Vec<_> = ancestry.take(count as usize).cloned().collect();
        blocks.reverse();
        if !blocks.is_empty() {
            cx.send(from, Message::Branch(blocks), WriteId::NONE);
        }
    }

    fn on_payment(&mut self, from: NodeId, payment: Payment, cx: &mut Context<Node>) {
        if self.ledger.admit(payment) {
            broadcast(&Message::Payment(payment), from, cx);
            self.start_attack(cx);
        }
    }

    /// A retry broadcasts the payment again, in case the other miners have missed it.
    fn on_deposit(&mut self, id: RequestId, coin: u32, cx: &mut Context<Node>) {
        if self.waiting.iter().any(|(open, _)| open.client == id.client && open.number > id.number)
        {
            return;
        }
        self.waiting.retain(|(open, _)| open.client != id.client);
        self.waiting.push((id, coin));
        let payment = Payment { coin, payee: id.client };
        self.ledger.admit(payment);
        if self.ledger.mempool.contains(&payment) {
            broadcast(&Message::Payment(payment), cx.id(), cx);
            self.start_attack(cx);
        }
        self.answer_clients(cx);
    }

    fn answer_clients(&mut self, cx: &mut Context<Node>) {
        let (ledger, required) = (&self.ledger, self.config.required());
        self.waiting.retain(|&(id, coin)| {
            let pending = ledger.mempool.iter().find(|payment| payment.coin == coin);
            let known = ledger.payee(coin).or(pending.map(|payment| (payment.payee, 0)));
            let Some((payee, _)) = known.filter(|&(_, depth)| depth >= required) else {
                return true;
            };
            let (event, outcome) = if payee == id.client {
                (Event::Confirm, Outcome::Confirmed)
            } else {
                (Event::Refuse, Outcome::Refused)
            };
            cx.event(event).peer(id.client).epoch(coin.into()).emit();
            cx.send(id.client, Message::Reply(id, coin, outcome), cx.written());
            false
        });
    }
}

impl Actor<Node> for Miner {
    /// Damaged records are skipped, because the node can fetch those blocks again.
    fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        let mut miner = Miner {
            config: config.clone(),
            ledger: Ledger::default(),
            waiting: Vec::new(),
            rejected: None,
            behaviour: None,
            attack: None,
        };
        for stored in disk {
            match stored {
                Stored::Record(Record::Block(block)) => {
                    if miner.ledger.tree.add(block) && miner.is_better(block.id, miner.ledger.tip) {
                        miner.ledger.switch_to(block.id);
                    }
                }
                Stored::Record(Record::Traitor(behaviour)) => miner.behaviour = Some(*behaviour),
                Stored::Torn | Stored::Corrupt => {}
            }
        }
        miner.keep_mining(cx);
        Ok(miner)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        match message {
            Message::Request(id, coin) => self.on_deposit(*id, *coin, cx),
            Message::Payment(payment) => self.on_payment(from, *payment, cx),
            Message::Block(block) => self.on_blocks(from, core::slice::from_ref(block), cx),
            Message::Fetch { tip, count } => self.on_fetch(from, *tip, *count, cx),
            Message::Branch(blocks) => self.on_blocks(from, blocks, cx),
            Message::Reply(..) => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        match timer {
            Timer::Mine => self.find_block(cx),
            Timer::Retry => {}
        }
    }

    fn on_command(&mut self, command: u8, _: &[u64], cx: &mut Context<Node>) {
        match Admin::at(command) {
            Some(Admin::Mine) => self.find_block(cx),
            Some(behaviour) if self.behaviour != Some(behaviour) => self.betray(behaviour, cx),
            _ => {}
        }
    }

    fn status(&self) -> NodeStatus {
        if self.behaviour.is_some() { State::Traitor.status() } else { State::Miner.status() }
    }

    fn inspect(&self) -> Inspection<Timer> {
        let Ledger { tip, tree, mempool, .. } = &self.ledger;
        let last_miner = tree.ancestry(*tip).next().map(|block| server_name(block.miner));
        Inspection::showing(tip.height)
            .field("height", tip.height)
            .field("work", tree.work(*tip))
            .field("tip-miner", last_miner.as_deref().unwrap_or("none"))
            .field("mempool", mempool.len())
            .field(
                "secret-blocks",
                self.attack.as_ref().map_or_default(|attack| attack.blocks.len()),
            )
    }

    fn heap_size(&self, later: Option<&Self>) -> usize {
        self.ledger.heap_size(later.map(|later| &later.ledger))
    }
}
