//! The simulated world: nodes, a network, disks and clocks that advance one step at a time.
//!
//! Steps are ordered by time. At the same time the scenario's lines come first, and then queue
//! entries in the order in which they were scheduled. Nothing before a time depends on a line at or
//! after it, so adding a line to a run never changes its past.
//!
//! A [`World`] is a [`Kernel`], which needs no protocol's types, and the [`Processes`] of a
//! [`Protocol`], which it drives through the traits in [`jobs`].

mod actions;
mod adversary;
mod delivery;
mod explored;
mod guests;
mod handlers;
pub mod jobs;
mod lanes;
mod location;
mod losses;
mod model;
mod no_reply;
mod past;
mod plan;
mod prerequisite;
mod processes;
mod protocol;
mod random_runs;
mod reasons;
mod registered;
mod settings;
mod situation;
mod step;
mod triggers;
mod untyped_view;
mod verdicts;
mod view;

pub use crate::evidence::Cause;
#[doc(hidden)]
pub use crate::kernel::world_events::*;
pub use crate::kernel::{
    Clock, DiskState, FaultState, Flight, Held, INBOX_MAX, Impairment, Input, Kernel, Limit,
    LinkSettings, Links, MessageHeader, Model, Node, OpenFault, OutgoingHeader, Pending,
    PlannedFate, Raised, TimerSlot, WALL_START_US, WallClock,
};
pub use crate::operation::Operation;
#[doc(hidden)]
pub use crate::trace::{DISK_WORDS, LINK_SETTING_WORDS};
pub use crate::trace::{
    EventId, LineClass, Loss, NO_NODE, NONE, Skip, TraceEvent, TraceEventKind, link_setting_code,
};
pub use explored::{CommandOf, ConfigOf, Ends, Explored, MessageOf, ProcessOf, RecordOf, TimerOf};
pub use jobs::{HistoryStatus, Members, NodeInspection};
pub use location::{Location, Transit};
pub use no_reply::NoReply;
pub use plan::{MessageFault, Plan, TimedAction, Trigger, Workload, raised_by};
pub use prerequisite::Prerequisite;
pub use processes::{ANSWER_BYTES_MAX, Activity, Guard, NodeSnapshot, Processes};
pub use protocol::{MachineOf, Protocol, Setup, role_at};
pub use random_runs::{HangingDisk, Pace, RandomRuns};
pub use reasons::{Question, Reason, WhyNot};
pub use registered::Registered;
pub use situation::Situation;
#[doc(hidden)]
pub use step::Halt;
pub use view::{Exchange, WorldView};

use crate::check::{Evidence, Violation};
use crate::language::Action;
use crate::process::{NodeId, NodeStatus};
use crate::view::Status;
use alloc::boxed::Box;
use alloc::rc::Rc;
use alloc::vec::Vec;

/// Rises when a change to the simulator gives other events for the same scenario.
pub const VERSION: u32 = 3;

/// A run in progress: the kernel, the processes and the scenario's lines. Most programs use it
/// through `Run`, which builds it from a scenario and keeps its trace.
pub struct World {
    /// The network, the clocks and the disks.
    pub kernel: Kernel,
    /// The processes. The traits in [`jobs`] have their methods.
    pub members: Box<dyn Members>,
    plan: Rc<Plan>,
    /// The links as they were before any line changed them.
    initial_links: model::InitialLinks,
    /// The index of the next `at` line.
    next_line: usize,
    /// Whether each `when` line has acted.
    fired: Vec<bool>,
    /// The status of each node as the trace last recorded it.
    traced_statuses: Vec<(Option<NodeStatus>, Status)>,
    violations: Vec<Violation>,
    /// One for each violation.
    evidence: Vec<Evidence>,
    /// The last instant at which `when` lines were considered, and how often they acted then.
    triggers: (u64, u32),
    /// One for each of [`Kernel::orders`].
    commands: Vec<Command>,
    overruled: Vec<settings::Overruled>,
    /// For each node that is down, whether its machine is too. Otherwise it refuses connections.
    is_powered_off: Vec<bool>,
    ending: verdicts::Ending,
    losses: losses::Losses,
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
    /// A world at time 0, with its nodes booted. `logs` gives the terms of the entries that disks
    /// start with.
    pub fn boot(
        kernel: Kernel,
        members: Box<dyn Members>,
        plan: Plan,
        logs: &[(NodeId, Vec<u64>)],
    ) -> World {
        let nodes = kernel.nodes.len();
        let initial_links = Rc::new(kernel.links.clone());
        let mut world = World {
            kernel,
            initial_links,
            members,
            next_line: 0,
            fired: alloc::vec![false; plan.when.len()],
            traced_statuses: alloc::vec![(None, Status::Down); nodes],
            plan: Rc::new(plan),
            violations: Vec::new(),
            evidence: Vec::new(),
            triggers: (0, 0),
            commands: Vec::new(),
            overruled: Vec::new(),
            is_powered_off: alloc::vec![false; nodes],
            ending: verdicts::Ending::NEVER,
            losses: losses::Losses::NONE,
            exits: Vec::new(),
        };
        world.plan_fates();
        for (node, terms) in logs {
            world.members.preload_log(&mut world.kernel, *node, terms);
        }
        for id in world.kernel.ids() {
            world.start(id);
        }
        for (index, workload) in world.plan.clone().workloads.iter().enumerate() {
            let tick = Pending::Tick { workload: index as u16 };
            world.kernel.schedule(workload.every_us, tick);
        }
        world.end_step();
        world
    }

