//! Executes the action of a scenario line. This file selects the nodes and dispatches the action;
//! the submodules inject and repair each family of faults.
//!
//! An action never looks ahead in the scenario. Its random choices are keyed, never taken from a
//! stream.

mod disks;
mod links;
mod messages;
mod nodes;

use super::{
    Command, Input, LineClass, NO_NODE, Raised, SLEW, SLOW, STEP, Skip, TraceEvent, TraceEventKind,
    World,
};
use crate::declare::Family;
use crate::draw::{Purpose, below, draw};
use crate::language::{Action, CommandCall, CommandValue, DiskFault, Selector};
use crate::process::NodeId;
use crate::quorum::majority;
use crate::view::Status;
use alloc::rc::Rc;
use alloc::vec::Vec;

/// Why a line has no effect, and the node that this concerns.
pub type Skipped = (Skip, Option<NodeId>);

type Outcome = Result<(), Skipped>;

/// A scenario line: its class, and its index among the lines of that class.
pub(super) type LineId = (LineClass, u32);

impl World {
    /// Executes one action. `index` is the position of its line among the lines of that class.
    pub(super) fn execute(&mut self, action: &Action, class: LineClass, index: u32) -> Outcome {
        let line = (class, index);
        self.model_allows(action)?;
        match action {
            Action::Crash(selector) => self.for_each_selected(selector, line, |world, id| {
                world.stop(id, TraceEventKind::Crash)
            }),
            Action::Kill(selector) => self.for_each_selected(selector, line, |world, id| {
                world.stop(id, TraceEventKind::Kill)
            }),
            Action::Wipe(selector) => self.for_each_selected(selector, line, World::wipe),
            Action::Restart(selector) => self.for_each_selected(selector, line, World::restart),
            Action::Pause(selector, span_us) => {
                self.for_each_selected(selector, line, |world, id| world.pause(id, *span_us, false))
            }
            Action::Suspend(selector, span_us) => {
                self.for_each_selected(selector, line, |world, id| world.pause(id, *span_us, true))
            }
            Action::Slow(selector, by_us, span_us) => {
                self.for_each_selected(selector, line, |world, id| world.slow(id, *by_us, *span_us))
            }
            Action::Disk(selector, fault, span_us) => {
                self.for_each_selected(selector, line, |world, id| {
                    world.set_disk_fault(id, *fault, *span_us)
                })
            }
            Action::Step(selector, by_us) => self.for_each_selected(selector, line, |world, id| {
                let event = world.kernel.adjust_wall_clock(id, *by_us, None);
                world.record_fault(event, Some(STEP));
                Ok(())
            }),
            Action::Slew(selector, by_us, ppm) => {
                self.for_each_selected(selector, line, |world, id| {
                    let event = world.kernel.adjust_wall_clock(id, *by_us, Some(*ppm));
                    world.record_fault(event, Some(SLEW));
                    Ok(())
                })
            }
            Action::Resume(selector) => self.for_each_selected(selector, line, World::end_pause),
            Action::Timeout(selector) => {
                self.for_each_selected(selector, line, World::force_timeout)
            }
            Action::Adversary(adversary) => self.set_adversary(*adversary),
            Action::ChangeDesign(assignment) => self.change_design(assignment, line),
            Action::Set { node, name, value } => self.set_parameter((*node, name, value), line),
            Action::Tell(selector, call) => self.give_command(selector, call, line),
            Action::Drift(selector, ppm) => self.for_each_selected(selector, line, |world, id| {
                world.drift(id, *ppm);
                Ok(())
            }),
            Action::Network(link, setting) => self.change_link_setting(link.as_ref(), *setting),
            Action::Clog { a, b, both, span_us } => self.clog(a, b, *both, *span_us),
            Action::Cut { a, b, both } => self.cut(a, b, *both),
            Action::Heal(link) => self.heal(link.as_ref()),
            Action::HealCore => self.heal_core(line),
            Action::Isolate(selector) => self.isolate(selector, line),
            Action::Partition(groups) => self.partition(groups, line),
            Action::Request(client, call) => {
                let id = self.kernel.find(&(*client).into()).ok_or((Skip::Nobody, None))?;
                if self.kernel.node(id).effective_status() == Status::Down {
                    return Err((Skip::IsDown, Some(id)));
                }
                if let Some(input) = self.members.invoke(&mut self.kernel, id, call) {
                    self.arrive(id, input);
                }
                Ok(())
            }
            Action::CutMessages(link, kind) => self.cut_kind(link, kind),
            Action::Fate(fate, message) => self.apply_fate(*fate, message, line),
            Action::HoldCopy(message) => self.hold_copy(message),
            Action::Deliver(message) => self.deliver(message),
            Action::Say(..) => Ok(()),
        }
    }

