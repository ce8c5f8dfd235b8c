//! Proposes causes from a run's measurements. Each comes with the change that would remove it.

use super::problem::Problem;
use super::triggers;
use crate::design::answers::change::Change;
use crate::design::answers::measurements::name_of;
use crate::design::answers::report::{list, value_text};
use crate::design::answers::source::{Role as LineRole, Source};
use crate::design::answers::trial::Observation;
use crate::design::{
    Changes, DataError, Design, Metric, PartId, PartKind, Setting, Stage, Subject, Unit,
};
use crate::diagram::duration_text;
use crate::language::{Action, Kind, LinkSetting};
use crate::run::measure::error_kinds::is_disagreement;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::cmp::Reverse;

/// The most suspects of each role. With the triggers, they fit into the bits of a run's ID.
const SETTINGS_MAX: usize = 7;
const PARTS_MAX: usize = 4;
/// A part may be a bottleneck from this utilisation on.
const BUSY_PPM: u64 = 800_000;

const UNLIMITED: [(Setting, u64); 2] =
    [(Setting::Workers, u64::MAX), (Setting::Connections, u64::MAX)];

/// A suspect's place in the chain, from its beginning to its end.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "kebab-case"))]
pub enum Role {
    /// A fault or a change during the run.
    Trigger,
    /// Something that the design has from the start.
    Setting,
    Bottleneck,
    /// The time that a part takes for its work.
    Time,
    Retries,
}

/// What a suspect does to its parts, which decides the remedies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Harm {
    Outage,
    Slowness,
    Errors,
    Quota,
    Overload,
    Distance,
    Misses,
    Poison,
    Contention,
    /// Its parts are the two ends of a call.
    Call,
    Retries,
    Other,
}

#[derive(Clone, Debug)]
pub struct Suspect {
    pub role: Role,
    pub harm: Harm,
    pub parts: Vec<PartId>,
    /// What it names, such as `app-2` or `app->db`.
    pub subject: String,
    /// What is the case, such as "cache crashes at 10 s".
    pub clause: String,
    /// The experiment, such as "with unlimited workers for db".
    pub experiment: String,
    pub change: Change,
}

struct Proposer<'a> {
    source: &'a Source,
    design: &'a Design,
    seen: &'a Observation,
    suspects: Vec<Suspect>,
}

/// In the order of their roles, and within a role the most suspicious first.
pub fn propose(source: &Source, seen: &Observation, problem: &Problem) -> Vec<Suspect> {
    let worst_us = problem.error.as_ref().map_or(seen.focus_us.1, |it| it.time_us);
    let mut proposer = Proposer { source, design: &source.design, seen, suspects: Vec::new() };
    match &problem.error {
        Some(error) => proposer.data_settings(error),
        None => proposer.settings(),
    }
    proposer.suspects.truncate(SETTINGS_MAX);
    if problem.error.is_none() {
        proposer.bottlenecks();
        proposer.times();
        proposer.retries();
    }
    triggers::of(source, worst_us).into_iter().chain(proposer.suspects).collect()
}

/// Whether a call leads to a database's replicas.
pub fn reads_replicas(design: &Design, database: PartId) -> bool {
    let stages = design.reached().into_iter().flat_map(|(part, it)| design.stages(part, it));
    design.parts[database].is_on(Setting::Replicas) && { stages }
        .any(|it| Stage::steps(&it).any(|it| it.is_replica && it.target == Some(database)))
}

