//! The picture: the tree of blocks, the miners that point at its tips, and the clients who wait to
//! be paid. Colour is the miner of a block.

mod chains;
mod forest;
mod history;
mod notes;

pub(super) use history::observe;

use super::block::{Block, BlockId, Payment};
use super::declare::{Admin, Invariant};
use super::message::{Kind, Message};
use super::miner::Miner;
use super::{Nakamoto, Node};
use crate::common::parts::traitor;
use crate::kit::figure::{Connector, Figure, Part};
use crate::kit::*;
use alloc::format;
use chains::Chains;
use forest::Forest;

type View<'a> = WorldView<'a, Nakamoto>;

/// The box of the loyal miners.
const MINERS: &str = "miners";
const MEMPOOL_MAX: usize = 2;
const TIPS_MAX: usize = 3;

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
    let mut latest = view.operations().iter().rev().take(200);
    let operation = latest.find(|operation| operation.id.client == client)?;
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
        is_undone: is_accepted && is_gone && notes::is_violated(view, Invariant::Final),
    })
}

fn client(id: NodeId, deposits: &[Deposit]) -> Part {
    let deposit = deposits.iter().find(|it| it.payment.payee == id);
    let Some(deposit) = deposit else { return Part::node(id, Chip::outlined("")) };
    let verb = match deposit {
        Deposit { is_undone: true, .. } => "has lost",
        Deposit { is_accepted: true, .. } => "accepted",
        Deposit { is_refused: true, .. } => "refused",
        _ => "waits for",
    };
    let part = Part::node(id, Chip::outlined("").wrong_if(deposit.is_undone));
    part.title(format!("{verb} coin {}", deposit.payment.coin))
}

/// The payments that wait for a block, and where they do.
fn mempool(view: &View, loyal: &[NodeId]) -> Option<Part> {
    let pool = |node: NodeId| miner(view, node).map_or(&[][..], |it| &it.ledger.mempool);
    let mut payments: Vec<&Payment> = Vec::new();
    for payment in loyal.iter().flat_map(|&node| pool(node).iter().take(MEMPOOL_MAX)) {
        if payments.len() < MEMPOOL_MAX && !payments.contains(&payment) {
            payments.push(payment);
        }
    }
    let cell = |payment: &&Payment| {
        let holders: Vec<NodeId> =
            loyal.iter().copied().filter(|&node| pool(node).contains(payment)).collect();
        let place = match holders.len() == loyal.len() {
            true => "in the mempool".into(),
            false => format!("mempool of {}", some(view, &holders)),
        };
        Part::cell(Chip::pending(payment_text(view, payment))).small().subtitle(place)
    };
    let cells = Part::across().named("mempool").with_all(payments.iter().map(cell));
    (!payments.is_empty()).then_some(cells)
}

/// The names of a few nodes, or the number of many.
fn some(view: &View, nodes: &[NodeId]) -> String {
    match nodes.len() {
        ..=3 => nodes.iter().map(|&node| view.name(node)).collect::<Vec<_>>().join(", "),
        count => format!("{count} miners"),
    }
}

/// The traitors' percentage of all hash power, unless blocks are only found on command.
fn traitors_share(view: &View, traitors: &[NodeId]) -> Option<u64> {
    let (share, servers) = (view.config().traitor_share, u64::from(view.kernel().servers));
    let power = |node| match view.config_of(node).power {
        0 => 0,
        _ if traitors.contains(&node) => view.config_of(node).traitor_share * (servers - 1),
        power => power * (100 - share),
    };
    let theirs: u64 = traitors.iter().map(|&node| power(node)).sum();
    (100 * theirs).checked_div(view.servers().map(power).sum()).filter(|_| theirs > 0)
}

