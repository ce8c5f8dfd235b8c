//! Practical Byzantine Fault Tolerance: a replicated key-value store that stays correct while fewer
//! than a third of its replicas lie. Section numbers refer to Castro and Liskov, "Practical
//! Byzantine Fault Tolerance" (OSDI 1999).

mod certificate;
mod check;
mod client;
mod declare;
mod log;
mod message;
mod picture;
mod replica;
mod situation;
#[cfg(test)]
mod tests;

use crate::kit::*;
use crate::machine::{Answer, Command, KeyValue};
use alloc::format;
use declare::{Admin, Config};

/// The protocol.
pub struct Pbft;

/// The timers of replicas and clients.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// A replica gives up on the current view.
    View,
    /// A replica asks the others for the messages that it has missed.
    Resend,
    /// A client sends its request to all replicas.
    Retry,
}

nodes! {
    /// A replica or a client.
    #[derive(Clone, Debug, Hash)]
    pub enum Node {
        Replica(Box<replica::Replica>),
        Client(client::Client),
    }
    impl Process for Node {
        type Message = message::Message;
        type Record = log::Record;
        type Request = Command;
        type Response = Answer;
        type Timer = Timer;
        type Config = Config;
    }
}

impl Protocol for Pbft {
    type Process = Node;
    type Machine = KeyValue;
    type Check = check::Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const NAMES: Names = Names::aliases(&["practical-byzantine-fault-tolerance"])
        .related(&["bft", "byzantine-fault-tolerance"]);
    const HANGING_DISK: Option<HangingDisk> = Some(HangingDisk::MAJORITY.servers_per_fault(3));

    hooks! {
        config = Config::new,
        request = |call, fresh| Command::parse(&call.name, &call.arguments, fresh),
        judgement = |view, check| view.checker().judgement(check),
        examine_loss = check::examine_loss,
        explain = check::explain,
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = picture::diagram,
        observe = picture::observe,
        label = picture::label,
    }

    /// A request takes a number of messages that is quadratic in the replicas, so the runs are
    /// shorter than the generic ones, and their faults are closer together.
    fn adjust_random_run(draft: &mut Draft, latency_us: u64, rng: &mut Rng) {
        let replicas = *rng.pick(&[4, 4, 4, 4, 4, 4, 4, 4, 4, 7, 7, 7, 5, 6, 0]);
        let replicas = if replicas == 0 { rng.between(1, 10) } else { replicas };
        let end_us = latency_us * if replicas < 6 { 150 } else { 80 };
        let kinds = ["crash", "partition", "pause", "clock", "disk", "link"];
        let is_drawn = |kind: &&str| rng.percent(if *kind == "crash" { 85 } else { 50 });
        let kinds: Vec<&str> = kinds.into_iter().filter(is_drawn).collect();
        draft.put(format!("nodes {replicas}"));
        draft.put(format!("end {end_us}us"));
        draft.remove("client c3");
        draft.remove("chaos");
        draft.put(format!(
            "chaos intensity={} {} from {}us until {}us",
            rng.between(3, 10),
            kinds.join(" "),
            latency_us * rng.between(1, 20),
            end_us * 9 / 10
        ));
    }

    /// A set of replicas is sure to make progress only if a quorum of it is loyal.
    fn suffices(config: &Config, _: u16, up: &[NodeId]) -> bool {
        up.len() >= config.quorum() + config.traitors.min(config.faults())
    }

    fn can_commit(node: &Node, _: u16, reached: &[(NodeId, &Node)]) -> bool {
        matches!(node, Node::Replica(primary) if reached.len() >= primary.config.quorum())
    }

    fn ignores_command(node: &Node, command: u8, _: &[u64]) -> Option<&'static str> {
        let Node::Replica(replica) = node else { return None };
        (replica.log.behaviour == Some(Admin::at(command)?.behaviour()))
            .then_some("is already that kind of traitor")
    }

    fn overrules(config: &Config, _: u16, parameter: &str) -> Option<(u64, &'static str)> {
        (parameter == "traitors" && config.traitors > config.faults()).then_some((
            config.faults() as u64,
            "fewer than a third of the replicas may be traitors",
        ))
    }

    fn election_timer() -> Option<Timer> {
        Some(Timer::View)
    }
}
