//! Clock synchronisation with NTP: the four-timestamp exchange, the clock filter, the selection
//! among several sources, and the clock discipline that slews or steps a clock (Mills, "Internet
//! Time Synchronization: the Network Time Protocol", 1991; RFC 5905).
//!
//! The first nodes are *sources*, whose wall clocks are correct unless the scenario changes them.
//! The others are *hosts*, which poll the sources and adjust their own wall clocks. Every node also
//! has a monotonic clock, which is never adjusted, and times its tasks with both clocks.

mod check;
mod declare;
mod digest;
mod explain;
mod filter;
mod host;
mod lineage;
mod message;
mod picture;
mod rules;
mod server;
mod situation;
mod source;
mod strata;
#[cfg(test)]
mod tests;
mod why_not;

pub use declare::Config;
pub use host::{Association, Host};
pub use message::{Answer, Call, Message, Midnight};
pub use rules::{Rule, Rules};
pub use server::{Duty, Server};

use crate::common::checks::remains::nothing_at_stake;
use crate::kit::client::Served;
use crate::kit::*;
use crate::language::span_us;
use declare::{Invariant, Op, State};

/// The protocol.
pub struct NetworkTime;

/// Timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// A client's retry timeout.
    Retry,
    /// A host's next poll is due.
    Poll,
    /// A source has finished processing a poll.
    Answer,
    /// A task has finished.
    Task,
}

nodes! {
    /// A node or a client.
    #[derive(Clone, Debug, Hash)]
    pub enum Node {
        Server(Server),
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

impl Served for Node {
    fn ask(id: RequestId, call: &Call) -> Message {
        Message::Ask(id, *call)
    }
    const RETRY: Timer = Timer::Retry;
}

/// This replaces `ClientProtocol`, because these clients show no fields when they are inspected.
impl Actor<Node> for Client<Node> {
    const ROLE: Role = Role::Client;

    fn boot(config: &Rc<Config>, _: Disk<()>, cx: &mut Context<Node>) -> Result<Self, BootError> {
        Ok(Client::sticky(first_server(cx, &config.first_servers, 0), config.retry))
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        if let Message::Told(id, answer) = message {
            self.on_reply(from, *id, &ClientReply::Result(*answer), cx);
        }
    }

    fn on_timer(&mut self, _: Timer, cx: &mut Context<Node>) {
        self.on_retry(cx);
    }

    fn on_request(&mut self, id: RequestId, call: &Call, cx: &mut Context<Node>) {
        Client::on_request(self, id, call, cx);
    }

    fn status(&self) -> NodeStatus {
        State::Client.status()
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        self.weight()
    }
}

impl Protocol for NetworkTime {
    type Process = Node;
    type Machine = Midnight;
    type Check = check::Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const PREREQUISITES: &'static [Prerequisite] =
        &[Prerequisite::on_choice(&["step-threshold"], "correction", &["step"])];
    const NAMES: Names = Names::aliases(&[
        "clock-synchronization",
        "clock-synchronisation",
        "clock-sync",
        "network-time",
    ]);

    hooks! {
        explain = explain::explain,
        waits = why_not::waits,
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = picture::diagram,
        observe = picture::observe,
        label = picture::label,
        examine_loss = nothing_at_stake,
    }

    fn config(setup: &Setup) -> Config {
        let config = Config::new(setup);
        let sources = config.sources.min(setup.servers.saturating_sub(1)).max(1);
        let config = Config { sources, ..config };
        Config { strata: config.strata.min(config.strata_max(setup.servers)), ..config }
    }

    fn overrules(config: &Config, _: u16, parameter: &str) -> Option<(u64, &'static str)> {
        match parameter {
            "sources" => Some((config.sources.into(), "one node must be left as a host")),
            "strata" => Some((config.strata.into(), "there are too few nodes for more")),
            _ => None,
        }
    }

    fn adjust_random_run(draft: &mut Draft, _latency_us: u64, rng: &mut Rng) {
        // Runs that choose their own hierarchy keep it.
        if draft.get("set strata").is_some() || !rng.percent(35) {
            return;
        }
        let number = |words| draft.get(words).and_then(|it| it.parse::<u64>().ok());
        let hosts = number("nodes").unwrap_or(0).saturating_sub(number("set sources").unwrap_or(1));
        if hosts >= 2 {
            let secondaries = rng.between(1, (hosts - 1).min(3));
            draft.put(alloc::format!("set secondaries {secondaries}"));
            let strata = rng.between(3, 2 + (hosts - 1) / secondaries);
            draft.put(alloc::format!("set strata {strata}"));
        }
    }

    fn request(call: &OperationCall, _fresh: u64) -> Option<Call> {
        match Op::of(call)? {
            Op::Time => Some(Call::Time),
            // If the argument is not a duration, the `task` parameter applies.
            Op::Task => Some(Call::Task(call.arguments.first().and_then(|word| span_us(word)))),
        }
    }

    /// Every node must be up, because clients never fail over.
    fn suffices(_config: &Config, servers: u16, up: &[NodeId]) -> bool {
        up.len() == usize::from(servers)
    }

    fn judgement(view: &WorldView<NetworkTime>, check: u8) -> Judgement {
        if check == Invariant::RootDistance.index() && view.config().strata == 2 {
            return Judgement::not_judged("no host serves time; use “set strata 3”");
        }
        view.checker().judgement(check)
    }
}
