//! The simulated world: one step after the other, in the order (time, lines before all else,
//! sequence). Knows no protocol; what a process does is behind `Members`.
//!
//! Prefix law: nothing before t depends on a line at or after t.

mod actions;
mod adversary;
mod clock;
mod explored;
mod flights;
mod guests;
mod interface;
mod kernel;
mod lanes;
mod limit;
mod members;
mod model;
mod network;
mod protocol;
mod queue;
mod random_runs;
mod scene;
mod script;
mod settings;
mod trace;
mod traffic;
mod verdicts;
mod whereabouts;

#[doc(hidden)]
pub use crate::released::world::*;
#[doc(hidden)]
pub use crate::released_world::world::*;
pub use clock::{Clock, WALL_START_US, WallClock};
pub use explored::{CommandOf, ConfigOf, Ends, Explored, MessageOf, ProcessOf, RecordOf, TimerOf};
pub use interface::{Guard, Judged, Members, Seen};
pub use kernel::{
    DiskState, INBOX_MAX, Input, Kernel, Node, Operation, Pending, Raised, TimerSlot,
};
pub use limit::Limit;
pub use members::{ANSWER_BYTES_MAX, Activity, Processes};
pub use model::Model;
pub use network::{Flight, Held, LinkSettings, Links, MessageHeader, OutgoingHeader, PlannedFate};
pub use protocol::{Cause, MachineOf, Protocol, Registered, Setup, role_at};
pub use random_runs::{Pace, RandomRuns};
pub use scene::{Coming, Question, Reason, WhyNot, WorldView};
pub use script::{Script, WhenLine, Workload, find, raised_by};
#[doc(hidden)]
pub use trace::{DISK_WORDS, LINK_SETTING_WORDS};
pub use trace::{
    EventId, LineClass, Loss, NO_NODE, NONE, Skip, TraceEvent, TraceEventKind, link_setting_code,
};
pub use whereabouts::{Exchange, Place, Silence};

use crate::check::Violation;
use crate::declare::{WORLD_EVENTS, same};
use crate::process::{NodeId, NodeStatus, WriteId};
use crate::scenario::ast::{Action, Adversary, DiskFault, Name};
use crate::view::Status;
use alloc::boxed::Box;
use alloc::rc::Rc;
use alloc::vec::Vec;

/// Goes up when the same text gives other events, whatever the protocol.
pub const VERSION: u32 = 3;

const fn world_event(name: &str) -> u8 {
    let mut place = 0;
    while place < WORLD_EVENTS.len() {
        if same(WORLD_EVENTS[place].name, name) {
            return place as u8;
        }
        place += 1;
    }
    panic!("not an event of the world");
}

#[doc(hidden)]
pub const CRASH: u8 = world_event("crash");
#[doc(hidden)]
pub const KILL: u8 = world_event("kill");
#[doc(hidden)]
pub const RESTART: u8 = world_event("restart");
#[doc(hidden)]
pub const PAUSE: u8 = world_event("pause");
#[doc(hidden)]
pub const RESUME: u8 = world_event("resume");
#[doc(hidden)]
pub const PARTITION: u8 = world_event("partition");
#[doc(hidden)]
pub const CUT: u8 = world_event("cut");
#[doc(hidden)]
pub const HEAL: u8 = world_event("heal");
#[doc(hidden)]
pub const WIPE: u8 = world_event("wipe");
#[doc(hidden)]
pub const SUSPEND: u8 = world_event("suspend");
#[doc(hidden)]
pub const SLOW: u8 = world_event("slow");
#[doc(hidden)]
pub const DISK: u8 = world_event("disk");
#[doc(hidden)]
pub const CLOG: u8 = world_event("clog");
#[doc(hidden)]
pub const STEP: u8 = world_event("step");
#[doc(hidden)]
pub const SLEW: u8 = world_event("slew");
#[doc(hidden)]
pub const DRIFT: u8 = world_event("drift");
#[doc(hidden)]
pub const EXIT: u8 = world_event("exit");
#[doc(hidden)]
pub const REQUEST: u8 = world_event("request");
#[doc(hidden)]
pub const ANSWER: u8 = world_event("answer");
#[doc(hidden)]
pub const GIVE_UP: u8 = world_event("give-up");
#[doc(hidden)]
pub const LOST: u8 = world_event("lost");
#[doc(hidden)]
pub const GST: u8 = world_event("gst");
#[doc(hidden)]
pub const CORE: u8 = world_event("core");

