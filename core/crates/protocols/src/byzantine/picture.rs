//! The picture: what each loyal lieutenant has heard, and what the traitors say. Colour is the
//! order.

use super::general::General;
use super::hearsay::Heard;
use super::message::{Message, Order};
use super::traitor::Tactic;
use super::{ByzantineGenerals, COMMANDER, Node};
use crate::common::parts::traitor;
use crate::kit::*;
use alloc::format;

type View<'a> = WorldView<'a, ByzantineGenerals>;

/// With more generals than this, the tables shorten an order to its initial.
const SPELLED_OUT_MAX: u16 = 4;

fn general<'a>(view: &'a View, id: NodeId) -> Option<&'a General> {
    view.process(id).map(|Node::General(general)| general)
}

fn colour(order: Order) -> u64 {
    u64::from(order.index()) + 1
}

fn is_brief(view: &View) -> bool {
    view.kernel().servers > SPELLED_OUT_MAX
}

fn order_chip(view: &View, fill: Fill, order: Option<Order>) -> Chip {
    let Some(order) = order else {
        return Chip::new(fill, if is_brief(view) { "–" } else { "none" });
    };
    let text = if is_brief(view) { ["A", "R"][usize::from(order.index())] } else { order.row() };
    Chip::new(fill, text).colour(colour(order))
}

fn heard_chip(view: &View, heard: Option<Heard>) -> Chip {
    match heard {
        None => Chip::plain("?"),
        Some(Heard::Order(order)) => order_chip(view, Fill::Held, Some(order)),
        Some(Heard::Forged(_)) => Chip::faulty(if is_brief(view) { "F" } else { "forged" }),
        Some(Heard::Nothing | Heard::Missing) => order_chip(view, Fill::Outlined, None),
    }
}

/// A signed order is written as in the paper, with the numbers of its signers: `attack:1:3`.
pub(super) fn label(message: &Message) -> Chip {
    let Some(order) = message.order else { return Chip::outlined("nothing new") };
    let mut text = order.row().to_string();
    for signature in &message.signatures {
        text += &format!(":{}", signature.signer().0 + 1);
    }
    Chip::held(text).colour(colour(order))
}

fn is_traitor(view: &View, id: NodeId) -> bool {
    view.checker().generals[id.index()].is_traitor
}

fn look(view: &View, id: NodeId) -> Option<Look> {
    let general = general(view, id);
    if is_traitor(view, id) {
        let note = match general.and_then(|general| general.tactics.last()) {
            _ if id == COMMANDER => "commander",
            Some(Tactic::Behaviour(behaviour)) => behaviour.word(),
            _ => "",
        };
        return Some(traitor::look(id, "", note));
    }
    let general = general?;
    let order = if id == COMMANDER { Some(general.config.order) } else { general.decision };
    let Some(order) = order else { return Some(Look::new(id, Chip::outlined(""))) };
    let look = Look::new(id, Chip::settled("").colour(colour(order)));
    let look = match id {
        COMMANDER => look.status("commander").note(format!("orders “{}”", order.row())),
        _ => look.status(format!("{}s", order.row())),
    };
    Some(if view.checker().generals[id.index()].has_crashed {
        look.note("has crashed")
    } else {
        look
    })
}

fn loyal_lieutenants<'a>(view: &'a View) -> impl Iterator<Item = &'a General> {
    view.servers().skip(1).filter(|&id| !is_traitor(view, id)).filter_map(|id| general(view, id))
}

/// What a lieutenant takes `source` to have said. With oral messages and more than two rounds, that
/// is the majority of a subtree, which is pending until the subtree is complete.
fn report(view: &View, general: &General, source: NodeId) -> Chip {
    let hearsay = &general.hearsay;
    if source == general.me || source != COMMANDER && hearsay.rounds == 1 {
        return Chip::plain("");
    }
    if source == COMMANDER {
        return heard_chip(view, hearsay.get(&[COMMANDER]));
    }
    let path = [COMMANDER, source];
    match hearsay.get(&path) {
        Some(heard) if hearsay.rounds > 2 && !general.config.is_signed => {
            match hearsay.majority(&path, &general.config) {
                Some(order) => order_chip(view, Fill::Held, Some(order)),
                None => order_chip(view, Fill::Pending, heard.order()),
            }
        }
        heard => heard_chip(view, heard),
    }
}

