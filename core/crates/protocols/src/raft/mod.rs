//! The Raft protocol: its servers, clients, parameters and operations. `server` implements the
//! paper's rules, and `check` verifies the safety properties of figure 3.

mod check;
mod committed;
mod configuration;
mod declare;
mod explain;
mod explored;
mod log;
mod message;
mod picture;
mod random;
mod rules;
mod server;
mod situation;
mod snapshot;
#[cfg(test)]
mod tests;
mod timeouts;
mod why_not;

pub use check::Invariants;
pub use configuration::Configuration;
pub use declare::Config;
#[cfg(test)]
use message::{
    AppendEntries, Appended, InstallSnapshot, Installed, Later, Outcome, RequestVote, Vote,
};
pub use message::{Compacted, Content, Entries, Entry, Message, Record};
pub use rules::{Rule, Rules};
pub use server::{ReadMode, Role, Server};
#[cfg(test)]
use {server::Progress, snapshot::Item, snapshot::Snapshot};

pub(crate) use declare::{Event, Kind, State};

use crate::common::checks::survival::judge_survival;
use crate::kit::*;
use crate::machine::{Command, KeyValue, Replicated};
use configuration::Servers;
use core::borrow::Borrow;
use declare::Admin;

/// The inspector's `log` field shows the terms of at most this many trailing entries.
const TERMS_SHOWN: usize = 200;

/// The Raft consensus protocol, replicating a key-value store.
pub struct Raft;

/// Raft's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// The election timeout.
    Election,
    /// A leader's next heartbeat.
    Heartbeat,
    /// A client's retry timeout.
    Retry,
    /// The deadline by which a leader must hear from a majority again (dissertation §6.2).
    Quorum,
    /// The timeout of a leadership transfer (dissertation §3.10).
    Transfer,
}

nodes! {
    /// A server or a client of a cluster that replicates the machine `M`.
    #[derive(Clone, Debug, Hash)]
    #[allow(clippy::large_enum_variant, reason = "a box would cost servers in every step")]
    pub enum Node<M: Replicated = KeyValue> {
        Server(Server<M>),
        Client(Client<Node<M>>),
    }
    impl<M: Replicated> Process for Node<M> {
        type Message = Message<M>;
        type Record = Record<M>;
        type Request = M::Command;
        type Response = M::Answer;
        type Timer = Timer;
        type Config = Config;
    }
}

impl<M: Replicated> ClientProtocol for Node<M> {
    stock_client!(Message::Request, Message::Reply, Timer::Retry, State::Client);

    fn client(config: &Config, cx: &Context<Self>) -> Client<Self> {
        Client::new(first_server(cx, &config.first_servers, 0), config.patience)
    }
}

impl<M: Replicated> Actor<Node<M>> for Server<M> {
    fn boot(
        config: &Rc<Config>,
        disk: Disk<Record<M>>,
        cx: &mut Context<Node<M>>,
    ) -> Result<Self, BootError> {
        Server::boot(config, disk, cx)
    }

    #[inline]
    fn on_message(&mut self, from: NodeId, message: &Message<M>, cx: &mut Context<Node<M>>) {
        Server::on_message(self, from, message, cx);
    }

    #[inline]
    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node<M>>) {
        Server::on_timer(self, timer, cx);
    }

    fn on_command(&mut self, command: u8, arguments: &[u64], cx: &mut Context<Node<M>>) {
        Server::on_command(self, command, arguments, cx);
    }

    #[inline]
    fn on_synced(&mut self, upto: WriteId, cx: &mut Context<Node<M>>) {
        self.on_durable(upto, cx);
    }

    fn on_sync_failed(&mut self, _: WriteId, cx: &mut Context<Node<M>>) {
        self.on_failed(cx);
    }

    #[inline]
    fn status(&self) -> NodeStatus {
        self.state().in_epoch(self.current_term)
    }

    fn inspect(&self) -> Inspection<Timer> {
        let first = self.log.first_of_last(TERMS_SHOWN);
        let before = (first > 1).then(|| "…".to_string());
        let terms = self.log.iter_from(first).map(|entry| entry.term.to_string());
        let terms: Vec<String> = before.into_iter().chain(terms).collect();
        let name = |node: Option<NodeId>| node.map_or("none".to_string(), server_name);
        let mut inspection = self
            .summary()
            .field("state", self.state().row().name)
            .field("term", self.current_term)
            .field("vote", name(self.voted_for))
            .field("leader", name(self.leader))
            .field("log", terms.join(" "))
            .field("commit", self.commit_index)
            .field("applied", self.last_applied)
            .field("members", self.configuration().short());
        if let Some(snapshot) = &self.snapshot {
            inspection = inspection.field("snapshot", snapshot.last_index);
        }
        if let Role::Leader(progress) = &self.role {
            let matched: Vec<String> = progress.iter().map(|p| p.matched.to_string()).collect();
            let next: Vec<String> = progress.iter().map(|p| p.next.to_string()).collect();
            inspection = inspection
                .field("match", matched.join(" "))
                .field("next", next.join(" "))
                .field("reading", self.reads.waiting());
        }
        if let Some(target) = self.transfer_target() {
            inspection = inspection.field("hands over to", server_name(target));
        }
        inspection.fields.extend(self.machine.fields());
        inspection
    }

    fn stored_value(&self, key: &str) -> Option<Text> {
        self.machine.fields().find(|(name, _)| name == key).map(|(_, value)| value.into())
    }

    fn summary(&self) -> Inspection<Timer> {
        Inspection {
            arc: (!self.leads()).then_some(Timer::Election),
            votes: self.votes(),
            state: if self.lies.0 { "traitor".to_string() } else { self.machine.summary() },
            ..Inspection::default()
        }
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        self.weight()
    }

    fn cells(&self, most: usize) -> Cells {
        let durable_index = self.log.durable_index(self.durable);
        let safety = |index| {
            if index <= self.commit_index {
                Safety::Committed
            } else if index <= durable_index {
                Safety::OnDisk
            } else {
                Safety::Written
            }
        };
        let cell = |(index, entry): (u64, &Entry<M>)| Cell {
            epoch: entry.term,
            safety: safety(index),
            label: match &entry.content {
                Content::Nothing => String::new(),
                Content::Command(.., command) => M::label(command.borrow()),
                Content::Configuration(configuration) => configuration.short(),
            },
        };
        let first = self.log.first_of_last(most);
        Cells { first, cells: (first..).zip(self.log.iter_from(first)).map(cell).collect() }
    }
}