/// Release 0.1.0 lost the messages beyond this many in an inbox. They enter the digest as they did
/// then, so that a run in which the node never reads them keeps its digest.
const FORMER_INBOX_MAX: usize = 4_096;

/// A run stops when `when` lines act more often than this at one instant, as in an endless chain.
const TRIGGERS_PER_INSTANT: u32 = 1_000;

/// A world in the middle of a run.
pub struct World {
    /// The part without types.
    pub kernel: Kernel,
    /// The processes.
    pub members: Box<dyn Members>,
    script: Rc<Script>,
    names: Rc<[Name]>,
    /// The links before any line has touched them.
    whole: model::InitialLinks,
    /// Next line with a time.
    at: usize,
    /// Triggers that have fired.
    fired: Vec<bool>,
    faces: Vec<(Option<NodeStatus>, Status)>,
    violations: Vec<Violation>,
    /// The instant of the last trigger, and how many have gone off at it.
    triggers: (u64, u32),
    /// One for each of the kernel's orders.
    commands: Vec<Command>,
    /// For each node that is down, whether its machine is too. Otherwise it refuses connections.
    is_powered_off: Vec<bool>,
    ending: verdicts::Ending,
    /// Each `Exit` event, with the reason that the process gave.
    exits: Vec<(EventId, &'static str)>,
}

/// What became of a command that a `tell` line gave to one node.
#[derive(Clone, Copy, Debug)]
#[doc(hidden)]
pub struct Command {
    /// The line's class and rank.
    pub line: (LineClass, u32),
    pub node: NodeId,
    /// Why the node did nothing about it.
    pub ignored: Option<&'static str>,
}

impl World {
    /// A world at time 0, its nodes booted. `logs` are starting disks.
    pub fn new(
        kernel: Kernel,
        members: Box<dyn Members>,
        script: Script,
        names: Rc<[Name]>,
        logs: &[(NodeId, Vec<u64>)],
    ) -> World {
        let nodes = kernel.nodes.len();
        let whole = Rc::new(kernel.links.clone());
        let mut world = World {
            kernel,
            whole,
            members,
            names,
            at: 0,
            fired: alloc::vec![false; script.when.len()],
            faces: alloc::vec![(None, Status::Down); nodes],
            script: Rc::new(script),
            violations: Vec::new(),
            triggers: (0, 0),
            commands: Vec::new(),
            is_powered_off: alloc::vec![false; nodes],
            ending: verdicts::Ending::NEVER,
            exits: Vec::new(),
        };
        world.plan_fates();
        for (node, terms) in logs {
            world.members.prepare(&mut world.kernel, *node, terms);
        }
        for id in world.kernel.ids() {
            world.start(id);
        }
        for (place, workload) in world.script.clone().workloads.iter().enumerate() {
            let tick = Pending::Tick { workload: place as u16 };
            world.kernel.schedule(workload.every_us, tick);
        }
        world.end_step();
        world
    }

    fn plan_fates(&mut self) {
        let script = self.script.clone();
        for (rank, line) in script.fates.iter().enumerate() {
            if let Some(message) = self.message_key(&line.message) {
                let place = (LineClass::Fate as u8, rank as u32);
                let (from, to, kind, count) = message;
                let used = self.kernel.sent(from, to, kind) >= count;
                self.kernel.fates.push(PlannedFate { message, fate: line.fate, used, line: place });
            }
        }
    }

