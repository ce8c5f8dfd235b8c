//! The order service. In orchestration it runs every saga from its log. In choreography it only
//! publishes the first event and hears the last one.

use super::declare::{Event, State};
use super::message::{News, Order, Phase, Progress};
use super::rules::Rule;
use super::steps::{Status, Step};
use super::{Answer, Config, Message, Node, ORDERS, Purchase, Record, Timer};
use crate::common::parts::timeouts::Timeouts;
use crate::kit::*;

/// The server n1. Its state is a copy of its log.
#[derive(Clone, Debug, Hash)]
pub struct Orders {
    config: Rc<Config>,
    /// The number of the latest order.
    placed: u32,
    /// Every unfinished saga, and the latest one of each client, oldest first.
    pub(super) sagas: Vec<Progress>,
    timeouts: Timeouts,
}

impl Actor<Node> for Orders {
    fn runs_on(_: &Config, cx: &Context<Node>) -> bool {
        cx.id() == ORDERS
    }

    /// Steps and compensations are idempotent, so recovery simply repeats the latest request.
    fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        let (config, timeouts) = (config.clone(), Timeouts::default());
        let mut orders = Orders { config, placed: 0, sagas: Vec::new(), timeouts };
        replay(disk, |record, _| {
            if let Record::Saga(saga) = record {
                orders.apply(*saga);
            }
        })?;
        for saga in orders.open().collect::<Vec<_>>() {
            cx.event(Event::Resume).index(saga.order.number.into()).emit();
            orders.act(saga, cx);
        }
        orders.timeouts.arm(Timer::Timeout, cx);
        Ok(orders)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        match *message {
            Message::Request(id, purchase) => self.on_purchase(id, purchase, cx),
            Message::Result(order, step, status) => self.on_result(order, step, status, cx),
            Message::Error(order) => {
                cx.event(Event::Error).peer(from).index(order.number.into()).emit()
            }
            Message::Event(order, news) => self.on_last_event(from, order, news, cx),
            Message::Ack(order, _) => self.on_ack(order, cx),
            _ => {}
        }
        self.timeouts.arm(Timer::Timeout, cx);
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        if timer == Timer::Timeout {
            self.on_timeout(cx);
        }
        self.timeouts.arm(Timer::Timeout, cx);
    }

    fn status(&self) -> NodeStatus {
        State::Orders.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        Inspection { arc: Some(Timer::Timeout), ..Inspection::default() }
            .field("placed", self.placed)
            .field("unfinished", self.open().count())
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        size_of_val(&*self.sagas)
    }
}

impl Orders {
    /// A retry of the client's latest request gets its result, and an older request is ignored.
    fn on_purchase(&mut self, id: RequestId, Purchase(price): Purchase, cx: &mut Context<Node>) {
        match self.sagas.iter().rfind(|it| it.request.client == id.client).copied() {
            Some(saga @ Progress { phase: Phase::Ended(_), .. }) if saga.request == id => {
                self.act(saga, cx);
            }
            Some(saga) if saga.request.number >= id.number => {}
            _ => {
                let order = Order { number: self.placed + 1, price };
                let first = Phase::Doing(self.config.steps()[0]);
                let phase = if self.config.is_choreography { Phase::Placed } else { first };
                cx.event(Event::Begin).index(order.number.into()).emit();
                self.advance(Progress { request: id, order, phase }, phase, cx);
            }
        }
    }

    fn on_result(&mut self, order: Order, step: Step, status: Status, cx: &mut Context<Node>) {
        let Some(saga) = self.find(order.number) else { return };
        let phase = match (saga.phase, status) {
            (Phase::Doing(awaited), Status::Done) if awaited == step => {
                self.config.after(step).map_or(Phase::Ended(Answer::Completed), Phase::Doing)
            }
            // A success that arrives after the timeout changes nothing: it is being compensated.
            (_, Status::Done) => return,
            (Phase::Doing(awaited) | Phase::Undoing(awaited), _) if awaited == step => {
                self.back_from(step)
            }
            _ => return,
        };
        self.advance(saga, phase, cx);
    }

