//! Judges the limiter by the messages that it sends, in true time and without its algorithms.

mod spans;

use super::declare::{Config, Event, Invariant, Layout, Sharing};
use super::gateway::Gateway;
use super::message::{Message, Outcome};
use super::{Limiter, Node};
use crate::common::explain::evidence::{PriorEvents, cause, rule_only};
use crate::common::traffic::picture::rounded;
use crate::common::traffic::rate_limit::Quota;
use crate::common::traffic::tally::Tally;
use crate::kit::*;
use alloc::format;
use core::ops::RangeInclusive;
use spans::{Passes, Spans};

/// What is known about one client.
#[derive(Clone, Default)]
pub struct Account {
    spans: Spans,
    /// The span in which the client has been granted the most beyond its rate.
    granted: Option<Passes>,
    pub(super) passed: u64,
    pub(super) limited: u64,
    pub(super) served: Tally,
}

impl Account {
    /// The span in which the client is ahead of its rate, if there is one.
    fn lead(&self, per_second: u64, now_us: u64) -> Option<Passes> {
        self.granted.filter(|span| span.excess(per_second, now_us) > 0)
    }
}

#[derive(Clone, Default)]
pub struct Invariants {
    pub(super) accounts: Vec<Account>,
    /// The quota of each gateway and of the counter, by node. They differ while it is changed.
    quotas: Vec<Option<Quota>>,
    /// The quota that the spans are judged by: the most generous one that is in use.
    enforced: Option<Quota>,
    /// Whether the quotas in use differ, so that a client has no single limit.
    has_mixed_quotas: bool,
    /// For each gateway, when the first and the last request that wait for the counter arrived.
    waits_us: Vec<Option<RangeInclusive<u64>>>,
    examined: Examined,
    largest_burst: u64,
    /// Requests that arrive before this time may pass under an earlier quota.
    in_force_us: u64,
    /// Until this time, a restart or an earlier quota may be the reason for a refusal.
    excused_until_us: u64,
    has_booted: bool,
    /// Whether any client has generated load.
    pub(super) has_load: bool,
    pub(super) forwarded: Tally,
    pub(super) shed: Tally,
}

impl Invariants {
    /// Notes the configuration of a gateway or the counter.
    fn follow(&mut self, node: NodeId, config: &Config, kernel: &Kernel) {
        let now_us = kernel.now_us;
        self.quotas.resize(config.layout.counter().index() + 1, None);
        let is_changed = self.quotas[node.index()].replace(config.quota) != Some(config.quota);
        self.largest_burst = self.largest_burst.max(config.quota.burst);
        let enforced = self.most_generous(node, config, kernel);
        let is_mixed = self.quotas_in_use(node, config, kernel).any(|quota| quota != enforced);
        let is_uniform_again =
            core::mem::replace(&mut self.has_mixed_quotas, is_mixed) && !is_mixed;
        if (is_changed || is_uniform_again || self.has_booted) && now_us > 0 {
            let refill_us = Quota { burst: self.largest_burst, ..config.quota }.window_us();
            self.excused_until_us = self.excused_until_us.max(now_us + refill_us);
        }
        let is_enforced_changed = self.enforced.replace(enforced) != Some(enforced);
        if (is_changed || is_enforced_changed) && now_us > 0 {
            let lease_us = if config.sharing == Sharing::Leases { config.lease_us } else { 0 };
            self.in_force_us = self.in_force_us.max(now_us + lease_us + 1);
            self.accounts.iter_mut().for_each(|account| account.spans.clear());
        }
    }

    /// A gateway that is not running may have missed a change, and an unused counter decides nothing.
    fn quotas_in_use(
        &self,
        node: NodeId,
        config: &Config,
        kernel: &Kernel,
    ) -> impl Iterator<Item = Quota> {
        let is_in_use = move |id: NodeId| match config.sharing {
            _ if id != config.layout.counter() => id == node || kernel.node(id).ready(),
            Sharing::Split => false,
            Sharing::Counter | Sharing::Leases => true,
        };
        let quotas = (0..).map(NodeId).zip(&self.quotas).filter(move |(id, _)| is_in_use(*id));
        quotas.filter_map(|(_, quota)| *quota)
    }