    /// A copy that goes on exactly as this world would, if its processes can be cloned.
    pub fn copy(&self) -> Option<World> {
        Some(World {
            kernel: self.kernel.clone(),
            members: self.members.copy()?,
            script: self.script.clone(),
            names: self.names.clone(),
            whole: self.whole.clone(),
            at: self.at,
            fired: self.fired.clone(),
            faces: self.faces.clone(),
            violations: self.violations.clone(),
            triggers: self.triggers,
            commands: self.commands.clone(),
            is_powered_off: self.is_powered_off.clone(),
            ending: self.ending.clone(),
            exits: self.exits.clone(),
        })
    }

    /// Takes over from an earlier state of the same run what says the same: a copy of this
    /// world then costs less beside one of that.
    pub fn lean_on(&mut self, earlier: &World) {
        self.kernel.flights.share_with(&earlier.kernel.flights);
        self.members.lean_on(&*earlier.members);
    }

    /// About how many bytes this world owns that a `later` one of the same run does not share.
    pub fn weight(&self, later: &World) -> usize {
        let lists =
            size_of_val(&*self.fired) + size_of_val(&*self.faces) + size_of_val(&*self.violations);
        size_of::<World>()
            + lists
            + size_of_val(&*self.commands)
            + size_of_val(&*self.exits)
            + self.kernel.weight(&later.kernel)
            + self.members.weight(&*later.members)
    }

    /// A node's process, typed: for checks of one's own. None while it is down, or when the
    /// run is of another protocol.
    pub fn process_of<P: Protocol>(&self, node: NodeId) -> Option<&P::Process> {
        self.members.as_any().downcast_ref::<Processes<P>>()?.process(node)
    }

    /// Other lines from now on. Up to now both say the same: lines that only one of them has
    /// have not acted, and neither have those after them in their list.
    pub fn set_script(&mut self, script: Rc<Script>) {
        self.fired.resize(script.when.len(), false);
        self.script = script;
        let by_action = |fate: &PlannedFate| fate.line.0 != LineClass::Fate as u8;
        let planned_later: Vec<_> = self.kernel.fates.drain(..).filter(by_action).collect();
        self.plan_fates();
        self.kernel.fates.extend(planned_later);
    }

    /// The lines.
    pub fn script(&self) -> &Script {
        &self.script
    }

    /// The nodes' names.
    pub fn names(&self) -> &[Name] {
        &self.names
    }

    /// Operations for whose answers clients wait, the last first: one that was started anew has
    /// forgotten what it had asked for before.
    pub fn awaited(&self) -> impl Iterator<Item = &Operation> {
        let clients = self.kernel.ids().map(|id| self.members.outstanding(id));
        let mut left: Vec<u32> = clients.collect();
        self.members.history().iter().rev().filter(move |operation| {
            let left = &mut left[operation.id.client.index()];
            let waits = operation.returned_us.is_none() && !operation.given_up && *left > 0;
            *left -= u32::from(waits);
            waits
        })
    }

    /// Violations so far, the first of each check.
    pub fn violations(&self) -> &[Violation] {
        &self.violations
    }

    /// Whether the run has reached a [limit](World::limit), so that it should stop.
    pub fn is_overloaded(&self) -> bool {
        self.kernel.limit.is_some()
    }

    /// The first limit that the run has reached. If it is stepped further, it may drop messages and
    /// skip `when` lines.
    pub fn limit(&self) -> Option<Limit> {
        self.kernel.limit
    }

    /// Why the process exited or refused to start, given its `Exit` event.
    pub fn exit_reason(&self, event: EventId) -> Option<&'static str> {
        let place = self.exits.binary_search_by_key(&event, |(id, _)| *id).ok()?;
        Some(self.exits[place].1)
    }

    /// The commands that `tell` lines have given so far.
    #[doc(hidden)]
    pub fn commands(&self) -> &[Command] {
        &self.commands
    }

    /// When the next step is due.
    pub fn next_time(&mut self) -> Option<u64> {
        let line = self.script.at.get(self.at).map(|line| line.time_us);
        let next_us = earlier(line, self.kernel.next_time());
        if self.is_past_end(next_us) { self.conclude().or(next_us) } else { next_us }
    }

