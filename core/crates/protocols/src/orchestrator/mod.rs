//! A cluster orchestrator in the style of Kubernetes.
//!
//! The store holds the desired state. The controller, the scheduler and each machine's agent watch
//! it through caches of their own, and act on the difference between what is desired and what they
//! believe. They never talk to each other.

mod agent;
mod check;
mod controller;
mod declare;
mod message;
mod objects;
mod operator;
mod picture;
mod random;
mod request;
mod rules;
mod scheduler;
mod situation;
mod store;
#[cfg(test)]
mod tests;
mod watch;
mod watch_cache;

use crate::kit::*;
use declare::Config;
use message::{Commit, Message};
use request::{Answer, Api, Request};

/// The protocol.
pub struct Orchestration;

/// The nodes of the control plane. They follow the machines, in the order of the declaration.
#[derive(Clone, Copy, Debug)]
enum Plane {
    Store,
    Controller,
    Scheduler,
    Cache,
}

impl Plane {
    fn id(self, machines: u16) -> NodeId {
        NodeId(machines + self as u16)
    }

    fn runs_on(self, cx: &Context<Node>) -> bool {
        cx.role() == Role::Service && cx.id() == self.id(cx.servers())
    }
}

/// Sends a message to the store. Its senders keep nothing on disk, so it leaves at once.
fn send_to_store(message: Message, cx: &mut Context<Node>) {
    cx.send(Plane::Store.id(cx.servers()), message, WriteId::NONE);
}

/// The timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Timer {
    /// A request or a write is sent again.
    Retry,
    /// A watcher asks whether it has missed anything.
    Resync,
    /// An update has waited long enough to enter a watcher's cache.
    Lag,
    /// A machine sends a heartbeat.
    Heartbeat,
    /// The controller looks for machines that have gone silent.
    Monitor,
    /// A taint or an eviction is due, or a pod crashes or reaches its bake time.
    Deadline,
}

nodes! {
    /// A machine, a node of the control plane, or an operator.
    #[derive(Clone, Debug)]
    #[non_exhaustive]
    pub enum Node {
        Machine(agent::Agent),
        Store(store::Store),
        Controller(controller::Controller),
        Scheduler(scheduler::Scheduler),
        Cache(watch_cache::WatchCache),
        Operator(operator::Operator),
    }
    impl Process for Node {
        type Message = Message;
        type Record = Commit;
        type Request = Request;
        type Response = Answer;
        type Timer = Timer;
        type Config = Config;
    }
}

impl Protocol for Orchestration {
    type Process = Node;
    type Machine = Api;
    type Check = check::Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const NAMES: Names = Names::aliases(&[
        "orchestration",
        "container-orchestration",
        "cluster-scheduler",
        "reconciliation",
    ])
    .related(&["kubernetes", "k8s", "borg", "nomad"]);

    hooks! {
        config = Config::new,
        request = |call, _| Request::parse(call),
        judgement = |view, check| view.checker().judgement(check),
        conclude = conclude,
        examine_loss = check::examine_loss,
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = |view, _| picture::diagram(view),
        label = picture::label,
        adjust_random_run = random::adjust,
    }

    /// Machines form no quorum: any one of them can run pods.
    fn suffices(_: &Config, _: u16, up: &[NodeId]) -> bool {
        !up.is_empty()
    }

    fn ignores_command(node: &Node, _: u8, _: &[u64]) -> Option<&'static str> {
        let Node::Machine(agent) = node else { return Some("is not a machine") };
        agent.containers.is_empty().then_some("runs no pods")
    }
}

fn conclude(view: &WorldView<Orchestration>, check: u8) -> Result<Judgement, Finding> {
    let difference = view.checker().difference_at_end(view.kernel(), view.now_us());
    difference.filter(|it| it.check == check).map_or(Ok(Orchestration::judgement(view, check)), Err)
}
