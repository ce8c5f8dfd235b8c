//! Finds a failure: plays the design once without a fault, and once with each single fault. A
//! fault that users seem to survive is then tried on every type of request, in a [`probe`].

mod effect;
mod faults;
mod probe;

pub(super) use effect::{Effect, Recovery};

use super::gauge::{Cover, Gauge};
use super::goals::{self, Goal, Varied};
use super::report::{Cell, Found, Report, Table, list, listing};
use super::trial::{Focus, Job, Observation};
use super::verdicts::{self, GoalVerdict, Status};
use super::{Question, Results, RunId, SECOND_US, Source, Stage};
use crate::design::{DATA_CHECKS, Design, Metric, Subject};
use crate::diagram::duration_text;
use crate::language::{Draft, Span};
use crate::run::{Claim, ClaimKind, Conclusion};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::cmp::Reverse;
use faults::{Fault, Kind, SETTLED_INTERVALS, SLOW_FACTOR, Schedule};
use probe::{Probe, Types};

/// The run without a fault. Each fault's run follows in order, and then their probes in the same way.
const BASELINE: RunId = 0;
const NO_FAULT: &str = "no fault";

pub(super) struct Failures {
    steady: Draft,
    goals: Vec<Goal>,
    faults: Vec<Fault>,
    schedule: Schedule,
    design: Design,
    types: Types,
    /// They cover the end of the fault.
    gauges: Vec<Gauge>,
    probe: Probe,
    notes: Vec<String>,
}

#[derive(Clone, Debug, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub(super) struct Findings {
    pub single_points_of_failure: Vec<String>,
    pub without_a_fault: Vec<GoalVerdict>,
    pub faults: Vec<Effect>,
    /// The types of request that fail too often without a fault to be judged.
    pub requests_not_judged: Vec<String>,
    /// The parts that no request reached, such as fallbacks.
    pub not_exercised: Vec<String>,
}

impl Failures {
    pub fn new(source: &Source, fault_us: Option<u64>) -> Failures {
        let mut notes = Vec::new();
        let goals = goals::choose(&[source], Varied::Faults, &mut notes);
        let (mut steady, warm_up_us) = source.steady(&mut notes);
        steady.remove("end");
        let schedule = Schedule::new(source, warm_up_us, fault_us);
        let [from, to, warm_up, end] =
            [schedule.from_us, schedule.to_us, warm_up_us, schedule.end_us].map(duration_text);
        let method = format!(
            "Each fault lasts from {from} to {to}, and the table's availability and p99 cover that \
             time. Goals are judged from {warm_up} to {end}, with seed {}. Whatever is slowed down \
             takes {SLOW_FACTOR} times as long for its work.",
            source.seed
        );
        notes.insert(0, method);
        let (design, types) = (source.design.clone(), Types::of(&source.design));
        let settled_us = schedule.to_us.saturating_sub(SETTLED_INTERVALS * schedule.interval_us);
        let gauges = types.gauges(&design, Cover::Between(settled_us, schedule.to_us));
        let (faults, probe) =
            (faults::all(&design), Probe::new(source, &steady, &schedule, &types));
        Failures { steady, goals, faults, schedule, design, types, gauges, probe, notes }
    }

    /// The probe of the same fault as a run, or of none.
    fn probe_of(&self, run: RunId) -> RunId {
        run + self.faults.len() as RunId + 1
    }

    /// What each fault that has been played did at the design's own load.
    fn effects(&self, results: &Results) -> Vec<Effect> {
        let effect = |(run, fault)| {
            let (seen, baseline) = (results.get(&run)?, results.get(&BASELINE)?);
            let mut effect = Effect::of(run, fault, seen, baseline, &self.schedule);
            if effect.is_single_point_of_failure {
                effect.failing_requests = self.types.failing(seen, baseline);
            }
            Some(effect)
        };
        (1..).zip(&self.faults).filter_map(effect).collect()
    }

