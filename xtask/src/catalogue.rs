//! The page's catalogue, read from the scenario files with the core's own reader. The engines do not
//! contain it, so a changed scenario reaches the page without a compiler.

#[macro_use]
#[path = "../../core/crates/protocols/src/registry.rs"]
mod registry;
#[path = "../../core/crates/protocols/build/scenarios.rs"]
mod scenarios;

use crate::PROTOCOLS;
use scenarios::Scenario;
use serde_json::{Value, json};
use std::error::Error;
use std::path::Path;

macro_rules! folders {
    ($($folder:ident::$protocol:ident $($explored:ident)?,)*) => {
        [$(stringify!($folder)),*]
    };
}

/// Prints every scenario as JSON, in the order of the catalogue.
pub fn print() -> Result<(), Box<dyn Error>> {
    let all = scenarios::collect(Path::new(PROTOCOLS), &registry!(folders))?;
    println!("{}", all.iter().map(entry).collect::<Value>());
    Ok(())
}

fn entry(scenario: &Scenario) -> Value {
    let Scenario { folder, name, chapter, title, summary, keywords, digest, text, .. } = scenario;
    json!({
        "tab": chapter, "name": name, "title": title, "about": summary, "text": text,
        "keywords": keywords, "digest": digest,
        "path": format!("{PROTOCOLS}/{folder}/scenarios/{name}.hb"),
    })
}
