//! The picture: the tree of blocks with one row for each branch, and each client's payment.

use super::block::{Block, BlockId};
use super::declare::Admin;
use super::message::Message;
use super::miner::Miner;
use super::{Nakamoto, Node};
use crate::kit::*;
use alloc::format;

type View<'a> = WorldView<'a, Nakamoto>;

/// How many of the latest heights the tree shows.
const HEIGHTS: u32 = 6;

fn miner<'a>(view: &'a View, node: NodeId) -> Option<&'a Miner> {
    match view.process(node)? {
        Node::Miner(miner) => Some(miner),
        Node::Client(_) => None,
    }
}

fn colour(block: &Block) -> u64 {
    u64::from(block.miner.0) + 1
}

pub(super) fn diagram(view: &View) -> Diagram {
    let mut diagram = Diagram::new(Arrangement::Ring).link(view.servers(), view.servers());
    for client in view.clients() {
        if let Some(Node::Client(process)) = view.process(client) {
            diagram = diagram.link([client], [process.target()]);
        }
    }
    diagram
        .looks(view.servers().filter_map(|node| look(view, node)))
        .panel(block_tree(view))
        .panel(payments(view))
        .legend([
            Chip::held("block, in its miner's colour"),
            Chip::settled("confirmed block"),
            Chip::outlined("block that no node follows"),
            Chip::pending("secret block"),
            Chip::faulty("invalid block"),
        ])
}

/// A node has the colour of its chain's last block, so a fork shows as two colours.
fn look(view: &View, node: NodeId) -> Option<Look> {
    let Miner { ledger, behaviour, attack, .. } = miner(view, node)?;
    let tip = format!("block {}", ledger.tip.height);
    let doing = match (behaviour, attack) {
        (None, _) => {
            let colour = ledger.tree.ancestry(ledger.tip).next().map_or(0, |block| colour(block));
            return Some(Look::new(node, Chip::held(tip).colour(colour)));
        }
        (Some(Admin::InvalidBlocks), _) => "forges blocks",
        (_, Some(_)) => "mines in secret",
        (_, None) => "",
    };
    Some(Look::new(node, Chip::plain(tip)).status("traitor").note(doing))
}

/// A block shows its payment, or else its miner.
fn chip(view: &View, block: &Block, fill: Fill) -> Chip {
    let text = match &block.payments[..] {
        [] => view.name(block.miner),
        [payment] if payment.coin < 100 => format!("{}→{}", payment.coin, view.name(payment.payee)),
        payments => format!("{} tx", payments.len()),
    };
    Chip::new(fill, text).colour(colour(block))
}

