//! Every loop over seeds must declare whether `npm test -- --new-seeds` changes them.

use std::fs;
use std::path::{Path, PathBuf};

/// The folders with tests of ours.
const FOLDERS: [&str; 7] =
    ["cli", "core", "harness", "histories", "maelstrom", "sandbox", "tests/rust"];

fn rust_files(path: &Path) -> Vec<PathBuf> {
    match fs::read_dir(path) {
        Ok(entries) => entries.flat_map(|entry| rust_files(&entry.unwrap().path())).collect(),
        Err(_) if path.extension().is_some_and(|it| it == "rs") => vec![path.into()],
        Err(_) => Vec::new(),
    }
}

fn loops_over_literal_seeds(line: &str) -> bool {
    let range = line.trim_start().strip_prefix("for seed in ");
    range.is_some_and(|range| range.trim_start_matches('(').starts_with(char::is_numeric))
}

#[test]
fn no_test_loops_over_a_literal_range_of_seeds() {
    assert!(loops_over_literal_seeds("    for seed in 0..20 {"));
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let files: Vec<PathBuf> = FOLDERS.iter().flat_map(|it| rust_files(&root.join(it))).collect();
    assert!(files.len() > 1_000, "only {} files", files.len());
    let mut found = Vec::new();
    for file in files {
        let text = fs::read_to_string(&file).unwrap();
        let lines = (1..).zip(text.lines()).filter(|(_, line)| loops_over_literal_seeds(line));
        found.extend(lines.map(|(number, _)| format!("{}:{number}", file.display())));
    }
    assert_eq!(found, [""; 0], "use `random_seeds` or `fixed_seeds` from test_seeds.rs");
}
