//! The measurements, the diagnosis and the data errors of a design's run.

use super::error_kinds::counts;
use crate::diagram::duration_text;
use crate::language::{Expectation, Kind};
use crate::run::Run;
use crate::run::expect::properties::measured;
use alloc::format;
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;
use happens_before_sim::design::{DataError, Diagnosis, Metric, Period, Subject, Threshold};

#[doc(hidden)]
impl Run {
    /// A measurement of the design at the cursor, in the [unit](Metric::unit) of its metric.
    /// Returns `None` if there was nothing to measure.
    pub fn measure_design(&self, subject: Subject, metric: Metric, period: Period) -> Option<u64> {
        self.world.members.measure_design(&self.world, self.now_us, (subject, metric), period)
    }

    /// The value by which a goal is judged at the cursor, or why there is none.
    pub(crate) fn value_of_goal(&self, goal: &Threshold) -> Result<u64, String> {
        measured(goal, self.now_us, &self.world)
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
}
