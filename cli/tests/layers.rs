//! The command's folders are the groups of `--help`, above what they share, and no modules use each
//! other in a cycle.

use crate::claims::help_groups;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

/// The folder of each group, in the order of `--help`.
const GROUPS: [&str; 5] = ["scenarios", "search", "systems", "docs", "course"];
const SHARED: &str = "shared";

/// A module's path from the crate's root, such as `search::sweep`.
type Module = String;

fn sources() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("src")
}

fn modules_in(path: &Path, module: &str) -> BTreeMap<Module, String> {
    let Ok(entries) = fs::read_dir(path) else {
        let module = module.trim_end_matches("::mod");
        return [(module.to_string(), fs::read_to_string(path).unwrap())].into();
    };
    let below = entries.map(|entry| entry.unwrap().path()).flat_map(|path| {
        let name = path.file_stem().unwrap().to_string_lossy().into_owned();
        modules_in(&path, &format!("{module}::{name}"))
    });
    below.collect()
}

/// The paths that a module's source names outside its comments and tests, with groups spelt out.
fn paths_in(module: &str, source: &str) -> Vec<String> {
    let code = source.split("#[cfg(test)]\nmod tests {").next().unwrap();
    let lines: Vec<&str> = code.lines().filter(|it| !it.trim().starts_with("//")).collect();
    let parent = module.rsplit_once("::").map_or_default(|it| it.0);
    let code = lines.join("\n").replace("super::", &format!("crate::{parent}::"));
    let is_in_path = |it: char| it.is_alphanumeric() || it == '_' || it == ':';
    let paths = code.split("crate::").skip(1).flat_map(|rest| {
        let (start, rest) = rest.split_at(rest.find(|it| !is_in_path(it)).unwrap_or(rest.len()));
        let group = rest.strip_prefix('{').and_then(|it| it.split('}').next()).unwrap_or("");
        group.split(',').map(move |name| format!("{start}{}", name.trim()))
    });
    paths.collect()
}

/// The modules that each one uses. A folder's `mod.rs` uses all that are in the folder.
fn uses() -> BTreeMap<Module, BTreeSet<Module>> {
    let folders = GROUPS.iter().chain(&[SHARED]);
    let all: BTreeMap<_, _> = folders.flat_map(|it| modules_in(&sources().join(it), it)).collect();
    let is_within =
        |path: &str, module: &str| format!("{path}::").starts_with(&format!("{module}::"));
    let owner = |path: &String| all.keys().filter(|it| is_within(path, it)).max().cloned();
    let used = |(module, source): (&Module, &String)| {
        let named = paths_in(module, source);
        // What a folder's `mod.rs` declares for its own files is no dependency of theirs.
        let others = named.iter().filter_map(owner).filter(|it| !is_within(module, it));
        let inner = all.keys().filter(|it| *it != module && is_within(it, module)).cloned();
        (module.clone(), others.chain(inner).collect())
    };
    all.iter().map(used).collect()
}

/// The modules that are in a cycle, or use one that is.
fn tangled(mut uses: BTreeMap<Module, BTreeSet<Module>>) -> Vec<Module> {
    loop {
        let left: BTreeSet<Module> = uses.keys().cloned().collect();
        uses.retain(|_, used| !used.is_disjoint(&left));
        if uses.len() == left.len() {
            return uses.into_keys().collect();
        }
    }
}

#[test]
fn each_subcommand_is_in_the_folder_of_its_group() {
    let groups = help_groups();
    assert_eq!(groups.len(), GROUPS.len());
    for (folder, subcommands) in GROUPS.iter().zip(groups) {
        for name in subcommands {
            let path = sources().join(folder).join(&name);
            assert!(path.is_dir() || path.with_extension("rs").is_file(), "{folder}/{name}");
        }
    }
}

#[test]
fn a_folder_uses_only_itself_and_what_is_shared() {
    let folder = |module: &str| module.split("::").next().unwrap().to_string();
    for (module, used) in uses() {
        let foreign =
            used.iter().filter(|it| ![folder(&module), SHARED.into()].contains(&folder(it)));
        assert_eq!(Vec::from_iter(foreign), [""; 0], "{module}");
    }
}

#[test]
fn no_modules_use_each_other_in_a_cycle() {
    let mut uses = uses();
    assert_eq!(tangled(uses.clone()), [""; 0]);

    assert!(uses["shared::input"].contains("shared::guests"));
    uses.get_mut("shared::guests").unwrap().insert("shared::input".into());
    assert!(tangled(uses).contains(&"shared::guests".to_string()));
}
