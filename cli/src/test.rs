//! `test PATH...`: plays and judges every scenario that a repository holds, so that its
//! documentation never lies. A scenario passes when everything in it is true: what must hold
//! holds, every line has an effect, every caption is spoken, and a pinned run is still that run.

use crate::input;
use crate::markdown;
use crate::output::{out, out_line};
use crate::pin::{self, Held, Renewal};
use crate::play::{self, Report};
use crate::status::Status;
use crate::tags::{Tagged, tagged};
use happens_before::declare::Declaration;
use happens_before::export::{Wrong, played};
use happens_before::run::{Outcome, Run, Verdict};
use happens_before::scenario::Diagnostic;
use serde::Serialize;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// Where to look and how to report.
#[derive(clap::Args)]
pub struct Arguments {
    /// Files and folders; hidden folders, node_modules and target are left out.
    #[arg(required = true)]
    paths: Vec<PathBuf>,
    /// Write the digest of each run into the line "# digest:" of its text, where there is one.
    #[arg(long)]
    update: bool,
    /// As JSON.
    #[arg(long)]
    json: bool,
}

/// A scenario and where it stands.
struct Found {
    file: PathBuf,
    /// Line of the file on which the scenario begins, from 1.
    first: u32,
    text: String,
    /// What stands after the name of its block: the page plays the seed that it gives.
    options: String,
    /// A tag names its file: its pins are for the file by itself, not for the tag's seed.
    is_named: bool,
}

/// How one scenario did.
#[derive(Serialize)]
struct Result {
    file: PathBuf,
    line: u32,
    title: String,
    status: Status,
    digest: String,
    problems: Vec<Problem>,
    /// What is worth a look and fails nothing.
    notes: Vec<Problem>,
    /// Lines of the file that pin another run, as they should be.
    #[serde(skip)]
    pins: Vec<Renewal>,
}

/// What is wrong, and the line of the file that says so; 0 for the scenario as a whole.
#[derive(Serialize)]
struct Problem {
    line: u32,
    what: String,
}

/// Tests everything below the given paths; the worst counts.
pub fn run(arguments: &Arguments) -> Status {
    let mut files = Vec::new();
    let mut status = Status::Holds;
    let mut seen = BTreeSet::new();
    for path in &arguments.paths {
        if let Err(error) = collect(path, &mut files, &mut seen) {
            eprintln!("error: cannot read {}: {error}", path.display());
            status = Status::Unreadable;
        }
    }
    let mut results = Vec::new();
    for file in files {
        let Some(text) = input::read(&file) else {
            status = Status::Unreadable;
            continue;
        };
        let mut tested: Vec<Result> = scenarios(&file, &text).iter().map(test).collect();
        if arguments.update {
            status = status.max(update(&file, &text, &mut tested));
        }
        results.extend(tested);
    }
    if results.is_empty() && status == Status::Holds {
        eprintln!("error: no scenario found there");
        return Status::Unreadable;
    }
    let worst = results.iter().map(|result| result.status).max().unwrap_or(status);
    if arguments.json {
        return play::print_json(&results).max(worst).max(status);
    }
    for result in &results {
        out!("{}", tell(result));
    }
    let passed = results.iter().filter(|result| result.status == Status::Holds).count();
    out_line!("{passed} of {} scenarios pass", results.len());
    worst.max(status)
}

/// Files below a path, in order of their names. Links are followed, but into no folder twice.
fn collect(
    path: &Path,
    files: &mut Vec<PathBuf>,
    seen: &mut BTreeSet<PathBuf>,
) -> std::io::Result<()> {
    if !path.is_dir() {
        // A file that was named is wanted, whatever it is called.
        std::fs::metadata(path)?;
        files.push(path.to_path_buf());
        return Ok(());
    }
    if !seen.insert(path.canonicalize()?) {
        return Ok(());
    }
    let entries: std::io::Result<Vec<_>> = std::fs::read_dir(path)?.collect();
    let mut paths: Vec<PathBuf> = entries?.iter().map(std::fs::DirEntry::path).collect();
    paths.sort();
    for path in paths {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        let skipped = name.starts_with('.') || name == "node_modules" || name == "target";
        if path.is_dir() && !skipped {
            collect(&path, files, seen)?;
        } else if path.is_file() && (is_markdown(&path) || is_html(&path) || is_scenario(&path)) {
            files.push(path);
        }
    }
    Ok(())
}

