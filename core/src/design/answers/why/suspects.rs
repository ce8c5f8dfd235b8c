//! Gathers the possible causes of a problem. Each comes with the change that would remove it.
//!
//! | Suspects | The experiment |
//! |---|---|
//! | Each fault or change during the run | Leaves it out |
//! | What the design has to live with: errors, poison messages, lag, a third party's limits, distance, a bad link | Takes it away, or reduces it |
//! | For a data error, each missing safeguard | Adds it |
//! | Each setting that the author wrote | Removes its line, or goes beyond the default |
//! | A step with `times`, or one that is repeated | Makes a single call instead |
//! | The order of a part's steps | Runs a step first or last, swaps it with its fallback, or makes three or more calls to one part in parallel |
//! | The other settings of the parts that are in trouble | Tries a fifth and ten times the value, each other choice, or a usual value for a safeguard that is off |
//! | Machines and workers, and last the load and the time of work | The same, with three times the machines. These are not tried for a data error, which they only make rarer |
//! | Up to four parts that are 80% busy or have requests waiting | Gives the part unlimited workers |
//! | The four parts that take most of the slow requests' time | Takes that time away |
//! | Retries, if there are more than one in ten requests | Allows one attempt |

use super::evidence::{BUSY_PPM, Evidence, without_replicas};
use super::problem::Problem;
use super::{orders, repeats, settings, triggers};
use crate::design::answers::change::Change;
use crate::design::answers::measurements::subject_named;
use crate::design::answers::remedies::data::fixes;
use crate::design::answers::report::list;
use crate::design::answers::source::{Role as LineRole, Source};
use crate::design::answers::trial::Observation;
use crate::design::edit::{DesignEdit, StepChange};
use crate::design::{Call, Changes, Design, Metric, PartId, PartKind, Setting, Stage, Subject};
use crate::diagram::duration_text;
use crate::language::{Action, Kind, LinkSetting};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::cmp::Reverse;

/// The most suspects in a round.
pub const ROUND_MAX: usize = 48;
/// The most parts that are tried alone as the bottleneck, and as too slow.
const PARTS_MAX: usize = 4;

/// The suspects that are tried together, and of which the likeliest are named.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Round {
    Triggers,
    /// What the design has to live with from the start, such as errors or a lossy link.
    Conditions,
    /// What the design lacks to keep its data right.
    Safeguards,
    /// What its author chose instead of a default.
    Written,
    /// Any other choice that costs nothing.
    Others,
    /// The number and size of its machines.
    Capacity,
    /// The load, and the time that work takes.
    Workload,
    Bottlenecks,
    Times,
    Retries,
}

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
    Contention,
    /// Its parts are the two ends of a call.
    Call,
    /// The same, if a request makes many such calls and waits for the slowest.
    FanOut,
    Retries,
    Other,
}

#[derive(Clone, Debug)]
pub struct Suspect {
    pub round: Round,
    pub harm: Harm,
    pub parts: Vec<PartId>,
    /// What it names, such as `app-2` or `app->db`.
    pub subject: String,
    /// What is the case, such as "cache crashes".
    pub clause: String,
    /// Whether the clause calls an amount too high or too low, which it may be only in some circumstances.
    pub is_amount: bool,
    /// If it is a trigger that changes one of the design's own choices, such as a timeout, that setting.
    pub reconfigured: Option<Setting>,
    /// Whether it is a setting that its author has left alone.
    pub is_default: bool,
    /// When it happens, if it is a trigger with a time.
    pub time_us: Option<u64>,
    /// The experiment, such as "with unlimited workers for db".
    pub experiment: String,
    pub change: Change,
    pub setting: Option<Setting>,
    /// Of two that both cure a problem, the one with more is named first.
    pub suspicion: u32,
    /// The change's title as a remedy, if the design's author is free to make it.
    pub remedy: Option<String>,
    /// What that remedy takes for granted.
    pub caveat: Option<String>,
}

impl Suspect {
    pub fn new(
        design: &Design,
        round: Round,
        parts: &[PartId],
        [clause, experiment]: [String; 2],
        change: Change,
    ) -> Suspect {
        Suspect {
            round,
            harm: Harm::Other,
            parts: parts.into(),
            subject: Vec::from_iter(parts.iter().map(|it| &*design.parts[*it].name)).join("->"),
            clause,
            is_amount: false,
            reconfigured: None,
            is_default: false,
            time_us: None,
            experiment,
            change,
            setting: None,
            suspicion: 5,
            remedy: None,
            caveat: None,
        }
    }