    fn most_generous(&self, node: NodeId, config: &Config, kernel: &Kernel) -> Quota {
        let most = self.quotas_in_use(node, config, kernel).reduce(|a, b| Quota {
            per_second: a.per_second.max(b.per_second),
            burst: a.burst.max(b.burst),
        });
        most.or(self.enforced).unwrap_or(config.quota)
    }

    fn follow_waits(&mut self, node: NodeId, gateway: &Gateway, kernel: &Kernel) {
        let local_us = kernel.node(node).clock.local_us(kernel.now_us);
        let true_us = |arrived_us: u64| kernel.now_us.saturating_sub(local_us - arrived_us);
        self.waits_us[node.index()] =
            gateway.waiting_since_us().map(|(first, last)| true_us(first)..=true_us(last));
    }

    fn check_pass(&mut self, client: u16, waited_us: u64, kernel: &Kernel) -> Option<String> {
        let now_us = kernel.now_us;
        let arrived_us = now_us.saturating_sub(waited_us);
        if arrived_us < self.in_force_us {
            return None;
        }
        let Quota { per_second, burst } = self.enforced?;
        // Exceeding the most generous quota is a violation, but staying within it proves nothing.
        self.examined.add(Invariant::Limit.index(), (!self.has_mixed_quotas).into());
        let spans = &mut self.accounts[usize::from(client)].spans;
        let span = spans.pass(arrived_us, per_second);
        spans.prune(per_second, now_us, &self.waits_us);
        (span.excess(per_second, now_us) > secs(burst)).then(|| {
            let (count, span_us) = (span.count, now_us - span.since_us);
            let allowed = burst + span_us * per_second / secs(1);
            let (client, span) = (kernel.client_names().at(client), rounded(span_us));
            format!(
                "{count} of {client}'s requests passed in {span}, but its limit allows {allowed}."
            )
        })
    }

    fn check_decision(
        &mut self,
        client: u16,
        is_allowed: bool,
        per_second: u64,
        kernel: &Kernel,
    ) -> Option<String> {
        let now_us = kernel.now_us;
        let is_judged = now_us >= self.excused_until_us && !self.has_mixed_quotas;
        self.examined.add(Invariant::NoFalseRefusal.index(), is_judged.into());
        let account = &mut self.accounts[usize::from(client)];
        let lead = account.lead(per_second, now_us);
        if is_allowed {
            let span = lead.unwrap_or(Passes { since_us: now_us, count: 0 });
            account.granted = Some(Passes { count: span.count + 1, ..span });
        }
        (!is_allowed && lead.is_none() && is_judged).then(|| {
            let client = kernel.client_names().at(client);
            format!("{client} was refused, although it is getting less than its {per_second} per second.")
        })
    }

    fn watch_limiter(
        &mut self,
        node: NodeId,
        config: &Config,
        effects: &[EffectOf<Node>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        let now_us = kernel.now_us;
        self.follow(node, config, kernel);
        let is_decider = config.sharing == Sharing::Split || node == config.layout.counter();
        for effect in effects {
            let Effect::Send { to, message, .. } = effect else { continue };
            let (client, is_allowed) = match *message {
                Message::Forward { request, waited_us } => {
                    self.forwarded.add(now_us);
                    self.accounts[usize::from(request.client)].passed += 1;
                    let excess = self.check_pass(request.client, waited_us, kernel);
                    found.extend(excess.map(|it| {
                        Invariant::Limit
                            .finding(node, it)
                            .key(kernel.client_names().at(request.client))
                    }));
                    (request.client, true)
                }
                Message::Refusal { outcome: Outcome::Limited { .. }, .. } => {
                    let client = place(config.layout, *to);
                    self.accounts[usize::from(client)].limited += 1;
                    (client, false)
                }
                Message::Decision { client, decision, .. } => (client, decision.is_allowed()),
                Message::Reply { .. } => {
                    self.accounts[usize::from(place(config.layout, *to))].served.add(now_us);
                    continue;
                }
                _ => continue,
            };
            if is_decider {
                let refusal =
                    self.check_decision(client, is_allowed, config.quota.per_second, kernel);
                found.extend(refusal.map(|it| {
                    Invariant::NoFalseRefusal
                        .finding(node, it)
                        .key(kernel.client_names().at(client))
                }));
            }
        }
    }
}

fn place(layout: Layout, client: NodeId) -> u16 {
    client.0 - layout.client(0).0
}

impl Checker<Node> for Invariants {
    fn new(gateways: u16) -> Self {
        Invariants { waits_us: alloc::vec![None; gateways.into()], ..Invariants::default() }
    }