    fn plan_fates(&mut self) {
        let mut fates = Vec::new();
        for (rank, line) in self.plan.fates.iter().enumerate() {
            if let Some(message) = self.key_of_message(&line.message) {
                let index = (LineClass::Fate as u8, rank as u32);
                let (from, to, kind, count) = message;
                let used = self.kernel.sent(from, to, kind) >= count;
                fates.push(PlannedFate { message, fate: line.fate, used, line: index });
            }
        }
        self.kernel.plan_fates(fates);
    }

    /// A copy that continues exactly as this world would, or `None` if its processes cannot be
    /// cloned.
    pub fn copy(&self) -> Option<World> {
        Some(World {
            kernel: self.kernel.clone(),
            members: self.members.copy()?,
            plan: self.plan.clone(),
            initial_links: self.initial_links.clone(),
            next_line: self.next_line,
            fired: self.fired.clone(),
            traced_statuses: self.traced_statuses.clone(),
            violations: self.violations.clone(),
            evidence: self.evidence.clone(),
            triggers: self.triggers,
            commands: self.commands.clone(),
            overruled: self.overruled.clone(),
            is_powered_off: self.is_powered_off.clone(),
            ending: self.ending.clone(),
            losses: self.losses.clone(),
            exits: self.exits.clone(),
        })
    }

    /// Shares storage with an earlier state of the same run wherever both hold equal data. A
    /// checkpoint of this world then costs less.
    pub fn share_with(&mut self, earlier: &World) {
        self.kernel.flights.share_with(&earlier.kernel.flights);
        self.members.share_with(&*earlier.members);
    }

    /// Roughly how many bytes this world owns and does not share with a later state of the same
    /// run.
    pub fn heap_size(&self, later: &World) -> usize {
        let lists = size_of_val(&*self.fired)
            + size_of_val(&*self.traced_statuses)
            + size_of_val(&*self.violations);
        size_of::<World>()
            + lists
            + size_of_val(&*self.commands)
            + size_of_val(&*self.exits)
            + self.kernel.heap_size(&later.kernel)
            + self.members.heap_size(&*later.members)
    }

    /// A node's process, for your own checks. Returns `None` while the node is down, or if the run
    /// is of another protocol.
    pub fn process_of<P: Protocol>(&self, node: NodeId) -> Option<&P::Process> {
        self.members.as_any().downcast_ref::<Processes<P>>()?.process(node)
    }

    /// Replaces the scenario's lines. Both plans must agree on the past: a line that only one of
    /// them has must not have acted, and neither must any line after it in its list.
    pub fn set_plan(&mut self, plan: Rc<Plan>) {
        self.fired.resize(plan.when.len(), false);
        self.plan = plan;
        let by_action = |fate: &PlannedFate| fate.line.0 != LineClass::Fate as u8;
        let planned_later: Vec<_> = self.kernel.fates.drain(..).filter(by_action).collect();
        self.plan_fates();
        self.kernel.plan_fates(planned_later);
    }

    /// Adds an `at` line after those that have its time, which must be later than that of any step so
    /// far. The run goes on as if the scenario had always ended with that line.
    #[doc(hidden)]
    pub fn add_line(&mut self, time_us: u64, action: Action) {
        let has_begun = self.kernel.steps > 1;
        debug_assert!(time_us > self.kernel.now_us || !has_begun, "a line cannot change the past");
        let lines = &mut Rc::make_mut(&mut self.plan).at;
        let place = lines.partition_point(|line| line.time_us <= time_us);
        lines.insert(place, TimedAction { time_us, action, line: 0 });
    }

    /// The scenario's lines.
    pub fn plan(&self) -> &Plan {
        &self.plan
    }

    /// The operations that clients are waiting for, newest first. A client that has restarted has
    /// forgotten its earlier ones.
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

    /// What the checker knows about one of these violations. It is empty for any other.
    pub fn evidence(&self, violation: &Violation) -> &Evidence {
        crate::check::evidence_among(&self.violations, &self.evidence, violation)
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
        let index = self.exits.binary_search_by_key(&event, |(id, _)| *id).ok()?;
        Some(self.exits[index].1)
    }

    /// The commands that `tell` lines have given so far.
    #[doc(hidden)]
    pub fn commands(&self) -> &[Command] {
        &self.commands
    }
}

/// Removes the oldest item of a short list.
fn take_first<T>(items: &mut Vec<T>) -> Option<T> {
    if items.is_empty() { None } else { Some(items.remove(0)) }
}
