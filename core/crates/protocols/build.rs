//! Collects `src/*/scenarios/*.hb` into the catalogue. A file begins with a header of comments,
//! which is not part of the scenario that users see:
//!
//! ```text
//! # chapter: Networks
//! # position: 70
//! # summary: One sentence for the scenario's card.
//! # keywords: retry, idempotency key
//! # digest: 624223e065b27363 (world 3, rpc 1)
//! ```
//!
//! Scenarios are sorted by position, which is optional, and a chapter comes where its first
//! scenario does. The page opens with the first scenario of all.

use std::collections::BTreeMap;
use std::error::Error;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::{env, fs};

const KEYS: [&str; 5] = ["chapter", "position", "summary", "keywords", "digest"];

struct Scenario {
    folder: String,
    name: String,
    chapter: String,
    position: u32,
    title: String,
    summary: String,
    keywords: String,
    digest: String,
    text: String,
}

fn main() -> ExitCode {
    match generate() {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("{error}");
            ExitCode::FAILURE
        }
    }
}

fn generate() -> Result<(), Box<dyn Error>> {
    // A new protocol changes the registry, so its folder is noticed too.
    println!("cargo::rerun-if-changed=src/registry.rs");
    let mut scenarios = Vec::new();
    for folder in children(Path::new("src"))? {
        let files = folder.join("scenarios");
        if !files.is_dir() {
            continue;
        }
        println!("cargo::rerun-if-changed={}", files.display());
        for file in children(&files)? {
            if file.extension().is_some_and(|extension| extension == "hb") {
                let scenario = read(&folder, &file);
                scenarios.push(scenario.map_err(|error| format!("{}: {error}", file.display()))?);
            }
        }
    }
    scenarios.sort_by_key(|scenario| scenario.position);
    let mut chapters = BTreeMap::new();
    for (place, scenario) in scenarios.iter().enumerate() {
        chapters.entry(scenario.chapter.clone()).or_insert(place);
    }
    scenarios.sort_by_key(|scenario| chapters[&scenario.chapter]);

    let (mut entries, mut files) = (String::new(), String::new());
    for (place, scenario) in scenarios.iter().enumerate() {
        let Scenario { folder, name, chapter, title, summary, keywords, digest, text, .. } =
            scenario;
        entries += &format!(
            "Entry {{ tab: {chapter:?}, name: {name:?}, title: {title:?}, about: {summary:?}, \
             text: {text:?}, hero: {} }},\n",
            place == 0
        );
        files += &format!(
            "File {{ name: {name:?}, folder: {folder:?}, keywords: {keywords:?}, \
             digest: {digest:?} }},\n"
        );
    }
    let out = PathBuf::from(env::var("OUT_DIR")?);
    fs::write(out.join("entries.rs"), format!("[{entries}]"))?;
    fs::write(out.join("files.rs"), format!("[{files}]"))?;
    Ok(())
}

fn children(folder: &Path) -> std::io::Result<Vec<PathBuf>> {
    let paths = fs::read_dir(folder)?.map(|entry| entry.map(|entry| entry.path()));
    let mut paths = paths.collect::<Result<Vec<_>, _>>()?;
    paths.sort();
    Ok(paths)
}

fn read(folder: &Path, file: &Path) -> Result<Scenario, Box<dyn Error>> {
    let content = fs::read_to_string(file)?.trim_start_matches('\u{feff}').replace("\r\n", "\n");
    let (header, text) = content
        .split_once("\n\n")
        .ok_or("expected a header, a blank line and then the scenario")?;
    let mut values = BTreeMap::new();
    for (number, line) in (1..).zip(header.lines()) {
        let pair = line.strip_prefix('#').and_then(|rest| rest.split_once(':'));
        let (key, value) = pair.filter(|(key, _)| KEYS.contains(&key.trim())).ok_or_else(|| {
            format!("line {number}: expected `# KEY: value`, where KEY is one of {KEYS:?}")
        })?;
        values.insert(key.trim(), value.trim());
    }
    let required = |key: &str| {
        let value = values.get(key).map(|value| value.to_string());
        value.ok_or_else(|| format!("the header has no line `# {key}:`"))
    };
    let position = values.get("position").map_or(Ok(u32::MAX), |number| number.parse());
    let title = text.lines().find_map(|line| line.strip_prefix("scenario \"")?.strip_suffix('"'));
    let stem = |path: &Path| path.file_stem().unwrap_or_default().to_string_lossy().into_owned();
    Ok(Scenario {
        folder: stem(folder),
        name: stem(file),
        chapter: required("chapter")?,
        position: position.map_err(|_| "the position must be a whole number")?,
        title: title.ok_or("expected a line `scenario \"Title\"`")?.to_string(),
        summary: required("summary")?,
        keywords: required("keywords")?,
        digest: required("digest")?.split(' ').next().unwrap_or_default().to_string(),
        text: text.to_string(),
    })
}
