//! A service with a database of its own. It runs one step of each order, and that step's
//! compensation. Each is a local transaction that commits at once and leaves no lock behind.

use super::declare::{Admin, Event, State};
use super::message::{News, Order};
use super::rules::Rule;
use super::steps::{Status, Step};
use super::{Config, Message, Node, ORDERS, Record, Timer};
use crate::common::parts::timeouts::Timeouts;
use crate::kit::*;

/// The inventory, payment or shipping service. Apart from `is_failing`, it is a copy of its log.
#[derive(Clone, Debug, Hash)]
pub struct Service {
    config: Rc<Config>,
    pub(super) step: Step,
    /// The items, money or parcels that steps have taken and compensations have not given back.
    taken: i64,
    /// By order number. It is what makes steps and compensations idempotent.
    pub(super) statuses: Chunked<Option<Status>>,
    /// Choreography: the orders whose latest event has not been acknowledged. Each has a timeout.
    outbox: Vec<Order>,
    timeouts: Timeouts,
    /// It rejects steps and cannot compensate.
    pub(super) is_failing: bool,
}

impl Actor<Node> for Service {
    fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        let mut service = Service {
            config: config.clone(),
            step: Step::of(cx.id()).ok_or(BootError("a saga has only three services"))?,
            taken: 0,
            statuses: Chunked::default(),
            outbox: Vec::new(),
            timeouts: Timeouts::default(),
            is_failing: false,
        };
        replay(disk, |record, _| service.apply(*record))?;
        for order in service.outbox.clone() {
            service.publish(order, cx);
        }
        service.timeouts.arm(Timer::Timeout, cx);
        Ok(service)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        match *message {
            Message::Step(order, _) => self.on_step(from, order, cx),
            Message::Compensate(order, _) => self.on_compensate(from, order, cx),
            Message::Event(order, news) => self.on_event(from, order, news, cx),
            Message::Ack(order, news) => self.on_ack(order, news, cx),
            Message::Error(order) => {
                cx.event(Event::Error).peer(from).index(order.number.into()).emit()
            }
            _ => {}
        }
        self.timeouts.arm(Timer::Timeout, cx);
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        if timer == Timer::Timeout {
            self.resend(cx);
        }
        self.timeouts.arm(Timer::Timeout, cx);
    }

    fn on_command(&mut self, command: u8, _: &[u64], _: &mut Context<Node>) {
        self.is_failing = Admin::at(command) == Some(Admin::Fail);
    }

    fn status(&self) -> NodeStatus {
        if self.is_failing { State::Failing } else { State::Service }.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        let (name, amount) = self.holding();
        Inspection { arc: Some(Timer::Timeout), ..Inspection::showing(amount) }
            .field(name, amount)
            .field("outbox", self.outbox.len())
    }

    fn heap_size(&self, later: Option<&Self>) -> usize {
        size_of_val(&*self.outbox) + self.statuses.weight(later.map(|it| &it.statuses), |_| 0)
    }
}

impl Service {
    /// The number that this service's database holds, and its name.
    pub(super) fn holding(&self) -> (&'static str, i64) {
        match self.step {
            Step::Reserve => ("stock", i64::from(self.config.stock) - self.taken),
            Step::Charge => ("card", i64::from(self.config.funds) - self.taken),
            Step::Ship => ("parcels", self.taken),
        }
    }

    fn on_step(&mut self, from: NodeId, order: Order, cx: &mut Context<Node>) {
        let status = self.execute(order, cx);
        cx.send(from, Message::Result(order, self.step, status), cx.written());
    }

    fn on_compensate(&mut self, from: NodeId, order: Order, cx: &mut Context<Node>) {
        let result = self.compensate(order, cx).map(|it| Message::Result(order, self.step, it));
        cx.send(from, result.unwrap_or(Message::Error(order)), cx.written());
    }

    /// A new order or a success calls for this service's step, and anything else for its
    /// compensation. The event is acknowledged only when its effect is on disk.
    fn on_event(&mut self, from: NodeId, order: Order, news: News, cx: &mut Context<Node>) {
        let status = match news {
            None | Some((_, Status::Done)) => Some(self.execute(order, cx)),
            Some(_) => self.compensate(order, cx),
        };
        let answer = status.map_or(Message::Error(order), |_| Message::Ack(order, news));
        cx.send(from, answer, cx.written());
    }

