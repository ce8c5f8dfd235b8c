//! The top-level modules of two crates, and the folders of `Run`, use only those below them, in the
//! order that `core/INTERNALS.md` gives.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

/// A source without its comments and tests.
fn code_of(source: &str) -> String {
    let code = source.split("#[cfg(test)]\nmod tests {").next().unwrap();
    let lines: Vec<&str> = code.lines().filter(|it| !it.trim().starts_with("//")).collect();
    lines.join("\n")
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphanumeric() && c != '_')
}

/// The top-level names that a file refers to outside its comments and tests. `depth` is the number
/// of `super::` that lead from it to the crate's root.
fn used(source: &str, depth: usize) -> Vec<String> {
    let code = code_of(source).replace(&"super::".repeat(depth), "crate::");
    let statements = code.split(';').filter(|it| !it.contains("#[cfg(doc)]"));
    let paths = statements.flat_map(|it| it.split("crate::").skip(1));
    let names =
        paths.flat_map(|path| words(path).take(if path.starts_with('{') { usize::MAX } else { 1 }));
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

fn core() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../core")
}

/// The modules of a folder, from the bottom up.
fn order_of(folder: &str) -> Vec<String> {
    let rules = fs::read_to_string(core().join("INTERNALS.md")).unwrap();
    let row = rules.lines().find_map(|line| line.strip_prefix(&format!("| `{folder}` |")));
    row.expect(folder).split('`').skip(1).step_by(2).map(String::from).collect()
}

/// The names of the functions in a text.
fn functions(code: &str) -> impl Iterator<Item = &str> {
    code.split("fn ").skip(1).filter_map(|rest| words(rest).next())
}

/// The names of the methods that a file adds to `Run`.
fn methods_of_run(code: &str) -> impl Iterator<Item = &str> {
    code.split("\nimpl Run {").skip(1).flat_map(|rest| functions(rest.split("\n}").next().unwrap()))
}

/// The methods that a file calls on a run, apart from those that it defines itself.
fn called_on_run(code: &str) -> Vec<String> {
    let joined: String = code.lines().map(|it| it.trim()).collect::<Vec<_>>().join(" ");
    let joined = joined.replace(" .", ".");
    let calls = ["self.", "run."].into_iter().flat_map(|it| joined.split(it).skip(1));
    let names =
        calls.filter_map(|it| words(it).next().filter(|name| it[name.len()..].starts_with('(')));
    names.filter(|name| functions(code).all(|own| own != *name)).map(String::from).collect()
}

#[test]
fn each_folder_of_run_uses_only_those_below_it() {
    let (root, order) = (core().join("src/run"), order_of("src/run"));
    let rank = |name: &str| order.iter().position(|it| it == name);
    let mut files = Vec::new();
    for file in sources(root.clone()).into_iter().filter(|it| *it != root.join("mod.rs")) {
        let relative = file.strip_prefix(&root).unwrap().with_extension("");
        let path: Vec<_> = relative.iter().map(|it| it.to_string_lossy().into_owned()).collect();
        let own = rank(&path[0]).unwrap_or_else(|| panic!("INTERNALS.md lacks {}", path[0]));
        files.push((path, own, code_of(&fs::read_to_string(&file).unwrap())));
    }

    let exports = code_of(&fs::read_to_string(root.join("mod.rs")).unwrap());
    let mut home_of_name = BTreeMap::new();
    for path in exports.split(';').filter_map(|it| Some(it.rsplit_once("use ")?.1)) {
        let Some(own) = words(path).next().and_then(rank) else { continue };
        home_of_name.extend(words(path.rsplit("::").next().unwrap()).map(|name| (name, own)));
    }
    let methods = files.iter().flat_map(|(_, own, code)| methods_of_run(code).map(|it| (it, *own)));
    let home_of_method: BTreeMap<_, _> = methods.collect();
    assert_eq!(home_of_name.get("Claims").copied(), rank("judge"));
    assert_eq!(home_of_method.get("seek").copied(), rank("play"));

    let mut wrong = Vec::new();
    for (path, own, code) in &files {
        let depth = path.iter().filter(|it| *it != "mod").count();
        let from_run =
            code.replace("crate::run::", "RUN").replace("crate::", "").replace("RUN", "crate::");
        let names = used(&from_run, depth).into_iter();
        let names =
            names.filter(|it| rank(it).or(home_of_name.get(it.as_str()).copied()) > Some(*own));
        let calls = called_on_run(code).into_iter();
        let calls = calls.filter(|it| home_of_method.get(it.as_str()) > Some(own));
        wrong.extend(names.chain(calls).map(|name| format!("{} uses {name}", path.join("/"))));
    }
    assert!(wrong.is_empty(), "these use a folder above them: {wrong:#?}");
}

#[test]
fn every_way_to_call_a_method_is_seen() {
    let code = "fn own() { self.own(); self.a(1); run\n    .b(); self.field.c(); self.run.d() }";
    assert_eq!(called_on_run(code), ["a", "b", "d"]);
}

#[test]
fn each_module_uses_only_those_below_it() {
    let core = core();
    let mut wrong = Vec::new();
    for folder in ["crates/sim/src", "src"] {
        let order = order_of(folder);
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
