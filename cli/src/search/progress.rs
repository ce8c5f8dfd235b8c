//! Prints a search's progress on standard error. It reports by the number of runs, so that a log has
//! the same lines on every machine.

use crate::shared::progress;

const TASK: &str = "Playing the seeds";
/// The most progress lines that one command prints.
const TIMES: u64 = 50;
/// The fewest runs between two progress lines.
const RUNS_LEAST: u64 = 500;
const SLOW_RUNS_LEAST: u64 = 20;

/// Counts finished and failed runs.
pub struct Progress {
    least: u64,
    all: u64,
    done: u64,
    failing: u64,
}

impl Progress {
    /// Starts counting towards `all` runs.
    pub fn new(all: u64) -> Progress {
        progress::begin(TASK);
        Progress { least: RUNS_LEAST, all, done: 0, failing: 0 }
    }

    /// Reports more often if the runs are slow.
    pub fn slow_if(self, is_slow: bool) -> Progress {
        Progress { least: if is_slow { SLOW_RUNS_LEAST } else { self.least }, ..self }
    }

    /// Removes from the total the runs whose results are already known.
    pub fn known(&mut self, runs: u64) {
        self.all = self.all.saturating_sub(runs);
    }

    /// Counts a finished run, and prints the progress if that is due.
    pub fn done(&mut self, fails: bool) {
        self.done += 1;
        self.failing += u64::from(fails);
        // A failing run may have been shrunk meanwhile.
        progress::begin(TASK);
        progress::advance(self.done, self.all);
        if self.done.is_multiple_of((self.all / TIMES).max(self.least)) {
            let Progress { all, done, failing, .. } = self;
            eprintln!("{done} of {all} runs, {failing} failed");
        }
    }
}
