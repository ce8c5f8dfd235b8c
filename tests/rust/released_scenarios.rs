//! Reads the released scenarios in `tests/compat/scenarios/`, which has one file for each release.
//! An entry is the line `-- NAME DIGEST HASH --`, followed by the scenario unless the catalogue has
//! it unchanged.
#![allow(dead_code, reason = "two crates include this file, and each uses a part")]

use happens_before::catalogue;
use sha2::{Digest, Sha256};
use std::fs;
use std::path::Path;

const UPDATE: &str = "Run `node scripts/released-api.mjs copies`.";

/// A scenario file as it was released.
pub struct Released {
    pub release: String,
    pub name: String,
    pub text: String,
    pub digest: String,
}

pub fn hash(text: &str) -> String {
    Sha256::digest(text)[..8].iter().map(|byte| format!("{byte:02x}")).collect()
}

/// The scenarios of one release, or everything that is wrong with its file. `today` finds a
/// scenario's file in the catalogue.
pub fn parse(
    release: &str,
    content: &str,
    today: impl Fn(&str) -> Option<String>,
) -> Result<Vec<Released>, String> {
    let mut entries: Vec<(&str, String)> = Vec::new();
    for line in content.split_inclusive('\n') {
        match line.strip_prefix("-- ") {
            Some(head) => entries.push((head, String::new())),
            None => entries.last_mut().expect("a first entry").1 += line,
        }
    }
    let (mut files, mut problems) = (Vec::new(), String::new());
    for (head, copy) in entries {
        let words: Vec<&str> = head.split(' ').collect();
        let [name, digest, released_hash, "--\n"] = words[..] else { panic!("bad entry: {head}") };
        let unchanged = today(name).filter(|text| hash(text) == released_hash);
        let text = match (unchanged, copy.is_empty()) {
            (Some(text), true) => Ok(text),
            (None, false) if hash(&copy) == released_hash => Ok(copy),
            (None, false) => Err("has a copy that is not the released file. Restore it.".into()),
            (None, true) => {
                Err(format!("has changed in the catalogue, and needs a copy. {UPDATE}"))
            }
            (Some(_), false) => Err(format!("is stored twice. {UPDATE}")),
        };
        match text {
            Ok(text) => files.push(Released {
                release: release.into(),
                name: name.into(),
                text,
                digest: digest.into(),
            }),
            Err(why) => problems += &format!("{name} of {release} {why}\n"),
        }
    }
    if problems.is_empty() { Ok(files) } else { Err(problems) }
}

fn read(path: &str) -> String {
    fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(path)).expect(path)
}

fn of(release: &str) -> Vec<Released> {
    let content = read(&format!("tests/compat/scenarios/{release}.txt"));
    let today = |name: &str| catalogue::path(name).map(|path| read(&path));
    parse(release, &content, today).unwrap_or_else(|problems| panic!("{problems}"))
}

/// The scenarios of all releases, oldest first. A release lists only those that it added or changed.
pub fn all() -> Vec<Released> {
    read("tests/compat/releases.txt").lines().flat_map(of).collect()
}

pub fn text(release: &str, name: &str) -> String {
    of(release).into_iter().find(|file| file.name == name).expect(name).text
}