fn has_extension(path: &Path, wanted: &str) -> bool {
    path.extension().is_some_and(|extension| extension.eq_ignore_ascii_case(wanted))
}

fn is_markdown(path: &Path) -> bool {
    ["md", "mdx", "markdown"].iter().any(|wanted| has_extension(path, wanted))
}

fn is_html(path: &Path) -> bool {
    ["html", "htm"].iter().any(|wanted| has_extension(path, wanted))
}

fn is_scenario(path: &Path) -> bool {
    has_extension(path, "hb")
}

/// In the order in which they stand there.
fn scenarios(file: &Path, text: &str) -> Vec<Found> {
    let found = |first, text, options: &str| {
        let (file, options) = (file.to_path_buf(), options.to_string());
        Found { file, first, text, options, is_named: false }
    };
    let in_tags = |html: &str| -> Vec<Found> {
        let of = |tag: Tagged| match &tag.file {
            None => Some(found(tag.first, tag.text, &tag.options)),
            Some(address) => named(file, &tag, address),
        };
        tagged(html).into_iter().filter_map(of).collect()
    };
    if is_markdown(file) {
        let mut all = in_tags(&markdown::html(text));
        let ours = markdown::blocks(text).into_iter();
        all.extend(ours.map(|block| found(block.first(), block.content, &block.options)));
        all.sort_by_key(|found| found.first);
        all
    } else if is_html(file) {
        in_tags(text)
    } else {
        vec![found(1, text.to_string(), "")]
    }
}

/// The file that a tag of this page names, with the tag's options. Where a site puts what is not
/// beside the page, only its tool knows.
fn named(page: &Path, tag: &Tagged, address: &str) -> Option<Found> {
    let file = page.parent().unwrap_or(page).join(address);
    let is_beside = Path::new(address).is_relative() && file.is_file();
    let Some(text) = is_beside.then(|| input::read(&file)).flatten() else {
        let place = format!("{}:{}", page.display(), tag.first);
        eprintln!("warning: {place}: this tag is not played, for {address} is not beside the page");
        return None;
    };
    Some(Found { file, first: 1, text, options: tag.options.clone(), is_named: true })
}

/// Writes the pins of a file anew; then they are no problem any more.
fn update(file: &Path, text: &str, tested: &mut [Result]) -> Status {
    for result in &mut *tested {
        let (found, lost): (Vec<_>, _) = result.pins.drain(..).partition(|pin| pin.is_in(text));
        let told = |pin: Renewal| Problem {
            line: result.line,
            what: format!(
                "its pin has no line of its own in the file; write it there: {}",
                pin.new
            ),
        };
        result.notes.extend(lost.into_iter().map(told));
        result.pins = found;
    }
    let pins: Vec<Renewal> = tested.iter().flat_map(|result| result.pins.clone()).collect();
    if pins.is_empty() {
        return Status::Holds;
    }
    if let Err(error) = std::fs::write(file, pin::renewed(text, &pins)) {
        eprintln!("error: cannot write {}: {error}", file.display());
        return Status::Unreadable;
    }
    for result in tested {
        let renewed = |problem: &Problem| result.pins.iter().any(|pin| pin.line == problem.line);
        result.problems.retain(|problem| !renewed(problem));
        result.notes.retain(|note| !renewed(note));
        let told = |pin: &Renewal| Problem { line: pin.line, what: format!("now {}", pin.new) };
        result.notes.extend(result.pins.iter().map(told));
        if result.status == Status::Violated && result.problems.is_empty() {
            result.status = Status::Holds;
        }
    }
    Status::Holds
}

fn test(found: &Found) -> Result {
    let mut result = Result {
        file: found.file.clone(),
        line: found.first,
        title: String::new(),
        status: Status::Unreadable,
        digest: String::new(),
        problems: Vec::new(),
        notes: Vec::new(),
        pins: Vec::new(),
    };
    let text = match played(&found.text, &found.options) {
        Ok(text) => text,
        Err(Wrong::Options(what)) => {
            result.problems = vec![Problem { line: found.first - 1, what }];
            return result;
        }
        // Said below, with its places.
        Err(Wrong::Text(_)) => found.text.clone(),
    };
    match Run::new(&text) {
        Ok(mut run) => {
            let report = play::finish(&mut run);
            result.problems = problems(&report, found, &text);
            result.notes.extend(report.warnings.iter().map(|warning| Problem {
                line: line_in_file(found, &text)(warning.line),
                what: warning.why.clone(),
            }));
            pinned(&mut result, found, &report.digest, run.declaration());
            result.status = match report.status {
                Status::Holds if !result.problems.is_empty() => Status::Violated,
                status => status,
            };
            result.title = report.title;
            result.digest = report.digest;
        }
        Err(wrong) => {
            result.problems = wrong.iter().map(|wrong| unreadable(wrong, found)).collect();
        }
    }
    result
}

