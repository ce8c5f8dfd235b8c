//! Finds and reads the files of a history or log. A folder stands for the files in it that matter.

use crate::shared::file::is_standard;
use crate::shared::kinds::Kind;
use flate2::read::MultiGzDecoder;
use happens_before_histories::{Files, Unreadable, one_line};
use std::fs::File;
use std::io::Read;
use std::path::{Path, PathBuf};

/// The files of a run folder that hold its history, the most complete first.
const HISTORIES: [&str; 5] =
    ["history.edn", "history.jsonl", "history.json", "history.txt", "jepsen.log"];

/// How much of a run's log is read for the command line at its start.
const TEST_LOG_BYTES: u64 = 1 << 16;

/// Which files in a folder to read, or why there are none.
type Choose = fn(&Path) -> Result<Vec<PathBuf>, String>;

/// Reads the files of a history; complains on standard error if it cannot.
pub fn history(paths: &[PathBuf]) -> Option<Files> {
    let paths = expand(paths, in_run_folder)?;
    let mut files = read(&paths)?;
    if let [path] = paths.as_slice()
        && histories_in(path.parent().unwrap_or(path)).any(|history| history == *path)
        && let Some(log) =
            plain_or_packed(path.with_file_name("jepsen.log")).find(|it| it.is_file())
        && let Ok(start) = File::open(&log).and_then(|file| unpacked(&log, file, TEST_LOG_BYTES))
    {
        // Only the command line matters, and the cut may fall within a character.
        files.set_test_log(encoding_rs::UTF_8.decode(&start).0.into_owned());
    }
    Some(files)
}

/// Reads the files of a log with vector clocks; complains on standard error if it cannot.
pub fn log(paths: &[PathBuf]) -> Option<Files> {
    read(&expand(paths, in_log_folder)?)
}

/// Reads one text; complains on standard error if it cannot.
pub fn text(path: &Path) -> Option<String> {
    let text = happens_before_histories::decode(bytes(path)?);
    text.map_err(|wrong| complain_of(path, &wrong.to_string())).ok()
}

/// Prints an error with the file and line that it is about.
pub fn complain(files: &Files, wrong: &Unreadable) {
    let (name, line) = files.locate(wrong.line);
    if let Some(kind @ (Kind::Scenario | Kind::Page)) = Kind::named(Path::new(name)) {
        return kind.complain(Path::new(name), "reads histories and logs");
    }
    eprintln!("error: {}: line {line}: {}", one_line(name), wrong.reason);
    if let Some(numbering) = numbering(files).filter(|_| wrong.reason.contains("line ")) {
        eprintln!("{numbering}");
    }
}

/// How the lines of several files are numbered in a report.
pub fn numbering(files: &Files) -> Option<String> {
    let starts = files.first_lines().map(|(name, line)| format!("{name} starts at line {line}"));
    let starts: Vec<String> = starts.collect();
    (starts.len() > 1).then(|| {
        one_line(&format!("line numbers continue from one file to the next: {}", starts.join(", ")))
    })
}

fn complain_of(path: &Path, reason: &str) {
    eprintln!("error: cannot read {}: {reason}", one_line(&path.display().to_string()));
}

fn expand(paths: &[PathBuf], choose: Choose) -> Option<Vec<PathBuf>> {
    let mut all = Vec::new();
    for path in paths {
        match !is_standard(path) && path.is_dir() {
            true => all.extend(choose(path).map_err(|why| complain_of(path, &why)).ok()?),
            false => all.push(path.clone()),
        }
    }
    Some(all)
}

