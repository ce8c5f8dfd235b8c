//! The [`Designs`] job.

use super::Processes;
use super::configuration::config;
use crate::design::{DataError, Design, Diagnosis, Metric, Period, Subject};
use crate::world::jobs::Designs;
use crate::world::{Protocol, World, WorldView};
use alloc::rc::Rc;
use alloc::vec::Vec;

impl<P: Protocol> Designs for Processes<P> {
    fn design(&self) -> Option<Rc<Design>> {
        self.runtime.settings.design.clone()
    }

    fn set_design(&mut self, design: Rc<Design>) {
        self.config = config::<P>(&self.runtime.settings.shared, Some(&design));
        Rc::make_mut(&mut self.runtime.settings).design = Some(design);
    }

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

    fn data_errors(&self, world: &World, now_us: u64, is_over: bool) -> Vec<Rc<DataError>> {
        P::data_errors(&WorldView::of_world(self, world, &[], now_us), is_over)
    }
}