    /// Runs the step, unless this order has been seen before.
    fn execute(&mut self, order: Order, cx: &mut Context<Node>) -> Status {
        let (number, amount) = (order.number.into(), self.step.amount(order.price));
        match self.status_of(order) {
            Some(status @ (Status::Barred | Status::Compensated)) => {
                cx.event(Event::LateStep).index(number).emit();
                status
            }
            Some(status) => {
                cx.event(Event::Repeat).index(number).emit();
                status
            }
            None if self.is_failing || self.step != Step::Ship && self.holding().1 < amount => {
                cx.event(Event::Reject).index(number).emit();
                self.commit(order, Status::Rejected, 0, cx)
            }
            None => {
                cx.event(Event::Execute).index(number).emit();
                self.commit(order, Status::Done, amount, cx)
            }
        }
    }

    /// Makes sure that the step is not in effect and never will be. `None` means that it failed.
    fn compensate(&mut self, order: Order, cx: &mut Context<Node>) -> Option<Status> {
        if self.is_failing || !cx.ensure(self.step.is_compensable(), "a parcel cannot be recalled")
        {
            return None;
        }
        let (number, rules) = (order.number.into(), self.config.rules);
        Some(match self.status_of(order) {
            None => {
                cx.event(Event::EmptyCompensation).index(number).emit();
                if rules.is_on(Rule::CompensationBarsStep) {
                    self.commit(order, Status::Barred, 0, cx);
                }
                Status::Barred
            }
            Some(status)
                if status == Status::Done
                    || status == Status::Compensated && !rules.is_on(Rule::CompensateOnce) =>
            {
                cx.event(Event::Compensate).index(number).emit();
                self.commit(order, Status::Compensated, -self.step.amount(order.price), cx)
            }
            Some(status) => {
                cx.event(Event::Repeat).index(number).emit();
                status
            }
        })
    }

    /// One record holds the change, the order's status and the event, so no crash can part them.
    fn commit(
        &mut self,
        order: Order,
        status: Status,
        amount: i64,
        cx: &mut Context<Node>,
    ) -> Status {
        self.write(Record::Local(order, status, amount), cx);
        if self.config.is_choreography {
            self.publish(order, cx);
        }
        status
    }

    /// Sends the order's latest event to the one service that subscribes to it.
    fn publish(&mut self, order: Order, cx: &mut Context<Node>) {
        let Some(status) = self.status_of(order) else { return };
        let next = match status {
            Status::Done => self.config.after(self.step),
            _ => self.config.before(self.step),
        };
        let event = Message::Event(order, Some((self.step, status)));
        cx.send(next.map_or(ORDERS, Step::service), event, cx.written());
        self.timeouts.start(order.number, cx.now_us() + self.config.timeout_us);
    }

    fn resend(&mut self, cx: &mut Context<Node>) {
        let number = self.timeouts.expire();
        if let Some(&order) = self.outbox.iter().find(|it| Some(it.number) == number) {
            cx.event(Event::Resend).index(order.number.into()).emit();
            self.publish(order, cx);
        }
    }

    /// A late acknowledgement of the step's event says nothing about the compensation's event.
    fn on_ack(&mut self, order: Order, news: News, cx: &mut Context<Node>) {
        if self.outbox.contains(&order) && news.map(|(_, status)| status) == self.status_of(order) {
            self.timeouts.stop(order.number);
            self.write(Record::Delivered(order), cx);
        }
    }

    fn status_of(&self, order: Order) -> Option<Status> {
        self.statuses.get(order.number as usize).copied().flatten()
    }

    fn write(&mut self, record: Record, cx: &mut Context<Node>) {
        cx.write(record);
        self.apply(record);
    }

    fn apply(&mut self, record: Record) {
        let (Record::Local(order, ..) | Record::Delivered(order)) = record else { return };
        self.outbox.retain(|it| it.number != order.number);
        let Record::Local(_, status, amount) = record else { return };
        self.taken += amount;
        while self.statuses.len() <= order.number as usize {
            self.statuses.push(None);
        }
        if let Some(known) = self.statuses.get_mut(order.number as usize) {
            *known = Some(status);
        }
        if self.config.is_choreography {
            self.outbox.push(order);
        }
    }
}