    fn ended(&mut self, node: NodeId, _: &Chunked<()>) {
        self.waits_us.get_mut(node.index()).map(Option::take);
    }

    fn booted(&mut self, _: NodeId, process: &Node, _: &Chunked<()>) {
        self.has_booted = true;
        if let Node::Gateway(gateway) = process {
            self.accounts.resize_with(gateway.config.layout.clients, Account::default);
        }
    }

    fn after_handler(
        &mut self,
        node: NodeId,
        process: &Node,
        effects: &[EffectOf<Node>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        let now_us = kernel.now_us;
        match process {
            Node::Gateway(it) => {
                self.watch_limiter(node, &it.config, effects, kernel, found);
                self.follow_waits(node, it, kernel);
            }
            Node::Counter(it) => self.watch_limiter(node, &it.config, effects, kernel, found),
            Node::Client(client) => self.has_load |= client.config.load.per_second > 0,
            Node::Backend(_) => {
                for effect in effects {
                    if let Effect::Send {
                        message: Message::Result { outcome: Outcome::Shed, .. },
                        ..
                    } = effect
                    {
                        self.shed.add(now_us);
                    }
                }
            }
        }
        self.has_booted = false;
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        let served: usize = self.accounts.iter().map(|it| it.served.heap_size()).sum();
        served + self.forwarded.heap_size() + self.shed.heap_size()
    }
}

pub(super) fn judgement(view: &WorldView<Limiter>, check: u8) -> Judgement {
    let of = |singular, plural| view.checker().examined.judgement(check, singular, plural);
    match Invariant::at(check) {
        Some(Invariant::Limit | Invariant::NoFalseRefusal) if view.checker().has_mixed_quotas => {
            Judgement::not_judged("the gateways have different limits")
        }
        Some(Invariant::Limit) => of("admitted request", "admitted requests"),
        Some(Invariant::NoFalseRefusal) => of("decision", "decisions"),
        Some(Invariant::Assertions) | None => Judgement::Unreported,
    }
}

pub(super) fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
    let prior = PriorEvents::new(violation, trace, names);
    if violation.check == Invariant::Assertions.index() {
        return Cause::default();
    }
    if let Some(fact) = prior.clock_change(|it| violation.nodes.contains(&it.node)) {
        return cause(Some(fact), "A limiter needs a clock that measures elapsed time.");
    }
    if violation.check == Invariant::NoFalseRefusal.index() {
        return rule_only(
            "Only the requests that pass, at any gateway, should count against a limit.",
        );
    }
    let is_link_change =
        |it: &TraceEvent| matches!(Event::of(it), Some(Event::Isolated | Event::Reconnected));
    match prior.last(is_link_change).filter(|it| Event::of(it) == Some(Event::Isolated)) {
        Some(event) => cause(
            Some(prior.fact(event, "lost the counter")),
            "A gateway that is cut off cannot know what the others have passed.",
        ),
        None => cause(
            violation.nodes.first().and_then(|&node| prior.restart(node)),
            "In any span of t seconds, at most burst + limit × t requests may pass.",
        ),
    }
}
