//! An incremental check that can be run in slices, stopped and resumed with a larger budget, for
//! example by a web worker.

use crate::case::Explanation;
use crate::caveats;
use crate::files::Part;
use crate::formats::{Fault, Reading, Unreadable};
use crate::models::{Judgement, Opened, Verdict, open};
use crate::question::{Asked, Source};
use crate::report::{Options, Report, judge, report};
use happens_before_consistency::linear::{Budget, Decided};
use serde::Serialize;
use std::collections::BTreeMap;

/// The progress of a check.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify), tsify(type_prefix = "History"))]
pub struct Progress {
    /// The number of search steps so far. Each step tries one operation.
    pub steps: u64,
    /// The number of steps that the budget allows.
    pub steps_max: u64,
    /// The number of parts, such as keys, for which a valid order was found.
    pub decided: usize,
    /// The total number of parts.
    pub parts: usize,
    /// Whether the check has finished.
    pub done: bool,
}

/// An incremental check of one history.
pub struct Inquiry {
    pub(crate) asked: Asked,
    pub(crate) opened: Opened,
    /// The faults that were injected during the run.
    pub(crate) faults: Vec<Fault>,
    /// The index of the part, such as a key, that each operation belongs to.
    pub(crate) keys: Vec<u32>,
    /// The explanation of the violation, once it has been computed.
    pub(crate) explanation: Option<Explanation>,
    /// The input of a non-incremental check that ended as unknown. Such a check cannot resume, so
    /// it restarts from the input when the budget is raised.
    source: Option<(String, Options)>,
    /// Whether time runs backwards, and the first budget did not suffice to compare both orders.
    is_order_in_doubt: bool,
    done: bool,
}

impl Inquiry {
    /// Reads a history and prepares to check it.
    ///
    /// # Errors
    /// Fails if the text cannot be parsed, or no model supports its operations.
    pub fn new(text: &str, options: &Options) -> Result<Inquiry, Unreadable> {
        let source = Source { parts: &Part::whole(text), ..Source::default() };
        let mut inquiry = Inquiry::of(&source, options)?;
        if inquiry.asked.origin.inversion.is_some() {
            // Such a history is rejected if file order and timestamp order give different verdicts.
            let report = judge(&source, &Options { explanation_steps: 0, ..options.clone() })?;
            inquiry.is_order_in_doubt = report.verdict == "unknown";
        }
        let case = &inquiry.opened.case;
        if case.parts() == 0 && matches!(case.judgement().verdict, Verdict::Unknown(_)) {
            inquiry.source = Some((text.to_string(), options.clone()));
        }
        Ok(inquiry)
    }

    pub(crate) fn of(source: &Source, options: &Options) -> Result<Inquiry, Unreadable> {
        let (mut asked, Reading { events, faults, .. }) = Asked::of(source, options)?;
        let opened = open(events, &mut asked, source.order)?;
        let keys = keys(&opened);
        Ok(Inquiry {
            asked,
            opened,
            faults,
            keys,
            explanation: None,
            source: None,
            is_order_in_doubt: false,
            done: false,
        })
    }

    /// The judgement so far, with caveats applied.
    pub(crate) fn judgement(&self) -> Judgement {
        let mut judgement = self.opened.case.judgement();
        caveats::apply(&mut judgement, &self.opened.calls, !self.faults.is_empty(), &self.asked);
        if self.is_order_in_doubt
            && matches!(judgement.verdict, Verdict::Holds(_) | Verdict::Violated(_))
        {
            let reason = "time runs backwards, and only the order of the file has been checked. \
                          To check both orders, run `happens-before check` with a higher --budget";
            judgement.verdict = Verdict::Inconclusive(reason.to_string());
        }
        judgement
    }

    /// Runs the search for about `steps` steps. Returns whether there is more to do.
    pub fn advance(&mut self, steps: u64) -> bool {
        let allowed = self.asked.budget.steps;
        if let Some((text, options)) = self.source.take_if(|(_, then)| then.steps < allowed)
            && let Ok(again) = Inquiry::new(&text, &Options { steps: allowed, ..options })
        {
            *self = again;
        }
        self.done = !self.opened.case.advance(steps);
        !self.done
    }

    /// Raises the total budget of steps and memory. A search that ended as unknown resumes where it
    /// stopped. If one key already has a violation, the remaining keys are checked too.
    pub fn raise(&mut self, steps: u64, bytes: usize) {
        self.asked.budget = Budget { steps, bytes, ..self.asked.budget };
        self.opened.case.raise(self.asked.budget);
        self.done = false;
    }

    /// The progress so far.
    pub fn progress(&self) -> Progress {
        let case = &self.opened.case;
        let parts = case.parts();
        let decided = (0..parts).filter(|&part| case.part(part) == Decided::Explained).count();
        let steps_max = self.asked.budget.steps;
        Progress { steps: case.steps(), steps_max, decided, parts, done: self.done }
    }

    /// The report so far. Its verdict is unknown until the search has finished.
    pub fn report(&self) -> Report {
        let mut report = report(self.judgement(), &self.asked);
        let keys = self.keys();
        if keys.len() > 1 && !(report.verdict == "unknown" && report.nothing_to_check) {
            report.keys = keys.len();
            for key in keys {
                match key.verdict {
                    "violated" => report.keys_violated.push(key.name),
                    "undecided" => report.keys_undecided.push(key.name),
                    _ => {}
                }
            }
        }
        report
    }
}

/// Maps each operation to its part. An operation that is not checked, such as a failed one or a
/// read that never returned, goes to the part for its key, or else to the first part.
fn keys(Opened { calls, judged, case, .. }: &Opened) -> Vec<u32> {
    let mut keys = vec![None; calls.len()];
    let mut named = BTreeMap::new();
    for part in 0..case.parts() {
        for operation in case.operations(part) {
            let row = judged[operation];
            keys[row] = Some(part as u32);
            named.insert(&calls[row].event.key, part as u32);
        }
    }
    let key = |(row, key): (usize, Option<u32>)| {
        key.or_else(|| named.get(&calls[row].event.key).copied()).unwrap_or(0)
    };
    keys.into_iter().enumerate().map(key).collect()
}
