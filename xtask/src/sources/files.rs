//! Finds the files that hold a protocol's handlers, and parses each of them once.

use super::module::Module;
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

/// Files and folders that hold no handlers, without their extension.
const SKIPPED: [&str; 10] = [
    "tests", "testing", "check", "explain", "explored", "why_not", "random", "waiting", "picture",
    "pictures",
];

/// The code that protocols share, relative to the folder of all protocols.
const SHARED: [&str; 2] = ["kit/client.rs", "common"];

/// Shared code with messages and handlers of its own, and the path by which a protocol imports it.
/// It is read only for the protocols that do.
const SERVICE: (&str, &str) = ("common/traffic/service", "traffic::service");

/// The files of a repository that have been parsed so far.
pub struct Files<'a> {
    root: &'a Path,
    parsed: BTreeMap<PathBuf, File>,
}

struct File {
    module: Module,
    uses_service: bool,
}

impl Files<'_> {
    pub fn new(root: &Path) -> Files<'_> {
        Files { root, parsed: BTreeMap::new() }
    }

    /// Reads a protocol's folder, and the code that protocols share.
    pub fn module(&mut self, folder: &Path) -> Result<Module, String> {
        let mut paths = Vec::new();
        gather(folder, &mut paths)?;
        for shared in SHARED {
            gather(&folder.with_file_name(shared), &mut paths)?;
        }
        let (mut module, mut uses_service) = (Module::default(), false);
        for path in paths {
            if !uses_service && path.starts_with(folder.with_file_name(SERVICE.0)) {
                continue;
            }
            let shared = !path.starts_with(folder);
            let file = self.file(&path, shared)?;
            uses_service |= !shared && file.uses_service;
            module.add(file.module.clone(), shared);
        }
        Ok(module)
    }

    fn file(&mut self, path: &Path, shared: bool) -> Result<&File, String> {
        if !self.parsed.contains_key(path) {
            let text = fs::read_to_string(path)
                .map_err(|error| format!("cannot read {}: {error}", path.display()))?;
            let name = path.strip_prefix(self.root).unwrap_or(path).display().to_string();
            let module = Module::parse(&text, name, shared)
                .map_err(|error| format!("cannot parse {}: {error}", path.display()))?;
            self.parsed
                .insert(path.into(), File { module, uses_service: text.contains(SERVICE.1) });
        }
        Ok(&self.parsed[path])
    }
}

/// The entries of a folder, sorted.
pub fn children(folder: &Path) -> Result<Vec<PathBuf>, String> {
    let failed = |error| format!("cannot read {}: {error}", folder.display());
    let entries = fs::read_dir(folder).map_err(failed)?;
    let mut paths: Vec<PathBuf> =
        entries.map(|entry| entry.map(|e| e.path())).collect::<Result<_, _>>().map_err(failed)?;
    paths.sort();
    Ok(paths)
}

fn gather(path: &Path, files: &mut Vec<PathBuf>) -> Result<(), String> {
    if path.is_dir() {
        for child in children(path)? {
            if !SKIPPED.iter().any(|name| child.file_stem().is_some_and(|stem| stem == *name)) {
                gather(&child, files)?;
            }
        }
    } else if path.extension().is_some_and(|extension| extension == "rs") {
        files.push(path.to_path_buf());
    }
    Ok(())
}
