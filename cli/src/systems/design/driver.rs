//! Plays an inquiry's runs on several threads, shows progress, and stops early on Ctrl-C.

use crate::shared::output::{counted, plain};
use happens_before::design::answers::{Inquiry, Job, RunId, Trial};
use happens_before_test::parallel::on_threads;
use signal_hook::consts::{SIGINT, SIGTERM};
use signal_hook::flag;
use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Condvar, Mutex, PoisonError};

/// How many steps a thread plays before it checks whether its run is still wanted.
const SLICE_STEPS: u64 = 10_000;
/// A line of progress is printed after this many slices at the earliest.
const QUIET_SLICES: u64 = 30;
const PERCENT_STEP: u32 = 5;

struct Work<'a> {
    inquiry: &'a mut Inquiry,
    /// The runs in progress, and the share of each that has been played.
    playing: BTreeMap<RunId, f64>,
    quiet_slices: u64,
    next_percent: u32,
    /// The headline that was last printed as the answer so far.
    shown: String,
}

impl Work<'_> {
    fn take(&mut self) -> Option<(RunId, Job)> {
        let run = self.inquiry.wanted().into_iter().find(|run| !self.playing.contains_key(run))?;
        self.playing.insert(run, 0.0);
        Some((run, self.inquiry.job(run)?))
    }

    /// Notes a run's progress, and returns whether it is still wanted.
    fn advance(&mut self, run: RunId, share: f64) -> bool {
        self.playing.insert(run, share);
        self.quiet_slices += 1;
        let wanted = self.inquiry.wanted();
        if self.quiet_slices >= QUIET_SLICES {
            self.show_progress(*wanted.first().and_then(|it| self.playing.get(it)).unwrap_or(&0.0));
        }
        wanted.contains(&run)
    }

    fn show_progress(&mut self, urgent_share: f64) {
        let stage = self.inquiry.stage();
        let percent = (100.0 * stage.share_done(urgent_share)) as u32;
        if percent < self.next_percent {
            return;
        }
        let report = self.inquiry.report();
        let headline =
            report.likely_cause.iter().fold(report.headline, |all, it| format!("{all} {it}"));
        if !headline.is_empty() && headline != self.shown {
            eprintln!("Still being checked: {}", plain(&headline));
            self.shown = headline;
        }
        let hint =
            if self.next_percent == 0 { "; Ctrl-C stops and prints what is known" } else { "" };
        let played = counted(self.inquiry.progress().0 as u64, "run");
        eprintln!("{}: {percent}%, {played} played{hint}", stage.name());
        (self.quiet_slices, self.next_percent) = (0, percent + PERCENT_STEP);
    }
}

/// Returns a function that tells whether the user has asked to stop.
pub fn watch_for_stop() -> impl Fn() -> bool + Sync {
    let is_stopped = Arc::new(AtomicBool::new(false));
    for signal in [SIGINT, SIGTERM] {
        // If this fails, the signal ends the process as usual.
        let _ = flag::register(signal, Arc::clone(&is_stopped));
    }
    move || is_stopped.load(Ordering::Relaxed)
}

/// Plays until the inquiry is over or the user stops it.
pub fn play(inquiry: &mut Inquiry, threads: usize) {
    let is_stopped = watch_for_stop();
    let work = Mutex::new(Work {
        inquiry,
        playing: BTreeMap::new(),
        quiet_slices: 0,
        next_percent: 0,
        shown: String::new(),
    });
    let work = || work.lock().unwrap_or_else(PoisonError::into_inner);
    let has_result = Condvar::new();
    // Wait while other runs are in progress, because their results may create more work.
    let next = || {
        let mut work = work();
        loop {
            let taken = work.take();
            if taken.is_some() || work.playing.is_empty() {
                return taken;
            }
            work = has_result.wait(work).unwrap_or_else(PoisonError::into_inner);
        }
    };
    on_threads(threads, || {
        while !is_stopped() {
            let Some((run, job)) = next() else { return };
            let mut trial = Trial::new(job);
            while !trial.play(SLICE_STEPS)
                && !is_stopped()
                && work().advance(run, trial.share_played())
            {}
            let observation = trial.observe();
            let mut work = work();
            work.inquiry.record(run, observation);
            work.playing.remove(&run);
            has_result.notify_all();
        }
    });
    let work = work();
    if work.inquiry.report().earlier_headline.is_some() && !work.shown.is_empty() {
        eprintln!("Further experiments have found a likelier cause.");
    }
}