    fn needs_probe(&self, effect: &Effect) -> bool {
        let fault = &self.faults[effect.run as usize - 1];
        let is_open = effect.recovery != Recovery::Unknown && !self.schedule.is_too_short;
        is_open && fault.is_single && fault.kind != Kind::Slow && !effect.is_single_point_of_failure
    }

    /// Adds what the probes have shown, and returns a row for each that found something.
    fn apply_probes(&self, effects: &mut [Effect], results: &Results) -> Table {
        let mut table = Table::new(
            "Faults that only rare or cached requests show",
            &["Fault", "Requests that keep failing"],
        );
        for effect in effects.iter_mut().filter(|it| self.needs_probe(it)) {
            let [baseline, seen] = [BASELINE, effect.run]
                .map(|it| results.get(&self.probe_of(it)).filter(|it| it.cut_short.is_none()));
            let Some((seen, baseline)) = seen.zip(baseline) else {
                effect.recovery = Recovery::Unknown;
                continue;
            };
            effect.failing_requests = self.types.failing(seen, baseline);
            effect.is_single_point_of_failure = !effect.failing_requests.is_empty();
            if effect.is_single_point_of_failure {
                let name = format!("{}, with every type of request", effect.fault);
                table.add(
                    [name.into(), list(&effect.failing_requests).into()],
                    Some(self.probe_of(effect.run)),
                );
            }
        }
        table
    }

    fn not_exercised(&self, probe: &Observation) -> Vec<String> {
        let is_reached = |id: usize| {
            let names =
                [Subject::Part(id), Subject::Replicas(id)].map(|it| self.design.subject_name(it));
            names.iter().any(|name| probe.whole.of(name, Metric::Requests) > Some(0))
        };
        let is_target = |id: &usize| self.faults.iter().any(|it| it.parts == [*id]);
        let idle = (0..self.design.parts.len()).filter(|id| is_target(id) && !is_reached(*id));
        idle.map(|id| self.design.parts[id].name.clone()).collect()
    }

    fn headline(&self, found: &Findings, status: Conclusion) -> String {
        let is_known = |it: &Effect| it.recovery != Recovery::Unknown;
        let judged = found.faults.iter().filter(|it| is_known(it)).count();
        match &found.single_points_of_failure[..] {
            [point] => format!("{point} is a single point of failure."),
            points @ [_, ..] => format!("{} are single points of failure.", list(points)),
            [] if status == Conclusion::Violated => {
                "The design violates its goals even without a fault.".into()
            }
            [] if self.schedule.is_too_short => {
                "Single points of failure are not judged, because the faults end before the \
                 design's timeouts and failovers do."
                    .into()
            }
            [] if judged < self.faults.len() => format!(
                "Only {judged} of {} faults have been judged, and they show no single point of failure.",
                self.faults.len()
            ),
            [] if !found.requests_not_judged.is_empty() => format!(
                "Single points of failure are not judged for {} requests.",
                list(&found.requests_not_judged)
            ),
            [] if !found.not_exercised.is_empty() => format!(
                "No single point of failure was found among the parts that requests reached, which leaves out {}.",
                list(&found.not_exercised)
            ),
            [] => "No single point of failure was found.".into(),
        }
    }

    fn recovery_text(&self, effect: &Effect) -> String {
        match effect.recovery {
            Recovery::Unaffected => "little or no effect".into(),
            Recovery::DuringTheFault => "before the repair".into(),
            Recovery::AfterTheRepair(us) => format!("{} after the repair", duration_text(us)),
            Recovery::NotByTheEnd => {
                let after = duration_text(self.schedule.end_us - self.schedule.to_us);
                format!("still {} {after} later", effect.lasting_symptom.unwrap_or("affected"))
            }
            Recovery::Unknown => "unknown".into(),
        }
    }
}

impl Question for Failures {
    fn stage(&self, results: &Results) -> Stage {
        Stage::only("Trying each fault", self.progress(results))
    }