    /// Whether the final judgement comes before a step at this time.
    #[inline]
    fn is_past_end(&self, next_us: Option<u64>) -> bool {
        next_us.unwrap_or(u64::MAX) > self.ending.due_us
    }

    /// Handles the next line or queue entry; false when nothing is left.
    pub fn step(&mut self) -> bool {
        let entry = self.kernel.next();
        let line = self.script.at.get(self.at).map(|line| line.time_us);
        self.kernel.cause = NONE;
        let next_us = earlier(line, entry.map(|(entry_us, _)| entry_us));
        match (line, entry) {
            _ if self.is_past_end(next_us) && self.conclude().is_some() => self.record_conclusion(),
            (Some(line_us), entry) if entry.is_none_or(|(entry_us, _)| line_us <= entry_us) => {
                self.kernel.now_us = line_us;
                let (script, place) = (self.script.clone(), self.at);
                self.at += 1;
                self.act(&script.at[place].action, LineClass::At, place as u32);
            }
            (_, Some((time_us, pending))) => {
                self.kernel.take_next(time_us, pending);
                self.handle_pending(pending);
            }
            _ => return false,
        }
        self.end_step();
        true
    }

    #[cfg_attr(not(debug_assertions), inline(always))]
    fn end_step(&mut self) {
        self.fire_triggers();
        self.kernel.steps += 1;
        if !self.kernel.found.is_empty() {
            self.record_violations();
        }
    }

    #[cold]
    fn record_violations(&mut self) {
        while let Some(mut violation) = take_first(&mut self.kernel.found) {
            if self.violations.iter().any(|known| known.check == violation.check) {
                continue;
            }
            let node = violation.nodes.first().copied().unwrap_or(NO_NODE);
            let mut event = self.kernel.event(TraceEventKind::Violated, node);
            event.sub = violation.check;
            violation.time_us = self.kernel.now_us;
            violation.event = self.kernel.emit(event);
            self.violations.push(violation);
        }
    }

    #[cfg_attr(not(debug_assertions), inline(always))]
    fn handle_pending(&mut self, pending: Pending) {
        match pending {
            Pending::Flight { slot, .. } => self.end_flight(slot),
            Pending::Timer { node, slot } => {
                let id = NodeId(node);
                let generation = self.kernel.node(id).timers[usize::from(slot)].generation;
                self.arrive(id, Input::Timer { slot, generation });
            }
            Pending::Sync { node, .. } => self.end_sync(NodeId(node)),
            Pending::Tick { workload: guests::RECOVERY } => self.recover(),
            Pending::Tick { workload: guests::TURN } => self.give_turn(),
            Pending::Tick { workload } => self.tick(workload),
            Pending::Wake { node, .. } => self.wake(NodeId(node)),
            Pending::Resume { node, .. } => self.resume(NodeId(node)),
            Pending::Stable => self.stabilise(),
            Pending::Lapse { lapse } => self.expire_faults(lapse),
        }
    }

    #[cfg_attr(not(debug_assertions), inline(always))]
    fn end_flight(&mut self, slot: u32) {
        let free = self.kernel.links.hold_nothing() && self.kernel.adversary == Adversary::Off;
        if !free && self.has_to_wait(slot) {
            return;
        }
        let Some(Flight { from, to, payload, hash, face, lost, .. }) =
            self.kernel.flight(slot).copied()
        else {
            return;
        };
        let receiver = self.kernel.node(to);
        match lost {
            Some(why) => self.lose(slot, why),
            None if receiver.standing() == Status::Down => {
                if !self.is_powered_off[to.index()] {
                    self.kernel.cause = face.send;
                    self.members.refuse_connection(&mut self.kernel, from, to, payload);
                    self.kernel.cause = NONE;
                }
                self.lose(slot, Loss::Down);
            }
            None if receiver.inbox.len() >= INBOX_MAX => self.lose(slot, Loss::Full),
            None => {
                if receiver.inbox.len() >= FORMER_INBOX_MAX {
                    self.kernel.digest(&(self.kernel.now_us, from, to, Loss::Full as u8));
                }
                self.kernel.land(slot);
                self.arrive(to, Input::Message { from, payload, hash, face });
            }
        }
    }

