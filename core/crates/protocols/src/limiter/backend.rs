//! The service behind the gateways. It sheds the requests that it has no room for.

use super::declare::{Config, Event, State};
use super::message::{Message, Outcome, Request};
use super::{Node, Timer};
use crate::common::traffic::alarms::Alarms;
use crate::common::traffic::pool::{Pool, Work, Worker};
use crate::kit::*;

#[derive(Clone, Debug)]
pub struct Backend {
    pub(super) config: Rc<Config>,
    /// Each request with the gateway that it came through.
    pub(super) pool: Pool<(NodeId, Request)>,
    finishes: Alarms<Timer, Worker>,
    is_shedding: bool,
    pub(super) served: u64,
    pub(super) shed: u64,
}

impl Backend {
    fn start_work(&mut self, cx: &mut Context<Node>) {
        let work = self.config.work;
        while let Some(worker) = self.pool.start_next(&work, cx) {
            self.finishes.set(work.draw_us(cx), worker, cx);
        }
    }
}

impl Actor<Node> for Backend {
    fn runs_on(config: &Config, cx: &Context<Node>) -> bool {
        cx.id() == config.layout.backend()
    }

    fn boot(config: &Rc<Config>, _: Disk<()>, _: &mut Context<Node>) -> Result<Self, BootError> {
        Ok(Backend {
            config: config.clone(),
            pool: Pool::default(),
            finishes: Alarms::new(Timer::Alarm),
            is_shedding: false,
            served: 0,
            shed: 0,
        })
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        let Message::Forward { request, .. } = *message else { return };
        let mut work = self.config.work;
        if self.config.sheds_by_priority && request.is_low_priority {
            work = Work { queue: work.queue / 4, ..work };
        }
        let is_shed = self.pool.offer((from, request), &work).is_err();
        let was_shedding = core::mem::replace(&mut self.is_shedding, is_shed);
        if !is_shed {
            return self.start_work(cx);
        }
        if !was_shedding {
            cx.event(Event::Shed).peer(self.config.layout.client(request.client)).emit();
        }
        self.shed += 1;
        cx.send(from, Message::Result { request, outcome: Outcome::Shed }, WriteId::NONE);
    }

    fn on_timer(&mut self, _: Timer, cx: &mut Context<Node>) {
        while let Some(worker) = self.finishes.take_due(cx) {
            let Some((gateway, request)) = self.pool.finish(worker) else { continue };
            self.served += 1;
            cx.measure(Observation::Served);
            cx.send(gateway, Message::Result { request, outcome: Outcome::Served }, WriteId::NONE);
        }
        self.start_work(cx);
    }

    fn reconfigure(&mut self, config: &Rc<Config>, cx: &mut Context<Node>) {
        self.config = config.clone();
        self.start_work(cx);
    }

    fn status(&self) -> NodeStatus {
        State::Backend.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        Inspection::default().field("served", self.served).field("shed", self.shed)
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        self.pool.heap_size() + self.finishes.heap_size()
    }
}
