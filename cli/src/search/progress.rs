//! Prints a long command's progress on standard error. It reports by the number of runs, because
//! the command has no clock.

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
        if self.done.is_multiple_of((self.all / TIMES).max(self.least)) {
            let Progress { all, done, failing, .. } = self;
            eprintln!("{done} of {all} runs, {failing} failed");
        }
    }
}