    /// Whether its link or the adversary keeps a message that is due.
    #[inline(never)]
    fn has_to_wait(&mut self, slot: u32) -> bool {
        if let Some(held) = self.kernel.obstacle(slot)
            && let Some(flight) = self.kernel.flight_mut(slot)
        {
            flight.held = Some(held);
            let (cause, peer, from) = (flight.face.send, flight.to, flight.from);
            let waits =
                TraceEvent { cause, peer, ..self.kernel.event(TraceEventKind::Waits, from) };
            self.kernel.emit(waits);
            return true;
        }
        self.holds_back(slot)
    }

    /// A message will not arrive.
    #[cold]
    fn lose(&mut self, slot: u32, why: Loss) {
        let Some(flight) = self.kernel.land(slot) else { return };
        self.kernel.digest(&(self.kernel.now_us, flight.from, flight.to, why as u8));
        self.kernel.emit_loss(&flight, why);
        self.members.free(flight.payload);
    }

    #[inline(never)]
    fn end_sync(&mut self, id: NodeId) {
        let disk = &mut self.kernel.node_mut(id).disk;
        let Some(upto) = disk.syncing.take() else { return };
        let input = if disk.has(DiskFault::Fails) || disk.has(DiskFault::Full) {
            // What could not be stored is clean to the system and gone from the medium: a
            // later sync passes over it.
            let lost = disk.durable + 1..=upto;
            disk.holes
                .extend(lost.filter(|record| !disk.holes.contains(record)).collect::<Vec<_>>());
            disk.failed = true;
            Input::Failed(WriteId(disk.durable + 1))
        } else {
            disk.durable = upto;
            if !disk.has(DiskFault::Lies) {
                disk.safe = upto;
                disk.compact();
            }
            Input::Durable(WriteId(upto))
        };
        if self.kernel.node(id).standing() != Status::Down {
            self.arrive(id, input);
        } else if matches!(input, Input::Failed(_)) {
            // The process has died meanwhile and hears nothing of it. The next one finds what
            // is there: not what this sync should have stored.
            let disk = &self.kernel.node(id).disk;
            let keep = disk.written - disk.safe;
            self.members.end(&mut self.kernel, id, keep, false);
        }
        if matches!(input, Input::Durable(_)) {
            self.kernel.start_sync(id);
        }
    }

    #[inline(never)]
    fn tick(&mut self, place: u16) {
        let script = self.script.clone();
        let workload = &script.workloads[usize::from(place)];
        let next_us = self.kernel.now_us + workload.every_us;
        self.kernel.schedule(next_us, Pending::Tick { workload: place });
        let client = workload.client;
        if self.members.outstanding(client) > 0 || !self.kernel.node(client).ready() {
            return;
        }
        let call = workload.drawn(&self.kernel, self.kernel.now_us);
        if let Some(input) = self.members.request(&mut self.kernel, client, call) {
            self.arrive(client, input);
        }
    }

    /// A node gets something to handle: now, or when it can.
    #[cfg_attr(not(debug_assertions), inline(always))]
    fn arrive(&mut self, id: NodeId, input: Input) {
        let node = self.kernel.node_mut(id);
        if !node.ready() || node.effects_wait || !node.inbox.is_empty() {
            node.inbox.push_back(input);
            return;
        }
        self.process(id, &input);
        self.wake_later(id);
    }

    /// What came while the node was busy is next.
    #[cfg_attr(not(debug_assertions), inline(always))]
    fn wake_later(&mut self, id: NodeId) {
        let node = self.kernel.node(id);
        if !node.inbox.is_empty() && node.ready() && !node.effects_wait {
            let incarnation = node.incarnation;
            self.kernel.schedule(self.kernel.now_us, Pending::Wake { node: id.0, incarnation });
        }
    }