impl<M: Replicated> Server<M> {
    #[inline]
    fn state(&self) -> State {
        match self.role {
            Role::Follower => self.passive_state(),
            Role::Candidate { .. } => State::Candidate,
            Role::Leader(_) => State::Leader,
            Role::PreCandidate { .. } => State::PreCandidate,
        }
    }

    /// The votes that a candidate has and needs. A joint configuration needs a majority of both
    /// halves (dissertation §4.3), so this reports the half that is further from one.
    fn votes(&self) -> Option<Votes> {
        let (responses, counted) = match &self.role {
            Role::Candidate { said: responses, votes } => (responses, *votes),
            Role::PreCandidate { said: responses } => (responses, 0),
            _ => return None,
        };
        let of = |servers: &Servers| {
            let granted = servers.iter().filter(|server| responses[server.index()] == Some(true));
            let need = self.quorum(servers.len()) as u16;
            Votes { have: granted.count() as u16, need, of: servers.len() as u16 }
        };
        let configuration = self.configuration();
        let mut votes = match &configuration.joint {
            Some(_) if !self.config.rules.is_on(Rule::JointBoth) => of(&configuration.everyone()),
            Some(joint) => {
                let shortfall = |votes: &Votes| votes.need.saturating_sub(votes.have);
                let (old, new) = (of(&configuration.voters), of(joint));
                if shortfall(&new) > shortfall(&old) { new } else { old }
            }
            None => of(&configuration.voters),
        };
        if !self.config.rules.is_on(Rule::VotesAreASet) {
            votes.have = votes.have.max(counted);
        }
        Some(votes)
    }
}

impl Protocol for Raft {
    type Process = Node;
    type Machine = KeyValue;
    type Check = Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const PREREQUISITES: &'static [Prerequisite] =
        &[Prerequisite::on_choice(&["clock-drift-bound"], "reads", &["lease"])];
    const NAMES: Names = Names::NONE.related(&[
        "consensus",
        "election",
        "elections",
        "leader-election",
        "replication",
        "log-replication",
        "state-machine-replication",
        "etcd",
        "consul",
    ]);
    const HANGING_DISK: Option<HangingDisk> = Some(HangingDisk::MAJORITY.unless_set(&["members"]));
    const RANDOM_RUNS: Option<&'static crate::world::RandomRuns> = Some(&random::RANDOM_RUNS);

    hooks! {
        request = |call, fresh| Command::parse(&call.name, &call.arguments, fresh),
        judgement = |view, check| view.checker().judgement(check),
        conclude = conclude,
        examine_loss = check::examine_loss,
        explain = explain::explain,
        why_not = why_not::why_not,
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = picture::diagram,
        observe = picture::observe,
    }

    fn config(setup: &Setup) -> Config {
        let mut config = Config::new(setup);
        config.snapshot_chunk = config.snapshot_chunk.max(1);
        // Leases are safe only if servers ignore candidates while they have a live leader.
        config.check_quorum |= config.reads == ReadMode::Lease;
        config
    }

    fn note_while_down(checker: &Self::Check, node: NodeId) -> Option<&'static str> {
        checker.is_outside(node).then_some("outside")
    }

    fn starting_log(terms: &[u64]) -> Vec<Record> {
        let last = terms.last().copied().unwrap_or(0);
        let entries = terms.iter().map(|&term| Record::Entry(Entry::empty(term).into()));
        core::iter::once(Record::Term(last)).chain(entries).collect()
    }

    fn ignores_command(node: &Node, order: u8, arguments: &[u64]) -> Option<&'static str> {
        let Node::Server(server) = node else { return None };
        server.why_command_is_ignored(Admin::at(order)?, arguments)
    }

    fn overrules(config: &Config, servers: u16, parameter: &str) -> Option<(u64, &'static str)> {
        match parameter {
            "members" if config.members > servers => {
                Some((servers.into(), "there are no more servers"))
            }
            "check-quorum" if config.reads == ReadMode::Lease => Some((1, "lease reads need it")),
            _ => None,
        }
    }

    fn election_timer() -> Option<Timer> {
        Some(Timer::Election)
    }

    /// A leader takes its quorum from the latest configuration in its log (dissertation §4.1).
    fn can_commit(node: &Node, _: u16, reached: &[(NodeId, &Node)]) -> bool {
        let Node::Server(leader) = node else { return true };
        leader.has_quorum(|member| {
            let other = reached.iter().find(|(id, _)| *id == member);
            matches!(other, Some((_, Node::Server(it))) if !leader.has_lost_acked_entries(member, it))
        })
    }
}

fn conclude(view: &WorldView<Raft>, check: u8) -> Result<Judgement, Finding> {
    judge_survival(view, check, declare::Invariant::LeaderCompleteness, || {
        view.checker().find_loss()
    })
}
