//! The miners, traitors and clients, and the arrows from the miners to the blocks that they extend.

use super::super::block::{BlockId, Payment};
use super::super::declare::Admin;
use super::super::message::Message;
use super::chains::Chains;
use super::{Deposit, View, colour, label, miner, miners, payment_text};
use crate::common::parts::traitor;
use crate::kit::figure::{Connector, Part};
use crate::kit::*;
use alloc::format;

const MEMPOOL_MAX: usize = 2;
const TIPS_MAX: usize = 3;

/// The nodes on one side of a partition, or all of them.
pub struct Side {
    /// The name of the box of its loyal miners.
    name: String,
    loyal: Vec<NodeId>,
    traitors: Vec<NodeId>,
    clients: Vec<NodeId>,
}

/// The sides, in the order of the branches that they follow.
pub fn sides(view: &View, chains: &Chains, traitors: &[NodeId]) -> Vec<Side> {
    let group = |node: &NodeId| view.kernel().links.groups.get(node.index()).copied();
    let mut sides: Vec<(Vec<usize>, Side)> = Vec::new();
    for first in view.servers() {
        let is_with = |node: &NodeId| group(node) == group(&first);
        if view.servers().find(is_with) != Some(first) {
            continue;
        }
        let name =
            if first.0 == 0 { "miners".into() } else { format!("miners-{}", view.name(first)) };
        let (traitors, loyal) =
            view.servers().filter(is_with).partition(|it| traitors.contains(it));
        let side =
            Side { name, loyal, traitors, clients: view.clients().filter(is_with).collect() };
        let branch = chains.forest.route_to(miner(view, first).map(|it| it.ledger.tip));
        sides.insert(sides.partition_point(|(other, _)| *other <= branch), (branch, side));
    }
    sides.into_iter().map(|(_, side)| side).collect()
}

impl Side {
    pub fn part(&self, view: &View, traitors: &[NodeId], deposits: &[Deposit]) -> Part {
        let loyal = (!self.loyal.is_empty()).then(|| loyal_miners(view, &self.loyal, traitors));
        let miners = Part::across()
            .with_all(loyal.map(|it| it.named(&self.name)))
            .with_all(self.traitors.iter().map(|&id| traitor(view, id, traitors)));
        let clients = Part::across().with_all(self.clients.iter().map(|&id| client(id, deposits)));
        let part = Part::flow().spaced_for("confirmed").with(miners);
        part.with_all((!self.clients.is_empty()).then_some(clients))
    }

    pub fn arrows(&self, view: &View, chains: &Chains) -> Vec<Connector> {
        let mut arrows = tips(view, chains, self);
        arrows.extend(self.traitors.iter().filter_map(|&id| publishing(view, id, self)));
        arrows
    }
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
    let is_whole = loyal.len() + traitors.len() == view.servers().count();
    let power = traitors_share(view, traitors)
        .filter(|_| is_whole)
        .map(|share| format!("{}% of power", 100 - share));
    let nodes = if loyal.len() > 4 { Part::grid(4) } else { Part::row() };
    Part::frame(if traitors.is_empty() { "Miners" } else { "Loyal miners" })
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
fn tips(view: &View, chains: &Chains, side: &Side) -> Vec<Connector> {
    let Side { name, loyal, traitors, .. } = side;
    // An arrow to an earlier block would cross the cards after it.
    let card = |id: BlockId| chains.card_of(id).filter(|_| chains.forest.children(id).count() == 0);
    let mut groups: Vec<(String, Vec<NodeId>)> = Vec::new();
    for (node, miner) in miners(view).filter(|(node, _)| loyal.contains(node)) {
        let Some(tip) = card(miner.ledger.tip) else { continue };
        match groups.iter_mut().find(|(known, _)| *known == tip) {
            Some((_, nodes)) => nodes.push(node),
            None => groups.push((tip, alloc::vec![node])),
        }
    }
    let of_loyal = groups.iter().take(TIPS_MAX).map(|(tip, nodes)| {
        let label = if nodes.len() == loyal.len() { "tip".into() } else { some(view, nodes) };
        Connector::new(name, tip, Chip::plain(label)).bold_if(true)
    });
    let of_traitors = traitors.iter().filter_map(|&node| {
        let tip = card(miner(view, node)?.mines_on())?;
        Some(Connector::new(node, tip, Chip::plain("tip")).bold_if(true))
    });
    of_loyal.chain(of_traitors).collect()
}

/// One arrow for the chain that a traitor sends to all the loyal miners.
fn publishing(view: &View, from: NodeId, Side { name, loyal, .. }: &Side) -> Option<Connector> {
    let mut flights = view.flights().filter(|(flight, _)| flight.from == from);
    let (_, branch) = flights.find(|(flight, message)| {
        matches!(message, Message::Branch(_)) && loyal.contains(&flight.to)
    })?;
    let arrow = Connector::new(from, name, label(branch)?).bold_if(true);
    Some(loyal.iter().fold(arrow, |arrow, &to| arrow.carries(from, to)))
}
