//! The settings of parts and calls: their words, units, limits and defaults.

use super::PartKind::{self, *};
use SideEffect::*;
use alloc::vec::Vec;

/// How the value of a setting or a metric is written. Every value is held as a whole number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Unit {
    /// A plain number.
    Count,
    /// A number per second, written `600` or `600/s`.
    Rate,
    /// A time such as `200ms`, held in microseconds.
    Duration,
    /// A percentage such as `0.01%`, held in parts per million.
    Share,
    /// One of these words, held as its index.
    Choice(&'static [&'static str]),
    /// The name of a region, held as its [`PartId`](super::PartId) plus 1.
    Region,
}

/// What a setting describes, and so who can choose it.
#[doc(hidden)]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Nature {
    /// The traffic that the users make.
    Load,
    /// How much work a request is, and where and at what price it is done.
    Work,
    /// Something that a design has to live with, such as errors or distance.
    Condition,
    /// How many machines there are.
    Machines,
    /// How large a machine is.
    MachineSize,
    /// A choice of the design's author that decides what is built, so a challenge gives it.
    Premise,
    /// Any other choice of the design's author.
    Policy,
}

/// An effect of a setting that the measurements of one run may not show.
#[doc(hidden)]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SideEffect {
    /// More of it can hide a problem until it has run out.
    Postpones,
    /// Unfinished work can wait for this long without a sign of life.
    Waits,
    /// If it is off, the system does or guarantees less. `{}` is the part that is set or called.
    GivesUp(&'static str),
    /// If it is on, its author should know this.
    Caveat(&'static str),
}

/// The values that `set` lines have given.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Settings(Vec<(Setting, u64)>);

impl Settings {
    /// A setting's value, if one was given.
    pub fn get(&self, setting: Setting) -> Option<u64> {
        self.0.iter().find(|(it, _)| *it == setting).map(|(_, value)| *value)
    }

    /// Gives a setting a value, in place of any that it had.
    pub fn set(&mut self, setting: Setting, value: u64) {
        self.0.retain(|(it, _)| *it != setting);
        self.0.push((setting, value));
    }
}

struct Row {
    word: &'static str,
    kinds: &'static [PartKind],
    unit: Unit,
    range: (u64, u64),
    default: u64,
    nature: Nature,
    side_effects: &'static [SideEffect],
    about: &'static str,
}

macro_rules! settings {
    ($($variant:ident $word:literal $kinds:expr, $unit:expr, $range:expr, $default:expr, $nature:ident [$($effect:expr),*], $about:literal;)*) => {
        /// A setting of a part or of a call.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[non_exhaustive]
        pub enum Setting {
            $(#[doc = $about] $variant,)*
        }

        const ROWS: &[Row] = &[$(Row {
            word: $word, kinds: $kinds, unit: $unit, range: $range, default: $default,
            nature: Nature::$nature, side_effects: &[$($effect),*], about: $about,
        }),*];

        impl Setting {
            /// All settings.
            pub const ALL: &[Setting] = &[$(Setting::$variant),*];
        }
    };
}

const MS: u64 = 1_000;
const S: u64 = 1_000_000;
const PERCENT: u64 = 10_000;
const SWITCH: Unit = Unit::Choice(&["off", "on"]);
/// The range of a choice follows from its words.
const ANY: (u64, u64) = (0, u64::MAX);

const PLACED: &[PartKind] =
    &[Users, Balancer, Service, Cache, Database, Queue, Worker, Cdn, ThirdParty];
const SERVERS: &[PartKind] = &[Balancer, Service, Cache, Database, Queue, Worker, Cdn, ThirdParty];
const SLOWED: &[PartKind] =
    &[Balancer, Service, Cache, Database, Queue, Worker, Cdn, ThirdParty, Region];
const PRICED: &[PartKind] = &[Balancer, Service, Cache, Database, Queue, Worker, Cdn];
const CALLEES: &[PartKind] = &[Balancer, Service, Cache, Database, Queue, Cdn, ThirdParty];
const CALLERS: &[PartKind] = &[Users, Balancer, Service, Worker, Cdn];
const SCALED: &[PartKind] = &[Service, Worker];

settings! {
    Rate "rate" &[Users], Unit::Rate, (0, 100_000), 100, Load [],
        "How many new requests arrive per second under open load.";
    Load "load" &[Users], Unit::Choice(&["open", "closed"]), ANY, 0, Load [],
        "Whether requests arrive at a given rate, or each user waits for an answer and then thinks.";
    UserCount "users" &[Users], Unit::Count, (1, 100_000), 1_000, Load [],
        "How many different users there are.";
    ThinkTime "think-time" &[Users], Unit::Duration, (MS, 600 * S), 10 * S, Load [],
        "The mean time between an answer and that user's next request under closed load.";
    Arrivals "arrivals" &[Users], Unit::Choice(&["poisson", "even"]), ANY, 0, Load [],
        "Whether requests arrive at random or evenly spaced.";
    Ramp "ramp" &[Users], Unit::Duration, (0, 3_600 * S), 0, Load [],
        "How long the rate takes to reach a value that is set during the run.";
    Keys "keys" &[Users], Unit::Count, (1, 100_000), 1_000, Load [],
        "How many different keys the users ask for.";
    Popularity "popularity" &[Users], Unit::Choice(&["uniform", "zipf", "hot-key"]), ANY, 1, Load [],
        "How often each key is asked for: all alike, in proportion to 1/rank, or with half of all requests for one key.";
    ReadBack "read-back" &[Users], Unit::Duration, (0, 600 * S), 0, Load [],
        "A user whose write has succeeded reads its key again after this time, with the first type of request that only reads.";

    Instances "instances" &[Balancer, Service, Worker, Cdn], Unit::Count, (1, 300), 1, Machines [],
        "How many instances serve. An autoscaler never goes below this.";
    Shards "shards" &[Cache, Database], Unit::Count, (1, 100), 1, Machines [],
        "How many shards share the keys.";
    Replicas "replicas" &[Database], Unit::Count, (0, 7), 0, Machines [],
        "How many replicas each shard has beside its primary.";
    Workers "workers" SERVERS, Unit::Count, (1, 100_000), 32, MachineSize [],
        "How many requests one instance works on at once.";
    Time "time" SERVERS, Unit::Duration, (0, 60 * S), 5 * MS, Work [],
        "The time of the part's own work on one request: the mean, or the median if it is log-normal.";
    Distribution "distribution" SERVERS, Unit::Choice(&["exponential", "constant", "log-normal"]), ANY, 0, Work [],
        "How that time varies.";
    P99 "p99" SERVERS, Unit::Duration, (0, 600 * S), 0, Work [],
        "The 99th percentile of the time that work takes. Setting it makes that time log-normal. \
         If it is off, the 99th percentile of a log-normal time is five times the median.";
    Errors "errors" SERVERS, Unit::Share, (0, 100 * PERCENT), 0, Condition [],
        "The share of requests that the part answers with an error.";
    QueueLimit "queue" &[Balancer, Service, Cache, Queue, Cdn, ThirdParty], Unit::Count, (0, 100_000), 200, Policy [Postpones],
        "How many requests can wait at one instance. It refuses further requests immediately.";
    Connections "connections" &[Database], Unit::Count, (1, 100_000), 500, Policy [Postpones],
        "How many requests the primary or one replica holds, in service or waiting. It refuses \
         further requests immediately.";
    Order "order" &[Balancer, Service, Database], Unit::Choice(&["fifo", "lifo"]), ANY, 0, Policy [],
        "Whether the oldest or the newest waiting request is served next.";
    ShedAfter "shed-after" &[Balancer, Service, Database], Unit::Duration, (0, 600 * S), 0, Policy [Postpones],
        "A request that has waited longer than this is refused when its turn comes.";
    RateLimit "rate-limit" CALLEES, Unit::Rate, (0, 1_000_000), 0, Policy [],
        "The quota: how many requests one instance accepts per second.";
    Burst "burst" CALLEES, Unit::Count, (0, 1_000_000), 0, Policy [Postpones],
        "How many requests the rate limit lets through at once. If this is off, it is as many as \
         the limit allows in one second.";
    Blocking "blocking" SCALED, SWITCH, ANY, 1, Premise [],
        "Whether a request keeps its worker while it waits for other parts.";
    MaxInstances "max-instances" SCALED, Unit::Count, (0, 300), 0, Machines [],
        "An autoscaler adds instances up to this number.";
    TargetUtilisation "target-utilisation" SCALED, Unit::Share, (PERCENT, 100 * PERCENT), 60 * PERCENT, Policy [],
        "The share of busy workers that the autoscaler aims for.";
    StartUp "start-up" PRICED, Unit::Duration, (0, 600 * S), 5 * S, Premise [Waits],
        "How long an instance takes to start when the autoscaler adds it, or after it has run out of memory.";
    ScaleInAfter "scale-in-after" SCALED, Unit::Duration, (0, 3_600 * S), 15 * S, Policy [Postpones],
        "How long instances must have been superfluous before the autoscaler removes them.";

    Size "size" &[Cache, Queue], Unit::Count, (1, 1_000_000), 1_000, Premise [Postpones],
        "How many entries one shard of a cache holds, or how many messages a queue holds for \
         each worker part.";
    Eviction "eviction" &[Cache], Unit::Choice(&["lru", "lfu", "fifo"]), ANY, 0, Policy [],
        "Which entry a full cache evicts.";
    Ttl "ttl" &[Cache, Cdn], Unit::Duration, (MS, 3_600 * S), 60 * S, Policy [Postpones],
        "The time to live: how long an entry is used before it expires.";
    Leases "leases" &[Cache], SWITCH, ANY, 0, Policy [],
        "Whether the cache rejects a fill if the key was deleted or written since the miss.";
    StaleWhileRevalidate "stale-while-revalidate" &[Cdn], Unit::Duration, (0, 3_600 * S), 0, Policy [Postpones],
        "How long an expired response is still served while a new one is fetched.";
    StaleIfError "stale-if-error" &[Cdn], Unit::Duration, (0, 3_600 * S), 0, Policy [Postpones],
        "How long an expired response is still served if the fetch fails.";
    Replication "replication" &[Database], Unit::Choice(&["async", "sync"]), ANY, 0,
        Policy [GivesUp("An acknowledged write can be lost if the primary fails.")],
        "Whether the primary acknowledges a write at once, or waits for its replicas.";
    Lag "lag" &[Database], Unit::Duration, (0, 600 * S), 50 * MS, Condition [Waits],
        "How long a write waits at the primary before it is sent to asynchronous replicas.";
    Failover "failover" &[Database], SWITCH, ANY, 0, Policy [],
        "Whether a monitor promotes a replica when the primary is silent.";
    FailoverAfter "failover-after" &[Database], Unit::Duration, (10 * MS, 600 * S), S, Policy [Waits],
        "How long the primary or a replica must be silent before it is taken for dead.";
    Durable "durable" &[Queue], SWITCH, ANY, 1,
        Policy [GivesUp("{} loses its messages if it crashes.")],
        "Whether messages are on disk before the queue acknowledges them.";
    RedeliverAfter "redeliver-after" &[Queue], Unit::Duration, (MS, 3_600 * S), 2 * S, Policy [Postpones, Waits],
        "The visibility timeout: a message that no worker has acknowledged after this time is delivered again.";
    MaxDeliveries "max-deliveries" &[Queue], Unit::Count, (0, 1_000), 0, Policy [],
        "A message goes to the dead-letter queue after this many deliveries.";
    Idempotency "idempotency" &[ThirdParty, Database], SWITCH, ANY, 0, Policy [],
        "Whether calls carry an idempotency key, so that a repeated call has no second effect.";
    Region "region" PLACED, Unit::Region, ANY, 0, Work [],
        "The region that the part is in.";
    ReplicaRegion "replica-region" &[Database], Unit::Region, ANY, 0, Premise [],
        "The region that the replicas are in, if it is not the primary's.";
    Latency "latency" &[Region], Unit::Duration, (0, 10 * S), 40 * MS, Condition [],
        "The extra delay of a message to or from another region. If the two regions have \
         different values, the larger applies.";
    Slowdown "slowdown" SLOWED, Unit::Count, (1, 1_000), 1, Condition [],
        "All work takes this many times as long. Work that is shorter than 500us is treated as \
         500us. An `at` line can name a single instance.";
    Copies "copies" &[Cache, Queue], Unit::Count, (1, 5), 1, Machines [],
        "On how many machines each shard of a cache, or a queue, is replicated.";
    Poison "poison" &[Worker], Unit::Share, (0, 100 * PERCENT), 0, Condition [],
        "The share of messages that the worker fails each time that it gets them.";
    Price "price" PRICED, Unit::Count, (0, 1_000_000), 50, Work [],
        "What one instance, shard or replica costs, in any currency.";

    Timeout "timeout" CALLERS, Unit::Duration, (MS, 600 * S), S, Policy [Postpones, Waits],
        "How long the caller waits for the reply to one attempt.";
    Attempts "attempts" CALLERS, Unit::Count, (1, 10), 1, Policy [],
        "The most attempts at one call, including the first.";
    Backoff "backoff" CALLERS, Unit::Duration, (0, 60 * S), 50 * MS, Policy [],
        "The base of the pause before a retry. Each failure doubles it, including the first: \
         with 50ms, the pauses before jitter are 100ms, 200ms and so on.";
    BackoffCap "backoff-cap" CALLERS, Unit::Duration, (0, 600 * S), 2 * S, Policy [Waits],
        "The longest pause before a retry.";
    Jitter "jitter" CALLERS, Unit::Choice(&["full", "equal", "decorrelated", "none"]), ANY, 0, Policy [],
        "Which part of that pause is random.";
    RetryBudget "retry-budget" CALLERS, SWITCH, ANY, 0, Policy [],
        "Whether the caller stops retrying while many of its attempts fail.";
    HedgeAfter "hedge-after" CALLERS, Unit::Duration, (0, 60 * S), 0, Policy [],
        "The caller sends a second attempt if the first has no reply after this time.";
    Deadline "deadline" CALLERS, SWITCH, ANY, 0, Policy [],
        "Whether the timeout travels with the request, so that no part starts work on a request \
         whose caller has timed out.";
    Breaker "breaker" CALLERS, SWITCH, ANY, 0, Policy [],
        "Whether a circuit breaker stops the calls once half of the last 20 have failed.";
    BreakerWait "breaker-wait" CALLERS, Unit::Duration, (MS, 600 * S), 2 * S, Policy [],
        "How long an open breaker waits before it tries again.";
    Bulkhead "bulkhead" CALLERS, Unit::Count, (0, 100_000), 0, Policy [],
        "The most calls that one instance has open at once. Further calls fail immediately.";
    Combine "combine-reads" CALLERS, SWITCH, ANY, 0,
        Policy [Caveat("Requests for the same key share one answer, which can be older than they are.")],
        "Whether equal reads that overlap share one call.";
    Required "required" CALLERS, SWITCH, ANY, 1,
        Premise [GivesUp("Requests succeed without what {} does for them.")],
        "Whether the request fails if the call does. Otherwise it goes on without the result.";
    Policy "policy" CALLERS, Unit::Choice(&["round-robin", "random", "least-outstanding", "two-choices"]), ANY, 0, Policy [],
        "How the caller picks an instance or a replica.";
    HealthCheck "health-check" CALLERS, Unit::Duration, (0, 600 * S), 0, Policy [],
        "How often the caller probes each instance or replica.";
    UnhealthyAfter "unhealthy-after" CALLERS, Unit::Count, (1, 100), 2, Policy [],
        "An instance gets no calls once it has missed this many probes in a row.";

    // Digests include a setting's position, so new settings go last.
    CrashAt "crash-at" PRICED, Unit::Count, (0, 1_000_000), 0, MachineSize [],
        "An instance that holds this many requests, in service or waiting, runs out of memory and crashes. It restarts after its start-up time.";
}

impl Setting {
    /// The setting with this word.
    pub fn named(word: &str) -> Option<Setting> {
        Setting::ALL.iter().copied().find(|setting| setting.word() == word)
    }

    /// Its word in a `set` line.
    pub const fn word(self) -> &'static str {
        ROWS[self as usize].word
    }

    /// What it means.
    pub const fn about(self) -> &'static str {
        ROWS[self as usize].about
    }

    /// What it describes.
    #[doc(hidden)]
    pub const fn nature(self) -> Nature {
        ROWS[self as usize].nature
    }

    /// What it does that a run may not show.
    #[doc(hidden)]
    pub const fn side_effects(self) -> &'static [SideEffect] {
        ROWS[self as usize].side_effects
    }

    /// How its value is written.
    pub const fn unit(self) -> Unit {
        ROWS[self as usize].unit
    }

    /// Its smallest and its largest value. Where the smallest is 0, that can be written `off`.
    pub const fn range(self) -> (u64, u64) {
        match self.unit() {
            Unit::Choice(words) => (0, words.len() as u64 - 1),
            _ => ROWS[self as usize].range,
        }
    }

    /// Whether a part of this kind has it. A caller has the settings of its calls.
    pub fn applies_to(self, kind: PartKind) -> bool {
        ROWS[self as usize].kinds.contains(&kind)
    }

    /// Whether it is a setting of calls, as in `set app->db timeout 200ms`.
    pub const fn is_of_calls(self) -> bool {
        self as usize >= Setting::Timeout as usize
            && self as usize <= Setting::UnhealthyAfter as usize
    }

    /// Whether an `at` line can change it. The others decide which nodes there are, and where.
    pub const fn is_live(self) -> bool {
        use Setting as It;
        !matches!(
            self,
            It::Shards
                | It::Replicas
                | It::MaxInstances
                | It::Failover
                | It::FailoverAfter
                | It::Replication
                | It::Durable
                | It::Load
                | It::Region
                | It::ReplicaRegion
                | It::Latency
                | It::Copies
                | It::Price
        )
    }

    /// Its value for a part of this kind that has no `set` line for it.
    pub const fn default_for(self, kind: PartKind) -> u64 {
        match (self, kind) {
            (Setting::Workers, Users | Balancer | Cdn) => 100_000,
            (Setting::Workers, ThirdParty) => 1_000,
            (Setting::Workers, Database | Worker) => 8,
            (Setting::Time, Users | Balancer | Cdn | Cache | Queue) => 0,
            (Setting::Time, Database) => 10 * MS,
            (Setting::Time, Worker) => 20 * MS,
            (Setting::Time, ThirdParty) => 100 * MS,
            (Setting::Size, Queue) => 100_000,
            (Setting::Price, Users | ThirdParty | Region) => 0,
            (Setting::Price, Balancer | Cdn) => 25,
            (Setting::Price, Database) => 200,
            (Setting::Ttl, Cdn) => 10 * S,
            (Setting::Timeout, Users) => 2 * S,
            (Setting::HealthCheck, Balancer) => 500 * MS,
            _ => ROWS[self as usize].default,
        }
    }

    /// Its value for a call that has no `set` line for it. A cache is quick, and optional.
    pub const fn default_for_call(self, caller: PartKind, callee: PartKind) -> u64 {
        match (self, caller, callee) {
            (Setting::Required, Users, _) => 1,
            (Setting::Required, _, Cache) => 0,
            (Setting::Timeout, _, Cache) => 100 * MS,
            _ => self.default_for(caller),
        }
    }
}
