//! The design of a run: its measurements, and the actions that a player offers for it.

use super::error_kinds::counts;
use crate::diagram::duration_text;
use crate::language::{Action, Expectation, Kind, Selector};
use crate::process::NodeId;
use crate::run::act::action_bar::action;
use crate::run::{ActionView, Run};
use crate::view::Status;
use alloc::format;
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;
use happens_before_sim::design::{
    DataError, Design, Diagnosis, Metric, PartKind, Period, Roster, Setting, Subject,
};

#[doc(hidden)]
impl Run {
    /// The design with its settings at the cursor, if the scenario describes one.
    pub fn design(&self) -> Option<Rc<Design>> {
        self.world.members.design()
    }

    /// A measurement of the design at the cursor, in the [unit](Metric::unit) of its metric.
    /// Returns `None` if there was nothing to measure.
    pub fn measure_design(&self, subject: Subject, metric: Metric, period: Period) -> Option<u64> {
        self.world.members.measure_design(&self.world, self.now_us, (subject, metric), period)
    }

    /// What the measurements up to the cursor suggest about the design's bottleneck or its failures.
    pub fn diagnose_design(&self, period: Period) -> Option<Diagnosis> {
        let mut found = self.world.members.diagnose_design(&self.world, self.now_us, period)?;
        // A system that keeps up with its load can still be too slow.
        if !found.is_trouble
            && found.damage.is_none()
            && let Some(top) = found.critical_path.first()
            && let Some((name, time_us)) = self.missed_latency(period)
        {
            let [time, spent] = [time_us, top.time_us].map(duration_text);
            found.sentence = format!(
                "Requests are too slow for the goal, and spend the most time {}.",
                top.activity
            );
            found.evidence =
                format!("{name} is {time}, and the slowest requests spend {spent} there.");
        }
        Some(found)
    }

    /// The name and value of a latency that misses its goal, both in this period and in the goal's own.
    fn missed_latency(&self, period: Period) -> Option<(String, u64)> {
        let design = self.design()?;
        self.parsed().lines().find_map(|(_, kind)| {
            let (Kind::Expect(Expectation::Finally(property)) | Kind::Always(property)) = kind
            else {
                return None;
            };
            let goal = property.threshold(&design).filter(|it| it.is_met_by(0))?;
            let missed = |period| {
                self.measure_design(goal.subject, goal.metric, period)
                    .filter(|it| !goal.is_met_by(*it))
            };
            let name = match (goal.metric, goal.subject) {
                (Metric::MeanLatency, Subject::Whole) => "The mean latency".into(),
                (Metric::P50 | Metric::P95 | Metric::P99 | Metric::P999, Subject::Whole) => {
                    goal.metric.word().into()
                }
                (Metric::P50 | Metric::P95 | Metric::P99 | Metric::P999, Subject::Requests(id)) => {
                    format!("{} of {} requests", goal.metric.word(), design.types[id])
                }
                _ => return None,
            };
            Some((name, missed(goal.period).and(missed(period))?))
        })
    }

    /// The first data error of each kind up to the cursor, promised against or not, in order of time.
    pub fn data_errors(&self) -> Vec<Rc<DataError>> {
        let is_over = self.now_us >= self.length_us();
        self.world.members.data_errors(&self.world, self.now_us, is_over)
    }

    /// The [data errors](Run::data_errors) that violate a check which the design does not promise.
    /// A limit on their number, such as `expect stale-reads = 0`, counts as a promise.
    pub fn unpromised_data_errors(&self) -> Vec<Rc<DataError>> {
        let (Some(design), mut errors) = (self.design(), self.data_errors()) else {
            return Vec::new();
        };
        errors.retain(|it| it.check.is_some_and(|check| !design.promises.contains(&check)));
        let limits = self.parsed().statements.iter().filter_map(|it| match &it.kind {
            Kind::Expect(Expectation::Finally(it) | Expectation::At(it, _)) | Kind::Always(it) => {
                it.threshold(&design).filter(|it| !it.is_met_by(u64::MAX))
            }
            Kind::Never(it) => it.threshold(&design).filter(|it| it.is_met_by(u64::MAX)),
            _ => None,
        });
        for limit in limits {
            errors.retain(|it| !counts(limit.metric, it));
        }
        errors
    }

    /// The buttons for a design: repairs, a crash, and more traffic.
    pub(in crate::run) fn design_actions(&self, roster: &Roster) -> Vec<ActionView> {
        let kernel = &self.world.kernel;
        let with_status = |status| {
            let has_it = |id: NodeId| kernel.node(id).effective_status() == status;
            kernel.ids().find(|id| has_it(*id)).map(|id| roster.widest_name(id, has_it).0)
        };
        let may_restart = self.world.model_allows(&Action::Restart(Selector::All)).is_ok();
        let running = |kind| {
            let nodes = kernel.ids().zip(roster.instances());
            let mut up = nodes.filter(|(id, _)| kernel.node(*id).ready()).map(|(_, it)| it);
            up.find(|it| roster.design().parts[it.part].kind == kind).map(|it| it.name.as_str())
        };
        let kinds = [PartKind::Cache, PartKind::Database, PartKind::Worker, PartKind::Service];
        let faults = [
            ("Restart", with_status(Status::Down).filter(|_| may_restart), "R"),
            ("Crash", kinds.into_iter().find_map(running), "C"),
            ("Resume", with_status(Status::Paused), "Z"),
        ];
        let faults = faults.into_iter().filter_map(|(verb, name, key)| {
            let line = format!("{} {}", verb.to_ascii_lowercase(), name?);
            Some(action(format!("{verb} {}", name?), line, key))
        });
        faults.chain(self.traffic_actions().into_iter().flatten()).collect()
    }

    /// Doubles or halves the load of the first users.
    fn traffic_actions(&self) -> Option<Vec<ActionView>> {
        let design = self.design()?;
        let mut all = design.parts.iter().filter(|part| part.kind == PartKind::Users);
        let users = all.next()?;
        let whose = all.next().map(|_| format!(" of {}", users.name)).unwrap_or_default();
        let setting = if users.is_on(Setting::Load) { Setting::UserCount } else { Setting::Rate };
        let now = users.get(setting);
        let offered = |(verb, value): (&str, u64)| {
            let line = format!("set {} {} {value}", users.name, setting.word());
            let is_valid = (1..=setting.range().1).contains(&value);
            is_valid.then(|| action(format!("{verb} the traffic{whose}"), line, ""))
        };
        Some([("Double", now * 2), ("Halve", now / 2)].into_iter().filter_map(offered).collect())
    }
}
