//! `maelstrom serve`: the tests in `store/`, as the page asks for them.

use super::store::{self, REPORT, ROOT};
use crate::shared::recording::{RECORDING, SHRUNK_RECORDING, main_file};
use crate::shared::serving::{Served, Serving, serve};
use crate::shared::status::Status;
use happens_before::run::Conclusion;
use serde_json::{Value, json};
use std::fs::{self, File};
use std::io::{Read, Seek, SeekFrom};
use std::path::{Path, PathBuf};

/// The files of a test that are served, besides its nodes' logs.
const FILES: [&str; 11] = [
    SHRUNK_RECORDING,
    store::SHRUNK,
    store::SCENARIO,
    RECORDING,
    REPORT,
    store::LATENCY_PLOT,
    store::RATE_PLOT,
    "results.edn",
    "history.edn",
    "history.txt",
    "jepsen.log",
];

pub fn run(serving: &Serving) -> Result<Status, String> {
    let latest = store::tests().into_iter().next().ok_or_else(|| {
        format!(
            "there is no test in {ROOT}/. Run `happens-before maelstrom test` in this folder first."
        )
    })?;
    Ok(serve(Some(&format!("{}/{}", address(&latest), main_file(&latest))), &file, serving))
}

/// A test's folder, with `/` between its parts on every system.
fn address(test: &Path) -> String {
    test.iter().map(|part| part.to_string_lossy()).collect::<Vec<_>>().join("/")
}

/// The folder is read for each request, so that a reload shows the tests that have been run since.
fn file(name: &str) -> Option<Served> {
    if name.strip_prefix(ROOT) == Some("/tests.json") {
        let tests: Vec<Value> = store::tests().iter().map(|test| entry(test)).collect();
        return Some(Served::text(Value::from(tests).to_string()));
    }
    let tests = store::tests();
    let (test, rest) = match name {
        RECORDING => (tests.first()?, name),
        _ => tests
            .iter()
            .find_map(|test| Some((test, name.strip_prefix(&(address(test) + "/"))?)))?,
    };
    let path = files(test).into_iter().find(|file| file == rest).map(|file| test.join(file))?;
    let body = fs::read(path).ok()?;
    Some(if rest.ends_with(".svg") { Served::svg(body) } else { Served::text(body) })
}

/// The names of the files that are served from a test's folder.
fn files(test: &Path) -> Vec<String> {
    let logs = fs::read_dir(test.join("node-logs")).into_iter().flatten().flatten();
    let mut logs: Vec<String> =
        logs.map(|it| format!("node-logs/{}", it.file_name().display())).collect();
    logs.retain(|log| log.ends_with(".log"));
    logs.sort_by(|one, other| (one.len(), one).cmp(&(other.len(), other)));
    let all = FILES.map(String::from).into_iter().chain(logs);
    all.filter(|file| test.join(file).is_file()).collect()
}

fn entry(test: &Path) -> Value {
    json!({
        "folder": address(test),
        "opens": main_file(test),
        "files": files(test),
        "status": status(test.join("results.edn")).unwrap_or(Conclusion::Unknown),
    })
}

/// The last entry of `results.edn` is the test's verdict, here and in Maelstrom.
fn status(results: PathBuf) -> Option<Conclusion> {
    let (mut file, mut tail) = (File::open(results).ok()?, Vec::new());
    file.seek(SeekFrom::Start(file.metadata().ok()?.len().saturating_sub(64))).ok()?;
    file.read_to_end(&mut tail).ok()?;
    match String::from_utf8_lossy(&tail).rsplit_once(":valid? ")?.1.trim_end() {
        "true}" => Some(Conclusion::Holds),
        "false}" => Some(Conclusion::Violated),
        _ => None,
    }
}
