//! The checks. They keep their own tree of all published blocks, and do not trust a node's ledger.

use super::Node;
use super::block::{Block, BlockId};
use super::declare::{Event, Invariant};
use super::finality::Finality;
use super::message::{Message, Outcome, Record};
use super::published::Published;
use crate::kit::*;
use alloc::{format, vec};

/// Watches every block and every confirmation.
#[derive(Clone)]
pub struct Invariants {
    pub(super) blocks: Published,
    finality: Finality,
    /// For each miner, the most work of any chain that it has accepted.
    most_work: Vec<u64>,
    /// How many blocks the nodes have accepted, and how many payments were in them.
    accepted_blocks: u64,
    accepted_payments: u64,
}

impl Invariants {
    pub(super) fn is_invalid(&self, id: BlockId) -> bool {
        self.blocks.flaw(id).is_some()
    }

    pub(super) fn judgement(&self, check: u8) -> Judgement {
        match Invariant::at(check) {
            Some(Invariant::OnlyValid | Invariant::SameRules | Invariant::MostWork) => {
                Judgement::of(self.accepted_blocks, "accepted block", "accepted blocks")
            }
            Some(Invariant::SpentOnce) => Judgement::of(
                self.accepted_payments,
                "payment in an accepted block",
                "payments in accepted blocks",
            ),
            Some(Invariant::Final) => self.finality.judgement(),
            Some(Invariant::Assertions) | None => Judgement::Unreported,
        }
    }

    /// The last node that had a payment may have gone down after the others' last change of chain.
    pub(super) fn conclude(&self, check: u8) -> Result<Judgement, Finding> {
        let is_finality = check == Invariant::Final.index();
        match is_finality.then(|| self.finality.abandoned(&self.blocks)).flatten() {
            Some(violation) => Err(violation),
            None => Ok(self.judgement(check)),
        }
    }

    fn accept(&mut self, node: NodeId, block: &Rc<Block>) -> Option<Finding> {
        self.blocks.add(block);
        self.accepted_blocks += 1;
        self.accepted_payments += block.payments.len() as u64;
        let most_work = &mut self.most_work[node.index()];
        *most_work = self.blocks.tree.work(block.id).max(*most_work);
        let (check, flaw) = match self.blocks.flaw(block.id)? {
            Some(coin) => (Invariant::SpentOnce, format!("spends coin {coin} again")),
            None => (Invariant::OnlyValid, "overpays its miner".to_string()),
        };
        let statement = format!("{} accepted a block that {flaw}.", server_name(node));
        Some(check.finding(node, statement))
    }
}

impl Checker<Node> for Invariants {
    fn new(servers: u16) -> Self {
        Invariants {
            blocks: Published::default(),
            finality: Finality::new(servers),
            most_work: vec![0; servers.into()],
            accepted_blocks: 0,
            accepted_payments: 0,
        }
    }

    fn booted(&mut self, node: NodeId, process: &Node, _: &Chunked<Record>) {
        if let Node::Miner(miner) = process {
            self.most_work[node.index()] = self.blocks.tree.work(miner.ledger.tip);
            self.finality.booted(node, miner.ledger.tip);
        }
    }

    fn after_handler(
        &mut self,
        node: NodeId,
        process: &Node,
        effects: &[EffectOf<Node>],
        _: &Kernel,
        found: &mut Findings,
    ) {
        let Node::Miner(miner) = process else { return };
        let tip = miner.ledger.tip;
        for effect in effects {
            match effect {
                Effect::Write(Record::Block(block)) => found.extend(self.accept(node, block)),
                Effect::Send { message: Message::Block(block), .. } => self.blocks.add(block),
                Effect::Send {
                    to, message: Message::Reply(_, coin, Outcome::Confirmed), ..
                } => {
                    found.extend(self.finality.confirm((node, tip), (*to, *coin), &self.blocks));
                }
                _ => {}
            }
        }
        if let Some(id) = miner.rejected.filter(|&id| !self.is_invalid(id)) {
            let statement =
                format!("{} rejected the valid block {}.", server_name(node), id.height);
            found.push(
                Invariant::SameRules
                    .finding(node, statement)
                    .value(id.height)
                    .cite(Event::Reject.cited().at(node)),
            );
        }
        if self.blocks.tree.work(tip) < self.most_work[node.index()] {
            let statement = format!("{} follows a chain with less work.", server_name(node));
            found.push(Invariant::MostWork.finding(node, statement));
        }
        found.extend(self.finality.follow(node, tip, &self.blocks));
    }

    fn ended(&mut self, node: NodeId, _: &Chunked<Record>) {
        self.finality.ended(node);
    }

    fn heap_size(&self, later: Option<&Self>) -> usize {
        self.finality.heap_size() + self.blocks.heap_size(later.map(|later| &later.blocks))
    }
}
