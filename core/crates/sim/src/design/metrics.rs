//! What can be measured in a run of a design, of what, and over which time.

use super::{PartId, TypeId, Unit};

/// What a measurement is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum Subject {
    /// The whole system, as its users see it.
    Whole,
    /// A part, as in `app`. For a database, these are its primaries.
    Part(PartId),
    /// A database's replicas, as in `db replica`.
    Replicas(PartId),
    /// The attempts of one part to call another, as in `app->db`, except those to replicas.
    Call(PartId, PartId),
    /// The attempts to call a database's replicas, as in `app->db replica`.
    ReplicaCall(PartId, PartId),
    /// The users' requests of one type, as in `checkout`.
    Requests(TypeId),
}

/// The time that a measurement covers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Period {
    /// From the end of the warm-up until now.
    Run,
    /// The second before the latest sample, written `recent`.
    Recent,
    /// From one time to another, in microseconds. Both are rounded down to a
    /// [sample](crate::measure::SAMPLE_US).
    Between(u64, u64),
}

macro_rules! metrics {
    ($($variant:ident $word:literal $unit:ident $about:literal,)*) => {
        /// A quantity that is measured, as in `expect app utilisation < 80%`.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[non_exhaustive]
        pub enum Metric {
            $(#[doc = $about] $variant,)*
        }

        impl Metric {
            /// All metrics.
            pub const ALL: &[Metric] = &[$(Metric::$variant),*];

            /// Its name in scenarios and reports.
            pub const fn word(self) -> &'static str {
                [$($word),*][self as usize]
            }

            /// How its values are written.
            pub const fn unit(self) -> Unit {
                [$(Unit::$unit),*][self as usize]
            }

            /// What it means, in one sentence.
            pub const fn about(self) -> &'static str {
                [$($about),*][self as usize]
            }
        }
    };
}

metrics! {
    Requests "requests" Count "How many requests arrived, or how many attempts a call made.",
    Load "load" Rate "The same per second.",
    Throughput "throughput" Rate "How many succeeded per second.",
    Errors "errors" Count "How many failed, were refused or timed out.",
    ErrorRate "error-rate" Share "Their share of all that ended.",
    Availability "availability" Share "The share that succeeded.",
    Refused "refused" Count "How many a full queue, a limit, a breaker or a bulkhead turned away.",
    Timeouts "timeouts" Count "How many had no reply in time.",
    Retries "retries" Count "How many were retries, hedges or redeliveries.",
    MeanLatency "mean-latency" Duration "The mean time until one succeeded, failed or timed out.",
    P50 "p50" Duration "The median of that time.",
    P95 "p95" Duration "Its 95th percentile.",
    P99 "p99" Duration "Its 99th percentile.",
    Utilisation "utilisation" Share "The share of a part's workers that were busy.",
    QueueLength "queue-length" Count "How many requests or messages waited, on average.",
    MaxQueueLength "max-queue-length" Count "The most that waited at once.",
    HitRatio "hit-ratio" Share "The share of reads that a cache or CDN answered itself.",
    Lag "lag" Duration "The longest time that a write took to show at a replica, or that a message waited in a queue.",
    StaleReads "stale-reads" Count "How many answers lacked a write that a user had been told of before the request began.",
    DeadLetters "dead-letters" Count "How many messages went to the dead-letter queue.",
    Effects "effects" Count "How many effects a third party carried out.",
    Instances "instances" Count "The most instances, shards and replicas in use at once, running or not.",
    Entries "entries" Count "How many entries a cache or CDN held, on average.",
    P999 "p99.9" Duration "The 99.9th percentile of the time until a request ended.",
    Cost "cost" Count "The price of the most instances, shards and replicas in use at once.",
    Sales "sales" Count "How many requests succeeded in taking an item, such as a seat, from the stock in a table.",
    Oversold "oversold" Count "How many of those went beyond the stock.",
    LostUpdates "lost-updates" Count "How many changes of a count were overwritten.",
    Incomplete "incomplete" Count "How many requests ended with only some of their writes, effects and messages.",
}

impl Metric {
    /// The metric with this name.
    pub fn named(word: &str) -> Option<Metric> {
        Metric::ALL.iter().copied().find(|metric| metric.word() == word)
    }
}

impl super::Design {
    /// Whether a subject has this metric at all.
    pub fn measures(&self, subject: Subject, metric: Metric) -> bool {
        use super::PartKind::*;
        let kind = match subject {
            Subject::Part(part) | Subject::Replicas(part) => Some(self.parts[part].kind),
            _ => None,
        };
        let is_whole = subject == Subject::Whole;
        let is_server = kind.is_some_and(|kind| kind != Users);
        match metric {
            _ if kind == Some(Region) => false,
            Metric::Utilisation => is_server,
            Metric::QueueLength | Metric::MaxQueueLength | Metric::Instances => {
                is_whole || is_server
            }
            Metric::HitRatio | Metric::Entries => matches!(kind, Some(Cache | Cdn)),
            Metric::Lag => matches!(kind, Some(Database | Queue)),
            Metric::StaleReads => {
                matches!(subject, Subject::Whole | Subject::Requests(_))
                    || matches!(kind, Some(Users | Cache | Cdn | Database))
            }
            Metric::DeadLetters => is_whole || kind == Some(Queue),
            Metric::Effects => is_whole || kind == Some(ThirdParty),
            Metric::Cost => is_whole || is_server,
            Metric::Sales | Metric::Oversold | Metric::LostUpdates | Metric::Incomplete => is_whole,
            _ => true,
        }
    }
}

/// What a line such as `expect app p99 < 300ms` asks of a measurement.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Threshold {
    /// What is measured.
    pub subject: Subject,
    /// The quantity.
    pub metric: Metric,
    /// The time that the measurement covers.
    pub period: Period,
    /// `<`, `<=`, `=`, `!=`, `>=` or `>`.
    pub operator: &'static str,
    /// The value on the right, in the metric's unit.
    pub value: u64,
}

impl Threshold {
    /// Whether a measured value meets it.
    pub fn is_met_by(&self, measured: u64) -> bool {
        match self.operator {
            "<" => measured < self.value,
            "<=" => measured <= self.value,
            "=" => measured == self.value,
            "!=" => measured != self.value,
            ">=" => measured >= self.value,
            _ => measured > self.value,
        }
    }
}
