//! A sweep's results, and the resume file that stores them: one line of JSON for each finished
//! chunk of seeds. An interrupted sweep continues from that file, and the files of several shards
//! can be concatenated.

use crate::search::seeds::{Seeds, Shard};
use crate::shared::file::Limit;
use crate::shared::input;
use happens_before::explore::{Report, Tally};
use serde::{Deserialize, Serialize};
use std::fs::{File, OpenOptions};
use std::io::{Error, Write};
use std::path::Path;

/// How every line of the file begins.
const LINE_START: &str = "{\"of\":";
/// Each version corrects some verdicts, so it trusts only its own.
const VERSION: &str = env!("CARGO_PKG_VERSION");

/// A failing seed.
#[derive(Clone, Serialize, Deserialize)]
pub struct Failure {
    pub seed: u64,
    pub digest: String,
    pub events: u64,
    /// What is wrong, in words.
    pub what: Vec<String>,
    /// A command that plays this run.
    pub replay: String,
    /// The name of the first violated check, or empty if there is none.
    pub check: String,
    /// A small scenario that fails in the same way.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub shrunk: Option<String>,
    /// A link that opens the small scenario in the playground.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub link: Option<String>,
}

/// The name of the first violated check, or empty if there is none.
pub fn check_of(text: &str, report: &Report) -> String {
    let Some(first) = report.violations.first() else { return String::new() };
    let checks = input::declaration_of(text).map_or(&[][..], |it| it.checks);
    checks.get(usize::from(first.check)).map_or_default(|check| check.plain).to_string()
}

/// All that a sweep found.
#[derive(Clone, Default, Serialize, Deserialize)]
pub struct Found {
    pub tally: Tally,
    pub failures: Vec<Failure>,
    pub unknown: Vec<u64>,
}

impl Found {
    /// Adds the results of another chunk.
    pub fn merge(&mut self, other: Found) {
        self.tally.merge(&other.tally);
        self.failures.extend(other.failures);
        self.unknown.extend(other.unknown);
    }

    /// Sorts by seed, so that the order does not depend on the threads.
    pub fn sort(&mut self) {
        self.failures.sort_by_key(|failure| failure.seed);
        self.unknown.sort_unstable();
    }
}

/// One line of the file.
#[derive(Serialize, Deserialize)]
struct Line {
    /// Identifies the sweep: the fingerprint of its first seed's scenario.
    of: String,
    /// The version that has judged these seeds.
    version: String,
    from: u64,
    to: u64,
    which: u64,
    shards: u64,
    #[serde(flatten)]
    found: Found,
}

/// What a line of any version has. Those of 0.2.4 and earlier name none.
#[derive(Deserialize)]
struct Header {
    version: Option<String>,
}

impl Line {
    fn is(&self, of: &str, piece: Seeds, shard: Shard) -> bool {
        self.of == of
            && (self.from, self.to, self.which, self.shards)
                == (piece.from, piece.to, shard.which, shard.of)
    }
}

/// A sweep's resume file, and the results that it held when it was opened.
pub struct Notes {
    of: String,
    known: Vec<Line>,
    file: Option<File>,
}

impl Notes {
    /// Opens the resume file, if there is one. Prints an error if that fails. `text` identifies the
    /// sweep; lines from other sweeps are kept but not used.
    pub fn open(path: Option<&Path>, text: &str) -> Option<Notes> {
        let of = fingerprint(text);
        let Some(path) = path else { return Some(Notes { of, known: Vec::new(), file: None }) };
        let complain = |error| eprintln!("error: cannot use {}: {error}", path.display());
        let file = OpenOptions::new().read(true).append(true).create(true).open(path);
        let mut file = file.map_err(complain).ok()?;
        let bytes = Limit::RESUME.read(&file).map_err(complain).ok()?;
        // An interruption may have cut a character in half, so errors only cost their own line.
        let (text, encoding, _) = encoding_rs::UTF_8.decode(&bytes);
        // Lines are appended in UTF-8, which would damage any other kind of file.
        if encoding != encoding_rs::UTF_8 {
            complain(Error::other(format!("it is in {}; save it as UTF-8", encoding.name())));
            return None;
        }
        let first = text.trim_start().lines().next().unwrap_or("");
        if !first.starts_with(LINE_START) && !LINE_START.starts_with(first) {
            complain(Error::other("it is not a sweep's resume file"));
            return None;
        }
        // An interrupted sweep may have left half a line. That chunk is played again.
        let version = |line| Some((line, serde_json::from_str::<Header>(line).ok()?.version));
        let (own, others): (Vec<_>, Vec<_>) =
            text.lines().filter_map(version).partition(|it| it.1.as_deref() == Some(VERSION));
        let known: Vec<Line> =
            own.iter().filter_map(|it| serde_json::from_str(it.0).ok()).collect();
        if known.is_empty() && !others.is_empty() {
            eprintln!(
                "note: {} has the results of another version, so every seed is played again",
                path.display()
            );
        }
        if !known.is_empty() && known.iter().all(|line| line.of != of) {
            eprintln!(
                "warning: {} has only the results of other scenarios, so every seed is played",
                path.display()
            );
        }
        if !text.is_empty() && !text.ends_with('\n') {
            file.write_all(b"\n").map_err(complain).ok()?;
        }
        Some(Notes { of, known, file: Some(file) })
    }

    /// A chunk's stored result for this shard or, in an unsharded sweep, the sum of all shards.
    pub fn of_piece(&self, piece: Seeds, shard: Shard) -> Option<Found> {
        let of_shard = |shard: Shard| {
            self.known.iter().rfind(|line| line.is(&self.of, piece, shard)).map(|line| &line.found)
        };
        if let Some(found) = of_shard(shard) {
            return Some(found.clone());
        }
        let others = self.known.iter().filter(|line| line.from == piece.from && shard.of == 1);
        for of in others.map(|line| line.shards) {
            let all: Option<Vec<&Found>> =
                (1..=of).map(|which| of_shard(Shard { which, of })).collect();
            if let Some(parts) = all {
                let mut sum = Found::default();
                parts.into_iter().for_each(|part| sum.merge(part.clone()));
                return Some(sum);
            }
        }
        None
    }

    /// Appends the result of a finished chunk.
    pub fn add(&mut self, piece: Seeds, shard: Shard, found: &Found) -> std::io::Result<()> {
        let Some(file) = &mut self.file else { return Ok(()) };
        let line = Line {
            of: self.of.clone(),
            version: VERSION.into(),
            from: piece.from,
            to: piece.to,
            which: shard.which,
            shards: shard.of,
            found: found.clone(),
        };
        let mut text = serde_json::to_string(&line)?;
        text.push('\n');
        file.write_all(text.as_bytes())
    }
}

/// Sixteen hex digits that identify a scenario in a resume file.
fn fingerprint(text: &str) -> String {
    use happens_before::draw::StableHasher;
    use std::hash::Hasher;
    let mut hasher = StableHasher::default();
    hasher.write(text.as_bytes());
    format!("{:016x}", hasher.finish())
}
