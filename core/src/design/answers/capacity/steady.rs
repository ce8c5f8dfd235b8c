//! Decides whether a run was measured in its steady state, and how long the next warm-up is if not.

use crate::design::answers::SECOND_US;
use crate::design::answers::gauge::{Cover, Gauge};
use crate::design::answers::trial::Observation;
use crate::design::{Design, Metric, Part, PartId, PartKind, Setting, Subject};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

const WARM_UP_MAX_US: u64 = 600 * SECOND_US;
const WARM_UP_REQUESTS_MAX: u64 = 400_000;
const METRICS: [Metric; 4] =
    [Metric::Entries, Metric::HitRatio, Metric::Instances, Metric::Utilisation];

/// What a design can take a long time over.
pub struct Steadiness {
    design: Design,
    /// The caches, CDNs and parts with an autoscaler.
    watched: Vec<PartId>,
    /// The requests a second that the smallest database can serve.
    least_capacity: u64,
}

fn holds_entries(part: &Part) -> bool {
    Setting::Ttl.applies_to(part.kind)
}

impl Steadiness {
    pub fn new(design: &Design) -> Steadiness {
        let is_slow = |it: &Part| holds_entries(it) || it.is_on(Setting::MaxInstances);
        let watched = (0..design.parts.len()).filter(|it| is_slow(&design.parts[*it])).collect();
        let stores = design
            .parts
            .iter()
            .filter(|it| matches!(it.kind, PartKind::Database | PartKind::Service));
        let capacity = |it: &Part| {
            it.get(Setting::Workers)
                * it.get(Setting::Shards)
                * it.get(Setting::Instances)
                * SECOND_US
                / it.get(Setting::Time).max(1)
        };
        let least_capacity = stores.map(capacity).min().unwrap_or(u64::MAX);
        Steadiness { design: design.clone(), watched, least_capacity }
    }

    /// Each watched part's metrics at the start of the measured time, and in its second half. The start
    /// is short, because a cache can fill within the first half of a long run.
    pub fn gauges(&self, from_us: u64, start_us: u64, to_us: u64) -> Vec<Gauge> {
        let spans = [
            Cover::Between(from_us, from_us + start_us),
            Cover::Between(from_us.midpoint(to_us), to_us),
        ];
        let all = self.watched.iter().flat_map(|id| METRICS.map(|metric| (*id, metric)));
        all.flat_map(|(id, metric)| {
            spans.map(|it| Gauge::new(&self.design, Subject::Part(id), metric, it))
        })
        .collect()
    }

    /// A warm-up four times as long, or as long as a time to live, unless that is beyond the limits.
    pub fn longer(&self, warm_up_us: u64, rate: u64) -> Option<u64> {
        let lives = self
            .design
            .parts
            .iter()
            .filter(|it| holds_entries(it))
            .map(|it| it.get(Setting::Ttl).next_multiple_of(SECOND_US));
        let longer_us = lives
            .filter(|it| *it > 3 * warm_up_us / 2)
            .fold(4 * warm_up_us.max(2 * SECOND_US), u64::min);
        (longer_us <= WARM_UP_MAX_US && longer_us / SECOND_US * rate <= WARM_UP_REQUESTS_MAX)
            .then_some(longer_us)
    }

    /// What had not settled, as a clause.
    pub fn unsettled(&self, seen: &Observation, warm_up_us: u64, passes: bool) -> Option<String> {
        self.watched.iter().enumerate().find_map(|(position, id)| {
            let spans = |index: usize| {
                [0, 1].map(|span| {
                    seen.value(2 * (position * METRICS.len() + index) + span).unwrap_or(0)
                })
            };
            let [entries, hits, instances, busy] = core::array::from_fn(spans);
            let part = &self.design.parts[*id];
            let what = if holds_entries(part) {
                self.cache_state(part, entries, hits[1], warm_up_us, passes)
            } else {
                let is_starting = warm_up_us < 3 * (part.get(Setting::StartUp) + 2 * SECOND_US)
                    && instances[1] < part.get(Setting::MaxInstances)
                    && busy[1] > part.get(Setting::TargetUtilisation) + 100_000;
                (is_starting || instances[1] > instances[0] * 11 / 10)
                    .then_some("was still scaling out")
            };
            Some(format!("{} {}", part.name, what?))
        })
    }

    fn cache_state(
        &self,
        part: &Part,
        entries: [u64; 2],
        hits: u64,
        warm_up_us: u64,
        passes: bool,
    ) -> Option<&'static str> {
        let ttl_us = part.get(Setting::Ttl);
        let room = part.get(Setting::Size) * part.get(Setting::Shards);
        let [was_full, is_full] =
            entries.map(|count| part.kind == PartKind::Cache && 100 * count >= 99 * room);
        // An overload can keep a cold cache from filling at all.
        let is_filling =
            !was_full && (100 * entries[1] > 101 * entries[0] || !passes && hits < 500_000);
        let expiries_matter =
            !is_full && entries[1] * SECOND_US / ttl_us > self.least_capacity / 20;
        match () {
            _ if warm_up_us >= ttl_us => None,
            _ if is_filling => Some("was still filling"),
            _ => (passes && expiries_matter).then_some("had not expired any entries yet"),
        }
    }
}