    /// A node handles one thing.
    #[cfg_attr(not(debug_assertions), inline(always))]
    fn process(&mut self, id: NodeId, input: &Input) {
        let mut event = self.kernel.event(TraceEventKind::Receive, id);
        match *input {
            Input::Message { from, face, .. } => {
                event.cause = face.send;
                event.peer = from;
                (event.sub, event.a, event.b) = (face.kind, face.epoch as u32, face.number as u32);
                event.c = face.count;
            }
            Input::Timer { slot, generation } => {
                let timers = &mut self.kernel.node_mut(id).timers;
                let Some(timer) = timers.get_mut(usize::from(slot)) else { return };
                let in_force = generation == kernel::ANY_SETTING || timer.generation == generation;
                if !timer.armed || !in_force {
                    return;
                }
                timer.armed = false;
                (event.what, event.sub) = (TraceEventKind::Timer, slot);
            }
            Input::Durable(upto) => {
                (event.what, event.a) = (TraceEventKind::Durable, upto.0 as u32);
                event.cause = self.kernel.node(id).disk.writers.1.unwrap_or(NONE);
            }
            Input::Failed(from) => (event.what, event.a) = (TraceEventKind::Failed, from.0 as u32),
            Input::Order { place } => {
                let order = self.kernel.orders.get(place as usize).map_or(0, |(order, _)| *order);
                (event.what, event.sub) = (TraceEventKind::Told, order);
                self.note_if_ignored(place as usize);
            }
            Input::Request { .. } => {}
        }
        self.kernel.cause = match *input {
            Input::Request { event, .. } => event,
            _ => self.kernel.emit(event),
        };
        self.kernel.digest(&(self.kernel.now_us, event.what as u8));
        self.members.handle(&mut self.kernel, id, input);
        self.settle(id);
    }

    /// Triggers look at what a handler did; then its effects leave, unless a trigger stopped
    /// the node in between. What a trigger gives this node to handle waits for that: one
    /// handler's effects never mix with another's. On a slow node they leave later.
    #[cfg_attr(not(debug_assertions), inline(always))]
    fn settle(&mut self, id: NodeId) {
        let now_us = self.kernel.now_us;
        let node = self.kernel.node_mut(id);
        if !self.script.when.is_empty() || !node.parting.is_empty() || node.slow.0 > 0 {
            return self.settle_later(id);
        }
        node.busy_until_us = now_us;
        self.members.release(&mut self.kernel, id);
        self.note_face(id);
    }

    /// The same where something may come in between.
    #[inline(never)]
    fn settle_later(&mut self, id: NodeId) {
        let node = self.kernel.node_mut(id);
        node.effects_wait = true;
        let incarnation = node.incarnation;
        if !node.parting.is_empty() {
            self.part(id);
            return;
        }
        self.fire_triggers();
        let now_us = self.kernel.now_us;
        let node = self.kernel.node_mut(id);
        let until_us = now_us + node.slow.0;
        if node.incarnation == incarnation && node.status != Status::Down {
            node.busy_until_us = until_us;
        }
        if node.incarnation == incarnation && node.status == Status::Up {
            if node.slow.0 > 0 {
                self.kernel.schedule(until_us, Pending::Wake { node: id.0, incarnation });
            } else {
                node.effects_wait = false;
                self.members.release(&mut self.kernel, id);
            }
        }
        self.note_face(id);
    }

    /// A process ends itself: what it did last is not done, what it wrote before survives.
    #[inline(never)]
    fn part(&mut self, id: NodeId) {
        self.take_down(id, TraceEventKind::Exit);
        self.fire_triggers();
    }

    #[inline(never)]
    fn wake(&mut self, id: NodeId) {
        let now_us = self.kernel.now_us;
        let node = self.kernel.node_mut(id);
        if node.effects_wait && now_us < node.busy_until_us {
            return;
        }
        if core::mem::take(&mut node.effects_wait) {
            self.members.release(&mut self.kernel, id);
            self.note_face(id);
        } else if let Some(input) = self.kernel.node_mut(id).inbox.pop_front() {
            // A full inbox loses messages, which matters only once the node reads it.
            let was_full = self.kernel.node(id).inbox.len() + 1 >= INBOX_MAX;
            self.kernel.stop_if(was_full, Limit::Inbox(INBOX_MAX as u64));
            self.process(id, &input);
        }
        self.wake_later(id);
    }

