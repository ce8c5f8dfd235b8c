//! Reads `src/*/scenarios/*.hb`, for the crate's catalogue and, in `xtask`, for the page's. A file
//! begins with a header of comments, which is not part of the scenario that users see:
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

use happens_before_directives::Keyword::{Chapter, Digest, Keywords, Position, Summary};
use happens_before_directives::directives;
use std::collections::BTreeMap;
use std::error::Error;
use std::fs;
use std::path::{Path, PathBuf};

/// A scenario's file.
pub struct Scenario {
    pub folder: String,
    pub name: String,
    pub chapter: String,
    position: u32,
    pub title: String,
    pub summary: String,
    pub keywords: String,
    pub digest: String,
    pub text: String,
}

/// The scenarios in the folders of `protocols`, in the order in which they are offered.
pub fn collect(protocols: &Path, folders: &[&str]) -> Result<Vec<Scenario>, Box<dyn Error>> {
    let mut folders = folders.to_vec();
    folders.sort_unstable();
    let mut scenarios = Vec::new();
    for folder in folders {
        let folder = protocols.join(folder);
        let files = folder.join("scenarios");
        if !files.is_dir() {
            continue;
        }
        for file in children(&files)? {
            if file.extension().is_some_and(|extension| extension == "hb") {
                let scenario = read(&folder, &file);
                scenarios.push(scenario.map_err(|error| format!("{}: {error}", file.display()))?);
            }
        }
    }
    scenarios.sort_by_key(|scenario| scenario.position);
    let mut chapters = BTreeMap::new();
    for (index, scenario) in scenarios.iter().enumerate() {
        chapters.entry(scenario.chapter.clone()).or_insert(index);
    }
    scenarios.sort_by_key(|scenario| chapters[&scenario.chapter]);
    Ok(scenarios)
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
    let mut text = text.to_string();
    for (number, line) in (1..).zip(header.lines()) {
        match directives(line.strip_prefix('#').unwrap_or_default()).next() {
            // A comment about the picture belongs to the scenario, so it moves to its end.
            Some(it) if it.keyword.is_about_picture() => {
                text = format!("{}\n{line}\n", text.trim_end())
            }
            Some(it) if matches!(it.keyword, Chapter | Position | Summary | Keywords | Digest) => {
                values.insert(it.words, it.text);
            }
            _ => {
                let keys = "chapter, position, summary, keywords or digest";
                return Err(
                    format!("line {number}: expected `# KEY: value`, where KEY is {keys}").into()
                );
            }
        }
    }
    let required = |key: &str| {
        let value = values.get(key).map(|value| value.to_string());
        value.ok_or_else(|| format!("the header has no line `# {key}:`"))
    };
    let position = values.get("position").map_or(Ok(u32::MAX), |number| number.parse());
    let title = text.lines().find_map(|line| line.strip_circumfix("scenario \"", '"'));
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
        text,
    })
}
