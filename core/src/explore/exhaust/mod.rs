//! A bounded, explicit-state model checker. Starting from the state of a run at some time, it
//! explores every order in which messages arrive, timers fire, syncs complete and servers crash.
//!
//! The model is untimed. Any message in flight may arrive next, or never, and any armed timer may
//! fire next. Clocks are stopped, the k-th random draw of a handler is always the same, and all
//! links work.
//!
//! A crash keeps the synced records and any prefix of the unsynced ones, and the server reboots at
//! once. That loses no behaviour: nothing happens to a server while it is down, so a later restart
//! is equivalent to an immediate one followed by idling.
//!
//! Clients do not run. A request arrives at any server as a transition of its own, each from a new
//! client and session, and replies are discarded. So the model checker judges the protocol's
//! invariants and assertions, but not the clients' history.
//!
//! The processes and checkers are the same code as in any other run. The search is breadth-first,
//! so the first counterexample that it finds is a shortest one.

mod claims;
mod counterexample;
mod hash;
mod scenario;
mod search;
mod server;
mod start;
mod table;
#[cfg(test)]
mod tests;

pub use crate::world::{CommandOf, ConfigOf, Ends, Explored};
pub use claims::claims_of;
pub use counterexample::{Move, Sent, Syncing};
pub use scenario::counterexample_text;

use crate::declare::Declaration;
use crate::language::OperationCall;
use crate::language::{Diagnostic, check_called, parse};
use crate::protocols::{DECLARATIONS, find};
use crate::run::{why_switched_off, world_of};
use crate::world::{MessageOf, ProcessOf, RecordOf, TimerOf, World};
use alloc::boxed::Box;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// The bounds of a search. A transition that would exceed one is not taken.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bounds {
    /// The maximum number of epochs (terms, ballots) above the highest one in the initial state.
    pub epochs: u64,
    /// The maximum number of client requests. Each has a different value.
    pub requests: u8,
    /// The maximum number of retries, in which a request that has already arrived arrives again.
    pub retries: u8,
    /// The maximum number of election timeouts. This is the timer that a `timeout` line fires.
    pub campaigns: u8,
    /// The maximum number of firings of other server timers, such as heartbeats.
    pub beats: u8,
    /// The maximum number of crashes (power cuts).
    pub crashes: u8,
    /// The maximum number of duplications, in which a message arrives and also stays in flight.
    pub duplicates: u8,
    /// Whether a disk sync is a separate transition. Otherwise it is part of the one that writes.
    pub split_sync: bool,
    /// The maximum number of transitions from the initial state.
    pub depth: u32,
    /// The search stops once it has found this many states.
    pub states: u64,
    /// Whether to use symmetry reduction, which merges states that differ only in the servers'
    /// names. It applies only if the protocol allows it.
    pub symmetry: bool,
    /// Whether to drop messages that can no longer have any effect.
    pub drop_inert: bool,
}

impl Default for Bounds {
    fn default() -> Self {
        Bounds {
            epochs: 2,
            requests: 1,
            retries: 0,
            campaigns: 2,
            beats: 0,
            crashes: 0,
            duplicates: 0,
            split_sync: false,
            depth: u32::MAX,
            states: 20_000_000,
            symmetry: true,
            drop_inert: true,
        }
    }
}

/// The statistics of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Count {
    /// The number of distinct states found.
    pub states: u64,
    /// The number of states that these stand for without symmetry reduction.
    pub unreduced: u64,
    /// The number of transitions taken, including those that led to a known state.
    pub steps: u64,
    /// The depth of the current level, or the length of the counterexample.
    pub depth: u32,
    /// The number of states that have been found but not yet expanded.
    pub waiting: u64,
}

/// The result of a search so far.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The search has not finished.
    Searching,
    /// No state within the bounds violates a check.
    Clean,
    /// The search reached the bound on states or depth, so the result is unknown.
    CutOff,
    /// A check is violated.
    Violated(Counterexample),
}

/// A shortest sequence of transitions that leads to a violation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Counterexample {
    /// The index of the violated check in the declaration.
    pub check: u8,
    /// One sentence that describes the violation.
    pub statement: String,
    /// A description of each transition, in order.
    pub steps: Vec<String>,
    /// The same transitions as data, from which [`counterexample_text`] writes a scenario.
    pub moves: Vec<Move>,
    /// The messages that were in flight at the start or sent later, in that order.
    pub messages: Vec<Sent>,
    /// The syncs that began, if [`Bounds::split_sync`] is set.
    pub syncs: Vec<Syncing>,
    /// The client requests. Request number 1 is at index 0.
    pub calls: Vec<OperationCall>,
}