/// Holds the pins of a text against its run.
fn pinned(result: &mut Result, found: &Found, digest: &str, declaration: &Declaration) {
    for pin in pin::pins(&found.text).filter(|_| !found.is_named) {
        let line = found.first + pin.line - 1;
        match pin.judge(digest, declaration) {
            Held::Same => continue,
            Held::Broken(what) => result.problems.push(Problem { line, what }),
            Held::Older(what) => result.notes.push(Problem { line, what }),
        }
        let (old, new) = (pin.written.to_string(), pin::line(digest, declaration));
        result.pins.push(Renewal { line, old, new });
    }
}

fn unreadable(wrong: &Diagnostic, found: &Found) -> Problem {
    let Diagnostic { column, message, hint, .. } = wrong;
    let what = format!("column {column}: {message} {hint}");
    Problem { line: found.first + wrong.line - 1, what: what.trim_end().to_string() }
}

/// Maps a line of the played text to its line in the file. `played` may have one more line: the seed.
fn line_in_file(found: &Found, played: &str) -> impl Fn(u32) -> u32 {
    let added = played.lines().count() > found.text.lines().count();
    let same = played.lines().zip(found.text.lines()).take_while(|(one, other)| one == other);
    let same = same.count() as u32;
    move |line| match line {
        0 => 0,
        _ if added && line > same => found.first + line - 2,
        _ => found.first + line - 1,
    }
}

/// Everything that makes a scenario fail, in order of lines.
fn problems(report: &Report, found: &Found, played: &str) -> Vec<Problem> {
    let at = line_in_file(found, played);
    let open = |verdict: &&Verdict| verdict.outcome == Outcome::Pending && !report.cut_short;
    let open = report.verdicts.iter().filter(open).map(|verdict| Problem {
        line: at(verdict.line),
        what: format!("{}: the run ends before that is decided", verdict.plain),
    });
    let failed = report.verdicts.iter().filter(|verdict| verdict.fails).map(|verdict| Problem {
        line: at(verdict.line),
        what: format!("{}: {}", verdict.plain, verdict.detail),
    });
    let idle = report.without_effect.iter().map(|idle| Problem {
        line: at(idle.line),
        what: format!("this line has no effect: {}", idle.why),
    });
    let unspoken = report
        .unspoken
        .iter()
        .map(|&line| Problem { line: at(line), what: "this caption is never spoken".to_string() });
    // Of what fails it does not matter what else nobody knows.
    let is_unknown = report.status == Status::Unknown;
    let unknown = report.verdicts.iter().filter(|it| is_unknown && it.outcome == Outcome::Unknown);
    let unknown = unknown.map(|verdict| Problem {
        line: at(verdict.line),
        what: format!("{}: {}", verdict.plain, verdict.detail),
    });
    let spent = (is_unknown && report.cut_short)
        .then(|| Problem { line: 0, what: "a budget ran out before all was known".to_string() });
    let mut problems: Vec<Problem> =
        failed.chain(open).chain(idle).chain(unspoken).chain(unknown).chain(spent).collect();
    problems.sort_by_key(|problem| problem.line);
    problems
}

/// One line for what passes, one more for each problem and note.
fn tell(result: &Result) -> String {
    let word = match result.status {
        Status::Holds => "ok",
        Status::Unknown => "unknown",
        Status::Violated | Status::Unreadable => "FAILED",
    };
    let file = result.file.display();
    let place = if result.line > 1 { format!("{file}:{}", result.line) } else { file.to_string() };
    let title = if result.title.is_empty() { String::new() } else { format!("  {}", result.title) };
    let mut out = format!("{word:<7} {place}{title}\n");
    for problem in &result.problems {
        let line = if problem.line == 0 { result.line } else { problem.line };
        out += &format!("        {file}:{line}: {}\n", problem.what);
    }
    for note in &result.notes {
        out += &format!("        {file}:{}: note: {}\n", note.line, note.what);
    }
    out
}
