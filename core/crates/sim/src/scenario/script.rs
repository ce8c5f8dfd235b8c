//! The released form of a [`Plan`], and the methods of the world that take the syntax tree.
#![allow(missing_docs, reason = "the typed forms in `world` document the fields and methods")]

use super::ast::{Action, Fate, MessageName, Name, Scenario, Selector};
use super::convert::Convert;
use crate::declare::Declaration;
use crate::design::Roster;
use crate::language::NodeName;
use crate::process::NodeId;
use crate::world::{self, Kernel, LineClass, Members, Plan, Raised, Skip, Workload, World};
use alloc::boxed::Box;
use alloc::rc::Rc;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt::Display;

/// The released form of [`Plan`].
#[derive(Clone, Debug, Default)]
pub struct Script {
    pub at: Vec<AtLine>,
    pub when: Vec<WhenLine>,
    pub fates: Vec<FateLine>,
    pub workloads: Vec<Workload>,
}

macro_rules! lines {
    ($($released:ident for $typed:ident {
        $converted:ident: $form:ty, $($field:ident: $type:ty),*
    })*) => {$(
        #[doc = concat!("The released form of [`world::", stringify!($typed), "`].")]
        #[derive(Clone, Debug)]
        pub struct $released {
            pub $converted: $form,
            $(pub $field: $type),*
        }

        impl Convert for world::$typed {
            type Released = $released;

            fn raise(&self) -> $released {
                $released { $converted: self.$converted.raise(), $($field: self.$field),* }
            }

            fn lower(line: &$released, design: Option<&Roster>) -> Self {
                let $converted = Convert::lower(&line.$converted, design);
                Self { $converted, $($field: line.$field),* }
            }
        }
    )*};
}

lines! {
    AtLine for TimedAction { action: Action, time_us: u64, line: u32 }
    WhenLine for Trigger {
        action: Action, event: Raised, of: Option<NodeId>, again: bool, by_us: Option<u64>, line: u32
    }
    FateLine for MessageFault { message: MessageName, fate: Fate, line: u32 }
}

impl Convert for Plan {
    type Released = Script;

    fn raise(&self) -> Script {
        let (at, when, fates) = (self.at.raise(), self.when.raise(), self.fates.raise());
        Script { at, when, fates, workloads: self.workloads.clone() }
    }

    fn lower(script: &Script, design: Option<&Roster>) -> Plan {
        Plan {
            at: Convert::lower(&script.at, design),
            when: Convert::lower(&script.when, design),
            fates: Convert::lower(&script.fates, design),
            workloads: script.workloads.clone(),
        }
    }
}

impl Script {
    pub fn new(scenario: &Scenario, declaration: &Declaration, names: &[Name]) -> Script {
        let names: Vec<NodeName> = names.iter().map(|&name| name.into()).collect();
        Plan::new(&scenario.into(), declaration, &names).raise()
    }
}

/// Finds the node with this [key](crate::world::Node::name).
pub fn find(names: &[Name], name: Name) -> Option<NodeId> {
    names.iter().position(|&other| other == name).map(|index| NodeId(index as u16))
}

#[doc(hidden)]
impl World {
    pub fn new(
        kernel: Kernel,
        members: Box<dyn Members>,
        script: Script,
        names: Rc<[Name]>,
        logs: &[(NodeId, Vec<u64>)],
    ) -> World {
        let plan = Plan::lower(&script, kernel.roster());
        let mut world = World::boot(kernel, members, plan, logs);
        world.released.names = names.into();
        world
    }

    pub fn names(&self) -> &[Name] {
        self.released.names.get_or_init(|| self.kernel.nodes.iter().map(|it| it.name).collect())
    }

    pub fn script(&self) -> &Script {
        self.released.script.get_or_init(|| self.plan().raise())
    }

    pub fn set_script(&mut self, script: Rc<Script>) {
        self.set_plan(Plan::lower(&script, self.kernel.roster()).into());
    }

    pub fn select(&self, selector: &Selector, line: (LineClass, u32)) -> Vec<NodeId> {
        self.selected(&Convert::lower(selector, self.kernel.roster()), line)
    }

    pub fn message_key(&self, name: &MessageName) -> Option<(u16, u16, u8, u32)> {
        self.key_of_message(&Convert::lower(name, self.kernel.roster()))
    }

    pub fn permitted(&self, action: &Action) -> Result<(), (Skip, Option<NodeId>)> {
        self.model_allows(&Convert::lower(action, self.kernel.roster()))
    }
}

/// What the released methods of a [`World`] lend out. It is made when they first ask for it.
#[derive(Default)]
pub(crate) struct ReleasedForms {
    names: core::cell::OnceCell<Rc<[Name]>>,
    pub script: core::cell::OnceCell<Script>,
}

#[doc(hidden)]
impl Kernel {
    pub fn nodes_named(&self, name: Name) -> Vec<NodeId> {
        self.nodes_of(&name.into())
    }

    pub fn links_named(&self, from: Name, to: Name) -> Vec<(NodeId, NodeId)> {
        self.links_between(&from.into(), &to.into())
    }

    pub fn source_named(&self, name: Name) -> Option<NodeId> {
        self.source_of(&name.into())
    }

    pub fn inject(&mut self, action: Action) {
        self.schedule_action(Convert::lower(&action, self.roster()));
    }

    pub fn spell(&self, text: impl Display) -> String {
        self.roster().map_or_else(|| text.to_string(), |roster| roster.spell(&text))
    }
}