/// A search in progress, for any protocol.
pub trait Search {
    /// Expands up to this many more states.
    fn advance(&mut self, states: u64);
    /// The statistics so far.
    fn count(&self) -> Count;
    /// The result so far.
    fn outcome(&self) -> &Outcome;
    /// Whether the search could find a violation of the check with this index at all.
    fn can_judge(&self, check: u8) -> bool {
        let _ = check;
        true
    }
}

/// A sentence that says why the model checker cannot start.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unsupported(pub String);

/// A new search, or the reason why it cannot start.
pub type StartResult = Result<Box<dyn Search>, Unsupported>;

/// The model checker for one protocol, with the protocol's types erased.
#[derive(Clone, Copy)]
pub struct Explorer {
    /// The protocol.
    pub declaration: &'static Declaration,
    /// Starts a search from a world's current state. If `wanted` is given, only a violation of the
    /// check at that index ends the search.
    pub begin: fn(&World, &Bounds, wanted: Option<u8>) -> StartResult,
}

impl Explorer {
    /// The model checker for `P`, which may come from any crate.
    pub const fn of<P: Explored>() -> Explorer {
        Explorer {
            declaration: P::DECLARATION,
            begin: |world, bounds, wanted| {
                let search = search::StateSpace::<P>::new(world, bounds, wanted)?;
                Ok(Box::new(search))
            },
        }
    }
}

macro_rules! explorers {
    ($($folder:ident::$protocol:ident $($explored:ident)?,)*) => {
        /// The protocols that can be explored exhaustively.
        pub const EXPLORERS: &[Explorer] = &[$($(explorers!($explored $folder::$protocol),)?)*];
    };
    (explored $folder:ident::$protocol:ident) => {
        Explorer::of::<crate::protocols::$folder::$protocol>()
    };
}
happens_before_protocols::with_protocols!(explorers);

/// The model checker for a built-in protocol, if that protocol supports one.
pub fn explorer(protocol: &str) -> Option<&'static Explorer> {
    let mut explorers = EXPLORERS.iter();
    explorers.find(|explorer| explorer.declaration.name == protocol)
}

/// Why a scenario cannot be model-checked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SearchError {
    /// The scenario is invalid.
    Unreadable(Vec<Diagnostic>),
    /// No check has this name.
    NoCheck,
    /// The model checker does not support the protocol, the check or the state at that time.
    Unfit(Unsupported),
}

/// Runs a scenario up to and including `from_us`, and starts a search from that state. If `check`
/// gives a check's plain or formal name, only a violation of that check ends the search.
///
/// # Errors
/// The scenario is invalid, the check is unknown, or the search cannot start there.
pub fn begin(
    text: &str,
    from_us: u64,
    bounds: &Bounds,
    check: Option<&str>,
) -> Result<Box<dyn Search>, SearchError> {
    let scenario = parse(text, DECLARATIONS).map_err(SearchError::Unreadable)?;
    let name = scenario.protocol();
    let (Some(protocol), Some(explorer)) = (find(name), explorer(name)) else {
        let explorers = EXPLORERS.iter();
        let explorers: Vec<&str> = explorers.map(|explorer| explorer.declaration.name).collect();
        let supported = explorers.join(", ");
        let why =
            format!("{name} does not support exhaustive search. These protocols do: {supported}.");
        return Err(SearchError::Unfit(Unsupported(why)));
    };
    let index_of = |name: &str| check_called(protocol.declaration, name);
    let wanted = match check {
        Some(name) => Some(index_of(name).ok_or(SearchError::NoCheck)? as u8),
        None => None,
    };
    let why_skipped = |check| why_switched_off(&scenario, protocol.declaration, usize::from(check));
    if let Some(why) = wanted.and_then(why_skipped) {
        return Err(SearchError::Unfit(Unsupported(format!("That check is {why}."))));
    }
    let mut world = world_of(&scenario, protocol);
    world.play_until(from_us, |_| false);
    let search = (explorer.begin)(&world, bounds, wanted).map_err(SearchError::Unfit)?;
    if let Some(check) = wanted.filter(|check| !search.can_judge(*check)) {
        let name = protocol.declaration.checks[usize::from(check)].plain;
        let why = format!(
            "“{name}” cannot be judged, because {}. Search a range of seeds instead, as with --seeds 0..1000.",
            claims::NO_CLIENTS
        );
        return Err(SearchError::Unfit(Unsupported(why)));
    }
    Ok(search)
}
