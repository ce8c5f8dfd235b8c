//! A general. The recursion of OM(m) unfolds into one message for each path (§3), and SM(m) uses
//! the same paths. A lieutenant relays each message as it arrives, and needs the end of a round
//! only to detect that one is missing (§6).

use super::declare::{Admin, Config, Event, Rule, State};
use super::hearsay::{Heard, Hearsay};
use super::message::{Message, Order};
use super::traitor::Tactic;
use super::{COMMANDER, Node, Timer};
use crate::common::parts::signature::Signature;
use crate::common::parts::traitor;
use crate::kit::*;

/// The commander or a lieutenant.
#[derive(Clone, Debug, Hash)]
pub struct General {
    pub(super) config: Rc<Config>,
    pub(super) me: NodeId,
    /// What it has been told to do as a traitor, oldest first. A loyal general has none.
    pub(super) tactics: Vec<Tactic>,
    /// The commander has sent its order.
    pub(super) has_commanded: bool,
    pub(super) hearsay: Hearsay,
    /// No message of these rounds is still awaited.
    rounds_ended: u64,
    /// It is set once, when no message is awaited any more.
    pub(super) decision: Option<Order>,
}

impl Actor<Node> for General {
    fn boot(
        config: &Rc<Config>,
        disk: Disk<Tactic>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        let mut general = General {
            config: config.clone(),
            me: cx.id(),
            tactics: Vec::new(),
            has_commanded: cx.now_us() > config.start_us,
            hearsay: Hearsay::new(cx.id(), cx.servers(), config),
            rounds_ended: 0,
            decision: None,
        };
        replay(disk, |tactic, _| general.tactics.push(tactic.clone()))?;
        if general.me != COMMANDER {
            general.await_next_round(cx);
        } else if !general.has_commanded {
            cx.set_timer(Timer::Start, config.start_us - cx.now_us());
        }
        Ok(general)
    }

    /// Only the first message along a path counts, and only from the path's last general (A2).
    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        let (path, round) = (&message.path, message.number());
        if path.last() != Some(&from) || path.len() > self.hearsay.rounds {
            return;
        }
        match self.hearsay.get(path) {
            Some(Heard::Missing) => return cx.event(Event::Late).peer(from).index(round).emit(),
            Some(_) => return,
            None => {}
        }
        let verifies = self.config.is_signed && self.config.rules.is_on(Rule::VerifySignatures);
        let heard = match message.order {
            Some(order) if verifies && !message.is_properly_signed() => {
                cx.event(Event::Forgery).peer(from).index(round).emit();
                Heard::Forged(order)
            }
            Some(order) => Heard::Order(order),
            None => Heard::Nothing,
        };
        self.hear(path, heard, &message.signatures, cx);
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        match timer {
            Timer::Start => self.command(cx),
            Timer::Round => self.end_round(cx),
        }
    }

    fn on_command(&mut self, command: u8, arguments: &[u64], cx: &mut Context<Node>) {
        let Some(Ok(tactic)) = Admin::at(command).map(|it| self.tactic_for(it, arguments)) else {
            return;
        };
        if self.is_loyal() {
            cx.event(Event::Betray).emit();
        }
        cx.write(tactic.clone());
        self.tactics.push(tactic);
    }

    fn status(&self) -> NodeStatus {
        if self.me == COMMANDER { State::Commander } else { State::Waiting }.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        let decision = self.decision.map_or("none", |order| order.row());
        Inspection::default()
            .field("loyal", if self.is_loyal() { "yes" } else { "no" })
            .field("heard", self.hearsay.len())
            .field("decision", decision)
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        self.hearsay.len() * size_of::<(Vec<NodeId>, [NodeId; 4], Heard)>()
    }
}

impl General {
    pub(super) fn is_loyal(&self) -> bool {
        self.tactics.is_empty()
    }

    /// Step 1: the commander sends its order to every lieutenant.
    fn command(&mut self, cx: &mut Context<Node>) {
        self.has_commanded = true;
        cx.event(Event::Command).emit();
        self.pass_on(&[], Some(self.config.order), &[], cx);
    }

    /// Step 2. With oral messages, the lieutenant acts as the commander of OM(m - 1) for the value
    /// that it has heard. With signed messages, it relays only an order that is new to it.
    fn hear(
        &mut self,
        path: &[NodeId],
        heard: Heard,
        signatures: &[Signature],
        cx: &mut Context<Node>,
    ) {
        if !cx.ensure(self.decision.is_none(), "a lieutenant decides after its last message") {
            return;
        }
        let order = if self.config.is_signed {
            heard.order().filter(|&order| !self.hearsay.holds(order))
        } else {
            Some(heard.or_retreat())
        };
        self.hearsay.insert(path, heard);
        if path.len() < self.hearsay.rounds {
            cx.event(Event::Relay).peer(path.last().copied()).index(path.len() as u64).emit();
            self.pass_on(path, order, signatures, cx);
        }
        self.decide(cx);
    }

    /// Sends an order that came along `path` to every lieutenant that is not on the path.
    fn pass_on(
        &self,
        path: &[NodeId],
        order: Option<Order>,
        signatures: &[Signature],
        cx: &mut Context<Node>,
    ) {
        for to in self.hearsay.others(path) {
            let orders = self.orders_for(to, path, order);
            if orders.first() != Some(&order) || orders.last() != Some(&order) {
                cx.event(Event::Lie).peer(to).index(path.len() as u64 + 1).emit();
            }
            for order in orders {
                let path = [path, &[self.me]].concat();
                let mut message = Message { path, order, signatures: signatures.to_vec() };
                if self.config.is_signed {
                    message.sign(cx);
                }
                traitor::send(to, message, cx);
            }
        }
    }

    /// Step 3.
    fn decide(&mut self, cx: &mut Context<Node>) {
        self.decision = self.hearsay.decision(&self.config);
        let Some(decision) = self.decision else { return };
        cx.cancel_timer(Timer::Round);
        if self.is_loyal() {
            let event = if decision == Order::Attack { Event::Attack } else { Event::Retreat };
            cx.event(event).emit();
        }
    }

    /// Assumption A3: a message that has not arrived by the end of its round was not sent (§6).
    fn end_round(&mut self, cx: &mut Context<Node>) {
        self.rounds_ended += 1;
        for path in self.hearsay.awaited(self.rounds_ended as usize) {
            cx.event(Event::Missing).peer(path.last().copied()).index(self.rounds_ended).emit();
            self.hear(&path, Heard::Missing, &[], cx);
        }
        if self.decision.is_none() {
            self.await_next_round(cx);
        }
    }

    fn await_next_round(&self, cx: &mut Context<Node>) {
        let end_us = self.config.start_us + (self.rounds_ended + 1) * self.config.round_us;
        cx.set_timer(Timer::Round, end_us.saturating_sub(cx.now_us()));
    }
}
