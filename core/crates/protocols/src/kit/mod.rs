//! The protocol kit: everything needed to write a protocol, in one import.
//!
//! ```ignore
//! use happens_before::kit::*;
//! ```
//!
//! | To declare | Use | Then |
//! |---|---|---|
//! | Messages | [`messages!`], or [`message_kinds!`] if variants and kinds differ | `Kind::of(&message)` |
//! | Events | [`events!`] | `cx.emit(Event::Vote, peer, term, index)` |
//! | Node states | [`states!`] | `State::Leader.in_epoch(term)` |
//! | Checks | [`checks!`] | `Invariant::OneLeader.violated_at(node, statement)`; count cases in [`Examined`] for [`Protocol::judgement`] |
//! | Bugs | [`rules!`] | `config.rules.is_on(Rule::VoteOnDisk)` |
//! | Parameters | [`config!`], [`choices!`] | `Config::new(setup)` |
//! | Client operations | [`operations!`] | `Op::of(call)` |
//! | Operator commands | [`commands!`] | `Admin::at(command)` |
//! | Kinds of node | [`nodes!`] | implement [`Actor`] for each; [`Client`] is ready-made |
//!
//! Each macro defines ordinary types, and a `TABLE` for the protocol's [`Declaration`]. Finally,
//! implement [`Protocol`]. The tutorial "Write a protocol" builds a complete example.

mod actor;
pub mod client;
mod config;
mod helpers;
mod rules;
mod services;
mod table;
pub mod unit;

pub use actor::{Actor, Disk};
pub use client::{Client, ClientProtocol, ClientReply, RetryPolicy, first_server};
pub use config::{
    FirstServers, Param, Sample, Scale, Setting, Settings, choice, client_timeout, client_tries,
    count, duration, duration_range, ms, secs, switch,
};
pub use helpers::{Emit, Fields, exponential, replay, server_name};
pub use rules::{Rules, bug};
pub use services::Services;
pub use table::{Declared, Synchrony, command, invariant, operation, state};
pub use unit::{Done, NoMachine, UnitRequest};

#[doc(hidden)]
pub use crate::declare::Sign;
#[doc(hidden)]
pub use {config::count_live, config::declarations, config::with_live, rules::with_masks};

pub use crate::{
    checks, choices, commands, config, events, live_commands, message_kinds, messages, nodes,
    operations, rules, states,
};

// The simulator's interface, under the field's standard names.
pub use crate::check::{Checker, Examined, Judgement, Violation};
pub use crate::chunks::Chunked;
pub use crate::declare::{
    AdminCommand, Argument, Bug, CheckInfo, CommandArgument, Conditional, Declaration, EventKind,
    Family, FaultModel, Field, Given, KEY_VALUE_OPERATIONS, LOG_CELLS, LOST_DISKS, MessageKind,
    NodeKind, Operation, Parameter, Promise, REGISTER_CELLS, REGISTER_OPERATIONS, StateKind,
    Symbol, UntoleratedFault, event, message, untolerated,
};
pub use crate::machine::{Machine, Text};
pub use crate::process::{
    BootError, Cells, Context, DiskEvent, Effect, EffectOf, Inspection, NodeId, NodeStatus,
    Process, RequestId, Role, Stored, Wire, WriteId,
};
pub use crate::quorum::majority;
pub use crate::rng::Rng;
pub use crate::scenario::Draft;
pub use crate::scenario::ast::OperationCall;
pub use crate::view::{Cell, Safety, Votes};
pub use crate::world::{
    Cause, Explored, Kernel, Protocol, Question, Reason, Registered, Setup, TraceEvent,
    TraceEventKind, WhyNot, WorldView,
};
pub use happens_before_sim::diagram::{
    Arrangement, Bar, Bars, Chip, Diagram, Fill, Gauge, Graph, History, KeyRing, Lane, Lanes, Look,
    Past, Plot, Point, Queue, Queues, RequestTrace, Row, Span, Table, Waterfall, duration_text,
    offset_text,
};
pub use happens_before_sim::measure::{Measure, Meter, Observation};

// What a `no_std` crate would otherwise import in every file.
pub use alloc::boxed::Box;
pub use alloc::rc::Rc;
pub use alloc::string::{String, ToString};
pub use alloc::vec::Vec;