/// A miner has the colour of its chain's last block, so a fork shows as two colours.
fn loyal_miners(view: &View, loyal: &[NodeId], traitors: &[NodeId]) -> Part {
    let node = |&id: &NodeId| {
        let tip = miner(view, id).and_then(|it| it.ledger.tree.ancestry(it.ledger.tip).next());
        Part::node(id, tip.map_or(Chip::outlined(""), |it| Chip::held("").colour(colour(it))))
    };
    let power = traitors_share(view, traitors).map(|share| format!("{}% of power", 100 - share));
    let nodes = if loyal.len() > 4 { Part::grid(4) } else { Part::row() };
    Part::frame(if traitors.is_empty() { "Miners" } else { "Loyal miners" })
        .named(MINERS)
        .subtitle(power.unwrap_or_default())
        .with(nodes.with_all(loyal.iter().map(node).map(Part::small)))
        .with_all(mempool(view, loyal))
}

fn traitor(view: &View, id: NodeId, traitors: &[NodeId]) -> Part {
    let share = traitors_share(view, traitors).filter(|_| traitors.len() == 1);
    traitor::part(id).subtitle(match (miner(view, id).and_then(|it| it.behaviour), share) {
        (Some(Admin::InvalidBlocks), _) => "forges blocks".into(),
        (Some(Admin::EasyBlocks), _) => "mines easy blocks".into(),
        (_, Some(share)) => format!("{share}% of power"),
        _ => String::new(),
    })
}

/// From the miners to the blocks that they try to extend.
fn tips(view: &View, chains: &Chains, loyal: &[NodeId], traitors: &[NodeId]) -> Vec<Connector> {
    let card = |id: BlockId| chains.card_of(id);
    let mut groups: Vec<(String, Vec<NodeId>)> = Vec::new();
    for (node, miner) in miners(view).filter(|(node, _)| loyal.contains(node)) {
        let Some(tip) = card(miner.ledger.tip) else { continue };
        match groups.iter_mut().find(|(known, _)| *known == tip) {
            Some((_, nodes)) => nodes.push(node),
            None => groups.push((tip, alloc::vec![node])),
        }
    }
    let of_loyal = groups.iter().take(TIPS_MAX).map(|(tip, nodes)| {
        let label = if groups.len() == 1 { "tip".into() } else { some(view, nodes) };
        Connector::new(MINERS, tip, Chip::plain(label)).bold_if(true)
    });
    let of_traitors = traitors.iter().filter_map(|&node| {
        let tip = card(miner(view, node)?.mines_on())?;
        Some(Connector::new(node, tip, Chip::plain("tip")).bold_if(true))
    });
    of_loyal.chain(of_traitors).collect()
}

/// One arrow for the chain that a traitor sends to all the loyal miners.
fn publishing(view: &View, from: NodeId, loyal: &[NodeId]) -> Option<Connector> {
    let mut flights = view.flights().filter(|(flight, _)| flight.from == from);
    let (_, branch) = flights.find(|(_, message)| matches!(message, Message::Branch(_)))?;
    let arrow = Connector::new(from, MINERS, label(branch)?).bold_if(true);
    Some(loyal.iter().fold(arrow, |arrow, &to| arrow.carries(from, to)))
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let (traitors, loyal): (Vec<NodeId>, Vec<NodeId>) =
        view.servers().partition(|&node| history::is_traitor(past, node));
    let deposits: Vec<Deposit> = view.clients().filter_map(|id| deposit(view, id)).collect();
    let coins: Vec<u32> = deposits.iter().map(|it| it.payment.coin).collect();
    let forest = Forest::new(view, &coins);
    let mut chains = Chains::new(view, past, &forest, &deposits);

    let network = Part::across()
        .keep_order()
        .with(loyal_miners(view, &loyal, &traitors))
        .with_all(traitors.iter().map(|&id| traitor(view, id, &traitors)));
    let clients = Part::across().with_all(view.clients().map(|id| client(id, &deposits)));
    let network = Part::flow()
        .spaced_for("confirmed")
        .with(network)
        .with_all(view.clients().next().map(|_| clients));
    let lead = Part::flow().with(chains.tree()).with(network);
    let figure = notes::annotate(Figure::new("chains", lead), view, &chains, &deposits)
        .arrows(tips(view, &chains, &loyal, &traitors))
        .arrows(traitors.iter().filter_map(|&id| publishing(view, id, &loyal)))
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
