//! A small shop with all the defences against overload, and with distributed tracing.
//!
//! Clients balance their requests over the web servers. A page needs the database and
//! recommendations, and a checkout needs payments. Each of these nodes is an
//! instrumented service that reports to the collector.

mod check;
mod collector;
mod declare;
mod histogram;
mod instrumented;
mod message;
mod picture;
mod plan;
mod spans;
#[cfg(test)]
mod tests;
mod traceparent;
mod waterfalls;

use crate::common::traffic::service::{self, Timer};
use crate::kit::*;
use alloc::format;
use declare::Config;
use message::Message;

/// The protocol.
pub struct Shop;

/// The nodes that follow the web servers, in order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Backend {
    Database,
    Payments,
    Recommendations,
    Collector,
}

impl Backend {
    fn node(self, servers: u16) -> NodeId {
        NodeId(servers + self as u16)
    }

    fn at(node: NodeId, servers: u16) -> Option<Backend> {
        use Backend::*;
        let place = node.0.checked_sub(servers)?;
        [Database, Payments, Recommendations, Collector].get(usize::from(place)).copied()
    }
}

nodes! {
    /// The collector, or a client, a web server or one of its dependencies.
    #[derive(Clone, Debug)]
    pub enum Node {
        Collector(collector::Collector),
        Service(instrumented::Instrumented),
    }
    impl Process for Node {
        type Message = Message;
        type Record = ();
        type Request = UnitRequest;
        type Response = Done;
        type Timer = Timer;
        type Config = Config;
    }
}

impl Protocol for Shop {
    type Process = Node;
    type Machine = NoMachine;
    type Check = check::Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const NAMES: Names = Names::aliases(&["microservices"]).modes(&[Mode::new(
        "shop",
        "picture",
        "traces",
        &["tracing", "distributed-tracing"],
    )]);

    hooks! {
        config = Config::new,
        request = |_, _| None,
        judgement = check::judgement,
        conclude = check::conclude,
        narration = include_str!("narration.txt"),
        situation = crate::common::explain::situation::service,
        diagram = picture::diagram,
        traces = waterfalls::latest,
    }

    /// Clocks disagree, services slow down, and defences come and go.
    fn adjust_random_run(draft: &mut Draft, latency_us: u64, rng: &mut Rng) {
        const LATENCIES: u64 = 160;
        draft.put(format!("nodes {}", rng.between(1, 3)));
        draft.put("client c1");
        draft.put(format!("set rate {}", secs(1) / latency_us * 2 / 5));
        draft.put(format!("set sample-percent {}", rng.pick(&[20, 50, 100])));
        draft.put(format!("set n1 web-time {}us", latency_us * rng.between(1, 30)));
        draft.put(format!("at 1ms step {} by {}ms", rng.pick(&["n1", "d1"]), rng.between(1, 300)));
        for _ in 0..rng.between(2, 7) {
            let (word, time_us) = (rng.pick(&["off", "on"]), latency_us * rng.between(1, 30));
            let setting = match rng.between(0, 5) {
                0 => format!("{}-time {time_us}us", rng.pick(&["database", "recommendation"])),
                1 => format!("timeout {time_us}us"),
                2 => format!("{} {word}", rng.pick(&["breaker", "fallback", "deadlines"])),
                3 => format!("attempts {}", rng.between(1, 3)),
                4 => format!("payment-errors {}", rng.between(0, 100)),
                _ => {
                    let name = rng.pick(&["bulkhead", "cache-size", "queue", "rate-limit"]);
                    format!("{name} {}", rng.between(0, 8))
                }
            };
            draft.put(format!("at {}us set {setting}", latency_us * rng.between(1, LATENCIES / 2)));
        }
        crate::common::random::shorten(draft, latency_us, LATENCIES);
        // The breaker's settings are fixed, so only a longer run sees it open and close again.
        if rng.percent(5) {
            let lines = [
                "set rate 40",
                "set breaker on",
                "set checkout-percent 80",
                "set export-interval 250ms",
                "set payment-errors 100",
                "at 3s set payment-errors 0",
                "end 7s",
            ];
            lines.into_iter().for_each(|line| draft.put(line));
        }
    }

    /// A breaker's wait is fixed, and can be longer than the time allowed, so the breakers go too.
    fn adjust_live_run(draft: &mut Draft, latency_us: u64, core_us: u64) {
        for setting in ["payment-errors 0", "rate-limit 0", "timeout 5s", "breaker off"] {
            draft.put(format!("at {core_us}us set {setting}"));
        }
        draft.put(format!("at {core_us}us set rate {}", (secs(1) / latency_us / 5).max(1)));
        for service in ["web", "database", "payment", "recommendation"] {
            draft.put(format!("at {core_us}us set {service}-time {latency_us}us"));
        }
    }

    fn connection_refused(message: &Message) -> Option<Message> {
        let Message::Rpc { rpc, .. } = message else { return None };
        Some(Message::Rpc { rpc: rpc.connection_refused()?, traceparent: String::new() })
    }

    fn label(message: &Message) -> Option<Chip> {
        Some(match message {
            Message::Rpc { rpc, .. } => service::picture::label(rpc),
            Message::Spans(_) => Chip::held("spans"),
            Message::Histogram { .. } => Chip::held("histogram"),
        })
    }
}
