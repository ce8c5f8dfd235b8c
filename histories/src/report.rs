//! The verdict on a history, in words: what the command prints and the page shows.

use crate::files::{Files, Part};
use crate::formats::{Format, Order, Unreadable};
use crate::inquiry::Inquiry;
use crate::models::{Consistency, Cycle, Example, Found, Judgement, Model, Verdict, Workload};
use crate::question::{Asked, BALANCES_IGNORED, EVERY_KEY_IGNORED, INIT_IGNORED, Source};
use crate::text::one_line;
use happens_before_consistency::linear::Budget;
use serde::Serialize;

/// What is asked of a check; what is not said is guessed from the text.
#[derive(Clone, Debug)]
pub struct Options {
    /// How it is written.
    pub format: Option<Format>,
    /// What it is judged against.
    pub model: Option<Model>,
    /// What it is asked to keep to.
    pub consistency: Option<Consistency>,
    /// What a register, or each key, holds at first: a number, a word, or nil.
    pub init: Option<String>,
    /// How many operations the search may try before the verdict is unknown.
    pub steps: u64,
    /// About how many bytes it may hold.
    pub bytes: usize,
    /// How many it may try after a refutation, to tell the first return and the few operations that
    /// are bad. With 0 the verdict is the same, and comes sooner.
    pub explanation_steps: u64,
    /// Whether all keys are to be decided, though one is bad.
    pub every_key: bool,
}

impl Default for Options {
    fn default() -> Self {
        let Budget { steps, bytes, explanation_steps } = Budget::default();
        let (format, model, consistency, init) = (None, None, None, None);
        Options {
            format,
            model,
            consistency,
            init,
            steps,
            bytes,
            explanation_steps,
            every_key: false,
        }
    }
}

/// Choices that only some models have. Begin with [`Rules::default`] and set the fields.
#[derive(Clone, Copy, Debug, Default)]
#[non_exhaustive]
pub struct Rules {
    /// The workload that takes the place of a model if the options name none.
    pub workload: Option<Workload>,
    /// Whether a bank allows overdrafts, like Jepsen's with `:negative-balances? true`.
    pub allow_negative_balances: bool,
}

/// The verdict on a history, and all that has to be said with it.
#[derive(Clone, Debug, Serialize)]
pub struct Report {
    /// ok, violated, or unknown.
    pub verdict: &'static str,
    /// Line from 1, or index of the record from 0 where several begin in one line; none if it is
    /// not one return that is wrong.
    pub first_unexplained: Option<u64>,
    /// Whether no other key has an earlier one; unknown if the budget did not last.
    pub first_is_certain: bool,
    /// How many operations were judged.
    pub operations: usize,
    /// Anomalies found, as the literature names them, whether or not this consistency forbids
    /// them: G2-item, CyclicCO, lost.
    pub anomalies: Vec<String>,
    /// Consistency models that this history cannot have come from.
    pub ruled_out: Vec<String>,
    /// No result says anything about the state. If the verdict is unknown, the history itself
    /// cannot settle it, and a higher budget does not help.
    pub nothing_to_check: bool,
    /// It is unknown because no memory was left: a higher budget does not help.
    pub out_of_memory: bool,
    /// Why, in one sentence.
    pub reason: String,
    /// What there is to say beyond that, a line each: why each anomaly is one.
    pub explanation: Vec<String>,
    /// Cycles of transactions, one for each kind of anomaly that is one.
    pub cycles: Vec<Cycle>,
    /// Where the few operations stand that are bad already.
    pub shrunk: Vec<u64>,
    /// How many keys are judged, each alone; 0 where there are none.
    pub keys: usize,
    /// Keys of which it is known that no order explains them.
    pub keys_violated: Vec<String>,
    /// Keys of which nothing is known: the search ended before.
    pub keys_undecided: Vec<String>,
    /// Operations tried.
    pub steps: u64,
    /// How it is written.
    pub format: &'static str,
    /// What it is judged against.
    pub model: &'static str,
    /// What it was asked to keep to.
    pub consistency: String,
    /// What the object held at first.
    pub init: String,
    /// What nobody said and was taken for true, a phrase each.
    pub assumed: Vec<String>,
}

impl Report {
    /// Whether this kind of check can need a search, so that a budget applies. Checks that count
    /// do not, except for a counter's possible sums.
    pub fn may_search(&self) -> bool {
        let is_counted =
            self.consistency == Consistency::Tally.name() || self.model == Model::SetFull.name();
        !is_counted || self.model == Model::Counter.name()
    }

    /// The phrases in `assumed` that say which options had no effect, and why.
    pub fn ignored_options(&self) -> impl Iterator<Item = &str> {
        let phrases = self.assumed.iter().map(String::as_str);
        let starts = [INIT_IGNORED, EVERY_KEY_IGNORED, BALANCES_IGNORED];
        phrases.filter(move |it| starts.iter().any(|start| it.starts_with(start)))
    }

    /// The verdict as a heading: not linearizable; possible under snapshot isolation.
    pub fn heading(&self) -> String {
        let consistency = self.consistency.replace('-', " ");
        match (self.verdict, consistency.as_str()) {
            ("ok", "linearizable" | "serializable") => consistency,
            ("violated", "linearizable" | "serializable") => format!("not {consistency}"),
            (verdict @ ("ok" | "violated"), "tally") => verdict.to_string(),
            ("ok", _) => format!("possible under {consistency}"),
            ("violated", _) => format!("impossible under {consistency}"),
            (other, _) => other.to_string(),
        }
    }
}

