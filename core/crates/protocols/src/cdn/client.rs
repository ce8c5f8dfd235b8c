//! A client. It caches the site's address but no content, and works on any number of requests at
//! once: a scenario's operations, and generated load.

use super::declare::{Event, State};
use super::dns::{Cached, Reply, WWW};
use super::message::{Ids, key_name};
use super::{Answer, Config, Message, Node, Record, Request, Timer};
use crate::common::parts::http_cache;
use crate::common::traffic::alarms::{AlarmId, Alarms};
use crate::common::traffic::load::Generator;
use crate::kit::*;
use crate::language::Span;
use alloc::collections::BTreeMap;

#[derive(Clone, Debug)]
struct Task {
    request: Request,
    /// The scenario's operation, unless the request is generated.
    operation: Option<RequestId>,
    started_us: u64,
    tries: u32,
    /// When its latest message was sent.
    asked_us: u64,
}

#[derive(Clone, Debug)]
pub struct Browser {
    config: Rc<Config>,
    generator: Generator<Timer>,
    ids: Ids,
    /// By the ID of the message whose reply they wait for.
    open: BTreeMap<u64, (Task, AlarmId)>,
    timeouts: Alarms<Timer, u64>,
    /// The latest answer for the site's name, with the ID of its query.
    pub(super) address: Option<(Cached, u64)>,
    /// How the latest request ended. One that timed out counts as an error.
    pub(super) result: Option<Answer>,
    /// The time to live in the latest DNS answer, and the `Age` header of the latest response.
    ttl_us: u64,
    age_us: u64,
    /// The greatest time between a response's `Date` and its arrival.
    oldest_us: u64,
}

impl Actor<Node> for Browser {
    const ROLE: Role = Role::Client;

    fn boot(
        config: &Rc<Config>,
        _: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        Ok(Browser {
            config: config.clone(),
            generator: Generator::start(Timer::Arrival, config.load, cx),
            ids: Ids::starting_at(cx.now_us()),
            open: BTreeMap::new(),
            timeouts: Alarms::new(Timer::Timeout),
            address: None,
            result: None,
            ttl_us: 0,
            age_us: 0,
            oldest_us: 0,
        })
    }

    fn on_request(&mut self, operation: RequestId, request: &Request, cx: &mut Context<Node>) {
        self.generator.start_one(cx);
        self.begin(request.clone(), Some(operation), cx);
    }