    /// Its clause with its time, such as "cache crashes at 10 s".
    pub fn statement(&self) -> String {
        let when = self.time_us.map(|us| format!(" at {}", duration_text(us)));
        format!("{}{}", self.clause, when.unwrap_or_default())
    }

    pub fn role(&self) -> Role {
        match self.round {
            Round::Triggers => Role::Trigger,
            Round::Bottlenecks => Role::Bottleneck,
            Round::Times => Role::Time,
            Round::Workload if self.setting == Some(Setting::Time) => Role::Time,
            Round::Retries => Role::Retries,
            _ => Role::Setting,
        }
    }

    /// Whether both change the same thing, so that they are neither named nor tried together.
    pub fn overlaps(&self, other: &Suspect) -> bool {
        // Switching a safeguard off also takes away its badly chosen value.
        let safeguard = |it: &Suspect| match it.setting? {
            Setting::BreakerWait => Some(Setting::Breaker),
            Setting::FailoverAfter => Some(Setting::Failover),
            setting => Some(setting),
        };
        let is_same = safeguard(self).is_some() && safeguard(self) == safeguard(other);
        let have_steps = self.change.has_steps() && other.change.has_steps();
        self.parts == other.parts && is_same
            || self.parts.first() == other.parts.first() && have_steps
    }

    pub fn is_reconfiguration(&self) -> bool {
        self.reconfigured.is_some()
    }

    /// Whether it gives a setting another value during the run, whatever this change makes it at first.
    pub fn overrides(&self, change: &Change) -> bool {
        change.edits.iter().any(|edit| {
            let DesignEdit::Set { part, to, setting, .. } = edit else { return false };
            let subject = to.as_ref().map_or(part.clone(), |to| format!("{part}->{to}"));
            subject == self.subject && self.reconfigured.is_some_and(|it| it.word() == setting)
        })
    }
}

struct Proposer<'a> {
    source: &'a Source,
    design: &'a Design,
    evidence: Evidence<'a>,
    suspects: Vec<Suspect>,
}