    /// A step that has timed out may have happened, so it is compensated too. A step that cannot be
    /// undone, a compensation and an event are sent again until they are answered.
    fn on_timeout(&mut self, cx: &mut Context<Node>) {
        let Some(saga) = self.timeouts.expire().and_then(|number| self.find(number)) else {
            return;
        };
        match saga.phase {
            Phase::Doing(step) if step.is_compensable() => {
                cx.event(Event::Timeout)
                    .peer(step.service())
                    .index(saga.order.number.into())
                    .emit();
                let is_unknown = self.config.rules.is_on(Rule::TimeoutIsUnknown);
                let phase = if is_unknown { Phase::Undoing(step) } else { self.back_from(step) };
                self.advance(saga, phase, cx);
            }
            _ => {
                cx.event(Event::Resend).index(saga.order.number.into()).emit();
                self.act(saga, cx);
            }
        }
    }

    fn on_ack(&mut self, order: Order, cx: &mut Context<Node>) {
        if let Some(saga) = self.find(order.number).filter(|it| it.phase == Phase::Placed) {
            self.advance(saga, Phase::Published, cx);
        }
    }

    /// An event reaches the order service only when no other service has anything left to do.
    fn on_last_event(&mut self, from: NodeId, order: Order, news: News, cx: &mut Context<Node>) {
        let saga = self.open().find(|it| it.order.number == order.number);
        if let Some(saga) = saga {
            let is_done = matches!(news, Some((_, Status::Done)));
            let answer = if is_done { Answer::Completed } else { Answer::Cancelled };
            self.advance(saga, Phase::Ended(answer), cx);
        }
        cx.send(from, Message::Ack(order, news), cx.written());
    }

    fn back_from(&self, step: Step) -> Phase {
        self.config.before(step).map_or(Phase::Ended(Answer::Cancelled), Phase::Undoing)
    }

    fn advance(&mut self, saga: Progress, phase: Phase, cx: &mut Context<Node>) {
        let (saga, number) = (Progress { phase, ..saga }, saga.order.number.into());
        match phase {
            Phase::Ended(Answer::Completed) => cx.event(Event::Complete).index(number).emit(),
            Phase::Ended(Answer::Cancelled) => cx.event(Event::Cancel).index(number).emit(),
            _ => {}
        }
        cx.write(Record::Saga(saga));
        self.apply(saga);
        self.timeouts.stop(saga.order.number);
        self.act(saga, cx);
    }

    /// Sends what the saga's phase calls for, once the log says that it may have been sent.
    fn act(&mut self, Progress { request, order, phase }: Progress, cx: &mut Context<Node>) {
        let (step, message) = match phase {
            Phase::Doing(step) => (step, Message::Step(order, step)),
            Phase::Undoing(step) => (step, Message::Compensate(order, step)),
            Phase::Placed => (self.config.steps()[0], Message::Event(order, None)),
            Phase::Published => return,
            Phase::Ended(answer) => {
                return cx.send(request.client, Message::Reply(request, answer), cx.written());
            }
        };
        let is_logged = self.config.rules.is_on(Rule::LogBeforeSend);
        cx.send(step.service(), message, if is_logged { cx.written() } else { WriteId::NONE });
        self.timeouts.start(order.number, cx.now_us() + self.config.timeout_us);
    }

    fn apply(&mut self, saga: Progress) {
        self.placed = self.placed.max(saga.order.number);
        match self.sagas.iter_mut().find(|it| it.order.number == saga.order.number) {
            Some(known) => *known = saga,
            None => {
                self.sagas.retain(|old| {
                    old.request.client != saga.request.client
                        || !matches!(old.phase, Phase::Ended(_))
                });
                self.sagas.push(saga);
            }
        }
    }

    fn find(&self, number: u32) -> Option<Progress> {
        self.sagas.iter().find(|it| it.order.number == number).copied()
    }

    pub(super) fn open(&self) -> impl Iterator<Item = Progress> {
        self.sagas.iter().filter(|it| !matches!(it.phase, Phase::Ended(_))).copied()
    }
}