/// Reads a history and judges it.
///
/// # Errors
/// If the text cannot be read in its format, or no model knows its operations.
pub fn check(text: &str, options: &Options) -> Result<Report, Unreadable> {
    judge(&Source { parts: &Part::whole(text), ..Source::default() }, options)
}

/// The same as [`check`], with the first anomaly of transactions as data.
///
/// # Errors
/// As [`check`].
pub fn check_with_example(
    text: &str,
    options: &Options,
) -> Result<(Report, Option<Example>), Unreadable> {
    judge_with_example(&Source { parts: &Part::whole(text), ..Source::default() }, options)
}

/// Reads a history from one file, or from several that are merged by time, and judges it. A
/// `workload` takes the place of a model if `options` name none.
///
/// # Errors
/// As [`check`]; [`Files::locate`] finds the file of the line.
pub fn check_files(
    files: &Files,
    options: &Options,
    workload: Option<Workload>,
) -> Result<Report, Unreadable> {
    check_files_with(files, options, Rules { workload, ..Rules::default() })
}

/// The same as [`check_files`], with all choices that only some models have.
///
/// # Errors
/// As [`check_files`].
pub fn check_files_with(
    files: &Files,
    options: &Options,
    rules: Rules,
) -> Result<Report, Unreadable> {
    let (test_log, is_one_client) = (files.test_log(), files.is_one_client());
    let parts = &files.parts();
    judge(&Source { parts, rules, test_log, is_one_client, order: Order::File }, options)
}

/// Judges a history in the order of its files. If time runs backwards in one, and the order of time
/// gives the opposite verdict, nobody can tell which is meant, so the history is refused.
pub fn judge(source: &Source, options: &Options) -> Result<Report, Unreadable> {
    Ok(judge_with_example(source, options)?.0)
}

fn judge_with_example(
    source: &Source,
    options: &Options,
) -> Result<(Report, Option<Example>), Unreadable> {
    let inquiry = finish(source, options)?;
    let example = inquiry.judgement().example;
    let (report, inversion) = (inquiry.report(), inquiry.asked.origin.inversion);
    drop(inquiry);
    if let Some(inversion) = inversion.filter(|_| report.verdict != "unknown") {
        let options = Options { explanation_steps: 0, every_key: false, ..options.clone() };
        let by_time = finish(&Source { order: Order::Time, ..*source }, &options);
        if let Ok(other) = by_time.map(|it| it.report())
            && ![report.verdict, "unknown"].contains(&other.verdict)
        {
            return Err(inversion.refusal(&report.heading(), &other.heading()));
        }
    }
    Ok((report, example))
}

fn finish(source: &Source, options: &Options) -> Result<Inquiry, Unreadable> {
    let mut inquiry = Inquiry::of(source, options)?;
    while inquiry.advance(u64::MAX) {}
    if options.every_key {
        inquiry.raise(options.steps, options.bytes);
        while inquiry.advance(u64::MAX) {}
    }
    Ok(inquiry)
}

/// The report on what was asked.
pub fn report(judgement: Judgement, asked: &Asked) -> Report {
    let Asked { format, subject, consistency, .. } = *asked;
    let unit = asked.unit.name();
    let mut report = Report {
        verdict: "ok",
        first_unexplained: None,
        first_is_certain: true,
        operations: judgement.operations,
        anomalies: judgement.anomalies,
        ruled_out: judgement.ruled_out,
        nothing_to_check: false,
        out_of_memory: false,
        reason: String::new(),
        explanation: judgement.explanation,
        cycles: judgement.cycles,
        shrunk: Vec::new(),
        keys: 0,
        keys_violated: Vec::new(),
        keys_undecided: Vec::new(),
        steps: judgement.steps,
        format: format.name(),
        model: subject.name(),
        consistency: consistency.name(),
        init: asked.init.to_string(),
        assumed: [asked.assumed.as_slice(), &judgement.assumed].concat(),
    };
    report.out_of_memory = matches!(judgement.verdict, Verdict::Full(_));
    match judgement.verdict {
        Verdict::Holds(reason) => report.reason = reason,
        Verdict::NothingToCheck => {
            (report.verdict, report.nothing_to_check) = ("unknown", true);
            report.reason = "nothing to check: no result says anything about the state".to_string();
        }
        Verdict::Inconclusive(reason) => {
            (report.verdict, report.nothing_to_check) = ("unknown", true);
            report.reason = reason;
        }
        Verdict::Unknown(reason) | Verdict::Full(reason) => {
            report.verdict = "unknown";
            report.reason = reason;
        }
        Verdict::Violated(Found { at, first, sentence, shrunk }) => {
            report.verdict = "violated";
            report.first_unexplained = at;
            report.first_is_certain = first;
            report.reason = match at {
                Some(at) => format!("{unit} {at}: {sentence}"),
                None => sentence,
            };
            report.shrunk = shrunk;
        }
    }
    let lines = report.explanation.iter_mut().chain(&mut report.assumed);
    lines.chain([&mut report.reason]).for_each(|line| *line = one_line(line));
    report
}
