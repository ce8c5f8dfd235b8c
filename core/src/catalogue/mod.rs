//! The scenarios that come with the crate. Each is a lesson and a test: an `expect` line checks
//! what its captions claim. The files are in the protocols' folders.

#[cfg(test)]
mod caption_tests;
#[cfg(test)]
mod tests;

use crate::declare::Declaration;
use crate::protocols::DECLARATIONS;
use crate::run::Run;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

pub use happens_before_protocols::catalogue::{CATALOGUE, Entry};
#[doc(hidden)]
pub use happens_before_protocols::catalogue::{FILES, File};

/// The folder that holds all protocols and their scenarios, from the root of the repository.
#[doc(hidden)]
pub const FOLDER: &str = "core/crates/protocols/src";

/// The scenario of this name.
pub fn find(name: &str) -> Option<&'static Entry> {
    CATALOGUE.iter().find(|entry| entry.name == name)
}

/// The path of a scenario's file, from the root of the repository.
#[doc(hidden)]
pub fn path(name: &str) -> Option<String> {
    let file = FILES.iter().find(|file| file.name == name)?;
    Some(format!("{FOLDER}/{}/scenarios/{name}.hb", file.folder))
}

/// Runs every scenario and lists its digest, under a line with the versions of the simulator and
/// the protocols. A digest may change only with one of those versions.
#[doc(hidden)]
pub fn digests() -> String {
    digest_list(CATALOGUE.iter().filter_map(|entry| {
        let mut run = Run::new(entry.text).ok()?;
        run.finish();
        Some(format!("{} {}\n", entry.name, run.digest()))
    }))
}

fn digest_list(lines: impl Iterator<Item = String>) -> String {
    let version = |protocol: &&Declaration| format!("{} {}", protocol.name, protocol.version);
    let versions: Vec<String> = DECLARATIONS.iter().map(version).collect();
    let mut list = format!("# world {}, {}\n", crate::world::VERSION, versions.join(", "));
    list.extend(lines);
    list
}
