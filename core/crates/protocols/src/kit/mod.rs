//! Everything needed to write a protocol, in one import. `happens_before::kit` documents it.

mod actor;
pub mod client;
mod config;
mod helpers;
mod hooks;
mod rules;
mod services;
mod table;
pub mod unit;

pub use crate::stock_client;
pub use actor::{Actor, Disk};
pub use client::{Client, ClientProtocol, ClientReply, RetryPolicy, first_server};
pub use config::{
    FirstServers, Setting, Settings, choice, client_timeout, client_tries, count, duration,
    duration_range, ms, secs, switch,
};
pub use helpers::{Emit, EventBuilder, Fields, exponential, replay, send_all, server_name};
pub use rules::{Rules, bug};
pub use services::Services;
pub use table::{Declared, Synchrony, command, invariant, operation, state};
pub use unit::{Done, NoMachine, UnitRequest};

#[doc(hidden)]
pub use {config::count_live, config::with_live, rules::with_masks};

#[doc(inline)]
pub use crate::{
    checks, choices, commands, config, events, hooks, live_commands, message_kinds, messages,
    nodes, operations, rules, states,
};

// The simulator's interface.
pub use crate::check::{
    Checker, Citation, Evidence, Examined, Finding, Findings, Judgement, Remains, Violation,
};
pub use crate::chunks::Chunked;
pub use crate::declare::{
    AdminCommand, Argument, Bug, CheckInfo, CommandArgument, Conditional, Declaration, EventKind,
    Family, FaultModel, Field, Given, KEY_VALUE_OPERATIONS, LOG_CELLS, LOST_DISKS, MessageKind,
    Mode, Names, NodeKind, Operation, Parameter, Promise, REGISTER_CELLS, REGISTER_OPERATIONS,
    Scale, StateKind, Symbol, UntoleratedFault, event, message, untolerated,
};
pub use crate::language::Draft;
pub use crate::language::OperationCall;
pub use crate::machine::{Machine, Text};
pub use crate::process::{
    BootError, Cells, ClientNames, Context, DiskEvent, Effect, EffectOf, Inspection, NodeId,
    NodeStatus, Process, RequestId, Role, Stored, Wire, WriteId,
};
pub use crate::quorum::majority;
pub use crate::rng::Rng;
pub use crate::view::{Cell, Safety, Votes};
pub use crate::world::{
    Cause, Explored, HangingDisk, Kernel, Prerequisite, Protocol, Question, Reason, Registered,
    Setup, Situation, TraceEvent, TraceEventKind, WhyNot, WorldView,
};
pub use happens_before_sim::diagram::figure;
pub use happens_before_sim::diagram::{
    Arrangement, Bar, Bars, Chip, Diagram, Fill, Gauge, Graph, History, KeyRing, Lane, Lanes, Look,
    Past, Plot, Point, Queue, Queues, RequestTrace, Row, Scatter, ScatterBand, ScatterDot, Span,
    Table, Waterfall, duration_text, offset_text,
};
pub use happens_before_sim::measure::{Measure, Meter, Observation};

// What a `no_std` crate would otherwise import in every file.
#[doc(no_inline)]
pub use alloc::boxed::Box;
#[doc(no_inline)]
pub use alloc::rc::Rc;
#[doc(no_inline)]
pub use alloc::string::{String, ToString};
#[doc(no_inline)]
pub use alloc::vec::Vec;