fn reports(view: &View) -> Table {
    let row = |general: &General| {
        let is_wrong = view.violations().iter().any(|it| it.nodes.contains(&general.me));
        let decision = match general.decision {
            Some(_) => order_chip(view, Fill::Settled, general.decision).wrong_if(is_wrong),
            None => Chip::plain("?"),
        };
        Row::new(view.name(general.me))
            .cells(view.servers().map(|source| report(view, general, source)))
            .rule_after(view.kernel().servers)
            .cell(decision)
    };
    let heading = |id| format!("{}{}", if is_brief(view) { "" } else { "from " }, view.name(id));
    Table::new("What the loyal lieutenants hear", "")
        .columns(view.servers().map(heading).chain(["does".to_string()]))
        .rows(loyal_lieutenants(view).map(row))
        .placeholder("No loyal lieutenant is running.")
}

/// The second and third levels of one lieutenant's tree.
fn tree(view: &View, general: &General) -> Table {
    let others: Vec<NodeId> = general.hearsay.others(&[COMMANDER]).collect();
    let row = |&source: &NodeId| {
        let cell = |&relay: &NodeId| {
            let path = [COMMANDER, source, relay];
            heard_chip(view, general.hearsay.get(&path[..if relay == source { 2 } else { 3 }]))
        };
        let row = Row::new(format!("{} said", view.name(source))).cells(others.iter().map(cell));
        match general.hearsay.majority(&[COMMANDER, source], &general.config) {
            Some(order) if !general.config.is_signed => row.note(format!("→ {}", order.row())),
            _ => row,
        }
    };
    let title = format!("{}'s hearsay", view.name(general.me));
    Table::new(title, "according to each lieutenant")
        .columns(others.iter().map(|&relay| view.name(relay)))
        .rows(others.iter().map(row))
}

/// What a traitor has sent to a lieutenant, or else what the user has chosen for it.
fn said(view: &View, traitor: NodeId, receiver: NodeId) -> Vec<Chip> {
    let sent = view.checker().generals[traitor.index()].said.iter();
    let sent = sent.filter(|(to, _)| *to == receiver);
    let mut chips: Vec<Chip> =
        sent.map(|(_, order)| order_chip(view, Fill::Held, *order)).collect();
    let tactics = general(view, traitor).map_or(&[][..], |general| &general.tactics);
    let chosen = tactics.iter().rev().find_map(|tactic| match tactic {
        Tactic::Tell { to, order, .. } if *to == receiver => Some(*order),
        _ => None,
    });
    if chips.is_empty() {
        chips.extend(chosen.map(|order| order_chip(view, Fill::Pending, order)));
    }
    chips
}

pub(super) fn diagram(view: &View) -> Diagram {
    // With three rounds or more, a traitor's lies are a row and a column of the tree.
    let detail = match loyal_lieutenants(view).next().filter(|it| it.hearsay.rounds > 2) {
        Some(general) => tree(view, general),
        None => {
            let traitors: Vec<NodeId> = view.servers().filter(|&id| is_traitor(view, id)).collect();
            let receivers = view.servers().map(|id| (id, view.name(id)));
            traitor::table(&traitors, receivers, &|from, to| said(view, from, to))
        }
    };
    Diagram::new(Arrangement::Ring)
        .link(view.servers(), view.servers())
        .looks(view.servers().filter_map(|id| look(view, id)))
        .panel(reports(view))
        .panel(detail)
        .legend([
            Chip::held("attack").colour(colour(Order::Attack)),
            Chip::held("retreat").colour(colour(Order::Retreat)),
            Chip::pending("not final, or not sent yet"),
        ])
}
