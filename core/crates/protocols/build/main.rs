//! Decides from the features which protocols are built, and collects their scenarios.

#[macro_use]
#[path = "../src/registry.rs"]
mod registry;
mod scenarios;

use scenarios::Scenario;
use std::error::Error;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::{env, fs};

/// Each protocol's folder, and its line of the registry.
macro_rules! lines {
    ($($folder:ident::$protocol:ident $($explored:ident)?,)*) => {
        [$((stringify!($folder), stringify!($folder::$protocol $($explored)?,))),*]
    };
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

fn is_on(feature: &str) -> bool {
    env::var_os(format!("CARGO_FEATURE_{}", feature.to_uppercase().replace('-', "_"))).is_some()
}

fn generate() -> Result<(), Box<dyn Error>> {
    // Without such a line, Cargo would run this script again after a change to any file.
    println!("cargo::rerun-if-changed=src/registry.rs");
    let all = registry!(lines);
    let chosen = all.iter().filter(|(folder, _)| is_on("all-protocols") || is_on(folder));
    let (folders, lines): (Vec<&str>, Vec<&str>) = chosen.copied().unzip();

    let names: Vec<String> = all.iter().map(|(folder, _)| format!("{folder:?}")).collect();
    println!("cargo::rustc-check-cfg=cfg(protocol, values({}))", names.join(", "));
    println!("cargo::rustc-check-cfg=cfg(all_protocols)");
    for folder in &folders {
        println!("cargo::rustc-cfg=protocol={folder:?}");
    }
    if folders.len() == all.len() {
        println!("cargo::rustc-cfg=all_protocols");
    }

    let out = PathBuf::from(env::var("OUT_DIR")?);
    fs::write(out.join("with_protocols.rs"), with_protocols(&lines))?;
    write_catalogue(&out, if is_on("catalogue") { &folders } else { &[] })
}

/// The source of the macro `with_protocols!`. It has no `cfg`, because other crates call it and
/// would evaluate that with their own features.
fn with_protocols(lines: &[&str]) -> String {
    format!(
        "/// Calls a macro with the registry's lines for the protocols that are built.
        #[doc(hidden)]
        #[macro_export]
        macro_rules! with_protocols {{ ($callback:ident) => {{ $callback! {{ {} }} }}; }}",
        lines.join(" ")
    )
}

fn write_catalogue(out: &Path, folders: &[&str]) -> Result<(), Box<dyn Error>> {
    for folder in folders {
        println!("cargo::rerun-if-changed=src/{folder}/scenarios");
    }
    let (mut entries, mut files) = (String::new(), String::new());
    for (index, scenario) in scenarios::collect(Path::new("src"), folders)?.iter().enumerate() {
        let Scenario { folder, name, chapter, title, summary, keywords, digest, text, .. } =
            scenario;
        entries += &format!(
            "Entry {{ tab: {chapter:?}, name: {name:?}, title: {title:?}, about: {summary:?}, \
             text: {text:?}, hero: {} }},\n",
            index == 0
        );
        files += &format!(
            "File {{ name: {name:?}, folder: {folder:?}, keywords: {keywords:?}, \
             digest: {digest:?} }},\n"
        );
    }
    fs::write(out.join("entries.rs"), format!("[{entries}]"))?;
    fs::write(out.join("files.rs"), format!("[{files}]"))?;
    Ok(())
}