    fn on_message(&mut self, _: NodeId, message: &Message, cx: &mut Context<Node>) {
        let (Message::Answer(id, _) | Message::Response(id, _) | Message::Error(id)) = *message
        else {
            return;
        };
        let Some((task, alarm)) = self.open.remove(&id) else { return };
        self.timeouts.cancel(alarm);
        match message {
            Message::Answer(_, reply) => self.on_answer(task, id, *reply, cx),
            Message::Response(_, http_cache::Response { body, age_us, is_not_modified, .. }) => {
                self.age_us = *age_us;
                self.oldest_us = self.oldest_us.max(cx.wall_us().saturating_sub(body.date_us));
                let answer = match is_not_modified {
                    true => Answer::NotModified(body.version),
                    false => Answer::Content(body.version, body.owner.clone()),
                };
                self.finish(&task, answer, cx);
            }
            _ => self.finish(&task, Answer::Error, cx),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        if timer == Timer::Arrival {
            self.generator.arrive(cx);
            let key = key_name(self.config.keys.draw(cx) + 1);
            return self.begin(Request::Http(http_cache::Request::get(key)), None, cx);
        }
        while let Some(id) = self.timeouts.take_due(cx) {
            let Some((task, _)) = self.open.remove(&id) else { continue };
            if task.tries < self.config.retries.tries {
                cx.measure(Observation::Retry);
                self.attempt(Task { tries: task.tries + 1, ..task }, cx);
                continue;
            }
            cx.measure(Observation::Failure);
            self.result = Some(Answer::Error);
            if let Some(operation) = task.operation {
                cx.give_up(operation);
            }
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
        let edge = self.address.and_then(|(cached, _)| cached.reply.address);
        Inspection::default()
            .field("result", self.result.as_ref().map_or("none".into(), Answer::to_string))
            .field("address", edge.map_or("none".into(), server_name))
            .field("ttl", rounded(self.ttl_us))
            .field("age", rounded(self.age_us))
            .field("oldest", rounded(self.oldest_us))
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        self.open.len() * size_of::<(u64, Task, AlarmId)>() + self.timeouts.heap_size()
    }
}

impl Browser {
    fn begin(&mut self, request: Request, operation: Option<RequestId>, cx: &mut Context<Node>) {
        let now_us = cx.now_us();
        self.attempt(
            Task { request, operation, started_us: now_us, tries: 1, asked_us: now_us },
            cx,
        );
    }

    /// Every attempt checks the address again, because it may have expired since the last.
    fn attempt(&mut self, task: Task, cx: &mut Context<Node>) {
        let region = self.config.region_of(cx.client_index());
        let resolver = self.config.layout.resolver_of(cx.client_index());
        let cached = self.address.map(|it| it.0).filter(|it| it.left_us(cx.now_us()) > 0);
        let (resolver, name) = match (&task.request, resolver, cached) {
            (Request::Http(_), None, _) => return self.proceed(task, Some(region), cx),
            (Request::Http(_), _, Some(Cached { reply, .. })) => {
                if reply.address.is_none() {
                    cx.event(Event::StillMissing).emit();
                }
                return self.proceed(task, reply.address, cx);
            }
            (Request::Http(_), Some(resolver), None) => (resolver, WWW.into()),
            (Request::Resolve(name), Some(resolver), _) => (resolver, name.clone()),
            (Request::Resolve(_), None, _) => return self.finish(&task, Answer::Error, cx),
        };
        let id = self.wait(task, cx);
        cx.send(resolver, Message::Query { id, name, region }, WriteId::NONE);
    }

    fn on_answer(&mut self, task: Task, id: u64, reply: Reply, cx: &mut Context<Node>) {
        self.ttl_us = reply.ttl_us;
        if !matches!(&task.request, Request::Resolve(name) if &**name != WWW) {
            self.address = Some((Cached { reply, asked_us: task.asked_us }, id));
        }
        self.proceed(task, reply.address, cx);
    }

    /// Continues once the address is known.
    fn proceed(&mut self, task: Task, address: Option<NodeId>, cx: &mut Context<Node>) {
        match (address, task.request.clone()) {
            (None, _) => self.finish(&task, Answer::NoSuchName, cx),
            (Some(edge), Request::Resolve(_)) => self.finish(&task, Answer::Address(edge), cx),
            (Some(edge), Request::Http(request)) => {
                let id = self.wait(task, cx);
                cx.send(edge, Message::Get(id, request), WriteId::NONE);
            }
        }
    }

    /// Returns the ID for the task's next message.
    fn wait(&mut self, task: Task, cx: &mut Context<Node>) -> u64 {
        let id = self.ids.take();
        let alarm = self.timeouts.set(self.config.retries.retry_us, id, cx);
        self.open.insert(id, (Task { asked_us: cx.now_us(), ..task }, alarm));
        id
    }

    fn finish(&mut self, task: &Task, answer: Answer, cx: &mut Context<Node>) {
        let has_failed = matches!(answer, Answer::NoSuchName | Answer::Error);
        cx.measure(if has_failed { Observation::Failure } else { Observation::Success });
        cx.measure(Observation::Latency(cx.now_us() - task.started_us));
        if let Some(operation) = task.operation {
            cx.reply(operation, answer.clone(), WriteId::NONE);
        }
        self.result = Some(answer);
    }
}

/// To the millisecond, and spelled as in a scenario, so that `expect c1 ttl 600s` can match.
fn rounded(us: u64) -> Span {
    Span((us + 500) / ms(1) * ms(1))
}
