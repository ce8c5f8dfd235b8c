//! The [`Designs`] job.

use super::Processes;
use crate::design::{Diagnosis, Metric, Period, Subject};
use crate::world::jobs::Designs;
use crate::world::{Protocol, World, WorldView};

impl<P: Protocol> Designs for Processes<P> {
    fn measure_design(
        &self,
        world: &World,
        now_us: u64,
        (subject, metric): (Subject, Metric),
        period: Period,
    ) -> Option<u64> {
        P::measure_design(&WorldView::of_world(self, world, &[], now_us), subject, metric, period)
    }

    fn diagnose_design(&self, world: &World, now_us: u64, period: Period) -> Option<Diagnosis> {
        P::diagnose_design(&WorldView::of_world(self, world, &[], now_us), period)
    }
}
