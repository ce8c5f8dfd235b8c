//! The usual remedies for each kind of harm to speed and availability.

use crate::design::Setting::*;
use crate::design::answers::SECOND_US;
use crate::design::answers::change::Change;
use crate::design::answers::trial::Observation;
use crate::design::answers::why::suspects::{Harm, Suspect, reads_replicas};
use crate::design::edit::DesignEdit;
use crate::design::{Design, Metric, Nature, PartId, PartKind, Setting, SideEffect, Subject, Verb};
use crate::diagram::duration_text;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

#[derive(Clone, Debug)]
pub struct Proposal {
    pub title: String,
    pub change: Change,
    /// A drawback that no measurement shows.
    pub caveat: Option<String>,
    /// A smaller change of the same kind. If that is enough, this one is not shown.
    pub smaller: Option<Change>,
}

/// The kind of a drawback that no measurement shows.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Price {
    /// It does not affect the remedy's rank.
    Slight,
    Money,
    /// The system does or guarantees less.
    Function,
}

impl Proposal {
    pub fn new(title: String, change: Change) -> Proposal {
        Proposal { title, change, caveat: None, smaller: None }
    }

    /// What it takes or gives up that no measurement shows.
    pub fn hidden_price(&self, design: &Design) -> Option<(String, Price)> {
        self.change.edits.iter().find_map(|edit| {
            let DesignEdit::Set { part, to, setting, value } = edit else { return None };
            let (id, setting) = (design.part_named(part)?, Setting::named(setting)?);
            if setting.nature() == Nature::MachineSize
                && !(1..=design.parts[id].get(setting)).contains(value)
            {
                return Some(("That takes larger machines.".into(), Price::Money));
            }
            let name = to.as_ref().unwrap_or(part);
            let is_cache = design.parts[design.part_named(name)?].kind == PartKind::Cache;
            setting.side_effects().iter().find_map(|effect| match effect {
                SideEffect::GivesUp(words) if *value == 0 && !is_cache => {
                    Some((words.replace("{}", name), Price::Function))
                }
                SideEffect::Caveat(words) if *value > 0 => Some(((*words).into(), Price::Slight)),
                _ => None,
            })
        })
    }

    /// Whether it only adds to a change that already cures the problem.
    pub fn is_needless_beside(&self, cure: &Change, is_no_worse: bool) -> bool {
        self.smaller.as_ref() == Some(cure)
            || is_no_worse && cure.edits.iter().all(|it| self.change.edits.contains(it))
    }
}

/// Whether a request could do without this call. Without its database or the next hop of its
/// path, it has no answer.
fn is_extra(design: &Design, from: PartId, to: PartId) -> bool {
    let is_hop = |it| design.next_hop(from, it).is_some_and(|it| it.target == Some(to));
    let kind = design.parts[to].kind;
    kind != PartKind::Database
        && Verb::usual_for(kind).is_some()
        && !(0..design.types.len()).any(is_hop)
}

struct Table<'a> {
    design: &'a Design,
    seen: &'a Observation,
    proposals: Vec<Proposal>,
}

/// The remedies of each cause, taking turns so that a limit on their number leaves some for each.
pub fn proposals<'a>(
    design: &Design,
    seen: &Observation,
    causes: impl Iterator<Item = &'a Suspect>,
) -> Vec<Proposal> {
    let mut all: Vec<(usize, Proposal)> = Vec::new();
    for cause in causes {
        let mut table = Table { design, seen, proposals: Vec::new() };
        table.add_for(cause);
        table.proposals.retain(|it| !it.change.edits.is_empty());
        all.extend(table.proposals.into_iter().enumerate());
    }
    all.sort_by_key(|it| it.0);
    all.into_iter().map(|it| it.1).collect()
}

/// A round number of milliseconds that is at least this time.
fn rounded_up(time_us: u64) -> u64 {
    let steps = (3..9).flat_map(|power| [1, 2, 5].map(|it| it * 10u64.pow(power)));
    { steps }.find(|it| *it >= time_us).unwrap_or(600 * SECOND_US)
}

