//! Tells slow from stuck: plays a run on after its missed deadline, and sees whether the property
//! becomes true.

use crate::Harness;
use crate::endings::lengthened;
use crate::guard::caught;
use crate::play::Detector;
use crate::properties::{Property, Watch, When, stable_us};
use crate::shrink::Failing;
use happens_before::diagram::duration_text;
use happens_before::language::parse;
use happens_before::run::{Run, seconds};
use happens_before::world::Protocol;
use std::ops::Range;

/// A run is played on until it has had this many times its deadline.
const DEADLINES: u64 = 10;

/// What the time after a deadline shows.
#[derive(Default)]
struct Sequel {
    /// Since when the property has been true, if it has stayed so.
    met_us: Option<u64>,
    /// Whether it has been true at any moment.
    was_met: bool,
    /// When the last work came, if that was after the faults and has ended.
    load_ended_us: Option<u64>,
    end_us: u64,
}

impl<P: Protocol> Harness<P> {
    /// Adds to the statement of a missed deadline whether more time would have been enough.
    pub(crate) fn add_lateness(&self, failing: &mut Failing) {
        if let Some(sentence) = caught(|| self.lateness(failing)).ok().flatten() {
            failing.found.statement += &format!(" {sentence}");
        }
    }

    fn lateness(&self, Failing { text, found }: &Failing) -> Option<String> {
        let since_us = found.since_us.filter(|_| found.detector == Detector::Deadline)?;
        let (property, within_us) = self.properties.iter().find_map(|it| match it.when {
            When::Eventually(within_us) if it.name == found.check => Some((it, within_us)),
            _ => None,
        })?;
        let end_us = found.time_us + (DEADLINES - 1) * within_us;
        let longer = lengthened(&parse(text, &[Self::DECLARATION]).ok()?, "", end_us);
        let mut run = Run::among(&longer, Self::KNOWN).ok()?;
        run.keep_no_checkpoints();
        let sequel = self.play_sequel(&mut run, property, since_us..found.time_us, within_us);
        let last_quarter = found.time_us.saturating_sub(stable_us(within_us))..found.time_us;
        let after = |time_us: u64| duration_text((time_us - since_us).next_multiple_of(1_000));
        Some(match sequel {
            Sequel { met_us: Some(met_us), load_ended_us: Some(work_us), .. } => format!(
                "It becomes true only at {}, after the work has ended at {}.",
                seconds(met_us),
                seconds(work_us)
            ),
            Sequel { met_us: Some(met_us), .. } if run.has_changed_state(last_quarter) => format!(
                "The nodes are slow, not stuck: they were still making changes at the deadline, and \
                 needed {} in all.",
                after(met_us)
            ),
            Sequel { met_us: Some(met_us), .. } => {
                format!("It does become true, but only after {}.", after(met_us))
            }
            Sequel { end_us, .. } if end_us <= found.time_us => return None,
            Sequel { was_met: true, end_us, .. } => {
                format!("It does not stay true within {} either.", after(end_us))
            }
            Sequel { end_us, .. } => format!("It is still false after {}.", after(end_us)),
        })
    }

    fn play_sequel(
        &self,
        run: &mut Run,
        property: &Property,
        period: Range<u64>,
        within_us: u64,
    ) -> Sequel {
        let Range { start: since_us, end: deadline_us } = period;
        let mut watch = Watch::new(std::slice::from_ref(property), self.liveness, run.world());
        let (mut sequel, mut seen) = (Sequel::default(), 0);
        let (stable_us, end_us) = (stable_us(within_us), run.length_us());
        loop {
            for event in (seen..run.event_count()).filter_map(|id| run.event(id)) {
                watch.take(&event, run.world());
            }
            seen = run.event_count();
            let (now_us, next_us) = (run.time_us(), run.next_time().filter(|us| *us <= end_us));
            let until_us = next_us.unwrap_or(end_us);
            let is_met = watch.is_first_property_true(run.world(), until_us > deadline_us);
            sequel.met_us =
                (is_met && now_us >= deadline_us).then(|| sequel.met_us.unwrap_or(now_us));
            sequel.was_met |= sequel.met_us.is_some();
            sequel.end_us = until_us;
            // Under load, one moment is enough.
            let needed_us =
                if self.liveness.under_load && watch.is_loaded() { 0 } else { stable_us };
            let has_settled = sequel.met_us.is_some_and(|us| until_us - us >= needed_us);
            if has_settled {
                // Operations are lines, so they end with the scenario that has failed.
                let is_load = |us: &u64| *us > since_us && Some(*us) <= sequel.met_us;
                sequel.load_ended_us = Some(watch.disturbed_us).filter(is_load);
                return sequel;
            }
            if next_us.is_none()
                || run.limit().is_some()
                || !watch.is_calm() && now_us > deadline_us
            {
                return Sequel { met_us: None, ..sequel };
            }
            run.step_until(until_us);
        }
    }
}
