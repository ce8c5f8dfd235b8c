//! `test PATH...`: plays and judges every scenario in a repository, to keep its documentation true.
//! A scenario passes if its checks and expectations hold, every line has an effect, every caption
//! is shown, and its pinned digest still matches. A written diagram passes if it does not contradict itself.

use crate::docs::include::{Expanded, Origin};
use crate::docs::pin::{self, Held, Renewal};
use crate::docs::solutions;
use crate::docs::sources::{self, Found, collect};
use crate::shared::file::{TextFile, is_standard};
use crate::shared::guests::{self, Unrunnable};
use crate::shared::input;
use crate::shared::output::{out, out_line, plain, print_json};
use crate::shared::play;
use crate::shared::progress;
use crate::shared::status::{Judged, Status, refuse_flag};
use happens_before::declare::Declaration;
use happens_before::export::{BlockError, block_scenario_among};
use happens_before::language::{Diagnostic, check_words, parse};
use happens_before::picture::sequence::{Remark, Written, is_diagram};
use happens_before::run::{
    Claim, ClaimKind, ClaimStatus, Claims, Conclusion, Run, Verdict, VerdictStatus,
};
use happens_before_maelstrom::DECLARATIONS;
use serde::{Serialize, Serializer};
use std::collections::BTreeSet;
use std::path::PathBuf;

/// Where to look and how to report.
#[derive(clap::Args)]
pub struct Arguments {
    /// Files and folders to test, or - for standard input. Hidden folders, node_modules and target
    /// are skipped.
    #[arg(required = true)]
    paths: Vec<PathBuf>,
    /// Update each scenario's "# digest:" line, and pin each caption that has a "# run:" comment.
    #[arg(long)]
    update: bool,
    /// Skip scenarios that contain a JavaScript program or name a module, after checking their
    /// syntax.
    #[arg(long)]
    skip_programs: bool,
    /// Print the result as JSON.
    #[arg(long)]
    json: bool,
}

/// How one scenario did.
#[derive(Serialize)]
struct Result {
    file: PathBuf,
    line: u32,
    title: String,
    /// `None` if the scenario is invalid.
    #[serde(serialize_with = "or_unreadable")]
    status: Option<Conclusion>,
    /// What its run has judged.
    #[serde(skip)]
    claims: Option<Claims>,
    /// It needs a user's program and was not run, which does not count as a failure.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    skipped: bool,
    digest: String,
    problems: Vec<Problem>,
    /// Warnings that do not fail the test.
    notes: Vec<Problem>,
    /// The out-of-date pins, with their replacements.
    #[serde(skip)]
    pins: Vec<Renewal>,
}

fn or_unreadable<S: Serializer>(
    status: &Option<Conclusion>,
    to: S,
) -> std::result::Result<S::Ok, S::Error> {
    match status {
        Some(conclusion) => conclusion.serialize(to),
        None => to.serialize_str("unreadable"),
    }
}

impl Result {
    /// Sets the status. A test demands more than a run does, so any other problem fails it too.
    fn conclude(&mut self) {
        let Some(mut claims) = self.claims.clone() else { return };
        if claims.conclusion() == Conclusion::Holds {
            let claim =
                |it: &Problem| Claim::new(ClaimKind::Expectation, &it.what, ClaimStatus::Violated);
            claims.extend(self.problems.iter().map(claim));
        }
        self.status = Some(claims.conclusion());
    }

    /// The scenario as one claim among those of all files.
    fn claim(&self) -> Option<Claim> {
        let status = if self.skipped { ClaimStatus::NotJudged } else { self.status?.into() };
        Some(Claim::new(ClaimKind::Expectation, &self.title, status))
    }
}

/// What is wrong, and on which line of the file. Line 0 means the scenario as a whole.
#[derive(Serialize)]
struct Problem {
    line: u32,
    what: String,
}