impl Proposer<'_> {
    fn name(&self, part: PartId) -> &str {
        &self.design.parts[part].name
    }

    /// The higher of a measurement's values in the whole run and in its worst second.
    fn most(&self, subject: Subject, metric: Metric) -> u64 {
        let name = name_of(self.design, subject);
        [&self.seen.whole, &self.seen.focus]
            .iter()
            .filter_map(|it| it.of(&name, metric))
            .max()
            .unwrap_or(0)
    }

    fn of_tiers(&self, part: PartId, metric: Metric) -> u64 {
        self.most(Subject::Part(part), metric).max(self.most(Subject::Replicas(part), metric))
    }

    fn of_call(&self, from: PartId, to: PartId, metric: Metric) -> u64 {
        self.most(Subject::Call(from, to), metric)
            + self.most(Subject::ReplicaCall(from, to), metric)
    }

    /// The time that slow requests spend at or on the way to a part.
    fn spent_us(&self, is_meant: impl Fn(&str) -> bool) -> u64 {
        let all = self.seen.whole.critical_path.iter().chain(&self.seen.focus.critical_path);
        all.filter(|it| is_meant(&it.subject)).map(|it| it.time_us).sum()
    }

    /// Gives settings these values for the whole run.
    fn fixed(&self, part: PartId, to: Option<PartId>, values: &[(Setting, u64)]) -> Change {
        let is_overridden = |kind: &Kind| match kind {
            Kind::At { action: Action::ChangeDesign(it), .. }
            | Kind::When { then: Action::ChangeDesign(it), .. } => {
                it.target.part.text == self.name(part)
                    && values.iter().any(|(setting, _)| *setting == it.setting)
            }
            _ => false,
        };
        let overridden =
            self.source.numbered(LineRole::Event).filter(|(_, line)| is_overridden(&line.kind));
        let applying =
            values.iter().filter(|(setting, _)| setting.applies_to(self.design.parts[part].kind));
        let change = Change::without(overridden.map(|it| it.0));
        applying.fold(change, |change, &(setting, value)| {
            change.set(self.design, part, to, setting, value)
        })
    }

    fn add(
        &mut self,
        role: Role,
        harm: Harm,
        parts: &[PartId],
        words: [String; 2],
        change: Change,
    ) {
        let names: Vec<&str> = parts.iter().map(|it| self.name(*it)).collect();
        let ([clause, experiment], subject) = (words, names.join("->"));
        self.suspects.push(Suspect {
            role,
            harm,
            parts: parts.into(),
            subject,
            clause,
            experiment,
            change,
        });
    }

    fn add_setting(
        &mut self,
        harm: Harm,
        parts: &[PartId],
        value: (Setting, u64),
        words: [String; 2],
    ) {
        let change = self.fixed(parts[0], parts.get(1).copied(), &[value]);
        self.add(Role::Setting, harm, parts, words, change);
    }

    /// The settings by which parts fail or refuse calls.
    fn own_failures(&mut self) {
        for (id, part) in self.design.parts.iter().enumerate() {
            let name = &part.name;
            if part.is_on(Setting::Errors) {
                let share = Unit::Share.text(part.get(Setting::Errors));
                let words = [
                    format!("{name} fails {share} of its calls"),
                    format!("without the errors of {name}"),
                ];
                self.add_setting(Harm::Errors, &[id], (Setting::Errors, 0), words);
            }
            if part.is_on(Setting::Poison) {
                let share = Unit::Share.text(part.get(Setting::Poison));
                let words = [
                    format!("{name} can never process {share} of its messages"),
                    format!("without poison messages for {name}"),
                ];
                self.add_setting(Harm::Poison, &[id], (Setting::Poison, 0), words);
            }
            if part.is_on(Setting::RateLimit) && self.of_tiers(id, Metric::Refused) > 0 {
                let limit = part.get(Setting::RateLimit);
                let words = [
                    format!("{name} accepts only {limit} requests a second"),
                    format!("without the rate limit of {name}"),
                ];
                self.add_setting(Harm::Quota, &[id], (Setting::RateLimit, 0), words);
            }
        }
    }

    fn settings(&mut self) {
        let design = self.design;
        self.own_failures();
        self.distances();
        (0..design.parts.len()).for_each(|id| self.misses(id));
        self.network();
        let mut calls = design.calls();
        calls.retain(|it| Setting::Timeout.applies_to(design.parts[it.from].kind));
        self.contention();
        calls.sort_by_key(|it| Reverse(self.of_call(it.from, it.to, Metric::Errors)));
        for call in calls {
            let (ends, get) =
                ([call.from, call.to], |setting| design.call_setting(call.from, call.to, setting));
            let [from, to] = ends.map(|it| &design.parts[it].name);
            if get(Setting::Bulkhead) > 0 && self.of_call(call.from, call.to, Metric::Refused) > 0 {
                let words = [
                    format!("the bulkhead from {from} to {to} is full"),
                    format!("without the bulkhead from {from} to {to}"),
                ];
                self.add_setting(Harm::Call, &ends, (Setting::Bulkhead, 0), words);
            }
            if self.of_call(call.from, call.to, Metric::Timeouts) > 0 {
                let longer_us = 10 * get(Setting::Timeout);
                let [short, long] = [get(Setting::Timeout), longer_us].map(duration_text);
                let words = [
                    format!("calls from {from} to {to} time out after only {short}"),
                    format!("with a timeout of {long} from {from} to {to}"),
                ];
                self.add_setting(Harm::Call, &ends, (Setting::Timeout, longer_us), words);
            }
        }
    }

    /// The tables whose conditional writes get in each other's way.
    fn contention(&mut self) {
        for table in self.design.tables.iter().filter(|it| it.changes == Changes::Conditional) {
            let name = &table.name;
            let words = [
                format!("conditional writes of {name} conflict with each other"),
                format!("with atomic changes of {name}"),
            ];
            self.add(
                Role::Setting,
                Harm::Contention,
                &[table.database],
                words,
                Change::default().changes(table, Changes::Atomic),
            );
        }
    }

    /// The regions that lie between the two ends of a call, or between a primary and its replicas.
    fn distances(&mut self) {
        let design = self.design;
        let regions =
            (0..design.parts.len()).filter(|it| design.parts[*it].kind == PartKind::Region);
        let regions: Vec<PartId> =
            regions.filter(|it| design.parts[*it].is_on(Setting::Latency)).collect();
        let Some(&farthest) =
            regions.iter().max_by_key(|it| design.parts[**it].get(Setting::Latency))
        else {
            return;
        };
        let region = |part: PartId| design.parts[part].get(Setting::Region);
        let mut calls = design.calls();
        calls.retain(|it| region(it.from) != region(it.to) && region(it.from) * region(it.to) > 0);
        let name =
            |call: &crate::design::Call| design.subject_name(Subject::Call(call.from, call.to));
        let longest = calls
            .iter()
            .max_by_key(|call| self.spent_us(|it| it.trim_end_matches(" replica") == name(call)));
        let latency = duration_text(design.parts[farthest].get(Setting::Latency));
        let (parts, clause) = match longest {
            Some(it) => (
                alloc::vec![it.from, it.to],
                format!("{} and {} are in different regions", self.name(it.from), self.name(it.to)),
            ),
            None => (
                alloc::vec![farthest],
                format!("the region {} is {latency} away", self.name(farthest)),
            ),
        };
        let near = |change: Change, id: &PartId| change.set(design, *id, None, Setting::Latency, 0);
        let change = regions.iter().fold(Change::default(), near);
        self.add(
            Role::Setting,
            Harm::Distance,
            &parts,
            [clause, "with no distance between the regions".into()],
            change,
        );
    }

    fn misses(&mut self, id: PartId) {
        let part = &self.design.parts[id];
        let Some(hits) =
            self.seen.whole.of(&part.name, Metric::HitRatio).filter(|it| *it < 970_000)
        else {
            return;
        };
        let (name, hits) = (&part.name, value_text(Metric::HitRatio, hits));
        let size = part.get(Setting::Size) * part.get(Setting::Shards);
        let is_full = part.kind == PartKind::Cache
            && 10 * self.most(Subject::Part(id), Metric::Entries) >= 8 * size;
        let ttl_us = part.get(Setting::Ttl);
        if is_full {
            let words = [
                format!("{name} holds only {size} entries and answers {hits} of its reads"),
                format!("with room for every key in {name}"),
            ];
            self.add_setting(Harm::Misses, &[id], (Setting::Size, u64::MAX), words);
        }
        if 2 * ttl_us < self.source.end_us {
            let words = [
                format!("the entries of {name} expire after only {}", duration_text(ttl_us)),
                format!("with no expiry in {name}"),
            ];
            self.add_setting(Harm::Misses, &[id], (Setting::Ttl, u64::MAX), words);
        }
    }

    /// The lines that make the network or the disks bad from the start.
    fn network(&mut self) {
        let is_slow = 5 * self.spent_us(|it| it.contains("->")) > self.spent_us(|_| true);
        let source = self.source;
        for (index, line) in
            source.numbered(LineRole::Design).chain(source.numbered(LineRole::Conditions))
        {
            let (link, what) = match &line.kind {
                Kind::Network { link, setting: LinkSetting::Loss(1..) } => {
                    (link.as_ref(), "the network loses messages")
                }
                Kind::Network {
                    link,
                    setting: LinkSetting::Latency(..) | LinkSetting::Bandwidth(_),
                } if is_slow => (link.as_ref(), "the network is slow"),
                Kind::Disk(_) if is_slow => (None, "the disks are slow"),
                _ => continue,
            };
            let parts =
                link.map(|it| triggers::ends(self.design, &it.from, &it.to)).unwrap_or_default();
            let place =
                link.map(|it| format!(" from {} to {}", it.from, it.to)).unwrap_or_default();
            let words = [format!("{what}{place}"), format!("without “{}”", line.text)];
            self.add(Role::Setting, Harm::Call, &parts, words, Change::without([index]));
        }
    }

    fn bottlenecks(&mut self) {
        let design = self.design;
        let is_busy = |id: &PartId| {
            let is_crowded =
                self.of_tiers(*id, Metric::QueueLength) + self.of_tiers(*id, Metric::Refused) > 0;
            is_crowded || self.of_tiers(*id, Metric::Utilisation) >= BUSY_PPM
        };
        let servers = (0..design.parts.len())
            .filter(|it| Setting::Workers.applies_to(design.parts[*it].kind));
        let (mut busy, mut others): (Vec<PartId>, Vec<PartId>) = servers.partition(is_busy);
        busy.sort_by_key(|it| Reverse(self.of_tiers(*it, Metric::Utilisation)));
        others.extend(busy.drain(busy.len().min(PARTS_MAX)..));
        for &id in &busy {
            let [primary, replicas] = [Subject::Part(id), Subject::Replicas(id)]
                .map(|it| self.most(it, Metric::Utilisation));
            let name = design.subject_name(if replicas > primary {
                Subject::Replicas(id)
            } else {
                Subject::Part(id)
            });
            let mut unlimited = UNLIMITED.to_vec();
            let (what, limit) = match design.parts[id].kind {
                PartKind::Queue if primary < BUSY_PPM => {
                    unlimited.push((Setting::Size, u64::MAX));
                    ("is full", "room in")
                }
                PartKind::Service | PartKind::Balancer => ("runs out of workers", "workers for"),
                _ => ("is overloaded", "workers for"),
            };
            let words =
                [format!("{name} {what}"), format!("with unlimited {limit} {}", self.name(id))];
            self.add(
                Role::Bottleneck,
                Harm::Overload,
                &[id],
                words,
                self.fixed(id, None, &unlimited),
            );
        }
        // A bottleneck keeps load from the parts behind it, and they may be next.
        if !busy.is_empty() && !others.is_empty() {
            let change = others
                .iter()
                .fold(Change::default(), |all, it| all.and(&self.fixed(*it, None, &UNLIMITED)));
            let names = list(&Vec::from_iter(others.iter().map(|it| self.name(*it))));
            let who =
                if others.len() == 1 { names.clone() } else { format!("one or more of {names}") };
            let words = [
                format!("{who} cannot take the load"),
                format!("with unlimited workers for {names}"),
            ];
            self.add(Role::Bottleneck, Harm::Other, &[], words, change);
        }
    }

    fn times(&mut self) {
        let design = self.design;
        let spent_us =
            |id: PartId| self.spent_us(|it| it.trim_end_matches(" replica") == self.name(id));
        let mut slow: Vec<PartId> = (0..design.parts.len())
            .filter(|it| Setting::Time.applies_to(design.parts[*it].kind))
            .collect();
        // Users do not wait for a worker, but its queue does.
        slow.retain(|id| spent_us(*id) > 0 || self.of_tiers(*id, Metric::Utilisation) >= BUSY_PPM);
        slow.sort_by_key(|it| Reverse(spent_us(*it)));
        for id in slow.into_iter().take(PARTS_MAX) {
            let name = &design.parts[id].name;
            let mut change = self.fixed(
                id,
                None,
                &[(Setting::Time, 0), (Setting::P99, 0), (Setting::Slowdown, 1)],
            );
            let own = self
                .source
                .numbered(LineRole::Design)
                .filter(|(_, it)| it.text.starts_with(&format!("on {name} ")));
            change.lines.extend(own.map(|(index, line)| (index, without_times(&line.text))));
            let words = [format!("{name} takes too long"), format!("with no time spent in {name}")];
            self.add(Role::Time, Harm::Slowness, &[id], words, change);
        }
    }

    fn retries(&mut self) {
        let design = self.design;
        if 10 * self.most(Subject::Whole, Metric::Retries)
            <= self.most(Subject::Whole, Metric::Requests)
        {
            return;
        }
        let (mut change, mut callers) = (Change::default(), Vec::new());
        for call in design
            .calls()
            .into_iter()
            .filter(|it| design.call_setting(it.from, it.to, Setting::Attempts) > 1)
        {
            change = change.and(&self.fixed(call.from, Some(call.to), &[(Setting::Attempts, 1)]));
            callers.extend(Some(call.from).filter(|it| !callers.contains(it)));
        }
        if !callers.is_empty() {
            let words = ["retries add to the load".into(), "without retries".into()];
            self.add(Role::Retries, Harm::Retries, &callers, words, change);
        }
    }

    /// The settings that allow a data error at the parts in its history.
    fn data_settings(&mut self, error: &DataError) {
        for fix in crate::design::answers::remedies::data::fixes(self.design, error) {
            let words = [fix.flaw, format!("if you {}", fix.action)];
            self.add(Role::Setting, Harm::Other, &[fix.part], words, fix.change);
        }
        if is_disagreement(error) {
            self.own_failures();
        }
    }
}

/// An `on` line in which each `work` step takes the part's own time.
fn without_times(line: &str) -> String {
    let mut parts = line.split(" work ");
    let first = String::from(parts.next().unwrap_or_default());
    parts.fold(first, |line, rest| match rest.starts_with(|it: char| it.is_ascii_digit()) {
        true => {
            line + " work" + rest.trim_start_matches(|it: char| it.is_alphanumeric() || it == '.')
        }
        false => line + " work " + rest,
    })
}
