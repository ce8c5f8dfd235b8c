//! The compiled form of a scenario's actions, with node names resolved to ids.
//!
//! Each class of line has its own list, and the trace refers to a line by its class and its index
//! there. Adding lines of other classes does not change that index. Captions and expectations are
//! left out, because they do not affect the run.

use crate::declare::{Declaration, WORLD_EVENTS};
use crate::draw::{Purpose, below, draw};
use crate::kernel::{Kernel, Raised};
use crate::language::{Action, Fate, Kind, MessageName, NodeName, OperationCall, Scenario, expand};
use crate::process::NodeId;
use alloc::string::ToString;
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;

/// An `at` line.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct TimedAction {
    /// When it acts.
    pub time_us: u64,
    /// What it does.
    pub action: Action,
    /// Its line number in the scenario, starting at 1.
    pub line: u32,
}

/// A `when` line, which waits for an event.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Trigger {
    /// The event that triggers it.
    pub event: Raised,
    /// The node at which the event must happen, or `None` for any node. A design's part or region
    /// has an ID past those of the nodes.
    pub of: Option<NodeId>,
    /// Whether it acts every time, and not only the first time.
    pub again: bool,
    /// The latest time at which it can act.
    pub by_us: Option<u64>,
    /// What it does.
    pub action: Action,
    /// Its line number in the scenario, starting at 1.
    pub line: u32,
}

/// A line that decides the fate of a message before it is sent.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct MessageFault {
    /// The message.
    pub message: MessageName,
    /// What happens to it.
    pub fate: Fate,
    /// Its line number in the scenario, starting at 1.
    pub line: u32,
}

/// The operations that a client issues at regular intervals.
#[derive(Clone, Debug)]
pub struct Workload {
    /// The client.
    pub client: NodeId,
    /// The interval between two operations.
    pub every_us: u64,
    /// The operations to choose from at random. There is at least one.
    pub operations: Vec<OperationCall>,
}

impl Workload {
    /// The operation that the client issues at `time_us`, which must be the time of one of its
    /// ticks.
    pub fn drawn(&self, kernel: &Kernel, time_us: u64) -> &OperationCall {
        let key = [kernel.node(self.client).key(), time_us / self.every_us];
        let drawn = draw(kernel.seed, Purpose::Workload, &key);
        &self.operations[below(drawn, self.operations.len() as u64) as usize]
    }
}

/// The lines of a scenario that affect its run.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Plan {
    /// The `at` lines and the faults that `chaos` has drawn, ordered by time and then by line
    /// number.
    pub at: Vec<TimedAction>,
    /// The `when` lines, in the scenario's order.
    pub when: Vec<Trigger>,
    /// The fates of messages, in the scenario's order.
    pub fates: Vec<MessageFault>,
    /// The clients' workloads, in the scenario's order.
    pub workloads: Vec<Workload>,
}

impl Plan {
    /// Compiles a scenario that has been checked. `names` are the names of the run's nodes, in
    /// order.
    pub fn new(scenario: &Scenario, declaration: &Declaration, names: &[NodeName]) -> Plan {
        let mut plan = Plan::default();
        let roster = scenario.roster();
        let find =
            |name: &NodeName| names.iter().position(|it| it == name).map(|id| NodeId(id as u16));
        let source = |name| find(name).or_else(|| roster.as_ref()?.id_of(&name.to_string()));
        for (index, statement) in scenario.statements.iter().enumerate() {
            let line = index as u32 + 1;
            match &statement.kind {
                Kind::At { action: Action::Say(..), .. } => {}
                Kind::When { then: Action::Say(..), .. } => {}
                Kind::At { time_us, action } => {
                    plan.at.push(TimedAction { time_us: *time_us, action: action.clone(), line });
                }
                Kind::When { event, again, by_us, then } => {
                    let Some(raised) = raised_by(&event.name, declaration) else { continue };
                    plan.when.push(Trigger {
                        event: raised,
                        of: event.of.as_ref().and_then(source),
                        again: *again,
                        by_us: *by_us,
                        action: then.clone(),
                        line,
                    });
                }
                Kind::Fate { fate, message } => {
                    plan.fates.push(MessageFault { message: message.clone(), fate: *fate, line });
                }
                Kind::Client { name, every_us: Some(every_us), operations, .. } => {
                    if let Some(client) = find(&(*name).into())
                        && !operations.is_empty()
                    {
                        let operations = operations.clone();
                        plan.workloads.push(Workload {
                            client,
                            every_us: (*every_us).max(1),
                            operations,
                        });
                    }
                }
                _ => {}
            }
        }
        if let Some((line, _)) = scenario.chaos() {
            let drawn = expand(scenario, declaration);
            let at = |(time_us, action)| TimedAction { time_us, action, line };
            plan.at.extend(drawn.into_iter().map(at));
        }
        plan.at.order_by_key(|line| (line.time_us, line.line));
        plan
    }
}

/// Finds the event with this name. The protocol's events take precedence over the world's.
pub fn raised_by(name: &str, declaration: &Declaration) -> Option<Raised> {
    let own = declaration.events.iter().position(|event| event.name == name);
    let world = WORLD_EVENTS.iter().position(|event| event.name == name);
    own.map(|index| Raised::Mark(index as u8)).or(world.map(|index| Raised::World(index as u8)))
}
