//! Primary-backup replication: a leader and followers without consensus. The protocol is in
//! `server` and its invariants are in `check`. `declare` lists which guarantees hold in each mode,
//! and under which assumptions.

mod check;
mod declare;
mod explain;
mod message;
mod picture;
mod rules;
mod server;
mod situation;
#[cfg(test)]
mod tests;
mod why_not;

pub use check::Invariants;
pub use declare::{Config, Mode};
pub use message::{Message, Outcome, Record};
pub use rules::{Rule, Rules};
pub use server::{Role, Server};

use crate::common::checks::survival::judge_survival;
use crate::common::parts::epoch_log::Entry;
use crate::kit::*;
use crate::machine::{Answer, Command, KeyValue};
use declare::State;

/// The primary-backup protocol.
pub struct PrimaryBackup;

/// The timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// A backup has not heard from the primary in time.
    Patience,
    /// The time allowed for replies to a poll has passed.
    Answers,
    /// A primary's next heartbeat.
    Heartbeat,
    /// A client's retry timeout.
    Retry,
}

nodes! {
    /// A server or a client.
    #[derive(Clone, Debug, Hash)]
    pub enum Node {
        Server(Server),
        Client(Client<Node>),
    }
    impl Process for Node {
        type Message = Message;
        type Record = Record;
        type Request = Command;
        type Response = Answer;
        type Timer = Timer;
        type Config = Config;
    }
}

impl ClientProtocol for Node {
    stock_client!(Message::Request, Message::Reply, Timer::Retry, State::Client);

    fn client(config: &Config, cx: &Context<Node>) -> Client<Node> {
        Client::new(first_server(cx, &config.first_servers, 0), config.patience)
    }
}

impl Protocol for PrimaryBackup {
    type Process = Node;
    type Machine = KeyValue;
    type Check = Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const PREREQUISITES: &'static [Prerequisite] =
        &[Prerequisite::on_choice(&["acks"], "mode", &["semi-sync"])];
    const NAMES: Names = Names::aliases(&["primary-replica", "leader-follower", "backup"])
        .related(&["replication", "chain-replication"]);

    hooks! {
        config = Config::new,
        request = |call, fresh| Command::parse(&call.name, &call.arguments, fresh),
        judgement = |view, check| view.checker().judgement(check),
        explain = explain::explain,
        conclude = conclude,
        examine_loss = check::examine_loss,
        why_not = why_not::why_not,
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = picture::diagram,
        observe = picture::observe,
        label = picture::label,
    }

    /// A primary needs no majority. Its mode decides which backups it waits for.
    fn can_commit(_: &Node, _: u16, _: &[(NodeId, &Node)]) -> bool {
        true
    }

    fn starting_log(epochs: &[u64]) -> Vec<Record> {
        let last = epochs.last().copied().unwrap_or(0);
        let entries = epochs.iter().map(|&epoch| Record::Entry(Entry { epoch, command: None }));
        core::iter::once(Record::Epoch(last)).chain(entries).collect()
    }

    /// Without epochs a split brain never ends, and two primaries that wait for each other block all
    /// writes for good. Progress is not promised with those settings.
    fn adjust_live_run(draft: &mut Draft, _: u64, _: u64) {
        let waits_for_all = draft.is_set("exclude", "off") && !draft.is_set("mode", "async");
        if waits_for_all && draft.is_set("epochs", "off") {
            draft.put("set exclude on");
        }
    }

    /// Progress needs all servers, because one that fell behind cannot tell which writes it missed.
    fn suffices(_config: &Config, servers: u16, up: &[NodeId]) -> bool {
        up.len() == usize::from(servers)
    }

    fn election_timer() -> Option<Timer> {
        Some(Timer::Patience)
    }
}

fn conclude(view: &WorldView<PrimaryBackup>, check: u8) -> Result<Judgement, Finding> {
    judge_survival(view, check, declare::Invariant::Survives, || view.checker().find_loss())
}

/// Servers are not symmetric: ties in a failover go to the lowest node ID.
impl Explored for PrimaryBackup {}