    fn runs(&self, results: &Results) -> Vec<RunId> {
        let effects = self.effects(results);
        let probed = effects.iter().filter(|it| self.needs_probe(it)).map(|it| it.run);
        let probed: Vec<RunId> = probed.collect();
        let probes =
            probed.first().map(|_| BASELINE).into_iter().chain(probed).map(|it| self.probe_of(it));
        (BASELINE..=self.faults.len() as RunId).chain(probes).collect()
    }

    fn job(&self, run: RunId, _: &Results) -> Option<Job> {
        let Schedule { interval_us, from_us, to_us, end_us, .. } = self.schedule;
        let probed = run.checked_sub(self.probe_of(BASELINE));
        let fault = match probed.unwrap_or(run) {
            BASELINE => None,
            run => Some(self.faults.get(run as usize - 1)?),
        };
        let name = fault.map_or(NO_FAULT.into(), Fault::name);
        if probed.is_some() {
            return Some(self.probe.job(&name, fault));
        }
        let mut draft = self.steady.clone();
        fault.iter().flat_map(|it| it.lines(&self.schedule)).for_each(|line| draft.put(line));
        draft.put(format!("end {}", Span(end_us)));
        self.goals.iter().for_each(|goal| draft.put(&goal.line));
        let job = Job::new(&name, &draft, Focus::Between(from_us, to_us));
        Some(Job {
            interval_us,
            watch_from_us: from_us - SECOND_US,
            gauges: self.gauges.clone(),
            ..job
        })
    }

    fn report(&self, results: &Results) -> Report {
        let mut report = Report { notes: self.notes.clone(), ..Report::default() };
        let Some(baseline) = results.get(&BASELINE) else { return report };
        let mut effects = self.effects(results);
        let probed = self.apply_probes(&mut effects, results);
        let points = effects.iter().filter(|it| it.is_single_point_of_failure);
        let mut points: Vec<String> = points.map(|it| it.target.clone()).collect();
        points.dedup();
        effects.sort_by_key(|it| {
            Reverse((it.breaks_data(), it.is_single_point_of_failure, !it.breaks.is_empty()))
        });

        // No design survives the loss of every instance of a part that it needs, so that fails a
        // design only if it harms the data.
        let conclusion = |it: &Effect| match results[&it.run].claims().conclusion() {
            _ if it.is_single_point_of_failure || it.breaks_data() => Conclusion::Violated,
            Conclusion::Violated if self.faults[it.run as usize - 1].is_single => {
                Conclusion::Violated
            }
            Conclusion::Unknown => Conclusion::Unknown,
            _ if it.recovery == Recovery::Unknown || self.schedule.is_too_short => {
                Conclusion::Unknown
            }
            _ => Conclusion::Holds,
        };
        report.claims = baseline.claims();
        report.claims.extend(effects.iter().map(|it| {
            let claim = Claim::new(ClaimKind::Check, &it.fault, conclusion(it).into());
            claim.because("the run does not show whether the design recovers from it")
        }));

        let columns = ["Fault", "Availability", "p99", "Back to normal", "Goals"];
        let mut table = Table::new("Faults, with the most serious first", &columns);
        table.add(
            cells(NO_FAULT, baseline, String::new(), verdicts::summary(&baseline.goals)),
            Some(BASELINE),
        );
        for it in &effects {
            table.add(
                cells(&it.fault, &results[&it.run], self.recovery_text(it), added(it, baseline)),
                Some(it.run),
            );
        }
        report.tables.push(table);
        report.tables.extend((!probed.rows.is_empty()).then_some(probed));
        let goals: Vec<&str> = baseline.goals.iter().map(|it| &*it.goal).collect();
        report.notes.splice(0..0, listing("The goals are", &goals));
        let probe = results.get(&self.probe_of(BASELINE));
        let found = Findings {
            single_points_of_failure: points,
            without_a_fault: baseline.goals.clone(),
            faults: effects,
            requests_not_judged: probe.map(|it| self.types.unjudged(it)).unwrap_or_default(),
            not_exercised: probe.map(|it| self.not_exercised(it)).unwrap_or_default(),
        };
        if !found.requests_not_judged.is_empty() {
            report.claims.doubt("some types of request were not judged");
        }
        report.headline = self.headline(&found, baseline.claims().conclusion());
        report.details = details(baseline, &found);
        report.findings.0 = Found::Failures(found);
        report
    }
}

