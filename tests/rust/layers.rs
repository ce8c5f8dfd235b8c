//! The top-level modules of two crates use only those below them, in the order that
//! `core/INTERNALS.md` gives.

use std::fs;
use std::path::{Path, PathBuf};

/// The top-level names that a file refers to outside its comments and tests. `depth` is the number
/// of `super::` that lead from it to the crate's root.
fn used(source: &str, depth: usize) -> Vec<String> {
    let code = source.split("#[cfg(test)]\nmod tests {").next().unwrap();
    let lines: Vec<&str> = code.lines().filter(|it| !it.trim().starts_with("//")).collect();
    let code = lines.join("\n").replace(&"super::".repeat(depth), "crate::");
    let statements = code.split(';').filter(|it| !it.contains("#[cfg(doc)]"));
    let paths = statements.flat_map(|it| it.split("crate::").skip(1));
    let names = paths.flat_map(|path| {
        let words = path.split(|c: char| !c.is_alphanumeric() && c != '_');
        words.take(if path.starts_with('{') { usize::MAX } else { 1 })
    });
    names.filter(|name| !name.is_empty()).map(String::from).collect()
}

fn sources(path: PathBuf) -> Vec<PathBuf> {
    let name = path.file_name().unwrap().to_string_lossy();
    match fs::read_dir(&path) {
        _ if name.trim_end_matches(".rs").ends_with("tests") => Vec::new(),
        Ok(entries) => entries.flat_map(|entry| sources(entry.unwrap().path())).collect(),
        Err(_) => name.ends_with(".rs").then_some(path.clone()).into_iter().collect(),
    }
}

#[test]
fn each_module_uses_only_those_below_it() {
    let core = Path::new(env!("CARGO_MANIFEST_DIR")).join("../core");
    let rules = fs::read_to_string(core.join("INTERNALS.md")).unwrap();
    let mut wrong = Vec::new();
    for folder in ["crates/sim/src", "src"] {
        let row = rules.lines().find_map(|line| line.strip_prefix(&format!("| `{folder}` |")));
        let order: Vec<&str> = row.expect(folder).split('`').skip(1).step_by(2).collect();
        let rank = |name: &str| order.iter().position(|it| *it == name);
        for file in sources(core.join(folder)) {
            let relative = file.strip_prefix(core.join(folder)).unwrap().with_extension("");
            let path: Vec<_> = relative.iter().flat_map(|it| it.to_str()).collect();
            if path == ["lib"] {
                continue;
            }
            let own = rank(path[0]).unwrap_or_else(|| panic!("INTERNALS.md lacks {}", path[0]));
            let depth = path.iter().filter(|it| **it != "mod").count();
            let names = used(&fs::read_to_string(&file).unwrap(), depth);
            let above = names.iter().filter(|name| rank(name) > Some(own));
            wrong.extend(above.map(|name| format!("{folder}/{} uses {name}", path.join("/"))));
        }
    }
    assert!(wrong.is_empty(), "these use a module above them: {wrong:#?}");
}

#[test]
fn every_way_to_name_a_module_is_seen() {
    let source = "use crate::a::X;\nuse crate::{b, c::d};\nuse super::super::e;\nuse super::own;\n\
                  /// [`crate::comment`]\nfn f() { crate::g::h() }\nconst N: u8 = 0;\n\
                  #[cfg(doc)]\nuse crate::link;\n#[cfg(test)]\nmod tests {\nuse crate::test;\n}";
    assert_eq!(used(source, 2), ["a", "b", "c", "d", "e", "g"]);
}
