//! A service with tracing and metrics. It turns the service's steps into spans, puts the trace
//! context into each request, and exports what it has recorded in batches.

use super::declare::{Config, Event, Rule};
use super::histogram::Histogram;
use super::message::Message;
use super::plan::plan;
use super::spans::Span;
use super::traceparent::TraceContext;
use super::{Backend, Node};
use crate::common::traffic::breaker::Phase;
use crate::common::traffic::service::{Origin, Outcome, Request, Service, Step, Timer};
use crate::kit::*;
use alloc::collections::BTreeMap;

/// A span as its node knows it.
#[derive(Clone, Copy, Debug)]
pub struct LocalSpan {
    pub span: Span,
    pub is_sampled: bool,
    /// The request that it really serves and the span that really caused it, for the checks.
    pub origin: Origin,
    pub cause: Option<u64>,
    /// What its children inherit.
    context: Option<TraceContext>,
}

#[derive(Clone, Debug)]
pub struct Instrumented {
    pub config: Rc<Config>,
    pub service: Service,
    /// The spans that the latest handler began or ended.
    pub log: Vec<LocalSpan>,
    /// By the ID of the job or attempt.
    open: BTreeMap<u64, LocalSpan>,
    unsent: Vec<Span>,
    histogram: Histogram,
    has_new_latencies: bool,
}

impl Instrumented {
    /// Acts on the service's latest steps. `received` came with the request that it has just got.
    fn follow(&mut self, received: Option<TraceContext>, cx: &mut Context<Node>) {
        self.log.clear();
        let was_idle = self.unsent.is_empty() && !self.has_new_latencies;
        for place in 0..self.service.log.len() {
            let step = self.service.log[place];
            let traceparent = self.trace(step, received, cx).map(|context| context.to_string());
            if let Some((to, rpc)) = step.message() {
                let traceparent = traceparent.unwrap_or_default();
                cx.send(to, Message::Rpc { rpc, traceparent }, WriteId::NONE);
            }
            self.emit(step, cx);
        }
        if was_idle && (self.has_new_latencies || !self.unsent.is_empty()) {
            cx.set_timer(Timer::Export, self.config.export_us);
        }
    }

    /// Begins or ends a step's span. For an attempt, it returns the context to send.
    fn trace(
        &mut self,
        step: Step,
        received: Option<TraceContext>,
        cx: &mut Context<Node>,
    ) -> Option<TraceContext> {
        match step {
            Step::Arrived { job, request } => {
                let mut parent = received;
                if !self.config.rules.is_on(Rule::RootSamples) {
                    parent = parent.map(|it| TraceContext { is_sampled: self.samples(cx), ..it });
                }
                self.begin(job, parent, received.map(|it| it.parent_id), &request, None, cx);
            }
            Step::Started { job, waited_us: 1.., .. }
                if !self.config.rules.is_on(Rule::KeepContext) =>
            {
                self.open.get_mut(&job)?.context = None;
            }
            Step::Sent { job, to, request, .. } => {
                let LocalSpan { context, span, .. } = *self.open.get(&job)?;
                return Some(self.begin(
                    request.id,
                    context,
                    Some(span.id),
                    &request,
                    Some(to),
                    cx,
                ));
            }
            Step::Ended { attempt, outcome, took_us, .. } => self.end(attempt, outcome, took_us),
            Step::Finished { job, outcome, took_us, .. } => {
                self.end(job, outcome, took_us);
                if cx.role() == Role::Server {
                    self.histogram.add(took_us);
                    self.has_new_latencies = true;
                }
            }
            _ => {}
        }
        None
    }

    fn samples(&self, cx: &mut Context<Node>) -> bool {
        cx.random(1, 100) <= self.config.sample_percent
    }