/// Tests everything below the given paths.
pub fn run(arguments: &Arguments) -> Judged {
    if arguments.update && arguments.paths.iter().any(|path| is_standard(path)) {
        return Err(refuse_flag("--update", "standard input cannot be rewritten"));
    }
    let mut files = Vec::new();
    let mut status = Status::Done;
    let mut seen = BTreeSet::new();
    for path in &arguments.paths {
        if let Err(error) = collect(path, &mut files, &mut seen) {
            input::complain_of_file(path, &error);
            status = Status::Unreadable;
        }
    }
    let mut results = Vec::new();
    let count = files.len() as u64;
    progress::begin("Testing the files");
    for (done, file) in (0..).zip(files) {
        progress::advance(done, count);
        let Some(source) = sources::open(&file) else {
            status = Status::Unreadable;
            continue;
        };
        let mut tested: Vec<Result> = match sources::scenarios(&file, &source.content) {
            Ok(found) => found.iter().map(|it| test(it, arguments.skip_programs)).collect(),
            Err(why) => {
                eprintln!("error: {}:{why}", file.display());
                status = Status::Unreadable;
                continue;
            }
        };
        if arguments.update {
            status = status.max(update(&source, &mut tested));
        }
        results.extend(tested);
    }
    if results.is_empty() && status == Status::Done {
        eprintln!("error: no scenarios were found in these paths");
        return Err(Status::Unreadable);
    }
    if arguments.json {
        print_json(&results);
    } else {
        results.iter().for_each(|result| out!("{}", tell(result)));
        let passed =
            results.iter().filter(|result| result.status == Some(Conclusion::Holds)).count();
        let skipped = results.iter().filter(|result| result.skipped).count();
        out_line!("{passed} of {} scenarios pass", results.len() - skipped);
        if skipped > 0 {
            out_line!("{skipped} for your own nodes skipped, and not judged");
        }
    }
    if status == Status::Done && results.iter().all(|result| result.skipped) {
        eprintln!("error: every scenario was skipped, so the result is unknown");
        return Err(Status::Unknown);
    }
    let claims: Option<Claims> = results.iter().map(Result::claim).collect();
    claims.filter(|_| status == Status::Done).ok_or(Status::Unreadable)
}

/// Rewrites a file's out-of-date pins, and clears the problems that they caused.
fn update(source: &TextFile, tested: &mut [Result]) -> Status {
    let text = &source.content;
    let lines = Vec::from_iter(text.lines());
    for result in &mut *tested {
        let (found, lost): (Vec<_>, _) = result.pins.drain(..).partition(|pin| pin.is_in(&lines));
        let told = |pin: Renewal| Problem {
            line: result.line,
            what: format!("this pin is not on its own line, so update it by hand: {}", pin.new),
        };
        result.notes.extend(lost.into_iter().map(told));
        result.pins = found;
    }
    let pins: Vec<Renewal> = tested.iter().flat_map(|result| result.pins.clone()).collect();
    if pins.is_empty() {
        return Status::Done;
    }
    if input::rewrite(source, &pin::renewed(text, &pins)) != Status::Done {
        return Status::Unreadable;
    }
    for result in tested {
        let pinned = BTreeSet::from_iter(result.pins.iter().map(|pin| pin.line));
        let renewed = |problem: &Problem| pinned.contains(&problem.line);
        result.problems.retain(|problem| !renewed(problem));
        result.notes.retain(|note| !renewed(note));
        let told =
            |pin: &Renewal| Problem { line: pin.line, what: format!("updated to {}", pin.new) };
        result.notes.extend(result.pins.iter().map(told));
        result.conclude();
    }
    Status::Done
}

