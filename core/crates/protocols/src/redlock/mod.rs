//! Redlock (Redis documentation, "Distributed Locks with Redis"): a lock held on a majority of
//! independent instances, each of which expires it by its own clock. It also models Kleppmann's
//! 2016 critique: the effects of clock jumps, process pauses and storage that does not check
//! writes.

mod check;
mod client;
mod declare;
mod explain;
mod instance;
mod message;
mod picture;
mod rules;
mod situation;
mod store;
#[cfg(test)]
mod tests;
mod why_not;

pub use self::client::{Client, Phase};
pub use check::Invariants;
pub use declare::Config;
pub use instance::Instance;
pub use message::{Message, Record};
pub use rules::{Rule, Rules};

use crate::common::checks::deferred::judge_so_far;
use crate::common::checks::remains::as_concluded;
use crate::common::files::{Answer, Command, Files, Storage};
use crate::kit::*;
use declare::State;

/// The Redlock protocol.
pub struct Redlock;

/// A client's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// A client's retry timeout.
    Retry,
    /// The client has finished editing the file.
    Work,
}

nodes! {
    /// An instance, the store, or a client.
    #[derive(Clone, Debug, Hash)]
    pub enum Node {
        Instance(Instance),
        Store(Storage),
        Client(Client),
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

impl Actor<Node> for Instance {
    fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        Instance::restart(config, disk, cx)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        match message {
            Message::Set(name, mine) => self.on_set(from, name, *mine, cx),
            Message::Delete(name, mine) => self.on_delete(from, name, *mine, cx),
            _ => {}
        }
    }

    fn status(&self) -> NodeStatus {
        if self.is_locked() { State::Locked.status() } else { State::Free.status() }
    }

    fn inspect(&self) -> Inspection<Timer> {
        let fields = self.fields();
        let owners: Vec<&str> = fields.iter().map(|(_, owner)| owner.as_str()).collect();
        Inspection { state: owners.join(", "), fields, ..Inspection::default() }
    }
}

impl Actor<Node> for Client {
    const ROLE: Role = Role::Client;

    fn boot(
        config: &Rc<Config>,
        _: Disk<Record>,
        _: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        Ok(Client::new(config))
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        match message {
            Message::Yes(mine) => self.on_said(from, *mine, true, cx),
            Message::No(mine) => self.on_said(from, *mine, false, cx),
            Message::Stored(told) => self.on_stored(told, cx),
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        match timer {
            Timer::Retry => self.on_retry(cx),
            Timer::Work => self.on_worked(cx),
        }
    }

    fn on_request(&mut self, id: RequestId, request: &Command, cx: &mut Context<Node>) {
        Client::on_request(self, id, request, cx);
    }

    fn status(&self) -> NodeStatus {
        match self.phase() {
            _ if self.relies_on().is_some() => State::Holder.status(),
            Some(Phase::Locking) => State::Asking.status(),
            _ => State::Client.status(),
        }
    }

    fn inspect(&self) -> Inspection<Timer> {
        let Some((lock, lease)) = self.relies_on() else { return Inspection::default() };
        Inspection::default().field(&lock, format_args!("until {} ms", lease.end_us() / 1_000))
    }
}

impl Protocol for Redlock {
    type Process = Node;
    type Machine = Files;
    type Check = Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const NAMES: Names = Names::NONE.related(&["redis", "memcached"]);

    hooks! {
        config = Config::new,
        request = Command::parse,
        judgement = judge_so_far,
        conclude = |view, check| view.checker().judgement(check),
        examine_loss = |view, check| as_concluded(view, check, &[declare::Invariant::NoLostUpdate]),
        why_not = why_not::why_not,
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = picture::diagram,
        observe = picture::observe,
        label = picture::label,
    }

    fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
        explain::explain(violation, trace, names).unwrap_or_default()
    }
}