/// In the order of their rounds, and within a round the most suspicious first.
pub fn propose(source: &Source, seen: &Observation, problem: &Problem) -> Vec<Suspect> {
    let (design, suspects) = (&source.design, triggers::of(source, problem.time_us(seen)));
    let mut involved = Vec::from_iter(suspects.iter().flat_map(|it| it.parts.clone()));
    involved.extend(problem.error.iter().flat_map(|it| &it.parts));
    let mut proposer =
        Proposer { source, design, evidence: Evidence::new(design, seen, problem), suspects };
    let mut settings = settings::of(source, &proposer.evidence, &involved);
    proposer.network();
    if let Some(error) = &problem.error {
        for fix in fixes(design, error) {
            let same = settings.iter().position(|it| it.change == fix.change);
            let words = [fix.flaw, format!("if you {}", fix.action)];
            proposer.add(Round::Safeguards, Harm::Other, &[fix.part], words, fix.change).setting =
                same.and_then(|it| settings.remove(it).setting);
        }
        // Less load or more machines only make a race rarer.
        settings.retain(|it| it.round < Round::Capacity || it.setting == Some(Setting::Copies));
        settings.extend(orders::of(design, Round::Written));
    } else {
        proposer.distances();
        proposer.contention();
        proposer.bottlenecks(problem);
        proposer.times();
        proposer.retries();
        settings.extend(orders::of(design, Round::Others));
        settings.extend(repeats::of(design));
    }
    settings.sort_by_key(|it| Reverse(it.suspicion));
    let mut all = [proposer.suspects, settings].concat();
    all.sort_by_key(|it| it.round);
    let rounds = all.chunk_by(|one, next| one.round == next.round);
    rounds.flat_map(|it| it.iter().take(ROUND_MAX)).cloned().collect()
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
        round: Round,
        harm: Harm,
        parts: &[PartId],
        words: [String; 2],
        change: Change,
    ) -> &mut Suspect {
        let suspect = Suspect::new(self.design, round, parts, words, change);
        self.suspects.push_mut(Suspect { harm, ..suspect })
    }

    /// The tables whose conditional writes get in each other's way.
    fn contention(&mut self) {
        for table in self.design.tables.iter().filter(|it| it.changes == Changes::Conditional) {
            let name = &table.name;
            let words = [
                format!("conditional writes of {name} conflict with each other"),
                format!("with atomic changes of {name}"),
            ];
            let change = Change::default().changes(table, Changes::Atomic);
            self.add(Round::Written, Harm::Contention, &[table.database], words, change).remedy =
                Some(format!("Change {name} atomically"));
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
        let spent_us =
            |call: &&Call| self.evidence.spent_us(|it| it == Subject::Call(call.from, call.to));
        let longest = calls.iter().max_by_key(spent_us);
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
            Round::Conditions,
            Harm::Distance,
            &parts,
            [clause, "with no distance between the regions".into()],
            change,
        )
        .setting = Some(Setting::Latency);
    }

    /// The lines that make the network or the disks bad from the start.
    fn network(&mut self) {
        let is_slow = 5 * self.evidence.spent_us(|it| matches!(it, Subject::Call(..)))
            > self.evidence.spent_us(|_| true);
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
                Kind::Network { link, setting: LinkSetting::Duplicate(1..) } => {
                    (link.as_ref(), "the network duplicates messages")
                }
                Kind::Disk(_) => (None, "the disks are slow"),
                _ => continue,
            };
            let parts =
                link.map(|it| triggers::ends(self.design, &it.from, &it.to)).unwrap_or_default();
            let place =
                link.map(|it| format!(" from {} to {}", it.from, it.to)).unwrap_or_default();
            let words = [format!("{what}{place}"), format!("without “{}”", line.text)];
            self.add(Round::Conditions, Harm::Call, &parts, words, Change::without([index]));
        }
    }

    fn bottlenecks(&mut self, problem: &Problem) {
        const UNLIMITED: [(Setting, u64); 1] = [(Setting::Workers, u64::MAX)];
        let (design, seen) = (self.design, self.evidence.seen);
        let is_busy = |id: &PartId| self.evidence.is_crowded(*id);
        let servers = (0..design.parts.len())
            .filter(|it| Setting::Workers.applies_to(design.parts[*it].kind));
        let (mut busy, mut others): (Vec<PartId>, Vec<PartId>) = servers.partition(is_busy);
        busy.sort_by_key(|it| Reverse(self.evidence.of_part(*it, Metric::Utilisation)));
        others.extend(busy.drain(busy.len().min(PARTS_MAX)..));
        for &id in &busy {
            let name = self.name(id);
            let captioned = seen.bottlenecks.iter().find(|(tier, _)| {
                subject_named(design, tier).map(without_replicas) == Some(Subject::Part(id))
                    && problem.can_reach(design, tier)
            });
            let clause = captioned
                .map_or_else(|| format!("requests wait for a worker of {name}"), |it| it.1.clone());
            let words = [clause, format!("with unlimited workers for {name}")];
            let change = self.fixed(id, None, &UNLIMITED);
            self.add(Round::Bottlenecks, Harm::Overload, &[id], words, change);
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
            self.add(Round::Bottlenecks, Harm::Other, &[], words, change);
        }
    }

    fn times(&mut self) {
        let design = self.design;
        let spent_us = |id: PartId| self.evidence.spent_us(|it| it == Subject::Part(id));
        let mut slow: Vec<PartId> = (0..design.parts.len())
            .filter(|it| Setting::Time.applies_to(design.parts[*it].kind))
            .collect();
        // Users do not wait for a worker, but its queue does.
        slow.retain(|id| {
            spent_us(*id) > 0 || self.evidence.of_part(*id, Metric::Utilisation) >= BUSY_PPM
        });
        slow.sort_by_key(|it| Reverse(spent_us(*it)));
        for id in slow.into_iter().take(PARTS_MAX) {
            let name = &design.parts[id].name;
            let mut change = self.fixed(
                id,
                None,
                &[(Setting::Time, 0), (Setting::P99, 0), (Setting::Slowdown, 1)],
            );
            for line in design.reached().into_iter().filter(|it| it.0 == id) {
                let stages = design.written_stages(line.0, line.1);
                let steps = stages.iter().flat_map(Stage::steps).enumerate();
                for (index, _) in steps.filter(|(_, step)| step.time_us.is_some()) {
                    change = change.step(design, line, index, StepChange::WorkFor(None));
                }
            }
            let words = [format!("{name} takes too long"), format!("with no time spent in {name}")];
            self.add(Round::Times, Harm::Slowness, &[id], words, change);
        }
    }

    fn retries(&mut self) {
        let design = self.design;
        if 10 * self.evidence.most(Subject::Whole, Metric::Retries)
            <= self.evidence.most(Subject::Whole, Metric::Requests)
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
            self.add(Round::Retries, Harm::Retries, &callers, words, change);
        }
    }
}