    /// The nodes that a selector matches now, in order. `line` is the class and index of the line
    /// that it is in, which keys the choice of a random node.
    pub fn selected(&self, selector: &Selector, line: LineId) -> Vec<NodeId> {
        let servers = (0..self.kernel.servers).map(NodeId);
        let is_up = |id: &NodeId| self.kernel.node(*id).effective_status() != Status::Down;
        let leads = |id: &NodeId| {
            let status = self.members.status(*id).filter(|_| is_up(id));
            status.filter(|status| self.family(status.state) == Family::Leads)
        };
        // The leader is the one with the highest epoch. The lowest id breaks a tie.
        let epoch = |id: &NodeId| leads(id).map(|status| (status.epoch, core::cmp::Reverse(*id)));
        let leader = servers.clone().filter(|id| leads(id).is_some()).max_by_key(epoch);
        match selector {
            Selector::Names(names) => {
                names.iter().flat_map(|name| self.kernel.nodes_of(name)).collect()
            }
            Selector::Leader => leader.into_iter().collect(),
            Selector::OldLeader => {
                servers.filter(|id| leads(id).is_some() && Some(*id) != leader).collect()
            }
            Selector::Follower => {
                servers.filter(is_up).filter(|id| leads(id).is_none()).take(1).collect()
            }
            Selector::Majority => {
                servers.take(usize::from(majority(self.kernel.servers))).collect()
            }
            Selector::Random => {
                let up: Vec<NodeId> = servers.filter(is_up).collect();
                let key = [self.kernel.now_us, line.0 as u64, self.random_key_of(line)];
                let drawn = draw(self.kernel.seed, Purpose::Selector, &key);
                up.get(below(drawn, up.len() as u64) as usize).copied().into_iter().collect()
            }
            Selector::All => servers.collect(),
        }
    }

    /// Gives an admin command to the selected nodes, except those that are down.
    fn give_command(&mut self, selector: &Selector, call: &CommandCall, line: LineId) -> Outcome {
        let declared = self.members.declaration().orders;
        let command = declared.iter().position(|command| command.name == call.name);
        let command = command.ok_or((Skip::Nobody, None))? as u8;
        let value = |word: &CommandValue| match word {
            CommandValue::Number(number) => Some(*number),
            CommandValue::Node(name) => self.kernel.find(&(*name).into()).map(|id| u64::from(id.0)),
        };
        let arguments: Option<Rc<[u64]>> = call.arguments.iter().map(value).collect();
        let arguments = arguments.ok_or((Skip::Nobody, None))?;
        self.for_each_selected(selector, line, |world, id| {
            if world.kernel.node(id).effective_status() == Status::Down {
                return Err((Skip::IsDown, Some(id)));
            }
            let input = Input::Order { place: world.kernel.orders.len() as u32 };
            world.kernel.orders.push((command, arguments.clone()));
            world.commands.push(Command { line, node: id, ignored: None });
            world.arrive(id, input);
            Ok(())
        })
    }

    /// Records whether a node will ignore the command at this index, which it is about to handle.
    pub(super) fn note_if_ignored(&mut self, index: usize) {
        if let Some((kind, arguments)) = self.kernel.orders.get(index)
            && let Some(command) = self.commands.get_mut(index)
            && !self.members.declaration().is_setting(*kind)
        {
            command.ignored = self.members.ignores_command(command.node, *kind, arguments);
        }
    }

    /// For an `at` line, its position among the lines with the same time, so that adding lines at
    /// other times does not change its random choices. For any other line, its index.
    fn random_key_of(&self, (class, index): LineId) -> u64 {
        if class != LineClass::At {
            return u64::from(index);
        }
        let before = self.plan.at.iter().take(index as usize).rev();
        before.take_while(|other| other.time_us == self.kernel.now_us).count() as u64
    }

    /// The family of one of the protocol's states, which decides how it is drawn.
    pub fn family(&self, state: u8) -> Family {
        self.members.declaration().states[usize::from(state)].family
    }

    /// Applies an action to each selected node. The line is skipped only if it is skipped for all
    /// of them.
    fn for_each_selected(
        &mut self,
        selector: &Selector,
        line: LineId,
        mut action: impl FnMut(&mut World, NodeId) -> Outcome,
    ) -> Outcome {
        let mut result = Err((Skip::Nobody, None));
        let cause = self.kernel.cause;
        for id in self.selected(selector, line) {
            // At each node the cause is the line, not what happened at the previous node.
            self.kernel.cause = cause;
            let outcome = action(self, id);
            if result.is_err() {
                result = outcome;
            }
        }
        result
    }

    /// Records a fault or its repair in the digest and the trace, and raises the world event that
    /// `when` lines may wait for.
    fn record_fault(&mut self, event: TraceEvent, raised: Option<u8>) {
        self.kernel.digest(&(event.time_us, event.what as u8, event.node, event.peer, event.a));
        self.kernel.emit(event);
        self.kernel.has_unlogged_faults = true;
        if let Some(world_event) = raised {
            self.kernel.raised.push((Raised::World(world_event), event.node));
        }
        if event.node != NO_NODE {
            self.trace_status_change(event.node);
        }
    }

    /// Ends the timed faults that have this expiry id. A fault that a newer one has replaced has
    /// another id by now.
    pub(super) fn expire_faults(&mut self, expiry: u32) {
        for id in self.kernel.ids() {
            if self.kernel.node(id).slow.1 == expiry {
                self.kernel.node_mut(id).slow = (0, 0);
                self.record_fault(self.kernel.event(TraceEventKind::Slow, id), Some(SLOW));
            }
            let has_expired = |entry: &&(DiskFault, u32)| entry.1 == expiry;
            if let Some(&(fault, _)) = self.kernel.node(id).disk.faults.iter().find(has_expired) {
                self.repair_disk(id, |entry| entry.1 == expiry);
                self.record_disk_fault(id, fault, false);
            }
        }
        self.unclog(|clog| clog.2 == expiry);
    }
}
