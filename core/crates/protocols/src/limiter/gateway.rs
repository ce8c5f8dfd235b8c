//! A gateway decides about each request, by itself or with the counter, and forwards those that
//! pass to the backend.

use super::allowance::Allowance;
use super::declare::{Config, Event, Fallback, Rule, Sharing, State};
use super::leases::Shares;
use super::message::{Message, Outcome, Request};
use super::{Node, Timer};
use crate::common::traffic::alarms::{AlarmId, Alarms};
use crate::common::traffic::rate_limit::Decision;
use crate::kit::*;
use alloc::collections::BTreeMap;

/// A request that waits for the counter.
#[derive(Clone, Copy, Debug)]
struct Pending {
    request: Request,
    arrived_us: u64,
    timeout: AlarmId,
}

#[derive(Clone, Debug)]
pub struct Gateway {
    pub(super) config: Rc<Config>,
    client_names: ClientNames,
    /// For each client, this gateway's equal share.
    pub(super) allowances: Vec<Allowance>,
    pub(super) shares: Shares,
    pending: BTreeMap<u64, Pending>,
    timeouts: Alarms<Timer, u64>,
    last_ticket: u64,
    pub(super) is_isolated: bool,
    /// For each client, whether its latest request was over the limit.
    is_throttled: Vec<bool>,
    passed: u64,
    refused: u64,
}

impl Gateway {
    /// When the first and the last of the requests that wait for the counter arrived.
    pub(super) fn waiting_since_us(&self) -> Option<(u64, u64)> {
        let (first, last) = (self.pending.first_key_value()?, self.pending.last_key_value()?);
        Some((first.1.arrived_us, last.1.arrived_us))
    }

    fn receive(&mut self, request: Request, cx: &mut Context<Node>) {
        match self.config.sharing {
            Sharing::Split => self.decide_alone(request, 0, cx),
            Sharing::Counter => self.ask_counter(request, cx),
            Sharing::Leases => match self.shares.admit(request.client.into(), cx.now_us()) {
                Some(decision) => self.apply(decision, request, 0, cx),
                None => self.fall_back(request, 0, cx),
            },
        }
    }

    fn decide_alone(&mut self, request: Request, waited_us: u64, cx: &mut Context<Node>) {
        let (config, allowance) = (&self.config, &mut self.allowances[usize::from(request.client)]);
        let decision = allowance.admit(config, config.share(cx.id()), config.now_us(cx));
        self.apply(decision, request, waited_us, cx);
    }

    fn ask_counter(&mut self, request: Request, cx: &mut Context<Node>) {
        self.last_ticket += 1;
        let (ticket, client) = (self.last_ticket, request.client);
        let timeout = self.timeouts.set(self.config.counter_timeout_us, ticket, cx);
        self.pending.insert(ticket, Pending { request, arrived_us: cx.now_us(), timeout });
        let question = if self.config.rules.is_on(Rule::AtomicTake) {
            Message::Take { ticket, client }
        } else {
            Message::Read { ticket, client }
        };
        cx.send(self.config.layout.counter(), question, WriteId::NONE);
    }

    /// Ends a request's wait for the counter, and says how long it was.
    fn resume(&mut self, ticket: u64, cx: &Context<Node>) -> Option<(Request, u64)> {
        let Pending { request, arrived_us, timeout } = self.pending.remove(&ticket)?;
        self.timeouts.cancel(timeout);
        Some((request, cx.now_us() - arrived_us))
    }

    fn give_up_on_counter(&mut self, ticket: u64, cx: &mut Context<Node>) {
        if let Some((request, waited_us)) = self.resume(ticket, cx) {
            self.fall_back(request, waited_us, cx);
        }
    }

    fn fall_back(&mut self, request: Request, waited_us: u64, cx: &mut Context<Node>) {
        self.set_isolated(true, cx);
        match self.config.fallback {
            Fallback::Closed => self.refuse(request, Outcome::Unavailable, cx),
            Fallback::Open => self.forward(request, waited_us, cx),
            Fallback::Split => self.decide_alone(request, waited_us, cx),
        }
    }

    fn set_isolated(&mut self, is_isolated: bool, cx: &mut Context<Node>) {
        if core::mem::replace(&mut self.is_isolated, is_isolated) != is_isolated {
            cx.event(if is_isolated { Event::Isolated } else { Event::Reconnected }).emit();
        }
    }

