//! The parameters' values, which a scenario may change during a run.

use super::actions::{LineId, Skipped};
use super::{Input, LineClass, Setup, Skip, World};
use crate::design::Design;
use crate::language::design_lines::Assignment;
use crate::language::{Name, Value};
use crate::process::NodeId;
use crate::view::Status;
use alloc::rc::Rc;
use alloc::string::ToString;
use alloc::vec::Vec;

/// The setup that nodes share, and the parameters of those that have their own.
#[derive(Clone)]
pub(super) struct Settings {
    pub shared: Setup,
    pub own: Vec<(NodeId, Setup)>,
    /// The design with its current settings, if the run has one.
    pub design: Option<Rc<Design>>,
}

impl Settings {
    pub fn of(&self, node: Option<NodeId>) -> &Setup {
        let own = self.own.iter().find(|(id, _)| Some(*id) == node);
        own.map_or(&self.shared, |(_, setup)| setup)
    }

    /// Gives a node its own parameters. Checkpoints share the settings, so they are copied on write.
    pub fn configure(settings: &mut Rc<Settings>, node: NodeId, setup: &Setup) {
        let own = &mut Rc::make_mut(settings).own;
        own.retain(|(id, _)| *id != node);
        own.push((node, setup.clone()));
    }

    /// Without a node, the value also replaces those that single nodes had.
    pub fn change(
        settings: &mut Rc<Settings>,
        node: Option<NodeId>,
        parameter: usize,
        value: (u64, u64),
    ) {
        if let Some(node) = node {
            let mut setup = settings.of(Some(node)).clone();
            setup.parameters[parameter] = value;
            return Settings::configure(settings, node, &setup);
        }
        let Settings { shared, own, .. } = Rc::make_mut(settings);
        shared.parameters[parameter] = value;
        own.iter_mut().for_each(|(_, setup)| setup.parameters[parameter] = value);
    }
}

/// What [`Protocol::overrules`](super::Protocol::overrules) said while a line's value was in force.
#[derive(Clone, Copy)]
pub(super) struct Overruled {
    /// The action that set the value, or `None` for the value at the start.
    line: Option<LineId>,
    node: Option<NodeId>,
    parameter: usize,
    used: Option<(u64, &'static str)>,
}

/// Among [`Kernel::orders`], a change to the design. No declaration lists it.
const DESIGN_CHANGE: u8 = u8::MAX;

impl World {
    /// Executes `set PART SETTING VALUE`. Nodes that are down start with the new value.
    pub(super) fn change_design(
        &mut self,
        assignment: &Assignment,
        line: LineId,
    ) -> Result<(), Skipped> {
        const NOBODY: Skipped = (Skip::Nobody, None);
        let mut design = self.members.design().ok_or(NOBODY)?;
        let change = assignment.change_in(&design).ok_or(NOBODY)?;
        change.apply(Rc::make_mut(&mut design));
        self.members.set_design(design);
        self.kernel.design_changes.push((self.kernel.now_us, change));
        self.kernel.digest(&assignment.to_string());
        self.reconfigure(None, (DESIGN_CHANGE, Rc::new([])), line);
        Ok(())
    }

    /// Changes a parameter. Nodes that are down start with the new value.
    pub(super) fn set_parameter(
        &mut self,
        (node, name, value): (Option<Name>, &str, &Value),
        line: (LineClass, u32),
    ) -> Result<(), Skipped> {
        const NOBODY: Skipped = (Skip::Nobody, None);
        let declaration = self.members.declaration();
        let command = declaration.orders.iter().position(|it| it.is_setting() && it.name == name);
        let parameter = declaration.parameters.iter().position(|it| it.name == name);
        let (command, parameter) = command.zip(parameter).ok_or(NOBODY)?;
        let node = node.map(|name| self.kernel.find(&name.into()).ok_or(NOBODY)).transpose()?;
        let (low, high) = value.numbers(&declaration.parameters[parameter]);
        self.note_overruled(None, node, parameter);
        self.members.set_parameter(node, parameter, (low, high));
        self.note_overruled(Some(line), node, parameter);
        self.reconfigure(node, (command as u8, Rc::new([low, high])), line);
        Ok(())
    }

    /// The value that the protocol has used in place of a line's, and why. `line` is an action that
    /// sets the parameter with this index, or `None` for its value at the start.
    #[doc(hidden)]
    pub fn overruled(
        &self,
        line: Option<(LineClass, u32)>,
        node: Option<NodeId>,
        parameter: usize,
    ) -> Option<(u64, &'static str)> {
        let noted = self.noted(line, node, parameter).map(|it| it.used);
        noted.unwrap_or_else(|| {
            let is_replaced = line.is_some() || self.noted(None, None, parameter).is_some();
            self.overruled_now(node, parameter).filter(|_| !is_replaced)
        })
    }

    fn overruled_now(&self, node: Option<NodeId>, parameter: usize) -> Option<(u64, &'static str)> {
        let name = self.members.declaration().parameters[parameter].name;
        self.members.overrules(node, self.kernel.servers, name)
    }

    fn noted(
        &self,
        line: Option<LineId>,
        node: Option<NodeId>,
        parameter: usize,
    ) -> Option<&Overruled> {
        self.overruled.iter().find(|it| (it.line, it.node, it.parameter) == (line, node, parameter))
    }

    fn note_overruled(&mut self, line: Option<LineId>, node: Option<NodeId>, parameter: usize) {
        let used = self.overruled_now(node, parameter);
        // An action whose value is used needs no entry, so a run has few of them.
        if (line.is_none() || used.is_some()) && self.noted(line, node, parameter).is_none() {
            self.overruled.push(Overruled { line, node, parameter, used });
        }
    }

    /// Hands the new configuration to one node or to all, unless they are down.
    pub(super) fn reconfigure(
        &mut self,
        node: Option<NodeId>,
        change: (u8, Rc<[u64]>),
        line: (LineClass, u32),
    ) {
        let cause = self.kernel.cause;
        for id in self.kernel.ids().filter(|id| node.is_none_or(|node| node == *id)) {
            if self.kernel.node(id).effective_status() != Status::Down {
                self.kernel.cause = cause;
                let input = Input::Order { place: self.kernel.orders.len() as u32 };
                self.kernel.orders.push(change.clone());
                self.commands.push(super::Command { line, node: id, ignored: None });
                self.arrive(id, input);
            }
        }
    }
}