fn test(found: &Found, skips_programs: bool) -> Result {
    let mut result = Result {
        file: found.file.clone(),
        line: found.first,
        title: String::new(),
        status: None,
        claims: None,
        skipped: false,
        digest: String::new(),
        problems: Vec::new(),
        notes: Vec::new(),
        pins: Vec::new(),
    };
    let scenario = match &found.scenario {
        Ok(scenario) => scenario,
        Err(wrong) => {
            result.problems = vec![Problem { line: wrong.line, what: wrong.why.clone() }];
            return result;
        }
    };
    let protocols = guests::protocols_for(&scenario.text);
    let text = match block_scenario_among(&scenario.text, &found.options, protocols) {
        Ok(text) => text,
        Err(BlockError::Options(what)) => {
            result.problems = vec![Problem { line: found.first - 1, what }];
            return result;
        }
        // These errors are reported below, with their positions.
        Err(BlockError::Text(_)) => scenario.text.clone(),
    };
    if is_diagram(&text) {
        return with_diagram(result, scenario);
    }
    let is_skipped = guests::are_in(&text) && (skips_programs || guests::is_exercise(&text));
    let prepared = match is_skipped {
        true => Err(None),
        false => guests::prepare(&text, scenario.module_source(&found.file)).map_err(Some),
    };
    if let Err(why) = prepared {
        match (why, parse(&text, DECLARATIONS)) {
            (Some(Unrunnable::Invalid(wrong)), _) | (_, Err(wrong)) => {
                result.problems = wrong.iter().map(|it| unreadable(it, scenario)).collect();
            }
            (why, Ok(parsed)) => {
                (result.status, result.skipped) = (Some(Conclusion::Unknown), is_skipped);
                result.title = parsed.title().to_string();
                if let Some(Unrunnable::NoEngine(what)) = why {
                    result.problems.push(Problem { line: 0, what });
                }
            }
        }
        return result;
    }
    match guests::run(&text) {
        Ok(mut run) => {
            let mut verdicts = run.finish();
            if run.is_challenge() {
                // Its expectations are judged with its solutions.
                verdicts.retain(|verdict| verdict.line == 0);
            }
            if run.declaration().has_guests() {
                add_diagnoses(&mut verdicts, &run);
            }
            let claims = run.claims_of(&verdicts);
            result.problems =
                problems(&run, &verdicts, claims.conclusion(), placer(scenario, &text));
            let at = placer(scenario, &text);
            let mistakes = [solutions::problems(&text, &run), run.slider_mistakes()].concat();
            let warnings = run.warnings().into_iter().filter(|it| !mistakes.contains(it));
            result.notes.extend(warnings.map(|(line, why)| at(line, why)));
            result.problems.extend(mistakes.into_iter().map(|(line, why)| at(line, why)));
            result
                .notes
                .extend(run.idle_picture_notes().into_iter().map(|(line, why)| at(line, why)));
            let caveat = happens_before_maelstrom::warning(run.world());
            result.notes.extend(caveat.map(|what| Problem { line: 0, what }));
            if !found.is_named {
                pinned(&mut result, scenario, &run.digest(), run.declaration());
                if text == scenario.text {
                    pinned_captions(&mut result, scenario, &run);
                }
            }
            result.title = run.parsed().title().to_string();
            result.digest = run.digest();
            result.claims = Some(claims);
            result.conclude();
        }
        Err(wrong) => {
            result.problems = wrong.iter().map(|wrong| unreadable(wrong, scenario)).collect();
        }
    }
    result
}

/// A written diagram has no verdicts. All that it claims is to be possible.
fn with_diagram(mut result: Result, diagram: &Expanded) -> Result {
    let placed = |all: Vec<Remark>| {
        all.into_iter().map(|(line, what)| problem(diagram, line, what)).collect()
    };
    match Written::read(&diagram.text) {
        Ok(Written { title, contradictions, doubts, .. }) => {
            let claim =
                Claim::new(ClaimKind::Expectation, "The diagram can be read", ClaimStatus::Holds);
            (result.problems, result.notes) = (placed(contradictions), placed(doubts));
            (result.title, result.claims) = (title, Some(Claims::from_iter([claim])));
            result.conclude();
        }
        Err(wrong) => result.problems = wrong.iter().map(|it| unreadable(it, diagram)).collect(),
    }
    result
}

/// Says what a program has done wrong, which the name of a check does not.
fn add_diagnoses(verdicts: &mut [Verdict], run: &Run) {
    for violation in run.violations() {
        let name = run.declaration().checks[usize::from(violation.check)].plain;
        if let Some(verdict) = verdicts.iter_mut().find(|it| it.plain == name) {
            verdict.detail += &format!(". {}", violation.statement);
        }
    }
}

/// Compares a scenario's pins with its run. Pins in included files apply only to those files.
fn pinned(result: &mut Result, scenario: &Expanded, digest: &str, declaration: &Declaration) {
    for pin in pin::pins(&scenario.text) {
        let Origin { line, included: None } = scenario.origin(pin.line) else { continue };
        match pin.judge(digest, declaration) {
            Held::Same => continue,
            Held::Broken(what) => result.problems.push(Problem { line, what }),
            Held::Older(what) => result.notes.push(Problem { line, what }),
        }
        let (old, new) = (pin.written.to_string(), pin::line(digest, declaration));
        result.pins.push(Renewal { line, old, new });
    }
}

/// Notes the captions whose pins are missing or out of date.
fn pinned_captions(result: &mut Result, scenario: &Expanded, run: &Run) {
    for (number, note) in run.renewed_run_notes() {
        let Origin { line, included: None } = scenario.origin(number) else { continue };
        let statement = &run.parsed().statements[number as usize - 1];
        let Some(old) = statement.written_run_note() else { continue };
        let what =
            "this caption is not pinned to its run; check that it is true, then use --update";
        result.notes.push(Problem { line, what: what.to_string() });
        result.pins.push(Renewal { line, old: old.to_string(), new: note.to_string() });
    }
}

