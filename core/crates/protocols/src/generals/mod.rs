//! The two generals problem (Akkoyunlu, Ekanadham and Huber 1975; Gray 1978, "Notes on Data Base
//! Operating Systems"; Lynch 1996, chapter 5). The generals must both attack or both stay, and can
//! only communicate by messengers who may be captured. The first sends the plan, the second
//! acknowledges it, the first acknowledges that, and so on for a configured number of messages. At
//! dawn, a general attacks if every expected message has arrived. The sender of the last message
//! never learns whether it arrived, so if it is lost, that general attacks alone.

mod check;
mod declare;
mod explain;
mod picture;
mod situation;
#[cfg(test)]
mod tests;
mod why_not;

pub use check::Invariants;
pub use declare::Config;

use crate::common::checks::remains::nothing_at_stake;
use crate::kit::*;
use core::fmt;
use declare::{Event, Kind, State};

/// The protocol.
pub struct TwoGenerals;

/// A numbered message. Number 0 carries the plan, and each later one acknowledges its predecessor.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Messenger(pub u64);

impl Wire for Messenger {
    fn kind(&self) -> u8 {
        let kind = match self {
            Messenger(0) => Kind::Plan,
            Messenger(_) => Kind::Acknowledgement,
        };
        kind.index()
    }
    fn number(&self) -> u64 {
        self.0
    }
}

/// A message's name within a sentence.
fn message_name(number: u64) -> String {
    match number {
        0 => "the plan".to_string(),
        _ => alloc::format!("ack {number}"),
    }
}

/// A general's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// The first general sends the plan.
    Plan,
    /// Both generals decide whether to attack.
    Dawn,
}

/// What a general has decided.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Decision {
    /// It has not decided, because dawn has not come yet.
    None,
    /// It attacks.
    Attack,
    /// It stays.
    Stay,
}

/// A general.
#[derive(Clone, Debug, Hash)]
pub struct General {
    config: Config,
    first: bool,
    /// The number of the next message it expects.
    next: u64,
    decision: Decision,
}

impl General {
    /// The number of the last message that this general expects, if any. The first general receives
    /// the odd numbers, and the second the even ones.
    fn expects(&self) -> Option<u64> {
        let last = self.config.last;
        let own = u64::from(self.first);
        if last < own { None } else { Some(last - (last - own) % 2) }
    }

    /// Whether every expected message has arrived.
    fn is_sure(&self) -> bool {
        self.expects().is_none_or(|last| self.next > last)
    }
}

/// A placeholder for requests and responses, since this protocol has no client operations.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Order(Text);

impl fmt::Display for Order {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// No state: there are no clients.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Nothing;

impl Machine for Nothing {
    type Command = Order;
    type Answer = Order;
    fn apply(&mut self, command: &Order) -> Order {
        command.clone()
    }
    fn part<'a>(&self, command: &'a Order) -> &'a str {
        &command.0
    }
}

impl Process for General {
    type Message = Messenger;
    type Record = ();
    type Request = Order;
    type Response = Order;
    type Timer = Timer;
    type Config = Config;

    fn boot(
        cx: &mut Context<Self>,
        config: &Rc<Config>,
        _disk: Disk<()>,
    ) -> Result<Self, BootError> {
        let first = cx.id() == NodeId(0);
        if cx.role() == Role::Server {
            cx.set_timer(Timer::Dawn, config.dawn_us.saturating_sub(cx.now_us()));
            if first && cx.now_us() <= config.plan_us {
                cx.set_timer(Timer::Plan, config.plan_us - cx.now_us());
            }
        }
        let next = u64::from(first);
        Ok(General { config: **config, first, next, decision: Decision::None })
    }

    fn on_message(&mut self, from: NodeId, message: &Messenger, cx: &mut Context<Self>) {
        if message.0 != self.next {
            return; // a duplicate
        }
        self.next += 2;
        cx.event(Event::Hear).peer(from).index(message.0).emit();
        if message.0 < self.config.last {
            cx.event(Event::Send).peer(from).index(message.0 + 1).emit();
            cx.send(from, Messenger(message.0 + 1), WriteId::NONE);
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Self>) {
        match timer {
            Timer::Plan => {
                cx.event(Event::Send).peer(NodeId(1)).emit();
                cx.send(NodeId(1), Messenger(0), WriteId::NONE);
            }
            Timer::Dawn if self.is_sure() => {
                self.decision = Decision::Attack;
                cx.event(Event::Attack).index(self.next).emit();
            }
            Timer::Dawn => {
                self.decision = Decision::Stay;
                cx.event(Event::Stay).index(self.next).emit();
            }
        }
    }

    fn on_request(&mut self, _: RequestId, _: &Order, _: &mut Context<Self>) {}

    fn status(&self) -> NodeStatus {
        match self.decision {
            Decision::None => State::Waiting.status(),
            Decision::Attack => State::Attacks.status(),
            Decision::Stay => State::Stays.status(),
        }
    }

    fn inspect(&self) -> Inspection<Timer> {
        let decision = match self.decision {
            Decision::None => "none",
            Decision::Attack => "attack",
            Decision::Stay => "stay",
        };
        let arc = (self.decision == Decision::None).then_some(Timer::Dawn);
        Inspection { arc, ..Inspection::showing(decision) }
            .field("decision", decision)
            .field("heard", self.next / 2)
            .field("sure", if self.is_sure() { "yes" } else { "no" })
    }
}

impl Protocol for TwoGenerals {
    type Process = General;
    type Machine = Nothing;
    type Check = Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const NAMES: Names = Names::aliases(&["two-generals-problem"]).related(&["generals"]);

    hooks! {
        config = Config::new,
        request = |_, _| None,
        judgement = |view, _| view.checker().judgement(),
        examine_loss = nothing_at_stake,
        waits = why_not::waits,
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = picture::diagram,
        observe = picture::observe,
        label = |message| Some(picture::label(message)),
    }

    fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
        explain::explain(violation, trace, names).unwrap_or_default()
    }
}