/// The history in a folder of Jepsen's or Maelstrom's `store`, in a report of etcd's robustness
/// tests, or in a folder of node logs.
fn in_run_folder(folder: &Path) -> Result<Vec<PathBuf>, String> {
    let runs = [folder.to_path_buf(), folder.join("latest")];
    let candidates = runs.iter().flat_map(|run| histories_in(run));
    if let Some(history) = candidates.into_iter().find(|path| path.is_file()) {
        return Ok(vec![history]);
    }
    let entries = entries(folder)?;
    let operations = entries.iter().map(|client| client.join("operations.json"));
    let node_logs = entries.iter().filter(|it| folder.ends_with("node-logs") && ends(it, ".log"));
    let found: Vec<PathBuf> =
        operations.chain(node_logs.cloned()).filter(|it| it.is_file()).collect();
    if found.is_empty() {
        return Err(format!(
            "this folder has no {} and no */operations.json",
            HISTORIES.join(", ")
        ));
    }
    Ok(found)
}

/// Where a run folder may have its history, the most complete first.
fn histories_in(run: &Path) -> impl Iterator<Item = PathBuf> {
    HISTORIES.iter().flat_map(|name| plain_or_packed(run.join(name)))
}

fn plain_or_packed(path: PathBuf) -> impl Iterator<Item = PathBuf> {
    [path.with_added_extension("gz"), path].into_iter().rev()
}

/// GoVector's logs in a folder, or else all files that are named like logs.
fn in_log_folder(folder: &Path) -> Result<Vec<PathBuf>, String> {
    let entries = entries(folder)?;
    let named = |suffix: &str| -> Vec<PathBuf> {
        entries.iter().filter(|it| ends(it, suffix) && it.is_file()).cloned().collect()
    };
    let found = ["Log.txt", ".log", ".txt"].into_iter().map(named).find(|it| !it.is_empty());
    found.ok_or_else(|| "this folder has no *Log.txt, *.log or *.txt".to_string())
}

fn ends(path: &Path, suffix: &str) -> bool {
    path.to_string_lossy().ends_with(suffix)
}

/// What a folder holds, sorted by name.
fn entries(folder: &Path) -> Result<Vec<PathBuf>, String> {
    let entries = folder.read_dir().and_then(|all| all.map(|it| Ok(it?.path())).collect());
    let mut entries: Vec<PathBuf> = entries.map_err(|error| error.to_string())?;
    entries.sort();
    Ok(entries)
}

fn read(paths: &[PathBuf]) -> Option<Files> {
    let mut files = Files::default();
    for path in paths {
        let added = files.add(&path.display().to_string(), bytes(path)?);
        added.map_err(|wrong| complain_of(path, &wrong.to_string())).ok()?;
    }
    Some(files)
}

/// The bytes of a file or of standard input, if they are within the limit.
fn bytes(path: &Path) -> Option<Vec<u8>> {
    let most = Files::BYTES_MAX as u64;
    let too_large =
        || std::io::Error::other(format!("it is larger than the limit of {} MiB", most >> 20));
    let bytes = match is_standard(path) {
        true => read_at_most(std::io::stdin().lock(), most + 1),
        false => File::open(path).and_then(|file| match file.metadata()?.len() > most {
            true => Err(too_large()),
            false => unpacked(path, file, most + 1),
        }),
    };
    let bytes = bytes.and_then(|it| if it.len() as u64 > most { Err(too_large()) } else { Ok(it) });
    bytes.map_err(|error| complain_of(path, &error.to_string())).ok()
}

/// The first bytes of a file, or of its content if it is named `*.gz`.
fn unpacked(path: &Path, file: File, most: u64) -> std::io::Result<Vec<u8>> {
    if !path.extension().is_some_and(|it| it.eq_ignore_ascii_case("gz")) {
        return read_at_most(file, most);
    }
    read_at_most(MultiGzDecoder::new(file), most).map_err(|error| {
        let cure = "copy it again, or remove .gz from its name if it is not compressed";
        std::io::Error::other(format!("it is not valid gzip ({error}); {cure}"))
    })
}

fn read_at_most(source: impl Read, most: u64) -> std::io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    source.take(most).read_to_end(&mut bytes)?;
    bytes.shrink_to_fit();
    Ok(bytes)
}