/// A problem with a line of a scenario, placed in its file. Line 0 is the scenario as a whole.
fn problem(scenario: &Expanded, line: u32, what: String) -> Problem {
    match scenario.origin(line) {
        _ if line == 0 => Problem { line, what },
        Origin { line, included: None } => Problem { line, what },
        Origin { line, included: Some((file, number)) } => {
            Problem { line, what: format!("in {}, line {number}: {what}", file.display()) }
        }
    }
}

fn unreadable(wrong: &Diagnostic, scenario: &Expanded) -> Problem {
    let Diagnostic { column, message, hint, .. } = wrong;
    let what = format!("column {column}: {message} {hint}");
    problem(scenario, wrong.line, what.trim_end().to_string())
}

/// Places a problem with a line of `played`, which may have one line more than the file: the seed.
fn placer(scenario: &Expanded, played: &str) -> impl Fn(u32, String) -> Problem {
    let added = played.lines().count() > scenario.text.lines().count();
    let same = played.lines().zip(scenario.text.lines()).take_while(|(one, other)| one == other);
    let same = same.count() as u32;
    move |line, what| problem(scenario, line - u32::from(added && line > same), what)
}

/// Everything that makes a scenario fail, in order of lines.
fn problems(
    run: &Run,
    verdicts: &[Verdict],
    conclusion: Conclusion,
    at: impl Fn(u32, String) -> Problem,
) -> Vec<Problem> {
    let limit = play::limit(run);
    let detailed = |it: &Verdict| at(it.line, format!("{}: {}", it.plain, it.detail));
    let open = verdicts.iter().filter(|it| it.status() == VerdictStatus::NotDue && limit.is_none());
    let open =
        open.map(|it| at(it.line, format!("{}: {}", it.plain, Claim::of_verdict(it, true).reason)));
    let failed = verdicts.iter().filter(|verdict| verdict.fails).map(|verdict| {
        let mut problem = detailed(verdict);
        // Most blocks exist to show an anomaly.
        if verdict.status() == VerdictStatus::Violated
            && !verdict.formal.is_empty()
            && !verdict.expected
        {
            let line = format!("expect violated {}", check_words(&verdict.plain));
            problem.what += &format!(". If that is intended, add the line “{line}”");
        }
        problem
    });
    let idle = run.without_effect().into_iter();
    let idle = idle.map(|(line, why)| at(line, format!("this line has no effect: {why}")));
    let unspoken = run.pending_captions().into_iter();
    let unspoken = unspoken.map(|line| at(line, "this caption is never shown".to_string()));
    // Undecided checks are listed only if nothing has failed.
    let is_unknown = conclusion == Conclusion::Unknown;
    let lacks_verdict =
        |it: &Verdict| it.is_undecided() || it.line > 0 && it.status() == VerdictStatus::NotJudged;
    let unknown = verdicts.iter().filter(|it| is_unknown && lacks_verdict(it));
    let unknown = unknown.map(detailed);
    let spent = limit.map(|limit| at(0, play::cut_short_at(run.time_us(), limit)));
    let mut problems: Vec<Problem> =
        failed.chain(open).chain(idle).chain(unspoken).chain(unknown).chain(spent).collect();
    problems.sort_by_key(|problem| problem.line);
    problems
}

/// Formats a result: one line for the scenario, and one for each problem and note.
fn tell(result: &Result) -> String {
    let word = match result.status {
        _ if result.skipped => "skipped",
        Some(Conclusion::Holds) => "ok",
        Some(Conclusion::Unknown) => "unknown",
        _ => "FAILED",
    };
    let file = plain(&result.file.display().to_string());
    let place = if result.line > 1 { format!("{file}:{}", result.line) } else { file.clone() };
    let title =
        if result.title.is_empty() { String::new() } else { format!("  {}", plain(&result.title)) };
    let mut out = format!("{word:<7} {place}{title}\n");
    let line_of = |it: &Problem| if it.line == 0 { result.line } else { it.line };
    for problem in &result.problems {
        out += &format!("        {file}:{}: {}\n", line_of(problem), plain(&problem.what));
    }
    for note in &result.notes {
        out += &format!("        {file}:{}: note: {}\n", line_of(note), plain(&note.what));
    }
    out
}