fn block_tree(view: &View) -> Table {
    let (audit, tree) = (view.checker(), &view.checker().blocks.tree);
    let miners = || view.servers().filter_map(|node| miner(view, node));
    let secrets = || miners().filter_map(|miner| Some(&miner.attack.as_ref()?.blocks));
    let secret_tips = secrets().filter_map(|blocks| blocks.last()).map(|block| block.id.height);
    let last = secret_tips.fold(tree.height(), u32::max);
    let first = last.saturating_sub(HEIGHTS) + 1;
    let row = |label: &str, chips: &[(u32, Chip)]| {
        let at = |height| chips.iter().find(|(at, _)| *at == height).map(|(_, chip)| chip.clone());
        (first..=last).fold(Row::new(label), |row, height| row.list(at(height)))
    };

    // How many confirmations a block has at the node that gives it the most.
    let depth = |block: &Block| {
        let at = |miner: &Miner| {
            let mut chain = tree.above(miner.ledger.tip, block.parent.height);
            chain.position(|it| it.id == block.id).map(|place| place as u32 + 1)
        };
        miners().filter_map(at).max()
    };
    let block_chip = |block: &Rc<Block>| {
        let (depth, is_invalid) = (depth(block), audit.is_invalid(block.id));
        let fill = match depth {
            _ if is_invalid => Fill::Faulty,
            Some(depth) if depth >= view.config().confirmations => Fill::Settled,
            Some(_) => Fill::Held,
            None => Fill::Outlined,
        };
        (block.id.height, chip(view, block, fill).wrong_if(is_invalid && depth.is_some()))
    };

    // The best chain that a node follows comes first. Every other row starts where it forks off.
    let best = miners().map(|miner| miner.ledger.tip).max_by_key(|&tip| tree.work(tip));
    let others = (first..=last).rev().flat_map(|height| tree.level(height)).map(|(it, _)| it.id);
    let (mut rows, mut drawn) = (Vec::new(), Vec::<BlockId>::new());
    for tip in best.into_iter().chain(others) {
        let blocks: Vec<_> =
            tree.above(tip, first - 1).take_while(|block| !drawn.contains(&block.id)).collect();
        if !blocks.is_empty() {
            drawn.extend(blocks.iter().map(|block| block.id));
            let chips: Vec<_> = blocks.into_iter().map(block_chip).collect();
            let label = if Some(tip) == best { "best" } else { "fork" };
            rows.push(row(label, &chips).note(format!("work {}", tree.work(tip))));
        }
    }
    for blocks in secrets().filter(|blocks| !blocks.is_empty()) {
        let shown = blocks.iter().filter(|block| block.id.height >= first);
        let chips: Vec<_> = shown.map(|it| (it.id.height, chip(view, it, Fill::Pending))).collect();
        let work = tree.work(blocks[0].parent) + blocks.iter().map(|block| block.work).sum::<u64>();
        rows.insert(rows.len().min(1), row("secret", &chips).note(format!("work {work}")));
    }
    Table::new("Block tree", "by height; 7→c1 pays coin 7 to c1")
        .columns(first..=last)
        .rows(rows)
        .placeholder("No block has been mined yet.")
        .wide(3)
}

/// Each client's latest payment, as its own node sees it now.
fn payments(view: &View) -> Table {
    let row = |client| {
        let Node::Client(process) = view.process(client)? else { return None };
        let mut latest = view.operations().iter().rev().take(200);
        let operation = latest.find(|operation| operation.id.client == client)?;
        let coin: u32 = operation.request.rsplit(' ').next()?.parse().ok()?;
        let row = Row::new(view.name(client));
        let Some(node) = miner(view, process.target()) else {
            return Some(row.cell(Chip::plain(format!("coin {coin}"))).note("its node is down"));
        };
        let known = node.ledger.payee(coin);
        let note = match known {
            None => "in no block".to_string(),
            Some((payee, _)) if payee != client => format!("went to {}", view.name(payee)),
            Some((_, 1)) => "1 confirmation".to_string(),
            Some((_, depth)) => format!("{depth} confirmations"),
        };
        let is_lost = operation.answer == "confirmed" && known.is_some_and(|it| it.0 != client);
        Some(row.cell(Chip::plain(format!("coin {coin}")).wrong_if(is_lost)).note(note))
    };
    Table::new("Payments", format!("confirmations needed: {}", view.config().required()))
        .rows(view.clients().filter_map(row))
        .placeholder("Nobody has been paid yet.")
}

pub(super) fn label(message: &Message) -> Option<Chip> {
    match message {
        Message::Block(block) => {
            Some(Chip::held(format!("block {}", block.id.height)).colour(colour(block)))
        }
        Message::Branch(blocks) => {
            let (first, last) = (blocks.first()?, blocks.last()?);
            let text = format!("blocks {}–{}", first.id.height, last.id.height);
            Some(Chip::held(text).colour(colour(last)))
        }
        Message::Request(_, coin) => Some(Chip::plain(format!("coin {coin}"))),
        Message::Reply(.., outcome) => Some(Chip::plain(outcome)),
        Message::Payment(_) | Message::Fetch { .. } => None,
    }
}
