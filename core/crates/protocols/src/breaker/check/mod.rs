//! The checks. They follow each web server's steps.

mod breakers;
mod calls;

use super::declare::{Config, Invariant};
use super::{CircuitBreaker, Node};
use crate::common::traffic::service::{Defence, Step};
use crate::kit::*;
use alloc::format;
use breakers::Breakers;
use calls::Calls;

#[derive(Clone, Default)]
struct Server {
    calls: Calls,
    breakers: Breakers,
}

#[derive(Clone)]
pub struct Invariants {
    servers: Vec<Server>,
    examined: Examined,
    /// A dependency has held every worker of a server whose bulkhead was not meant to prevent that.
    was_exhausted: bool,
}

/// What the checks need to know about the server whose step they judge, and where their results go.
struct Review<'a> {
    node: NodeId,
    config: &'a Config,
    /// By the server's clock.
    now_us: u64,
    kernel: &'a Kernel,
    examined: &'a mut Examined,
    found: &'a mut Findings,
}

impl Review<'_> {
    fn name(&self, node: NodeId) -> String {
        self.kernel.node(node).name.to_string()
    }

    fn note(&mut self, check: Invariant) {
        self.examined.note(check.index());
    }

    fn report(&mut self, check: Invariant, what: &str) {
        self.found.push(check.finding(self.node, format!("{} {what}", self.name(self.node))));
    }
}

impl Checker<Node> for Invariants {
    fn new(servers: u16) -> Self {
        let servers = alloc::vec![Server::default(); servers.into()];
        Invariants { servers, examined: Examined::default(), was_exhausted: false }
    }

    fn ended(&mut self, node: NodeId, _: &Chunked<()>) {
        self.servers.get_mut(node.index()).map(core::mem::take);
    }

    fn after_handler(
        &mut self,
        node: NodeId,
        Node::Member(member): &Node,
        _: &[EffectOf<Node>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        if let Some(Server { calls, breakers }) = self.servers.get_mut(node.index()) {
            let (config, service) = (&*member.config, &member.service);
            let now_us = kernel.node(node).clock.local_us(kernel.now_us);
            let examined = &mut self.examined;
            let review = &mut Review { node, config, now_us, kernel, examined, found };
            breakers.judge(service, review);
            calls.judge(service, review);
            let is_sent = |step: &Step| matches!(step, Step::Sent { .. });
            self.was_exhausted |= !config.isolates()
                && service.log.iter().any(is_sent)
                && calls.most_waiting() >= config.workers;
        }
        found.extend(self.overdue_call(kernel, kernel.now_us));
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        self.servers.iter().map(|it| it.calls.heap_size() + it.breakers.heap_size()).sum()
    }
}

impl Config {
    /// Whether the bulkhead is meant to keep some workers free.
    fn isolates(&self) -> bool {
        (1..self.workers).contains(&self.bulkhead)
    }
}

impl Invariants {
    /// A server that waits without a timeout may take no more steps, so this looks at all of them.
    fn overdue_call(&self, kernel: &Kernel, now_us: u64) -> Option<Finding> {
        (0..).map(NodeId).zip(&self.servers).find_map(|(id, server)| {
            let node = kernel.node(id);
            let what = server.calls.overdue(node.clock.local_us(now_us), kernel)?;
            Some(Invariant::Timeout.finding(id, format!("{} {what}", node.name)))
        })
    }
}

pub(super) fn judgement(view: &WorldView<CircuitBreaker>, check: u8) -> Judgement {
    let audit = view.checker();
    let is_unexamined = audit.examined.count(check) == 0;
    let any = |has: fn(&Config) -> bool| view.servers().any(|id| has(view.config_of(id)));
    let of = |singular, plural| audit.examined.judgement(check, singular, plural);
    match Invariant::at(check) {
        Some(Invariant::Open | Invariant::Probes | Invariant::Transitions | Invariant::Healthy)
            if is_unexamined && !any(|it| it.breaker == Defence::On) =>
        {
            Judgement::not_judged("the breakers are off; use “set breaker on”")
        }
        Some(Invariant::Open) => of("call at an open breaker", "calls at an open breaker"),
        Some(Invariant::Probes) => {
            of("call at a half-open breaker", "calls at a half-open breaker")
        }
        Some(Invariant::Transitions) => of("call result", "call results"),
        Some(Invariant::Healthy) if is_unexamined && !any(|it| it.shards > 1) => {
            Judgement::not_judged("the database has only one shard; use “set shards 2”")
        }
        Some(Invariant::Healthy) => {
            of("call while a shard was cut off", "calls while a shard was cut off")
        }
        Some(Invariant::Isolation) if audit.was_exhausted => Judgement::not_judged(
            "one dependency did hold every worker, which only a “bulkhead” from 1 to below \
             “workers” prevents",
        ),
        Some(Invariant::Isolation) if is_unexamined && !any(Config::isolates) => {
            Judgement::not_judged("it needs a “bulkhead” from 1 to below “workers”")
        }
        Some(Invariant::Isolation | Invariant::Timeout) => of("call", "calls"),
        Some(Invariant::Honesty) => of("reply after a failed call", "replies after a failed call"),
        Some(Invariant::Assertions) | None => Judgement::Unreported,
    }
}

pub(super) fn conclude(view: &WorldView<CircuitBreaker>, check: u8) -> Result<Judgement, Finding> {
    let overdue = view.checker().overdue_call(view.kernel(), view.now_us());
    overdue.filter(|it| it.check == check).map_or_else(|| Ok(judgement(view, check)), Err)
}
