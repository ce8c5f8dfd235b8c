//! The design of a run, and its measurements.

use super::Run;
use crate::design::{Design, Diagnosis, Metric, Period, Subject};
use crate::world::jobs::Designs;
use alloc::rc::Rc;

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

    /// The design's bottleneck or the cause of its failures, as far as the cursor.
    pub fn diagnose_design(&self, period: Period) -> Option<Diagnosis> {
        self.world.members.diagnose_design(&self.world, self.now_us, period)
    }
}
