//! Logical clocks. Processes exchange messages and timestamp their events with a Lamport clock
//! (Lamport 1978), a vector clock (Fidge 1988; Mattern 1989), a hybrid logical clock (Kulkarni et
//! al. 2014) or the wall clock. The runs show what each kind of timestamp can and cannot tell you
//! about the order of events.
//!
//! Starting up, handling a command, a timer firing and receiving a message each count as one event.
//! A message carries the timestamp of the event that sent it. `crate::stamps` counts events the
//! same way, so both produce the same timestamps.

mod check;
mod declare;
mod explain;
mod picture;
mod rules;
mod situation;
mod stamp;

pub use declare::Config;
pub use rules::{Rule, Rules};
pub use stamp::{ClockKind, Stamp};

use crate::common::checks::remains::nothing_at_stake;
use crate::kit::*;
use core::cmp::Ordering;
use core::fmt;
use declare::{Admin, Event, Kind, State};

/// The protocol.
pub struct Clocks;

/// A message, which carries a timestamp and no payload.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Message {
    /// The timestamp of the send event.
    pub stamp: Stamp,
    /// The number of the send event at the sender, from 1. The clocks ignore it; the checker uses
    /// it to track the true causal order.
    pub event: u64,
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        Kind::Message.index()
    }
    fn number(&self) -> u64 {
        match &self.stamp {
            Stamp::Lamport(clock) => clock.now(),
            _ => self.event,
        }
    }
}

/// What a process keeps on its disk: its clock after an event, and that event's number.
pub type Record = (Stamp, u64);

/// The timer that triggers a spontaneous send or local event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Chatter;

/// The order that a process inferred, on receiving a message, between its previous event and the
/// send event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Conclusion {
    /// The number of the receiver's previous event.
    pub own: u64,
    /// The sender.
    pub from: NodeId,
    /// The number of the send event.
    pub sent: u64,
    /// How the receiver's event compares with the send. `None` means concurrent.
    pub order: Option<Ordering>,
}

/// A process.
#[derive(Clone, Debug, Hash)]
pub struct Node {
    config: Config,
    id: NodeId,
    /// The number of processes.
    of: u16,
    /// The stamp of the last event.
    stamp: Stamp,
    /// The number of events so far, including those recovered from disk.
    events: u64,
    /// What the wall clock showed at the last event, µs.
    wall_us: u64,
    concluded: Option<Conclusion>,
    /// The latest timestamps, oldest first, for the log table.
    shown: Vec<String>,
}

/// How many events the log table shows.
const SHOWN: usize = 64;

impl Node {
    /// Records a new event. `stamp` must already have been advanced.
    fn record_event(&mut self, cx: &mut Context<Self>) {
        self.events += 1;
        self.wall_us = cx.wall_us();
        if self.shown.len() == SHOWN {
            self.shown.remove(0);
        }
        self.shown.push(self.stamp.text(self.of));
        if self.config.storage {
            cx.write((self.stamp.clone(), self.events));
        }
    }

    fn own_event(&mut self, cx: &mut Context<Self>) {
        self.stamp.tick(self.id, cx.wall_us());
        self.record_event(cx);
    }

    /// Sends a message once the clock is on disk, so that no peer sees a timestamp that a crash
    /// could erase.
    fn send(&mut self, to: NodeId, cx: &mut Context<Self>) {
        self.own_event(cx);
        cx.event(Event::Send).peer(to).index(self.number()).emit();
        let message = Message { stamp: self.stamp.clone(), event: self.events };
        let after = if self.config.storage { cx.written() } else { WriteId::NONE };
        cx.send(to, message, after);
    }

    /// The number that captions print.
    fn number(&self) -> u64 {
        match &self.stamp {
            Stamp::Lamport(clock) => clock.now(),
            _ => self.events,
        }
    }

    fn schedule_chatter(&self, cx: &mut Context<Self>) {
        if self.config.chatter_us > 0 {
            let delay_us = cx.random(1, 2 * self.config.chatter_us);
            cx.set_timer(Chatter, delay_us);
        }
    }

    fn is_too_far_ahead(&self, carried: &Stamp, wall_us: u64) -> bool {
        let Stamp::Hlc(carried) = carried else { return false };
        self.config.rules.is_on(Rule::RefuseFuture)
            && carried.wall().saturating_sub(wall_us) > self.config.max_offset_us
    }
}

impl Process for Node {
    type Message = Message;
    type Record = Record;
    type Request = Nothing;
    type Response = Nothing;
    type Timer = Chatter;
    type Config = Config;

