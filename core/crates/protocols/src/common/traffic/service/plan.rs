//! What one service does. A protocol derives a plan for each node from its parameters and bugs.

use super::Target;
use crate::common::traffic::balance::Policy;
use crate::common::traffic::breaker::Thresholds;
use crate::common::traffic::load::{Keys, Load};
use crate::common::traffic::pool::Work;
use crate::common::traffic::rate_limit::Quota;
use crate::common::traffic::retry::Backoff;
use crate::kit::*;

/// The most attempts that one call can make. [`Request::lineage`](super::Request) allows up to 16.
pub const ATTEMPTS_MAX: u64 = 10;

choices! {
    /// A switch for a defence that is on by default.
    pub enum Defence {
        On = "on",
        Off = "off",
    }
}

/// The default plan answers every request at once.
#[derive(Clone, Debug, Default)]
pub struct Plan {
    /// Only a client has users.
    pub users: Option<Users>,
    /// Without workers, requests never wait and need no service time.
    pub work: Option<Work>,
    pub rate_limit: Option<Quota>,
    /// The share of requests that fail after their service time.
    pub error_percent: u64,
    /// The share of requests that take longer, and by how much.
    pub stragglers: (u64, u64),
    /// It drops expired requests, and its calls get no more time than the request has left.
    pub honours_deadlines: bool,
    /// A reply that lacks an optional part does not say so.
    pub hides_degradation: bool,
    /// The requests that it finishes count as the run's throughput.
    pub is_measured: bool,
    /// A request calls, in this order, the dependencies that are on its route. The list and each
    /// dependency's targets must not change during a run.
    pub dependencies: Vec<Dependency>,
}

impl Plan {
    pub fn node(&self, target: Target) -> NodeId {
        self.dependencies[target.dependency].targets[target.place]
    }
}

/// The load that a client generates.
#[derive(Clone, Debug)]
pub struct Users {
    pub load: Load,
    /// The share of requests that take route 1. The others take route 0.
    pub second_route_percent: u64,
    /// Without these, a request's key is its number.
    pub keys: Option<Keys>,
    /// A request that is due while another is in progress is not made.
    pub is_closed_loop: bool,
}

impl Users {
    pub fn new(load: Load) -> Users {
        Users { load, second_route_percent: 0, keys: None, is_closed_loop: false }
    }
}

/// Which of a dependency's targets a request calls.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Routing {
    /// Any one, picked again for each attempt.
    Balanced(Policy),
    /// The shard that has its key.
    ByKey,
    /// All of them in parallel.
    All,
}

/// A service that this one calls, and the defences around those calls.
#[derive(Clone, Debug)]
pub struct Dependency {
    pub name: &'static str,
    /// Never empty.
    pub targets: Vec<NodeId>,
    pub routing: Routing,
    /// Only requests of this route call it; by default all do.
    pub only_route: Option<u8>,
    /// The timeout of each attempt.
    pub timeout_us: Option<u64>,
    pub attempts: u32,
    pub backoff: Backoff,
    pub has_budget: bool,
    /// A second attempt starts if the first has no reply after this time.
    pub hedge_us: Option<u64>,
    /// The most calls that can be in progress.
    pub bulkhead: Option<usize>,
    pub breaker: Option<Thresholds>,
    /// All targets are behind one breaker, instead of one each.
    pub shares_breaker: bool,
    /// If the call fails, the request goes on without it.
    pub is_optional: bool,
    /// How many keys its look-aside cache holds.
    pub cache_size: usize,
}

impl Dependency {
    /// A dependency without defences.
    pub fn new(name: &'static str, targets: impl Iterator<Item = NodeId>) -> Dependency {
        Dependency {
            name,
            targets: targets.collect(),
            routing: Routing::Balanced(Policy::RoundRobin),
            only_route: None,
            timeout_us: None,
            attempts: 1,
            backoff: Backoff::NONE,
            has_budget: false,
            hedge_us: None,
            bulkhead: None,
            breaker: None,
            shares_breaker: false,
            is_optional: false,
            cache_size: 0,
        }
    }
}