fn cells(fault: &str, seen: &Observation, recovery: String, goals: Cell) -> [Cell; 5] {
    let recovery =
        seen.cut_short.as_ref().map_or(recovery, |why| format!("unknown: the run {why}"));
    let [availability, p99] = [Metric::Availability, Metric::P99].map(|it| seen.focus.cell(it));
    [fault.into(), availability, p99, recovery.into(), goals]
}

/// The verdicts that differ from those without a fault.
fn added(effect: &Effect, baseline: &Observation) -> Cell {
    let is_usual = |it: &GoalVerdict| {
        baseline.goals.iter().any(|usual| (&usual.goal, usual.status) == (&it.goal, it.status))
    };
    let differing: Vec<GoalVerdict> = effect
        .goals
        .iter()
        .filter(|it| it.status != Status::Holds && !is_usual(it))
        .cloned()
        .collect();
    let all_hold = effect.goals.iter().all(|it| it.status == Status::Holds);
    let mut cell = match differing.is_empty() {
        true if !all_hold => "nothing new".into(),
        true => verdicts::summary(&effect.goals),
        false => verdicts::summary(&differing),
    };
    if effect.is_single_point_of_failure && !cell.violated && !effect.failing_requests.is_empty() {
        let text = format!("{}, but {} requests fail", cell.text, list(&effect.failing_requests));
        cell = Cell { text, violated: true };
    }
    if !effect.breaks_unpromised.is_empty() {
        cell.text +=
            &format!("; not promised, and not kept: {}", effect.breaks_unpromised.join(", "));
    }
    cell
}

fn details(baseline: &Observation, found: &Findings) -> Vec<String> {
    let effects = &found.faults;
    let faults = |is_meant: fn(&Effect) -> bool| -> Vec<&str> {
        effects.iter().filter(|it| is_meant(it)).map(|it| &*it.fault).collect()
    };
    let already = verdicts::named(&baseline.goals, Status::Violated);
    let breaking = faults(|it| !it.breaks.is_empty()).len();
    let verb = if breaking == 1 { "violates" } else { "violate" };
    let goal = if already.is_empty() { "a goal" } else { "a further goal" };
    let is_idle = baseline.whole.get(Metric::Requests) == Some(0);
    let [_, own_writes, staleness, ..] = DATA_CHECKS;
    let breaks_reads =
        effects.iter().flat_map(|it| &it.breaks).any(|it| it == own_writes || it == staleness);
    let may_be_chance = breaks_reads && baseline.whole.get(Metric::StaleReads) > Some(0);
    let sentences = [
        listing("These types of request fail too often without a fault to be judged", &found.requests_not_judged),
        listing("No request reached these parts, so their faults show nothing", &found.not_exercised),
        is_idle.then(|| "The users send no requests at first. Set their rate above 0.".into()),
        listing("Even without a fault, the design violates", &already),
        Some(format!("{breaking} of the {} faults tried {verb} {goal}.", effects.len())),
        listing("A data check is violated after", &faults(Effect::breaks_data)),
        listing("Data that the design promises nothing about goes wrong after", &faults(|it| !it.breaks_unpromised.is_empty())),
        may_be_chance.then(|| {
            "Some reads are stale even without a fault, so a fault may only have changed the timing.".into()
        }),
        listing("The failure outlasts its cause after", &faults(|it| it.outlasts_its_cause)),
    ];
    let points = found.single_points_of_failure.iter().map(|point| {
        let effect = effects.iter().find(|it| it.is_single_point_of_failure && it.target == *point);
        let types = effect.map(|it| list(&it.failing_requests) + " ").unwrap_or_default();
        format!("While {point} is down or cut off, {}requests keep failing.", types.trim_start())
    });
    points.chain(sentences.into_iter().flatten()).collect()
}