impl Table<'_> {
    fn name(&self, part: PartId) -> &str {
        &self.design.parts[part].name
    }

    fn callers(&self, part: PartId) -> Vec<PartId> {
        let calls = self.design.calls().into_iter().filter(|it| it.to == part).map(|it| it.from);
        calls.filter(|it| Timeout.applies_to(self.design.parts[*it].kind)).collect()
    }

    /// Leaves out the settings that already have their value.
    fn of_part(&self, part: PartId, values: &[(Setting, u64)]) -> Change {
        let new = values.iter().filter(|(setting, value)| {
            self.design.parts[part].get(*setting) != (*value).min(setting.range().1)
        });
        new.fold(Change::default(), |change, &(setting, value)| {
            change.set(self.design, part, None, setting, value)
        })
    }

    fn of_calls(&self, callers: &[PartId], to: PartId, values: &[(Setting, u64)]) -> Change {
        let all = callers.iter().flat_map(|from| values.iter().map(move |it| (*from, *it)));
        let new = all.filter(|(from, (setting, value))| {
            self.design.call_setting(*from, to, *setting) != *value
        });
        new.fold(Change::default(), |change, (from, (setting, value))| {
            change.set(self.design, from, Some(to), setting, value)
        })
    }

    fn add(&mut self, title: String, change: Change) -> &mut Proposal {
        self.proposals.push_mut(Proposal::new(title, change))
    }

    fn add_for(&mut self, cause: &Suspect) {
        let servers = cause
            .parts
            .iter()
            .copied()
            .filter(|it| Workers.applies_to(self.design.parts[*it].kind));
        let servers: Vec<PartId> = servers.collect();
        match (cause.harm, &cause.parts[..]) {
            (Harm::Call, &[from, to]) if self.callers(to).contains(&from) => {
                self.retry(&[from], to);
                self.do_without(&[from], to);
            }
            (Harm::FanOut, &[from, to]) => {
                self.hedge(&[from], to, self.usual_us(&[from], to, Metric::P50))
            }
            (Harm::Distance, &[from, to]) => {
                let region = self.design.parts[from].get(Region);
                let title = format!("Move {} to the region of {}", self.name(to), self.name(from));
                self.add(title, self.of_part(to, &[(Region, region)])).caveat =
                    Some("Both then fail with that region.".into());
            }
            (Harm::Retries, callers) => {
                let calls = self.design.calls().into_iter().filter(|it| callers.contains(&it.from));
                let calls: Vec<_> = calls
                    .filter(|it| self.design.call_setting(it.from, it.to, Attempts) > 1)
                    .collect();
                for (title, setting) in [
                    ("Give the retries a budget", RetryBudget),
                    ("Add circuit breakers where calls are retried", Breaker),
                ] {
                    let changes =
                        calls.iter().map(|it| self.of_calls(&[it.from], it.to, &[(setting, 1)]));
                    self.add(title.into(), changes.fold(Change::default(), |all, it| all.and(&it)));
                }
            }
            (harm, _) => servers.into_iter().for_each(|part| self.add_for_part(harm, part)),
        }
    }

    fn add_for_part(&mut self, harm: Harm, id: PartId) {
        let (design, callers) = (self.design, self.callers(id));
        let (part, name) = (&design.parts[id], &design.parts[id].name);
        match harm {
            Harm::Outage => {
                self.add_spare(id, &callers);
                self.redeliver_sooner(id);
                self.retry(&callers, id);
                self.do_without(&callers, id);
            }
            Harm::Slowness => {
                self.do_without(&callers, id);
                self.hedge(&callers, id, self.usual_us(&callers, id, Metric::P95));
                let title = format!("Send calls to the least busy instance of {name}");
                if part.get(Instances) > 1 {
                    self.add(title, self.of_calls(&callers, id, &[(Policy, 2)]));
                }
                self.add_capacity(id);
            }
            Harm::Errors => {
                self.retry(&callers, id);
                self.do_without(&callers, id);
            }
            Harm::Quota => {
                let load = self
                    .seen
                    .focus
                    .of(name, Metric::Load)
                    .max(self.seen.whole.of(name, Metric::Load));
                let limit = (load.unwrap_or(0) * 3 / 2).next_multiple_of(10);
                if part.is_on(RateLimit) {
                    self.add(
                        format!("Raise the rate limit of {name} to {limit}/s"),
                        self.of_part(id, &[(RateLimit, limit)]),
                    );
                }
                self.combine(&callers, id);
                self.retry(&callers, id);
                self.do_without(&callers, id);
            }
            Harm::Overload => {
                self.add_capacity(id);
                self.combine(&callers, id);
                if ShedAfter.applies_to(part.kind) {
                    let wait_us = rounded_up(4 * part.get(Time).max(10_000));
                    let title = format!(
                        "Shed requests that have waited {} at {name}",
                        duration_text(wait_us)
                    );
                    self.add(title, self.of_part(id, &[(ShedAfter, wait_us)]));
                }
                if Blocking.applies_to(part.kind) {
                    self.add(
                        format!("Free the workers of {name} while they wait for calls"),
                        self.of_part(id, &[(Blocking, 0)]),
                    );
                }
            }
            Harm::Contention => {
                let change = self.of_calls(&callers, id, &[(Attempts, 4)]);
                self.add(format!("Try {name} up to 4 times"), change);
            }
            _ => {}
        }
    }

    /// A round time that is at least twice this percentile of the calls to a part, while all is well.
    fn usual_us(&self, callers: &[PartId], to: PartId, percentile: Metric) -> u64 {
        let calls = callers
            .iter()
            .flat_map(|&from| [Subject::Call(from, to), Subject::ReplicaCall(from, to)]);
        let times =
            calls.filter_map(|it| self.seen.opening.of(&self.design.subject_name(it), percentile));
        rounded_up(2 * times.fold(self.design.parts[to].get(Time).max(2_000), u64::max))
    }

    /// A timeout that leaves time for more attempts, if that is shorter than the present one.
    fn quick_timeout(&self, callers: &[PartId], to: PartId) -> u64 {
        let present = callers.iter().map(|from| self.design.call_setting(*from, to, Timeout));
        present.fold(self.usual_us(callers, to, Metric::P95), u64::min)
    }

    fn hedge(&mut self, callers: &[PartId], to: PartId, after_us: u64) {
        let title = format!("Hedge calls to {} after {}", self.name(to), duration_text(after_us));
        self.add(title, self.of_calls(callers, to, &[(HedgeAfter, after_us)]));
    }

    fn retry(&mut self, callers: &[PartId], to: PartId) {
        let timeout_us = self.quick_timeout(callers, to);
        let title = format!(
            "Try {} up to 4 times, with a timeout of {}",
            self.name(to),
            duration_text(timeout_us)
        );
        self.add(title, self.of_calls(callers, to, &[(Attempts, 4), (Timeout, timeout_us)]));
    }

    fn do_without(&mut self, callers: &[PartId], to: PartId) {
        let (design, name) = (self.design, &self.design.parts[to].name);
        let timeout_us = self.quick_timeout(callers, to);
        let title = format!(
            "Give up on {name} after {}, with a circuit breaker",
            duration_text(timeout_us)
        );
        self.add(title, self.of_calls(callers, to, &[(Timeout, timeout_us), (Breaker, 1)]));
        if design.parts[to].kind != PartKind::Cache
            && callers.iter().all(|it| is_extra(design, *it, to))
        {
            let title =
                format!("Make {name} optional, with a timeout of {}", duration_text(timeout_us));
            let change = self.of_calls(callers, to, &[(Timeout, timeout_us), (Required, 0)]);
            self.add(title, change);
        }
    }

    fn redeliver_sooner(&mut self, worker: PartId) {
        let design = self.design;
        for queue in design
            .calls()
            .into_iter()
            .filter(|it| it.to == worker && design.parts[it.from].kind == PartKind::Queue)
        {
            let after_us = self
                .usual_us(&[queue.from], worker, Metric::P95)
                .min(design.parts[queue.from].get(RedeliverAfter));
            let title = format!(
                "Deliver the messages of {} again after {}",
                self.name(queue.from),
                duration_text(after_us)
            );
            self.add(title, self.of_part(queue.from, &[(RedeliverAfter, after_us)]));
        }
    }

    fn combine(&mut self, callers: &[PartId], to: PartId) {
        if Verb::Get.applies_to(self.design.parts[to].kind) {
            self.add(
                format!("Combine equal reads of {}", self.name(to)),
                self.of_calls(callers, to, &[(Combine, 1)]),
            );
        }
    }

    /// Lets callers get around a dead machine.
    fn guarded(&self, callers: &[PartId], to: PartId) -> Change {
        let timeout_us = self.quick_timeout(callers, to);
        self.of_calls(callers, to, &[(HealthCheck, 100_000), (Attempts, 2), (Timeout, timeout_us)])
    }

    fn add_spare(&mut self, id: PartId, callers: &[PartId]) {
        let (design, part) = (self.design, &self.design.parts[id]);
        let name = &part.name;
        match part.kind {
            PartKind::Database => {
                let mut change =
                    self.of_part(id, &[(Replicas, part.get(Replicas).max(1)), (Failover, 1)]);
                if !part.is_on(Replicas) {
                    change = change.read_from(design, id, false);
                }
                let synchronous = change.clone().and(&self.of_part(id, &[(Replication, 1)]));
                if !part.has_controller() {
                    self.add(
                        format!("Fail over to a synchronous replica of {name}"),
                        synchronous,
                    )
                    .caveat = Some(format!("Writes then stop if the monitor of {name} fails."));
                    self.add(format!("Fail over to a replica of {name}"), change);
                } else if part.get(FailoverAfter) >= 400_000 {
                    let sooner_us = part.get(FailoverAfter) / 4;
                    let title = format!("Fail over after {}", duration_text(sooner_us));
                    self.add(title, self.of_part(id, &[(FailoverAfter, sooner_us)])).caveat =
                        Some("A short pause can then cause a failover.".into());
                }
            }
            PartKind::Cache | PartKind::Queue => {
                let (copies, shards) = (part.get(Copies) + 1, 4 * part.get(Shards));
                let change = self.of_part(id, &[(Copies, copies)]).and(&self.guarded(callers, id));
                self.add(
                    format!("Keep {copies} copies of {name}, with health checks and a retry"),
                    change,
                );
                if part.kind == PartKind::Cache {
                    self.add(
                        format!("Spread {name} over {shards} shards"),
                        self.of_part(id, &[(Shards, shards)]),
                    );
                }
            }
            kind if Instances.applies_to(kind) => {
                let change = self.of_part(id, &[(Instances, part.get(Instances) + 1)]);
                let more = if callers.is_empty() { "" } else { ", with health checks and a retry" };
                self.add(
                    format!("Add an instance of {name}{more}"),
                    change.and(&self.guarded(callers, id)),
                );
            }
            _ => {}
        }
    }

    fn add_capacity(&mut self, id: PartId) {
        let (design, part) = (self.design, &self.design.parts[id]);
        let name = &part.name;
        let (setting, noun) = match part.kind {
            PartKind::Database if reads_replicas(design, id) => (Replicas, "replicas"),
            PartKind::Database | PartKind::Cache => (Shards, "shards"),
            PartKind::Queue | PartKind::ThirdParty => return,
            _ => (Instances, "instances"),
        };
        let mut enlarge = |setting: Setting, factors: [u64; 2], title: &dyn Fn(u64) -> String| {
            let mut smaller = None;
            for count in factors.map(|times| times * part.get(setting)) {
                if count <= setting.range().1 {
                    let change = self.of_part(id, &[(setting, count)]);
                    let previous = smaller.replace(change.clone());
                    self.add(title(count), change).smaller = previous;
                }
            }
        };
        enlarge(setting, [2, 4], &|count| format!("Run {count} {noun} of {name}"));
        enlarge(Workers, [4, 16], &|count| format!("Give {name} {count} workers"));
    }
}
