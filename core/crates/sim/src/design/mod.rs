//! A user's own architecture: named parts, the requests that pass through them, and their settings.
//!
//! A scenario of the protocol `system` describes a [`Design`] with `part`, `request`, `on` and `set`
//! lines. This module is the result as plain data. The simulator derives the run's nodes from it,
//! and the protocol gives them their behaviour.

mod change;
mod findings;
mod graph;
mod instances;
mod metrics;
mod roster;
mod settings;
mod steps;
pub(crate) mod tables;
mod text;

pub(crate) use change::Change;
pub use findings::{DataError, Diagnosis, TimeSpent};
pub use graph::Call;
pub use instances::{Duty, Instance};
pub use metrics::{Metric, Period, Subject, Threshold};
pub use roster::Roster;
pub use settings::{Nature, Setting, Settings, SideEffect, Unit};
pub use steps::{Handler, Route, Stage, Step, Verb};
pub use tables::{Changes, KeySource, Table};

use crate::declare::{Declaration, NodeKind, same};
use alloc::collections::BTreeMap;
use alloc::string::String;
use alloc::vec::Vec;

/// The name of the protocol that runs designs.
pub const PROTOCOL: &str = "system";
/// The most parts in a design, including regions.
pub const PARTS_MAX: usize = 100;
/// The most nodes that the parts of a design have together.
pub const INSTANCES_MAX: usize = 600;
/// The most characters in the name of a part or of a type of request.
pub const NAME_CHARS_MAX: usize = 32;
/// The most types of request, including one for each queue.
pub const TYPES_MAX: usize = 200;
/// The most tables.
pub const TABLES_MAX: usize = 60;
/// The most `request` lines.
pub const ROUTES_MAX: usize = 200;
/// The most `on` lines.
pub const HANDLERS_MAX: usize = 1_000;
/// The most steps in an `on` line, and the most hops in a path.
pub const STEPS_MAX: usize = 100;
/// The most calls that one request can lead to, without retries.
pub const FAN_OUT_MAX: u64 = 10_000;
/// The most calls and deliveries of one request that can be nested in each other.
pub const DEPTH_MAX: usize = 100;
/// The most pairs of nodes that a link between two parts or regions can stand for in a fault.
pub const LINKS_MAX: usize = 25_000;
/// A place on the service map is given in thousandths of the map's size.
pub const PLACE_MAX: u16 = 1_000;

/// The checks that a design can [promise](Design::promises), in the order of the declaration.
pub const CHECKS: &[&str] = &[
    DATA_CHECKS[0],
    DATA_CHECKS[1],
    DATA_CHECKS[2],
    DATA_CHECKS[3],
    DATA_CHECKS[4],
    "No update is lost",
    "Nothing is sold twice",
    "Parts agree in the end",
];

/// The first of the [`CHECKS`], which need neither counts nor several writes in one request.
pub const DATA_CHECKS: [&str; 5] = [
    "No acknowledged write is lost",
    "Users read their own writes",
    "Staleness is bounded",
    "Effects happen at most once",
    "Every message is processed",
];

/// A part's index in [`Design::parts`].
pub type PartId = usize;
/// A request type's index in [`Design::types`].
pub type TypeId = usize;
/// A table's index in [`Design::tables`].
pub type TableId = usize;

/// What a part is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum PartKind {
    /// The source of requests.
    Users,
    /// Passes requests on to healthy instances.
    Balancer,
    /// Works on requests, and calls other parts.
    Service,
    /// Keeps values in memory for a while.
    Cache,
    /// Keeps values on a disk.
    Database,
    /// Keeps messages until workers have processed them.
    Queue,
    /// Processes a queue's messages.
    Worker,
    /// Keeps whole responses for a while.
    Cdn,
    /// Someone else's service, in which each call has an effect.
    ThirdParty,
    /// A group of parts in one place.
    Region,
}

impl PartKind {
    /// All kinds.
    pub const ALL: &[PartKind] = {
        use PartKind::*;
        &[Users, Balancer, Service, Cache, Database, Queue, Worker, Cdn, ThirdParty, Region]
    };

