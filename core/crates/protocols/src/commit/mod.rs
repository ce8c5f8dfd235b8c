//! Atomic commit of transfers between bank accounts: two-phase commit with presumed abort,
//! three-phase commit, and two-phase commit with a coordinator that is replicated by Raft.
//!
//! The first servers coordinate, and each of the others is a participant with one account.

mod bank;
mod check;
mod client;
mod coordinator;
mod declare;
mod explain;
mod explored;
mod ledger;
mod message;
mod participant;
mod picture;
mod random;
mod replica;
mod rules;
mod situation;
mod termination;
#[cfg(test)]
mod tests;

use crate::kit::*;
use bank::{Answer, Bank, Request};
use declare::Config;
use message::{Message, Record};

/// The protocol.
pub struct AtomicCommit;

/// The timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// A server has waited too long for a message. At a Raft follower it is the election timeout.
    Timeout,
    /// The next heartbeat of a Raft leader.
    Heartbeat,
    /// A client's retry timeout.
    Retry,
}

nodes! {
    /// A coordinator, a participant or a client.
    #[derive(Clone, Debug, Hash)]
    pub enum Node {
        Coordinator(coordinator::Coordinator),
        Participant(participant::Participant),
        Client(client::Client),
    }
    impl Process for Node {
        type Message = Message;
        type Record = Record;
        type Request = Request;
        type Response = Answer;
        type Timer = Timer;
        type Config = Config;
    }
}

impl Protocol for AtomicCommit {
    type Process = Node;
    type Machine = Bank;
    type Check = check::Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const PREREQUISITES: &'static [Prerequisite] =
        &[Prerequisite::on_choice(&["heartbeat", "election-timeout"], "variant", &["replicated"])];
    const NAMES: Names =
        Names::aliases(&["2pc", "two-phase-commit", "2-phase-commit", "atomic-commit"]).modes(&[
            Mode::new(
                "commit",
                "variant",
                "three-phase",
                &["three-phase-commit", "3pc", "3-phase-commit"],
            ),
        ]);

    hooks! {
        config = Config::new,
        request = |call, _| Request::parse(call),
        judgement = |view, check| view.checker().judgement(check),
        conclude = conclude,
        examine_loss = check::examine_loss,
        explain = explain::explain,
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = picture::diagram,
        observe = |view, id, _, history| picture::observe(view, id, history),
        label = picture::label,
        adjust_random_run = random::adjust,
    }

    fn election_timer() -> Option<Timer> {
        Some(Timer::Timeout)
    }

    /// Participants are not replicated, so none can stand in for another.
    fn suffices(config: &Config, _servers: u16, up: &[NodeId]) -> bool {
        let coordinators = up.iter().filter(|id| config.is_coordinator(**id)).count();
        coordinators >= usize::from(majority(config.coordinators()))
            && up.len() - coordinators == usize::from(config.accounts())
    }

    fn can_commit(node: &Node, _servers: u16, reached: &[(NodeId, &Node)]) -> bool {
        let Node::Coordinator(leader) = node else { return true };
        let replicas = reached.iter().filter(|(id, _)| leader.config.is_coordinator(*id));
        replicas.count() >= usize::from(majority(leader.config.coordinators()))
    }

    fn overrules(config: &Config, _servers: u16, parameter: &str) -> Option<(u64, &'static str)> {
        let reason = match config.variant {
            declare::Variant::Replicated => "two servers must be left as participants",
            _ => "only the variant replicated has replicas",
        };
        (parameter == "replicas").then_some((config.coordinators().into(), reason))
    }
}

/// A participant may have passed its limit since its last step.
fn conclude(view: &WorldView<AtomicCommit>, check: u8) -> Result<Judgement, Finding> {
    let overdue = |id| match view.process(id).filter(|_| view.is_running(id))? {
        Node::Participant(it) => view.checker().overdue_doubt(id, it, view.now_us()),
        _ => None,
    };
    let violation = view.servers().find_map(overdue).filter(|it| it.check == check);
    violation.map_or_else(|| Ok(AtomicCommit::judgement(view, check)), Err)
}