    /// Boots a node.
    fn start(&mut self, id: NodeId) {
        self.kernel.digest(&(self.kernel.now_us, TraceEventKind::Boot as u8, id));
        let node = self.kernel.node_mut(id);
        node.status = Status::Up;
        node.halted = false;
        node.effects_wait = false;
        if let Err(refusal) = self.members.boot(&mut self.kernel, id) {
            self.kernel.node_mut(id).parting = refusal.0;
        }
        self.settle(id);
        self.wake_later(id);
    }

    #[cfg_attr(not(debug_assertions), inline(always))]
    fn note_face(&mut self, id: NodeId) {
        let status = self.kernel.node(id).standing();
        let face = self.kernel.node(id).face.filter(|_| status != Status::Down);
        if self.faces[id.index()] != (face, status) {
            self.record_face(id, face, status);
        }
    }

    #[cold]
    fn record_face(&mut self, id: NodeId, face: Option<NodeStatus>, status: Status) {
        self.faces[id.index()] = (face, status);
        let shown = face.unwrap_or(NodeStatus { state: 0, epoch: 0 });
        let mut event = self.kernel.event(TraceEventKind::Face, id);
        (event.sub, event.a, event.b) = (shown.state, shown.epoch as u32, status as u32);
        self.kernel.emit(event);
    }

    #[inline]
    fn fire_triggers(&mut self) {
        if self.script.when.is_empty() {
            self.kernel.raised.clear();
        } else {
            self.fire_raised();
        }
    }

    #[inline(never)]
    fn fire_raised(&mut self) {
        while let Some((raised, id)) = take_first(&mut self.kernel.raised) {
            let script = self.script.clone();
            for (rank, line) in script.when.iter().enumerate() {
                let now_us = self.kernel.now_us;
                let due = line.event == raised
                    && line.of.is_none_or(|of| of == id)
                    && line.by_us.is_none_or(|by_us| now_us <= by_us)
                    && (line.again || !self.fired[rank]);
                if self.triggers.0 != now_us {
                    self.triggers = (now_us, 0);
                }
                let is_spent = self.triggers.1 >= TRIGGERS_PER_INSTANT;
                self.kernel.stop_if(due && is_spent, Limit::Triggers(TRIGGERS_PER_INSTANT.into()));
                if due && !is_spent {
                    self.triggers.1 += 1;
                    self.fired[rank] = true;
                    // The line may stop the node: what set it off has happened all the same.
                    if let Raised::Mark(_) = raised {
                        self.members.tell(&mut self.kernel, id);
                    }
                    let cause = self.kernel.cause;
                    self.act(&line.action, LineClass::When, rank as u32);
                    self.kernel.cause = cause;
                }
            }
        }
    }

    /// What an action writes into the trace about the line it stands in.
    #[cold]
    fn act(&mut self, action: &Action, class: LineClass, rank: u32) {
        let mut event = self.kernel.event(TraceEventKind::Line, NO_NODE);
        (event.sub, event.a) = (class as u8, rank);
        self.kernel.cause = self.kernel.emit(event);
        if let Err((why, node)) = self.execute(action, class, rank) {
            let mut event = self.kernel.event(TraceEventKind::Skipped, node.unwrap_or(NO_NODE));
            (event.sub, event.a, event.b) = (class as u8, rank, why as u32);
            self.kernel.emit(event);
        }
    }
}

#[inline]
fn earlier(one_us: Option<u64>, other_us: Option<u64>) -> Option<u64> {
    match (one_us, other_us) {
        (Some(one_us), Some(other_us)) => Some(one_us.min(other_us)),
        _ => one_us.or(other_us),
    }
}

/// The oldest of a few.
fn take_first<T>(items: &mut Vec<T>) -> Option<T> {
    if items.is_empty() { None } else { Some(items.remove(0)) }
}
