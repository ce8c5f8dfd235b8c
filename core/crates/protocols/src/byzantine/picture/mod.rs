//! The picture: a lane for each general, with who told whom what in each round, and the decision
//! that follows. Colour is the order.

mod notes;

use super::general::General;
use super::hearsay::Heard;
use super::message::{Kind, Message, Order};
use super::traitor::Tactic;
use super::{ByzantineGenerals, COMMANDER, Node};
use crate::common::parts::traitor;
use crate::kit::figure::{Connector, Direction, Figure, Part};
use crate::kit::*;
use alloc::format;

type View<'a> = WorldView<'a, ByzantineGenerals>;

/// With more generals than this, an order is shortened to its initial.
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

fn loyal_lieutenants<'a>(view: &'a View) -> impl Iterator<Item = &'a General> {
    view.servers().skip(1).filter(|&id| !is_traitor(view, id)).filter_map(|id| general(view, id))
}

/// The name of a lane's part in one column, such as `decision-n2`.
fn at(view: &View, column: &str, id: NodeId) -> String {
    format!("{column}-{}", view.name(id))
}

/// The name of the cell that shows what one general has told another, such as `n4-tells-n2`.
fn told(view: &View, from: NodeId, to: NodeId) -> String {
    format!("{}-tells-{}", view.name(from), view.name(to))
}

/// One message of the first two rounds.
#[derive(Clone, Copy)]
enum Report {
    Awaited,
    /// It is in flight, or the user has chosen it for a traitor.
    Coming(Option<Order>),
    Heard(Heard),
}

fn path_from(source: NodeId) -> Vec<NodeId> {
    if source == COMMANDER { [COMMANDER].into() } else { [COMMANDER, source].into() }
}

fn report(view: &View, from: NodeId, to: NodeId) -> Report {
    let path = path_from(from);
    if let Some(heard) = general(view, to).and_then(|it| it.hearsay.get(&path)) {
        return Report::Heard(heard);
    }
    let flying = view.flights().find(|(flight, message)| flight.to == to && message.path == path);
    let tactics = general(view, from).map_or(&[][..], |general| &general.tactics);
    let chosen = tactics.iter().rev().find_map(|tactic| match tactic {
        Tactic::Tell { to: receiver, order, .. } if *receiver == to => Some(*order),
        _ => None,
    });
    flying.map(|(_, message)| message.order).or(chosen).map_or(Report::Awaited, Report::Coming)
}

/// With oral messages and more than two rounds, a lieutenant counts the majority of what everyone
/// says about a report, and not the report itself.
fn is_recursive(general: &General) -> bool {
    general.hearsay.rounds > 2 && !general.config.is_signed
}

fn report_cell(view: &View, from: NodeId, to: NodeId) -> Part {
    let report = report(view, from, to);
    let judge = general(view, to).filter(|it| is_recursive(it) && from != COMMANDER);
    let mut chip = match (report, judge) {
        (Report::Awaited, _) => Chip::pending("?"),
        (Report::Coming(order), _) => order_chip(view, Fill::Pending, order),
        (Report::Heard(heard), Some(it)) => match it.hearsay.majority(&path_from(from), &it.config)
        {
            Some(order) => order_chip(view, Fill::Held, Some(order)),
            None => order_chip(view, Fill::Outlined, heard.order()),
        },
        (Report::Heard(Heard::Order(order) | Heard::Forged(order)), _) => {
            order_chip(view, Fill::Held, Some(order))
        }
        (Report::Heard(_), _) => order_chip(view, Fill::Outlined, None),
    };
    // Only three lanes leave room for the signatures.
    if view.config().is_signed && chip.colour > 0 && view.kernel().servers < SPELLED_OUT_MAX {
        chip.text.extend(path_from(from).iter().map(|signer| format!(":{}", signer.0 + 1)));
    }
    let cell = Part::cell(chip).named(told(view, from, to));
    let cell = cell.struck_if(matches!(report, Report::Heard(Heard::Forged(_))));
    match (is_brief(view), from == COMMANDER) {
        (true, _) => cell.small().as_wide_as("n2"),
        (false, true) => cell.small().as_wide_as("retreat"),
        (false, false) => {
            cell.small().as_wide_as("retreat").title(format!("{} says", view.name(from)))
        }
    }
}

/// The other lieutenants, whose reports a loyal one waits for.
fn sources<'a>(view: &'a View, to: NodeId) -> impl Iterator<Item = NodeId> + 'a {
    let has_relays = general(view, to).is_some_and(|it| it.hearsay.rounds > 1);
    view.servers().skip(1).filter(move |&from| from != to && has_relays && !is_traitor(view, to))
}

/// How many of a lieutenant's reports support its decision, and how many do not.
fn score(general: &General) -> Option<(usize, usize)> {
    let (hearsay, decision) = (&general.hearsay, general.decision?);
    let relays = hearsay.others(&[COMMANDER]).filter(|_| hearsay.rounds > 1);
    let relayed = relays.map(|from| hearsay.majority(&path_from(from), &general.config));
    let votes: Vec<Order> =
        relayed.chain([hearsay.get(&[COMMANDER]).map(Heard::or_retreat)]).collect::<Option<_>>()?;
    let supporting = votes.iter().filter(|&&order| order == decision).count();
    Some((supporting, votes.len() - supporting))
}

fn is_accused(view: &View, id: NodeId) -> bool {
    view.violations().iter().any(|it| it.nodes.contains(&id))
}

