//! Tries a fault on each type of request, however rare that is.
//!
//! In a *probe*, users send every type equally often and at a low rate, for keys that no cache
//! has and that are never sold out. So each type goes all the way to the parts that it depends on.

use super::faults::{Fault, Schedule};
use crate::design::answers::SECOND_US;
use crate::design::answers::gauge::{Cover, Gauge};
use crate::design::answers::source::{Source, load_setting, request_rate};
use crate::design::answers::trial::{Focus, Job, Observation};
use crate::design::{Design, Metric, PartKind, Setting, Subject, TypeId};
use crate::language::{Draft, Span};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// Each machine should meet about this many requests of each type.
const REQUESTS_WANTED: u64 = 20;
const REQUESTS_MIN: u64 = 5;

/// The types that users send.
pub struct Types(Vec<(TypeId, String)>);

impl Types {
    pub fn of(design: &Design) -> Types {
        Types(design.sent_types().map(|id| (id, design.types[id].clone())).collect())
    }

    pub fn gauges(&self, design: &Design, cover: Cover) -> Vec<Gauge> {
        let both = |id| {
            [Metric::Requests, Metric::Errors]
                .map(|it| Gauge::new(design, Subject::Requests(id), it, cover))
        };
        self.0.iter().flat_map(|(id, _)| both(*id)).collect()
    }

    fn counts<'a>(&'a self, seen: &'a Observation) -> impl Iterator<Item = (&'a String, [u64; 2])> {
        let counts =
            move |position: usize| [0, 1].map(|it| seen.value(2 * position + it).unwrap_or(0));
        self.0.iter().enumerate().map(move |(position, (_, name))| (name, counts(position)))
    }

    /// The types that fail more often than chance explains.
    pub fn failing(&self, seen: &Observation, baseline: &Observation) -> Vec<String> {
        let pairs = self.counts(seen).zip(self.counts(baseline));
        let failing = pairs
            .filter(|((_, [_, errors]), (_, [_, usual]))| *errors > usual + 3 * usual.isqrt() + 1);
        failing.map(|((name, _), _)| name.clone()).collect()
    }

    /// The types that are too few or fail too often without a fault to show a difference.
    pub fn unjudged(&self, baseline: &Observation) -> Vec<String> {
        let unjudged = self
            .counts(baseline)
            .filter(|(_, [requests, errors])| *requests < REQUESTS_MIN || 3 * errors > *requests);
        unjudged.map(|(name, _)| name.clone()).collect()
    }
}

pub struct Probe {
    draft: Draft,
    schedule: Schedule,
    gauges: Vec<Gauge>,
}

impl Probe {
    pub fn new(source: &Source, steady: &Draft, main: &Schedule, types: &Types) -> Probe {
        let design = &source.design;
        let without_share = |line: &str| {
            let (head, path) = line.split_once(" -> ").filter(|_| line.starts_with("request "))?;
            Some(format!("{} -> {path}", Vec::from_iter(head.split(' ').take(3)).join(" ")))
        };
        let text = steady.to_string();
        let lines = text.lines().map(|line| without_share(line).unwrap_or_else(|| line.into()));
        let mut draft = Draft::new(&Vec::from_iter(lines).join("\n"));

        for table in &design.tables {
            let (name, database, changes) =
                (&table.name, &design.parts[table.database].name, table.changes.word());
            draft.put(format!(
                "table {name} in {database} keys 100000 initially 1000000 changes {changes}"
            ));
        }

        // Where a part has many machines, each of them meets only some of the requests.
        let spread = design.parts.iter().flat_map(|it| {
            [Setting::Shards, Setting::Instances, Setting::Replicas, Setting::Copies]
                .map(|setting| it.get(setting))
        });
        let (spread, mut slowest) = (spread.max().unwrap_or(1), u64::MAX);
        for (id, users) in
            design.parts.iter().enumerate().filter(|(_, it)| it.kind == PartKind::Users)
        {
            let routes = design.routes.iter().filter(|it| it.users == id).count() as u64;
            let usual = request_rate(users, users.get(load_setting(users)));
            let each = (usual / routes.max(1) / 10).clamp(1, spread);
            slowest = slowest.min(each);
            for setting in [Setting::Load, Setting::ThinkTime, Setting::ReadBack] {
                draft.remove(&format!("set {} {}", users.name, setting.word()));
            }
            for setting in [
                &format!("rate {}", each * routes),
                "arrivals even",
                "popularity uniform",
                "keys 100000",
            ] {
                draft.put(format!("set {} {setting}", users.name));
            }
        }
        let settled_us = 2 * SECOND_US + main.settling_us;
        let to_us = settled_us + (REQUESTS_WANTED * spread).div_ceil(slowest) * SECOND_US;
        draft.put(format!("end {}", Span(to_us + SECOND_US)));
        let schedule = Schedule { from_us: 2 * SECOND_US, to_us, ..*main };
        Probe { draft, schedule, gauges: types.gauges(design, Cover::Between(settled_us, to_us)) }
    }

    pub fn job(&self, name: &str, fault: Option<&Fault>) -> Job {
        let mut draft = self.draft.clone();
        fault.iter().flat_map(|it| it.lines(&self.schedule)).for_each(|line| draft.put(line));
        let focus = Focus::Between(self.schedule.from_us, self.schedule.to_us);
        let job = Job::new(&format!("{name}, with every type of request"), &draft, focus);
        Job { gauges: self.gauges.clone(), ..job }
    }
}