    /// Without a parent, the span is the root of a new trace and decides whether that is sampled.
    fn begin(
        &mut self,
        key: u64,
        parent: Option<TraceContext>,
        cause: Option<u64>,
        request: &Request,
        callee: Option<NodeId>,
        cx: &mut Context<Node>,
    ) -> TraceContext {
        let id = cx.random(1, u64::MAX);
        let (trace_id, is_sampled) = match parent {
            Some(parent) => (parent.trace_id, parent.is_sampled),
            None => (u128::from(cx.random(1, u64::MAX)) << 64 | u128::from(id), self.samples(cx)),
        };
        let span = Span {
            trace_id,
            id,
            parent: parent.map(|parent| parent.parent_id),
            node: cx.id(),
            callee,
            route: request.route,
            start_us: cx.wall_us() as i64,
            duration_us: 0,
            outcome: None,
        };
        let context = TraceContext { trace_id, parent_id: id, is_sampled };
        let local =
            LocalSpan { span, is_sampled, origin: request.origin, cause, context: Some(context) };
        self.open.insert(key, local);
        self.log.push(local);
        context
    }

    fn end(&mut self, key: u64, outcome: Outcome, duration_us: u64) {
        let Some(mut local) = self.open.remove(&key) else { return };
        local.span = Span { outcome: Some(outcome), duration_us, ..local.span };
        self.unsent.extend(local.is_sampled.then_some(local.span));
        self.log.push(local);
    }

    /// Nothing is sent again, so a lost batch leaves holes in its traces.
    fn export(&mut self, cx: &mut Context<Node>) {
        let collector = Backend::Collector.node(cx.servers());
        if !self.unsent.is_empty() {
            cx.send(collector, Message::Spans(core::mem::take(&mut self.unsent)), WriteId::NONE);
        }
        if core::mem::take(&mut self.has_new_latencies) {
            let report = Message::Histogram { at_us: cx.now_us(), histogram: self.histogram };
            cx.send(collector, report, WriteId::NONE);
        }
    }

    fn emit(&self, step: Step, cx: &mut Context<Node>) {
        let requests = self.service.counts.requests;
        match step {
            Step::Transition { target, phase } if phase != Phase::HalfOpen => {
                let event = if phase == Phase::Open { Event::Open } else { Event::Close };
                cx.event(event).peer(self.service.plan.node(target)).emit();
            }
            Step::Arrived { .. } if cx.role() == Role::Client && requests.is_multiple_of(100) => {
                cx.event(Event::Hundred).index(requests).emit();
            }
            _ => {}
        }
    }
}

impl Actor<Node> for Instrumented {
    fn runs_on(_: &Config, _: &Context<Node>) -> bool {
        true
    }

    fn boot(config: &Rc<Config>, _: Disk<()>, cx: &mut Context<Node>) -> Result<Self, BootError> {
        Ok(Instrumented {
            config: config.clone(),
            service: Service::start(plan(config, cx.id(), cx.servers()), cx),
            log: Vec::new(),
            open: BTreeMap::new(),
            unsent: Vec::new(),
            histogram: Histogram::default(),
            has_new_latencies: false,
        })
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        let Message::Rpc { rpc, traceparent } = message else { return };
        self.service.receive(from, rpc, cx);
        self.follow(TraceContext::parse(traceparent), cx);
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        if timer == Timer::Export {
            self.export(cx);
        }
        self.service.wake(timer, cx);
        self.follow(None, cx);
    }

    fn reconfigure(&mut self, config: &Rc<Config>, cx: &mut Context<Node>) {
        self.config = config.clone();
        self.service.reconfigure(plan(config, cx.id(), cx.servers()), cx);
        self.follow(None, cx);
    }

    fn status(&self) -> NodeStatus {
        self.service.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        self.service.inspect()
    }

    fn summary(&self) -> Inspection<Timer> {
        Inspection::default()
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        let open = self.open.len() * size_of::<LocalSpan>() * 3 / 2;
        self.service.heap_size() + open + size_of_val(&*self.unsent)
    }
}