fn decision(view: &View, id: NodeId) -> Part {
    let Some(general) = general(view, id).filter(|_| !is_traitor(view, id)) else {
        return Part::column();
    };
    let reason = match (general.decision, general.config.is_signed) {
        (None, _) => "undecided".into(),
        (_, true) => match Order::ALL.iter().filter(|it| general.hearsay.holds(**it)).count() {
            0 => "no order".into(),
            1 => "one order".into(),
            _ => "both orders".into(),
        },
        _ => score(general).map(|(yes, no)| format!("{yes} to {no}")).unwrap_or_default(),
    };
    let chip = match general.decision {
        None => Chip::pending("?"),
        order => order_chip(view, Fill::Settled, order).wrong_if(is_accused(view, id)),
    };
    let cell = Part::cell(chip).subtitle(&reason).named(at(view, "decision", id));
    match general.decision.filter(|_| is_brief(view)) {
        Some(order) => cell.small().subtitle(format!("{}s, {reason}", order.row())),
        None if is_brief(view) => cell.small(),
        None => cell.small().as_wide_as("retreat"),
    }
}

fn head(view: &View, id: NodeId) -> Part {
    let role = if id == COMMANDER { "commander" } else { "lieutenant" };
    match (is_traitor(view, id), view.checker().generals[id.index()].has_crashed) {
        (true, _) => traitor::part(id).subtitle(role),
        (_, true) => Part::node(id, Chip::outlined("")).subtitle("has crashed"),
        _ => Part::node(id, Chip::outlined("")).subtitle(role),
    }
}

/// Cells along a lane, in a box so that an arrow ends at all of them and not at the first. As a grid
/// they never wrap, which would spoil their alignment.
fn inbox(cells: Vec<Part>) -> Part {
    Part::frame("").small().with(Part::grid(cells.len()).direction(Direction::Flow).with_all(cells))
}

/// The parts of a lane: the commander's order, the first round, the later rounds and the decision.
fn lane(view: &View, id: NodeId) -> Vec<Part> {
    if id == COMMANDER {
        // Initials are aligned by their source, and the commander's lane has room to name those.
        let name = |it| Part::cell(Chip::outlined(view.name(it))).small();
        let names = is_brief(view).then(|| inbox(view.servers().skip(1).map(name).collect()));
        return [Part::dot(0).named("order"), Part::column()].into_iter().chain(names).collect();
    }
    let mut cells: Vec<Part> = sources(view, id).map(|from| report_cell(view, from, id)).collect();
    if is_brief(view) && !cells.is_empty() {
        cells.insert(id.index() - 1, report_cell(view, COMMANDER, id).named(""));
    }
    let reports = match cells.is_empty() {
        true => Part::column(),
        false => inbox(cells),
    };
    let relays = Part::dot(0).named(at(view, "relay", id));
    [
        Part::column(),
        Part::flow().with(report_cell(view, COMMANDER, id)).with(relays),
        reports.named(at(view, "reports", id)),
        decision(view, id),
    ]
    .into()
}

/// The arrow of a message, which is bold if a traitor has sent it.
fn arrow(view: &View, from: NodeId, to: NodeId) -> Option<Connector> {
    let line = match report(view, from, to) {
        Report::Awaited => return None,
        // Among many generals, the loyal relays would hide the lies.
        Report::Heard(_) if is_brief(view) && from != COMMANDER && !is_traitor(view, from) => {
            return None;
        }
        Report::Coming(order) => Chip::pending("").colour(order.map_or_default(colour)),
        Report::Heard(Heard::Order(it) | Heard::Forged(it)) => Chip::held("").colour(colour(it)),
        Report::Heard(Heard::Nothing) => Chip::outlined(""),
        Report::Heard(Heard::Missing) => Chip::faulty(""),
    };
    let arrow = match from {
        COMMANDER => Connector::new("order", told(view, from, to), line),
        _ => Connector::new(at(view, "relay", from), at(view, "reports", to), line),
    };
    Some(arrow.straight().bold_if(is_traitor(view, from)).carries(from, to))
}

pub(super) fn diagram(view: &View) -> Diagram {
    let rounds = view.servers().find_map(|id| Some(general(view, id)?.hearsay.rounds));
    let (later, meaning) = match rounds.unwrap_or(2) {
        1 => ("no relays".to_string(), ""),
        2 => ("round 2".into(), "they relay it"),
        last if view.config().is_signed => (format!("rounds 2–{last}"), "they relay it"),
        last => (format!("rounds 2–{last}"), "what each was told, by majority"),
    };
    let rule = if view.config().is_signed { "by signed orders" } else { "by majority" };
    let lanes = Part::sequence([
        Part::column(),
        Part::heading("round 1").subtitle("the order").chip(Chip::outlined("")),
        Part::heading(later).subtitle(meaning).chip(Chip::outlined("")),
        Part::heading("decide").subtitle(rule),
    ]);
    let lanes = view.servers().fold(lanes, |all, id| all.lane(head(view, id), lane(view, id)));
    let arrows = view.servers().skip(1).flat_map(|to| {
        [COMMANDER].into_iter().chain(sources(view, to)).filter_map(move |it| arrow(view, it, to))
    });
    let figure = Figure::new("rounds", lanes.spaced_for("ok"))
        .arrows(arrows)
        .notes(notes::violation(view))
        .notes(notes::most_telling(view))
        .quiet([Kind::Order, Kind::Relay].map(Kind::index));
    let key = |order: Order, initial| {
        let text = if is_brief(view) { format!("{initial}: ") } else { String::new() };
        Chip::held(text + order.row()).colour(colour(order))
    };
    Diagram::of(figure).link(view.servers(), view.servers()).legend([
        key(Order::Attack, 'A'),
        key(Order::Retreat, 'R'),
        Chip::pending("not received yet"),
        Chip::faulty("a traitor, whose arrows are bold"),
    ])
}