    /// Its word in a `part` line.
    pub const fn word(self) -> &'static str {
        self.words().0
    }

    /// Its name in a sentence, such as "load balancer".
    pub const fn noun(self) -> &'static str {
        self.words().1
    }

    /// The kind with this [word](Self::word).
    pub fn named(word: &str) -> Option<PartKind> {
        PartKind::ALL.iter().copied().find(|kind| kind.word() == word)
    }

    /// Whether `on` lines and the paths of requests can make it call other parts.
    pub const fn runs_steps(self) -> bool {
        matches!(self, PartKind::Balancer | PartKind::Service | PartKind::Worker | PartKind::Cdn)
    }

    const fn words(self) -> (&'static str, &'static str) {
        match self {
            PartKind::Users => ("users", "users"),
            PartKind::Balancer => ("balancer", "load balancer"),
            PartKind::Service => ("service", "service"),
            PartKind::Cache => ("cache", "cache"),
            PartKind::Database => ("database", "database"),
            PartKind::Queue => ("queue", "queue"),
            PartKind::Worker => ("worker", "worker"),
            PartKind::Cdn => ("cdn", "CDN"),
            PartKind::ThirdParty => ("third-party", "third party"),
            PartKind::Region => ("region", "region"),
        }
    }
}

/// A named part of a design.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Part {
    /// The name that its author gave it.
    pub name: String,
    /// What it is.
    pub kind: PartKind,
    /// The values of its `set` lines. Those of calls apply to every call that it makes.
    pub settings: Settings,
    /// The most instances that a `set` line asks for at any time. They all get a node at the start.
    pub instances_most: u64,
}

impl Part {
    /// A part with the default settings.
    pub fn new(name: &str, kind: PartKind) -> Part {
        Part { name: name.into(), kind, settings: Settings::default(), instances_most: 0 }
    }

    /// A setting's value, or its default for this kind of part.
    pub fn get(&self, setting: Setting) -> u64 {
        self.settings.get(setting).unwrap_or_else(|| setting.default_for(self.kind))
    }

    /// Whether a setting is neither `off` nor zero.
    pub fn is_on(&self, setting: Setting) -> bool {
        self.get(setting) != 0
    }
}

/// A whole design, with its settings at one instant.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Design {
    /// The parts, in the order of their lines.
    pub parts: Vec<Part>,
    /// The names of the request types. A queue's messages have the queue's name as their type.
    pub types: Vec<String>,
    /// The `table` lines.
    pub tables: Vec<Table>,
    /// The `request` lines.
    pub routes: Vec<Route>,
    /// The `on` lines.
    pub handlers: Vec<Handler>,
    /// The values of the `set CALLER->CALLEE` lines.
    pub call_settings: Vec<((PartId, PartId), Settings)>,
    /// The checks that the design promises, as indexes into the declaration's checks: those that
    /// any `expect`, `goal`, `always` or `never` line names.
    pub promises: Vec<u8>,
    /// The latest `slowdown` of each node that a line has named, by its ID.
    slowdowns: BTreeMap<usize, u64>,
}

impl Design {
    /// The part with this name.
    pub fn part_named(&self, name: &str) -> Option<PartId> {
        self.parts.iter().position(|part| part.name == name)
    }

    /// The table with this name.
    pub fn table_named(&self, name: &str) -> Option<TableId> {
        self.tables.iter().position(|table| table.name == name)
    }

    /// The request type with this name.
    pub fn type_named(&self, name: &str) -> Option<TypeId> {
        self.types.iter().position(|it| it == name)
    }

    /// A setting of the calls from one part to another. It is the value set for those calls, or
    /// else for the caller, or else the default.
    pub fn call_setting(&self, from: PartId, to: PartId, setting: Setting) -> u64 {
        let own = self.call_settings.iter().find(|(ends, _)| *ends == (from, to));
        let (caller, callee) = (&self.parts[from], &self.parts[to]);
        own.and_then(|(_, settings)| settings.get(setting))
            .or_else(|| caller.settings.get(setting))
            .unwrap_or_else(|| setting.default_for_call(caller.kind, callee.kind))
    }

    /// A setting's value for each call, or for each part that has it.
    #[doc(hidden)]
    pub fn values_of(&self, setting: Setting) -> Vec<u64> {
        let has_it = |part: &Part| setting.applies_to(part.kind);
        if setting.is_of_calls() {
            let calls = self.calls().into_iter().filter(|it| has_it(&self.parts[it.from]));
            calls.map(|it| self.call_setting(it.from, it.to, setting)).collect()
        } else {
            self.parts.iter().filter(|it| has_it(it)).map(|it| it.get(setting)).collect()
        }
    }
}

impl NodeKind {
    /// The first role of the protocol that [runs designs](Declaration::runs_designs).
    pub const INSTANCE: NodeKind = NodeKind { prefix: 'n', name: "instance" };
}

impl Declaration {
    /// Whether its scenarios describe a design, from which its nodes follow.
    pub const fn runs_designs(&self) -> bool {
        same(self.name, PROTOCOL)
            && matches!(self.roles, [first, ..] if same(first.name, NodeKind::INSTANCE.name))
    }
}