    fn apply(
        &mut self,
        decision: Decision,
        request: Request,
        waited_us: u64,
        cx: &mut Context<Node>,
    ) {
        let is_throttled = &mut self.is_throttled[usize::from(request.client)];
        let was_throttled = core::mem::replace(is_throttled, !decision.is_allowed());
        let Decision::Refused { retry_after_us } = decision else {
            return self.forward(request, waited_us, cx);
        };
        if !was_throttled {
            cx.event(Event::Throttle).peer(self.config.layout.client(request.client)).emit();
        }
        self.refuse(request, Outcome::Limited { retry_after_us }, cx);
    }

    fn forward(&mut self, request: Request, waited_us: u64, cx: &mut Context<Node>) {
        self.passed += 1;
        let forward = Message::Forward { request, waited_us };
        cx.send(self.config.layout.backend(), forward, WriteId::NONE);
    }

    fn refuse(&mut self, request: Request, outcome: Outcome, cx: &mut Context<Node>) {
        self.refused += 1;
        self.reply(request, outcome, cx);
    }

    fn reply(&self, Request { client, id, .. }: Request, outcome: Outcome, cx: &mut Context<Node>) {
        let reply = match outcome {
            Outcome::Served => Message::Reply { id, outcome },
            _ => Message::Refusal { id, outcome },
        };
        cx.send(self.config.layout.client(client), reply, WriteId::NONE);
    }

    fn renew(&mut self, cx: &mut Context<Node>) {
        self.set_isolated(self.shares.has_expired(cx.now_us()), cx);
        cx.send(self.config.layout.counter(), self.shares.renewal(cx.now_us()), WriteId::NONE);
        cx.set_timer(Timer::Renew, self.config.lease_us / 2);
    }
}

impl Actor<Node> for Gateway {
    fn boot(config: &Rc<Config>, _: Disk<()>, cx: &mut Context<Node>) -> Result<Self, BootError> {
        let mut gateway = Gateway {
            config: config.clone(),
            client_names: cx.client_names(),
            allowances: Allowance::for_clients(config, config.share(cx.id()), cx),
            shares: Shares::new(config, cx),
            pending: BTreeMap::new(),
            timeouts: Alarms::new(Timer::Alarm),
            // An answer to a question from before a restart must not match a new one.
            last_ticket: cx.now_us() << 16,
            is_isolated: false,
            is_throttled: alloc::vec![false; config.layout.clients],
            passed: 0,
            refused: 0,
        };
        if config.sharing == Sharing::Leases {
            gateway.renew(cx);
        }
        Ok(gateway)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        match *message {
            Message::Request(request) => self.receive(request, cx),
            Message::Result { request, outcome } => self.reply(request, outcome, cx),
            Message::CounterDown { ticket } => self.give_up_on_counter(ticket, cx),
            Message::Decision { ticket, decision, .. } => {
                let Some((request, waited_us)) = self.resume(ticket, cx) else { return };
                self.set_isolated(false, cx);
                self.apply(decision, request, waited_us, cx);
            }
            Message::Count { ticket, ref allowance, now_us } => {
                let Some((request, waited_us)) = self.resume(ticket, cx) else { return };
                let mut allowance = allowance.clone();
                let decision = allowance.admit(&self.config, self.config.quota, now_us);
                if decision.is_allowed() {
                    cx.send(
                        from,
                        Message::Write { client: request.client, allowance },
                        WriteId::NONE,
                    );
                }
                self.set_isolated(false, cx);
                self.apply(decision, request, waited_us, cx);
            }
            Message::Lease { round, ref rates, lasts_us } => {
                if !self.shares.accept(round, rates, lasts_us, cx.now_us()) {
                    return;
                }
                self.set_isolated(false, cx);
                cx.set_timer(Timer::Renew, (round + lasts_us / 4).saturating_sub(cx.now_us()));
            }
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        if timer == Timer::Renew {
            return self.renew(cx);
        }
        while let Some(ticket) = self.timeouts.take_due(cx) {
            self.give_up_on_counter(ticket, cx);
        }
    }

    fn reconfigure(&mut self, config: &Rc<Config>, cx: &mut Context<Node>) {
        self.config = config.clone();
        self.shares.set_burst(config.share(cx.id()).burst);
    }

    fn status(&self) -> NodeStatus {
        if self.is_isolated { State::Isolated } else { State::Gateway }.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        let fields = Inspection::default().field("passed", self.passed);
        let fields = fields.field("refused", self.refused);
        let leased = self.shares.rates.iter().filter(|_| self.config.sharing == Sharing::Leases);
        leased.zip(0..).fold(fields, |fields, (rate, client)| {
            fields.field(&alloc::format!("share-of-{}", self.client_names.at(client)), rate)
        })
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        self.timeouts.heap_size() + self.pending.len() * size_of::<(u64, Pending)>()
    }
}
