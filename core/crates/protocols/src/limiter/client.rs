//! A client sends generated load and the scenario's own calls. It never retries.

use super::declare::{Config, State};
use super::message::{Call, Message, Outcome, Request};
use super::{Node, Timer};
use crate::common::traffic::alarms::{AlarmId, Alarms};
use crate::common::traffic::load::Generator;
use crate::common::traffic::tally::Tally;
use crate::kit::*;
use alloc::collections::BTreeMap;

#[derive(Clone, Copy, Debug)]
struct Open {
    started_us: u64,
    timeout: AlarmId,
    /// The scenario's operation, unless the request is generated.
    operation: Option<RequestId>,
}

#[derive(Clone, Debug)]
pub struct Caller {
    pub(super) config: Rc<Config>,
    generator: Generator<Timer>,
    open: BTreeMap<u64, Open>,
    timeouts: Alarms<Timer, u64>,
    sent: u64,
    served: Tally,
    limited: u64,
    /// Requests that were shed, found a node unavailable, or timed out.
    failed: u64,
}

impl Caller {
    /// Requests go to the client's own gateway if it has one, and otherwise to each in turn.
    fn send(&mut self, id: u64, operation: Option<RequestId>, cx: &mut Context<Node>) {
        let client = cx.client_index();
        let in_turn = NodeId(((self.sent + u64::from(client)) % u64::from(cx.servers())) as u16);
        let own = self.config.first_servers.get(usize::from(client)).copied().flatten();
        self.sent += 1;
        let timeout = self.timeouts.set(self.config.timeout_us, id, cx);
        self.open.insert(id, Open { started_us: cx.now_us(), timeout, operation });
        let request = Request { client, id, is_low_priority: self.config.is_low_priority };
        cx.send(own.unwrap_or(in_turn), Message::Request(request), WriteId::NONE);
    }

    /// A request without an outcome has timed out.
    fn finish(&mut self, id: u64, outcome: Option<Outcome>, cx: &mut Context<Node>) {
        let Some(Open { started_us, timeout, operation }) = self.open.remove(&id) else { return };
        self.timeouts.cancel(timeout);
        match outcome {
            Some(Outcome::Served) => {
                self.served.add(cx.now_us());
                cx.measure(Observation::Latency(cx.now_us() - started_us));
            }
            Some(Outcome::Limited { .. }) => self.limited += 1,
            _ => self.failed += 1,
        }
        let is_served = outcome == Some(Outcome::Served);
        cx.measure(if is_served { Observation::Success } else { Observation::Failure });
        match (operation, outcome) {
            (Some(operation), Some(outcome)) => cx.reply(operation, outcome, WriteId::NONE),
            (Some(operation), None) => cx.give_up(operation),
            (None, _) => {}
        }
    }
}

impl Actor<Node> for Caller {
    const ROLE: Role = Role::Client;

    fn boot(config: &Rc<Config>, _: Disk<()>, cx: &mut Context<Node>) -> Result<Self, BootError> {
        Ok(Caller {
            config: config.clone(),
            generator: Generator::start(Timer::Arrival, config.load, cx),
            open: BTreeMap::new(),
            timeouts: Alarms::new(Timer::Alarm),
            sent: 0,
            served: Tally::default(),
            limited: 0,
            failed: 0,
        })
    }

    fn on_request(&mut self, operation: RequestId, _: &Call, cx: &mut Context<Node>) {
        let id = self.generator.start_one(cx);
        self.send(id, Some(operation), cx);
    }

    fn on_message(&mut self, _: NodeId, message: &Message, cx: &mut Context<Node>) {
        if let Message::Reply { id, outcome } | Message::Refusal { id, outcome } = *message {
            self.finish(id, Some(outcome), cx);
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        if timer == Timer::Arrival {
            let id = self.generator.arrive(cx);
            return self.send(id, None, cx);
        }
        while let Some(id) = self.timeouts.take_due(cx) {
            self.finish(id, None, cx);
        }
    }

    fn reconfigure(&mut self, config: &Rc<Config>, cx: &mut Context<Node>) {
        self.config = config.clone();
        self.generator.reconfigure(config.load, cx);
    }

    fn status(&self) -> NodeStatus {
        State::Client.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        Inspection::default()
            .field("sent", self.sent)
            .field("served", self.served.total())
            .field("served-per-second", self.served.latest_per_second())
            .field("limited", self.limited)
            .field("failed", self.failed)
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        let open = self.open.len() * size_of::<(u64, Open)>();
        open + self.timeouts.heap_size() + self.served.heap_size()
    }
}
