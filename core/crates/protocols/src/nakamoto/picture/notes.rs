//! What the picture points out: a coin that is spent twice, a rejected block, and which branch wins.

use super::super::block::FULL_WORK;
use super::super::declare::Invariant;
use super::chains::Chains;
use super::forest::Shown;
use super::{Deposit, View, miners};
use crate::kit::figure::{Connector, Figure, Note};
use crate::kit::*;
use alloc::format;

pub fn is_violated(view: &View, check: Invariant) -> bool {
    view.violations().iter().any(|it| it.check == check.index())
}

/// Joins a client's payment to another one of the same coin, and explains a payment that is undone.
fn double_spend(figure: Figure, view: &View, chains: &Chains, deposit: &Deposit) -> Figure {
    let Deposit { payment, is_undone, .. } = *deposit;
    let of_coin = || chains.payments().filter(|(_, it)| it.coin == payment.coin);
    let own = of_coin().find(|(_, it)| *it == payment).map(|(shown, _)| &shown.name);
    let rival = of_coin().find(|(_, it)| *it != payment);
    let title = "A confirmed payment is undone";
    let (Some(own), Some((shown, rival))) = (own, rival) else {
        let note = match (own, rival) {
            (_, Some((_, rival))) => {
                let text = format!("The chain gives the coin to {}.", view.name(rival.payee));
                Note::new(payment.payee, title, text)
            }
            (Some(own), _) => Note::new(own, title, "The winning branch lacks it."),
            _ => Note::new(payment.payee, title, "It is no longer in its node's chain."),
        };
        return figure.notes(is_undone.then(|| note.wrong_if(true)));
    };
    let label = if is_undone { Chip::plain("").wrong_if(true) } else { Chip::pending("") };
    let text = format!("The other branch pays it to {}.", view.name(rival.payee));
    figure
        .arrow(Connector::new(own, &shown.name, label).mutual().named("twice"))
        .notes(is_undone.then(|| Note::new("twice", title, text).wrong_if(true)))
}

/// Two clients who have accepted the same coin.
fn accepted_twice(view: &View, deposits: &[Deposit]) -> Option<Note> {
    let accepted = || deposits.iter().filter(|it| it.is_accepted).map(|it| it.payment);
    let rival = |one: &super::Payment| accepted().find(|it| it.coin == one.coin && it != one);
    let (one, other) = accepted().find_map(|one| Some((one, rival(&one)?)))?;
    let title = format!("Coin {} is accepted twice", one.coin);
    let text = format!("Only one of {} can keep it.", view.list([one.payee, other.payee]));
    Some(Note::new(other.payee, title, text).wrong_if(is_violated(view, Invariant::Final)))
}

/// The latest block in the picture that some node has rejected.
fn rejection(view: &View, chains: &Chains) -> Option<Note> {
    let rejected = miners(view).filter_map(|(_, miner)| chains.forest.get(miner.rejected?));
    let id = rejected.max_by_key(|it| it.block.id.height)?.block.id;
    let nodes = miners(view).filter(|(_, miner)| miner.rejected == Some(id)).map(|it| it.0);
    let text = match view.checker().blocks.flaw(id) {
        Some(Some(coin)) => format!("It spends coin {coin} again."),
        Some(None) => "It overpays its miner.".into(),
        None => "Their version is too old.".into(),
    };
    let title = match &nodes.collect::<Vec<_>>()[..] {
        nodes if nodes.len() > 3 => format!("Rejected by {} miners", nodes.len()),
        nodes => format!("Rejected by {}", view.list(nodes.iter().copied())),
    };
    Some(Note::new(chains.card_of(id)?, title, text).wrong_if(!view.checker().is_invalid(id)))
}

fn is_split(view: &View) -> bool {
    view.servers().any(|node| !view.reaches(NodeId(0), node))
}

/// Compares the two public branches that have the most work.
fn contest(view: &View, chains: &Chains) -> Option<Note> {
    let forest = chains.forest;
    let is_valid = |it: &&Shown| !it.is_secret && !view.checker().is_invalid(it.block.id);
    let leaves = || forest.leaves().filter(is_valid);
    let best = leaves().max_by_key(|it| it.work)?;
    let rival = leaves().filter(|it| it.name != best.name).max_by_key(|it| it.work)?;
    let is_shared = |it: &&Shown| forest.ancestry(rival.block.id).any(|own| own.name == it.name);
    let fork = forest.ancestry(best.block.id).find(is_shared);
    let fork = fork.map_or(forest.floor, |it| it.block.id.height);
    let [more, fewer] = [best, rival].map(|it| it.block.id.height - fork);
    let followers = |leaf: &Shown| miners(view).any(|(_, it)| it.ledger.tip == leaf.block.id);
    let (title, text) = if best.work == rival.work {
        ("A tie".into(), "Miners keep the first that they saw.")
    } else if best.work - rival.work != u64::from(more.saturating_sub(fewer)) * FULL_WORK {
        let title = format!("Work {} beats work {}", best.work, rival.work);
        if is_violated(view, Invariant::MostWork) && followers(rival) {
            let text = "But the miners count blocks.";
            return Some(Note::new(&best.name, title, text).wrong_if(true));
        }
        (title, "Length does not count.")
    } else if followers(rival) && !is_split(view) {
        (format!("{more} blocks beat {fewer}"), "So the miners will switch.")
    } else {
        (format!("{more} blocks beat {fewer}"), "")
    };
    Some(Note::new(&best.name, title, text))
}

pub fn annotate(mut figure: Figure, view: &View, chains: &Chains, deposits: &[Deposit]) -> Figure {
    let undone = deposits.iter().find(|it| it.is_undone);
    if let Some(deposit) = undone.or(deposits.first()) {
        figure = double_spend(figure, view, chains, deposit);
    }
    for (from, to, label) in chains.brackets.iter().rev().take(1) {
        figure = figure.bracket(from, to, label.clone());
    }
    figure
        .notes(accepted_twice(view, deposits).filter(|_| undone.is_none()))
        .notes(rejection(view, chains).or_else(|| contest(view, chains)))
}
