//! The two conditions of interactive consistency (§1), judged for the loyal generals.

use super::declare::{Event, Invariant};
use super::message::Order;
use super::traitor::Tactic;
use super::{COMMANDER, Node};
use crate::common::explain::evidence::{PriorEvents, cause};
use crate::kit::*;
use alloc::format;

/// What is known of one general.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Known {
    pub is_traitor: bool,
    /// A general that has been down has missed messages, so it is faulty too.
    pub has_crashed: bool,
    /// Its decision, if it was loyal when it decided.
    pub decision: Option<Order>,
}

impl Known {
    fn is_loyal(&self) -> bool {
        !self.is_traitor && !self.has_crashed
    }
}

/// Who is loyal, and what each loyal lieutenant has decided.
#[derive(Clone, Debug, Hash)]
pub struct Invariants {
    pub(super) generals: Vec<Known>,
    /// The commander's own setting. The lieutenants' settings mean nothing.
    order: Option<Order>,
}

impl Invariants {
    /// Both conditions are about all loyal lieutenants, so they hold only when all have decided.
    pub(super) fn judgement(&self, check: u8) -> Judgement {
        let loyal = || (0..).map(NodeId).zip(&self.generals).skip(1).filter(|it| it.1.is_loyal());
        let count = loyal().count() as u64;
        let obstacle = match Invariant::at(check) {
            Some(Invariant::Agreement) if count < 2 => "fewer than two lieutenants are loyal",
            Some(Invariant::Obedience) if !self.generals[COMMANDER.index()].is_loyal() => {
                "the commander is a traitor or has crashed"
            }
            Some(Invariant::Obedience) if count == 0 => "no lieutenant is loyal",
            _ => {
                return match loyal().find(|(_, known)| known.decision.is_none()) {
                    Some((id, _)) => {
                        Judgement::TooEarly(format!("{} has not decided", server_name(id)))
                    }
                    None => Judgement::of(count, "loyal lieutenant", "loyal lieutenants"),
                };
            }
        };
        Judgement::not_judged(obstacle)
    }
}

impl Checker<Node> for Invariants {
    fn new(servers: u16) -> Self {
        Invariants { generals: alloc::vec![Known::default(); servers.into()], order: None }
    }

    fn booted(&mut self, node: NodeId, Node::General(general): &Node, _: &Chunked<Tactic>) {
        if node == COMMANDER {
            self.order = Some(general.config.order);
        }
    }

    fn after_handler(
        &mut self,
        node: NodeId,
        Node::General(general): &Node,
        _: &[EffectOf<Node>],
        _: &Kernel,
        found: &mut Findings,
    ) {
        let known = &mut self.generals[node.index()];
        known.is_traitor |= !general.is_loyal();
        let is_due = known.is_loyal() && known.decision.is_none();
        let Some(decision) = general.decision.filter(|_| is_due) else { return };
        known.decision = Some(decision);

        let (name, does) = (server_name(node), decision.row());
        let order = self.order.filter(|_| self.generals[COMMANDER.index()].is_loyal());
        if let Some(order) = order.filter(|order| *order != decision) {
            let order = order.row();
            let statement = format!("The loyal commander ordered “{order}”, but {name} {does}s.");
            found.push(
                Invariant::Obedience
                    .finding(node, statement)
                    .value(does)
                    .expected(order)
                    .cite(Event::Command.cited()),
            );
        }
        let opposite = decision.opposite();
        let differs = |other: &Known| other.is_loyal() && other.decision == Some(opposite);
        if let Some(other) = self.generals.iter().position(differs) {
            let other = server_name(NodeId(other as u16));
            let statement =
                format!("{name} {does}s and {other} {}s, although both are loyal.", opposite.row());
            found.push(
                Invariant::Agreement.finding(node, statement).value(does).value(opposite.row()),
            );
        }
    }

    fn ended(&mut self, node: NodeId, _: &Chunked<Tactic>) {
        if let Some(known) = self.generals.get_mut(node.index()) {
            known.has_crashed = true;
        }
    }
}

/// Names the latest missing message of a loyal general, or else the latest lie.
pub(super) fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
    let prior = PriorEvents::new(violation, trace, names);
    let is = |event: &TraceEvent, kind| Event::of(event) == Some(kind);
    let is_loyal = |node| prior.last(|it| is(it, Event::Betray) && it.node == node).is_none();
    if let Some(missing) = prior.last(|it| is(it, Event::Missing) && is_loyal(it.peer)) {
        let did = format!("stopped waiting for {}", prior.name(missing.peer));
        let rule = "A general whose message misses its round counts as one more traitor.";
        return cause(Some(prior.fact(missing, &did)), rule);
    }
    let lie = prior.last(|it| is(it, Event::Lie));
    let fact = lie.map(|lie| prior.fact(lie, &format!("lied to {}", prior.name(lie.peer))));
    cause(fact, "The loyal generals neither outvoted the lies nor exposed them.")
}
