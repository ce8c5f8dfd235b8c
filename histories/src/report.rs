//! Runs a check and builds the report that the command prints and the page shows.

use crate::files::{Files, Part};
use crate::formats::{Format, Order, Unreadable};
use crate::inquiry::Inquiry;
use crate::models::{Consistency, Cycle, Example, Found, Judgement, Model, Verdict, Workload};
use crate::question::{Asked, IS_IGNORED, Source};
use crate::text::one_line;
use happens_before_consistency::linear::Budget;
use serde::Serialize;

const STEPS_BETWEEN_REPORTS: u64 = 1_000_000;

/// Options for a check. Anything that is not set is guessed from the history.
#[derive(Clone, Debug)]
pub struct Options {
    /// The file format.
    pub format: Option<Format>,
    /// The model to check against.
    pub model: Option<Model>,
    /// The consistency model to check for.
    pub consistency: Option<Consistency>,
    /// The initial value of the register, or of each key: a number, a word or nil.
    pub init: Option<String>,
    /// How many operations the search may try before the verdict is unknown.
    pub steps: u64,
    /// The approximate memory limit of the search, in bytes.
    pub bytes: usize,
    /// The extra steps allowed after a violation is found, to locate the first unexplained return
    /// and shrink the counterexample. With 0 the verdict is the same, and arrives sooner.
    pub explanation_steps: u64,
    /// Whether to keep checking the other keys after one has a violation.
    pub every_key: bool,
    /// Is told from time to time how many steps the search has taken, and how many it may take.
    pub on_progress: fn(u64, u64),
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
            on_progress: |_, _| {},
        }
    }
}

/// Options that apply only to some models. Start from [`Rules::default`] and set the fields.
#[derive(Clone, Copy, Debug, Default)]
#[non_exhaustive]
pub struct Rules {
    /// The workload to check against if the options name no model.
    pub workload: Option<Workload>,
    /// Whether a bank allows overdrafts, like Jepsen's with `:negative-balances? true`.
    pub allow_negative_balances: bool,
}

/// The verdict on a history, with its explanation and assumptions.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
#[cfg_attr(feature = "typescript", tsify(type_prefix = "History", missing_as_null))]
pub struct Report {
    /// `ok`, `violated` or `unknown`.
    #[cfg_attr(feature = "typescript", tsify(type = r#""ok" | "violated" | "unknown""#))]
    pub verdict: &'static str,
    /// The position of the first return that cannot be explained, if one return is to blame. It is
    /// a 1-based line or, if any line starts several records, a 0-based record index.
    pub first_unexplained: Option<u64>,
    /// Whether it is certain that no other key fails earlier. False if the budget ran out first.
    pub first_is_certain: bool,
    /// The number of operations checked.
    pub operations: usize,
    /// The standard names of the anomalies found, such as G2-item, CyclicCO or lost. This includes
    /// anomalies that the requested consistency model allows.
    pub anomalies: Vec<String>,
    /// Consistency models that this history cannot have come from.
    pub ruled_out: Vec<String>,
    /// Whether the history has too little information to check, for example because no result
    /// constrains the state. A higher budget does not help.
    pub nothing_to_check: bool,
    /// Whether the verdict is unknown because memory ran out, so a higher budget does not help.
    pub out_of_memory: bool,
    /// The reason for the verdict, in one sentence.
    pub reason: String,
    /// Further details, one line each, such as the explanation of each anomaly.
    pub explanation: Vec<String>,
    /// One dependency cycle for each kind of cyclic anomaly found.
    pub cycles: Vec<Cycle>,
    /// The lines or record indexes of a small set of operations that is already a violation.
    pub shrunk: Vec<u64>,
    /// The number of independently checked keys, or 0 if the history was not split by key.
    pub keys: usize,
    /// The keys that are known to have a violation.
    pub keys_violated: Vec<String>,
    /// The keys that were still undecided when the search ended.
    pub keys_undecided: Vec<String>,
    /// The number of search steps taken. Each step tries one operation.
    pub steps: u64,
    /// The name of the file format.
    pub format: &'static str,
    /// The name of the model or workload.
    pub model: &'static str,
    /// The name of the consistency model that was checked.
    pub consistency: String,
    /// The initial value of the object.
    pub init: String,
    /// The assumptions and guesses that the verdict depends on, one phrase each.
    pub assumed: Vec<String>,
}

impl Report {
    /// Whether this kind of check may need a search, so that a budget applies. Counting checks do
    /// not, except to compute a counter's possible sums.
    pub fn may_search(&self) -> bool {
        let is_counted =
            self.consistency == Consistency::Tally.name() || self.model == Model::SetFull.name();
        !is_counted || self.model == Model::Counter.name()
    }

    /// The options that had no effect, each as its flag and the reason.
    pub fn ignored_options(&self) -> impl Iterator<Item = (&str, &str)> {
        let of_flags = self.assumed.iter().filter(|it| it.starts_with("--"));
        of_flags.filter_map(|it| it.split_once(IS_IGNORED))
    }

    /// The verdict as a heading, such as "not linearizable" or "possible under snapshot isolation".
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

/// Reads a history and checks it.
///
/// # Errors
/// Fails if the text cannot be parsed, or no model supports its operations.
pub fn check(text: &str, options: &Options) -> Result<Report, Unreadable> {
    judge(&Source { parts: &Part::whole(text), ..Source::default() }, options)
}

/// Like [`check`], but also returns the first transactional anomaly as structured data.
///
/// # Errors
/// Fails as [`check`] does.
pub fn check_with_example(
    text: &str,
    options: &Options,
) -> Result<(Report, Option<Example>), Unreadable> {
    judge_with_example(&Source { parts: &Part::whole(text), ..Source::default() }, options)
}

/// Reads a history from one file, or from several that are merged by time, and checks it.
/// `workload` is used if `options` name no model.
///
/// # Errors
/// Fails as [`check`] does. Use [`Files::locate`] to map the error's line to a file.
pub fn check_files(
    files: &Files,
    options: &Options,
    workload: Option<Workload>,
) -> Result<Report, Unreadable> {
    check_files_with(files, options, Rules { workload, ..Rules::default() })
}

/// Like [`check_files`], with all the model-specific options in [`Rules`].
///
/// # Errors
/// Fails as [`check_files`] does.
pub fn check_files_with(
    files: &Files,
    options: &Options,
    rules: Rules,
) -> Result<Report, Unreadable> {
    let (test_log, is_one_client) = (files.test_log(), files.is_one_client());
    let parts = &files.parts();
    judge(&Source { parts, rules, test_log, is_one_client, order: Order::File }, options)
}

/// Checks a history in file order. If time runs backwards in a file and timestamp order does not give
/// the same verdict, the history is ambiguous and is rejected.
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
        let other = finish(&Source { order: Order::Time, ..*source }, &options)?.report();
        if other.verdict != report.verdict {
            return Err(inversion.refusal(&report.heading(), &other.heading()));
        }
    }
    Ok((report, example))
}

fn finish(source: &Source, options: &Options) -> Result<Inquiry, Unreadable> {
    let mut inquiry = Inquiry::of(source, options)?;
    let search = |inquiry: &mut Inquiry| {
        while inquiry.advance(STEPS_BETWEEN_REPORTS) {
            (options.on_progress)(inquiry.progress().steps, options.steps);
        }
    };
    search(&mut inquiry);
    if options.every_key {
        inquiry.raise(options.steps, options.bytes);
        search(&mut inquiry);
    }
    Ok(inquiry)
}

/// Builds the report from a judgement and the parameters of the check.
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
