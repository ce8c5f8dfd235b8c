//! Answers questions about a [design](crate::design): why it behaves as it does, what would help,
//! which single faults break it, how much load it takes, and how it compares with another.
//!
//! An [`Inquiry`] says which runs it needs, as ordinary scenarios, and makes a [`Report`] of their
//! results. Its caller plays each run as a `Trial`, on any number of threads or workers, and may
//! stop at any time. A complete report does not depend on the order in which the runs finish.
//!
//! ```
//! use happens_before::design::answers::{Inquiry, Source};
//!
//! let design = "protocol system
//!               part shoppers users
//!               part app service
//!               request shoppers view 100% -> app";
//! let source = Source::new(design).expect("a valid design");
//! let report = Inquiry::failures(&source, None).finish();
//! assert_eq!(report.headline, "app is a single point of failure.");
//! ```

mod aftermath;
mod backlog;
mod capacity;
mod change;
mod compare;
mod failures;
mod gauge;
mod goals;
mod measurements;
mod outlast;
mod remedies;
mod report;
mod source;
mod stage;
#[cfg(test)]
mod tests;
mod trial;
mod verdicts;
mod why;

#[doc(hidden)]
pub use crate::run::Conclusion;
#[doc(hidden)]
pub use measurements::{Measured, measure_all};
#[doc(hidden)]
pub use report::{Cell, Remedy, Row, Table};
pub use report::{Findings, Report};
pub use source::Source;
#[doc(hidden)]
pub use stage::Stage;
#[doc(hidden)]
pub use trial::{Job, Observation, Trial};

use crate::run::{Claim, ClaimStatus};
use alloc::boxed::Box;
use alloc::collections::BTreeMap;
use alloc::vec::Vec;

const SECOND_US: u64 = 1_000_000;

/// Identifies one of an inquiry's runs.
#[doc(hidden)]
pub type RunId = u32;

type Results = BTreeMap<RunId, Observation>;

/// One kind of question. All of its state is in the results.
trait Question: Send {
    /// The runs that may be needed, given these results, with the most urgent first.
    fn runs(&self, results: &Results) -> Vec<RunId>;

    fn job(&self, run: RunId, results: &Results) -> Option<Job>;

    /// How many runs have counted so far, and about how many will in the end.
    fn progress(&self, results: &Results) -> (usize, usize) {
        let runs = self.runs(results);
        (
            runs.iter().filter(|it| results.get(it).is_some_and(|it| !it.is_stopped)).count(),
            runs.len(),
        )
    }

    fn stage(&self, results: &Results) -> Stage;

    /// Whether it can report on a run that the user has stopped.
    fn uses_stopped(&self, _run: RunId) -> bool {
        false
    }

    fn report(&self, results: &Results) -> Report;
}

/// A question about a design, and the results so far.
pub struct Inquiry {
    question: Box<dyn Question>,
    results: Results,
}

impl Inquiry {
    /// Asks for the cause of what goes wrong, in a period in µs or else in the whole run. A cause is
    /// named only if a replay without it is cured.
    pub fn why(source: &Source, period_us: Option<(u64, u64)>) -> Inquiry {
        Inquiry::of(why::Why::new(source, period_us))
    }

    /// Asks the same as [`why`](Inquiry::why), and then what would help.
    pub fn remedies(source: &Source, period_us: Option<(u64, u64)>) -> Inquiry {
        Inquiry::of(remedies::Remedies::new(source, period_us))
    }

    /// Asks what each single fault does. By default a fault lasts long enough for the design's
    /// failovers and timeouts.
    pub fn failures(source: &Source, fault_us: Option<u64>) -> Inquiry {
        Inquiry::of(failures::Failures::new(source, fault_us))
    }

    /// Asks for the highest load at which the goals hold.
    pub fn capacity(source: &Source) -> Inquiry {
        Inquiry::of(capacity::Capacity::new(source))
    }

    /// Asks how two designs do under the load and faults of the first. The report calls them by
    /// these names.
    pub fn compare(sources: [&Source; 2], names: [&str; 2]) -> Inquiry {
        Inquiry::of(compare::Comparison::new(sources, names))
    }

    fn of(question: impl Question + 'static) -> Inquiry {
        Inquiry { question: Box::new(question), results: Results::new() }
    }

    /// The runs to play, with the most urgent first. A result can add runs to the list, and make
    /// others unnecessary. The inquiry is over when the list is empty.
    pub fn wanted(&self) -> Vec<RunId> {
        let mut runs = self.question.runs(&self.results);
        runs.retain(|run| self.results.get(run).is_none_or(|it| it.is_stopped));
        runs
    }

    /// What to play for a run that is wanted, or that a report's row names.
    pub fn job(&self, run: RunId) -> Option<Job> {
        self.question.job(run, &self.results)
    }

    /// Takes the result of a run, which may have been stopped before its end.
    pub fn record(&mut self, run: RunId, observation: Observation) {
        if !observation.is_stopped || self.question.uses_stopped(run) {
            self.results.insert(run, observation);
        }
    }

    /// How many runs are done, and about how many there will be.
    pub fn progress(&self) -> (usize, usize) {
        self.question.progress(&self.results)
    }

    /// What the inquiry is doing, and how far it has come.
    pub fn stage(&self) -> Stage {
        self.question.stage(&self.results)
    }

    /// The answer, as far as it is known.
    pub fn report(&self) -> Report {
        let mut report = self.question.report(&self.results);
        report.partial = !self.wanted().is_empty();
        if report.partial {
            report.claims.doubt("some runs have not been played");
        }
        report.status = report.claims.conclusion();
        let is_open = |it: &&Claim| it.conclusion() == Conclusion::Unknown;
        if let Some(open) = report.claims.iter().find(is_open)
            && report.status == Conclusion::Unknown
            && !report.partial
            && !report.headline.contains(&open.name)
        {
            report.headline = alloc::format!("“{}” has no verdict. {}", open.name, report.headline);
        }
        let open =
            [ClaimStatus::Unknown, ClaimStatus::NotJudged].map(|it| report.claims.clauses(it));
        let open = open.concat().into_iter().filter(|_| !report.partial);
        report.notes.extend(open.map(|clause| alloc::format!("Not judged: {clause}.")));
        let missed = report.claims.iter().filter(|it| it.status == ClaimStatus::NotReached);
        let missed = missed.filter(|_| !report.partial);
        report
            .notes
            .extend(missed.map(|it| alloc::format!("The goal “{}” is not reached.", it.name)));
        report
    }

    /// Plays the remaining runs one after another, and returns the answer.
    pub fn finish(&mut self) -> Report {
        while let Some(&run) = self.wanted().first()
            && let Some(job) = self.job(run)
        {
            self.record(run, Trial::new(job).finish());
        }
        self.report()
    }
}
