//! The picture: the tree of blocks, the miners that point at its tips, and the clients who wait to
//! be paid. Colour is the miner of a block.

mod chains;
mod forest;
mod history;
mod network;
mod notes;

pub(super) use history::observe;

use super::block::{Block, Payment};
use super::declare::Invariant;
use super::message::{Kind, Message};
use super::miner::Miner;
use super::{Nakamoto, Node};
use crate::common::pictures::operations;
use crate::common::pictures::violations::is_violated;
use crate::kit::figure::{Figure, Part};
use crate::kit::*;
use alloc::format;
use chains::Chains;
use forest::Forest;

type View<'a> = WorldView<'a, Nakamoto>;

fn miner<'a>(view: &'a View, node: NodeId) -> Option<&'a Miner> {
    match view.process(node)? {
        Node::Miner(miner) => Some(miner),
        Node::Client(_) => None,
    }
}

/// The miners that are up.
fn miners<'a>(view: &'a View) -> impl Iterator<Item = (NodeId, &'a Miner)> {
    view.servers().filter_map(|node| Some((node, miner(view, node)?)))
}

/// The node that a client trusts.
fn node_of(view: &View, client: NodeId) -> Option<NodeId> {
    match view.process(client)? {
        Node::Client(client) => Some(client.target()),
        Node::Miner(_) => None,
    }
}

fn colour(block: &Block) -> u64 {
    u64::from(block.miner.0) + 1
}

fn payment_text(view: &View, payment: &Payment) -> String {
    format!("coin {} to {}", payment.coin, view.name(payment.payee))
}

/// A client's latest payment.
struct Deposit {
    payment: Payment,
    is_accepted: bool,
    is_refused: bool,
    /// It was accepted, but the chain of the client's node no longer contains it.
    is_undone: bool,
}

fn deposit(view: &View, client: NodeId) -> Option<Deposit> {
    let operation = operations::latest(view, client).next()?;
    let coin: u32 = operation.request.rsplit(' ').next()?.parse().ok()?;
    let is_accepted = operation.answer == "confirmed";
    let ledger = node_of(view, client).and_then(|node| Some(&miner(view, node)?.ledger));
    let is_gone = ledger.is_some_and(|ledger| match ledger.payee(coin) {
        Some((payee, _)) => payee != client,
        None => view.config().required() > 0,
    });
    Some(Deposit {
        payment: Payment { coin, payee: client },
        is_accepted,
        is_refused: operation.answer == "refused",
        is_undone: is_accepted && is_gone && is_violated(view, Invariant::Final),
    })
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let traitors: Vec<NodeId> =
        view.servers().filter(|&id| history::is_traitor(past, id)).collect();
    let deposits: Vec<Deposit> = view.clients().filter_map(|id| deposit(view, id)).collect();
    let coins: Vec<u32> = deposits.iter().map(|it| it.payment.coin).collect();
    let forest = Forest::new(view, &coins);
    let mut chains = Chains::new(view, past, &forest, &deposits);

    let sides = network::sides(view, &chains, &traitors);
    let network = sides.iter().map(|side| side.part(view, &traitors, &deposits));
    let lead = Part::flow()
        .with(chains.tree())
        .with(Part::across().keep_order().flush().with_all(network));
    let figure = notes::annotate(Figure::new("chains", lead), view, &chains, &deposits)
        .arrows(sides.iter().flat_map(|side| side.arrows(view, &chains)))
        .quiet([Kind::Block.index()]);
    let figure = match traitors[..] {
        [] => figure,
        _ => figure.support(history::race(view, past, &traitors)),
    };
    let diagram = Diagram::of(figure).link(view.servers(), view.servers()).window(400).legend([
        Chip::settled("confirmed block"),
        Chip::held("new block (colour: its miner)"),
        Chip::outlined("abandoned block"),
        Chip::pending("secret or not yet mined"),
        Chip::faulty("a traitor, or its work"),
    ]);
    view.clients().fold(diagram, |diagram, id| diagram.link([id], node_of(view, id)))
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
        Message::Fetch { .. } => Some(Chip::plain("fetch")),
        Message::Request(_, coin) => Some(Chip::plain(format!("coin {coin}"))),
        Message::Reply(.., outcome) => Some(Chip::plain(outcome)),
        Message::Payment(_) => None,
    }
}