    fn boot(
        cx: &mut Context<Self>,
        config: &Rc<Config>,
        disk: Disk<Record>,
    ) -> Result<Self, BootError> {
        let mut node = Node {
            config: **config,
            id: cx.id(),
            of: cx.servers(),
            stamp: Stamp::zero(config.clock),
            events: 0,
            wall_us: cx.wall_us(),
            concluded: None,
            shown: Vec::new(),
        };
        replay(disk, |(stamp, events), _| {
            node.events = *events;
            if config.rules.is_on(Rule::KeepCounter) {
                node.stamp = stamp.clone();
            }
        })?;
        if cx.role() == Role::Server {
            node.own_event(cx);
            node.schedule_chatter(cx);
        }
        Ok(node)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Self>) {
        if self.is_too_far_ahead(&message.stamp, cx.wall_us()) {
            cx.event(Event::Refuse).peer(from).index(message.event).emit();
            return;
        }
        let order = self.stamp.compare(&message.stamp, self.config.rules);
        let (own, sent) = (self.events, message.event);
        self.stamp.receive(&message.stamp, self.id, cx.wall_us(), self.config.rules);
        self.record_event(cx);
        self.concluded = Some(Conclusion { own, from, sent, order });
        cx.event(Event::Receive).peer(from).index(self.number()).emit();
        match order {
            Some(Ordering::Less) => cx.event(Event::Follows).peer(from).index(self.number()).emit(),
            Some(Ordering::Greater) => cx.event(Event::Old).peer(from).index(self.number()).emit(),
            _ => cx.event(Event::Concurrent).peer(from).index(self.number()).emit(),
        }
    }

    fn on_timer(&mut self, _timer: Chatter, cx: &mut Context<Self>) {
        self.schedule_chatter(cx);
        let others = u64::from(self.of - 1);
        if others == 0 || cx.random(0, 9) == 0 {
            self.own_event(cx);
            return cx.event(Event::Local).index(self.number()).emit();
        }
        let drawn = cx.random(0, others - 1) as u16;
        self.send(NodeId(if drawn >= self.id.0 { drawn + 1 } else { drawn }), cx);
    }

    fn on_command(&mut self, command: u8, arguments: &[u64], cx: &mut Context<Self>) {
        match (Admin::at(command), arguments.first()) {
            (Some(Admin::Send), Some(&to)) if to != u64::from(self.id.0) => {
                self.send(NodeId(to as u16), cx);
            }
            _ => {
                self.own_event(cx);
                cx.event(Event::Local).index(self.number()).emit();
            }
        }
    }

    fn on_request(&mut self, _: RequestId, _: &Nothing, _: &mut Context<Self>) {}

    fn status(&self) -> NodeStatus {
        State::Process.status()
    }

    fn inspect(&self) -> Inspection<Chatter> {
        let stamp = self.stamp.text(self.of);
        let concluded = self.concluded.map(|known| match known.order {
            Some(Ordering::Less) => "later",
            Some(Ordering::Greater) => "earlier",
            _ => "concurrent",
        });
        // Show a time of day as seconds and milliseconds only, since runs are short.
        let state = match stamp.rsplit_once(':') {
            Some((_, seconds)) => {
                let (time, count) = seconds.split_once(' ').unwrap_or((seconds, ""));
                alloc::format!("{} {count}", &time[..time.len() - 3]).trim_end().to_string()
            }
            None => stamp.clone(),
        };
        Inspection::showing(state)
            .field("stamp", stamp)
            .field("events", self.events)
            .field("last", concluded.unwrap_or("none"))
    }

    fn cells(&self, most: usize) -> Cells {
        let skipped = self.shown.len().saturating_sub(most);
        let first = self.events - self.shown.len() as u64 + skipped as u64 + 1;
        let safety = if self.config.storage { Safety::OnDisk } else { Safety::Written };
        let cell = |label: &String| Cell { epoch: 0, safety, label: label.clone() };
        Cells { first, cells: self.shown[skipped..].iter().map(cell).collect() }
    }

    fn heap_size(&self, _later: Option<&Self>) -> usize {
        self.shown.len() * 48 + 16 * usize::from(self.of)
    }
}

/// A placeholder for requests and responses, since this protocol has no client operations.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Nothing(Text);

impl fmt::Display for Nothing {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// No state: there are no clients.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct NoMachine;

impl Machine for NoMachine {
    type Command = Nothing;
    type Answer = Nothing;
    fn apply(&mut self, command: &Nothing) -> Nothing {
        command.clone()
    }
    fn part<'a>(&self, command: &'a Nothing) -> &'a str {
        &command.0
    }
}

impl Protocol for Clocks {
    type Process = Node;
    type Machine = NoMachine;
    type Check = check::Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const PREREQUISITES: &'static [Prerequisite] =
        &[Prerequisite::on_choice(&["max-offset"], "clock", &["hlc"])];
    const NAMES: Names = Names::aliases(&[
        "logical-clocks",
        "logical-clock",
        "lamport-clocks",
        "lamport-clock",
        "lamport-timestamps",
    ])
    .modes(&[
        Mode::new("clocks", "clock", "vector", &["vector-clocks", "vector-clock"]),
        Mode::new("clocks", "clock", "hlc", &["hybrid-logical-clocks", "hlc"]),
    ]);

    hooks! {
        config = Config::new,
        request = |_, _| None,
        judgement = |view, check| view.checker().judgement(check),
        examine_loss = nothing_at_stake,
        explain = explain::explain,
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = picture::diagram,
        observe = picture::observe,
    }
}
