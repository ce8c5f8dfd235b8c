//! Chord, a distributed hash table in which no node knows all the others.
//!
//! Lookups and fingers follow the Chord paper. Joining and ring maintenance follow Zave's corrected
//! version, because the published one can lose the ring.

mod check;
mod declare;
mod ids;
mod lookup;
mod message;
mod peer;
mod picture;
mod situation;
mod stabilize;
#[cfg(test)]
mod tests;
mod topology;

use crate::common::checks::deferred::judge_so_far;
use crate::common::checks::remains::nothing_at_stake;
use crate::common::explain::evidence::{PriorEvents, cause, rule_only};
use crate::kit::*;
use alloc::format;
use declare::{Admin, Config, Invariant, Op, State};
use message::{Answer, Call, HashTable, Message};

/// The protocol.
pub struct Chord;

/// The timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// A round of stabilisation is due, or its query or an attempt to join has timed out.
    Stabilize,
    /// The predecessor has not answered.
    Rectify,
    /// A finger is due to be refreshed.
    Fingers,
    /// A lookup has not been acknowledged.
    Forward,
    /// A client's retry timeout.
    Retry,
}

nodes! {
    /// A Chord node or a client.
    #[derive(Clone, Debug)]
    pub enum Node {
        Peer(peer::Peer),
        Client(Client<Node>),
    }
    impl Process for Node {
        type Message = Message;
        type Record = ();
        type Request = Call;
        type Response = Answer;
        type Timer = Timer;
        type Config = Config;
    }
}

impl ClientProtocol for Node {
    stock_client!(Message::Request, Message::Reply, Timer::Retry, State::Client);

    fn client(config: &Config, cx: &Context<Node>) -> Client<Node> {
        Client::new(first_server(cx, &config.first_servers, 0), config.retries)
    }
}

impl Protocol for Chord {
    type Process = Node;
    type Machine = HashTable;
    type Check = check::Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const NAMES: Names = Names::aliases(&["dht", "distributed-hash-table"]);

    hooks! {
        config = Config::new,
        judgement = judge_so_far,
        conclude = |view, check| view.checker().judgement(view.config(), check),
        examine_loss = nothing_at_stake,
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = |view, _| picture::diagram(view),
        label = picture::label,
    }

    fn request(call: &OperationCall, fresh: u64) -> Option<Call> {
        let key = call.arguments.first()?.as_str().into();
        Some(match Op::of(call)? {
            Op::Lookup => Call::Lookup(key),
            Op::Get => Call::Get(key),
            Op::Put => {
                Call::Put(key, call.arguments.get(1).cloned().unwrap_or(fresh.to_string()).into())
            }
        })
    }

    /// Chaos knows nothing of successor lists, so the run has its own joins and crashes. They
    /// leave a live node in every list, and more of the first members than a list has entries.
    fn adjust_random_run(draft: &mut Draft, latency_us: u64, rng: &mut Rng) {
        let (successors, spares) = (*rng.pick(&[2, 2, 3]), rng.between(0, 3));
        // Some runs are large enough for long lookups, and some last until the ring must be ideal.
        let (extra, latencies) =
            *rng.pick(&[(0, 70), (0, 70), (1, 70), (1, 70), (6, 30), (0, 300)]);
        let founders = 2 * successors + extra;
        draft.remove("timing");
        draft.put(format!("nodes {}", founders + spares));
        draft.put(format!("set successors {successors}"));
        draft.put(format!("set spares {spares}"));
        draft.remove("client");
        let [a, b] = [(); 2].map(|()| rng.between(0, 63));
        let every_us = latency_us * latencies / 8;
        draft
            .put(format!("client c1 every {every_us}us lookup {a} or put {b} or get {b} or put x"));
        let mut joins = Vec::new();
        for spare in founders + 1..=founders + spares {
            joins.push((spare, rng.between(1, 25) * latency_us));
        }
        joins
            .iter()
            .for_each(|(spare, at_us)| draft.put(format!("at {at_us}us tell n{spare} join")));
        let mut crashes = Vec::new();
        for _ in 1..successors {
            match joins.pop().filter(|_| rng.percent(50)) {
                Some((spare, at_us)) => {
                    crashes.push((spare, at_us + rng.between(4, 14) * latency_us))
                }
                None => crashes.push((rng.between(1, founders), rng.between(1, 25) * latency_us)),
            }
        }
        // Among the example's first ten nodes, n1 lies between a newcomer and n2, so no list of two
        // has both of them.
        if let [(newcomer, at_us)] = crashes[..]
            && (founders + 1..=10).contains(&newcomer)
            && draft.is_set("ids", "example")
        {
            crashes.push((2, at_us + rng.between(0, 10) * latency_us));
        }
        for (victim, at_us) in crashes {
            draft.put(format!("at {at_us}us crash n{victim}"));
            if rng.percent(50) {
                let restart_us = at_us + rng.between(1, 20 * latency_us);
                draft.put(format!("at {restart_us}us restart n{victim}"));
            }
        }
        crate::common::random::shorten(draft, latency_us, latencies);
    }

    fn election_timer() -> Option<Timer> {
        Some(Timer::Stabilize)
    }

    /// Whether some of the nodes suffice depends on where they are on the circle.
    fn suffices(_: &Config, servers: u16, up: &[NodeId]) -> bool {
        up.len() >= usize::from(servers)
    }

    fn ignores_command(node: &Node, command: u8, _: &[u64]) -> Option<&'static str> {
        let Admin::Join = Admin::at(command)?;
        let is_outside = matches!(node, Node::Peer(peer) if peer.state() == State::Outside);
        (!is_outside).then_some("has already joined, or is joining")
    }

    fn overrules(config: &Config, servers: u16, parameter: &str) -> Option<(u64, &'static str)> {
        match parameter {
            "spares" => {
                Some((config.spares(servers).into(), "a ring starts with at least two nodes"))
            }
            "successors" => Some((
                config.successors(servers) as u64,
                "the first ring must be longer than a successor list",
            )),
            _ => None,
        }
    }

    fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
        let prior = PriorEvents::new(violation, trace, names);
        let is_stop =
            |it: &TraceEvent| matches!(it.what, TraceEventKind::Crash | TraceEventKind::Kill);
        let stop = prior.last(is_stop).map(|event| prior.fact(event, "failed"));
        let dropped =
            prior.last(|it| declare::Event::of(it) == Some(declare::Event::DeadSuccessor));
        let dropped = dropped.map(|event| prior.fact(event, "dropped a silent successor"));
        match Invariant::at(violation.check) {
            Some(Invariant::SomeRing | Invariant::Connected) => {
                cause(stop.or(dropped), "Every member needs a live node in its successor list.")
            }
            Some(Invariant::OneRing | Invariant::Ordered | Invariant::Converges) => {
                cause(dropped, "Stabilisation repairs only a single ring that is in order.")
            }
            Some(Invariant::FewHops) => {
                rule_only("Each hop should halve the distance to the last node before the key.")
            }
            _ => Cause::default(),
        }
    }
}
